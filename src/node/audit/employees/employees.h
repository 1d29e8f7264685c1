/// What the questions about employees share. A member keeps its id when it gets new keys or
/// leaves, so all of them compare ids.
#pragma once

#include <optional>
#include <string>

#include "node/audit/ask.h"
#include "node/audit/employees/employee_api.h"
#include "node/runtime/base/staff_log.h"

namespace baolian::node::audit {

/// No index has the employee, so a page ends after this time, or soon after these rows.
inline constexpr std::uint64_t kEmployeePageMs = 500;
inline constexpr std::size_t kEmployeePageRows = 5'000;

/// Without `institution`, an authority searches all institutions.
/// Returns: Errc::not_found; Errc::bad_argument if several fit; Errc::not_authorized.
Result<v1::Employee> find_employee(const Services& services, const std::string& text,
                                   const std::optional<InstitutionId>& institution);
/// Records the question, and names the periods that this node lacks.
Result<v1::EmployeePage> begin_page(const ApiCall& call, const char* question,
                                    v1::Employee employee, const Window& window);
/// Says in `left_out` if this node lacks blocks from that time on.
void add_older_blocks(const ledger::Chain& chain, TimeMs from,
                      std::vector<v1::LeftOutRow>& left_out);

// staff_log_routes.cpp
/// A reason can be medical, or name a suspect, so a clerk reads only the own ones.
bool may_read_reason(const contracts::MemberState& reader, const MemberId& author);
/// A clerk must not learn whom an auditor investigates.
bool may_read_question(const Services& services, const contracts::MemberState& reader,
                       const MemberId& author);
/// Logs the look for each person whom the entries name.
Result<std::vector<v1::ShownStaffEntry>> show_staff_entries(const Services& services,
                                                            const contracts::MemberState& reader,
                                                            const StaffLog::Page& page);
/// Says in `left_out` when entries of this period were lost.
Result<void> add_lost_entries(const Services& services, const Window& window,
                              std::vector<v1::LeftOutRow>& left_out);

}  // namespace baolian::node::audit
