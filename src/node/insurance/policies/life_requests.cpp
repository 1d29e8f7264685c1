#include "node/insurance/policies/life_requests.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "claims/cover_years.h"
#include "core/clock.h"
#include "crypto/base64.h"
#include "crypto/pedersen.h"
#include "node/claims/common/claim_index.h"
#include "node/insurance/policies/death_records.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// The oldest first. The node has the secrets of its customers, so it asks no evaluator.
Result<std::vector<ChosenPolicy>> policies_of_line(const Services& services,
                                                   const v1::NamedPolicy& line,
                                                   const ProductId& product) {
  if (line.policy.has_value() == line.person.has_value()) {
    return api::bad_body("name either 'policy' or 'person'");
  }
  std::vector<ChosenPolicy> out;
  const auto add = [&](const PolicyId& id) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy || policy->insurer() != services.self) return;
    if (product.is_zero() || policy->product == product) out.push_back({0, id, *policy});
  };
  if (line.policy) {
    TRY(const PolicyId id, api::id_from<PolicyId>(*line.policy, "'policy'"));
    add(id);
  } else {
    TRY(const std::string number, v1::number_of(services, *line.person));
    for (const auto& subject : subjects_of_insured(services, number)) {
      ledger::for_each_row(
          services.state(), contracts::keys::subject_policies(subject),
          [&](const ledger::KeyValue& row) { add(contracts::keys::last_id<PolicyId>(row.key)); });
    }
  }
  if (out.empty()) return fail(Errc::not_found, "this insurer has no such policy");
  std::ranges::sort(out, {}, [](const ChosenPolicy& one) { return one.state.enrolled_at; });
  return out;
}

/// An end concerns a policy with its repetitions under added numbers. Premiums and opening balances
/// concern only the original.
Result<void> choose_repetitions(const Services& services, bool is_end,
                                std::vector<ChosenPolicy>& named) {
  std::set<PolicyId> originals;
  for (const ChosenPolicy& one : named) {
    TRY(const PolicyId original, original_policy(services, one.id));
    originals.insert(original);
  }
  TRY(const auto all, policies_of_same_person(services, named.back().id));
  for (const auto& [id, policy] : all) {
    TRY(const PolicyId original, original_policy(services, id));
    if (!originals.contains(original)) continue;
    if (!is_end && id != original) {
      std::erase_if(named, [&](const ChosenPolicy& one) { return one.id == id; });
    } else if (!std::ranges::contains(named, id, &ChosenPolicy::id)) {
      named.push_back({0, id, policy});
    }
  }
  return ok();
}

/// Policies of the same persons that go on after the new last day, such as a renewal.
Result<std::vector<PolicyId>> remaining_policies(const Services& services,
                                                 const contracts::PoliciesEnd& content) {
  std::set<PolicyId> ids;
  for (const contracts::EndLine& line : content.lines) {
    TRY(const auto all, policies_of_same_person(services, line.policy));
    for (const auto& [id, policy] : all) {
      if (policy.holds_its_days() && policy.to_day > content.died_on.value_or(line.last_day))
        ids.insert(id);
    }
  }
  for (const contracts::EndLine& line : content.lines) ids.erase(line.policy);
  return std::vector<PolicyId>(ids.begin(), ids.end());
}

/// None: it was done before. If no policy fits, the newest one says why.
Result<std::vector<ChosenPolicy>> fitting_policies(const std::vector<ChosenPolicy>& all,
                                                   const JudgePolicy& judge) {
  std::vector<ChosenPolicy> out;
  for (const ChosenPolicy& one : all) {
    const auto fits = judge(one.id, one.state);
    if (fits && *fits) out.push_back(one);
    if (!fits && out.empty() && &one == &all.back()) return fits.error();
  }
  return out;
}

/// From the trace, so that no bill is opened.
bool is_discharged_after(const contracts::Decision& decision, std::uint32_t day) {
  return std::ranges::any_of(decision.trace, [&](const contracts::TraceStep& step) {
    return std::ranges::any_of(step.inputs, [&](const contracts::TraceInput& one) {
      return one.name == "discharged_day" && one.value > std::int64_t{day};
    });
  });
}

/// Payouts for stays that ended after the new last day. They stand, so a person must look at them.
Result<std::vector<ClaimId>> claims_after_end(const ApiCall& call,
                                              const contracts::PoliciesEnd& content) {
  const Services& services = call.services;
  TRY(call.node.index.wait());
  std::vector<ClaimId> out;
  for (const contracts::EndLine& line : content.lines) {
    TRY(const auto rows, services.store.scan_of(kClaimsOfPolicies, line.policy));
    for (const auto& row : rows) {
      const ClaimId& claim = row.key.second;
      const auto payout = contracts::find_payout(services.state(), claim);
      if (!payout) continue;
      const auto posted = contracts::find_decision(services.state(), claim, payout->number);
      const auto kept = services.openings.find(posted ? posted->decision : Commitment{});
      if (!kept) continue;
      const auto decided = decode<contracts::Decision>(kept->file.decision);
      if (decided && decided->payable > 0 &&
          is_discharged_after(*decided, content.died_on.value_or(line.last_day))) {
        out.push_back(claim);
      }
    }
  }
  return out;
}

Result<v1::Changed> written_change(const ApiCall& call, const ledger::Operation& operation,
                                   const PolicyChoice& choice, const v1::WriteReceipt& receipt) {
  v1::Changed out = unwritten_change(choice);
  out.written = receipt;
  out.policies = changed_policies(operation);
  const auto end = contracts::content_of<contracts::PoliciesEnd>(operation);
  if (end && end->died_on) {
    TRY(add_corrected_cover(call.services, *end, receipt.block_time_ms, out));
  }
  if (end && end->died_on != 0U) {
    TRY(out.claims_after_end, claims_after_end(call, *end));
    TRY(out.remaining_policies, remaining_policies(call.services, *end));
  }
  return out;
}

}  // namespace

Result<void> require_policy_life(const Services& services) {
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer)) {
    return fail(Errc::not_authorized, "only an insurer has policies");
  }
  return ok();
}

void PolicyChoice::refuse(std::size_t index, const Error& why) {
  refused.push_back({index, why.context});
}

Result<PolicyChoice> choose_policies(const ApiCall& call, const PolicySelection& named,
                                     std::size_t lines_max, bool takes_several,
                                     const JudgePolicy& judge, bool takes_person) {
  TRY(const ProductId product, v1::id_or_zeros<ProductId>(named.product, "product"));
  const std::vector<v1::NamedPolicy>& lines = named.lines;
  if (lines.empty() || lines.size() > lines_max) {
    return api::bad_body(fmt::format("'lines' must have 1 to {} policies or persons", lines_max));
  }
  TRY(const std::uint32_t begins_by, v1::day_of(named.period.begins_by, "begins_by", UINT32_MAX));
  TRY(const std::uint32_t lasts_until, v1::day_of(named.period.lasts_until, "lasts_until", 0U));
  PolicyChoice out;
  std::set<PolicyId> seen;
  const auto take = [&](std::size_t index) -> Result<void> {
    TRY(auto all, policies_of_line(call.services, lines[index], product));
    if (takes_person && (lines[index].policy || !product.is_zero())) {
      TRY(const auto same, policies_of_same_person(call.services, all.back().id));
      all.clear();
      for (const auto& [id, policy] : same) all.push_back({0, id, policy});
    }
    TRY(choose_repetitions(call.services, takes_several, all));
    const auto is_outside = [&](const ChosenPolicy& one) {
      return one.state.from_day > begins_by || one.state.to_day < lasts_until;
    };
    if (std::erase_if(all, is_outside) > 0 && all.empty()) {
      return api::bad_body(
          "the person has no policy in the period that the list names; correct its title or year");
    }
    TRY(const auto fitting, fitting_policies(all, judge));
    if (fitting.size() > 1 && !takes_several) {
      return api::bad_body("the person has several such policies; name the product or the policy");
    }
    const std::size_t before = out.policies.size();
    for (const ChosenPolicy& one : fitting) {
      const bool is_new = seen.insert(one.id).second;
      if (!is_new && !takes_several) return api::bad_body("an earlier line names this policy");
      if (is_new) out.policies.push_back({index, one.id, one.state});
    }
    if (out.policies.size() == before) ++out.unchanged;
    return ok();
  };
  for (std::size_t index = 0; index < lines.size(); ++index) {
    if (const auto taken = take(index); !taken) out.refuse(index, taken.error());
  }
  if (out.policies.size() > contracts::kPolicyLinesMax) {
    return api::bad_body("these persons have more than 1,000 policies; send fewer at once");
  }
  // The order of a list would show who belongs together.
  std::ranges::sort(out.policies, {}, &ChosenPolicy::id);
  return out;
}

Result<void> refuse_without_forms(const Services& services, PolicyChoice& choice) {
  std::set<Commitment> kept;
  for (ChosenPolicy& one : std::exchange(choice.policies, {})) {
    const Commitment evidence = one.state.consent.evidence;
    if (!kept.contains(evidence)) {
      const auto list = services.forms.find_operation(evidence);
      if (!list && list.error().code != Errc::not_found) return list.error();
      if (!list) {
        choice.refuse(one.index,
                      fail(Errc::not_found, "the enrolment form of policy " + one.id.hex() +
                                                " is not kept here; restore local/"));
        continue;
      }
      for (const KeptForm& form : list->forms) kept.insert(commitment_of(form));
    }
    choice.policies.push_back(std::move(one));
  }
  return ok();
}

v1::Changed unwritten_change(const PolicyChoice& choice) {
  return {.unchanged = choice.unchanged, .refused = choice.refused};
}

Result<std::optional<v1::Changed>> changed_before(const ApiCall& call, const RequestId& id) {
  TRY(const auto earlier, api::find_earlier(call.services, id));
  if (!earlier) return std::optional<v1::Changed>();
  v1::WriteReceipt receipt = v1::receipt_of(earlier->outcome, 0);
  receipt.repeated = true;
  TRY(v1::Changed out, written_change(call, earlier->operation, PolicyChoice(), receipt));
  return std::make_optional(std::move(out));
}

JudgePolicy judge_as_before(const std::optional<v1::Changed>& before, JudgePolicy judge) {
  if (!before) return judge;
  return [changed = before->policies, judge = std::move(judge)](
             const PolicyId& id, const contracts::PolicyState& state) -> Result<bool> {
    if (std::ranges::contains(changed, id)) return true;
    return judge(id, state);
  };
}

v1::Changed repeated_change(v1::Changed before, PolicyChoice choice) {
  for (const ChosenPolicy& one : choice.policies) {
    if (std::ranges::contains(before.policies, one.id)) continue;
    choice.refuse(one.index,
                  api::bad_body("the first request left this line out; send the line again"));
  }
  before.unchanged = choice.unchanged;
  before.refused = std::move(choice.refused);
  return before;
}

Result<v1::Changed> write_change(const ApiCall& call, const std::string& command,
                                 const ledger::Operation& operation, const PolicyChoice& choice) {
  const Stopwatch watch;
  const std::vector<PolicyId> ids = changed_policies(operation);
  const api::StaffAction action{
      call, command, ids.size() == 1 ? ids.front().hex() : fmt::format("{} policies", ids.size())};
  TRY(action.log("request " + operation.request_id.hex()));
  TRY(const OperationOutcome outcome, action.step(api::send(call.services, operation)));
  return written_change(call, operation, choice, v1::receipt_of(outcome, watch.ms()));
}

Result<v1::PreparedChange> for_officer(const ApiCall& call, const ledger::Operation& operation,
                                       OfficerPapers papers, const PolicyChoice& choice) {
  const Services& services = call.services;
  if (operation.content.size() > ledger::kOperationContentBytesMax) {
    return api::bad_body("these lines do not fit into one operation; send fewer at once");
  }
  const std::vector<PolicyId> ids = changed_policies(operation);
  // Whatever the policies are, so that one officer can open all parts of a file.
  const auto bureaus = bureaus_for(services, PolicyId{});
  if (bureaus.empty()) return fail(Errc::not_found, "this chain has no bureau that could sign");
  const bool is_end = papers.balances.empty();
  v1::OfficerPart part{.kind = is_end ? "end" : "balances",
                       .request_id = operation.request_id,
                       .institution = services.self,
                       .content_base64 = crypto::base64_encode(operation.content)};
  if (!is_end) {
    TRY(const Bytes own, seal_to_vault(services, services.self, encode(papers)));
    part.own_base64 = crypto::base64_encode(own);
  }
  TRY(papers.shown, show_policies(services, ids));
  TRY(const Bytes sealed, seal_to_vault(services, bureaus.front(), encode(papers)));
  part.forms_base64 = crypto::base64_encode(sealed);
  v1::PreparedChange out{unwritten_change(choice), std::move(part)};
  out.changed.policies = ids;
  return out;
}

Result<void> check_year_is_unused(const Services& services, const PolicyId& id) {
  const ledger::StateReader& state = services.state();
  const auto own = contracts::find_policy(state, id);
  if (!own) return fail(Errc::not_found, "this insurer has no such policy");
  TRY(const auto all, policies_of_same_person(services, id));
  claims::CoverPeriods periods;
  for (const auto& [other, policy] : all) {
    if (policy.product != own->product) continue;
    periods.push_back(claims::cover_period(state, other, policy));
  }
  for (const PolicyId& other : claims::year_of(std::move(periods), id)) {
    if (other == id || !state.read(contracts::keys::policy_total(other))) continue;
    return api::bad_body("policy " + other.hex() +
                         " of the same year has balances or a decision, which count already");
  }
  return ok();
}

Result<contracts::BalanceLine> commit_balance(const PolicyId& policy, const OpenedBalance& opened) {
  contracts::BalanceLine out;
  out.policy = policy;
  TRY(out.total, crypto::pedersen_commit(opened.total.amount, opened.total.blinding));
  for (const AccumulatorOpening& sum : opened.sums) {
    out.accumulators.push_back({sum.id, Commitment{}, accumulator_commitment(policy, sum)});
  }
  return out;
}

}  // namespace baolian::node
