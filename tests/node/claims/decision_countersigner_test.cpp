#include "node/claims/hospital/countersigning/decision_countersigner.h"

#include "crypto/pedersen.h"
#include "crypto/sealed_box.h"
#include "node/claims/insurer/decisions/countersignatures.h"
#include "node/hospital_node.h"
#include "node/runtime/store/tables.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using ledger::test::numbered;
namespace keys = contracts::keys;

constexpr std::size_t kEscrowBytes = 4'000'000;

/// A hospital with a claim whose one invoice has 1,000.00, and an insurer that asks for signatures.
struct Countersigning {
  test::HospitalNode node;
  std::unique_ptr<DecisionCountersigner> countersigner =
      std::make_unique<DecisionCountersigner>(node.services());
  contracts::ClaimState claim;
  const ClaimId id = numbered<ClaimId>(4);
  const InvoiceTag invoice = numbered<InvoiceTag>(5);
  GroupElement balance;
  std::uint64_t amount = 1;                ///< of the next payout
  std::optional<crypto::Scalar> blinding;  ///< of the same; none: a new one
  std::uint8_t asked = 0;
  std::optional<CountersignReply> reply;

  Countersigning() {
    claim.subject = {node.insurer(), numbered<Pseudonym>(1)};
    claim.reporter = node.self();
    claim.encounter = numbered<EncounterId>(2);
    claim.payload = {numbered<RecordId>(3), 1};
    claim.phase = ClaimPhase::opened;
    claim.next_decision = 2;
    BalanceOpening opening;
    opening.amount = 100'000;
    opening.blinding.bytes[3] = 7;
    balance = crypto::pedersen_commit(opening.amount, opening.blinding).value();
    contracts::InvoiceState state;
    state.encounter = claim.encounter;
    state.reported = state.balance = balance;
    node.write(keys::invoice(invoice, node.self()), state);
    node.write(keys::claim(id), claim);
    node.services().openings.keep(SumOpenings{{}, {{balance, opening}}});
  }

  /// Asks for a decision that differs from the earlier ones. Whether it was countersigned.
  bool ask(std::uint16_t number, std::optional<std::uint8_t> commitment = std::nullopt) {
    ++asked;
    CountersignBody body;
    body.escrow = Bytes(kEscrowBytes, asked);
    BalanceOpening payout;
    payout.amount = amount;
    payout.blinding.bytes[0] = asked;
    if (blinding) payout.blinding = *blinding;
    body.payouts = {payout};
    contracts::ClaimsDecide decision;
    decision.claim = id;
    decision.number = number;
    decision.outcome = contracts::Outcome::payable;
    decision.payload_version = 1;
    decision.decision = numbered<Commitment>(commitment.value_or(asked));
    decision.escrow = escrow_hash(body.escrow);
    decision.lines.resize(1);
    decision.lines[0].invoice = invoice;
    decision.lines[0].payout = crypto::pedersen_commit(payout.amount, payout.blinding).value();
    decision.lines[0].balance_before = balance;
    body.content = encode(decision);
    const auto vault = vault_key_of(node.services().members(), node.self()).value();
    const CountersignRequest request{
        {}, numbered<RequestId>(asked), {}, crypto::seal(vault, encode(body)).value()};
    reply = countersigner->countersign(node.insurer(), request).reply;
    return reply.value().cosignature.has_value();
  }

  std::size_t decisions() const {
    const std::size_t out =
        node.services().store.scan(kDecisions, std::nullopt, SIZE_MAX).value().size();
    // A balance that a forgotten decision led to must go with it.
    const auto sums = node.services().store.scan(kSums, std::nullopt, SIZE_MAX).value();
    CHECK(sums.size() == out + 1);
    return out;
  }
};

}  // namespace

TEST_CASE("countersigning: only the decision for which the claim waits", "[countersign]") {
  Countersigning hospital;
  const std::size_t before = hospital.decisions();
  CHECK_FALSE(hospital.ask(1));
  CHECK_FALSE(hospital.ask(3));
  hospital.claim.phase = ClaimPhase::closed;
  hospital.node.write(keys::claim(hospital.id), hospital.claim);
  CHECK_FALSE(hospital.ask(2));
  CHECK(hospital.decisions() == before);
  hospital.claim.phase = ClaimPhase::opened;
  hospital.node.write(keys::claim(hospital.id), hospital.claim);
  CHECK(hospital.ask(2));
  CHECK(hospital.decisions() == before + 1);
}

TEST_CASE("countersigning: no payout leaves a balance that cannot be opened", "[countersign]") {
  Countersigning hospital;
  hospital.blinding = hospital.node.services().openings.sum(hospital.balance)->blinding;
  CHECK_FALSE(hospital.ask(2));
  hospital.blinding.reset();
  CHECK(hospital.ask(2));
}

TEST_CASE("countersigning: a node refuses the balance of an unsigned decision", "[countersign]") {
  Countersigning of;
  const GroupElement payout = crypto::pedersen_commit(5, crypto::new_blinding()).value();
  contracts::ClaimsDecide second;
  second.claim = of.id;
  second.number = 2;
  second.lines.resize(1);
  second.lines[0].invoice = of.invoice;
  second.lines[0].payout = payout;
  second.lines[0].balance_before = of.balance;
  const auto holds = [&] {
    return check_balances_hold(of.node.services().chain, of.claim.encounter, second).has_value();
  };
  const auto post = [&](std::uint16_t number, contracts::Countersigning countersigning) {
    contracts::DecisionState decision;
    decision.invoices = {of.invoice};
    decision.countersigning = countersigning;
    of.node.write(keys::decision(of.id, number), decision);
  };
  post(1, contracts::Countersigning::uncountersigned);
  CHECK_FALSE(holds());
  CHECK_FALSE(of.ask(2));  // although the hospital knows this balance
  of.node.write(keys::encounter_claim(of.claim.encounter, of.claim.policy),
                contracts::ClaimPointer{{}, of.id});
  second.claim = numbered<ClaimId>(9);
  CHECK_FALSE(holds());
  second.claim = of.id;
  post(1, contracts::Countersigning::countersigned);
  CHECK(holds());

  // On the chain, with a balance that the voiding of an earlier decision has changed.
  post(2, contracts::Countersigning::uncountersigned);
  CHECK_FALSE(holds());
  contracts::InvoiceState invoice;
  invoice.balance = crypto::subtract(of.balance, payout).value();
  of.node.write(keys::invoice(of.invoice, of.node.self()), invoice);
  CHECK(holds());
}

TEST_CASE("countersigning: a refusal tells nothing about a balance", "[countersign]") {
  Countersigning hospital;
  SECTION("of a claim that is closed") { hospital.claim.phase = ClaimPhase::closed; }
  SECTION("of another stay") { hospital.claim.encounter = numbered<EncounterId>(9); }
  hospital.node.write(keys::claim(hospital.id), hospital.claim);
  hospital.amount = 100'000;
  CHECK_FALSE(hospital.ask(2));
  const std::string within = hospital.reply->reason;
  hospital.amount = 100'001;
  CHECK_FALSE(hospital.ask(2));
  CHECK(hospital.reply->reason == within);
}

TEST_CASE("countersigning: decisions that never reach the chain fill no disk", "[countersign]") {
  Countersigning hospital;
  const std::size_t before = hospital.decisions();
  std::size_t signed_count = 0;
  while (hospital.ask(2)) ++signed_count;
  CHECK(signed_count == (256U << 20U) / kEscrowBytes);
  CHECK(hospital.reply->reason.find("too many decisions") != std::string::npos);
  CHECK(hospital.decisions() == before + signed_count);

  hospital.node.move_clock(10 * 60 * 1000);
  hospital.node.write(keys::claim(hospital.id), hospital.claim);  // a block of that time
  CHECK(hospital.ask(2));
  CHECK(hospital.decisions() == before + 1);
}

TEST_CASE("countersigning: a commitment belongs to one decision", "[countersign]") {
  Countersigning hospital;
  REQUIRE(hospital.ask(2, 9));
  CHECK_FALSE(hospital.ask(2, 9));
  CHECK(hospital.reply->reason.find("another decision") != std::string::npos);
}

TEST_CASE("countersigning: who refuses a decision that fits the chain is silent", "[countersign]") {
  Countersigning hospital;
  Countersignatures signatures(hospital.node.services());
  contracts::ClaimsDecide content;
  content.claim = hospital.id;
  content.number = 2;
  content.payload_version = 1;
  content.lines.resize(1);
  content.lines[0].invoice = hospital.invoice;
  content.lines[0].balance_before = hospital.balance;
  const auto refused = [&] {
    KeptDecision decision;
    decision.file.content = encode(content);
    const auto no = Result<ledger::Cosignature>(fail(Errc::not_authorized, "no"));
    return signatures.conclude(hospital.id, decision, Height{1}, no).error().code;
  };
  CHECK(refused() == kNotSignedYet);  // the time for the regulator begins
  content.number = 1;
  CHECK(refused() == Errc::not_authorized);
}

TEST_CASE("countersigning: a restart does not keep decisions for ever", "[countersign]") {
  Countersigning hospital;
  const std::size_t before = hospital.decisions();
  for (int i = 0; i < 3; ++i) REQUIRE(hospital.ask(2));
  hospital.countersigner = std::make_unique<DecisionCountersigner>(hospital.node.services());
  hospital.node.move_clock(10 * 60 * 1000);
  hospital.node.write(keys::claim(hospital.id), hospital.claim);
  CHECK(hospital.ask(2));
  CHECK(hospital.decisions() == before + 1);
}

}  // namespace baolian::node
