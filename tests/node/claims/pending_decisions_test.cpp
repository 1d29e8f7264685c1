/// What persons signed, and since when a reporter was asked, outlives the node.
#include "node/claims/insurer/decisions/pending_decisions.h"

#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using ledger::test::numbered;

struct Desk {
  ledger::test::TemporaryDirectory directory;
  std::unique_ptr<LocalStore> store;
  std::unique_ptr<PendingDecisions> pending;

  Desk() { restart(); }
  void restart() {
    pending.reset();
    store.reset();
    const Bytes key(32, 1);
    store = LocalStore::open(directory.path() + "/local", crypto::Secret::copy_of(key)).value();
    pending = PendingDecisions::open(*store).value();
  }
};

SignedProposal proposal_of(std::uint8_t number, std::uint16_t persons = 1) {
  SignedProposal out;
  out.content = Bytes(20, number);
  out.content_alone = Bytes(21, number);
  out.persons_needed = persons;
  return out;
}

ledger::Cosignature signature_of(std::uint64_t member, std::uint64_t not_after = 1'000) {
  ledger::Cosignature out;
  out.capacity = ledger::Capacity::second_approver;
  out.key = numbered<PublicKey>(member);
  out.not_after = TimeMs{not_after};
  return out;
}

TEST_CASE("a signature outlives a restart, a proposal without one does not", "[node][review]") {
  Desk desk;
  const Hash signed_one = desk.pending->propose(proposal_of(1));
  const Hash unsigned_one = desk.pending->propose(proposal_of(2));
  const auto after = desk.pending->sign(signed_one, signature_of(7), signature_of(7));
  REQUIRE(after.has_value());
  CHECK(after->is_approved());
  CHECK(after->is_approved_alone());
  desk.restart();
  CHECK_FALSE(desk.pending->find(unsigned_one).has_value());
  const auto found = desk.pending->find(signed_one);
  REQUIRE(found.has_value());
  CHECK(found->content_alone == Bytes(21, 1));
  CHECK(found->approvals == std::vector{signature_of(7)});
  CHECK(desk.pending->signed_claims().size() == 1);
  desk.pending->forget(signed_one);
  desk.restart();
  CHECK(desk.pending->signed_claims().empty());
}

TEST_CASE("two persons are two keys, not two signatures of one", "[node][review]") {
  Desk desk;
  const Hash name = desk.pending->propose(proposal_of(1, 2));
  REQUIRE(desk.pending->sign(name, signature_of(7), std::nullopt).has_value());
  const auto again = desk.pending->sign(name, signature_of(7, 2'000), std::nullopt);
  REQUIRE(again.has_value());
  CHECK_FALSE(again->is_approved());
  CHECK(again->approvals.front().not_after == TimeMs{2'000});
  desk.restart();
  const auto second = desk.pending->sign(name, signature_of(8), signature_of(8));
  REQUIRE(second.has_value());
  CHECK(second->is_approved());
  CHECK_FALSE(second->is_approved_alone());
  CHECK(desk.pending->sign(numbered<Hash>(1), signature_of(8), std::nullopt).error().code ==
        Errc::not_found);
}

TEST_CASE("proposals that nobody signs make room, signed ones stay", "[node][review]") {
  Desk desk;
  const Hash signed_one = desk.pending->propose(proposal_of(1));
  REQUIRE(desk.pending->sign(signed_one, signature_of(7), std::nullopt).has_value());
  Hash first;
  for (std::uint32_t i = 0; i < 1'001; ++i) {
    SignedProposal one = proposal_of(2);
    one.content = encode(i);
    const Hash name = desk.pending->propose(std::move(one));
    if (i == 0) first = name;
  }
  CHECK_FALSE(desk.pending->find(first).has_value());
  CHECK(desk.pending->find(signed_one).has_value());
}

TEST_CASE("the verdicts that persons signed for one decision are found", "[node][review]") {
  Desk desk;
  contracts::ClaimsDecide decision;
  decision.claim = numbered<ClaimId>(1);
  decision.number = 2;
  SignedProposal accepts = proposal_of(1);
  accepts.content = encode(decision);
  decision.map = numbered<Hash>(1);
  SignedProposal declines = proposal_of(2);
  declines.content = encode(decision);
  const Hash first = desk.pending->propose(accepts);
  const Hash second = desk.pending->propose(declines);
  CHECK(desk.pending->approved_for(decision.claim, 2).empty());
  REQUIRE(desk.pending->sign(first, signature_of(7), std::nullopt).has_value());
  CHECK(desk.pending->approved_for(decision.claim, 2) == std::vector{first});
  REQUIRE(desk.pending->sign(second, signature_of(7), std::nullopt).has_value());
  CHECK(desk.pending->approved_for(decision.claim, 2).size() == 2);
  CHECK(desk.pending->approved_for(decision.claim, 3).empty());
}

}  // namespace
}  // namespace baolian::node
