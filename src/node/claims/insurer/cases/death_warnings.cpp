#include "node/claims/insurer/cases/death_warnings.h"

#include <algorithm>
#include <chrono>
#include <functional>

#include "contracts/events.h"
#include "node/claims/common/changed_policies.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/insurer/cases/payout_checker.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/store/skipped_blocks.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

/// For a node that has just started: to catch up, to connect, and to ask.
constexpr std::chrono::seconds kRecoveryWait{10};
constexpr std::chrono::seconds kRepeatWait{2};
constexpr std::uint64_t kRecheckMs = 100;
constexpr std::uint64_t kRepeatQuestionMs = 5'000;

/// Also for conditions that no block announces. False at `end`, and when the node stops.
bool holds_before(const Services& services, std::chrono::steady_clock::time_point end,
                  const std::function<bool()>& holds) {
  const std::chrono::milliseconds pause(kRecheckMs);
  while (!services.submitter.wait_until(holds, std::chrono::steady_clock::now() + pause)) {
    if (std::chrono::steady_clock::now() > end || services.reconciler.stopping()) return false;
  }
  return true;
}

/// Since when the reporter can answer again, if either node was away after the filing. A restore
/// ends the connection, so other claims need no question.
std::optional<TimeMs> reconnected_at(const Services& services, const ClaimId& id,
                                     const contracts::ClaimState& claim) {
  const auto since = services.readiness.since(claim.reporter);
  const bool was_away = since >= claim.filed_at || services.store.has(kUnconfirmedWarnings, id);
  return was_away ? since : std::nullopt;
}

/// The reporter repeats its warning after each question, so this waits for it.
bool has_repeated_warning(const Services& services, const ClaimId& id, const EndedCovers& due) {
  const auto has_warning = [&] {
    const auto row = services.store.get(kDeathWarnings, id);
    return row && *row && ((*row)->ended == due || (*row)->changes == kWarningChangesMax);
  };
  return due.empty() ||
         holds_before(services, std::chrono::steady_clock::now() + kRepeatWait, has_warning);
}

void note_end(const Services& services, const PolicyId& id) {
  const auto policy = contracts::find_policy(services.state(), id);
  if (!policy) return;
  const auto last = services.store.get(kLastPolicyEnds, policy->insurer());
  const TimeMs at = end_recorded_at(services, id);
  if (last && *last >= at) return;
  Changes changes;
  changes.put(kLastPolicyEnds, policy->insurer(), at);
  services.store.commit_later(std::move(changes));
}

Result<TimeMs> last_policy_end(const Services& services) {
  TRY(const auto ends, services.store.scan(kLastPolicyEnds, std::nullopt, LocalStore::kAllRows));
  TimeMs out;
  for (const auto& one : ends) out = std::max(out, one.value);
  return out;
}

/// An adjuster's answer covers only earlier ends of policies. Returns whether there is a newer one.
bool renew_doubt(const Services& services, const ClaimId& id) {
  const auto since = services.store.get(kUnconfirmedWarnings, id);
  const Result<TimeMs> last = last_policy_end(services);
  if (!since || !*since || !last || *last <= **since) return false;
  Changes changes;
  changes.put(kUnconfirmedWarnings, id, *last);
  services.store.commit_later(std::move(changes));
  return true;
}

}  // namespace

Result<bool> may_lack_warning(const Services& services, const ClaimId& id,
                              const contracts::ClaimState& claim) {
  if (claim.reporter == services.self) return false;
  TRY(const TimeMs lost_at, last_loss(services.store));
  const bool has_lost_rows = claim.filed_at <= lost_at;
  const bool was_unconfirmed = services.store.has(kUnconfirmedWarnings, id);
  if (!reconnected_at(services, id, claim)) return has_lost_rows || was_unconfirmed;
  const Height height = services.chain.height();
  const auto due =
      services.peers.call(kWarningQuestionCall, claim.reporter, {.height = height, .claim = id});
  if (!due && !services.peers.connected().contains(claim.reporter))
    return has_lost_rows || was_unconfirmed;
  if (due && !due->is_lost && has_repeated_warning(services, id, due->ended)) {
    if (was_unconfirmed) services.store.erase(kUnconfirmedWarnings, id);
    return has_lost_rows && !due->is_known;
  }
  if (!was_unconfirmed)
    services.store.put(kUnconfirmedWarnings, id, services.chain.header(height)->timestamp);
  return true;
}

DeathWarnings::DeathWarnings(const Services& services, PayoutChecker& payouts,
                             const ClaimIndex& index, NodeProgress progress)
    : services_(services),
      payouts_(payouts),
      index_(index),
      progress_(std::move(progress)),
      questions_(
          services.reconciler, {.name = "warning_questions", .concurrency = 2},
          [](const auto&) { return KeyPage<InstitutionId>(); },
          std::bind_front(&DeathWarnings::ask_about_orders, this)) {
  services.peers.serve(kDeathWarningCall, std::bind_front(&DeathWarnings::serve, this));
}

Served<DeathWarningReply> DeathWarnings::serve(const InstitutionId& from,
                                               const DeathWarningRequest& request) {
  const Height height = services_.chain.height();
  if (height < request.height) return request.height;
  const auto claim = contracts::find_claim(services_.state(), request.claim);
  if (!claim || claim->reporter != from || claim->insurer() != services_.self) return {};
  const MutexLock lock(rows_mutex_);
  const auto stored = services_.store.get(kDeathWarnings, request.claim);
  DeathWarning row = stored ? stored->value_or(DeathWarning{}) : DeathWarning{};
  if (row.ended != request.ended && row.changes < kWarningChangesMax) {
    // A ruling that is on its way would reach the chain after the warning, and seem to answer it.
    if (!next_request_id(services_, "decide", decision_id(request.claim, claim->next_decision)))
      return height.next();
    row.ended.later = request.ended.later;  // it undoes no ruling
    if (row.ended != request.ended) row.at = services_.chain.header(height)->timestamp;
    if (request.ended.backdated < row.ended.backdated) row.withdrawn_at = row.at;
    row.ended = request.ended;
    ++row.changes;
    services_.store.put(kDeathWarnings, request.claim, row);
    payouts_.enqueue(claim->policy);
  }
  return DeathWarningReply{.at = row.ended == request.ended ? row.at : kWarningRefused};
}

WarningAnswer DeathWarnings::answer(const ClaimId& id) const {
  const auto row = services_.store.get(kDeathWarnings, id);
  if (!row || !*row) return {};
  return {.is_known = true, .ended = (*row)->ended, .at = (*row)->at};
}

/// This insurer's claims from before the loss on which it may still decide or pay, by reporter.
Result<std::map<InstitutionId, std::set<ClaimId>>> DeathWarnings::unchecked_claims(TimeMs lost_at) {
  TRY(index_.wait());
  std::map<InstitutionId, std::set<ClaimId>> out;
  const auto add = [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(services_.state(), id);
    const MutexLock lock(mutex_);
    if (claim && claim->insurer() == services_.self && claim->reporter != services_.self &&
        claim->filed_at <= lost_at && !checked_.contains(id))
      out[claim->reporter].insert(id);
    return false;
  };
  TRY(services_.store.find_key(kOpenWork, std::nullopt,
                               [&](const auto& key) { return add(key.second); }));
  TRY(services_.store.find_key(kClaimsByPhase, std::nullopt, [&](const auto& key) {
    return key.first > contracts::ClaimPhase::decided || add(key.second);
  }));
  return out;
}

/// Whether this payer has all that the reporter must tell about the claim.
bool DeathWarnings::recover_warning(const InstitutionId& reporter, const ClaimId& id) {
  const auto due = services_.peers.call(kWarningQuestionCall, reporter,
                                        {.height = services_.chain.height(), .claim = id});
  if (!due || !due->is_known || !has_repeated_warning(services_, id, due->ended)) return false;
  const MutexLock lock(mutex_);
  checked_.insert(id);
  return true;
}

Result<std::set<std::string>> DeathWarnings::recover_lost_warnings() {
  auto end = std::chrono::steady_clock::now() + kRecoveryWait;
  // The index of claims follows the events.
  const bool has_blocks = holds_before(services_, end, progress_.has_caught_up);
  const Height height = services_.chain.certified_height();
  if (!has_blocks || !holds_before(services_, end, [&] { return progress_.handled() >= height; }))
    return fail(Errc::busy, "this node is still reading missed blocks");
  std::set<std::string> out;
  TRY(const TimeMs lost_at, last_loss(services_.store));
  TRY(const auto unchecked, unchecked_claims(lost_at));
  services_.peers.wait_connected(
      [&](const std::set<InstitutionId>& connected) {
        return std::ranges::all_of(unchecked,
                                   [&](const auto& one) { return connected.contains(one.first); });
      },
      end);
  end = std::chrono::steady_clock::now() + kRecoveryWait;
  for (const auto& [reporter, ids] : unchecked) {
    const bool has_all = std::ranges::all_of(ids, [&, &from = reporter](const ClaimId& id) {
      return std::chrono::steady_clock::now() < end && recover_warning(from, id);
    });
    if (!has_all) out.insert(institution_name(services_.state(), reporter));
  }
  return out;
}

bool DeathWarnings::has_asked_reporter(const ClaimId& id) {
  const auto claim = contracts::find_claim(services_.state(), id);
  if (!claim || claim->reporter == services_.self) return true;
  const bool is_away = !services_.readiness.since(claim->reporter) ||
                       !services_.peers.connected().contains(claim->reporter);
  const bool is_unconfirmed = services_.store.has(kUnconfirmedWarnings, id);
  if ((is_away || is_unconfirmed) && progress_.handled() < services_.chain.certified_height())
    return false;
  // A draft may have written the row, and opens no case.
  if (is_unconfirmed && (renew_doubt(services_, id) || !services_.store.has(kPayoutCases, id)))
    payouts_.enqueue(claim->policy);
  if (is_away) return is_unconfirmed || has_waited_for_reporter(id, *claim);
  const auto connection = reconnected_at(services_, id, *claim);
  if (!connection) return true;
  const MutexLock lock(mutex_);
  Questions& of = questions_of_[claim->reporter];
  if (of.connection != *connection) of = {.connection = *connection};
  const bool has_asked = of.asked.contains(id);
  // The reporter does not say when it has a lost bill again.
  if ((!has_asked || is_unconfirmed) && of.due.emplace(has_asked, id).second)
    questions_.enqueue_at(claim->reporter, services_.clock() + (has_asked ? kRepeatQuestionMs : 0));
  return has_asked;
}

/// Only the reporter can tell whether an end of a policy since the filing is of this person.
bool DeathWarnings::has_waited_for_reporter(const ClaimId& id, const contracts::ClaimState& claim) {
  const Height height = services_.chain.certified_height();
  const Result<TimeMs> last = last_policy_end(services_);
  const auto skipped = services_.store.keys(kSkippedBlocks, std::nullopt, 1);
  if (last && *last < claim.filed_at && skipped && skipped->empty()) return true;
  {
    const MutexLock lock(mutex_);
    Questions& of = questions_of_[claim.reporter];
    if (!of.missed_at) of = {.missed_at = std::chrono::steady_clock::now()};
    if (std::chrono::steady_clock::now() < *of.missed_at + kRecoveryWait) return false;
  }
  services_.store.put(kUnconfirmedWarnings, id, services_.chain.header(height)->timestamp);
  payouts_.enqueue(claim.policy);
  return true;
}

/// One key for each reporter, so that a slow one does not delay the orders for other hospitals.
Result<Next> DeathWarnings::ask_about_orders(const InstitutionId& reporter) {
  std::set<std::pair<bool, ClaimId>> due;
  TimeMs connection;
  {
    const MutexLock lock(mutex_);
    due.swap(questions_of_[reporter].due);
    connection = questions_of_[reporter].connection;
  }
  for (const auto& [is_repeated, id] : due) {
    const auto claim = contracts::find_claim(services_.state(), id);
    if (!claim || services_.reconciler.stopping()) break;
    (void)may_lack_warning(services_, id, *claim);  // an unreadable row holds its own order
    payouts_.enqueue(claim->policy);
    const MutexLock lock(mutex_);
    if (Questions& of = questions_of_[reporter]; of.connection == connection) of.asked.insert(id);
  }
  return Next::done();
}

void DeathWarnings::on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf) {
  const auto ended = contracts::event_as<contracts::PoliciesEnded>(event);
  if (!ended || ended->insurer == services_.self) return;
  const std::vector<PolicyId> policies = changed_policies(ended->insurer, event, leaf);
  if (!policies.empty()) note_end(services_, policies.front());
}

}  // namespace baolian::node
