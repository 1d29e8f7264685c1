/// Which records, claims and consents are those of a person. The pseudonym alone does not say it:
/// a bill keeps the first one when its hospital corrects the stay to another person.
#pragma once

#include <vector>

#include "node/interfaces/phone/phones.h"

namespace baolian::node {

enum class Whose : std::uint8_t {
  own,
  other,
  in_doubt,  ///< the stay was corrected, and only its hospital knows to whom
};

/// Of a record that was reported under the person's number, at first or in a correction.
Whose whose_record(const Services& services, const PhoneOwner& owner, const RecordId& record);

struct OwnClaim {
  ClaimId id;
  contracts::ClaimState state;
  bool is_in_doubt = false;  ///< it is on the person's policy, but the stay may be another's
};
/// A hospital serves only the claims that it reported.
/// Returns: Errc::not_found, with the same words for a claim of another person as for none.
Result<OwnClaim> claim_of_owner(const Services& services, const PhoneOwner& owner,
                                const ClaimId& id);
Result<contracts::ConsentState> consent_of_owner(const Services& services, const PhoneOwner& owner,
                                                 const ConsentId& id);
/// The newest first. Requires: ClaimIndex::wait_for_records().
Result<std::vector<OwnClaim>> claims_of_owner(const Services& services, const PhoneOwner& owner);

}  // namespace baolian::node
