#include "node/insurance/policies/class_change.h"

#include <map>

#include "claims/cover_years.h"
#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "contracts/policies/policies.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/insurance/policies/enrolment.h"
#include "node/insurance/policies/life_routes.h"
#include "node/insurance/policies/policy_consents.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/person_policies.h"

namespace baolian::node {
namespace {

/// In the form of the end, before the id of the new class. So the officer sees the change, and
/// sending the signed file completes it.
constexpr std::string_view kNewClassMark = " -> class ";

struct ClassChange {
  PolicyId id;
  contracts::PolicyState old;
  std::uint32_t from_day = 0;
  input::EnrolmentTerms terms{};
  std::uint8_t new_class = 0;

  bool has_ended() const { return old.life.ended_at != TimeMs{}; }
};

Result<ClassChange> read_class_change(const ApiCall& call, const PolicyId& id,
                                      const std::string& named, std::uint32_t from_day) {
  const auto old = contracts::find_policy(call.services.state(), id);
  if (!old || old->insurer() != call.services.self) {
    return fail(Errc::not_found, "this insurer has no such policy");
  }
  ClassChange out{id, *old, from_day};
  if (old->phase != contracts::PolicyPhase::active || from_day <= old->from_day) {
    return api::bad_body("the policy has no cover before that day; end it and enrol again");
  }
  if (out.has_ended() ? from_day != old->to_day + 1 : from_day > old->to_day) {
    return api::bad_body("the cover ends on " + contracts::civil_date_text(old->to_day) +
                         "; check the policy and 'from'");
  }
  const v1::EnrolmentInput same{.product = old->product.hex(),
                                .choices = {.version = old->product_version}};
  TRY(api::EnrolledProduct product, api::read_enrolled_product(call, same, /*must_exist=*/true));
  out.terms = *std::move(product.terms);
  input::LineNote note;
  const auto* const chosen = out.terms.choose_class(named, std::nullopt, note);
  if (chosen == nullptr) return api::bad_body(note.reason());
  if (chosen->id == old->premium_class) return api::bad_body("the policy has this class already");
  out.new_class = chosen->id;
  return out;
}

Result<std::optional<ChosenPolicy>> find_successor(const Services& services,
                                                   const ClassChange& change) {
  TRY(const auto all, policies_of_same_person(services, change.id));
  for (const auto& [id, one] : all) {
    if (one.product != change.old.product || !one.holds_its_days()) continue;
    if (one.from_day != change.from_day) continue;
    if (one.premium_class == change.new_class) return std::optional(ChosenPolicy{0, id, one});
    return api::bad_body("policy " + id.hex() + " follows in another class; change that one");
  }
  return std::optional<ChosenPolicy>();
}

Result<v1::EnrolmentInput> checked_successor(const ApiCall& call, const ClassChange& change) {
  const Services& services = call.services;
  const contracts::PolicyState& old = change.old;
  TRY(const auto row, services.store.get(kEnrolledPolicies, change.id));
  if (!row) {
    return fail(Errc::not_found,
                "the enrolment of this policy is not kept here; end it and enrol again");
  }
  if (contracts::standing_of(services.state(), services.self) == contracts::Standing::leaving) {
    return api::bad_body("an insurer that is leaving the network enrols nobody");
  }
  if (!change.has_ended()) {
    if (change.from_day <= api::civil_today(services)) {
      return api::bad_body("the new class can begin tomorrow at the earliest; name a later day");
    }
    if (!has_confirmed_consent(services, change.id)) {
      return api::bad_body("the policy has no effective consent; see 'baolian policy confirm'");
    }
  }
  if (!api::source_without_debit(services, old)) {
    return api::bad_body(
        "the product takes no direct payment, so a new class would debit a second premium; "
        "change the class at the renewal");
  }
  v1::EnrolmentInput out = api::same_enrolment(services, old, *row);
  const auto expires = contracts::civil_day(old.consent.to, services.genesis.utc_offset_minutes);
  if (expires > change.from_day) out.choices.consent_to = contracts::civil_date_text(expires - 1);
  const auto period = claims::cover_period(services.state(), change.id, old);
  v1::EnrolLineInput& line = out.lines.front();
  line.premium_class = std::to_string(change.new_class);
  line.from = contracts::civil_date_text(change.from_day);
  line.to = contracts::civil_date_text(period.agreed_last_day);
  TRY(api::check_before_end(call, out));
  return out;
}

/// Returns what an officer must sign first, if anything.
Result<std::optional<v1::OfficerPart>> end_old_class(const ApiCall& call, const ClassChange& change,
                                                     const v1::ChangeClass::In& in) {
  if (in.consent_code.empty() && !in.without_consent_code) {
    return api::bad_body(
        "the new policy needs its own consent. Give the person's code (--consent-code-file), or "
        "--without-consent-code if the bureau's list has the person or the consent will follow");
  }
  const bool is_of_group = contracts::is_group_product(call.services.state(), change.old);
  v1::EndPolicies::In end{.reason = "request",
                          .last_day = contracts::civil_date_text(change.from_day - 1),
                          .code = in.code};
  end.lines.emplace().push_back({.policy = change.id.hex()});
  if (has_paper_number({{}, {}, "", in.form})) {
    end.form = in.form + std::string(kNewClassMark) + std::to_string(change.new_class);
    end.officer_signs = true;
  } else if (in.code.empty()) {
    if (!in.form.empty()) return api::bad_body("the number of the form (--form) needs a digit");
    if (!is_of_group) {
      return api::bad_body(
          "show that the person wants the change: with a one-time code for an end (--code-file), "
          "or the number of a form that an officer of the bureau approves (--form, --output)");
    }
    end.reason = "left";
  }
  TRY(v1::EndPolicies::Out ended, end_policies_early(call, end));
  const auto& refused = ended.result.changed.refused;
  if (!refused.empty()) return api::bad_body(refused.front().reason);
  return std::move(ended.result.for_officer);
}

Result<void> confirm_successor(const ApiCall& call, const ChosenPolicy& policy,
                               const std::string& code) {
  if (has_confirmed_consent(call.services, policy.id)) return ok();
  TRY(const KeptForm form, call.services.forms.find(policy.state.consent.evidence));
  ShownForms open;
  open.forms.push_back({contracts::enrolment_consent(policy.id), form, code});
  api::confirm_consents(call, open);
  return ok();
}

Result<v1::ChangeClass::Out> change_class(const ApiCall& call, const v1::ChangeClass::In& in) {
  const Services& services = call.services;
  TRY(require_policy_life(services));
  TRY(const PolicyId id, api::id_from<PolicyId>(in.policy, "'policy'"));
  TRY(const std::uint32_t from_day, v1::day_of(in.from, "from"));
  TRY(const std::string code, api::read_one_time_code(in.consent_code));
  TRY(const ClassChange change, read_class_change(call, id, in.premium_class, from_day));
  v1::ChangeClass::Out out;
  for (const contracts::ProductClass& one : change.terms.classes) {
    if (one.id == change.old.premium_class) out.old_premium_fen = one.premium;
    if (one.id == change.new_class) out.new_premium_fen = one.premium;
  }
  TRY(auto successor, find_successor(services, change));
  if (successor) {
    TRY(confirm_successor(call, *successor, code));
  } else {
    TRY(v1::EnrolmentInput enrolment, checked_successor(call, change));
    if (!change.has_ended()) {
      TRY(out.for_officer, end_old_class(call, change, in));
      if (out.for_officer) return out;
    }
    if (!code.empty()) enrolment.lines.front().code = in.consent_code;
    TRY(enrol_in_new_class(call, enrolment));
    TRY(successor, find_successor(services, change));
    if (!successor)
      return api::bad_body("another policy has some of these days; see 'policy list'");
  }
  TRY(const auto row, services.store.get(kEnrolledPolicies, id));
  TRY(const auto numbers, numbers_of_person(services, row ? row->person : ""));
  if (numbers.size() > 1) out.has_other_number = true;
  out.policy = successor->id;
  out.has_consent = has_confirmed_consent(services, successor->id);
  return out;
}

}  // namespace

Result<std::optional<v1::EnrolmentInput>> enrolment_after(const ApiCall& call,
                                                          const contracts::PoliciesEnd& end) {
  std::optional<v1::EnrolmentInput> out;
  // A policy ends with its repetitions, and continues under the added number.
  std::map<PolicyId, contracts::EndLine> lines;
  for (const contracts::EndLine& one : end.lines) {
    TRY(const PolicyId original, original_policy(call.services, one.policy));
    if (original != one.policy || !lines.contains(original)) lines.insert_or_assign(original, one);
  }
  if (lines.size() != 1) return out;
  const contracts::EndLine& line = lines.begin()->second;
  TRY(const KeptForm kept, call.services.forms.find(line.evidence));
  const std::string& reference = kept.form.reference;
  const std::size_t at = reference.rfind(kNewClassMark);
  if (!reference.starts_with("request ") || at == std::string::npos) return out;
  TRY(const ClassChange change,
      read_class_change(call, line.policy, reference.substr(at + kNewClassMark.size()),
                        line.last_day + 1));
  TRY(const auto successor, find_successor(call.services, change));
  if (successor) return out;
  TRY(out, checked_successor(call, change));
  return out;
}

Result<void> enrol_in_new_class(const ApiCall& call, const v1::EnrolmentInput& enrolment) {
  const v1::EnrolLineInput& line = enrolment.lines.front();
  const auto done = api::enrol_list_part(call, enrolment, *line.person->value + " " + *line.from);
  if (done && done->refused->empty()) return ok();
  const Error why = done ? api::bad_body(done->refused->front().reason) : done.error();
  return fail(why.code,
              "the old policy has ended, but the new one is not enrolled yet; repeat this by " +
                  *line.from + ": " + why.context);
}

std::vector<ApiRoute> policy_class_routes() { return {v1::route<v1::ChangeClass>(change_class)}; }

}  // namespace baolian::node
