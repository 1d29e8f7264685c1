#include "bench/claims.h"

#include <fmt/format.h>

#include <chrono>

#include "contracts/calendar.h"
#include "crypto/random.h"

namespace baolian::bench {
namespace {

using nlohmann::json;

constexpr auto kClaimAgainAfter = std::chrono::milliseconds(20);
/// A claim that is not paid after this counts as dropped.
constexpr std::uint64_t kClaimGiveUpUs = 60'000'000;

/// The entries of a finished stay with one invoice. A person's stays follow by `turn`: an
/// adjuster would have to decide on those that overlap.
json stay(const std::string& person, const std::string& number, const std::string& day,
          std::uint64_t turn) {
  const auto time = [&](std::uint64_t second) {
    return fmt::format("{}T{:02}:{:02}:{:02}+08:00", day, second / 3600, second / 60 % 60,
                       second % 60);
  };
  const std::uint64_t start = turn % 86'000 + 1;
  const auto url = [&](const char* kind) { return "urn:uuid:" + number + kind; };
  const json reference = {{"reference", url("p")}};
  const json amount = {{"value", 100.25}, {"currency", "CNY"}};
  // The patient paid all of it: a bill that does not say so waits for a paper.
  const json cash = {{"url", "cash"}, {"valueMoney", amount}};
  const json payment = {{"url", "https://baolian.example/fhir/StructureDefinition/invoice-payment"},
                        {"extension", json::array({cash})}};
  const json patient = {
      {"resourceType", "Patient"},
      {"id", "patient-" + number},
      {"identifier", {{{"system", "urn:oid:2.16.156.10011.1.3"}, {"value", person}}}}};
  const json encounter = {{"resourceType", "Encounter"},
                          {"id", "stay-" + number},
                          {"status", "finished"},
                          {"class", {{"code", "IMP"}}},
                          {"subject", reference},
                          {"identifier", {{{"value", number}}}},
                          {"period", {{"start", time(start)}, {"end", time(start + 1)}}}};
  const json invoice = {{"resourceType", "Claim"},
                        {"id", "invoice-" + number},
                        {"status", "active"},
                        {"use", "claim"},
                        {"type", {{"coding", {{{"code", "institutional"}}}}}},
                        {"patient", reference},
                        {"extension", json::array({payment})},
                        {"total", amount},
                        {"item",
                         {{{"sequence", 1},
                           {"encounter", {{{"reference", url("e")}}}},
                           {"productOrService", {{"text", "bed"}}},
                           {"net", amount}}}}};
  return {{{"fullUrl", url("p")}, {"resource", patient}},
          {{"fullUrl", url("e")}, {"resource", encounter}},
          {{"fullUrl", url("c")}, {"resource", invoice}}};
}

/// The entry of the story in which this event stands; null if there is none yet.
const json* entry_with(const json& entries, std::string_view event) {
  for (const json& entry : entries) {
    if (entry.value("event", "").find(event) != std::string::npos) return &entry;
  }
  return nullptr;
}

}  // namespace

Result<std::uint64_t> Claims::prepare() {
  for (Insurer& insurer : insurers_) TRY(publish_product(insurer));
  TRY(enrol_all(insurers_, persons_, settings_.subjects));
  for (const Holder& registrar : registrars_) TRY(feeds_.emplace_back(registrar).start());
  return settings_.subjects;
}

/// Reports stays never reported before; none if one of them got no claim.
std::optional<Claims::Followed> Claims::report(Crew& crew, Caller& caller, std::uint64_t due_us,
                                               Tally& tally) {
  json entries = json::array();
  for (std::size_t i = 0; i < settings_.stays_per_call; ++i) {
    const std::uint64_t number = next_stay_++;
    const json one =
        stay(persons_.number(number % settings_.subjects), crypto::random_id<RequestId>().hex(),
             contracts::civil_date_text(insurers_.front().today), number / settings_.subjects);
    entries.insert(entries.end(), one.begin(), one.end());
  }
  const std::string body =
      json{{"resourceType", "Bundle"}, {"type", "collection"}, {"entry", entries}}.dump();
  const double late_ms = static_cast<double>(crew.elapsed_us() - due_us) / 1000;
  const double due_ms = static_cast<double>(cli::now_ms().value) - late_ms;
  const auto answer = caller.post("/v1/discharges", body, crew, due_us + kClaimGiveUpUs,
                                  kClaimAgainAfter, tally, "application/fhir+json");
  if (!answer) ++tally.dropped;
  if (!answer || !answer->has_value()) return std::nullopt;
  Followed out{due_us, due_ms, {}};
  for (const json& discharge : answer->value().body["discharges"]) {
    if (discharge.value("outcome", "") != "filed") {
      ++tally.rejected;
      tally.problem = discharge.dump();
      return std::nullopt;
    }
    out.claims.push_back(discharge["claims"].at(0)["claim"].get<std::string>());
  }
  return out;
}

void Claims::note(Caller& caller, const Followed& claim) {
  const auto answer = caller.request("GET", "/v1/claims/" + claim.claims.back() + "/timeline");
  if (!answer || !answer->is_ok()) return;
  const json& entries = answer->body["entries"];
  Story story{.due_us = claim.due_us};
  constexpr std::array<std::string_view, kStages> kEvents = {"filed", "opened", "claim_decided",
                                                             "claim_paid"};
  for (std::size_t i = 0; i < kStages; ++i) {
    const json* entry = entry_with(entries, kEvents[i]);
    if (entry != nullptr) story.stage_ms[i] = (*entry)["time_ms"].get<double>() - claim.due_ms;
  }
  const std::lock_guard lock(mutex_);
  stories_.push_back(story);
}

Result<void> Claims::run_client(Crew& crew, std::size_t number, Tally& tally) {
  const std::size_t hospital = number % registrars_.size();
  Caller caller(registrars_[hospital]);
  while (const auto due_us = crew.next_due_us()) {
    const auto claim = report(crew, caller, *due_us, tally);
    if (!claim) continue;
    std::optional<Place> paid;
    for (const std::string& id : claim->claims) {
      paid = feeds_[hospital].wait(id, std::chrono::microseconds(kClaimGiveUpUs));
      if (paid) continue;
      ++tally.dropped;
      tally.problem = "a claim was not paid within 60 s: " + id;
      break;
    }
    if (!paid) continue;
    crew.count(tally, *due_us, static_cast<std::uint32_t>(claim->claims.size()),
               claim->claims.size());
    tally.places.push_back(*paid);
    if (number == 0) note(caller, *claim);
  }
  return ok();
}

void Claims::describe(json& report, std::uint64_t from_us, std::uint64_t to_us) const {
  constexpr std::array<const char*, kStages> kNames = {"filed", "opened", "decided", "paid"};
  json stages = json::array();
  const std::lock_guard lock(mutex_);
  for (std::size_t i = 0; i < kStages; ++i) {
    std::vector<double> values;
    for (const Story& story : stories_) {
      if (story.due_us >= from_us && story.due_us < to_us) values.push_back(story.stage_ms[i]);
    }
    stages.push_back({{"stage", kNames[i]},
                      {"p50_ms", percentile_ms(values, 50)},
                      {"p99_ms", percentile_ms(values, 99)}});
  }
  report["stages"] = std::move(stages);
}

}  // namespace baolian::bench
