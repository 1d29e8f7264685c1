/// The reporter's side of the warnings of a death (common/warning_messages.h).
///
/// The warnings follow from the state: a round checks all stays at the start and each hour. It also
/// repeats them. An event only makes a check sooner. The reporter asks the payer before it relies
/// on a warning.
///
/// Threads:     safe for concurrent use.
/// Persistence: death_warning_tables.h.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/mutex.h"
#include "node/claims/common/warning_messages.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Whether an insurer without a claim on the stay has recorded a death before the discharge, and
/// this payer's adjusters have not decided since it confirmed the warning. It may
/// wait for the payer's node.
Result<bool> has_unanswered_warning(const Services& services, const ClaimId& id,
                                    const contracts::ClaimState& claim);

/// The reporter countersigns only while the payer has the warning. Otherwise the money
/// could leave first. Returns: Errc::busy until then; the errors of the local store.
Result<void> check_payer_warned(const Services& services, const ClaimId& id,
                                const contracts::ClaimState& claim);

class DeathWarningSender {
 public:
  /// `services` outlives this object. `has_caught_up`: as Monitor's.
  DeathWarningSender(const Services& services, std::function<bool()> has_caught_up);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  /// That node may come from a backup, so it gets its warnings again.
  void on_online(const InstitutionId& payer) const { returned_.enqueue(payer); }
  /// What this reporter must tell the claim's payer now. It then repeats that warning.
  WarningAnswer answer(const contracts::ClaimState& claim) const;

 private:
  void enqueue_stays_of(const PolicyId& ended);
  void watch(const std::vector<contracts::SubjectId>& subjects, const EncounterId& stay,
             TimeMs lapses_at);
  Result<KeyPage<EncounterId>> scan(const std::optional<EncounterId>& after);
  Result<Next> reconcile(const EncounterId& id);
  Result<Next> repeat_for(const InstitutionId& payer);

  const Services& services_;
  const std::function<bool()> has_caught_up_;
  // The place of the scan, which reads the waiting stays first.
  bool is_at_filed_ = false;
  std::optional<Commitment> last_waiting_;
  std::optional<UnfiledEncounters::FiledKey> last_filed_;
  Mutex mutex_;
  /// When each stay lapses, by a short hash of each pseudonym under which its person has a policy.
  std::map<std::pair<std::uint64_t, EncounterId>, TimeMs> watched_ GUARDED_BY(mutex_);
  Controller<EncounterId> warnings_;
  Controller<InstitutionId> returned_;
};

}  // namespace baolian::node
