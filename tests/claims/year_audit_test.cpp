#include "claims/year_audit.h"

#include <functional>

#include "contracts/adjudication/bills.h"
#include "support/catch.h"

namespace baolian::claims {
namespace {

using contracts::CauseKind;
using contracts::PolicyYear;
using contracts::test::Case;
using contracts::test::kYuan;

template <typename Id>
Id numbered(std::uint8_t number) {
  Id out;
  out.bytes[0] = number;
  return out;
}

/// An insurer that runs the real engine, on inputs that it may have changed. Two stays of 20,000
/// have got 2,800 and 16,000, and the first one is reversed.
struct AuditedInsurer {
  using Lie = std::function<void(Case&, PolicyYear&)>;

  AuditedInsurer() {
    history.periods.emplace_back().policy.to_day = contracts::test::kYearTo;
    REQUIRE(decide(1, 20'000).holds());
    REQUIRE(decide(2, 20'000).holds());
    REQUIRE(decide(1, 0).holds());
  }

  YearVerdict decide(std::uint8_t stay, std::uint64_t yuan, contracts::DecisionCause cause = {},
                     const Lie& lie = {}) {
    Case one(*product, contracts::test::bill_of(yuan * kYuan));
    if (yuan == 0) {
      one.payload.invoices.clear();
      one.payload.items.clear();
    }
    one.engine = 5;
    const auto claim = numbered<ClaimId>(stay);
    const auto order = contracts::order_of(one.payload, numbered<EncounterId>(stay));
    contracts::SettlementFacts& facts = one.settlement;
    facts.grant = contracts::GrantFacts{claim, cause, order, one.payload.admitted_day};
    AuditedDecision& own = standing[claim];
    if (own.number > 0) facts.standing = own.bill.decision;
    facts.is_corrected = facts.standing && cause.kind == CauseKind::bill;
    facts.available = yuan == 0 ? 20'000 * kYuan : 0;
    const auto year = std::make_shared<PolicyYear>();
    for (const auto& [id, other] : standing) {
      if (other.number > 0) year->bills.push_back(other.bill);
    }
    facts.year = year;
    if (lie) lie(one, *year);
    one.accumulators = contracts::sums_before_bill(*year, claim, facts.grant->order).value();
    own.bill = {claim, order, product, one.decide(), one.input().invoices};
    own.stated = facts;
    own.pays_hospital = yuan == 0 || (facts.restored > 0 && !facts.cancels_repayment());
    ++own.number;
    if (cause.kind == CauseKind::bill) ++own.bill_version;
    own.position = {history.decisions.size(), 0};
    history.decisions.push_back(own);
    return audit_decision(history, own).value();
  }

  const contracts::Decision& last() const { return history.decisions.back().bill.decision; }
  std::vector<OutdatedGrant> outdated() const { return outdated_grants(history, {}).value(); }

  std::shared_ptr<const contracts::Product> product =
      std::make_shared<contracts::Product>(contracts::test::city_product_r1());
  contracts::DecisionCause reversal{CauseKind::year, numbered<Hash>(1), 2};
  CoverHistory history;
  std::map<ClaimId, AuditedDecision> standing;
};

TEST_CASE("each honest decision holds against the year of its own block", "[year_audit]") {
  AuditedInsurer insurer;
  insurer.decide(2, 20'000, insurer.reversal);
  CHECK(insurer.last().kept() == 13'200 * kYuan);
  insurer.decide(3, 20'000);
  CHECK(insurer.last().set_off() == 13'200 * kYuan);
  insurer.decide(2, 20'000, {CauseKind::money});
  CHECK(insurer.last().kept() == 0);
  for (const AuditedDecision& one : insurer.history.decisions) {
    CHECK(audit_decision(insurer.history, one).value().holds());
  }
  CHECK(insurer.outdated().empty());
}

TEST_CASE("a grant that falls needs a cause that concerns the person", "[year_audit]") {
  const std::vector<contracts::DecisionCause> causes = {{CauseKind::payer},
                                                        {CauseKind::year, numbered<Hash>(9), 1},
                                                        {CauseKind::year, numbered<Hash>(2), 1},
                                                        {CauseKind::cover, numbered<Hash>(9)}};
  for (const contracts::DecisionCause& cause : causes) {
    const YearVerdict verdict = AuditedInsurer().decide(2, 20'000, cause);
    CHECK(verdict.grant);
    CHECK_FALSE(verdict.cause);
  }
}

TEST_CASE("an insurer that gives the engine a false year is found", "[year_audit]") {
  AuditedInsurer insurer;
  SECTION("a real cause and a false amount") {
    const auto verdict = insurer.decide(
        2, 20'000, insurer.reversal,
        [](Case& one, PolicyYear& year) { year.opening.total_paid = one.product.total_limit; });
    CHECK(verdict.cause);
    CHECK_FALSE(verdict.grant);
  }
  SECTION("a bill that it leaves out") {
    const auto lie = [](Case&, PolicyYear& year) { year.bills.clear(); };
    CHECK_FALSE(insurer.decide(3, 20'000, {}, lie).grant);
  }
  SECTION("a false order") {
    const auto lie = [](Case& one, PolicyYear&) { --one.settlement.grant->order.discharged_day; };
    CHECK_FALSE(insurer.decide(3, 20'000, {}, lie).grant);
  }
  SECTION("a false set-off") {
    const auto lie = [](Case&, PolicyYear& year) { ++year.bills[1].decision.payable; };
    const auto verdict = insurer.decide(3, 20'000, {}, lie);
    CHECK(verdict.grant);
    CHECK_FALSE(verdict.set_off);
  }
  SECTION("an overpayment that was set off already") {
    insurer.decide(3, 20'000);
    const auto lie = [](Case&, PolicyYear& year) { year.bills.pop_back(); };
    const auto verdict = insurer.decide(2, 20'000, insurer.reversal, lie);
    CHECK(verdict.set_off);
    CHECK_FALSE(verdict.overpayment);
  }
  SECTION("a false standing decision under the cause money") {
    const auto lie = [](Case& one, PolicyYear&) { --one.settlement.standing->lines[0].paid; };
    const auto verdict = insurer.decide(2, 20'000, {CauseKind::money}, lie);
    CHECK_FALSE(verdict.replaced);
    CHECK_FALSE(verdict.grant);
  }
}

TEST_CASE("a decision about money cannot change what its bill counts", "[year_audit]") {
  AuditedInsurer insurer;
  insurer.decide(2, 20'000, insurer.reversal);
  insurer.decide(2, 20'000, {CauseKind::money});
  insurer.history.decisions.back().bill.invoices[0].balance = 0;
  insurer.decide(3, 20'000, {},
                 [](Case&, PolicyYear& year) { year.bills[1].invoices[0].balance = 0; });
  inherit_bill_facts(insurer.history.decisions);
  CHECK_FALSE(audit_decision(insurer.history, insurer.history.decisions.back()).value().holds());
}

TEST_CASE("a repayment is not charged to the hospital, and frees a set-off", "[year_audit]") {
  AuditedInsurer insurer;
  insurer.decide(2, 20'000, insurer.reversal);
  insurer.decide(3, 20'000);
  const auto repay = [](Case& one, PolicyYear&) { one.settlement.returned = 200 * kYuan; };
  CHECK(insurer.decide(2, 20'000, {CauseKind::money}, repay).holds());
  const auto outdated = insurer.outdated();
  REQUIRE(outdated.size() == 1);
  CHECK(outdated[0].is_set_off);
  CHECK(outdated[0].replayed == 13'000 * kYuan);
  AuditedDecision& last = insurer.history.decisions.back();
  last.pays_hospital = true;
  CHECK_FALSE(audit_decision(insurer.history, last).value().set_off);
}

TEST_CASE("a payout that has lost its cover can be set off", "[year_audit]") {
  AuditedInsurer insurer;
  insurer.history.decisions[1].stated.grant->admitted_day = contracts::test::kYearTo + 1;
  insurer.decide(3, 20'000, {}, [](Case&, PolicyYear& year) {
    year.bills[1].decision = {};
    year.bills[1].decision.payable = 16'000 * kYuan;
  });
  REQUIRE(insurer.last().set_off() == 2'800 * kYuan);
  const auto outdated = insurer.outdated();
  REQUIRE(outdated.size() == 1);
  CHECK(outdated[0].claim == numbered<ClaimId>(2));
  CHECK(outdated[0].replayed == 0);
}

TEST_CASE("available money lowers a payout only at the hospital", "[year_audit]") {
  AuditedInsurer insurer;
  const auto charge = [](Case& one, PolicyYear&) { one.settlement.available = 500 * kYuan; };
  CHECK_FALSE(insurer.decide(2, 20'000, insurer.reversal, charge).set_off);
  AuditedDecision& last = insurer.history.decisions.back();
  last.pays_hospital = true;
  CHECK(audit_decision(insurer.history, last).value().holds());
}

TEST_CASE("only a new version of the bill restores, and only net charges", "[year_audit]") {
  AuditedInsurer insurer;
  const auto restore = [](std::uint64_t fen) {
    return [fen](Case& one, PolicyYear&) { one.settlement.restored = fen; };
  };
  SECTION("the whole charge, once") {
    CHECK(insurer.decide(1, 0, {}, restore(2'800 * kYuan)).holds());
    CHECK_FALSE(insurer.decide(1, 0, {}, restore(1)).set_off);
  }
  SECTION("more") { CHECK_FALSE(insurer.decide(1, 0, {}, restore(2'801 * kYuan)).set_off); }
  SECTION("the same version") {
    CHECK_FALSE(insurer.decide(1, 0, {CauseKind::money}, restore(1)).set_off);
  }
  SECTION("in place of a set-off") {
    insurer.decide(3, 20'000);
    CHECK_FALSE(insurer.decide(3, 20'000, {}, restore(13'200 * kYuan)).set_off);
  }
}

TEST_CASE("a cancellation undoes at most the repayment that it names", "[year_audit]") {
  AuditedInsurer insurer;
  insurer.decide(2, 20'000, insurer.reversal);
  insurer.decide(2, 20'000, {CauseKind::money},
                 [](Case& one, PolicyYear&) { one.settlement.returned = 4'000 * kYuan; });
  const auto cancel = [&](std::uint16_t booking, std::uint64_t yuan) {
    return insurer.decide(
        2, 20'000, {CauseKind::money, {}, booking},
        [yuan](Case& one, PolicyYear&) { one.settlement.restored = yuan * kYuan; });
  };
  SECTION("in two parts") {
    CHECK(cancel(3, 3'600).holds());
    CHECK(cancel(3, 400).holds());
    CHECK(insurer.last().kept() == 13'200 * kYuan);
    CHECK_FALSE(cancel(3, 1).set_off);
  }
  SECTION("more") { CHECK_FALSE(cancel(3, 4'001).set_off); }
  SECTION("another decision") { CHECK_FALSE(cancel(2, 4'000).set_off); }
}

TEST_CASE("a voided decision that does not open is still a cause", "[year_audit]") {
  AuditedInsurer insurer;
  insurer.history.unopened[{numbered<ClaimId>(9), 1}] = {2, 1};
  CHECK(insurer.decide(2, 20'000, {CauseKind::year, numbered<Hash>(9), 1}).holds());
}

TEST_CASE("an omitted decision is named with both grants", "[year_audit]") {
  AuditedInsurer insurer;
  std::uint64_t right = 0;
  SECTION("for the cause year") { right = 2'800 * kYuan; }
  SECTION("for the cause cover") {
    insurer.history.periods[0].policy.to_day = contracts::test::kYearFrom;
  }
  const auto outdated = insurer.outdated();
  REQUIRE(outdated.size() == 1);
  CHECK(outdated[0].claim == numbered<ClaimId>(2));
  CHECK(outdated[0].standing == 16'000 * kYuan);
  CHECK(outdated[0].replayed == right);
}

}  // namespace
}  // namespace baolian::claims
