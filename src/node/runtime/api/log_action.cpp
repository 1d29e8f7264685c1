#include "node/runtime/api/log_action.h"

#include "contracts/calendar.h"
#include "node/runtime/base/staff_log.h"

namespace baolian::node::api {

Result<void> log_action(const Services& services, const contracts::MemberState& member,
                        std::string action, const Hash& about, std::string evidence) {
  return log_action(services, member, std::move(action), about.hex(), std::move(evidence));
}

Result<void> log_action(const Services& services, const contracts::MemberState& member,
                        std::string action, std::string about, std::string evidence) {
  const StaffEntry entry{services.clock(), member.member.id,    std::move(action),
                         std::move(about), std::move(evidence), Commitment{}};
  return services.staff_log.add(entry);
}

Result<void> log_looks(const Services& services, const contracts::MemberState& member,
                       std::string action, const std::set<std::string>& persons) {
  const StaffEntry look{services.clock(), member.member.id, std::move(action), "", "", {}};
  const std::uint32_t day = contracts::civil_day(look.at, services.genesis.utc_offset_minutes);
  return services.staff_log.add_looks(look, day, persons);
}

}  // namespace baolian::node::api
