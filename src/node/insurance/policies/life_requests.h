/// What the requests that change policies share: which policies they mean, and their answer.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "contracts/policies/life.h"
#include "node/insurance/policies/life_api.h"
#include "node/insurance/policies/policy_forms.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/decision_file.h"

namespace baolian::node {

/// Returns: Errc::not_authorized unless this is an insurer.
Result<void> require_policy_life(const Services& services);

struct PolicySelection {
  std::string product = {};
  std::vector<v1::NamedPolicy> lines = {};
  v1::ListPeriod period = {};
};
template <typename Line>
std::vector<v1::NamedPolicy> named_in(const std::vector<Line>& lines) {
  std::vector<v1::NamedPolicy> out;
  out.reserve(lines.size());
  for (const Line& line : lines) out.push_back({line.policy, line.person});
  return out;
}

struct ChosenPolicy {
  std::size_t index = 0;  ///< of its line
  PolicyId id;
  contracts::PolicyState state;
};
struct PolicyChoice {
  std::vector<ChosenPolicy> policies;
  std::size_t unchanged = 0;
  std::vector<v1::RefusedLine> refused{};

  void refuse(std::size_t index, const Error& why);
};
/// True: the request changes this policy. False: it did so before. An error says why it cannot.
using JudgePolicy = std::function<Result<bool>(const PolicyId&, const contracts::PolicyState&)>;
/// `takes_several`: a person stands for all policies that fit.
/// `takes_person`: a line stands for its person, whatever policy or product it names.
Result<PolicyChoice> choose_policies(const ApiCall& call, const PolicySelection& named,
                                     std::size_t lines_max, bool takes_several,
                                     const JudgePolicy& judge, bool takes_person = false);
/// Refuses the lines of policies whose person cannot be shown to an officer, so that they do not
/// stop the others. Returns: the errors of LocalStore::get().
Result<void> refuse_without_forms(const Services& services, PolicyChoice& choice);

/// The answer while nothing is written.
v1::Changed unwritten_change(const PolicyChoice& choice);
/// What the chain knows of the answer, if this request id was used before.
Result<std::optional<v1::Changed>> changed_before(const ApiCall& call, const RequestId& id);
/// The chain does not know which lines were left out. So a repeated request chooses again, with a
/// judge that takes what the first one has changed, and answers with repeated_change().
JudgePolicy judge_as_before(const std::optional<v1::Changed>& before, JudgePolicy judge);
v1::Changed repeated_change(v1::Changed before, PolicyChoice choice);
/// Sends the operation and notes it in the staff log under the name of its command.
Result<v1::Changed> write_change(const ApiCall& call, const std::string& command,
                                 const ledger::Operation& operation, const PolicyChoice& choice);

/// What an officer of the bureau gets with an operation to sign, sealed.
struct OfficerPapers {
  Version<1> version;
  ShownPolicies shown{};
  std::vector<KeptForm> ends{};
  std::vector<OpenedBalance> balances{};

  FIELDS(OfficerPapers){
      FIELD(shown, "whose policies they are"),
      FIELD(ends, at_most(contracts::kPolicyLinesMax), "open the lines of policies.end"),
      FIELD(balances, at_most(contracts::kPolicyLinesMax), "open those of policies.set_balances"),
  };
};
/// The answer with "for_officer". It fills `papers.shown`. Call refuse_without_forms() first.
Result<v1::PreparedChange> for_officer(const ApiCall& call, const ledger::Operation& operation,
                                       OfficerPapers papers, const PolicyChoice& choice);
Result<contracts::BalanceLine> commit_balance(const PolicyId& policy, const OpenedBalance& opened);

/// POST /v1/policies/end.
Result<v1::EndPolicies::Out> end_policies_early(const ApiCall& call, const v1::EndPolicies::In& in);

/// Refuses opening balances if another policy of the same year has sums: they would count twice.
Result<void> check_year_is_unused(const Services& services, const PolicyId& id);

}  // namespace baolian::node
