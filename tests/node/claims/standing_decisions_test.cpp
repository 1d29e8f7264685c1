#include "node/claims/common/standing_decisions.h"

#include "contracts/adjudication/decision.h"
#include "contracts/operations.h"
#include "crypto/commitment.h"
#include "crypto/pedersen.h"
#include "node/hospital_node.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;
namespace keys = contracts::keys;

GroupElement commitment_of(const BalanceOpening& opening) {
  return crypto::pedersen_commit(opening.amount, opening.blinding).value();
}

/// A stay with one invoice of 1,000.00, and claims of this institution for it, under one policy.
struct DecidedStay {
  test::HospitalNode node;
  InvoiceTag invoice = numbered<InvoiceTag>(1);
  EncounterId encounter = numbered<EncounterId>(1);
  PolicyId policy = numbered<PolicyId>(1);
  BalanceOpening reported{100'000, crypto::new_blinding()};

  /// Writes the claim's decision with this payout, and keeps its openings.
  BalanceOpening decide(std::uint64_t claim_number, std::uint64_t amount) {
    const auto claim = numbered<ClaimId>(claim_number);
    const BalanceOpening payout{amount, crypto::new_blinding()};
    contracts::ClaimsDecide content;
    content.claim = claim;
    content.number = 1;
    content.decision = numbered<Commitment>(claim_number);
    content.lines = {{invoice, commitment_of(payout), commitment_of(reported)}};
    KeptDecision kept;
    kept.file.content = encode(content);
    kept.file.payouts = {payout};
    node.services().openings.keep(kept);

    contracts::ClaimState state;
    state.policy = policy;
    state.subject.audience = node.self();
    state.encounter = encounter;
    state.next_decision = 2;
    node.write(keys::claim(claim), state);
    node.write(keys::insurer_claim(node.self(), claim), contracts::Marker{});
    node.write(keys::encounter_claim(encounter, numbered<PolicyId>(claim_number)),
               contracts::ClaimPointer{{}, claim});
    contracts::DecisionState decision;
    decision.invoices = {invoice};
    decision.decision = content.decision;
    node.write(keys::decision(claim, 1), decision);
    return payout;
  }
};

}  // namespace

TEST_CASE("sums are opened after a decision was voided that was not the newest", "[openings]") {
  DecidedStay stay;
  const Services& services = stay.node.services();
  // 500.00 of another claim were voided, after the payouts of these two.
  const BalanceOpening first = stay.decide(1, 20'000);
  const BalanceOpening second = stay.decide(2, 5'000);
  const auto total = *crypto::add(commitment_of(first), commitment_of(second));
  CHECK_FALSE(services.openings.sum(total).has_value());
  const auto paid = open_policy_total(services, stay.policy, total);
  REQUIRE(paid.has_value());
  CHECK(paid->amount == 25'000);
  CHECK(services.openings.sum(total) == paid);
  CHECK_FALSE(open_policy_total(services, stay.policy, commitment_of(first)).has_value());

  const auto balance = *crypto::subtract(commitment_of(stay.reported), total);
  stay.node.write(keys::invoice(stay.invoice, services.self),
                  contracts::InvoiceState{
                      {}, stay.encounter, commitment_of(stay.reported), balance, std::nullopt});
  CHECK_FALSE(open_balance(services, stay.invoice, services.self, balance)
                  .has_value());  // its amount is unknown
  const SumOpenings reported{{}, {{commitment_of(stay.reported), stay.reported}}};
  services.openings.keep(reported);
  const auto remains = open_balance(services, stay.invoice, services.self, balance);
  REQUIRE(remains.has_value());
  CHECK(remains->amount == 75'000);
  CHECK(services.openings.sum(balance) == remains);
}

}  // namespace baolian::node
