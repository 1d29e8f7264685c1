#include "node/claims/hospital/discharges/unfiled_encounters.h"

#include <set>

#include "ledger/fixture.h"
#include "node/test_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;

constexpr std::string_view kLi = "999999198001010018";
constexpr std::string_view kWang = "999999198001010026";
const auto kInsurerA = numbered<InstitutionId>(1);
const auto kInsurerB = numbered<InstitutionId>(2);

crypto::Secret key(std::uint8_t value) { return crypto::Secret::copy_of(Bytes(32, value)); }

/// A hospital that knows its persons as both insurers do.
vault::SubjectKeys subject_keys() {
  crypto::Keystore keystore;
  ledger::Genesis genesis;
  std::uint8_t value = 1;
  for (const auto& audience : {InstitutionId{}, kInsurerA, kInsurerB}) {
    REQUIRE(keystore.add("subject/" + audience.hex(), key(value)).has_value());
    genesis.subject_key_checks.push_back({audience, vault::key_check(audience.view(), key(value))});
    ++value;
  }
  return vault::SubjectKeys::load(keystore, genesis).value();
}

struct Stays {
  ledger::test::TemporaryDirectory directory;
  vault::SubjectKeys subjects = subject_keys();
  std::unique_ptr<LocalStore> rows;
  std::optional<UnfiledEncounters> stays;

  Stays() { restart(); }
  void restart() {
    stays.reset();
    rows.reset();
    rows = test::open_store(directory.path());
    stays.emplace(*rows, key(9),
                  [this](const auto& one) { return subjects.subjects_of(one.person); });
  }
  std::vector<UnfiledEncounter> of(const InstitutionId& insurer, std::string_view person) const {
    return stays->of_subject(subjects.subject(insurer, person).value());
  }
};

UnfiledEncounter stay_of(std::uint64_t number, std::string_view person) {
  UnfiledEncounter out;
  out.encounter = numbered<EncounterId>(number);
  out.person = person;
  out.list_salt = numbered<Salt>(number);
  out.records = {{numbered<RecordId>(number), 1}};
  out.record_commitments = {numbered<Commitment>(number)};
  return out;
}

TEST_CASE("a stay is found by each insurer's pseudonym of its person, and after a restart",
          "[node][pending]") {
  Stays store;
  const UnfiledEncounter first = stay_of(1, kLi);
  const UnfiledEncounter second = stay_of(2, kLi);
  const UnfiledEncounter other = stay_of(3, kWang);
  for (const auto& stay : {first, second, other}) store.stays->keep(stay);
  for (int run = 0; run < 2; ++run) {
    CHECK(store.stays->size() == 3);
    CHECK(store.of(kInsurerA, kLi).size() == 2);
    CHECK(store.of(kInsurerB, kLi).size() == 2);
    CHECK(store.of(kInsurerB, kWang) == std::vector{other});
    store.restart();
  }
  store.stays->forget(first);
  CHECK(store.of(kInsurerA, kLi) == std::vector{second});
  CHECK(store.stays->size() == 2);
}

TEST_CASE("two reports of one stay are two stays here", "[node][pending]") {
  Stays store;
  UnfiledEncounter again = stay_of(1, kLi);
  store.stays->keep(again);
  again.list_salt = numbered<Salt>(7);
  store.stays->keep(again);
  store.stays->keep(again);
  CHECK(store.stays->size() == 2);
  store.stays->forget(stay_of(1, kLi));
  CHECK(store.of(kInsurerA, kLi) == std::vector{again});
}

TEST_CASE("a stay whose claims are filed comes back until it lapses", "[node][pending]") {
  constexpr std::uint64_t kDay = 86'400'000;
  const TimeMs lapses{20'000 * kDay};
  Stays store;
  const UnfiledEncounter filed = stay_of(1, kLi);
  store.stays->keep(filed);
  store.stays->put_aside(filed, lapses);
  CHECK(store.stays->size() == 0);
  store.restart();
  CHECK(store.stays->size() == 0);
  store.stays->forget_lapsed(lapses);
  CHECK(store.stays->find(filed.list(), filed.encounter, lapses) == filed);
  store.stays->bring_back(filed.encounter, lapses);
  CHECK(store.of(kInsurerA, kLi) == std::vector{filed});
  CHECK(store.stays->size() == 1);
  store.stays->put_aside(filed, lapses);
  store.stays->forget_lapsed(lapses + kDay);
  store.stays->bring_back(filed.encounter, lapses);
  CHECK(store.stays->size() == 0);
  CHECK(store.rows->keys(kStaysOfPersons, std::nullopt, 1)->empty());
}

TEST_CASE("turns reach every stay once", "[node][pending]") {
  Stays store;
  for (std::uint64_t i = 1; i <= 5; ++i) store.stays->keep(stay_of(i, kLi));
  std::vector<std::size_t> turns;
  std::set<Commitment> seen;
  Commitment last;
  for (auto turn = store.stays->take_turn(last, 2); !turn.empty();
       turn = store.stays->take_turn(last, 2)) {
    turns.push_back(turn.size());
    for (const auto& stay : turn) seen.insert(stay.list());
    last = turn.back().list();
  }
  CHECK(turns == std::vector<std::size_t>{2, 2, 1});
  CHECK(seen.size() == 5);
}

TEST_CASE("turns reach every filed stay once, and begin again", "[node][pending]") {
  Stays store;
  for (std::uint64_t i = 1; i <= 3; ++i) store.stays->put_aside(stay_of(i, kLi), TimeMs{1});
  std::optional<UnfiledEncounters::FiledKey> last;
  CHECK(store.stays->take_filed_turn(last, 2).size() == 2);
  CHECK(store.stays->take_filed_turn(last, 2).size() == 1);
  CHECK_FALSE(last.has_value());
}

TEST_CASE("the keys of the index do not show a pseudonym of the chain", "[node][pending]") {
  Stays store;
  store.stays->keep(stay_of(1, kLi));
  const auto keys = store.rows->keys(kStaysOfPersons, std::nullopt, 10).value();
  REQUIRE(keys.size() == 2);
  for (const auto& insurer : {kInsurerA, kInsurerB}) {
    const std::string pseudonym = to_hex(encode(store.subjects.subject(insurer, kLi).value()));
    for (const auto& one : keys) CHECK(pseudonym.find(one.first.hex()) == std::string::npos);
  }
}

}  // namespace
}  // namespace baolian::node
