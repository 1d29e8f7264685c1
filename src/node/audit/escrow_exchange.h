/// Exchanges escrows of decisions between nodes. The regulator's node fetches them from the insurer
/// or the reporter and compares their hash with the chain.
#pragma once

#include <optional>

#include "contracts/claims/state.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/escrow_messages.h"

namespace baolian::node {

struct OpenedBalance;
struct SettlementFile;

class EscrowExchange {
 public:
  /// `services` outlives this object.
  explicit EscrowExchange(const Services& services);

  /// Returns the sealed escrow that the decision names. Asks the insurer first, then the reporter.
  /// Blocks. Returns: Errc::timed_out if neither sends it.
  Result<Bytes> fetch(const contracts::ClaimState& claim, const Commitment& decision,
                      const Hash& escrow);
  /// The total and the accumulators of a policy, as its insurer states them: no escrow has opening
  /// balances. Blocks. Returns: Errc::timed_out; Errc::cannot_open.
  Result<OpenedBalance> fetch_sums(const InstitutionId& insurer, const PolicyId& policy);

  /// Whether the hospital reported this version of the bill to reverse a wrong person's stay.
  /// Returns: Errc::timed_out.
  Result<bool> ask_wrong_person(const contracts::ClaimState& claim, std::uint32_t version);

  /// What the insurer has told the hospital with each decision of the claim, for is_as_told().
  /// Empty if the hospital does not answer. Blocks.
  Bytes ask_statements(const ClaimId& id, const InstitutionId& hospital);

 private:
  const Services& services_;
};

/// Whether the hospital has no other overpayment or cause than the sealed ones. Returns nothing if
/// its answer does not reach this decision.
std::optional<bool> is_as_told(BytesView statements, std::uint16_t number,
                               const SettlementFile& sealed);

/// Whether this institution may read escrows.
bool reads_escrows(const ledger::Members& members, const InstitutionId& institution);

}  // namespace baolian::node
