#include "node/persons/phones.h"

#include "node/attestation/attestor.h"
#include "node/store/tables.h"

namespace baolian::node {

bool is_key_taken(const Services& services, const PublicKey& key) {
  return services.state().read(contracts::keys::person_key_used(key)) ||
         member_of_key(services.state(), key);
}

Result<void> Phones::admit(const PhoneOwner& owner) {
  constexpr std::size_t kAdmittedMax = 10'000;
  const TimeMs now = services_.clock();
  const std::lock_guard lock(mutex_);
  std::erase_if(admitted_, [&](const auto& one) {
    return one.second.admission->until < now || one.second.care == owner.care;
  });
  if (admitted_.size() >= kAdmittedMax) {
    return fail(Errc::busy, "too many phones are being registered; try again in some minutes");
  }
  if (admitted_.emplace(owner.key, owner).second) return ok();
  return fail(Errc::already_exists,
              "this code was scanned for another person; remove that person's phone first");
}

void Phones::end_admission(const contracts::SubjectId& care) {
  const std::lock_guard lock(mutex_);
  std::erase_if(admitted_, [&](const auto& one) { return one.second.care == care; });
}

std::optional<PhoneOwner> Phones::owner_of(const PublicKey& key) const {
  if (!is_key_taken(services_, key)) {
    const std::lock_guard lock(mutex_);
    const auto found = admitted_.find(key);
    if (found == admitted_.end() || found->second.admission->until < services_.clock())
      return std::nullopt;
    return found->second;
  }
  const auto number = attestor_.person_of(key);
  if (!number) return std::nullopt;
  const auto noted = or_throw(services_.store.get(kSubjectsOfKeys, key));
  const auto care = noted ? Result(*noted) : services_.subjects.subject(kCare, *number);
  const auto present = care && care->is_care() ? key_of_subject(services_, *care) : std::nullopt;
  if (!present || present->key != key) return std::nullopt;
  return PhoneOwner{*number, *care, key, std::nullopt};
}

Result<void> Phones::count_request(const PublicKey& key) {
  constexpr std::uint64_t kMinuteMs = 60'000;
  const std::lock_guard lock(mutex_);
  const TimeMs now = services_.clock();
  for (; !requests_.empty(); requests_.pop_front()) {
    const auto& [at, by] = requests_.front();
    if (at <= now && now < at + kMinuteMs) break;  // the clock can be set back
    if (--counts_[by] == 0) counts_.erase(by);
  }
  if (counts_[key] >= kRequestsPerMinute) {
    return fail(Errc::busy, "a person's key may send 60 requests a minute; wait a moment");
  }
  ++counts_[key];
  requests_.emplace_back(now, key);
  return ok();
}

}  // namespace baolian::node
