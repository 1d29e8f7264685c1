/// Flags on bills in words. A flag stores no word of its bill, so the bill is opened for them.
#pragma once

#include <string>
#include <vector>

#include "contracts/claims/payload.h"
#include "node/risk/flag.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

namespace v1 {
struct ClaimFlag;
}

struct FlagSentence {
  std::string zh;
  std::string en;
  Height access_height{};
};

/// Records an access in the name of `member`, which takes some block times. If this node no longer
/// has the bill, the sentence says so. Requires: the flag is on a bill.
/// Returns: Errc::rejected if the chain refuses the access; the errors of the submitter.
Result<FlagSentence> bill_flag_sentence(const Services& services, const Flag& flag,
                                        const contracts::MemberState& member);

/// The flags of the claim's stay, open ones first. `bill`: the newest version, if the caller has
/// opened it; no other is opened then. Requires: the member's access to the claim is recorded.
Result<std::vector<v1::ClaimFlag>> flags_of_claim(const Services& services, const ClaimId& id,
                                                  const contracts::ClaimState& claim,
                                                  const contracts::MemberState& member,
                                                  const contracts::ClaimPayload* bill = nullptr);

}  // namespace baolian::node
