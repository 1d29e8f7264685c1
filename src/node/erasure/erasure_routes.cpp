/// The handlers of erasure_api.h.
#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "crypto/random.h"
#include "node/audit/person_accesses.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/hospital/inbox/inbox_store.h"
#include "node/claims/hospital/invoices/submissions.h"
#include "node/erasure/erasable_records.h"
#include "node/erasure/erasure_status.h"
#include "node/erasure/record_destroyer.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tables/destruction_tables.h"

namespace baolian::node {
namespace {

using v1::EraseRecords;
using v1::ErasureGap;
using v1::ErasureStep;

/// Records the question, and finds the person's records that this institution may list.
Result<std::set<RecordId>> ask_for_records(const ApiCall& call, const char* command,
                                           const std::string& number) {
  const Services& services = call.services;
  TRY(services.access.record_question(call.member, command, number));
  TRY(call.node.index.wait_for_records());
  if (!services.pseudonyms.can_derive(kCare)) TRY(call.node.index.wait());
  TRY(std::set<RecordId> out, records_of_person(services, number));
  if (is_authority(services)) return out;
  std::erase_if(out, [&](const RecordId& id) {
    const auto record = contracts::find_record(services.state(), id);
    return !record || record->custodian != services.self;
  });
  return out;
}

/// Nothing is removed before the caller commits `removal`.
Result<std::uint64_t> count_drafts(const Services& services, const std::string& number,
                                   Changes& removal) {
  TRY(const std::uint64_t handed_in, invoices::forget_submissions(services, number, removal));
  TRY(const auto drafts, forget_unreported_bills(services, number, TimeMs{UINT64_MAX}, removal));
  return drafts + handed_in;
}

/// An empty list for a mistyped number would look as if nothing were stored.
Result<v1::ErasureList> list_with_gaps(const Services& services, const TasksOfPerson& person,
                                       const std::set<RecordId>& found, std::uint64_t drafts) {
  TRY(v1::ErasureList out, list_erasures(services, person, found));
  out.drafts = drafts;
  const bool sees_all = is_authority(services);
  if (out.records.empty() && drafts == 0) {
    return fail(Errc::not_found,
                std::string("this node finds no record for this number; check it. ") +
                    (sees_all ? "Only its hospital finds a bill without a claim: ask there"
                              : "The bureau finds the records of other institutions"));
  }
  out.left_out.push_back(sees_all ? ErasureGap::bills_without_claim : ErasureGap::other_custodians);
  std::vector<v1::LeftOutRow> lost_keys;
  if (services.pseudonyms.can_derive(kCare)) add_lost_keys(services, lost_keys);
  if (!lost_keys.empty()) out.left_out.push_back(ErasureGap::lost_keys);
  TRY(const TimeMs restored_at, last_restore(services.store));
  if (restored_at != TimeMs{}) out.left_out.push_back(ErasureGap::lost_rows);
  return out;
}

bool is_named_in(const EraseRecords::In& in, const RecordId& id) {
  return in.records && std::ranges::count(*in.records, id) > 0;
}

Result<void> check_named_records(const v1::ErasureList& list, const EraseRecords::In& in) {
  for (const RecordId& id : in.records.value_or(std::vector<RecordId>())) {
    const std::string start = "nothing was changed: record " + id.hex().substr(0, 8);
    const auto row = std::ranges::find(list.records, id, &v1::ErasureOfRecord::record);
    if (row == list.records.end()) {
      return fail(Errc::not_found, start + (in.cancel ? " has no task for this person here"
                                                      : " is not in this person's list here"));
    }
    if (row->source_of && !is_named_in(in, *row->source_of)) {
      return api::bad_body(start + " is a source document and goes with its bill; name " +
                           row->source_of->hex().substr(0, 8));
    }
    const bool is_asked = row->state == ErasureStep::waits || row->state == ErasureStep::sent ||
                          row->state == ErasureStep::erased;
    if (!in.cancel && !row->source_of && !row->can_ask && !is_asked) {
      return fail(Errc::not_authorized,
                  start + (row->reason == v1::ErasureReason::doubtful
                               ? " may be another person's; its custodian must check that"
                               : " can be erased only by its custodian or the bureau"));
    }
  }
  return ok();
}

/// Needs neither the evaluators nor a quorum, so an objection is in time although they are away.
Result<EraseRecords::Out> cancel_erasures(ErasureTasks& tasks, const ApiCall& call,
                                          const EraseRecords::In& in, const std::string& number) {
  const Services& services = call.services;
  const ErasureTasks::Locked locked = tasks.lock(number);
  TRY(TasksOfPerson person, tasks.read(number));
  TRY(api::log_action(services, call.member, "record erase --cancel", number,
                      api::logged_form(in.form)));
  if (person.tasks.empty()) {
    return fail(Errc::not_found,
                "nothing was cancelled: this node has no request for this number. Check it. Only "
                "the institution that the notice names can cancel");
  }
  TRY(const v1::ErasureList before, list_erasures(services, person, {}));
  TRY(check_named_records(before, in));
  EraseRecords::Out out;
  for (ErasureTask& task : person.tasks) {
    if ((in.records && !is_named_in(in, task.record)) || task.is_cancelled) continue;
    task.is_cancelled = true;
    TRY(const ErasureProgress progress, erasure_progress(services, person, task.record));
    if (progress.step == ErasureStep::cancelled) ++out.changed;
  }
  tasks.write(locked, person);
  TRY(out.list, list_erasures(services, person, {}));
  return out;
}

/// A task that waits stays as it is, so a repeated request changes nothing. Counts the new ones.
Result<std::uint64_t> add_erasure_tasks(const ApiCall& call, const EraseRecords::In& in,
                                        const v1::ErasureList& list, TasksOfPerson& person) {
  const Services& services = call.services;
  const auto notice = crypto::random_id<Hash>();
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  std::uint64_t added = 0;
  for (const v1::ErasureOfRecord& row : list.records) {
    if (!row.can_ask) continue;
    const bool is_doubtful = row.reason == v1::ErasureReason::doubtful;
    if (in.records ? !is_named_in(in, row.record) : is_doubtful) continue;
    ErasureTask task{row.record, in.form, call.member.member.id, now, notice};
    if (is_doubtful) {
      TRY(task.confirmed_version, version_of_report(services, row.record));
    }
    std::erase_if(person.tasks, [&](const ErasureTask& one) { return one.record == row.record; });
    person.tasks.push_back(std::move(task));
    ++added;
  }
  if (person.tasks.size() > TasksOfPerson::kTasksMax) {
    return fail(Errc::limit_exceeded, "a node keeps at most 65,536 erasures for one person");
  }
  return added;
}

Result<void> require_human_asker(const ApiCall& call) {
  if (call.member.member.kind == ledger::MemberKind::person) return ok();
  return fail(Errc::not_authorized,
              "this is recorded in the name of an employee; use the profile of a person");
}

/// The caller names the doubt, so a repeated request cannot decide the next one.
Result<EraseRecords::Out> confirm_destructions(const RecordDestroyer& destroyer,
                                               const ApiCall& call, const EraseRecords::In& in) {
  if (!in.records || in.person || in.check || in.cancel || !in.form.empty())
    return api::bad_body("'confirm_destruction' needs 'records', and takes nothing else");
  const std::set<RecordId> ids(in.records->begin(), in.records->end());
  for (const RecordId& id : ids) {
    TRY(const auto doubt, call.services.store.get(kHeldDestructions, id));
    if (doubt == in.confirm_destruction) continue;
    return fail(Errc::not_found, "nothing was changed: this node does not hold record " +
                                     id.hex().substr(0, 8) +
                                     " for that doubt; see 'baolian audit erasure'");
  }
  for (const RecordId& id : ids) {
    TRY(api::log_action(call.services, call.member, "record erase", id.hex(),
                        "--confirm-destruction " + in.confirm_destruction));
    destroyer.confirm(id, in.confirm_destruction);
  }
  return EraseRecords::Out{.changed = ids.size()};
}

Result<EraseRecords::Out> take_erasure_request(ErasureTasks& tasks,
                                               const RecordDestroyer& destroyer,
                                               const ApiCall& call, const EraseRecords::In& in) {
  const Services& services = call.services;
  TRY(require_human_asker(call));
  if (in.check && in.cancel) return api::bad_body("'check' and 'cancel' exclude each other");
  if (in.records && in.records->empty()) return api::bad_body("'records' names no record");
  if (in.only_drafts && (in.records || in.cancel))
    return api::bad_body("'only_drafts' excludes 'records' and 'cancel'");
  if (!in.confirm_destruction.empty()) return confirm_destructions(destroyer, call, in);
  if (!in.person) return api::bad_body("'person' is missing");
  TRY(const std::string number, v1::known_number_of(services, in.person));
  if (in.cancel) return cancel_erasures(tasks, call, in, number);
  if (!in.check && in.form.find_first_not_of(" \t\r\n") == std::string::npos) {
    return api::bad_body("name the signed form with 'form', or list the records with 'check'");
  }
  TRY(const std::set<RecordId> found, ask_for_records(call, "record erase", number));
  const ErasureTasks::Locked locked = tasks.lock(number);
  TRY(TasksOfPerson person, tasks.read(number));
  EraseRecords::Out out;
  Changes removal;
  TRY(const std::uint64_t drafts, count_drafts(services, number, removal));
  TRY(out.list, list_with_gaps(services, person, found, drafts));
  if (out.list.records.empty() && drafts == 0) TRY(v1::number_of(services, *in.person));
  TRY(check_named_records(out.list, in));
  if (in.check) return out;
  if (!in.only_drafts) {
    TRY(out.changed, add_erasure_tasks(call, in, out.list, person));
  }
  // The hospital's system can send a draft again, so its removal needs no time for an objection.
  if (!in.records) out.deleted_drafts = drafts;
  if (out.changed == 0 && out.deleted_drafts == 0) return out;
  TRY(out.list, list_with_gaps(services, person, found, drafts));
  TRY(api::log_action(services, call.member, "record erase", number, api::logged_form(in.form)));
  if (out.changed > 0) tasks.write(locked, person);
  if (out.deleted_drafts > 0) services.store.commit(std::move(removal));
  out.list.drafts -= out.deleted_drafts;
  return out;
}

Result<v1::AuditErasure::Out> audit_erasures(const ErasureTasks& tasks, const ApiCall& call,
                                             const v1::AuditErasure::In& in) {
  const Services& services = call.services;
  if (!in.person) {
    v1::AuditErasure::Out late;
    if (!in.only_held) {
      TRY(call.node.index.wait_for_records());
      TRY(late, list_late_erasures(services, in.after));
    }
    if (in.after) return late;
    TRY(const auto held,
        services.store.scan(kHeldDestructions, std::nullopt, LocalStore::kAllRows));
    for (const auto& [id, doubt] : held) late.held.push_back({id, doubt});
    return late;
  }
  // Whoever takes requests must be able to say what became of them.
  if (!call.member.has(Role::data_officer)) {
    TRY(audit::purpose_of_person_question(services, call.member));
  }
  TRY(require_human_asker(call));
  TRY(const std::string number, v1::known_number_of(services, in.person));
  TRY(const std::set<RecordId> found, ask_for_records(call, "audit erasure", number));
  TRY(const TasksOfPerson person, tasks.read(number));
  v1::AuditErasure::Out out;
  Changes unused;
  TRY(const std::uint64_t drafts, count_drafts(services, number, unused));
  TRY(out.list, list_with_gaps(services, person, found, drafts));
  if (out.list.records.empty() && drafts == 0) TRY(v1::number_of(services, *in.person));
  return out;
}

}  // namespace

std::vector<ApiRoute> erasure_routes(ErasureTasks& tasks, const RecordDestroyer& destroyer) {
  return {v1::route<EraseRecords>(
              std::bind_front(take_erasure_request, std::ref(tasks), std::cref(destroyer))),
          v1::route<v1::AuditErasure>(std::bind_front(audit_erasures, std::cref(tasks)))};
}

}  // namespace baolian::node
