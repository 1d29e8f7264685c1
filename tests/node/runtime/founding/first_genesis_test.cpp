#include "node/runtime/founding/first_genesis.h"

#include <algorithm>

#include "contracts/parameters.h"
#include "ledger/genesis_json.h"
#include "ledger/members.h"
#include "node/runtime/founding/fixture.h"

namespace baolian::node {
namespace {

using namespace test;

void check_refused(std::vector<InstitutionCard> cards, const GenesisTerms& terms,
                   const std::string& word) {
  const auto built = build_genesis(std::move(cards), terms);
  REQUIRE_FALSE(built.has_value());
  CHECK(built.error().code == Errc::bad_argument);
  CHECK_THAT(built.error().context, Catch::Contains(word));
}

TEST_CASE("the same cards give the same genesis in any order", "[founding]") {
  std::vector<InstitutionCard> cards = founders().cards();
  const std::string first = ledger::genesis_to_json(build_genesis(cards, {}).value());
  const auto before = [](const auto& a, const auto& b) {
    return a.institution.name < b.institution.name;
  };
  std::sort(cards.begin(), cards.end(), before);
  int orders = 0;
  do {
    REQUIRE(ledger::genesis_to_json(build_genesis(cards, {}).value()) == first);
    ++orders;
  } while (std::next_permutation(cards.begin(), cards.end(), before));
  CHECK(orders == 120);
}

TEST_CASE("a genesis has the validators that the cards or the terms name", "[founding]") {
  const auto voting = [](const GenesisTerms& terms) {
    const auto genesis = build_genesis(founders().cards(), terms).value();
    return ledger::first_members(genesis).epoch().validators.size();
  };
  CHECK(voting({}) == 4);
  GenesisTerms terms;
  terms.voters = {"hospital-a", "bureau"};
  CHECK(voting(terms) == 2);
  terms.voters = {"hospital-c"};
  check_refused(founders().cards(), terms, "hospital-c");
}

TEST_CASE("operators attest only in a genesis of version 1 or 2", "[founding]") {
  using Kind = ledger::InstitutionKind;
  CHECK(build_genesis(founders().cards(), {}).value().attestor_kinds ==
        std::vector{Kind::hospital, Kind::medical_insurance});
  CHECK(build_genesis(founders().cards(), with_shared_keys()).value().attestor_kinds ==
        std::vector{Kind::hospital, Kind::medical_insurance, Kind::operator_});
}

TEST_CASE("cards that do not fit together are refused", "[founding]") {
  const std::vector<InstitutionCard> all = founders().cards();
  check_refused({}, {}, "name the cards");
  auto twice = all;
  twice.push_back(all[kInsurerA]);
  check_refused(twice, {}, all[kInsurerA].institution.name);

  auto same_name = all;
  same_name[kHospitalB] = signed_again(all[kHospitalB], [&](InstitutionCard& card) {
                            card.institution.name = all[kHospitalA].institution.name;
                          }).value();
  check_refused(same_name, {}, "two institutions are called");

  auto same_address = all;
  same_address[kHospitalB] = signed_again(all[kHospitalB], [&](InstitutionCard& card) {
                               card.institution.nodes[0].address =
                                   all[kHospitalA].institution.nodes[0].address;
                             }).value();
  check_refused(same_address, {}, "both have the address");

  auto without_creator = all;
  without_creator.erase(without_creator.begin() + kHospitalA);
  CHECK(build_genesis(without_creator, {}).value().evaluators.size() == 3);
  check_refused(without_creator, with_shared_keys(), "--creates-shared-keys");

  const ledger::test::TemporaryDirectory directory;
  NewInstitution creator =
      wanted(directory.path() + "/other", "other", {InstitutionKind::medical_insurance});
  creator.creates_shared_keys = true;
  auto two_creators = all;
  two_creators.push_back(create_institution(creator).value().card);
  check_refused(two_creators, with_shared_keys(), "both created the shared keys");

  auto changed = all;
  changed[kBureau].institution.name = "Other";
  CHECK(build_genesis(changed, {}).error().code == Errc::bad_signature);
  GenesisTerms terms;
  terms.parameters = {{9999, 1}};
  check_refused(all, terms, "9999");
  terms.parameters = {
      {static_cast<std::uint16_t>(contracts::ParameterId::transaction_weight_max), 1}};
  check_refused(all, terms, "transaction_weight_max");
  terms.parameters = {
      {static_cast<std::uint16_t>(contracts::ParameterId::insurer_pay_ms), UINT64_MAX}};
  check_refused(all, terms, "100 years");
}

TEST_CASE("what a network lacks is said", "[founding]") {
  std::vector<InstitutionCard> cards = founders().cards();
  CHECK(genesis_warnings(build_genesis(cards, {}).value()).empty());
  cards.pop_back();  // the bureau
  GenesisTerms terms = with_shared_keys();
  terms.voters = {"hospital-a", "hospital-b", "insurer-a"};
  const auto warnings = genesis_warnings(build_genesis(cards, terms).value());
  REQUIRE(warnings.size() == 3);
  CHECK_THAT(warnings[0], Catch::Contains("regulator"));
  CHECK_THAT(warnings[1], Catch::Contains("medical_insurance"));
  CHECK_THAT(warnings[2], Catch::Contains("3 validators"));
}

TEST_CASE("under protocol version 1 the first attestor is the bureau's", "[founding]") {
  GenesisTerms terms;
  terms.protocol_version = 1;
  const auto genesis = build_genesis(founders().cards(), terms).value();
  CHECK(ledger::first_members(genesis).institutions().begin()->id ==
        founders().cards()[kBureau].institution.id);
  CHECK(ledger::first_members(genesis).epoch().protocol_version == 1);
}

}  // namespace
}  // namespace baolian::node
