#include "claims/decision_sums.h"

#include "crypto/pedersen.h"
#include "support/catch.h"

namespace baolian::claims {

TEST_CASE("sums: a balance opens although its blinding factors cancel out", "[sums]") {
  const contracts::BalanceOpening bill{1'000, crypto::new_blinding()};
  const contracts::BalanceOpening payout{300, bill.blinding};
  const GroupElement rest = crypto::subtract(sum_of(bill).value(), sum_of(payout).value()).value();
  CHECK(opens(rest, minus(bill, payout)));
  CHECK_FALSE(opens(rest, {701, {}}));
  CHECK_FALSE(opens(rest, {}));
  CHECK(opens(GroupElement{}, {}));
}

}  // namespace baolian::claims
