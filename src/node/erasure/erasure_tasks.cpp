#include "node/erasure/erasure_tasks.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "contracts/operations.h"
#include "crypto/commitment.h"
#include "crypto/random.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/erasure/erasable_records.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"
#include "node/runtime/tables/erasure_request_tables.h"
#include "node/runtime/tasks/staff_tasks.h"
#include "replica/message_kind.h"

namespace baolian::node {
namespace {

using v1::ErasureReason;
using v1::ErasureStep;

constexpr std::uint64_t kObjectionMs = 2 * kLapseDayMs;
constexpr std::uint64_t kBetweenVisitsMs = 60'000;
constexpr std::uint64_t kPostponedMaxMs = kLapseDayMs / 4;
constexpr std::size_t kPersonsOfScan = 1'000;
constexpr std::size_t kErasuresAtOnce = 100;
constexpr std::uint64_t kTryHeldErasureMs = 3'600'000;

struct AttributionRequest {
  Version<kAttributionRequest> version{};
  RequestId request{};
  RecordId record{};

  FIELDS(AttributionRequest){
      FIELD(request, "names the reply"),
      FIELD(record, "which the bureau is about to erase"),
  };
};

struct AttributionReply {
  Version<kAttributionReply> version{};
  RequestId request{};
  bool is_corrected = false;

  FIELDS(AttributionReply){
      FIELD(request, "of the request"),
      FIELD(is_corrected, "a correction names another person"),
  };
};

bool erases_for_others(const Services& services, const InstitutionId& id) {
  const auto one = contracts::find_institution(services.state(), id);
  return one && one->is(ledger::InstitutionKind::medical_insurance) &&
         active_institution(services, id);
}

constexpr Call<AttributionRequest, AttributionReply> kAttributionCall{
    {.callers = erases_for_others, .timeout_ms = 5'000, .needs_only_connection = true}};

/// A node that cannot tell gives no answer.
Served<AttributionReply> answer_attribution(const Services& services, const ClaimIndex& index,
                                            const RecordId& id) {
  const auto record = contracts::find_record(services.state(), id);
  if (!record || record->custodian != services.self || !index.wait_for_records()) return {};
  const auto is_corrected = has_corrected_person(services, id);
  if (!is_corrected) return {};
  return AttributionReply{.is_corrected = *is_corrected};
}

/// Only the custodian knows of a correction that the chain refused. Returns what holds the erasure.
std::optional<ErasureReason> ask_custodian_of(const Services& services, const RecordId& id) {
  const auto record = contracts::find_record(services.state(), id);
  if (!record || record->custodian == services.self) return std::nullopt;
  const bool is_of_stay = record->record_class == contracts::RecordClass::bill ||
                          is_source_of_bill(services, id) ||
                          !claims_of_record(services, id).empty();
  if (!is_of_stay) return std::nullopt;
  const auto reply = services.peers.call(kAttributionCall, record->custodian, {.record = id});
  if (!reply) return ErasureReason::custodian;
  if (reply->is_corrected) return ErasureReason::doubtful;
  return std::nullopt;
}

Next retry_silent_custodian(const Services& services, const RecordId& id) {
  const auto record = contracts::find_record(services.state(), id);
  Next out = Next::retry(
      "an erasure waits for an answer from the node of " +
      (record ? institution_name(services.state(), record->custodian) : "its custodian"));
  out.is_failure = true;
  return out;
}

/// Equal for the records of one visit, and unknown to other nodes.
Salt visit_key(const Services& services, const RecordId& id) {
  const auto record = contracts::find_record(services.state(), id);
  return services.keys.keyed_hash(
      "erasure-visit", record && record->subject ? encode(*record->subject) : encode(id));
}

std::uint64_t delay_of_visit(const Salt& visit) {
  return read_big_endian(visit.view().first(sizeof(std::uint64_t))) % kLapseDayMs;
}

Result<std::vector<RecordId>> still_to_erase(const Services& services, const RecordId& record) {
  TRY(std::vector<RecordId> out, with_sources(services, record));
  std::erase_if(out,
                [&](const RecordId& id) { return contracts::is_erased(services.state(), id); });
  return out;
}

bool has_open_attempt(const Services& services, const ErasureTask& task) {
  if (!task.attempt) return false;
  const auto outcome = services.submitter.outcome_of(*task.attempt);
  return !outcome && outcome.error().code == Errc::not_certified;
}

/// An erased bill can be neither corrected nor reversed, so the counter settles it first. Amounts
/// that cannot be read count as open.
bool has_open_money(const Services& services, const RecordId& bill) {
  const auto stay = stay_of_bill(services, bill);
  if (!stay || !services.store.has(kCounterStays, *stay)) return false;
  const auto reported = contracts::find_encounter(services.state(), *stay);
  if (!reported || reported->reporter != services.self || reported->payload.record != bill)
    return false;
  const auto money = read_stay_money(services, *stay);
  if (!money || money->is_at_counter) return true;
  Split local;
  local.stay = *stay;
  local.bill_version = reported->payload.version;
  local.share_is_unknown = !is_open_amount_known(services, *reported);
  const auto exported = read_export(services, *stay);
  if (!add_receipt(services, *money, local) || !exported) return true;
  if (const auto& sent = *exported; sent && (sent->owes_message() || sent->task.split)) {
    if (sent->owes_message() || sent->task.office_version != sent->newest.version) return true;
    // As the counter shows it: the office's word alone does not close a stay.
    const Result<Split> shown = with_home_split(services, std::move(local));
    return !shown || shown->is_open();
  }
  return local.receipt_missing || local.refund_unconfirmed || local.due_now_fen != 0;
}

Result<ErasureProgress> waiting_progress(const Services& services, const ErasureTask& task) {
  TRY(const auto receipt, services.store.get(kNoticeReceipts, task.notice));
  const TimeMs told = std::max(task.asked_at, receipt ? receipt->delivered_at : services.clock());
  const auto [time, reason] =
      std::max({std::pair(told + kObjectionMs, ErasureReason::objection),
                std::pair(in_use_until(services, task.record), ErasureReason::in_use)});
  TRY(const bool is_held, services.tasks.holds(Held::erasure));
  if (is_held) return ErasureProgress{ErasureStep::waits, ErasureReason::restore, time};
  const bool awaits_notice = !receipt && reason == ErasureReason::objection;
  if (!awaits_notice && has_open_money(services, task.record))
    return ErasureProgress{ErasureStep::waits, ErasureReason::counter, time};
  return ErasureProgress{ErasureStep::waits,
                         awaits_notice ? ErasureReason::notice : task.held_for.value_or(reason),
                         time};
}

/// Each record has a salt of its own. Equal commitments would link the visits.
ledger::Operation erase_operation(const Services& services, const ErasureTask& task,
                                  const RecordId& record) {
  contracts::RecordsErase content;
  content.record = record;
  content.employee = {services.self, task.officer, contracts::SignedBy::institution};
  content.form =
      crypto::commit(crypto::domain::kSalted,
                     services.keys.keyed_hash("erasure-form", record.view()), as_bytes(task.form));
  return contracts::make_operation(content, crypto::random_id<RequestId>());
}

/// An idle chain makes no blocks. A sweep up to time zero changes nothing, but its block shows the
/// validators' time, and that this node has all earlier corrections.
Result<void> reach_present_block(const Services& services) {
  const contracts::SystemSweep nothing{{}, TimeMs{}, 1};
  TRY(services.submitter.submit_and_wait(
      services.agent_key(), {contracts::make_operation(nothing, crypto::random_id<RequestId>())}));
  return ok();
}

}  // namespace

const ErasureTask* TasksOfPerson::find(const RecordId& record) const {
  const auto found = std::ranges::find(tasks, record, &ErasureTask::record);
  return found == tasks.end() ? nullptr : &*found;
}

Result<ErasureProgress> erasure_progress(const Services& services, const TasksOfPerson& person,
                                         const RecordId& record) {
  const ErasureTask* const task = person.find(record);
  // Before the state is read: the attempt may be executed at any moment.
  const bool is_sent = task != nullptr && has_open_attempt(services, *task);
  TRY(const std::vector<RecordId> left, still_to_erase(services, record));
  if (left.empty()) return ErasureProgress{ErasureStep::erased};
  if (is_sent) return ErasureProgress{ErasureStep::sent};
  TRY(const Attribution attribution, attribution_of(services, record, person.number));
  bool is_certain = attribution == Attribution::this_person;
  if (task == nullptr || task->is_cancelled) {
    const ErasureStep step = task == nullptr ? ErasureStep::not_asked : ErasureStep::cancelled;
    if (!is_certain) return ErasureProgress{step, ErasureReason::doubtful};
    const TimeMs until = in_use_until(services, record);
    if (until <= services.clock()) return ErasureProgress{step};
    return ErasureProgress{step, ErasureReason::in_use, until};
  }
  if (task->confirmed_version) {
    TRY(const std::uint32_t version, version_of_report(services, record));
    is_certain = attribution != Attribution::other_person && version == *task->confirmed_version;
  }
  if (!is_certain || task->held_for == ErasureReason::doubtful)
    return ErasureProgress{ErasureStep::stopped, ErasureReason::doubtful};
  const auto officer = member_by_id(services.state(), services.self, task->officer);
  if (!officer || !officer->is_valid_at(services.clock()) || !officer->has(Role::data_officer)) {
    return ErasureProgress{ErasureStep::stopped, ErasureReason::officer};
  }
  return waiting_progress(services, *task);
}

struct ErasureTasks::Schedule {
  TasksOfPerson person;
  std::multimap<TimeMs, std::size_t> times{};  ///< when to send, and the place of the task
  std::optional<Next> owed{};                  ///< for tasks that have no time

  bool is_due(TimeMs now) const { return !times.empty() && times.begin()->first <= now; }
};

ErasureTasks::ErasureTasks(const Services& services, const ClaimIndex& index,
                           NotificationOutbox& notices)
    : services_(services),
      index_(index),
      notices_(notices),
      controller_(services.reconciler, {.name = "erasures", .backoff = {1'000, 600'000}},
                  std::bind_front(&ErasureTasks::scan, this),
                  std::bind_front(&ErasureTasks::reconcile, this)) {
  services.peers.serve(kAttributionCall,
                       [this](const InstitutionId&, const AttributionRequest& request) {
                         return answer_attribution(services_, index_, request.record);
                       });
}

Salt ErasureTasks::key_of(const std::string& number) const {
  return services_.keys.keyed_hash("erasure-person", as_bytes(number));
}

Result<TasksOfPerson> ErasureTasks::read(const std::string& number) const {
  TRY(std::optional<TasksOfPerson> out, services_.store.get(kErasureTasks, key_of(number)));
  return std::move(out).value_or(TasksOfPerson{.number = number});
}

RecoveryPart ErasureTasks::recovery_part() const {
  const auto facts = [this](const Restore&) -> Result<std::vector<TaskFact>> {
    TRY(const auto persons,
        services_.store.scan(kErasureTasks, std::nullopt, LocalStore::kAllRows));
    std::size_t records = 0;
    for (const auto& person : persons) {
      const std::vector<ErasureTask>& tasks = person.value.tasks;
      const auto waiting = std::ranges::count_if(tasks, [&](const ErasureTask& one) {
        return !one.is_cancelled && !contracts::is_erased(services_.state(), one.record);
      });
      records += static_cast<std::size_t>(waiting);
    }
    std::vector<TaskFact> out;
    if (records > 0) out.push_back({.name = "erasure_requests", .text = std::to_string(records)});
    return out;
  };
  return {.facts = facts, .wake = [this] { controller_.rescan(); }};
}

void ErasureTasks::write(const Locked&, const TasksOfPerson& person) const {
  services_.store.put(kErasureTasks, key_of(person.number), person);
  controller_.enqueue(key_of(person.number));
}

Result<KeyPage<Salt>> ErasureTasks::scan(const std::optional<Salt>& after) const {
  KeyPage<Salt> out;
  TRY(out.keys, services_.store.keys(kErasureTasks, after, kPersonsOfScan));
  if (out.keys.size() == kPersonsOfScan) out.next = out.keys.back();
  return out;
}

/// Also posts the notices that are missing.
Result<ErasureTasks::Schedule> ErasureTasks::schedule(const Locked&, const std::string& number) {
  TRY(TasksOfPerson person, read(number));
  Schedule out{std::move(person)};
  for (std::size_t i = 0; i < out.person.tasks.size(); ++i) {
    const ErasureTask& task = out.person.tasks[i];
    if (task.is_cancelled) continue;
    TRY(const ErasureProgress progress, erasure_progress(services_, out.person, task.record));
    if (progress.step == ErasureStep::erased) continue;
    if (progress.step == ErasureStep::stopped) {
      out.owed = Next::retry("a request has stopped; a data officer runs `baolian audit erasure`");
      out.owed->is_failure = true;
    } else if (!progress.not_before) {
      if (!out.owed) out.owed = Next::retry("an erasure has no outcome yet");
    } else if (!services_.store.has(kNoticeReceipts, task.notice)) {
      // Only this institution can cancel, so the notice names it, also if it is a hospital.
      const std::string name = institution_name(services_.state(), services_.self);
      const std::string text =
          notice_text(NoticeKind::erasure, name, {"", name + "的服务窗口", ""});
      TRY(notices_.post({{}, task.notice, NoticeKind::erasure, number, text}));
      if (!out.owed) out.owed = Next::retry("a notice is not delivered yet: `baolian notice list`");
    } else if (progress.reason == ErasureReason::restore) {
      if (!out.owed) out.owed = Next::retry(kRecoveringText);
    } else {
      const std::uint64_t delay = delay_of_visit(visit_key(services_, task.record));
      out.times.emplace(std::max(*progress.not_before + delay, task.postponed_to), i);
      if (task.held_for) out.owed = retry_silent_custodian(services_, task.record);
    }
  }
  return out;
}

Result<Next> ErasureTasks::reconcile(const Salt& key) {
  TRY(const auto stored, services_.store.get(kErasureTasks, key));
  if (!stored) return Next::done();
  TRY(index_.wait_for_records());
  {
    const Locked locked = lock(stored->number);
    TRY(const Schedule plan, schedule(locked, stored->number));
    if (const TimeMs now = services_.clock(); !plan.is_due(now)) {
      if (plan.owed) return *plan.owed;
      if (plan.times.empty()) return Next::done();
      return Next::at(std::min(plan.times.begin()->first, now + kLapseDayMs));
    }
  }
  // Without the lock, so that an officer can cancel while the network does not answer.
  TRY(reach_present_block(services_));
  TRY(index_.wait_for_records());
  const Locked locked = lock(stored->number);
  TRY(Schedule plan, schedule(locked, stored->number));
  const TimeMs now = deletion_time(services_.chain, services_.clock());
  if (!plan.is_due(now)) return Next::retry("the chain has not reached the time of an erasure");
  TRY(send_visit(locked, std::move(plan), now));
  return Next::within(0);
}

/// Sends the visit that is due first. After a stop of the node several are due, so the others get
/// new times.
Result<void> ErasureTasks::send_visit(const Locked&, Schedule due, TimeMs now) {
  std::vector<ErasureTask>& tasks = due.person.tasks;
  const Salt visit = visit_key(services_, tasks[due.times.begin()->second].record);
  std::map<Salt, std::uint64_t> delays;
  std::vector<ledger::Operation> operations;
  for (const auto& [time, place] : due.times) {
    if (time > now + kBetweenVisitsMs) break;
    ErasureTask& task = tasks[place];
    if (const Salt other = visit_key(services_, task.record); other != visit) {
      delays.try_emplace(other, crypto::random_number() % kPostponedMaxMs);
      task.postponed_to = now + kBetweenVisitsMs + delays.at(other);
    } else if (time <= now && operations.size() < kErasuresAtOnce) {
      task.held_for = ask_custodian_of(services_, task.record);
      if (task.held_for || has_open_money(services_, task.record)) {
        task.postponed_to = now + kTryHeldErasureMs;
        continue;
      }
      TRY(const std::vector<RecordId> records, still_to_erase(services_, task.record));
      for (const RecordId& record : records) {
        task.attempt = operations.emplace_back(erase_operation(services_, task, record)).request_id;
      }
    }
  }
  services_.store.put(kErasureTasks, key_of(due.person.number), due.person);
  if (operations.empty()) return ok();
  TRY(const std::vector<OperationOutcome> outcomes,
      services_.submitter.submit_and_wait(services_.agent_key(), std::move(operations)));
  for (const OperationOutcome& one : outcomes) {
    if (one.receipt.status != ledger::ReceiptStatus::applied) return receipt_error(one.receipt);
  }
  return ok();
}

}  // namespace baolian::node
