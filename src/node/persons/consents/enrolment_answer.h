/// What the answer to an enrolment says about its policies.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct AttestedPolicy {
  PolicyId policy = {};
  std::string state = {};
  std::optional<std::string> reason = {};

  FIELDS(AttestedPolicy){
      FIELD(policy, "its id"),
      FIELD(state, kAnyLength, "the attestor's answer"),
      OMITTED_FIELD(reason, "unless it is confirmed"),
  };
};

struct Attestations {
  std::vector<AttestedPolicy> lines = {};
  bool attested = false;

  FIELDS(Attestations){
      SHAPED_FIELD(lines, "[EnrolmentLine]", "one for each policy"),
      FIELD(attested, "all are confirmed"),
  };
};

struct EnrolledIds {
  std::vector<PolicyId> policies = {};
  std::vector<ConsentId> consents = {};

  FIELDS(EnrolledIds){
      FIELD(policies, kAnyLength, "in the order of the list"),
      FIELD(consents, kAnyLength, "of these policies"),
  };
};

}  // namespace baolian::node::v1
