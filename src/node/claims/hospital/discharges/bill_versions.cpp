#include "node/claims/hospital/discharges/bill_versions.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>

#include "contracts/adjudication/payout.h"
#include "formats/fhir/money.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/stated_money.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

claims::BillVersion amounts_of(const contracts::ClaimPayload& bill) {
  claims::BillVersion out;
  for (const contracts::Invoice& invoice : bill.invoices) {
    const auto open = contracts::initial_balance(invoice);
    out.total += std::min(invoice.total.value_or(0), contracts::kExpenseMax - out.total);
    out.open += std::min(open ? *open : 0, contracts::kExpenseMax - out.open);
  }
  return out;
}

namespace {

/// Sets the refund of the next version, which lowers the open amount by `fall`. The hospital cannot
/// deny what insurers have credited to it, so that much is always available to them. Bank payments
/// to a wrong person are that person's debt, not the hospital's.
Result<void> add_refund(const Services& services, const EncounterId& stay,
                        const CounterOptions& counter, std::uint64_t fall, BillTotals& out) {
  const auto text = [&](std::uint64_t amount) {
    return fhir::format_money(amount, services.genesis.minor_digits, services.genesis.currency);
  };
  if (counter.refund > fall) {
    return fail(Errc::bad_argument,
                "the refund is higher than the fall of the patient's share before insurance, " +
                    text(fall));
  }
  // A bill that went up leaves nothing to refund, and the patient pays the rise.
  if (fall == 0 && !counter.is_of_other_person) return ok();
  const auto money = read_stay_money(services, stay);
  if (!money) return counter.refund ? Result<void>(money.error()) : ok();
  if (money->is_at_counter) return ok();  // nothing was paid yet
  const auto not_negative = [](std::int64_t amount) {
    return static_cast<std::uint64_t>(std::max<std::int64_t>(amount, 0));
  };
  TRY(const auto task, find_export(services, stay));
  const bool has_home_split = task && task->split;
  const std::int64_t due =
      money->due_to_hospital() - (has_home_split ? credited_in(*task->split) : 0);
  const std::uint64_t credited =
      std::min(fall, not_negative(static_cast<std::int64_t>(money->versions.back().open) - due));
  const std::uint64_t refund = counter.refund.value_or(credited);
  if (refund < credited) {
    return fail(Errc::bad_argument,
                "insurers have credited this stay to the hospital's account, so the refund is at "
                "least " +
                    text(credited) +
                    ". Send the bill without a refund; then record what the patient really paid "
                    "with 'baolian counter leave --paid'");
  }
  // A clerk can take the refund for the patient's part alone, or for what was handed out so far.
  TRY(const auto paid, booked_total(services, stay));
  const bool is_exported = task && task->policy != HomePolicy::none;
  const bool denies_receipt = paid && total_for_refund(*paid, due, fall, refund) < *paid;
  if (counter.refund && !counter.is_refund_confirmed &&
      (is_exported ? refund < fall : denies_receipt)) {
    return refuse(ApiCode::refund_differs,
                  "nothing was reported. The refund is " + text(fall - refund) +
                      " below the fall of the bill, so that much would count as never paid. A "
                      "refund includes the insurers' part. Leave it out, or confirm it with "
                      "--confirm-refund (confirm_refund in a request)");
  }
  out.versions.back().refund = counter.is_of_other_person ? credited : refund;
  return ok();
}

/// The reported bill is newer than the backup from which this node was restored. Its open amount
/// comes back with the decisions on it. Without one, the bill that replaces it counts as the same.
Result<void> fill_lost_version(const Services& services, const EarlierReport& earlier,
                               const claims::BillVersion& next, claims::BillVersion& lost) {
  if (!read_stay_money(services, earlier.encounter)) {
    return fail(Errc::busy, "nothing was reported: this node still fetches the amounts of stay " +
                                earlier.encounter.hex().substr(0, 12) +
                                " from the regulator's node, as it does after a restore. Send the "
                                "file again later, or without this stay");
  }
  lost = bill_versions(services, earlier.state).back();
  if (lost.open == 0 && !earlier.state.invoices.empty()) lost.total = lost.open = next.open;
  return ok();
}

}  // namespace

Result<BillTotals> add_version(const Services& services,
                               const std::optional<EarlierReport>& earlier,
                               const CounterOptions& counter, contracts::ClaimPayload& bill) {
  BillTotals out;
  claims::BillVersion next = amounts_of(bill);
  next.number = 1;
  out.was_at_counter = counter.is_present;
  bool has_left = false;
  if (earlier) {
    TRY(const auto before, services.store.get(kBillTotals, earlier->state.record_list));
    TRY(const auto visit, services.store.get(kCounterVisits, earlier->encounter));
    out.versions = bill_versions(services, earlier->state);
    if (!before && earlier->bill == Hash{}) {
      TRY(fill_lost_version(services, *earlier, next, out.versions.back()));
    }
    out.was_at_counter =
        before && (before->was_at_counter || (before->is_interim && counter.is_present));
    if (before) out.bills = before->bills;
    has_left = visit && visit->departure;
    next.number = earlier->state.payload.version + 1;
  }
  if (counter.refund && !earlier) {
    return fail(Errc::bad_argument, "a refund goes with a corrected bill, and this stay is new");
  }
  const std::uint64_t open_before = earlier ? out.versions.back().open : 0;
  next.is_of_other_person = counter.is_of_other_person;
  out.versions.push_back(next);
  if (earlier && (counter.refund || counter.is_of_other_person)) {
    TRY(add_refund(services, earlier->encounter, counter,
                   open_before - std::min(open_before, next.open), out));
    bill.details.refund = out.versions.back().refund;
  }
  for (const contracts::Invoice& invoice : bill.invoices) out.invoices.push_back(invoice.number);
  out.number = bill.encounter_number;
  out.is_interim = bill.details.is_interim;
  bill.details.is_at_counter = out.was_at_counter && !has_left;
  return out;
}

fhir::Discharge reversal_of(const contracts::ClaimPayload& bill, const std::string& person) {
  fhir::Discharge out;
  out.payload.person = {bill.person.system, person};
  out.payload.encounter_number = bill.encounter_number;
  out.payload.admitted = bill.admitted;
  out.payload.discharged = bill.discharged;
  out.payload.admitted_day = bill.admitted_day;
  out.payload.discharged_day = bill.discharged_day;
  out.payload.details.kind = bill.details.kind;
  out.payload.context = bill.context;
  if (bill.context) out.payload.context->facts.clear();
  out.source_bundle = R"({"resourceType":"Bundle","type":"collection"})";
  return out;
}

contracts::ClaimsAmend as_amendment(const contracts::ClaimsReport& report,
                                    const EncounterId& stay) {
  return {{},
          report.kind,
          stay,
          report.payload,
          report.invoices,
          report.first_month,
          report.last_month,
          report.subject_commitment,
          report.record_list,
          report.filings,
          report.disclosure,
          report.vault,
          report.journal,
          report.settlement};
}

void keep_unplaced(const Services& services, const vault::SealedRecord& bill) {
  const BytesView key = bill.wrap_content.view();
  UnplacedBill row{{}, bill.record.version, bill.ciphertext, {key.begin(), key.end()}};
  services.store.put(kUnplacedBills, {bill.record.record, bill.commitment}, row);
  crypto::wipe(row.wrap_content);
}

void place_bill(const Services& services, const contracts::RecordRef& record) {
  if (record.version == 1) return;
  const auto registered = record_facts(services.state(), record);
  auto rows = services.store.scan_of(kUnplacedBills, record.record);
  if (!registered || !rows) return;
  Changes changes;
  for (auto& [key, bill] : *rows) {
    const bool is_taken =
        bill.number == record.version && key.second == registered->version.commitment;
    const vault::SealedRecord sealed{record, std::move(bill.ciphertext),
                                     crypto::Secret::copy_of(bill.wrap_content), key.second};
    const auto stored = is_taken ? services.records.put_received({&sealed, 1}) : ok();
    crypto::wipe(bill.wrap_content);
    if (!stored) {
      spdlog::error("a corrected bill cannot be stored: {}", stored.error().context);
    } else if (bill.number == record.version) {
      changes.erase(kUnplacedBills, key);
    }
  }
  if (changes.size() > 0) services.store.commit_later(std::move(changes));
}

void drop_refused_version(const Services& services, const contracts::PayloadRef& bill,
                          const std::vector<contracts::RecordRef>& sources) {
  for (const contracts::RecordRef& source : sources) {
    if (record_facts(services.state(), source)) continue;  // the person's list has it
    if (const auto done = services.records.destroy(source); !done) {
      spdlog::error("the file of a refused correction stays: {}", done.error().context);
    }
  }
  services.store.erase(kUnplacedBills, {bill.record, bill.commitment});
}

bool is_of_wrong_person(const Services& services, const contracts::EncounterState& stay) {
  return bill_versions(services, stay).back().is_of_other_person;
}

std::string wrong_person_advice(const EncounterId& other) {
  return "another person's stay has this number on these days. If it named the wrong person, run "
         "'baolian counter reverse " +
         other.hex().substr(0, 12) +
         " --wrong-person'. If the same person has a new ID number, send the bill with the old one";
}

std::string wrong_person_note(bool is_at_counter) {
  return std::string(
             "the stay was reported for another person before, and that bill is now reversed") +
         (is_at_counter
              ? " (do not collect twice: 'baolian counter show' says what is to be paid or paid "
                "back for it)"
              : " (if 'baolian counter show' lists a refund for it, set that off against the new "
                "stay)");
}

std::string taken_invoice_advice(const std::string& number) {
  return "an invoice of this bill was reported with stay " + number +
         ". To correct that stay, send the bill under its number, or reverse it first";
}

std::vector<std::string> dropped_invoices(const BillTotals& reported, const fhir::Discharge& next) {
  std::vector<std::string> out;
  // A reversal without a file means all invoices. A file may cancel only one, or a replaced one.
  if (next.payload.invoices.empty() && next.void_invoices.empty()) return out;
  std::set<std::string> named = bare_numbers(next.payload);
  for (const std::string& number : next.void_invoices) named.insert(bare_number(number));
  for (const std::string& number : reported.invoices) {
    if (!named.contains(bare_number(number))) out.push_back(number);
  }
  return out;
}

std::string cause_of(const Error& error) {
  return error.context.substr(0, error.context.rfind(". Nothing was done"));
}

void add_to_message(std::string& message, const std::string& sentence) {
  message += (message.empty() ? "" : "; ") + sentence;
}

}  // namespace baolian::node
