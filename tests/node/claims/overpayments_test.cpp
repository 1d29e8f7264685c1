#include "node/claims/insurer/cases/overpayments.h"

#include "crypto/random.h"
#include "support/catch.h"

namespace baolian::node {

TEST_CASE("an overpaid year has one case, which ends when all is set off", "[cases]") {
  contracts::PolicyYear year;
  contracts::YearReplay replayed;
  const auto add_bill = [&](std::uint64_t granted, std::uint64_t paid) {
    contracts::YearBill& bill = year.bills.emplace_back();
    bill.claim = crypto::random_id<ClaimId>();
    bill.decision.engine = 5;
    bill.decision.outcome = contracts::Outcome::payable;
    bill.decision.lines.emplace_back().paid = granted;
    bill.decision.payable = paid;
    replayed.steps[bill.claim] = bill.decision;
    replayed.granted += granted;
    replayed.paid += paid;
    return bill.claim;
  };
  CHECK_FALSE(overpayment_case(year, replayed, 0).has_value());
  add_bill(20'000, 20'100);
  const ClaimId most = add_bill(2'800, 16'000);
  const auto [claim, first] = overpayment_case(year, replayed, 2).value();
  CHECK(claim == most);
  CHECK(first.paid - first.due.value() == 13'300);

  // A closed case returns only with another cause.
  add_bill(0, 0);
  CHECK(overpayment_case(year, replayed, 2).value().second.cause == first.cause);
  CHECK(overpayment_case(year, replayed, 3).value().second.cause != first.cause);
  add_bill(300, 0);
  CHECK(overpayment_case(year, replayed, 2).value().second.cause != first.cause);

  add_bill(16'000, 3'000);
  CHECK_FALSE(overpayment_case(year, replayed, 2).has_value());
}

}  // namespace baolian::node
