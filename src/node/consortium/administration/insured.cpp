// Who is insured: the counts of a product's enrolment, and the policies of one person.
#include <algorithm>
#include <map>

#include "contracts/calendar.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/public_contents.h"
#include "node/consortium/administration/insured_api.h"
#include "node/consortium/administration/routes.h"
#include "node/insurance/policies/enrolment_routes.h"
#include "node/insurance/policies/policies_api.h"
#include "node/insurance/policies/policy_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

Result<v1::CountEnrolment::Out> count_enrolment(const ApiCall& call,
                                                const v1::CountEnrolment::In& in) {
  const Services& services = call.services;
  TRY(const std::uint32_t from, v1::day_of(in.from, "from", 0));
  TRY(const std::uint32_t to, v1::day_of(in.to, "to", UINT32_MAX));
  if (to < from) return api::bad_body("the period ends before it begins: look at 'from' and 'to'");
  const auto first = contracts::find_product(services.state(), in.product, 1);
  if (!first || first->insurer != services.self) {
    return fail(Errc::not_found, "this institution has no such product");
  }
  TRY(call.node.index.wait());
  const std::size_t limit = in.limit.value_or(SIZE_MAX);
  TRY(const auto rows, call.node.policies.counts(in.product, in.after, limit));
  std::map<std::uint32_t, v1::EnrolmentDay> days;
  std::map<std::string, std::uint64_t> open;
  for (const auto& [id, count] : rows) {
    const EnrolmentFacts& facts = count.facts;
    if (facts.day < from || facts.day > to) continue;
    days[facts.day].enrolled += count.policies;
    if (facts.is_attested) days[facts.day].confirmed += count.policies;
    open[facts.consent_state(services.clock())] += count.policies;
  }
  open.erase("confirmed");
  v1::CountEnrolment::Out out;
  for (const auto& [day, counts] : days) {
    out.days.push_back({contracts::civil_date_text(day), counts.enrolled, counts.confirmed});
  }
  for (const auto& [reason, count] : open) out.open.push_back({reason, count});
  if (rows.size() == limit) out.next = rows.back().first;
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
    out.policies.push_back({id, policy->product, policy->product_version,
                            terms ? std::optional(terms->name) : std::nullopt,
                            contracts::civil_date_text(policy->from_day),
                            contracts::civil_date_text(policy->to_day),
                            std::string(shown_policy_state(*policy)),
                            enrolment_facts(services, id, *policy).consent_state(services.clock()),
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
