#include "node/persons/attestation/enrolled_persons.h"

#include <filesystem>
#include <fstream>

#include "ledger/fixture.h"
#include "node/test_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::TemporaryDirectory;

constexpr TimeMs kStart{1'700'000'000'000};
constexpr std::uint64_t kMinuteMs = 60'000;

/// Files as the node writes them, unless it is told to fail.
class Channel final : public NoticeChannel {
 public:
  explicit Channel(const std::string& directory) : files_(FileChannel::open(directory).value()) {}
  Result<std::string> deliver(const Notice& notice) override { return files_.deliver(notice); }
  Result<std::string> deliver_to_group(const GroupNotice& notice) override {
    ++calls;
    if (fails) return fail(Errc::connect_failed, "nobody answers");
    return files_.deliver_to_group(notice);
  }
  bool fails = false;
  int calls = 0;

 private:
  FileChannel files_;
};

struct Persons {
  Persons() : channel(data.path() + "/notices") { restart(); }
  void restart() {
    persons.reset();
    outbox = std::make_unique<NotificationOutbox>(*store, channel, reconciler);
    const auto text = [] { return std::string("您好\n"); };
    persons = EnrolledPersons::open(data.path(), key, *outbox, reconciler, text).value();
  }
  void keep(int count) {
    ShownForms forms;
    for (int i = 0; i < count; ++i) {
      const std::string number = "99999919800101" + std::to_string(1000 + i);
      forms.forms.push_back({{}, new_form({}, number, ""), "a code"});
    }
    REQUIRE(persons->keep(forms));
  }
  void tell_at(std::uint64_t ms) {
    now = kStart + ms;
    reconciler.run_due();
  }
  std::vector<std::string> notices() const {
    std::vector<std::string> out;
    for (const auto& entry : std::filesystem::directory_iterator(data.path() + "/notices")) {
      std::ifstream file(entry.path());
      out.emplace_back(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
    }
    return out;
  }

  TemporaryDirectory data;
  std::unique_ptr<LocalStore> store = test::open_store(data.path());
  crypto::Secret key = crypto::Secret::copy_of(Bytes(32, 9));
  Channel channel;
  TimeMs now = kStart;
  Reconciler reconciler{[this] { return now; }};
  std::unique_ptr<NotificationOutbox> outbox;
  std::unique_ptr<EnrolledPersons> persons;
};

TEST_CASE("enrolled persons: one notice names all of an enrolment, masked", "[notice]") {
  Persons all;
  all.keep(3);
  all.tell_at(0);
  CHECK(all.notices() ==
        std::vector<std::string>{"致：********1000\n致：********1001\n致：********1002\n\n您好\n"});
  all.tell_at(1);
  CHECK(all.channel.calls == 1);
}

TEST_CASE("enrolled persons: who waits is told after a restart and a failed delivery", "[notice]") {
  Persons all;
  all.keep(2);
  all.channel.fails = true;
  all.tell_at(0);
  all.channel.fails = false;
  all.tell_at(kMinuteMs - 1);
  CHECK(all.notices().empty());
  all.tell_at(kMinuteMs);
  CHECK(all.notices().size() == 1);

  all.keep(2);
  all.restart();
  all.tell_at(0);
  CHECK(all.notices().size() == 2);
}

TEST_CASE("enrolled persons: who is confirmed beside a person already told is told", "[notice]") {
  Persons all;
  ShownForms forms;
  for (int told = 1; told <= 2; ++told) {
    forms.forms.push_back({{}, new_form({}, "99999919800101100" + std::to_string(told), ""), ""});
    for (int again = 0; again < 2; ++again) {
      REQUIRE(all.persons->keep(forms));
      all.tell_at(0);
      CHECK(all.notices().size() == static_cast<std::size_t>(told));
    }
  }
}

TEST_CASE("enrolled persons: a damaged file does not keep the others from being told", "[notice]") {
  Persons all;
  std::ofstream(all.data.path() + "/enrolled/" + Hash{}.hex() + ".sealed") << "damaged";
  all.keep(1);
  all.tell_at(0);
  CHECK(all.notices().size() == 1);
  CHECK(std::filesystem::exists(all.data.path() + "/enrolled/" + Hash{}.hex() + ".sealed"));
}

}  // namespace
}  // namespace baolian::node
