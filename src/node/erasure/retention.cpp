#include "node/erasure/retention.h"

#include <algorithm>
#include <optional>
#include <set>
#include <vector>

#include "claims/claim_rows.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "node/claims/years/families.h"
#include "node/claims/years/owed_grants.h"
#include "node/records/access/record_index.h"
#include "node/runtime/tables/destruction_tables.h"

namespace baolian::node {
namespace {

/// Keeps the record for the day of `from` and for so many days after it.
void retain(const Services& services, TimeMs from, std::uint64_t days, Retention& out) {
  const std::uint32_t first = contracts::civil_day(from, services.genesis.utc_offset_minutes);
  out.until_day = std::max(out.until_day, first + static_cast<std::uint32_t>(days) + 1);
}

/// No entry that a snapshot skipped is newer.
TimeMs time_of_snapshot(const ledger::Chain& chain) {
  const auto base = chain.base() == Height{} ? std::nullopt : chain.header(chain.base());
  return base ? base->timestamp : chain.header(chain.height())->timestamp;
}

/// Skips denials, or anybody could prolong the retention by asking. A lost entry counts.
TimeMs last_entry_of_claim(const ledger::Chain& chain, const ClaimId& id) {
  const ledger::LogId log{ledger::LogKind::claim, contracts::id_cast<Hash>(id)};
  for (std::uint64_t count = chain.log_frontier(log).count; count > chain.first_log_index(log);
       --count) {
    const auto last = chain.log_entries(log, {}, TimeMs{UINT64_MAX}, count - 1, 1);
    if (last.empty()) break;
    const ledger::LogEntry& entry = last.front().entry;
    const auto leaves = chain.read_leaves(entry.height);
    if (!leaves || entry.operation >= leaves->size()) return entry.time;
    const auto receipt = or_throw(decode<ledger::Receipt>((*leaves)[entry.operation].receipt));
    if (!contracts::find_event<contracts::Denied>(receipt)) return entry.time;
  }
  return time_of_snapshot(chain);
}

/// When this institution last received the record under an order. Grants leave the state, so only
/// the blocks know. A receipt counts unless they show another basis.
std::optional<TimeMs> last_receipt_under_order(const Services& services, const RecordId& id) {
  const ledger::Chain& chain = services.chain;
  const ledger::LogId log{ledger::LogKind::reads_of_record, contracts::id_cast<Hash>(id)};
  std::optional<TimeMs> out;
  if (chain.first_log_index(log) > 0) out = time_of_snapshot(chain);
  std::set<GrantId> without_order;
  constexpr std::size_t kPage = 1'000;
  for (std::uint64_t next = 0;;) {
    const auto entries = chain.log_entries(log, {}, TimeMs{UINT64_MAX}, next, kPage);
    for (const auto& [index, entry] : entries) {
      next = index + 1;
      const auto leaves = chain.read_leaves(entry.height);
      if (!leaves || entry.operation >= leaves->size()) {
        out = entry.time;
        continue;
      }
      const auto receipt = or_throw(decode<ledger::Receipt>((*leaves)[entry.operation].receipt));
      const auto granted = contracts::find_event<contracts::Granted>(receipt);
      if (granted && granted->attestation != contracts::Attestation::legal_order)
        without_order.insert(granted->grant);
      const auto received = contracts::find_event<contracts::Received>(receipt);
      if (received && received->reader == services.self && !without_order.contains(received->grant))
        out = entry.time;
    }
    if (entries.size() < kPage) return out;
  }
}

/// The policies whose bills can change the claim's grant. Only the insurer knows those under the
/// person's other pseudonyms, and those of relatives.
Result<std::vector<PolicyId>> policies_around(const Services& services,
                                              const contracts::ClaimState& claim) {
  if (claim.insurer() == services.self) {
    TRY(std::vector<PolicyId> out, policies_of_year(services, claim.policy));
    TRY(const auto family, policies_of_relatives(services, out));
    out.append_range(family);
    return out;
  }
  const ledger::StateReader& state = services.state();
  std::set<PolicyId> ids = {claim.policy};
  ledger::for_each_row(state, contracts::keys::subject_policies(claim.subject),
                       [&](const ledger::KeyValue& row) {
                         ids.insert(contracts::keys::last_id<PolicyId>(row.key));
                       });
  claims::CoverPeriods periods;
  for (const PolicyId& id : ids) {
    const auto policy = contracts::find_policy(state, id);
    if (policy && policy->product == claim.product)
      periods.push_back(claims::cover_period(state, id, *policy));
  }
  std::ranges::stable_sort(periods, {}, [](const auto& one) { return one.policy.enrolled_at; });
  return claims::year_of(std::move(periods), claim.policy);
}

/// Keeps the record while a bill of the claim's policy year can be corrected or decided.
Result<void> retain_for_year(const Services& services, const contracts::ClaimState& claim,
                             Retention& out) {
  const ledger::StateReader& state = services.state();
  TRY(const std::vector<PolicyId> policies, policies_around(services, claim));
  TRY(const auto filed, services.store.keys_of(kAllClaimsOfPolicies, policies));
  std::set<EncounterId> stays = {claim.encounter};
  for (const auto& [policy, id] : filed) {
    if (const auto other = contracts::find_claim(state, id)) stays.insert(other->encounter);
  }
  for (const EncounterId& id : stays) {
    const auto stay = contracts::find_encounter(state, id);
    if (stay && !contracts::is_erased(state, stay->payload.record))
      retain(services, stay->lapses_at, 0, out);
    // The decision of an earlier payer opens the claims of later ones.
    for (const claims::ClaimOfStay& one : claims::claims_of_stay(state, id)) {
      if (!contracts::is_decided(one.claim.phase) && !contracts::is_over(one.claim.phase))
        out.awaits_claim = true;
    }
  }
  return ok();
}

bool may_owe_other_grant(const Services& services, const OwedGrants& grants, const ClaimId& id) {
  const auto rows = claims::read_claim(services.state(), services.epoch(), id);
  if (!rows || rows->claim.insurer() != services.self || !rows->payout) return false;
  const auto owed = grants.owed(*rows);
  const auto is_held = grants.is_held(rows->claim.policy);
  return !owed || !is_held || *is_held ||
         (owed->cause && owed->cause != contracts::CauseKind::money);
}

}  // namespace

Result<Retention> retention_of(const Services& services, const OwedGrants& grants,
                               const RecordId& id, const contracts::RecordState& record) {
  const Config& config = services.config;
  const bool is_own = record.custodian == services.self;
  const auto newest = record_facts(services.state(), {id, record.newest_version});
  const auto institution = contracts::find_institution(services.state(), services.self);
  if (!newest || !institution) return fail(Errc::not_found, "the record is not on the chain");
  Retention out;
  if (is_own && config.keep_own_days > 0)
    retain(services, newest->version.registered_at, config.keep_own_days, out);
  const bool takes_orders = institution->is(ledger::InstitutionKind::regulator) ||
                            institution->is(ledger::InstitutionKind::medical_insurance);
  if (!is_own && takes_orders && config.keep_claim_days > 0) {
    const auto received = last_receipt_under_order(services, id);
    if (received) retain(services, *received, config.keep_claim_days, out);
  }
  for (const ClaimId& claim_id : claims_of_record(services, id)) {
    const auto claim = contracts::find_claim(services.state(), claim_id);
    // A doctor's copy of another hospital's bill belongs to no claim file.
    if (!claim ||
        (!is_own && claim->insurer() != services.self && claim->reporter != services.self))
      continue;
    if (config.keep_claim_days > 0)
      retain(services, last_entry_of_claim(services.chain, claim_id), config.keep_claim_days, out);
    if (contracts::is_over(claim->phase)) continue;
    if (claim->phase != contracts::ClaimPhase::closed ||
        may_owe_other_grant(services, grants, claim_id))
      out.awaits_claim = true;
    TRY(retain_for_year(services, *claim, out));
  }
  return out;
}

}  // namespace baolian::node
