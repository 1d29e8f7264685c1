/// What an insurer's node knows about a policy and the chain does not.
///
/// The row is durable before the enrolment is sent, so it may belong to no policy: ask the chain.
/// Policies that earlier programs enrolled have none; their persons are in the consent forms.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// Numbers are normalized. A text is empty if the enrolment did not name it.
struct EnrolledPolicy {
  static constexpr std::uint32_t kTextBytesMax = 128;
  Version<1> version;
  std::string person;
  std::string guardian{};
  std::string payer{};
  std::string holder{};
  std::string county{};
  std::optional<std::uint8_t> age{};

  FIELDS(EnrolledPolicy){
      FIELD(person, at_most(kTextBytesMax), "number of the insured person"),
      FIELD(guardian, at_most(kTextBytesMax), "number of the guardian who consented"),
      FIELD(payer, at_most(kTextBytesMax), "number of the person whose account pays the premium"),
      FIELD(holder, at_most(kTextBytesMax), "name of the employer or school"),
      FIELD(county, at_most(kTextBytesMax), "as the list names it"),
      FIELD(age, "on the first day of cover"),
  };
};

inline constexpr Table<PolicyId, EnrolledPolicy> kEnrolledPolicies{155, "enrolled_policies",
                                                                   TableClass::permanent};
/// By a hash of the holder's normalized name, under a key of this node.
inline constexpr Table<std::pair<Salt, PolicyId>, Mark> kPoliciesOfHolders{
    156, "policies_of_holders", TableClass::permanent};

}  // namespace baolian::node
