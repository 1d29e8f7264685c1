#include "node/claims/pending_decisions.h"

#include <algorithm>

#include "crypto/hash.h"
#include "node/base/decision_id.h"
#include "node/store/tables.h"

namespace baolian::node {
namespace {

void put_approval(std::vector<ledger::Cosignature>& approvals, const ledger::Cosignature& one,
                  const std::set<PublicKey>& other_keys) {
  std::erase_if(approvals, [&](const auto& earlier) {
    return earlier.key == one.key || other_keys.contains(earlier.key);
  });
  if (approvals.size() < SignedProposal::kPersonsMax) approvals.push_back(one);
}

}  // namespace

Result<std::unique_ptr<PendingDecisions>> PendingDecisions::open(const LocalStore& store) {
  std::unique_ptr<PendingDecisions> out(new PendingDecisions(store));
  TRY(auto proposals, store.scan(kSignedProposals, std::nullopt, SIZE_MAX));
  for (auto& row : proposals) out->propose(std::move(row.value));
  return out;
}

/// Requires: mutex_ is held.
void PendingDecisions::drop_oldest_unsigned() {
  auto oldest = proposals_.end();
  std::size_t count = 0;
  for (auto one = proposals_.begin(); one != proposals_.end(); ++one) {
    if (!one->second.proposal.approvals.empty()) continue;
    ++count;
    if (oldest == proposals_.end() || one->second.order < oldest->second.order) oldest = one;
  }
  if (count > kUnsignedMax) proposals_.erase(oldest);
}

Hash PendingDecisions::propose(SignedProposal proposal) {
  const Hash name = crypto::sha256(proposal.content);
  const std::lock_guard lock(mutex_);
  proposals_.insert_or_assign(name, Entry{std::move(proposal), next_order_++});
  drop_oldest_unsigned();
  return name;
}

Result<SignedProposal> PendingDecisions::sign(const Hash& name, const ledger::Cosignature& approval,
                                              const std::optional<ledger::Cosignature>& alone,
                                              const std::set<PublicKey>& other_keys) {
  const std::lock_guard lock(mutex_);
  const auto found = proposals_.find(name);
  if (found == proposals_.end()) {
    return fail(Errc::not_found, "no such proposal is open; propose again");
  }
  SignedProposal next = found->second.proposal;
  put_approval(next.approvals, approval, other_keys);
  if (alone) put_approval(next.approvals_alone, *alone, other_keys);
  store_.put(kSignedProposals, name, next);
  found->second.proposal = next;
  return next;
}

std::optional<SignedProposal> PendingDecisions::find(const Hash& name) const {
  const std::lock_guard lock(mutex_);
  const auto found = proposals_.find(name);
  return found == proposals_.end() ? std::nullopt : std::optional(found->second.proposal);
}

std::vector<Hash> PendingDecisions::signed_names() const {
  std::vector<Hash> out;
  const std::lock_guard lock(mutex_);
  for (const auto& [name, entry] : proposals_) {
    if (!entry.proposal.approvals.empty()) out.push_back(name);
  }
  return out;
}

std::vector<Hash> PendingDecisions::approved_for(const ClaimId& claim, std::uint16_t number) const {
  std::vector<Hash> out;
  const std::lock_guard lock(mutex_);
  for (const auto& [name, entry] : proposals_) {
    if (!entry.proposal.is_approved()) continue;
    const auto content = decode<contracts::ClaimsDecide>(entry.proposal.content);
    if (content && content->claim == claim && content->number == number) out.push_back(name);
  }
  return out;
}

void PendingDecisions::forget(const Hash& name) {
  const std::lock_guard lock(mutex_);
  store_.erase(kSignedProposals, name);
  proposals_.erase(name);
}

void PendingDecisions::keep_question(const ClaimId& claim, std::uint16_t number, TimeMs asked_at) {
  store_.put(kAskedReporters, decision_id(claim, number), asked_at);
}

std::optional<TimeMs> PendingDecisions::asked(const ClaimId& claim, std::uint16_t number) const {
  const auto time = store_.get(kAskedReporters, decision_id(claim, number));
  return time ? *time : std::nullopt;
}

void PendingDecisions::forget_question(const ClaimId& claim, std::uint16_t number) {
  store_.erase(kAskedReporters, decision_id(claim, number));
}

}  // namespace baolian::node
