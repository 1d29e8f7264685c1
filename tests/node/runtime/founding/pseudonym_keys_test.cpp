#include "node/runtime/founding/pseudonym_keys.h"

#include <algorithm>
#include <set>

#include "contracts/parameters.h"
#include "crypto/hash.h"
#include "ledger/genesis_json.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/founding/fixture.h"
#include "node/test_store.h"

namespace baolian::node {
namespace {

using namespace test;

/// The pseudonym key in this entry of a keystore.
crypto::Secret old_key(std::string_view entry) {
  return crypto::Secret::copy_of(crypto::digest(as_bytes(entry)).view());
}

/// A network of protocol version 2 has no evaluators: its pseudonym keys lie in keystores.
ledger::Genesis old_genesis() {
  ledger::Genesis genesis = build_genesis(founders().cards(), {}).value();
  genesis.epoch.protocol_version = 2;
  genesis.epoch.parameters = contracts::default_parameters(2);
  genesis.subject_id_scheme = 0;
  genesis.evaluators.clear();
  const auto add_check = [&](const InstitutionId& audience) {
    const crypto::Secret key = old_key(std::string(key_name::kSubjectPrefix) + audience.hex());
    genesis.subject_key_checks.push_back({audience, vault::key_check(audience.view(), key)});
  };
  add_check({});
  for (const ledger::Institution& one : genesis.institutions) {
    if (has_kind(one, ledger::InstitutionKind::insurer)) add_check(one.id);
  }
  std::sort(genesis.subject_key_checks.begin(), genesis.subject_key_checks.end());
  genesis.invoice_tag_check = vault::key_check(as_bytes("invoice"), old_key(key_name::kInvoiceTag));
  genesis.day_tag_check = vault::key_check(as_bytes("day"), old_key(key_name::kDayTag));
  REQUIRE(ledger::check_genesis(genesis).has_value());
  return genesis;
}

const ledger::Genesis& genesis() {
  static const ledger::Genesis made = old_genesis();
  return made;
}

const ledger::Institution& institution(std::size_t index) {
  return founders().files[index].card.institution;
}

/// Each insurer created its own key, and the first hospital the shared ones.
crypto::Keystore first_keystore(std::size_t index) {
  crypto::Keystore out = founders().keystore(index).without(key_name::kSubjectPrefix);
  for (const PseudonymKey& key : pseudonym_keys(genesis())) {
    if (key.insurer.is_zero() ? index != kHospitalA : key.insurer != institution(index).id)
      continue;
    REQUIRE(out.add(key.entry, old_key(key.entry)).has_value());
  }
  return out;
}

std::vector<std::string> missing(std::size_t index, const crypto::Keystore& keystore) {
  const auto held = vault::SubjectKeys::load(keystore, genesis());
  REQUIRE(held.has_value());
  std::vector<std::string> out;
  for (const auto& key : missing_keys(genesis(), institution(index), *held)) {
    out.push_back(key.name);
  }
  std::sort(out.begin(), out.end());
  return out;
}

Result<PassedKeys> pass(std::size_t from, std::size_t to, const std::vector<std::string>& names) {
  return pass_keys(genesis(), institution(from).id, first_keystore(from), names, institution(to));
}

Result<std::vector<std::string>> accept(const PassedKeys& passed, std::size_t from, std::size_t to,
                                        crypto::Keystore& keystore) {
  return accept_keys(passed, genesis(), institution(to), institution(from), keystore);
}

TEST_CASE("each node starts with its own keys and knows which ones it lacks", "[founding]") {
  const std::string a = institution(kInsurerA).name;
  const std::string b = institution(kInsurerB).name;
  using Names = std::vector<std::string>;
  CHECK(missing(kHospitalA, first_keystore(kHospitalA)) == Names{a, b});
  CHECK(missing(kHospitalB, first_keystore(kHospitalB)) == Names{a, b, "care", "day", "invoice"});
  CHECK(missing(kInsurerA, first_keystore(kInsurerA)).empty());
  CHECK(missing(kBureau, first_keystore(kBureau)).size() == 5);
  const auto held = vault::SubjectKeys::load(first_keystore(kHospitalA), genesis()).value();
  const auto warnings = missing_key_warnings(genesis(), institution(kHospitalA), held);
  REQUIRE(warnings.size() == 2);
  CHECK_THAT(warnings[0] + warnings[1], Catch::Contains(a) && Catch::Contains(b));
  const auto left =
      missing_key_warnings(genesis(), institution(kHospitalA), held, {institution(kInsurerB).id});
  REQUIRE(left.size() == 1);
  CHECK_THAT(left[0], Catch::Contains(a));
}

TEST_CASE("keys go from holder to holder until nobody lacks one", "[founding]") {
  crypto::Keystore hospital = first_keystore(kHospitalB);
  const auto shared = pass(kHospitalA, kHospitalB, {"all"});
  REQUIRE(shared.has_value());
  const auto read = read_passed_keys(passed_keys_to_json(*shared));
  REQUIRE(read.has_value());
  CHECK(*read == *shared);
  CHECK(accept(*read, kHospitalA, kHospitalB, hospital).value().size() == 3);
  CHECK(accept(*read, kHospitalA, kHospitalB, hospital).value().empty());
  for (const std::size_t insurer : {kInsurerA, kInsurerB}) {
    const auto own = pass(insurer, kHospitalB, {"own"});
    REQUIRE(own.has_value());
    CHECK(accept(*own, insurer, kHospitalB, hospital).value().size() == 1);
  }
  CHECK(missing(kHospitalB, hospital).empty());
  // Who received the keys can pass them on.
  const auto all =
      pass_keys(genesis(), institution(kHospitalB).id, hospital, {"all"}, institution(kBureau));
  REQUIRE(all.has_value());
  crypto::Keystore bureau = first_keystore(kBureau);
  CHECK(accept(*all, kHospitalB, kBureau, bureau).value().size() == 5);
  CHECK(missing(kBureau, bureau).empty());
}

TEST_CASE("an insurer gets no key but its own", "[founding]") {
  CHECK(pass(kHospitalA, kInsurerA, {"care"}).error().code == Errc::not_authorized);
  CHECK(pass(kInsurerB, kInsurerA, {"own"}).error().code == Errc::not_authorized);
  CHECK(pass(kHospitalA, kInsurerA, {"all"}).error().code == Errc::not_found);
  CHECK(pass(kHospitalB, kHospitalA, {"care"}).error().code == Errc::not_found);  // has none
  CHECK(pass(kHospitalA, kHospitalB, {"cash"}).error().code == Errc::not_found);
  // A sender that takes the insurer for a hospital.
  ledger::Institution disguised = institution(kInsurerA);
  disguised.kinds = {InstitutionKind::hospital};
  const PassedKeys forced = pass_keys(genesis(), institution(kHospitalA).id,
                                      first_keystore(kHospitalA), {"care"}, disguised)
                                .value();
  crypto::Keystore keystore = first_keystore(kInsurerA);
  CHECK(accept(forced, kHospitalA, kInsurerA, keystore).error().code == Errc::not_authorized);
}

TEST_CASE("an insurer that runs a pharmacy gets the shared keys, and none of another insurer",
          "[founding]") {
  ledger::Institution both = institution(kInsurerA);
  both.kinds = {InstitutionKind::insurer, InstitutionKind::pharmacy};
  for (const PseudonymKey& key : pseudonym_keys(genesis()))
    CHECK(may_hold(both, key) == (key.insurer != institution(kInsurerB).id));
}

TEST_CASE("passed keys that were changed, or are for another one, add nothing", "[founding]") {
  const PassedKeys passed = pass(kHospitalA, kHospitalB, {"care", "day"}).value();
  crypto::Keystore keystore = first_keystore(kHospitalB);
  const std::size_t before = keystore.entries().size();
  const auto refused = [&](const PassedKeys& file, std::size_t from, std::size_t to) {
    crypto::Keystore own = first_keystore(to);
    const auto accepted = accept(file, from, to, own);
    REQUIRE_FALSE(accepted.has_value());
    CHECK(own.entries().size() == first_keystore(to).entries().size());
    return accepted.error().code;
  };
  PassedKeys changed = passed;
  changed.keys.pop_back();
  CHECK(refused(changed, kHospitalA, kHospitalB) == Errc::bad_signature);
  CHECK(refused(passed, kHospitalA, kBureau) == Errc::not_authorized);
  CHECK(refused(passed, kInsurerA, kHospitalB) == Errc::not_authorized);
  changed = passed;
  changed.chain_id.bytes[0] ^= 1;
  CHECK(refused(changed, kHospitalA, kHospitalB) == Errc::wrong_chain);
  CHECK(keystore.entries().size() == before);
}

TEST_CASE("a wrong key is refused by its check value, also from a known sender", "[founding]") {
  crypto::Keystore sender;
  const crypto::Keystore own = first_keystore(kHospitalA);
  for (const auto& entry : own.entries()) {
    const bool is_day = entry.name == key_name::kDayTag;
    REQUIRE(sender.add(entry.name, is_day ? crypto::new_seed() : entry.secret.clone()).has_value());
  }
  const auto passed = pass_keys(genesis(), institution(kHospitalA).id, sender, {"care", "day"},
                                institution(kHospitalB));
  REQUIRE(passed.has_value());
  crypto::Keystore keystore = first_keystore(kHospitalB);
  const auto accepted = accept(*passed, kHospitalA, kHospitalB, keystore);
  REQUIRE_FALSE(accepted.has_value());
  CHECK(accepted.error().code == Errc::config_invalid);
  CHECK_THAT(accepted.error().context, Catch::Contains("day"));
  CHECK(keystore.find("subject/" + InstitutionId{}.hex()) == nullptr);
}

TEST_CASE("the key of an insurer that joined later is checked against its card", "[founding]") {
  const ledger::test::TemporaryDirectory directory;
  NewInstitution one = wanted(directory.path() + "/c", "insurer-c", {InstitutionKind::insurer});
  one.genesis_json = ledger::genesis_to_json(genesis());
  const InstitutionFiles joining = create_institution(one).value();
  const crypto::Keystore own = keystore_of(joining);
  const InstitutionId id = joining.card.institution.id;
  const auto at_home = vault::SubjectKeys::load(own, genesis());
  REQUIRE(at_home.has_value());

  const std::vector<InstitutionCard> cards = {joining.card};
  const auto passed = pass_keys(genesis(), id, own, {"own"}, institution(kHospitalB), cards);
  REQUIRE(passed.has_value());
  crypto::Keystore hospital = first_keystore(kHospitalB);
  const auto accept_with = [&](const std::vector<InstitutionCard>& known) {
    return accept_keys(*passed, genesis(), institution(kHospitalB), joining.card.institution,
                       hospital, known);
  };
  CHECK(accept_with({}).error().code == Errc::config_invalid);
  REQUIRE(accept_with(cards).has_value());
  const auto there = vault::SubjectKeys::load(hospital, genesis());
  REQUIRE(there.has_value());
  CHECK(there->subject(id, "1").value() == at_home->subject(id, "1").value());

  // An insurer of the genesis has its check value there, and nowhere else.
  crypto::Keystore wrong;
  const std::string entry = "joined/" + institution(kInsurerA).id.hex();
  REQUIRE(wrong.add(entry, crypto::new_seed()).has_value());
  CHECK_FALSE(vault::SubjectKeys::load(wrong, genesis()).has_value());
}

TEST_CASE("a stay that was kept without an insurer's key is found after the key arrived",
          "[founding]") {
  const ledger::test::TemporaryDirectory directory;
  const auto store = node::test::open_store(directory.path());
  const auto open = [&](const vault::SubjectKeys& subjects) {
    return UnfiledEncounters(
        *store, crypto::Secret::copy_of(Bytes(32, 9)),
        [&subjects](const auto& stay) { return subjects.subjects_of(stay.person); });
  };
  UnfiledEncounter stay;
  stay.person = "999999198001010018";
  const InstitutionId insurer = institution(kInsurerB).id;
  crypto::Keystore keystore = first_keystore(kHospitalA);
  const auto before = vault::SubjectKeys::load(keystore, genesis()).value();
  open(before).keep(stay);
  REQUIRE_FALSE(before.subject(insurer, stay.person).has_value());

  const PassedKeys passed = pass(kInsurerB, kHospitalA, {"own"}).value();
  REQUIRE(accept(passed, kInsurerB, kHospitalA, keystore).has_value());
  const auto after = vault::SubjectKeys::load(keystore, genesis()).value();
  const auto subject = after.subject(insurer, stay.person);
  REQUIRE(subject.has_value());
  CHECK(open(after).take_turn({}, 10) == std::vector{stay});
  CHECK(open(after).of_subject(*subject) == std::vector{stay});
}

}  // namespace
}  // namespace baolian::node
