// What an evaluator has counted, and what this node knows against evaluators.
#include "contracts/calendar.h"
#include "contracts/parameters.h"
#include "crypto/base64.h"
#include "node/audit/api/counts_api.h"
#include "node/audit/audit_routes.h"
#include "node/persons/pseudonyms/evaluator.h"
#include "node/persons/pseudonyms/evaluator_client.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

Result<std::uint32_t> asked_month(const Services& services,
                                  const std::optional<std::string>& text) {
  if (!text) return contracts::civil_month(services.pseudonyms.today());
  const auto day = v1::day_of(*text + "-01", "month");
  if (!day) return api::bad_body("'month' must be a month such as 2027-03");
  return contracts::civil_month(*day);
}

v1::PseudonymParty named_institution(const Services& services, const InstitutionId& id) {
  return {id, institution_name(services.state(), id)};
}

std::vector<v1::PseudonymKeys> key_rows(const KeyCalendar& calendar, std::uint32_t today) {
  std::vector<v1::PseudonymKeys> out;
  for (const auto& row : calendar.rows) {
    if (row.first_day == contracts::kTagKeys) continue;
    const std::uint32_t day = std::max(row.first_day, calendar.founding_day);
    const char* const state = !row.is_complete()                        ? "incomplete"
                              : row.destroyed != 0                      ? "destroyed"
                              : row.is_retired                          ? "retired"
                              : calendar.of_day(today) == row.first_day ? "in_use"
                              : row.first_day > today                   ? "ready"
                                                                        : "earlier";
    out.push_back({.state = state});
    if (row.first_day != contracts::kNextKeys) out.back().from = contracts::civil_date_text(day);
  }
  return out;
}

Result<void> add_questions_of_day(const Services& services, std::uint32_t day,
                                  v1::AuditPseudonyms::Out& out) {
  TRY(const auto counted, services.store.scan_of(kQuestionCounts, {day}));
  for (const auto& [key, counts] : counted) {
    out.questions.push_back({.day = contracts::civil_date_text(day),
                             .asker = named_institution(services, key.second),
                             .persons = counts.persons,
                             .customers = counts.customers,
                             .enrolled = counts.enrolled,
                             .accesses = counts.accesses,
                             .tags = counts.tags,
                             .refused = counts.refused});
  }
  TRY(const auto wrong, services.store.scan_of(kWrongAnswers, {day}));
  for (const auto& [key, one] : wrong) {
    out.wrong_answers.push_back(
        {one.at, named_institution(services, key.second), crypto::base64_encode(encode(one))});
  }
  return ok();
}

/// The periods that touch this month, and whose counts this node may lack.
Result<std::vector<v1::UncountedPeriod>> uncounted_periods(const Services& services,
                                                           std::uint32_t month) {
  const auto month_of = [&](TimeMs time) {
    return contracts::civil_month(contracts::civil_day(time, services.genesis.utc_offset_minutes));
  };
  TRY(const std::vector<StoreGap> gaps, store_gaps(services.store.rows()));
  std::map<TimeMs, TimeMs> ends;
  for (const auto& [from, until] : gaps) ends[from] = until;
  std::vector<v1::UncountedPeriod> out;
  for (const auto& [from, until] : ends) {
    if (month < month_of(from) || month > month_of(until)) continue;
    out.push_back({from == TimeMs{} ? std::nullopt : std::optional(from), until});
  }
  return out;
}

Result<v1::AuditPseudonyms::Out> list_pseudonym_questions(const ApiCall& call,
                                                          const v1::AuditPseudonyms::In& in) {
  using contracts::ParameterId;
  const Services& services = call.services;
  TRY(const std::uint32_t month, asked_month(services, in.month));
  const auto calendar = services.pseudonyms.calendar();
  const auto& places = calendar->evaluators.places;
  const std::uint64_t a_day = contracts::parameter(services.epoch(), ParameterId::pseudonyms_a_day);
  v1::AuditPseudonyms::Out out{
      .month = contracts::civil_month_text(month),
      .is_evaluator = std::ranges::count(places, services.self) > 0,
      .keys = key_rows(*calendar, services.pseudonyms.today()),
      .limits = {.persons = a_day,
                 .ahead = contracts::parameter(services.epoch(), ParameterId::pseudonyms_ahead),
                 .tags = a_day * kTagsForEachPerson}};
  for (const auto& one : places) out.evaluators.push_back(named_institution(services, one));
  const std::uint32_t end = contracts::first_day_of_month(month + 1);
  for (std::uint32_t day = contracts::first_day_of_month(month); day < end; ++day) {
    TRY(add_questions_of_day(services, day, out));
  }
  if (out.is_evaluator || !out.questions.empty()) {
    TRY(out.uncounted, uncounted_periods(services, month));
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> pseudonym_routes() {
  return {v1::route<v1::AuditPseudonyms>(list_pseudonym_questions)};
}

}  // namespace baolian::node
