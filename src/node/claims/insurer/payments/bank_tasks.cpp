#include "node/claims/insurer/payments/bank_tasks.h"

#include <fmt/format.h>

#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/decisions/held_payments.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

using FoundTask = Result<std::optional<StaffTask>>;

StaffTask order_task(const PaymentOrder& order, std::vector<TaskFact> more) {
  StaffTask out{
      .label = fmt::format("{} decision {}", order.claim.hex().substr(0, 12), order.number),
      .facts = {{.name = "claim", .text = order.claim.hex()},
                {.name = "decision", .text = std::to_string(order.number)}},
      .choices = {}};
  std::ranges::move(more, std::back_inserter(out.facts));
  return out;
}

/// The other reasons end by themselves, or have a task of their own.
bool may_need_staff(Hold hold) {
  return hold == Hold::money_kept || hold == Hold::payee_dead || hold == Hold::payee_minor ||
         hold == Hold::payee_changed || hold == Hold::unreadable;
}

FoundTask failing_task(const Services&, const PaymentOutbox&, const PaymentOrder& order) {
  const std::string reason = order.answer ? order.last_reason : hold_text({}, order);
  return std::optional(order_task(order, {{.name = "reason", .text = reason}}));
}

FoundTask returned_task(const Services& services, const PaymentOutbox& payments,
                        const PaymentOrder& order) {
  TRY(const bool waits, waits_after_return(services, order));
  const OrderCheck check = payments.check(order);
  // Whether to send it is asked once its amount is right.
  if (!waits || check.hold == Hold::bill_corrected || check.hold == Hold::money_kept)
    return std::optional<StaffTask>();
  const std::string payee =
      masked_recipient(check.payee.empty() ? order.instruction.payee : check.payee);
  StaffTask out = order_task(
      order, {{.name = "reason", .text = order.last_reason}, {.name = "payee", .text = payee}});
  TRY(const TimeMs restored_at, last_restore(services.store));
  // The bank's answer to an inquiry says nothing about a payment by hand.
  if (!order.is_known_unpaid() || order.ordered_at < restored_at) {
    out.facts.push_back({.name = "may_be_paid",
                         .text = "since the backup, also by hand. Check the bank's statement, then "
                                 "run 'baolian payment outcome'"});
  }
  if (order.is_known_unpaid()) out.choices = {"send_again"};
  out.holds = {Held::bank_order};
  return std::optional(std::move(out));
}

FoundTask held_task(const Services& services, const PaymentOutbox& payments,
                    const PaymentOrder& order) {
  const std::optional<StaffTask> none;
  const OrderCheck check = payments.check(order);
  if (!may_need_staff(check.hold) || !check.task.empty()) return none;
  if (check.hold == Hold::money_kept) {
    // The overpayment is a task too. Without one, a restore has brought back the first amount.
    const auto rows = claims::read_claim(services.state(), services.epoch(), order.claim);
    if (rows && open_kept_money(services, *rows) > 0) return none;
  }
  StaffTask out = order_task(order, {{.name = "held", .text = std::string(enum_name(check.hold))},
                                     {.name = "reason", .text = hold_text(check, order)}});
  out.holds = {Held::bank_order};
  return std::optional(std::move(out));
}

struct OrderTaskKind {
  std::string_view name;
  std::string_view summary;
  PaymentOutbox::OrderFilter may_have_task;
  FoundTask (*task)(const Services&, const PaymentOutbox&, const PaymentOrder&);
};

void add_order_kind(const Services& services, const PaymentOutbox& payments,
                    const OrderTaskKind& kind) {
  const auto subjects = [&payments, kind](const std::optional<Hash>& after, std::size_t limit) {
    return payments.open_ids(kind.may_have_task, after, limit);
  };
  const auto find = [&services, &payments, kind](const Hash& id) -> FoundTask {
    const auto order = payments.open_order(id, kind.may_have_task);
    if (!order || !is_order_owed(services.state(), *order)) return std::optional<StaffTask>();
    return kind.task(services, payments, *order);
  };
  services.tasks.add({.name = kind.name,
                      .summary = kind.summary,
                      .roles = {Role::claims_adjuster},
                      .subjects = subjects,
                      .find = find,
                      .ends_with_answer = false});
}

FoundTask no_bank_task(const PaymentOutbox& payments) {
  const auto lacks_bank = [](const PaymentOrder&, Hold hold) { return hold == Hold::no_bank; };
  const std::size_t count = payments.open_ids(lacks_bank, std::nullopt, SIZE_MAX).size();
  if (count == 0) return std::optional<StaffTask>();
  return std::optional(StaffTask{.facts = {{.name = "orders", .text = std::to_string(count)}},
                                 .choices = {},
                                 .holds = {Held::bank_order}});
}

}  // namespace

void add_bank_tasks(const Services& services, const PaymentOutbox& payments) {
  add_order_kind(
      services, payments,
      {"payment_failing",
       "The bank keeps refusing an order, or does not answer. The node tries again: ask the bank, "
       "name another payee with `policy payee`, or record the outcome with `payment outcome`.",
       is_failing, failing_task});
  add_order_kind(
      services, payments,
      {kPaymentReturned,
       "A transfer came back. Correct the account or name another payee with `policy "
       "payee`, then send the money again.",
       [](const PaymentOrder& order, Hold) { return order.earlier_returns > 0; }, returned_task});
  add_order_kind(services, payments,
                 {"payment_held", "The node holds a bank order back. The reason says what to do.",
                  [](const PaymentOrder&, Hold hold) { return may_need_staff(hold); }, held_task});
  services.tasks.add(
      {.name = "no_bank",
       .summary =
           "Orders wait, because this node has no adapter for a bank. Set `payment_program`, "
           "or pay them by hand and record that with `payment outcome`.",
       .roles = {Role::claims_adjuster, Role::system_admin},
       .find = [&payments](const Hash&) { return no_bank_task(payments); },
       .ends_with_answer = false});
}

}  // namespace baolian::node
