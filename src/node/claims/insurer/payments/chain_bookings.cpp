#include "node/claims/insurer/payments/chain_bookings.h"

#include <algorithm>
#include <mutex>

#include "node/claims/insurer/decisions/held_payments.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/stored_orders.h"
#include "node/runtime/base/config.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {
namespace {

/// The adjuster's request books first, because only it knows the member.
constexpr std::uint64_t kAfterRequestMs = 10'000;
constexpr std::uint64_t kCatchUpMs = 5'000;
constexpr std::size_t kRebuiltPage = 256;

/// nullopt: the decision moves no money back. Lowering an order has no reference.
std::optional<JournalEntry> repayment_entry(const SettlementFile& settlement) {
  const contracts::SettlementFacts& facts = settlement.facts;
  const bool cancels = facts.cancels_repayment();
  JournalEntry out;
  out.debit = cancels ? JournalAccount::payee : JournalAccount::bank;
  out.credit = cancels ? JournalAccount::bank : JournalAccount::payee;
  out.amount = cancels ? facts.restored : facts.returned;
  out.reference = settlement.reference;
  if (out.amount == 0 || out.reference.empty()) return std::nullopt;
  return out;
}

Result<bool> lacks_entry(const LocalStore& store, const PaymentOrder& order) {
  const Hash& id = order.instruction.decision;
  if (order.state != PaymentState::posted || order.answer) return false;
  TRY(const auto entry, find_entry_of(store, as_subject(order.claim), id));
  return !entry;
}

/// Whether each order of the claim is closed and has its row.
bool are_orders_closed(const Services& services, const claims::ClaimRows& rows,
                       const std::vector<PaymentOrder>& orders) {
  const auto ordered = std::ranges::count_if(rows.decisions, [&](const claims::DecisionRow& one) {
    const auto amounts = services.openings.amounts(services.state(), rows.id, one.number);
    return amounts && amounts->by_bank() > 0;
  });
  return ordered <= std::ssize(orders) && std::ranges::none_of(orders, &PaymentOrder::is_open);
}

}  // namespace

Result<void> book_repayments(const Services& services, const ClaimId& id, std::uint16_t asked,
                             const MemberId& member) {
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim || claim->insurer() != services.self) return ok();
  static std::mutex booking;
  const std::lock_guard lock(booking);
  for (std::uint16_t number = 2; number < claim->next_decision; ++number) {
    const auto decision = contracts::find_decision(services.state(), id, number);
    const auto kept = find_posted(services.store, services.state(), id, number);
    if (!kept && kept.error().code != Errc::not_found) return kept.error();
    if (!decision || !kept || !kept->file.settlement) continue;
    std::optional<JournalEntry> entry = repayment_entry(*kept->file.settlement);
    if (!entry) continue;
    entry->id = decision_id(id, number);
    entry->subject = as_subject(id);
    entry->at = decision->decided_at;
    entry->decision = number;
    if (number == asked) entry->member = member;
    Changes changes;
    if (!book(services.store, *entry, changes)) continue;
    changes.put(kRepaymentsByTime, {entry->at, {entry->subject, entry->id}}, Mark());
    services.store.commit(std::move(changes));
  }
  return ok();
}

ChainBookings::ChainBookings(const Services& services, std::function<bool()> has_caught_up)
    : services_(services),
      has_caught_up_(std::move(has_caught_up)),
      repayments_(
          services.reconciler, {.name = "repayments", .in_upgrade_mode = true, .resumes = true},
          [this](const auto&) { return scan_repayments(); },
          [this](const ClaimId& id) -> Result<Next> {
            TRY(book_repayments(services_, id));
            return Next::done();
          }),
      rebuilt_(services.reconciler,
               {.name = "rebuilt_payments",
                .has_low_priority = true,
                .in_upgrade_mode = true,
                .resumes = true},
               std::bind_front(&ChainBookings::scan_rebuilt, this),
               std::bind_front(&ChainBookings::book_rebuilt, this)) {}

void ChainBookings::on_event(const ledger::Event& event) const {
  const auto decided = contracts::event_as<contracts::ClaimDecided>(event);
  if (decided && decided->insurer == services_.self && decided->number > 1) {
    repayments_.enqueue_at(decided->claim, services_.clock() + kAfterRequestMs);
  }
}

Result<KeyPage<ClaimId>> ChainBookings::scan_repayments() const {
  TRY(const auto keys, services_.store.keys(kMoneyBack, std::nullopt, LocalStore::kAllRows));
  KeyPage<ClaimId> out;
  for (const auto& key : keys) out.keys.push_back(key.second);
  return out;
}

Result<KeyPage<Hash>> ChainBookings::scan_rebuilt(const std::optional<Hash>& after) const {
  TRY(const auto rows, services_.store.scan(kRebuiltPayments, after, kRebuiltPage));
  KeyPage<Hash> out;
  for (const auto& [id, order] : rows) {
    TRY(const bool is_owed, lacks_entry(services_.store, order));
    if (is_owed) out.keys.push_back(id);
  }
  if (rows.size() == kRebuiltPage) out.next = rows.back().key;
  return out;
}

/// A rebuilt order has its first amount. The chain says what was taken off the claim's orders, but
/// not off which one. It counts with the newest, and only when no open order can still claim it.
Result<Next> ChainBookings::book_rebuilt(const Hash& id) const {
  // The decision that lowers an order can follow its claims.pay.
  if (!has_caught_up_())
    return Next::retry("the node has not caught up", services_.clock() + kCatchUpMs);
  const LocalStore& store = services_.store;
  TRY(const auto rebuilt, store.get(kRebuiltPayments, id));
  if (!rebuilt) return Next::done();
  const auto rows = claims::read_claim(services_.state(), services_.epoch(), rebuilt->claim);
  if (!rows) return Next::done();
  TRY(std::vector<PaymentOrder> orders, current_orders(store, rows->id, rows->claim));
  const Result<std::uint64_t> unshown = unshown_lowerings(services_, *rows, 0);
  if (!unshown) return Next::retry("the amounts of a claim's decisions are still missing");
  if (*unshown > 0 && !are_orders_closed(services_, *rows, orders)) {
    return Next::retry("another order of a claim is still open");
  }
  const JournalAccount from =
      services_.config.payment_program.empty() ? JournalAccount::test_bank : JournalAccount::bank;
  std::uint64_t lowered = 0;
  Changes changes;
  std::ranges::reverse(orders);
  for (PaymentOrder& order : orders) {
    TRY(const bool is_owed, lacks_entry(store, order));
    const auto decision = contracts::find_decision(services_.state(), rows->id, order.number);
    if (!is_owed || !decision) continue;
    TRY(const std::uint64_t later, booked_lowerings(services_, *rows, order.number));
    const std::uint64_t part = std::min({*unshown - lowered, later, order.instruction.amount});
    lowered += part;
    order.instruction.amount -= part;
    if (order.instruction.amount == 0) {
      order.state = PaymentState::cancelled;
      order.last_reason.clear();
    } else {
      book(store, payment_entry(order, from, decision->paid_at), changes);
    }
    if (part > 0) changes.put(kRebuiltPayments, order.instruction.decision, order);
  }
  ASSERT(lowered <= *unshown);
  store.commit_later(std::move(changes));
  return Next::done();
}

}  // namespace baolian::node
