// The same bill, written in the ways in which programs write it, is decided alike.
#include "contracts/adjudication/decision.h"
#include "core/normalized_text.h"
#include "core/prng.h"
#include "formats/fhir/fhir.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::fhir;

namespace {

constexpr const char* kNational = "urn:national";

struct Line {
  std::string national;
  std::string local;
  std::uint64_t fen = 0;
  char catalogue_class = 'A';
};

/// What a bill says, whoever writes it.
struct Bill {
  std::vector<Line> lines;
  std::string diagnosis;
  std::uint64_t basic_pool = 0;
};

Bill random_bill(Prng& prng) {
  Bill out;
  const std::size_t count = 1 + prng.below(6);
  std::uint64_t total = 0;
  for (std::size_t i = 0; i < count; ++i) {
    Line line;
    line.national = (prng.chance_percent(30) ? "W9" : "C1") + std::to_string(100 + prng.below(800));
    line.local = "loc-" + std::to_string(prng.below(1'000));
    line.fen = prng.below(500'000);
    line.catalogue_class = "ABC"[prng.below(3)];
    total += line.fen;
    out.lines.push_back(std::move(line));
  }
  out.diagnosis = prng.chance_percent(20) ? "O80.x00" : "K35.800";
  out.basic_pool = prng.chance_percent(50) ? prng.below(total + 1) : 0;
  return out;
}

/// Writes it, plainly or as some program would.
class Writer {
 public:
  explicit Writer(Prng* prng) : prng_(prng) {}

  std::string bundle(const Bill& bill) {
    std::string items;
    std::uint64_t total = 0;
    for (const Line& line : bill.lines) {
      total += line.fen;
      items += std::string(items.empty() ? "" : ",") +
               R"({"encounter":[{"reference":"Encounter/e"}],"productOrService":)" +
               codings(line.national, line.local) + R"(,"net":)" + money(line.fen) +
               R"(,"extension":[{"url":"https://baolian.example/fhir/StructureDefinition/)"
               R"(catalogue-class","valueCode":")" +
               line.catalogue_class + R"("}]})";
    }
    const std::string resources[] = {
        R"({"resourceType":"Patient","id":"p","identifier":[{"system":")"
        R"(urn:oid:2.16.156.10011.1.3","value":")" +
            spelled("11010519491231002X") + R"("}]})",
        R"({"resourceType":"Encounter","id":"e","status":"finished","class":{"code":")" +
            spelled("IMP") + R"("},"subject":{"reference":"Patient/p"},"identifier":[{"value":")" +
            spelled("ZY-1") + R"("}],"period":{"start":")" + time("2026-03-02", "09:20") +
            R"(","end":")" + time("2026-03-05", "10:05") + R"("}})",
        R"({"resourceType":"Condition","id":"c","encounter":{"reference":"Encounter/e"},"code":)" +
            codings(bill.diagnosis, "d-17") + "}",
        R"({"resourceType":"Claim","id":"b","status":"active","use":"claim","patient":)"
        R"({"reference":"Patient/p"},"type":{"coding":[{"code":"institutional"}]},"extension":)"
        R"([{"url":"https://baolian.example/fhir/StructureDefinition/invoice-payment",)"
        R"("extension":[{"url":"basic-pool","valueMoney":)" +
            money(bill.basic_pool) + R"(},{"url":"cash","valueMoney":)" +
            money(total - bill.basic_pool) + R"(}]}],"total":)" + money(total) + R"(,"item":[)" +
            items + "]}"};
    return file(resources);
  }

 private:
  bool flip() { return prng_ != nullptr && prng_->chance_percent(50); }

  std::string spelled(std::string text) {
    if (flip()) {
      for (char& c : text) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    }
    if (flip()) text = " " + text;
    if (flip()) text += "  ";
    if (flip()) {
      std::string wide;
      for (const char c : text) {
        if (c <= ' ') {
          wide += "\u3000";
        } else {
          const auto code = static_cast<unsigned>(c) - 0x21U + 0xFF01U;
          wide += {static_cast<char>(0xE0U | code >> 12U),
                   static_cast<char>(0x80U | (code >> 6U & 0x3FU)),
                   static_cast<char>(0x80U | (code & 0x3FU))};
        }
      }
      text = wide;
    }
    return text;
  }

  std::string codings(const std::string& national, const std::string& local) {
    const std::string first =
        R"({"system":")" + std::string(kNational) + R"(","code":")" + spelled(national) + "\"}";
    const std::string second = R"({"system":"urn:local","code":")" + local + "\"}";
    return R"({"coding":[)" + (flip() ? second + "," + first : first + "," + second) + "]}";
  }

  std::string money(std::uint64_t fen) {
    std::string value =
        std::to_string(fen / 100) + "." + std::to_string(fen / 10 % 10) + std::to_string(fen % 10);
    if (flip()) value += "00";
    if (flip()) value = std::to_string(fen) + "E-2";
    return R"({"value":)" + value + R"(,"currency":")" + (flip() ? "cny" : "CNY") + "\"}";
  }

  std::string time(const std::string& day, const std::string& hour) {
    return day + (flip() ? " " : "T") + hour + (flip() ? "" : ":00") +
           (flip() ? "+0800" : "+08:00");
  }

  std::string file(std::span<const std::string> resources) {
    const bool is_lines = flip();
    std::string out = is_lines ? "" : R"({"resourceType":"Bundle","type":"collection","entry":[)";
    for (std::size_t i = 0; i < resources.size(); ++i) {
      if (is_lines) {
        out += resources[i] + (flip() ? "\r\n" : "\n");
      } else {
        out += (i == 0 ? "" : ",") + std::string(R"({"resource":)") + resources[i] + "}";
      }
    }
    if (!is_lines) out += "]}";
    return flip() ? "\xEF\xBB\xBF" + out : out;
  }

  Prng* prng_;
};

contracts::Product product() {
  contracts::Product out;
  out.name = {"示例", "an example"};
  out.currency = "CNY";
  out.premium_sources = {contracts::PremiumSource::cash};
  out.from_day = 20'454;  // 2026
  out.to_day = 20'818;
  out.total_limit = 1'000'000'000;
  out.groups = {{1, 100'000, contracts::DeductibleScope::policy_year, {{100'000, 800'000}}},
                {2, 0, contracts::DeductibleScope::policy_year, {{0, 500'000}}}};
  contracts::Liability outside;
  outside.id = 1;
  outside.name = {"目录外", "outside"};
  outside.base = contracts::ExpenseBase::outside_catalogue;
  outside.group = 1;
  outside.limit = 500'000'000;
  outside.not_covered = {{kNational, "W9", "W9"}};
  contracts::Liability all = outside;
  all.id = 2;
  all.base = contracts::ExpenseBase::whole_bill;
  all.group = 2;
  out.liabilities = {outside, all};
  out.excluded_diagnoses = {{kNational, "O00", "O99"}};
  return out;
}

contracts::Decision decided(const contracts::Product& by, const std::string& text,
                            std::uint16_t engine) {
  const auto file = read_discharges(text, {});
  INFO(text);
  INFO((file.has_value() ? "" : file.error().context));
  REQUIRE(file.has_value());
  REQUIRE(file->discharges.size() == 1);
  const ClaimPayload& payload = file->discharges.front().payload;
  CHECK(payload.problems.empty());
  CHECK(normalized(payload.encounter_number) == "ZY-1");
  contracts::DecisionInput input{
      by, {by.from_day, by.to_day, by.from_day}, {}, payload, {}, {}, nullptr, {}, engine};
  for (const auto& invoice : payload.invoices) {
    input.invoices.push_back({*contracts::initial_balance(invoice)});
  }
  return contracts::decide(input);
}

}  // namespace

TEST_CASE("spelling: 300 random bills are decided alike, however they are written",
          "[gateway][property]") {
  const contracts::Product by = product();
  REQUIRE(contracts::check_product(by).has_value());
  Prng prng(33);
  std::size_t paid = 0;
  for (int round = 0; round < 300; ++round) {
    const Bill bill = random_bill(prng);
    const std::uint16_t engine = round % 2 == 0 ? 3 : 4;  // both are in use
    const contracts::Decision plain = decided(by, Writer(nullptr).bundle(bill), engine);
    const contracts::Decision other = decided(by, Writer(&prng).bundle(bill), engine);
    CHECK(encode(other) == encode(plain));
    if (plain.payable > 0) ++paid;
  }
  CHECK(paid > 50);
}
