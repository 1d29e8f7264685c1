#include "node/claims/insurer/payments/payment_outbox.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "crypto/commitment.h"
#include "node/claims/insurer/payments/bank_journal.h"
#include "node/claims/insurer/payments/stored_orders.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {
namespace {

/// After this time an order that was not owed is looked at again.
constexpr std::uint64_t kNotOwedMs = 200;
/// The same for a held order, which may wait for months.
constexpr std::uint64_t kHeldMs = 2'000;
/// Added for each held order, so that the event loop checks at most 100 of them in a second.
constexpr std::uint64_t kPerHeldOrderMs = 10;
constexpr std::size_t kChecksAtOnce = 128;
/// Pauses end on multiples of this, so that one pass serves many orders.
constexpr std::uint64_t kPaymentPassMs = 500;

/// The order that follows a transfer that came back.
PaymentOrder order_after_return(const PaymentOrder& returned, std::string reason, TimeMs now) {
  PaymentOrder out;
  out.instruction = returned.instruction;
  out.instruction.decision = next_order_id(returned);
  out.claim = returned.claim;
  out.number = returned.number;
  out.ordered_at = now;
  out.last_reason = std::move(reason);
  out.earlier_returns = returned.earlier_returns + 1;
  return out;
}

}  // namespace

PaymentOutbox::PaymentOutbox(const LocalStore& store, PaymentService& service, Clock clock,
                             const Config& config)
    : store_(store), service_(service), clock_(std::move(clock)), config_(config) {}

Result<std::unique_ptr<PaymentOutbox>> PaymentOutbox::open(const LocalStore& store,
                                                           PaymentService& service, Clock clock,
                                                           const Config& config) {
  std::unique_ptr<PaymentOutbox> out(new PaymentOutbox(store, service, std::move(clock), config));
  TRY(auto rows, store.scan(kOpenPayments, std::nullopt, LocalStore::kAllRows));
  Changes finished;
  for (auto& [decision, order] : rows) {
    const bool is_rebuilt = order.is_open() && store.has(kRebuiltPayments, decision);
    if (is_rebuilt || store.has(kPostedPayments, decision)) {
      finished.erase(kOpenPayments, decision);
      continue;
    }
    if (order.is_open() && order.earlier_returns > 0 && order.answer &&
        order.answer->at < config.restored_at) {
      order.answer.reset();
      store.put(kOpenPayments, decision, order);
    }
    out->open_.emplace(decision, order);
    if (order.is_open()) {
      out->due_[decision] = TimeMs{};
    } else if (order.earlier_returns == 0) {
      out->unannounced_.push_back(decision);
    } else {
      out->close(decision, finished);  // book_old_payments() has found its payment
    }
  }
  store.commit_later(std::move(finished));
  return out;
}

Result<void> PaymentOutbox::order(const PaymentOrder& order, bool may_repeat) {
  TRY(check_instruction(order.instruction));
  const Hash& decision = order.instruction.decision;
  const std::lock_guard lock(mutex_);
  TRY(std::optional<PaymentOrder> first, store_.get(kPostedPayments, decision));
  if (const auto known = open_.find(decision); known != open_.end()) first = known->second;
  if (first && first->instruction == order.instruction) return ok();
  if (first) {
    return fail(Errc::request_conflict,
                "this decision has a payment order with another payee, amount or currency, which "
                "stays as it is; a person must look at it");
  }
  PaymentOrder fresh;
  fresh.instruction = order.instruction;
  fresh.claim = order.claim;
  fresh.number = order.number;
  fresh.ordered_at = clock_();
  Changes changes;
  changes.put(kOpenPayments, decision, fresh);
  changes.put(kPaymentsByTime, {newest_first(fresh.ordered_at), decision}, Mark());
  store_.commit_later(std::move(changes));  // send_due() syncs
  open_.emplace(decision, std::move(fresh));
  if (!may_repeat) never_sent_.insert(decision);
  due_[decision] = TimeMs{};
  return ok();
}

Next PaymentOutbox::work(TimeMs now, const OnPaid& on_paid) {
  take_answers(now);
  std::vector<PaymentOrder> paid;
  {
    const std::lock_guard lock(mutex_);
    for (const auto& decision : std::exchange(unannounced_, {})) {
      if (const auto found = open_.find(decision); found != open_.end()) {
        paid.push_back(found->second);
      }
    }
  }
  for (const auto& order : paid) on_paid(order);
  send_due(now);
  return next_pass(now);
}

Next PaymentOutbox::next_pass(TimeMs now) {
  const std::lock_guard lock(mutex_);
  if (due_.empty()) return Next::done();
  TimeMs first{UINT64_MAX};
  TimeMs oldest = now;
  std::size_t failing = 0;
  for (const auto& [decision, due] : due_) {
    const PaymentOrder& unpaid = open_.at(decision);
    first = std::min(first, due);
    oldest = std::min(oldest, unpaid.ordered_at);
    if (unpaid.attempts >= kFailingAttempts && !held_.contains(decision)) ++failing;
  }
  if (first > now) first = first + (kPaymentPassMs - first.value % kPaymentPassMs);
  Next out = Next::retry(fmt::format("orders that are not paid after several attempts: {}, held: "
                                     "{}; see `baolian payment list`",
                                     failing, held_.size()),
                         first);
  out.items = due_.size();
  out.since = oldest;
  out.is_failure = failing > 0;
  return out;
}

void PaymentOutbox::take_answers(TimeMs now) {
  std::deque<Answered> answers;
  {
    const std::lock_guard lock(inbox_->mutex);
    answers.swap(inbox_->answers);
  }
  const std::lock_guard lock(mutex_);
  Changes changes;
  for (const auto& answered : answers) take(answered, now, changes);
  if (changes.size() > 0) store_.commit(std::move(changes));
}

void PaymentOutbox::take(const Answered& answered, TimeMs now, Changes& changes) {
  const auto found = open_.find(answered.decision);
  if (found == open_.end()) return;  // already posted
  const std::string decision = answered.decision.hex();
  const PaymentAnswer& answer = answered.answer;
  const bool is_payment = answer.outcome == PaymentOutcome::paid;
  // Answers come from an external service, so they are checked before they are stored.
  if (is_payment && !is_text_within(answer.reference, PaymentAnswer::kReferenceBytesMax)) {
    spdlog::error("payment of decision {}: the service gave no usable reference; asked again",
                  decision);
    return;
  }
  PaymentOrder& next = found->second;
  if (!next.is_open()) {  // a late answer to an earlier instruction
    if (is_payment && answer.reference != next.answer->reference) {
      spdlog::error("payment of decision {}: the service gave two references; have it checked",
                    decision);
    }
    return;
  }
  if (!is_payment && answered.recalled_at.value_or(next.attempts) != next.attempts) return;
  if (is_payment) {
    next.state = PaymentState::paid;
    next.answer = PaymentAnswer{PaymentOutcome::paid, answer.reference,
                                answered.stated_by ? answer.reason : "", answer.at};
    const JournalAccount from = answered.stated_by ? JournalAccount::bank : service_.account();
    book(store_, payment_entry(next, from, now, answered.stated_by.value_or(MemberId{})), changes);
    return close(answered.decision, changes);
  }
  next.state = PaymentState::refused;
  const bool is_usable =
      answer.reason.size() <= PaymentAnswer::kReasonBytesMax && is_utf8(answer.reason);
  next.last_reason = is_usable ? answer.reason : "refused";
  next.answer = PaymentAnswer{PaymentOutcome::refused, "", "", answer.at};
  next.next_attempt = now + config_.backoff.pause_ms(next.attempts);
  due_[answered.decision] = next.next_attempt;
  spdlog::warn("payment of decision {}: refused at attempt {}; asked again", decision,
               next.attempts);
  changes.put(kOpenPayments, answered.decision, next);
}

/// For an order that has just been paid or cancelled. After a return, the chain needs no
/// claims.pay.
void PaymentOutbox::close(const Hash& id, Changes& changes) {
  PaymentOrder& order = open_.at(id);
  ASSERT((order.state == PaymentState::cancelled) == (order.instruction.amount == 0));
  held_.erase(id);
  due_.erase(id);
  never_sent_.erase(id);
  if (order.earlier_returns == 0) {
    order.reference_salt = crypto::new_salt();
    unannounced_.push_back(id);
    return changes.put(kOpenPayments, id, order);
  }
  if (order.state == PaymentState::paid) order.state = PaymentState::posted;
  changes.put(kPostedPayments, id, order);
  changes.erase(kOpenPayments, id);
  config_.on_return_changed(order.claim);
  open_.erase(id);
}

OrderCheck PaymentOutbox::check(const PaymentOrder& order) const {
  if (!order.is_open()) return {};
  OrderCheck out = config_.check ? config_.check(order) : OrderCheck{};
  const std::string& payee = out.payee.empty() ? order.instruction.payee : out.payee;
  if (out.hold == Hold::none && !service_.serves(payee)) out.hold = Hold::no_bank;
  return out;
}

void PaymentOutbox::send_due(TimeMs now) {
  Round round;
  std::size_t held = 0;
  {
    const std::lock_guard lock(mutex_);
    const bool is_clock_set_back = now + kPaymentPassMs < std::exchange(last_pass_, now);
    for (auto& [decision, due] : due_) {
      if (is_clock_set_back) due = TimeMs{};
      const bool is_full =
          round.instructions.size() >= config_.sends_at_once || round.held >= kChecksAtOnce;
      if (due > now || is_full) continue;
      PaymentOrder& unpaid = open_.at(decision);
      ASSERT(unpaid.is_open());
      due = attempt(unpaid, now, round);
    }
    Changes changes;
    for (const Hash& one : round.changed) changes.put(kOpenPayments, one, open_.at(one));
    if (changes.size() > 0 || !round.instructions.empty()) store_.commit(std::move(changes));
    held = held_.size();
  }
  for (const auto& one : round.instructions) {
    service_.instruct(one, to_inbox(one.decision, std::nullopt));
  }
  for (const auto& [decision, attempts] : round.recalls) {
    service_.recall(decision, to_inbox(decision, attempts));
  }
  if (std::exchange(told_held_, held) != held) config_.on_held(held);
}

/// Returns when the order is to be looked at again.
TimeMs PaymentOutbox::attempt(PaymentOrder& order, TimeMs now, Round& round) {
  const Hash& decision = order.instruction.decision;
  const std::uint64_t longest =
      std::max(config_.backoff.max_ms, pause_without_answer_ms(order.attempts));
  if (!Backoff::is_due(order.next_attempt.value, now.value, longest)) return order.next_attempt;
  held_.erase(decision);
  if (config_.is_owed && !config_.is_owed(order)) return now + kNotOwedMs;
  OrderCheck found = check(order);
  if (found.hold != Hold::none) {
    ++round.held;
    held_[decision] = found.hold;
    return hold(order, now, round);
  }
  never_sent_.erase(decision);
  if (!found.payee.empty()) order.instruction.payee = std::move(found.payee);
  if (order.attempts < std::numeric_limits<std::uint32_t>::max()) ++order.attempts;
  order.next_attempt = now + pause_without_answer_ms(order.attempts);
  round.instructions.push_back(order.instruction);
  // After a crash the refusal must not hide that this instruction may have been paid.
  if (std::exchange(order.answer, std::nullopt)) round.changed.push_back(decision);
  return order.next_attempt;
}

/// Staff can change an order only once it is known to be unpaid. Asking to pay again would tell,
/// but it would also pay.
TimeMs PaymentOutbox::hold(PaymentOrder& order, TimeMs now, Round& round) {
  const Hash& decision = order.instruction.decision;
  if (never_sent_.erase(decision) > 0) {
    order.answer = PaymentAnswer{PaymentOutcome::refused, "", "", now};
    round.changed.push_back(decision);
  }
  if (order.is_known_unpaid() || !service_.serves(order.instruction.payee)) {
    return now + std::max(kHeldMs, kPerHeldOrderMs * held_.size());
  }
  round.recalls.emplace_back(decision, order.attempts);
  order.next_attempt = now + pause_without_answer_ms(order.attempts);
  return order.next_attempt;
}

PaymentService::Done PaymentOutbox::to_inbox(const Hash& decision,
                                             std::optional<std::uint32_t> recalled_at) const {
  return
      [inbox = inbox_, on_answer = config_.on_answer, decision, recalled_at](PaymentAnswer answer) {
        std::unique_lock lock(inbox->mutex);
        inbox->answers.push_back({decision, std::move(answer), recalled_at});
        lock.unlock();
        on_answer();
      };
}

std::uint64_t PaymentOutbox::pause_without_answer_ms(std::uint32_t attempts) const {
  return std::max(config_.answer_wait_ms, config_.backoff.pause_ms(attempts));
}

std::size_t PaymentOutbox::send_now() {
  std::size_t count = 0;
  std::unique_lock lock(mutex_);
  for (auto& [decision, order] : open_) {
    if (!order.is_open()) continue;
    order.next_attempt = TimeMs{};
    due_[decision] = TimeMs{};
    if (!held_.contains(decision)) ++count;
  }
  lock.unlock();
  config_.on_answer();
  return count;
}

Result<void> PaymentOutbox::lower(const Hash& decision, std::uint64_t part) {
  std::unique_lock lock(mutex_);
  const auto found = open_.find(decision);
  if (found == open_.end() || !found->second.is_open() || !found->second.is_known_unpaid() ||
      found->second.instruction.amount < part) {
    return fail(Errc::busy, "the order was sent again a moment ago; see 'baolian payment list'");
  }
  PaymentOrder& order = found->second;
  held_.erase(decision);
  order.instruction.amount -= part;
  order.next_attempt = TimeMs{};
  due_[decision] = TimeMs{};
  Changes changes;
  if (order.instruction.amount > 0) {
    changes.put(kOpenPayments, decision, order);
  } else {
    order.state = PaymentState::cancelled;
    order.answer->reference = "cancelled";  // claims.pay commits to a reference
    close(decision, changes);
  }
  store_.commit(std::move(changes));
  lock.unlock();
  config_.on_answer();
  return ok();
}

bool PaymentOutbox::readdress(const Hash& decision, const std::string& payee) {
  const auto current = find(decision);
  if (!current) return false;
  const Hash& id = current->instruction.decision;
  std::unique_lock lock(mutex_);
  const auto found = open_.find(id);
  if (found == open_.end() || !found->second.is_open() || !found->second.is_known_unpaid() ||
      found->second.instruction.payee == payee) {
    return false;
  }
  found->second.instruction.payee = payee;
  found->second.next_attempt = TimeMs{};
  store_.put(kOpenPayments, id, found->second);
  due_[id] = TimeMs{};
  lock.unlock();
  config_.on_answer();
  return true;
}

Result<void> PaymentOutbox::record_outcome(const Hash& id, const StatedOutcome& stated) {
  const bool is_paid = !stated.reference.empty();
  if (is_paid && !is_text_within(stated.reference, PaymentAnswer::kReferenceBytesMax)) {
    return fail(Errc::bad_argument, "a reference has 1 to 128 bytes of UTF-8");
  }
  std::unique_lock lock(mutex_);
  const auto found = open_.find(id);
  if (found == open_.end()) return fail(Errc::not_found, "this decision has no open order here");
  const PaymentOrder& order = found->second;
  if (order.answer && order.answer->reference == stated.reference) return ok();
  const bool is_paid_outside = stated.is_paid_outside && order.is_known_unpaid();
  if (!order.is_open() || (order.answer && !stated.may_follow_refusal && !is_paid_outside)) {
    return fail(Errc::request_conflict,
                "this order has another outcome already; see 'baolian payment list'");
  }
  if (service_.is_busy_with(id)) {
    return fail(Errc::busy, "the payment program still works on this order; try again later");
  }
  const TimeMs now = clock_();
  PaymentAnswer answer{PaymentOutcome::refused, "", "not paid, as an adjuster has recorded", now};
  if (is_paid)
    answer = {PaymentOutcome::paid, stated.reference, is_paid_outside ? kPaidOutside : "", now};
  Changes changes;
  take({.decision = id, .answer = answer, .stated_by = stated.member}, now, changes);
  store_.commit(std::move(changes));
  lock.unlock();
  config_.on_answer();
  return ok();
}

Result<void> PaymentOutbox::record_return(const Hash& decision, const StatedOutcome& stated,
                                          std::string reason) {
  std::unique_lock lock(mutex_);
  TRY(std::vector<PaymentOrder> orders, orders_from(store_, decision));
  if (orders.empty()) return fail(Errc::not_found, "no payment of this decision was ordered here");
  PaymentOrder order = std::move(orders.back());
  orders.pop_back();
  const auto has_reference = [&](const PaymentOrder& one) {
    return one.answer && one.answer->reference == stated.reference;
  };
  if (std::ranges::any_of(orders, has_reference)) return ok();
  // A rebuilt order has no reference to compare.
  if (order.is_open() || order.state == PaymentState::cancelled ||
      (order.answer && !has_reference(order))) {
    return fail(Errc::request_conflict,
                "this decision has no payment with this reference; see 'baolian payment list'");
  }
  const Hash id = order.instruction.decision;
  TRY(const auto payment, find_entry_of(store_, as_subject(order.claim), id));
  if (!payment || order.state != PaymentState::posted) {
    return fail(Errc::busy, "this payment is not posted yet; try again later");
  }
  const TimeMs now = clock_();
  Changes changes;
  book(store_, reversing(*payment, now, stated.member), changes);
  if (!order.answer) {
    order.answer = PaymentAnswer{PaymentOutcome::paid, stated.reference, "", payment->at};
    changes.put(kPostedPayments, id, order);
  }
  PaymentOrder next = order_after_return(order, std::move(reason), now);
  if (order.ordered_at > config_.restored_at)
    next.answer = PaymentAnswer{PaymentOutcome::refused, "", "", now};
  const Hash next_id = next.instruction.decision;
  changes.put(kOpenPayments, next_id, next);
  changes.put(kPaymentsByTime, {newest_first(now), next_id}, Mark());
  store_.commit(std::move(changes));
  open_.emplace(next_id, std::move(next));
  due_[next_id] = TimeMs{};
  lock.unlock();
  config_.on_return_changed(order.claim);
  config_.on_answer();
  return ok();
}

Result<void> PaymentOutbox::posted(const Hash& decision) {
  const std::lock_guard lock(mutex_);
  if (store_.has(kPostedPayments, decision)) return ok();
  const auto found = open_.find(decision);
  if (found == open_.end()) {
    return fail(Errc::not_found, "no payment of this decision was ordered here");
  }
  if (found->second.is_open()) {
    return fail(Errc::bad_argument, "this payment is not paid yet, so it cannot be posted");
  }
  PaymentOrder done = found->second;
  if (done.state == PaymentState::paid) done.state = PaymentState::posted;
  Changes changes;
  changes.put(kPostedPayments, decision, done);
  changes.erase(kOpenPayments, decision);
  store_.commit_later(std::move(changes));
  open_.erase(found);
  return ok();
}

claims::PaymentFact PaymentOutbox::fact_of(const Hash& decision) const {
  const std::lock_guard lock(mutex_);
  if (const auto found = open_.find(decision); found != open_.end()) {
    return found->second.is_open() ? claims::PaymentFact::ordered : claims::PaymentFact::paid;
  }
  const bool is_posted =
      store_.has(kPostedPayments, decision) || store_.has(kRebuiltPayments, decision);
  return is_posted ? claims::PaymentFact::finished : claims::PaymentFact::none;
}

void PaymentOutbox::rebuild(PaymentOrder order) {
  const Hash decision = order.instruction.decision;
  order.state = PaymentState::posted;
  order.last_reason = "paid according to the chain; this node has lost the reference";
  Changes changes;
  changes.put(kRebuiltPayments, decision, order);
  changes.put(kPaymentsByTime, {newest_first(order.ordered_at), decision}, Mark());
  changes.erase(kOpenPayments, decision);
  std::unique_lock lock(mutex_);
  store_.commit_later(std::move(changes));
  open_.erase(decision);
  due_.erase(decision);
  never_sent_.erase(decision);
  held_.erase(decision);
  lock.unlock();
  config_.on_rebuilt(decision);
}

/// The row of an open order lacks the attempts that got no answer.
Result<PaymentOrder> PaymentOutbox::with_attempts(
    Result<std::optional<PaymentOrder>> stored) const {
  TRY(std::optional<PaymentOrder> order, std::move(stored));
  if (!order) return fail(Errc::not_found, "no payment of this decision was ordered here");
  const std::lock_guard lock(mutex_);
  const auto found = open_.find(order->instruction.decision);
  return found != open_.end() ? found->second : *std::move(order);
}

Result<PaymentOrder> PaymentOutbox::find(const Hash& decision) const {
  return with_attempts(current_order(store_, decision));
}

Hold PaymentOutbox::hold_of(const Hash& id) const {
  const auto found = held_.find(id);
  return found != held_.end() ? found->second : Hold::none;
}

std::vector<Hash> PaymentOutbox::open_ids(OrderFilter filter, const std::optional<Hash>& after,
                                          std::size_t limit) const {
  const std::lock_guard lock(mutex_);
  std::vector<Hash> out;
  for (auto one = after ? open_.upper_bound(*after) : open_.begin();
       one != open_.end() && out.size() < limit; ++one) {
    if (one->second.is_open() && filter(one->second, hold_of(one->first)))
      out.push_back(one->first);
  }
  return out;
}

std::optional<PaymentOrder> PaymentOutbox::open_order(const Hash& id, OrderFilter filter) const {
  const std::lock_guard lock(mutex_);
  const auto found = open_.find(id);
  if (found == open_.end() || !found->second.is_open() || !filter(found->second, hold_of(id)))
    return std::nullopt;
  return found->second;
}

std::vector<PaymentOrder> PaymentOutbox::open_orders() const {
  const std::lock_guard lock(mutex_);
  std::vector<PaymentOrder> out;
  for (const auto& [decision, order] : open_) out.push_back(order);
  return out;
}

Result<PaymentOutbox::Page> PaymentOutbox::newest(TimeMs from, TimeMs to, std::size_t limit) const {
  constexpr std::size_t kOrdersRead = 256;
  Page out;
  std::pair after{newest_first(to), Hash()};
  for (bool has_more = true; has_more;) {
    TRY(const auto keys, store_.keys(kPaymentsByTime, after, kOrdersRead));
    has_more = keys.size() == kOrdersRead;
    for (const auto& key : keys) {
      after = key;
      const TimeMs at = newest_first(key.first);
      const bool is_full = out.orders.size() >= std::max<std::size_t>(limit, 1) &&
                           at != out.orders.back().ordered_at;
      if (at < from || is_full) {
        out.has_older = at >= from;
        has_more = false;
        break;
      }
      if (at >= to) continue;
      TRY(PaymentOrder order, with_attempts(stored_order(store_, key.second)));
      // An order that was made again after a loss has the time of each.
      if (order.ordered_at == at) out.orders.push_back(std::move(order));
    }
  }
  std::reverse(out.orders.begin(), out.orders.end());
  return out;
}

}  // namespace baolian::node
