#include "node/insurance/policies/premium_collector.h"

#include <algorithm>
#include <chrono>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/claims/hospital/discharges/claim_filer.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr Backoff kErrandPauses{.first_ms = 500, .max_ms = 600'000};
constexpr std::uint64_t kErrandBlockMs = 5'000;
/// Consents come in bursts, and one attempt serves all of them.
constexpr std::uint64_t kAfterConsentMs = 250;
constexpr std::uint64_t kBureauPollMs = 1'000;

/// Only the chain says that a premium was debited.
bool waits_for_debit(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  return (!policy || policy->phase == contracts::PolicyPhase::pending) &&
         !services.store.has(kPremiumRefusals, id);
}

/// By block time, not by the clock: a node that is catching up may not have seen the debit yet.
bool is_late_for_debit(const Services& services, const PolicyId& id) {
  const std::int16_t zone = services.genesis.utc_offset_minutes;
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  const auto policy = contracts::find_policy(services.state(), id);
  return policy &&
         contracts::civil_day(now, zone) > contracts::policies::last_debit_day(*policy, zone);
}

/// By the first consent. A premium that this misses waits for the end of the pause.
bool confirms_own_policies(const Services& services, const ledger::OperationLeaf& leaf) {
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return false;
  const auto content = contracts::content_of<contracts::ConsentConfirm>(*operation);
  if (!content || content->consents.empty()) return false;
  const auto policy = contracts::find_policy(
      services.state(), contracts::enrolled_policy(content->consents.front().id));
  return policy && policy->insurer() == services.self;
}

}  // namespace

PremiumCollector::PremiumCollector(const Services& services, const PublicContents& contents,
                                   NotificationOutbox& notices)
    : services_(services),
      contents_(contents),
      notices_(notices),
      requests_(
          services.reconciler, {.name = "premium_requests", .backoff = kErrandPauses},
          [this](const auto&) { return scan(); },
          std::bind_front(&PremiumCollector::reconcile, this)),
      pending_(services.reconciler, {.name = "pending_policies", .resumes = true},
               [this] { return find_pending(); }) {}

void PremiumCollector::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf,
                                const ErrandKey& place) {
  const auto given = contracts::event_as<contracts::ConsentGiven>(event);
  if ((given && given->grantee == services_.self) ||
      (contracts::event_as<contracts::ConsentsConfirmed>(event) &&
       confirms_own_policies(services_, leaf))) {
    const MutexLock lock(mutex_);
    const TimeMs soon = services_.clock() + kAfterConsentMs;
    for (const ErrandKey& one : std::exchange(tried_, {})) requests_.enqueue_at(one, soon);
  }
  const auto enrolled = contracts::event_as<contracts::Enrolled>(event);
  const auto ended = contracts::event_as<contracts::PoliciesEnded>(event);
  const bool is_own = (enrolled && enrolled->insurer == services_.self) ||
                      (ended && ended->insurer == services_.self);
  if (!is_own) return;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return;
  BureauErrand errand{{}, ended.has_value(), changed_policies(*operation)};
  if (const auto content = contracts::content_of<contracts::PoliciesEnrol>(*operation)) {
    for (const contracts::EnrolLine& line : content->lines) {
      if (contracts::is_account(line.premium_source)) errand.policies.push_back(policy_id(line));
    }
  }
  // A policy is pending after an end only if the correction of a death has restored it.
  BureauErrand restored;
  std::erase_if(errand.policies, [&](const PolicyId& id) {
    const bool is_restored = errand.is_end && waits_for_debit(services_, id);
    if (is_restored) restored.policies.push_back(id);
    return is_restored;
  });
  if (!restored.policies.empty()) request_debits(restored);
  if (errand.policies.empty()) return;
  services_.store.put(kBureauErrands, place, errand);
  requests_.enqueue(place);
}

/// For policies that no enrolment's errand has.
void PremiumCollector::request_debits(const BureauErrand& errand) {
  const LeafNumber name{
      read_big_endian(crypto::digest(encode(errand)).view().first(sizeof(LeafNumber)))};
  services_.store.put(kBureauErrands, {Height{}, name}, errand);
  requests_.enqueue({Height{}, name});
}

Result<Next> PremiumCollector::find_pending() {
  if (!api::is_own_kind(services_, ledger::InstitutionKind::insurer)) return Next::done();
  if (!in_errands_) {
    TRY(const auto rows, services_.store.scan(kBureauErrands, std::nullopt, LocalStore::kAllRows));
    in_errands_.emplace();
    for (const auto& [place, errand] : rows) {
      if (!errand.is_end) in_errands_->insert(errand.policies.begin(), errand.policies.end());
    }
  }
  std::vector<BureauErrand> found;
  const auto visit = [&](const PolicyId& id, const contracts::PolicyState& policy) {
    if (policy.insurer() != services_.self || policy.phase != contracts::PolicyPhase::pending ||
        in_errands_->contains(id) || !waits_for_debit(services_, id)) {
      return;
    }
    // Without its numbers the premium would be refused for good, although a backup may have them.
    if (!services_.store.has(kEnrolledPolicies, id)) return;
    if (found.empty() || found.back().policies.size() == contracts::kPolicyLinesMax) {
      found.emplace_back();
    }
    found.back().policies.push_back(id);
  };
  const bool has_more = round_.advance(services_.state(), visit);
  for (const BureauErrand& errand : found) request_debits(errand);
  if (has_more) return Next::within(PolicyRound::kPauseMs);
  in_errands_.reset();
  return Next::done();
}

Result<KeyPage<ErrandKey>> PremiumCollector::scan() const {
  TRY(auto places, services_.store.keys(kBureauErrands, std::nullopt, LocalStore::kAllRows));
  return KeyPage<ErrandKey>{std::move(places)};
}

Result<Next> PremiumCollector::reconcile(const ErrandKey& place) {
  if (place.first > services_.chain.height()) return Next::within(kBureauPollMs);
  {
    // Before the state is read, or a consent could come unnoticed.
    const MutexLock lock(mutex_);
    tried_.insert(place);
  }
  const bool was_without_bureau = without_bureau_.erase(place) > 0;
  TRY(auto errand, services_.store.get(kBureauErrands, place));
  if (!errand) return finish(place);
  const std::size_t before = errand->policies.size();
  const auto bureaus = bureaus_for(services_, errand->policies.front());
  const auto is_online = [&](const InstitutionId& id) {
    return services_.readiness.since(id).has_value();
  };
  const bool has_bureau = std::ranges::any_of(bureaus, is_online);
  const std::vector<PolicyId> asked = has_bureau ? ready(*errand) : std::vector<PolicyId>();
  TRY(run(*errand, asked));
  if (errand->policies.empty()) {
    services_.store.erase(kBureauErrands, place);
    return finish(place);
  }
  const bool has_progress = errand->policies.size() < before;
  if (has_progress) services_.store.put(kBureauErrands, place, *errand);
  const auto counted = [&](Next next) {
    next.items = errand->policies.size();
    return next;
  };
  if (!has_bureau) {
    // Any bureau may come, or the last day may pass. All rows together get one attempt a second.
    without_bureau_.insert(place);
    const TimeMs time = services_.clock() + kBureauPollMs * without_bureau_.size();
    if (bureaus.empty()) return counted(Next::retry("the network has no bureau", time));
    return counted(Next::when_online(bureaus.front(), "no bureau's node is online", time));
  }
  // The backoff begins again.
  if (has_progress || was_without_bureau) return Next::within(kErrandPauses.first_ms);
  if (asked.empty()) return counted(Next::retry("the persons' consents are not confirmed"));
  const auto away = std::ranges::find_if_not(bureaus, is_online);
  return counted(Next::when_online(away == bureaus.end() ? bureaus.front() : *away,
                                   "no bureau has given a final answer"));
}

Next PremiumCollector::finish(const ErrandKey& place) {
  const MutexLock lock(mutex_);
  tried_.erase(place);
  return Next::done();
}

std::vector<PolicyId> PremiumCollector::ready(const BureauErrand& errand) const {
  std::vector<PolicyId> out;
  for (const PolicyId& id : errand.policies) {
    if (errand.is_end || (waits_for_debit(services_, id) && !is_late_for_debit(services_, id) &&
                          has_confirmed_consent(services_, id))) {
      out.push_back(id);
    }
  }
  return out;
}

Result<void> PremiumCollector::run(BureauErrand& errand, const std::vector<PolicyId>& asked) {
  TRY(const ShownPolicies shown, prepare(asked, errand.is_end));
  Outcomes outcomes = ask_bureaus(shown, errand.is_end);
  for (const PolicyId& id : asked) outcomes.emplace(id, PremiumOutcome::incomplete);
  if (errand.is_end) {
    std::erase_if(errand.policies, [&](const PolicyId& id) {
      return outcomes.contains(id) && outcomes.at(id) != PremiumOutcome::open;
    });
    return ok();
  }
  for (const PolicyId& id : errand.policies) {
    if (is_late_for_debit(services_, id)) outcomes.emplace(id, PremiumOutcome::late);
  }
  std::erase_if(outcomes, [&](const auto& one) {
    return !is_refusal(one.second) || !waits_for_debit(services_, one.first);
  });
  TRY(refuse(outcomes));
  std::erase_if(errand.policies,
                [&](const PolicyId& id) { return !waits_for_debit(services_, id); });
  return ok();
}

/// The insurer informs the persons: a bureau cannot know whether another one has the account.
Result<void> PremiumCollector::refuse(const Outcomes& refusals) const {
  if (refusals.empty()) return ok();
  Changes refused;
  for (const auto& [id, reason] : refusals) {
    refused.put(kPremiumRefusals, id, {{}, reason, api::civil_today(services_)});
    // Not from show_policies(), which asks the evaluators about a person without a consent.
    TRY(const auto row, services_.store.get(kEnrolledPolicies, id));
    std::string person = row ? row->person : "";
    if (const auto policy = contracts::find_policy(services_.state(), id); policy && !row) {
      const auto kept = services_.forms.find(policy->consent.evidence);
      if (!kept && kept.error().code != Errc::not_found) return kept.error();
      if (kept) person = kept->form.person;
    }
    if (person.empty()) continue;
    inform_insured(services_, notices_, NoticeKind::premium_refused, id,
                   vault::normalize_person_id(person));
  }
  services_.store.commit(std::move(refused));
  return ok();
}

Result<ShownPolicies> PremiumCollector::prepare(const std::vector<PolicyId>& policies,
                                                bool is_end) const {
  TRY(ShownPolicies out, show_policies(services_, policies));
  if (is_end) return out;
  ClassPremiums premiums(services_, contents_);
  for (ShownPolicy& one : out.policies) {
    TRY(const auto premium, premiums.of(*contracts::find_policy(services_.state(), one.policy)));
    TRY(const auto row, services_.store.get(kEnrolledPolicies, one.policy));
    one.premium = premium.value_or(0);
    if (row) one.payer = row->payer;
  }
  return out;
}

/// A payer has an account at one bureau, so `not_agreed` and `account` are final only if
/// each bureau says one of the two.
PremiumCollector::Outcomes PremiumCollector::ask_bureaus(ShownPolicies shown, bool is_end) {
  Outcomes out;
  if (shown.policies.empty()) return out;
  const auto bureaus = bureaus_for(services_, shown.policies.front().policy);
  for (const ShownPolicy& one : shown.policies) {
    out[one.policy] = bureaus.empty() ? PremiumOutcome::open : PremiumOutcome::not_agreed;
  }
  for (const InstitutionId& bureau : bureaus) {
    if (shown.policies.empty()) break;
    const auto answers = ask(bureau, shown);
    const std::vector<ShownPolicy> asked = std::exchange(shown.policies, {});
    for (std::size_t i = 0; i < asked.size(); ++i) {
      const PolicyId& id = asked[i].policy;
      PremiumOutcome said =
          answers && answers->size() == asked.size() ? (*answers)[i] : PremiumOutcome::open;
      if (said == PremiumOutcome::done && !is_end && waits_for_debit(services_, id)) {
        said = PremiumOutcome::open;
      }
      const bool is_elsewhere =
          said == PremiumOutcome::not_agreed || said == PremiumOutcome::account;
      if (!is_elsewhere || out[id] == PremiumOutcome::not_agreed) out[id] = said;
      if (is_elsewhere || said == PremiumOutcome::open) shown.policies.push_back(asked[i]);
    }
  }
  return out;
}

Result<std::vector<PremiumOutcome>> PremiumCollector::ask(const InstitutionId& bureau,
                                                          const ShownPolicies& shown) {
  PremiumRequest request{{}, {}, services_.chain.height(), {}};
  TRY(request.sealed, seal_to_vault(services_, bureau, encode(shown)));
  TRY(const PremiumReply reply, services_.peers.call(kPremiumCall, bureau, std::move(request)));
  services_.submitter.wait_until(
      [&] { return services_.chain.height() >= reply.height; },
      std::chrono::steady_clock::now() + std::chrono::milliseconds(kErrandBlockMs));
  TRY(const crypto::Secret plain,
      crypto::open_sealed(services_.keys.vault_encryption(), reply.sealed));
  TRY(PremiumOutcomes outcomes, decode<PremiumOutcomes>(plain.view()));
  return std::move(outcomes.lines);
}

}  // namespace baolian::node
