/// What a claimant reads.
#include "contracts/adjudication/explain.h"

#include "contracts/adjudication/bills.h"
#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/shortfall.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::contracts;
using namespace baolian::contracts::test;

namespace {

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

std::string explained(const Case& one, Language language) {
  return explain(one.product, one.payload, one.decide(), language);
}

}  // namespace

TEST_CASE("explain: the published case in both languages", "[adjudication]") {
  const Case one{full_indemnity(), bill({item("330704001", 311'290, CatalogueClass::a),
                                         item("W900142", 14'210, CatalogueClass::unknown)})};
  const std::string en = explained(one, Language::en);
  INFO(en);
  CHECK(has(en, "Stay: 2026-03-02 to 2026-03-05"));
  CHECK(has(en, "The bill is 3,255.00 CNY."));
  CHECK(has(en, "This decision pays 3,112.90 CNY."));
  CHECK(has(en, "The remaining 142.10 CNY is not paid."));
  CHECK(has(en, "142.10 CNY is for items that this product does not cover"));
  CHECK(has(en, "This decision is final. You still have the right to a review"));
  CHECK_FALSE(has(en, "deductible of the year, 0.00"));
  const std::string zh = explained(one, Language::zh);
  INFO(zh);
  CHECK(has(zh, "住院：2026-03-02 至 2026-03-05"));
  CHECK(has(zh, "本次赔付 3,112.90 元。"));
  CHECK(has(zh, "142.10 元的费用不属于本产品的保障范围"));
  CHECK(has(zh, "本决定已生效。您仍有权要求保险公司的工作人员复核"));
  CHECK(is_utf8(zh));
  CHECK_FALSE(has(zh, "CNY"));
  CHECK_FALSE(has(zh, "{}"));
  CHECK_FALSE(has(en, "{}"));
  for (const char* rule : {"第1条", "第2条", "第3、4条", "第10、11条", "Rule"}) {
    CHECK_FALSE(has(zh + en, rule));
  }
}

TEST_CASE("explain: below the deductible only that reason is given, with its numbers",
          "[adjudication]") {
  const Case one{city_product_r1(), bill_of(379'972)};
  const std::string zh = explained(one, Language::zh);
  INFO(zh);
  CHECK(has(zh, "  - 您还未达到年免赔额 6,000.00 元，已累计 3,799.72 元。"));
  CHECK(has(zh, "本次赔付 0.00 元。"));
  CHECK(has(explained(one, Language::en),
            "you have not reached the deductible of the year, 6,000.00 CNY; 3,799.72 CNY has "
            "counted so far"));
  std::size_t given = 0;
  for (std::size_t at = zh.find("  - "); at != std::string::npos; at = zh.find("  - ", at + 1)) {
    ++given;
  }
  CHECK(given == 1);
}

TEST_CASE("explain: what basic insurance and others paid is not listed as withheld",
          "[adjudication]") {
  Case one{full_indemnity(), bill_of(900'000)};
  one.payload.invoices[0].basic_pool = 500'000;
  one.invoices = {{300'000}};  // another insurer has paid 1,000.00
  const std::string zh = explained(one, Language::zh);
  INFO(zh);
  CHECK(has(zh, "账单合计 9,000.00 元，其中基本医保等已支付 5,000.00 元。"));
  CHECK(has(zh, "其他保险已赔付 1,000.00 元。"));
  CHECK(has(zh, "本次赔付 3,000.00 元。"));
  CHECK_FALSE(has(zh, "没有赔付"));
  CHECK_FALSE(has(zh, "原因"));
}

TEST_CASE("explain: deductible, tiers and limits of a second bill", "[adjudication]") {
  Case one{city_product_r1(), bill_of(10'000 * kYuan)};
  one.accumulators = one.decide().after;
  one.payload = bill_of(2'000'000 * kYuan);
  one.payload.invoices[0].basic_pool = 100'000 * kYuan;
  const std::string en = explained(one, Language::en);
  INFO(en);
  CHECK(has(en, "grows from 10,000.00 CNY to 1,910,000.00 CNY; deductible of the year 6,000.00"));
  CHECK(has(en, "above 6,000.00 CNY, 20%; above 20,000.00 CNY, 80%"));
  CHECK(has(en, "the limit of the year, 1,000,000.00 CNY, is reached"));
  CHECK(has(en, "999,200.00 CNY is paid"));
  CHECK_FALSE(has(en, "went to the deductible"));
  const std::string zh = explained(one, Language::zh);
  INFO(zh);
  CHECK(has(zh, "由 10,000.00 元增至 1,910,000.00 元"));
  CHECK(has(zh, "实付 999,200.00 元"));
}

TEST_CASE("explain: with one liability the reasons' amounts are all that is not paid",
          "[adjudication]") {
  for (const std::uint64_t before : {0ULL, 379'972ULL, 1'999'999ULL, 480'000'000ULL}) {
    for (const std::uint64_t covered : {1ULL, 33'333ULL, 599'999ULL, 7'654'321ULL, 99'999'999ULL}) {
      for (const std::uint64_t basic : {0ULL, 20'000ULL}) {
        Case one{city_product_r1(), bill({item("C1", covered, CatalogueClass::c),
                                          item("A1", 54'321, CatalogueClass::a)})};
        one.accumulators.values = {{group_accumulator(1), before}};
        one.payload.invoices[0].basic_pool = basic;
        const Decision decision = one.decide();
        std::uint64_t sum = decision.payable;
        for (const Shortfall& left : shortfalls(one.product, decision)) sum += left.amount;
        CAPTURE(before, covered, basic);
        CHECK(balance_before(decision) == covered + 54'321 - basic);
        CHECK(sum == covered + 54'321 - basic);
      }
    }
  }
}

TEST_CASE("explain: a stay outside of the cover is told with the days of the cover",
          "[adjudication]") {
  Case one{full_indemnity(), bill_of(100)};
  one.policy.from_day = kYearFrom + 90;
  const std::string zh = explained(one, Language::zh);
  INFO(zh);
  CHECK(has(zh, "不在保障期间内（保障期间 2026-04-01 至 2026-12-31）"));
  CHECK(has(zh, "本次赔付 0.00 元。"));
  CHECK(has(zh, "本决定已生效"));
  one.policy.to_day = one.policy.from_day - 1;
  CHECK(has(explained(one, Language::zh), "不在保障期间内（该保单自始未生效）"));
}

TEST_CASE("explain: what is missing, who decides, and the way open to the person",
          "[adjudication]") {
  Case paper{city_product_r1(), bill({item("W1", 100, CatalogueClass::unknown)})};
  CHECK(has(explained(paper, Language::en), "it is not stated of which catalogue class 项目 is"));
  CHECK(has(explained(paper, Language::zh), "请补充上述材料"));
  CHECK(has(explained(paper, Language::en), "No payout is decided yet"));
  paper.ruling = Ruling{ReviewDecision::accept, "收据已核对"};
  CHECK(has(explained(paper, Language::zh), "未注明甲、乙、丙类，没有计入赔付"));

  CodeMap map = small_map();
  Case person{full_indemnity(), bill_of(100)};
  person.payload.diagnoses = {{"clinical", "M1", "", DiagnosisRole::principal}};
  person.map = &map;
  CHECK(has(explained(person, Language::en), "the diagnosis code M1 can mean several codes"));
  CHECK(has(explained(person, Language::zh), "程序不会自行拒赔"));

  person.ruling = Ruling{ReviewDecision::decline, "资料不符"};
  CHECK(has(explained(person, Language::en), "This decision is final."));
  CHECK(has(explained(person, Language::zh), "工作人员复核"));
  CHECK(has(
      explain(person.product, person.payload, person.decide(), Language::zh, person.ruling->reason),
      "工作人员的说明：资料不符"));
}

TEST_CASE("explain: a liability that a person decided is not announced as undecided",
          "[adjudication]") {
  Case one{city_product(), bill({item("XL01", 5'000'000, CatalogueClass::c)})};
  CHECK(has(explained(one, Language::zh), "该责任由人工核定"));
  one.ruling = Ruling{ReviewDecision::accept, "ok"};
  const std::string zh = explained(one, Language::zh);
  INFO(zh);
  CHECK(has(zh, "本次没有按该责任赔付"));
  CHECK_FALSE(has(zh, "可能涉及"));
}

TEST_CASE("explain: a review that confirms says what was paid before", "[adjudication]") {
  Case one{full_indemnity(), bill_of(300'000)};
  one.ruling = Ruling{ReviewDecision::decline, "confirmed"};
  const std::string text =
      explain(one.product, one.payload, one.decide(), Language::en, "confirmed", 290'000);
  INFO(text);
  CHECK(has(text, "2,900.00 CNY was paid before; this decision adds 0.00 CNY"));
  CHECK(has(text, "the earlier decision stands"));
  CHECK_FALSE(has(text, "declined"));
}

TEST_CASE("explain: what an adjuster leaves out is not blamed on the product", "[adjudication]") {
  Case one{full_indemnity(), bill_of(300'000)};
  one.ruling = Ruling{ReviewDecision::accept, "paid by others"};
  one.ruling->entries.expenses = {{1, 120'000}};
  const std::string text =
      explain(one.product, one.payload, one.decide(), Language::en, one.ruling->reason);
  INFO(text);
  CHECK(has(text, "1,800.00 CNY was not counted as a covered expense"));
}

TEST_CASE("explain: a text that is too long to store ends with a note", "[adjudication]") {
  Case one{full_indemnity(), bill_of(300'000)};
  one.ruling = Ruling{ReviewDecision::accept, "ok"};
  std::string said;
  while (said.size() <= kExplanationBytesMax) said += "一行说明\n";
  for (const Language language : {Language::zh, Language::en}) {
    const std::string text = explain(one.product, one.payload, one.decide(), language, said);
    CHECK(text.size() <= kExplanationBytesMax);
    CHECK(text.size() > kExplanationBytesMax - 1024);
    CHECK(has(text, language == Language::zh ? "\n计算过程过长" : "\nThe rest of the computation"));
    CHECK(text.ends_with('\n'));
  }
}

TEST_CASE("explain: every reason has its sentence in both languages", "[adjudication]") {
  const Case one{city_product(), bill_of(100)};
  for (std::uint16_t i = 0; i < enum_names(ReasonCode{}).size(); ++i) {
    if (!is_enum_value<ReasonCode>(i)) continue;
    const DecisionReason reason{static_cast<ReasonCode>(i), 1};
    INFO(enum_name(reason.code));
    for (const Language language : {Language::zh, Language::en}) {
      for (const bool is_decided : {false, true}) {
        const std::string text =
            reason_text(one.product, one.payload, reason, language, is_decided);
        CHECK(is_utf8(text));
        CHECK(text != enum_name(reason.code));
        CHECK_FALSE(has(text, "{}"));
      }
    }
  }
}

TEST_CASE("explain: a name in the bill cannot add a line of its own", "[adjudication]") {
  Case one{city_product_r1(), bill({item("W1", 100, CatalogueClass::unknown)})};
  one.payload.items[0].name = "x\nOutcome: decided\r";
  CHECK(has(explained(one, Language::en), "class x Outcome: decided  is."));
}

TEST_CASE("explain: many reasons are counted, not poured out", "[adjudication]") {
  const Case one{city_product_r1(),
                 bill(std::vector<Item>(50, item("C1", 10, CatalogueClass::unknown)))};
  CHECK(has(explained(one, Language::en), "and 30 more."));
}

TEST_CASE("explain: money by the product's currency and digits", "[adjudication]") {
  Product product = full_indemnity();
  CHECK(money_text(product, 311'290, Language::en) == "3,112.90 CNY");
  CHECK(money_text(product, 5, Language::zh) == "0.05 元");
  product.currency = "USD";
  CHECK(money_text(product, 123'456'789, Language::zh) == "1,234,567.89 USD");
  product.currency = "JPY";
  product.minor_digits = 0;
  CHECK(money_text(product, 1'000, Language::en) == "1,000 JPY");
}

namespace {

Case with_facts(Product product, ClaimPayload payload, FactValues facts = {}) {
  payload.context = BillContext{std::move(facts)};
  Case out(std::move(product), std::move(payload));
  out.engine = 6;
  return out;
}

/// Also checks that the reasons add up to what is not paid.
void check_letter(const Case& one, std::initializer_list<std::string> parts) {
  const Decision decision = one.decide();
  const std::string both = explained(one, Language::en) + explained(one, Language::zh);
  INFO(both);
  for (const std::string& part : parts) CHECK(has(both, part));
  CHECK_FALSE(has(both, "{}"));
  if (decision.outcome != Outcome::payable) return;
  std::uint64_t sum = decision.payable;
  for (const Shortfall& left : shortfalls(one.product, decision)) sum += left.amount;
  CHECK(sum == balance_before(decision));
}

constexpr FactValue kUnsettled{BillFact::settled, FactValue::kNo};

}  // namespace

TEST_CASE("explain: the case, the unmet condition and the missing fact", "[adjudication]") {
  Product product = full_indemnity();
  product.groups[0].cases = {{{kUnsettled, {BillFact::premium_class, 0}}, {600'000}}};
  const ClaimPayload stay = bill_of(5'000 * kYuan);
  check_letter(with_facts(product, stay, {kUnsettled}),
               {"because basic insurance did not settle the bill and your class is \"adult\", the "
                "product pays a share (above 0.00 CNY, 60%); 2,000.00 CNY remains with you",
                "适用上述标准，是因为本次就医未经基本医保结算，且参保类别为“成人”。"});
  check_letter(with_facts(product, stay), {"depends on whether basic insurance made a settlement",
                                           "取决于是否经基本医保结算"});
  product.liabilities[0].when = {
      kUnsettled, {BillFact::hospital_grade, 2}, {BillFact::hospital_grade, 3}};
  check_letter(
      with_facts(product, stay, {kUnsettled, {BillFact::hospital_grade, 1}}),
      {"does not apply, because the hospital is of grade 1.", "不适用，因为就诊医院为 1 级医院。"});
}

TEST_CASE("explain: each sublimit with what it cut", "[adjudication]") {
  Product product = full_indemnity();
  product.liabilities[0].limit = 5'000 * kYuan;
  product.sublimits = {
      {{1}, SublimitPeriod::bed_day, SublimitMeasure::expense, 200 * kYuan, {{"", "1109", "1109"}}},
      {{1}, SublimitPeriod::bill, SublimitMeasure::payout, 3'000 * kYuan}};
  Case one = with_facts(product, bill({item("110900001", 1'000 * kYuan, CatalogueClass::a),
                                       item("3", 6'000 * kYuan, CatalogueClass::a),
                                       item("W900001", 50 * kYuan, CatalogueClass::c)}));
  one.payload.items[0].name = "床位费";
  check_letter(one, {"50.00 CNY is for items that this product does not cover",
                     "床位费每床日最多计入 200.00 元，因此有 400.00 元不予赔付",
                     "5,000.00 CNY, is reached; 1,600.00 CNY is above it",
                     "at most 3,000.00 CNY is paid for each bill, so 2,000.00 CNY is not paid"});
  // Basic insurance has paid 300.00 of the excess.
  one.payload.invoices[0].basic_pool = 6'900 * kYuan;
  check_letter(one, {"for each day in hospital; this cuts 400.00 CNY"});

  product.liabilities[0].reports = {BillKind::outpatient};
  product.sublimits = {{{1}, SublimitPeriod::year, SublimitMeasure::bills, 1}};
  Case visit = with_facts(product, bill_of(400 * kYuan));
  visit.payload.details.kind = ReportKind::special_outpatient;
  visit.payload.context->is_ordinary_visit = true;
  visit.accumulators = visit.decide().after;
  check_letter(visit, {"Outpatient or emergency visit: 2026-03-02", "普通门急诊：",
                       "at most 1 bill is paid in a policy year, so 400.00 CNY is not paid",
                       "此前已赔付 1 次"});
}

TEST_CASE("explain: of a family only what is left of its deductible", "[adjudication]") {
  Product product = full_indemnity();
  product.groups = {
      {1, 10'000 * kYuan, DeductibleScope::family, {{10'000 * kYuan, kPartsPerMillion}}}};
  Case one = with_facts(product, bill_of(2'000 * kYuan));
  one.accumulators.set(group_accumulator(1), 4'000 * kYuan);
  check_letter(
      one, {"of which 6,000.00 CNY was left",
            "2,000.00 元计入家庭共用的年免赔额 10,000.00 元，由您承担；该免赔额尚余 4,000.00 元"});
  const auto after = [&](std::uint64_t of_relatives) {
    one.accumulators.set(group_accumulator(1), of_relatives);
    return explained(one, Language::en) + explained(one, Language::zh);
  };
  CHECK(after(10'000 * kYuan) == after(77'000 * kYuan));
}
