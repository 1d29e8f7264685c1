/// In which order an insurer decides claims.
#include "claims/claim_rows.h"
#include "contracts/claims/state.h"
#include "contracts/policies/state.h"
#include "contracts/state_keys.h"
#include "node/claims/common/claim_queue.h"
#include "node/hospital_node.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;
using ledger::test::numbered;

const auto kHospital = numbered<InstitutionId>(1);
const auto kOther = numbered<InstitutionId>(2);

TEST_CASE("a claim does not wait for another hospital's bulk", "[node][claims]") {
  ClaimQueue queue;
  for (std::uint64_t i = 0; i < 100; ++i) {
    CHECK(queue.push(kHospital, numbered<ClaimId>(i)));
  }
  CHECK_FALSE(queue.push(kHospital, numbered<ClaimId>(5)));
  const auto any = [](const InstitutionId&) { return true; };
  CHECK(queue.take(any) == std::pair(kHospital, numbered<ClaimId>(0)));
  CHECK(queue.push(kOther, numbered<ClaimId>(1'000)));
  CHECK(queue.take(any) == std::pair(kOther, numbered<ClaimId>(1'000)));
  CHECK(queue.take(any) == std::pair(kHospital, numbered<ClaimId>(1)));
  // A hospital that has enough to sign is left out.
  CHECK_FALSE(queue.take([](const InstitutionId& one) { return one != kHospital; }));
  for (std::uint64_t i = 2; i < 100; ++i) CHECK(queue.take(any)->second == numbered<ClaimId>(i));
  CHECK(queue.empty());
}

TEST_CASE("the claims of one policy are taken one at a time", "[node][claims]") {
  ClaimQueue queue;
  const auto any = [](const InstitutionId&) { return true; };
  queue.push(kHospital, numbered<ClaimId>(1), numbered<PolicyId>(1));
  queue.push(kHospital, numbered<ClaimId>(2), numbered<PolicyId>(1));
  queue.push(kHospital, numbered<ClaimId>(3), numbered<PolicyId>(2));
  CHECK(queue.take(any) == std::pair(kHospital, numbered<ClaimId>(1)));
  CHECK(queue.take(any) == std::pair(kHospital, numbered<ClaimId>(3)));
  queue.finish(numbered<ClaimId>(3));
  CHECK(queue.policies_taken() == 1);
  CHECK_FALSE(queue.take(any));
  queue.finish(numbered<ClaimId>(1));
  CHECK(queue.take(any) == std::pair(kHospital, numbered<ClaimId>(2)));
}

/// A stay with claims under several policies, which all have a content.
struct Stay : test::HospitalNode {
  EncounterId encounter = numbered<EncounterId>(1);

  ClaimId add(std::uint64_t number, std::uint16_t rank, std::uint32_t first_day,
              contracts::ClaimPhase phase = contracts::ClaimPhase::opened,
              std::optional<InstitutionId> at = std::nullopt) {
    contracts::ProductState product;
    product.payer_rank = rank;
    product.content = numbered<Hash>(number);
    product.premium_sources = {contracts::PremiumSource::cash};
    write(keys::product(numbered<ProductId>(number), 1), product);
    contracts::PolicyState policy;
    policy.from_day = first_day;
    policy.consent.purposes = {contracts::Purpose::hpaymt};
    policy.consent.classes = {contracts::RecordClass::bill};
    write(keys::policy(numbered<PolicyId>(number)), policy);
    contracts::ClaimState claim;
    claim.policy = numbered<PolicyId>(number);
    claim.product = numbered<ProductId>(number);
    claim.product_version = 1;
    claim.subject.audience = at.value_or(insurer());
    claim.encounter = encounter;
    claim.opened_at = clock();
    claim.phase = phase;
    write(keys::claim(numbered<ClaimId>(number)), claim);
    write(keys::encounter_claim(encounter, claim.policy),
          contracts::ClaimPointer{{}, numbered<ClaimId>(number)});
    return numbered<ClaimId>(number);
  }
  bool waits(const ClaimId& id) const {
    const auto rows = claims::read_claim(services().state(), services().epoch(), id);
    return clock() < rows->earlier_payer_until;
  }
};

TEST_CASE("the claims of a stay are decided in one order, also those of one insurer",
          "[node][claims]") {
  Stay stay;
  const auto second = stay.add(2, 10, 100);
  const auto third = stay.add(3, 10, 200);
  const auto fourth = stay.add(1, 20, 0);
  CHECK_FALSE(stay.waits(second));
  CHECK(stay.waits(third));
  CHECK(stay.waits(fourth));
  const auto first = stay.add(9, 0, 300);
  CHECK(stay.waits(second));
  CHECK_FALSE(stay.waits(first));
  const auto elsewhere = stay.add(8, 0, 0, contracts::ClaimPhase::opened, kOther);
  CHECK(stay.waits(first));  // of equal ranks, the earlier cover pays first
  CHECK_FALSE(stay.waits(elsewhere));
  CHECK(stay.waits(second));
  stay.add(8, 0, 0, contracts::ClaimPhase::decided, kOther);
  stay.add(9, 0, 300, contracts::ClaimPhase::decided);
  stay.add(2, 10, 100, contracts::ClaimPhase::decided);
  CHECK_FALSE(stay.waits(third));
  CHECK(stay.waits(fourth));
  stay.move_clock(3ULL * 24 * 3600 * 1000);
  CHECK_FALSE(stay.waits(fourth));
}

}  // namespace
}  // namespace baolian::node
