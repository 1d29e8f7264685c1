/// How often the doctors of each hospital stated an emergency.
#include <algorithm>
#include <map>
#include <set>

#include "contracts/accounts/accounts.h"
#include "node/audit/ask.h"
#include "node/audit/audit_routes.h"
#include "node/records/emergency/emergency_api.h"
#include "node/records/emergency/emergency_log.h"
#include "node/runtime/api/api_json.h"

namespace baolian::node {
namespace {

void add_emergencies_of(const Services& services, EmergencyLog& log, const InstitutionId& hospital,
                        const audit::Window& window, v1::CountEmergencies::Out& out) {
  std::map<MemberId, std::vector<RecordId>> opened;
  EmergencyLog::Page page;
  do {
    page = log.read(ledger::LogKind::reads_by_institution, hospital, page.next, window.from,
                    window.to);
    if (page.lacks_blocks) out.complete = false;
    for (const EmergencyAccess& one : page.accesses)
      opened[one.doctor.member].push_back(one.record);
  } while (!page.is_last);
  if (opened.empty()) return;
  v1::EmergenciesOfHospital row{hospital, institution_name(services.state(), hospital), 0, {}};
  for (const auto& [member, records] : opened) {
    row.accesses += records.size();
    row.members.push_back(
        {member, records.size(), std::set(records.begin(), records.end()).size()});
  }
  std::ranges::stable_sort(row.members, std::greater(), &v1::EmergenciesOfMember::accesses);
  out.hospitals.push_back(std::move(row));
}

Result<v1::CountEmergencies::Out> count_emergencies(const ApiCall& call,
                                                    const v1::CountEmergencies::In& in) {
  const Services& services = call.services;
  const bool sees_all = is_authority(services);
  if (!sees_all && !api::is_own_kind(services, ledger::InstitutionKind::hospital)) {
    return fail(Errc::not_authorized,
                "only a bureau, a regulator or the hospital itself lists emergency accesses");
  }
  TRY(const auto asked, audit::window_of_month(services, in.month));
  v1::CountEmergencies::Out out;
  out.month = asked.month;
  EmergencyLog log(services.chain);
  for (const InstitutionId& id : all_institutions(services.state())) {
    const auto one = contracts::find_institution(services.state(), id);
    if (one && one->is(ledger::InstitutionKind::hospital) && (sees_all || id == services.self))
      add_emergencies_of(services, log, id, asked.window, out);
  }
  std::ranges::stable_sort(out.hospitals, std::greater(), &v1::EmergenciesOfHospital::accesses);
  return out;
}

}  // namespace

std::vector<ApiRoute> emergency_count_routes() {
  return {v1::route<v1::CountEmergencies>(count_emergencies)};
}

}  // namespace baolian::node
