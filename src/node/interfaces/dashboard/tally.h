/// One change of the dashboard's totals: the stays to count again, and what only blocks tell.
#pragma once

#include <map>
#include <set>

#include "node/runtime/base/services.h"
#include "node/runtime/tables/dashboard_tables.h"

namespace baolian::node::dashboard {

Month month_at(const Services& services, TimeMs time);
void add_counts(Counts& sum, const Counts& more);
bool reports_stays(const Services& services, const InstitutionId& id);
bool insures(const Services& services, const InstitutionId& id);

class Tally {
 public:
  explicit Tally(const Services& services);

  void note_stay(const EncounterId& id) { stays_.insert(id); }
  /// The stays that an event may have changed.
  void note_changes(const ledger::Event& event);
  /// Refusals and decisions by persons. Each event of the chain must come here exactly once.
  void note_history(const ledger::Event& event, TimeMs time);
  std::size_t size() const { return stays_.size() + claims_.size(); }

  /// Reads the noted stays from the state. `now`: a block time, for deadlines. Returns: the errors
  /// of the local store.
  Result<Changes> finish(TimeMs now);

 private:
  bool sees(const InstitutionId& id) const { return sees_all_ || id == services_.self; }
  void note_grant(const GrantId& id);
  Counts count_claim(const ClaimId& id, const contracts::ClaimState& claim, TimeMs now) const;
  CountedStay count_stay(const EncounterId& id, TimeMs now) const;

  const Services& services_;
  const bool sees_all_;
  std::set<EncounterId> stays_;
  std::set<ClaimId> claims_;
  std::set<ClaimId> manual_;
  std::map<Cell, Counts> differences_;  ///< modulo 2^64
};

}  // namespace baolian::node::dashboard
