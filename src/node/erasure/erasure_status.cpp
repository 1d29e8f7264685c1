#include "node/erasure/erasure_status.h"

#include <algorithm>
#include <map>
#include <utility>

#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "node/audit/access_rows.h"
#include "node/audit/ask.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/erasure/erasable_records.h"
#include "node/runtime/submit/submitter.h"
#include "node/runtime/tables/destruction_tables.h"
#include "node/runtime/tables/erasure_request_tables.h"

namespace baolian::node {
namespace {

using v1::CopyState;
using v1::ErasureGap;
using v1::ErasureStep;

constexpr std::uint32_t kSilentDaysMax = 40;
constexpr std::size_t kRecordsOfLatePage = 10'000;
constexpr std::size_t kPersonsOfLatePage = 200;

/// `since`: from when the institution owes an answer.
v1::ErasedCopy erased_copy(const Services& services, const RecordId& id,
                           const InstitutionId& holder, TimeMs since) {
  const ledger::StateReader& state = services.state();
  v1::ErasedCopy out{holder, institution_name(state, holder),
                     !contracts::may_act(contracts::standing_of(state, holder))};
  const std::int16_t offset = services.genesis.utc_offset_minutes;
  const std::uint32_t today = contracts::civil_day(services.clock(), offset);
  std::uint32_t owed_from = contracts::civil_day(since, offset);
  if (const auto answer = contracts::find_erasure(state, id, holder)) {
    out.answered_ms = answer->answered_at;
    if (!answer->kept_until) {
      out.state = CopyState::destroyed;
      return out;
    }
    owed_from = *answer->kept_until;
    out.kept_until = contracts::civil_date_text(owed_from);
    if (today < owed_from) out.state = CopyState::kept;
  }
  if (today > owed_from + kSilentDaysMax) out.state = CopyState::overdue;
  return out;
}

std::vector<v1::ErasedCopy> confirmed_copies(const Services& services, const RecordId& id,
                                             const contracts::RecordState& record,
                                             const AccessList& accesses) {
  std::map<InstitutionId, TimeMs> holders;
  ledger::for_each_row(
      services.state(), contracts::keys::holders_of_record(id), [&](const ledger::KeyValue& row) {
        const auto held = decode<contracts::HolderState>(row.value);
        TimeMs& since = holders[contracts::keys::last_id<InstitutionId>(row.key)];
        since = std::max({since, record.marks.erased_at, held ? held->since : TimeMs{}});
      });
  // The state has only the time of a holder's first copy.
  for (const AccessRow& one : accesses.rows) {
    const auto holder = holders.find(one.originator.institution);
    if (holder != holders.end()) holder->second = std::max(holder->second, one.delivered);
  }
  holders.erase(record.custodian);
  std::vector<v1::ErasedCopy> out = {
      erased_copy(services, id, record.custodian, record.marks.erased_at)};
  for (const auto& [holder, since] : holders)
    out.push_back(erased_copy(services, id, holder, since));
  return out;
}

struct CopiesOfErased {
  std::vector<v1::ErasedCopy> copies;
  bool is_late = false;
  bool has_whole_log = false;
};

/// A reader that never confirms a delivery is no holder on the chain, but may have the record.
CopiesOfErased copies_of_erased(const Services& services, const RecordId& id,
                                const contracts::RecordState& record) {
  const AccessList accesses =
      accesses_of(services.chain, {audit::log_of(ledger::LogKind::reads_of_record, id)}, TimeMs{},
                  TimeMs{UINT64_MAX});
  CopiesOfErased out{confirmed_copies(services, id, record, accesses)};
  out.has_whole_log = accesses.missing == 0 && accesses.unreadable == 0 && !accesses.more_from;
  out.is_late = std::ranges::count(out.copies, CopyState::overdue, &v1::ErasedCopy::state) > 0;
  const auto day = [&](TimeMs time) {
    return contracts::civil_day(time, services.genesis.utc_offset_minutes);
  };
  for (const AccessRow& one : accesses.rows) {
    if (one.outcome != AccessOutcome::released && one.outcome != AccessOutcome::mismatched)
      continue;
    const InstitutionId& reader = one.originator.institution;
    const TimeMs released = std::max(one.time, one.released);
    auto copy = std::ranges::find(out.copies, reader, &v1::ErasedCopy::institution);
    if (copy == out.copies.end()) {
      copy = out.copies.insert(copy, erased_copy(services, id, reader, released));
    } else if (copy->state != CopyState::destroyed || copy->answered_ms > released) {
      continue;
    }
    copy->state = CopyState::unconfirmed;
    if (day(services.clock()) > day(std::max(released, record.marks.erased_at)) + kSilentDaysMax)
      out.is_late = true;
  }
  return out;
}

/// Completes `row` with what the chain has, and appends it.
void append_erasure_row(const Services& services, v1::ErasureOfRecord row, v1::ErasureList& out) {
  const auto facts = record_facts(services.state(), {row.record, 1});
  if (!facts) return;
  const contracts::RecordState& record = facts->record;
  row.custodian = record.custodian;
  row.custodian_name = institution_name(services.state(), record.custodian);
  row.record_class = record.record_class;
  row.registered_ms = facts->version.registered_at;
  row.lacks_claim = !record.subject;
  if (record.is_erased()) {
    row.state = ErasureStep::erased;
    row.not_before_ms.reset();
    row.erased_ms = record.marks.erased_at;
    CopiesOfErased found = copies_of_erased(services, row.record, record);
    row.copies = std::move(found.copies);
    if (!found.has_whole_log) out.left_out = {ErasureGap::lost_blocks};
  }
  out.records.push_back(std::move(row));
}

/// Only the custodian can look into a doubtful record to see whose it is.
bool can_take_request(const Services& services, const RecordId& id,
                      const ErasureProgress& progress) {
  const auto record = contracts::find_record(services.state(), id);
  if (!record || progress.step == ErasureStep::waits || progress.step == ErasureStep::sent ||
      progress.step == ErasureStep::erased) {
    return false;
  }
  return record->custodian == services.self ||
         (progress.reason != v1::ErasureReason::doubtful &&
          api::is_own_kind(services, ledger::InstitutionKind::medical_insurance));
}

/// Another institution can have erased the record under a form of its own.
bool is_cause_of_erasure(const Services& services, const ErasureTask* task) {
  if (task == nullptr || !task->attempt) return false;
  const auto outcome = services.submitter.outcome_of(*task->attempt);
  return outcome ? outcome->receipt.status == ledger::ReceiptStatus::applied : !task->is_cancelled;
}

v1::ErasureOfRecord row_of_task(const TasksOfPerson& person, const RecordId& id,
                                const ErasureProgress& progress) {
  v1::ErasureOfRecord out{.record = id,
                          .state = progress.step,
                          .reason = progress.reason,
                          .not_before_ms = progress.not_before};
  if (const ErasureTask* const task = person.find(id)) out.form = task->form;
  return out;
}

/// A person can have several bills, and the clerk must see which one is erased.
Result<void> name_stay_of_bill(const Services& services, v1::ErasureOfRecord& row) {
  // The stay of a doubtful bill can be another person's by now.
  if (row.reason == v1::ErasureReason::doubtful ||
      contracts::is_erased(services.state(), row.record))
    return ok();
  TRY(const auto id, services.store.get(kStaysOfRecords, row.record));
  const auto stay = id ? contracts::find_encounter(services.state(), *id) : std::nullopt;
  if (!stay || stay->payload.record != row.record) return ok();
  row.stay_number = stay_number(services, *id, stay->record_list);
  TRY(const auto times, services.store.get(kStayTimes, stay->record_list));
  if (!times) return ok();
  const auto offset = services.genesis.utc_offset_minutes;
  row.admitted = contracts::civil_date_text(contracts::civil_day(times->admitted, offset));
  row.discharged = contracts::civil_date_text(contracts::civil_day(times->discharged, offset));
  return ok();
}

Result<void> append_stopped_tasks(const Services& services, v1::ErasureList& out) {
  for (std::optional<Salt> after;;) {
    TRY(const auto page, services.store.scan(kErasureTasks, after, kPersonsOfLatePage));
    if (page.empty()) return ok();
    after = page.back().key;
    for (const auto& [key, person] : page) {
      for (const ErasureTask& task : person.tasks) {
        TRY(const ErasureProgress progress, erasure_progress(services, person, task.record));
        const bool is_held_by_counter =
            progress.reason == v1::ErasureReason::counter && progress.not_before < services.clock();
        if (progress.step != ErasureStep::stopped && !is_held_by_counter &&
            progress.reason != v1::ErasureReason::custodian)
          continue;
        append_erasure_row(services, row_of_task(person, task.record, progress), out);
      }
    }
  }
}

}  // namespace

Result<v1::ErasureList> list_erasures(const Services& services, const TasksOfPerson& person,
                                      const std::set<RecordId>& found) {
  std::set<std::pair<TimeMs, RecordId>> ordered;
  const auto add = [&](const RecordId& id) {
    const auto facts = record_facts(services.state(), {id, 1});
    if (facts) ordered.emplace(facts->version.registered_at, id);
  };
  std::ranges::for_each(found, add);
  std::ranges::for_each(person.tasks, add, &ErasureTask::record);
  v1::ErasureList out;
  for (const auto& [time, id] : ordered) {
    TRY(const ErasureProgress progress, erasure_progress(services, person, id));
    TRY(const std::vector<RecordId> parts, with_sources(services, id));
    for (const RecordId& part : parts) {
      v1::ErasureOfRecord row = row_of_task(person, id, progress);
      row.record = part;
      if (contracts::is_erased(services.state(), part) &&
          !is_cause_of_erasure(services, person.find(id)))
        row.form.reset();
      if (part != id) row.source_of = id;
      row.can_ask = part == id && found.contains(id) && can_take_request(services, id, progress);
      TRY(name_stay_of_bill(services, row));
      append_erasure_row(services, std::move(row), out);
    }
  }
  return out;
}

Result<v1::AuditErasure::Out> list_late_erasures(const Services& services,
                                                 const std::optional<RecordId>& after) {
  v1::AuditErasure::Out out;
  if (!after) TRY(append_stopped_tasks(services, out.list));
  const bool sees_all = is_authority(services);
  TRY(const auto erased, services.store.keys(kErasedRecords, after, kRecordsOfLatePage));
  for (const RecordId& id : erased) {
    const auto record = contracts::find_record(services.state(), id);
    if (!record || !record->is_erased() || (!sees_all && record->custodian != services.self))
      continue;
    const CopiesOfErased found = copies_of_erased(services, id, *record);
    if (!found.has_whole_log) out.list.left_out = {ErasureGap::lost_blocks};
    if (found.is_late) append_erasure_row(services, {.record = id}, out.list);
  }
  if (erased.size() == kRecordsOfLatePage) out.next = erased.back();
  if (!sees_all) out.list.left_out.push_back(ErasureGap::other_custodians);
  return out;
}

}  // namespace baolian::node
