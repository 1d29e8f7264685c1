/// A premium that the insurer received itself, and the payee of a policy.
#include <algorithm>
#include <mutex>
#include <utility>

#include "attestation/person_number.h"
#include "formats/fhir/money.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/deaths.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/insurance/deaths/death_fetcher.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/life_requests.h"
#include "node/insurance/policies/life_routes.h"
#include "node/insurance/policies/policies_api.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/policy_life.h"

namespace baolian::node {
namespace {

constexpr std::size_t kReceivedLinesMax = 500;

Result<void> refuse_other_amounts(const ApiCall& call, const std::vector<v1::PremiumInput>& lines,
                                  PolicyChoice& choice) {
  ClassPremiums premiums(call.services, call.node.contents);
  const ledger::Genesis& genesis = call.services.genesis;
  for (ChosenPolicy& one : std::exchange(choice.policies, {})) {
    if (const auto paid = lines[one.index].paid_fen) {
      TRY(const std::optional<std::uint64_t> premium, premiums.of(one.state));
      if (premium && *paid != *premium) {
        choice.refuse(one.index, api::bad_body("the amount is not the premium of " +
                                               fhir::format_money(*premium, genesis.minor_digits,
                                                                  genesis.currency)));
        continue;
      }
    }
    choice.policies.push_back(std::move(one));
  }
  return ok();
}

Result<v1::ReceivePremiums::Out> receive_premiums(const ApiCall& call,
                                                  const v1::ReceivePremiums::In& in) {
  TRY(require_policy_life(call.services));
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto before, changed_before(call, id));
  const std::uint32_t today = api::civil_today(call.services);
  const auto judge = [&](const PolicyId&, const contracts::PolicyState& policy) -> Result<bool> {
    if (!policy.holds_its_days()) return api::bad_body("the policy has ended; enrol again");
    if (policy.life.debited_by) {
      return api::bad_body("the bureau has debited this premium; give the money back");
    }
    if (policy.phase != contracts::PolicyPhase::pending) return false;
    if (today > policy.from_day && today >= policy.to_day) {
      return api::bad_body("no day of cover is left");
    }
    return true;
  };
  TRY(PolicyChoice choice,
      choose_policies(call, {in.product.value_or(""), named_in(in.lines), in.period},
                      kReceivedLinesMax, /*takes_several=*/false, judge_as_before(before, judge)));
  TRY(refuse_other_amounts(call, in.lines, choice));
  if (before) return repeated_change(*before, std::move(choice));
  if (choice.policies.empty()) return unwritten_change(choice);
  contracts::PoliciesPremium content{
      {}, call.services.self, contracts::PremiumAnswer::received, {}};
  for (const ChosenPolicy& one : choice.policies) content.policies.push_back(one.id);
  return write_change(call, "policy received", contracts::make_operation(content, id), choice);
}

/// Returns how many orders that the bank had refused now go to this payee.
Result<std::size_t> readdress_orders(const ApiCall& call, const PolicyId& policy,
                                     const std::string& payee) {
  TRY(call.node.index.wait());
  TRY(const auto rows, call.services.store.scan_of(kClaimsOfPolicies, policy));
  std::size_t out = 0;
  for (const auto& row : rows) {
    const auto claim = contracts::find_claim(call.services.state(), row.key.second);
    for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
      if (call.node.payments.readdress(decision_id(row.key.second, number), payee)) ++out;
    }
  }
  return out;
}

/// The second member states the number again, so two persons have read it from the papers.
Result<PolicyPayee> take_payee(const ApiCall& call, const PolicyId& policy, const PayeeScope& scope,
                               const std::string& number, const std::string& paper) {
  static std::mutex changing;
  const std::lock_guard lock(changing);
  const LocalStore& store = call.services.store;
  TRY(const auto stored, store.get(kPayees, policy));
  PolicyPayee out = stored.value_or(PolicyPayee());
  TRY(const Life life, life_of(call.services, policy));
  // An adult who names the payee of the childhood again names it for the later policies too.
  const bool is_new =
      number != out.payee || out.is_of_minor != scope.is_of_minor || life.is_payee_in_doubt;
  const MemberId& member = call.member.member.id;
  bool is_confirmed = false;
  if (!is_new) {
    out.proposed.clear();
  } else if (number == out.proposed) {
    if (member == out.proposed_by) return out;
    out = {{}, number, "", {}, scope.is_of_minor};
    is_confirmed = true;
  } else if (has_paper_number({{}, {}, "", paper})) {
    TRY(Roles({Role::data_officer}).require(call.member));
    out.proposed = number;
    out.proposed_by = member;
  } else {
    return api::bad_body(out.proposed.empty()
                             ? "'form' must be the number of the paper that names the payee"
                             : "another number was proposed. Compare it with the papers; to "
                               "replace the proposal, give 'form'");
  }
  TRY(api::log_action(call.services, call.member, "policy payee", policy.hex(),
                      (out.proposed.empty() ? "set " : "proposed ") + masked_recipient(number) +
                          (paper.empty() ? "" : ", form " + paper)));
  Changes changes;
  for (const PolicyId& one : scope.policies) {
    if (one == policy || is_confirmed) changes.put(kPayees, one, out);
  }
  if (is_confirmed)
    changes.put(kPayeeTimes, policy, std::max(call.services.clock(), life.alive_at + 1));
  store.commit(std::move(changes));
  return out;
}

Result<v1::SetPayee::Out> set_payee(const DeathFetcher& deaths, const ApiCall& call,
                                    const v1::SetPayee::In& in) {
  TRY(require_policy_life(call.services));
  const PolicyId& id = in.policy;
  const auto policy = contracts::find_policy(call.services.state(), id);
  if (!policy || policy->insurer() != call.services.self) {
    return fail(Errc::not_found, "no such policy here");
  }
  TRY(const std::string number, v1::number_of(call.services, in.person));
  const auto read = read_person_number(number, call.services.genesis.person_id_systems);
  if (read && !read->defect.empty()) return api::bad_body("the payee's number: " + read->defect);
  if (read && is_minor(*read, civil_date(api::civil_today(call.services)))) {
    return api::bad_body("that payee is under 18; name a guardian");
  }
  TRY(const PayeeScope scope, payee_scope(call.services, id));
  if (std::ranges::count(scope.policies, id) == 0) {
    return api::bad_body(
        "the person begins this policy as an adult; name its payee from the 18th birthday on");
  }
  TRY(api::log_looks(call.services, call.member, "death question", {number}));
  deaths.ask_about({{number, id}});
  if (api::has_died(call.services, number)) {
    return api::bad_body("an officer has recorded the death of that payee; name another one");
  }
  TRY(const bool is_stated_dead, is_dead(call.services, number, /*or_by_bill=*/true));
  if (is_stated_dead) {
    return api::bad_body(
        "a bill states the death of that payee; name another one, or first have that death denied");
  }
  TRY(const PolicyPayee payee, take_payee(call, id, scope, number, in.form));
  const bool is_set = payee.proposed.empty();
  std::size_t changed = 0;
  for (const PolicyId& one : scope.policies) {
    if (!is_set) continue;
    TRY(const std::size_t orders, readdress_orders(call, one, number));
    changed += orders;
  }
  return v1::SetPayee::Out{.policy = id,
                           .policies = scope.policies,
                           .state = is_set ? "set" : "proposed",
                           .payee = masked_recipient(number),
                           .orders_changed = changed};
}

}  // namespace

std::vector<ApiRoute> policy_money_routes(const DeathFetcher& deaths) {
  const auto set = [&deaths](const ApiCall& call, const v1::SetPayee::In& in) {
    return set_payee(deaths, call, in);
  };
  return {
      v1::route<v1::ReceivePremiums>(receive_premiums),
      v1::route<v1::SetPayee>(set),
  };
}

}  // namespace baolian::node
