#include "sim/operations/operation_chain.h"

#include <algorithm>
#include <functional>

#include "contracts/codes.h"
#include "contracts/operations.h"
#include "contracts/parameters.h"
#include "contracts/state.h"
#include "ledger/members.h"

namespace baolian::sim {
namespace {

using contracts::Code;
namespace keys = contracts::keys;

template <typename Content>
std::optional<ClaimId> claim_of(const ledger::Operation& operation) {
  const auto content = contracts::content_of<Content>(operation);
  return content ? std::optional(content->claim) : std::nullopt;
}

/// Versions 1 and 2 let a reporter take back a stay although claims behind the first 65 are left.
/// Operations on these claims meet a state that their rules do not expect.
bool is_known_gap(const ledger::StateReader& state, const ledger::Operation& operation) {
  auto id = claim_of<contracts::ClaimsSupplement>(operation);
  if (!id) id = claim_of<contracts::ClaimsLateCountersign>(operation);
  if (!id) id = claim_of<contracts::ClaimsChallenge>(operation);
  if (!id) id = claim_of<contracts::ClaimsDecide>(operation);
  const auto claim = id ? contracts::find_claim(state, *id) : std::nullopt;
  if (!claim) return false;
  const Bytes prefix = keys::encounter_claims(claim->encounter);
  constexpr std::size_t kRead = contracts::kAmendedClaimsMax + 1;
  return state.scan(prefix, prefix, kRead + 1).size() > kRead;
}

}  // namespace

OperationChain::OperationChain(ledger::Genesis genesis, TimeMs begins)
    : genesis_(std::move(genesis)),
      chain_id_(ledger::chain_id_of(genesis_)),
      epoch_(genesis_.epoch),
      now_(begins) {
  for (const auto& [key, value] : contracts::genesis_writes(genesis_)) state_.write(key, *value);
}

std::vector<ledger::OperationLeaf> OperationChain::run(
    const std::vector<ledger::TransactionBody>& transactions, bool is_emergency) {
  height_ = height_.next();
  now_ = now_ + 1000;
  const contracts::BlockContext block{
      genesis_, epoch_, chain_id_, height_, now_, crypto::toy_verifier(), is_emergency};
  ledger::ExecutedBlock out;
  contracts::begin_block(block, state_);
  for (const ledger::TransactionBody& body : transactions) {
    const ledger::Transaction transaction{body, {}};
    contracts::execute_transaction(block, transaction, ledger::tx_hash(encode(transaction)),
                                   ledger::tx_id(body), state_, out);
  }
  contracts::finish_block(block, out.leaves.size(), state_, swept_);
  for (const ledger::OperationLeaf& leaf : out.leaves) check(leaf);
  check_epoch();
  return std::move(out.leaves);
}

void OperationChain::audit() {
  if (auto broken = policies_.check(state_, genesis_.utc_offset_minutes)) violate(*broken);
}

void OperationChain::check(const ledger::OperationLeaf& leaf) {
  if (contracts::Rules{epoch_.protocol_version}.manages_policies) policies_.learn(leaf, now_);
  const auto receipt = decode<ledger::Receipt>(leaf.receipt);
  ASSERT(receipt.has_value());
  // No vote of version 3 can make a weight too low.
  const bool began_with_3 = ledger::first_members(genesis_).epoch().protocol_version >= 3;
  if (began_with_3 && receipt->code == static_cast<std::uint16_t>(Code::weight_exceeded)) {
    violate("an operation wrote more than its weight");
  }
  if (receipt->code != static_cast<std::uint16_t>(Code::inconsistent_state)) return;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  ASSERT(operation.has_value());
  if (!began_with_3 && is_known_gap(state_, *operation)) return;
  violate(std::string(contracts::kind_name(operation->kind)) +
          " met a state that its rule does not expect");
}

/// The next epoch must be one that consensus can run, and in which members can vote again.
void OperationChain::check_epoch() {
  const auto next = ledger::read_as<crypto::EpochRecord>(state_, keys::epoch(epoch_.epoch.next()));
  if (!next || next->first_height != height_.next()) return;
  epoch_ = *next;
  const auto& validators = epoch_.validators;
  const bool is_set = std::adjacent_find(validators.begin(), validators.end(),
                                         std::greater_equal<>()) == validators.end();
  if (validators.empty() || !is_set) violate("an epoch has no proper set of validators");
  if (epoch_.protocol_version < 2) return;
  ledger::TransactionBody proposal;
  proposal.operations = {contracts::make_operation(contracts::MembershipPropose{}, {})};
  const auto limit = contracts::parameter(epoch_, contracts::ParameterId::transaction_weight_max);
  if (contracts::declared_weight(epoch_, proposal) > limit) {
    violate("a transaction has no room for a proposal: nothing can be voted on any more");
  }
}

void OperationChain::violate(std::string what) {
  if (!violation_) violation_ = "height " + std::to_string(height_.value) + ": " + std::move(what);
}

}  // namespace baolian::sim
