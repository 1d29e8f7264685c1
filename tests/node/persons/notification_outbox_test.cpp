#include "node/persons/correspondence/notification_outbox.h"

#include <spdlog/sinks/ostream_sink.h>
#include <spdlog/spdlog.h>

#include <chrono>
#include <filesystem>
#include <set>
#include <sstream>
#include <thread>

#include "core/file.h"
#include "ledger/fixture.h"
#include "node/claims/insurer/payments/payment_outbox.h"
#include "node/claims/running_bank.h"
#include "node/runtime/tables/notice_tables.h"
#include "node/test_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;
using ledger::test::TemporaryDirectory;

constexpr std::string_view kPerson = "999999198001010018";
constexpr TimeMs kStart{1'700'000'000'000};
constexpr std::array kKinds{NoticeKind::filed,
                            NoticeKind::released,
                            NoticeKind::needs_paper,
                            NoticeKind::decided,
                            NoticeKind::paid,
                            NoticeKind::invited,
                            NoticeKind::in_review,
                            NoticeKind::decided_in_letter,
                            NoticeKind::revoked,
                            NoticeKind::withdrawn,
                            NoticeKind::key_registered,
                            NoticeKind::key_removed,
                            NoticeKind::emergency_access,
                            NoticeKind::erasure,
                            NoticeKind::improper_access};

Notice notice_of(std::uint64_t about, NoticeKind kind = NoticeKind::decided) {
  Notice out;
  out.id = notice_id(kind, numbered<Hash>(about), 1);
  out.kind = kind;
  out.recipient = kPerson;
  out.text = notice_text(kind, "示例保险公司");
  return out;
}

/// A channel that fails as often as it is told, and remembers what reached persons.
class ScriptedChannel final : public NoticeChannel {
 public:
  Result<std::string> deliver(const Notice& notice) override {
    ++calls;
    if (failures > 0) {
      --failures;
      return fail(Errc::connect_failed, "nobody answers for " + notice.recipient);
    }
    delivered.insert(notice.id);
    return receipt;
  }
  int failures = 0;
  std::string receipt = "sms-1";
  std::size_t calls = 0;
  std::set<Hash> delivered;
};

struct Sender {
  explicit Sender(NoticeChannel* to) : channel(to) {
    restart();
    reconciler.run_due();
  }
  void restart() {
    outbox.reset();
    outbox = std::make_unique<NotificationOutbox>(*store, channel, reconciler, test::person_key);
  }
  void work_at(std::uint64_t ms) {
    now = kStart + ms;
    reconciler.run_due();
  }
  auto receipts() const { return store->scan(kNoticeReceipts, std::nullopt, 100).value(); }

  TemporaryDirectory data;
  std::unique_ptr<LocalStore> store = test::open_store(data.path());
  NoticeChannel* channel;
  TimeMs now = kStart;
  Reconciler reconciler{[this] { return now; }};
  std::unique_ptr<NotificationOutbox> outbox;
};

TEST_CASE("notice: the id follows from what happened alone", "[notice]") {
  std::set<Hash> ids;
  for (const NoticeKind kind : kKinds) {
    for (std::uint64_t about = 0; about < 3; ++about) {
      for (std::uint32_t number = 0; number < 3; ++number) {
        const Hash id = notice_id(kind, numbered<Hash>(about), number);
        CHECK(id == notice_id(kind, numbered<Hash>(about), number));
        CHECK(ids.insert(id).second);
      }
    }
  }
}

TEST_CASE("notice: delivered once, however often it is posted and whatever restarts", "[notice]") {
  ScriptedChannel channel;
  Sender sender(&channel);
  for (int replay = 0; replay < 3; ++replay) {
    for (std::uint64_t about = 0; about < 5; ++about) {
      REQUIRE(sender.outbox->post(notice_of(about)).has_value());
      REQUIRE(sender.outbox->post(notice_of(about)).has_value());
    }
    if (replay == 0) {
      CHECK(test::waiting_notices(*sender.store) == 5);
      CHECK(sender.receipts().empty());
    }
    sender.restart();
    for (std::uint64_t about = 0; about < 5; ++about) {
      REQUIRE(sender.outbox->post(notice_of(about)).has_value());
    }
    CHECK(test::waiting_notices(*sender.store) == (replay == 0 ? 5 : 0));
    sender.work_at(0);
    CHECK(test::waiting_notices(*sender.store) == 0);
    CHECK(channel.calls == 5);
  }
  const auto receipts = sender.receipts();
  REQUIRE(receipts.size() == 5);
  for (const auto& [id, receipt] : receipts) {
    CHECK(receipt.notice == id);
    CHECK(receipt.receipt == "sms-1");
    CHECK(receipt.kind == NoticeKind::decided);
    CHECK(receipt.delivered_at == kStart);
  }
  CHECK_FALSE(sender.store->has(kWaitingNotices, notice_of(1).id));
}

TEST_CASE("notice: gathered ones leave within half a second, or after a restart", "[notice]") {
  ScriptedChannel channel;
  Sender sender(&channel);
  REQUIRE(sender.outbox->post_later(notice_of(1)).has_value());
  sender.work_at(499);
  REQUIRE(sender.outbox->post_later(notice_of(2)).has_value());
  CHECK(channel.calls == 0);
  sender.work_at(500);
  CHECK(channel.calls == 2);
  for (const std::uint64_t about : {2U, 3U})
    REQUIRE(sender.outbox->post_later(notice_of(about)).has_value());
  sender.restart();
  sender.work_at(500);
  CHECK(channel.calls == 3);
}

TEST_CASE("notice: a channel that fails twice is asked again after 1 and 2 s", "[notice]") {
  ScriptedChannel channel;
  channel.failures = 2;
  Sender sender(&channel);
  REQUIRE(sender.outbox->post(notice_of(1)).has_value());
  sender.work_at(0);
  sender.work_at(999);
  CHECK(channel.calls == 1);
  sender.work_at(1'000);
  sender.work_at(2'999);
  CHECK(channel.calls == 2);
  CHECK(test::waiting_notices(*sender.store) == 1);
  sender.work_at(3'000);
  sender.work_at(10'000);
  CHECK(channel.calls == 3);
  CHECK(channel.delivered.size() == 1);
  CHECK(test::waiting_notices(*sender.store) == 0);
}

TEST_CASE("notice: one that cannot be delivered keeps no other waiting", "[notice]") {
  ScriptedChannel channel;
  channel.failures = 16;
  Sender sender(&channel);
  for (std::uint64_t about = 0; about < 40; ++about) {
    REQUIRE(sender.outbox->post(notice_of(about)).has_value());
  }
  sender.work_at(0);
  CHECK(channel.calls == 40);
  CHECK(channel.delivered.size() == 24);
  sender.work_at(1'000);
  CHECK(channel.delivered.size() == 40);
}

TEST_CASE("notice: a delivered one that a backup brings back is not delivered again", "[notice]") {
  ScriptedChannel channel;
  Sender sender(&channel);
  REQUIRE(sender.outbox->post(notice_of(1)).has_value());
  sender.work_at(0);
  sender.store->put(kWaitingNotices, notice_of(1).id, notice_of(1));
  sender.restart();
  sender.work_at(1);
  CHECK(channel.calls == 1);
  CHECK(test::waiting_notices(*sender.store) == 0);
  CHECK_FALSE(sender.store->has(kWaitingNotices, notice_of(1).id));
}

TEST_CASE("notice: the outbox refuses an invalid recipient or text", "[notice]") {
  ScriptedChannel channel;
  channel.receipt.clear();  // an unusable receipt is still a delivery
  Sender sender(&channel);
  Notice nobody = notice_of(2);
  nobody.recipient.clear();
  Notice garbled = notice_of(2);
  garbled.text = "\xff";
  Notice endless = notice_of(2);
  endless.text = std::string(4'097, 'x');
  for (const auto& bad : {nobody, garbled, endless}) {
    const auto posted = sender.outbox->post(bad);
    REQUIRE_FALSE(posted.has_value());
    CHECK(posted.error().code == Errc::bad_argument);
    CHECK(posted.error().context.find(kPerson) == std::string::npos);
  }
  sender.work_at(0);
  CHECK(channel.calls == 0);
  REQUIRE(sender.outbox->post(notice_of(1)).has_value());
  sender.work_at(0);
  CHECK(sender.receipts().at(0).value.receipt == "delivered");
}

TEST_CASE("notice: without a channel it waits and is counted, until it has been delivered",
          "[notice]") {
  Sender sender(nullptr);
  const auto counted = [&] {
    sender.work_at(86'400'000);
    return sender.reconciler.status().back().waiting;
  };
  REQUIRE(sender.outbox->post(notice_of(1)).has_value());
  sender.store->put(kWaitingNotices, notice_of(2).id, notice_of(2));  // as a backup brings it
  sender.restart();
  CHECK(counted() == 2);
  CHECK(sender.receipts().empty());
  CHECK(sender.outbox->waiting_for(kPerson).value() == std::vector{notice_of(1), notice_of(2)});
  CHECK(sender.outbox->waiting_for("999999198001010026").value().empty());

  const std::vector ids{notice_of(1).id, notice_of(1).id, notice_of(3).id};
  CHECK(sender.outbox->record_delivery(ids, "a clerk").value() == 1);
  CHECK(sender.outbox->record_delivery(ids, "another").value() == 0);
  CHECK(sender.receipts().at(0).value.receipt == "a clerk");
  CHECK(counted() == 1);
  CHECK(sender.store->keys(kNoticesByKind, std::nullopt, 9).value().size() == 1);
  CHECK(sender.store->keys(kNoticesOfPersons, std::nullopt, 9).value().size() == 1);
}

TEST_CASE("notice: an unfetched old file is no delivery of an erasure", "[notice]") {
  const Sender sender(nullptr);
  const std::string folder = sender.data.path() + "/notices";
  REQUIRE(files::make_directory(folder).has_value());
  const auto write = [&](const Notice& one, bool is_file_receipt) {
    const std::string name =
        one.id.hex().substr(0, 16) + "-" + std::string(enum_name(one.kind)) + ".txt";
    REQUIRE(files::create_file(folder + "/" + name, as_bytes(one.text)).has_value());
    sender.store->put(kNoticeReceipts, one.id,
                      {{}, one.id, one.kind, is_file_receipt ? name + " 1" : "a clerk", kStart});
    return one.id;
  };
  const Hash unfetched = write(notice_of(1, NoticeKind::erasure), true);
  write(notice_of(2, NoticeKind::erasure), false);  // a backup brought its file back
  write(notice_of(3), true);
  REQUIRE(move_notice_files(folder, *sender.store).has_value());
  CHECK_FALSE(std::filesystem::exists(folder));
  CHECK_FALSE(sender.store->has(kNoticeReceipts, unfetched));
  CHECK(sender.receipts().size() == 2);
  CHECK(sender.store->keys(kUnfetchedNotices, std::nullopt, 9).value().size() == 3);
}

TEST_CASE("notice: a mask shows four characters of a long id and none of a short one", "[notice]") {
  CHECK(masked_recipient(kPerson) == "********0018");
  CHECK(masked_recipient("护照号码甲乙丙丁戊己庚辛") == "********戊己庚辛");
  CHECK(masked_recipient("12345678901") == "********");
  CHECK(masked_recipient("") == "********");
}

/// Of a hospital's notices: the name of the hospital may say what the person had.
bool names_no_institution(NoticeKind kind) {
  return kind == NoticeKind::filed || kind == NoticeKind::released || kind == NoticeKind::invited ||
         kind == NoticeKind::revoked || kind == NoticeKind::withdrawn ||
         kind == NoticeKind::key_registered || kind == NoticeKind::key_removed ||
         kind == NoticeKind::emergency_access || kind == NoticeKind::erasure ||
         kind == NoticeKind::improper_access;
}

TEST_CASE("notice: texts say what happened and the next step, and nothing of the person",
          "[notice]") {
  const std::string name = "示例保险公司";
  const NoticePlaces everywhere{"信件窗口", "申请窗口", "材料窗口"};
  for (const NoticePlaces& places : {everywhere, NoticePlaces{}}) {
    std::set<std::string> texts;
    for (const NoticeKind kind : kKinds) {
      const std::string text = notice_text(kind, name, places);
      CAPTURE(text);
      CHECK((places.letters.empty() || texts.insert(text).second));
      CHECK(is_utf8(text));
      CHECK(text.starts_with("您好："));
      CHECK(text.ends_with("。\n"));
      CHECK((text.find(name) == std::string::npos) == names_no_institution(kind));
      CHECK(text.find_first_of("{}[]") == std::string::npos);
      CHECK(text.size() <= Notice::kTextBytesMax);
      CHECK(text.find_first_of("0123456789%$") == std::string::npos);
      for (const std::string_view word :
           {"０",   "１", "２", "３",   "４",   "５", "６",     "７",   "８",
            "９",   "诊", "病", "症",   "手术", "药", "住院",   "治疗", "检查",
            "化验", "癌", "科", "金额", "元",   "￥", "身份证", "先生", "女士"}) {
        CAPTURE(word);
        CHECK(text.find(word) == std::string::npos);
      }
    }
  }
}

TEST_CASE("notice: a person is sent to counters that are there, and told of no payment of nothing",
          "[notice]") {
  const auto text = [](NoticeKind kind, const NoticePlaces& places) {
    return notice_text(kind, "示例保险公司", places);
  };
  const auto has = [](const std::string& where, std::string_view word) {
    return where.find(word) != std::string::npos;
  };
  const NoticePlaces all{"信件窗口", "申请窗口", "材料窗口"};
  CHECK(has(text(NoticeKind::filed, all), "到申请窗口撤回授权"));
  CHECK(has(text(NoticeKind::released, all), "到申请窗口撤回授权"));
  CHECK(has(text(NoticeKind::needs_paper, all), "到信件窗口领取"));
  CHECK(has(text(NoticeKind::needs_paper, all), "材料请交到材料窗口"));
  CHECK(has(text(NoticeKind::invited, all), "到申请窗口办理授权"));
  CHECK(has(text(NoticeKind::revoked, all), "到申请窗口核实"));
  CHECK(has(text(NoticeKind::withdrawn, all), "到申请窗口核实"));
  for (const NoticeKind kind : {NoticeKind::decided, NoticeKind::decided_in_letter}) {
    CHECK(has(text(kind, all), "写在给您的信中，请携带有效证件到信件窗口领取"));
    CHECK(has(text(kind, all), "到申请窗口要求由工作人员进行人工复核"));
  }
  CHECK(has(text(NoticeKind::paid, all), "途中"));
  for (const std::string_view word : {"款", "支付", "给付"}) {
    CHECK_FALSE(has(text(NoticeKind::decided_in_letter, all), word));
  }
  // No attestor: nothing is offered that no counter does.
  const NoticePlaces letters_only{"信件窗口", "", ""};
  CHECK_FALSE(has(text(NoticeKind::filed, letters_only), "撤回"));
  CHECK_FALSE(has(text(NoticeKind::decided, letters_only), "复核"));
  CHECK(has(text(NoticeKind::decided, letters_only), "到信件窗口领取"));
}

/// What is logged while it lives.
class CapturedLog {
 public:
  CapturedLog() : before_(spdlog::default_logger()) {
    spdlog::set_default_logger(std::make_shared<spdlog::logger>(
        "captured", std::make_shared<spdlog::sinks::ostream_sink_mt>(text_)));
  }
  ~CapturedLog() { spdlog::set_default_logger(before_); }
  std::string text() const { return text_.str(); }

 private:
  std::ostringstream text_;
  std::shared_ptr<spdlog::logger> before_;
};

/// A service that calls the payee by his number when it refuses.
class Gossip final : public PaymentService {
 public:
  void instruct(const PaymentInstruction& instruction, Done done) override {
    done({PaymentOutcome::refused, "", "no account of " + instruction.payee, kStart});
    done({PaymentOutcome::paid, "", instruction.payee, kStart});
  }
};

/// Paths below `root`, and for files their bytes, in which the text stands.
std::vector<std::string> places_of(const std::string& root, std::string_view text) {
  std::vector<std::string> out;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(root)) {
    const std::string path = entry.path().string();
    const bool named = path.find(text) != std::string::npos;
    const bool held = entry.is_regular_file() &&
                      as_text(files::read_file(path).value()).find(text) != std::string_view::npos;
    if (named || held) out.push_back(path.substr(root.size() + 1));
  }
  return out;
}

TEST_CASE("privacy: a planted person stands in no error, log or file",
          "[notice][payment][privacy]") {
  TemporaryDirectory data;
  const auto store = test::open_store(data.path());
  CapturedLog log;
  std::string errors;
  PaymentOrder order;
  order.instruction = {numbered<Hash>(1), PayeeKind::person, std::string(kPerson), 1, "CNY"};
  PaymentOrder conflict = order;
  conflict.instruction.amount = 2;
  const auto clock = [] { return kStart; };
  const auto announce = [](const PaymentOrder&) {};
  {
    Gossip gossip;
    const auto outbox = PaymentOutbox::open(*store, gossip, clock, {}).value();
    REQUIRE(outbox->order(order).has_value());
    errors += outbox->order(conflict).error().context;
    outbox->work(kStart, announce);
    outbox->work(kStart, announce);
    CHECK(outbox->find(numbered<Hash>(1)).value().last_reason.find(kPerson) != std::string::npos);
  }
  const auto bank =
      std::make_unique<test::RunningBank>(*store, data.path() + "/payment-service", kStart);
  const auto outbox = PaymentOutbox::open(*store, *bank, clock, {}).value();
  TimeMs now = kStart;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  while (outbox->find(numbered<Hash>(1)).value().state != PaymentState::paid) {
    REQUIRE(std::chrono::steady_clock::now() < deadline);
    outbox->work(now = now + 2'000, announce);
    std::this_thread::yield();
  }
  Reconciler deliveries([] { return kStart; });
  ScriptedChannel down;
  down.failures = 1;
  NotificationOutbox notices(*store, &down, deliveries, test::person_key);
  deliveries.run_due();
  REQUIRE(notices.post(notice_of(1)).has_value());
  deliveries.run_due();
  CHECK(test::waiting_notices(*store) == 1);

  CHECK(log.text().find("refused at attempt 1") != std::string::npos);
  CHECK(log.text().find("connect_failed") != std::string::npos);
  CHECK(log.text().find(kPerson) == std::string::npos);
  CHECK_FALSE(errors.empty());
  CHECK(errors.find(kPerson) == std::string::npos);
  CHECK(places_of(data.path(), kPerson).empty());
}

}  // namespace
}  // namespace baolian::node
