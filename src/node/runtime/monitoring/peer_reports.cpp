#include "node/runtime/monitoring/peer_reports.h"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <vector>

namespace baolian::node {
namespace {

/// A slower exchange says little about a clock.
constexpr std::uint64_t kRoundTripMaxMs = 2'000;
/// An exact sample is kept for this long against less exact ones.
constexpr std::uint64_t kSampleKeptMs = 30'000;
constexpr std::uint64_t kSampleMarginMs = 20;
/// A clock that moved by more was set.
constexpr std::int64_t kClockSetMs = 100;
constexpr std::uint64_t kAskAgainMs = 1'000;

std::int64_t to_steady(TimeMs civil, std::uint64_t steady_ms) {
  return static_cast<std::int64_t>(civil.value) - static_cast<std::int64_t>(steady_ms);
}

}  // namespace

void PeerReports::ask(ReplicaId peer) {
  const Reading now = ports_.clocks();
  {
    const std::lock_guard lock(mutex_);
    Peer& known = peers_[peer];
    if (!known.first_asked_at_ms) known.first_asked_at_ms = now.steady_ms;
    known.asked_at_ms = now.steady_ms;
    ++known.unanswered;
  }
  ports_.send(peer, encode(ReportQuestion{{}, now.steady_ms, now.civil}));
}

void PeerReports::ask_if_due(ReplicaId peer) {
  const Reading now = ports_.clocks();
  {
    const std::lock_guard lock(mutex_);
    // After this clock was set, the question tells the peers, whose samples are wrong now. Their
    // clocks may have been set with it, so the samples of this node count no more, either.
    const std::int64_t own = to_steady(now.civil, now.steady_ms);
    const bool was_set =
        std::abs(own - std::exchange(own_offset_ms_, own)) > kClockSetMs && !peers_.empty();
    if (was_set) {
      for (auto& [id, known] : peers_) {
        known.asked_at_ms.reset();
        known.clock.reset();
      }
    }
    const Peer& known = peers_[peer];
    if (known.asked_at_ms && now.steady_ms < *known.asked_at_ms + kAskEveryMs) return;
  }
  ask(peer);
}

void PeerReports::forget(ReplicaId peer) {
  const std::lock_guard lock(mutex_);
  peers_.erase(peer);
}

void PeerReports::set_own(const VoterReport& own) {
  std::vector<ReplicaId> asked;
  {
    const std::lock_guard lock(mutex_);
    if (own_ == own) return;
    own_ = own;
    for (const auto& [peer, known] : peers_) asked.push_back(peer);
  }
  for (const ReplicaId peer : asked) ports_.send(peer, encode(own));
}

bool PeerReports::on_message(ReplicaId from, BytesView message) {
  if (message.empty()) return false;
  if (message.front() == kReportQuestion) {
    if (const auto question = decode<ReportQuestion>(message)) on_question(from, *question);
    return true;
  }
  if (message.front() == kVoterReport) {
    const auto told = decode<VoterReport>(message);
    const std::lock_guard lock(mutex_);
    if (told) peers_[from].told.voter = *told;
    return true;
  }
  if (message.front() != kReportAnswer) return false;
  if (const auto answer = decode<ReportAnswer>(message)) on_answer(from, *answer);
  return true;
}

void PeerReports::on_question(ReplicaId from, const ReportQuestion& question) {
  const Reading now = ports_.clocks();
  ports_.send(from, encode(ReportAnswer{{},
                                        question.asked_at_ms,
                                        now.civil,
                                        ports_.height(),
                                        ports_.program.substr(0, ReportAnswer::kProgramBytesMax)}));
  VoterReport own;
  {
    const std::lock_guard lock(mutex_);
    own = own_;
  }
  ports_.send(from, encode(own));
  {
    const std::lock_guard lock(mutex_);
    Peer& known = peers_[from];
    if (!known.clock) return;
    const std::int64_t offset = to_steady(question.time, now.steady_ms);
    // A question is on its way for some time. Without this allowance, two nodes with a slow
    // connection would ask each other without end.
    const auto slack_ms = kClockSetMs + static_cast<std::int64_t>(known.clock->round_trip_ms);
    if (std::abs(offset - known.clock->offset_ms) <= slack_ms) return;
    if (known.asked_at_ms && now.steady_ms < *known.asked_at_ms + kAskAgainMs) return;
    known.clock.reset();
  }
  ask(from);
}

void PeerReports::on_answer(ReplicaId from, const ReportAnswer& answer) {
  const Reading now = ports_.clocks();
  const std::uint64_t here = ports_.height().value;
  const std::lock_guard lock(mutex_);
  Peer& known = peers_[from];
  known.has_answered = true;
  known.told.behind = here > answer.height.value ? here - answer.height.value : 0;
  known.unanswered = 0;
  known.told.height = answer.height;
  known.told.program = answer.program;
  if (answer.asked_at_ms > now.steady_ms) return;
  const std::uint64_t round_trip_ms = now.steady_ms - answer.asked_at_ms;
  if (round_trip_ms > kRoundTripMaxMs) return;
  const Sample sample{to_steady(answer.time, now.steady_ms - round_trip_ms / 2), round_trip_ms,
                      now.steady_ms};
  const bool is_better = !known.clock ||
                         round_trip_ms <= known.clock->round_trip_ms + kSampleMarginMs ||
                         now.steady_ms >= known.clock->taken_at_ms + kSampleKeptMs;
  if (is_better) known.clock = sample;
}

bool PeerReports::is_new(ReplicaId peer) const {
  const std::uint64_t now_ms = ports_.clocks().steady_ms;
  const std::lock_guard lock(mutex_);
  const auto found = peers_.find(peer);
  if (found == peers_.end() || !found->second.first_asked_at_ms) return true;
  return !found->second.has_answered && now_ms < *found->second.first_asked_at_ms + kAskEveryMs;
}

std::optional<PeerReports::Report> PeerReports::report(ReplicaId peer) const {
  const Reading now = ports_.clocks();
  const std::lock_guard lock(mutex_);
  const auto found = peers_.find(peer);
  if (found == peers_.end() || !found->second.has_answered) return std::nullopt;
  const Peer& known = found->second;
  Report out = known.told;
  out.is_silent = known.unanswered > kSilentAfter;  // the newest may still be answered
  const std::int64_t own = to_steady(now.civil, now.steady_ms);
  const bool was_set = std::abs(own - own_offset_ms_) > kClockSetMs;
  if (known.clock && !was_set) {
    const std::int64_t apart = known.clock->offset_ms - own;
    // What the exchange leaves uncertain is not taken for a difference.
    const auto uncertain = static_cast<std::int64_t>(known.clock->round_trip_ms / 2);
    out.clock_ms = apart > 0 ? std::max<std::int64_t>(apart - uncertain, 0)
                             : std::min<std::int64_t>(apart + uncertain, 0);
  }
  return out;
}

}  // namespace baolian::node
