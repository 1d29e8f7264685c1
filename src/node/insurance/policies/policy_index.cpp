#include "node/insurance/policies/policy_index.h"

#include <algorithm>
#include <map>
#include <set>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/policies.h"
#include "node/claims/common/bill_consent.h"
#include "node/claims/common/changed_policies.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/base/state_pass.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::PolicyPhase;
using contracts::PolicyState;

struct IndexedPolicy {
  Version<1> version{};
  std::uint8_t phase = 0;
  TimeMs open_until{};
  Hash count{};

  FIELDS(IndexedPolicy){FIELD(phase, "in kPoliciesByPhase"),
                        FIELD(open_until, "in kUnconfirmedPolicies; 0: it is not there"),
                        FIELD(count, "in kEnrolmentCounts")};
};

constexpr Table<PolicyId, IndexedPolicy> kPolicyKeys{292, "policy_keys", TableClass::index};
using PhaseKey = std::pair<ProductId, std::pair<PolicyPhase, PolicyId>>;
constexpr Table<PhaseKey, Mark> kPoliciesByPhase{293, "policies_by_phase", TableClass::index};
/// By the end of the consent, then by the time of the enrolment.
using UnconfirmedKey = std::pair<TimeMs, std::pair<TimeMs, PolicyId>>;
constexpr Table<UnconfirmedKey, Mark> kUnconfirmedPolicies{294, "unconfirmed_policies",
                                                           TableClass::index};
/// By a hash of the facts, under a key of this node.
using CountKey = std::pair<ProductId, Hash>;
constexpr Table<CountKey, EnrolmentCount> kEnrolmentCounts{295, "enrolment_counts",
                                                           TableClass::index};

/// The changes for some policies. Each policy may come only once.
class PolicyChanges {
 public:
  explicit PolicyChanges(const Services& services) : services_(services) {}

  void add(const PolicyId& id, const PolicyState& policy) {
    if (policy.insurer() != services_.self) return;
    const EnrolmentFacts facts = enrolment_facts(services_, id, policy);
    const bool is_open = policy.consent.attestation == contracts::Attestation::grantee_attested &&
                         !facts.is_revoked &&
                         std::ranges::none_of(facts.confirmed, [&](const ConsentPeriod& one) {
                           return one.from == TimeMs{} && one.to >= facts.consent_to;
                         });
    const IndexedPolicy now{{},
                            std::to_underlying(listed_phase(policy)),
                            is_open ? facts.consent_to : TimeMs{},
                            hash_of(facts)};
    const auto before = or_throw(services_.store.get(kPolicyKeys, id));
    if (before == now) return;
    if (before) {
      rows_.erase(kPoliciesByPhase, {policy.product, {PolicyPhase{before->phase}, id}});
      if (before->open_until != TimeMs{})
        rows_.erase(kUnconfirmedPolicies, {before->open_until, {policy.enrolled_at, id}});
      std::uint64_t& policies = count_of({policy.product, before->count}).policies;
      policies -= std::min<std::uint64_t>(policies, 1);
    }
    rows_.put(kPolicyKeys, id, now);
    rows_.put(kPoliciesByPhase, {policy.product, {PolicyPhase{now.phase}, id}}, {});
    if (is_open) rows_.put(kUnconfirmedPolicies, {now.open_until, {policy.enrolled_at, id}}, {});
    EnrolmentCount& count = count_of({policy.product, now.count});
    count.facts = facts;
    ++count.policies;
  }

  void commit() {
    for (const auto& [key, count] : std::exchange(counts_, {})) {
      count.policies == 0 ? rows_.erase(kEnrolmentCounts, key)
                          : rows_.put(kEnrolmentCounts, key, count);
    }
    if (rows_.size() > 0) services_.store.commit_later(std::exchange(rows_, {}));
  }

 private:
  Hash hash_of(const EnrolmentFacts& facts) {
    const auto [known, is_new] = hashes_.try_emplace(encode(facts));
    if (is_new)
      known->second = Hash::from(services_.keys.keyed_hash("enrolment", known->first).view());
    return known->second;
  }

  EnrolmentCount& count_of(const CountKey& key) {
    const auto [known, is_new] = counts_.try_emplace(key);
    if (is_new)
      known->second = or_throw(services_.store.get(kEnrolmentCounts, key)).value_or(known->second);
    return known->second;
  }

  const Services& services_;
  Changes rows_;
  std::map<CountKey, EnrolmentCount> counts_;
  std::map<Bytes, Hash> hashes_;
};

/// The consents that the operation gave, confirmed or revoked.
std::vector<ConsentId> changed_consents(const ledger::Event& event,
                                        const ledger::OperationLeaf& leaf) {
  if (const auto given = contracts::event_as<contracts::ConsentGiven>(event))
    return {given->consent};
  if (const auto revoked = contracts::event_as<contracts::ConsentRevoked>(event))
    return {revoked->consent};
  std::vector<ConsentId> out;
  if (!contracts::event_as<contracts::ConsentsConfirmed>(event)) return out;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return out;
  if (const auto content = contracts::content_of<contracts::ConsentConfirm>(*operation)) {
    for (const auto& one : content->consents) out.push_back(one.id);
  }
  return out;
}

}  // namespace

PolicyPhase listed_phase(const PolicyState& policy) {
  const bool has_ended = policy.phase == PolicyPhase::active && policy.life.ended_at != TimeMs{};
  return has_ended ? kEndedEarly : policy.phase;
}

std::string EnrolmentFacts::consent_state(TimeMs now) const {
  const auto has_now = [now](const ConsentPeriod& one) { return one.from <= now && now < one.to; };
  if (std::ranges::any_of(confirmed, has_now)) return "confirmed";
  if (is_revoked) return "revoked";
  return consent_to <= now ? "consent_over" : answer;
}

EnrolmentFacts enrolment_facts(const Services& services, const PolicyId& id,
                               const PolicyState& policy) {
  const contracts::EnrolmentConsent& own = policy.consent;
  EnrolmentFacts out{
      .day = contracts::civil_day(policy.enrolled_at, services.genesis.utc_offset_minutes),
      .is_attested = own.attested_at != TimeMs{},
      .is_revoked = own.revoked_at != TimeMs{},
      .consent_to = own.to};
  if (out.is_attested && !out.is_revoked) out.confirmed.push_back({TimeMs{}, own.to});
  if (!out.is_attested)
    out.answer = or_throw(services.store.get(kAttestorAnswers, id)).value_or("not_asked");
  find_serving_consent(services.state(), id, policy, /*for_all_stays=*/true,
                       [&](const contracts::ConsentState& one) {
                         const TimeMs from = std::max(one.attested_at, one.terms.from);
                         const bool has_begun = from <= std::max(one.attested_at, services.clock());
                         const ConsentPeriod period{has_begun ? TimeMs{} : from, one.terms.to};
                         if (covers_bills(one, InstitutionId{}, from) &&
                             !std::ranges::contains(out.confirmed, period))
                           out.confirmed.push_back(period);
                         return false;
                       });
  return out;
}

void PolicyIndex::rebuild() {
  if (!api::is_own_kind(services_, ledger::InstitutionKind::insurer)) return;
  const MutexLock lock(mutex_);
  PolicyChanges changes(services_);
  const auto add = [&](const ledger::KeyValue& row) {
    const auto policy = decode<PolicyState>(row.value);
    if (policy) changes.add(contracts::keys::last_id<PolicyId>(row.key), *policy);
  };
  index_state_rows(services_, "policy/", add, [&] { changes.commit(); });
}

void PolicyIndex::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  std::vector<PolicyId> ids = changed_policies(services_.self, event, leaf);
  const std::vector<ConsentId> consents = changed_consents(event, leaf);
  if (!consents.empty() && !api::is_own_kind(services_, ledger::InstitutionKind::insurer)) return;
  const ledger::StateReader& state = services_.state();
  for (const ConsentId& id : consents) {
    const auto consent =
        ledger::read_as<contracts::ConsentState>(state, contracts::keys::consent(id));
    if (!consent) {
      ids.push_back(contracts::enrolled_policy(id));
    } else if (consent->terms.subject.audience == services_.self &&
               consent->attested_at != TimeMs{}) {
      ledger::for_each_row(state, contracts::keys::subject_policies(consent->terms.subject),
                           [&](const ledger::KeyValue& row) {
                             ids.push_back(contracts::keys::last_id<PolicyId>(row.key));
                           });
    }
  }
  if (!ids.empty()) update(ids);
}

void PolicyIndex::update(std::span<const PolicyId> ids) {
  const MutexLock lock(mutex_);
  PolicyChanges changes(services_);
  for (const PolicyId& id : std::set(std::from_range, ids)) {
    if (const auto policy = contracts::find_policy(services_.state(), id)) changes.add(id, *policy);
  }
  changes.commit();
}

Result<std::vector<PolicyId>> PolicyIndex::list(const ProductId& product,
                                                std::optional<PolicyPhase> phase,
                                                const PolicyId& after, std::size_t limit) const {
  constexpr PolicyPhase kPastPhases{UINT8_MAX};
  std::set<PolicyId> out;
  // The keys of one product and phase are ascending. So this merges such runs, and jumps over the
  // rest of each.
  std::pair place{product, std::pair(phase.value_or(kEndedEarly), after)};
  for (bool has_more = true; std::exchange(has_more, false);) {
    TRY(services_.store.find_key(kPoliciesByPhase, place, [&](const auto& key) {
      const auto& [of_phase, id] = key.second;
      if (!product.is_zero() && key.first != product) return true;
      if (phase && of_phase != *phase) {
        place = {key.first, {of_phase < *phase ? *phase : kPastPhases, after}};
      } else if (id <= after) {
        place = {key.first, {of_phase, after}};
      } else if (out.size() == limit && id > *out.rbegin()) {
        place = {key.first, {PolicyPhase(std::to_underlying(of_phase) + 1), after}};
      } else {
        out.insert(id);
        if (out.size() > limit) out.erase(*out.rbegin());
        return false;
      }
      return has_more = true;
    }));
  }
  return std::vector(std::from_range, out);
}

Result<std::vector<PolicyId>> PolicyIndex::unconfirmed(const std::optional<PolicyId>& after,
                                                       std::size_t limit) const {
  std::pair place{services_.clock(), std::pair<TimeMs, PolicyId>()};
  if (after) {
    const auto last = contracts::find_policy(services_.state(), *after);
    if (!last) return api::bad_body("'after' must be `next` of the page before");
    place = {last->consent.to, {last->enrolled_at, *after}};
  }
  TRY(const auto keys, services_.store.keys(kUnconfirmedPolicies, place, limit));
  std::vector<PolicyId> out;
  out.reserve(keys.size());
  for (const auto& key : keys) out.push_back(key.second.second);
  return out;
}

Result<std::vector<std::pair<Hash, EnrolmentCount>>> PolicyIndex::counts(const ProductId& product,
                                                                         const Hash& after,
                                                                         std::size_t limit) const {
  TRY(auto rows, services_.store.scan_of(kEnrolmentCounts, product));
  std::vector<std::pair<Hash, EnrolmentCount>> out;
  for (auto& [key, count] : rows) {
    if (key.second > after && out.size() < limit) out.emplace_back(key.second, std::move(count));
  }
  return out;
}

}  // namespace baolian::node
