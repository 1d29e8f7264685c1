/// Requests can arrive late or twice. These checks cover what the faults of a bill do not.
#pragma once

#include "node/claims/hospital/discharges/bill_gate.h"

namespace baolian::node {

/// The member is shown that this bill has faults against the reported version.
void note_shown_faults(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier, const MemberId& member);

/// The member is warned before the report that this bill may be older than the reported version.
void note_order_warning(const Services& services, const contracts::ClaimPayload& bill,
                        const std::optional<EarlierReport>& earlier, const MemberId& member);
bool had_order_warning(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier, const MemberId& member);

/// The member has sent or opened this version of the stay's bill.
void note_known_version(const Services& services, const EncounterId& stay, std::uint32_t version,
                        const MemberId& member);

/// Returns: Errc::request_conflict if the member may mean an earlier bill of the stay. `named`: the
/// version that the request names.
Result<void> check_reversal_is_current(const Services& services, const EncounterId& id,
                                       const contracts::EncounterState& stay,
                                       const MemberId& member, std::optional<std::uint64_t> named);

/// False if the member may have confirmed the bill against another version than the reported one.
bool use_confirmation(const Services& services, const contracts::ClaimPayload& bill,
                      const std::optional<EarlierReport>& earlier,
                      const std::vector<BillFault>& faults, const MemberId& member,
                      bool is_at_counter);
inline constexpr const char* kConfirmationUsed =
    "nothing was reported. This bill may have been confirmed before the stay was corrected or "
    "reversed. "
    "If it is right again, send it without --anyway, check the faults, and confirm it anew";

}  // namespace baolian::node
