#include "node/consortium/maintenance/old_pauses.h"

#include "contracts/claims/claims.h"
#include "node/claims/common/stays_since.h"
#include "node/erasure/erasure_tasks.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/tables/erasure_request_tables.h"
#include "vault/record_store.h"

namespace baolian::node {
namespace {

constexpr Table<TimeMs, Mark> kOldPauses{193, "payout_pauses", TableClass::transient};
constexpr Table<TimeMs, Mark> kOldPauseEnds{194, "ended_pauses", TableClass::transient};

/// Also true if the node has no block from after the loss, and so cannot tell.
Result<bool> may_lack_stays(const Services& services, const Restore& loss) {
  if (lost_at(services.store)) return true;
  const auto newest = services.chain.header(services.chain.height());
  if (!newest || loss.is_after(newest->timestamp)) return true;
  TRY(const std::vector<EncounterId> stays, stays_reported_since(services, loss.backup_at));
  return std::ranges::any_of(stays, [&](const EncounterId& id) {
    const auto stay = contracts::find_encounter(services.state(), id);
    return stay && loss.is_after(stay->reported_at) &&
           !contracts::is_erased(services.state(), stay->payload.record) &&
           !services.records.contains({stay->payload.record, stay->payload.version});
  });
}

/// Release 0.4 sent no request within three days of first seeing it after a loss.
Result<bool> has_paused_erasure(const Services& services, TimeMs last_loss) {
  TRY(const auto persons, services.store.scan(kErasureTasks, std::nullopt, LocalStore::kAllRows));
  return std::ranges::any_of(persons, [&](const auto& one) {
    return one.value.old_loss != last_loss || one.value.old_pause_end > services.clock();
  });
}

Result<bool> still_holds_work(const Services& services, const Restore& loss, TimeMs last_loss) {
  using Kind = ledger::InstitutionKind;
  if (api::is_own_kind(services, Kind::insurer) &&
      !services.store.has(kOldPauseEnds, loss.restored_at)) {
    return true;
  }
  if (api::is_own_kind(services, Kind::hospital) || api::is_own_kind(services, Kind::pharmacy)) {
    TRY(const bool lacks_stays, may_lack_stays(services, loss));
    if (lacks_stays) return true;
  }
  if (loss.restored_at != last_loss) return false;
  return has_paused_erasure(services, last_loss);
}

}  // namespace

Result<void> migrate_pauses(const Services& services) {
  const LocalStore& store = services.store;
  TRY(const std::vector<TimeMs> pauses, store.keys(kOldPauses, std::nullopt, LocalStore::kAllRows));
  if (pauses.empty()) return ok();
  TRY(const std::vector<StoreGap> gaps, store_gaps(store.rows()));
  Changes changes;
  for (const TimeMs at : pauses) {
    const auto gap = std::ranges::find(gaps, at, &StoreGap::second);
    const Restore loss{gap == gaps.end() ? TimeMs{} : gap->first, at};
    TRY(const bool is_open, still_holds_work(services, loss, pauses.back()));
    changes.put(kRestores, at, {.backup_at = loss.backup_at, .is_accepted = !is_open});
    changes.erase(kOldPauses, at);
    changes.erase(kOldPauseEnds, at);
  }
  store.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
