#include "node/claims/hospital/counter/counter_routes.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "attestation/person_number.h"
#include "contracts/adjudication/explain_words.h"
#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "crypto/random.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/counter/bill_warnings.h"
#include "node/claims/hospital/counter/kept_previews.h"
#include "node/claims/hospital/counter/leave.h"
#include "node/claims/hospital/counter/looks.h"
#include "node/claims/hospital/counter/waiting_reasons.h"
#include "node/claims/hospital/discharges/bill_format.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using Steady = std::chrono::steady_clock;

constexpr std::uint64_t kLookMs = 15 * 60'000;
constexpr std::size_t kLooksAtOnce = 1'000;  // limit of a transaction
constexpr auto kReasonsWait = std::chrono::milliseconds(1'000);

Result<void> check_has_counter(const ApiCall& call) {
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
  if (!gateway) return fail(Errc::not_authorized, "the gateway of this node is no member");
  return services.access.record_question(*gateway, "counter preview", person);
}

Steady::time_point end_of_waiting(std::uint64_t wait_ms) {
  return Steady::now() + std::chrono::milliseconds(static_cast<std::int64_t>(wait_ms));
}

/// Returns when all payers have decided, when one needs papers or a person, or at `end`.
void wait_for_payers(const SplitReader& splits, const EncounterId& stay, Steady::time_point end) {
  const Services& services = splits.services;
  const auto is_agreed = [](const SplitPayer& one) { return one.state == PayerState::agreed; };
  ClaimId awaited;
  const auto have_answered = [&] {
    if (is_being_decided(services.state(), stay, awaited)) return false;
    // After all have agreed, one may still take back what it kept.
    const auto split = splits.read(stay);
    if (split && split->two_persons && !split->wrong_person_paid_fen)
      return true;  // a clerk's turn
    if (split && split->may_be_older)
      return std::ranges::none_of(split->payers,
                                  [&](auto& one) { return is_agreed(one) && one.reason; });
    return !split || split->is_exported() || split->complete || split->receipt_missing ||
           split->draft_waits.has_value() || split->file_refused.has_value() ||
           !std::ranges::all_of(split->payers, is_agreed);
  };
  if (Steady::now() < end) services.submitter.wait_until(have_answered, end);
}

/// Why the report would be rejected in any case.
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
                         "诊，请改用新的就诊号"};
  }
  if (place.is_ambiguous) {
    return BillFault{"stay_ambiguous",
                     "the bill may correct either of two stays with this number; check its person, "
                     "days and invoice number",
                     "该就诊号下有两次就诊，无法确定更正哪一次；请核对患者、日期和票据号码"};
  }
  const std::optional<std::string>& other = bill.reported_as;
  if (!other) return std::nullopt;
  return BillFault{
      "invoice_already_reported", taken_invoice_advice(*other),
      "该账单的票据已随就诊号 " + *other + " 上报；如需更正，请用该就诊号发送，或先将其冲红"};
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

BillFault not_covered_note(VisitCover cover) {
  return {kNotCovered, not_covered_text(cover),
          cover == VisitCover::none
              ? "患者当日没有承保普通门急诊的保单，本次门诊不上报"
              : "患者有承保普通门急诊的保单，但尚未授权；请先签署授权书再结算"};
}

constexpr contracts::Words kNewStayNeedsForm{
    "新的就诊不会自动发往参保地；如患者在异地参保，请其重新签署授权书后再发送",
    "the new stay goes to no other region. If this person is insured in one, take a new form and "
    "settle the bill again with --region and --form"};
constexpr contracts::Words kNewStayHasNoPreview{
    "以下金额不含参保地的赔款；结算时先冲红他人名下的账单，再向参保地查询",
    "these amounts lack the payouts at home. The settlement asks for them after it has reversed "
    "the other person's stay"};
constexpr contracts::Words kSettledHere{
    "患者在本地有保单，本次就诊在本地结算；参保地的保单需凭纸质材料申请理赔",
    "a policy of this region settles the stay, so policies at home need a claim on paper"};

Error refuse_for_faults(const ApiCall& call, const DischargeOutcome& outcome) {
  call.faults = std::make_shared<const nlohmann::json>(api::answer_json(outcome.faults));
  Error out = refuse(ApiCode::bill_has_faults, outcome.message);
  return outcome.task ? stop_request(call, *outcome.task, std::move(out)) : out;
}

BillFault region_note(const char* code, const contracts::Words& words) {
  return {code, std::string(words.en), std::string(words.zh)};
}

/// Whether the stay has a claim on this chain, or gets one with this bill.
bool is_filed_here(const Services& services, const EncounterId& stay, const CheckedBill& checked) {
  if (contracts::home_of_stay(services.state(), stay)) return false;
  return has_local_claim(services, stay) ||
         std::ranges::any_of(checked.payers,
                             [](const Payer& one) { return one.cover.has_consent; });
}

ExportSender clerk_of(const ApiCall& call, std::uint64_t wait_ms = 0) {
  return {.clerk = call.member.member.id, .wait_ms = wait_ms, .since = call.services.clock()};
}

contracts::RecordsRead own_bill_reading(const ApiCall& call, const EncounterId& stay,
                                        const contracts::EncounterState& reported) {
  const Services& services = call.services;
  contracts::RecordsRead reading;
  reading.record = {reported.payload.record, reported.payload.version};
  // The request has no purpose, so the node records the usual one of the role.
  const bool is_clerk = call.member.has(Role::data_officer) || services.config.region_office;
  reading.purpose = is_clerk ? contracts::Purpose::hoperat : contracts::Purpose::treat;
  reading.basis = {contracts::BasisKind::care, contracts::id_cast<Hash>(stay)};
  reading.vault = services.vault_member;
  // An office acts as its gateway, which also sends the operation.
  const bool signs = call.member.member.signing_key == services.gateway_key().public_key();
  reading.originator = {services.self, call.member.member.id,
                        signs ? contracts::SignedBy::member : contracts::SignedBy::institution};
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

/// The amounts of an erased bill stay in the hospital's books, and a split opens no file.
Result<void> record_look_at_books(const ApiCall& call, const EncounterId& stay) {
  TRY(call.node.monitor.expect_blocks());
  TRY(call.services.access.record_question(call.member, "counter show", stay.hex()));
  return ok();
}

/// Cancels the invoices of this version of the stay's bill.
Result<DischargeOutcome> send_reversal(const ApiCall& call, const v1::Reverse::In& in,
                                       const contracts::ClaimPayload& bill, std::uint32_t version) {
  fhir::Discharge reversal = reversal_of(bill, bill.person.value);
  TagScope tags(call.services);
  TRY(ask_for_stays(call.services, {reversal}, tags));
  const auto earlier = call.node.discharges.reported().place_of(reversal.payload, {}).earlier;
  if (!earlier || earlier->encounter != in.stay) {
    return fail(Errc::request_conflict,
                "another stay has the same number, person and time; send this one's bill with "
                "its invoices cancelled");
  }
  reversal.payload.invoices = bill.invoices;
  const Bytes file = contracts::encode_bill(reversal.payload);
  const MemberId& member = call.member.member.id;
  TRY(DischargeReport report,
      call.node.discharges.receive({.file = as_text(file),
                                    .options = {.route = BillRoute::reverse,
                                                .sender = member,
                                                .bill_version = version,
                                                .refund = in.refund_fen,
                                                .is_refund_confirmed = in.confirm_refund,
                                                .is_of_other_person = in.wrong_person},
                                    .member = member,
                                    .accept = in.accept}));
  return std::move(report.outcomes.front());
}

}  // namespace

Result<RecordReading> read_own_bill(const ApiCall& call, const EncounterId& stay,
                                    const contracts::EncounterState& reported) {
  TRY(RecordReading read, call.services.access.read(own_bill_reading(call, stay, reported),
                                                    crypto::random_id<RequestId>()));
  TRY(check_bill_was_read(read.outcome.receipt));
  return read;
}

std::string name_of_split(const Services& services, const Split& split) {
  const auto reported = contracts::find_encounter(services.state(), split.stay);
  return reported ? name_on_bill(services, {reported->payload.record, split.bill_version}) : "";
}

Result<void> record_looks(Counter& counter, const ApiCall& call,
                          const std::vector<EncounterId>& stays) {
  const Services& services = call.services;
  for (auto next = stays.begin(); next != stays.end();) {
    std::vector<ledger::Operation> readings;
    std::vector<std::pair<EncounterId, Commitment>> bills;
    for (; next != stays.end() && readings.size() < kLooksAtOnce; ++next) {
      const auto reported = contracts::find_encounter(services.state(), *next);
      if (!reported || reported->reporter != services.self) {
        return fail(Errc::not_found, "this hospital has no such stay");
      }
      if (counter.note_look(call, reported->payload.commitment, false)) continue;
      if (contracts::is_erased(services.state(), reported->payload.record)) {
        TRY(record_look_at_books(call, *next));
        counter.note_look(call, reported->payload.commitment, true);
        continue;
      }
      readings.push_back(contracts::make_operation(own_bill_reading(call, *next, *reported),
                                                   crypto::random_id<RequestId>()));
      bills.emplace_back(*next, reported->payload.commitment);
    }
    if (readings.empty()) break;
    TRY(call.node.monitor.expect_blocks());
    TRY(const auto outcomes,
        services.submitter.submit_and_wait(services.gateway_key(), std::move(readings)));
    for (std::size_t i = 0; i < bills.size(); ++i) {
      const auto denied = contracts::find_event<contracts::Denied>(outcomes[i].receipt);
      const bool is_just_erased =
          denied && contracts::Code{denied->code} == contracts::Code::record_erased;
      TRY(is_just_erased ? record_look_at_books(call, bills[i].first)
                         : check_bill_was_read(outcomes[i].receipt));
      counter.note_look(call, bills[i].second, true);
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
  return out;
}

bool Counter::note_look(const ApiCall& call, const Commitment& bill, bool is_recorded) {
  const TimeMs now = call.services.clock();
  const std::pair key(call.member.member.id, bill);
  const std::lock_guard lock(mutex_);
  // Auditors ask about days, so each day needs its own entry.
  const std::int16_t zone = call.services.genesis.utc_offset_minutes;
  const TimeMs midnight = contracts::start_of_day(contracts::civil_day(now, zone), zone);
  std::erase_if(
      looks_, [&](const auto& one) { return one.second + kLookMs < now || one.second < midnight; });
  if (is_recorded) looks_.emplace(key, now);
  return looks_.contains(key);
}

Result<std::optional<HomeRegions::Locked>> Counter::lock_export(const EncounterId& stay) const {
  TRY(const auto task, find_export(splits_.services, stay));
  return task ? std::optional(homes_.lock(stay)) : std::nullopt;
}

Result<Split> Counter::show(const ApiCall& call, const EncounterId& stay) {
  TRY(record_looks(*this, call, {stay}));
  const ExportSender sender = clerk_of(call);
  TRY(const auto locked, lock_export(stay));
  if (locked) TRY(homes_.exchange(*locked, stay, sender));
  return certified_split(call, stay);
}

Result<v1::ListStays::Out> Counter::list_open(const ApiCall& call,
                                              const v1::ListStays::In& in) const {
  const Services& services = call.services;
  TRY(Roles{Role::data_officer}.require(call.member));
  const auto limit = std::min<std::size_t>(in.limit, api::kPageMax);
  TRY(const EncounterId after,
      in.after ? api::id_from<EncounterId>(*in.after, "'after'") : EncounterId());
  TRY(services.access.record_question(call.member, "counter show", ""));
  v1::ListStays::Out out;
  TRY(const bool has_unread, has_unassigned_message(services));
  if (has_unread) out.has_unread_files = true;
  std::vector<EncounterId> finished;
  const auto end = Steady::now() + kReasonsWait;
  TRY(services.store.find_key(kCounterStays, after, [&](const EncounterId& stay) {
    auto split = splits_.read(stay);
    if (split) add_reasons(*split, end);
    if (split && split->is_open()) out.stays.emplace_back().split = *split;
    if (split && !split->is_open()) finished.push_back(stay);
    if (out.stays.size() < limit) return false;
    out.next = stay.hex();
    return true;
  }));
  splits_.unlist(finished);
  return out;
}

Result<Cover> Counter::cover(const ApiCall& call, const v1::AskCover::In& in) const {
  const Services& services = call.services;
  TRY(check_has_counter(call));
  UnfiledEncounter stay;
  TRY(stay.person, v1::number_of(services, in.person));
  TRY(stay.admitted_day, v1::day_of(in.day, "day", services.pseudonyms.today()));
  const std::uint32_t day = stay.discharged_day = stay.admitted_day;
  TRY(const auto task, homes_.task_for(in.home, EncounterId{}, stay.person));
  TRY(services.access.record_question(call.member, "counter cover", stay.person));
  if (task) return homes_.cover(call, *task, day);
  TRY(services.pseudonyms.find(stay.person, PersonScope::of_stay(day, day)));
  if (const std::string& number = in.number; !number.empty()) {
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

Result<v1::NamedPreview> Counter::preview(const ApiCall& call,
                                          const v1::PreviewBill::In& in) const {
  const Services& services = call.services;
  TRY(check_has_counter(call));
  TRY(const BillFile file, bill_file_of(call, FileUse::preview));
  TagScope tags(services);
  TRY(const fhir::Discharge draft, only_bill(call, file, tags, kDraftDaysAhead));
  const contracts::ClaimPayload bill = as_reported(services, draft.payload, false);
  TRY(const Height recorded, record_preview(call, vault::normalize_person_id(bill.person.value)));
  TRY(const std::vector<ExaminedBill> all, call.node.discharges.examine({draft}, file.request));
  const ExaminedBill& examined = all.front();
  const EncounterId stay = contracts::encounter_id(services.self, examined.place.tag);
  CheckedBill checked = previews_.check(bill, stay);
  const bool is_new_person = examined.reverses_other_person;
  TRY(const auto task, homes_.task_for(in.home, is_new_person ? EncounterId{} : stay,
                                       vault::normalize_person_id(bill.person.value)));
  const bool goes_home = task && !is_new_person && !is_filed_here(services, stay, checked);
  Preview out;
  if (goes_home) {
    TRY(out, homes_.preview(call, *task, stay, as_reported(services, draft.payload, true)));
    checked.faults = out.faults;
  }
  checked.faults.insert(checked.faults.end(), examined.faults.begin(), examined.faults.end());
  if (auto fault = rejection_fault(examined)) {
    checked.faults.push_back(*std::move(fault));
  }
  const bool corrects = examined.place.earlier.has_value();
  if (!goes_home) out = previews_.preview(bill, checked, recorded, corrects ? stay : EncounterId{});
  out.faults = checked.faults;
  if (task && !goes_home)
    out.notes.push_back(
        region_note("not_sent", is_new_person ? kNewStayHasNoPreview : kSettledHere));
  TRY(const VisitCover cover, call.node.discharges.visit_cover(bill, examined.place));
  if (is_not_covered(cover) && !task) out.notes.push_back(not_covered_note(cover));
  if (examined.reverses_other_person) out.notes.push_back(other_person_note(stay));
  for (BillFault& one : bill_warnings(services, bill)) out.warnings.push_back(std::move(one));
  keep_preview(services, stay, out);
  return v1::NamedPreview{std::move(out), draft.patient_name,
                          bill.kind() == contracts::BillKind::outpatient};
}

struct Counter::Settling {
  BillFile file{};
  EncounterId stay{};
  Hash bill{};  ///< BillHashes::bill
  bool is_repeated = false;
  std::optional<HomeRegions::Locked> locked{};
  std::optional<ExportTask> task{};
  std::optional<ExportTask> new_persons_task{};  ///< its stay has no id before the report
  std::string note{};
};

Result<bool> Counter::check_at_home(const ApiCall& call, const v1::Settle::In& in,
                                    const fhir::Discharge& discharge, Settling& out) const {
  const Services& services = call.services;
  const contracts::ClaimPayload& bill = discharge.payload;
  const std::string person = vault::normalize_person_id(bill.person.value);
  TRY(const std::vector<ExaminedBill> all,
      call.node.discharges.examine({discharge}, out.file.request));
  const ExaminedBill& examined = all.front();
  if (examined.reverses_other_person) {
    TRY(out.new_persons_task, homes_.task_for(in.home, EncounterId{}, person));
    if (!out.new_persons_task) out.note = kNewStayNeedsForm.en;
    return false;
  }
  TRY(out.task, homes_.task_for(in.home, out.stay, person));
  // The report will reject such a bill, so it must not leave the hospital.
  if (rejection_fault(examined) || (!examined.faults.empty() && !in.accept)) out.task.reset();
  if (!out.task) return false;
  ExportTask& task = *out.task;
  if (out.is_repeated) {
    task.rejected_version = task.first_version = 0;
  } else if (const auto& earlier = examined.place.earlier;
             earlier && task.policy == HomePolicy::not_asked && task.waits_since == TimeMs{}) {
    task.first_version = earlier->state.payload.version + 1;
  }
  const auto& reported = examined.place.earlier;
  const std::uint32_t version =
      (reported ? reported->state.payload.version : 0) + (out.is_repeated ? 0U : 1U);
  const bool has_policy = task.policy == HomePolicy::found;
  if (bill.invoices.empty() || task.form.empty() || (has_policy && out.is_repeated) ||
      has_local_claim(services, out.stay)) {
    return false;
  }
  const Result<Preview> at_home =
      homes_.preview(call, task, out.stay, as_reported(services, bill, true));
  if (!at_home) {
    if (at_home.error().code != Errc::busy) return at_home.error();
    task.failed_at = services.clock();
    task.failure = reason_text(at_home.error());
    if (task.waits_since == TimeMs{}) task.waits_since = task.failed_at;
    return false;
  }
  out.file.request.found = at_home->faults;
  if (!at_home->faults.empty() && !in.accept) return true;
  task.previewed_version = version;
  if (!has_policy) task.policy = at_home->payers.empty() ? HomePolicy::none : HomePolicy::found;
  if (task.policy == HomePolicy::none && in.home.is_given()) {
    return fail(Errc::rejected, "nothing was reported: no policy in " + task.region_name +
                                    " covers this stay. Check the region and the person's number, "
                                    "or settle the bill without a region");
  }
  return true;
}

Result<void> Counter::check_bill(const ApiCall& call, const v1::Settle::In& in,
                                 Settling& out) const {
  const Services& services = call.services;
  TagScope tags(services);
  TRY(out.file, bill_file_of(call, FileUse::report));
  MessageOptions& options = out.file.request.options;
  options.route = BillRoute::settle;
  options.refund = in.refund;
  options.is_refund_confirmed = in.confirm_refund;
  TRY(const fhir::Discharge discharge, only_bill(call, out.file, tags));
  const contracts::ClaimPayload& bill = discharge.payload;
  const ReportedStays::Place place = reported_.place_of(bill, {});
  out.stay = contracts::encounter_id(services.self, place.tag);
  out.bill = hashes_of(bill).bill;
  // A client that got no answer sends the same bill again.
  out.is_repeated = place.earlier && is_repetition(*place.earlier, bill);
  TRY(const auto task, find_export(services, out.stay));
  bool is_checked = false;
  if (task || in.home.is_given()) {
    out.locked.emplace(homes_.lock(out.stay));
    TRY(is_checked, check_at_home(call, in, discharge, out));
  }
  // Before the message is sent, so that its draft waits while the clerk takes the consent.
  TRY(const VisitCover cover, call.node.discharges.visit_cover(bill, place));
  if (is_not_covered(cover) && !out.task && !out.new_persons_task) {
    TRY(call.node.monitor.expect_blocks());
    TRY(services.access.record_question(call.member, "counter settle",
                                        vault::normalize_person_id(bill.person.value)));
    return refuse_not_covered(cover);
  }
  if (out.is_repeated || !out.file.request.found.empty()) return ok();
  CheckedBill checked = previews_.check(as_reported(services, bill, false), out.stay);
  if (!is_checked || is_filed_here(services, out.stay, checked))
    out.file.request.found = std::move(checked.faults);
  return ok();
}

Result<v1::ReportedSplit> Counter::settle(const ApiCall& call, const v1::Settle::In& in) {
  const Services& services = call.services;
  const Steady::time_point end = end_of_waiting(in.wait_ms);
  ExportSender sender = clerk_of(call, in.wait_ms);
  sender.is_settling = true;
  Settling bill;
  TRY(check_bill(call, in, bill));
  std::optional<ExportTask> earlier_task;
  if (bill.locked && bill.task) {
    TRY(earlier_task, find_export(services, bill.stay));
    homes_.keep(*bill.locked, bill.stay, *bill.task);
  }
  bill.file.request.network = call.node.monitor.expect_blocks();
  auto report = call.node.discharges.receive(bill.file.request);
  // A message that waits for the network keeps its region.
  if (!report && (report.error().code == Errc::not_certified || report.error().code == Errc::busy))
    return report.error();
  const bool is_rejected =
      !report || report->task || report->outcomes.front().outcome == "rejected";
  if (bill.locked && bill.task &&
      (is_rejected || report->outcomes.front().encounter != bill.stay)) {
    earlier_task ? homes_.keep(*bill.locked, bill.stay, *earlier_task)
                 : services.store.erase(kExportTasks, bill.stay);
    bill.note = kNewStayNeedsForm.en;
    bill.task.reset();
  }
  if (!report) return report.error();
  TRY(check_message_is_taken(call, *report));
  DischargeOutcome& outcome = report->outcomes.front();
  // The office must not stop the bill for faults that the clerk has accepted.
  const auto keep_task = [&](ExportTask task) {
    const auto reported = contracts::find_encounter(services.state(), outcome.encounter);
    if (reported && !outcome.faults.empty()) task.accepted_version = reported->payload.version;
    homes_.keep(*bill.locked, outcome.encounter, task);
  };
  if (bill.task && !outcome.faults.empty()) keep_task(*bill.task);
  if (bill.locked && !is_rejected) {
    TRY(const std::string note, homes_.exchange(*bill.locked, bill.stay, sender));
    if (!note.empty()) add_to_message(outcome.message, note);
    if (!bill.note.empty()) add_to_message(outcome.message, bill.note);
  }
  if (bill.new_persons_task && !is_rejected && outcome.encounter != bill.stay) {
    bill.locked.reset();  // two requests must not wait for each other
    bill.locked.emplace(homes_.lock(outcome.encounter));
    TRY(auto task, homes_.task_for(in.home, outcome.encounter, bill.new_persons_task->person));
    if (task) keep_task(*task);
    TRY(const std::string note, homes_.exchange(*bill.locked, outcome.encounter, sender));
    if (!note.empty()) add_to_message(outcome.message, note);
  }
  TRY(v1::ReportedSplit out, answer_report(call, outcome, end, bill.bill));
  out.patient_name = name_of_split(services, out.split);
  return out;
}

Result<v1::ReportedSplit> Counter::reverse(const ApiCall& call, const v1::Reverse::In& in) {
  const Services& services = call.services;
  const Steady::time_point end = end_of_waiting(in.wait_ms);
  const EncounterId& stay = in.stay;
  const ExportSender sender = clerk_of(call, in.wait_ms);
  TRY(const auto locked, lock_export(stay));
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
  if (!reported->invoices.empty())
    TRY(check_bill_version(in.bill_version.value_or(1), record.version));
  TRY(const RecordReading read, read_own_bill(call, stay, *reported));
  note_look(call, reported->payload.commitment, true);
  place_bill(services, record);  // after a crash, the vault may not have this version yet
  TRY(const crypto::Secret plain, services.access.open_read(record, read.outcome));
  TRY(const contracts::ClaimPayload bill, contracts::decode_bill(plain.view()));
  DischargeOutcome outcome;
  outcome.encounter = stay;
  outcome.is_repeated = true;
  if (!bill.invoices.empty() || (in.wrong_person && !is_of_wrong_person(services, *reported))) {
    TRY(call.begin_change(record.version));
    TRY(api::log_action(services, call.member, "counter reverse", contracts::id_cast<Hash>(stay),
                        ""));
    TRY(outcome, send_reversal(call, in, bill, record.version));
  }
  if (locked) TRY(homes_.exchange(*locked, stay, sender));
  return answer_report(call, outcome, end, std::nullopt);
}

Result<v1::ReportedSplit> Counter::answer_report(const ApiCall& call,
                                                 const DischargeOutcome& outcome,
                                                 Steady::time_point end,
                                                 const std::optional<Hash>& sent) {
  if (outcome.code == kBillHasFaults) return refuse_for_faults(call, outcome);
  if (outcome.outcome == kNotCovered) return refuse(ApiCode::not_covered, outcome.message);
  if (outcome.outcome == "rejected") {
    const contracts::CodeEntry* known = nullptr;
    for (const auto& one : contracts::codes()) known = one.name == outcome.code ? &one : known;
    return refusal_from_text(Errc::rejected, outcome.code + ": " +
                                                 (outcome.message.empty() && known != nullptr
                                                      ? std::string(known->sentence)
                                                      : outcome.message));
  }
  // The insurers decide meanwhile, and need more blocks than this entry.
  if (const auto recorded = record_looks(*this, call, {outcome.encounter}); !recorded) {
    return rewrap(
        recorded.error(), recorded.error().code,
        "the bill is reported, but the breakdown cannot be shown: " + cause_of(recorded.error()));
  }
  wait_for_payers(splits_, outcome.encounter, end);
  TRY(const Split split, certified_split(call, outcome.encounter));
  TRY(note_answered_total(call.services, call.member.member.id, split));
  const auto newest = sent ? reported_.report_of(outcome.encounter) : std::nullopt;
  std::string message = outcome.message;
  if (newest && !newest->has_decision && newest->bill != sent) {
    add_to_message(
        message,
        "another request has replaced this bill meanwhile, so check whether the breakdown "
        "shows the right one");
  }
  const auto is_withdrawn = [](const auto& one) {
    return one.claim.phase == contracts::ClaimPhase::withdrawn;
  };
  if (sent &&
      std::ranges::any_of(contracts::claims_of_stay(call.services.state(), outcome.encounter),
                          is_withdrawn)) {
    add_to_message(message,
                   "a claim of this stay was withdrawn, and is filed again only if the patient "
                   "consents for this stay");
  }
  return v1::ReportedSplit{.split = split,
                           .repeated = outcome.is_repeated,
                           .corrected = outcome.is_corrected,
                           .message = message,
                           .warnings = outcome.warnings};
}

std::vector<ApiRoute> Counter::routes() {
  return {
      v1::route<v1::AskCover>(std::bind_front(&Counter::cover, this)),
      v1::route<v1::PreviewBill>(std::bind_front(&Counter::preview, this)),
      v1::route<v1::Settle>(std::bind_front(&Counter::settle, this)),
      v1::route<v1::Reverse>(std::bind_front(&Counter::reverse, this)),
      v1::route<v1::Leave>(std::bind_front(&Counter::leave, this)),
  };
}

}  // namespace baolian::node
