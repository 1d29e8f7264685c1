#include "node/runtime/founding/institution_card.h"

#include <functional>
#include <set>

#include "node/runtime/founding/fixture.h"

namespace baolian::node {
namespace {

using namespace test;
using ledger::Role;

TEST_CASE("a card is read as it was written", "[founding]") {
  for (const InstitutionCard& card : founders().cards()) {
    const auto read = read_card(card_to_json(card));
    REQUIRE(read.has_value());
    CHECK(*read == card);
    CHECK(card_hash(*read) == card_hash(card));
  }
}

TEST_CASE("every change of a signed card is noticed", "[founding]") {
  const InstitutionCard card = founders().cards()[kInsurerA];
  const std::vector<std::function<void(InstitutionCard&)>> changes = {
      [](auto& c) { c.created.value += 1; },
      [](auto& c) { c.short_name = "insurer-x"; },
      [](auto& c) { c.institution.name = "Other"; },
      [](auto& c) { c.institution.nodes.front().address = "198.51.100.9:7100"; },
      [](auto& c) { c.institution.nodes.front().votes = false; },
      [](auto& c) { c.institution.members.back().encryption_key.bytes[5] ^= 1; },
      [](auto& c) { c.institution.members.front().roles = {Role::clinician}; },
      [](auto& c) { c.api_address = "198.51.100.9:7101"; },
      [](auto& c) { c.subject_key_checks.front().check.bytes[0] ^= 1; },
      [](auto& c) { c.signatures.pop_back(); },
      [](auto& c) { c.signatures.erase(c.signatures.begin()); },
      [](auto& c) { c.signatures.front().signature.bytes[3] ^= 1; },
  };
  for (std::size_t i = 0; i < changes.size(); ++i) {
    InstitutionCard changed = card;
    changes[i](changed);
    const auto read = read_card(card_to_json(changed));
    INFO("change " << i);
    REQUIRE_FALSE(read.has_value());
    CHECK(read.error().code == Errc::bad_signature);
  }
}

TEST_CASE("a card without a necessary member is refused, and the role is named", "[founding]") {
  const auto without = [](std::size_t index, ledger::MemberKind kind, Role role) {
    return signed_again(founders().cards()[index], [&](InstitutionCard& card) {
      for (ledger::Member& member : card.institution.members) {
        if (member.kind == kind) std::erase(member.roles, role);
      }
    });
  };
  const auto refused = [](const Result<InstitutionCard>& made, const std::string& word) {
    REQUIRE_FALSE(made.has_value());
    CHECK(made.error().code == Errc::bad_argument);
    CHECK_THAT(made.error().context, Catch::Contains(word));
  };
  REQUIRE(signed_again(founders().cards()[kInsurerA], [](auto&) {}).has_value());
  refused(without(kInsurerA, ledger::MemberKind::person, Role::system_admin), "system_admin");
  refused(without(kInsurerA, ledger::MemberKind::system, Role::gateway), "gateway");
  refused(without(kHospitalA, ledger::MemberKind::system, Role::vault), "vault");
  refused(without(kBureau, ledger::MemberKind::system, Role::escrow_reader), "escrow_reader");
}

TEST_CASE("a card names the check values of the keys that it may create", "[founding]") {
  const auto changed = [](std::size_t index, const std::function<void(InstitutionCard&)>& change) {
    return signed_again(founders().cards()[index], change).has_value();
  };
  const auto other = founders().cards()[kInsurerB].institution.id;
  CHECK_FALSE(changed(kInsurerA, [](auto& c) { c.subject_key_checks.clear(); }));
  CHECK_FALSE(changed(kInsurerA, [&](auto& c) { c.subject_key_checks.front().audience = other; }));
  CHECK_FALSE(changed(kInsurerA, name_shared_keys));
  CHECK_FALSE(changed(kHospitalA, [](auto& c) {
    name_shared_keys(c);
    c.day_tag_check.reset();
  }));
  CHECK_FALSE(changed(kHospitalB, [&](auto& c) { c.subject_key_checks = {{other, Hash{}}}; }));
}

TEST_CASE("a card follows the rules of a genesis", "[founding]") {
  for (const char* address : {"nowhere", "::1:7100"}) {
    const auto made = signed_again(founders().cards()[kHospitalB], [&](InstitutionCard& card) {
      card.institution.nodes.front().address = address;
    });
    REQUIRE_FALSE(made.has_value());
    CHECK_THAT(made.error().context, Catch::Contains("address"));
  }
}

TEST_CASE("a spoken fingerprint has 8 groups of 4 characters, none like another", "[founding]") {
  Hash hash;
  CHECK(spoken_fingerprint(hash) == "AAAA AAAA AAAA AAAA AAAA AAAA AAAA AAAA");
  for (std::size_t i = 0; i < 32; ++i) hash.bytes[i] = static_cast<std::uint8_t>(i * 8 + 7);
  CHECK(spoken_fingerprint(hash).size() == 39);
  CHECK(spoken_fingerprint(hash).find_first_of("01IO") == std::string::npos);
  // Each of the 160 bits counts.
  std::set<std::string> all;
  for (std::size_t bit = 0; bit < 160; ++bit) {
    Hash one;
    one.bytes[bit / 8] = static_cast<std::uint8_t>(1U << (bit % 8));
    all.insert(spoken_fingerprint(one));
  }
  CHECK(all.size() == 160);
}

}  // namespace
}  // namespace baolian::node
