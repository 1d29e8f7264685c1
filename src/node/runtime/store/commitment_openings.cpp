#include "node/runtime/store/commitment_openings.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "claims/decision_sums.h"
#include "contracts/state.h"
#include "core/assert.h"
#include "crypto/hash.h"
#include "crypto/pedersen.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Calls `visit` with the table, the key and the value of each row that opens a commitment.
template <typename Visit>
void for_each_opening(const KeptDecision& kept, const contracts::ClaimsDecide& content,
                      const Visit& visit) {
  const DecisionFile& file = kept.file;
  const Hash of = crypto::digest(file.content);
  for (std::size_t i = 0; i < content.lines.size() && i < file.balances.size(); ++i) {
    const auto& line = content.lines[i];
    const auto after = crypto::subtract(line.balance_before, line.payout);
    if (after) visit(kSums, std::pair(*after, of), file.balances[i]);
  }
  if (const auto total = claims::total_after(content); total && file.total) {
    visit(kSums, std::pair(*total, of), *file.total);
  }
  for (std::size_t i = 0; i < content.accumulators.size() && i < file.accumulators.size(); ++i) {
    visit(kAccumulators, std::pair(content.accumulators[i].after, of), file.accumulators[i]);
  }
}

/// The first row of a commitment. All of them open it to the same value.
template <typename Value, typename Key>
std::optional<Value> first_of(const LocalStore& store,
                              const Table<std::pair<Key, Hash>, Value>& table, const Key& key) {
  const auto rows = store.scan_of(table, key, 1);
  if (!rows) spdlog::error("local/ {}: {}", table.name, rows.error().context);
  if (!rows || rows->empty()) return std::nullopt;
  return rows->front().value;
}

/// The first decision with this commitment that `fits`.
template <typename Fits>
Result<KeptDecision> find_kept(const LocalStore& store, const Commitment& decision,
                               const Fits& fits) {
  TRY(const auto ids, store.scan_of(kDecisionsByCommitment, decision));
  for (const auto& row : ids) {
    TRY(auto kept, store.get(kDecisions, row.key.second));
    if (kept && fits(kept->file)) return *std::move(kept);
  }
  return fail(Errc::not_found, "the openings of that decision are not kept here");
}

std::optional<contracts::ClaimsDecide> content_if(const DecisionFile& file, const ClaimId& claim,
                                                  std::uint16_t number) {
  auto content = decode<contracts::ClaimsDecide>(file.content);
  if (!content || content->claim != claim || content->number != number) return std::nullopt;
  return *std::move(content);
}

}  // namespace

BalanceOpening whole_payout(const DecisionFile& file) {
  BalanceOpening out;
  if (file.settlement) out = claims::plus(file.settlement->kept, file.settlement->benefit);
  for (const BalanceOpening& one : file.payouts) out = claims::plus(out, one);
  return out;
}

bool has_amounts_of(const contracts::ClaimsDecide& content, const contracts::PayoutState& payout) {
  return content.settlement && content.settlement->kept == payout.kept &&
         content.settlement->benefit == payout.benefit &&
         std::ranges::equal(content.lines, payout.lines, {}, &contracts::PayoutLine::payout,
                            &contracts::InvoicePayout::payout);
}

Result<KeptDecision> find_posted(const LocalStore& store, const ledger::StateReader& state,
                                 const ClaimId& claim, std::uint16_t number) {
  const auto decision = contracts::find_decision(state, claim, number);
  if (!decision) return fail(Errc::not_found, "the chain has no such payable decision");
  const auto payout = contracts::find_payout(state, claim);
  return find_kept(store, decision->decision, [&](const DecisionFile& file) {
    const auto content = content_if(file, claim, number);
    // An insurer can have one draft countersigned here, and post another with its commitment.
    return content && (!payout || payout->number != number || has_amounts_of(*content, *payout));
  });
}

Result<KeptDecision> find_posted(const LocalStore& store, const contracts::ClaimsDecide& content) {
  return find_kept(store, content.decision, [&](const DecisionFile& file) {
    return content_if(file, content.claim, content.number).has_value();
  });
}

Result<Bytes> find_escrow(const LocalStore& store, const Commitment& decision, const Hash& escrow) {
  TRY(const auto ids, store.scan_of(kDecisionsByCommitment, decision));
  for (const auto& row : ids) {
    TRY(auto kept, store.get(kDecisions, row.key.second));
    if (kept && !kept->escrow.empty() && escrow_hash(kept->escrow) == escrow) return kept->escrow;
  }
  return fail(Errc::not_found, "the escrow of that decision is not kept here");
}

void put_posted(const LocalStore& store, Changes& changes, const KeptDecision& decision) {
  const auto content = decode<contracts::ClaimsDecide>(decision.file.content);
  ASSERT(content.has_value());
  const auto draft = find_kept(store, content->decision, [&](const DecisionFile& file) {
    return file.content != decision.file.content &&
           content_if(file, content->claim, content->number).has_value();
  });
  if (draft) {  // a countersigner signs only one draft with a commitment
    const Hash id = crypto::digest(draft->file.content);
    changes.erase(kDecisions, id);
    changes.erase(kDecisionsByCommitment, std::pair(content->decision, id));
  }
  put_openings(changes, decision);
}

void put_openings(Changes& changes, const KeptDecision& decision) {
  const auto content = decode<contracts::ClaimsDecide>(decision.file.content);
  ASSERT(content.has_value());
  const Hash id = crypto::digest(decision.file.content);
  changes.put(kDecisions, id, decision);
  changes.put(kDecisionsByCommitment, {content->decision, id}, Mark());
  for_each_opening(decision, *content, [&](const auto& table, const auto& key, const auto& value) {
    changes.put(table, key, value);
  });
}

void put_openings(Changes& changes, const SumOpenings& sums) {
  for (const SumOpening& one : sums.sums) changes.put(kSums, {one.sum, Hash()}, one.opening);
}

void CommitmentOpenings::forget(const Commitment& decision, const ClaimId& claim) const {
  const auto ids = store_.scan_of(kDecisionsByCommitment, decision);
  if (!ids) return;  // what stays only takes room
  for (const auto& row : *ids) {
    const Hash& id = row.key.second;
    const auto read = store_.get(kDecisions, id);
    if (!read || !*read) continue;
    const std::optional<KeptDecision>& kept = *read;
    const auto content = decode<contracts::ClaimsDecide>(kept->file.content);
    if (!content || content->claim != claim) continue;
    Changes changes;
    changes.erase(kDecisions, id);
    changes.erase(kDecisionsByCommitment, row.key);
    for_each_opening(*kept, *content, [&](const auto& table, const auto& key, const auto&) {
      changes.erase(table, key);
    });
    store_.commit(std::move(changes));
  }
}

std::optional<BalanceOpening> CommitmentOpenings::sum(const GroupElement& commitment) const {
  if (commitment.is_zero()) return BalanceOpening{};
  return first_of(store_, kSums, commitment);
}

std::optional<AccumulatorOpening> CommitmentOpenings::accumulator(
    const Commitment& commitment) const {
  if (commitment.is_zero()) return AccumulatorOpening{};
  return first_of(store_, kAccumulators, commitment);
}

std::optional<std::uint64_t> CommitmentOpenings::payout(const Commitment& decision) const {
  const auto kept = find(decision);
  if (!kept) return std::nullopt;
  return whole_payout(kept->file).amount;
}

std::optional<BalanceOpening> CommitmentOpenings::opened_payout(const Commitment& decision) const {
  const auto kept = find(decision);
  return kept ? std::optional(whole_payout(kept->file)) : std::nullopt;
}

std::optional<DecisionAmounts> CommitmentOpenings::amounts(const ledger::StateReader& state,
                                                           const ClaimId& claim,
                                                           std::uint16_t number) const {
  const auto decision = contracts::find_decision(state, claim, number);
  if (!decision) return std::nullopt;
  const auto kept = find_posted(store_, state, claim, number);
  if (!kept) return std::nullopt;
  BalanceOpening before;
  if (decision->settled && decision->settled->replaces != 0) {
    const auto earlier = find_posted(store_, state, claim, decision->settled->replaces);
    if (!earlier) return std::nullopt;
    before = whole_payout(earlier->file);
  }
  const BalanceOpening now = whole_payout(kept->file);
  DecisionAmounts out{now.amount,
                      kept->file.settlement ? kept->file.settlement->kept.amount : 0,
                      static_cast<std::int64_t>(now.amount - before.amount),
                      crypto::subtract(now.blinding, before.blinding),
                      decision->settled ? decision->settled->payee : contracts::PayeeKind::person,
                      kept->file.settlement ? kept->file.settlement->benefit.amount : 0};
  if (const auto& own = kept->file.settlement; own && own->facts.grant) {
    out.granted = now.amount - own->kept.amount;
    out.kept = own->overpayment;
    out.cause = own->facts.grant->cause.kind;
    out.cancels_repayment = own->facts.cancels_repayment();
  }
  return out;
}

Result<KeptDecision> CommitmentOpenings::find(const Commitment& decision) const {
  TRY(const auto ids, store_.scan_of(kDecisionsByCommitment, decision, 2));
  if (ids.size() > 1) {  // one that only copies the commitment cannot open it
    auto opened = find_kept(store_, decision, [&](const DecisionFile& file) {
      return decision_commitment(file.decision_salt, file.decision) == decision;
    });
    if (opened) return opened;
  }
  return find_kept(store_, decision, [](const DecisionFile&) { return true; });
}

}  // namespace baolian::node
