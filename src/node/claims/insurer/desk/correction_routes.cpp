/// What the claims desk does after a correction: compare the versions of the bill, and book money
/// that the person returned.
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/desk/bill_changes.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/desk/desk_routes.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

constexpr std::size_t kBankReferenceBytesMax = 128;

/// The version that a parameter names, or else the newest one here up to `last`. An insurer has
/// only those that it fetched: a correction can overtake another one.
Result<std::uint32_t> held_version(const ApiCall& call, const RecordId& bill,
                                   std::optional<std::uint64_t> named, std::uint32_t last) {
  const auto is_held = [&](std::uint32_t one) {
    return call.services.records.contains({bill, one});
  };
  if (!named) {
    for (std::uint32_t one = last; one > 0; --one) {
      if (is_held(one)) return one;
    }
    return fail(Errc::not_found,
                "this insurer has no two versions of the bill to compare; 'baolian claim bill' "
                "shows the newest one");
  }
  const std::uint64_t number = *named;
  if (number == 0 || number > last) {
    return api::bad_body(
        "versions count from 1: 'from' must be below 'to', and 'to' at most the claim's "
        "bill_version");
  }
  if (is_held(static_cast<std::uint32_t>(number))) return static_cast<std::uint32_t>(number);
  return fail(Errc::not_found, "version " + std::to_string(number) +
                                   " of the bill has not arrived at this insurer; name another");
}

/// Of the last payable decision on one of these versions.
std::optional<std::uint64_t> payout_on(const Services& services, const ClaimId& id,
                                       const contracts::ClaimState& claim, std::uint32_t first,
                                       std::uint32_t last) {
  for (std::uint16_t number = claim.next_decision; number-- > 1;) {
    const auto decision = contracts::find_decision(services.state(), id, number);
    if (!decision || decision->payload_version > last) continue;
    const auto payout = services.openings.payout(decision->decision);
    return decision->payload_version >= first ? payout : std::nullopt;
  }
  return std::nullopt;
}

Result<v1::ComparedVersions> compare_versions(const ApiCall& call,
                                              const v1::CompareVersions::In& in) {
  const Services& services = call.services;
  const ClaimId& id = in.claim;
  TRY(const contracts::ClaimState claim, claim_of_insurer(services, id));
  const RecordId& bill = claim.payload.record;
  TRY(services.access.check_not_destroyed(claim.payload));
  TRY(const std::uint32_t to, held_version(call, bill, in.to, claim.payload.version));
  TRY(const std::uint32_t from, held_version(call, bill, in.from, to - 1));
  const std::vector<contracts::RecordRef> versions = {{bill, from}, {bill, to}};
  TRY(const auto plain, services.access.open_claim(id, versions, &call.member));
  TRY(const contracts::ClaimPayload before, contracts::decode_bill(plain[0].view()));
  TRY(const contracts::ClaimPayload after, contracts::decode_bill(plain[1].view()));
  return v1::ComparedVersions{.claim = id,
                              .newest = claim.payload.version,
                              .from = from,
                              .to = to,
                              .currency = services.genesis.currency,
                              .changes = desk::bill_changes(before, after),
                              .payout_before_fen = payout_on(services, id, claim, 1, from),
                              .payout_after_fen = payout_on(services, id, claim, to, to)};
}

/// `book` posts a decision with another kept part and returns its number.
Result<v1::LoweredPayout> change_kept_part(
    const ApiCall& call, const ClaimId& id, const char* command, const std::string& detail,
    const std::function<Result<std::uint16_t>(const ClaimId&)>& book) {
  const Services& services = call.services;
  const api::StaffAction action{call, command, id.hex()};
  TRY(action.log(detail));
  const auto claim = contracts::find_claim(services.state(), id);
  if (claim && claim->insurer() == services.self) {
    // Also a refusal and a repetition tell something about the kept part.
    TRY(const ClaimView view, services.access.view_claims(call.member, {id}, "money back"));
    if (!view.shows(id)) return fail(Errc::not_authorized, "the chain denied the access");
  }
  TRY(const std::uint16_t number, action.step(book(id)));
  const auto decision = contracts::find_decision(services.state(), id, number);
  const auto amounts = services.openings.amounts(services.state(), id, number);
  // A repeated request must not name a debt that later decisions have changed.
  const auto payout = contracts::find_payout(services.state(), id);
  const bool is_repeated = claim && payout && number < claim->next_decision;
  const auto now =
      services.openings.amounts(services.state(), id, is_repeated ? payout->number : number);
  if (!decision || !amounts || !now) {
    return fail(Errc::not_found, "the money is booked, but this node cannot open the decision");
  }
  return v1::LoweredPayout{.claim = id,
                           .decision = number,
                           .currency = services.genesis.currency,
                           .payable_fen = now->payout,
                           .difference_fen = amounts->difference,
                           .kept_fen = now->kept,
                           .benefit_fen = amounts->benefit,
                           .bill_version = decision->payload_version,
                           .payee = amounts->payee == PayeeKind::person ? "person" : "hospital"};
}

Result<v1::LoweredPayout> take_money_back(const ApiCall& call, const v1::BookMoneyBack::In& in) {
  const std::string& reference = in.reference;
  if (reference.empty() || reference.size() > kBankReferenceBytesMax) {
    return api::bad_body("'reference' must be the bank's reference of the payment, 1 to 128 bytes");
  }
  Changes answer;
  const auto confirm = [&](const std::set<std::string>& similar) -> Result<void> {
    StaffTask task{.kind = "similar_repayment",
                   .subject = as_subject(in.claim),
                   .facts = {{.name = "amount", .fen = static_cast<std::int64_t>(in.amount_fen)},
                             {.name = "reference", .text = reference}}};
    for (const std::string& one : similar)
      task.facts.push_back({.name = "similar_booking", .text = one});
    TRY(answer, call.services.tasks.confirm(
                    call, task, in.accept,
                    refuse(ApiCode::confirmation_needed,
                           "this transfer may be booked already. Accept only if the bank's "
                           "statement shows that it is none of the similar bookings")));
    return ok();
  };
  auto out =
      change_kept_part(call, in.claim, "claim money-back", reference, [&](const ClaimId& id) {
        return call.node.adjudication.book_money_back(id, {in.amount_fen, reference, confirm},
                                                      call.member);
      });
  // After the booking, so that the fingerprint still holds if the hospital's node was away.
  if (out && answer.size() > 0) call.services.store.commit(std::move(answer));
  return out;
}

Result<v1::LoweredPayout> cancel_money_back(const ApiCall& call,
                                            const v1::CancelMoneyBack::In& in) {
  if (in.reason.find_first_not_of(' ') == std::string::npos || in.reason.size() > 128) {
    return api::bad_body("'reason' must say why the booking was wrong, in 1 to 128 bytes");
  }
  const std::string detail = "decision " + std::to_string(in.decision) + ": " + in.reason;
  return change_kept_part(
      call, in.claim, "claim cancel-money-back", detail, [&](const ClaimId& id) {
        return call.node.adjudication.cancel_money_back(id, static_cast<std::uint16_t>(in.decision),
                                                        in.right_amount_fen, call.member);
      });
}

Result<v1::LoweredPayout> lower_payment(const ApiCall& call, const v1::OneClaim& in) {
  return change_kept_part(call, in.claim, "claim lower-payment", "", [&](const ClaimId& id) {
    return call.node.adjudication.lower_payment(id, call.node.payments, call.member);
  });
}

}  // namespace

std::vector<ApiRoute> correction_routes() {
  return {
      v1::route<v1::CompareVersions>(compare_versions),
      v1::route<v1::BookMoneyBack>(take_money_back),
      v1::route<v1::CancelMoneyBack>(cancel_money_back),
      v1::route<v1::LowerPayment>(lower_payment),
  };
}

}  // namespace baolian::node
