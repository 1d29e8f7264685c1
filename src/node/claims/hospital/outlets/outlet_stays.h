/// The bills of outlets go through the clearing centre's inbox, as its own. The number of such a
/// stay is "CODE/NUMBER", so no rule that goes by numbers joins the stays of two outlets.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "formats/fhir/fhir.h"
#include "node/claims/hospital/outlets/stay_owners.h"

namespace baolian::node::regions {

/// nullopt if the member is no outlet, or this node no clearing centre.
std::optional<Hospital> outlet_of_member(const Services& services, const MemberId& member);

/// For a question. It takes the outlet's number, and the result of this function too.
std::string asked_stay_number(const Hospital& outlet, std::string_view number);

/// As fhir::read_discharges(), for a file of any member. Returns: also Errc::bad_argument if an
/// outlet sends several stays, or a bill that it may not send.
Result<fhir::DischargeFile> read_bills_of(const Services& services, const MemberId& sender,
                                          std::string_view file, fhir::FhirOptions options);

/// Lets the stay belong to the sender of its bill, if that is an outlet.
void keep_outlet_stay(const Services& services, const MemberId& sender, const std::string& number,
                      const EncounterId& stay);

/// False also for a stay that a restore has lost, until its bill comes again.
bool is_stay_of(const Services& services, const Hospital& outlet, const EncounterId& stay);

/// Whether two stays are as those of two hospitals. Neither is then compared with the other, or
/// named in an answer about it.
bool are_of_two_providers(const Services& services, std::string_view number,
                          std::string_view other_number);
bool are_of_two_providers(const Services& services, std::string_view number,
                          const EncounterId& other);

/// Whether a clearing centre only copies the totals of this stay, which another node has checked.
bool is_checked_elsewhere(const Services& services, std::string_view number);

}  // namespace baolian::node::regions
