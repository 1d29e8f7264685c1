#include "node/claims/insurer/cases/case_tasks.h"

#include <algorithm>

#include "node/claims/common/case_names.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/cases/overpayments.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/insurer/cases/payout_checks.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/payments/stored_orders.h"
#include "node/claims/years/policy_years.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/corrected_cases.h"
#include "node/records/access/record_access.h"
#include "node/risk/flags.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

std::optional<claims::ClaimRows> own_claim_rows(const Services& services, const Hash& subject) {
  auto rows =
      claims::read_claim(services.state(), services.epoch(), contracts::id_cast<ClaimId>(subject));
  if (rows && rows->claim.insurer() != services.self) rows.reset();
  return rows;
}

Result<std::vector<OpenOrders>> open_orders_of_year(const Services& services,
                                                    const PolicyId& policy) {
  TRY(const std::vector<PolicyId> policies, policies_of_year(services, policy));
  TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, policies));
  std::vector<OpenOrders> out;
  for (const auto& key : indexed) {
    const auto rows = own_claim_rows(services, as_subject(key.second));
    if (!rows) continue;
    TRY(const auto orders, current_orders(services.store, rows->id, rows->claim));
    std::uint64_t unpaid = 0;
    for (const PaymentOrder& one : orders) unpaid += one.is_open() ? one.instruction.amount : 0;
    if (unpaid > 0)
      out.push_back({rows->id, unpaid, std::min(unpaid, open_kept_money(services, *rows))});
  }
  return out;
}

/// Amounts are shown once the access to their claim is recorded.
Result<void> record_view_of_amounts(const ApiCall& call, const StaffTask& task) {
  const auto has_amount = [](const TaskFact& one) { return one.fen.has_value(); };
  if (std::ranges::none_of(task.facts, has_amount)) return ok();
  const auto claim = contracts::id_cast<ClaimId>(task.subject);
  TRY(const ClaimView view,
      call.services.access.view_claims(call.member, {claim}, "amounts of cases"));
  if (view.shows(claim)) return ok();
  return fail(Errc::not_authorized, "the chain denied the access");
}

constexpr const char* kLowerIt = "Lower it with 'baolian claim lower-payment'";

Error order_still_held(const Hash& claim, const char* advice) {
  return {Errc::bad_argument,
          "the money has not left yet: a bank order of claim " + claim.hex() +
              " is not paid yet. " + advice +
              ", or close the case with --pay-in-full (the choice pay_in_full)"};
}

std::string logged_detail(const TaskAnswer& answer) {
  if (answer.kind == "money_kept") return "money stays kept";
  if (answer.kind != "bill_corrected") return answer.kind;
  return answer.choice == kSamePersonChoice ? "same person" : "";
}

}  // namespace

CaseTasks::CaseTasks(const Services& services, const Parts& parts)
    : services_(services), parts_(parts) {
  for (const CaseKind& kind : case_kinds()) {
    const std::string_view name = kind.name;
    const auto find_task = [this, name](const Hash& subject) -> Result<std::optional<StaffTask>> {
      TRY(auto found, find(name, subject));
      return found ? std::optional(std::move(found->task)) : std::nullopt;
    };
    const bool holds_order = name == "paid_without_cover" || name == "paid_duplicate";
    services.tasks.add(
        {.name = name,
         .summary = kind.summary,
         .roles = {Role::claims_adjuster},
         .may_hold = holds_order ? std::vector{Held::bank_order} : std::vector<Held>(),
         .subjects = std::bind_front(&CaseTasks::subjects, this, name),
         .find = find_task,
         .ends_with_answer = false,
         .effect = std::bind_front(&CaseTasks::effect, this),
         .on_answer = std::bind_front(&CaseTasks::wake, this),
         .on_show = record_view_of_amounts});
  }
}

Result<std::vector<Hash>> CaseTasks::subjects(std::string_view name,
                                              const std::optional<Hash>& after,
                                              std::size_t limit) const {
  if (!parts_.index.is_complete()) TRY(parts_.index.wait());
  const CaseNameKey of_name = key_of_case_name(name);
  const std::pair from(of_name, contracts::id_cast<ClaimId>(after.value_or(Hash{})));
  TRY(const auto keys, services_.store.keys(kClaimsByCase, from, limit));
  std::vector<Hash> out;
  if (name == "own_stay") {
    TRY(out, subjects_in(services_.store, kOwnStays)(after, limit));
  }
  for (const auto& key : keys) {
    if (key.first == of_name) out.push_back(as_subject(key.second));
  }
  std::ranges::sort(out);
  out.resize(std::min(out.size(), limit));
  return out;
}

Result<CaseFacts> CaseTasks::facts_of(claims::ClaimRows of_claim) const {
  CaseFacts out{.rows = std::move(of_claim)};
  const claims::ClaimRows& rows = out.rows;
  out.hospital = institution_name(services_.state(), rows.claim.reporter);
  if (rows.is_corrected_too_late && !is_case_closed(services_, rows.id))
    out.corrected_at = last_corrected_at(services_, rows.id);
  out.kept = kept_case_amount(services_, rows);
  // The index knows whether a decision is still owed.
  out.is_bill_doubted =
      is_bill_doubted(services_, rows.id, rows.claim) &&
      services_.store.has(kClaimsByCase, {key_of_case_name("bill_doubted"), rows.id});
  if (rows.claim.phase == contracts::ClaimPhase::in_review) {
    TRY(const std::vector<Flag> flags, services_.flags.of_stay(rows.claim.encounter));
    for (const Flag& flag : flags) {
      if (flag.is_stop && flag.state == FlagState::open)
        out.stop_due = std::min(out.stop_due, flag.due_at);
    }
  }
  TRY(out.payouts, open_payout_cases(services_, rows.id));
  if (out.kept > 0 || !out.payouts.empty()) {
    TRY(out.orders, open_orders_of_year(services_, rows.claim.policy));
  }
  if (std::ranges::none_of(out.payouts, ends_by_recomputing, &PayoutCase::kind)) return out;
  // A year that cannot be read just now must not hide the task.
  const auto year = parts_.grants.year_of(rows.claim.policy);
  if (!year) return out;
  if (auto holds = holds_of_year(services_, **year)) out.holds = *std::move(holds);
  return out;
}

Result<std::vector<ClaimCase>> CaseTasks::open_cases(const Hash& subject) const {
  if (auto rows = own_claim_rows(services_, subject)) {
    TRY(const CaseFacts facts, facts_of(*std::move(rows)));
    return cases_of_claim(facts);
  }
  const auto stay = contracts::id_cast<EncounterId>(subject);
  TRY(const auto open, open_own_stay(services_, stay));
  if (!open) return std::vector<ClaimCase>();
  return std::vector{case_of_own_stay(stay, open->policy, open->cause,
                                      institution_name(services_.state(), services_.self))};
}

Result<std::optional<ClaimCase>> CaseTasks::find(std::string_view name, const Hash& subject) const {
  std::optional<ClaimCase> out;
  // Each bank order asks about the kinds that can hold it, and few claims have a payout's case.
  if (!services_.tasks.kind_named(name)->may_hold.empty() &&
      !services_.store.has(kPayoutCases, contracts::id_cast<ClaimId>(subject)))
    return out;
  TRY(std::vector<ClaimCase> open, open_cases(subject));
  for (ClaimCase& one : open) {
    if (one.task.kind == name) out = std::move(one);
  }
  return out;
}

/// The overpayment holds the bank orders of all claims of the year.
Result<Changes> CaseTasks::close_overpayment(const ClaimCase& open,
                                             const TaskAnswer& answer) const {
  const bool pays_in_full = answer.choice == kPayInFullChoice;
  TRY(const OpenedYear opened, open_policy_year(services_, parts_.contents, open.policy));
  if (opened.replayed.paid != open.payout->paid || opened.replayed.granted != open.payout->due) {
    return fail(Errc::bad_argument, "the year has just changed; see 'baolian claim cases' again");
  }
  Changes out;
  for (const contracts::YearBill& bill : opened.year.bills) {
    const auto rows = own_claim_rows(services_, as_subject(bill.claim));
    if (!rows) continue;
    const bool has_kept = bill.decision.kept() > 0;
    if (!pays_in_full &&
        (has_kept ? has_held_order(services_, *rows) : has_open_order(services_, *rows)))
      return order_still_held(as_subject(bill.claim),
                              has_kept ? kLowerIt : "Leave the case open until the money is back");
    if (!has_kept || !rows->payout) continue;
    TRY(add_answer_to(services_.store, decision_id(bill.claim, rows->payout->number), answer, out));
  }
  return out;
}

Result<Changes> CaseTasks::close_payout(const ClaimCase& open, const TaskAnswer& answer) const {
  const PayoutCase& payout = *open.payout;
  if (payout.kind == PayoutCaseKind::overpayment) return close_overpayment(open, answer);
  // Cancelling the order is no way out: hospital and policy year would still count it as paid.
  if (holds_orders(payout.kind) && answer.choice != kPayInFullChoice &&
      has_open_order(services_, *own_claim_rows(services_, open.task.subject))) {
    return order_still_held(open.task.subject, "Leave the case open until the bill is corrected");
  }
  Changes out;
  if (open.task.kind == "held_year" || payout.kind == PayoutCaseKind::own_stay) return out;
  if (payout.kind == PayoutCaseKind::year_differs) {
    TRY(const auto outside, services_.store.get(kSettledOutside, open.policy));
    out.put(kSettledOutside, open.policy,
            outside.value_or(0) + static_cast<std::int64_t>(payout.due.value_or(0)) -
                static_cast<std::int64_t>(payout.paid));
  }
  TRY(const bool is_replayed, is_year_replayed(services_, open.policy));
  if (!is_replayed || ends_by_recomputing(payout.kind))
    TRY(add_answer_to(services_.store, settled_outside_mark(open.policy), answer, out));
  return out;
}

Result<Changes> CaseTasks::effect(const StaffTask& task, const TaskAnswer& answer) const {
  TRY(const std::optional<ClaimCase> open, find(task.kind, task.subject));
  if (!open || open->task.facts != task.facts)
    return fail(Errc::request_conflict, "the case has just changed, so nothing was done");
  if (task.kind == "money_kept" && answer.choice != kPayInFullChoice &&
      has_held_order(services_, *own_claim_rows(services_, task.subject))) {
    return order_still_held(task.subject, kLowerIt);
  }
  TRY(Changes out, open->payout ? close_payout(*open, answer) : Result<Changes>(Changes()));
  TRY(log_answer(task.subject, open->cause, answer, out));
  return out;
}

/// Adds the answer to the staff log, and to `changes` under its cause.
Result<void> CaseTasks::log_answer(const Hash& subject, const Hash& cause, TaskAnswer answer,
                                   Changes& changes) const {
  const auto member = member_by_id(services_.state(), services_.self, answer.member);
  if (!member) return fail(Errc::not_authorized, "the member is not on the chain");
  TRY(api::log_action(services_, *member, "claim close-case", subject, logged_detail(answer)));
  if (answer.kind == "bill_corrected")
    answer.at = services_.chain.header(services_.chain.height())->timestamp;
  return add_answer_to(services_.store, cause, answer, changes);
}

Result<void> CaseTasks::answer_cause(const ClaimId& claim, const Hash& cause,
                                     const TaskAnswer& answer) const {
  Changes changes;
  TRY(log_answer(as_subject(claim), cause, answer, changes));
  services_.store.commit(std::move(changes));
  wake(as_subject(claim));
  return ok();
}

/// An answer can concern each claim of the policy year.
void CaseTasks::wake(const Hash& subject) const {
  const auto id = contracts::id_cast<ClaimId>(subject);
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim) return;
  parts_.work.enqueue(id);
  parts_.payouts.enqueue(claim->policy);
  const auto year = parts_.grants.year_of(claim->policy);
  if (!year) return;
  for (const contracts::YearBill& bill : (*year)->year.bills) parts_.work.enqueue(bill.claim);
}

}  // namespace baolian::node
