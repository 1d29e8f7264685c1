/// A bureau's side of the confirmation: compares what a bill says about the public funds with the
/// bureau's own settlement, which `settlement_program` looks up (docs/spec/adapters.md).
///
/// Threads: safe for concurrent use.
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <string>

#include "node/claims/common/counter_messages.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// The settlement in a program's output, without its number; nullopt if the program knows none.
/// Returns: Errc::bad_json, without any of the output, which may name a person.
Result<std::optional<contracts::PublicSettlement>> read_settlement(const std::string& output);

/// Of another person's settlement nothing more is told, not even which amounts differ.
std::vector<SettlementPart> settlement_differences(const contracts::PublicSettlement& bill,
                                                   const contracts::PublicSettlement& known);

class BureauDesk {
 public:
  /// A signature outlasts the time that a hospital needs to report a large file.
  static constexpr std::uint64_t kSignatureMs = 30 * 60'000;
  /// Tells the operator why the program's last run failed; nullopt: it did not.
  using Report = std::function<void(std::optional<std::string>)>;

  /// `services` outlives this object.
  BureauDesk(const Services& services, Report report)
      : services_(services), report_(std::move(report)) {}

  /// Returns: Errc::not_found without a program or a settlement of this number;
  /// Errc::bad_commitment for an operation about another one; Errc::io_failed if the program fails;
  /// Errc::already_exists if another stay has the settlement.
  Result<SettlementAnswer> answer(const InstitutionId& hospital,
                                  const SettlementQuestion& question) const;

 private:
  Result<std::optional<contracts::PublicSettlement>> look_up(const InstitutionId& hospital,
                                                             const std::string& number) const;
  Result<void> bind_to_stay(const InstitutionId& hospital, const SettlementQuestion& question,
                            TimeMs until) const;

  const Services& services_;
  const Report report_;
  mutable std::mutex mutex_;  // guards the rows of kSignedSettlements
};

}  // namespace baolian::node
