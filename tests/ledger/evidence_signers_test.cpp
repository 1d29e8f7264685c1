/// Facts of version 4: "agreed" needs two institutions, and a reading names only its own question.
#include "ledger/evidence/evidence_signers.h"

#include "ledger/evidence/evidence_facts.h"
#include "ledger/evidence_fixture.h"
#include "support/catch.h"

namespace baolian::ledger::test {
namespace {

constexpr std::uint64_t kOwnSender = 901;
constexpr std::uint64_t kOwnCosigner = 902;
constexpr std::uint64_t kOtherCosigner = 903;
constexpr std::uint64_t kUnknownCosigner = 904;

Signers signers_of_two_institutions() {
  Evidence evidence;
  ProvedBlock& block = evidence.signers.blocks.emplace_back();
  for (const std::uint64_t key : {kOwnSender, kOwnCosigner, kOtherCosigner}) {
    MemberRow& row = block.members.emplace_back().row;
    row.institution = numbered<InstitutionId>(key == kOtherCosigner ? 72 : 71);
    row.member.signing_key = ed25519_signer(key)->public_key();
  }
  return {evidence, EvidenceChain(crypto::ConsensusKind::pbft).network.genesis};
}

std::string party_of(std::uint64_t number) {
  return "institution " + numbered<InstitutionId>(number).hex();
}

TEST_CASE("evidence 4: one institution does not agree with itself", "[evidence]") {
  const Signers signers = signers_of_two_institutions();
  OperationLeaf leaf;
  leaf.sender = ed25519_signer(kOwnSender)->public_key();
  const auto told = [&](const std::string& by, Capacity capacity, std::uint64_t cosigner) {
    Operation operation;
    operation.cosignatures.emplace_back().capacity = capacity;
    operation.cosignatures.back().key = ed25519_signer(cosigner)->public_key();
    const auto facts = signers.attribute(leaf, operation,
                                         {{"claim_outcome", "payable", Label::agreed, by, {}},
                                          {.name = "countersigning", .value = "countersigned"}});
    return std::string(enum_name(facts[0].label)) + " " + facts[0].by + ", " + facts[1].value;
  };
  const std::string own = party_of(71);
  const std::string both = own + " and " + party_of(72);
  const std::string alone = "stated " + own + ", by_the_insurer";
  const std::string together = "agreed " + both + ", countersigned";
  CHECK(told(own + " and " + own, Capacity::countersigner, kOwnCosigner) == alone);
  CHECK(told(both, Capacity::countersigner, kOtherCosigner) == together);
  CHECK(told("sender and the bureau", Capacity::countersigner, kOwnCosigner) == alone);
  CHECK(told("sender and the bureau", Capacity::countersigner, kOtherCosigner) == together);
  CHECK(told("sender and attestor", Capacity::attestor, kOwnCosigner) == alone);
  CHECK(told("sender and attestor", Capacity::attestor, kUnknownCosigner)
            .starts_with("stated unknown signers"));
  CHECK(told("sender and the person", Capacity::person, kOtherCosigner)
            .starts_with("stated " + own + " and person key"));
}

TEST_CASE("evidence 4: another member's question in the same transaction is not the reading's",
          "[evidence]") {
  const auto leaf_at = [](std::uint16_t index, const RequestId& id) {
    Operation operation;
    operation.request_id = id;
    OperationLeaf out;
    out.op_index = index;
    out.operation = encode(operation);
    return out;
  };
  RequestId first;
  RequestId second;
  first.bytes.fill(1);
  second.bytes.fill(2);
  OperationLeaf reading = leaf_at(7, reading_request_id(second, 2));
  CHECK(reading_request_id(second, 2) != reading_request_id(second, 258));
  CHECK(is_tied_to_question(reading, leaf_at(5, second)));
  CHECK_FALSE(is_tied_to_question(reading, leaf_at(0, first)));
  CHECK(
      is_tied_to_question(leaf_at(1, second), leaf_at(0, first)));  // as earlier releases wrote it
  CHECK_FALSE(is_tied_to_question(reading, leaf_at(8, second)));
  reading.tx_hash.bytes[0] = 1;
  CHECK_FALSE(is_tied_to_question(reading, leaf_at(5, second)));
}

}  // namespace
}  // namespace baolian::ledger::test
