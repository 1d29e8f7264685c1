#include "node/claims/insurer/cases/payout_checker.h"

#include <spdlog/spdlog.h>

#include "claims/claim_rows.h"
#include "contracts/policies/life.h"
#include "contracts/policies/policies.h"
#include "node/claims/common/changed_policies.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/claim_work.h"
#include "node/claims/common/deaths.h"
#include "node/claims/insurer/cases/payout_checks.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/store/case_answers.h"

namespace baolian::node {
namespace {

/// One check serves the decisions of all payers of a stay, and comes after their payments.
constexpr std::uint64_t kCheckAfterMs = 1'000;
constexpr std::uint64_t kCheckAgainMs = 5'000;
constexpr std::size_t kClaimsOfPage = 100;
constexpr std::uint64_t kPagePauseMs = 200;
/// Short, because no patient waits for these checks.
constexpr std::uint64_t kCheckTurnMs = 2;

bool may_change_cases(const ledger::Event& event) {
  using contracts::EventKind;
  const auto kind = static_cast<EventKind>(event.kind);
  return kind == EventKind::claim_decided || kind == EventKind::decision_voided ||
         kind == EventKind::discharge_amended || kind == EventKind::encounter_amended ||
         kind == EventKind::claim_withdrawn || kind == EventKind::claims_withdrawn;
}

}  // namespace

PayoutChecker::PayoutChecker(const Services& services, const PublicContents& contents,
                             const ClaimIndex& index, ClaimWork& work)
    : services_(services),
      contents_(contents),
      index_(index),
      work_(work),
      checks_(services.reconciler,
              {.name = "payout_checks",
               .concurrency = kEventLoop,
               .page_pause_ms = kPagePauseMs,
               .turn_ms = kCheckTurnMs,
               .resumes = true},
              std::bind_front(&PayoutChecker::scan, this),
              std::bind_front(&PayoutChecker::reconcile, this)),
      persons_(
          services.reconciler,
          {.name = "cover_changes",
           .concurrency = kEventLoop,
           .turn_ms = kCheckTurnMs,
           .resumes = true},
          [](const auto&) { return KeyPage<PolicyId>(); },
          std::bind_front(&PayoutChecker::reconcile_person, this)) {}

/// In this order, because a key of persons_ ends after it has enqueued its checks.
bool PayoutChecker::has_checked_all() const { return persons_.is_idle() && checks_.is_idle(); }

void PayoutChecker::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  for (const PolicyId& policy : changed_policies(services_.self, event, leaf)) {
    enqueue_person_of(policy);
  }
  if (!may_change_cases(event)) return;
  const auto own = contracts::find_institution(services_.state(), services_.self);
  if (!own || !own->is(ledger::InstitutionKind::insurer)) return;
  for (const ClaimId& claim : claims::claims_of(services_.state(), event)) enqueue_stay_of(claim);
}

void PayoutChecker::enqueue(const PolicyId& policy) {
  checks_.enqueue_at(policy, services_.clock() + kCheckAfterMs);
}

void PayoutChecker::enqueue_person_of(const PolicyId& policy) {
  if (index_.is_complete()) persons_.enqueue(policy);  // otherwise the scan is still to come
}

void PayoutChecker::enqueue_stay_of(const ClaimId& claim) {
  const auto named = contracts::find_claim(services_.state(), claim);
  if (!named) return;
  if (named->insurer() == services_.self) {
    enqueue(named->policy);
    // Another policy can have the case of its year, or a copy of its bill.
    enqueue_person_of(named->policy);
  }
  for (const auto& one : claims::claims_of_stay(services_.state(), named->encounter)) {
    if (one.claim.insurer() == services_.self) enqueue(one.claim.policy);
  }
}

Next PayoutChecker::reconcile_person(const PolicyId& policy) {
  if (const auto same = policies_of_same_person(services_, policy)) {
    for (const auto& one : *same) {
      if (services_.state().read(contracts::keys::policy_total(one.first))) enqueue(one.first);
    }
  } else {
    enqueue(policy);  // its check reports the row that cannot be read
  }
  return Next::done();
}

/// It reads claims, so its place is round_, and `after` only says whether it goes on.
KeyPage<PolicyId> PayoutChecker::scan(const std::optional<PolicyId>& after) {
  const Bytes all = contracts::keys::insurer_claims(services_.self);
  if (!after) round_ = all;
  if (!index_.is_complete()) return {.next = PolicyId{}};
  const ledger::StateReader& state = services_.state();
  const auto page = state.scan(all, round_, kClaimsOfPage);
  for (const ledger::KeyValue& row : page) {
    const auto claim = contracts::find_claim(state, contracts::keys::last_id<ClaimId>(row.key));
    if (claim) checks_.enqueue_at(claim->policy, TimeMs{});
  }
  if (page.size() < kClaimsOfPage) return {};
  round_ = page.back().key;
  round_.push_back(0);
  return {.next = PolicyId{}};
}

Result<void> PayoutChecker::update_cases(const PolicyId& policy) {
  const LocalStore& store = services_.store;
  TRY(PolicyCases found, check_policy(services_, contents_, policy));
  for (auto& [claim, cases] : found.of_claims) {
    std::erase_if(cases, [&](const PayoutCase& one) { return is_answered(store, one.cause); });
    // A corrected death can end a ruling, which no case shows.
    TRY(const TimeMs death_changed, death_changed_at(services_, claim));
    if (death_changed != TimeMs{}) work_.enqueue(claim);
    const auto stored = store.get(kPayoutCases, claim);
    if (stored && (*stored ? (*stored)->cases == cases : cases.empty())) continue;
    Changes changes;
    cases.empty() ? changes.erase(kPayoutCases, claim)
                  : changes.put(kPayoutCases, claim, PayoutCases{{}, cases});
    store.commit_later(std::move(changes));
    work_.enqueue(claim);  // for its key in the index of cases
  }
  return ok();
}

Next PayoutChecker::reconcile(const PolicyId& policy) {
  constexpr std::uint64_t kPausePerFailureMs = 10;
  if (!index_.is_complete())
    return Next::retry("the index of claims is being built", services_.clock() + kCheckAfterMs);
  const Result<void> done = update_cases(policy);
  if (done) {
    failed_.erase(policy);
    return Next::done();
  }
  if (done.error().code == Errc::busy) {
    return Next::retry(done.error().context, services_.clock() + kCheckAfterMs);
  }
  if (failed_.insert(policy).second) {
    spdlog::warn("the payouts of policy {} cannot be checked: {}", policy.hex().substr(0, 12),
                 done.error().context);
  }
  // After the loss of local/ they all fail, until their decisions are fetched again.
  return Next::retry(done.error().context,
                     services_.clock() + kCheckAgainMs + kPausePerFailureMs * failed_.size());
}

}  // namespace baolian::node
