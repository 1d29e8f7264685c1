#include "node/persons/attestation/key_evidence.h"

namespace baolian::node {

Result<void> KeyEvidence::keep(const InstitutionId& by, const PublicKey& key,
                               const Commitment& evidence, TimeMs until) {
  const std::lock_guard lock(mutex_);
  forget_unregistered();
  // The chain takes a key only once, so the first evidence says whose it is.
  if (services_.state().read(contracts::keys::person_key_used(key))) return ok();
  std::size_t& count = counts_[by];
  if (count >= kUnregisteredMax) {
    return fail(Errc::busy,
                "too many keys of persons wait for the chain; try again in some minutes");
  }
  TRY(files_.put(key.hex(), evidence.view()));
  ++count;
  signed_.push_back({by, key, until});
  return ok();
}

std::optional<Commitment> KeyEvidence::find(const PublicKey& key) const {
  const auto kept = files_.get(key.hex());
  if (!kept || kept->view().size() != Commitment::kSize) return std::nullopt;
  return Commitment::from(kept->view());
}

void KeyEvidence::forget_unregistered() {
  const TimeMs now = services_.chain.header(services_.chain.height())->timestamp;
  while (!signed_.empty() && signed_.front().until < now) {
    const Signed old = signed_.front();
    signed_.pop_front();
    --counts_[old.by];
    const bool is_registered =
        services_.state().read(contracts::keys::person_key_used(old.key)).has_value();
    if (!is_registered) static_cast<void>(files_.erase(old.key.hex()));
  }
}

}  // namespace baolian::node
