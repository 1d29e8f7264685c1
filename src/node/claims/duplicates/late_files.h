/// Requests can arrive late or twice. These checks cover what the faults of a bill do not.
#pragma once

#include "node/claims/discharges/bill_gate.h"

namespace baolian::node {

/// A person is shown that this bill has faults against the reported version.
void note_shown_faults(const Services& services, const contracts::ClaimPayload& bill,
                       const std::optional<EarlierReport>& earlier);

/// False if the bill is confirmed only against another version than the reported one.
bool use_confirmation(const Services& services, const contracts::ClaimPayload& bill,
                      const std::optional<EarlierReport>& earlier);
inline constexpr const char* kConfirmationUsed =
    "nothing was reported. This bill was confirmed before, and has been corrected or reversed "
    "since. If it is right again, send it without --anyway, check the faults, and confirm it anew";

/// For a correction: warns unless the file shows that it is newer than the reported bill.
Result<void> note_unknown_order(const Services& services, const fhir::Discharge& discharge,
                                std::string& note);

}  // namespace baolian::node
