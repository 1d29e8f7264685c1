#include "node/claims/decisions/claim_work.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "node/runtime/scheduling/backoff.h"

namespace baolian::node {
namespace {

using claims::Step;
using claims::StepKind;

/// Between two claims of look_in_turn().
constexpr std::uint64_t kClaimTurnMs = 5;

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

}  // namespace

TimeMs ClaimWork::next_turn(const InstitutionId& institution) {
  TimeMs& last = turns_[institution];
  return last = std::max(last + kClaimTurnMs, clock_());
}

void ClaimWork::look_in_turn(const InstitutionId& institution, const ClaimId& claim) {
  const MutexLock lock(mutex_);
  looks_.add(claim, next_turn(institution));
}

void ClaimWork::wake() {
  const MutexLock lock(mutex_);
  const TimeMs now = clock_();
  if (now < std::exchange(woken_at_, now)) turns_.clear();  // the clock was set back
  for (auto at = awaited_.begin(); at != awaited_.end();) {
    const std::optional<TimeMs> since = ready_since_(at->first);
    const bool is_back = since && since != at->second.ready_since;
    if (is_back) {
      for (const ClaimId& claim : at->second.claims) looks_.add(claim, next_turn(at->first));
    }
    at = is_back || at->second.claims.empty() ? awaited_.erase(at) : std::next(at);
  }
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
    if (is_over) --counts_[at->first.first];
    at = is_over ? open->second.erase(at) : std::next(at);
  }
  if (open->second.empty()) open_.erase(open);
}

/// Counts the step as begun if it is due. Otherwise arranges the next look.
bool ClaimWork::is_due(const ClaimId& claim, const Step& step, TimeMs now) {
  const StepId id{claim, step.kind, step.number};
  Attempts& attempts = attempts_of(id);
  if (attempts.running > 0) return false;
  if (now < step.from) {
    if (!step.waits_for.empty()) note(id, attempts, std::string(step.waits_for));
    looks_.add(claim, step.from);
    return false;
  }
  const bool needs_node = !step.when_back.is_zero();
  const auto since = needs_node ? ready_since_(step.when_back) : std::nullopt;
  const bool is_back = since && since != attempts.ready_since;
  if (now >= attempts.again || now < attempts.ended || is_back) {
    attempts.ready_since = since;
    ++attempts.running;
    return true;
  }
  looks_.add(claim, attempts.again);
  if (needs_node) {
    awaited_.try_emplace(step.when_back, Awaited{since, {}}).first->second.claims.insert(claim);
  }
  return false;
}

std::vector<Step> ClaimWork::plan(const ClaimId& claim, const std::vector<Step>& steps) {
  const MutexLock lock(mutex_);
  const TimeMs now = clock_();
  forget_others(claim, steps);
  std::vector<Step> out;
  for (const Step& step : steps) {
    if (!claims::is_for_staff(step.kind) && is_due(claim, step, now)) out.push_back(step);
  }
  return out;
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
  attempts.ended = clock_();
  attempts.again = again.value_or(attempts.ended + pauses_of(step.kind).pause_ms(attempts.count));
  if (!result) {
    const Error& error = result.error();
    note(step, attempts, std::string(errc_name(error.code)) + ": " + error.context);
  } else if (is_deciding(step.kind)) {
    notes_.erase(step.claim);
  }
  look_at(step.claim);
}

TimeMs ClaimWork::after_pause(const StepId& step) const {
  const MutexLock lock(mutex_);
  const Attempts& attempts = open_.at(step.claim).at({step.kind, step.number});
  return clock_() + pauses_of(step.kind).pause_ms(attempts.count + 1);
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
