/// Engine 4: classes, waiting period, pre-existing diseases, lists and fixed benefits.
#include "contracts/adjudication/terms.h"

#include <algorithm>
#include <random>

#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/payout.h"
#include "support/catch.h"

namespace baolian::contracts::test::terms {
namespace {

constexpr std::uint32_t kStayFrom = kYearFrom + 60;

CatalogId list_id(std::uint8_t number) {
  CatalogId out;
  out.bytes[0] = number;
  return out;
}

UsedList list_of(std::uint8_t number, CatalogKind kind, std::vector<CodeRange> entries) {
  const CodeList list{{}, kind, {"目录", "list"}, std::move(entries)};
  return {list_id(number), 1, list_content_hash(list), std::make_shared<const CodeList>(list)};
}

ClaimPayload stay(std::uint64_t amount, const std::string& diagnosis, std::uint32_t days = 3) {
  ClaimPayload out = bill_of(amount);
  out.diagnoses = {{"icd", diagnosis, "", DiagnosisRole::principal}};
  out.admitted_day = kStayFrom;
  out.discharged_day = kStayFrom + days;
  return out;
}

ClaimPayload cancelled() {
  ClaimPayload out = stay(0, "S52");
  out.items.clear();
  out.invoices.clear();
  return out;
}

/// 12,000 a year, then 70 %; 50 % for diseases of the heart.
Product two_ratios() {
  Product out = full_indemnity();
  out.total_limit = out.liabilities[0].limit = 1'000'000 * kYuan;
  out.groups = {{1,
                 12'000 * kYuan,
                 DeductibleScope::policy_year,
                 {{12'000 * kYuan, 700'000}},
                 {{12'000 * kYuan, 500'000}}}};
  out.policies.pre_existing = {{"", "I20", "I25"}};
  out.policies.classes = {{1, {"标准", "standard"}}, {2, {"优惠", "loyal"}}};
  out.policies.classes[1].deductibles = {{1, 10'000 * kYuan}};
  return out;
}

/// The whole bill up to 10,000; 50 a day after an injury; 3,000 once a year for a listed disease.
Product with_benefits() {
  Product out = full_indemnity();
  out.total_limit = 20'000 * kYuan;
  out.liabilities.resize(3, out.liabilities[0]);
  Liability& daily = out.liabilities[1];
  Liability& yearly = out.liabilities[2];
  daily.id = 2;
  yearly.id = 3;
  daily.group = yearly.group = 0;
  daily.name = {"津贴", "daily benefit"};
  daily.limit = 2'000 * kYuan;
  daily.terms.benefit = Benefit{BenefitUnit::day, 50 * kYuan, 30};
  daily.terms.diagnoses = {{"", "S00", "T98"}};
  yearly.terms.benefit = Benefit{BenefitUnit::year, 3'000 * kYuan, 0};
  yearly.terms.diagnosis_list = list_id(1);
  return out;
}

/// The bills of one policy, with the letters about the last decision.
struct Policy {
  explicit Policy(Product of) : product(std::move(of)) {
    REQUIRE(check_product(product).has_value());
    facts.is_pre_existing = true;
    facts.lists = {
        list_of(1, CatalogKind::diagnoses, {{"", "C00", "C97"}, {"", "N18.5", "N18.5"}})};
  }

  Case case_of(const ClaimPayload& payload) const {
    Case out = in_engine_4(product, payload);
    out.accumulators = sums;
    out.settlement.terms = facts;
    return out;
  }
  Decision decide(const Case& one) {
    REQUIRE(check_ruling(one.input()).has_value());
    const Decision out = one.decide();
    if (out.outcome == Outcome::payable) sums = out.after;
    letters = explain(product, one.payload, out, Language::en) +
              explain(product, one.payload, out, Language::zh);
    CHECK(letters.find("{}") == std::string::npos);
    CHECK(decode<Decision>(encode(out)).value() == out);
    return out;
  }
  Decision decide(const ClaimPayload& payload) { return decide(case_of(payload)); }
  Decision correct(const Decision& standing, const ClaimPayload& payload,
                   std::optional<std::uint64_t> available, bool is_corrected = true) {
    Case one = case_of(payload);
    one.accumulators = without(sums, standing);
    one.settlement.standing = standing;
    one.settlement.is_corrected = is_corrected;
    one.settlement.available = available;
    return decide(one);
  }
  bool says(const std::string& part) const {
    UNSCOPED_INFO(letters);
    return letters.find(part) != std::string::npos;
  }

  Product product;
  TermFacts facts;
  Accumulators sums;
  std::string letters;
};

using Codes = std::vector<ReasonCode>;

}  // namespace

TEST_CASE("terms: a class has its own deductible and limits", "[engine4][terms]") {
  Policy policy(two_ratios());
  policy.facts.premium_class = 2;
  const Decision loyal = policy.decide(stay(20'000 * kYuan, "K80"));
  CHECK(loyal.payable == 7'000 * kYuan);
  CHECK(policy.says("Class: loyal"));
  CHECK(policy.says("10,000.00 CNY went to the deductible of the year, 10,000.00 CNY"));
  CHECK_FALSE(policy.says("set off"));
  CHECK(product_of_decision(policy.product, loyal).groups[0].amount == 10'000 * kYuan);

  Product product = with_benefits();
  product.policies.classes = {{0, {"津贴版", "benefits only"}}};
  product.policies.classes[0].limits = {{1, 0}};
  Policy benefits(product);
  CHECK(benefits.decide(stay(1'000 * kYuan, "S52")).payable == 150 * kYuan);
  Case entered = benefits.case_of(stay(1'000 * kYuan, "S52"));
  entered.ruling = Ruling{ReviewDecision::accept, "seen", {.expenses = {{1, 5}}}};
  CHECK_FALSE(check_ruling(entered.input()).has_value());
}

TEST_CASE("terms: an earlier payer covers what its class covers", "[engine4][terms]") {
  Product theirs = full_indemnity();
  theirs.liabilities.resize(2, theirs.liabilities[0]);
  theirs.liabilities[0].covered = {{"", "D0", "D9"}};
  theirs.liabilities[1].id = 2;
  theirs.liabilities[1].covered = {{"", "S0", "S9"}};
  theirs.policies.classes = {{1, {"全", "all"}}, {2, {"手术", "surgery"}}};
  theirs.policies.classes[1].limits = {{1, 0}};
  Product own = full_indemnity();
  own.liabilities[0].covered = {{"", "S0", "S9"}};
  Case one = in_engine_4(
      own, bill({item("D1", 1'000, CatalogueClass::a), item("S1", 1'000, CatalogueClass::a)}));
  one.invoices = {{1'300}};
  one.settlement.earlier = {{{}, one.policy, {700}, theirs}};
  CHECK(one.decide().payable == 1'000);
  one.settlement.earlier[0].terms.premium_class = 2;
  CHECK(one.decide().payable == 300);
}

TEST_CASE("terms: the waiting period counts from unbroken cover", "[engine4][terms]") {
  Product product = full_indemnity();
  product.cover_basis = CoverBasis::admission;
  product.waiting_days = 90;
  product.policies.waiting_not_for = {{"", "S00", "T98"}};
  Policy policy(product);
  ClaimPayload ill = stay(500, "J18");
  ill.diagnoses.push_back({"icd", "S52", "", DiagnosisRole::comorbidity});
  CHECK(codes(policy.decide(ill)) == Codes{ReasonCode::in_waiting_period});
  CHECK(policy.decide(stay(500, "s52,1")).payable == 500);
  policy.facts.unbroken_from_day = kStayFrom - 89;
  CHECK(policy.decide(ill).payable == 0);
  CHECK(policy.says("cover began on 2025-12-03, the waiting period is 90 days"));
  policy.facts.unbroken_from_day = kStayFrom - 90;
  CHECK(policy.decide(ill).payable == 500);
}

TEST_CASE("terms: the history is needed only if it can change the payout", "[engine4][terms]") {
  Product product = two_ratios();
  product.liabilities[0].base = ExpenseBase::outside_catalogue;
  Policy policy(product);
  policy.facts.is_pre_existing.reset();
  Case heart = policy.case_of(stay(22'000 * kYuan, "I25.1"));
  CHECK(needs_history(heart.input()));
  CHECK(codes(heart.decide()) == Codes{ReasonCode::history_unknown});
  CHECK_FALSE(needs_history(policy.case_of(stay(22'000 * kYuan, "I26")).input()));
  Case other = heart;
  other.payload.items[0].catalogue_class = CatalogueClass::a;
  CHECK_FALSE(needs_history(other.input()));
  other = heart;
  other.policy.to_day = kYearFrom;
  CHECK_FALSE(needs_history(other.input()));

  heart.ruling = Ruling{ReviewDecision::accept, "no answer"};
  CHECK(heart.decide().payable == 7'000 * kYuan);
  heart.settlement.terms.is_pre_existing = true;
  CHECK(policy.decide(heart).payable == 5'000 * kYuan);
  CHECK(policy.says("按既往症比例赔付"));
  CHECK(policy.says("a share (above 12,000.00 CNY, 50%); 5,000.00 CNY remains with you"));
}

TEST_CASE("terms: two ratios pay the same in any order, also after corrections",
          "[engine4][terms]") {
  std::mt19937_64 random(7);
  for (int year = 0; year < 60; ++year) {
    Product product = two_ratios();
    product.groups[0].tiers.push_back({30'000 * kYuan, 833'333});
    product.groups[0].pre_existing_tiers = {
        {12'000 * kYuan, static_cast<std::uint32_t>(random() % 700'000)}};
    product.groups[0].tiers[0].ratio = 250'000;
    REQUIRE(is_order_free(product));
    std::vector<ClaimPayload> bills;
    std::uint64_t ordinary = 0;
    std::uint64_t lower = 0;
    for (int i = 0; i < 5; ++i) {
      const bool is_heart = random() % 2 == 0;
      const std::uint64_t amount = 1 + random() % (15'000 * kYuan);
      (is_heart ? lower : ordinary) += amount;
      bills.push_back(stay(amount, is_heart ? "I21" : "K80"));
    }
    const auto between = [](std::uint64_t amount, std::uint64_t from, std::uint64_t to) {
      return std::clamp(amount, from * kYuan, to * kYuan) - from * kYuan;
    };
    const std::uint64_t millionths =
        between(ordinary, 12'000, 30'000) * 250'000 + between(ordinary, 30'000, 99'000) * 833'333 +
        (between(ordinary + lower, 12'000, 99'000) - between(ordinary, 12'000, 99'000)) *
            product.groups[0].pre_existing_tiers[0].ratio;
    for (int order = 0; order < 3; ++order) {
      std::shuffle(bills.begin(), bills.end(), random);
      Policy policy(product);
      // A bill of the other sort is corrected at once, and decided once more later.
      const bool is_heart = bills[0].diagnoses[0].code == "I21";
      const Decision wrong = policy.decide(stay(20'000 * kYuan, is_heart ? "K80" : "I21"));
      const Decision first = policy.correct(wrong, bills[0], std::nullopt);
      for (std::size_t i = 1; i < bills.size(); ++i) {
        const Accumulators before = policy.sums;
        const Case one = policy.case_of(bills[i]);
        const Decision decided = policy.decide(one);
        CHECK(
            pay_expenses(product, 4, before, one.input().invoices, expense_lines(decided))->after ==
            decided.after);
      }
      policy.correct(first, bills[0], 0, /*is_corrected=*/false);
      CHECK(policy.sums.total_paid == (millionths + 500'000) / 1'000'000);
      CHECK(policy.sums.value(pre_existing_accumulator(1)) == lower);
    }
  }
}

TEST_CASE("terms: a kept daily benefit is neither set off nor an expense", "[engine4][terms]") {
  Product product = with_benefits();
  product.liabilities.pop_back();
  product.liabilities[0].limit = 600 * kYuan;
  Policy policy(product);
  const Decision first = policy.decide(stay(1'000 * kYuan, "S52", 10));
  const ClaimPayload shorter = stay(1'000 * kYuan, "S52", 5);
  const Decision kept = policy.correct(first, shorter, 0);
  CHECK(kept.kept() == 250 * kYuan);
  CHECK(policy.says("is not set off against later bills"));
  CHECK(policy.says("it takes that much over, and you owe nothing for it"));
  CHECK(!policy.says("pay less"));
  CHECK(policy.says("400.00 CNY of the bill's expenses is not paid"));
  CHECK(policy.decide(shorter).benefit() == 250 * kYuan);
}

TEST_CASE("terms: a decision shows that an adjuster's benefit was used up", "[engine4][terms]") {
  Product product = with_benefits();
  product.liabilities[2].decider = Decider::person;
  Policy policy(product);
  Case one = policy.case_of(stay(1'000 * kYuan, "C34"));
  CHECK(one.decide().outcome == Outcome::needs_person);
  one.accumulators.set(liability_accumulator(3), 3'000 * kYuan);
  const Decision decided = one.decide();
  CHECK(decided.outcome == Outcome::payable);
  one.accumulators = decided.before;  // all that a verifier has
  CHECK(one.decide() == decided);
}

TEST_CASE("terms: what is kept under two ratios is set off later", "[engine4][terms]") {
  Policy policy(two_ratios());
  const Decision first = policy.decide(stay(22'000 * kYuan, "I25"));
  CHECK(policy.correct(first, cancelled(), 1'000 * kYuan).kept() == 4'000 * kYuan);
  CHECK(policy.sums.value(pre_existing_accumulator(1)) == 0);
  CHECK(policy.decide(stay(22'000 * kYuan, "K80")).payable == 3'000 * kYuan);
}

TEST_CASE("terms: a review that clears the history counts for later bills", "[engine4][terms]") {
  Policy policy(two_ratios());
  const ClaimPayload small = stay(10'000 * kYuan, "I25");
  const Decision first = policy.decide(small);
  policy.facts.is_pre_existing = false;
  CHECK(policy.correct(first, small, 0, /*is_corrected=*/false).payable == 0);
  CHECK(policy.decide(stay(20'000 * kYuan, "K80")).payable == 12'600 * kYuan);
}

TEST_CASE("terms: two ratios that rise unequally are not order-free", "[engine4][terms]") {
  Product product = two_ratios();
  CHECK(is_order_free(product));
  product.groups[0].pre_existing_tiers = {{12'000 * kYuan, 100'000}, {50'000 * kYuan, 600'000}};
  CHECK_FALSE(is_order_free(product));
}

TEST_CASE("terms: a benefit pays by the day and takes nothing from the invoice",
          "[engine4][terms]") {
  Policy policy(with_benefits());
  const Decision first = policy.decide(stay(1'000 * kYuan, "S72", 45));
  CHECK(first.payable == 2'500 * kYuan);
  CHECK(first.benefit() == 1'500 * kYuan);
  CHECK(first.invoice_payouts == std::vector{1'000 * kYuan});
  CHECK(first.withheld == Withheld::declared);
  CHECK(policy.says("50.00 CNY a day times 30 gives 1,500.00 CNY"));
  CHECK(policy.says("每次住院最多给付 30 天"));
  CHECK(policy.decide(stay(100, "S61", 0)).benefit() == 50 * kYuan);
  CHECK(policy.decide(stay(100, "J18", 9)).benefit() == 0);
  CHECK(policy.says("daily benefit: it applies only to certain diagnoses"));

  Case others_paid = policy.case_of(stay(100, "T84", 20));
  others_paid.invoices = {{0}};
  const Accumulators before = policy.sums;
  const Decision cut = policy.decide(others_paid);
  CHECK(cut.payable == 450 * kYuan);
  CHECK(policy.says("the limit of the year, 2,000.00 CNY, is reached; 550.00 CNY is above it"));
  CHECK(pay_expenses(policy.product, 4, before, {{0}}, expense_lines(cut))->lines == cut.lines);
  CHECK_FALSE(pay_expenses(policy.product, 4, before, {{0}}, {{0, 2, 5}}).has_value());
  CHECK_FALSE(pay_expenses(policy.product, 4, before, {{0}}, {{kNoInvoice, 1, 5}}).has_value());
}

TEST_CASE("terms: a benefit counts only covered days of a stay", "[engine4][terms]") {
  Product product = with_benefits();
  product.cover_basis = CoverBasis::item_date;
  Case one = Policy(product).case_of(stay(100, "S72", 10));
  one.policy.to_day = kStayFrom + 3;
  CHECK(one.decide().benefit() == 200 * kYuan);
  one.policy = {kStayFrom + 4, kYearTo};
  CHECK(one.decide().benefit() == 300 * kYuan);
  one.payload.details.kind = ReportKind::pharmacy_sale;
  one.ruling = Ruling{ReviewDecision::accept, "covered"};
  CHECK(one.decide().benefit() == 0);
}

TEST_CASE("terms: two policies in a row share the days of a stay", "[engine4][terms]") {
  Product product = with_benefits();
  product.cover_basis = CoverBasis::item_date;
  const std::uint32_t first_days = GENERATE(12U, 30U, 37U);
  Case one = Policy(product).case_of(stay(100, "S72", 45));
  one.policy.to_day = kStayFrom + first_days - 1;
  const std::uint64_t first = one.decide().benefit();
  CHECK(first == std::min(first_days, 30U) * 50 * kYuan);
  one.policy = {kStayFrom + first_days, kYearTo};
  CHECK(first + one.decide().benefit() == 1'500 * kYuan);
  CHECK(explain(product, one.payload, one.decide(), Language::en)
            .find("only the first 30 days of a stay count") != std::string::npos);
}

TEST_CASE("terms: a yearly benefit is paid once, and a reversal takes it back",
          "[engine4][terms]") {
  Policy policy(with_benefits());
  const Decision first = policy.decide(stay(500 * kYuan, "N18.501"));
  CHECK(first.benefit() == 3'000 * kYuan);
  CHECK(policy.decide(stay(100, "C34")).benefit() == 0);
  CHECK(policy.says("It is paid once in a policy year"));
  Policy at_counter = policy;
  CHECK(at_counter.correct(first, cancelled(), std::nullopt).payable == 0);
  CHECK(at_counter.decide(stay(100, "C34")).benefit() == 3'000 * kYuan);
  const Decision later = policy.correct(first, cancelled(), 700 * kYuan);
  CHECK(later.kept() == 2'800 * kYuan);
  CHECK(later.benefit() == 0);
  CHECK(policy.decide(stay(100, "C34")).benefit() == 700 * kYuan);
}

TEST_CASE("terms: what another bill has taken over of a kept part falls last", "[engine4][terms]") {
  Policy policy(with_benefits());
  const Decision first = policy.decide(stay(600 * kYuan, "C34"));
  const Decision kept = policy.correct(first, cancelled(), 1'500 * kYuan);
  REQUIRE(kept.kept() == 2'100 * kYuan);
  REQUIRE(policy.decide(stay(100, "C34")).benefit() == 1'500 * kYuan);
  for (const bool is_by_bank : {true, false}) {
    for (const std::uint64_t back : {200 * kYuan, 600 * kYuan, 700 * kYuan}) {
      Case one = policy.case_of(cancelled());
      one.accumulators = without(policy.sums, kept);
      one.settlement.standing = kept;
      one.settlement.available = is_by_bank ? 0 : back;
      one.settlement.returned = is_by_bank ? back : 0;
      one.settlement.falls_last = {{1, 0}, {3, 1'500 * kYuan}};
      const Decision lowered = one.decide();
      REQUIRE(lowered.kept() == 2'100 * kYuan - back);
      CHECK(lowered.after.value(liability_accumulator(3)) ==
            (back > 600 * kYuan ? 2'900 : 3'000) * kYuan);
      one.settlement.falls_last = lowered.replacement->kept;  // all that a verifier has
      CHECK(one.decide() == lowered);
    }
  }
}

TEST_CASE("terms: a person enters a benefit, at most that of the terms", "[engine4][terms]") {
  Product product = with_benefits();
  product.liabilities[2].decider = Decider::person;
  Policy policy(product);
  CHECK(policy.decide(stay(100, "J18")).outcome == Outcome::payable);
  Case one = policy.case_of(stay(100, "C34"));
  CHECK(codes(one.decide()) == Codes{ReasonCode::liability_by_person});
  one.ruling = Ruling{ReviewDecision::accept, "not confirmed"};
  CHECK(one.decide().withheld == Withheld::provisional);
  one.ruling->entries.expenses = {{3, 3'000 * kYuan + 1}};
  CHECK_FALSE(check_ruling(one.input()).has_value());
  one.ruling->entries.expenses = {{3, 3'000 * kYuan}};
  CHECK(policy.decide(one).payable == 3'001 * kYuan);
  CHECK(policy.decide(stay(100, "C34")).outcome == Outcome::payable);

  Case corrected = one;
  corrected.ruling.reset();
  corrected.payload = stay(900, "C34");
  CHECK(carried_ruling(one.input(), corrected.input()).has_value());
  corrected.payload = stay(100, "C50");
  CHECK_FALSE(carried_ruling(one.input(), corrected.input()).has_value());
}

TEST_CASE("terms: the highest benefit of a bill", "[engine4][terms]") {
  Policy policy(with_benefits());
  const auto highest = [&](const ClaimPayload& payload) {
    return highest_benefit(policy.product, payload, policy.facts);
  };
  CHECK(highest(stay(100, "S72", 45)) == 1'500 * kYuan);
  CHECK(highest(stay(100, "C34")) == 3'000 * kYuan);
  CHECK(highest(stay(100, "J18")) == 0);
  CHECK(highest(cancelled()) == 0);
  // An adjuster can overrule a fact that the bill states.
  for (Liability& one : policy.product.liabilities) one.when = {{BillFact::away, FactValue::kNo}};
  ClaimPayload away = stay(100, "C34");
  away.context = BillContext{{{BillFact::away, FactValue::kYes}}};
  CHECK(highest(away) == 3'000 * kYuan);
  policy.product.policies.classes = {{0, {"低", "low"}}};
  policy.product.policies.classes[0].limits = {{2, 70 * kYuan}};
  CHECK(highest(stay(100, "S72", 45)) == 70 * kYuan);
  policy.facts.lists.clear();
  CHECK(highest(stay(100, "J18")) == 3'000 * kYuan);
}

TEST_CASE("terms: a diagnosis counts by its code in the map", "[engine4][terms]") {
  const CodeMap map = small_map();
  const auto exact = std::ranges::find(map.entries, "E1", &MapEntry::source);
  const std::string target = exact->targets.front().code;
  Product product = full_indemnity();
  product.liabilities[0].terms.diagnoses = {{map.target.system, target, target}};
  Case one = in_engine_4(product, stay(100, "E1"));
  one.payload.diagnoses[0].system = map.source.system;
  CHECK(one.decide().payable == 0);
  one.map = &map;
  CHECK(one.decide().payable == 100);
}

TEST_CASE("terms: a person decides on what a list does not contain", "[engine4][terms]") {
  Product product = full_indemnity();
  Liability& drugs = product.liabilities[0];
  drugs.reports = {BillKind::pharmacy_sale};
  drugs.covered = {{"", "X", "X"}};
  drugs.terms.reporters = list_id(2);
  drugs.terms.prescribers = list_id(3);
  drugs.terms.items = list_id(4);
  Case one = in_engine_4(
      product, bill({item("B1", 50, CatalogueClass::c), item("xl01", 900, CatalogueClass::c)}));
  one.payload.details.kind = ReportKind::pharmacy_sale;
  one.payload.details.prescription = Prescription{"第一医院", "R1", {}, {}};
  TermFacts& facts = one.settlement.terms;
  facts.reporter_name = "Pharmacy A";
  facts.reporter.bytes[0] = 0xAB;
  CHECK(one.decide().reasons == std::vector<DecisionReason>{{ReasonCode::reporter_not_listed, 1},
                                                            {ReasonCode::prescriber_not_listed, 1},
                                                            {ReasonCode::item_not_listed, 1}});
  for (const std::string& name : {std::string("pharmacy a"), facts.reporter.hex()}) {
    facts.lists = {list_of(2, CatalogKind::institutions, {{"", name, name}}),
                   list_of(3, CatalogKind::institutions, {{"", "第一医院", "第一医院"}}),
                   list_of(4, CatalogKind::items, {{"", "XL01", "XL04"}})};
    CHECK(one.decide().payable == 900);
  }
  one.payload.details.prescription->hospital = "第一医院分院";
  CHECK(codes(one.decide()) == Codes{ReasonCode::prescriber_not_listed});
  one.ruling = Ruling{ReviewDecision::accept, "a branch"};
  CHECK(one.decide().payable == 900);
}

TEST_CASE("terms: content of another node is checked", "[engine4][terms]") {
  const auto refuses = [](Product product, const std::string& part, const auto& change) {
    change(product);
    const auto checked = check_product(decode_product(encode_product(product)).value());
    REQUIRE_FALSE(checked.has_value());
    INFO(checked.error().context);
    CHECK(checked.error().context.find(part) != std::string::npos);
  };
  const Product ratios = two_ratios();
  refuses(ratios, "too high", [](Product& p) { p.groups[0].pre_existing_tiers[0].above = ~0ULL; });
  refuses(ratios, "everything", [](Product& p) { p.groups[0].pre_existing_tiers[0].ratio = ~0U; });
  refuses(ratios, "no disease", [](Product& p) { p.policies.pre_existing.clear(); });
  refuses(ratios, "is empty", [](Product& p) { p.policies.waiting_not_for = {{"", "T", "S"}}; });
  refuses(ratios, "two classes", [](Product& p) { p.policies.classes[1].id = 1; });
  refuses(ratios, "class 2", [](Product& p) { p.policies.classes[1].deductibles = {{1, ~0ULL}}; });
  refuses(ratios, "group 7", [](Product& p) { p.policies.classes[1].deductibles = {{7, 1}}; });
  refuses(ratios, "twice", [](Product& p) { p.policies.classes[0].limits = {{1, 1}, {1, 2}}; });
  refuses(ratios, "total limit", [](Product& p) { p.policies.classes[0].limits = {{1, ~0ULL}}; });
  refuses(ratios, "every liability", [](Product& p) { p.policies.classes[0].limits = {{1, 0}}; });
  refuses(ratios, "below 1", [](Product& p) { p.policies.sharers = {{"a", ~0U}, {"b", 1}}; });
  Product crowded = ratios;  // only a file can have so many: the encoding has no room for them
  crowded.policies.sharers = std::vector<ProductSharer>(kProductSharersMax + 1, {"a", 1});
  CHECK(check_product(crowded).error().context.find("at most 31") != std::string::npos);
  refuses(ratios, "twice", [](Product& p) { p.policies.sharers = {{"a", 1}, {"A", 1}}; });
  const Product benefits = with_benefits();
  refuses(benefits, "above 0", [](Product& p) { p.liabilities[1].terms.benefit->amount = 0; });
  refuses(benefits, "no deductible", [](Product& p) { p.liabilities[1].group = 1; });
  refuses(benefits, "per day",
          [](Product& p) { p.liabilities[2].terms.benefit->days_of_stay = 1; });
  CHECK_FALSE(check_list({{}, CatalogKind::code_map, {"表", "map"}, {}}).has_value());
  CHECK_FALSE(
      check_list({{}, CatalogKind::institutions, {"表", "l"}, {{"", "A", "Z"}}}).has_value());
}

}  // namespace baolian::contracts::test::terms
