#include "node/claims/counter/counter_routes.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "attestation/person_number.h"
#include "contracts/adjudication/payout.h"
#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "crypto/random.h"
#include "node/claims/counter/kept_previews.h"
#include "node/claims/counter/looks.h"
#include "node/claims/counter/waiting_reasons.h"
#include "node/claims/discharges/discharge_reporter.h"
#include "node/claims/discharges/tag_scope.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_errors.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/receipts.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using api::json;
using Steady = std::chrono::steady_clock;

constexpr std::uint64_t kSplitWaitMs = 2'000;
constexpr std::uint64_t kSplitWaitMaxMs = 30'000;
constexpr std::uint64_t kLookMs = 15 * 60'000;
constexpr std::size_t kLooksAtOnce = 1'000;  // limit of a transaction
constexpr auto kReasonsWait = std::chrono::milliseconds(1'000);
/// What is left of the five seconds that `leave` may take.
constexpr auto kReasonsWaitAtLeaving = std::chrono::milliseconds(150);

Result<void> check_settlement_rules(const Services& services) {
  if (services.rules().has_settlement) return ok();
  return refuse(Errc::rejected, contracts::Code::kind_reserved,
                "settlement at the counter needs protocol version 3; report the stay with 'baolian "
                "discharge', and the insurers pay the patient");
}

Result<void> check_preview_rules(const ApiCall& call) {
  if (!call.services.rules().records_questions) {
    return refuse(Errc::rejected, contracts::Code::kind_reserved,
                  "cover and preview need protocol version 2, which records the question");
  }
  if (call.node.discharges.can_report()) return ok();
  return fail(Errc::not_authorized, "only the node of a hospital or pharmacy has a counter");
}

/// Insurers answer only questions that the chain shows. It records those of a program in the name
/// of the node's gateway; the staff log names the program.
Result<Height> record_preview(const ApiCall& call, const std::string& person) {
  const Services& services = call.services;
  TRY(call.node.monitor.expect_blocks());
  TRY(const Height own, services.access.record_question(call.member, "counter preview", person));
  if (own != Height{}) return own;
  const auto gateway = member_of_key(services.state(), services.gateway_key().public_key());
  if (!gateway || !services.rules().records_staff_questions) {
    return fail(Errc::not_authorized, "before protocol version 3 only a person gets a preview");
  }
  return services.access.record_question(*gateway, "counter preview", person);
}

Result<fhir::BaseCostItem> base_cost_item_of(const ApiCall& call) {
  TRY(const std::uint64_t adds_item, api::query_number(call.http, "base_cost_item", 0));
  return adds_item == 1 ? fhir::BaseCostItem::add : fhir::BaseCostItem::leave_out;
}

Result<Steady::time_point> end_of_waiting(const ApiCall& call) {
  TRY(const std::uint64_t wait_ms, api::query_number(call.http, "wait_ms", kSplitWaitMs));
  if (wait_ms > kSplitWaitMaxMs) return api::bad_body("'wait_ms' must be at most 30000");
  return Steady::now() + std::chrono::milliseconds(static_cast<std::int64_t>(wait_ms));
}

/// Returns when all payers have decided, when one needs papers or a person, or at `end`.
void wait_for_payers(const SplitReader& splits, const EncounterId& stay, Steady::time_point end) {
  const Services& services = splits.services;
  const auto is_agreed = [](const SplitPayer& one) { return one.state == PayerState::agreed; };
  const auto have_answered = [&] {
    if (is_being_decided(services.state(), stay)) return false;
    // After all have agreed, one may still take back what it kept.
    const auto split = splits.read(stay);
    return !split || split->complete || !std::ranges::all_of(split->payers, is_agreed);
  };
  if (Steady::now() < end) services.submitter.wait_until(have_answered, end);
}

/// The one bill of a request.
Result<fhir::Discharge> only_bill(const ApiCall& call, fhir::BaseCostItem base_cost_item,
                                  TagScope& tags, std::uint32_t days_ahead = 0) {
  TRY(fhir::DischargeFile file,
      call.node.discharges.check(call.http.body, base_cost_item, tags, days_ahead));
  if (file.discharges.size() + file.skipped.size() > 1) {
    return api::bad_body("the counter settles one stay at a time, and this file has " +
                         std::to_string(file.discharges.size() + file.skipped.size()));
  }
  if (file.discharges.empty()) return file.skipped.front().error;
  return std::move(file.discharges.front());
}

/// Why the report would be rejected, also with `anyway`.
std::optional<BillFault> rejection_fault(const ExaminedBill& bill) {
  const ReportedStays::Place& place = bill.place;
  if (place.is_ambiguous && place.earlier && place.earlier->bill == Hash{}) {
    const std::string lost = place.earlier->encounter.hex().substr(0, 12);
    return BillFault{"stay_ambiguous",
                     "stay " + lost +
                         " has this number, and its bill was lost with a disk; send "
                         "that bill again first, or give another stay a number of its own",
                     "就诊 " + lost +
                         " 使用同一就诊号，其账单已因磁盘故障丢失；请先重新发送该账单，如为另一次就"
                         "诊，请改用新的就诊号",
                     {},
                     {}};
  }
  if (place.is_ambiguous) {
    return BillFault{"stay_ambiguous",
                     "the bill may correct either of two stays with this number; check its person, "
                     "days and invoice number",
                     "该就诊号下有两次就诊，无法确定更正哪一次；请核对患者、日期和票据号码",
                     {},
                     {}};
  }
  const std::optional<std::string>& other = bill.reported_as;
  if (!other) return std::nullopt;
  return BillFault{
      "invoice_already_reported",
      taken_invoice_advice(*other),
      "该账单的票据已随就诊号 " + *other + " 上报；如需更正，请用该就诊号发送，或先将其冲红",
      {},
      {}};
}

BillFault other_person_note(const EncounterId& stay) {
  const std::string id = stay.hex().substr(0, 12);
  return {
      "reverses_other_person",
      "stay " + id +
          " was reported for another person. This bill reverses it as a wrong person's, and "
          "becomes a new stay",
      "就诊 " + id + " 此前以他人名义上报；结算后该账单将按“身份有误”冲红，本账单作为新的就诊上报"};
}

contracts::RecordsRead own_bill_reading(const ApiCall& call, const EncounterId& stay,
                                        const contracts::EncounterState& reported) {
  const Services& services = call.services;
  contracts::RecordsRead reading;
  reading.record = {reported.payload.record, reported.payload.version};
  // The request has no purpose, so the node records the usual one of the role.
  reading.purpose =
      call.member.has(Role::data_officer) ? contracts::Purpose::hoperat : contracts::Purpose::treat;
  reading.basis = {contracts::BasisKind::care, contracts::id_cast<Hash>(stay)};
  reading.vault = services.vault_member;
  reading.originator = {services.self, call.member.member.id, contracts::SignedBy::institution};
  reading.mode = call.member.member.kind == ledger::MemberKind::system
                     ? contracts::ReadMode::automatic
                     : contracts::ReadMode::human;
  return reading;
}

/// For a stay of this hospital: a wrong id is not the cause if its amounts are not found.
Error amounts_error(const Error& error) {
  return error.code == Errc::not_found ? rewrap(error, Errc::busy, error.context) : error;
}

Result<void> check_bill_was_read(const ledger::Receipt& receipt) {
  if (receipt.status != ledger::ReceiptStatus::applied) return receipt_error(receipt);
  const auto denied = contracts::find_event<contracts::Denied>(receipt);
  if (!denied) return ok();
  return refuse(Errc::rejected, contracts::Code{denied->code},
                "the chain denied the access to this bill");
}

}  // namespace

Result<RecordReading> read_own_bill(const ApiCall& call, const EncounterId& stay,
                                    const contracts::EncounterState& reported) {
  TRY(RecordReading read, call.services.access.read(own_bill_reading(call, stay, reported),
                                                    crypto::random_id<RequestId>()));
  TRY(check_bill_was_read(read.outcome.receipt));
  return read;
}

Result<void> record_looks(Counter& counter, const ApiCall& call,
                          const std::vector<EncounterId>& stays) {
  const Services& services = call.services;
  for (auto next = stays.begin(); next != stays.end();) {
    std::vector<ledger::Operation> readings;
    std::vector<Commitment> bills;
    for (; next != stays.end() && readings.size() < kLooksAtOnce; ++next) {
      const auto reported = contracts::find_encounter(services.state(), *next);
      if (!reported || reported->reporter != services.self) {
        return fail(Errc::not_found, "this hospital has no such stay");
      }
      if (counter.note_look(call, reported->payload.commitment, false)) continue;
      readings.push_back(contracts::make_operation(own_bill_reading(call, *next, *reported),
                                                   crypto::random_id<RequestId>()));
      bills.push_back(reported->payload.commitment);
    }
    if (readings.empty()) break;
    TRY(call.node.monitor.expect_blocks());
    TRY(const auto outcomes,
        services.submitter.submit_and_wait(services.gateway_key(), std::move(readings)));
    for (std::size_t i = 0; i < bills.size(); ++i) {
      TRY(check_bill_was_read(outcomes[i].receipt));
      counter.note_look(call, bills[i], true);
    }
  }
  return ok();
}

void Counter::add_reasons(Split& split, Steady::time_point end) const {
  for (SplitPayer& payer : split.payers) {
    const bool waits =
        payer.state == PayerState::needs_paper || payer.state == PayerState::person_decides;
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - Steady::now()).count();
    if (!waits || payer.reason || left <= 0) continue;
    const auto claim = contracts::find_claim(splits_.services.state(), payer.claim);
    if (!claim) continue;
    const auto answer = previews_.exchange.ask(claim->insurer(), ReasonsQuestion{{}, payer.claim},
                                               static_cast<std::uint64_t>(left));
    if (const auto text = answer ? waiting_text(answer->reasons) : std::nullopt) {
      payer.reason = text->en;
      payer.reason_zh = text->zh;
    }
  }
}

Result<Split> Counter::certified_split(const ApiCall& call, const EncounterId& stay) const {
  Result<Split> out = splits_.read(stay);
  if (!out) return amounts_error(out.error());
  TRY(call.reach_certified(call.services.chain.height(), std::chrono::seconds(2)));
  add_reasons(*out, Steady::now() + kReasonsWait);
  const std::int64_t in_all = out->paid_fen + out->due_now_fen;
  TRY(record_shown(call.services, stay, out->complete ? std::nullopt : std::optional(in_all)));
  return out;
}

bool Counter::note_look(const ApiCall& call, const Commitment& bill, bool is_recorded) {
  const TimeMs now = call.services.clock();
  const std::pair key(call.member.member.id, bill);
  const std::lock_guard lock(mutex_);
  std::erase_if(looks_, [&](const auto& one) { return one.second + kLookMs < now; });
  if (is_recorded) looks_.emplace(key, now);
  return looks_.contains(key);
}

Result<void> Counter::record_look(const ApiCall& call, const EncounterId& stay) {
  return record_looks(*this, call, {stay});
}

Result<json> Counter::show(const ApiCall& call, const EncounterId& stay) {
  TRY(record_look(call, stay));
  TRY(const Split split, certified_split(call, stay));
  return api::answer_json(split);
}

Result<json> Counter::list_open(const ApiCall& call) const {
  const Services& services = call.services;
  TRY(Roles{Role::data_officer}.require(call.member));
  TRY(check_settlement_rules(services));
  TRY(const std::size_t limit, api::query_limit(call.http));
  TRY(const EncounterId after, api::query_after<EncounterId>(call.http));
  TRY(services.access.record_question(call.member, "counter show", ""));
  json out = {{"stays", json::array()}, {"next", nullptr}};
  Changes done;
  const auto end = Steady::now() + kReasonsWait;
  TRY(services.store.find_key(kCounterStays, after, [&](const EncounterId& stay) {
    auto split = splits_.read(stay);
    if (split) add_reasons(*split, end);
    if (split && split->is_open()) out["stays"].push_back(api::answer_json(*split));
    if (split && !split->is_open()) done.erase(kCounterStays, stay);
    if (out["stays"].size() < limit) return false;
    out["next"] = stay.hex();
    return true;
  }));
  services.store.commit_later(std::move(done));
  return out;
}

Result<Cover> Counter::cover(const ApiCall& call) const {
  const Services& services = call.services;
  TRY(check_preview_rules(call));
  UnfiledEncounter stay;
  TRY(stay.person, api::person_number(services, call.body));
  TRY(stay.admitted_day, api::civil_day_or(call.body, "day", services.pseudonyms.today()));
  const std::uint32_t day = stay.discharged_day = stay.admitted_day;
  TRY(services.access.record_question(call.member, "counter cover", stay.person));
  TRY(services.pseudonyms.find(stay.person, PersonScope::of_stay(day, day)));
  if (const std::string number = api::text_or(call.body, "number", ""); !number.empty()) {
    TagScope tags(services);
    tags.add_stay(services.self, number);
    TRY(tags.ask());
    stay.encounter =
        contracts::encounter_id(services.self, newest_stay(services, number, stay.person));
  }
  Cover out = cover_of(services, previews_.contents, stay);
  // An insurer may know a number with a defect, so it is refused only if nothing was found.
  const auto read = read_person_number(stay.person, services.genesis.person_id_systems);
  if (out.policies.empty() && read && !read->defect.empty()) {
    return api::bad_body("the person's number: " + read->defect + "; correct the number");
  }
  return out;
}

Result<Preview> Counter::preview(const ApiCall& call) const {
  const Services& services = call.services;
  TRY(check_preview_rules(call));
  TRY(const fhir::BaseCostItem base_cost_item, base_cost_item_of(call));
  TagScope tags(services);
  TRY(const fhir::Discharge draft, only_bill(call, base_cost_item, tags, kDraftDaysAhead));
  const contracts::ClaimPayload& bill = draft.payload;
  TRY(const Height recorded, record_preview(call, vault::normalize_person_id(bill.person.value)));
  TRY(const std::vector<ExaminedBill> all, call.node.discharges.examine({draft}));
  const ExaminedBill& examined = all.front();
  const EncounterId stay = contracts::encounter_id(services.self, examined.place.tag);
  CheckedBill checked = previews_.check(bill, stay);
  checked.faults.insert(checked.faults.end(), examined.faults.begin(), examined.faults.end());
  if (auto fault = services.rules().has_settlement ? rejection_fault(examined) : std::nullopt) {
    checked.faults.push_back(*std::move(fault));
  }
  const bool corrects = examined.place.earlier.has_value();
  Preview out = previews_.preview(bill, checked, recorded, corrects ? stay : EncounterId{});
  if (examined.reverses_other_person) out.notes.push_back(other_person_note(stay));
  keep_preview(services, stay, out);
  return out;
}

Result<Hash> Counter::check_bill(const ApiCall& call, fhir::BaseCostItem base_cost_item,
                                 GateOptions& gate) const {
  TRY(const std::uint64_t anyway, api::query_number(call.http, "anyway", 0));
  gate.anyway = anyway == 1;
  TagScope tags(call.services);
  TRY(const fhir::Discharge discharge, only_bill(call, base_cost_item, tags));
  const contracts::ClaimPayload& bill = discharge.payload;
  const Hash hash = hashes_of(bill).bill;
  if (gate.anyway) return hash;
  const ReportedStays::Place place = reported_.place_of(bill, {}, call.services.clock());
  // A client that got no answer sends the same bill again.
  if (place.earlier && is_repetition(*place.earlier, bill)) return hash;
  gate.found = previews_.check(bill, contracts::encounter_id(call.services.self, place.tag)).faults;
  return hash;
}

Result<std::string> Counter::settle(const ApiCall& call) {
  TRY(check_settlement_rules(call.services));
  TRY(const Steady::time_point end, end_of_waiting(call));
  TRY(const fhir::BaseCostItem base_cost_item, base_cost_item_of(call));
  std::optional<std::uint64_t> refund;
  if (call.http.query.contains("refund")) {
    TRY(refund, api::query_number(call.http, "refund", 0));
  }
  GateOptions gate;
  TRY(const Hash sent, check_bill(call, base_cost_item, gate));
  TRY(const DischargeReport report,
      call.node.discharges.settle(call.http.body, base_cost_item, call.node.monitor.expect_blocks(),
                                  refund, gate));
  return answer_report(call, report.outcomes.front(), end, sent);
}

Result<std::string> Counter::reverse(const ApiCall& call) {
  const Services& services = call.services;
  TRY(check_settlement_rules(services));
  TRY(const Steady::time_point end, end_of_waiting(call));
  TRY(const EncounterId stay, api::id_from<EncounterId>(call.path[2], "the stay"));
  CounterOptions options;
  TRY(options.is_of_other_person, api::flag_or(call.body, "wrong_person", false));
  if (call.body.contains("refund_fen")) {
    TRY(options.refund, api::number_or(call.body, "refund_fen", 0, 0, contracts::kExpenseMax));
  }
  Result<void> ready = call.node.monitor.expect_blocks();
  if (ready && services.submitter.has_unanswered())
    ready = services.submitter.wait_for_unanswered();
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) {
    TRY(ready);
    return fail(Errc::not_found, "this hospital has no such stay");
  }
  const contracts::RecordRef record{reported->payload.record, reported->payload.version};
  // Also if this attempt fails: its repeat must not reverse a bill that came since.
  const Result<void> begun = call.begin_change(record.version);
  if (!reported->invoices.empty()) TRY(begun);
  TRY(ready);
  TRY(const RecordReading read, read_own_bill(call, stay, *reported));
  note_look(call, reported->payload.commitment, true);
  place_bill(services, record);  // after a crash, the vault may not have this version yet
  TRY(const crypto::Secret plain, services.access.open_read(record, read.outcome));
  TRY(const contracts::ClaimPayload bill, contracts::decode_bill(plain.view()));
  DischargeOutcome outcome;
  outcome.encounter = stay;
  outcome.is_repeated = true;
  if (!bill.invoices.empty() ||
      (options.is_of_other_person && !is_of_wrong_person(services, *reported))) {
    TRY(call.begin_change(record.version));
    TRY(api::log_action(services, call.member, "counter reverse", contracts::id_cast<Hash>(stay),
                        ""));
    TRY(const DischargeReport report, call.node.discharges.reverse_stay(stay, bill, ok(), options));
    outcome = report.outcomes.front();
  }
  return answer_report(call, outcome, end, std::nullopt);
}

Result<std::string> Counter::answer_report(const ApiCall& call, const DischargeOutcome& outcome,
                                           Steady::time_point end,
                                           const std::optional<Hash>& sent) {
  if (outcome.code == kBillHasFaults) {
    return api::with_faults(refuse(ApiCode::bill_has_faults, outcome.message),
                            api::answer_json(outcome.faults).dump());
  }
  if (outcome.outcome == "rejected") {
    const contracts::CodeEntry* known = nullptr;
    for (const auto& one : contracts::codes()) known = one.name == outcome.code ? &one : known;
    return refusal_from_text(Errc::rejected, outcome.code + ": " +
                                                 (outcome.message.empty() && known != nullptr
                                                      ? std::string(known->sentence)
                                                      : outcome.message));
  }
  // The insurers decide meanwhile, and need more blocks than this entry.
  if (const Result<void> recorded = record_look(call, outcome.encounter); !recorded) {
    return rewrap(
        recorded.error(), recorded.error().code,
        "the bill is reported, but the split cannot be shown: " + cause_of(recorded.error()));
  }
  wait_for_payers(splits_, outcome.encounter, end);
  stays_.answered(outcome.encounter);
  TRY(const Split split, certified_split(call, outcome.encounter));
  json out = api::answer_json(split);
  out["repeated"] = outcome.is_repeated;
  out["corrected"] = outcome.is_corrected;
  std::string message = outcome.message;
  const auto newest = sent ? reported_.report_of(outcome.encounter) : std::nullopt;
  if (newest && !newest->has_decision && newest->bill != sent) {
    add_to_message(message,
                   "another request has replaced this bill meanwhile, so check whether the split "
                   "shows the right one");
  }
  out["message"] = message;
  return out.dump();
}

Result<std::string> Counter::leave(const ApiCall& call) {
  TRY(check_settlement_rules(call.services));
  TRY(const EncounterId stay, api::id_from<EncounterId>(call.path[2], "the stay"));
  std::optional<std::int64_t> paid;
  if (call.body.contains("paid_fen") || call.body.contains("paid_out_fen")) {
    TRY(const std::uint64_t taken,
        api::number_or(call.body, "paid_fen", 0, 0, contracts::kExpenseMax));
    TRY(const std::uint64_t given,
        api::number_or(call.body, "paid_out_fen", 0, 0, contracts::kExpenseMax));
    paid = static_cast<std::int64_t>(taken) - static_cast<std::int64_t>(given);
  }
  TRY(const bool is_above_bill, api::flag_or(call.body, "above_bill", false));
  // Also without the network the patient must be able to leave.
  const Result<void> recorded = record_look(call, stay);
  if (!recorded && recorded.error().code == Errc::not_found) return recorded.error();
  const auto reported = contracts::find_encounter(call.services.state(), stay);
  if (reported) TRY(call.begin_change(reported->payload.version));
  if (const Result<void> left = stays_.leave(stay, paid, is_above_bill); !left) {
    return amounts_error(left.error());
  }
  TRY(api::log_action(call.services, call.member, "counter leave", contracts::id_cast<Hash>(stay),
                      ""));
  TRY(Split split, splits_.read(stay));
  if (!recorded) {
    return rewrap(
        recorded.error(), recorded.error().code,
        "the patient has left, but the split cannot be shown: " + cause_of(recorded.error()));
  }
  add_reasons(split, Steady::now() + kReasonsWaitAtLeaving);
  return api::answer_json(split).dump();
}

std::string Counter::split_shape(bool is_optional) {
  if (!is_optional) return api::members_of<Split>();
  std::string out;
  const auto add = [&out]<typename Member>(std::string_view name, Member Split::*) {
    if (name != "number") out.append(name).append("?:").append(api::shape_of<Member>()).append(" ");
  };
  visit_fields<Split>([&](const auto&... f) { (add(f.name, f.member), ...); });
  return out;
}

std::vector<ApiRoute> Counter::routes() {
  const std::string reported = split_shape() + "repeated:bool corrected:bool message";
  return {
      {.method = "POST",
       .path = "/v1/counter/cover",
       .summary = "The policies of a person, and whether each can pay at the counter.",
       .roles = {Role::data_officer},
       .members = {required(api::person_field()), {"day"}, {"number"}},
       .allows_token = true,
       .answer = api::members_of<Cover>(),
       .handler = api::answer(std::bind_front(&Counter::cover, this))},
      {.method = "POST",
       .path = "/v1/counter/preview",
       .summary = "Who would pay what of a bill. Nothing is reported.",
       .roles = {Role::data_officer},
       .parameters = {{"base_cost_item", Field::flag}},
       .takes_file = true,
       .allows_token = true,
       .answer = api::members_of<Preview>(),
       .handler = api::answer(std::bind_front(&Counter::preview, this))},
      {.method = "POST",
       .path = "/v1/counter/settle",
       .summary =
           "Reports or corrects the bill of a patient at the counter, and answers who pays what.",
       .roles = {Role::data_officer},
       .parameters = {number_up_to("wait_ms", kSplitWaitMaxMs),
                      {"refund", Field::number},
                      {"anyway", Field::flag},
                      {"base_cost_item", Field::flag}},
       .takes_file = true,
       .is_known_by_content = true,
       .allows_token = true,
       .answer = reported,
       .handler = std::bind_front(&Counter::settle, this)},
      {.method = "POST",
       .path = "/v1/stays/*/reverse",
       .summary = "Reverses the bill of a stay, and answers who gets what back.",
       .roles = {Role::data_officer},
       .parameters = {number_up_to("wait_ms", kSplitWaitMaxMs)},
       .members = {{"refund_fen", Field::number}, {"wrong_person", Field::flag}},
       .is_known_by_content = true,
       .withdraws_right = true,
       .allows_token = true,
       .answer = reported,
       .handler = std::bind_front(&Counter::reverse, this)},
      {.method = "POST",
       .path = "/v1/stays/*/leave",
       .summary = "Lets the patient go, and records what the patient paid or got back.",
       .roles = {Role::data_officer},
       .members = {{"paid_fen", Field::number},
                   {"paid_out_fen", Field::number},
                   {"above_bill", Field::flag}},
       .is_known_by_content = true,
       .allows_token = true,
       .answer = split_shape(),
       .handler = std::bind_front(&Counter::leave, this)},
  };
}

}  // namespace baolian::node
