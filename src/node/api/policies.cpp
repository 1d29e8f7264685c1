#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "node/api/api_fields.h"
#include "node/api/api_json.h"
#include "node/api/consent_request.h"
#include "node/api/resources.h"
#include "node/attestation/attestation_client.h"
#include "node/attestation/chosen_pseudonyms.h"
#include "node/claims/claim_index.h"
#include "node/records/record_access.h"
#include "node/store/commitment_openings.h"
#include "node/store/tables.h"

namespace baolian::node {

using api::json;
namespace keys = contracts::keys;
using contracts::PoliciesEnrol;

namespace {

/// Decided claims of a policy, from which its totals are computed.
Result<std::vector<ClaimId>> decided_claims(const ApiCall& call, const PolicyId& policy) {
  TRY(call.node.index.wait());
  TRY(const auto rows,
      call.services.store.scan_of(kClaimsOfPolicies, policy, LocalStore::kAllRows));
  std::vector<ClaimId> out;
  for (const auto& row : rows) {
    const ClaimId& id = row.key.second;
    const auto claim = contracts::find_claim(call.services.state(), id);
    if (claim && claim->next_decision > 1 && !contracts::is_over(claim->phase)) out.push_back(id);
  }
  return out;
}

/// True if the bureau's attestor must sign the whole enrolment: the chain takes a premium from a
/// relative's account only with the bureau's signature.
bool needs_bureau(const PoliciesEnrol& content) {
  return std::any_of(content.lines.begin(), content.lines.end(), [](const auto& line) {
    return line.premium_source == contracts::PremiumSource::lineal_account;
  });
}

/// The response if every listed person already had a policy, so that nothing was written.
json nobody_enrolled(const Services& services, std::size_t skipped) {
  return {{"height", services.chain.certified_height().value},
          {"certified_ms", 0},
          {"attested", true},
          {"skipped_enrolled", skipped},
          {"policies", json::array()},
          {"consents", json::array()},
          {"lines", json::array()}};
}

Result<std::string> enrol_persons(const ApiCall& call) {
  const Stopwatch watch;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(auto written, api::written_before<PoliciesEnrol>(call.services, id));
  TRY(const bool attest, api::flag_or(call.body, "attest", true));
  TRY(std::vector<std::string> codes, api::read_line_codes(call.body));
  std::size_t skipped = 0;
  if (!written) {
    TRY(api::EnrolmentRequest enrolment, api::read_enrolment(call.services, call.body));
    TRY(const bool may_skip, api::flag_or(call.body, "skip_enrolled", false));
    TRY(const auto turn,
        call.node.attestation.turns().begin(api::subjects_of(call.services, enrolment)));
    TRY(skipped, api::leave_out_enrolled(call.services, may_skip, enrolment, codes));
    if (enrolment.content.lines.empty()) return nobody_enrolled(call.services, skipped).dump();
    if (api::has_past_cover(call.services, enrolment.content)) {
      return api::bad_body(
          "cover that starts in the past is an operation of its own, which an officer of the "
          "bureau "
          "signs: baolian policy enrol-past");
    }
    enrolment.forms.taken_by = call.member.member.signing_key;
    call.services.forms.keep(enrolment.forms);
    ledger::Operation operation =
        contracts::make_operation(in_order_of_pseudonyms(call.services, enrolment.content), id);
    if (attest && needs_bureau(enrolment.content)) {
      TRY(const ledger::Cosignature cosignature,
          call.node.attestation.ask(
              operation, api::shown_enrolment(enrolment.content, enrolment.forms, codes)));
      operation.cosignatures.push_back(cosignature);
    }
    TRY(OperationOutcome outcome, api::send(call.services, std::move(operation)));
    written = {std::move(outcome), enrolment.content, /*repeated=*/false};
  }
  json out = api::write_fields(*written, watch.ms());
  out["skipped_enrolled"] = skipped;
  out["attested"] = false;
  PoliciesEnrol& content = written->content;
  const auto forms = call.services.forms.find_operation(content.lines.front().evidence);
  if (forms && written->repeated) content = in_order_of_forms(shown(*forms), content);
  if (attest) {
    if (!forms || forms->forms.size() != content.lines.size()) {
      return fail(Errc::io_failed, "enrolled, but the forms kept here cannot be read");
    }
    api::add_states(call.services, out, content,
                    call.node.attestation.confirm(api::shown_enrolment(content, *forms, codes),
                                                  written->outcome.height));
  }
  api::add_policies(out, written->content);
  return out.dump();
}

Result<std::string> show_policy(const ApiCall& call) {
  TRY(const PolicyId id, api::id_from<PolicyId>(call.path[2], "the policy"));
  const auto policy = contracts::find_policy(call.services.state(), id);
  if (!policy || policy->insurer() != call.services.self) {
    return fail(Errc::not_found, "no such policy here");
  }
  json out = {{"policy", id.hex()},
              {"product", policy->product.hex()},
              {"product_version", policy->product_version},
              {"premium_class", policy->premium_class},
              {"from", contracts::civil_date_text(policy->from_day)},
              {"to", contracts::civil_date_text(policy->to_day)},
              {"state", std::string(enum_name(policy->phase))},
              {"currency", call.services.genesis.currency}};
  const auto total =
      ledger::read_as<contracts::PolicyTotal>(call.services.state(), keys::policy_total(id));
  const auto paid = call.services.openings.sum(total ? total->total : GroupElement{});
  json values = json::array();
  const Bytes prefix = keys::accumulators(id);
  for (const auto& row : call.services.state().scan(prefix, prefix, 256)) {
    const auto state = decode<contracts::AccumulatorState>(row.value);
    const auto opening = state ? call.services.openings.accumulator(state->amount) : std::nullopt;
    if (opening) values.push_back({{"id", opening->id}, {"amount_fen", opening->amount}});
  }
  // The totals are computed from the bills of these claims. Before the first decision there are
  // none.
  TRY(const std::vector<ClaimId> claims, decided_claims(call, id));
  if (!claims.empty()) {
    TRY(const ClaimView view,
        call.services.access.view_claims(call.member, claims, "sums of policy " + id.hex()));
    out["access_height"] = view.height.value;
    if (!view.denied.empty()) {
      api::add_denial(out, view.denied.begin()->second);
      return out.dump();
    }
  }
  if (paid) out["paid_fen"] = paid->amount;
  out["accumulators"] = values;
  return out.dump();
}

}  // namespace

std::vector<ApiRoute> policy_routes() {
  return {
      {.method = "POST",
       .path = "/v1/policies",
       .summary = "Enrols persons in a product.",
       .roles = {Role::claims_adjuster, Role::data_officer},
       .members = api::enrolment_fields(),
       .allows_token = true,
       .answer = "...Written? height:int certified_ms:int attested:bool skipped_enrolled:int "
                 "policies:[text] consents:[text] lines?:[EnrolmentLine]",
       .handler = enrol_persons},
      {.method = "GET",
       .path = "/v1/policies/*",
       .summary = "A policy with its claims and sums.",
       .roles = kAnyMember,
       .records_access = true,
       .allows_token = true,
       .answer = "policy product product_version:int premium_class:int from to state currency "
                 "access_height?:int outcome?:'denied' code? paid_fen?:int accumulators?:[{id:int "
                 "amount_fen:int}]",
       .handler = show_policy},
  };
}

}  // namespace baolian::node
