#include "bench/enrolment.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

#include "cli/runtime/client.h"
#include "contracts/calendar.h"
#include "crypto/base64.h"
#include "formats/input/product_json.h"
#include "progress_bar.h"

namespace baolian::bench {
namespace {

using nlohmann::json;

constexpr auto kEnrolAgainAfter = std::chrono::milliseconds(50);
/// What has no outcome after this has failed.
constexpr std::uint64_t kEnrolGiveUpUs = 120'000'000;
/// Persons whom a client puts on the bureau's list at a time.
constexpr std::uint64_t kAgreeAtOnce = 10'000;
constexpr std::uint32_t kCoverDays = 365;

constexpr std::string_view kProduct = R"({
  "name": {"zh": "压测示例产品", "en": "Illustrative product of the load generator"},
  "currency": "CNY", "minor_digits": 2, "cover_basis": "discharge", "authorization": "standing",
  "payer_rank": 10, "premium_sources": ["cash"],
  "waiting_days": 0, "rounding": "half_up", "total_limit": "10000.00",
  "groups": [{"id": 1, "amount": "0.00", "scope": "policy_year",
              "tiers": [{"above": "0.00", "ratio": "1"}]}],
  "liabilities": [{"id": 1, "name": {"zh": "住院医疗费用", "en": "inpatient expenses"},
                   "decider": "engine", "base": "whole_bill", "group": 1, "limit": "10000.00",
                   "covered": [], "not_covered": []}],
  "excluded_diagnoses": []
})";

}  // namespace

Result<std::vector<Insurer>> load_insurers(const Cluster& cluster) {
  std::vector<Insurer> out;
  const std::uint32_t today =
      contracts::civil_day(cli::now_ms(), cluster.genesis().utc_offset_minutes);
  const auto& parties = cluster.parties();
  for (const Party& party : parties) {
    const auto bureau = std::find_if(parties.begin(), parties.end(), [&](const Party& other) {
      return other.is_bureau && other.id != party.id;
    });
    if (!party.is_insurer || bureau == parties.end()) continue;
    TRY(Holder adjuster, load_holder(cluster, party.node, "adjuster"));
    TRY(Holder officer, load_holder(cluster, bureau->node, "officer"));
    out.push_back({std::move(adjuster), std::move(officer), party.id.hex(), today, {}});
  }
  if (out.empty()) {
    return fail(Errc::bad_argument,
                "no insurer whose policies another institution can attest: the network needs a "
                "medical-insurance bureau and an insurer beside it; --validators 4 has both");
  }
  return out;
}

Result<void> publish_product(Insurer& insurer) {
  json terms = json::parse(kProduct);
  terms["from"] = contracts::civil_date_text(insurer.today);
  terms["to"] = contracts::civil_date_text(insurer.today + kCoverDays);
  for (const char* path :
       {"currency", "cover_basis", "authorization", "payer_rank", "premium_sources", "from", "to",
        "waiting_days", "rounding", "total_limit", "groups", "liabilities", "excluded_diagnoses"}) {
    terms["provenance"].push_back(
        {{"path", path}, {"kind", "assumed"}, {"source", "of the load generator"}});
  }
  TRY(const contracts::Product product, input::read_product_json(terms.dump()));
  const json body = {{"content_base64", crypto::base64_encode(contracts::encode_product(product))},
                     {"version", 1},
                     {"request_id", new_request_id()}};
  Caller caller(insurer.adjuster);
  TRY(const json answer, caller.require("POST", "/v1/products", body));
  insurer.product = answer.value("product", "");
  return ok();
}

std::string Persons::number(std::uint64_t index) const {
  // Month 00 makes it no date of birth. A person under 18 would need a guardian.
  const std::uint64_t one = (first_ + index) % kPersonNumbers;
  return fmt::format("999999{:04}00{:06}", one / 1'000'000, one % 1'000'000);
}

Result<void> Persons::agree(const Insurer& insurer, std::uint64_t first,
                            std::uint64_t count) const {
  json numbers = json::array();
  for (std::uint64_t i = first; i < first + count; ++i) numbers.push_back(number(i));
  const json body = {{"grantee", insurer.institution},
                     {"purposes", {"HPAYMT"}},
                     {"classes", {"bill", "clinical_summary", "document"}},
                     {"level_max", 3},
                     {"to", contracts::civil_date_text(insurer.today + 4 * kCoverDays)},
                     {"persons", std::move(numbers)}};
  Caller caller(insurer.officer);
  TRY(const json answer, caller.require("POST", "/v1/agreed-lists", body));
  if (answer.value("taken", std::uint64_t{0}) == count) return ok();
  return fail(Errc::rejected, "the bureau did not take a list of persons: " + answer.dump());
}

json Persons::enrolment(const Insurer& insurer, std::uint64_t first, std::uint64_t count) const {
  json lines = json::array();
  for (std::uint64_t i = first; i < first + count; ++i) {
    lines.push_back({{"person", {{"value", number(i)}}},
                     {"class", "adult"},
                     {"from", contracts::civil_date_text(insurer.today)},
                     {"to", contracts::civil_date_text(insurer.today + kCoverDays - 1)},
                     {"premium_source", "cash"}});
  }
  return {{"product", insurer.product},
          {"version", 1},
          {"purposes", {"HPAYMT"}},
          {"classes", {"bill", "clinical_summary", "document"}},
          {"level_max", 3},
          {"attest", true},
          {"lines", std::move(lines)},
          {"request_id", new_request_id()}};
}

Result<void> enrol_all(const std::vector<Insurer>& insurers, const Persons& persons,
                       std::uint64_t count) {
  tools::ProgressBar bar;
  const bool has_bar = tools::ProgressBar::is_wanted();
  std::vector<Caller> callers;
  for (const Insurer& insurer : insurers) callers.emplace_back(insurer.adjuster);
  // Call by call to one insurer after the other: person i stands at insurer i / 1,000 modulo count.
  for (std::uint64_t first = 0; first < count; first += kPersonsPerCallMax) {
    const std::uint64_t some = std::min<std::uint64_t>(kPersonsPerCallMax, count - first);
    const std::size_t at = first / kPersonsPerCallMax % insurers.size();
    TRY(persons.agree(insurers[at], first, some));
    TRY(const json answer,
        callers[at].require("POST", "/v1/policies", persons.enrolment(insurers[at], first, some)));
    if (!answer.value("attested", false) || answer["policies"].size() != some) {
      return fail(Errc::rejected, "persons could not be enrolled: " + answer.dump());
    }
    if (has_bar) bar.show("enrolling persons", first + some, count);
  }
  if (has_bar) bar.clear();
  return ok();
}

Result<std::uint64_t> Enrolment::prepare() {
  for (Insurer& insurer : insurers_) TRY(publish_product(insurer));
  return insurers_.size();
}

Result<void> Enrolment::run_client(Crew& crew, std::size_t number, Tally& tally) {
  const Insurer& insurer = insurers_[number % insurers_.size()];
  Caller caller(insurer.adjuster);
  const std::uint64_t count = settings_.persons_per_call;
  const std::uint64_t block = std::max(count, kAgreeAtOnce / count * count);
  std::uint64_t next = 0;
  std::uint64_t end = 0;  // of those who agreed
  while (true) {
    if (next == end) {
      next = next_person_.fetch_add(block);
      end = next + block;
      TRY(persons_.agree(insurer, next, block));
    }
    const auto due_us = crew.next_due_us();
    if (!due_us) break;
    const std::string body = persons_.enrolment(insurer, next, count).dump();
    next += count;
    TRY(const auto answer,
        caller.post("/v1/policies", body, crew, *due_us + kEnrolGiveUpUs, kEnrolAgainAfter, tally));
    if (!answer) continue;
    const bool is_whole = answer->body.value("attested", false) &&
                          answer->body.value("policies", json::array()).size() == count;
    if (!is_whole) return fail(Errc::rejected, "not attested: " + answer->body.dump());
    crew.count(tally, *due_us, static_cast<std::uint32_t>(count), count);
    tally.places.push_back({insurer.adjuster.node, Height{answer->body["height"]},
                            answer->body["leaf"].get<std::uint32_t>()});
  }
  return ok();
}

void Enrolment::describe(json& report, std::uint64_t, std::uint64_t) const {
  report["insurers"] = insurers_.size();
}

}  // namespace baolian::bench
