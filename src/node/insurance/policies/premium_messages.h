/// Between an insurer's node and a bureau's. The chain says what the bureau does with each policy:
/// it debits the premium of one that waits, and informs the person of one that ended early.
#pragma once

#include <vector>

#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/policy_life.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct PremiumRequest {
  Version<kPremiumRequest> version;
  RequestId request;
  Height height;
  Bytes sealed;

  FIELDS(PremiumRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "at which the insurer read the policies"),
      FIELD(sealed, at_most(4 * 1024 * 1024), "ShownPolicies, sealed to the bureau's vault key"),
  };
};

struct PremiumReply {
  Version<kPremiumReply> version;
  RequestId request;
  Height height;
  Bytes sealed;

  FIELDS(PremiumReply){
      FIELD(request, "of the request"),
      FIELD(height, "at which the chain has the debits"),
      FIELD(sealed, at_most(4096), "PremiumOutcomes, sealed to the insurer; empty = ask again"),
  };
};

/// The bureau's program has a minute, and its block another one.
inline constexpr Call<PremiumRequest, PremiumReply> kPremiumCall{
    {.callers = active_institution, .timeout_ms = 130'000}};

struct PremiumOutcomes {
  Version<1> version;
  std::vector<PremiumOutcome> lines;

  FIELDS(PremiumOutcomes){FIELD(lines, at_most(1000), "in the order of the request")};
};

}  // namespace baolian::node
