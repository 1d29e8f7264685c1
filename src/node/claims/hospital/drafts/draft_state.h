/// Whether a draft still waits. That follows from the reports of its stay, on whatever route they
/// came, and needs no other node.
#pragma once

#include <cstdint>

#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/runtime/tables/draft_tables.h"

namespace baolian::node {

/// Twice the days by which a draft may precede the discharge.
inline constexpr std::uint64_t kDraftLifeMs = 14 * kLapseDayMs;

using DraftRow = LocalStore::Row<DraftKey, KeptDraft>;

bool has_expired(const Services& services, const KeptDraft& draft);

/// Requires: both have one stay number.
bool are_of_one_stay(const Services& services, const KeptDraft& one, const KeptDraft& other);
bool is_draft_of(const Services& services, const ReportedStays& reported, const KeptDraft& draft,
                 const EarlierReport& report);

/// Never DraftState::discarded. Returns: the errors of the local store.
Result<DraftState> state_of_draft(const Services& services, const ReportedStays& reported,
                                  const KeptDraft& draft);

/// Whether a file cancelled the unreported stay after the draft had arrived.
Result<bool> was_cancelled_since(const Services& services, const KeptDraft& draft);

/// Why a draft in this state cannot be used.
Error ended_draft_error(DraftState state);

/// Returns: ended_draft_error() for one that was removed; Errc::not_found.
Result<DraftRow> find_draft(const Services& services, const DraftId& id);

}  // namespace baolian::node
