#include "node/claims/insurer/payments/payment_outbox.h"

#include <spdlog/spdlog.h>

#include <chrono>
#include <filesystem>
#include <set>
#include <thread>

#include "core/file.h"
#include "core/prng.h"
#include "ledger/fixture.h"
#include "node/claims/insurer/payments/old_payments.h"
#include "node/claims/running_bank.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/tasks/staff_task.h"
#include "node/test_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;
using ledger::test::TemporaryDirectory;

constexpr TimeMs kStart{1'700'000'000'000};
constexpr auto kPatience = std::chrono::seconds(60);

PaymentOrder order_of(std::uint64_t decision, std::uint64_t amount = 311'290) {
  PaymentOrder out;
  out.instruction = {numbered<Hash>(decision), PayeeKind::person, "999999198001010018", amount,
                     "CNY"};
  out.claim = numbered<ClaimId>(decision + 1'000);
  out.number = 1;
  return out;
}

std::vector<JournalEntry> entries_of(const LocalStore& store, std::uint64_t decision) {
  return journal_of(store, as_subject(order_of(decision).claim)).value();
}

/// A counterpart that keeps the promises of the port and does with each instruction what the test
/// says. Its books outlive every outbox.
class ScriptedBank final : public PaymentService {
 public:
  enum class Reaction { answer, refuse, answer_late, refuse_late, lose_answer, lose_instruction };

  void instruct(const PaymentInstruction& instruction, Done done) override {
    ++instructions;
    const Reaction next = choose();
    if (next == Reaction::lose_instruction) return;
    const PaymentAnswer answer = judge(instruction, next);
    if (next == Reaction::answer || next == Reaction::refuse) done(answer);
    if (next == Reaction::answer_late || next == Reaction::refuse_late) {
      late.push_back([answer, done] { done(answer); });
    }
  }
  void answer_late() {
    for (const auto& answer : std::exchange(late, {})) answer();
  }

  std::function<Reaction()> choose = [] { return Reaction::answer; };
  std::function<std::string(const Hash&)> reference = [](const Hash& decision) {
    return "BANK-" + decision.hex().substr(0, 8);
  };
  std::size_t instructions = 0;
  std::vector<PaymentInstruction> payments;  ///< money that left
  std::vector<std::function<void()>> late;

 private:
  PaymentAnswer judge(const PaymentInstruction& instruction, Reaction next) {
    for (const auto& paid : payments) {
      if (paid.decision != instruction.decision) continue;
      if (paid != instruction) return {PaymentOutcome::refused, "", "another amount", kStart};
      return {PaymentOutcome::paid, reference(paid.decision), "", kStart};
    }
    if (next == Reaction::refuse || next == Reaction::refuse_late) {
      return {PaymentOutcome::refused, "", "账户已注销", kStart};
    }
    payments.push_back(instruction);
    return {PaymentOutcome::paid, reference(instruction.decision), "", kStart};
  }
};
using Reaction = ScriptedBank::Reaction;

/// The insurer's side: restart() is a crash and a new start on the same directory.
struct Insurer {
  explicit Insurer(PaymentService& bank) : service(&bank) { restart(); }

  void restart() {
    outbox.reset();
    const PaymentOutbox::Config config{.on_answer = [this] { ++wakes; },
                                       .check = [this](const PaymentOrder&) { return check; },
                                       .restored_at = restored_at};
    outbox = PaymentOutbox::open(
                 *store, *service, [this] { return now; }, config)
                 .value();
  }
  Next work() {
    return outbox->work(now, [this](const PaymentOrder& order) { announced.push_back(order); });
  }
  void work_at(std::uint64_t ms) {
    now = kStart + ms;
    work();
  }
  PaymentOrder found(std::uint64_t decision) const {
    return outbox->find(numbered<Hash>(decision)).value();
  }

  TemporaryDirectory data;
  std::unique_ptr<LocalStore> store = test::open_store(data.path());
  PaymentService* service;
  TimeMs now = kStart;
  std::vector<PaymentOrder> announced;
  std::size_t wakes = 0;
  OrderCheck check;
  TimeMs restored_at;
  std::unique_ptr<PaymentOutbox> outbox;
};

TEST_CASE("payment: ordered, paid, announced, posted", "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  CHECK(insurer.found(1).state == PaymentState::ordered);
  CHECK(insurer.found(1).ordered_at == kStart);
  CHECK(bank.instructions == 0);
  insurer.work_at(0);
  CHECK(bank.instructions == 1);
  CHECK(insurer.announced.empty());
  insurer.work_at(1);
  REQUIRE(insurer.announced.size() == 1);
  CHECK(insurer.announced[0].state == PaymentState::paid);
  CHECK(insurer.announced[0].claim == numbered<ClaimId>(1'001));
  CHECK(insurer.announced[0].answer->reference == bank.reference(numbered<Hash>(1)));
  CHECK_FALSE(insurer.announced[0].reference_salt.is_zero());
  REQUIRE(insurer.outbox->posted(numbered<Hash>(1)).has_value());
  REQUIRE(insurer.outbox->posted(numbered<Hash>(1)).has_value());
  CHECK(insurer.found(1).state == PaymentState::posted);
  CHECK(insurer.outbox->open_orders().empty());
  CHECK(insurer.outbox->newest({}, TimeMs{UINT64_MAX}, 10)->orders.size() == 1);
  insurer.work_at(7'200'000);
  CHECK(bank.instructions == 1);
  CHECK(insurer.announced.size() == 1);
}

TEST_CASE("payment: a crash after the bank paid gives one transfer and one entry", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::lose_answer; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  CHECK(entries_of(*insurer.store, 1).empty());
  bank.choose = [] { return Reaction::answer; };
  for (std::uint64_t now = 60'000; now < 60'006; now += 2) {
    insurer.restart();
    insurer.work_at(now);
    insurer.work_at(now + 1);
  }
  CHECK(bank.payments.size() == 1);
  const auto entries = entries_of(*insurer.store, 1);
  REQUIRE(entries.size() == 1);
  CHECK(credit_balance(entries, JournalAccount::bank) == 311'290);
  CHECK(entries[0].reference == bank.reference(numbered<Hash>(1)));
}

TEST_CASE("payment: an order that is lowered to 0 is cancelled, and books nothing", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::refuse; };
  Insurer insurer(bank);
  const Hash id = numbered<Hash>(1);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.work_at(1);
  REQUIRE(insurer.outbox->lower(id, 311'290).has_value());
  insurer.restart();
  insurer.work_at(60'000);
  CHECK(insurer.announced.size() == 1);
  CHECK(insurer.outbox->fact_of(id) == claims::PaymentFact::paid);
  CHECK_FALSE(insurer.outbox->readdress(id, "999999198001010026"));
  CHECK_FALSE(insurer.outbox->record_outcome(id, {.reference = "B", .may_follow_refusal = true})
                  .has_value());
  REQUIRE(insurer.outbox->posted(id).has_value());
  CHECK(insurer.found(1).state == PaymentState::cancelled);
  CHECK_FALSE(insurer.outbox->record_return(id, {.reference = "cancelled"}, "").has_value());
  CHECK(bank.instructions == 1);
  CHECK(entries_of(*insurer.store, 1).empty());
}

TEST_CASE("payment: a return reverses the entry once, and an order with a new id follows",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  PaymentOrder first = order_of(1);
  const Hash id = first.instruction.decision = decision_id(first.claim, 1);
  const StatedOutcome stated{.reference = bank.reference(id), .member = numbered<MemberId>(7)};
  REQUIRE(insurer.outbox->order(first).has_value());
  CHECK(insurer.outbox->record_return(id, stated, "").error().code == Errc::request_conflict);
  insurer.work_at(0);
  insurer.work_at(1);
  CHECK(insurer.outbox->record_return(id, stated, "").error().code == Errc::busy);
  REQUIRE(insurer.outbox->posted(id).has_value());
  CHECK_FALSE(insurer.outbox->record_return(id, {.reference = "other"}, "").has_value());
  insurer.check.hold = Hold::returned;
  REQUIRE(insurer.outbox->record_return(id, stated, "户名不符").has_value());
  insurer.restart();
  insurer.work_at(2);
  CHECK(bank.instructions == 1);
  CHECK(insurer.outbox->find(id)->last_reason == "户名不符");
  CHECK(insurer.outbox->fact_of(id) == claims::PaymentFact::finished);
  CHECK(credit_balance(entries_of(*insurer.store, 1), JournalAccount::bank) == 0);
  CHECK(entries_of(*insurer.store, 1).back().member == stated.member);
  CHECK(insurer.outbox->readdress(id, "999999198001010026"));
  insurer.check.hold = Hold::none;
  insurer.work_at(10);
  insurer.work_at(11);
  REQUIRE(insurer.outbox->record_return(id, stated, "").has_value());
  REQUIRE(bank.payments.size() == 2);
  CHECK(bank.payments[1].payee == "999999198001010026");
  CHECK(entries_of(*insurer.store, 1).size() == 3);
  CHECK(credit_balance(entries_of(*insurer.store, 1), JournalAccount::bank) == 311'290);
  CHECK(insurer.announced.size() == 1);
  CHECK(insurer.outbox->open_orders().empty());
  const auto orders = insurer.outbox->newest({}, TimeMs{UINT64_MAX}, 10)->orders;
  REQUIRE(orders.size() == 2);
  CHECK(std::ranges::count(orders, PaymentState::returned, &PaymentOrder::state) == 1);
  CHECK(std::ranges::count(orders, PaymentState::posted, &PaymentOrder::state) == 1);
}

TEST_CASE("payment: after a restore, the order that follows a return may have been paid",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  const Hash id = numbered<Hash>(1);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.work_at(1);
  REQUIRE(insurer.outbox->posted(id).has_value());
  const auto restore = [&] {
    insurer.restored_at = insurer.now = insurer.now + 1'000;
    insurer.restart();
  };
  const bool is_in_backup = GENERATE(false, true);
  if (!is_in_backup) restore();
  REQUIRE(insurer.outbox->record_return(id, {.reference = bank.reference(id)}, "").has_value());
  CHECK(insurer.found(1).is_known_unpaid() == is_in_backup);
  if (is_in_backup) restore();
  CHECK_FALSE(insurer.found(1).is_known_unpaid());
  CHECK_FALSE(insurer.outbox->lower(insurer.found(1).instruction.decision, 1).has_value());
  REQUIRE(insurer.outbox->record_outcome(insurer.found(1).instruction.decision, {}).has_value());
  insurer.restart();
  CHECK(insurer.found(1).is_known_unpaid());
}

TEST_CASE("payment: an answer wakes the thread that takes it", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::answer_late; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work();
  CHECK(insurer.wakes == 0);
  bank.answer_late();
  CHECK(insurer.wakes == 1);
  insurer.work();
  CHECK(insurer.announced.size() == 1);
}

TEST_CASE("payment: passes go on exactly as long as an order is not paid", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::answer_late; };
  Insurer insurer(bank);
  for (std::uint64_t i = 0; i < 65; ++i) REQUIRE(insurer.outbox->order(order_of(i)).has_value());
  CHECK(insurer.work().time.value() <= kStart);  // one is left over
  CHECK(insurer.work().time.value() == kStart + 10'500);
  bank.answer_late();
  CHECK_FALSE(insurer.work().is_owed);
}

TEST_CASE("payment: a refusal is kept with its reason and asked again after 1, 2, 4 s, up to 1 h",
          "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::refuse; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  std::uint64_t now = 0;
  insurer.work_at(now);
  for (std::uint32_t attempt = 1; attempt <= 15; ++attempt) {
    insurer.work_at(++now);  // takes the refusal
    const PaymentOrder order = insurer.found(1);
    CHECK(order.state == PaymentState::refused);
    CHECK(order.last_reason == "账户已注销");
    CHECK(order.attempts == attempt);
    const std::uint64_t pause = std::min<std::uint64_t>(1'000ULL << (attempt - 1), 3'600'000);
    CHECK(order.next_attempt == kStart + (now + pause));
    insurer.restart();  // the pause is as durable as the refusal
    insurer.work_at(now + pause - 1);
    CHECK(bank.instructions == attempt);
    now += pause;
    insurer.work_at(now);
    CHECK(bank.instructions == attempt + 1);
  }
  CHECK(insurer.announced.empty());
  CHECK(bank.payments.empty());
  bank.choose = [] { return Reaction::answer; };
  insurer.work_at(now + 4'000'000);  // takes the last refusal
  insurer.work_at(now + 8'000'000);
  insurer.work_at(now + 8'000'001);
  CHECK(insurer.announced.size() == 1);
  CHECK(bank.payments.size() == 1);
}

TEST_CASE("payment: a lost or late answer is asked for again and accepted once", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::answer_late; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.work_at(9'999);
  CHECK(bank.instructions == 1);
  insurer.work_at(10'000);
  CHECK(bank.instructions == 2);
  bank.answer_late();  // both of them
  insurer.work_at(10'001);
  insurer.work_at(10'002);
  CHECK(insurer.announced.size() == 1);
  CHECK(bank.payments.size() == 1);
}

TEST_CASE("payment: an answer to an instruction of before the restart finds nobody and harms none",
          "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::answer_late; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.restart();
  bank.answer_late();
  insurer.work_at(1);  // asked again at once
  CHECK(bank.instructions == 2);
  bank.answer_late();
  insurer.work_at(2);
  CHECK(insurer.announced.size() == 1);
  CHECK(bank.payments.size() == 1);
  insurer.outbox.reset();
  bank.answer_late();
}

TEST_CASE("payment: staff can end the pause after a refusal", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::refuse; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.work_at(1);
  bank.choose = [] { return Reaction::answer; };
  CHECK(insurer.outbox->send_now() == 1);
  insurer.work_at(2);
  insurer.work_at(3);
  CHECK(bank.payments.size() == 1);
  CHECK(insurer.outbox->send_now() == 0);
}

TEST_CASE("payment: only a refused order gets another payee", "[payment]") {
  const std::string heir = "999999200503030031";
  ScriptedBank bank;
  bank.choose = [] { return Reaction::refuse_late; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  CHECK_FALSE(insurer.outbox->readdress(numbered<Hash>(1), heir));  // the bank may still pay it
  bank.answer_late();
  insurer.work_at(1);
  CHECK(insurer.outbox->readdress(numbered<Hash>(1), heir));
  insurer.restart();
  bank.choose = [] { return Reaction::answer; };
  insurer.work_at(2);
  REQUIRE(bank.payments.size() == 1);
  CHECK(bank.payments.front().payee == heir);
}

TEST_CASE("payment: a held order that was made again after a loss may have been paid",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  insurer.check.hold = Hold::payee_dead;
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  REQUIRE(insurer.outbox->order(order_of(2), /*may_repeat=*/true).has_value());
  insurer.work_at(0);
  CHECK(insurer.found(1).is_known_unpaid());
  CHECK_FALSE(insurer.found(2).is_known_unpaid());
  CHECK(bank.instructions == 0);
}

TEST_CASE("payment: a late refusal does not undo a payment, a payment ends a refusal",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  for (const bool refusal_first : {true, false}) {
    const std::uint64_t decision = refusal_first ? 1 : 2;
    REQUIRE(insurer.outbox->order(order_of(decision)).has_value());
    bank.choose = [] { return Reaction::refuse_late; };
    insurer.work();
    bank.choose = [] { return Reaction::answer_late; };
    insurer.now = insurer.now + 10'000;
    insurer.work();
    REQUIRE(bank.late.size() == 2);
    if (!refusal_first) std::swap(bank.late[0], bank.late[1]);
    bank.answer_late();
    insurer.work();
    CHECK(insurer.found(decision).state == PaymentState::paid);
    CHECK(insurer.announced.size() == decision);
  }
  CHECK(bank.payments.size() == 2);
}

TEST_CASE("payment: an order is durable before it is sent, and sent after a crash in between",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.restart();
  CHECK(bank.instructions == 0);
  insurer.work_at(1);
  insurer.work_at(2);
  CHECK(insurer.announced.size() == 1);
}

TEST_CASE("payment: a paid order is announced after every restart until it is posted, unchanged",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  CHECK(insurer.outbox->posted(numbered<Hash>(1)).error().code == Errc::bad_argument);
  CHECK(insurer.outbox->posted(numbered<Hash>(2)).error().code == Errc::not_found);
  insurer.work_at(0);
  insurer.work_at(1);
  for (std::uint64_t i = 2; i < 5; ++i) {
    insurer.restart();
    insurer.work_at(i);
    insurer.work_at(i);
    REQUIRE(insurer.announced.size() == i);
    CHECK(encode(insurer.announced.back()) == encode(insurer.announced.front()));
  }
  REQUIRE(insurer.outbox->posted(numbered<Hash>(1)).has_value());
  insurer.restart();
  insurer.work_at(9);
  CHECK(insurer.announced.size() == 4);
  CHECK(bank.instructions == 1);
  CHECK(insurer.found(1).state == PaymentState::posted);
  CHECK(insurer.found(1).answer->reference == bank.reference(numbered<Hash>(1)));
}

TEST_CASE("payment: a posted order stays posted when a backup brings the open one back",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.work_at(1);
  const PaymentOrder before = insurer.found(1);
  REQUIRE(insurer.outbox->posted(numbered<Hash>(1)).has_value());
  insurer.store->put(kOpenPayments, numbered<Hash>(1), before);
  insurer.restart();
  insurer.work_at(2);
  CHECK(insurer.announced.size() == 1);
  CHECK(insurer.found(1).state == PaymentState::posted);
  CHECK_FALSE(insurer.store->has(kOpenPayments, numbered<Hash>(1)));
}

TEST_CASE("payment: what the chain shows as paid is not sent, and a backup brings its reference",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  const Hash decision = numbered<Hash>(1);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  PaymentOrder backed_up = insurer.found(1);
  CHECK(insurer.outbox->fact_of(decision) == claims::PaymentFact::ordered);
  insurer.outbox->rebuild(order_of(1));
  insurer.store->put(kOpenPayments, decision, backed_up);
  insurer.restart();
  insurer.work_at(0);
  CHECK(bank.instructions == 0);
  CHECK(insurer.outbox->fact_of(decision) == claims::PaymentFact::finished);
  CHECK(insurer.found(1).state == PaymentState::posted);
  backed_up.answer = PaymentAnswer{PaymentOutcome::paid, "BANK-1", "", kStart};
  insurer.store->put(kPostedPayments, decision, backed_up);
  const auto page = insurer.outbox->newest({}, TimeMs{UINT64_MAX}, 10).value();
  REQUIRE(page.orders.size() == 1);
  CHECK(page.orders[0].answer->reference == "BANK-1");
}

TEST_CASE("payment: pages go back in time and do not divide the orders of one moment",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  for (std::uint64_t i = 0; i < 600; ++i) {
    insurer.now = kStart + i / 3;
    REQUIRE(insurer.outbox->order(order_of(i + 1)).has_value());
  }
  std::vector<std::size_t> sizes;
  std::set<Hash> seen;
  for (TimeMs to{UINT64_MAX};;) {
    const auto page = insurer.outbox->newest({}, to, 280).value();
    sizes.push_back(page.orders.size());
    for (const PaymentOrder& order : page.orders) seen.insert(order.instruction.decision);
    CHECK(page.orders.front().ordered_at < page.orders.back().ordered_at);
    if (!page.has_older) break;
    to = page.orders.front().ordered_at;
  }
  CHECK(sizes == std::vector<std::size_t>{282, 282, 36});
  CHECK(seen.size() == 600);
  const auto period = insurer.outbox->newest(kStart + 5, kStart + 7, 6).value();
  CHECK(period.orders.size() == 6);
  CHECK(period.orders.front().ordered_at == kStart + 5);
  CHECK_FALSE(period.has_older);
}

TEST_CASE("payment: the order of a decision stays as it is; another amount is a conflict",
          "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  insurer.work_at(1);
  const auto check_order = [&] {
    const PaymentOrder before = insurer.found(1);
    CHECK(insurer.outbox->order(order_of(1)).has_value());
    CHECK(insurer.outbox->order(order_of(1, 311'291)).error().code == Errc::request_conflict);
    CHECK(encode(insurer.found(1)) == encode(before));
  };
  check_order();
  REQUIRE(insurer.outbox->posted(numbered<Hash>(1)).has_value());
  check_order();
  insurer.restart();
  check_order();
  insurer.work_at(100'000);
  CHECK(bank.instructions == 1);
  CHECK(insurer.outbox->order(order_of(2, 0)).error().code == Errc::bad_argument);
}

TEST_CASE("payment: an answer that cannot be right is no payment", "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  for (const std::string& reference : {std::string(), std::string(129, 'x'), std::string("\xff")}) {
    bank.reference = [&](const Hash&) { return reference; };
    if (insurer.outbox->open_orders().empty()) {
      REQUIRE(insurer.outbox->order(order_of(1)).has_value());
    }
    insurer.now = insurer.now + 100'000;
    insurer.work();
    insurer.work();
    CHECK(insurer.found(1).state == PaymentState::ordered);
  }
  bank.reference = [](const Hash&) { return "first"; };
  insurer.now = insurer.now + 100'000;
  insurer.work();
  insurer.work();
  CHECK(insurer.found(1).answer->reference == "first");
}

TEST_CASE("payment: the first reference of a decision stays", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::answer_late; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(0);
  bank.reference = [](const Hash&) { return "another"; };
  insurer.work_at(10'000);
  bank.answer_late();
  insurer.work_at(10'001);
  CHECK(insurer.found(1).answer->reference == "BANK-" + numbered<Hash>(1).hex().substr(0, 8));
  CHECK(insurer.announced.size() == 1);
}

TEST_CASE("payment: a clock set back by days does not keep a payment waiting", "[payment]") {
  ScriptedBank bank;
  bank.choose = [] { return Reaction::refuse; };
  Insurer insurer(bank);
  REQUIRE(insurer.outbox->order(order_of(1)).has_value());
  insurer.work_at(864'000'000);
  insurer.work_at(864'000'001);
  CHECK(bank.instructions == 1);
  insurer.work_at(0);
  CHECK(bank.instructions == 2);
}

TEST_CASE("payment: many orders are all paid, a bounded number at a time", "[payment]") {
  ScriptedBank bank;
  Insurer insurer(bank);
  for (std::uint64_t i = 0; i < 150; ++i) REQUIRE(insurer.outbox->order(order_of(i)).has_value());
  insurer.work_at(0);
  CHECK(bank.instructions == 64);
  for (std::uint64_t i = 1; i < 5; ++i) insurer.work_at(i);
  CHECK(bank.instructions == 150);
  CHECK(insurer.announced.size() == 150);
}

/// Thousands of expected warnings would hide the one failure that counts.
struct QuietLog {
  QuietLog() { spdlog::set_level(spdlog::level::off); }
  ~QuietLog() { spdlog::set_level(before); }
  const spdlog::level::level_enum before = spdlog::get_level();
};

TEST_CASE("payment: nothing is lost or paid twice, whatever is lost, late, refused or restarted",
          "[payment][property]") {
  const QuietLog quiet;
  constexpr std::uint64_t kDecisions = 4;
  for (std::uint64_t seed = 1; seed <= 80; ++seed) {
    CAPTURE(seed);
    Prng prng(seed);
    ScriptedBank bank;
    bank.choose = [&] { return static_cast<Reaction>(prng.below(6)); };
    Insurer insurer(bank);
    for (int step = 0; step < 60; ++step) {
      const std::uint64_t decision = prng.below(kDecisions);
      switch (prng.below(8)) {
        case 0:
          (void)insurer.outbox->order(order_of(decision, 100 + decision));
          break;
        case 1:
          (void)insurer.outbox->order(order_of(decision, 999));  // a mistake of ours
          break;
        case 2:
          insurer.restart();
          break;
        case 3:
          bank.answer_late();
          break;
        case 4:
          (void)insurer.outbox->posted(numbered<Hash>(decision));
          break;
        default:
          insurer.now = insurer.now + prng.below(20'000);
          insurer.work();
      }
    }
    bank.choose = [] { return Reaction::answer; };
    for (std::uint64_t i = 0; i < kDecisions; ++i) (void)insurer.outbox->order(order_of(i));
    for (int round = 0; round < 4; ++round) {
      insurer.now = insurer.now + 3'600'000;
      insurer.work();
    }
    std::map<Hash, Bytes> seen;
    for (const auto& order : insurer.announced) {
      const auto [place, is_first] = seen.emplace(order.instruction.decision, encode(order));
      CHECK(place->second == encode(order));
    }
    CHECK(seen.size() == kDecisions);
    std::set<Hash> paid;
    for (const auto& payment : bank.payments) {
      CHECK(paid.insert(payment.decision).second);
      CHECK(insurer.outbox->find(payment.decision).value().instruction == payment);
    }
    CHECK(paid.size() == kDecisions);
  }
}

/// The embedded service on its own thread, under a outbox that works until everything is done.
struct Rehearsal {
  TemporaryDirectory data;
  std::string bank = data.path() + "/payment-service";
  std::unique_ptr<LocalStore> store = test::open_store(data.path());
  TimeMs now = kStart;
  std::uint64_t step_ms = 2'000;
  std::map<Hash, std::set<std::string>> references;  // announced, by decision
  std::unique_ptr<test::RunningBank> service;
  std::unique_ptr<PaymentOutbox> outbox;

  void restart_all() {
    outbox.reset();
    service.reset();
    service = std::make_unique<test::RunningBank>(*store, bank, kStart);
    restart_outbox();
  }
  void restart_outbox() {
    outbox.reset();
    outbox = PaymentOutbox::open(*store, *service, [this] { return now; }, {}).value();
  }
  void work() {
    now = now + step_ms;
    outbox->work(now, [this](const PaymentOrder& order) {
      references[order.instruction.decision].insert(order.answer->reference);
      CHECK(outbox->posted(order.instruction.decision).has_value());
    });
  }
  void work_until(const std::function<bool()>& done) {
    const auto deadline = std::chrono::steady_clock::now() + kPatience;
    while (!done()) {
      REQUIRE(std::chrono::steady_clock::now() < deadline);
      work();
      std::this_thread::yield();
    }
  }
  void put(std::string_view name, std::string_view text) const {
    REQUIRE(files::replace_file(bank + "/" + std::string(name), as_bytes(text)).has_value());
  }
};

TEST_CASE("payment: refused once by the embedded service, then paid", "[payment]") {
  Rehearsal rehearsal;
  rehearsal.restart_all();
  rehearsal.put("refuse", "收款账户已注销");
  REQUIRE(rehearsal.outbox->order(order_of(1)).has_value());
  const auto state = [&] { return rehearsal.outbox->find(numbered<Hash>(1)).value().state; };
  rehearsal.step_ms = 0;  // one instruction only
  rehearsal.work_until([&] { return state() == PaymentState::refused; });
  rehearsal.step_ms = 2'000;
  CHECK(rehearsal.outbox->find(numbered<Hash>(1)).value().last_reason == "收款账户已注销");
  CHECK(test::embedded_payments(*rehearsal.store) == 0);
  rehearsal.work_until([&] { return state() == PaymentState::posted; });
  CHECK(test::embedded_payments(*rehearsal.store) == 1);
}

TEST_CASE("payment: without an adapter only test persons are paid", "[payment]") {
  Rehearsal rehearsal;
  rehearsal.restart_all();
  PaymentOrder real = order_of(1);
  real.instruction.payee = "11010519491231002X";
  REQUIRE(rehearsal.outbox->order(real, /*may_repeat=*/true).has_value());
  REQUIRE(rehearsal.outbox->order(order_of(2)).has_value());
  rehearsal.work_until([&] { return rehearsal.outbox->open_orders().size() == 1; });
  CHECK(credit_balance(entries_of(*rehearsal.store, 2), JournalAccount::test_bank) == 311'290);
  const PaymentOrder waiting = rehearsal.outbox->open_orders().front();
  CHECK(waiting.state == PaymentState::ordered);
  CHECK_FALSE(waiting.is_known_unpaid());  // an earlier adapter may have paid it
  CHECK(rehearsal.outbox->check(waiting).hold == Hold::no_bank);
  CHECK(entries_of(*rehearsal.store, 1).empty());
  REQUIRE(rehearsal.outbox->record_outcome(numbered<Hash>(1), {.reference = "B-1"}).has_value());
  CHECK(credit_balance(entries_of(*rehearsal.store, 1), JournalAccount::bank) == 311'290);
}

TEST_CASE("payment: payments from before the journal are booked once, also those of a backup",
          "[payment]") {
  Rehearsal rehearsal;
  rehearsal.restart_all();
  const LocalStore& store = *rehearsal.store;
  const auto keep = [&](std::uint64_t decision, std::uint64_t amount, const char* reference) {
    PaymentOrder order = order_of(decision, amount);
    order.state = PaymentState::posted;
    order.answer = PaymentAnswer{PaymentOutcome::paid, reference, "", kStart};
    store.put(kPostedPayments, order.instruction.decision, order);
  };
  const auto migrate = [&](TimeMs last_restore) {
    REQUIRE(book_old_payments(store, rehearsal.service->service(), last_restore).has_value());
  };
  keep(1, 100, "BANK-1");
  keep(2, 200, "EP-0123456789abcdef");
  keep(3, 0, "cancelled");
  rehearsal.put("delay_ms", "86400000");
  REQUIRE(rehearsal.outbox->order(order_of(4, 400)).has_value());
  rehearsal.work_until([&] { return test::embedded_payments(store) == 1; });
  migrate({});
  keep(5, 500, "BANK-5");
  migrate(kStart);
  CHECK(credit_balance(entries_of(store, 1), JournalAccount::bank) == 100);
  CHECK(credit_balance(entries_of(store, 2), JournalAccount::test_bank) == 200);
  CHECK(entries_of(store, 3).empty());
  CHECK(credit_balance(entries_of(store, 4), JournalAccount::test_bank) == 400);
  CHECK(credit_balance(entries_of(store, 5), JournalAccount::bank) == 500);

  ScriptedBank adapter;
  const auto outbox = PaymentOutbox::open(store, adapter, [] { return kStart; }, {}).value();
  outbox->work(kStart + 86'400'000, [](const PaymentOrder&) {});
  CHECK(adapter.instructions == 0);
  CHECK(outbox->find(numbered<Hash>(3))->state == PaymentState::cancelled);
  CHECK(outbox->find(numbered<Hash>(4))->state == PaymentState::paid);
}

TEST_CASE("payment: a crash of both between payment and answer pays once", "[payment]") {
  Rehearsal rehearsal;
  rehearsal.restart_all();
  rehearsal.put("delay_ms", "86400000");
  REQUIRE(rehearsal.outbox->order(order_of(1)).has_value());
  const auto row = [&] {
    return rehearsal.store->get(kEmbeddedPayments, numbered<Hash>(1)).value();
  };
  rehearsal.work_until([&] { return row().has_value(); });
  const std::string written = row().value();
  CHECK(rehearsal.outbox->find(numbered<Hash>(1)).value().state == PaymentState::ordered);
  REQUIRE(files::remove_file(rehearsal.bank + "/delay_ms").has_value());
  rehearsal.restart_all();
  rehearsal.work_until([&] { return rehearsal.outbox->open_orders().empty(); });
  CHECK(row() == written);
  const std::string reference = *rehearsal.references[numbered<Hash>(1)].begin();
  CHECK(written.find(reference) != std::string::npos);
}

TEST_CASE("payment: the embedded service pays once under restarts, refusals and delays",
          "[payment][property]") {
  const QuietLog quiet;
  constexpr std::uint64_t kDecisions = 4;
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    CAPTURE(seed);
    Prng prng(seed);
    Rehearsal rehearsal;
    rehearsal.restart_all();
    for (int step = 0; step < 40; ++step) {
      switch (prng.below(6)) {
        case 0:
          REQUIRE(rehearsal.outbox->order(order_of(prng.below(kDecisions))).has_value());
          break;
        case 1:
          rehearsal.restart_all();
          break;
        case 2:
          rehearsal.restart_outbox();
          break;
        case 3:
          rehearsal.put("refuse", "余额不足");
          break;
        case 4:
          rehearsal.put("delay_ms", std::to_string(prng.below(4)));
          break;
        default:
          rehearsal.work();
      }
    }
    for (std::uint64_t i = 0; i < kDecisions; ++i) {
      REQUIRE(rehearsal.outbox->order(order_of(i)).has_value());
    }
    rehearsal.work_until([&] { return rehearsal.outbox->open_orders().empty(); });
    CHECK(test::embedded_payments(*rehearsal.store) == kDecisions);
    REQUIRE(rehearsal.references.size() == kDecisions);
    for (const auto& [decision, references] : rehearsal.references) {
      REQUIRE(references.size() == 1);
      const std::string row = rehearsal.store->get(kEmbeddedPayments, decision).value().value();
      CHECK(row.find(*references.begin()) != std::string::npos);
    }
  }
}

}  // namespace
}  // namespace baolian::node
