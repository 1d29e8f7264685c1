#include "node/claims/insurer/cases/year_routes.h"

#include <algorithm>

#include "formats/fhir/money.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/cases/overpayments.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/insurer/cases/payout_checks.h"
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
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

Result<void> add_overpayments(const ApiCall& call, const ClaimId& id,
                              std::vector<v1::Overpayment>& out) {
  const Services& services = call.services;
  const auto rows = claims::read_claim(services.state(), services.epoch(), id);
  if (!rows || !rows->payout || rows->claim.insurer() != services.self) return ok();
  const auto add = [&](std::string_view kind, const v1::OverpaidAmounts& amounts) {
    out.push_back({id, rows->claim.policy, std::string(kind),
                   institution_name(services.state(), rows->claim.reporter), amounts});
  };
  TRY(const std::vector<PayoutCase> open, open_payout_cases(services, id));
  for (const PayoutCase& one : open) {
    const bool is_of_year =
        one.kind == PayoutCaseKind::overpayment || one.kind == PayoutCaseKind::year_differs;
    if (is_of_year && one.due && one.paid > *one.due) {
      add(enum_name(one.kind), {*one.due, one.paid, one.paid - *one.due});
    }
  }
  const std::uint64_t kept = kept_case_amount(services, *rows);
  const auto standing = services.openings.amounts(services.state(), id, rows->payout->number);
  if (kept == 0 || !standing) return ok();
  TRY(const std::uint64_t taken_over, kept_not_owed(services, call.node.contents, id));
  if (kept > taken_over)
    add("money_kept", {standing->payout - kept, standing->payout, kept - taken_over});
  return ok();
}

Result<v1::ListOverpayments::Out> list_overpayments(const PayoutChecker& payouts,
                                                    const ApiCall& call,
                                                    const v1::ListOverpayments::In& in) {
  const Services& services = call.services;
  TRY(call.node.index.wait());
  v1::ListOverpayments::Out out{.currency = services.genesis.currency,
                                .payouts_checked = payouts.has_checked_all()};
  const std::uint64_t limit = std::min<std::uint64_t>(in.limit, api::kPageMax);
  Result<void> added = ok();
  // These cases have no deadline, so they are the last ones of the index.
  const std::pair after(claims::kNever, in.after.value_or(ClaimId()));
  TRY(services.store.find_key(kCases, after, [&](const auto& key) {
    added = add_overpayments(call, key.second, out.overpayments);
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
    const StaffNote note{{},
                         fhir::format_money(amount, call.services.genesis.minor_digits, currency),
                         call.member.member.id,
                         call.services.clock()};
    for (const PolicyId& one : year.policies) {
      const Hash key = cause_of(kind, one);
      if (amount > 0 && one == in.policy) {
        changes.put(kClosedPayoutCases, key, note);
        changes.put(kBookingsDue, key, due);
      } else {
        changes.erase(kClosedPayoutCases, key);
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
  std::string facts;
  Changes confirmations;
  const bool is_stated = in.paid_outside_fen || in.collected_outside_fen || in.correction;
  bool stays_held = false;
  if (is_stated || std::ranges::any_of(holds, &YearHold::is_about_money)) {
    TRY(stays_held, state_outside_money(call, in, year, confirmations));
  }
  for (const YearHold& one : holds) {
    if (one.awaits_booking()) continue;
    if (!one.is_about_money()) facts.append(one.fact).append("; ");
    confirmations.put(
        kClosedPayoutCases, one.confirmation,
        StaffNote{{}, std::string(one.name), call.member.member.id, services.clock()});
  }
  if (!facts.empty() && !in.anyway)
    return fail(Errc::bad_argument, facts + "--anyway recomputes all the same");
  std::string confirmed = in.anyway ? "anyway" : "";
  if (is_stated)
    confirmed +=
        std::string(in.anyway ? ", " : "") + (stays_held ? "money to book" : "no money to book");
  if (in.correction) confirmed += ", corrected: " + *in.correction;
  TRY(api::log_action(services, call.member, "policy recompute",
                      contracts::id_cast<Hash>(in.policy), confirmed));
  if (is_stated || !holds.empty()) services.store.commit(std::move(confirmations));
  for (const PolicyId& one : year.policies) payouts.enqueue(one);
  TRY(const auto queued, call.node.adjudication.recompute_year(in.policy));
  return v1::RecomputePolicy::Out{.policy = in.policy, .claims = queued.size(), .held = stays_held};
}

}  // namespace

ApiRoute overpayments_route(const PayoutChecker& payouts) {
  return v1::route<v1::ListOverpayments>(std::bind_front(list_overpayments, std::cref(payouts)));
}

ApiRoute recompute_route(PayoutChecker& payouts) {
  return v1::route<v1::RecomputePolicy>(std::bind_front(ask_to_recompute, std::ref(payouts)));
}

}  // namespace baolian::node
