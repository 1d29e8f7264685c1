#include "node/claims/cases/payout_checker.h"

#include <spdlog/spdlog.h>

#include "claims/claim_rows.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"
#include "node/claims/cases/payout_checks.h"
#include "node/claims/decisions/claim_index.h"
#include "node/claims/decisions/claim_work.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/scheduling/backoff.h"

namespace baolian::node {
namespace {

/// One check serves the decisions of all payers of a stay, and comes after their payments.
constexpr std::uint64_t kCheckAfterMs = 1'000;
constexpr std::uint64_t kCheckAgainMs = 5'000;
constexpr std::size_t kClaimsOfPage = 100;
constexpr std::uint64_t kPagePauseMs = 200;

template <typename Event>
bool is_event_of(const ledger::Event& event, const InstitutionId& insurer) {
  const auto body = contracts::event_as<Event>(event);
  return body && body->insurer == insurer;
}

/// The policies of this insurer whose days of cover the operation has changed.
std::vector<PolicyId> changed_policies(const InstitutionId& insurer, const ledger::Event& event,
                                       const ledger::OperationLeaf& leaf) {
  std::vector<PolicyId> out;
  if (!is_event_of<contracts::Enrolled>(event, insurer) &&
      !is_event_of<contracts::PoliciesEnded>(event, insurer) &&
      !is_event_of<contracts::PremiumsAnswered>(event, insurer)) {
    return out;
  }
  const auto operation = decode<ledger::Operation>(leaf.operation);
  if (!operation) return out;
  if (const auto enrolled = contracts::content_of<contracts::PoliciesEnrol>(*operation)) {
    for (const auto& line : enrolled->lines) out.push_back(contracts::policy_id(line));
  } else if (const auto ended = contracts::content_of<contracts::PoliciesEnd>(*operation)) {
    for (const auto& line : ended->lines) out.push_back(line.policy);
  } else if (const auto paid = contracts::content_of<contracts::PoliciesPremium>(*operation)) {
    out = paid->policies;
  }
  return out;
}

bool may_change_cases(const ledger::Event& event) {
  using contracts::EventKind;
  const auto kind = static_cast<EventKind>(event.kind);
  return kind == EventKind::claim_decided || kind == EventKind::decision_voided ||
         kind == EventKind::discharge_amended || kind == EventKind::encounter_amended ||
         kind == EventKind::claim_withdrawn || kind == EventKind::claims_withdrawn;
}

}  // namespace

void PayoutChecker::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  for (const PolicyId& policy : changed_policies(services_.self, event, leaf)) {
    changed_.add(policy, services_.clock());
  }
  if (!may_change_cases(event)) return;
  const auto own = contracts::find_institution(services_.state(), services_.self);
  if (!own || !own->is(ledger::InstitutionKind::insurer)) return;
  for (const ClaimId& claim : claims::claims_of(services_.state(), event)) look_at_stay_of(claim);
}

void PayoutChecker::look_at(const PolicyId& policy) {
  policies_.add(policy, services_.clock() + kCheckAfterMs);
}

void PayoutChecker::look_at_stay_of(const ClaimId& claim) {
  const auto named = contracts::find_claim(services_.state(), claim);
  if (!named) return;
  if (named->insurer() == services_.self) {
    look_at(named->policy);
    // Its expenses concern a policy that follows in the same year.
    const auto policy = contracts::find_policy(services_.state(), named->policy);
    // Its corrected bill may be the original of a copy under another policy.
    const bool is_ended = policy && policy->life.ended_at != TimeMs{};
    if (is_ended || named->payload.version > 1) changed_.add(named->policy, services_.clock());
  }
  for (const auto& one : claims::claims_of_stay(services_.state(), named->encounter)) {
    if (one.claim.insurer() == services_.self) look_at(one.claim.policy);
  }
}

void PayoutChecker::look_at_person_of(const PolicyId& policy) {
  const auto same = policies_of_same_person(services_, policy);
  // The check of this policy then reports the row that cannot be read.
  if (!same) return look_at(policy);
  for (const auto& one : *same) {
    if (services_.state().read(contracts::keys::policy_total(one.first))) look_at(one.first);
  }
}

void PayoutChecker::take_page(TimeMs now) {
  const ledger::StateReader& state = services_.state();
  const auto page =
      state.scan(contracts::keys::insurer_claims(services_.self), *round_, kClaimsOfPage);
  for (const ledger::KeyValue& row : page) {
    const auto claim = contracts::find_claim(state, contracts::keys::last_id<ClaimId>(row.key));
    if (claim) policies_.add(claim->policy, TimeMs{});
  }
  next_page_ = now + kPagePauseMs;
  if (page.size() < kClaimsOfPage) return round_.reset();
  round_ = page.back().key;
  round_->push_back(0);
}

Result<void> PayoutChecker::update_cases(const PolicyId& policy) {
  const LocalStore& store = services_.store;
  TRY(PolicyCases found, check_policy(services_, contents_, policy));
  // No event says that the program has found a payout unchanged.
  if (found.is_provisional) policies_.add(policy, services_.clock() + kCheckAgainMs);
  for (auto& [claim, cases] : found.of_claims) {
    std::erase_if(cases,
                  [&](const PayoutCase& one) { return store.has(kClosedPayoutCases, one.cause); });
    const auto stored = store.get(kPayoutCases, claim);
    if (stored && (*stored ? (*stored)->cases == cases : cases.empty())) continue;
    Changes changes;
    cases.empty() ? changes.erase(kPayoutCases, claim)
                  : changes.put(kPayoutCases, claim, PayoutCases{{}, cases});
    store.commit_later(std::move(changes));
    work_.look_at(claim);  // for its key in the index of cases
  }
  return ok();
}

void PayoutChecker::check(const PolicyId& policy) {
  constexpr std::uint64_t kPausePerFailureMs = 10;
  const Result<void> done = update_cases(policy);
  if (done) {
    failed_.erase(policy);
    return;
  }
  if (done.error().code == Errc::busy) return look_at(policy);
  if (failed_.insert(policy).second) {
    spdlog::warn("the payouts of policy {} cannot be checked: {}", policy.hex().substr(0, 12),
                 done.error().context);
  }
  // After the loss of local/ they all fail, until their decisions are fetched again.
  policies_.add(policy, services_.clock() + kCheckAgainMs + kPausePerFailureMs * failed_.size());
}

bool PayoutChecker::work(std::chrono::steady_clock::time_point end) {
  if (!index_.is_complete()) return false;
  while (std::chrono::steady_clock::now() < end) {
    const TimeMs now = services_.clock();
    if (!is_idle()) has_checked_all_ = false;
    if (const auto policy = policies_.take_due(now)) {
      check(*policy);
    } else if (const auto changed = changed_.take_due(now)) {
      look_at_person_of(*changed);
    } else if (round_ && Backoff::is_due(next_page_.value, now.value, kPagePauseMs)) {
      take_page(now);
    } else {
      has_checked_all_ = !round_ && failed_.empty();
      return false;
    }
  }
  return true;
}

}  // namespace baolian::node
