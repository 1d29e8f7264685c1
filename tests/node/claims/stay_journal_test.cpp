#include "node/claims/hospital/counter/stay_journal.h"

#include "crypto/random.h"
#include "node/claims/hospital/counter/leave.h"
#include "node/claims/hospital/counter/money_tasks.h"
#include "node/claims/hospital/counter/stated_money.h"
#include "node/claims/hospital/counter/two_persons.h"
#include "node/runtime/base/refusal.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

/// A stay as it happens, with one insurer.
struct JournalStay {
  JournalStay(std::uint64_t open, bool is_at_counter) {
    money.is_at_counter = is_at_counter;
    correct(open);
  }

  void correct(std::uint64_t open) {
    money.versions.push_back({static_cast<std::uint32_t>(money.versions.size() + 1), open, open});
  }
  /// The insurer settles its new payout with the hospital.
  void credit(std::uint64_t payout) {
    const std::uint64_t before = money.payouts.empty() ? 0 : money.payouts.back().payout;
    money.payouts.push_back(
        {.claim = ClaimId{},
         .version = money.versions.back().number,
         .payee = claims::PayeeKind::institution,
         .payout = payout,
         .difference = static_cast<std::int64_t>(payout) - static_cast<std::int64_t>(before),
         .granted = payout});
  }

  Split split() const {
    const claims::PatientAccount account = journal.account(money);
    Split out;
    out.currency = "CNY";
    out.complete = true;
    out.total = money.versions.back().open;
    out.at_counter = money.is_at_counter;
    out.paid_fen = account.paid;
    out.paid_is_assumed = account.is_unconfirmed && journal.entries.empty();
    out.receipt_missing = journal.lacks_receipt(money);
    out.due_now_fen = account.due_now();
    if (money.versions.back().is_of_other_person) add_owners_of_money(account, out);
    return out;
  }

  /// "booked", "unchanged", or the code that stops or refuses the request.
  std::string leave(LeaveRequest request) {
    if (request.id.is_zero()) request.id = crypto::random_id<Hash>();
    const Split shown = split();
    const auto left = leave_counter({money, journal, shown, "current"}, request);
    if (!left || left->stop) {
      const Error& why = left ? *left->stop : left.error();
      return std::string(refusal_name(why).empty() ? errc_name(why.code) : refusal_name(why));
    }
    journal = left->journal;
    money.departure = journal.visit.departure;
    money.is_at_counter = false;
    return left->is_new ? "booked" : "unchanged";
  }

  /// The newest version came with this message.
  void send(const CounterOptions& counter, const Hash& id = crypto::random_id<Hash>(),
            bool is_new_version = true) {
    const BilledStay billed{money, is_new_version, false, invoices};
    journal = with_stated_money(journal, billed, {id, MemberId{}, counter, discharge}, TimeMs{1});
    invoices.clear();
    for (const contracts::Invoice& one : discharge.payload.invoices) invoices.push_back(one.number);
  }
  void add_settlement(const std::string& number, std::uint64_t cash) {
    contracts::Invoice& invoice = discharge.payload.invoices.emplace_back();
    invoice.number = number;
    invoice.total = invoice.cash = cash;
    invoice.basic_pool = invoice.serious_illness = invoice.aid = invoice.account = 0;
    discharge.calls.push_back("2304 " + number);
  }

  claims::StayMoney money;
  StayJournal journal;
  fhir::Discharge discharge;
  std::vector<std::string> invoices;
};

}  // namespace

TEST_CASE("leave: a late request does not undo the refund of a correction", "[journal]") {
  JournalStay stay(5'200'000, true);
  stay.credit(1'880'000);
  const LeaveRequest first{.id = crypto::random_id<Hash>(), .total = 3'320'000};
  CHECK(stay.leave(first) == "booked");
  stay.correct(4'900'000);
  stay.credit(1'640'000);
  CHECK(stay.leave({.total = 3'260'000}) == "booked");
  stay.leave(first);
  CHECK(stay.leave({.total = 3'320'000}) == "confirmation_needed");
  REQUIRE(stay.journal.entries.size() == 2);
  CHECK(stay.journal.entries[1].debit == JournalAccount::patient);
  CHECK(stay.journal.entries[1].amount == 60'000);
  CHECK(credit_balance(stay.journal.entries, JournalAccount::patient) == 3'260'000);
  CHECK(stay.journal.paid_back() == 60'000);
  CHECK(!money_due_task(stay.split()));
}

TEST_CASE("leave: which totals pass", "[journal]") {
  JournalStay stay(50'000, true);
  stay.credit(20'000);
  CHECK(stay.leave({.total = 50'001}) == "receipt_above_bill");
  CHECK(stay.leave({.total = 0}) == "booked");
  CHECK(stay.journal.entries.size() == 1);
  CHECK(money_due_task(stay.split()).value().facts.back().fen == 30'000);
  CHECK(stay.leave({.total = 10'000}) == "confirmation_needed");
  CHECK(stay.leave({.total = 10'000, .tag = "old"}) == "request_conflict");
  CHECK(stay.leave({.total = 10'000, .tag = "current"}) == "booked");
  CHECK(stay.leave({.total = 60'000, .is_above_bill = true}) == "confirmation_needed");
  CHECK(stay.leave({.total = 30'000}) == "booked");
  CHECK(stay.leave({.total = 30'000}) == "unchanged");
  const auto colleague = crypto::random_id<MemberId>();
  CHECK(stay.leave({.member = colleague, .total = 30'000}) == "request_conflict");
  stay.correct(50'000);
  CHECK(stay.leave({.member = colleague, .total = 30'000}) == "unchanged");
}

TEST_CASE("leave: without an amount it books only what settle answered", "[journal]") {
  JournalStay stay(50'000, true);
  stay.journal.visit.answered_total = 50'000;
  SECTION("that is still due") {
    CHECK(stay.leave({}) == "booked");
    CHECK(stay.journal.total() == 50'000);
    stay.correct(40'000);
    CHECK(stay.leave({}) == "receipt_missing");
  }
  SECTION("an insurer has decided since") {
    stay.credit(20'000);
    stay.leave({});
    CHECK(stay.journal.entries.empty());
    CHECK(stay.journal.visit.departure);
    CHECK(receipt_missing_task(stay.split(), stay.journal));
    CHECK(stay.leave({.total = 50'000}) == "booked");
    CHECK(!receipt_missing_task(stay.split(), stay.journal));
    CHECK(stay.split().due_now_fen == -20'000);
  }
}

TEST_CASE("leave: the answered total passes after an insurer has decided", "[journal]") {
  JournalStay stay(50'000, true);
  CHECK(stay.leave({.total = 50'000}) == "booked");
  stay.correct(55'000);
  stay.journal.visit.note_answer(MemberId{}, 55'000);
  stay.credit(9'000);
  CHECK(stay.leave({.total = 54'000}) == "confirmation_needed");
  CHECK(stay.leave({.total = 55'000}) == "booked");
  CHECK(stay.split().due_now_fen == -9'000);
}

TEST_CASE("leave: it needs the amount if two members were told different ones", "[journal]") {
  const auto clerk = crypto::random_id<MemberId>();
  const auto colleague = crypto::random_id<MemberId>();
  JournalStay stay(50'000, true);
  CounterVisit& visit = stay.journal.visit;
  visit.note_answer(clerk, 50'000);
  SECTION("the same amount") {
    visit.note_answer(colleague, 50'000);
    CHECK(stay.leave({.member = clerk}) == "booked");
  }
  SECTION("the same member") {
    stay.credit(20'000);
    visit.note_answer(clerk, 30'000);
    CHECK(stay.leave({.member = clerk}) == "booked");
    CHECK(stay.journal.total() == 30'000);
  }
  SECTION("either may have collected") {
    stay.credit(20'000);
    visit.note_answer(colleague, 30'000);
    visit.note_answer(colleague, 30'000);
    CHECK(stay.leave({.member = clerk}) == "receipt_missing");
    CHECK(stay.leave({.member = colleague}) == "receipt_missing");
    CHECK(stay.leave({.member = clerk, .total = 50'000}) == "booked");
    CHECK(stay.split().due_now_fen == -20'000);
    CHECK_FALSE(visit.answers_differ);
  }
}

TEST_CASE("leave: a wrongly named person has an account", "[journal]") {
  JournalStay stay(50'000, true);
  CHECK(stay.leave({.total = 53'000, .is_above_bill = true}) == "booked");
  stay.correct(0);
  stay.money.versions.back().is_of_other_person = true;
  CHECK(stay.leave({.total = 3'000}) == "receipt_missing");
  LeaveRequest divides{.total = 53'000, .wrong_person_paid = 3'000};
  CHECK(stay.leave(divides) == "confirmation_needed");
  divides.is_above_bill = true;
  CHECK(stay.leave(divides) == "booked");
  CHECK(stay.journal.entries.back().debit == JournalAccount::patient);
  CHECK(stay.leave({.total = 3'000, .wrong_person_paid = -3'000, .tag = "current"}) ==
        "confirmation_needed");
  CHECK(stay.leave({.total = 3'000, .wrong_person_paid = 3'000}) == "booked");
  CHECK(credit_balance(stay.journal.entries, JournalAccount::patient) == 0);
  CHECK(credit_balance(stay.journal.entries, JournalAccount::wrong_person) == 3'000);
}

TEST_CASE("journal: without an entry nothing is assumed", "[journal]") {
  JournalStay stay(50'000, false);
  CHECK(stay.split().paid_is_assumed);
  CHECK(stay.split().due_now_fen == 0);
  CHECK(!stay.split().receipt_missing);
  stay.correct(60'000);
  CHECK(!stay.split().receipt_missing);
  SECTION("the bill falls") { stay.correct(55'000); }
  SECTION("an insurer credits the hospital") { stay.credit(8'000); }
  SECTION("the patient comes to the counter after an interim bill") {
    stay.money.is_at_counter = true;
    stay.send({.is_present = true});
  }
  CHECK(stay.split().receipt_missing);
  CHECK(stay.split().due_now_fen == 0);
}

TEST_CASE("journal: totals that come with a bill", "[journal]") {
  JournalStay stay(50'000, false);
  const auto deposit = crypto::random_id<Hash>();
  stay.send({.paid = 30'000}, deposit);
  stay.send({.paid = 50'000}, crypto::random_id<Hash>(), false);
  stay.send({.paid = 30'000}, deposit, false);
  CHECK(stay.journal.entries.size() == 2);
  CHECK(!stay.split().receipt_missing);
  SECTION("another one for the same bill may be older") {
    stay.send({.paid = 20'000}, crypto::random_id<Hash>(), false);
    CHECK(stay.journal.total() == 50'000);
    CHECK(stay.split().receipt_missing);
  }
  SECTION("one for the next version is newer") {
    stay.correct(40'000);
    stay.send({.paid = 20'000});
    CHECK(stay.journal.total() == 20'000);
  }
  SECTION("the sender may not know a clerk's") {
    CHECK(stay.leave({.total = 45'000, .tag = "current"}) == "booked");
    stay.correct(40'000);
    stay.send({.paid = 20'000});
    CHECK(stay.journal.total() == 45'000);
    CHECK(stay.split().receipt_missing);
  }
}

TEST_CASE("journal: a refund states the total from which it follows", "[journal]") {
  JournalStay stay(50'000, false);
  if (GENERATE(true, false)) stay.send({.paid = 50'000});
  stay.correct(10'000);
  stay.send({.refund = 5'000});
  CHECK(stay.journal.total() == 15'000);
  CHECK(stay.split().due_now_fen == -5'000);
}

TEST_CASE("journal: each 2304 is one entry, and a 2305 asks for the total", "[journal]") {
  JournalStay stay(20'000, false);
  stay.add_settlement("A", 20'000);
  stay.send({});
  stay.correct(50'000);
  stay.add_settlement("B", 30'000);
  stay.send({});
  stay.send({}, crypto::random_id<Hash>(), false);
  REQUIRE(stay.journal.entries.size() == 2);
  CHECK(stay.journal.entries[1].reference == "B");
  CHECK(stay.journal.total() == 50'000);

  stay.correct(45'000);
  stay.discharge.payload.invoices.pop_back();
  stay.discharge.calls.emplace_back("2305 B");
  stay.add_settlement("C", 25'000);
  stay.send({});
  CHECK(stay.journal.total() == 50'000);
  CHECK(stay.journal.visit.question == ReceiptQuestion::cancelled_settlement);
  stay.send({.paid = 45'000}, crypto::random_id<Hash>(), false);
  stay.send({}, crypto::random_id<Hash>(), false);
  CHECK(stay.journal.visit.question == ReceiptQuestion::none);
  CHECK(stay.journal.total() == 45'000);
}

TEST_CASE("journal: an entry that a backup brings back does not count twice", "[journal]") {
  JournalStay lost(50'000, false);
  lost.send({.paid = 50'000});
  JournalStay stay(50'000, false);
  CHECK(stay.leave({.at = TimeMs{9}, .total = 50'000}) == "booked");
  stay.journal.entries.insert(stay.journal.entries.begin(), lost.journal.entries.front());
  CHECK(stay.split().receipt_missing);
  CHECK(stay.leave({.total = 50'000}) == "booked");
  CHECK(credit_balance(stay.journal.entries, JournalAccount::patient) == 50'000);
  CHECK(!stay.split().receipt_missing);
}

}  // namespace baolian::node
