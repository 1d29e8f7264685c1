#include "claims/available_money.h"

#include "support/catch.h"

namespace baolian::claims::grants {
namespace {

using contracts::CauseKind;

ClaimId payer(std::uint8_t place) {
  ClaimId out;
  out.bytes[0] = place;
  return out;
}

/// A stay with two payers whose patient has paid the bill and left.
struct PaidStay {
  explicit PaidStay(std::uint64_t open) {
    money.payers = {payer(1), payer(2)};
    report(open);
    record(static_cast<std::int64_t>(open));
  }
  void report(std::uint64_t open) {
    money.versions.push_back({static_cast<std::uint32_t>(money.versions.size() + 1), open, open});
  }
  void record(std::int64_t paid) {
    account.receipt = account.mark_for(paid);
    account.paid = paid;
  }
  PayoutTerms terms(std::uint8_t place) const { return account.terms_of(payer(place)); }
  /// Whether the hospital signs. The decision then stands.
  bool decide(std::uint8_t place, std::uint64_t granted, std::uint64_t paid,
              CauseKind cause = CauseKind::bill) {
    StayPayout one{payer(place), money.versions.back().number};
    const StayPayout* const before = money.standing(one.claim);
    one.payout = paid;
    one.kept = paid - std::min(paid, granted);
    one.difference = static_cast<std::int64_t>(paid - (before != nullptr ? before->payout : 0));
    one.granted = granted;
    one.cause = cause;
    if (one.difference < 0 || terms(place).rise_goes_to_hospital)
      one.payee = PayeeKind::institution;
    if (!account.check(one)) return false;
    money.payouts.push_back(one);
    std::erase(money.reopened, one.claim);
    if (place == 1 && cause != CauseKind::money) money.reopened = {payer(2)};
    return true;
  }

  StayMoney money;
  PatientAccount account{money};
};

}  // namespace

TEST_CASE("grants: a late first payer's share reaches the second one", "[money]") {
  PaidStay stay(50'000);
  CHECK(!stay.terms(2).rise_goes_to_hospital);
  REQUIRE(stay.decide(2, 45'000, 45'000));
  REQUIRE(stay.decide(1, 26'800, 26'800));
  CHECK(stay.account.due_now() == 0);
  CHECK(stay.terms(2).available == 26'800);
  CHECK(!stay.decide(2, 20'880, 20'879));
  REQUIRE(stay.decide(2, 20'880, 20'880));
  CHECK(stay.account.due_now() == -2'680);
  CHECK(stay.account.has_uncollected_payout());
  stay.record(47'320);
  CHECK(stay.terms(2).available == 0);
  CHECK(!stay.account.needs_next_version());
}

TEST_CASE("grants: the second payer pays what the first one takes back", "[money]") {
  PaidStay stay(20'000);
  REQUIRE(stay.decide(1, 16'000, 16'000));
  REQUIRE(stay.decide(2, 4'000, 4'000));
  CHECK(!stay.decide(1, 2'800, 16'000));
  CHECK(!stay.decide(1, 2'800, 15'999, CauseKind::year));
  REQUIRE(stay.decide(1, 2'800, 16'000, CauseKind::year));
  REQUIRE(stay.decide(2, 17'200, 17'200));
  CHECK(stay.account.due_now() == 0);
  CHECK(stay.decide(1, 2'800, 2'800, CauseKind::money));
}

TEST_CASE("grants: an insurer cancels no more than was repaid", "[money]") {
  PaidStay stay(20'000);
  REQUIRE(stay.decide(1, 16'000, 16'000));
  REQUIRE(stay.decide(1, 2'800, 16'000, CauseKind::year));
  const auto book = [&](std::int64_t difference, PayeeKind payee = PayeeKind::person) {
    StayPayout one = *stay.money.standing(payer(1));
    one.payee = payee;
    one.payout += static_cast<std::uint64_t>(difference);
    one.kept = one.payout - one.grant();
    one.difference = difference;
    one.cause = CauseKind::money;
    one.cancels_repayment = difference > 0;
    if (!stay.account.check(one)) return false;
    stay.money.payouts.push_back(one);
    return true;
  };
  CHECK(!book(1));
  REQUIRE(book(-4'000));
  CHECK(!book(4'001));
  CHECK(!book(4'000, PayeeKind::institution));
  REQUIRE(book(4'000));
  CHECK(!book(1));
  CHECK(stay.account.due_now() == 0);
}

TEST_CASE("grants: a rise of the bill takes nothing from available money", "[money]") {
  PaidStay stay(60'000);
  REQUIRE(stay.decide(1, 26'800, 26'800));
  REQUIRE(stay.decide(2, 29'880, 29'880));
  stay.report(90'000);
  REQUIRE(stay.decide(1, 800, 26'800));
  REQUIRE(stay.decide(2, 80'280, 80'280));
  REQUIRE(stay.decide(1, 800, 800, CauseKind::money));
  CHECK(stay.account.due_now() == 5'600);
}

TEST_CASE("grants: insurers restore what a lowered receipt lacks, once", "[money]") {
  PaidStay stay(900'000);
  REQUIRE(stay.decide(1, 706'800, 706'800));
  stay.report(9'000);
  REQUIRE(stay.decide(1, 600, 600));
  stay.record(9'000);
  stay.record(9'000);
  CHECK(stay.account.due_now() == 0);
  REQUIRE(stay.account.needs_next_version());
  stay.report(9'000);
  CHECK(!stay.account.needs_next_version());
  CHECK(!stay.decide(1, 600, 706'801));
  REQUIRE(stay.decide(1, 600, 706'800));
  stay.report(9'000);
  CHECK(stay.terms(1).available == 0);
  CHECK(stay.terms(1).restored == 0);
}

TEST_CASE("grants: another insurer's credit leaves a lack with the one that owes it", "[money]") {
  PaidStay stay(10'000);
  REQUIRE(stay.decide(1, 9'000, 9'000));
  stay.report(0);
  REQUIRE(stay.decide(1, 0, 0));
  stay.record(0);
  stay.report(100'000);
  REQUIRE(stay.decide(2, 70'000, 70'000));
  CHECK(stay.account.due_now() == 30'000);
  stay.record(30'000);
  CHECK(stay.account.due_now() == 0);
  stay.record(25'000);
  CHECK(stay.account.due_now() == 5'000);
  CHECK(stay.terms(1).restored == 9'000);
}

TEST_CASE("grants: a credit that makes up for a lack is not available", "[money]") {
  PaidStay stay(100'000);
  REQUIRE(stay.decide(2, 100'000, 100'000));
  stay.report(50'000);
  REQUIRE(stay.decide(2, 50'000, 50'000));
  stay.record(50'000);
  stay.report(50'000);
  REQUIRE(stay.decide(1, 26'800, 26'800));
  CHECK(stay.terms(1).available == 0);
  CHECK(stay.terms(2).restored == 23'200);
  REQUIRE(stay.decide(2, 23'200, 73'200));
  CHECK(!stay.decide(2, 23'200, 73'199, CauseKind::money));
  CHECK(stay.money.due_to_hospital() == stay.account.paid);
}

TEST_CASE("grants: a fall of the bill is available only beyond the lack", "[money]") {
  PaidStay stay(10'000);
  REQUIRE(stay.decide(1, 9'000, 9'000));
  stay.report(0);
  REQUIRE(stay.decide(1, 0, 0));
  stay.record(0);
  stay.report(100'000);
  REQUIRE(stay.decide(2, 70'000, 70'000));
  stay.record(30'000);
  stay.report(50'000);
  REQUIRE(stay.decide(1, 0, 0));
  CHECK(stay.terms(2).available == 41'000);
  REQUIRE(stay.decide(2, 20'000, 29'000));
  CHECK(stay.money.due_to_hospital() == stay.account.paid);
}

TEST_CASE("grants: a restored backup neither frees restored money nor forgets a lack", "[money]") {
  PaidStay stay(40'000);
  REQUIRE(stay.decide(1, 18'800, 18'800));
  stay.report(20'000);
  REQUIRE(stay.decide(1, 2'800, 2'800));
  stay.record(20'000);
  stay.account.is_unconfirmed = true;
  CHECK(!stay.account.needs_next_version());
  stay.record(20'000);
  stay.account.is_unconfirmed = false;
  stay.report(20'000);
  REQUIRE(stay.decide(1, 2'800, 18'800));
  stay.account.is_unconfirmed = true;
  CHECK(stay.terms(1).available == 0);
  stay.account.receipt->lack = 0;
  CHECK(stay.terms(1).available == 0);
}

TEST_CASE("grants: the share can rise while a claim with a payout is open", "[money]") {
  PaidStay stay(40'000);
  stay.money.is_at_counter = true;
  REQUIRE(stay.decide(2, 30'000, 30'000));
  CHECK(!highest_share(stay.money));
  REQUIRE(stay.decide(1, 18'800, 18'800));
  CHECK(highest_share(stay.money) == 21'200U);
  stay.money.is_at_counter = false;
  stay.record(21'200);
  CHECK(stay.account.due_now() == 0);
  REQUIRE(stay.decide(2, 16'960, 16'960));
  CHECK(!highest_share(stay.money));
  CHECK(stay.account.due_now() == 4'240 - 21'200);
}

TEST_CASE("grants: a fall of the bill frees no money without a receipt", "[money]") {
  PaidStay stay(50'000);
  stay.account.is_unconfirmed = true;
  stay.report(50'000);
  CHECK(!stay.terms(1).rise_goes_to_hospital);
  REQUIRE(stay.decide(1, 26'800, 26'800));
  stay.report(0);
  CHECK(stay.terms(1).available == 0);
}

TEST_CASE("grants: a wrong person's lowered repayment is restored while another payer is silent",
          "[money]") {
  PaidStay stay(50'000);
  REQUIRE(stay.decide(1, 20'000, 20'000));
  REQUIRE(stay.decide(2, 10'000, 10'000));
  const auto reverse = [&] {
    stay.report(0);
    stay.money.versions.back().is_of_other_person = true;
  };
  const auto repay = [&](std::int64_t part) {
    stay.record(50'000 + part);
    stay.account.receipt->wrong_person_paid = part;
  };
  reverse();
  REQUIRE(stay.decide(1, 0, 20'000));
  CHECK(is_debt_final(stay.account, payer(1)));
  repay(4'000);
  CHECK(!is_debt_final(stay.account, payer(1)));
  REQUIRE(stay.decide(1, 0, 16'000, CauseKind::money));
  CHECK(is_debt_final(stay.account, payer(1)));
  CHECK(!stay.account.needs_next_version());
  repay(1'000);
  CHECK(!is_debt_final(stay.account, payer(1)));
  REQUIRE(stay.account.needs_next_version());
  reverse();
  CHECK(!stay.decide(1, 0, 16'000));
  CHECK(!stay.decide(1, 0, 20'000));
  REQUIRE(stay.decide(1, 0, 19'000));
  CHECK(is_debt_final(stay.account, payer(1)));
  CHECK(!stay.account.needs_next_version());
}

}  // namespace baolian::claims::grants
