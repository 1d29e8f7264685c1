#include "node/claims/insurer/cases/case_routes.h"

#include <algorithm>
#include <charconv>

#include "contracts/claims/state.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/insurer/cases/case_tasks.h"
#include "node/claims/insurer/cases/cases_api.h"
#include "node/claims/insurer/cases/overpayments.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/insurer/cases/payout_checks.h"
#include "node/claims/insurer/cases/ruling_json.h"
#include "node/claims/insurer/cases/year_routes.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/decisions/pending_decisions.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/task_routes.h"

namespace baolian::node {
namespace {

using contracts::ClaimState;
using CaseKey = std::pair<TimeMs, ClaimId>;

constexpr std::size_t kPoliciesMax = 1'000;

struct Staff {
  const Services& services;
  const CaseTasks& cases;
  const PendingDecisions& pending;
};

/// The open tasks of a claim or an own stay.
Result<std::vector<ClaimCase>> all_cases(const Staff& staff, const Hash& subject) {
  TRY(std::vector<ClaimCase> out, staff.cases.open_cases(subject));
  const StaffTasks& tasks = staff.services.tasks;
  TRY(const auto stored, open_payout_cases(staff.services, contracts::id_cast<ClaimId>(subject)));
  for (const PayoutCase& one : stored) {
    if (one.kind != PayoutCaseKind::possible_death) continue;
    TRY(auto task, tasks.open_task(*tasks.kind_named(enum_name(one.kind)), subject));
    if (task) out.push_back({.task = *std::move(task), .payout = one});
  }
  return out;
}

/// In these routes, a held year is a case `year_differs`.
std::string_view listed_name(const ClaimCase& one) {
  return one.payout ? enum_name(one.payout->kind) : std::string_view(one.task.kind);
}

/// What a claim in review asks of this member now; null: the decision.
const char* review_work(const Staff& staff, const claims::ClaimRows& rows, const MemberId& member) {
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
  return has_paper ? "paper_arrived" : nullptr;
}

contracts::BothLanguages product_name(const Staff& staff, const ProductId& id,
                                      std::uint32_t version) {
  const auto state = contracts::find_product(staff.services.state(), id, version);
  const auto product = state ? staff.cases.parts().contents.product(state->content)
                             : Result<contracts::Product>(fail(Errc::not_found, "no such product"));
  return product ? product->name : contracts::BothLanguages();
}

v1::CaseAmounts amounts_of_case(const ClaimCase& one) {
  if (one.task.kind == "possible_death") return {.paid_fen = one.payout->paid};
  v1::CaseAmounts out;
  for (const TaskFact& fact : one.task.facts) {
    if (!fact.fen) continue;
    const auto amount = static_cast<std::uint64_t>(*fact.fen);
    if (fact.name == "kept") out.kept_fen = amount;
    if (fact.name == "by_terms") out.by_terms_fen = amount;
    if (fact.name == "unpaid") out.unpaid_fen = amount;
    // This route counts open orders as paid, as the decisions do.
    if (fact.name == "paid") out.paid_fen = one.payout->paid;
    if (fact.name == "overpayment") out.overpayment_fen = one.payout->paid - *one.payout->due;
  }
  return out;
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
    TRY(const std::vector<ClaimCase> open, all_cases(staff_, as_subject(id)));
    for (const ClaimCase& one : open) add_case(*rows, one);
    return ok();
  }

  Result<void> add_own_stay(const EncounterId& stay) {
    TRY(const std::vector<ClaimCase> open, staff_.cases.open_cases(as_subject(stay)));
    const auto report = contracts::find_encounter(services_.state(), stay);
    if (report && !open.empty())
      add_row(open.front(), open.front().policy, stay, services_.self, report->reported_at);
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
    if (next_) return added;
    TRY(services_.store.find_key(kOwnStays, after, [&](const EncounterId& stay) {
      added = add_own_stay(stay);
      return !added || is_full(std::string(kAfterStay) + stay.hex());
    }));
    return added;
  }

  /// The amounts of a case are shown once the access to its claim is recorded.
  Result<v1::ListCases::Out> answer(bool with_amounts) {
    v1::ListCases::Out out{.next = next_,
                           .payouts_checked = staff_.cases.parts().payouts.has_checked_all()};
    if (with_amounts) out.currency = services_.genesis.currency;
    if (with_amounts && !amounts_.empty()) {
      TRY(out.access_height, add_amounts());
    }
    out.cases = std::move(cases_);
    return out;
  }

 private:
  bool is_full(std::string cursor) {
    if (cases_.size() >= limit_) next_ = std::move(cursor);
    return next_.has_value();
  }

  v1::ListedCase& add_row(const ClaimCase& one, const PolicyId& policy, const EncounterId& stay,
                          const InstitutionId& reporter, TimeMs filed_at) {
    const auto terms =
        contracts::find_policy(services_.state(), policy).value_or(contracts::PolicyState{});
    contracts::BothLanguages& product = products_[{terms.product, terms.product_version}];
    if (product.zh.empty()) product = product_name(staff_, terms.product, terms.product_version);
    cases_.push_back({.task = task_id(one.task),
                      .case_ = std::string(listed_name(one)),
                      .work = std::string(listed_name(one)),
                      .policy = policy,
                      .stay = stay,
                      .product_name = product.zh,
                      .product_name_en = product.en,
                      .reporter_name = institution_name(services_.state(), reporter),
                      .filed_ms = filed_at});
    return cases_.back();
  }

  void add_case(const claims::ClaimRows& rows, const ClaimCase& one) {
    const ClaimState& claim = rows.claim;
    v1::ListedCase& row =
        add_row(one, claim.policy, claim.encounter, claim.reporter, claim.filed_at);
    row.claim = rows.id.hex();
    row.state = claim.phase;
    row.signed_ = !staff_.pending.approved_for(rows.id, claim.next_decision).empty();
    if (one.task.kind == "decision" || one.task.kind == "review_requested") {
      if (const char* work = review_work(staff_, rows, call_.member.member.id)) row.work = work;
    }
    if (one.payout && ends_by_recomputing(one.payout->kind)) row.recompute = true;
    for (const TaskFact& fact : one.task.facts) {
      if (fact.name == "due" && fact.at_ms) row.due_ms = fact.at_ms;
      if (fact.name == "held_by" && !row.held_by) row.held_by = fact.text;
      if (fact.name == "held_because" && !row.held_because) row.held_because = fact.text;
    }
    const v1::CaseAmounts amounts = amounts_of_case(one);
    if (amounts != v1::CaseAmounts()) amounts_[cases_.size() - 1] = {rows.id, amounts};
  }

  /// Returns the height of the recorded accesses.
  Result<Height> add_amounts() {
    std::set<ClaimId> ids;
    for (const auto& one : amounts_) ids.insert(one.second.first);
    TRY(const ClaimView view,
        services_.access.view_claims(call_.member, {ids.begin(), ids.end()}, "amounts of cases"));
    for (const auto& [place, of_claim] : amounts_) {
      const auto& [id, amounts] = of_claim;
      if (!view.shows(id)) continue;
      cases_[place].amounts = amounts;
      if (!amounts.kept_fen) continue;
      const auto taken_over = kept_not_owed(services_, call_.node.contents, id);
      if (taken_over) cases_[place].amounts.taken_over_fen = *taken_over;
    }
    return view.height;
  }

  const Staff& staff_;
  const Services& services_;
  const ApiCall& call_;
  const std::uint64_t limit_;
  std::vector<v1::ListedCase> cases_;
  std::optional<std::string> next_;
  std::set<ClaimId> listed_;
  std::map<std::size_t, std::pair<ClaimId, v1::CaseAmounts>> amounts_;  ///< by place in cases_
  std::map<std::pair<ProductId, std::uint32_t>, contracts::BothLanguages> products_;
};

Result<void> add_page(const v1::ListCases::In& in, CaseList& list) {
  if (in.claim) return list.add_claim(*in.claim);
  if (in.after && in.after->starts_with(kAfterStay)) {
    TRY(const EncounterId stay,
        api::id_from<EncounterId>(in.after->substr(kAfterStay.size()), "'after'"));
    return list.add_own_stays(stay);
  }
  std::optional<CaseKey> key;
  if (in.after) {
    TRY(key, read_case_cursor(*in.after));
  }
  TRY(list.add_claims(key));
  return list.add_own_stays(std::nullopt);
}

Result<v1::ListCases::Out> list_cases(const Staff& staff, const ApiCall& call,
                                      const v1::ListCases::In& in) {
  TRY(call.node.index.wait());
  CaseList list(staff, call, in.limit.value_or(UINT64_MAX));
  TRY(add_page(in, list));
  return list.answer(in.amounts);
}

Result<StaffNote> note_of(const ApiCall& call, std::string reason) {
  if (reason.empty() || reason.size() > 1024) {
    return api::bad_body("'reason' must be 1 to 1,024 bytes");
  }
  return StaffNote{{}, std::move(reason), call.member.member.id, call.services.clock()};
}

/// The first of the claim's cases that `close-case` can mean. Null: there is none.
Result<const ClaimCase*> case_to_close(const std::vector<ClaimCase>& open,
                                       const std::string& named) {
  const bool is_of_payout = !named.empty() && named != "bill_corrected" && named != "money_kept";
  std::vector<const ClaimCase*> of_payouts;
  std::string names;
  for (const ClaimCase& one : open) {
    const std::string_view name = listed_name(one);
    const bool is_first = name == "bill_corrected" || name == "money_kept";
    if (is_first && !is_of_payout && (named.empty() || named == name)) return &one;
    if (!one.payout && name != "own_stay") continue;
    if (named == name || named == one.task.kind) return &one;
    of_payouts.push_back(&one);
    names.append(names.empty() ? "" : ", ").append(name);
  }
  if (of_payouts.empty()) return static_cast<const ClaimCase*>(nullptr);
  if (named.empty() && of_payouts.size() == 1) return of_payouts.front();
  return api::bad_body("name one of the claim's cases with --case ('case' in a request): " + names);
}

Result<v1::CloseCase::Out> answer_case(const ApiCall& call, const v1::CloseCase::In& in,
                                       const ClaimCase& open) {
  StaffTasks& tasks = call.services.tasks;
  const StaffTask& task = open.task;
  TaskAnswer asked{.choice = task.choices.empty() ? "" : task.choices.front(), .note = in.reason};
  for (const std::string& choice : task.choices) {
    if ((in.pay_in_full && choice == kPayInFullChoice) ||
        (in.same_person && choice == kSamePersonChoice))
      asked.choice = choice;
  }
  TRY(asked.fingerprint, tasks.fingerprint(task));
  TRY(tasks.answer(call, *tasks.kind_named(task.kind), task.subject, std::move(asked)));
  v1::CloseCase::Out out{.claim = in.claim};
  if (task.kind == "bill_corrected") {
    out.same_person = in.same_person;
  } else if (task.kind != "money_kept") {
    out.closed = listed_name(open);
  }
  return out;
}

/// The path may name a stay that has no claim.
Result<v1::CloseCase::Out> close_case(const Staff& staff, const ApiCall& call,
                                      const v1::CloseCase::In& in) {
  const Services& services = staff.services;
  const ClaimId& id = in.claim;
  TRY(const std::vector<ClaimCase> open, all_cases(staff, as_subject(id)));
  const auto rows = claims::read_claim(services.state(), services.epoch(), id);
  if (open.empty() && (!rows || rows->claim.insurer() != services.self))
    return fail(Errc::not_found, "this insurer has no such claim");
  TRY(const StaffNote note, note_of(call, in.reason));
  TaskAnswer answer{.note = note.reason, .member = note.by, .at = note.since};
  // The hospital's answer may come after the case was closed, and an adjuster may have erred.
  TRY(const auto earlier, last_answer_to(services.store, correction_cause(id)));
  if (earlier && (in.same_person || earlier->choice == kSamePersonChoice) &&
      (in.name.empty() || in.name == "bill_corrected")) {
    answer.kind = "bill_corrected";
    answer.choice = in.same_person ? kSamePersonChoice : kCloseChoice;
    TRY(staff.cases.answer_cause(id, correction_cause(id), answer));
    return v1::CloseCase::Out{.claim = id, .same_person = in.same_person};
  }
  TRY(const ClaimCase* const meant, case_to_close(open, in.name));
  if (meant != nullptr) return answer_case(call, in, *meant);
  // The year's case stands on another claim. This frees only the orders of this one.
  if (rows && in.name.empty() && in.pay_in_full && open_kept_money(services, *rows) > 0) {
    answer.kind = "money_kept";
    answer.choice = kPayInFullChoice;
    TRY(staff.cases.answer_cause(id, decision_id(id, rows->payout->number), answer));
    return v1::CloseCase::Out{.claim = id};
  }
  return fail(Errc::bad_argument,
              in.name.empty() ? "the claim has no corrected bill to look at, no overpayment and no "
                                "task for its payout; a claim in review ends with a decision"
                              : "the claim has no such task; 'baolian claim cases' lists them");
}

Result<v1::ListManualReviews::Out> list_policies(const Staff& staff, const ApiCall&,
                                                 const v1::ListManualReviews::In& in) {
  const std::uint64_t limit = in.limit.value_or(SIZE_MAX);
  TRY(const auto held,
      staff.services.store.scan(kHeldPolicies, in.after.value_or(PolicyId()), limit));
  v1::ListManualReviews::Out out;
  for (const auto& [policy, note] : held) {
    // A renewal gets its mark before the enrolment is sent.
    if (!contracts::find_policy(staff.services.state(), policy)) continue;
    out.policies.push_back({policy, note.reason, note.by, note.since});
  }
  if (held.size() == limit) out.next = held.back().key;
  return out;
}

/// Reads the policies of the request; all must belong to this insurer.
Result<std::vector<PolicyId>> named_policies(const Staff& staff,
                                             const std::vector<std::string>& named) {
  if (named.empty() || named.size() > kPoliciesMax) {
    return api::bad_body("'policies' must be a list of 1 to 1,000 policy ids");
  }
  std::vector<PolicyId> out;
  for (const std::string& one : named) {
    TRY(const PolicyId id, api::id_from<PolicyId>(one, "a policy"));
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

Result<v1::ChangeManualReviews::Out> change_policies(const Staff& staff, const ApiCall& call,
                                                     const v1::ChangeManualReviews::In& in) {
  TRY(const std::vector<PolicyId> policies, named_policies(staff, in.policies));
  for (const PolicyId& policy : policies) {
    TRY(api::log_action(staff.services, call.member, "policy manual-review",
                        contracts::id_cast<Hash>(policy), in.end ? "end" : ""));
  }
  Changes changes;
  if (in.end) {
    for (const PolicyId& policy : policies) changes.erase(kHeldPolicies, policy);
  } else {
    if (!in.reason) return api::bad_body("'reason' must be a text");
    TRY(const StaffNote note, note_of(call, *in.reason));
    for (const PolicyId& policy : policies) {
      TRY(mark_with_renewals(staff.services, policy, note, changes));
    }
  }
  staff.services.store.commit(std::move(changes));
  return v1::ChangeManualReviews::Out{.policies = policies.size(), .manual_review = !in.end};
}

}  // namespace

std::vector<ApiRoute> case_routes(const Services& services, const CaseTasks& cases,
                                  const PendingDecisions& pending) {
  const Staff staff{services, cases, pending};
  return {
      v1::route<v1::ListCases>(std::bind_front(list_cases, staff)),
      v1::route<v1::CloseCase>(std::bind_front(close_case, staff)),
      overpayments_route(cases),
      recompute_route(cases.parts().payouts),
      v1::route<v1::ListManualReviews>(std::bind_front(list_policies, staff)),
      v1::route<v1::ChangeManualReviews>(std::bind_front(change_policies, staff)),
  };
}

}  // namespace baolian::node
