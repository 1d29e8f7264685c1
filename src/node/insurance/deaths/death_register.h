/// A bureau's register of deaths. Only a bureau links a person's pseudonyms at all insurers, so it
/// gives each insurer the entries for that insurer's policies. It also answers about payees whom
/// an insurer names, and enters each such question in its staff log.
///
/// Only an officer changes an entry. Whatever differs from one waits in the task `reported_death`.
///
/// Threads:     safe for concurrent use.
/// Persistence: kDeaths, the lists `registered` and `reported`.
#pragma once

#include "core/mutex.h"
#include "node/insurance/deaths/death_lists.h"
#include "node/insurance/deaths/deaths_api.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

inline constexpr std::string_view kReportedDeath = "reported_death";

class DeathRegister {
 public:
  /// `services` outlives this object.
  explicit DeathRegister(const Services& services);

  /// Of each entry it reads person and day. The persons differ. With `stops_at_change`, a change
  /// needs `accept`. Returns: as StaffTasks::confirm(); the errors of Pseudonyms::find().
  Result<v1::EnterDeaths::Out> enter(const ApiCall& call, std::vector<DeathEntry> entries,
                                     bool stops_at_change, const std::optional<Hash>& accept);

 private:
  Served<DeathsAnswer> give(const InstitutionId& insurer, const DeathsQuestion& question) const;
  Served<DeathReportsTaken> take(const InstitutionId& insurer, const DeathReports& reports);
  Result<void> keep_reports(const InstitutionId& insurer, const ReportedDeaths& reports);
  TaskKind task_kind();
  void signal_insurers() const;
  Result<KeyPage<Salt>> scan(const std::optional<Salt>& after) const;
  Result<Next> link(const Salt& key);

  const Services& services_;
  Mutex mutex_;  ///< of the rows
  /// Entries that lack the pseudonyms of a new insurer or of new keys.
  Controller<Salt> links_;
};

std::vector<ApiRoute> death_routes(DeathRegister& deaths);

}  // namespace baolian::node
