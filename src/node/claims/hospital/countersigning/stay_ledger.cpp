#include "node/claims/hospital/countersigning/stay_ledger.h"

#include <algorithm>
#include <chrono>
#include <cstdlib>

#include "claims/available_money.h"
#include "claims/claim_rows.h"
#include "contracts/adjudication/payout.h"
#include "crypto/commitment.h"
#include "formats/fhir/money.h"
#include "ledger/evidence/evidence_texts.h"
#include "node/claims/hospital/duplicates/check_marks.h"
#include "node/claims/years/grant_checks.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/receipts.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

/// A block with an earlier time may still be on its way.
constexpr std::uint64_t kLastBlockMs = 800;

constexpr const char* kStayHasChanged =
    "the stay has changed since you saw it, so first open it with 'baolian counter show'";

const Salt& this_run() {
  static const Salt run = crypto::new_salt();
  return run;
}

/// Without its row, only the open amount of the newest bill is known, and no money is available.
claims::BillVersion version_from_openings(const Services& services,
                                          const contracts::EncounterState& stay) {
  claims::BillVersion out{stay.payload.version};
  for (const InvoiceTag& tag : stay.invoices) {
    const auto invoice = contracts::find_invoice(services.state(), tag, stay.reporter);
    const auto opening = invoice ? services.openings.sum(invoice->reported) : std::nullopt;
    if (opening) out.open += std::min(opening->amount, contracts::kExpenseMax - out.open);
  }
  out.total = out.open;
  return out;
}

/// Decisions from before protocol version 3 come first, and add to each other.
Result<std::vector<claims::StayPayout>> payouts_of_stay(const Services& services,
                                                        const EncounterId& stay) {
  std::multimap<std::int64_t, claims::StayPayout> in_order;
  for (const auto& [id, claim] : claims::claims_of_stay(services.state(), stay)) {
    std::uint64_t payout = 0;
    for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
      const auto decision = contracts::find_decision(services.state(), id, number);
      if (!decision) continue;
      const auto amounts = services.openings.amounts(services.state(), id, number);
      if (!amounts) {
        return fail(Errc::not_found,
                    "the amounts of a decision on this stay have not arrived from " +
                        institution_name(services.state(), claim.insurer()));
      }
      payout = amounts->payout + (decision->settled ? 0 : payout);
      in_order.emplace(
          decision->settled ? std::int64_t{decision->settled->sequence} : -1,
          claims::StayPayout{id, decision->payload_version, amounts->payee, payout, amounts->kept,
                             amounts->difference, amounts->benefit, amounts->granted,
                             amounts->cause, amounts->cancels_repayment});
    }
  }
  std::vector<claims::StayPayout> out;
  for (const auto& [sequence, one] : in_order) out.push_back(one);
  return out;
}

Result<std::int64_t> never_paid(const Services& services, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported) return std::int64_t{0};
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  return totals ? totals->never_paid : 0;
}

/// A receipt from before protocol version 4 may include each decision of that time.
claims::ReceiptMark mark_at_vote(const claims::StayMoney& money) {
  claims::ReceiptMark out{money.departure ? money.departure->version : 0};
  for (const claims::StayPayout& one : money.payouts) {
    if (one.granted) break;
    out = {std::max(out.version, one.version), out.decisions + 1};
  }
  return out;
}

void read_payers(const ledger::StateReader& state, const EncounterId& stay,
                 claims::StayMoney& money) {
  money.payers.clear();
  money.reopened.clear();
  for (const claims::ClaimOfStay& one : claims::payers_of(state, stay)) {
    money.payers.push_back(one.id);
    const auto payout = contracts::find_payout(state, one.id);
    if (payout && payout->is_outdated) money.reopened.push_back(one.id);
  }
}

/// Keeps an assumption from replacing a receipt that a clerk records at the same time.
std::mutex& receipts_mutex() {
  static std::mutex mutex;
  return mutex;
}

Result<ReceiptChange> last_receipt_change(const Services& services, const EncounterId& stay) {
  TRY(const auto row, services.store.get(kReceiptChanges, stay));
  return row.value_or(ReceiptChange{});
}

std::string tag_of_receipt(const Services& services, const ReceiptChange& last,
                           const claims::PatientAccount& account) {
  const std::string facts = std::to_string(last.number) + ' ' + std::to_string(account.paid) +
                            (account.is_assumed ? " assumed" : "") +
                            (account.money.is_at_counter ? " waits" : "");
  return services.keys.keyed_hash("receipt tag", as_bytes(facts)).hex().substr(0, 16);
}

ReceiptChange next_receipt_change(const ReceiptChange& last, const claims::PatientAccount& before,
                                  std::int64_t paid, const RequestId& request) {
  ReceiptChange out{{}, last.number + 1, request, paid};
  if (!before.is_assumed && before.paid > 0 && paid <= before.paid)
    out.paid_back = before.paid - paid + (last.paid == before.paid ? last.paid_back : 0);
  return out;
}

/// Not the version's number: after a refund, the node may report the same bill again by itself.
Result<Hash> bill_of_receipt(const Services& services, const contracts::EncounterState& stay) {
  TRY(const auto hashes, services.store.get(kBills, stay.record_list));
  return hashes ? hashes->bill : Hash{};
}

std::string receipt_text(const Services& services, std::int64_t paid) {
  return (paid < 0 ? "-" : "") + fhir::format_money(static_cast<std::uint64_t>(std::abs(paid)),
                                                    services.genesis.minor_digits,
                                                    services.genesis.currency);
}

Error receipt_conflict(const Services& services, const char* what, const ReceiptAuthor& author) {
  const ledger::Genesis& genesis = services.genesis;
  const auto name = services.store.get(kMemberNames, author.member);
  if (!name) return name.error();
  return fail(Errc::request_conflict,
              std::string(what) + ". At " +
                  ledger::chain_time(author.at, genesis.utc_offset_minutes) + ", member " +
                  name->value_or(author.member.hex().substr(0, 12)) +
                  " recorded a total payment of " + receipt_text(services, author.paid) +
                  ", less refunds. Do not hand out or collect the money again. If you already "
                  "have, record the true total");
}

bool is_of_colleague(const Services& services, const ReceiptChange& last,
                     const claims::PatientAccount& account, const MemberId& member) {
  // An office only copies the receipts that a hospital has checked.
  return last.author && !services.config.region_office && last.author->member != member &&
         last.author->paid == account.paid && !account.lacks_receipt();
}

/// For a statement that leaves the receipt as it is. From another member it is no retry, so the
/// money may be about to change hands twice. After a correction, anybody may confirm the receipt.
Result<void> check_receipt_author(const Services& services, const ReceiptChange& last,
                                  const claims::PatientAccount& account, const MemberId& member,
                                  const Hash& bill) {
  if (!is_of_colleague(services, last, account, member) || last.author->bill != bill) return ok();
  return receipt_conflict(services, "this receipt is recorded already", *last.author);
}

/// The author of a replaced receipt saw that one last, and may repeat it.
Result<void> keep_replaced_screen(const Services& services, const EncounterId& stay,
                                  const ReceiptChange& last, const ReceiptAuthor& next,
                                  Changes& changes) {
  if (!last.author || last.author->member == next.member || last.author->paid == next.paid ||
      services.store.has(kShownAmounts, {stay, last.author->member}))
    return ok();
  return record_shown(services, stay, last.author->member, last.author->paid, changes);
}

/// A total from an outdated screen would undo what a colleague has recorded since.
Result<void> check_screen_is_current(const Services& services, const EncounterId& stay,
                                     const claims::PatientAccount& account,
                                     const ReceiptChange& last, const MemberId& member) {
  if (account.money.is_at_counter || !is_of_colleague(services, last, account, member)) return ok();
  TRY(const auto shown, services.store.get(kShownAmounts, {stay, member}));
  if (!shown || (account.due_now() != 0 && shown->in_all == account.paid + account.due_now()))
    return ok();
  return receipt_conflict(services, kStayHasChanged, *last.author);
}

/// Member zero: the stay has had this total. Otherwise that member has named it.
StayMark total_mark(const Services& services, const EncounterId& stay, std::int64_t paid,
                    const MemberId& member = {}) {
  const std::string fact = stay.hex() + member.hex() + std::to_string(paid);
  return {kReceiptTotals, stay, services.keys.keyed_hash("receipt total", as_bytes(fact))};
}

StayMark seen_receipt_mark(const Services& services, const EncounterId& stay,
                           const MemberId& member, const ReceiptChange& last, std::int64_t paid) {
  const std::string fact =
      stay.hex() + member.hex() + std::to_string(last.number) + ' ' + std::to_string(paid);
  return {kSeenByClerks, stay, services.keys.keyed_hash("seen receipt", as_bytes(fact))};
}

bool knows_receipt(const Services& services, const EncounterId& stay, const MemberId& member,
                   const ReceiptChange& last, std::int64_t paid) {
  return (last.author && last.author->member == member && last.author->paid == paid) ||
         seen_receipt_mark(services, stay, member, last, paid).is_in(services.store);
}

bool pays_open_money(const claims::PatientAccount& account, const SeenReceipt& seen,
                     std::int64_t total) {
  if (total > account.paid && (account.money.is_at_counter || seen.returns_overpayment))
    return true;
  const std::int64_t due = seen.due_at_home.value_or(account.paid + account.due_now());
  // A partial refund looks like an earlier deposit that arrives late.
  return total == due || (account.paid < total && total < due);
}

/// Without a tag, a receipt only moves from a total that the sender knows towards what is due. It
/// returns to an earlier total only if a correction has made that due again.
Result<void> check_total_is_current(const Services& services, const EncounterId& stay,
                                    const claims::PatientAccount& account,
                                    const ReceiptChange& last, const ReceiptAuthor& next,
                                    const SeenReceipt& seen) {
  const bool is_first = account.is_assumed || (account.money.is_at_counter && account.paid == 0);
  if (is_first || next.paid == account.paid || services.config.region_office) return ok();
  TRY(const auto shown, services.store.get(kShownAmounts, {stay, next.member}));
  const bool is_strict = needs_present_state(services);
  const bool is_earlier =
      total_mark(services, stay, next.paid, is_strict ? MemberId{} : next.member)
          .is_in(services.store);
  const bool is_due_again =
      shown && shown->in_all == next.paid && last.author && last.author->bill != next.bill;
  const bool is_expected =
      !is_strict || (knows_receipt(services, stay, next.member, last, account.paid) &&
                     pays_open_money(account, seen, next.paid));
  if (is_expected && (!is_earlier || is_due_again)) return ok();
  if (is_strict && last.author && last.author->paid == account.paid &&
      !knows_receipt(services, stay, next.member, last, account.paid))
    return receipt_conflict(services, kStayHasChanged, *last.author);
  return fail(Errc::request_conflict,
              "nothing was done. This total may be older than the recorded one of " +
                  receipt_text(services, account.paid) +
                  ". If yours is right, repeat it with --receipt-tag " +
                  tag_of_receipt(services, last, account) + " (receipt_tag in a request)");
}

/// A bare request that comes twice would record whatever has become due in between.
Result<void> check_request_is_unique(const Services& services,
                                     const claims::PatientAccount& account,
                                     const ReceiptChange& last, const SeenReceipt& seen) {
  if (seen.tag || !seen.request.is_zero() || !last.author || account.due_now() == 0 ||
      !needs_present_state(services))
    return ok();
  return refuse(ApiCode::receipt_missing,
                "nothing was done. This stay has a receipt, so a further one needs paid_fen, "
                "receipt_tag or request_id");
}

Result<void> check_due_is_known(const Services& services, const contracts::EncounterState& reported,
                                const claims::PatientAccount& account, bool is_unconfirmed) {
  // After a settlement without an answer, the clerk may have taken the open amount or the share.
  const bool is_guess =
      account.is_assumed && account.money.departure && needs_present_state(services);
  if (account.lacks_receipt() || is_unconfirmed || is_guess ||
      !is_open_amount_known(services, reported)) {
    return refuse(
        ApiCode::receipt_missing,
        "nothing was done. This node does not know what is due for this "
        "stay. Record what the patient has paid in all with --paid (paid_fen in a request)");
  }
  if (account.money.versions.back().is_of_other_person && account.paid <= 0 &&
      account.due_now() < 0) {
    return refuse(
        ApiCode::receipt_missing,
        "nothing was done. This refund belongs to whoever repaid the insurer, normally the "
        "wrongly named person. Ask the insurer who that was. If the cash records show that this "
        "person has collected it, the money is the patient's. Then record the refund with "
        "--paid (paid_fen in a request), as a total of " +
            receipt_text(services, account.paid + account.due_now()));
  }
  if (const auto most = claims::highest_share(account.money); most && account.money.is_at_counter) {
    return refuse(
        ApiCode::receipt_missing,
        "nothing was done. An insurer must decide again, so the patient's share can rise to " +
            fhir::format_money(*most, services.genesis.minor_digits, services.genesis.currency) +
            ". Wait, or take a deposit and record what the patient has paid in all with --paid "
            "(paid_fen in a request). A patient who pays less may owe the insurer the rest");
  }
  return ok();
}

/// A clerk who names no amount has handled the one that was shown. False: that was another one.
/// Returns: Errc::rejected if none was shown, so that no money can have changed hands.
Result<bool> was_due_amount_shown(const Services& services, const EncounterId& stay,
                                  const claims::PatientAccount& account, const ReceiptChange& last,
                                  const MemberId& member) {
  // The author of the last receipt may only be repeating it, whatever others have seen since.
  const bool needs_own_look =
      (last.author && last.author->member == member) ||
      (needs_present_state(services) && (last.author || !account.money.is_at_counter)) ||
      services.store.has(kShownAmounts, {stay, member});
  TRY(const auto shown,
      services.store.get(kShownAmounts, {stay, needs_own_look ? member : MemberId{}}));
  if (shown) return shown->in_all == account.paid + account.due_now();
  if (account.due_now() == 0 || (account.money.is_at_counter && !last.author)) return true;
  return refuse(ApiCode::receipt_missing,
                "nothing was done. Money has become due that you have not seen. Open the stay with "
                "'baolian counter show', or record what the patient has paid in all with --paid "
                "(paid_fen in a request)");
}

/// Returns whether the statement divides the receipt in a new way.
Result<bool> add_mark(const claims::PatientAccount& account, std::int64_t total,
                      const SeenReceipt& seen, CounterReceipt& receipt) {
  if (seen.wrong_person_paid && !account.money.versions.back().is_of_other_person) {
    return fail(Errc::bad_argument,
                "--wrong-person-paid is for a stay that named the wrong person");
  }
  receipt.mark = account.mark_for(total);
  receipt.mark->wrong_person_paid = seen.wrong_person_paid;
  return account.receipt && account.receipt->wrong_person_paid != seen.wrong_person_paid;
}

}  // namespace

bool needs_present_state(const Services& services) {
  // An office gets numbered messages, so none can be late.
  return !services.config.region_office;
}

Result<void> note_receipt_author(const Services& services, const EncounterId& stay,
                                 const MemberId& member, std::int64_t paid, TimeMs at) {
  const std::lock_guard lock(receipts_mutex());
  TRY(const claims::StayMoney money, read_stay_money(services, stay));
  TRY(const claims::PatientAccount account, patient_account(services, stay, money));
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || account.is_assumed || account.paid != paid) return ok();
  TRY(ReceiptChange last, last_receipt_change(services, stay));
  TRY(const Hash bill, bill_of_receipt(services, *reported));
  TRY(check_receipt_author(services, last, account, member, bill));
  TRY(const auto stated, services.store.get(kStatedReceipts, reported->record_list));
  if (!stated || stated->at < at) return ok();
  const ReceiptAuthor author{member, at, paid, bill};
  Changes changes;
  TRY(keep_replaced_screen(services, stay, last, author, changes));
  last.author = author;
  total_mark(services, stay, paid).add_to(changes);
  changes.put(kReceiptChanges, stay, last);
  services.store.commit(std::move(changes));
  return ok();
}

Result<std::string> receipt_tag(const Services& services, const EncounterId& stay) {
  TRY(const ReceiptChange last, last_receipt_change(services, stay));
  TRY(const claims::StayMoney money, read_stay_money(services, stay));
  TRY(const claims::PatientAccount account, patient_account(services, stay, money));
  return tag_of_receipt(services, last, account);
}

Result<std::int64_t> paid_back(const Services& services, const EncounterId& stay,
                               std::int64_t paid) {
  TRY(const ReceiptChange last, last_receipt_change(services, stay));
  return last.paid == paid ? last.paid_back : 0;
}

Result<bool> has_unrecorded_statement(const Services& services, const EncounterId& stay) {
  TRY(const auto at, services.store.get(kUnrecordedStatements, stay));
  if (!at) return false;
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported) return false;
  TRY(const auto stated, services.store.get(kStatedReceipts, reported->record_list));
  return !stated || stated->at < *at;
}

Result<bool> may_have_left(const Services& services, const contracts::EncounterState& stay) {
  TRY(const TimeMs lost_at, last_loss(services.store));
  return stay.reported_at < lost_at;
}

bool is_open_amount_known(const Services& services, const contracts::EncounterState& stay) {
  const auto is_opened = [&](const InvoiceTag& tag) {
    const auto invoice = contracts::find_invoice(services.state(), tag, stay.reporter);
    return invoice && services.openings.sum(invoice->reported);
  };
  return services.store.has(kBillTotals, stay.record_list) ||
         std::ranges::all_of(stay.invoices, is_opened);
}

Result<std::optional<CounterReceipt>> find_receipt(const Services& services,
                                                   const EncounterId& stay) {
  TRY(std::optional<CounterReceipt> out, services.store.get(kCounterReceipts, stay));
  if (out && out->unanswered_in == this_run()) out.reset();
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported) return out;
  TRY(const auto stated, services.store.get(kStatedReceipts, reported->record_list));
  if (!stated && !out) return out;
  TRY(const auto recorded, services.store.get(kReceiptTimes, stay));
  TimeMs at = recorded ? recorded->at : TimeMs{};
  if (stated && (!recorded || recorded->at < stated->at)) {
    out = CounterReceipt{{}, out ? out->departure : std::nullopt, stated->paid};
    out->mark = stated->mark;
    at = stated->at;
  }
  // A clerk may have corrected the receipt, or paid its refund, in rows that were lost since.
  TRY(const TimeMs lost_at, last_loss(services.store));
  if (at < lost_at) out->is_assumed = true;
  return out;
}

CounterReceipt receipt_without_answer(const claims::BillVersion& bill, bool is_waiting) {
  return {{},
          claims::Departure{bill.number, 0},
          static_cast<std::int64_t>(bill.open),
          is_waiting ? this_run() : Salt{},
          /*is_assumed=*/true};
}

std::vector<claims::BillVersion> bill_versions(const Services& services,
                                               const contracts::EncounterState& stay) {
  const auto totals = or_throw(services.store.get(kBillTotals, stay.record_list));
  return totals ? totals->versions : std::vector{version_from_openings(services, stay)};
}

Result<claims::StayMoney> read_stay_money(const Services& services, const EncounterId& stay) {
  claims::StayMoney out;
  const auto decisions = [&] {
    const auto row = contracts::find_encounter(services.state(), stay);
    return row ? row->settlement.decisions : 0;
  };
  // The payouts first: each of them is then on a version that is read below. A decision opens other
  // claims, so none may arrive between the readings.
  for (std::optional<std::uint32_t> read; read != decisions();) {
    read = decisions();
    TRY(out.payouts, payouts_of_stay(services, stay));
    read_payers(services.state(), stay, out);
  }
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || reported->reporter != services.self) {
    return fail(Errc::not_found, "this hospital has no such stay");
  }
  TRY(const auto totals, services.store.get(kBillTotals, reported->record_list));
  out.versions = totals ? totals->versions : bill_versions(services, *reported);
  TRY(const auto receipt, find_receipt(services, stay));
  if (receipt) out.departure = receipt->departure;
  if (totals && totals->was_at_counter && !out.departure) {
    TRY(out.is_departure_lost, may_have_left(services, *reported));
    out.is_at_counter = !out.is_departure_lost;
  }
  return out;
}

Result<void> assume_lost_receipt(const Services& services, const EncounterId& stay) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || services.store.has(kBillTotals, reported->record_list) ||
      services.records.contains({reported->payload.record, reported->payload.version}) ||
      !is_open_amount_known(services, *reported)) {
    return ok();
  }
  const std::lock_guard lock(receipts_mutex());
  const auto money = read_stay_money(services, stay);
  // This follows the last decision that arrives.
  if (!money) return money.error().code == Errc::not_found ? ok() : Result<void>(money.error());
  const claims::BillVersion& bill = money->versions.back();
  TRY(const auto kept, find_receipt(services, stay));
  TRY(const auto recorded, services.store.get(kReceiptTimes, stay));
  if (kept && !kept->is_assumed &&
      ((recorded && recorded->bill_version == bill.number) ||
       (kept->departure && kept->departure->version == bill.number))) {
    return ok();
  }
  CounterReceipt receipt = receipt_without_answer(bill, /*is_waiting=*/false);
  receipt.departure->decisions = static_cast<std::uint32_t>(money->payouts.size());
  receipt.paid = money->due_to_hospital();
  services.store.put(kCounterReceipts, stay, receipt);
  return ok();
}

Result<void> note_unanswered_settlement(const Services& services, const EncounterId& stay) {
  if (!needs_present_state(services) || services.config.region_office) return ok();
  const std::lock_guard lock(receipts_mutex());
  TRY(const claims::StayMoney money, read_stay_money(services, stay));
  TRY(const auto kept, find_receipt(services, stay));
  if (money.is_at_counter || money.is_departure_lost || money.versions.back().number > 1 ||
      (kept && !kept->is_assumed))
    return ok();
  CounterReceipt receipt = kept.value_or(receipt_without_answer(money.versions.back(), false));
  receipt.unanswered_in = crypto::random_id<Salt>();  // any run but this one
  services.store.put(kCounterReceipts, stay, receipt);
  watch_stay(services, stay);
  return ok();
}

Result<bool> is_settlement_unanswered(const Services& services, const EncounterId& stay) {
  TRY(const auto receipt, find_receipt(services, stay));
  return needs_present_state(services) && receipt && receipt->is_assumed &&
         receipt->unanswered_in != Salt{};
}

Result<bool> is_debt_in_doubt(const Services& services, const EncounterId& stay,
                              const claims::PatientAccount& account) {
  if (!account.is_assumed || account.paid >= account.money.due_to_hospital()) return false;
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported) return false;
  return may_have_left(services, *reported);
}

Result<claims::PatientAccount> patient_account(const Services& services, const EncounterId& stay,
                                               const claims::StayMoney& money) {
  TRY(const auto receipt, find_receipt(services, stay));
  // A patient at the counter has a receipt only after an interim bill.
  if (money.is_at_counter && !receipt) return claims::PatientAccount{money};
  TRY(const std::int64_t denied, never_paid(services, stay));
  const bool is_assumed = !receipt || receipt->is_assumed;
  const std::int64_t paid = receipt ? receipt->paid
                            : money.is_departure_lost
                                ? money.due_to_hospital()
                                : static_cast<std::int64_t>(money.versions.front().open);
  TRY(const bool has_statement, has_unrecorded_statement(services, stay));
  // Patients pay before they leave, but the refund of a correction may still wait for them.
  const bool is_correction_lost = money.versions.front().number > 1;
  TRY(const bool may_be_paid, is_debt_in_doubt(services, stay, {money, paid - denied, is_assumed}));
  const bool is_in_doubt = has_statement || may_be_paid ||
                           (is_assumed && (money.is_departure_lost || is_correction_lost));
  std::optional<claims::ReceiptMark> mark = receipt ? receipt->mark : std::nullopt;
  if (receipt && !mark && !receipt->is_assumed) mark = mark_at_vote(money);
  return claims::PatientAccount{money,
                                paid - denied,
                                is_assumed || is_in_doubt,
                                services.config.refund_assumed_receipts != 0 && !is_in_doubt,
                                is_in_doubt,
                                mark};
}

Result<void> check_receipt(const Services& services, const claims::PatientAccount& account,
                           std::int64_t paid) {
  if (!account.is_above_bill(paid)) return ok();
  const auto text = [&](std::uint64_t amount) {
    return fhir::format_money(amount, services.genesis.minor_digits, services.genesis.currency);
  };
  return refuse(ApiCode::receipt_above_bill,
                "nothing was done. The receipt of " + text(static_cast<std::uint64_t>(paid)) +
                    " is above the bill's open amount of " +
                    text(account.money.versions.back().open) +
                    ". Correct it, or confirm it with --above-bill (above_bill in a request)");
}

Result<bool> is_refund_unconfirmed(const Services& services, const EncounterId& stay,
                                   const claims::StayMoney& money) {
  TRY(const auto refund, services.store.get(kStatedRefunds, stay));
  const auto reported = refund ? contracts::find_encounter(services.state(), stay) : std::nullopt;
  if (!reported || money.is_at_counter) return false;
  TRY(const auto stated, services.store.get(kStatedReceipts, reported->record_list));
  return (!stated || stated->at <= refund->at) && money.versions.back().open < refund->open_before;
}

Result<void> record_shown(const Services& services, const EncounterId& stay, const MemberId& member,
                          std::optional<std::int64_t> in_all, Changes& changes) {
  TRY(const auto before, services.store.get(kShownAmounts, {stay, member}));
  if (before && !in_all) changes.erase(kShownAmounts, {stay, member});
  if (in_all && (!before || before->in_all != *in_all)) {
    changes.put(kShownAmounts, {stay, member}, ShownAmount{{}, *in_all});
  }
  return ok();
}

Result<void> record_seen_receipt(const Services& services, const EncounterId& stay,
                                 const MemberId& member, std::int64_t paid, Changes& changes) {
  TRY(const ReceiptChange last, last_receipt_change(services, stay));
  if (needs_present_state(services) && !knows_receipt(services, stay, member, last, paid))
    seen_receipt_mark(services, stay, member, last, paid).add_to(changes);
  return ok();
}

void watch_stay(const Services& services, const EncounterId& stay) {
  Changes changes;
  changes.put(kCounterStays, stay, Mark());
  services.store.commit_later(std::move(changes));
}

StayLedger::StayLedger(const Services& services)
    : services_(services), earlier_run_ends_(services.clock() + kCounterSignatureMs) {}

Result<claims::PayoutTerms> StayLedger::terms(const EncounterId& stay, const ClaimId& claim) {
  const auto locked = stays_.lock({stay});
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  TRY(const claims::PatientAccount account, patient_account(services_, stay, money));
  return account.terms_of(claim);
}

Result<bool> StayLedger::admit(const EncounterId& stay, const claims::StayPayout& payout,
                               std::uint16_t number, TimeMs now,
                               const contracts::DecisionCause& cause) {
  const auto locked = stays_.lock({stay});
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  TRY(const claims::PatientAccount account, patient_account(services_, stay, money));
  if (const auto checked = account.check(payout); !checked) {
    const Error& error = checked.error();
    if (error.code != Errc::bad_argument) return error;
    return refuse(error.code, contracts::Code::payee_wrong, error.context);
  }
  if (money.needs_cause(payout)) TRY(check_cause(services_, payout.claim, cause));
  if (!money.is_at_counter) {
    if (payout.payee == claims::PayeeKind::institution) watch_stay(services_, stay);
    // A claim can charge money that the counter is about to hand out.
    const claims::StayPayout* const before = money.standing(payout.claim);
    const bool charges = payout.payee == claims::PayeeKind::institution && before != nullptr &&
                         payout.payout < before->payout;
    if (!charges) return false;
  }
  const std::lock_guard lock(mutex_);
  std::erase_if(signed_,
                [&](const auto& one) { return one.second.not_after + kLastBlockMs < now; });
  signed_.emplace(stay, Signature{{payout.claim, number}, now + kCounterSignatureMs});
  return true;
}

void StayLedger::answered(const EncounterId& stay) {
  const auto locked = stays_.lock({stay});
  const auto receipt = or_throw(services_.store.get(kCounterReceipts, stay));
  if (receipt && receipt->unanswered_in == this_run())
    services_.store.erase(kCounterReceipts, stay);
}

StayLedger::Held StayLedger::hold(const EncounterId& stay) {
  Held held = stays_.lock({stay});
  std::unique_lock lock(mutex_);
  std::vector<Signature> signatures;
  for (auto [at, end] = signed_.equal_range(stay); at != end; ++at)
    signatures.push_back(at->second);
  lock.unlock();
  for (const auto& [id, claim] : claims::claims_of_stay(services_.state(), stay)) {
    signatures.push_back({{id, claim.next_decision}, earlier_run_ends_});
  }
  wait_for(signatures);
  return held;
}

void StayLedger::wait_for(const std::vector<Signature>& signatures) const {
  const auto began = std::chrono::steady_clock::now();
  const TimeMs now = services_.clock();
  for (const Signature& one : signatures) {
    const std::uint64_t left_ms = std::max(one.not_after + kLastBlockMs, now).value - now.value;
    const auto has_arrived = [&] {
      const auto claim = contracts::find_claim(services_.state(), one.decision.claim);
      return !claim || claim->next_decision > one.decision.number;
    };
    services_.submitter.wait_until(
        has_arrived,
        began + std::chrono::milliseconds(std::min(left_ms, kCounterSignatureMs + kLastBlockMs)));
  }
}

Result<bool> StayLedger::leave(const Held&, const EncounterId& stay,
                               const StatedPayment& payment) const {
  const auto& [paid, is_above_bill, seen] = payment;
  const std::lock_guard lock(receipts_mutex());
  TRY(const claims::StayMoney money, read_stay_money(services_, stay));
  TRY(const claims::PatientAccount account, patient_account(services_, stay, money));
  const auto reported = contracts::find_encounter(services_.state(), stay);
  if (!reported) return fail(Errc::not_found, "this hospital has no such stay");
  TRY(const ReceiptChange last, last_receipt_change(services_, stay));
  // The first attempt can have failed after it wrote the receipt.
  const bool is_retry = !seen.request.is_zero() && last.request == seen.request;
  if (seen.tag && is_retry) return true;
  if (seen.tag && *seen.tag != tag_of_receipt(services_, last, account)) {
    return fail(Errc::request_conflict,
                "nothing was done. The receipt has changed since you saw it. "
                "Look at the stay again before you take or pay out money");
  }
  TRY(const bool is_unconfirmed, is_refund_unconfirmed(services_, stay, money));
  if (!paid) TRY(check_due_is_known(services_, *reported, account, is_unconfirmed));
  if (paid && !is_above_bill) TRY(check_receipt(services_, account, *paid));
  TRY(const std::int64_t denied, never_paid(services_, stay));
  CounterReceipt receipt{
      {}, money.departure, paid.value_or(account.paid + account.due_now()) + denied};
  if (money.is_at_counter) {
    receipt.departure = {money.versions.back().number,
                         static_cast<std::uint32_t>(money.payouts.size())};
  }
  TRY(const bool is_divided, add_mark(account, receipt.paid - denied, seen, receipt));
  // It replaces a stated receipt also if the clock was set back.
  TRY(const auto stated, services_.store.get(kStatedReceipts, reported->record_list));
  const TimeMs at = std::max(services_.clock(), stated ? stated->at : TimeMs{});
  TRY(const Hash bill, bill_of_receipt(services_, *reported));
  bool is_known = true;
  if (!paid) {
    TRY(check_request_is_unique(services_, account, last, seen));
    TRY(is_known, was_due_amount_shown(services_, stay, account, last, seen.member));
  } else if (!seen.tag && *paid != account.paid) {
    TRY(check_screen_is_current(services_, stay, account, last, seen.member));
  }
  const std::int64_t in_all = receipt.paid - denied;
  const ReceiptAuthor author{seen.member, at, in_all, bill};
  if (!seen.tag && (paid || needs_present_state(services_)))
    TRY(check_total_is_current(services_, stay, account, last, author, seen));
  Changes changes;
  if (paid) total_mark(services_, stay, *paid, seen.member).add_to(changes);
  if (!is_known) {
    changes.put(kUnrecordedStatements, stay, services_.clock());
  } else {
    changes.erase(kUnrecordedStatements, stay);
  }
  total_mark(services_, stay, in_all).add_to(changes);
  if (!account.is_assumed && !money.is_at_counter)
    total_mark(services_, stay, account.paid).add_to(changes);
  const bool is_new = money.is_at_counter || account.is_assumed || is_unconfirmed || is_divided ||
                      in_all != account.paid;
  if (!is_new && !seen.tag) TRY(check_receipt_author(services_, last, account, seen.member, bill));
  ReceiptChange next = next_receipt_change(last, account, in_all, seen.request);
  next.author = author;
  if (is_new) changes.put(kReceiptChanges, stay, next);
  if (is_new) TRY(keep_replaced_screen(services_, stay, last, *next.author, changes));
  for (const MemberId& one : {seen.member, MemberId{}}) changes.erase(kShownAmounts, {stay, one});
  changes.erase(kStatedRefunds, stay);
  changes.put(kCounterReceipts, stay, receipt);
  changes.put(kReceiptTimes, stay, {{}, at, money.versions.back().number});
  changes.put(kCounterStays, stay, Mark());
  services_.store.commit(std::move(changes));
  return is_new || is_retry;
}

}  // namespace baolian::node
