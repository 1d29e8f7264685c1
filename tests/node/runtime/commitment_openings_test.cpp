/// Openings are found by the commitment that they open, also after a restart.
#include "node/runtime/store/commitment_openings.h"

#include "contracts/adjudication/decision.h"
#include "core/file.h"
#include "crypto/commitment.h"
#include "crypto/pedersen.h"
#include "ledger/fixture.h"
#include "node/claims/common/public_contents.h"
#include "support/catch.h"

using namespace baolian;
using namespace baolian::node;

namespace {

crypto::Secret key_of(std::uint8_t value) {
  const Bytes bytes(32, value);
  return crypto::Secret::copy_of(bytes);
}

BalanceOpening opening_of(std::uint64_t amount) { return {amount, crypto::new_blinding()}; }

GroupElement commitment_of(const BalanceOpening& opening) {
  const auto out = crypto::pedersen_commit(opening.amount, opening.blinding);
  REQUIRE(out.has_value());
  return *out;
}

/// A decision that pays 600.00 of a balance of 1,000.00, after 50.00 paid before.
struct Case {
  BalanceOpening balance = opening_of(100'000);
  BalanceOpening payout = opening_of(60'000);
  BalanceOpening total = opening_of(5'000);
  AccumulatorOpening accumulator{1, 60'000, crypto::new_salt()};
  PolicyId policy;
  contracts::ClaimsDecide content;
  KeptDecision kept;

  Case() {
    content.outcome = contracts::Outcome::payable;
    content.lines = {{InvoiceTag{}, commitment_of(payout), commitment_of(balance)}};
    content.total_before = commitment_of(total);
    content.accumulators = {{1, Commitment{}, accumulator_commitment(policy, accumulator)}};
    kept.file.decision = encode(contracts::Decision{});
    kept.file.decision_salt = crypto::new_salt();
    content.decision = decision_commitment(kept.file.decision_salt, kept.file.decision);
    kept.file.content = encode(content);
    kept.file.payouts = {payout};
    kept.file.balances = {{40'000, crypto::subtract(balance.blinding, payout.blinding)}};
    kept.file.total = {{65'000, crypto::add(total.blinding, payout.blinding)}};
    kept.file.accumulators = {accumulator};
    kept.explanation_zh = "赔付 600.00 元";
    kept.explanation_en = "pays 600.00";
  }
  GroupElement balance_after() const {
    return *crypto::subtract(commitment_of(balance), commitment_of(payout));
  }
  GroupElement total_after() const {
    return *crypto::add(commitment_of(total), commitment_of(payout));
  }
};

}  // namespace

TEST_CASE("openings: what a decision leaves is found by the commitments it leaves", "[openings]") {
  const ledger::test::TemporaryDirectory directory;
  const Case made;
  for (int run = 0; run < 2; ++run) {  // the second one opens the store again
    const auto store = LocalStore::open(directory.path() + "/local", key_of(7)).value();
    const CommitmentOpenings book(*store);
    if (run == 0) {
      CHECK_FALSE(book.sum(made.balance_after()).has_value());
      book.keep(made.kept);
    }
    const auto balance = book.sum(made.balance_after());
    REQUIRE(balance.has_value());
    CHECK(balance->amount == 40'000);
    CHECK(commitment_of(*balance) == made.balance_after());
    const auto total = book.sum(made.total_after());
    REQUIRE(total.has_value());
    CHECK(total->amount == 65'000);
    CHECK(commitment_of(*total) == made.total_after());
    const auto accumulator = book.accumulator(made.content.accumulators[0].after);
    REQUIRE(accumulator.has_value());
    CHECK(accumulator->amount == 60'000);
    CHECK(book.payout(made.content.decision).has_value());
    const auto kept = book.find(made.content.decision);
    REQUIRE(kept.has_value());
    CHECK(encode(*kept) == encode(made.kept));
  }
}

TEST_CASE("decision files: only entered facts or a family need version 5", "[openings]") {
  using namespace contracts;
  KeptDecision kept = Case().kept;
  kept.file.ruling = Ruling{ReviewDecision::accept, "checked", {.expenses = {{1, 500}}}};
  kept.file.settlement.emplace().facts.grant.emplace();
  const Bytes fourth = encode(
      DecisionFile3{{}, kept.file, kept.file.ruling->entries, *kept.file.settlement, GrantFile{}});
  CHECK(encode_decision_file(kept.file) == fourth);
  CHECK((fourth.front() == 4 && kept.stored().front() == 4));
  FactValues facts;
  std::vector<PolicyId> family;
  SECTION("facts") { facts = {{BillFact::settled, FactValue::kNo}, {BillFact::hospital_grade, 3}}; }
  SECTION("facts alone") {
    facts = {{BillFact::away, FactValue::kYes}};
    kept.file.ruling->entries.expenses.clear();
  }
  SECTION("a family") { family = {ledger::test::numbered<PolicyId>(1)}; }
  kept.file.ruling->entries.facts = facts;
  kept.file.settlement->facts.grant->family = family;
  Bytes sealed = encode_decision_file(kept.file);
  CHECK((sealed.front() == 5 && kept.stored().front() == 5));
  for (const DecisionFile& read : {decode_decision_file(sealed).value(),
                                   KeptDecision::from_stored(kept.stored()).value().file}) {
    CHECK(read.ruling->entries.facts == facts);
    CHECK(read.settlement->facts.grant->family == family);
    CHECK(encode_decision_file(read) == sealed);
  }
  CHECK_FALSE(decode<DecisionFile3>(sealed).has_value());
  sealed.front() = 6;
  CHECK(decode_decision_file(sealed).error().code == Errc::unknown_version);
}

TEST_CASE("openings: a forgotten decision leaves what others need", "[openings]") {
  const ledger::test::TemporaryDirectory directory;
  const auto store = LocalStore::open(directory.path() + "/local", key_of(7)).value();
  const CommitmentOpenings book(*store);
  Case honest;
  Case copy = honest;  // leads to the same balances, and has the same commitment
  copy.content.claim = ledger::test::numbered<ClaimId>(1);
  copy.kept.file.content = encode(copy.content);
  book.keep(copy.kept);
  book.keep(honest.kept);
  book.forget(copy.content.decision, copy.content.claim);
  CHECK(book.find(honest.content.decision)->file.content == honest.kept.file.content);
  CHECK(book.sum(honest.balance_after()).has_value());
  CHECK(book.accumulator(honest.content.accumulators[0].after).has_value());
  book.forget(honest.content.decision, honest.content.claim);
  CHECK_FALSE(book.payout(honest.content.decision).has_value());
  CHECK_FALSE(book.sum(honest.balance_after()).has_value());
  CHECK_FALSE(book.sum(honest.total_after()).has_value());
  CHECK_FALSE(book.accumulator(honest.content.accumulators[0].after).has_value());
}

TEST_CASE("openings: nothing yet is zero, and the unknown is unknown", "[openings]") {
  const ledger::test::TemporaryDirectory directory;
  const auto store = LocalStore::open(directory.path() + "/local", key_of(7)).value();
  const CommitmentOpenings book(*store);
  CHECK(book.sum(GroupElement{})->amount == 0);
  CHECK(book.accumulator(Commitment{})->amount == 0);
  CHECK_FALSE(book.sum(commitment_of(opening_of(1))).has_value());
  CHECK(book.find(Commitment{}).error().code == Errc::not_found);
}

TEST_CASE("openings: balances that somebody opened are kept too", "[openings]") {
  const ledger::test::TemporaryDirectory directory;
  const auto store = LocalStore::open(directory.path() + "/local", key_of(7)).value();
  const CommitmentOpenings book(*store);
  const BalanceOpening one = opening_of(12);
  const BalanceOpening nothing = opening_of(0);
  book.keep(SumOpenings{{}, {{commitment_of(one), one}, {commitment_of(nothing), nothing}}});
  CHECK(book.sum(commitment_of(one))->amount == 12);
  CHECK(book.sum(commitment_of(nothing))->amount == 0);
}

TEST_CASE("contents: kept by hash, and a changed file is not believed", "[contents]") {
  const ledger::test::TemporaryDirectory directory;
  auto contents = PublicContents::open(directory.path() + "/contents");
  REQUIRE(contents.has_value());
  const Bytes bytes = to_bytes("a product");
  const auto hash = (*contents)->put(bytes);
  REQUIRE(hash.has_value());
  CHECK(*hash == public_hash(bytes));
  CHECK(*(*contents)->put(bytes) == *hash);
  CHECK((*contents)->contains(*hash));
  CHECK(*(*contents)->bytes(*hash) == bytes);
  CHECK_FALSE((*contents)->product(*hash).has_value());  // these bytes are none
  // Those of another institution are not stored then.
  CHECK(PublicContents::check(bytes).error().code == Errc::bad_argument);
  CHECK((*contents)->bytes(Hash{}).error().code == Errc::not_found);
  const std::string file = directory.path() + "/contents/" + hash->hex() + ".content";
  REQUIRE(files::replace_file(file, as_bytes("another")).has_value());
  CHECK((*contents)->bytes(*hash).error().code == Errc::vault_corrupt);
}
