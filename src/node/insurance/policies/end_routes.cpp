/// The early end of policies. The checks repeat those of the chain, so that one bad line does not
/// stop the others.
#include <algorithm>
#include <array>

#include "contracts/calendar.h"
#include "contracts/policies/policies.h"
#include "node/claims/common/deaths.h"
#include "node/insurance/policies/death_records.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/life_requests.h"
#include "node/insurance/policies/life_routes.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/store/policy_life.h"

namespace baolian::node {
namespace {

constexpr std::size_t kEndLinesMax = 500;
constexpr std::size_t kEndRowsOfCall = 20'000;

enum class EndReason : std::uint8_t { unpaid = 1, no_consent, left, death, request, alive };
constexpr auto enum_names(EndReason) {
  return std::to_array<std::string_view>(
      {"", "unpaid", "no_consent", "left", "death", "request", "alive"});
}

struct EndRequest {
  EndReason reason{EndReason::request};
  std::optional<std::uint32_t> last_day;  ///< nullopt: it never began
  std::string paper;
  std::string code;
  bool person_signs = false;
  bool officer_signs = false;
  bool takes_all = false;

  bool is_about_death() const { return reason == EndReason::death || reason == EndReason::alive; }
  bool is_of_one_policy() const { return person_signs || !code.empty(); }
};

Result<void> check_end_evidence(const EndRequest& end) {
  const int signers = int{end.person_signs} + int{end.officer_signs} + int{!end.code.empty()};
  if (end.reason == EndReason::request && signers != 1) {
    return api::bad_body(
        "show in one way that the person wants the end: with a one-time code (--code-file), the "
        "person's own key (--person-key), or a form that an officer of the bureau approves "
        "(--form, --output)");
  }
  if (end.reason != EndReason::request && end.is_of_one_policy()) {
    return api::bad_body("a code or a key is only for the reason 'request'");
  }
  if (end.reason <= EndReason::no_consent && end.officer_signs) {
    return api::bad_body("an officer signs only for the reasons left, death and request");
  }
  if (end.officer_signs && !has_paper_number({{}, {}, "", end.paper})) {
    return api::bad_body(
        "'form' must be the number of the certificate or form for the officer, with at least one "
        "digit");
  }
  return ok();
}

Result<EndRequest> read_end(const ApiCall& call, const v1::EndPolicies::In& in) {
  EndRequest out;
  TRY(out.reason, api::one_of<EndReason>(in.reason, "reason"));
  TRY(out.paper, api::form_reference(in.form));
  if (enum_name(out.reason).size() + 1 + out.paper.size() > ConsentForm::kReferenceBytesMax) {
    return api::bad_body("'form' is too long");
  }
  TRY(out.code, api::read_one_time_code(in.code));
  out.person_signs = in.person_signs;
  out.officer_signs = in.officer_signs;
  out.takes_all = in.all;
  const bool is_death = out.reason == EndReason::death;
  out.officer_signs |= out.is_about_death();
  TRY(check_end_evidence(out));
  const bool never_began = out.reason <= EndReason::no_consent;
  if (out.takes_all && (!never_began || in.lines)) {
    return api::bad_body("'all' stands in place of 'lines', for the reasons unpaid and no_consent");
  }
  if (never_began || out.reason == EndReason::alive) {
    if (in.last_day) return api::bad_body("such a policy has no 'last_day'");
    return out;
  }
  const std::uint32_t today = api::civil_today(call.services);
  TRY(out.last_day,
      v1::day_of(in.last_day, "last_day", is_death ? std::nullopt : std::optional(today)));
  if (is_death && out.last_day == 0U) return api::bad_body("'last_day' is not possible");
  if (is_death && *out.last_day > today) return api::bad_body("'last_day' is yet to come");
  if (!is_death && *out.last_day < today) {
    return api::bad_body("'last_day' must be today or later; only a death ends cover in the past");
  }
  return out;
}

bool is_shortened(const contracts::PolicyState& policy, std::optional<std::uint32_t> last_day) {
  return last_day && policy.holds_its_days() && *last_day < policy.to_day;
}

/// A death from protocol version 3 has no record that a later day could correct.
Result<void> check_day_of_earlier_death(
    const Services& services, std::uint32_t day,
    const std::vector<std::pair<PolicyId, contracts::PolicyState>>& all) {
  const auto last = std::ranges::max_element(all, {}, [](const auto& one) {
    return std::pair(one.second.holds_its_days(), one.second.to_day);
  });
  if (last == all.end() || contracts::find_death(services.state(), last->first)) return ok();
  const contracts::PolicyState& policy = last->second;
  TRY(const Life life, life_of(services, last->first));
  const std::optional<Death>& death = life.death;
  if (!death || !death->is_confirmed || !death->is_before(day) || policy.life.ended_at == TimeMs{})
    return ok();
  const bool is_cut = policy.holds_its_days()
                          ? policy.to_day == death->day
                          : death->is_before(policy.from_day) && policy.from_day <= day;
  if (!is_cut) return ok();
  return api::bad_body(
      "a death is recorded already, and the person has no cover from " +
      contracts::civil_date_text(policy.holds_its_days() ? policy.to_day + 1 : policy.from_day) +
      " on. If the recorded day was too early, enrol the rest of the policy year with 'baolian "
      "policy enrol-past --again', and repeat this");
}

/// If a death shortens no policy, the newest one carries its record.
Result<bool> judge_death(const Services& services, std::uint32_t day, const PolicyId& id,
                         const contracts::PolicyState& policy) {
  if (is_shortened(policy, day)) return true;
  if (const auto known = recorded_death(services.state(), id); known > 0U) return known != day;
  TRY(const auto all, policies_of_same_person(services, id));
  TRY(check_day_of_earlier_death(services, day, all));
  for (const auto& [other_id, other] : all) {
    const bool is_newer = std::tie(other.to_day, other_id) > std::tie(policy.to_day, id);
    if (is_shortened(other, day) || recorded_death(services.state(), other_id) > 0U || is_newer)
      return false;
  }
  return true;
}

/// A death that this insurer has not recorded on the chain is taken back on all policies.
Result<bool> judge_alive(const Services& services, const PolicyId& id) {
  if (recorded_death(services.state(), id) != kNoDeath) return true;
  TRY(const auto all, policies_of_same_person(services, id));
  TRY(const Life life, life_of(services, id));
  return life.death && life.death->is_confirmed && std::ranges::all_of(all, [&](const auto& one) {
           return recorded_death(services.state(), one.first) == kNoDeath;
         });
}

Result<bool> judge_end(const Services& services, const EndRequest& end, const PolicyId& id,
                       const contracts::PolicyState& policy) {
  if (end.reason == EndReason::death)
    return judge_death(services, end.last_day.value_or(0), id, policy);
  if (end.reason == EndReason::alive) return judge_alive(services, id);
  // The chain takes no end behind a death, and the correction of that death would restore the days.
  if (const std::uint32_t covered = policy.last_covered_day();
      !is_shortened(policy, end.last_day.value_or(0))) {
    TRY(const std::uint32_t if_alive, restored_last_day(services, id, policy, std::nullopt));
    if (if_alive > std::max(covered, end.last_day.value_or(0))) {
      return api::bad_body(
          "a recorded death has ended this policy, so no other end is recorded. If the person is "
          "alive, take the death back first (--reason alive), and repeat this");
    }
  }
  if (!policy.holds_its_days()) return false;
  if (end.reason == EndReason::unpaid && policy.phase != contracts::PolicyPhase::pending) {
    return api::bad_body("the premium of this policy is paid");
  }
  if (end.is_of_one_policy() && policy.phase == contracts::PolicyPhase::pending) {
    return api::bad_body("this policy waits for its premium; end it with the reason unpaid");
  }
  if (end.reason == EndReason::no_consent) {
    const Bytes others = contracts::keys::subject_consents(policy.subject);
    if (policy.consent.attested_at != TimeMs{} ||
        !services.state().scan(others, others, 1).empty()) {
      return api::bad_body("the person has given a consent");
    }
    if (services.state().read(contracts::keys::policy_total(id))) {
      return api::bad_body(
          "this policy has payouts or opening balances; get its consent with 'baolian policy "
          "confirm', or end it for another reason");
    }
    if (services.clock() < policy.enrolled_at + contracts::kConsentWaitMs) {
      return api::bad_body("the person has 30 days from the enrolment to consent");
    }
  }
  if (end.reason == EndReason::left &&
      policy.premium_source != contracts::PremiumSource::policyholder) {
    return api::bad_body(
        "no policyholder pays for this policy, so the person must ask for the end");
  }
  if (!end.last_day || *end.last_day < policy.to_day) {
    if (end.reason != EndReason::left || end.officer_signs ||
        contracts::is_group_product(services.state(), policy)) {
      return true;
    }
    return api::bad_body(
        "persons can also pay for this product themselves, so an officer of the bureau approves "
        "the policyholder's notice (--form, --output)");
  }
  if (policy.life.ended_at != TimeMs{}) return false;
  return api::bad_body("the cover ends on " + contracts::civil_date_text(policy.to_day) +
                       " in any case");
}

/// The next page of all policies whose time to pay or to consent is over. Sets `next`.
/// The page of a repeated request has the policies of `before`, so it ends where it did then.
Result<PolicyChoice> choose_overdue(const ApiCall& call, const v1::EndPolicies::In& in,
                                    const EndRequest& end, const std::optional<v1::Changed>& before,
                                    std::optional<std::string>& next) {
  const Services& services = call.services;
  TRY(const ProductId product, v1::id_or_zeros<ProductId>(in.product, "product"));
  Bytes from;
  if (in.after) {
    TRY(from, v1::bytes_of_hex(in.after, "after"));
    from.push_back(0);
  }
  const auto rows =
      services.state().scan(contracts::keys::insurer_policies(services.self), from, kEndRowsOfCall);
  PolicyChoice out;
  if (rows.size() == kEndRowsOfCall) next = to_hex(rows.back().key);
  for (const ledger::KeyValue& row : rows) {
    const auto id = contracts::keys::last_id<PolicyId>(row.key);
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy || (!product.is_zero() && policy->product != product)) continue;
    const Result<bool> fits = before ? Result<bool>(std::ranges::contains(before->policies, id))
                                     : judge_end(services, end, id, *policy);
    if (!fits || !*fits) continue;
    if (!before && end.reason == EndReason::unpaid) {
      TRY(const auto refusal, services.store.get(kPremiumRefusals, id));
      if (!refusal || api::civil_today(services) <= refusal->pay_by()) continue;
    }
    out.policies.push_back({0, id, *policy});
    if (out.policies.size() < kEndLinesMax) continue;
    next = to_hex(row.key);
    break;
  }
  return out;
}

v1::EndPolicies::Out end_answer(v1::Changed changed) {
  return {.result = {.changed = std::move(changed)}};
}

Result<v1::EndPolicies::Out> write_end(const ApiCall& call, const RequestId& id,
                                       const EndRequest& end, const PolicyChoice& choice) {
  if (choice.policies.empty()) return end_answer(unwritten_change(choice));
  if (end.is_of_one_policy() && choice.policies.size() > 1) {
    TRY(const PolicyId first, original_policy(call.services, choice.policies[0].id));
    TRY(const PolicyId second, original_policy(call.services, choice.policies[1].id));
    if (first == second) {
      return api::bad_body(
          "this policy has two numbers, so an officer of the bureau approves the person's form "
          "(--form, --output)");
    }
    return api::bad_body("a code or a key ends one policy; name it or its product");
  }
  const std::string reference =
      std::string(enum_name(end.reason)) + (end.paper.empty() ? "" : " " + end.paper);
  KeptForms forms;
  forms.taken_by = call.member.member.signing_key;
  contracts::PoliciesEnd content;
  for (const ChosenPolicy& one : choice.policies) {
    forms.forms.push_back(new_form(contracts::enrolment_consent(one.id), "", reference));
    const bool began = end.last_day && one.state.phase != contracts::PolicyPhase::pending;
    const std::uint32_t never = std::min(end.last_day.value_or(UINT32_MAX), one.state.from_day - 1);
    std::uint32_t last_day = began ? *end.last_day : never;
    if (end.is_about_death() && !is_shortened(one.state, end.last_day)) {
      TRY(last_day, restored_last_day(call.services, one.id, one.state, end.last_day));
    }
    content.lines.push_back({one.id, last_day, commitment_of(forms.forms.back())});
  }
  if (end.is_about_death()) {
    content.died_on = end.last_day.value_or(0);
    TRY(stamp_deaths(call.services, content));
  }
  call.services.forms.keep(forms);
  ledger::Operation operation = contracts::make_operation(content, id);
  if (end.officer_signs) {
    v1::EndPolicies::Out out;
    TRY(out.result, for_officer(call, operation, {.version = {}, .ends = forms.forms}, choice));
    return out;
  }
  if (end.is_of_one_policy()) {
    ShownForms evidence = shown(forms);
    evidence.forms.front().code = end.code;
    const api::StaffAction action{call, "policy end", content.lines.front().policy.hex()};
    TRY(action.log_form(evidence.forms.front(), end.person_signs));
    if (end.person_signs) {
      v1::EndPolicies::Out out = end_answer(unwritten_change(choice));
      const v1::WrittenOrToSign asked = api::to_sign(call, operation);
      out.for_person = v1::ForPerson{asked.request_id, *asked.to_sign};
      return out;
    }
    TRY(operation.cosignatures.emplace_back(),
        action.step(call.node.attestation.attest(operation, evidence)));
  }
  TRY(v1::Changed changed, write_change(call, "policy end", operation, choice));
  return end_answer(std::move(changed));
}

}  // namespace

Result<v1::EndPolicies::Out> end_policies_early(const ApiCall& call,
                                                const v1::EndPolicies::In& in) {
  TRY(require_policy_life(call.services));
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto before, changed_before(call, id));
  const Result<EndRequest> read = read_end(call, in);
  // A day that the first request could name may be too long ago now.
  if (before && !read) return end_answer(*before);
  TRY(const EndRequest end, read);
  const auto judge = [&](const PolicyId& policy, const contracts::PolicyState& state) {
    return judge_end(call.services, end, policy, state);
  };
  PolicySelection named{.product = in.product.value_or("")};
  if (in.lines) named.lines = *in.lines;
  v1::NextEnds page;
  TRY(PolicyChoice choice, end.takes_all
                               ? choose_overdue(call, in, end, before, page.next)
                               : choose_policies(call, named, kEndLinesMax, /*takes_several=*/true,
                                                 judge_as_before(before, judge),
                                                 /*takes_person=*/end.is_about_death()));
  if (before) {
    v1::EndPolicies::Out out = end_answer(repeated_change(*before, std::move(choice)));
    if (end.takes_all) out.page = std::move(page);
    return out;
  }
  if (end.officer_signs) {
    TRY(refuse_without_forms(call.services, choice));
  }
  if (end.reason == EndReason::alive && choice.policies.empty() && choice.refused.empty())
    return api::bad_body("this insurer has no record of this person's death now");
  TRY(v1::EndPolicies::Out out, write_end(call, id, end, choice));
  if (end.takes_all) out.page = std::move(page);
  return out;
}

std::vector<ApiRoute> policy_end_routes() {
  return {v1::route<v1::EndPolicies>(end_policies_early)};
}

}  // namespace baolian::node
