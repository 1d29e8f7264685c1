#include <fmt/format.h>

#include <algorithm>
#include <mutex>
#include <set>

#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/desk/payments_api.h"
#include "node/claims/insurer/duplicates/repeated_repayments.h"
#include "node/claims/insurer/payments/chain_bookings.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/insurer/payments/stored_orders.h"
#include "node/claims/years/held_years.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {

namespace {

/// As PaymentOutbox::newest(), of the states `ordered`, `refused` and `paid`. These orders are all
/// in memory.
PaymentOutbox::Page newest_open(const PaymentOutbox& outbox, PaymentState state, TimeMs from,
                                TimeMs to, std::size_t limit) {
  PaymentOutbox::Page out{outbox.open_orders()};
  std::erase_if(out.orders, [&](const PaymentOrder& one) {
    return one.state != state || one.ordered_at < from || one.ordered_at >= to;
  });
  std::sort(out.orders.begin(), out.orders.end(), [](const PaymentOrder& a, const PaymentOrder& b) {
    return a.ordered_at < b.ordered_at;
  });
  if (out.orders.size() <= limit) return out;
  const TimeMs oldest = out.orders[out.orders.size() - limit].ordered_at;
  out.has_older = std::erase_if(out.orders, [&](const PaymentOrder& one) {
                    return one.ordered_at < oldest;
                  }) > 0;
  return out;
}

/// The orders of one claim are few, so they are one page.
Result<PaymentOutbox::Page> orders_of_claim(const ApiCall& call, const ClaimId& id, TimeMs from,
                                            TimeMs to) {
  const auto claim = contracts::find_claim(call.services.state(), id);
  PaymentOutbox::Page out;
  for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
    TRY(std::vector<PaymentOrder> orders,
        orders_from(call.services.store, decision_id(id, number)));
    if (orders.empty()) continue;
    TRY(orders.back(), call.node.payments.find(orders.back().instruction.decision));
    std::ranges::copy_if(orders, std::back_inserter(out.orders), [&](const PaymentOrder& one) {
      return from <= one.ordered_at && one.ordered_at < to;
    });
  }
  return out;
}

/// Entries of the journal, among them all repayments of this period. `only`: zeros for all claims.
Result<std::vector<JournalEntry>> entries_with_repayments(const LocalStore& store,
                                                          const ClaimId& only, TimeMs from,
                                                          TimeMs to) {
  if (!only.is_zero()) return journal_of(store, as_subject(only));
  std::vector<JournalEntry> out;
  TRY(store.find_key(kRepaymentsByTime, std::pair(from, JournalKey()), [&](const auto& place) {
    const auto& [at, key] = place;
    if (at >= to) return true;
    auto entry = or_throw(store.get(kJournal, key));
    if (entry && entry->at == at) out.push_back(*std::move(entry));
    return false;
  }));
  return out;
}

/// Money that persons repaid in this period, as orders with the times of their entries.
Result<std::vector<PaymentOrder>> returned_money(const Services& services, const ClaimId& only,
                                                 TimeMs from, TimeMs to) {
  TRY(const auto entries, entries_with_repayments(services.store, only, from, to));
  std::vector<PaymentOrder> out;
  for (const JournalEntry& entry : entries) {
    const auto claim = contracts::id_cast<ClaimId>(entry.subject);
    if (entry.id != decision_id(claim, entry.decision) || entry.at < from || entry.at >= to)
      continue;
    TRY(const auto order, stored_order(services.store, entry.id));
    if (order) continue;
    PaymentOrder& one = out.emplace_back();
    one.instruction.amount = entry.amount;
    one.instruction.currency = services.genesis.currency;
    one.claim = claim;
    one.number = entry.decision;
    one.ordered_at = entry.at;
    one.answer.emplace().reference = entry.reference;
  }
  return out;
}

/// A cancellation has a row of its own, so that the sum of a closed month stays as it was.
v1::ShownPayment returned_row(const Services& services, const PaymentOrder& returned,
                              bool with_amount) {
  v1::ShownPayment out = payment_answer(returned, /*with_amount=*/false);
  const auto kept = find_posted(services.store, services.state(), returned.claim, returned.number);
  const bool cancels = kept && kept->file.settlement->facts.cancels_repayment();
  const auto amount = static_cast<std::int64_t>(returned.instruction.amount);
  out.state = cancels ? "return_cancelled" : "returned";
  if (with_amount) out.amount_fen = cancels ? amount : -amount;
  const Cancelled cancelled = cancelled_of(services, returned.claim, returned.number);
  if (cancelled.last == 0) return out;
  const bool is_whole = cancelled.amount == returned.instruction.amount;
  if (is_whole) out.cancelled_by = cancelled.last;
  out.reason = (is_whole ? "cancelled by decision " : "lowered by decision ") +
               std::to_string(cancelled.last);
  return out;
}

bool may_be_paid_outside(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return false;
  const Result<bool> out = has_unbooked_payment(services, claim->policy);
  return out && *out;
}

/// An order with its id, and with the account that paid it or the reason why it waits.
Result<v1::ShownPayment> order_row(const ApiCall& call, const PaymentOrder& order,
                                   bool with_amount) {
  const Hash& id = order.instruction.decision;
  v1::ShownPayment out = payment_answer(order, with_amount);
  out.order = id;
  if (!order.is_open()) {
    TRY(const auto entry, find_entry_of(call.services.store, as_subject(order.claim), id));
    if (entry) out.account = enum_name(entry->credit);
  }
  const OrderCheck check = call.node.payments.check(order);
  if (check.hold == Hold::none && (order.answer || !is_failing(order, check.hold))) return out;
  out.may_be_paid = !order.is_known_unpaid();
  out.reason = hold_text(check, order);
  if (check.hold != Hold::none) out.held = enum_name(check.hold);
  if (!check.task.empty()) out.task = check.task;
  if (may_be_paid_outside(call.services, order.claim)) out.may_be_paid_outside = true;
  return out;
}

/// With `payees=1`, for an adjuster who enters the orders at the bank. `rows` begins with theirs.
Result<void> add_payees(const ApiCall& call, const std::vector<PaymentOrder>& orders,
                        std::vector<v1::ShownPayment>& rows) {
  if (!call.member.has(Role::claims_adjuster) ||
      call.member.member.kind != ledger::MemberKind::person) {
    return fail(Errc::not_authorized, "only a person with the role claims_adjuster sees payees");
  }
  std::set<std::string> persons;
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const PaymentInstruction& order = orders[i].instruction;
    if (!rows[i].amount_fen) continue;
    rows[i].payee = order.payee;
    if (order.kind == PayeeKind::person) persons.insert(order.payee);
  }
  return api::log_looks(call.services, call.member, "payment list", persons);
}

Result<v1::ListPayments::Out> list_payments(const ApiCall& call, const v1::ListPayments::In& in) {
  const bool with_amounts = in.amounts.value_or(true);
  const std::uint64_t limit = in.limit.value_or(UINT64_MAX);
  std::optional<PaymentState> state;
  if (in.state) {
    TRY(state, api::one_of<PaymentState>(*in.state, "state"));
  }
  // Read first: each payment up to this block has its order by then.
  const Height height = call.services.chain.certified_height();
  const TimeMs to{std::min(in.to_ms.value_or(UINT64_MAX), in.after.value_or(UINT64_MAX))};
  PaymentOutbox::Page page;
  if (in.claim) {
    TRY(page, orders_of_claim(call, *in.claim, TimeMs{in.from_ms}, to));
  } else if (state && *state < PaymentState::posted) {
    page = newest_open(call.node.payments, *state, TimeMs{in.from_ms}, to, limit);
  } else {
    TRY(page, call.node.payments.newest(TimeMs{in.from_ms}, to, limit));
  }
  v1::ListPayments::Out out;
  if (page.has_older) out.next = out.older_to_ms = page.orders.front().ordered_at;
  std::vector<PaymentOrder> returned;
  if (!state) {
    const TimeMs from = out.next.value_or(TimeMs{in.from_ms});
    TRY(returned, returned_money(call.services, in.claim.value_or(ClaimId()), from, to));
  }
  std::erase_if(page.orders, [&](const PaymentOrder& one) { return state && one.state != state; });
  const std::vector<PaymentOrder>& orders = page.orders;
  ClaimView view;
  if (with_amounts && orders.size() + returned.size() > 0) {
    std::set<ClaimId> claims;
    for (const auto& order : orders) claims.insert(order.claim);
    for (const auto& one : returned) claims.insert(one.claim);
    TRY(view, call.services.access.view_claims(call.member, {claims.begin(), claims.end()},
                                               "amounts of all payments"));
  }
  for (const auto& order : orders) {
    TRY(v1::ShownPayment row, order_row(call, order, with_amounts && view.shows(order.claim)));
    out.payments.push_back(std::move(row));
  }
  if (in.payees) TRY(add_payees(call, orders, out.payments));
  for (const auto& one : returned) {
    const auto later = std::ranges::find_if(
        out.payments, [&](const v1::ShownPayment& row) { return row.ordered_ms > one.ordered_at; });
    out.payments.insert(later,
                        returned_row(call.services, one, with_amounts && view.shows(one.claim)));
  }
  if (with_amounts) out.height = height;
  if (view.height.value > 0) out.access_height = view.height;
  return out;
}

Result<v1::SendPayments::Out> send_payments(const ApiCall& call, const v1::NoInputs&) {
  const api::StaffAction action{call, "payment send", ""};
  TRY(action.log());
  return v1::SendPayments::Out{call.node.payments.send_now()};
}

/// One transfer can pay several orders, but a slip in the claim's id looks the same.
Result<Changes> confirm_reference(const ApiCall& call, const PaymentOrder& order,
                                  const v1::RecordPaymentOutcome::In& in) {
  const std::string& reference = in.reference;
  TRY(const std::vector<JournalEntry> booked, entries_with(call.services.store, reference));
  if (booked.empty()) return Changes();
  StaffTask task{.kind = "reference_booked",
                 .subject = order.instruction.decision,
                 .facts = {{.name = "claim", .text = order.claim.hex()},
                           {.name = "reference", .text = reference}}};
  for (const JournalEntry& one : booked) {
    task.facts.push_back(
        {.name = "similar_booking",
         .text = fmt::format("{} decision {}", one.subject.hex().substr(0, 12), one.decision),
         .at_ms = one.at});
  }
  std::optional<Hash> accept;
  if (in.accept) {
    TRY(accept, api::id_from<Hash>(*in.accept, "'accept'"));
  }
  return call.services.tasks.confirm(
      call, task, accept,
      refuse(ApiCode::confirmation_needed,
             "this reference is booked already. Accept only if that transfer paid this order too"));
}

/// The payment service answers for an order that it has, until it keeps failing. Staff may have
/// paid one by hand that only the bank kept from being paid, also before a loss of data.
Result<void> record_stated_outcome(const ApiCall& call, const PaymentOrder& order,
                                   const v1::RecordPaymentOutcome::In& in) {
  const std::string& reference = in.reference;
  if (order.answer && order.answer->reference == reference) return ok();
  if (!order.is_open()) {
    return fail(Errc::request_conflict,
                "this order has another outcome already; see 'baolian payment list'");
  }
  const Hold hold = call.node.payments.check(order).hold;
  if (!order.answer && hold == Hold::none && !is_failing(order, hold)) {
    return api::bad_body("this order is not held, so the node asks the bank itself");
  }
  static std::mutex booking;
  const std::lock_guard lock(booking);
  TRY(Changes accepted, confirm_reference(call, order, in));
  const api::StaffAction action{call, "payment outcome", order.claim.hex()};
  TRY(action.log(reference.empty() ? "unpaid" : reference));
  const StatedOutcome stated{.reference = reference,
                             .member = call.member.member.id,
                             .may_follow_refusal = hold == Hold::none || hold == Hold::no_bank ||
                                                   hold == Hold::returned || hold == Hold::paused,
                             .is_paid_outside = may_be_paid_outside(call.services, order.claim)};
  TRY(action.step(call.node.payments.record_outcome(order.instruction.decision, stated)));
  if (accepted.size() > 0) call.services.store.commit(std::move(accepted));
  return ok();
}

Result<v1::ShownPayment> record_payment_outcome(const ApiCall& call,
                                                const v1::RecordPaymentOutcome::In& in) {
  const std::string& reference = in.reference;
  if (in.returned && reference.empty()) {
    return api::bad_body("'returned' needs the 'reference' of the payment that came back");
  }
  if (in.unpaid == !reference.empty() || reference.size() > PaymentAnswer::kReferenceBytesMax) {
    return api::bad_body(
        "give either the bank's 'reference' of the payment, at most 128 bytes, or 'unpaid'");
  }
  if (in.reason.size() > (in.returned ? PaymentAnswer::kReasonBytesMax : 0)) {
    return api::bad_body("'reason' goes with 'returned', and has at most 256 bytes");
  }
  const Hash decision = decision_id(in.claim, static_cast<std::uint16_t>(in.decision));
  TRY(const std::vector<PaymentOrder> orders, orders_from(call.services.store, decision));
  TRY(const PaymentOrder order, call.node.payments.find(decision));
  const bool has_come_back = std::ranges::any_of(orders, [&](const PaymentOrder& one) {
    return one.state == PaymentState::returned && one.answer && one.answer->reference == reference;
  });
  if (has_come_back && !in.returned) {
    return fail(Errc::request_conflict, "the transfer with this reference has come back");
  }
  if (!in.returned) {
    TRY(record_stated_outcome(call, order, in));
  } else if (!has_come_back) {
    const api::StaffAction action{call, "payment outcome", in.claim.hex()};
    TRY(action.log("returned " + reference));
    TRY(action.step(call.node.payments.record_return(
        decision, {.reference = reference, .member = call.member.member.id}, in.reason)));
  }
  TRY(const PaymentOrder recorded, call.node.payments.find(decision));
  return order_row(call, recorded, /*with_amount=*/false);
}

}  // namespace

std::vector<ApiRoute> payment_routes() {
  return {
      v1::route<v1::ListPayments>(list_payments),
      v1::route<v1::SendPayments>(send_payments),
      v1::route<v1::RecordPaymentOutcome>(record_payment_outcome),
  };
}

}  // namespace baolian::node
