/// Routes by which an insurer's staff finds work that needs a person: open cases, and the policies
/// whose claims are never decided automatically.
#include <algorithm>
#include <charconv>

#include "contracts/claims/state.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/claim_work.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/insurer/cases/overpayments.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/insurer/cases/payout_checks.h"
#include "node/claims/insurer/cases/ruling_json.h"
#include "node/claims/insurer/cases/year_routes.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/decisions/pending_decisions.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/years/held_years.h"
#include "node/claims/years/policy_years.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/records/access/record_access.h"
#include "node/risk/flags.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"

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
  PayoutChecker& payouts;
};

/// What a person has to do with a claim: to decide it, to look at its corrected bill, or both.
std::vector<claims::Step> cases_of(const Staff& staff, const claims::ClaimRows& rows) {
  return claims::staff_steps(rows,
                             rows.is_corrected_too_late && is_case_closed(staff.services, rows.id),
                             kept_case_amount(staff.services, rows) > 0);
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

contracts::BothLanguages product_name(const Staff& staff, const ProductId& id,
                                      std::uint32_t version) {
  const auto state = contracts::find_product(staff.services.state(), id, version);
  const auto product = state ? staff.contents.product(state->content)
                             : Result<contracts::Product>(fail(Errc::not_found, "no such product"));
  return product ? product->name : contracts::BothLanguages();
}

/// A stop can be due before the review, because a later payer waits.
Result<TimeMs> due_of_case(const Services& services, const claims::Step& step,
                           const claims::ClaimRows& rows) {
  TimeMs due = step.due;
  if (step.kind != claims::StepKind::review) return due;
  TRY(const std::vector<Flag> flags, services.flags.of_stay(rows.claim.encounter));
  for (const Flag& flag : flags) {
    if (flag.is_stop && flag.state == FlagState::open) due = std::min(due, flag.due_at);
  }
  return due;
}

/// Stays without a claim follow all claims. Their cursor is this text and the stay.
constexpr std::string_view kAfterStay = "stay.";

/// A cursor is the deadline and the claim, as "MS.ID".
Result<std::optional<CaseKey>> read_case_cursor(const std::string& text) {
  CaseKey out;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), out.first.value);
  if (read.ec != std::errc{} || *read.ptr != '.') {
    return fail(Errc::bad_argument, "'after' must be the 'next' of the page before");
  }
  TRY(out.second, api::id_from<ClaimId>(read.ptr + 1, "'after'"));
  return std::optional(out);
}

/// One page of cases.
class CaseList {
 public:
  CaseList(const Staff& staff, const ApiCall& call, std::uint64_t limit)
      : staff_(staff), services_(staff.services), call_(call), limit_(limit) {}

  Result<void> add_claim(const ClaimId& id) {
    const auto rows = claims::read_claim(services_.state(), services_.epoch(), id);
    // The index can change meanwhile.
    if (!rows || rows->claim.insurer() != services_.self || !listed_.insert(id).second) return ok();
    const ClaimState& claim = rows->claim;
    for (const claims::Step& step : cases_of(staff_, *rows)) {
      json& row = add_row(*rows, case_name(step, claim));
      row["work"] = work_name(staff_, step, *rows, call_.member.member.id);
      TRY(const TimeMs due, due_of_case(services_, step, *rows));
      if (due != claims::kNever) row["due_ms"] = due.value;
      if (step.kind != claims::StepKind::check_kept_money) continue;
      amounts_[cases_.size() - 1] = {id, {{"kept_fen", open_kept_money(services_, *rows)}}};
    }
    TRY(const std::vector<PayoutCase> open, open_payout_cases(services_, id));
    for (const PayoutCase& one : open) {
      json& row = add_row(*rows, enum_name(one.kind));
      if (ends_by_recomputing(one.kind)) {
        row["recompute"] = true;
        add_holds(claim.policy, row);
      }
      if (one.kind == PayoutCaseKind::own_stay) continue;
      json amounts = {{"paid_fen", one.paid}};
      if (one.due) amounts["by_terms_fen"] = *one.due;
      if (one.due && one.kind == PayoutCaseKind::overpayment) {
        amounts["overpayment_fen"] = one.paid - *one.due;
      }
      amounts_[cases_.size() - 1] = {id, std::move(amounts)};
    }
    return ok();
  }

  Result<void> add_own_stay(const EncounterId& stay) {
    TRY(const auto open, open_own_stay(services_, stay));
    if (!open) return ok();
    add_row(enum_name(PayoutCaseKind::own_stay), open->policy, stay, services_.self,
            open->reported_at);
    return ok();
  }

  Result<void> add_claims(const std::optional<CaseKey>& after) {
    Result<void> added = ok();
    TRY(services_.store.find_key(kCases, after, [&](const CaseKey& key) {
      added = add_claim(key.second);
      return !added || is_full(std::to_string(key.first.value) + "." + key.second.hex());
    }));
    return added;
  }

  Result<void> add_own_stays(const std::optional<EncounterId>& after) {
    Result<void> added = ok();
    if (!next_.is_null()) return added;
    TRY(services_.store.find_key(kOwnStays, after, [&](const EncounterId& stay) {
      added = add_own_stay(stay);
      return !added || is_full(std::string(kAfterStay) + stay.hex());
    }));
    return added;
  }

  /// The amounts of a case are shown once the access to its claim is recorded.
  Result<json> answer(bool with_amounts) {
    json out = {{"next", next_}, {"payouts_checked", staff_.payouts.has_checked_all()}};
    if (with_amounts) out["currency"] = services_.genesis.currency;
    if (with_amounts && !amounts_.empty()) {
      TRY(out["access_height"], add_amounts());
    }
    out["cases"] = std::move(cases_);
    return out;
  }

 private:
  /// A year that cannot be read just now must not hide the list.
  void add_holds(const PolicyId& policy, json& row) const {
    const auto year = call_.node.adjudication.grants().year_of(policy);
    if (!year) return;
    const auto holds = holds_of_year(services_, **year);
    if (!holds || holds->empty()) return;
    row["held_by"] = holds->front().name;
    row["held_because"] = holds->front().fact;
  }

  bool is_full(std::string cursor) {
    if (cases_.size() >= limit_) next_ = std::move(cursor);
    return !next_.is_null();
  }

  json& add_row(std::string_view name, const PolicyId& policy, const EncounterId& stay,
                const InstitutionId& reporter, TimeMs filed_at) {
    const auto terms =
        contracts::find_policy(services_.state(), policy).value_or(contracts::PolicyState{});
    contracts::BothLanguages& product = products_[{terms.product, terms.product_version}];
    if (product.zh.empty()) product = product_name(staff_, terms.product, terms.product_version);
    cases_.push_back({{"claim", ""},
                      {"case", name},
                      {"work", name},
                      {"signed", false},
                      {"policy", policy.hex()},
                      {"stay", stay.hex()},
                      {"product_name", product.zh},
                      {"product_name_en", product.en},
                      {"reporter_name", institution_name(services_.state(), reporter)},
                      {"filed_ms", filed_at.value}});
    return cases_.back();
  }

  json& add_row(const claims::ClaimRows& rows, std::string_view name) {
    const ClaimState& claim = rows.claim;
    json& row = add_row(name, claim.policy, claim.encounter, claim.reporter, claim.filed_at);
    row["claim"] = rows.id.hex();
    row["state"] = enum_name(claim.phase);
    row["signed"] = !staff_.pending.approved_for(rows.id, claim.next_decision).empty();
    return row;
  }

  /// Returns the height of the recorded accesses.
  Result<std::uint64_t> add_amounts() {
    std::set<ClaimId> ids;
    for (const auto& one : amounts_) ids.insert(one.second.first);
    TRY(const ClaimView view,
        services_.access.view_claims(call_.member, {ids.begin(), ids.end()}, "amounts of cases"));
    for (const auto& [place, of_claim] : amounts_) {
      const auto& [id, amounts] = of_claim;
      if (!view.shows(id)) continue;
      cases_[place].update(amounts);
      if (!amounts.contains("kept_fen")) continue;
      const auto taken_over = kept_not_owed(services_, staff_.contents, id);
      if (taken_over) cases_[place]["taken_over_fen"] = *taken_over;
    }
    return view.height.value;
  }

  const Staff& staff_;
  const Services& services_;
  const ApiCall& call_;
  const std::uint64_t limit_;
  json cases_ = json::array();
  json next_;
  std::set<ClaimId> listed_;
  std::map<std::size_t, std::pair<ClaimId, json>> amounts_;  ///< by place in cases_
  std::map<std::pair<ProductId, std::uint32_t>, contracts::BothLanguages> products_;
};

Result<void> add_page(const ApiCall& call, CaseList& list) {
  const auto& query = call.http.query;
  if (const auto claim = query.find("claim"); claim != query.end()) {
    TRY(const ClaimId id, api::id_from<ClaimId>(claim->second, "'claim'"));
    return list.add_claim(id);
  }
  const auto after = query.find("after");
  if (after != query.end() && after->second.starts_with(kAfterStay)) {
    TRY(const EncounterId stay,
        api::id_from<EncounterId>(after->second.substr(kAfterStay.size()), "'after'"));
    return list.add_own_stays(stay);
  }
  std::optional<CaseKey> key;
  if (after != query.end()) {
    TRY(key, read_case_cursor(after->second));
  }
  TRY(list.add_claims(key));
  return list.add_own_stays(std::nullopt);
}

Result<std::string> list_cases(const Staff& staff, const ApiCall& call) {
  TRY(const std::uint64_t with_amounts, api::query_number(call.http, "amounts", 0));
  TRY(const std::uint64_t limit, api::query_number(call.http, "limit", UINT64_MAX));
  TRY(call.node.index.wait());
  CaseList list(staff, call, limit);
  TRY(add_page(call, list));
  TRY(const json out, list.answer(with_amounts == 1));
  return out.dump();
}

Result<StaffNote> note_of(const ApiCall& call, std::string reason) {
  if (reason.empty() || reason.size() > 1024) {
    return api::bad_body("'reason' must be 1 to 1,024 bytes");
  }
  return StaffNote{{}, std::move(reason), call.member.member.id, call.services.clock()};
}

/// The case comes back with the next decision that keeps money.
Result<v1::CloseCase::Out> close_kept_case(const Staff& staff, const ApiCall& call,
                                           const v1::CloseCase::In& in,
                                           const claims::ClaimRows& rows) {
  TRY(const StaffNote note, note_of(call, in.reason));
  if (!in.pay_in_full && has_held_order(staff.services, call.node.payments, rows)) {
    return fail(Errc::bad_argument,
                "the kept money has not left yet: a bank order of this claim is held. Lower it "
                "with 'baolian claim lower-payment', or close the case with --pay-in-full");
  }
  TRY(api::log_action(staff.services, call.member, "claim close-case",
                      contracts::id_cast<Hash>(rows.id), "money stays kept"));
  staff.services.store.put(kClosedKeptCases, decision_id(rows.id, rows.payout->number), note);
  staff.work.enqueue(rows.id);
  return v1::CloseCase::Out{.claim = rows.id};
}

/// The path may name a stay that has no claim. The case comes back with another cause.
Result<v1::CloseCase::Out> close_cause(const Staff& staff, const ApiCall& call,
                                       const v1::CloseCase::In& in, PayoutCaseKind kind,
                                       const Hash& cause, Changes changes = {}) {
  TRY(const StaffNote note, note_of(call, in.reason));
  const auto id = contracts::id_cast<Hash>(in.claim);
  const std::string name(enum_name(kind));
  TRY(api::log_action(staff.services, call.member, "claim close-case", id, name));
  changes.put(kClosedPayoutCases, cause, note);
  staff.services.store.commit(std::move(changes));
  return v1::CloseCase::Out{.claim = in.claim, .closed = name};
}

Result<v1::CloseCase::Out> close_own_stay(const Staff& staff, const ApiCall& call,
                                          const v1::CloseCase::In& in) {
  TRY(const auto open, open_own_stay(staff.services, contracts::id_cast<EncounterId>(in.claim)));
  if (!open) return fail(Errc::not_found, "this insurer has no such claim");
  return close_cause(staff, call, in, PayoutCaseKind::own_stay, open->cause);
}

/// The overpayment holds the bank orders of all claims of the year.
Result<v1::CloseCase::Out> close_overpayment(const Staff& staff, const ApiCall& call,
                                             const v1::CloseCase::In& in, const PolicyId& policy,
                                             const PayoutCase& open) {
  const Services& services = staff.services;
  TRY(const StaffNote note, note_of(call, in.reason));
  TRY(const OpenedYear opened, open_policy_year(services, staff.contents, policy));
  if (opened.replayed.paid != open.paid || opened.replayed.granted != open.due) {
    return fail(Errc::bad_argument, "the year has just changed; see 'baolian claim cases' again");
  }
  Changes changes;
  for (const contracts::YearBill& bill : opened.year.bills) {
    const auto rows = claims::read_claim(services.state(), services.epoch(), bill.claim);
    if (!in.pay_in_full && bill.decision.kept() == 0 && rows &&
        has_open_order(call.node.payments, *rows)) {
      return fail(Errc::bad_argument,
                  "a bank order of claim " + bill.claim.hex() +
                      " in this year is not paid yet. Leave the case open until the money is back, "
                      "or close it with --pay-in-full");
    }
    if (bill.decision.kept() == 0 || !rows || !rows->payout) continue;
    if (!in.pay_in_full && has_held_order(services, call.node.payments, *rows)) {
      return fail(Errc::bad_argument,
                  "the money has not left yet: a bank order is held. Lower it with 'baolian claim "
                  "lower-payment " +
                      bill.claim.hex() + "', or close the case with --pay-in-full");
    }
    changes.put(kClosedKeptCases, decision_id(bill.claim, rows->payout->number), note);
  }
  auto out = close_cause(staff, call, in, open.kind, open.cause, std::move(changes));
  for (const contracts::YearBill& bill : opened.year.bills) staff.work.enqueue(bill.claim);
  staff.payouts.enqueue(policy);
  return out;
}

/// `named`: empty for the claim's only case.
Result<v1::CloseCase::Out> close_payout_case(const Staff& staff, const ApiCall& call,
                                             const v1::CloseCase::In& in,
                                             const claims::ClaimRows& rows,
                                             const std::string& named) {
  // Read first, so that two adjusters who close one case at once write the same sum.
  TRY(const auto outside, staff.services.store.get(kSettledOutside, rows.claim.policy));
  TRY(const std::vector<PayoutCase> open, open_payout_cases(staff.services, rows.id));
  std::string names;
  for (const PayoutCase& one : open) {
    names += (names.empty() ? "" : ", ") + std::string(enum_name(one.kind));
    if (named.empty() ? open.size() > 1 : named != enum_name(one.kind)) continue;
    if (one.kind == PayoutCaseKind::overpayment) {
      return close_overpayment(staff, call, in, rows.claim.policy, one);
    }
    // Cancelling the order is no way out: hospital and policy year would still count it as paid.
    if (holds_orders(one.kind) && !in.pay_in_full && has_open_order(call.node.payments, rows)) {
      return fail(Errc::bad_argument,
                  "the money has not left yet: this case holds a bank order. Leave the case open "
                  "until the hospital corrects the bill, or close it with --pay-in-full");
    }
    Changes changes;
    if (one.kind == PayoutCaseKind::year_differs && one.due) {
      changes.put(kSettledOutside, rows.claim.policy,
                  outside.value_or(0) + static_cast<std::int64_t>(*one.due) -
                      static_cast<std::int64_t>(one.paid));
    }
    TRY(const bool is_replayed, is_year_replayed(staff.services, rows.claim.policy));
    if (!is_hold(one) && one.kind != PayoutCaseKind::own_stay &&
        one.kind != PayoutCaseKind::possible_death &&
        (!is_replayed || ends_by_recomputing(one.kind))) {
      TRY(const StaffNote note, note_of(call, in.reason));
      changes.put(kClosedPayoutCases, settled_outside_mark(rows.claim.policy), note);
    }
    staff.payouts.enqueue(rows.claim.policy);
    return close_cause(staff, call, in, one.kind, one.cause, std::move(changes));
  }
  if (!open.empty()) {
    return api::bad_body("name one of the claim's cases with --case ('case' in a request): " +
                         names);
  }
  return fail(Errc::bad_argument,
              named.empty() ? "the claim has no corrected bill to look at, no kept money and no "
                              "case of its payout; a claim in review ends with a decision"
                            : "the claim has no such case; 'baolian claim cases' lists them");
}

Result<v1::CloseCase::Out> close_case(const Staff& staff, const ApiCall& call,
                                      const v1::CloseCase::In& in) {
  const ClaimId& id = in.claim;
  const auto rows = claims::read_claim(staff.services.state(), staff.services.epoch(), id);
  if (!rows || rows->claim.insurer() != staff.services.self) {
    return close_own_stay(staff, call, in);
  }
  const std::string& named = in.name;
  if (!named.empty() && named != "bill_corrected" && named != "money_kept") {
    return close_payout_case(staff, call, in, *rows, named);
  }
  const bool is_same_person = in.same_person;
  // The hospital's answer may come after the case was closed, and an adjuster may have erred.
  const LocalStore& store = staff.services.store;
  const bool changes_answer =
      store.has(kClosedCases, id) && (is_same_person || store.has(kSamePersons, id));
  const bool is_corrected =
      std::ranges::count(cases_of(staff, *rows), claims::StepKind::check_correction,
                         &claims::Step::kind) > 0;
  if (!changes_answer && !is_corrected) {
    if (kept_case_amount(staff.services, *rows) > 0) return close_kept_case(staff, call, in, *rows);
    if (named.empty() && open_kept_money(staff.services, *rows) > 0) {
      TRY(const std::vector<PayoutCase> open, open_payout_cases(staff.services, id));
      // The year's case stands on another claim. This frees only the orders of this one.
      if (open.empty() && in.pay_in_full) return close_kept_case(staff, call, in, *rows);
    }
    return close_payout_case(staff, call, in, *rows, named);
  }
  TRY(StaffNote note, note_of(call, in.reason));
  // is_case_closed() compares it with the times of blocks.
  note.since = staff.services.chain.header(staff.services.chain.height())->timestamp;
  TRY(api::log_action(staff.services, call.member, "claim close-case", contracts::id_cast<Hash>(id),
                      is_same_person ? "same person" : ""));
  Changes changes;
  changes.put(kClosedCases, id, note);
  is_same_person ? changes.put(kSamePersons, id, Mark()) : changes.erase(kSamePersons, id);
  store.commit(std::move(changes));
  staff.work.enqueue(id);
  return v1::CloseCase::Out{.claim = id, .same_person = is_same_person};
}

Result<std::string> list_policies(const Staff& staff, const ApiCall& call) {
  TRY(const std::uint64_t limit, api::query_number(call.http, "limit", SIZE_MAX));
  TRY(const PolicyId after, api::query_after<PolicyId>(call.http));
  json out = json::array();
  TRY(const auto held, staff.services.store.scan(kHeldPolicies, after, limit));
  for (const auto& [policy, note] : held) {
    // A renewal gets its mark before the enrolment is sent.
    if (!contracts::find_policy(staff.services.state(), policy)) continue;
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

/// A renewal that comes later gets the mark at its enrolment.
Result<void> mark_with_renewals(const Services& services, const PolicyId& id, const StaffNote& note,
                                Changes& changes) {
  changes.put(kHeldPolicies, id, note);
  const auto named = contracts::find_policy(services.state(), id);
  TRY(const auto same, policies_of_same_person(services, id));
  for (const auto& [other, policy] : same) {
    const bool is_renewal = policy.product == named->product && policy.from_day > named->from_day;
    if (is_renewal && !services.store.has(kHeldPolicies, other)) {
      changes.put(kHeldPolicies, other, note);
    }
  }
  return ok();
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
    TRY(const std::string reason, api::text(call.body, "reason"));
    TRY(const StaffNote note, note_of(call, reason));
    for (const PolicyId& policy : policies) {
      TRY(mark_with_renewals(staff.services, policy, note, changes));
    }
  }
  staff.services.store.commit(std::move(changes));
  return json{{"policies", policies.size()}, {"manual_review", !ends}}.dump();
}

}  // namespace

std::vector<ApiRoute> case_routes(const Services& services, const PublicContents& contents,
                                  const PendingDecisions& pending, ClaimWork& work,
                                  PayoutChecker& payouts) {
  const Staff staff{services, contents, pending, work, payouts};
  return {
      {.method = "GET",
       .path = "/v1/cases",
       .summary = "The claims that wait for an adjuster.",
       .roles = {Role::claims_adjuster, Role::compliance},
       .retry = Retry::runs_again,
       .parameters = {{"limit", Field::count}, {"after"}, {"amounts", Field::flag}, {"claim"}},
       .records_access = true,
       .answer = "cases:[Case={claim case state?:ClaimState signed:bool work product_name "
                 "product_name_en reporter_name filed_ms:int due_ms?:int policy stay kept_fen?:int "
                 "taken_over_fen?:int paid_fen?:int by_terms_fen?:int overpayment_fen?:int "
                 "recompute?:bool held_by? held_because?}] next:text|null "
                 "payouts_checked:bool currency? access_height?:int",
       .handler = std::bind_front(list_cases, staff)},
      v1::route<v1::CloseCase>(std::bind_front(close_case, staff)),
      overpayments_route(payouts),
      recompute_route(payouts),
      {.method = "GET",
       .path = "/v1/manual-reviews",
       .summary = "The policies whose claims only adjusters decide.",
       .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
       .retry = Retry::runs_again,
       .parameters = {{"limit", Field::count}, {"after"}},
       .in_upgrade_mode = true,
       .answer = "policies:[{policy reason listed_by since_ms:int}] next:text|null",
       .handler = std::bind_front(list_policies, staff)},
      {.method = "POST",
       .path = "/v1/manual-reviews",
       /// Takes 1 to 1,000 policies, and either a `reason` or `"end": true`.
       .summary = "Adds policies to the manual reviews, or removes them.",
       .roles = {Role::claims_adjuster, Role::compliance},
       .retry = Retry::kept_answer,
       .members = {{"policies", Field::texts}, {"reason"}, {"end", Field::flag}},
       .answer = "policies:int manual_review:bool",
       .handler = std::bind_front(change_policies, staff)},
  };
}

}  // namespace baolian::node
