#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <fstream>
#include <numeric>

#include "contracts/state_keys.h"
#include "core/prng.h"
#include "crypto/random.h"
#include "node/hospital_node.h"
#include "node/lab/answer_chart.h"
#include "node/lab/answerer.h"
#include "node/lab/control_totals.h"
#include "node/lab/counting.h"
#include "support/catch.h"

namespace baolian::node::lab {
namespace {

constexpr const char* kLabHeading =
    "person,admitted,discharged,diagnosis,total,paid_by_basic,class_c,birth,性别,区县,险种\n";

Result<ExactCounts> count_lines(const Question& question, const std::string& lines,
                                const char* heading = kLabHeading) {
  const auto path = std::filesystem::temp_directory_path() /
                    ("baolian-lab-" + crypto::random_id<RequestId>().hex());
  std::ofstream(path) << heading << lines;
  auto out = count_persons(question, path.string());
  std::filesystem::remove(path);
  return out;
}

/// The rows that are not 0, or the error.
std::string filled_rows(const Question& question, const std::string& lines) {
  const auto exact = count_lines(question, lines);
  if (!exact) return exact.error().context;
  std::string out;
  for (const auto& row : table_of(question, exact->counts).rows(false)) {
    if (row.back() != "0" && row.back() != "Persons")
      out += fmt::format("{};", fmt::join(row, " "));
  }
  return out;
}

TEST_CASE("a million empty cells get the stated distribution of each noise") {
  constexpr std::size_t kDraws = 1'000'000;
  constexpr std::int64_t kFarthest = 200;
  for (const auto& one : {std::pair(Noise::fine, 1.0 / 7), std::pair(Noise::medium, 0.4),
                          std::pair(Noise::coarse, 0.8)}) {
    const double r = one.second;
    CHECK(100 * std::log(1 / r) <= level_of(one.first).cost_hundredths);
    CHECK(std::abs(100 * std::sqrt(2 * r) / (1 - r) - level_of(one.first).deviation_hundredths) <
          0.5);
    std::vector<double> seen(2 * kFarthest + 1);
    for (const std::int64_t count : with_noise(Counts(kDraws), one.first))
      seen.at(static_cast<std::size_t>(count + kFarthest)) += 1;
    for (std::size_t i = 0; i < seen.size(); ++i) {
      const double share =
          (1 - r) / (1 + r) * std::pow(r, std::abs(static_cast<double>(i) - kFarthest));
      // A right generator fails less than once in a million runs.
      CHECK(std::abs(seen[i] - kDraws * share) < 6 * std::sqrt(kDraws * share * (1 - share)) + 8);
    }
  }
}

TEST_CASE("removing a person changes the exact counts by at most one") {
  Prng random(7);
  for (int round = 0; round < 30;) {
    Question question{.year = 2024, .only = random.chance_percent(30) ? "C30-C34" : ""};
    for (auto left = random.between(1, 3); left > 0; --left)
      question.by.push_back(static_cast<Dimension>(random.below(9)));
    if (std::ranges::count(question.by, Dimension::county) > 0) question.counties = {"K0", "K1"};
    if (!check_question(question)) continue;
    ++round;
    std::string all;
    std::string others;
    for (std::uint64_t i = 0; i < 20; ++i) {
      const std::uint64_t person = i < 5 ? i : random.below(5);
      const std::string line =
          fmt::format("{}{},2024-03-01,2024-03-{},C{}.1,{},{},{},19{}0-05-05,{},K{},{}\n",
                      std::array{"P", "p ", "Ｐ"}.at(random.below(3)), person,
                      random.between(10, 31), random.between(30, 39), random.between(3000, 90'000),
                      random.below(3000), random.below(3000), person + 4, random.between(1, 2),
                      random.below(3), random.chance_percent(50) ? 310 : 390);
      all += line;
      if (person != 0) others += line;
    }
    const auto with = count_lines(question, all);
    const auto without = count_lines(question, others);
    REQUIRE((with && without && with->counts.size() == without->counts.size()));
    std::int64_t change = 0;
    for (std::size_t i = 0; i < with->counts.size(); ++i)
      change += std::abs(with->counts[i] - without->counts[i]);
    CHECK(change <= 1);
    if (question.only.empty()) CHECK(std::reduce(with->counts.begin(), with->counts.end()) == 5);
  }
}

TEST_CASE("a person's cell follows from all bills that are not cancelled") {
  const std::string lines =
      "999999197901010012,2024-09-01,2024-09-01,J18.9,100,95,12,,,B,居民\n"
      "999999197901010012,2024-11-01,2024-11-02,K35.8,-9000,-1,-1,,,A,职工\n"
      "999999790101001,2024-03-01,2024-03-31,C34.9;E11.9,1000,500,100,,,A,职工\n"
      "999999197901010012,2024-11-01,2024-11-02,K35.8,9000,1,1,,,A,职工\n"
      "P2,2023-12-30,2024-01-01,,111.99,0,111.99,1979-01-02,女,C,\n";
  const auto by = [&](Dimension one) { return filled_rows({2024, {one}}, lines); };
  CHECK(by(Dimension::outside_catalogue) == "100-111 1;112-124 1;");
  CHECK(by(Dimension::inside_catalogue) == "0-99 1;400-449 1;");
  CHECK(by(Dimension::open) == "100-111 1;500-559 1;");
  CHECK(by(Dimension::days) == "2 1;31-45 1;");
  CHECK(by(Dimension::insurance) == "resident 1;other 1;");
  CHECK(by(Dimension::diagnosis) == "C34 1;other 1;");
  CHECK(filled_rows({2024, {Dimension::age, Dimension::sex, Dimension::county}, "", {"A", "b"}},
                    lines) == "18-44 female other 1;45-59 male b 1;");
  CHECK(filled_rows({2024, {Dimension::days}, "C00-C97"}, lines) == "30 1;");
}

TEST_CASE("a file that could give a wrong table gives none") {
  const Question question{2024, {Dimension::days}};
  const std::string stay = ",2024-03-01,2024-03-02,J18.9,100,0,0\n";
  const std::string early = "Q1,2023-03-01,2023-03-02,J18.9,100,0,0\n";
  std::string lines;
  for (int i = 0; i < 99; ++i) lines += fmt::format("P{}{}", i, stay);
  CHECK(filled_rows(question, lines + early) == "1 99;");
  CHECK_THAT(filled_rows(question, lines + early + stay), Catch::Contains("the limit is 1 %"));
  CHECK_THAT(filled_rows(question, lines + "999999********0011" + stay), Catch::Contains("masked"));
  CHECK_THAT(filled_rows(question, lines + "P1,2024-03-01,2024-03-02,J18.9,-50,0,0\n"),
             Catch::Contains("line 101: the amounts are negative"));
  CHECK_THAT(filled_rows({2024, {Dimension::insurance}}, lines), Catch::Contains("no line tells"));
  CHECK_THAT(filled_rows(question, ""), Catch::Contains("no bill"));
}

std::string doubts_about(const Question& question, const std::string& more_lines) {
  std::string lines;
  for (int i = 0; i < 200; ++i)
    lines += fmt::format("P{},2024-03-01,2024-03-02,J18.9,100,0,0,,,鄞州区,{}\n", i,
                         i < 100 ? "新农合" : "391");
  const auto exact = count_lines(question, lines + more_lines);
  REQUIRE(exact);
  std::string out;
  for (const Label& one : exact->doubts) out += one.en;
  return out;
}

TEST_CASE("over one percent of unknown, repeated or missing lines or money is a doubt") {
  using Catch::Contains;
  const Question question{2024, {Dimension::insurance}};
  const std::string again = "P1,2024-03-01,2024-03-02,J18.9,100,0,0,,,,390\n";
  const std::string dear = "Q1,2024-03-01,2024-03-02,,5000,0,0,,,,999\n";
  CHECK(doubts_about(question, again + again).empty());
  CHECK_THAT(doubts_about(question, again + again + again), Contains("repeat another line"));
  CHECK(filled_rows({2024, {Dimension::days}}, again + again) == "1 1;");
  CHECK_THAT(doubts_about(question, "P" + dear.substr(1)), Contains("days of another line"));
  CHECK_THAT(doubts_about(question, dear), Contains("20 % of the money, have an empty or unknown"));
  CHECK(doubts_about({2024, {Dimension::days}}, dear).empty());
  CHECK_THAT(doubts_about({2024, {Dimension::days}, "C00-C97"}, dear), Contains("diagnosis"));
  CHECK_THAT(doubts_about(question, dear.substr(2)), Contains("20 % of the money, are left out"));
  CHECK_THAT(doubts_about(question, "Q1,2024-03-01,2024-03-02,,much,0,0\n"),
             Contains("unreadable amount"));
}

TEST_CASE("control totals stop a file that differs from the accounts") {
  using Catch::Contains;
  const auto verdict = [](const ControlTotals& totals, const char* from_july = "6000,2000",
                          int last_day = 28) {
    std::string lines;
    for (int month = 1; month <= 12; ++month) {
      for (int day = 1; day <= (month == 12 ? last_day : 28); ++day)
        lines += fmt::format("P{0}-{1},2024-{0:02}-01,2024-{0:02}-{1:02},J18.9,10000,{2},,,,\n",
                             month, day, month < 7 ? "6000,2000" : from_july);
    }
    // The question selects no line, so only the whole file's sums can agree.
    const Question question{2024, {Dimension::outside_catalogue}, "C00-C97"};
    const auto exact = count_lines(question, lines);
    REQUIRE(exact);
    Doubts doubts;
    const auto compared = compare_control_totals(totals, question, exact->file, doubts);
    if (!compared) return std::string(compared.error().context);
    return doubts.empty() ? std::string() : doubts.front().en;
  };
  const ControlTotals accounts{.class_c = "672,000.00"};
  CHECK(verdict(accounts).empty());
  CHECK(verdict({"3360000元", "¥2016000", "675000"}).empty());
  CHECK_THAT(verdict({.class_c = "676000"}), Contains("below"));
  CHECK_THAT(verdict(accounts, "6000,0"), Contains("below"));
  CHECK_THAT(verdict(accounts, "6000,0.2"), Contains("below"));
  CHECK_THAT(verdict(accounts, "2000,6000"), Contains("above"));
  CHECK_THAT(verdict(accounts, "6000,2000", 14), Contains("below"));
  CHECK_THAT(verdict({}), Contains("Nobody has compared"));
  CHECK_THAT(verdict({.total = "3360000"}), Contains("totals: class_c."));
  CHECK(!check_control_totals({.total = "much"}));
  CHECK(check_control_totals({.total = "250,000,000,000.00"}));
}

TEST_CASE("the headings of the national interface name the columns") {
  const auto exact =
      count_lines({2024, {Dimension::sex, Dimension::insurance, Dimension::county}, "", {"330212"}},
                  "X,P1,2024-03-01,2024-03-02,J18.9,900,400,100,500,70,2,310,330212,30\n"
                  "X,P2,2024-03-01,2024-03-02,J18.9,900,400,100,500,70,2,310,330212,\n",
                  "certno,psn_no,begndate,enddate,diag_code,medfee_sumamt,hifp_pay,maf_pay,"
                  "fund_pay_sumamt,fulamt_ownpay_amt,gend,insutype,insu_admdvs,overlmt_selfpay\n");
  REQUIRE(exact);
  CHECK(exact->counts.front() == 2);
  CHECK(exact->file.total_fen == 180'000);
  CHECK(exact->file.paid_by_basic_fen == 100'000);
  CHECK(exact->file.class_c_fen == 17'000);
}

TEST_CASE("doubts name misspelled counties, but reveal no rare county or diagnosis") {
  const auto by = [](std::vector<std::string> names) {
    return Question{2024, {Dimension::county}, "C00-C97", std::move(names)};
  };
  CHECK(doubts_about(by({"鄞州区"}), "").empty());
  CHECK_THAT(doubts_about(by({"330212"}), ""),
             Catch::Contains("differently: 330212") && Catch::Contains("other: 鄞州区"));
  CHECK(doubts_about(by({"鄞州区", "B"}), "Q1,2024-03-01,2024-03-02,C50.9,100,0,0,,,B,\n") ==
        doubts_about(by({"鄞州区", "B"}), ""));
}

TEST_CASE("only questions with small cells need a confirmation above a cost of 2") {
  CHECK(small_cell_doubts({2024, {Dimension::diagnosis}}, 100).empty());
  CHECK(small_cell_doubts({2024, {Dimension::diagnosis}}, 125).size() == 1);
  CHECK(small_cell_doubts({2024, {Dimension::open}}, 900).empty());
}

TEST_CASE("an answer takes the next id while another institution owns its id") {
  test::HospitalNode node;
  for (const InstitutionId& owner : {node.insurer(), node.insurer(), node.self()}) {
    const CatalogId id = answer_id(node.services(), {});
    node.write(contracts::keys::catalog(id, 1),
               contracts::CatalogState{{}, owner, {}, node.clock(), contracts::CatalogKind::file});
    CHECK((answer_id(node.services(), {}) == id) == (owner == node.self()));
  }
}

TEST_CASE("bills suit pricing only if the noise is small against their sum") {
  Question question{.year = 2024, .by = {Dimension::age, Dimension::open}, .noise = Noise::fine};
  Counts counts(cell_count(question));
  counts[41] = 100'000;
  CHECK(bills_of(question, counts)->suits_pricing);
  question.noise = Noise::coarse;
  CHECK(!bills_of(question, counts)->suits_pricing);
}

TEST_CASE("the bills of an answer take negative counts from the rows below") {
  Counts by_age(6 * 82);
  Counts by_amount(6 * 82);
  const auto set = [&](std::size_t band, std::size_t row, std::int64_t persons) {
    by_age[band * 82 + row] = by_amount[row * 6 + band] = persons;
  };
  set(0, 0, -9);  // stays in its band
  set(1, 81, 1);
  set(1, 80, -3);
  set(1, 79, 2);
  set(1, 41, 5);
  set(5, 0, 49'995);
  const auto bills = bills_of({2024, {Dimension::age, Dimension::outside_catalogue}}, by_age);
  REQUIRE(bills);
  CHECK_THAT(
      bills->csv,
      Catch::EndsWith(
          "class_c,equal_persons,lab_answer\n"
          "1,1992-07-01,2024-07-01,2024-07-01,,1250000.00,0.00,1250000.00,1,outside_catalogue/"
          "noisy\n"
          "2,1992-07-01,2024-07-01,2024-07-01,,10566.04,0.00,10566.04,4,outside_catalogue/noisy\n"
          "3,,2024-07-01,2024-07-01,,50.00,0.00,50.00,49995,outside_catalogue/noisy\n"));
  CHECK((bills->persons == 50'000 && !bills->suits_pricing));
  CHECK(bills_of({2024, {Dimension::outside_catalogue, Dimension::age}}, by_amount)->csv ==
        bills->csv);
  const auto few = bills_of({2024, {Dimension::open}}, Counts(82, 1));
  CHECK_THAT(few->csv,
             Catch::EndsWith("\n82,,2024-07-01,2024-07-01,,50.00,0.00,0.00,1,open/noisy\n"));
  CHECK(!few->suits_pricing);
  CHECK(!bills_of({2024, {Dimension::days}}, Counts(34)));
  CHECK(!bills_of({2024, {Dimension::open, Dimension::sex}}, Counts(3 * 82)));
}

TEST_CASE("nodes ignore a public file that breaks a rule of the laboratory") {
  Answer answer{.choices = {.year = 2024, .by = {Dimension::sex}, .to = InstitutionId{}},
                .counts = {5, -1, 0}};
  CHECK((read_question(file_of(answer.choices).text) == answer.choices));
  CHECK((read_answer(file_of(answer).text) == answer));
  for (const char* change :
       {R"({"noise":"none"})", R"({"by":["name"]})", R"({"year":-1})", R"({"to":null})",
        R"({"more":1})", R"({"noise":"fine","only":"C00-C97"})"}) {
    nlohmann::json text = api::answer_json(answer.choices);
    text.update(nlohmann::json::parse(change));
    CHECK(!read_question(text.dump()));
  }
  CHECK(!read_question("[[["));
  answer.counts.pop_back();
  CHECK(!read_answer(file_of(answer).text));
  answer.counts.push_back(INT64_MIN);
  CHECK(!read_answer(file_of(answer).text));
}

TEST_CASE("a chart adds up the cells that are not selected, and their noise") {
  const Question question{2024, {Dimension::county, Dimension::sex}, "", {"<b>"}};
  const AnswerTable table = table_of(question, {10, 20, 1, -1, -2, 0});
  CHECK_THAT(*answer_svg(question, table, {}, false),
             Catch::Contains("&lt;b&gt;: 31</title><rect") &&
                 Catch::Contains("other: -3</title><path") && Catch::Contains("±5.2"));
  CHECK_THAT(*answer_svg(question, table, {"sex=male", true}, true),
             Catch::Contains(": 20</title>") && Catch::Contains("±3.0"));
  CHECK(!answer_svg(question, table, {"sex=man"}, false));
}

}  // namespace
}  // namespace baolian::node::lab
