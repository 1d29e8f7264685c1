#include "contracts/calendar.h"
#include "node/insurance/finance/figures.h"
#include "node/insurance/finance/statement.h"
#include "support/catch.h"

namespace baolian::node::finance {
namespace {

using Fen = std::vector<std::int64_t>;

constexpr std::uint32_t kJanuary = (2026 - 1970) * 12;
constexpr TimeMs kNotSettled{};

std::uint32_t day_in(std::uint32_t month, std::uint32_t day) {
  return contracts::first_day_of_month(kJanuary + month - 1) + day - 1;
}
TimeMs on(std::uint32_t month, std::uint32_t day) {
  return TimeMs{day_in(month, day) * 86'400'000ULL};
}
Position end_of_month(const ClaimHistory& claim, std::uint32_t month) {
  return position_at(claim, on(month + 1, 1));
}

Payout approved(TimeMs at, std::int64_t amount, std::uint32_t discharged_day) {
  return {
      .number = 1, .at = at, .payout = amount, .granted = amount, .discharged_day = discharged_day};
}

/// 1,000 persons at 365.00 each. Each claim comes with the month of its filing.
std::vector<MonthSums> worked_months() {
  const Cell cell{{}, 2026, kJanuary};
  const auto by_account = [](Payout payout, TimeMs settled) {
    payout.account_settled_at = settled;
    return payout;
  };
  const std::vector<std::pair<std::uint32_t, ClaimHistory>> filed = {
      {1,
       {.cell = cell,
        .payouts = {approved(on(1, 20), 800000, day_in(1, 19))},
        .transfers = {{on(1, 21), 1, 800000}}}},
      {2,
       {.cell = cell,
        .payouts = {approved(on(2, 27), 500000, day_in(1, 30))},
        .transfers = {{on(3, 1), 1, 500000}}}},
      {2,
       {.cell = cell,
        .payouts = {by_account(approved(on(2, 10), 1200001, day_in(2, 10)), on(3, 12))}}},
      {2,
       {.cell = cell,
        .payouts = {approved(on(2, 25), 300000, day_in(2, 24))},
        .transfers = {{on(2, 26), 1, 300000}, {on(3, 4), 1, -300000}}}},
      {3,
       {.cell = cell,
        .payouts = {by_account(approved(on(3, 9), 700000, day_in(3, 9)), kNotSettled)}}},
      {3, {.cell = cell, .waits = {{{}, on(3, 20), 1, 1, day_in(3, 19), 1000000, 1000000}}}},
  };
  std::vector<MonthSums> out;
  for (std::uint32_t month = 1; month <= 3; ++month) {
    EarnedPremiums premiums(kJanuary + month - 1);
    premiums.add({{}, 36500, day_in(1, 1), day_in(12, 31), day_in(12, 31), 1000});
    out.push_back({.month = kJanuary + month - 1, .premiums = premiums.sums()});
    for (const auto& [since, claim] : filed) {
      const Position at = end_of_month(claim, month);
      if (since <= month) out.back().cells.push_back({at.cell, at.amounts});
    }
  }
  return out;
}

Fen main_sums(const v1::FinanceSums& sums) {
  return {sums.paid_in_month_fen, sums.paid_fen, sums.payable_fen, sums.pending_fen};
}

TEST_CASE("three months of a product that seven insurers share", "[month end]") {
  const std::vector<MonthSums> months = worked_months();
  const v1::ProductMonth february = product_month(std::span(months).first(2), {});
  CHECK(main_sums(february.sums) == Fen{300000, 1100000, 1700001, 0});
  CHECK(february.years.at(0).earned_fen == 5900000);
  CHECK(february.years.at(0).loss_ratio_ppm == 474576);

  const v1::ProductMonth march = product_month(months, {});
  CHECK(main_sums(march.sums) == Fen{1400001, 2500001, 1000000, 1000000});
  CHECK(march.sums.bank_in_month_fen == 200000);
  CHECK(march.years.at(0).earned_fen == 9000000);
  CHECK(march.years.at(0).loss_ratio_ppm == 500000);
  CHECK(march.years.at(0).months.at(1).loss_ratio_ppm == 474576);
  REQUIRE(march.triangle.size() == 3);
  CHECK(march.triangle[0].paid_fen == Fen{800000, 800000, 1300000});
  CHECK(march.triangle[0].incurred_fen == Fen{800000, 1300000, 1300000});
  CHECK(march.triangle[1].paid_fen == Fen{300000, 1200001});
  CHECK(march.triangle[1].incurred_fen == Fen{1500001, 1500001});
  CHECK(march.triangle[2].paid_fen == Fen{0});
  CHECK(march.triangle[2].incurred_fen == Fen{1700000});

  const std::vector<CoInsurer> others(6, {.share = 110'000});
  const auto parts = insurers_parts(march.sums, {}, others);
  REQUIRE(parts.size() == 7);
  CHECK(parts[0].share_ppm == 340'000);
  CHECK(parts[0].sums.paid_in_month_fen == 476001);
  CHECK(parts[6].sums.paid_in_month_fen == 154000);
  const auto back = insurers_parts({.paid_in_month_fen = -1400001}, {}, others);
  CHECK(back[0].sums.paid_in_month_fen == -476001);
  CHECK(back[1].sums.paid_in_month_fen == -154000);
}

/// Paid, payable, pending, overpaid and unknown.
Fen sums_at(const ClaimHistory& claim, std::uint32_t month) {
  const Amounts at = end_of_month(claim, month).amounts;
  return {at.paid(), at.payable, at.pending, at.overpaid, at.unknown};
}

TEST_CASE("each change of a claim counts in its own month", "[month end]") {
  ClaimHistory claim{.payouts = {approved(on(1, 5), 1000, day_in(1, 4))},
                     .transfers = {{on(1, 6), 1, 1000}}};
  const auto decide = [&](TimeMs at, std::int64_t payout, std::int64_t granted) -> Payout& {
    const auto number = static_cast<std::uint16_t>(claim.payouts.back().number + 2);
    return claim.payouts.emplace_back(
        Payout{number, at, 2, false, payout, granted, std::max<std::int64_t>(payout - granted, 0)});
  };
  SECTION("a correction waits unopened, then for an adjuster") {
    claim.corrections = {on(2, 28)};
    claim.waits = {{{}, on(3, 1), 2, 2, day_in(2, 2), 5000, 1500}};
    decide(on(4, 2), 1400, 1400);
    CHECK(sums_at(claim, 2) == Fen{1000, 0, 0, 0, 1});
    CHECK(sums_at(claim, 3) == Fen{1000, 0, 500, 0, 0});
    CHECK(end_of_month(claim, 3).cell.discharge_month == kJanuary + 1);
    CHECK(sums_at(claim, 4) == Fen{1000, 400, 0, 0, 0});
  }
  SECTION("the hospital is charged a part, and the person repays the rest") {
    claim.corrections = {on(2, 3)};
    decide(on(2, 3), 700, 0).account_settled_at = on(3, 10);
    decide(on(4, 1), 0, 0);
    claim.transfers.push_back({on(4, 1), 5, -700});
    CHECK(sums_at(claim, 2) == Fen{1000, -300, 0, 700, 0});
    CHECK(sums_at(claim, 3) == Fen{700, 0, 0, 700, 0});
    CHECK(sums_at(claim, 4) == Fen{0, 0, 0, 0, 0});
    CHECK_FALSE(end_of_month(claim, 4).is_open);
  }
  SECTION("a part that is set off is neither payable nor pending") {
    decide(on(2, 3), 1000, 1080);
    claim.waits = {{{}, on(3, 1), 4, 1, 0, 5000, 1100}};
    CHECK(end_of_month(claim, 2).set_off == 80);
    CHECK(sums_at(claim, 3) == Fen{1000, 0, 20, 0, 0});
  }
  SECTION("a review has no amount until it is decided") {
    claim.reviews = {on(2, 3)};
    decide(on(3, 3), 1200, 1200);
    CHECK(sums_at(claim, 2) == Fen{1000, 0, 0, 0, 1});
    CHECK(sums_at(claim, 3) == Fen{1000, 200, 0, 0, 0});
  }
  SECTION("amounts in two open accounts cancel each other, and the claim stays open") {
    decide(on(2, 3), 1300, 1300).account_settled_at = on(4, 1);
    decide(on(3, 3), 1000, 1000).account_settled_at = on(5, 1);
    CHECK(end_of_month(claim, 3).is_open);
    CHECK(sums_at(claim, 4) == Fen{1300, -300, 0, 0, 0});
  }
  SECTION("decisions from before protocol version 3 add up") {
    claim.payouts.front().adds = true;
    decide(on(2, 3), 250, 250).adds = true;
    CHECK(sums_at(claim, 2) == Fen{1000, 250, 0, 0, 0});
    CHECK(end_of_month(claim, 2).granted == 1250);
  }
  CHECK(sums_at(claim, 1) == Fen{1000, 0, 0, 0, 0});
  CHECK_FALSE(end_of_month(claim, 1).is_open);
}

TEST_CASE("claims without a payable decision", "[month end]") {
  CHECK(sums_at({}, 1) == Fen{0, 0, 0, 0, 1});
  const ClaimHistory withdrawn{.waits = {{{}, on(1, 9), 1, 1, 0, 900, 600}},
                               .withdrawn_at = on(2, 1)};
  CHECK(sums_at(withdrawn, 1) == Fen{0, 0, 600, 0, 0});
  CHECK(sums_at(withdrawn, 2) == Fen{0, 0, 0, 0, 0});
  const ClaimHistory voided{.transfers = {{on(1, 6), 1, 1000}}};
  CHECK(sums_at(voided, 1) == Fen{1000, 0, 0, 1000, 1});
}

TEST_CASE("waiting claims share the deductible and the tiers of their year", "[month end]") {
  using namespace contracts;
  Product terms;
  terms.total_limit = 80'000'000;
  terms.groups = {
      {1, 600'000, DeductibleScope::policy_year, {{600'000, 200'000}, {2'000'000, 800'000}}}};
  Liability& cover = terms.liabilities.emplace_back();
  cover.id = cover.group = 1;
  cover.limit = terms.total_limit;
  const auto bill = [&](std::uint8_t day) {
    YearBill out{
        {}, {.discharged_day = day}, std::make_shared<const Product>(terms), {}, {{2'000'000}}};
    out.claim.bytes[0] = day;
    out.decision = pay_expenses(terms, 5, {}, out.invoices, {{0, 1, 2'000'000}}).value();
    return out;
  };
  const YearBill first = bill(4);
  const YearBill second = bill(23);
  CHECK(rise_of_year({}, {second, first}, first.claim).value() == 280'000);
  CHECK(rise_of_year({}, {second, first}, second.claim).value() == 1'600'000);
  CHECK(rise_of_year({.bills = {second}}, {first}, first.claim).value() == 1'600'000);
  CHECK(rise_of_year({.bills = {first, second}}, {first}, first.claim).value() == 0);
}

TEST_CASE("premium is earned by days of cover", "[month end]") {
  const auto of_march = [](const std::vector<Cover>& covers) {
    EarnedPremiums premiums(kJanuary + 2);
    for (const Cover& one : covers) premiums.add(one);
    const std::vector<MonthSums> months = {{.month = kJanuary + 2, .premiums = premiums.sums()}};
    return product_month(months, {}).years;
  };
  const Cover whole{{}, 36500, day_in(1, 1), day_in(12, 31), day_in(12, 31)};
  Cover other = whole;
  SECTION("an early end") {
    other.last_day = day_in(1, 10);
    CHECK(of_march({whole, other}).at(0).earned_fen == 9000 + 1000);
  }
  SECTION("opening balances are losses of the year") {
    other.opening = 4500;
    CHECK(of_march({whole, other}).at(0).loss_ratio_ppm == 250'000);
  }
  SECTION("one unknown premium leaves no ratio") {
    other.premium.reset();
    CHECK_FALSE(of_march({whole, other}).at(0).earned_fen);
    CHECK_FALSE(of_march({whole, other}).at(0).loss_ratio_ppm);
  }
  SECTION("each year of a cover's beginning has its own") {
    other = {{}, 10000, day_in(1, 1) - 10, day_in(1, 10), day_in(1, 10)};
    const auto years = of_march({whole, other});
    CHECK(years.at(0).year == 2025);
    CHECK(years.at(0).earned_fen == 10000);
    CHECK(years.at(1).earned_fen == 9000);
  }
  SECTION("cover that has not begun earns nothing") {
    other.from_day = day_in(4, 1);
    CHECK(of_march({other}).empty());
  }
}

/// "reference=amount;" for each line of March, or the error.
std::string lines_of(std::string_view table, const std::string& columns = "") {
  const auto read =
      read_statement(table, "s.csv", {.columns = columns}, kJanuary + 2, 480, {"CNY", 2});
  if (!read) return read.error().context;
  std::string out;
  for (const StatementLine& one : read->lines) {
    out += one.references.empty() ? "" : one.references.front();
    out += "=" + std::to_string(one.amount) + ";";
  }
  return out;
}

TEST_CASE("statements as banks write them", "[month end]") {
  const std::string both = "A1=120050;A2=-30000;";
  CHECK(lines_of("账户交易明细\n账号：6222,单位：元\n"
                 "交易日期,摘要,借方发生额（元）,贷方发生额（元）,余额,交易流水号\n"
                 "20260228,赔款,9.00,,1.00,A0\n20260301,赔款,\"1,200.50\",,2.00,A1\n"
                 "20260304,退票,0.00,300.00,3.00,A2\n合计,,1209.50,300.00,,\n") == both);
  CHECK(lines_of("交易日,交易时间,支出,收入,流水号\n20260301,10:00:00,1200.5,,A1\n"
                 "20260304,11:00:00,,300,A2\n总收入笔数,总收入金额,总支出笔数,总支出金额\n1,300.00,"
                 "1,1200.50\n") == both);
  CHECK(lines_of("Reference;Amount\nA1;-1200,50\nA2;+300\n") == both);
  CHECK(lines_of("流水号,金额\nA1,－１２００．５\nA2,300元\n") == both);
  CHECK(lines_of("流水号,借贷标志,交易金额\nA1,借,1200.5\nA2,贷,300\n") == both);
  CHECK(lines_of("流水号,借贷标志,交易金额\nA1,借,-1200.5\nA2,贷,300\n") == both);
  CHECK(lines_of("流水号,支出,收入\nA1,-1200.5,--\nA2,--,300\n") == both);
  CHECK(lines_of("流水号,支出,收入\nA1,1200.5,\nA2,-300,\n") == both);
  CHECK(lines_of("流水号,金额\nA1,5\n", "debit=B") == "A1=500;");
  CHECK(lines_of("编号,数\nA1,-5\n", "reference=A,amount=B") == "A1=500;");
  const auto refuses = [](std::string_view table, std::string_view words) {
    const std::string answer = lines_of(table);
    INFO(answer);
    CHECK(answer.contains(words));
  };
  refuses("日期,金额\n2026-03-01,-5\n", "has no references");
  refuses("流水号,金额\n,-5\n", "has no references");
  refuses("流水号,日期\nA1,2026-03-01\n", "needs columns for debit and credit");
  CHECK(lines_of("日期,借方,贷方,流水号\n20260301,5,,A1\n总收入笔数,总收入金额,总支出笔数,"
                 "总支出金额\n0,0.00,1,5.00\n") == "A1=500;");
  refuses("日期,金额,流水号\n20260301,-5,A1\n三月,-5,A2\n20260302,-5,A3\n", "line 3");
  refuses("流水号,金额\nA1,5\n", "direction is not known");
  refuses("流水号,金额\nA1,-5\nA2,五\n", "line 3: it is no amount");
  refuses("流水号,金额\n2.02603E+17,-5\n", "has rounded the reference");
  CHECK(lines_of("流水号,币种,金额\nA1,人民币,-1200.5\nA2,cny,300\n") == both);
  refuses("流水号,币种,金额\nA1,CNY,-5\nA2,USD,-6\n", "line 3: the currency is not");
  refuses("Reference,Debit (USD),Credit (USD)\nA1,5,\n", "the currency is not");
  CHECK(lines_of("Reference,Amount (CNY)\nA1,-1200.5\nA2,300\n") == both);
  refuses("Reference,Currency,Amount\nA1,JPY,-5\n", "the currency is not");
  refuses("流水号,金额（万元）\nA1,-5\n", "another unit");
  refuses("流水号,金额,交易状态\nA1,-5,成功\nA2,-6,失败\n", "has a status");
}

TEST_CASE("a statement is matched by references, never by amounts", "[month end]") {
  const auto booked = [](const char* reference, std::int64_t amount) {
    return Booked{reference, {.amount_fen = amount}};
  };
  const std::vector<Booked> books = {
      booked("same", 100),  booked("batch", 10), booked("batch", 20),  booked("back", 70),
      booked("back", -70),  booked("R", -5),     booked("R/2", -6),    booked("second", 8),
      booked("other", 200), booked("twice", 50), booked("unseen", 33), booked("", 44),
      booked("turned", 12)};
  const std::vector<StatementLine> lines = {
      {1, {" SAME"}, 100},  {2, {"batch"}, 30},      {3, {"back"}, 70},   {4, {"back"}, -70},
      {5, {"R"}, -11},      {6, {"7", "second"}, 8}, {7, {"other"}, 201}, {8, {"twice"}, 50},
      {9, {"twice"}, 50},   {10, {"fee"}, 33},       {11, {}, 44},        {12, {"late"}, 9},
      {13, {"turned"}, -12}};
  const auto out = reconcile(lines, books, [](const std::string& reference) {
    return std::vector<v1::Booking>(reference == "LATE" ? 1 : 0, {.amount_fen = 9});
  });
  REQUIRE(out);
  std::string found;
  for (const v1::BankDifference& one : out->differences)
    found += one.kind + " " + one.reference + ";";
  CHECK(found ==
        "other_amount other;other_amount turned;repeated twice;other_month late;"
        "only_statement fee;only_statement ;only_books unseen;only_books ;");
  CHECK(out->matched == 5);
  CHECK(out->differences.at(2).lines == std::vector<std::uint64_t>{8, 9});
  CHECK(out->statement_fen == 502);
  CHECK(out->books_fen == 466);
}

}  // namespace
}  // namespace baolian::node::finance
