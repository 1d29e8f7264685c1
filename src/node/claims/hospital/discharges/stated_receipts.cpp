#include "node/claims/hospital/discharges/stated_receipts.h"

#include <algorithm>
#include <span>

#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/duplicates/check_marks.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

Salt statement_key(const Services& services, std::string_view file) {
  return services.keys.keyed_hash("unsent statement", as_bytes(file));
}

/// Requires: counter.paid.
Result<void> check_stated_receipt(const Services& services,
                                  const std::optional<EarlierReport>& earlier,
                                  const BillTotals& totals, const CounterOptions& counter) {
  claims::StayMoney money;
  std::int64_t before = 0;
  if (earlier) {
    auto known = read_stay_money(services, earlier->encounter);
    if (!known && known.error().code != Errc::not_found) return known.error();
    if (known) {
      money = *std::move(known);
      TRY(const claims::PatientAccount account,
          patient_account(services, earlier->encounter, money));
      if (!account.is_assumed) before = account.paid;
    }
  }
  if (money.is_at_counter) {
    return fail(Errc::bad_argument,
                "the patient is still at the counter. Send the bill without a receipt, and record "
                "the payment with 'baolian counter leave'");
  }
  if (counter.is_above_bill) return ok();
  money.versions = totals.versions;
  return check_receipt(services, {money, before}, static_cast<std::int64_t>(*counter.paid));
}

/// For a corrected bill: a hospital's system may not know what the counter has collected or paid
/// back. Requires: counter.paid.
Result<void> check_against_clerk(const Services& services, const EarlierReport& earlier,
                                 const BillTotals& totals, const CounterOptions& counter) {
  TRY(const auto recorded, find_receipt(services, earlier.encounter));
  if (!recorded || recorded->is_assumed || services.config.region_office) return ok();
  const std::int64_t rise =
      static_cast<std::int64_t>(*counter.paid) + totals.never_paid - recorded->paid;
  if (rise == 0 || (rise > 0 ? counter.is_above_bill : counter.is_refund_confirmed)) return ok();
  return refuse(rise > 0 ? ApiCode::receipt_above_bill : ApiCode::refund_differs,
                std::string("nothing was done. A clerk has recorded another receipt for this stay. "
                            "Leave out --paid, or confirm it with ") +
                    (rise > 0 ? "--above-bill (above_bill" : "--confirm-refund (confirm_refund") +
                    " in a request)");
}

Result<claims::ReceiptMark> mark_of_statement(const Services& services,
                                              const std::optional<EarlierReport>& earlier,
                                              const BillTotals& totals, std::int64_t paid) {
  const std::uint32_t version = totals.versions.back().number;
  if (!earlier) return claims::ReceiptMark{version};
  auto money = read_stay_money(services, earlier->encounter);
  if (!money && money.error().code != Errc::not_found) return money.error();
  if (!money) return claims::ReceiptMark{version, earlier->state.settlement.decisions};
  money->versions = totals.versions;
  TRY(const claims::PatientAccount account, patient_account(services, earlier->encounter, *money));
  return account.mark_for(paid);
}

bool is_settlement_call(const std::string& call) { return call.starts_with("2304"); }

StayMark replaced_receipt_mark(const Services& services, const EarlierReport& report,
                               std::int64_t paid) {
  const std::string fact = "receipt\n" + report.state.record_list.hex() + std::to_string(paid);
  return {kReceiptTotals, report.encounter, name_of(services, "", fact)};
}

/// Messages have no order. One that moves the receipt away from the patient's share may be an older
/// one, and the counter would collect or pay out the difference again. Requires: counter.paid.
Result<void> check_direction(const Services& services, const EncounterId& stay,
                             const CounterOptions& counter) {
  const auto money = read_stay_money(services, stay);
  if (!money) return rewrap(money.error(), Errc::busy, money.error().context);
  TRY(const claims::PatientAccount account, patient_account(services, stay, *money));
  if (account.is_assumed) return ok();
  const auto paid = static_cast<std::int64_t>(*counter.paid);
  const std::int64_t share = money->due_to_hospital();
  if (paid < std::min(account.paid, share) && !counter.is_refund_confirmed) {
    return refuse(ApiCode::refund_differs,
                  "nothing was done. This bill has a higher receipt, and the patient would owe "
                  "money again. If this receipt is the newer one, confirm it with --confirm-refund "
                  "(confirm_refund in a request)");
  }
  if (share < paid && paid < account.paid && !counter.is_refund_confirmed &&
      needs_present_state(services)) {
    return refuse(
        ApiCode::refund_differs,
        "nothing was done. This bill has a higher receipt, so this one may be an earlier deposit. "
        "If a part was paid back, confirm it with --confirm-refund (confirm_refund in a request)");
  }
  if (paid > account.paid && account.paid >= share && !counter.is_above_bill) {
    return refuse(ApiCode::receipt_above_bill,
                  "nothing was done. By a lower receipt, the patient owes nothing for this bill. "
                  "If this receipt is the newer one, confirm it with --above-bill (above_bill in a "
                  "request)");
  }
  return ok();
}

}  // namespace

CounterOptions options_of(const PaymentStatement& statement) {
  CounterOptions out;
  out.refund = statement.refund;
  out.paid = statement.paid;
  out.is_above_bill = statement.is_above_bill;
  out.paid_at = statement.at;
  return out;
}

Result<void> check_one_stay(const CounterOptions& counter, const fhir::DischargeFile& file) {
  const std::size_t stays = file.discharges.size() + file.skipped.size();
  if (stays <= 1 || (!counter.paid && !counter.refund)) return ok();
  if (!file.skipped.empty() && file.skipped.back().is_lost_end) return file.skipped.back().error;
  return fail(Errc::bad_argument, "a receipt or refund is for one stay, and this file has " +
                                      std::to_string(stays) + "; send each stay alone");
}

Result<std::optional<StatedReceipt>> next_receipt(const Services& services,
                                                  const std::optional<EarlierReport>& earlier,
                                                  const BillTotals& totals,
                                                  const CounterOptions& counter, bool was_kept) {
  std::optional<StatedReceipt> before;
  TimeMs last;
  bool is_of_clerk = false;
  if (earlier) {
    TRY(before, services.store.get(kStatedReceipts, earlier->state.record_list));
    TRY(const auto recorded, services.store.get(kReceiptTimes, earlier->encounter));
    last = std::max(before ? before->at : TimeMs{}, recorded ? recorded->at : TimeMs{});
    is_of_clerk = recorded && recorded->at == last;
  }
  // A clerk or a newer report may have recorded the receipt while the file waited.
  if (!counter.paid || (was_kept && counter.paid_at <= last)) return before;
  Result<void> checked = check_stated_receipt(services, earlier, totals, counter);
  if (checked && is_of_clerk && totals.versions.back().number > earlier->state.payload.version)
    checked = check_against_clerk(services, *earlier, totals, counter);
  if (!checked) {
    if (!was_kept) return checked.error();
    return before;
  }
  const auto paid = static_cast<std::int64_t>(*counter.paid);
  StatedReceipt out{{}, paid + totals.never_paid, std::max(counter.paid_at, last + 1)};
  TRY(out.mark, mark_of_statement(services, earlier, totals, paid));
  return std::optional(out);
}

Result<ReceiptOfCalls> receipt_of_calls(const Services& services,
                                        const std::optional<EarlierReport>& earlier,
                                        const BillTotals& totals,
                                        const fhir::Discharge& discharge) {
  std::uint64_t paid = 0;
  for (const contracts::Invoice& one : discharge.payload.invoices) {
    paid += one.account.value_or(0) + one.cash.value_or(0);
  }
  if (discharge.payload.details.is_at_counter || paid != totals.versions.back().open) {
    return ReceiptOfCalls{};
  }
  const auto before = std::span(totals.versions).first(totals.versions.size() - 1);
  std::uint64_t highest = 0;
  for (const claims::BillVersion& one : before) highest = std::max(highest, one.open);
  const ReceiptOfCalls in_doubt{std::nullopt, true};
  if (discharge.highest_receipt > std::max(highest, paid)) return in_doubt;
  // The refund of one invoice may or may not have been set off against the next one.
  const auto invoices = std::ssize(discharge.payload.invoices);
  const bool has_changed = !earlier || paid != before.back().open;
  if (has_changed && invoices > 1 &&
      std::ranges::count_if(discharge.calls, is_settlement_call) > invoices) {
    return in_doubt;
  }
  if (!earlier) return ReceiptOfCalls{paid};
  if (paid < before.back().open) return ReceiptOfCalls{.fell_from = highest};
  if (paid == before.back().open) return ReceiptOfCalls{};
  TRY(const auto receipt, find_receipt(services, earlier->encounter));
  TRY(const bool may_be_lost, may_have_left(services, earlier->state));
  if (may_be_lost || totals.never_paid != 0 ||
      (receipt && receipt->paid != static_cast<std::int64_t>(highest))) {
    return in_doubt;
  }
  return paid > highest ? ReceiptOfCalls{paid} : ReceiptOfCalls{};
}

ReceiptOfCalls refund_at_counter(const Services& services, const EncounterId& stay,
                                 const BillTotals& totals, const fhir::Discharge& discharge) {
  if (totals.versions.size() < 2 || discharge.payload.details.is_at_counter) return {};
  // A counter that took the money and sends the cancellation itself knows what was paid back.
  if (totals.was_at_counter && !services.store.has(kStatedRefunds, stay)) return {};
  const bool has_cancelled = std::ranges::count_if(discharge.calls, is_settlement_call) >
                             std::ssize(discharge.payload.invoices);
  if (!has_cancelled || totals.versions.back().open == totals.versions.rbegin()[1].open) return {};
  // No bill is high enough to answer the question, because here a 2304 is no receipt.
  return {.fell_from = std::numeric_limits<std::uint64_t>::max()};
}

Result<void> restate_receipt(const Services& services, const EarlierReport& report,
                             const CounterOptions& counter, bool was_kept) {
  if (!counter.paid) return ok();
  const Commitment& list = report.state.record_list;
  TRY(auto totals, services.store.get(kBillTotals, list));
  if (!totals) totals.emplace().versions = bill_versions(services, report.state);
  // A client that got no answer must not undo a refund that a clerk has recorded since.
  TRY(const auto before, services.store.get(kStatedReceipts, list));
  if (before && before->paid - totals->never_paid == static_cast<std::int64_t>(*counter.paid)) {
    return ok();
  }
  TRY(const auto receipt, next_receipt(services, report, *totals, counter, was_kept));
  if (!receipt) return ok();
  // A hospital's system may not know that the counter has deducted the payouts.
  TRY(const auto recorded, find_receipt(services, report.encounter));
  if (totals->was_at_counter && recorded && !recorded->is_assumed &&
      receipt->paid > recorded->paid && !counter.is_above_bill) {
    return refuse(ApiCode::receipt_above_bill,
                  "nothing was done. The counter has recorded a lower receipt for this bill. Leave "
                  "out --paid, or confirm it with --above-bill (above_bill in a request)");
  }
  // Messages have no order: this may be a late retry, or a deposit from before the clerk's receipt.
  TRY(const auto of_clerk, services.store.get(kReceiptTimes, report.encounter));
  const bool lowers_clerks = recorded && !recorded->is_assumed && receipt->paid < recorded->paid &&
                             of_clerk && of_clerk->bill_version == report.state.payload.version &&
                             (!before || totals->was_at_counter);
  const bool was_replaced =
      replaced_receipt_mark(services, report, receipt->paid).is_in(services.store);
  if (receipt != before &&
      (lowers_clerks || (was_replaced && recorded && recorded->paid != receipt->paid))) {
    return fail(
        Errc::request_conflict,
        "nothing was done. This receipt may be older than the recorded one. If it is right, "
        "record it with 'baolian counter leave --paid'");
  }
  // An office only copies the receipts that a hospital has checked.
  if (receipt != before && recorded && !services.config.region_office)
    TRY(check_direction(services, report.encounter, counter));
  Changes changes;
  if (before && before->paid != receipt->paid)
    replaced_receipt_mark(services, report, before->paid).add_to(changes);
  changes.put(kStatedReceipts, list, *receipt);
  changes.put(kCounterStays, report.encounter, Mark());
  services.store.commit(std::move(changes));
  return ok();
}

Result<void> keep_assumed_receipt(const Services& services, const EarlierReport& report,
                                  Changes& changes) {
  TRY(const auto totals, services.store.get(kBillTotals, report.state.record_list));
  TRY(const auto receipt, find_receipt(services, report.encounter));
  if (!totals || totals->was_at_counter || receipt) return ok();
  CounterReceipt assumed = receipt_without_answer(totals->versions.front(), /*is_waiting=*/false);
  assumed.departure.reset();
  changes.put(kCounterReceipts, report.encounter, assumed);
  return ok();
}

Result<bool> has_receipt(const Services& services, const EncounterId& stay,
                         const CounterOptions& counter) {
  const auto report = contracts::find_encounter(services.state(), stay);
  if (!report) return false;
  TRY(const auto stated, services.store.get(kStatedReceipts, report->record_list));
  TRY(const auto recorded, services.store.get(kReceiptTimes, stay));
  return (recorded && recorded->at >= counter.paid_at) ||
         (stated && (stated->at >= counter.paid_at ||
                     stated->paid == static_cast<std::int64_t>(counter.paid.value_or(0))));
}

void keep_statement(const Services& services, std::string_view file,
                    const CounterOptions& counter) {
  const PaymentStatement statement{
      {}, counter.paid, counter.refund, counter.is_above_bill, counter.paid_at};
  if (statement.is_empty()) return;
  services.store.put(kUnsentStatements, statement_key(services, file), statement);
}

Result<CounterOptions> kept_statement(const Services& services, std::string_view file) {
  TRY(const auto kept, services.store.get(kUnsentStatements, statement_key(services, file)));
  return kept ? options_of(*kept) : CounterOptions{};
}

void forget_statement(const Services& services, std::string_view file) {
  const Salt key = statement_key(services, file);
  if (services.store.has(kUnsentStatements, key)) services.store.erase(kUnsentStatements, key);
}

}  // namespace baolian::node
