#include "node/claims/years/recompute.h"

#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/payout.h"
#include "node/claims/years/stated_inputs.h"
#include "node/hospital_node.h"
#include "support/catch.h"

namespace baolian::node {

TEST_CASE("a decision about another bill is not computed", "[recompute]") {
  CaseFile file;
  file.payload.invoices.resize(1);
  KeptDecision kept;
  kept.file.standings.resize(2);  // the insurer sealed them
  const auto again = decide_again(file, kept, contracts::Decision{});
  REQUIRE_FALSE(again.has_value());
  CHECK(again.error().code == Errc::bad_argument);
}

TEST_CASE("a forged earlier decision does not end the node that computes again", "[recompute]") {
  CaseFile file;
  file.product.name = {"产品", "product"};
  file.product.currency = "CNY";
  file.product.groups.emplace_back().id = 1;
  file.product.groups[0].tiers = {{0, 500'000}};
  const auto add_liability = [&](std::uint16_t id, std::uint16_t group) {
    contracts::Liability& one = file.product.liabilities.emplace_back();
    one.id = id;
    one.group = group;
    one.limit = 1000;
    one.decider = group == 0 ? contracts::Decider::person : contracts::Decider::engine;
  };
  add_liability(1, 1);
  add_liability(2, 0);
  contracts::Decision& standing = file.settlement.standing.emplace();
  standing.outcome = contracts::Outcome::payable;
  standing.payable = 50;
  standing.lines = {{1, 0, 100, 0, 100, 50, 50}};
  const auto again = [&] { return decide_again(file, KeptDecision(), contracts::Decision{}); };
  REQUIRE(again().value().lines.size() == 1);

  SECTION("an expense that the engine cannot compute") {
    standing.lines[0].expense_after = contracts::kExpenseMax + 1;
    CHECK(again().error().code == Errc::bad_argument);
  }
  SECTION("liabilities that the product lacks") {
    for (std::uint16_t id = 3; id < 80; ++id) standing.lines.push_back({id, 0, 1, 0, 1, 1, 1});
    CHECK(again().error().code == Errc::bad_argument);
  }
  SECTION("a share of a liability without terms") {
    standing.lines[0].liability = 2;
    const std::string text =
        contracts::explain(file.product, file.payload, again().value(), contracts::Language::en);
    CHECK(text.find("pays a share") == std::string::npos);
  }
  SECTION("a result that cannot be encoded") {
    standing.trace.push_back({4, 1, contracts::TraceResult::applied, {{"", 0}}});
    CHECK(again().error().code == Errc::bad_argument);
  }
}

TEST_CASE("a ruling counts only if adjusters signed it, then or before", "[recompute]") {
  test::HospitalNode node;
  std::vector<PostedDecision> posted(2);
  std::vector<KeptDecision> kept(2);
  posted[0].content.number = 1;
  posted[1].content.number = 2;
  kept[0].file.ruling = contracts::Ruling{contracts::ReviewDecision::accept, "checked"};
  kept[0].file.ruling->entries.refused_items = {{3, "not needed"}};
  kept[1] = kept[0];
  AuditSources sources;
  sources.decision = [&](const auto&, const contracts::ClaimsDecide& one) -> Result<KeptDecision> {
    return kept.at(one.number - 1U);
  };
  const auto holds = [&](std::size_t i) {
    return is_ruling_signed(node.services(), sources, contracts::ClaimState(), posted, posted[i])
        .value();
  };
  CHECK_FALSE(holds(1));
  posted[1].adjusters.emplace_back();
  CHECK(holds(1));
  CHECK_FALSE(holds(0));
  posted[0].adjusters.swap(posted[1].adjusters);
  CHECK(holds(1));

  SECTION("another verdict") {
    kept[1].file.ruling->verdict = contracts::ReviewDecision::decline;
    CHECK_FALSE(holds(1));
  }
  SECTION("an item moves only in a corrected bill") {
    kept[1].file.ruling->entries.refused_items[0].item = 4;
    CHECK_FALSE(holds(1));
    ++posted[1].content.payload_version;
    CHECK(holds(1));
  }
  SECTION("a history that the signed decision lacks") {
    kept[1].file.settlement.emplace().facts.terms.is_pre_existing = true;
    CHECK_FALSE(holds(1));
    kept[0] = kept[1];
    CHECK(holds(1));
  }
}

}  // namespace baolian::node
