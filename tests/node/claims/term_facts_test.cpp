// The facts of a product's terms, and what a verifier and a countersigner say to wrong ones.
#include "node/claims/common/term_facts.h"

#include "contracts/calendar.h"
#include "contracts/policies/state.h"
#include "node/claims/insurer/desk/missing_contents.h"
#include "node/hospital_node.h"
#include "node/insurance/products/pre_existing_query.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

/// A product with a list of diagnoses and a daily benefit, a policy of it, and a bill of today.
struct CaseWithTerms {
  CaseWithTerms() {
    contracts::Product& product = file.product;
    product.name = {"产品", "product"};
    product.currency = "CNY";
    product.premium_sources = {contracts::PremiumSource::cash};
    product.total_limit = 100'000;
    product.groups = {{1, 0, contracts::DeductibleScope::claim, {{0, 1'000'000}}}};
    contracts::Liability& daily = product.liabilities.emplace_back();
    daily.id = 1;
    daily.name = product.name;
    daily.limit = 45'000;
    daily.terms.diagnosis_list = list;
    daily.terms.benefit = {contracts::BenefitUnit::day, 5'000, 0};
    product.policies.renewal_gap_days = 30;
    file.payload.person.value = "999999200503120018";
    file.payload.discharged_day = today();
    file.claim.policy = ledger::test::numbered<PolicyId>(1);
    file.claim.reporter = node.self();
    policy = add_policy(1, today() - 10, today() + 300);
    publish(1, "K35");
  }

  std::uint32_t today() const {
    return contracts::civil_day(node.clock(), node.services().genesis.utc_offset_minutes);
  }

  contracts::PolicyState add_policy(std::uint64_t number, std::uint32_t from, std::uint32_t to,
                                    contracts::PolicyPhase phase = contracts::PolicyPhase::active) {
    contracts::PolicyState out;
    out.subject = node.insured("999999200503120018");
    out.from_day = from;
    out.to_day = to;
    out.phase = phase;
    out.consent.purposes = {contracts::Purpose::hpaymt};
    out.consent.classes = {contracts::RecordClass::bill};
    const auto id = ledger::test::numbered<PolicyId>(number);
    node.write(contracts::keys::policy(id), out);
    node.write(contracts::keys::subject_policy(out.subject, to, id), contracts::Marker{});
    return out;
  }

  /// Without a code, the content never arrives.
  void publish(std::uint32_t version, const std::string& code) {
    const contracts::CodeList codes{{}, kKind, {"目录", "list"}, {{"", code, code}}};
    const Hash hash =
        code.empty() ? ledger::test::numbered<Hash>(version) : contents->put(encode(codes)).value();
    node.write(contracts::keys::catalog(list, version),
               contracts::CatalogState{{}, node.insurer(), hash, node.clock(), kKind});
  }

  Result<contracts::TermFacts> terms() const {
    return terms_of_case(node.services(), *contents, file);
  }

  bool holds(const contracts::TermFacts& stated) const {
    DecisionFile decided;
    decided.settlement.emplace().facts.terms = stated;
    decided.settlement->policy = {policy.from_day, policy.to_day, 0};
    return do_terms_hold(node.services(), *contents, file, content, decided).value();
  }

  static constexpr auto kKind = contracts::CatalogKind::diagnoses;
  test::HospitalNode node;
  const std::unique_ptr<PublicContents> contents =
      PublicContents::open(node.path("contents")).value();
  const CatalogId list = ledger::test::numbered<CatalogId>(1);
  CaseFile file;
  contracts::ClaimsDecide content;
  contracts::PolicyState policy;
};

constexpr std::uint64_t kTermsDayMs = 24 * 3'600'000ULL;

}  // namespace

TEST_CASE("terms: no older version of a list replaces a missing one", "[terms]") {
  CaseWithTerms one;
  one.publish(2, "");
  ++one.file.payload.discharged_day;
  one.file.claim.opened_at = one.node.clock();
  one.node.move_clock(kContentWaitMs - kTermsDayMs);
  one.file.settlement.terms = one.terms().value();
  CHECK(one.file.settlement.terms.lists.empty());
  CHECK_FALSE(await_contents(one.file, one.node.clock()).has_value());
  CHECK(await_contents(one.file, one.node.clock() + kTermsDayMs).has_value());
  CHECK(doubt_of_contents(one.file).has_value());
  CHECK(one.holds(one.file.settlement.terms));
  one.publish(2, "K36");
  CHECK_FALSE(one.holds(one.file.settlement.terms));
  one.file.settlement.terms = one.terms().value();
  CHECK_FALSE(doubt_of_contents(one.file).has_value());
}

TEST_CASE("terms: only policies that began make the cover unbroken", "[terms]") {
  CaseWithTerms one;
  const std::uint32_t first = one.policy.from_day;
  one.add_policy(2, first - 200, first - 31);
  one.add_policy(3, first - 400, first - 201, contracts::PolicyPhase::lapsed);
  one.add_policy(4, first - 500, first - 232);
  CHECK(one.terms()->unbroken_from_day == first - 200);
  one.add_policy(5, first - 231, first - 231);
  CHECK(one.terms()->unbroken_from_day == first - 500);
  CHECK(one.terms()->earlier_policies.size() == 3);
}

TEST_CASE("terms: a verifier finds each fact that an insurer has changed", "[terms]") {
  CaseWithTerms one;
  one.add_policy(2, one.policy.from_day - 200, one.policy.from_day - 1);
  const contracts::TermFacts old = one.terms().value();
  one.publish(2, "K36");
  CHECK(one.holds(old));
  CHECK(one.terms()->lists.at(0).catalog_version == 1);  // its publisher may have seen the bill
  one.node.move_clock(kTermsDayMs);
  one.file.payload.discharged_day = one.today();
  CHECK_FALSE(one.holds(old));

  const contracts::TermFacts right = one.terms().value();
  CHECK(one.holds(right));
  using Facts = contracts::TermFacts;
  const std::vector<std::function<void(Facts&)>> changes = {
      [](Facts& facts) { facts.premium_class = 1; },
      [](Facts& facts) { facts.unbroken_from_day = 0; },
      [](Facts& facts) { facts.earlier_policies.clear(); },
      [](Facts& facts) { facts.lists.clear(); },
      [](Facts& facts) { facts.lists[0].catalog_version = 3; },
      [](Facts& facts) { facts.reporter_name = "another"; },
      [](Facts& facts) { facts.is_pre_existing = true; }};
  for (const auto& change : changes) {
    Facts wrong = right;
    change(wrong);
    CHECK_FALSE(one.holds(wrong));
  }
}

TEST_CASE("terms: a decision states no days of cover only after the policy has lapsed", "[terms]") {
  CaseWithTerms one;
  const contracts::TermFacts terms = one.terms().value();
  contracts::PolicyState lapsed = one.policy;
  one.policy.to_day = one.policy.from_day - 1;
  CHECK_FALSE(one.holds(terms));
  lapsed.phase = contracts::PolicyPhase::lapsed;
  lapsed.life.ended_at = one.node.clock() + kTermsDayMs;
  one.node.write(contracts::keys::policy(one.file.claim.policy), lapsed);
  CHECK_FALSE(one.holds(terms));
  one.node.move_clock(kTermsDayMs);
  CHECK(one.holds(terms));
}

TEST_CASE("terms: a decision after the end of a policy states the new last day", "[terms]") {
  CaseWithTerms one;
  const contracts::TermFacts terms = one.terms().value();
  contracts::PolicyState ended = one.policy;
  --ended.to_day;
  ended.life.ended_at = one.node.clock() + kTermsDayMs;
  one.node.write(contracts::keys::policy(one.file.claim.policy), ended);
  CHECK(one.holds(terms));
  one.node.move_clock(2 * kTermsDayMs);
  CHECK_FALSE(one.holds(terms));
  one.policy.to_day = ended.to_day;
  CHECK(one.holds(terms));
}

TEST_CASE("terms: an end that overtakes a grant counts only if it cuts the stay", "[terms]") {
  const bool cuts_stay = GENERATE(false, true);
  CaseWithTerms one;
  one.content.engine = 5;
  const contracts::TermFacts terms = one.terms().value();
  contracts::PolicyState ended = one.policy;
  ended.to_day = one.file.payload.discharged_day - (cuts_stay ? 1U : 0U);
  ended.life.ended_at = TimeMs{1};
  one.node.write(contracts::keys::policy(one.file.claim.policy), ended);
  CHECK(one.holds(terms) == !cuts_stay);
}

TEST_CASE("terms: the rows of version 4 give the last day between two ends", "[terms]") {
  const bool has_rows = GENERATE(false, true);
  CaseWithTerms one;
  const contracts::TermFacts terms = one.terms().value();
  const PolicyId& id = one.file.claim.policy;
  contracts::PolicyState ended = one.policy;
  for (const TimeMs at : {TimeMs{1}, one.node.clock() + kTermsDayMs}) {
    const contracts::PolicyEndState row{{}, at, ended.to_day, ended.phase, ended.life.ended_at};
    if (has_rows) one.node.write(contracts::keys::policy_end(id, at), row);
    ended.to_day -= 10;
    ended.life.ended_at = at;
  }
  one.node.write(contracts::keys::policy(id), ended);
  CHECK(one.holds(terms) == !has_rows);  // ignores the first end
  one.policy.to_day -= 10;
  CHECK(one.holds(terms));
}

TEST_CASE("terms: an earlier policy counts as it was at the decision", "[terms]") {
  CaseWithTerms one;
  const contracts::TermFacts alone = one.terms().value();
  auto earlier = one.add_policy(2, one.policy.from_day - 200, one.policy.from_day - 1);
  const contracts::TermFacts unbroken = one.terms().value();
  const auto id = ledger::test::numbered<PolicyId>(2);
  const contracts::PolicyEndState row{
      {}, one.node.clock() + kTermsDayMs, earlier.to_day, earlier.phase, {}};
  earlier.phase = contracts::PolicyPhase::lapsed;
  earlier.life.ended_at = row.ended_at;
  one.node.write(contracts::keys::policy(id), earlier);
  CHECK(one.holds(alone));  // version 3 has no row
  one.node.write(contracts::keys::policy_end(id, row.ended_at), row);
  CHECK_FALSE(one.holds(alone));
  CHECK(one.holds(unbroken));
}

TEST_CASE("terms: a regulator signs no benefit above the limit", "[terms]") {
  CaseWithTerms one;
  contracts::ProductState row;
  row.content = one.contents->put(contracts::encode_product(one.file.product)).value();
  row.premium_sources = one.file.product.premium_sources;
  one.node.write(contracts::keys::product({}, 0), row);
  one.file.claim.reporter = {};
  const auto check = [&](std::uint64_t benefit) {
    const auto result =
        check_benefit(one.node.services(), *one.contents, one.file.claim, {}, benefit);
    return result ? std::string() : result.error().context;
  };
  CHECK(check(45'000) == "");
  CHECK_THAT(check(45'001), Catch::Contains("benefit is more"));
}

TEST_CASE("terms: only a bureau's answer counts, and only yes or no", "[terms]") {
  test::HospitalNode node;
  const crypto::Signer& agent = node.services().agent_key();
  const HistoryAnswer answer{
      {}, true, agent.public_key(), agent.sign(history_message(node.chain().chain_id(), {}, true))};
  CHECK_FALSE(is_signed_by_bureau(node.services(), {}, answer));
  CHECK(read_history(R"({"found": true, "treated": false})").value() == std::optional(false));
  CHECK_FALSE(read_history(R"({"found": false})").value().has_value());
  for (const char* wrong :
       {"", "[]", R"({"found": true})", R"({"found": true, "treated": "K80"})"}) {
    CHECK_FALSE(read_history(wrong).has_value());
  }
}

}  // namespace baolian::node
