// Who is insured: the counts of a product's enrolment, and the policies of one person.
#include <algorithm>
#include <map>

#include "contracts/calendar.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/consortium/administration/insured_api.h"
#include "node/consortium/administration/routes.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/policies_api.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Bounds time and memory of one request. A city's product has millions of policies.
constexpr std::uint64_t kPoliciesCounted = 100'000;

std::string enrolment_state(const Services& services, const PolicyId& id,
                            const contracts::EnrolmentConsent& consent) {
  const bool has_own = consent.attested_at != TimeMs{} && consent.revoked_at == TimeMs{} &&
                       consent.to > services.clock();
  if (has_own || has_confirmed_consent(services, id, /*for_all_stays=*/true)) return "confirmed";
  if (consent.revoked_at != TimeMs{}) return "revoked";
  if (consent.to <= services.clock()) return "consent_over";
  return or_throw(services.store.get(kAttestorAnswers, id)).value_or("not_asked");
}

Result<v1::CountEnrolment::Out> count_enrolment(const ApiCall& call,
                                                const v1::CountEnrolment::In& in) {
  const Services& services = call.services;
  TRY(const std::uint32_t from, v1::day_of(in.from, "from", 0));
  TRY(const std::uint32_t to, v1::day_of(in.to, "to", UINT32_MAX));
  if (to < from) return api::bad_body("the period ends before it begins: look at 'from' and 'to'");
  const std::size_t limit = std::min(in.limit.value_or(kPoliciesCounted), kPoliciesCounted);
  const auto first = contracts::find_product(services.state(), in.product, 1);
  if (!first || first->insurer != services.self) {
    return fail(Errc::not_found, "this institution has no such product");
  }
  Bytes begin = contracts::keys::policy(in.after);
  begin.push_back(0);
  const auto rows = services.state().scan(as_bytes("policy/"), begin, limit);
  std::map<std::uint32_t, v1::EnrolmentDay> days;
  std::map<std::string, std::uint64_t> open;
  for (const ledger::KeyValue& row : rows) {
    TRY(const auto policy, decode<contracts::PolicyState>(row.value));
    const auto day = contracts::civil_day(policy.enrolled_at, services.genesis.utc_offset_minutes);
    if (policy.product != in.product || day < from || day > to) continue;
    ++days[day].enrolled;
    if (policy.consent.attested_at != TimeMs{}) ++days[day].confirmed;
    ++open[enrolment_state(services, contracts::keys::last_id<PolicyId>(row.key), policy.consent)];
  }
  open.erase("confirmed");
  v1::CountEnrolment::Out out;
  for (const auto& [day, counts] : days) {
    out.days.push_back({contracts::civil_date_text(day), counts.enrolled, counts.confirmed});
  }
  for (const auto& [reason, count] : open) out.open.push_back({reason, count});
  if (rows.size() == limit) out.next = contracts::keys::last_id<PolicyId>(rows.back().key);
  return out;
}

Result<v1::PersonPolicies> query_policies(const ApiCall& call, const v1::FindPolicies::In& in) {
  const Services& services = call.services;
  if (!api::is_own_kind(services, ledger::InstitutionKind::insurer)) {
    return fail(Errc::not_authorized, "only an insurer has policies");
  }
  TRY(const std::string person, v1::number_of(services, in.person));
  TRY(const Person insured, services.pseudonyms.find(person, {.audience = services.self}));
  TRY(const Height recorded, services.access.record_question(call.member, "policy list", person));
  v1::PersonPolicies out;
  if (recorded.value > 0) out.access_height = recorded;
  const auto add = [&](const ledger::KeyValue& row) {
    const auto id = contracts::keys::last_id<PolicyId>(row.key);
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy) return;
    const auto product =
        contracts::find_product(services.state(), policy->product, policy->product_version);
    const auto terms = call.node.contents.product(product ? product->content : Hash{});
    out.policies.push_back(
        {id, policy->product, policy->product_version,
         terms ? std::optional(terms->name) : std::nullopt,
         contracts::civil_date_text(policy->from_day), contracts::civil_date_text(policy->to_day),
         std::string(shown_policy_state(*policy)), enrolment_state(services, id, policy->consent),
         services.store.has(kHeldPolicies, id)});
  };
  for (const contracts::SubjectId& subject : insured.lasting(services.self)) {
    ledger::for_each_row(services.state(), contracts::keys::subject_policies(subject), add);
  }
  std::ranges::reverse(out.policies);
  return out;
}

}  // namespace

std::vector<ApiRoute> insured_routes() {
  return {
      v1::route<v1::CountEnrolment>(count_enrolment),
      v1::route<v1::FindPolicies>(query_policies),
  };
}

}  // namespace baolian::node
