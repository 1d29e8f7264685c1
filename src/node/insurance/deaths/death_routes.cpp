#include <fmt/format.h>

#include <map>
#include <set>

#include "node/insurance/deaths/death_register.h"
#include "node/persons/consents/consent_request.h"

namespace baolian::node {
namespace {

Result<void> require_register(const Services& services) {
  if (api::is_own_kind(services, ledger::InstitutionKind::medical_insurance)) return ok();
  return fail(Errc::not_authorized, "only a medical-insurance bureau keeps a register of deaths");
}

Result<DeathEntry> read_death_line(const Services& services, const v1::DeathInput& line) {
  DeathEntry out;
  // A number with a wrong last character can have a policy.
  TRY(out.person, v1::known_number_of(services, line.person));
  if (line.died_on == kPersonIsAlive) return out;
  TRY(out.died_on, v1::day_of(line.died_on, "died_on"));
  if (out.died_on == kNoDeath || out.died_on > api::civil_today(services))
    return api::bad_body("the day of death is not possible");
  return out;
}

Result<v1::EnterDeaths::Out> enter_deaths(DeathRegister& deaths, const ApiCall& call,
                                          const v1::EnterDeaths::In& in) {
  const Services& services = call.services;
  TRY(require_register(services));
  if (in.lines.empty() || in.lines.size() > v1::EnterDeaths::kLinesMax)
    return api::bad_body("'lines' must have 1 to 1,000 persons");
  std::vector<Result<DeathEntry>> lines;
  std::map<std::string, std::set<std::uint32_t>> days;
  for (const v1::DeathInput& line : in.lines) {
    const Result<DeathEntry>& entry = lines.emplace_back(read_death_line(services, line));
    if (entry) days[entry->person].insert(entry->died_on);
  }
  std::vector<v1::RefusedLine> refused;
  std::vector<DeathEntry> entries;
  std::set<std::string> persons;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!lines[i]) {
      refused.push_back({i, lines[i].error().context});
    } else if (days.at(lines[i]->person).size() > 1) {
      refused.push_back({i, "another line gives this person another day"});
    } else if (persons.insert(lines[i]->person).second) {
      entries.push_back(*lines[i]);
    }
  }
  TRY(api::log_looks(services, call.member, "death import", persons));
  TRY(v1::EnterDeaths::Out out,
      deaths.enter(call, std::move(entries), in.stops_at_change, in.accept));
  TRY(api::log_action(services, call.member, "death import", "register of deaths",
                      fmt::format("{} entries", out.entered)));
  out.refused = std::move(refused);
  return out;
}

Result<v1::ListDeaths::Out> list_deaths(const ApiCall& call, const v1::ListDeaths::In& in) {
  TRY(require_register(call.services));
  TRY(const Salt after, v1::id_or_zeros<Salt>(in.after, "after"));
  TRY(auto rows, deaths_in(call.services.store, DeathList::registered, after, in.limit + 1));
  v1::ListDeaths::Out out;
  if (rows.size() > in.limit) {
    rows.pop_back();
    out.next = rows.back().key.second.hex();
  }
  std::set<std::string> persons;
  for (const auto& [key, entry] : rows) {
    out.deaths.push_back(
        {entry.person, death_day_text(entry.died_on), entry.entered_at, entry.member});
    persons.insert(entry.person);
  }
  TRY(api::log_looks(call.services, call.member, "death list", persons));
  return out;
}

}  // namespace

std::vector<ApiRoute> death_routes(DeathRegister& deaths) {
  const auto enter = [&deaths](const ApiCall& call, const v1::EnterDeaths::In& in) {
    return enter_deaths(deaths, call, in);
  };
  return {v1::route<v1::EnterDeaths>(enter), v1::route<v1::ListDeaths>(list_deaths)};
}

}  // namespace baolian::node
