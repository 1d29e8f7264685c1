#include "node/claims/hospital/discharges/claim_filer.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <functional>

#include "contracts/codes.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "contracts/parameters.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"
#include "crypto/random.h"
#include "node/persons/correspondence/handed_in_bills.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/founding/pseudonym_keys.h"
#include "node/runtime/store/payout_cases.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;
using contracts::SubjectId;

constexpr std::uint64_t kMinuteMs = 60'000;
constexpr std::uint64_t kTurnEveryMs = 10'000;
constexpr std::uint64_t kLookPauseMs = 200;
constexpr std::uint64_t kAfterFilingMs = 1'000;
constexpr std::size_t kStaysATurn = 1'000;  // about 40 ms
constexpr std::uint64_t kClearEveryMs = 86'400'000;
constexpr std::uint64_t kFiledRoundEveryMs = 60 * kMinuteMs;
constexpr std::size_t kFiledStaysATurn = 50;
constexpr std::size_t kFilingsOfReportMax = 32;

/// True for an enrolment, and for the record of a death, which can correct an earlier one.
bool may_add_cover(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  if (event.kind == static_cast<std::uint16_t>(contracts::EventKind::enrolled)) return true;
  if (!contracts::event_as<contracts::PoliciesEnded>(event)) return false;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return false;
  const auto end = contracts::content_of<contracts::PoliciesEnd>(*operation);
  return end && end->died_on;
}

/// Pseudonyms of the persons whose policies or consents the operation changed. A consent that only
/// its grantee signed has no effect, and anybody can give thousands of them.
std::vector<SubjectId> subjects_of(const ledger::StateReader& state, const ledger::Event& event,
                                   const ledger::OperationLeaf& leaf) {
  if (const auto given = contracts::event_as<contracts::ConsentGiven>(event)) {
    if (given->attestation == contracts::Attestation::grantee_attested) return {};
    return {given->subject};
  }
  std::vector<SubjectId> out;
  const bool names_them =
      may_add_cover(event, leaf) ||
      event.kind == static_cast<std::uint16_t>(contracts::EventKind::consents_confirmed) ||
      event.kind == static_cast<std::uint16_t>(contracts::EventKind::premiums_answered);
  if (!names_them) return out;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return out;
  const auto add_insured = [&](const PolicyId& id) {
    if (const auto policy = contracts::find_policy(state, id)) out.push_back(policy->subject);
  };
  if (const auto enrolled = contracts::content_of<contracts::PoliciesEnrol>(*operation)) {
    for (const auto& line : enrolled->lines) out.push_back(line.subject);
  } else if (const auto confirmed = contracts::content_of<contracts::ConsentConfirm>(*operation)) {
    for (const auto& reference : confirmed->consents) {
      const auto consent = contracts::find_consent(state, reference.id);
      if (consent) out.push_back(consent->terms.subject);
    }
  } else if (const auto paid = contracts::content_of<contracts::PoliciesPremium>(*operation)) {
    for (const PolicyId& id : paid->policies) add_insured(id);
  } else if (const auto ended = contracts::content_of<contracts::PoliciesEnd>(*operation)) {
    for (const contracts::EndLine& line : ended->lines) add_insured(line.policy);
  }
  return out;
}

/// The time until which the chain would refuse the same filing again.
TimeMs refused_until(const ledger::Receipt& refusal, TimeMs now) {
  if (refusal.status != ledger::ReceiptStatus::rejected) return now + kMinuteMs;
  const bool may_pass =
      refusal.code == static_cast<std::uint16_t>(contracts::Code::too_many_claims);
  return may_pass ? now + 60 * kMinuteMs : TimeMs{UINT64_MAX};
}

struct UnfiledPolicy {
  PolicyId id;
  contracts::PolicyState state;
  bool is_per_claim = false;  ///< it needs a consent for this very stay
};

struct ClaimWithdrawal {
  TimeMs at{};
  bool is_requested = true;  ///< by the person; otherwise a revocation has ended the claim
};

/// Policies of one insurer that cover a day of the stay and have no claim for it.
struct UnfiledPolicies {
  std::vector<UnfiledPolicy> policies;
  std::vector<PolicyId> pending;             ///< they would, once their premium is debited
  std::vector<ClaimWithdrawal> withdrawals;  ///< of claims for this stay
};

/// The consents that cover a stay, the preferred one first.
using RankedConsents = std::multimap<int, contracts::ConsentState, std::greater<>>;

/// The last entry of the claim's log.
ClaimWithdrawal logged_withdrawal(const Services& services, const ClaimId& claim) {
  const ledger::LogId log{ledger::LogKind::claim, contracts::id_cast<Hash>(claim)};
  const std::uint64_t count = services.chain.log_frontier(log).count;
  const auto last = count > 0
                        ? services.chain.log_entries(log, {}, TimeMs{UINT64_MAX}, count - 1, 1)
                        : std::vector<ledger::PositionedEntry>{};
  if (!last.empty()) {
    const ledger::LogEntry& entry = last.front().entry;
    const auto leaves = services.chain.shared_leaves(entry.height);
    if (!leaves || entry.operation >= leaves->size()) return {entry.time};
    const auto operation = decode<ledger::Operation>((*leaves)[entry.operation].operation);
    return {entry.time, !operation || contracts::content_of<contracts::ClaimsWithdraw>(*operation)};
  }
  // The entry is older than the snapshot with which this chain began.
  const auto base = services.chain.header(services.chain.base());
  return {base ? base->timestamp : TimeMs{}};
}

/// A consent for one stay asks for its claim, maybe after an earlier withdrawal. Its revocation
/// takes that wish back, so only a newer consent for the stay counts.
ClaimWithdrawal withdrawal_of(const Services& services, const ClaimId& id,
                              const contracts::ClaimState& claim) {
  const ClaimWithdrawal logged = logged_withdrawal(services, id);
  const auto consent = contracts::find_consent(services.state(), claim.consent);
  if (logged.is_requested || !consent || !consent->terms.encounter) return logged;
  return {consent->attested_at};
}

/// Compares days, because the chain knows only the months of a stay. Otherwise an insurer would
/// learn of a stay although its cover includes no day of it.
UnfiledPolicies find_unfiled(const Services& services, const UnfiledEncounter& stay,
                             const SubjectId& subject, bool with_filed) {
  const ledger::StateReader& state = services.state();
  UnfiledPolicies out;
  const auto rows = state.scan(keys::subject_policies(subject),
                               keys::subject_policies_from(subject, stay.admitted_day),
                               contracts::kPoliciesScannedMax);
  for (const ledger::KeyValue& row : rows) {
    const auto id = keys::last_id<PolicyId>(row.key);
    const auto policy = contracts::find_policy(state, id);
    if (!policy || !policy->holds_its_days() || policy->from_day > stay.discharged_day) continue;
    if (policy->phase == contracts::PolicyPhase::pending) {
      out.pending.push_back(id);
      continue;
    }
    const auto filed =
        ledger::read_as<contracts::ClaimPointer>(state, keys::encounter_claim(stay.encounter, id));
    if (filed) {
      const auto claim = contracts::find_claim(state, filed->claim);
      if (!claim || !(with_filed || contracts::is_over(claim->phase))) continue;
      if (claim->phase == contracts::ClaimPhase::withdrawn)
        out.withdrawals.push_back(withdrawal_of(services, filed->claim, *claim));
    }
    const auto product = contracts::find_product(state, policy->product, policy->product_version);
    const bool is_per_claim =
        product && product->authorization == contracts::ClaimAuthorization::per_claim;
    out.policies.push_back({id, *policy, is_per_claim});
  }
  return out;
}

/// Prefers a consent for this stay to a general one, because some products require it. Then prefers
/// one that this hospital or a medical-insurance bureau attested, because any other hospital could
/// revoke its own, and one that lets programs read. After a withdrawal, a later consent must be
/// for this stay: a general one does not say that the person wants this claim again. A revocation
/// ends only one consent, so those that the person has kept still count.
RankedConsents consents_for(const Services& services, const UnfiledEncounter& stay,
                            const SubjectId& subject,
                            const std::vector<ClaimWithdrawal>& withdrawals) {
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  RankedConsents out;
  services.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
    const auto& terms = consent.terms;
    const bool is_of_stay = terms.encounter == stay.encounter;
    const bool is_wanted = std::ranges::all_of(withdrawals, [&](const ClaimWithdrawal& one) {
      return consent.attested_at > one.at ? is_of_stay : !one.is_requested;
    });
    const bool covers = is_wanted && covers_bills(consent, services.self, now);
    if (!covers || (terms.encounter && !is_of_stay)) return;
    const auto attestor = contracts::find_institution(services.state(), consent.attested_by);
    const bool is_known_here =
        consent.attested_by == services.self ||
        (attestor && attestor->is(ledger::InstitutionKind::medical_insurance));
    const bool may_program_read = terms.automatic != contracts::AutomaticReading::refused;
    out.emplace((is_of_stay ? 4 : 0) + (is_known_here ? 2 : 0) + (may_program_read ? 1 : 0),
                consent);
  });
  return out;
}

bool may_file_under(const Services& services, const contracts::ConsentState& consent,
                    const UnfiledPolicy& policy) {
  return (consent.terms.encounter || !policy.is_per_claim) &&
         contracts::serves_policy(services.state(), consent, policy.id, policy.state);
}

/// Adds the filings that give these policies their claims. Returns whether each has a consent.
bool choose_filings(const Services& services, const RankedConsents& consents,
                    const std::vector<UnfiledPolicy>& policies,
                    std::vector<contracts::Filing>& out) {
  std::vector<UnfiledPolicy> left = policies;
  const auto takes_some = [&](const contracts::ConsentState& consent) {
    return std::erase_if(left, [&](const UnfiledPolicy& one) {
             return may_file_under(services, consent, one);
           }) > 0;
  };
  std::map<ConsentId, const contracts::ConsentState*> chosen;
  for (const auto& [rank, consent] : consents) {
    if (takes_some(consent)) chosen.emplace(consent.terms.id, &consent);
  }
  const bool has_all = left.empty();
  // The chain takes the filings in this order, and refuses one for which no policy is left.
  left = policies;
  for (const auto& [id, consent] : chosen) {
    if (takes_some(*consent)) out.push_back({consent->terms.subject, id});
  }
  return has_all;
}

/// Moves the policies that one of the consents serves to `out`.
void take_served(const Services& services, const RankedConsents& consents, UnfiledPolicies& unfiled,
                 std::vector<PolicyId>& out) {
  std::erase_if(unfiled.policies, [&](const UnfiledPolicy& policy) {
    const bool is_served = std::ranges::any_of(
        consents, [&](const auto& one) { return may_file_under(services, one.second, policy); });
    if (is_served) out.push_back(policy.id);
    return is_served;
  });
}

/// A policy without cover for visits would pay 0. So its insurer does not get the bill, and nobody
/// waits for its decision, consent or premium.
void leave_out_for_visit(const VisitCovers& visits, UnfiledPolicies& unfiled) {
  const Services& services = visits.services;
  std::erase_if(unfiled.policies, [&](const UnfiledPolicy& policy) {
    return visits.of_policy(policy.state) == false;
  });
  std::erase_if(unfiled.pending, [&](const PolicyId& id) {
    const auto policy = contracts::find_policy(services.state(), id);
    return policy && visits.of_policy(*policy) == false;
  });
}

Person person_of_stay(const Services& services, const UnfiledEncounter& stay) {
  return services.pseudonyms.known(stay.person,
                                   PersonScope::of_stay(stay.admitted_day, stay.discharged_day));
}

/// Whether a present insurer may have a policy for the stay under an old key that this node lacks.
bool lacks_old_key(const Services& services, const UnfiledEncounter& stay) {
  const auto calendar = services.pseudonyms.calendar();
  const PersonScope scope = PersonScope::of_stay(stay.admitted_day, stay.discharged_day);
  if (!services.subjects.are_wanted() || calendar->of_day(scope.first_day)) return false;
  const ledger::Members members = services.members();
  const auto own = members.institution(services.self);
  if (own == nullptr) return false;
  const auto is_of_present = [&](const PseudonymKey& key) {
    return !key.insurer.is_zero() && members.institution(key.insurer) != nullptr;
  };
  return std::ranges::any_of(missing_keys(services.genesis, *own, services.subjects),
                             is_of_present) ||
         (!services.pseudonyms.are_evaluated() &&
          !joined_key_warnings(services.genesis, members, *own, services.subjects).empty());
}

}  // namespace

Subjects subjects_of_stay(const Services& services, const UnfiledEncounter& stay) {
  return services.pseudonyms.known(stay.person).lasting();
}

bool has_confirmed_consent(const Services& services, const PolicyId& id, bool for_all_stays) {
  const ledger::StateReader& state = services.state();
  const auto policy = contracts::find_policy(state, id);
  if (!policy) return false;
  // An idle chain makes no blocks.
  const TimeMs now =
      std::max(services.clock(), services.chain.header(services.chain.height())->timestamp);
  return find_serving_consent(state, id, *policy, for_all_stays, [now](const auto& consent) {
    return covers_bills(consent, InstitutionId{}, now);
  });
}

bool find_serving_consent(const ledger::StateReader& state, const PolicyId& id,
                          const contracts::PolicyState& policy, bool for_all_stays,
                          const std::function<bool(const contracts::ConsentState&)>& visit) {
  if (visit(contracts::consent_of(id, policy))) return true;
  // A guardian consents at a counter, and so does a person who has revoked.
  return ledger::find_row(
      state, keys::subject_consents(policy.subject), [&](const ledger::KeyValue& row) {
        const auto one = contracts::find_consent(state, keys::last_id<ConsentId>(row.key));
        return one && one->attested_at > policy.consent.revoked_at &&
               !(for_all_stays && one->terms.encounter) &&
               contracts::serves_policy(state, *one, id, policy) && visit(*one);
      });
}

std::vector<CoveringPolicy> covering_policies(const Services& services,
                                              const UnfiledEncounter& stay) {
  std::vector<CoveringPolicy> out;
  for (const SubjectId& subject : person_of_stay(services, stay).lasting()) {
    if (subject.audience.is_zero()) continue;
    const UnfiledPolicies found = find_unfiled(services, stay, subject, /*with_filed=*/true);
    if (found.policies.empty()) continue;
    const RankedConsents consents = consents_for(services, stay, subject, found.withdrawals);
    for (const UnfiledPolicy& policy : found.policies) {
      const auto best = std::ranges::find_if(
          consents, [&](const auto& one) { return may_file_under(services, one.second, policy); });
      const bool has_consent = best != consents.end();
      const bool may_program_read =
          has_consent && best->second.terms.automatic != contracts::AutomaticReading::refused;
      out.push_back({policy.id, policy.state, has_consent, may_program_read});
    }
  }
  return out;
}

std::vector<PolicyId> pending_policies(const Services& services, const UnfiledEncounter& stay) {
  std::vector<PolicyId> out;
  for (const SubjectId& subject : person_of_stay(services, stay).lasting()) {
    const auto found = find_unfiled(services, stay, subject, /*with_filed=*/true).pending;
    out.insert(out.end(), found.begin(), found.end());
  }
  return out;
}

ClaimFiler::ClaimFiler(const Services& services, UnfiledEncounters& stays,
                       const ClaimantIndex& claimants, NotificationOutbox& notices,
                       VisitCovers visits)
    : services_(services),
      stays_(stays),
      claimants_(claimants),
      notices_(notices),
      visits_(std::move(visits)),
      filings_(services.reconciler,
               {.name = "filings",
                .concurrency = kEventLoop,
                .rescan_ms = kTurnEveryMs,
                .page_pause_ms = kTurnEveryMs},
               std::bind_front(&ClaimFiler::scan, this),
               std::bind_front(&ClaimFiler::reconcile, this)),
      filed_(services.reconciler, {.name = "filed_stays", .concurrency = kEventLoop},
             [this] { return check_filed(); }),
      lapsed_(services.reconciler, {.name = "lapsed_stays", .concurrency = kEventLoop},
              [this] { return forget_lapsed(); }) {
  const auto own = services.members().institution(services.self);
  if (own == nullptr) return;
  for (const std::string& text : missing_key_warnings(services.genesis, *own, services.subjects)) {
    spdlog::warn("{}", text);
  }
  for (const auto& key : missing_keys(services.genesis, *own, services.subjects)) {
    if (key.insurer.is_zero()) continue;
    insurers_without_key_ += (insurers_without_key_.empty() ? "" : ", ") + key.name;
  }
}

/// Whether this hospital corrected the stay to another person. The chain refuses that after a
/// decision, but no further insurer may get the bill under this person's name.
bool ClaimFiler::is_of_other_person(const UnfiledEncounter& stay) const {
  const auto reported = contracts::find_encounter(services_.state(), stay.encounter);
  const auto later = reported ? claimants_.later_persons(reported->payload.record)
                              : Result<std::set<std::string>>(std::set<std::string>());
  return !later || std::any_of(later->begin(), later->end(), [&](const std::string& person) {
    return vault::normalize_person_id(person) != vault::normalize_person_id(stay.person);
  });
}

ClaimFiler::Fileable ClaimFiler::find(const UnfiledEncounter& stay) const {
  return find_for(person_of_stay(services_, stay), stay);
}

VisitCover ClaimFiler::cover_of_visit(const UnfiledEncounter& visit) const {
  return visits_.of_visit(
      visit, !lacks_old_key(services_, visit) && person_of_stay(services_, visit).is_complete);
}

ClaimFiler::Fileable ClaimFiler::find_for(const Person& person,
                                          const UnfiledEncounter& stay) const {
  Fileable out;
  if (is_of_other_person(stay)) return out;
  const auto reported = contracts::find_encounter(services_.state(), stay.encounter);
  if (reported && contracts::is_erased(services_.state(), reported->payload.record)) return out;
  if (reported && contracts::home_of_bill(services_.state(), reported->payload.record)) return out;
  // The report commits to the whole list, so a claim cannot leave an erased document out.
  for (const contracts::RecordRef& one : stay.records) {
    if (contracts::is_erased(services_.state(), one.record)) return out;
  }
  out.lacks_secrets = !person.is_complete;
  const bool is_visit = services_.store.has(kOrdinaryVisits, stay.encounter);
  for (const SubjectId& subject : person.lasting()) {
    const InstitutionId& audience = subject.audience;
    if (audience.is_zero()) continue;
    UnfiledPolicies unfiled = find_unfiled(services_, stay, subject, /*with_filed=*/false);
    if (unfiled.policies.empty() && unfiled.pending.empty()) continue;
    const RankedConsents consents = consents_for(services_, stay, subject, unfiled.withdrawals);
    if (is_visit) leave_out_for_visit(visits_, unfiled);
    out.awaits_premium |= !unfiled.pending.empty();
    if (unfiled.policies.empty()) continue;
    const contracts::Standing standing = contracts::standing_of(services_.state(), audience);
    if (!contracts::may_act(standing)) {
      // A suspended insurer can come back. So the stay waits.
      if (standing == contracts::Standing::suspended) out.policies += unfiled.policies.size();
      out.gone.push_back(audience);
      continue;
    }
    if (audience == services_.self) take_served(services_, consents, unfiled, out.own_policies);
    out.policies += unfiled.policies.size();
    const bool has_all = choose_filings(services_, consents, unfiled.policies, out.filings);
    out.lacks_consent |= !has_all && unfiled.withdrawals.empty();
  }
  std::sort(out.filings.begin(), out.filings.end());
  // The next look at the stay files the others.
  out.filings.resize(std::min(out.filings.size(), kFilingsOfReportMax));
  return out;
}

Result<contracts::Disclosure> ClaimFiler::disclose(const UnfiledEncounter& stay) const {
  contracts::Disclosure out;
  const Person person = person_of_stay(services_, stay);
  TRY(out.care_subject, person.visit(stay.admitted_day));
  out.records = stay.records;
  out.list_salt = stay.list_salt;
  TRY(out.day_tags, person.day_tags(stay.admitted_day, stay.discharged_day));
  return out;
}

std::vector<ledger::Operation> ClaimFiler::registrations(const UnfiledEncounter& stay) const {
  std::vector<ledger::Operation> out;
  const auto subject = person_of_stay(services_, stay).visit(stay.admitted_day);
  if (!subject) return out;
  for (std::size_t i = 0; i < stay.records.size(); ++i) {
    if (record_facts(services_.state(), stay.records[i])) continue;
    contracts::RecordsRegister content;
    content.record = stay.records[i];
    content.subject = *subject;
    content.record_class = contracts::RecordClass::document;
    content.level = kPayloadLevel;
    content.commitment = stay.record_commitments[i];
    content.vault = services_.vault_member;
    out.push_back(contracts::make_operation(content, crypto::random_id<RequestId>()));
  }
  return out;
}

void ClaimFiler::look_at(const UnfiledEncounter& stay) {
  const auto encounter = contracts::find_encounter(services_.state(), stay.encounter);
  if (!encounter) return;  // not reported yet
  const Commitment list = stay.list();
  const TimeMs now = services_.chain.header(services_.chain.height())->timestamp;
  // Another report of the stay was accepted, or this one has lapsed.
  if (encounter->record_list != list || encounter->lapses_at < now) return forget(stay);
  if (encounter->invoices.empty()) return forget(stay);  // reversed; its next version files again
  if (is_of_other_person(stay)) return;  // it waits, because the hospital may take that back
  const Fileable fileable = find(stay);
  open_own_case(stay, fileable);
  // A policy with an insurer whose key is missing cannot be seen.
  const bool is_complete = fileable.policies == 0 && !fileable.awaits_premium &&
                           !fileable.lacks_secrets && insurers_without_key_.empty();
  if (encounter->claims > 0 && is_complete) return put_aside(stay, encounter->lapses_at);
  if (fileable.filings.empty()) return;
  auto disclosure = disclose(stay);
  if (!disclosure) return;
  // Some day tags are random, and a stay keeps its pseudonym when its days are corrected.
  if (encounter->care_subject) {
    disclosure->care_subject = *encounter->care_subject;
    disclosure->day_tags = encounter->day_tags;
  }
  std::vector<ledger::Operation> operations = registrations(stay);
  for (const auto& filing : fileable.filings) {
    const contracts::ClaimsFile content{{}, stay.encounter, filing, *disclosure};
    operations.push_back(contracts::make_operation(content, crypto::random_id<RequestId>()));
  }
  if (!begin(list, fileable)) return;
  services_.submitter.submit(
      services_.gateway_key(), std::move(operations),
      [this, stay, fileable](const auto& outcomes) { end(stay, fileable, outcomes); });
}

void ClaimFiler::open_own_case(const UnfiledEncounter& stay, const Fileable& fileable) const {
  if (fileable.own_policies.empty()) return;
  const OwnStay row{{}, stay.list(), stay.admitted_day, fileable.own_policies};
  const auto stored = services_.store.get(kOwnStays, stay.encounter);
  if (stored && *stored == row) return;
  services_.store.put(kOwnStays, stay.encounter, row);
}

void ClaimFiler::forget(const UnfiledEncounter& stay) {
  stays_.forget(stay);
  const std::lock_guard lock(mutex_);
  refused_.erase(stay.list());
}

void ClaimFiler::put_aside(const UnfiledEncounter& stay, TimeMs lapses_at) {
  stays_.put_aside(stay, lapses_at);
  const std::lock_guard lock(mutex_);
  refused_.erase(stay.list());
}

/// Makes stays of this hospital wait for a filing again after their claims were withdrawn.
void ClaimFiler::bring_back(const ledger::Event& event) {
  std::vector<ClaimId> claims;
  if (const auto one = contracts::event_as<contracts::ClaimWithdrawn>(event)) {
    claims.push_back(one->claim);
  } else if (const auto several = contracts::event_as<contracts::ClaimsWithdrawn>(event)) {
    for (const auto& claim : several->claims) claims.push_back(claim.claim);
  }
  for (const ClaimId& id : claims) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (!claim || claim->reporter != services_.self) continue;
    const auto encounter = contracts::find_encounter(services_.state(), claim->encounter);
    if (encounter) stays_.bring_back(claim->encounter, encounter->lapses_at);
  }
}

/// Returns false if a filing of the stay is in progress, or if the same one was refused.
bool ClaimFiler::begin(const Commitment& list, const Fileable& fileable) {
  const std::lock_guard lock(mutex_);
  const auto refused = refused_.find(list);
  if (refused != refused_.end()) {
    if (refused->second.of == fileable && services_.clock() < refused->second.until) return false;
    refused_.erase(refused);
  }
  return under_way_.insert(list).second;
}

void ClaimFiler::end(const UnfiledEncounter& stay, const Fileable& fileable,
                     const Result<std::vector<OperationOutcome>>& outcomes) {
  const Commitment list = stay.list();
  const TimeMs now = services_.clock();
  {
    const std::lock_guard lock(mutex_);
    under_way_.erase(list);
    std::optional<TimeMs> until;  // the earliest of all refusals
    for (std::size_t i = 0; outcomes && i < outcomes->size(); ++i) {
      const ledger::Receipt& receipt = (*outcomes)[i].receipt;
      if (receipt.status == ledger::ReceiptStatus::applied) continue;
      const TimeMs one = refused_until(receipt, now);
      if (!until || one < *until) until = one;
    }
    if (until) refused_[list] = {fileable, *until};
  }
  // Look again: the stay may be complete, or a consent may have arrived in the meantime.
  filings_.enqueue_at(list, now + kAfterFilingMs);
}

/// A notice is posted once, so processing the event again is harmless.
void ClaimFiler::invite(const contracts::Reported& event) {
  if (event.reporter != services_.self) return;
  const auto encounter = contracts::find_encounter(services_.state(), event.encounter);
  const auto stay = encounter
                        ? stays_.find(encounter->record_list, event.encounter, encounter->lapses_at)
                        : std::nullopt;
  if (!stay || !find(*stay).lacks_consent) return;
  Notice notice;
  notice.id = notice_id(NoticeKind::invited, contracts::id_cast<Hash>(event.encounter), 1);
  notice.kind = NoticeKind::invited;
  notice.recipient = stay->person;
  notice.text =
      notice_text(notice.kind, institution_name(services_.state(), services_.self),
                  notice_places(counters_of_stay(services_, event.encounter, services_.self, {})));
  if (auto posted = notices_.post(notice); !posted) {
    spdlog::error("a person gets no invitation: {}", posted.error().context);
  }
}

void ClaimFiler::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  bring_back(event);
  if (const auto reported = contracts::event_as<contracts::Reported>(event)) invite(*reported);
  if (may_add_cover(event, leaf)) {
    has_new_policies_ = true;
    filed_.wake_at(services_.clock() + kLookPauseMs);
  }
  if (stays_.size() == 0) return;
  for (const SubjectId& subject : subjects_of(services_.state(), event, leaf)) {
    for (const UnfiledEncounter& stay : stays_.of_subject(subject)) {
      // Once for many events: each look reads all consents of the person.
      filings_.enqueue_at(stay.list(), services_.clock() + kLookPauseMs);
    }
  }
}

/// Finds what no event shows: a consent whose period begins, a report that lapses, or a block that
/// was missed.
KeyPage<Commitment> ClaimFiler::scan(const std::optional<Commitment>& after) const {
  KeyPage<Commitment> out;
  for (const UnfiledEncounter& stay : stays_.take_turn(after.value_or(Commitment{}), kStaysATurn)) {
    out.keys.push_back(stay.list());
  }
  if (out.keys.size() == kStaysATurn) out.next = out.keys.back();
  return out;
}

Next ClaimFiler::reconcile(const Commitment& list) {
  if (const auto stay = stays_.waiting(list)) look_at(*stay);
  return Next::done();
}

/// A policy can begin before its enrolment, and so cover a stay that was put aside. A round through
/// all of them follows each enrolment, the start of the node, and each hour for missed blocks.
Next ClaimFiler::check_filed() {
  if (!filed_turn_) has_new_policies_ = false;
  const TimeMs block_time = services_.chain.header(services_.chain.height())->timestamp;
  for (const UnfiledEncounter& stay : stays_.take_filed_turn(filed_turn_, kFiledStaysATurn)) {
    const auto encounter = contracts::find_encounter(services_.state(), stay.encounter);
    if (!encounter || encounter->record_list != stay.list() || encounter->lapses_at < block_time) {
      continue;
    }
    // Asks no evaluators: after an insurer has joined, that would use up the day's limit.
    const Fileable fileable = find_for(services_.pseudonyms.known(stay.person), stay);
    open_own_case(stay, fileable);
    if (fileable.policies == 0 && !fileable.awaits_premium) continue;
    stays_.bring_back(stay.encounter, encounter->lapses_at);
    look_at(stay);
  }
  return Next::within(filed_turn_ || has_new_policies_ ? kLookPauseMs : kFiledRoundEveryMs);
}

Next ClaimFiler::forget_lapsed() {
  // Not by this machine's clock, which may be years ahead.
  stays_.forget_lapsed(services_.chain.header(services_.chain.height())->timestamp);
  return Next::within(kClearEveryMs);
}

}  // namespace baolian::node
