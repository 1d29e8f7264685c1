#include "node/runtime/base/parameter_limits.h"

#include <algorithm>
#include <string>

#include "contracts/operations.h"
#include "contracts/parameters.h"

namespace baolian::node {
namespace {

using contracts::OperationKind;
using contracts::ParameterId;

/// A weight below the default is less than what the operation writes, so that it is always refused.
Result<void> check_value(const crypto::Parameter& changed, std::uint16_t protocol_version) {
  const std::string name(enum_name(static_cast<ParameterId>(changed.id)));
  if (name.ends_with("_ms") && changed.value > contracts::kLongestMs) {
    return fail(Errc::bad_argument, name + " is a time in milliseconds, at most 100 years");
  }
  if (name == "cover_days_min" && changed.value > contracts::kCoverDaysMax) {
    return fail(Errc::bad_argument, name + " is at most 366, the longest cover");
  }
  if (!name.empty()) return ok();
  const auto known = contracts::default_parameters(protocol_version);
  const auto usual = std::ranges::find(known, changed.id, &crypto::Parameter::id);
  if (usual == known.end() || changed.value >= usual->value) return ok();
  return fail(Errc::bad_argument,
              "parameter " + std::to_string(changed.id) + " is the weight of an operation; below " +
                  std::to_string(usual->value) + " the chain would always refuse that operation");
}

std::uint64_t weight_of(const crypto::EpochRecord& epoch, std::uint16_t kind, Bytes content) {
  ledger::TransactionBody body;
  body.operations = {ledger::Operation{kind, {}, std::move(content), {}}};
  return contracts::declared_weight(epoch, body);
}

}  // namespace

Result<void> check_parameter_limits(const std::vector<crypto::Parameter>& changed,
                                    const crypto::EpochRecord& next) {
  for (const crypto::Parameter& one : changed) TRY(check_value(one, next.protocol_version));
  const std::uint64_t weight_max = parameter(next, ParameterId::transaction_weight_max);
  const contracts::SystemSweep sweep{{}, {}, contracts::kSweepMax};
  const std::uint64_t of_sweep =
      weight_of(next, static_cast<std::uint16_t>(contracts::SystemSweep::kKind), encode(sweep));
  if (of_sweep > weight_max) {
    return fail(Errc::bad_argument, "transaction_weight_max must be at least " +
                                        std::to_string(of_sweep) +
                                        ", or no missed deadline would be recorded");
  }
  for (auto kind = static_cast<std::uint16_t>(OperationKind::membership_propose);
       kind <= static_cast<std::uint16_t>(OperationKind::membership_node_synced); ++kind) {
    if (weight_of(next, kind, {}) <= weight_max) continue;
    return fail(Errc::bad_argument,
                "after this change no proposal could be made or approved any more: an operation "
                "of governance would weigh more than transaction_weight_max");
  }
  return ok();
}

}  // namespace baolian::node
