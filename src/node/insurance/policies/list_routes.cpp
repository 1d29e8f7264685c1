// The policies of an insurer: their list, and one with its sums.
#include <algorithm>
#include <map>

#include "contracts/calendar.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/payee.h"
#include "node/claims/years/policy_years.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/policies_api.h"
#include "node/insurance/policies/policy_index.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/policy_life.h"

namespace baolian::node {
namespace {

/// Describes policies, without a person's number. Reads each product once.
class PolicyRows {
 public:
  explicit PolicyRows(const ApiCall& call) : call_(call) {}

  v1::PolicyRow row(const PolicyId& id, const contracts::PolicyState& policy) {
    const auto own =
        or_throw(call_.services.store.get(kEnrolledPolicies, id)).value_or(EnrolledPolicy());
    const auto time_if = [](bool has_it, TimeMs time) {
      return has_it ? std::optional(time) : std::nullopt;
    };
    v1::PolicyRow out{.policy = id,
                      .product = policy.product,
                      .product_version = policy.product_version,
                      .premium_class = policy.premium_class,
                      .class_name = class_name(policy),
                      .premium_source = std::string(enum_name(policy.premium_source)),
                      .from = contracts::civil_date_text(policy.from_day),
                      .to = contracts::civil_date_text(policy.to_day),
                      .state = std::string(shown_policy_state(policy)),
                      .holder = own.holder,
                      .county = own.county,
                      .by_guardian = policy.life.is_by_guardian,
                      .enrolled_ms = policy.enrolled_at,
                      .waits_since_ms = time_if(policy.phase == contracts::PolicyPhase::pending,
                                                policy.enrolled_at),
                      .ended_ms = time_if(policy.life.ended_at != TimeMs{}, policy.life.ended_at)};
    if (policy.phase != contracts::PolicyPhase::pending) return out;
    if (const auto refusal = or_throw(call_.services.store.get(kPremiumRefusals, id))) {
      out.premium_refusal = enum_name(refusal->reason);
      out.pay_by = contracts::civil_date_text(refusal->pay_by());
    }
    return out;
  }

 private:
  std::optional<contracts::BothLanguages> class_name(const contracts::PolicyState& policy) {
    const auto [known, is_new] = classes_.try_emplace({policy.product, policy.product_version});
    std::vector<contracts::ProductClass>& classes = known->second;
    if (is_new) {
      const auto product =
          contracts::find_product(call_.services.state(), policy.product, policy.product_version);
      if (product && product->content.is_zero()) {
        classes = contracts::Product().classes();
      } else if (const auto terms =
                     call_.node.contents.product(product ? product->content : Hash())) {
        classes = terms->classes();
      }
    }
    const auto found =
        std::ranges::find(classes, policy.premium_class, &contracts::ProductClass::id);
    return found == classes.end() ? std::nullopt : std::optional(found->name);
  }

  const ApiCall& call_;
  std::map<std::pair<ProductId, std::uint32_t>, std::vector<contracts::ProductClass>> classes_;
};

Result<v1::ListPolicies::Out> list_policies(const ApiCall& call, const v1::ListPolicies::In& in) {
  const Services& services = call.services;
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer)) {
    return fail(Errc::not_authorized, "only an insurer has policies");
  }
  const auto phase =
      in.state == "ended" ? kEndedEarly : enum_from_name<contracts::PolicyPhase>(in.state);
  if (!in.state.empty() && !phase) {
    return api::bad_body(
        "'state' must be one of active, pending, ended, lapsed, refund_due, refunded");
  }
  TRY(const ProductId product, v1::id_or_zeros<ProductId>(in.product, "product"));
  const PolicyId after = in.after.value_or(PolicyId());
  const std::size_t limit = std::clamp<std::uint64_t>(in.limit, 1, api::kPageMax);
  PolicyRows rows(call);
  v1::ListPolicies::Out out;
  // An enrolment may never have reached the chain, and the state may be newer than the index.
  const auto add = [&](const PolicyId& id) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (policy && policy->insurer() == services.self &&
        (product.is_zero() || policy->product == product) &&
        (!phase || listed_phase(*policy) == phase)) {
      out.policies.push_back(rows.row(id, *policy));
    }
  };
  if (in.holder.empty()) {
    TRY(call.node.index.wait());
    TRY(const std::vector<PolicyId> page, call.node.policies.list(product, phase, after, limit));
    std::ranges::for_each(page, add);
    if (page.size() == limit) out.next = page.back();
    return out;
  }
  const Salt holder = api::holder_key(services, in.holder);
  TRY(services.store.find_key(kPoliciesOfHolders, std::pair(holder, after), [&](const auto& key) {
    if (key.first != holder) return true;
    add(key.second);
    if (out.policies.size() == limit) out.next = key.second;
    return out.next.has_value();
  }));
  return out;
}

/// Decided claims of a policy year, from which its totals are computed.
Result<std::vector<ClaimId>> decided_claims(const ApiCall& call, const PolicyId& policy) {
  TRY(call.node.index.wait());
  TRY(const std::vector<PolicyId> policies, policies_of_year(call.services, policy));
  std::vector<ClaimId> out;
  for (const PolicyId& one : policies) {
    TRY(const auto rows, call.services.store.scan_of(kClaimsOfPolicies, one, LocalStore::kAllRows));
    for (const auto& row : rows) {
      const ClaimId& id = row.key.second;
      const auto claim = contracts::find_claim(call.services.state(), id);
      if (claim && claim->next_decision > 1 && !contracts::is_over(claim->phase)) out.push_back(id);
    }
  }
  return out;
}

/// Decisions of engine 5 write no sums to the chain, so the replay gives them.
Result<void> add_replayed_year(const ApiCall& call, const PolicyId& id, v1::ShowPolicy::Out& out) {
  Result<OpenedYear> opened = open_policy_year(call.services, call.node.contents, id);
  if (!opened && opened.error().code == Errc::busy) {
    opened = open_policy_year(call.services, call.node.contents, id);
  }
  if (!opened) return opened.error().code == Errc::not_found ? ok() : Result<void>(opened.error());
  const contracts::YearReplay& replayed = opened->replayed;
  v1::YearAmounts year{.policies = opened->policies,
                       .granted_fen = replayed.granted,
                       .paid_fen = replayed.paid,
                       .overpayment_fen = replayed.overpayment(),
                       .limit_used_fen = replayed.sums.total_paid};
  for (const contracts::YearBill& one : opened->year.bills)
    year.set_off_fen += one.decision.set_off();
  if (!opened->family.empty()) year.family = opened->family;
  out.year = std::move(year);
  out.accumulators.emplace();
  for (const auto& one : replayed.sums.values) out.accumulators->push_back({one.id, one.amount});
  return ok();
}

/// The sums of the decisions include orders that the journal has not paid.
Result<void> take_off_unpaid(const Services& services, const PolicyId& policy,
                             const std::vector<ClaimId>& claims_of_year, v1::ShowPolicy::Out& out) {
  std::uint64_t of_year = 0;
  std::uint64_t of_policy = 0;
  for (const ClaimId& id : claims_of_year) {
    TRY(const std::uint64_t unpaid, unpaid_amount(services, id));
    of_year += unpaid;
    const auto claim = contracts::find_claim(services.state(), id);
    if (claim && claim->policy == policy) of_policy += unpaid;
  }
  if (out.paid_fen) {
    out.unpaid_fen = std::min(of_policy, *out.paid_fen);
    *out.paid_fen -= *out.unpaid_fen;
  }
  if (out.year) {
    out.year->unpaid_fen = std::min(of_year, out.year->paid_fen);
    out.year->paid_fen -= out.year->unpaid_fen;
  }
  return ok();
}

Result<v1::ShowPolicy::Out> show_policy(const ApiCall& call, const v1::ShowPolicy::In& in) {
  const PolicyId& id = in.policy;
  const auto policy = contracts::find_policy(call.services.state(), id);
  if (!policy || policy->insurer() != call.services.self) {
    return fail(Errc::not_found, "no such policy here");
  }
  v1::ShowPolicy::Out out{.row = PolicyRows(call).row(id, *policy)};
  out.currency = call.services.genesis.currency;
  TRY(const std::string payee, named_payee(call.services, id));
  if (!payee.empty()) out.payee = masked_recipient(payee);
  TRY(const auto chosen, call.services.store.get(kPayees, id));
  if (chosen && !chosen->proposed.empty()) out.proposed_payee = masked_recipient(chosen->proposed);
  const auto total = ledger::read_as<contracts::PolicyTotal>(call.services.state(),
                                                             contracts::keys::policy_total(id));
  const auto paid = call.services.openings.sum(total ? total->total : GroupElement{});
  // The totals are computed from the bills of these claims. Before the first decision there are
  // none.
  TRY(const std::vector<ClaimId> claims, decided_claims(call, id));
  if (!claims.empty()) {
    TRY(const ClaimView view,
        call.services.access.view_claims(call.member, claims, "sums of policy " + id.hex()));
    out.access_height = view.height;
    if (!view.denied.empty()) {
      out.denial = v1::AccessDenial{"denied",
                                    std::string(contracts::code_name(view.denied.begin()->second))};
      return out;
    }
  }
  if (paid) out.paid_fen = paid->amount;
  TRY(add_replayed_year(call, id, out));
  TRY(take_off_unpaid(call.services, id, claims, out));
  return out;
}

}  // namespace

std::string_view shown_policy_state(const contracts::PolicyState& policy) {
  return listed_phase(policy) == kEndedEarly ? "ended" : enum_name(policy.phase);
}

std::vector<ApiRoute> policy_list_routes() {
  return {
      v1::route<v1::ListPolicies>(list_policies),
      v1::route<v1::ShowPolicy>(show_policy),
  };
}

}  // namespace baolian::node
