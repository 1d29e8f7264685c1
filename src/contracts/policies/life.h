/// Operations and events of a policy after its enrolment: premium, end, opening balances. Since
/// protocol version 3. One bad line refuses the whole operation.
#pragma once

#include <optional>
#include <vector>

#include "contracts/claims/decision_operations.h"
#include "contracts/event_kind.h"

namespace baolian::contracts {

inline constexpr std::uint32_t kPolicyLinesMax = 1'000;
/// After this time the insurer alone can end a policy whose consent has no effect.
inline constexpr std::uint64_t kConsentWaitMs = 30ULL * 86'400'000;

enum class PremiumAnswer : std::uint8_t {
  debited = 1,   ///< by a bureau, from a personal account
  returned = 2,  ///< by that bureau, for a policy that never began
  received = 3,  ///< by the insurer, paid in another way
};
constexpr auto enum_names(PremiumAnswer) {
  return std::array<std::string_view, 4>{"", "debited", "returned", "received"};
}

struct PoliciesPremium {
  static constexpr OperationKind kKind = OperationKind::policies_premium;
  Version<1> version;
  InstitutionId insurer;
  PremiumAnswer answer{PremiumAnswer::debited};
  std::vector<PolicyId> policies;

  FIELDS(PoliciesPremium){
      FIELD(insurer, "whose policies they are"),
      FIELD(answer, "what happened to their premiums"),
      FIELD(policies, Limits{.max = kPolicyLinesMax, .min = 1, .ascending = true}, "policies"),
  };
};

struct EndLine {
  PolicyId policy;
  std::uint32_t last_day = 0;
  Commitment evidence;

  FIELDS(EndLine){
      FIELD(policy, "policy"),
      FIELD(last_day, "last civil day of cover; before the first one: it never began"),
      FIELD(evidence, "salted commitment to the reason and its evidence"),
  };
};

/// policies.end, by the insurer. Cosigners: attestors, or the person's key.
struct PoliciesEnd {
  static constexpr OperationKind kKind = OperationKind::policies_end;
  Version<1> version;
  std::vector<EndLine> lines;
  std::optional<std::uint32_t> died_on{};

  FIELDS(PoliciesEnd){FIELD(lines, between(1, kPolicyLinesMax), "one a policy")};
  ADDED_FIELD(died_on, "civil day of the persons' death; 0 takes a death back; protocol version 4");
};

struct BalanceLine {
  PolicyId policy;
  GroupElement total;
  std::vector<AccumulatorLine> accumulators;

  FIELDS(BalanceLine){
      FIELD(policy, "policy"),
      FIELD(total, "Pedersen commitment to what was paid in the policy year"),
      FIELD(accumulators, set_of(kSettledAccumulatorsMax), "as in a first decision"),
  };
};

/// policies.set_balances, by the insurer. Cosigner: a person of a bureau, as attestor.
struct PoliciesSetBalances {
  static constexpr OperationKind kKind = OperationKind::policies_set_balances;
  Version<1> version;
  std::vector<BalanceLine> lines;

  FIELDS(PoliciesSetBalances){FIELD(lines, between(1, kPolicyLinesMax), "one a policy")};
};

/// The policies are in the operation.
struct PremiumsAnswered {
  static constexpr EventKind kKind = EventKind::premiums_answered;
  Version<1> version;
  InstitutionId insurer;
  PremiumAnswer answer{PremiumAnswer::debited};
  InstitutionId answered_by;
  std::uint32_t lines = 0;

  FIELDS(PremiumsAnswered){
      FIELD(insurer, "whose policies they are"),
      FIELD(answer, "what happened to their premiums"),
      FIELD(answered_by, "a bureau or the insurer"),
      FIELD(lines, "how many; the policies are in the operation"),
  };
};

struct PoliciesEnded {
  static constexpr EventKind kKind = EventKind::policies_ended;
  Version<1> version;
  InstitutionId insurer;
  std::uint32_t lines = 0;

  FIELDS(PoliciesEnded){
      FIELD(insurer, "whose policies they are"),
      FIELD(lines, "how many; the policies are in the operation"),
  };
};

struct BalancesSet {
  static constexpr EventKind kKind = EventKind::balances_set;
  Version<1> version;
  InstitutionId insurer;
  std::uint32_t lines = 0;

  FIELDS(BalancesSet){
      FIELD(insurer, "whose policies they are"),
      FIELD(lines, "how many; the policies are in the operation"),
  };
};

}  // namespace baolian::contracts
