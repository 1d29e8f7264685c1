#include "node/insurance/policies/premium_collector.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"
#include "core/clock.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "node/claims/discharges/claim_filer.h"
#include "node/persons/consents/consent_request.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr Backoff kErrandPauses{.first_ms = 500, .max_ms = 600'000};
/// The bureau's program has a minute, and its block another one.
constexpr std::uint64_t kErrandReplyMs = 130'000;
constexpr std::uint64_t kErrandBlockMs = 5'000;
constexpr auto kErrandLook = std::chrono::milliseconds(50);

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

void PremiumErrands::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf,
                              const ErrandKey& place) {
  const auto given = contracts::event_as<contracts::ConsentGiven>(event);
  if ((given && given->grantee == services_.self) ||
      (contracts::event_as<contracts::ConsentsConfirmed>(event) &&
       confirms_own_policies(services_, leaf))) {
    failures_ = 0;
  }
  const auto enrolled = contracts::event_as<contracts::Enrolled>(event);
  const auto ended = contracts::event_as<contracts::PoliciesEnded>(event);
  const bool is_own = (enrolled && enrolled->insurer == services_.self) ||
                      (ended && ended->insurer == services_.self);
  if (!is_own || !services_.rules().manages_policies) return;
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return;
  BureauErrand errand{{}, ended.has_value(), changed_policies(*operation)};
  if (const auto content = contracts::content_of<contracts::PoliciesEnrol>(*operation)) {
    for (const contracts::EnrolLine& line : content->lines) {
      if (contracts::is_account(line.premium_source)) errand.policies.push_back(policy_id(line));
    }
  }
  if (errand.policies.empty()) return;
  services_.store.put(kBureauErrands, place, errand);
  failures_ = 0;
}

void PremiumErrands::work(TimeMs now) {
  const std::uint64_t pause = kErrandPauses.pause_ms(failures_);
  if (!Backoff::is_due(last_turn_.value + pause, now.value, pause)) return;
  last_turn_ = now;
  if (!services_.rules().manages_policies || is_busy_.exchange(true)) return;
  thread_.post([this] {
    (void)find_pending();  // the store reports an error, and the next turn tries again
    take_turn();
    is_busy_ = false;
  });
}

void PremiumErrands::stop() {
  is_stopping_ = true;
  thread_.close();
}

Result<void> PremiumErrands::find_pending() {
  if (round_.is_over() || !api::is_own_kind(services_, ledger::InstitutionKind::insurer))
    return ok();
  if (!in_errands_) {
    TRY(const auto rows, services_.store.scan(kBureauErrands, std::nullopt, LocalStore::kAllRows));
    in_errands_.emplace();
    for (const auto& [place, errand] : rows) {
      if (!errand.is_end) in_errands_->insert(errand.policies.begin(), errand.policies.end());
    }
  }
  std::vector<BureauErrand> found;
  round_.advance(services_.state(), [&](const PolicyId& id, const contracts::PolicyState& policy) {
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
  });
  for (const BureauErrand& errand : found) {
    const LeafNumber name{
        read_big_endian(errand.policies.front().view().first(sizeof(LeafNumber)))};
    services_.store.put(kBureauErrands, {Height{}, name}, errand);
  }
  if (round_.is_over()) in_errands_.reset();
  failures_ = 0;
  return ok();
}

/// Ends at an errand with which no bureau gets further. The next turn begins behind it, so it
/// blocks no other.
void PremiumErrands::take_turn() {
  bool lacks_consents = false;
  while (!is_stopping_) {
    const auto next = services_.store.keys(kBureauErrands, std::exchange(after_, std::nullopt), 1);
    if (!next || next->empty()) break;
    const ErrandKey place = next->front();
    if (place.first > services_.chain.height()) return;
    after_ = place;
    auto row = services_.store.get(kBureauErrands, place);
    if (!row || !*row) continue;  // the row stays, and the store reports it
    std::optional<BureauErrand>& errand = *row;
    const std::size_t before = errand->policies.size();
    const bool has_bureau = std::ranges::any_of(
        bureaus_for(services_, errand->policies.front()),
        [&](const InstitutionId& id) { return services_.readiness.since(id).has_value(); });
    const std::vector<PolicyId> asked = has_bureau ? ripe(*errand) : std::vector<PolicyId>();
    if (const auto done = run(*errand, asked); !done) {
      spdlog::warn("{} policies wait for a bureau: {}", before, done.error().context);
    }
    if (errand->policies.empty()) {
      services_.store.erase(kBureauErrands, place);
    } else if (errand->policies.size() < before) {
      services_.store.put(kBureauErrands, place, *errand);
    }
    if (errand->policies.size() < before) {
      failures_ = 0;
    } else if (!has_bureau) {
      return;
    } else if (asked.empty()) {
      lacks_consents = true;
    } else {
      ++failures_;
      return;
    }
  }
  if (lacks_consents) ++failures_;
}

std::vector<PolicyId> PremiumErrands::ripe(const BureauErrand& errand) const {
  std::vector<PolicyId> out;
  for (const PolicyId& id : errand.policies) {
    if (errand.is_end || (waits_for_debit(services_, id) && !is_late_for_debit(services_, id) &&
                          has_confirmed_consent(services_, id))) {
      out.push_back(id);
    }
  }
  return out;
}

Result<void> PremiumErrands::run(BureauErrand& errand, const std::vector<PolicyId>& asked) {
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
Result<void> PremiumErrands::refuse(const Outcomes& refusals) const {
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

Result<ShownPolicies> PremiumErrands::prepare(const std::vector<PolicyId>& policies,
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
PremiumErrands::Outcomes PremiumErrands::ask_bureaus(ShownPolicies shown, bool is_end) {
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

Result<std::vector<PremiumOutcome>> PremiumErrands::ask(const InstitutionId& bureau,
                                                        const ShownPolicies& shown) {
  const auto since = services_.readiness.since(bureau);
  if (!since) return fail(Errc::timed_out, "its node is away");
  PremiumRequest request{{}, crypto::random_id<RequestId>(), services_.chain.height(), {}};
  TRY(request.sealed, seal_to_node(services_, bureau, encode(shown)));
  std::unique_lock lock(mutex_);
  asked_ = {bureau, request.request};
  reply_.reset();
  is_request_lost_ = false;
  lock.unlock();
  services_.send(bureau, encode(request));
  std::optional<PremiumReply> reply;
  // A node that has started again knows nothing of the request.
  for (const Stopwatch watch; !reply && watch.ms() < kErrandReplyMs && !is_stopping_ &&
                              services_.readiness.since(bureau) == since;) {
    const std::lock_guard waiting(lock);
    replied_.wait_for(lock, kErrandLook, [&] { return reply_.has_value(); });
    reply = reply_;
    if (is_request_lost_) break;
  }
  if (!reply) return fail(Errc::timed_out, "its node did not answer");
  services_.submitter.wait_until(
      [&] { return services_.chain.height() >= reply->height || is_stopping_; },
      std::chrono::steady_clock::now() + std::chrono::milliseconds(kErrandBlockMs));
  TRY(const crypto::Secret plain,
      crypto::open_sealed(services_.keys.vault_encryption(), reply->sealed));
  TRY(PremiumOutcomes outcomes, decode<PremiumOutcomes>(plain.view()));
  return std::move(outcomes.lines);
}

void PremiumErrands::on_connected(const InstitutionId& from) {
  const std::lock_guard lock(mutex_);
  if (asked_.first != from) return;
  is_request_lost_ = true;
  failures_ = 0;
}

void PremiumErrands::on_reply(const InstitutionId& from, BytesView message) {
  auto reply = decode<PremiumReply>(message);
  const std::lock_guard lock(mutex_);
  if (!reply || asked_ != std::pair(from, reply->request)) return;
  reply_ = *std::move(reply);
  replied_.notify_one();
}

}  // namespace baolian::node
