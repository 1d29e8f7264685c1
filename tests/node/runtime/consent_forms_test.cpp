#include "node/runtime/store/consent_forms.h"

#include "contracts/types.h"
#include "crypto/hash.h"
#include "ledger/fixture.h"
#include "node/runtime/base/logging.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

struct Desk {
  ledger::test::TemporaryDirectory directory;
  std::unique_ptr<LocalStore> store =
      LocalStore::open(directory.path() + "/local", crypto::Secret::copy_of(Bytes(32, 9))).value();
  ConsentForms forms{*store};
};

KeptForm form_of(std::uint8_t consent, const std::string& person) {
  ConsentId id;
  id.bytes.fill(consent);
  return new_form(id, person, "纸质-2026-001");
}

TEST_CASE("forms: every line of an operation is found by its commitment", "[forms]") {
  const Desk desk;
  KeptForms enrolment;
  enrolment.forms = {form_of(1, "999999198001010018"), form_of(2, "999999198001010026")};
  KeptForms single;
  single.forms = {form_of(3, "999999198001010034")};
  desk.forms.keep(enrolment);
  desk.forms.keep(single);
  for (const auto& kept : {enrolment.forms[0], enrolment.forms[1], single.forms[0]}) {
    const auto found = desk.forms.find(commitment_of(kept));
    REQUIRE(found.has_value());
    CHECK(found->form.person == kept.form.person);
    CHECK(found->form.reference == "纸质-2026-001");
    CHECK(found->salt == kept.salt);
  }
  CHECK(desk.forms.find(Commitment{}).error().code == Errc::not_found);
}

TEST_CASE("forms: the commitment covers person, paper and consent, under a salt of its own",
          "[forms]") {
  const KeptForm kept = form_of(1, "999999198001010018");
  CHECK(commitment_of(kept) == contracts::id_cast<Commitment>(crypto::hash_in_domain(
                                   "salted", {kept.salt.view(), encode(kept.form)})));
  KeptForm other = kept;
  other.form.person = "999999198001010026";
  CHECK(commitment_of(other) != commitment_of(kept));
  other = kept;
  other.form.reference = "";
  CHECK(commitment_of(other) != commitment_of(kept));
  CHECK(form_of(1, "999999198001010018").salt != kept.salt);
}

TEST_CASE("forms: the commitment proves who took a form down", "[forms]") {
  const Desk desk;
  PublicKey member;
  member.bytes.fill(7);
  const KeptForms taken = taken_form(ConsentId{}, "", "2026-0119", member);
  desk.forms.keep(taken);
  const Commitment on_chain = commitment_of(taken.forms.front());
  const KeptForms kept = desk.forms.find_operation(on_chain).value();
  CHECK(kept.taken_by == member);
  const auto salt = [&](const PublicKey& key) {
    return contracts::id_cast<Salt>(
        crypto::hash_in_domain("salted", {kept.taker_salt.view(), key.view()}));
  };
  CHECK(kept.forms.front().salt == salt(member));
  KeptForm by_another = kept.forms.front();
  PublicKey other;
  by_another.salt = salt(other);
  CHECK(commitment_of(by_another) != on_chain);
}

TEST_CASE("log: a message cannot end its JSON line", "[forms]") {
  CHECK(json_escaped("a \"quote\"\nand \\") == R"(a \"quote\"\nand \\)");
  CHECK(json_escaped("保链") == "保链");
  CHECK(json_escaped("\xff").find('\xff') == std::string::npos);
}

}  // namespace
}  // namespace baolian::node
