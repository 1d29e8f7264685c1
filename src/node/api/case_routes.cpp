/// Routes by which an insurer's staff finds work that needs a person: open cases, and the policies
/// whose claims are never decided automatically.
#include <charconv>

#include "contracts/claims/state.h"
#include "node/api/api_json.h"
#include "node/api/consent_request.h"
#include "node/api/resources.h"
#include "node/api/ruling_json.h"
#include "node/base/decision_id.h"
#include "node/claims/claim_adjudicator.h"
#include "node/claims/claim_index.h"
#include "node/claims/claim_work.h"
#include "node/claims/held_payments.h"
#include "node/claims/pending_decisions.h"
#include "node/claims/public_contents.h"
#include "node/correspondence/corrected_cases.h"
#include "node/records/record_access.h"
#include "node/store/staff_note.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

using api::json;
using contracts::ClaimState;
using CaseKey = std::pair<TimeMs, ClaimId>;

constexpr std::size_t kPoliciesMax = 1'000;

struct Staff {
  const Services& services;
  const PublicContents& contents;
  const PendingDecisions& pending;
  ClaimWork& work;
};

/// What a person has to do with a claim: to decide it, to look at its corrected bill, or both.
std::vector<claims::Step> cases_of(const Staff& staff, const claims::ClaimRows& rows) {
  return claims::staff_steps(rows,
                             rows.is_corrected_too_late && is_case_closed(staff.services, rows.id),
                             open_kept_money(staff.services, rows) > 0);
}

const char* case_name(const claims::Step& step, const ClaimState& claim) {
  if (step.kind == claims::StepKind::check_correction) return "bill_corrected";
  if (step.kind == claims::StepKind::check_kept_money) return "money_kept";
  return claim.reviews > 0 ? "review_requested" : "decision";
}

/// What the case asks of this member now.
const char* work_name(const Staff& staff, const claims::Step& step, const claims::ClaimRows& rows,
                      const MemberId& member) {
  if (step.kind != claims::StepKind::review) return case_name(step, rows.claim);
  const char* signed_work = nullptr;
  for (const auto& [name, proposal] :
       open_proposals(staff.services, staff.pending, rows.id, rows.claim)) {
    if (proposal.is_approved()) return "waits_for_hospital";
    const bool is_own = std::ranges::count(signers_of(staff.services, proposal), member) > 0;
    if (!is_own) signed_work = "second_signature";
    if (signed_work == nullptr) signed_work = "waits_for_colleague";
  }
  if (signed_work != nullptr) return signed_work;
  const bool has_paper = rows.claim.reviews == 0 && !rows.claim.supplements.empty();
  return has_paper ? "paper_arrived" : case_name(step, rows.claim);
}

contracts::BothLanguages product_name(const Staff& staff, const ClaimState& claim) {
  const auto state =
      contracts::find_product(staff.services.state(), claim.product, claim.product_version);
  const auto product = state ? staff.contents.product(state->content)
                             : Result<contracts::Product>(fail(Errc::not_found, "no such product"));
  return product ? product->name : contracts::BothLanguages();
}

/// A cursor is the deadline and the claim, as "MS.ID".
Result<std::optional<CaseKey>> read_case_cursor(const ApiCall& call) {
  const auto found = call.http.query.find("after");
  if (found == call.http.query.end()) return std::optional<CaseKey>();
  const std::string& text = found->second;
  CaseKey out;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), out.first.value);
  if (read.ec != std::errc{} || *read.ptr != '.') {
    return fail(Errc::bad_argument, "'after' must be the 'next' of the page before");
  }
  TRY(out.second, api::id_from<ClaimId>(read.ptr + 1, "'after'"));
  return std::optional(out);
}

/// Adds the amounts to the cases of kept money, once the access to each claim is recorded.
Result<void> add_kept_amounts(const Staff& staff, const ApiCall& call,
                              const std::map<ClaimId, std::uint64_t>& kept, json& out) {
  out["currency"] = call.services.genesis.currency;
  if (kept.empty()) return ok();
  std::vector<ClaimId> ids;
  for (const auto& one : kept) ids.push_back(one.first);
  TRY(const ClaimView view, call.services.access.view_claims(call.member, ids, "kept money"));
  out["access_height"] = view.height.value;
  for (json& row : out["cases"]) {
    TRY(const ClaimId id, api::id_member<ClaimId>(row, "claim"));
    if (row["case"] != "money_kept" || !view.shows(id)) continue;
    row["kept_fen"] = kept.at(id);
    const auto taken_over = kept_money_taken_over(staff.services, staff.contents, id);
    if (taken_over) row["taken_over_fen"] = *taken_over;
  }
  return ok();
}

Result<std::string> list_cases(const Staff& staff, const ApiCall& call) {
  const Services& services = staff.services;
  TRY(const std::uint64_t with_amounts, api::query_number(call.http, "amounts", 0));
  std::map<ClaimId, std::uint64_t> kept;
  TRY(const std::uint64_t limit, api::query_number(call.http, "limit", UINT64_MAX));
  TRY(const std::optional<CaseKey> after, read_case_cursor(call));
  TRY(call.node.index.wait());
  json out = {{"cases", json::array()}, {"next", nullptr}};
  std::set<ClaimId> listed;  // the index can change meanwhile
  std::map<std::pair<ProductId, std::uint32_t>, contracts::BothLanguages> products;
  TRY(services.store.find_key(kCases, after, [&](const CaseKey& key) {
    const auto rows = claims::read_claim(services.state(), services.epoch(), key.second);
    if (!rows || !listed.insert(rows->id).second) return false;
    const ClaimState& claim = rows->claim;
    contracts::BothLanguages& product = products[{claim.product, claim.product_version}];
    if (product.zh.empty()) product = product_name(staff, claim);
    for (const claims::Step& step : cases_of(staff, *rows)) {
      json row = {{"claim", rows->id.hex()},
                  {"case", case_name(step, claim)},
                  {"state", std::string(enum_name(claim.phase))},
                  {"signed", !staff.pending.approved_for(rows->id, claim.next_decision).empty()},
                  {"work", work_name(staff, step, *rows, call.member.member.id)},
                  {"product_name", product.zh},
                  {"product_name_en", product.en},
                  {"reporter_name", institution_name(services.state(), claim.reporter)},
                  {"filed_ms", claim.filed_at.value}};
      if (step.due != claims::kNever) row["due_ms"] = step.due.value;
      if (step.kind == claims::StepKind::check_kept_money)
        kept[rows->id] = open_kept_money(services, *rows);
      out["cases"].push_back(std::move(row));
    }
    if (out["cases"].size() < limit) return false;
    out["next"] = std::to_string(key.first.value) + "." + key.second.hex();
    return true;
  }));
  if (with_amounts == 1) TRY(add_kept_amounts(staff, call, kept, out));
  return out.dump();
}

Result<StaffNote> note_of(const ApiCall& call) {
  TRY(std::string reason, api::text(call.body, "reason"));
  if (reason.empty() || reason.size() > 1024) {
    return api::bad_body("'reason' must be 1 to 1,024 bytes");
  }
  return StaffNote{{}, std::move(reason), call.member.member.id, call.services.clock()};
}

/// The case comes back with the next decision that keeps money.
Result<std::string> close_kept_case(const Staff& staff, const ApiCall& call,
                                    const claims::ClaimRows& rows) {
  TRY(const StaffNote note, note_of(call));
  TRY(const bool pays_in_full, api::flag_or(call.body, "pay_in_full", false));
  if (!pays_in_full && has_held_order(staff.services, call.node.payments, rows)) {
    return fail(Errc::bad_argument,
                "the kept money has not left yet: a bank order of this claim is held. Lower it "
                "with 'baolian claim lower-payment', or close the case with --pay-in-full");
  }
  TRY(api::log_action(staff.services, call.member, "claim close-case",
                      contracts::id_cast<Hash>(rows.id), "money stays kept"));
  staff.services.store.put(kClosedKeptCases, decision_id(rows.id, rows.payout->number), note);
  staff.work.look_at(rows.id);
  return json{{"claim", rows.id.hex()}, {"case", "closed"}}.dump();
}

Result<std::string> close_case(const Staff& staff, const ApiCall& call) {
  TRY(const ClaimId id, api::id_from<ClaimId>(call.path[2], "the claim"));
  const auto rows = claims::read_claim(staff.services.state(), staff.services.epoch(), id);
  if (!rows || rows->claim.insurer() != staff.services.self) {
    return fail(Errc::not_found, "this insurer has no such claim");
  }
  TRY(const bool is_same_person, api::flag_or(call.body, "same_person", false));
  // The hospital's answer may come after the case was closed, and an adjuster may have erred.
  const LocalStore& store = staff.services.store;
  const bool changes_answer =
      store.has(kClosedCases, id) && (is_same_person || store.has(kSamePersons, id));
  const bool is_corrected =
      std::ranges::count(cases_of(staff, *rows), claims::StepKind::check_correction,
                         &claims::Step::kind) > 0;
  if (!changes_answer && !is_corrected) {
    if (open_kept_money(staff.services, *rows) > 0) return close_kept_case(staff, call, *rows);
    return fail(Errc::bad_argument,
                "the claim has no corrected bill to look at and no kept money; a claim in review "
                "ends with a "
                "decision");
  }
  TRY(StaffNote note, note_of(call));
  // is_case_closed() compares it with the times of blocks.
  note.since = staff.services.chain.header(staff.services.chain.height())->timestamp;
  TRY(api::log_action(staff.services, call.member, "claim close-case", contracts::id_cast<Hash>(id),
                      is_same_person ? "same person" : ""));
  Changes changes;
  changes.put(kClosedCases, id, note);
  is_same_person ? changes.put(kSamePersons, id, Mark()) : changes.erase(kSamePersons, id);
  store.commit(std::move(changes));
  staff.work.look_at(id);
  return json{{"claim", id.hex()}, {"case", "closed"}, {"same_person", is_same_person}}.dump();
}

Result<std::string> list_policies(const Staff& staff, const ApiCall& call) {
  TRY(const std::uint64_t limit, api::query_number(call.http, "limit", SIZE_MAX));
  TRY(const PolicyId after, api::query_after<PolicyId>(call.http));
  json out = json::array();
  TRY(const auto held, staff.services.store.scan(kHeldPolicies, after, limit));
  for (const auto& [policy, note] : held) {
    out.push_back({{"policy", policy.hex()},
                   {"reason", note.reason},
                   {"listed_by", note.by.hex()},
                   {"since_ms", note.since.value}});
  }
  const json next = held.size() == limit ? json(held.back().key.hex()) : json();
  return json{{"policies", std::move(out)}, {"next", next}}.dump();
}

/// Reads the policies of the request; all must belong to this insurer.
Result<std::vector<PolicyId>> named_policies(const Staff& staff, const json& body) {
  const auto found = body.find("policies");
  if (found == body.end() || !found->is_array() || found->empty() || found->size() > kPoliciesMax) {
    return api::bad_body("'policies' must be a list of 1 to 1,000 policy ids");
  }
  std::vector<PolicyId> out;
  for (const json& one : *found) {
    TRY(const PolicyId id,
        api::id_from<PolicyId>(one.is_string() ? one.get<std::string>() : "", "a policy"));
    const auto policy = contracts::find_policy(staff.services.state(), id);
    if (!policy || policy->insurer() != staff.services.self) {
      return fail(Errc::not_found, "this insurer has no policy " + id.hex() + "; nothing changed");
    }
    out.push_back(id);
  }
  return out;
}

Result<std::string> change_policies(const Staff& staff, const ApiCall& call) {
  TRY(const std::vector<PolicyId> policies, named_policies(staff, call.body));
  TRY(const bool ends, api::flag_or(call.body, "end", false));
  for (const PolicyId& policy : policies) {
    TRY(api::log_action(staff.services, call.member, "policy manual-review",
                        contracts::id_cast<Hash>(policy), ends ? "end" : ""));
  }
  Changes changes;
  if (ends) {
    for (const PolicyId& policy : policies) changes.erase(kHeldPolicies, policy);
  } else {
    TRY(const StaffNote note, note_of(call));
    for (const PolicyId& policy : policies) changes.put(kHeldPolicies, policy, note);
  }
  staff.services.store.commit(std::move(changes));
  return json{{"policies", policies.size()}, {"manual_review", !ends}}.dump();
}

}  // namespace

std::vector<ApiRoute> case_routes(const Services& services, const PublicContents& contents,
                                  const PendingDecisions& pending, ClaimWork& work) {
  const Staff staff{services, contents, pending, work};
  return {
      {.method = "GET",
       .path = "/v1/cases",
       .summary = "The claims that wait for an adjuster.",
       .roles = {Role::claims_adjuster, Role::compliance},
       .parameters = {{"limit", Field::count}, {"after"}, {"amounts", Field::flag}},
       .records_access = true,
       .answer = "cases:[Case={claim case state:ClaimState signed:bool work product_name "
                 "product_name_en reporter_name filed_ms:int due_ms?:int kept_fen?:int "
                 "taken_over_fen?:int}] next:text|null currency? access_height?:int",
       .handler = std::bind_front(list_cases, staff)},
      {.method = "POST",
       .path = "/v1/claims/*/close-case",
       .summary = "Ends the case of a bill that was corrected too late, or of kept money.",
       .roles = {Role::claims_adjuster},
       .members = {required({"reason"}),
                   {"same_person", Field::flag},
                   {"pay_in_full", Field::flag}},
       .answer = "claim case same_person?:bool",
       .handler = std::bind_front(close_case, staff)},
      {.method = "GET",
       .path = "/v1/manual-reviews",
       .summary = "The policies whose claims only adjusters decide.",
       .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
       .parameters = {{"limit", Field::count}, {"after"}},
       .answer = "policies:[{policy reason listed_by since_ms:int}] next:text|null",
       .handler = std::bind_front(list_policies, staff)},
      {.method = "POST",
       .path = "/v1/manual-reviews",
       .summary = "Adds policies to the manual reviews, or removes them.",
       .roles = {Role::claims_adjuster, Role::compliance},
       .members = {{"policies", Field::texts}, {"reason"}, {"end", Field::flag}},
       .answer = "policies:int manual_review:bool",
       .handler = std::bind_front(change_policies, staff)},
  };
}

}  // namespace baolian::node
