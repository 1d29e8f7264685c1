/// The payer's side of the warnings of a death (common/warning_messages.h).
///
/// After any interruption, the payer asks the reporter before each step that commits money: a
/// draft, the posting of a ruling, a bank order. A missing answer counts as a warning.
///
/// Threads:     safe for concurrent use.
/// Persistence: death_warning_tables.h. A warning is durable before its reply.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "core/mutex.h"
#include "node/claims/common/warning_messages.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class ClaimIndex;
class PayoutChecker;

/// Whether a loss of data at either node may hide a warning about this claim. Only
/// adjusters make or raise a grant then, also if the regulator countersigns. The call may wait for
/// the reporter's node, and updates kUnconfirmedWarnings.
Result<bool> may_lack_warning(const Services& services, const ClaimId& id,
                              const contracts::ClaimState& claim);

class DeathWarnings {
 public:
  struct NodeProgress {
    std::function<bool()> has_caught_up;  ///< as Monitor's
    std::function<Height()> handled;      ///< as EventDispatcher's
  };
  /// All arguments outlive this object.
  DeathWarnings(const Services& services, PayoutChecker& payouts, const ClaimIndex& index,
                NodeProgress progress);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  /// The warning that this payer has about its claim.
  WarningAnswer answer(const ClaimId& id) const;
  /// Whether the claim's cases are current enough for a bank order. If not, it starts the question.
  bool has_asked_reporter(const ClaimId& id);
  /// For a payer that has lost rows: lets the reporters of its open claims repeat their warnings,
  /// and waits for seconds. Returns the names of those that did not. Errc::busy: this node does not
  /// know all its claims yet.
  Result<std::set<std::string>> recover_lost_warnings();

 private:
  Result<std::map<InstitutionId, std::set<ClaimId>>> unchecked_claims(TimeMs lost_at);
  bool recover_warning(const InstitutionId& reporter, const ClaimId& id);
  Served<DeathWarningReply> serve(const InstitutionId& from, const DeathWarningRequest& request);
  bool has_waited_for_reporter(const ClaimId& id, const contracts::ClaimState& claim);
  Result<Next> ask_about_orders(const InstitutionId& reporter);

  struct Questions {
    TimeMs connection{};
    std::optional<std::chrono::steady_clock::time_point> missed_at{};  ///< while it is away
    std::set<ClaimId> asked{};
    std::set<std::pair<bool, ClaimId>> due{};  ///< repeated ones come last
  };

  const Services& services_;
  PayoutChecker& payouts_;
  const ClaimIndex& index_;
  const NodeProgress progress_;
  Mutex rows_mutex_;  ///< one change of a payer's row at a time
  Mutex mutex_;
  std::set<ClaimId> checked_ GUARDED_BY(mutex_);  ///< by recover_lost_warnings()
  std::map<InstitutionId, Questions> questions_of_ GUARDED_BY(mutex_);
  Controller<InstitutionId> questions_;
};

}  // namespace baolian::node
