#include "claims/owed_letter.h"

#include "contracts/adjudication/explain_words.h"
#include "support/catch.h"

namespace baolian::contracts {

TEST_CASE("a letter about money has the cause and computation of the one it replaces", "[money]") {
  const auto decided = [](CauseKind cause, std::int64_t granted_before, std::int64_t overpaid) {
    Decision out;
    out.engine = 5;
    out.outcome = Outcome::payable;
    out.lines.emplace_back().paid = 440'000;
    out.invoice_payouts = {440'000};
    out.payable = 440'000 + static_cast<std::uint64_t>(overpaid);
    out.replacement = Replacement{1'760'000, {}, 0, false};
    out.trace.push_back({16,
                         1,
                         TraceResult::applied,
                         {{"cause", static_cast<std::int64_t>(cause)},
                          {"year_balance", overpaid},
                          {"overpayment", overpaid},
                          {"granted_before", granted_before}}});
    return out;
  };
  Product product;
  product.currency = "CNY";
  const Decision owed = decided(CauseKind::year, 1'760'000, 1'320'000);
  const Decision now = decided(CauseKind::money, 440'000, 264'000);
  const std::string before = money_lines(product, owed, Language::en) + "computation\n";
  const std::string text = claims::with_money_of(product, owed, before, now, Language::en).value();
  INFO(text);
  for (const char* part : {"with all bills of its year", "for this bill instead of 17,600.00",
                           "2,640.00 CNY was overpaid", "replaces this figure", "computation"}) {
    CHECK(text.find(part) != std::string::npos);
  }
  CHECK(text.find("13,200") == std::string::npos);
  CHECK(!claims::with_money_of(product, owed, "", now, Language::en));
}

}  // namespace baolian::contracts
