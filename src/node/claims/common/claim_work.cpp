#include "node/claims/common/claim_work.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "node/runtime/scheduling/backoff.h"

namespace baolian::node {
namespace {

using claims::Step;
using claims::StepKind;

/// Between two claims of enqueue_paced().
constexpr std::uint64_t kClaimTurnMs = 5;
constexpr std::uint64_t kAwaitedPeerMs = 2'000;
constexpr std::uint32_t kFailingStepAttempts = 3;

Backoff pauses_of(StepKind kind) {
  switch (kind) {
    case StepKind::send_letter:
      return {.first_ms = 10'000};
    case StepKind::fetch_openings:
      return {.first_ms = 5'000, .max_ms = 600'000};
    case StepKind::send_openings:
      return {.first_ms = 60'000, .max_ms = 60'000};
    default:
      return {};
  }
}

bool is_deciding(StepKind kind) {
  return kind == StepKind::decide || kind == StepKind::post_signed;
}

/// Whether an error only says that the chain or another party has not acted yet.
bool is_wait_for_others(Errc code, bool needs_node) {
  if (code == Errc::busy || code == Errc::not_certified) return true;
  return needs_node &&
         (code == Errc::connect_failed || code == Errc::timed_out || code == Errc::not_found);
}

}  // namespace

ClaimWork::ClaimWork(Reconciler& reconciler, ReadySince ready_since)
    : reconciler_(reconciler),
      ready_since_(std::move(ready_since)),
      claims_(
          reconciler, {.name = "claims", .concurrency = kEventLoop, .resumes = true},
          [this](const auto&) {
            handlers_.scan();
            return KeyPage<ClaimId>();
          },
          std::bind_front(&ClaimWork::reconcile, this)),
      peers_(
          reconciler, {.name = "claim_peers", .concurrency = kEventLoop},
          [](const auto&) { return KeyPage<InstitutionId>(); },
          std::bind_front(&ClaimWork::resume, this)) {}

/// Names no time, because plan() enqueues the claim for each step that pauses.
Next ClaimWork::reconcile(const ClaimId& claim) {
  handlers_.advance(claim);
  const MutexLock lock(mutex_);
  const auto open = open_.find(claim);
  if (open == open_.end()) return Next::done();
  Next out = Next::done();
  for (const auto& [step, attempts] : open->second) {
    if (!attempts.is_stuck()) continue;
    const std::string reason = attempts.reason.empty() ? "the other node is away" : attempts.reason;
    out = Next::retry(std::string(enum_name(step.first)) + ": " + reason, claims::kNever);
    out.is_failure = attempts.failures >= kFailingStepAttempts;
    if (out.is_failure) break;
  }
  return out;
}

TimeMs ClaimWork::next_turn(const InstitutionId& institution) {
  const TimeMs now = reconciler_.now();
  if (now < std::exchange(paced_at_, now)) turns_.clear();  // the clock was set back
  TimeMs& last = turns_[institution];
  return last = std::max(last + kClaimTurnMs, now);
}

void ClaimWork::enqueue_paced(const InstitutionId& institution, const ClaimId& claim) {
  const MutexLock lock(mutex_);
  claims_.enqueue_at(claim, next_turn(institution));
}

/// Paces the claims that wait for a node, once it is back.
Next ClaimWork::resume(const InstitutionId& institution) {
  const MutexLock lock(mutex_);
  const auto found = awaited_.find(institution);
  if (found == awaited_.end()) return Next::done();
  const std::optional<TimeMs> since = ready_since_(institution);
  const bool is_back = since && since != found->second.ready_since;
  if (!is_back && !found->second.claims.empty()) {
    // Not owed: the claims themselves show what they wait for.
    return {.delay_ms = kAwaitedPeerMs, .awaited = institution};
  }
  for (const ClaimId& claim : found->second.claims)
    claims_.enqueue_at(claim, next_turn(institution));
  awaited_.erase(found);
  return Next::done();
}

ClaimWork::Attempts& ClaimWork::attempts_of(const StepId& step) {
  const auto [place, is_new] = open_[step.claim].try_emplace({step.kind, step.number});
  if (is_new) ++counts_[step.kind];
  return place->second;
}

/// Drops what is known of the steps that are not owed any more.
void ClaimWork::forget_others(const ClaimId& claim, const std::vector<Step>& steps) {
  const auto has = [&](const Key& key) {
    return std::ranges::any_of(steps, [&](const Step& s) { return Key(s.kind, s.number) == key; });
  };
  // Adjusters need to know why the decision that they signed has returned to them.
  if (const auto found = notes_.find(claim); found != notes_.end()) {
    const StepKind of = found->second.of;
    const bool has_returned = of == StepKind::post_signed && has({StepKind::review, 0});
    if (!has({of, 0}) && !has_returned) notes_.erase(found);
  }
  for (auto& [institution, awaited] : awaited_) awaited.claims.erase(claim);
  const auto open = open_.find(claim);
  if (open == open_.end()) return;
  for (auto at = open->second.begin(); at != open->second.end();) {
    const bool is_over = !has(at->first) && at->second.running == 0;
    if (is_over && at->second.is_stuck()) enqueue(claim);  // `node status` still shows it
    if (is_over) --counts_[at->first.first];
    at = is_over ? open->second.erase(at) : std::next(at);
  }
  if (open->second.empty()) open_.erase(open);
}

/// Counts the step as begun if it is due. Otherwise arranges the next look.
bool ClaimWork::is_due(const ClaimId& claim, const Step& step, TimeMs now) {
  const StepId id{claim, step.kind, step.number};
  Attempts& attempts = attempts_of(id);
  attempts.needs_node = !step.when_back.is_zero();
  if (attempts.running > 0) return false;
  if (std::exchange(attempts.version, step.version) != step.version) {
    attempts.count = 0;
    attempts.again = now;
  }
  if (now < step.from) {
    attempts.failures = 0;
    if (!step.waits_for.empty()) note(id, attempts, std::string(step.waits_for));
    claims_.enqueue_at(claim, step.from);
    return false;
  }
  const auto since = attempts.needs_node ? ready_since_(step.when_back) : std::nullopt;
  const bool is_back = since && since != attempts.ready_since;
  attempts.is_peer_away = attempts.needs_node && !since;
  if (now >= attempts.again || now < attempts.ended || is_back) {
    attempts.ready_since = since;
    attempts.is_planned = true;
    ++attempts.running;
    return true;
  }
  claims_.enqueue_at(claim, attempts.again);
  if (attempts.needs_node) {
    const auto [place, is_new] = awaited_.try_emplace(step.when_back, Awaited{since, {}});
    place->second.claims.insert(claim);
    if (is_new) peers_.enqueue(step.when_back);
  }
  return false;
}

std::vector<Step> ClaimWork::plan(const ClaimId& claim, const std::vector<Step>& steps) {
  if (claims_.is_paused()) return {};  // the scan finds the claim
  const MutexLock lock(mutex_);
  const TimeMs now = reconciler_.now();
  forget_others(claim, steps);
  std::vector<Step> out;
  for (const Step& step : steps) {
    if (!claims::is_for_staff(step.kind) && is_due(claim, step, now)) out.push_back(step);
  }
  return out;
}

bool ClaimWork::take_planned(const StepId& step) {
  const MutexLock lock(mutex_);
  const auto open = open_.find(step.claim);
  if (open == open_.end()) return false;
  const auto found = open->second.find({step.kind, step.number});
  return found != open->second.end() && std::exchange(found->second.is_planned, false);
}

bool ClaimWork::is_running(const StepId& step) const {
  const MutexLock lock(mutex_);
  const auto open = open_.find(step.claim);
  if (open == open_.end()) return false;
  const auto found = open->second.find({step.kind, step.number});
  return found != open->second.end() && found->second.running > 0;
}

void ClaimWork::begin(const StepId& step) {
  const MutexLock lock(mutex_);
  Attempts& attempts = attempts_of(step);
  ++attempts.running;
}

void ClaimWork::note(const StepId& step, Attempts& attempts, std::string reason) {
  // A claim may wait for days.
  if (reason != attempts.reason) {
    const std::string claim = step.claim.hex().substr(0, 12);
    is_deciding(step.kind) || step.kind == StepKind::send_openings
        ? spdlog::info("claim {}: {}", claim, reason)
        : spdlog::warn("claim {}: {} waits: {}", claim, enum_name(step.kind), reason);
  }
  if (is_deciding(step.kind)) notes_[step.claim] = {step.kind, attempts.count, reason};
  attempts.reason = std::move(reason);
}

void ClaimWork::end(const StepId& step, const Result<void>& result, std::optional<TimeMs> again) {
  const MutexLock lock(mutex_);
  Attempts& attempts = attempts_of(step);
  ASSERT(attempts.running > 0);
  --attempts.running;
  ++attempts.count;
  attempts.ended = reconciler_.now();
  attempts.again = again.value_or(attempts.ended + pauses_of(step.kind).pause_ms(attempts.count));
  const bool has_failed = !result && !is_wait_for_others(result.error().code, attempts.needs_node);
  attempts.failures = has_failed ? attempts.failures + 1 : 0;
  const bool outlasts_first_pause =
      attempts.count > 1 || attempts.again > attempts.ended + pauses_of(step.kind).first_ms;
  if (!result) {
    const Error& error = result.error();
    note(step, attempts, std::string(errc_name(error.code)) + ": " + error.context);
  } else if (step.kind == StepKind::request_record && outlasts_first_pause) {
    // The request also succeeds if the custodian has lost the record.
    attempts.reason = "a record of the claim has not arrived; if this lasts, ask its custodian";
  } else {
    attempts.reason.clear();
    if (is_deciding(step.kind)) notes_.erase(step.claim);
  }
  enqueue(step.claim);
}

TimeMs ClaimWork::after_pause(const StepId& step) const {
  const MutexLock lock(mutex_);
  const Attempts& attempts = open_.at(step.claim).at({step.kind, step.number});
  return reconciler_.now() + pauses_of(step.kind).pause_ms(attempts.count + 1);
}

std::optional<AdjudicationNote> ClaimWork::note_of(const ClaimId& claim) const {
  const MutexLock lock(mutex_);
  const auto found = notes_.find(claim);
  return found == notes_.end() ? std::nullopt : std::optional(found->second);
}

std::size_t ClaimWork::count(StepKind kind) const {
  const MutexLock lock(mutex_);
  const auto found = counts_.find(kind);
  return found == counts_.end() ? 0 : found->second;
}

}  // namespace baolian::node
