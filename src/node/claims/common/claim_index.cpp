#include "node/claims/common/claim_index.h"

#include <algorithm>
#include <set>

#include "node/claims/common/case_names.h"
#include "node/claims/common/claim_months.h"
#include "node/records/access/record_index.h"
#include "node/records/access/search_words.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// Raise it when index_keys() changes, or an index that the node builds with this one.
constexpr Height kIndexVersion{10};
constexpr auto kLagMax = std::chrono::seconds(2);

void add_letter_keys(const claims::ClaimRows& rows, std::set<Bytes>& out) {
  for (const claims::DecisionRow& one : rows.decisions) {
    if (!one.payable || !one.payable->owes_explanation()) continue;
    out.insert(
        row_key(kLettersByDue, {one.payable->explain_due, decision_id(rows.id, one.number)}));
  }
  if (rows.claim.phase != contracts::ClaimPhase::waiting_paper) return;
  const auto asking = static_cast<std::uint16_t>(rows.claim.next_decision - 1);
  out.insert(row_key(kLettersByDue, {claims::kNever, decision_id(rows.id, asking)}));
}

void add_payout_case_keys(const Services& services, const ClaimId& id, std::set<Bytes>& out) {
  if (!services.store.has(kPayoutCases, id)) return;
  out.insert(row_key(kCases, {claims::kNever, id}));
  // The checker writes a row again that cannot be read.
  const auto stored = services.store.get(kPayoutCases, id);
  if (!stored || !*stored) return;
  for (const PayoutCase& one : (*stored)->cases)
    out.insert(row_key(kClaimsByCase, {key_of_case_name(case_name(one)), id}));
}

std::set<Bytes> index_keys(const Services& services, const claims::ClaimRows& rows,
                           const std::vector<claims::Step>& steps) {
  const contracts::ClaimState& claim = rows.claim;
  const ClaimId& id = rows.id;
  std::set<Bytes> out;
  for (const claims::Step& step : steps) {
    if (claims::is_for_staff(step.kind)) {
      out.insert(row_key(kCases, {step.due, id}));
      out.insert(row_key(kClaimsByCase, {key_of_case_name(case_name(step, claim)), id}));
    } else {
      out.insert(row_key(kOpenWork, {claim.reporter, id}));
    }
  }
  if (!may_see(services, claim)) return out;
  out.insert(row_key(kClaimsByPhase, {claim.phase, id}));
  for (const contracts::ClaimPhase phase : {claim.phase, kAnyPhase}) {
    out.insert(row_key(kClaimsByTime, {phase, {newest_first(claim.filed_at), id}}));
    for (const InstitutionId& party : {claim.reporter, claim.insurer()}) {
      if (party == services.self) continue;
      out.insert(row_key(kClaimsOfParties, {party, {phase, {newest_first(claim.filed_at), id}}}));
    }
  }
  if (claim.insurer() == services.self) {
    add_letter_keys(rows, out);
    add_payout_case_keys(services, id, out);
    for (const CivilMonth month : months_of_claim(services, rows))
      out.insert(row_key(kClaimsOfMonths, {month, id}));
  }
  out.insert(row_key(kClaimsOfPolicies, {claim.policy, id}));
  return out;
}

}  // namespace

bool may_see(const Services& services, const contracts::ClaimState& claim) {
  if (claim.insurer() == services.self || claim.reporter == services.self) return true;
  const auto own = contracts::find_institution(services.state(), services.self);
  return own && (own->is(ledger::InstitutionKind::regulator) ||
                 own->is(ledger::InstitutionKind::medical_insurance));
}

void ClaimIndex::update(const claims::ClaimRows& rows,
                        const std::vector<claims::Step>& steps) const {
  index_payouts(services_, rows.id, rows.claim);
  const std::set<Bytes> wanted = index_keys(services_, rows, steps);
  const IndexKeys keys{{}, {wanted.begin(), wanted.end()}};
  // If the row cannot be read, keys remain that readers skip.
  const auto stored = services_.store.get(kIndexedClaims, rows.id);
  const std::vector<Bytes> before = stored && *stored ? (*stored)->keys : std::vector<Bytes>();
  if (keys.keys == before) return;
  Changes changes;
  for (const Bytes& key : before) {
    if (!wanted.contains(key)) changes.erase_row(key);
  }
  for (const Bytes& key : wanted) {
    if (!std::ranges::binary_search(before, key)) changes.put_plain(key, {});
  }
  wanted.empty() ? changes.erase(kIndexedClaims, rows.id)
                 : changes.put(kIndexedClaims, rows.id, keys);
  services_.store.commit_later(std::move(changes));
}

std::optional<Height> ClaimIndex::open(Height cursor) {
  const auto stored = services_.store.get(kIndexedUpTo, kIndexVersion);
  // The events before a snapshot and those of pruned blocks may not be here.
  const ledger::Chain& chain = services_.chain;
  const Height pruned{std::max<std::uint64_t>(chain.first_block().value, 1) - 1};
  const Height needed = std::max({cursor, chain.base(), pruned});
  const bool is_complete = stored && *stored && **stored >= needed;
  if (!is_complete) {
    services_.store.erase(kIndexedUpTo, kIndexVersion);
    build_record_index(services_);
    index_reported_stays(services_);
  }
  is_complete_ = is_complete;
  progress_.notify();
  return is_complete ? std::nullopt : std::optional(needed);
}

bool ClaimIndex::is_complete() const { return is_complete_; }

void ClaimIndex::complete() {
  is_complete_ = true;
  progress_.notify();
}

void ClaimIndex::reach(Height height) {
  reached_ = height;
  progress_.notify();
}

void ClaimIndex::reach_records(Height height) {
  records_reached_ = height;
  progress_.notify();
}

void ClaimIndex::save() const {
  if (!is_complete_) return;
  Changes changes;
  changes.put(kIndexedUpTo, kIndexVersion, std::max(reached_.load(), services_.chain.base()));
  services_.store.commit_later(std::move(changes));
}

Result<void> ClaimIndex::wait() const {
  const Height wanted = services_.chain.height();
  const auto start = std::chrono::steady_clock::now();
  if (!progress_.wait_until([this] { return is_complete(); }, start + kBuildingMax)) {
    return fail(Errc::busy,
                "this node is still building its indexes, as it does once after an update "
                "or a restore; try again in a minute");
  }
  // A node that is further behind is catching up, and its lists are as old as its other answers.
  progress_.wait_until([&] { return reached_.load() >= wanted; }, start + kLagMax);
  return ok();
}

Result<void> ClaimIndex::wait_for_records(std::chrono::milliseconds timeout) const {
  const Height wanted = services_.chain.certified_height();
  const auto end = std::chrono::steady_clock::now() + timeout;
  if (progress_.wait_until([&] { return records_reached_.load() >= wanted; }, end)) return ok();
  return fail(Errc::busy,
              "this node is catching up or building its indexes, as it does after an update, a "
              "restore or a long stop; try again in a minute");
}

}  // namespace baolian::node
