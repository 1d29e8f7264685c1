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

TEST_CASE("operators do not attest in a new network", "[founding]") {
  using Kind = ledger::InstitutionKind;
  CHECK(build_genesis(founders().cards(), {}).value().attestor_kinds ==
        std::vector{Kind::hospital, Kind::medical_insurance});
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
  GenesisTerms terms;
  terms.voters = {"hospital-a", "hospital-b", "insurer-a"};
  const auto warnings = genesis_warnings(build_genesis(cards, terms).value());
  REQUIRE(warnings.size() == 3);
  CHECK_THAT(warnings[0], Catch::Contains("regulator"));
  CHECK_THAT(warnings[1], Catch::Contains("medical_insurance"));
  CHECK_THAT(warnings[2], Catch::Contains("3 validators"));
}

TEST_CASE("a card with the shared keys of an earlier release founds version 4", "[founding]") {
  std::vector<InstitutionCard> cards = founders().cards();
  cards[kHospitalA] = signed_again(cards[kHospitalA], name_shared_keys).value();
  const auto genesis = build_genesis(cards, {}).value();
  CHECK(genesis.epoch.protocol_version == 4);
  CHECK(genesis.evaluators.size() == 3);
  CHECK(genesis.subject_key_checks.empty());
  CHECK(genesis.institutions.front().id == cards[kBureau].institution.id);
}

}  // namespace
}  // namespace baolian::node
