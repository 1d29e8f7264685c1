/// An insurer's copy of the bureaus' registers of deaths. It is fetched at each start, each hour,
/// on a bureau's signal, and when the chain records a death. The insurer also reports its own
/// deaths that a register lacks, as after an upgrade or a bureau's restore.
///
/// A payee who is not the insured person is asked about by number: when staff name one, and after
/// each fetch while an order to that person is open.
///
/// While a bureau does not answer and the chain has another insurer's death that is newer than the
/// last fetch, the task `deaths_unchecked` holds all bank orders.
///
/// Threads:     safe for concurrent use.
/// Persistence: kDeathFetches; kDeaths, the list `fetched`.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <set>
#include <string>

#include "core/mutex.h"
#include "node/insurance/deaths/death_lists.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tasks/recovery_part.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

class DeathFetcher {
 public:
  struct Ports {
    std::function<bool()> has_caught_up;  ///< as Monitor's
    /// The entry of this policy's person has changed.
    std::function<void(const PolicyId&)> on_change;
  };
  /// `services` outlives this object.
  DeathFetcher(const Services& services, Ports ports);

  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  void on_connection(const InstitutionId& institution);
  /// False from the start, and from another insurer's death, until the bureaus were asked, also
  /// about this claim's payee. No bank order leaves meanwhile. Never waits.
  bool has_asked(const ClaimId& claim);
  /// Waits for the bureaus, which record the question; a silent one changes nothing. `payees` has a
  /// policy that pays each normalized number.
  void ask_about(const std::map<std::string, PolicyId>& payees) const;
  /// Names the bureaus that have not answered since the start.
  RecoveryPart recovery_part() const;

 private:
  Result<Next> fetch_all();
  /// Returns the policies that the register has an entry for.
  Result<std::set<PolicyId>> fetch(const InstitutionId& bureau, Height height);
  Result<Next> ask_about_waiting_payees();
  Result<DeathsPage> ask(const InstitutionId& bureau, const DeathsQuestion& question) const;
  Result<void> keep(const DeathsPage& page) const;
  Result<void> report(const InstitutionId& bureau, const std::set<PolicyId>& registered);
  Result<void> update_task(const std::vector<InstitutionId>& silent);

  const Services& services_;
  const Ports ports_;
  std::atomic<std::uint64_t> wanted_{1};
  std::atomic<std::uint64_t> asked_{0};
  mutable Mutex mutex_;
  std::set<InstitutionId> answered_ GUARDED_BY(mutex_);
  /// By bureau, since its connection began.
  std::map<InstitutionId, std::set<PolicyId>> reported_ GUARDED_BY(mutex_);
  std::optional<StaffTask> unchecked_ GUARDED_BY(mutex_);
  std::map<std::string, PolicyId> waiting_payees_ GUARDED_BY(mutex_);
  std::set<std::string> asked_payees_ GUARDED_BY(mutex_);  ///< since the last fetch
  Task fetches_;
  Task payee_questions_;
};

}  // namespace baolian::node
