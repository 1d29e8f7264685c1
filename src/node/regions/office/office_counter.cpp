#include "node/regions/office/office_counter.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "contracts/calendar.h"
#include "crypto/random.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/counter/kept_previews.h"
#include "node/claims/hospital/discharges/bill_format.h"
#include "node/claims/hospital/discharges/bill_gate.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/discharges/stay_persons.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/monitoring/monitor.h"

namespace baolian::node::regions {
namespace {

constexpr auto kOfficeStayWait = std::chrono::seconds(5);
constexpr std::size_t kOfficeLettersMax = 256;
constexpr const char* kInvoiceOfOther =
    "an invoice of this bill was reported with another stay; check its code and number";

/// Short enough for two of them in an entry of the staff log.
std::string logged_hospital(const Hospital& hospital) {
  return hospital.region + " " + clipped(hospital.name, 60) + " " + hospital.id.hex().substr(0, 8);
}

Result<void> log_sent_message(const ApiCall& call, const AdmittedMessage& sent,
                              const std::string& about) {
  const Message& message = sent.message;
  const std::string who = logged_hospital(sent.hospital) + ", member " +
                          sent.operation.employee.member.hex().substr(0, 12) +
                          (message.form.empty() ? "" : ", form ") + message.form;
  return api::log_action(call.services, call.member,
                         std::string("region ").append(enum_name(message.kind)),
                         clipped(about, 128), clipped(who, 192));
}

/// A draft has no stay yet, so its preview is kept under the hospital's number.
EncounterId previewed_as(const Services& services, const Hospital& hospital,
                         const std::string& number) {
  return contracts::id_cast<EncounterId>(services.keys.keyed_hash(
      "office preview", as_bytes(hospital_key(services, hospital).hex() + number)));
}

/// Only a fault of the message ends the hospital's attempts.
bool is_fault_of_message(const Error& error) {
  return error.code == Errc::bad_argument || error.code == Errc::bad_amount ||
         error.code == Errc::request_conflict || error.code == Errc::fhir_invalid ||
         error.code == Errc::fhir_no_person || is_refusal(error, ApiCode::receipt_above_bill);
}

/// Whether the chain refused a report for what the office has added to the bill, or lacks.
bool is_passing_rejection(const std::string& code) {
  constexpr std::string_view kPrefixes[] = {"invoice_frozen", "sender_", "cosign",
                                            "consent_",       "policy_", "stale_"};
  return std::ranges::any_of(kPrefixes,
                             [&](std::string_view one) { return code.starts_with(one); });
}

/// Another stay of the office that has an invoice of a bill.
struct InvoiceHolder {
  std::optional<Hospital> hospital;
  /// It has dropped the invoice, or it is of the same hospital, whose correction may be on its way.
  bool may_give_back = false;
};

/// One that keeps its invoice comes first.
Result<std::optional<InvoiceHolder>> find_invoice_holder(const Services& services,
                                                         const OfficeStay& own,
                                                         const std::vector<InvoiceTag>& tags) {
  std::optional<InvoiceHolder> out;
  for (const InvoiceTag& tag : tags) {
    const auto invoice = contracts::find_invoice(services.state(), tag, services.self);
    if (!invoice || invoice->encounter == own.id) continue;
    const auto stay = contracts::find_encounter(services.state(), invoice->encounter);
    TRY(const auto other, services.store.get(kOfficeStays, invoice->encounter));
    const bool is_own =
        other && hospital_key(services, other->hospital) == hospital_key(services, own.hospital);
    out = InvoiceHolder{other ? std::optional(other->hospital) : std::nullopt,
                        is_own || !stay || std::ranges::count(stay->invoices, tag) == 0};
    if (!out->may_give_back) break;
  }
  return out;
}

Result<void> log_taken_invoice(const ApiCall& call, const char* action, const OfficeStay& stay,
                               const InvoiceHolder& holder) {
  return api::log_action(
      call.services, call.member, action, stay.number,
      std::string(StaffEntry::kRefused) + logged_hospital(stay.hospital) + " sent an invoice of " +
          (holder.hospital ? logged_hospital(*holder.hospital) : "another hospital"));
}

/// `has_earlier`: the office knows the version from which a refund counts.
CounterOptions relayed_options(const AdmittedMessage& sent, const OfficeStay& stay,
                               bool has_earlier, TimeMs now) {
  const Message& message = sent.message;
  CounterOptions out;
  // A clerk who got no answer has let the patient pay.
  constexpr std::uint64_t kClerkWaitsMs = 60'000;
  out.is_present = message.is_waiting && (has_earlier || now <= sent.at + kClerkWaitsMs);
  if (has_earlier) out.refund = message.refund_fen;
  out.is_refund_confirmed = true;  // the hospital's node has asked
  out.is_of_other_person = message.is_wrong_person;
  if (message.paid_fen && sent.height > stay.receipt_height) {
    out.paid = static_cast<std::uint64_t>(*message.paid_fen);
    out.is_above_bill = message.is_above_bill;
  }
  return out;
}

}  // namespace

Answer OfficeCounter::answer(const ApiCall& call, const AdmittedMessage& sent) {
  Result<Answer> out = run(call, sent);
  if (!out) {
    out = is_fault_of_message(out.error())
              ? refused(Refusal::rejected, out.error().context)
              : refused(Refusal::busy, "at the office: " + out.error().context);
  }
  if (out->at == TimeMs{}) out->at = services_.clock();
  return *std::move(out);
}

Result<Answer> OfficeCounter::run(const ApiCall& call, const AdmittedMessage& sent) {
  const Message& message = sent.message;
  // Also without a quorum the patient must be able to leave.
  if (message.kind != MessageKind::leave) TRY(call.node.monitor.expect_blocks());
  if (message.kind == MessageKind::cover) return cover(call, sent);
  if (message.kind == MessageKind::preview) return preview(call, sent);
  if (message.kind == MessageKind::account || !message.stay) {
    TRY(log_sent_message(call, sent, ""));
    TRY(Account account, account_of(services_, sent.hospital, message.month, call.member));
    TRY(call.reach_certified(services_.chain.height(), kOfficeStayWait));
    return Answer{.account = std::move(account)};
  }
  TRY(const auto locked, stays_.lock({stay_key(services_, sent.hospital, *message.stay)},
                                     kOfficeStayWait, "another message of this stay is at work"));
  // A report without an outcome can still change the version.
  if (services_.submitter.has_unanswered()) TRY(services_.submitter.wait_for_unanswered());
  TRY(const OfficeStay stay, find_office_stay(services_, sent.hospital, *message.stay));
  TRY(log_sent_message(call, sent, stay.number));
  if (message.kind == MessageKind::bill) return take_bill(call, sent, stay);
  if (message.kind == MessageKind::leave) return leave(call, sent, stay);
  return message.kind == MessageKind::print ? print(call, sent, stay) : show(call, stay);
}

Result<Answer> OfficeCounter::cover(const ApiCall& call, const AdmittedMessage& sent) const {
  v1::AskCover::In in;
  in.person.value = sent.message.person;
  if (sent.message.day > services_.pseudonyms.today() + 2 * PersonScope::kDaysUntilCover) {
    return fail(Errc::bad_argument, "no policy reaches that far into the future; correct the day");
  }
  in.day = contracts::civil_date_text(sent.message.day);
  TRY(const std::string person, v1::number_of(services_, in.person));
  TRY(log_sent_message(call, sent, person));
  TRY(Cover found, counter_.cover(call, in));
  return Answer{.cover = std::move(found)};
}

/// The hospital has compared the bill with its own stays. Those of other hospitals are not its
/// business, unless one has its invoice: an export cannot be taken back.
Result<Answer> OfficeCounter::preview(const ApiCall& call, const AdmittedMessage& sent) const {
  TRY(contracts::ClaimPayload bill, read_sent_bill(sent.message.bill, services_.genesis,
                                                   services_.pseudonyms.today() + kDraftDaysAhead));
  TRY(const OfficeStay stay,
      find_office_stay(services_, sent.hospital, sent.message.stay.value_or(EncounterId{})));
  TRY(const fhir::Discharge draft, relayed_discharge(services_, stay, bill));
  TRY(log_sent_message(call, sent, vault::normalize_person_id(bill.person.value)));
  TagScope tags(services_);
  TRY(ask_for_stays(services_, {draft}, tags));
  TRY(settle_person(services_, bill.person));
  const std::string person = vault::normalize_person_id(bill.person.value);
  TRY(const Height recorded,
      services_.access.record_question(call.member, "counter preview", person));
  const auto whose = ClaimantIndex(services_.store).find(stay.id);
  const bool corrects =
      contracts::find_encounter(services_.state(), stay.id) && whose && *whose == person;
  const EncounterId corrected = corrects ? stay.id : EncounterId{};
  set_bill_format(services_, bill, /*is_exported=*/false);
  CheckedBill checked = previews_.check(bill, corrected);
  TRY(const auto holder,
      find_invoice_holder(services_, stay, reported_.tags_of(draft, stay.id, {})));
  if (holder && !holder->may_give_back) {
    TRY(log_taken_invoice(call, "region preview", stay, *holder));
    checked.faults.push_back({"invoice_already_reported", kInvoiceOfOther,
                              "该账单的票据已随其他就诊上报；请核对票据代码和号码"});
  }
  Preview out = previews_.preview(bill, checked, recorded, corrected);
  keep_preview(services_, previewed_as(services_, sent.hospital, bill.encounter_number), out);
  return Answer{.preview = std::move(out)};
}

Result<Answer> OfficeCounter::take_bill(const ApiCall& call, const AdmittedMessage& sent,
                                        OfficeStay stay) {
  const Message& message = sent.message;
  const auto end =
      std::chrono::steady_clock::now() +
      std::chrono::milliseconds(std::min<std::int64_t>(message.wait_ms, v1::kSplitWaitMaxMs));
  TRY(const std::uint32_t taken, version_taken(services_, stay));
  // A first report is paid at once, so it must not be of a version that is known to be wrong.
  if (message.bill_version <= taken ||
      (taken == 0 && message.bill_version < stay.highest_version)) {
    DischargeOutcome earlier;
    earlier.encounter = stay.id;
    return show(call, stay, &earlier, end);
  }
  TRY(call.node.monitor.accept_work());
  // The hospital's clock may pass midnight first.
  TRY(contracts::ClaimPayload bill,
      read_sent_bill(message.bill, services_.genesis, services_.pseudonyms.today() + 1));
  if (message.is_wrong_person && !bill.invoices.empty()) {
    return fail(Errc::bad_argument, "only a reversal can say that the person was wrong");
  }
  stay.sent_number = bill.encounter_number;
  TRY(fhir::Discharge discharge, relayed_discharge(services_, stay, std::move(bill)));
  discharge.source_bundle = request_body(sent.request, "");
  TagScope tags(services_);
  tags.add(discharge);
  TRY(tags.ask(/*is_own=*/true));
  stay.id = id_of_number(services_, stay.number);
  if (message.bill_version >= stay.highest_version) {
    stay.highest_version = message.bill_version;
    stay.is_cancelled = discharge.is_reversed;
  }
  keep_office_stay(services_, stay);
  const bool is_reported = contracts::find_encounter(services_.state(), stay.id).has_value();
  if (discharge.is_reversed && !is_reported) return show(call, stay);
  const CounterOptions options =
      relayed_options(sent, stay, is_reported && taken > 0, services_.clock());
  TRY(const DischargeOutcome outcome,
      call.node.discharges.relay(discharge, message.bill_version, options));
  if (outcome.outcome == "rejected") return refuse_bill(call, stay, discharge, outcome);
  if (options.paid) {
    stay.receipt_height = sent.height;
    keep_office_stay(services_, stay);
  }
  return show(call, stay, &outcome, end);
}

/// Requires: a TagScope with the bill.
Result<Answer> OfficeCounter::refuse_bill(const ApiCall& call, const OfficeStay& stay,
                                          const fhir::Discharge& discharge,
                                          const DischargeOutcome& outcome) const {
  if (outcome.taken_invoices.empty()) {
    return refused(is_passing_rejection(outcome.code) ? Refusal::busy : Refusal::rejected,
                   outcome.code + ": " + outcome.message);
  }
  // The message of the outcome names the other stay.
  TRY(const auto holder, find_invoice_holder(services_, stay, outcome.taken_invoices));
  const auto is_of_home = [&](const contracts::Invoice& one) {
    const auto tag = reported_invoice(services_, one.code, one.number);
    return tag && !contracts::find_invoice(services_.state(), *tag, services_.self);
  };
  if (holder ? holder->may_give_back
             : std::ranges::none_of(discharge.payload.invoices, is_of_home)) {
    return refused(Refusal::invoice_held,
                   "another stay still holds an invoice of this bill, until it is corrected and "
                   "its insurers have decided again");
  }
  TRY(log_taken_invoice(call, "region bill", stay, holder.value_or(InvoiceHolder{})));
  return refused(Refusal::rejected, outcome.code + ": " + kInvoiceOfOther);
}

Result<Answer> OfficeCounter::leave(const ApiCall& call, const AdmittedMessage& sent,
                                    OfficeStay stay) {
  const Message& message = sent.message;
  TRY(const std::uint32_t taken, version_taken(services_, stay));
  if (taken < message.bill_version) {
    return refused(Refusal::bill_missing, "the office lacks the bill that this payment is for");
  }
  if (sent.height <= stay.receipt_height ||
      !contracts::find_encounter(services_.state(), stay.id)) {
    return show(call, stay);
  }
  const std::int64_t paid = message.paid_fen.value_or(0);
  v1::Leave::In in{.stay = stay.id, .above_bill = message.is_above_bill};
  (paid < 0 ? in.paid_out_fen : in.paid_fen) = static_cast<std::uint64_t>(std::abs(paid));
  if (const auto part = message.wrong_person_paid_fen) {
    (*part < 0 ? in.wrong_person_paid_out_fen : in.wrong_person_paid_fen) =
        static_cast<std::uint64_t>(std::abs(*part));
  }
  // A `leave` that fails may have written the receipt. From here on only its repeat is taken.
  stay.receipt_height = Height{sent.height.value - 1};
  keep_office_stay(services_, stay);
  TRY(v1::Leave::Out left, counter_.leave(call, in));
  Split split = std::move(left.split);
  stay.receipt_height = sent.height;
  keep_office_stay(services_, stay);
  TRY(call.reach_certified(services_.chain.height(), kOfficeStayWait));
  return with_split(stay, taken, std::move(split));
}

/// What is handed over is recorded, so one insurer's failure must not lose the others' letters.
Result<Answer> OfficeCounter::print(const ApiCall& call, const AdmittedMessage& sent,
                                    const OfficeStay& stay) {
  TRY(Answer out, show(call, stay));
  if (!out.split) return refused(Refusal::bill_missing, "the office has no bill of this stay");
  for (const SplitPayer& payer : out.split->payers) {
    LetterVisit visit;
    visit.claim = payer.claim;
    visit.language = sent.message.language;
    visit.form = sent.message.form;
    visit.member = call.member;
    visit.log = [&] { return log_sent_message(call, sent, payer.claim.hex()); };
    visit.record = [&] { return services_.access.record_letter(call.member, payer.claim); };
    bool has_more = payer.state == PayerState::agreed || payer.state == PayerState::needs_paper ||
                    (payer.state == PayerState::person_decides && payer.pays_fen.has_value());
    while (has_more && out.letters.size() < kOfficeLettersMax) {
      visit.request = crypto::random_id<RequestId>();
      const auto letter = letters_.hand_over(visit);
      has_more = letter && letter->more > 0;
      if (letter) {
        out.letters.push_back({payer.claim, letter->number, letter->text});
      } else {
        out.letters_missing.push_back(
            {payer.claim, payer.insurer_name, clipped(letter.error().context, 1024)});
      }
    }
  }
  return out;
}

Result<Answer> OfficeCounter::show(const ApiCall& call, const OfficeStay& stay,
                                   const DischargeOutcome* outcome,
                                   std::chrono::steady_clock::time_point end) {
  TRY(const std::uint32_t taken, version_taken(services_, stay));
  if (taken == 0 || !contracts::find_encounter(services_.state(), stay.id)) {
    return Answer{.at = services_.clock(), .bill_version = taken};
  }
  if (outcome == nullptr) {
    TRY(Split split, counter_.show(call, stay.id));
    return with_split(stay, taken, std::move(split));
  }
  TRY(v1::ReportedSplit reported, counter_.answer_report(call, *outcome, end, std::nullopt));
  Answer out = with_split(stay, taken, std::move(reported.split));
  out.note = clipped(reported.message, 1024);
  return out;
}

Answer OfficeCounter::with_split(const OfficeStay& stay, std::uint32_t version, Split split) const {
  // A hospital checks that payment and amount due add up to the bill. It takes no figure from a
  // split with `paid_is_assumed`, and sends its own receipt.
  if (split.paid_is_assumed || split.receipt_missing) {
    const auto money = read_stay_money(services_, stay.id);
    split.paid_is_assumed = true;
    split.paid_fen = money ? money->due_to_hospital() : 0;
  }
  split.stay = previewed_as(services_, stay.hospital, stay.sent_number);
  add_previewed(services_, split);
  split.stay = stay.sent_id;
  split.number = stay.sent_number;
  split.bill_version = version;
  return {.at = services_.clock(), .bill_version = version, .split = std::move(split)};
}

}  // namespace baolian::node::regions
