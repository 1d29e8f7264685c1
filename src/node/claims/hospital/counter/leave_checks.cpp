#include "node/claims/hospital/counter/leave_checks.h"

#include <algorithm>
#include <cstdlib>

#include "formats/fhir/money.h"
#include "node/claims/hospital/counter/two_persons.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

/// Only the clerk knows whether such a receipt is true. `paid`: the new receipt.
Result<void> check_excess_refund(const Split& before, std::int64_t paid) {
  const std::int64_t least = before.paid_fen + std::min<std::int64_t>(before.due_now_fen, 0);
  if (!before.is_exported() || paid >= least || before.receipt_missing ||
      (before.paid_is_assumed && before.due_now_fen >= 0)) {
    return ok();
  }
  const auto text = [&](std::int64_t minor) {
    return (minor < 0 ? "-" : "") + fhir::format_money(static_cast<std::uint64_t>(std::abs(minor)),
                                                       fhir::currency_minor_digits(before.currency),
                                                       "");
  };
  return refuse(ApiCode::refund_differs,
                "nothing was done. This receipt says that the hospital paid back " +
                    text(least - paid) +
                    " more than was due, which the patient can then owe. After the refund that is "
                    "due, the patient has paid " +
                    text(least) +
                    " in all. Correct the receipt, or confirm it with --confirm-refund "
                    "(confirm_refund in a request)");
}

/// After the patient has left, an insurer can no longer take such a payout back at the counter.
Result<void> check_possible_death(const Split& before) {
  const auto payer = std::ranges::find_if(
      before.payers, [](const SplitPayer& one) { return one.doubt == PayerDoubt::may_have_died; });
  // After a restore, the node only assumes that the patient has left.
  const bool may_be_here = before.at_counter || before.receipt_missing || before.paid_is_assumed;
  if (!may_be_here || payer == before.payers.end()) return ok();
  return refuse(
      ApiCode::payout_in_doubt,
      "nothing was done. By another insurer's record, the insured person may have died "
      "before the discharge, so the payout of " +
          payer->insurer_name +
          " can fall. Check the patient's identity and ask that insurer. To let the patient "
          "go all the same, use --anyway (anyway in a request)");
}

}  // namespace

Result<StatedPayment> check_leave(const StayLedger::Held&, const ApiCall& call,
                                  const v1::Leave::In& in, const Split& before) {
  StatedPayment out;
  out.paid = net_amount(in.paid_fen, in.paid_out_fen);
  if (!in.anyway) TRY(check_possible_death(before));
  TRY(out.seen.wrong_person_paid, wrong_persons_part(call.services, before, in));
  if (!out.paid && before.is_exported()) {
    return refuse(
        ApiCode::receipt_missing,
        "nothing was done. Another region settles this stay, and needs the true receipt. Record "
        "what the patient has paid in all with --paid (paid_fen in a request)");
  }
  if (out.paid && !in.confirm_refund) TRY(check_excess_refund(before, *out.paid));
  out.seen.tag = in.receipt_tag;
  out.seen.request = call.request_id.value_or(RequestId{});
  out.seen.member = call.member.member.id;
  if (before.is_exported()) out.seen.due_at_home = before.paid_fen + before.due_now_fen;
  // Stated parts have had their own check.
  const bool has_parts = in.wrong_person_paid_fen || in.wrong_person_paid_out_fen;
  out.is_above_bill = in.above_bill || (has_parts && needs_present_state(call.services));
  out.seen.returns_overpayment =
      out.is_above_bill &&
      std::ranges::any_of(before.payers, [](const auto& one) { return one.kept_fen > 0; });
  return out;
}

}  // namespace baolian::node
