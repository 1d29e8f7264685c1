// What an evaluator has counted, and what this node knows against evaluators.
#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "crypto/base64.h"
#include "node/audit/audit_routes.h"
#include "node/persons/pseudonyms/evaluator.h"
#include "node/persons/pseudonyms/evaluator_client.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using nlohmann::json;

Result<std::uint32_t> asked_month(const ApiCall& call) {
  const auto text = call.http.query.find("month");
  if (text == call.http.query.end()) {
    return contracts::civil_month(call.services.pseudonyms.today());
  }
  const auto day = api::civil_day_or({{"month", text->second + "-01"}}, "month", std::nullopt);
  if (!day) return api::bad_body("'month' must be a month such as 2027-03");
  return contracts::civil_month(*day);
}

json named_institution(const Services& services, const InstitutionId& id) {
  return {{"institution", id.hex()}, {"institution_name", institution_name(services.state(), id)}};
}

json key_rows(const KeyCalendar& calendar, std::uint32_t today) {
  json out = json::array();
  for (const auto& row : calendar.rows) {
    if (row.first_day == contracts::kTagKeys) continue;
    const std::uint32_t day = std::max(row.first_day, calendar.founding_day);
    const char* const state = !row.is_complete()                        ? "incomplete"
                              : row.destroyed != 0                      ? "destroyed"
                              : row.is_retired                          ? "retired"
                              : calendar.of_day(today) == row.first_day ? "in_use"
                              : row.first_day > today                   ? "ready"
                                                                        : "earlier";
    const bool is_dated = row.first_day != contracts::kNextKeys;
    out.push_back(
        {{"from", is_dated ? json(contracts::civil_date_text(day)) : json()}, {"state", state}});
  }
  return out;
}

Result<void> add_questions_of_day(const Services& services, std::uint32_t day, json& out) {
  TRY(const auto counted, services.store.scan_of(kQuestionCounts, {day}));
  for (const auto& [key, counts] : counted) {
    out["questions"].push_back(named_institution(services, key.second));
    out["questions"].back().update({{"day", contracts::civil_date_text(day)},
                                    {"persons", counts.persons},
                                    {"customers", counts.customers},
                                    {"enrolled", counts.enrolled},
                                    {"accesses", counts.accesses},
                                    {"tags", counts.tags},
                                    {"refused", counts.refused}});
  }
  TRY(const auto wrong, services.store.scan_of(kWrongAnswers, {day}));
  for (const auto& [key, one] : wrong) {
    out["wrong_answers"].push_back(named_institution(services, key.second));
    out["wrong_answers"].back().update(
        {{"time_ms", one.at.value}, {"evidence_base64", crypto::base64_encode(encode(one))}});
  }
  return ok();
}

/// The periods that touch this month, and whose counts this node may lack.
Result<json> uncounted_periods(const Services& services, std::uint32_t month) {
  const auto month_of = [&](TimeMs time) {
    return contracts::civil_month(contracts::civil_day(time, services.genesis.utc_offset_minutes));
  };
  TRY(const std::vector<StoreGap> gaps, store_gaps(services.store.rows()));
  std::map<TimeMs, TimeMs> ends;
  for (const auto& [from, until] : gaps) ends[from] = until;
  json out = json::array();
  for (const auto& [from, until] : ends) {
    if (month < month_of(from) || month > month_of(until)) continue;
    out.push_back(
        {{"from_ms", from == TimeMs{} ? json() : json(from.value)}, {"to_ms", until.value}});
  }
  return out;
}

Result<std::string> list_pseudonym_questions(const ApiCall& call) {
  using contracts::ParameterId;
  const Services& services = call.services;
  TRY(const std::uint32_t month, asked_month(call));
  const auto calendar = services.pseudonyms.calendar();
  const auto& places = calendar->evaluators.places;
  const std::uint64_t a_day = contracts::parameter(services.epoch(), ParameterId::pseudonyms_a_day);
  json out = {{"month", contracts::civil_month_text(month)},
              {"is_evaluator", std::ranges::count(places, services.self) > 0},
              {"evaluators", json::array()},
              {"keys", key_rows(*calendar, services.pseudonyms.today())},
              {"limits",
               {{"persons", a_day},
                {"ahead", contracts::parameter(services.epoch(), ParameterId::pseudonyms_ahead)},
                {"tags", a_day * kTagsForEachPerson}}},
              {"questions", json::array()},
              {"uncounted", json::array()},
              {"wrong_answers", json::array()}};
  for (const auto& one : places) out["evaluators"].push_back(named_institution(services, one));
  const std::uint32_t end = contracts::first_day_of_month(month + 1);
  for (std::uint32_t day = contracts::first_day_of_month(month); day < end; ++day) {
    TRY(add_questions_of_day(services, day, out));
  }
  if (out["is_evaluator"] == true || !out["questions"].empty()) {
    TRY(out["uncounted"], uncounted_periods(services, month));
  }
  return out.dump();
}

}  // namespace

std::vector<ApiRoute> pseudonym_routes() {
  return {
      {.method = "GET",
       .path = "/v1/audit/pseudonyms",
       /// An evaluator also gives `questions`, and the `uncounted` periods for which it may lack
       /// counts. `wrong_answers` are those that this node received.
       .summary = "Questions to this evaluator by institution and day, and wrong answers.",
       .roles = kAuditRoles,
       .retry = Retry::runs_again,
       .parameters = {{"month"}},
       .in_upgrade_mode = true,
       .answer = "month is_evaluator:bool evaluators:[{institution institution_name}] "
                 "keys:[{from:text|null "
                 "state:'incomplete'|'ready'|'in_use'|'earlier'|'retired'|'destroyed'}] "
                 "limits:{persons:int ahead:int tags:int} "
                 "questions:[{day institution institution_name persons:int customers:int "
                 "enrolled:int accesses:int tags:int refused:int}] "
                 "uncounted:[{from_ms:int|null to_ms:int}] "
                 "wrong_answers:[{time_ms:int institution institution_name evidence_base64}]",
       .handler = list_pseudonym_questions},
  };
}

}  // namespace baolian::node
