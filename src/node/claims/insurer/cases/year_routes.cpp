#include "node/claims/insurer/cases/year_routes.h"

#include <algorithm>

#include "formats/fhir/money.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/cases/case_tasks.h"
#include "node/claims/insurer/cases/overpayments.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/insurer/cases/years_api.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/duplicates/repeated_repayments.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/claims/years/held_years.h"
#include "node/claims/years/policy_years.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

Result<void> add_overpayments(const CaseTasks& cases, const ApiCall& call, const ClaimId& id,
                              std::vector<v1::Overpayment>& out) {
  const Services& services = call.services;
  const auto rows = claims::read_claim(services.state(), services.epoch(), id);
  if (!rows || !rows->payout || rows->claim.insurer() != services.self) return ok();
  const auto add = [&](const ClaimCase& one, v1::OverpaidAmounts amounts) {
    amounts.unpaid_fen = std::min(amounts.paid_fen, one.orders.unpaid);
    amounts.paid_fen -= amounts.unpaid_fen;
    amounts.overpayment_fen -= std::min(amounts.overpayment_fen, one.orders.untransferred);
    out.push_back({id, rows->claim.policy, one.task.kind,
                   institution_name(services.state(), rows->claim.reporter), amounts});
  };
  TRY(const std::vector<ClaimCase> open, cases.open_cases(as_subject(id)));
  for (const ClaimCase& one : open) {
    const std::string& kind = one.task.kind;
    if (kind == "overpayment" || kind == "year_differs") {
      const std::uint64_t paid = one.payout->paid;
      const std::uint64_t due = one.payout->due.value_or(paid);
      if (paid > due) add(one, {due, paid, paid - due});
    }
    if (kind != "money_kept") continue;
    const std::uint64_t kept = kept_case_amount(services, *rows);
    const auto standing = services.openings.amounts(services.state(), id, rows->payout->number);
    TRY(const std::uint64_t taken_over, kept_not_owed(services, call.node.contents, id));
    if (standing && kept > taken_over)
      add(one, {standing->payout - kept, standing->payout, kept - taken_over});
  }
  return ok();
}

Result<v1::ListOverpayments::Out> list_overpayments(const CaseTasks& cases, const ApiCall& call,
                                                    const v1::ListOverpayments::In& in) {
  const Services& services = call.services;
  TRY(call.node.index.wait());
  v1::ListOverpayments::Out out{.currency = services.genesis.currency,
                                .payouts_checked = cases.parts().payouts.has_checked_all()};
  const std::uint64_t limit = std::min<std::uint64_t>(in.limit, api::kPageMax);
  Result<void> added = ok();
  // These cases have no deadline, so they are the last ones of the index.
  const std::pair after(claims::kNever, in.after.value_or(ClaimId()));
  TRY(services.store.find_key(kCases, after, [&](const auto& key) {
    added = add_overpayments(cases, call, key.second, out.overpayments);
    if (out.overpayments.size() >= limit) out.next = key.second;
    return !added || out.next.has_value();
  }));
  if (!added) return added.error();
  std::set<ClaimId> ids;
  for (const v1::Overpayment& one : out.overpayments) ids.insert(one.claim);
  if (ids.empty()) return out;
  TRY(const ClaimView view,
      services.access.view_claims(call.member, {ids.begin(), ids.end()}, "overpayments"));
  out.access_height = view.height;
  for (v1::Overpayment& one : out.overpayments) {
    if (!view.shows(one.claim)) one.amounts.reset();
  }
  return out;
}

/// The outside money of this kind that is booked on one decision.
Result<std::uint64_t> booked_on(const ApiCall& call, HoldKind kind, const ClaimId& claim,
                                std::uint16_t number) {
  constexpr std::uint64_t kNothing = 0;
  if (kind == HoldKind::paid_outside) {
    const auto order = call.node.payments.find(decision_id(claim, number));
    if (!order && order.error().code != Errc::not_found) return order.error();
    const bool is_booked = order && order->answer && !order->is_known_unpaid() &&
                           order->answer->reason == kPaidOutside;
    return is_booked ? order->instruction.amount : kNothing;
  }
  const auto decision = contracts::find_decision(call.services.state(), claim, number);
  if (!decision) return kNothing;
  const auto kept = call.services.openings.find(decision->decision);
  // Only a repayment has a bank reference. A lowered order collects no money.
  if (!kept || !kept->file.settlement || kept->file.settlement->reference.empty()) return kNothing;
  return kept->file.settlement->facts.returned - cancelled_of(call.services, claim, number).amount;
}

/// Returns the row of kBookingsDue. A stated amount falls only by bookings, or with a reason.
Result<std::int64_t> check_bookings(const ApiCall& call, const OpenedYear& year, HoldKind kind,
                                    std::uint64_t stated, bool is_correction) {
  const Services& services = call.services;
  if (stated > INT64_MAX / 2) return api::bad_body("an outside amount is too high");
  std::int64_t booked = 0;
  for (const auto& [claim, standing] : year.standing) {
    for (std::uint16_t number = standing.number; number > 0; --number) {
      TRY(const std::uint64_t amount, booked_on(call, kind, claim, number));
      booked += static_cast<std::int64_t>(amount);
    }
  }
  const std::int64_t due = booked + static_cast<std::int64_t>(stated);
  for (const PolicyId& policy : year.policies) {
    TRY(const auto earlier, services.store.get(kBookingsDue, cause_of(kind, policy)));
    if (is_correction || !earlier || *earlier <= due) continue;
    return fail(
        Errc::bad_argument,
        fhir::format_money(static_cast<std::uint64_t>(*earlier - booked),
                           services.genesis.minor_digits, services.genesis.currency) +
            (kind == HoldKind::paid_outside
                 ? " that were paid outside are not booked: run 'baolian payment outcome'"
                 : " that were collected outside are not booked: run 'baolian claim money-back'") +
            ". If the settlement was undone or the amount was wrong, give the reason with "
            "--correction ('correction' in a request)");
  }
  return due;
}

TaskAnswer recompute_answer(const ApiCall& call, const char* choice, std::string note) {
  return {.kind = "held_year",
          .choice = choice,
          .note = std::move(note),
          .member = call.member.member.id,
          .at = call.services.clock()};
}

/// An amount is the answer to a hold about money. A person must accept each other hold.
Result<Changes> confirm_holds(const ApiCall& call, const v1::RecomputePolicy::In& in,
                              const std::vector<YearHold>& holds) {
  StaffTask task{.kind = "recompute_held_year", .subject = as_subject(in.policy)};
  std::string reasons;
  for (const YearHold& one : holds) {
    if (one.is_about_money()) continue;
    task.facts.push_back({.name = "held_by", .text = std::string(one.name)});
    task.facts.push_back({.name = "held_because", .text = one.fact});
    reasons.append(reasons.empty() ? "" : ", ").append(one.name);
  }
  if (task.facts.empty()) return Changes();
  return call.services.tasks.confirm(
      call, task, in.accept, refuse(ApiCode::confirmation_needed, "the year is held: " + reasons));
}

/// Replaces the year's earlier statement. Returns whether there is money to book.
Result<bool> state_outside_money(const ApiCall& call, const v1::RecomputePolicy::In& in,
                                 const OpenedYear& year, Changes& changes) {
  if (!in.paid_outside_fen || !in.collected_outside_fen) {
    return fail(Errc::bad_argument,
                "money of this year may have been settled outside the network. State what is not "
                "booked yet with --paid-outside and --collected-outside ('paid_outside_fen' and "
                "'collected_outside_fen' in a request); 0 for none");
  }
  if (in.correction &&
      (in.correction->find_first_not_of(' ') == std::string::npos || in.correction->size() > 128))
    return api::bad_body("'correction' must be a reason of 1 to 128 bytes");
  const std::string& currency = call.services.genesis.currency;
  for (const auto& [kind, amount] :
       {std::pair(HoldKind::paid_outside, *in.paid_outside_fen),
        std::pair(HoldKind::collected_outside, *in.collected_outside_fen)}) {
    TRY(const std::int64_t due,
        check_bookings(call, year, kind, amount, in.correction.has_value()));
    const TaskAnswer stated =
        recompute_answer(call, kCloseChoice,
                         fhir::format_money(amount, call.services.genesis.minor_digits, currency));
    const LocalStore& store = call.services.store;
    for (const PolicyId& one : year.policies) {
      const Hash key = cause_of(kind, one);
      if (amount > 0 && one == in.policy) {
        TRY(add_answer_to(store, key, stated, changes));
        changes.put(kBookingsDue, key, due);
      } else if (is_answered(store, key)) {
        TRY(add_answer_to(store, key, recompute_answer(call, kNothingToBook, ""), changes));
        changes.erase(kBookingsDue, key);
      }
    }
  }
  return *in.paid_outside_fen > 0 || *in.collected_outside_fen > 0;
}

Result<v1::RecomputePolicy::Out> ask_to_recompute(PayoutChecker& payouts, const ApiCall& call,
                                                  const v1::RecomputePolicy::In& in) {
  const Services& services = call.services;
  const auto policy = contracts::find_policy(services.state(), in.policy);
  if (!policy || policy->insurer() != services.self) {
    return fail(Errc::not_found, "no such policy here");
  }
  TRY(call.node.index.wait());
  TRY(const OpenedYear year, open_policy_year(services, call.node.contents, in.policy));
  TRY(const auto holds, holds_of_year(services, year));
  Changes confirmations;
  const bool is_stated = in.paid_outside_fen || in.collected_outside_fen || in.correction;
  bool stays_held = false;
  if (is_stated || std::ranges::any_of(holds, &YearHold::is_about_money)) {
    TRY(stays_held, state_outside_money(call, in, year, confirmations));
  }
  for (const YearHold& one : holds) {
    if (one.awaits_booking()) continue;
    TRY(add_answer_to(services.store, one.confirmation,
                      recompute_answer(call, kCloseChoice, std::string(one.name)), confirmations));
  }
  TRY(Changes accepted, confirm_holds(call, in, holds));
  std::string confirmed = accepted.size() > 0 ? "holds accepted" : "";
  confirmations.add(std::move(accepted));
  if (is_stated) {
    confirmed.append(confirmed.empty() ? "" : ", ");
    confirmed.append(stays_held ? "money to book" : "no money to book");
  }
  if (in.correction) confirmed += ", corrected: " + *in.correction;
  TRY(api::log_action(services, call.member, "policy recompute",
                      contracts::id_cast<Hash>(in.policy), confirmed));
  if (confirmations.size() > 0) services.store.commit(std::move(confirmations));
  for (const PolicyId& one : year.policies) payouts.enqueue(one);
  TRY(const auto queued, call.node.adjudication.recompute_year(in.policy));
  return v1::RecomputePolicy::Out{.policy = in.policy, .claims = queued.size(), .held = stays_held};
}

}  // namespace

ApiRoute overpayments_route(const CaseTasks& cases) {
  return v1::route<v1::ListOverpayments>(std::bind_front(list_overpayments, std::cref(cases)));
}

ApiRoute recompute_route(PayoutChecker& payouts) {
  return v1::route<v1::RecomputePolicy>(std::bind_front(ask_to_recompute, std::ref(payouts)));
}

}  // namespace baolian::node
