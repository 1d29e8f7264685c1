/// Warns the payers of a stay that an insurer without a claim on it has recorded a death. Only the
/// reporting node can link the policies of both. Since protocol version 4.
///
/// The warnings follow from the state: a round checks all stays at the start and each hour. It also
/// repeats them. An event only makes a check sooner.
///
/// A restore can remove the rows of either node. So the reporter asks the payer before it relies on
/// a warning. After any interruption, the payer asks the reporter before each step that commits
/// money: a draft, the posting of a ruling, a bank order. A missing answer counts as a warning.
///
/// Threads:     safe for concurrent use.
/// Persistence: death_warning_tables.h. A warning is durable before its reply.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/mutex.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tables/death_warning_tables.h"

namespace baolian::node {

class ClaimIndex;
class PayoutChecker;

struct DeathWarningRequest {
  Version<kDeathWarningRequest> version{};
  RequestId request{};
  Height height{};
  ClaimId claim{};
  EndedCovers ended{};

  FIELDS(DeathWarningRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "at which the chain has the claim"),
      FIELD(claim, "whose person may have died before the discharge"),
      FIELD(ended, "what suggests it"),
  };
};

struct DeathWarningReply {
  Version<kDeathWarningReply> version{};
  RequestId request{};
  TimeMs at{};

  FIELDS(DeathWarningReply){FIELD(request, "of the request"), FIELD(at, "as in DeathWarning")};
};

/// From a claim's insurer to its reporter, or the other way.
struct WarningQuestion {
  Version<kWarningQuestion> version{};
  RequestId request{};
  Height height{};
  ClaimId claim{};

  FIELDS(WarningQuestion){FIELD(request, "names the answer"),
                          FIELD(height, "which the other node must have first"),
                          FIELD(claim, "of both institutions")};
};

struct WarningAnswer {
  Version<kWarningAnswer> version{};
  RequestId request{};
  bool is_known = false;
  EndedCovers ended{};
  TimeMs at{};
  bool is_lost = false;

  FIELDS(WarningAnswer){FIELD(request, "of the question"),
                        FIELD(is_known, "false: this node lacks the claim or the stay"),
                        FIELD(ended, "what the reporter must tell now, or what the insurer has"),
                        FIELD(at, "as in DeathWarning; only from the insurer"),
                        FIELD(is_lost, "the reporter should have the stay, but lacks it")};
};

/// Whether an insurer without a claim on the stay has recorded a death before the discharge, and
/// this payer's adjusters have not decided since it confirmed the warning. For the reporter. It may
/// wait for the payer's node.
Result<bool> has_unanswered_warning(const Services& services, const ClaimId& id,
                                    const contracts::ClaimState& claim);

/// The reporter countersigns only while the payer has the warning. Otherwise the money
/// could leave first. Returns: Errc::busy until then; the errors of the local store.
Result<void> check_payer_warned(const Services& services, const ClaimId& id,
                                const contracts::ClaimState& claim);

/// For the payer: whether a loss of data at either node may hide a warning about this claim. Only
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
  /// That node may come from a backup, so it gets its warnings again.
  void on_online(const InstitutionId& payer) const { returned_.enqueue(payer); }
  /// Whether the claim's cases are current enough for a bank order. If not, it starts the question.
  bool has_asked_reporter(const ClaimId& id);
  /// For a payer that has lost rows: lets the reporters of its open claims repeat their warnings,
  /// and waits for seconds. Returns the names of those that did not. Errc::busy: this node does not
  /// know all its claims yet.
  Result<std::set<std::string>> recover_lost_warnings();

 private:
  Served<WarningAnswer> answer(const InstitutionId& from, const WarningQuestion& question);
  Result<std::map<InstitutionId, std::set<ClaimId>>> unchecked_claims(TimeMs lost_at);
  bool recover_warning(const InstitutionId& reporter, const ClaimId& id);
  Served<DeathWarningReply> serve(const InstitutionId& from, const DeathWarningRequest& request);
  void enqueue_stays_of(const PolicyId& ended);
  void watch(const std::vector<contracts::SubjectId>& subjects, const EncounterId& stay,
             TimeMs lapses_at);
  Result<KeyPage<EncounterId>> scan(const std::optional<EncounterId>& after);
  Result<Next> reconcile(const EncounterId& id);
  Result<Next> repeat_for(const InstitutionId& payer);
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
  // The place of the scan, which reads the waiting stays first.
  bool is_at_filed_ = false;
  std::optional<Commitment> last_waiting_;
  std::optional<UnfiledEncounters::FiledKey> last_filed_;
  Mutex rows_mutex_;  ///< one change of a payer's row at a time
  Mutex mutex_;
  /// When each stay lapses, by a short hash of each pseudonym under which its person has a policy.
  std::map<std::pair<std::uint64_t, EncounterId>, TimeMs> watched_ GUARDED_BY(mutex_);
  std::set<ClaimId> checked_ GUARDED_BY(mutex_);  ///< by recover_lost_warnings()
  std::map<InstitutionId, Questions> questions_of_ GUARDED_BY(mutex_);
  Controller<EncounterId> warnings_;
  Controller<InstitutionId> returned_;
  Controller<InstitutionId> questions_;
};

}  // namespace baolian::node
