#include "node/claims/insurer/payments/old_payments.h"

#include "crypto/commitment.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

constexpr std::size_t kOrdersOfBatch = 1'000;

/// Returns whether the order itself has changed.
bool convert_order(const LocalStore& store, const EmbeddedPaymentService& built_in,
                   PaymentOrder& order, Changes& changes) {
  if (order.state == PaymentState::cancelled) return false;
  if (order.instruction.amount == 0) {
    order.state = PaymentState::cancelled;
    return true;
  }
  const bool was_open = order.is_open();
  if (was_open) {
    const auto answer = built_in.look_up(order.instruction.decision);
    if (!answer || answer->outcome != PaymentOutcome::paid) return false;
    order.state = PaymentState::paid;
    order.answer = answer;
    order.reference_salt = crypto::new_salt();
  }
  const bool is_test = order.answer && is_embedded_reference(order.answer->reference);
  book(store,
       payment_entry(order, is_test ? JournalAccount::test_bank : JournalAccount::bank,
                     order.answer ? order.answer->at : order.ordered_at),
       changes);
  return was_open;
}

Result<void> convert_orders(const LocalStore& store, const EmbeddedPaymentService& built_in,
                            const Table<Hash, PaymentOrder>& table) {
  for (std::optional<Hash> after;;) {
    TRY(auto rows, store.scan(table, after, kOrdersOfBatch));
    Changes changes;
    for (auto& [id, order] : rows) {
      // A backup has brought the open row of a posted order back.
      if (table.number == kOpenPayments.number && store.has(kPostedPayments, id)) continue;
      if (convert_order(store, built_in, order, changes)) changes.put(table, id, order);
    }
    if (changes.size() > 0) store.commit(std::move(changes));
    if (rows.size() < kOrdersOfBatch) return ok();
    after = rows.back().key;
  }
}

}  // namespace

Result<void> book_old_payments(const LocalStore& store, const EmbeddedPaymentService& built_in,
                               TimeMs last_restore) {
  if (!store.has(kPaymentsBooked, last_restore)) {
    TRY(convert_orders(store, built_in, kPostedPayments));
    store.put(kPaymentsBooked, last_restore, Mark());
  }
  return convert_orders(store, built_in, kOpenPayments);
}

}  // namespace baolian::node
