#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "node/claims/insurer/cases/death_warnings.h"
#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/duplicates/repeated_repayments.h"
#include "node/claims/insurer/payments/decision_json.h"
#include "node/claims/years/held_years.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

using api::json;

namespace {

/// As PaymentOutbox::newest(), of a state before `posted`. These orders are all in memory.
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
Result<PaymentOutbox::Page> orders_of_claim(const ApiCall& call, TimeMs from, TimeMs to) {
  TRY(const ClaimId id, api::id_from<ClaimId>(call.http.query.at("claim"), "'claim'"));
  const auto claim = contracts::find_claim(call.services.state(), id);
  PaymentOutbox::Page out;
  for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
    auto order = call.node.payments.find(decision_id(id, number));
    if (!order && order.error().code == Errc::not_found) continue;
    if (!order) return order.error();
    if (from <= order->ordered_at && order->ordered_at < to) out.orders.push_back(*order);
  }
  return out;
}

/// False after a loss, because an order that is rebuilt from the chain has its first amount.
bool has_lowered_order(const ApiCall& call, const ClaimId& claim, std::uint16_t before) {
  for (std::uint16_t number = 1; number < before; ++number) {
    const auto order = call.node.payments.find(decision_id(claim, number));
    const auto amounts = call.services.openings.amounts(call.services.state(), claim, number);
    if (order && amounts && order->instruction.amount < amounts->by_bank()) return true;
  }
  return false;
}

/// Money that persons returned in this period, as orders with the time of their decisions. A row is
/// written before the decision is posted, so the chain may have none, or another one. They are few.
Result<std::vector<PaymentOrder>> returned_money(const ApiCall& call, TimeMs from, TimeMs to) {
  const Services& services = call.services;
  TRY(const ClaimId only, api::id_or(json(call.http.query), "claim", ClaimId()));
  TRY(const auto rows, services.store.scan(kMoneyBack, std::nullopt, LocalStore::kAllRows));
  std::set<std::pair<ClaimId, std::uint16_t>> decisions;
  for (const auto& row : rows) decisions.emplace(row.key.second, row.value.number);
  std::vector<PaymentOrder> out;
  for (const auto& [claim, number] : decisions) {
    if (!only.is_zero() && claim != only) continue;
    const auto decision = contracts::find_decision(services.state(), claim, number);
    if (!decision || decision->decided_at < from || decision->decided_at >= to) continue;
    const auto kept = services.openings.find(decision->decision);
    if (!kept || !kept->file.settlement) continue;
    const contracts::SettlementFacts& facts = kept->file.settlement->facts;
    const std::uint64_t amount = facts.cancels_repayment() ? facts.restored : facts.returned;
    if (amount == 0) continue;
    if (kept->file.settlement->reference.empty() && has_lowered_order(call, claim, number))
      continue;
    PaymentOrder& one = out.emplace_back();
    one.instruction.amount = amount;
    one.instruction.currency = services.genesis.currency;
    one.claim = claim;
    one.number = number;
    one.ordered_at = decision->decided_at;
    one.answer.emplace().reference = kept->file.settlement->reference;
  }
  return out;
}

/// A cancellation has a row of its own, so that the sum of a closed month stays as it was.
json returned_json(const Services& services, const PaymentOrder& returned, bool with_amount) {
  json out = payment_json(returned, /*with_amount=*/false);
  const auto kept = find_posted(services.store, services.state(), returned.claim, returned.number);
  const bool cancels = kept && kept->file.settlement->facts.cancels_repayment();
  const auto amount = static_cast<std::int64_t>(returned.instruction.amount);
  out["state"] = cancels ? "return_cancelled" : "returned";
  if (with_amount) out["amount_fen"] = cancels ? amount : -amount;
  const Cancelled cancelled = cancelled_of(services, returned.claim, returned.number);
  if (cancelled.last == 0) return out;
  const bool is_whole = cancelled.amount == returned.instruction.amount;
  if (is_whole) out["cancelled_by"] = cancelled.last;
  out["reason"] = (is_whole ? "cancelled by decision " : "lowered by decision ") +
                  std::to_string(cancelled.last);
  return out;
}

bool may_be_paid_outside(const Services& services, const ClaimId& id) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return false;
  const Result<bool> out = has_unbooked_payment(services, claim->policy);
  return out && *out;
}

/// With `payees=1`, for an adjuster who enters the orders at the bank. `rows` begins with theirs.
Result<void> add_payees(const ApiCall& call, const std::vector<PaymentOrder>& orders, json& rows) {
  TRY(const std::uint64_t is_asked, api::query_number(call.http, "payees", 0));
  if (is_asked == 0) return ok();
  if (!call.member.has(Role::claims_adjuster) ||
      call.member.member.kind != ledger::MemberKind::person) {
    return fail(Errc::not_authorized, "only a person with the role claims_adjuster sees payees");
  }
  std::set<std::string> persons;
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const PaymentInstruction& order = orders[i].instruction;
    if (!rows[i].contains("amount_fen")) continue;
    rows[i]["payee"] = order.payee;
    if (order.kind == PayeeKind::person) persons.insert(order.payee);
  }
  return api::log_looks(call.services, call.member, "payment list", persons);
}

Result<std::string> list_payments(const ApiCall& call) {
  TRY(const std::uint64_t with_amounts, api::query_number(call.http, "amounts", 1));
  TRY(const std::uint64_t from_ms, api::query_number(call.http, "from_ms", 0));
  TRY(const std::uint64_t to_ms, api::query_number(call.http, "to_ms", UINT64_MAX));
  TRY(const std::uint64_t after, api::query_number(call.http, "after", UINT64_MAX));
  TRY(const std::uint64_t limit, api::query_number(call.http, "limit", UINT64_MAX));
  std::optional<PaymentState> state;
  if (call.http.query.contains("state")) {
    TRY(state, api::one_of<PaymentState>(call.http.query.at("state"), "state"));
  }
  // Read first: each payment up to this block has its order by then.
  const Height height = call.services.chain.certified_height();
  const TimeMs to{std::min(to_ms, after)};
  PaymentOutbox::Page page;
  if (call.http.query.contains("claim")) {
    TRY(page, orders_of_claim(call, TimeMs{from_ms}, to));
  } else if (state && state != PaymentState::posted) {
    page = newest_open(call.node.payments, *state, TimeMs{from_ms}, to, limit);
  } else {
    TRY(page, call.node.payments.newest(TimeMs{from_ms}, to, limit));
  }
  const json next = page.has_older ? json(page.orders.front().ordered_at.value) : json();
  std::vector<PaymentOrder> returned;
  if (!state) {
    const TimeMs from = page.has_older ? page.orders.front().ordered_at : TimeMs{from_ms};
    TRY(returned, returned_money(call, from, to));
  }
  std::erase_if(page.orders, [&](const PaymentOrder& one) { return state && one.state != state; });
  const std::vector<PaymentOrder>& orders = page.orders;
  ClaimView view;
  if (with_amounts == 1 && orders.size() + returned.size() > 0) {
    std::set<ClaimId> claims;
    for (const auto& order : orders) claims.insert(order.claim);
    for (const auto& one : returned) claims.insert(one.claim);
    TRY(view, call.services.access.view_claims(call.member, {claims.begin(), claims.end()},
                                               "amounts of all payments"));
  }
  json payments = json::array();
  for (const auto& order : orders) {
    payments.push_back(payment_json(order, with_amounts == 1 && view.shows(order.claim)));
    if (const Hold hold = check_order(call.services, order).hold; hold != Hold::none) {
      payments.back().update({{"held", enum_name(hold)},
                              {"may_be_paid", !order.is_known_unpaid()},
                              {"reason", hold_text(hold, order)}});
      if (may_be_paid_outside(call.services, order.claim))
        payments.back()["may_be_paid_outside"] = true;
    }
  }
  TRY(add_payees(call, orders, payments));
  for (const auto& one : returned) {
    const auto later = std::find_if(payments.begin(), payments.end(), [&](const json& row) {
      return row["ordered_ms"].get<std::uint64_t>() > one.ordered_at.value;
    });
    payments.insert(later,
                    returned_json(call.services, one, with_amounts == 1 && view.shows(one.claim)));
  }
  json out = {{"payments", payments}, {"older_to_ms", next}, {"next", next}};
  if (with_amounts == 1) out["height"] = height.value;
  if (view.height.value > 0) out["access_height"] = view.height.value;
  return out.dump();
}

Result<std::string> send_payments(const ApiCall& call) {
  const api::StaffAction action{call, "payment send", ""};
  TRY(action.log());
  return json{{"sent", call.node.payments.send_now()}}.dump();
}

Result<std::string> resume_payouts(const ApiCall& call) {
  const LocalStore& store = call.services.store;
  TRY(const auto pauses, open_pauses(store));
  TRY(const bool anyway, api::flag_or(call.body, "anyway", false));
  if (!pauses.empty()) {
    const auto silent = call.node.death_warnings->recover_lost_warnings();
    if (!silent && !anyway) return silent.error();
    if (silent && !silent->empty() && !anyway) {
      return api::bad_body(fmt::format(
          "this node may have lost warnings of deaths, and did not get them again from {}. Try "
          "again when their nodes are connected and have their bills. With --anyway, the pause "
          "ends without these warnings, and a case holds each bank order that may need one",
          fmt::join(*silent, ", ")));
    }
    const api::StaffAction action{call, "payment resume", ""};
    TRY(action.log(silent && silent->empty() ? "" : "anyway"));
    Changes changes;
    for (const TimeMs at : pauses) changes.put(kEndedPauses, at, Mark());
    store.commit(std::move(changes));
    call.node.payments.send_now();
  }
  return json{{"was_paused", !pauses.empty()}}.dump();
}

/// Only for a held order: the payment service answers for all others.
Result<std::string> record_payment_outcome(const ApiCall& call) {
  TRY(const ClaimId claim, api::id_member<ClaimId>(call.body, "claim"));
  TRY(const std::uint64_t number, api::number_or(call.body, "decision", 0, 1, UINT16_MAX));
  TRY(const bool is_unpaid, api::flag_or(call.body, "unpaid", false));
  const std::string reference = api::text_or(call.body, "reference", "");
  if (is_unpaid == !reference.empty() || reference.size() > PaymentAnswer::kReferenceBytesMax) {
    return api::bad_body(
        "give either the bank's 'reference' of the payment, at most 128 bytes, or 'unpaid'");
  }
  const Hash decision = decision_id(claim, static_cast<std::uint16_t>(number));
  TRY(const PaymentOrder order, call.node.payments.find(decision));
  if (!order.answer || order.answer->reference != reference) {
    if (!order.answer && check_order(call.services, order).hold == Hold::none) {
      return api::bad_body("this order is not held, so the node asks the bank itself");
    }
    const api::StaffAction action{call, "payment outcome", claim.hex()};
    TRY(action.log(is_unpaid ? "unpaid" : reference));
    TRY(action.step(call.node.payments.record_outcome(decision, reference,
                                                      may_be_paid_outside(call.services, claim))));
  }
  TRY(const PaymentOrder recorded, call.node.payments.find(decision));
  return payment_json(recorded, /*with_amount=*/false).dump();
}

}  // namespace

std::vector<ApiRoute> payment_routes() {
  return {
      {.method = "GET",
       .path = "/v1/payments",
       /// With amounts, `height` names the block at which the list was read.
       .summary = "Payment orders of this insurer.",
       .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
       .retry = Retry::runs_again,
       .parameters = api::window_fields() + Fields{{"amounts", Field::flag},
                                                   {"payees", Field::flag},
                                                   {"limit", Field::count},
                                                   {"after", Field::number},
                                                   {"state"},
                                                   {"claim"}},
       .records_access = true,
       .allows_token = true,
       .in_upgrade_mode = true,
       .answer =
           "payments:[Payment] older_to_ms:int|null next:int|null height?:int access_height?:int",
       .handler = list_payments},
      {.method = "POST",
       .path = "/v1/payments/send",
       /// Sends all unpaid orders at once, without the pause between attempts.
       .summary = "Sends all payment orders that are not paid to the payment service now.",
       .roles = {Role::claims_adjuster},
       .retry = Retry::kept_answer,
       .answer = "sent:int",
       .handler = send_payments},
      {.method = "POST",
       .path = "/v1/payments/resume",
       .summary = "Ends the pause of payouts that follows a restore or a repair.",
       .roles = {Role::claims_adjuster},
       .retry = Retry::kept_answer,
       .members = {{"anyway", Field::flag}},
       .answer = "was_paused:bool",
       .handler = resume_payouts},
      {.method = "POST",
       .path = "/v1/payments/outcome",
       /// Only for a held order that may have been paid. Give the bank's `reference`, or `unpaid`.
       .summary = "Records whether the bank has paid an order that is held without an answer.",
       .roles = {Role::claims_adjuster},
       .retry = Retry::kept_answer,
       .members = {required({"claim"}),
                   required({"decision", Field::count}),
                   {"reference"},
                   {"unpaid", Field::flag}},
       .answer = "...Payment",
       .handler = record_payment_outcome},
  };
}

}  // namespace baolian::node
