/// One row for each access, whatever number of entries a request has in the logs.
#include "node/audit/access_rows.h"

#include "contracts/events.h"
#include "contracts/membership/governance_state.h"
#include "contracts/operations.h"
#include "contracts/state_keys.h"
#include "node/audit/member_history.h"
#include "node/records/access/record_access.h"
#include "node/runtime/store/audit_questions.h"
#include "node/test_store.h"
#include "node/verify_fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kMinuteMs = 60'000;

template <typename Id>
Id id_of(std::uint8_t byte) {
  Id out;
  out.bytes.fill(byte);
  return out;
}

const ledger::LogId kLog{ledger::LogKind::reads_of_record, id_of<Hash>(1)};

/// A block with one operation that emits one event and stands in kLog. `before`: an earlier
/// operation of the same transaction.
template <typename Content, typename Event>
void add(ledger::Chain& chain, std::uint64_t minute, const Content& content, const Event& event,
         const std::optional<ledger::Operation>& before = std::nullopt,
         const ledger::StateOverlay::Writes& writes = {}) {
  const auto& signer = *test::verify_world().senders[1].signer;
  ledger::ExecutedBlock block;
  block.height = chain.height().next();
  block.writes = writes;
  block.timestamp = TimeMs{test::kNowMs + minute * kMinuteMs};
  ledger::TransactionBody body;
  body.chain_id = chain.chain_id();
  body.sender = signer.public_key();
  body.nonce = Nonce{block.height.value};
  if (before) body.operations.push_back(*before);
  body.operations.push_back(contracts::make_operation(content, RequestId{}));
  const auto transaction = ledger::sign_transaction(std::move(body), signer);
  block.transactions.push_back(encode(transaction));
  block.ids.push_back(ledger::tx_id(transaction.body));
  ledger::Receipt receipt;
  receipt.events = {contracts::make_event(event)};
  ledger::OperationLeaf leaf;
  leaf.tx_hash = ledger::tx_hash(block.transactions.back());
  leaf.sender = signer.public_key();
  if (before) {
    leaf.operation = encode(*before);
    leaf.receipt = encode(ledger::Receipt{});
    block.leaves.push_back(leaf);
    leaf.op_index = 1;
  }
  leaf.operation = encode(transaction.body.operations.back());
  leaf.receipt = encode(receipt);
  block.leaves.push_back(std::move(leaf));
  block.appends.push_back({.leaf_index = before ? 1U : 0U, .append = {.log = kLog, .line = 0}});
  chain.append(std::move(block));
}

contracts::RecordsRequest request() {
  contracts::RecordsRequest out;
  out.record = {id_of<RecordId>(1), 1};
  out.purpose = contracts::Purpose::hpaymt;
  out.basis = {contracts::BasisKind::claim, id_of<Hash>(9)};
  out.mode = contracts::ReadMode::automatic;
  out.originator = {id_of<InstitutionId>(2), id_of<MemberId>(3), contracts::SignedBy::institution};
  return out;
}

/// Granted in minute 10, released in 11, received in 12; read again in 20; refused in 30.
std::unique_ptr<ledger::Chain> chain_with_accesses() {
  auto chain = test::make_chain(test::verify_world());
  const auto grant = id_of<GrantId>(7);
  const auto reader = id_of<InstitutionId>(2);
  contracts::Granted granted;
  granted.grant = grant;
  granted.reader = reader;
  add(*chain, 10, request(), granted);
  contracts::Released released;
  released.grant = grant;
  released.reader = reader;
  add(*chain, 11, contracts::RecordsRelease{}, released);
  contracts::Received received;
  received.grant = grant;
  received.reader = reader;
  add(*chain, 12, contracts::RecordsReceive{}, received);
  contracts::RecordsRead read;
  read.purpose = contracts::Purpose::treat;
  read.basis.kind = contracts::BasisKind::care;
  contracts::RecordWasRead was_read;
  was_read.reader = reader;
  add(*chain, 20, read, was_read);
  contracts::Denied denied;
  denied.code = 108;
  denied.reader = reader;
  add(*chain, 30, request(), denied);
  return chain;
}

AccessList rows(const ledger::Chain& chain, std::uint64_t from, std::uint64_t to) {
  return accesses_of(chain, {kLog}, TimeMs{test::kNowMs + from * kMinuteMs},
                     TimeMs{test::kNowMs + to * kMinuteMs});
}

TEST_CASE("a consent ends when it expires, also if it is revoked later", "[node]") {
  contracts::ConsentState consent;
  consent.terms.to = TimeMs{100};
  CHECK(end_of(consent) == TimeMs{100});
  consent.revoked_at = TimeMs{50};
  CHECK(end_of(consent) == TimeMs{50});
  consent.revoked_at = TimeMs{150};
  CHECK(end_of(consent) == TimeMs{100});
}

TEST_CASE("access rows: a request is one row with what came of it", "[audit]") {
  const auto chain = chain_with_accesses();
  const AccessList all = rows(*chain, 0, 100);
  REQUIRE(all.rows.size() == 3);
  CHECK(all.unreadable == 0);
  CHECK_FALSE(all.more_from);
  const AccessRow& asked = all.rows[0];
  CHECK(asked.outcome == AccessOutcome::received);
  CHECK(asked.time.value == test::kNowMs + 10 * kMinuteMs);
  CHECK(asked.delivered.value == test::kNowMs + 12 * kMinuteMs);
  CHECK(asked.originator == request().originator);
  CHECK(asked.purpose == contracts::Purpose::hpaymt);
  CHECK(asked.basis == request().basis);
  CHECK(asked.mode == contracts::ReadMode::automatic);
  CHECK(all.rows[1].outcome == AccessOutcome::read);
  CHECK(all.rows[2].outcome == AccessOutcome::denied);
  const v1::ShownAccess shown = access_answer(chain->state(), all.rows[2]);
  CHECK(shown.code == "consent_revoked");
  CHECK(shown.read_by == "program");
}

TEST_CASE("access rows: any step in the period brings the whole row", "[audit]") {
  const auto chain = chain_with_accesses();
  for (const std::uint64_t minute : {10U, 11U, 12U}) {
    const AccessList found = rows(*chain, minute, minute + 1);
    REQUIRE(found.rows.size() == 1);
    CHECK(found.rows[0].outcome == AccessOutcome::received);
    CHECK(found.rows[0].originator == request().originator);
  }
  CHECK(rows(*chain, 13, 20).rows.empty());
  CHECK(rows(*chain, 20, 21).rows.size() == 1);
}

TEST_CASE("access rows: more accesses than one answer has are read to the end", "[audit]") {
  auto chain = test::make_chain(test::verify_world());
  contracts::RecordsRead read;
  read.basis.kind = contracts::BasisKind::care;
  for (std::uint64_t minute = 1; minute <= 7; ++minute) {
    add(*chain, minute, read, contracts::RecordWasRead{});
  }
  constexpr std::size_t kLimit = 3;
  const TimeMs end{test::kNowMs + 10 * kMinuteMs};
  std::size_t found = 0;
  std::optional<TimeMs> from = TimeMs{test::kNowMs};
  for (int page = 0; from && page < 10; ++page) {
    const AccessList list = accesses_of(*chain, {kLog}, *from, end, kLimit);
    found += list.rows.size();
    from = list.more_from;
  }
  CHECK_FALSE(from);
  CHECK(found == 7);
  for (const std::size_t limit : {std::size_t{1}, kLimit}) {
    found = 0;
    each_access(
        *chain, kLog, [&](const AccessRow&) { ++found; }, limit);
    CHECK(found == 7);
  }
}

TEST_CASE("access rows: a program that reads for a person is not the reader", "[audit]") {
  auto chain = test::make_chain(test::verify_world());
  contracts::RecordsList question;
  question.originator.member = id_of<MemberId>(8);
  const auto asked = contracts::make_operation(question, RequestId{});
  contracts::RecordsRead read;
  read.mode = contracts::ReadMode::automatic;
  read.trigger = contracts::Trigger::audit;
  add(*chain, 10, read, contracts::RecordWasRead{}, asked);
  read.trigger = contracts::Trigger::claim_filed;  // by itself, in the same transaction
  add(*chain, 20, read, contracts::RecordWasRead{}, asked);
  read.trigger = contracts::Trigger::audit;
  add(*chain, 30, read, contracts::RecordWasRead{});
  const AccessList all = rows(*chain, 0, 100);
  REQUIRE(all.rows.size() == 3);
  CHECK(all.rows[0].asked_by == question.originator.member);
  CHECK(access_answer(chain->state(), all.rows[0]).asked_by == question.originator.member);
  CHECK(all.rows[1].asked_by.is_zero());
  CHECK(all.rows[2].asked_by.is_zero());
  CHECK_FALSE(access_answer(chain->state(), all.rows[2]).asked_by.has_value());
}

TEST_CASE("access rows: an operation in two logs is one row", "[audit]") {
  const auto chain = chain_with_accesses();
  CHECK(accesses_of(*chain, {kLog, kLog}, TimeMs{}, TimeMs{UINT64_MAX}).rows.size() == 3);
}

TEST_CASE("member history: a member belongs to the chain since its enrolment", "[audit]") {
  const auto chain = test::make_chain(test::verify_world());
  const std::pair member{id_of<InstitutionId>(2), id_of<MemberId>(3)};
  const test::TemporaryDirectory data;
  const auto store = test::open_store(data.path.string());
  MemberHistory history(*chain, *store);
  const auto enrolled_at = [&] {
    history.update();
    return history.enrolled(member.first, member.second).value();
  };
  CHECK_FALSE(enrolled_at().has_value());
  contracts::MemberChanged enrolled;
  enrolled.institution = member.first;
  enrolled.member = member.second;
  add(*chain, 10, contracts::MembershipEnrolMember{}, enrolled);
  const TimeMs since{test::kNowMs + 10 * kMinuteMs};
  CHECK(enrolled_at() == since);
  enrolled.change = contracts::MemberChangeKind::suspended;
  add(*chain, 20, contracts::MembershipSuspendMember{}, enrolled);
  CHECK(enrolled_at() == since);
}

TEST_CASE("member history: an institution joins when its proposal is carried out", "[audit]") {
  const auto chain = test::make_chain(test::verify_world());
  contracts::ProposalState proposal;
  proposal.changes.added = {test::verify_world().genesis.institutions.front()};
  proposal.changes.added.front().id = id_of<InstitutionId>(9);
  contracts::Proposed proposed;
  proposed.proposal = id_of<ProposalId>(5);
  ledger::StateOverlay::Writes writes;
  writes[contracts::keys::proposal(proposed.proposal)] = encode(proposal);
  add(*chain, 10, contracts::MembershipPropose{}, proposed, std::nullopt, writes);
  const test::TemporaryDirectory data;
  const auto store = test::open_store(data.path.string());
  MemberHistory history(*chain, *store);
  CHECK(history.update().empty());
  contracts::ProposalClosed closed;
  closed.proposal = proposed.proposal;
  add(*chain, 20, contracts::MembershipApprove{}, closed);
  CHECK(history.update().at(id_of<InstitutionId>(9)) == TimeMs{test::kNowMs + 20 * kMinuteMs});
}

}  // namespace
}  // namespace baolian::node
