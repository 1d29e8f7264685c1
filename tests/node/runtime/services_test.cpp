#include "node/runtime/base/services.h"

#include "contracts/consent/state.h"
#include "node/hospital_node.h"
#include "node/runtime/base/attested_consents.h"
#include "support/catch.h"

namespace baolian::node {

using ledger::test::numbered;
namespace keys = contracts::keys;

TEST_CASE("consents of a person: one institution's flood hides no other one", "[services]") {
  test::HospitalNode node;
  const contracts::SubjectId person{node.insurer(), numbered<Pseudonym>(1)};
  const auto write = [&](std::uint64_t number, TimeMs attested_at, std::uint64_t attestor) {
    contracts::ConsentState consent;
    consent.terms.id = numbered<ConsentId>(number);
    consent.terms.subject = person;
    consent.terms.purposes = {contracts::Purpose::hpaymt};
    consent.terms.classes = {contracts::RecordClass::bill};
    consent.given_at = std::max(TimeMs{number}, attested_at);
    consent.attested_at = attested_at;
    consent.attested_by = numbered<InstitutionId>(attestor);
    node.write(keys::consent(consent.terms.id), consent);
    node.write(keys::subject_consent(person, consent.terms.id), std::uint8_t{0});
  };
  for (std::uint64_t number = 1; number <= 1003; ++number) write(number, {}, 0);
  for (std::uint64_t number = 2001; number <= 3002; ++number) write(number, TimeMs{number}, 1);
  write(4000, TimeMs{4000}, 2);
  ConsentsLeftOut left_out;
  const auto found = consents_of(node.services().state(), person, &left_out);
  CHECK(found.size() == 2001);
  CHECK(left_out.unattested == 3);
  CHECK(left_out.attested == 2);
  CHECK(found.back().terms.id == numbered<ConsentId>(4000));
  // A low id does not displace an earlier consent, and decisions see each one.
  write(0, TimeMs{5000}, 1);
  CHECK(consents_of(node.services().state(), person) == found);
  std::size_t used = 0;
  node.services().consents.for_each(person, [&](const auto&) { ++used; });
  CHECK(used == 1004);
}

TEST_CASE("others seal to an institution's node, whatever programs it enrols", "[services]") {
  using ledger::Role;
  const ledger::Genesis& genesis = test::NetworkOfTest::current().genesis;
  const auto member_of = [](std::vector<Role> roles, const EncryptionKey& key) {
    ledger::Member out;  // with the lowest id
    out.kind = ledger::MemberKind::system;
    out.roles = std::move(roles);
    out.encryption_key = key;
    return out;
  };
  EncryptionKey unusable = genesis.institutions[0].members.front().encryption_key;
  std::fill(unusable.bytes.begin() + 1, unusable.bytes.end(), std::uint8_t{0});
  const EncryptionKey own = genesis.institutions[0].members.front().encryption_key;
  for (const ledger::Institution& before : genesis.institutions) {
    for (const std::vector<Role>& roles :
         {std::vector{Role::vault}, {Role::attestor}, {Role::agent, Role::escrow_reader}}) {
      const ledger::Member* const node = program_of_node(before, roles);
      if (node == nullptr) continue;
      for (const EncryptionKey& key : {own, unusable}) {
        ledger::Institution more = before;
        more.members.insert(more.members.begin(), member_of(roles, key));
        CHECK(program_of_node(more, roles)->encryption_key == node->encryption_key);
      }
      ledger::Institution broken = before;
      for (ledger::Member& member : broken.members) member.encryption_key = unusable;
      CHECK(program_of_node(broken, roles) == nullptr);
    }
  }
}

}  // namespace baolian::node
