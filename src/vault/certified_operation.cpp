#include "vault/certified_operation.h"

#include "ledger/merkle.h"

namespace baolian::vault {
namespace {

/// The header must be of this chain and name the validators of its epoch, which `epoch` receives.
Result<void> check_header(const ledger::Header& header, const TrustRoot& trust,
                          crypto::EpochRecord& epoch) {
  if (header.chain_id != trust.chain_id) return not_proved("the block is of another chain");
  if (header.epoch != epoch.epoch || epoch.validators.empty()) {
    auto known = trust.epoch(header.epoch);
    if (!known) return not_proved("the block is of an epoch that this node does not know");
    epoch = *std::move(known);
  }
  if (header.validators_hash != crypto::validators_hash(epoch)) {
    return not_proved("the block names other validators");
  }
  return ok();
}

}  // namespace

Result<void> check_certified(const CertifiedOperation& operation, const TrustRoot& trust) {
  crypto::EpochRecord epoch;
  TRY(check_header(operation.header, trust, epoch));
  const ledger::Header* last = &operation.header;
  if (operation.later.size() > kLaterHeadersMax) return not_proved("too many headers");
  for (const ledger::Header& next : operation.later) {
    TRY(check_header(next, trust, epoch));
    if (next.height != last->height.next() || next.parent_hash != ledger::header_hash(*last)) {
      return not_proved("the headers do not follow each other");
    }
    last = &next;
  }
  const auto& vote = operation.certificate.vote;
  if (vote.height != last->height || vote.header_hash != ledger::header_hash(*last)) {
    return not_proved("the certificate is of another header");
  }
  auto certified =
      crypto::check_certificate(operation.certificate, trust.chain_id, epoch, trust.verifier);
  if (!certified) return not_proved("the block is not certified: " + certified.error().context);
  auto root =
      ledger::root_from_inclusion(ledger::merkle_leaf_hash(encode(operation.leaf)),
                                  operation.leaf_index, operation.leaf_count, operation.path);
  if (!root || *root != operation.header.operations_root) {
    return not_proved("the operation is not in the certified block");
  }
  return ok();
}

}  // namespace baolian::vault
