#include "node/runtime/monitoring/health.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>

#include "node/runtime/base/upgrade_mode.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kHourMs = 3'600'000;
constexpr std::uint64_t kDayMs = 24 * kHourMs;
constexpr std::uint64_t kCertificateWarningDays = 30;
/// A PBFT validator refuses a proposal that is 0.5 s ahead of its clock or 10 s behind it (RULES.md
/// B3). So its votes do not count if its clock differs by more from that of the leader.
constexpr std::int64_t kVoterBehindMaxMs = 500;
constexpr std::int64_t kVoterAheadMaxMs = 10'000;

/// "20.5 s" or "15 min".
std::string clock_words(std::int64_t ms) {
  const std::int64_t size = std::abs(ms);
  if (size < 120'000) return fmt::format("{:.1f} s", static_cast<double>(size) / 1'000);
  return fmt::format("{} min", (size + 30'000) / 60'000);
}

std::string wrong_clock(std::string_view machine, std::int64_t error_ms) {
  return fmt::format("the clock of {} is {} {} those of the other nodes", machine,
                     clock_words(error_ms), error_ms > 0 ? "ahead of" : "behind");
}

std::string quorum_words(const NodeFacts& facts) {
  return fmt::format("{} of {} validators vote, {} are needed", voting_validators(facts),
                     facts.validators, facts.quorum);
}

/// The validators whose votes do not count, with the reasons.
std::string missing_votes(const NodeFacts& facts) {
  std::string out;
  const auto add = [&](const std::string& name, const std::string& why) {
    if (!why.empty()) out += (out.empty() ? "" : ", ") + name + " (" + why + ")";
  };
  add("this node", no_vote_because(facts));
  for (const PeerFacts& peer : facts.peers) add(peer.name, no_vote_because(facts, peer));
  return out;
}

/// The clock that most validators accept as leader, minus the clock of this machine. With an even
/// number it is the earlier of two, because validators tolerate clocks that are ahead of it.
std::int64_t leading_clock_ms(const NodeFacts& facts) {
  std::vector<std::int64_t> clocks;
  if (facts.is_validator) clocks.push_back(0);
  for (const PeerFacts& peer : facts.peers) {
    if (peer.votes && peer.clock_ms) clocks.push_back(*peer.clock_ms);
  }
  if (clocks.empty()) return 0;
  std::sort(clocks.begin(), clocks.end());
  return clocks[(clocks.size() - 1) / 2];
}

/// What prevents any validator with this clock and lag from voting.
std::string lag_or_clock(const NodeFacts& facts, std::int64_t clock_ms, std::uint64_t behind) {
  const std::int64_t apart = clock_ms - leading_clock_ms(facts);
  if (!facts.is_raft && (apart < -kVoterBehindMaxMs || apart > kVoterAheadMaxMs)) {
    return fmt::format("its clock is {} {}", clock_words(apart), apart > 0 ? "ahead" : "behind");
  }
  return behind > kHeightsBehindMax ? fmt::format("{} blocks behind", behind) : "";
}

/// Differences of the peers' clocks to the clock of this machine, and zero for itself.
std::vector<std::int64_t> clocks_of(const NodeFacts& facts) {
  std::vector<std::int64_t> out{0};
  for (const PeerFacts& peer : facts.peers) {
    if (peer.clock_ms) out.push_back(*peer.clock_ms);
  }
  std::sort(out.begin(), out.end());
  return out;
}

void add_clock_obstacles(const NodeFacts& facts, std::vector<std::string>& out) {
  const std::vector<std::int64_t> clocks = clocks_of(facts);
  if (clocks.size() < 2) return;
  if (clocks.size() == 2) {
    // Two clocks do not tell which of them is wrong.
    const std::int64_t apart = clocks.back() - clocks.front();
    if (apart <= kClockDifferenceMaxMs) return;
    const auto other = std::ranges::find_if(
        facts.peers, [](const PeerFacts& peer) { return peer.clock_ms.has_value(); });
    out.push_back(fmt::format("the clocks of this machine and of {} differ by {}; check both (NTP)",
                              other->name, clock_words(apart)));
    return;
  }
  const std::int64_t own = *own_clock_error_ms(facts);
  if (std::abs(own) > kClockDifferenceMaxMs) {
    out.push_back(wrong_clock("this machine", own) + "; set it (NTP)");
    return;
  }
  for (const PeerFacts& peer : facts.peers) {
    if (!peer.clock_ms || peer.needed_as().empty()) continue;
    const std::int64_t apart = *peer.clock_ms + own;  // to the median
    if (std::abs(apart) <= kClockDifferenceMaxMs) continue;
    out.push_back(wrong_clock(peer.name, apart) + "; inform that institution");
  }
}

Health without_pseudonyms(const EvaluatorFacts& evaluators) {
  return {false, "no_evaluators",
          evaluators.has_keys
              ? fmt::format("{} of {} key holders give pseudonyms, {} are needed",
                            evaluators.answering, evaluators.places, kEvaluatorsNeeded)
              : "the key holders have not made the first pseudonym keys yet",
          "`baolian node status` names the missing key holders; inform those institutions"};
}

/// Their votes match only until a block needs a new rule.
bool needs_old_releases(const NodeFacts& facts) {
  const auto old = std::ranges::count_if(facts.peers, [&](const PeerFacts& peer) {
    return peer.votes && peer.has_old_release && no_vote_because(facts, peer).empty();
  });
  return static_cast<std::size_t>(old) > reserve(facts);
}

/// For a node that follows a chain on which blocks can be made.
Health judge_business(const NodeFacts& facts) {
  if (facts.is_suspended) {
    return {
        false, "suspended", "this institution is suspended, so the chain refuses what it signs",
        "`baolian gov list` has the proposal; the others end it with `gov propose --reinstate`"};
  }
  if (facts.have_programs_ended) {
    return {false, "replaced_keys", "the keys of this node's programs were replaced",
            "restart the node; if that does not help, run `baolian member renew-programs`"};
  }
  if (is_upgrade_mode(facts.protocol_version)) {
    return {false, "upgrade_required",
            fmt::format("this network has protocol version {}, and this release needs version {} "
                        "for claims and other business",
                        facts.protocol_version, crypto::kProtocolVersionReleased),
            "a security administrator continues with `baolian gov upgrade`"};
  }
  if (facts.lacks_keys) {
    return {false, "no_keys",
            "this hospital has no pseudonym keys yet and cannot report discharges",
            "another hospital or the bureau passes them on: docs/operate/upgrade.md, Old "
            "pseudonym keys"};
  }
  if (facts.disk.level == DiskGuard::Level::full) {
    return {false, "disk_full", "the disk is too full for new work",
            "make room; `baolian node doctor` names the folder"};
  }
  if (!facts.evaluators.suffice()) return without_pseudonyms(facts.evaluators);
  return {true, "ok", "this node follows the chain and enough validators vote", ""};
}

}  // namespace

std::size_t reachable_validators(const NodeFacts& facts) {
  const auto peers = std::ranges::count_if(
      facts.peers, [](const PeerFacts& peer) { return peer.votes && peer.is_reachable(); });
  return static_cast<std::size_t>(peers) + (facts.is_validator && !facts.is_stopped ? 1 : 0);
}

std::string no_vote_because(const NodeFacts& facts, const PeerFacts& peer) {
  if (!peer.votes) return {};
  if (!peer.is_connected) return "not connected";
  if (peer.is_silent) return "does not answer";
  if (peer.is_refused) return "needs a new key";
  if (peer.is_new) return "has not answered yet";
  if (!peer.can_vote) return "says that it cannot vote";
  return lag_or_clock(facts, peer.clock_ms.value_or(leading_clock_ms(facts)), peer.behind);
}

std::string no_vote_because(const NodeFacts& facts) {
  if (!facts.is_validator) return {};
  if (facts.is_stopped) return "it has stopped";
  if (!facts.vote_problem.empty()) return facts.vote_problem;
  return lag_or_clock(facts, 0, heights_behind(facts));
}

std::size_t voting_validators(const NodeFacts& facts) {
  const auto peers = std::ranges::count_if(facts.peers, [&](const PeerFacts& peer) {
    return peer.votes && no_vote_because(facts, peer).empty();
  });
  const bool votes = facts.is_validator && no_vote_because(facts).empty();
  return static_cast<std::size_t>(peers) + (votes ? 1 : 0);
}

std::size_t reserve(const NodeFacts& facts) {
  const std::size_t voting = voting_validators(facts);
  return voting > facts.quorum ? voting - facts.quorum : 0;
}

/// In a change of leader, a validator that votes knows best. All others ask.
bool knows_leader(const NodeFacts& facts) {
  if (facts.is_validator && no_vote_because(facts).empty()) {
    if (facts.is_active || facts.is_raft) return facts.is_active && !facts.leader.empty();
    // It may have left the view alone. A quorum of the others then orders its transactions.
    const auto staying = std::ranges::count_if(facts.peers, [&](const PeerFacts& peer) {
      return peer.votes && peer.has_leader && no_vote_because(facts, peer).empty();
    });
    return static_cast<std::size_t>(staying) >= facts.quorum;
  }
  const auto told = std::ranges::count_if(facts.peers, [](const PeerFacts& peer) {
    return peer.votes && peer.is_reachable() && peer.has_leader;
  });
  return static_cast<std::size_t>(told) > facts.lying_max;
}

Height network_height(const NodeFacts& facts) {
  std::vector<Height> told;
  for (const PeerFacts& peer : facts.peers) {
    if (peer.votes && peer.is_reachable() && peer.height) told.push_back(*peer.height);
  }
  std::sort(told.rbegin(), told.rend());
  const Height seen = std::max(facts.highest_seen, facts.certified);
  return told.size() > facts.lying_max ? std::max(seen, told[facts.lying_max]) : seen;
}

std::uint64_t heights_behind(const NodeFacts& facts) {
  return network_height(facts).value - facts.certified.value;
}

std::optional<std::int64_t> own_clock_error_ms(const NodeFacts& facts) {
  const std::vector<std::int64_t> clocks = clocks_of(facts);
  if (clocks.size() < 2) return std::nullopt;
  const std::size_t half = clocks.size() / 2;
  const std::int64_t median =
      clocks.size() % 2 == 1 ? clocks[half] : (clocks[half - 1] + clocks[half]) / 2;
  return -median;
}

bool CatchUp::is_done(const NodeFacts& facts) {
  if (!follows_chain(judge(facts))) {
    goal_.reset();
    return false;
  }
  // The height falls when a new leader drops proposals.
  const Height height = network_height(facts);
  goal_ = std::min(goal_.value_or(height), height);
  return facts.certified >= *goal_;
}

Health judge(const NodeFacts& facts) {
  if (facts.is_stopped) {
    return {false, "stopped", "this node has stopped voting",
            "see its log; docs/spec/troubleshooting.md"};
  }
  if (facts.is_joining) {
    return {false, "joining", "this node is fetching a snapshot of the chain",
            "wait; `baolian node status` shows the progress"};
  }
  if (!facts.removed_by.empty()) {
    return {false, "removed", "this node was removed from the network by " + facts.removed_by,
            "stop it; at another node, `baolian gov show` has the reason"};
  }
  const std::uint64_t behind = heights_behind(facts);
  if (behind > kHeightsBehindMax && reachable_validators(facts) >= facts.quorum) {
    return {false, "behind", fmt::format("this node is {} blocks behind the others", behind),
            "wait; if the number does not fall, see the node's log"};
  }
  if (facts.uncertified_ms >= kUncertifiedMaxMs) {
    return {false, "stalled", "the validators do not agree on the result of a block",
            "validators that ran it with an older release count as lost, also after their upgrade; "
            "docs/spec/troubleshooting.md"};
  }
  if (!has_quorum(facts)) {
    return {false, "no_quorum", quorum_words(facts),
            reachable_validators(facts) < facts.quorum
                ? "check this node's network connection, then ask the institutions whose nodes are "
                  "missing"
                : "`baolian node doctor` names the validators whose votes do not count"};
  }
  if (!can_write(facts)) {
    return {false, "no_leader",
            fmt::format("the validators have had no leader for {} s", facts.leaderless_ms / 1'000),
            "wait; if it stays so, check the connections between the validators"};
  }
  if (needs_old_releases(facts)) {
    return {false, "old_releases",
            "too few validators run a release with the chain's protocol version",
            "`baolian node status` names the others; have them upgraded before the chain stops"};
  }
  const std::int64_t clock = own_clock_error_ms(facts).value_or(0);
  if (std::abs(clock) > kClockRefusesMs) {
    return {false, "clock", wrong_clock("this machine", clock) + ", so requests are refused",
            "set the clock (NTP)"};
  }
  return judge_business(facts);
}

std::vector<std::string> obstacles(const NodeFacts& facts) {
  std::vector<std::string> out;
  if (!facts.removed_by.empty()) {
    out.push_back("removed: this node is not in the network since " + facts.removed_by);
  } else if (!has_quorum(facts)) {
    out.push_back("no quorum: " + quorum_words(facts) +
                  "; writes wait until more are back. Missing: " + missing_votes(facts));
  } else if (!can_write(facts)) {
    out.push_back("no leader: the validators have not agreed on one; writes wait");
  }
  add_clock_obstacles(facts, out);
  return out;
}

std::optional<std::string> evaluator_warning(const EvaluatorFacts& evaluators) {
  if (evaluators.answering == evaluators.places) return std::nullopt;
  return (evaluators.answering < kEvaluatorsNeeded
              ? "new stays and persons wait, because key holders are out of reach: "
              : "one key holder is missing, and without another one no discharge is reported: ") +
         evaluators.missing;
}

std::optional<std::string> certificate_warning(const net::CertificateDates& dates, TimeMs now) {
  const std::string name = "the certificate of public_api_listen ";
  if (now < dates.first) {
    return fmt::format(
        "{}is not valid yet: clients refuse it for another {} h; check the clock of this machine, "
        "or install another certificate",
        name, (dates.first.value - now.value + kHourMs - 1) / kHourMs);
  }
  if (dates.last <= now) {
    return name + "has expired: clients refuse it; install a new one, then send SIGHUP to the node";
  }
  const std::uint64_t days = (dates.last.value - now.value) / kDayMs;
  if (days >= kCertificateWarningDays) return std::nullopt;
  return fmt::format("{}expires in {} days; install a new one, then send SIGHUP to the node", name,
                     days);
}

std::vector<std::string> approaching(const NodeFacts& facts, TimeMs now) {
  std::vector<std::string> out;
  if (auto disk = DiskGuard::warning(facts.disk)) out.push_back(*std::move(disk));
  if (!facts.certificate) return out;
  if (auto text = certificate_warning(*facts.certificate, now)) out.push_back(*std::move(text));
  return out;
}

}  // namespace baolian::node
