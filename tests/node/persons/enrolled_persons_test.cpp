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

struct Persons {
  Persons() { restart(); }
  void restart() {
    persons.reset();
    outbox = std::make_unique<NotificationOutbox>(*store, nullptr, reconciler, test::person_key);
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
  std::uint64_t notices() const { return outbox->waiting(); }

  TemporaryDirectory data;
  std::unique_ptr<LocalStore> store = test::open_store(data.path());
  crypto::Secret key = crypto::Secret::copy_of(Bytes(32, 9));
  TimeMs now = kStart;
  Reconciler reconciler{[this] { return now; }};
  std::unique_ptr<NotificationOutbox> outbox;
  std::unique_ptr<EnrolledPersons> persons;
};

TEST_CASE("enrolled persons: each gets a notice of their own, also after a restart", "[notice]") {
  Persons all;
  all.keep(3);
  all.restart();
  all.tell_at(0);
  CHECK(all.notices() == 3);
  CHECK(all.outbox->waiting_for("999999198001011002").value().at(0).text == "您好\n");
  CHECK(std::filesystem::is_empty(all.data.path() + "/enrolled"));
}

TEST_CASE("enrolled persons: who is confirmed beside a person already told is told", "[notice]") {
  Persons all;
  ShownForms forms;
  for (int told = 1; told <= 2; ++told) {
    forms.forms.push_back({{}, new_form({}, "99999919800101100" + std::to_string(told), ""), ""});
    for (int again = 0; again < 2; ++again) {
      REQUIRE(all.persons->keep(forms));
      all.tell_at(0);
      CHECK(all.outbox->waiting_for(forms.forms.back().kept.form.person).value().size() == 1);
    }
  }
}

TEST_CASE("enrolled persons: a damaged file does not keep the others from being told", "[notice]") {
  Persons all;
  std::ofstream(all.data.path() + "/enrolled/" + Hash{}.hex() + ".sealed") << "damaged";
  all.keep(1);
  all.tell_at(0);
  CHECK(all.notices() == 1);
  CHECK(std::filesystem::exists(all.data.path() + "/enrolled/" + Hash{}.hex() + ".sealed"));
}

}  // namespace
}  // namespace baolian::node
