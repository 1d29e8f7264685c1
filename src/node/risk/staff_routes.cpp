// The handlers of staff_api.h.
#include <fmt/format.h>

#include "contracts/calendar.h"
#include "crypto/base64.h"
#include "node/risk/staff_checker.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/senders/senders.h"

namespace baolian::node {
namespace {

Result<v1::RunRiskRules::Out> run_staff_rules(StaffChecker& checker, const ApiCall&,
                                              const v1::RunRiskRules::In&) {
  return checker.run_now();
}

Result<v1::TakeVisits::Out> take_visits(Visits& visits, const ApiCall& call,
                                        const v1::TakeVisits::In& in) {
  const Services& services = call.services;
  if (!api::is_own_kind(services, ledger::InstitutionKind::hospital) &&
      !api::is_own_kind(services, ledger::InstitutionKind::pharmacy)) {
    return fail(Errc::not_authorized, "only hospitals and pharmacies have visits");
  }
  const std::int16_t zone = services.genesis.utc_offset_minutes;
  TRY(const input::TableChoices choices,
      api::with_sender(call, {in.columns, in.rows, in.sheet, in.encoding, in.sender},
                       call.http.body));
  TRY(auto list,
      access_log::read_visits(call.http.body, zone, choices, services.genesis.person_id_systems,
                              contracts::civil_day(services.clock(), zone)));
  // Visits can close a flag, so the auditors must see who sent them.
  TRY(api::log_action(
      services, call.member, "access visits",
      fmt::format("{} visits, {} cancelled", list.visits.size(), list.cancelled.size()), ""));
  TRY(const VisitConflicts conflicts, visits.add(list, !in.more));
  const auto note = [&](std::string_view what, const auto& lines) {
    if (lines.empty()) return;
    list.notes.push_back(fmt::format("known stays that {}: {}. The first began on {} in {}", what,
                                     lines.size(), contracts::civil_date_text(lines.front()->from),
                                     lines.front()->department));
  };
  note("keep their end, because their line has no 'to' or a future one", conflicts.without_end);
  note("got another end, or had been cancelled (if this file is old, send the newer one again)",
       conflicts.other_end);
  if (!list.cancelled.empty())
    list.notes.push_back(fmt::format("known visits withdrawn: {} of {} cancelled lines",
                                     conflicts.withdrawn, list.cancelled.size()));
  return v1::TakeVisits::Out{
      list.visits.size(),
      list.without_number,
      list.unreadable,
      list.notes,
      list.left_out,
      list.rejected.lines,
      in.unreadable_file ? crypto::base64_encode(as_bytes(list.rejected.file)) : ""};
}

}  // namespace

std::vector<ApiRoute> staff_check_routes(StaffChecker& checker) {
  return {v1::route<v1::RunRiskRules>(std::bind_front(run_staff_rules, std::ref(checker))),
          v1::route<v1::TakeVisits>(std::bind_front(take_visits, std::ref(checker.visits())))};
}

}  // namespace baolian::node
