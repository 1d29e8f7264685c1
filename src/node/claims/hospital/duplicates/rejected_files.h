/// The sender of a kept file does not learn that the node has rejected one of its stays. So the
/// node lists the stay until a clerk closes the entry, or the hospital sends the stay again.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/runtime/store/rejected_stays.h"

namespace baolian::node {

/// Each with its number and code; file and time are missing.
std::vector<RejectedStay> rejected_stays_of(const DischargeReport& report);

/// Durable when it returns.
void list_rejected(const Services& services, std::string_view file, TimeMs arrived,
                   std::vector<RejectedStay> stays);

/// A client gets this answer to this file. A program's next bill may be older than the rejected
/// one, so another file ends an entry only if `is_selected` by a clerk. Returns: the errors of
/// LocalStore::scan().
Result<void> close_answered(const Services& services, std::string_view file,
                            const Result<DischargeReport>& answer, bool is_selected);

using ListedStay = LocalStore::Row<Salt, RejectedStay>;
/// With the conflicts of bill_conflicts.h, the oldest first. Returns: as LocalStore::scan().
Result<std::vector<ListedStay>> listed_stays(const Services& services);
/// Returns: as LocalStore::scan().
Result<void> close_listed(const LocalStore& store, const ListedStay& stay);

/// For the operator; nullopt if no stay of a kept file is listed.
std::optional<std::string> rejected_stays_warning(const LocalStore& store);

}  // namespace baolian::node
