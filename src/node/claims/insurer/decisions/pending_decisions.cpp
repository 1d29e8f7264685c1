#include "node/claims/insurer/decisions/pending_decisions.h"

#include "core/clock.h"
#include "crypto/hash.h"
#include "node/runtime/store/tables.h"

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
  const Hash name = crypto::digest(proposal.content);
  const auto decoded = decode<contracts::ClaimsDecide>(proposal.content);
  const contracts::ClaimsDecide content = decoded ? *decoded : contracts::ClaimsDecide();
  const std::lock_guard lock(mutex_);
  if (!proposal.approvals.empty()) signed_.emplace(content.claim, name);
  proposals_.insert_or_assign(
      name, Entry{std::move(proposal), content.claim, content.number, next_order_++});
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
  Changes changes;
  changes.put(kSignedProposals, name, next);
  if (found->second.proposal.approvals.empty()) changes.put(kFirstSignatures, name, wall_clock());
  store_.commit(std::move(changes));
  found->second.proposal = next;
  signed_.emplace(found->second.claim, name);
  return next;
}

std::optional<SignedProposal> PendingDecisions::find(const Hash& name) const {
  const std::lock_guard lock(mutex_);
  const auto found = proposals_.find(name);
  return found == proposals_.end() ? std::nullopt : std::optional(found->second.proposal);
}

std::set<ClaimId> PendingDecisions::signed_claims() const {
  std::set<ClaimId> out;
  const std::lock_guard lock(mutex_);
  for (const auto& [claim, name] : signed_) out.insert(claim);
  return out;
}

std::vector<Hash> PendingDecisions::approved_for(const ClaimId& claim,
                                                 std::optional<std::uint16_t> number) const {
  std::vector<Hash> out;
  const std::lock_guard lock(mutex_);
  for (auto at = signed_.lower_bound({claim, {}}); at != signed_.end() && at->first == claim;
       ++at) {
    const Entry& entry = proposals_.at(at->second);
    const bool is_wanted = entry.number == number.value_or(entry.number);
    if (is_wanted && entry.proposal.is_approved()) out.push_back(at->second);
  }
  return out;
}

std::map<Hash, SignedProposal> PendingDecisions::signed_for(const ClaimId& claim) const {
  std::map<Hash, SignedProposal> out;
  const std::lock_guard lock(mutex_);
  for (auto at = signed_.lower_bound({claim, {}}); at != signed_.end() && at->first == claim;
       ++at) {
    out.emplace(at->second, proposals_.at(at->second).proposal);
  }
  return out;
}

void PendingDecisions::forget(const Hash& name) {
  const std::lock_guard lock(mutex_);
  Changes changes;
  changes.erase(kSignedProposals, name);
  changes.erase(kFirstSignatures, name);
  store_.commit(std::move(changes));
  if (const auto entry = proposals_.extract(name)) signed_.erase({entry.mapped().claim, name});
}

}  // namespace baolian::node
