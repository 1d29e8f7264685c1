#include "node/regions/hospital/exporter.h"

#include <algorithm>
#include <utility>

#include "contracts/events.h"
#include "core/clock.h"
#include "ledger/evidence/evidence_facts.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/records/access/record_index.h"
#include "node/regions/hospital/stay_exchange.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/restores.h"

namespace baolian::node::regions {
namespace {

constexpr std::uint64_t kExportPauseMaxMs = 3'600'000;
constexpr std::uint64_t kExportWarningMs = 24 * kExportPauseMaxMs;
/// How long a task waits for a report that the node has kept for the network.
constexpr std::uint64_t kUnreportedTaskMs = 30 * kExportWarningMs;
constexpr std::size_t kExportsOfPage = 256;

/// Most insurers decide within seconds, so the pauses begin short.
TimeMs next_look(const ExportTask& task, TimeMs last) {
  const std::uint64_t age = last.value - std::min(last, task.changed_at).value;
  return last + std::clamp<std::uint64_t>(age, 2'000, kExportPauseMaxMs);
}

/// Whether an insurer may still decide without a message from this hospital.
bool awaits_insurers(const Services& services, const ExportedBill& bill) {
  const std::optional<Split>& split = bill.task.split;
  if (!split) return false;
  const auto reported = contracts::find_encounter(services.state(), bill.stay);
  const bool may_be_filed = reported && services.clock() < reported->lapses_at;
  return !split->complete || (may_be_filed && (split->consent_missing || split->premium_pending));
}

}  // namespace

Exporter::Exporter(const Services& services, const DirectoryInForce& directory, Monitor& monitor)
    : services_(services),
      directory_(directory),
      monitor_(monitor),
      client_(services, directory, monitor),
      exports_(services.reconciler, {.name = "exports", .concurrency = 8},
               std::bind_front(&Exporter::scan, this), std::bind_front(&Exporter::reconcile, this)),
      lost_tasks_(services.reconciler,
                  {.name = "lost_exports", .has_low_priority = true, .resumes = true},
                  [this] { return find_lost_tasks(); }),
      watcher_(services.reconciler, {.name = "export_warnings"}, [this] { return watch(); }) {}

Result<std::optional<ExportTask>> Exporter::task_for(const v1::RegionInput& in,
                                                     const EncounterId& stay,
                                                     const std::string& person) const {
  TRY(std::optional<ExportTask> task, find_export(services_, stay));
  const bool is_marked = contracts::home_of_stay(services_.state(), stay).has_value();
  if (task && !is_marked && (task->person != person || task->policy == HomePolicy::none))
    task.reset();
  if (!in.is_given()) return task;
  // An export is final, and no office would take it.
  if (services_.epoch().consensus_kind != crypto::ConsensusKind::pbft)
    return fail(Errc::bad_argument, "other regions take bills only from a chain with PBFT");
  if (services_.config.region_office)
    return fail(Errc::not_authorized, "an office sends no bills to other regions");
  if (in.region.empty() || in.form.find_first_not_of(' ') == std::string::npos) {
    return api::bad_body(
        "give both the region's code and the number of the form that the patient signed: "
        "--region and --form");
  }
  if (!is_utf8(in.form) || !ledger::is_one_line(in.form))
    return api::bad_body("'form' must be one line of text");
  TRY(const Region home, directory_.home(in.region));
  if (task && is_marked && task->home != home.chain_id) {
    return refuse(Errc::rejected, contracts::Code::stay_exported,
                  "nothing was done. The stay was sent to another region, and that cannot be "
                  "taken back. Policies in a second region need a claim on paper");
  }
  const auto reported = contracts::find_encounter(services_.state(), stay);
  if (reported && !is_marked && reported->lapses_at <= services_.clock())
    return api::bad_body("the time for claims on this stay is over; the patient claims on paper");
  if (!task || task->home != home.chain_id)
    task = ExportTask{.home = home.chain_id, .person = person, .changed_at = services_.clock()};
  task->region = home.code;
  task->region_name = home.name;
  task->form = in.form;
  return task;
}

Result<Cover> Exporter::cover(const ApiCall& call, const ExportTask& task, std::uint32_t day) {
  TRY(api::log_action(services_, call.member, "counter cover " + task.region, task.person,
                      api::logged_form(task.form)));
  const Message message{
      .kind = MessageKind::cover, .form = task.form, .person = task.person, .day = day};
  TRY(OfficeReply reply, client_.send(task.home, message, call.member.member.id));
  if (!reply.answer.cover) return fail(Errc::busy, "the office's answer lacks the policies");
  return *std::move(reply.answer.cover);
}

Result<Preview> Exporter::preview(const ApiCall& call, const ExportTask& task,
                                  const EncounterId& stay, const contracts::ClaimPayload& bill) {
  if (task.form.empty()) {
    return api::bad_body(
        "another region settles this stay, and this node has lost its form; give --region and "
        "--form");
  }
  TRY(api::log_action(services_, call.member, "counter preview " + task.region,
                      vault::normalize_person_id(bill.person.value), api::logged_form(task.form)));
  return ask_home_preview(services_, client_, task, stay, bill, call.member.member.id);
}

void Exporter::store(const EncounterId& stay, const ExportTask& task) const {
  Changes changes;
  changes.put(kExportTasks, stay, task);
  if (contracts::find_encounter(services_.state(), stay)) changes.put(kCounterStays, stay, Mark());
  if (contracts::home_of_stay(services_.state(), stay))
    changes.put(kExportHomes, task.home, Mark());
  services_.store.commit(std::move(changes));
}

void Exporter::keep(const Locked& /*locked*/, const EncounterId& stay, const ExportTask& task) {
  store(stay, task);
  exports_.enqueue(stay);
}

Result<std::string> Exporter::exchange(const Locked& /*locked*/, const EncounterId& stay,
                                       const ExportSender& sender) {
  TRY(std::optional<ExportedBill> bill, read_export(services_, stay));
  if (!bill || bill->is_closed) return std::string();
  ExportTask& task = bill->task;
  const TimeMs now = services_.clock();
  if (sender.clerk && sender.since <= task.failed_at && task.failed_at <= now) return std::string();
  if (const auto home = directory_.home(task.home)) {
    task.region = home->code;
    task.region_name = home->name;
  }
  if (task.waits_since == TimeMs{}) {
    task.waits_since = now;
    // After a crash, the node must first ask what has arrived.
    if (bill->owes_message()) store(stay, task);
  }
  StayExchange attempt{services_, client_, sender, *bill};
  Result<void> done = monitor_.expect_blocks();
  if (done) done = attempt.run();
  if (done) task.waits_since = {};
  task.failed_at = done ? TimeMs{} : services_.clock();
  task.failure = done ? "" : clipped(cause_of(done.error()), ExportTask::kReasonBytesMax);
  store(stay, task);
  if (sender.clerk) exports_.enqueue_at(stay, services_.clock() + 1'000);
  return attempt.note;
}

void Exporter::on_event(const ledger::Event& event) const {
  if (const auto amended = contracts::event_as<contracts::EncounterAmended>(event)) {
    if (services_.store.has(kExportTasks, amended->encounter)) exports_.enqueue(amended->encounter);
  } else if (const auto sent = contracts::event_as<contracts::RecordExported>(event)) {
    if (sent->exporter == services_.self && sent->encounter &&
        !services_.store.has(kExportTasks, *sent->encounter)) {
      exports_.enqueue(*sent->encounter);
    }
  }
}

Result<void> Exporter::ask_again(const EncounterId& stay) {
  const Locked locked = lock(stay);
  TRY(std::optional<ExportedBill> bill, read_export(services_, stay));
  if (!bill || bill->is_closed || bill->must_ask) return ok();
  bill->task.waits_since = services_.clock();
  keep(locked, stay, bill->task);
  return ok();
}

Result<KeyPage<EncounterId>> Exporter::scan(const std::optional<EncounterId>& after) const {
  KeyPage<EncounterId> out;
  TRY(out.keys, services_.store.keys(kExportTasks, after, kExportsOfPage));
  if (out.keys.size() == kExportsOfPage) out.next = out.keys.back();
  return out;
}

Result<Next> Exporter::await_report(const EncounterId& stay) const {
  TRY(const auto task, find_export(services_, stay));
  const TimeMs now = services_.clock();
  if (task && now < task->changed_at + kUnreportedTaskMs) return Next::at(next_look(*task, now));
  services_.store.erase(kExportTasks, stay);
  return Next::done();
}

Result<Next> Exporter::reconcile(const EncounterId& stay) {
  const auto locked = locks_.try_lock(stay, [this, stay] { exports_.enqueue(stay); });
  if (!locked) return Next::done();
  TRY(std::optional<ExportedBill> bill, read_export(services_, stay));
  if (!bill) return await_report(stay);
  const TimeMs look = next_look(bill->task, bill->task.answered_at);
  if (bill->owes_message() ||
      (awaits_insurers(services_, *bill) &&
       Backoff::is_due(look.value, services_.clock().value, kExportPauseMaxMs))) {
    TRY(exchange(*locked, stay, {}));
    TRY(bill, read_export(services_, stay));
  }
  if (!bill || bill->is_closed) return Next::done();
  if (!bill->task.failure.empty()) {
    // The failure can quote a bill, and every member reads this reason.
    Next next = Next::retry("the office of region " + bill->task.region +
                            " has not taken a message; `baolian counter show` says why");
    next.since = bill->task.waits_since;
    return next;
  }
  if (bill->owes_message()) return Next::retry("a bill or receipt has just changed");
  if (!awaits_insurers(services_, *bill)) return Next::done();
  return Next::at(next_look(bill->task, bill->task.answered_at));
}

Result<Next> Exporter::find_lost_tasks() const {
  TRY(const TimeMs restored_at, last_restore(services_.store));
  if (restored_at == TimeMs{}) return Next::done();
  TRY(services_.store.find_key(kStaysOfRecords, std::nullopt, [&](const RecordId& record) {
    const auto stay = contracts::home_of_bill(services_.state(), record)
                          ? stay_of_bill(services_, record)
                          : std::nullopt;
    const auto reported = stay ? contracts::find_encounter(services_.state(), *stay) : std::nullopt;
    if (stay && reported && reported->reporter == services_.self) exports_.enqueue(*stay);
    return services_.reconciler.stopping().load();
  }));
  return services_.reconciler.stopping() ? Next::within(0) : Next::done();
}

Result<std::vector<ExportedBill>> Exporter::open_exports() const {
  std::vector<ExportedBill> out;
  TRY(const auto any, services_.store.keys(kExportTasks, std::nullopt, 1));
  if (any.empty()) return out;
  TRY(const auto stays, services_.store.keys(kCounterStays, std::nullopt, LocalStore::kAllRows));
  for (const EncounterId& stay : stays) {
    if (!services_.store.has(kExportTasks, stay) || has_local_claim(services_, stay)) continue;
    TRY(std::optional<ExportedBill> bill, read_export(services_, stay));
    if (bill && !bill->is_closed &&
        (bill->owes_message() || bill->task.rejected_version == bill->newest.version)) {
      out.push_back(*std::move(bill));
    }
  }
  return out;
}

Result<std::vector<v1::WaitingExport>> Exporter::waiting() const {
  TRY(const std::vector<ExportedBill> bills, open_exports());
  std::vector<v1::WaitingExport> out;
  for (const ExportedBill& bill : bills) {
    const ExportTask& task = bill.task;
    out.push_back({bill.stay, task.region,
                   task.waits_since == TimeMs{} ? task.changed_at : task.waits_since,
                   bill.owes_message() ? "office" : "clerk"});
  }
  std::ranges::sort(out, {}, &v1::WaitingExport::since_ms);
  return out;
}

/// Also finds a receipt that came with a repeated report, for which there is no event.
Result<Next> Exporter::watch() const {
  const Stopwatch spent;
  TRY(const std::vector<ExportedBill> bills, open_exports());
  std::size_t late = 0;
  for (const ExportedBill& bill : bills) {
    const TimeMs since = bill.task.waits_since;
    if (since == TimeMs{} && bill.owes_message()) exports_.enqueue(bill.stay);
    if (since != TimeMs{} && since + kExportWarningMs < services_.clock()) ++late;
  }
  const std::string text =
      "stays that have waited more than a day for the office of another region: " +
      std::to_string(late) + ". `baolian region list` names them";
  monitor_.set_problem("exports", late > 0 ? std::optional(text) : std::nullopt);
  return Next::within(5'000 + 50 * spent.ms());  // a long list takes a small share of the time
}

}  // namespace baolian::node::regions
