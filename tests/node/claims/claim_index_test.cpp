#include "node/claims/common/claim_index.h"

#include "node/audit/person_accesses.h"
#include "node/hospital_node.h"
#include "node/insurance/policies/policy_index.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_index.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using ledger::test::numbered;

struct Indexed : test::HospitalNode {
  claims::ClaimRows rows;
  ClaimIndex index{services()};

  Indexed() {
    rows.id = numbered<ClaimId>(1);
    rows.claim.reporter = numbered<InstitutionId>(1);
    rows.claim.subject.audience = self();
  }
  template <typename Table>
  auto keys(const Table& table) const {
    return services().store.keys(table, std::nullopt, 100).value();
  }
  bool is_complete_from(std::uint64_t cursor) const {
    ClaimIndex next(services());
    next.open(Height{cursor});
    return next.is_complete();
  }
};

TEST_CASE("a claim has the keys of its present state and steps, and no others", "[node][index]") {
  Indexed node;
  const ClaimId id = node.rows.id;
  node.index.update(node.rows, {{.kind = claims::StepKind::request_record}});
  CHECK(node.keys(kOpenWork) == std::vector{std::pair(node.rows.claim.reporter, id)});
  CHECK(node.keys(kCases).empty());
  node.rows.claim.phase = ClaimPhase::in_review;
  node.index.update(node.rows, {{.kind = claims::StepKind::review, .due = TimeMs{5}}});
  CHECK(node.keys(kOpenWork).empty());
  CHECK(node.keys(kCases) == std::vector{std::pair(TimeMs{5}, id)});
  CHECK(node.keys(kClaimsByPhase) == std::vector{std::pair(ClaimPhase::in_review, id)});
  CHECK(node.keys(kClaimsByTime).size() == 2);
}

TEST_CASE("a claim of others has rows only while there is work for it", "[node][index]") {
  Indexed node;
  node.rows.claim.subject.audience = node.insurer();
  node.index.update(node.rows, {{.kind = claims::StepKind::challenge}});
  CHECK(node.keys(kOpenWork).size() == 1);
  CHECK(node.keys(kClaimsByTime).empty());
  node.index.update(node.rows, {});
  CHECK(node.keys(kOpenWork).empty());
  CHECK(node.keys(kIndexedClaims).empty());
}

TEST_CASE("the index is built again unless its rows reach the cursor", "[node][index]") {
  Indexed node;
  node.index.open(Height{0});
  CHECK_FALSE(node.index.is_complete());
  node.index.reach(Height{100});
  node.index.save();
  CHECK_FALSE(node.is_complete_from(0));  // stopped while it was built
  node.index.complete();
  node.index.save();
  CHECK(node.index.wait().has_value());
  CHECK(node.is_complete_from(100));
  CHECK_FALSE(node.is_complete_from(101));  // local/ is from an older backup
  CHECK_FALSE(node.is_complete_from(0));    // stopped while it was built again
}

TEST_CASE("an index of records that lacks a certified block is busy", "[node][index]") {
  Indexed node;
  node.index.open(Height{0});
  node.index.reach_records(node.chain().height());
  node.write(contracts::keys::claim(node.rows.id), node.rows.claim);
  const auto behind = node.index.wait_for_records(std::chrono::milliseconds(10));
  REQUIRE_FALSE(behind.has_value());
  CHECK(behind.error().code == Errc::busy);
  node.index.reach_records(node.chain().height());
  CHECK(node.index.wait_for_records().has_value());
}

TEST_CASE("the claims of a record are found before, by and after building the index",
          "[node][index]") {
  Indexed node;
  const RecordId paper = numbered<RecordId>(7);
  const auto file = [&](std::uint64_t number) {
    node.rows.claim.supplements = {{paper, 1}};
    node.write(contracts::keys::claim(numbered<ClaimId>(number)), node.rows.claim);
  };
  const auto found = [&] { return claims_of_record(node.services(), paper); };
  file(1);
  CHECK(found() == std::vector{numbered<ClaimId>(1)});
  node.index.open(Height{0});
  CHECK(found() == std::vector{numbered<ClaimId>(1)});
  file(2);
  CHECK(found().size() == 1);  // it does not read all claims any more
  contracts::Filed filed;
  filed.claims.emplace_back().claim = numbered<ClaimId>(2);
  index_records(node.services(), {static_cast<std::uint16_t>(filed.kKind), encode(filed)});
  CHECK(found().size() == 2);
  CHECK(claims_of_record(node.services(), numbered<RecordId>(8)).empty());
}

TEST_CASE("the index finds a person's records, and an own bill without a claim", "[node][index]") {
  const bool is_by_events = GENERATE(false, true);
  Indexed node;
  const Services& services = node.services();
  const auto care = [&](const char* number) {
    return node.patient(number).visit(services.pseudonyms.today()).value();
  };
  const auto visits = [&](const std::string& number) {
    return records_of_visits(services, node.patient(number)).value();
  };
  const RecordId letter = numbered<RecordId>(1);
  const RecordId bill = numbered<RecordId>(2);
  const EncounterId stay = numbered<EncounterId>(3);
  if (is_by_events) node.index.open(Height{0});
  node.write(contracts::keys::record(letter),
             contracts::RecordState{{}, node.insurer(), care("999999198504040046")});
  node.write(contracts::keys::record(bill),
             contracts::RecordState{{}, node.self(), std::nullopt, contracts::RecordClass::bill});
  contracts::EncounterState report;
  report.reporter = node.self();
  report.payload.record = bill;
  node.write(contracts::keys::encounter(stay), report);
  ClaimantIndex(services.store).keep(stay, "999999197003030038");
  if (is_by_events) {
    CHECK_FALSE(has_record(services, visits("999999198504040046")).value());  // reads no other rows
    contracts::RecordRegistered registered;
    registered.record = {letter, 1};
    index_records(services, {static_cast<std::uint16_t>(registered.kKind), encode(registered)});
    const contracts::Reported reported{{}, stay, node.self(), 0, {}};
    index_records(services, {static_cast<std::uint16_t>(reported.kKind), encode(reported)});
  } else {
    node.index.open(Height{0});
  }
  CHECK(visits("999999198504040046").records == std::vector{letter});
  CHECK(visits("999999197003030038").records == std::vector{bill});
  CHECK(has_record(services, visits("999999197003030038")).value());
  CHECK_FALSE(has_record(services, visits("999999198806150011")).value());
}

TEST_CASE("the index has the claims whose report may have been corrected", "[node][index]") {
  Indexed node;
  const auto file = [&](std::uint64_t number, ClaimPhase phase) {
    node.rows.claim.phase = phase;
    node.rows.claim.payload = {numbered<RecordId>(number), 1};
    node.write(contracts::keys::claim(numbered<ClaimId>(number)), node.rows.claim);
  };
  file(1, ClaimPhase::void_);
  file(2, ClaimPhase::filed);
  node.index.open(Height{0});
  const auto corrected = [&] {
    std::size_t count = 0;
    REQUIRE(find_unexplained_corrections(node.services(), node.rows.claim.reporter,
                                         [&](const auto&) { return ++count == 0; }));
    return count;
  };
  CHECK(corrected() == 1);
  file(2, ClaimPhase::withdrawn);
  contracts::ClaimWithdrawn event;
  event.claim = numbered<ClaimId>(2);
  index_records(node.services(), {static_cast<std::uint16_t>(event.kKind), encode(event)});
  CHECK(corrected() == 2);

  // A later report of the stay names the person.
  contracts::EncounterState stay;
  stay.care_subject = contracts::SubjectId{{}, numbered<Pseudonym>(5)};
  node.write(contracts::keys::encounter(node.rows.claim.encounter), stay);
  const contracts::Reported reported{
      {}, node.rows.claim.encounter, node.rows.claim.reporter, 0, {}};
  index_records(node.services(), {static_cast<std::uint16_t>(reported.kKind), encode(reported)});
  CHECK(corrected() == 0);
  std::set<RecordId> of_person;
  REQUIRE(find_corrected_to(node.services(), *stay.care_subject, [&](const CorrectedRecord& one) {
    of_person.insert(one.record);
    return false;
  }));
  CHECK(of_person == std::set{numbered<RecordId>(1), numbered<RecordId>(2)});
  CHECK(later_person_of(node.services(), numbered<RecordId>(1)) == stay.care_subject);
}

TEST_CASE("the index of policies agrees with reading all of them", "[node][index]") {
  using contracts::PolicyPhase;
  constexpr std::uint64_t kPolicies = 90;
  Indexed node;
  PolicyIndex index(node.services());
  std::map<PolicyId, contracts::PolicyState> all;
  const auto write = [&](std::uint64_t number, std::uint64_t kind) {
    const auto id = contracts::id_cast<PolicyId>(crypto::digest(encode(number)));
    contracts::PolicyState& policy = all[id] = {};
    policy.subject.audience = node.self();
    policy.consent.purposes = {contracts::Purpose::hpaymt};
    policy.consent.classes = {contracts::RecordClass::bill};
    policy.product = numbered<ProductId>(1 + number % 3);
    policy.enrolled_at = TimeMs{1'000 + number / 10};
    policy.phase = kind % 4 == 0 ? PolicyPhase::pending : PolicyPhase::active;
    policy.life.ended_at = TimeMs{kind % 4 == 1 ? 5U : 0U};
    policy.consent.to = node.clock() + (kind % 5 == 0 ? 0 : 86'400'000);
    if (kind % 7 > 2) {
      policy.consent.attestation = contracts::Attestation::attestor;
      policy.consent.attested_at = TimeMs{2'000};
    }
    node.write(contracts::keys::policy(id), policy);
    index.update(std::array{id, id});
  };
  for (std::uint64_t i = 0; i < kPolicies; ++i) write(i, i);
  for (std::uint64_t i = 0; i < kPolicies; i += 2) write(i, 3 * i + 1);

  const ProductId product = GENERATE(ProductId{}, numbered<ProductId>(2));
  const auto phase = GENERATE(values<std::optional<PolicyPhase>>(
      {std::nullopt, kEndedEarly, PolicyPhase::pending, PolicyPhase::lapsed}));
  std::vector<PolicyId> wanted;
  std::set<PolicyId> open;
  std::map<std::string, std::uint64_t> states;
  for (const auto& [id, policy] : all) {
    if ((product.is_zero() || policy.product == product) &&
        (!phase || listed_phase(policy) == phase))
      wanted.push_back(id);
    const bool is_over = policy.consent.to <= node.clock();
    const bool is_attested = policy.consent.attested_at != TimeMs{};
    if (!is_over && !is_attested) open.insert(id);
    if (policy.product == numbered<ProductId>(2))
      ++states[is_over ? "consent_over" : is_attested ? "confirmed" : "not_asked"];
  }
  std::vector<PolicyId> listed;
  for (auto page = index.list(product, phase, {}, 7).value(); !page.empty();
       page = index.list(product, phase, page.back(), 7).value())
    listed.append_range(page);
  CHECK(listed == wanted);
  node.move_clock(1);
  std::set<PolicyId> unconfirmed;
  for (auto page = index.unconfirmed({}, 7).value(); !page.empty();
       page = index.unconfirmed(page.back(), 7).value())
    unconfirmed.insert_range(page);
  CHECK(unconfirmed == open);
  std::map<std::string, std::uint64_t> counted;
  for (const auto& [id, count] : index.counts(numbered<ProductId>(2), {}, SIZE_MAX).value())
    counted[count.facts.consent_state(node.clock())] += count.policies;
  CHECK(counted == states);
}

}  // namespace
}  // namespace baolian::node
