#include "node/runtime/monitoring/administrator_term.h"

#include <algorithm>

#include "contracts/calendar.h"

namespace baolian::node {

std::optional<std::string> term_warning(const ledger::Members& members, const InstitutionId& self,
                                        TimeMs now) {
  constexpr std::uint64_t kDayMs = 86'400'000;
  const auto own = members.institution(self);
  if (own == nullptr) return std::nullopt;
  TimeMs last;
  for (const ledger::Member& member : own->members) {
    if (has_role(member, ledger::Role::security_admin)) last = std::max(last, member.valid_to);
  }
  if (last == TimeMs{} || now + 60 * kDayMs < last) return std::nullopt;
  return "the membership of the last security administrator ends on " +
         contracts::civil_date_text(static_cast<std::uint32_t>(last.value / kDayMs)) +
         " (UTC). Enrol another one before ('baolian member enrol'): afterwards nobody can act for "
         "this institution";
}

}  // namespace baolian::node
