/// Exchanges escrows of decisions between nodes. The regulator's node fetches them from the insurer
/// or the reporter and compares their hash with the chain.
#pragma once

#include "contracts/claims/state.h"
#include "node/audit/escrow_messages.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/pending_replies.h"

namespace baolian::node {

class EscrowExchange {
 public:
  static constexpr std::uint64_t kAskTimeoutMs = 10'000;

  /// `services` outlives this object.
  explicit EscrowExchange(const Services& services) : services_(services) {}

  /// Returns the sealed escrow that the decision names. Asks the insurer first, then the reporter.
  /// Blocks. Returns: Errc::timed_out if neither sends it.
  Result<Bytes> fetch(const contracts::ClaimState& claim, const Commitment& decision,
                      const Hash& escrow);

  void on_request(const InstitutionId& from, BytesView message) const;
  void on_reply(const InstitutionId& from, BytesView message);

 private:
  const Services& services_;
  PendingReplies<EscrowReply> asking_;
};

/// Whether this institution may read escrows.
bool reads_escrows(const ledger::Members& members, const InstitutionId& institution);

}  // namespace baolian::node
