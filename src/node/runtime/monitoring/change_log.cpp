#include "node/runtime/monitoring/change_log.h"

#include <fmt/format.h>

#include <set>

namespace baolian::node {
namespace {

std::string lost_line(const PeerFacts& peer, bool is_missing_since_start) {
  const std::string who = peer.address.empty() ? peer.name : peer.name + " (" + peer.address + ")";
  if (peer.is_silent) return "lost " + who + ": connected, but it does not answer";
  return (is_missing_since_start ? "not connected to " : "lost ") + who +
         (peer.problem.empty() ? "" : ": " + peer.problem);
}

std::string seconds_words(std::uint64_t ms) {
  return ms < 120'000 ? fmt::format("{} s", (ms + 500) / 1'000)
                      : fmt::format("{} min", (ms + 30'000) / 60'000);
}

/// Removes digits, so that a text counts as the same one after its figures changed.
std::string without_figures(std::string text) {
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

}  // namespace

std::vector<WarningLog::Line> WarningLog::look(const std::vector<std::string>& warnings,
                                               std::uint64_t now_ms) {
  std::vector<Line> out;
  std::map<std::string, Told> present;
  for (const std::string& text : warnings) {
    const std::string subject = without_figures(text.substr(0, text.find(": ")));
    const auto known = told_.find(subject);
    const bool is_due = known == told_.end() || now_ms >= known->second.at_ms + kAgainMs ||
                        without_figures(text) != without_figures(known->second.text);
    if (is_due) out.push_back({text});
    present[subject] = is_due ? Told{text, now_ms} : known->second;
  }
  for (const auto& [subject, one] : told_) {
    if (!present.contains(subject)) out.push_back({"over: " + one.text, true});
  }
  told_ = std::move(present);
  return out;
}

std::vector<std::string> ChangeLog::look(const NodeFacts& facts, std::uint64_t now_ms) {
  std::vector<std::string> out;
  look_at_peers(facts, now_ms, out);
  look_at_leader(facts, now_ms, out);
  look_at_health(facts, now_ms, out);
  return out;
}

void ChangeLog::look_at_peers(const NodeFacts& facts, std::uint64_t now_ms,
                              std::vector<std::string>& out) {
  constexpr std::uint64_t kFirstReportMs = 1'000;  // the next call after the start has ended
  const bool is_starting = now_ms < started_at_ms_ + kStartMs;
  const bool is_first = now_ms < started_at_ms_ + kStartMs + kFirstReportMs;
  const auto key_of = [](const PeerFacts& peer) { return peer.name + " " + peer.address; };
  // A node whose new key is approved is listed with both keys until it restarts.
  std::set<std::string> reachable;
  for (const PeerFacts& peer : facts.peers) {
    if (peer.is_reachable()) reachable.insert(key_of(peer));
  }
  for (const PeerFacts& peer : facts.peers) {
    const std::string key = key_of(peer);
    const auto lost = lost_at_ms_.find(key);
    if (reachable.contains(key)) {
      if (lost == lost_at_ms_.end()) continue;
      out.push_back(
          fmt::format("{} is back after {}", peer.name, seconds_words(now_ms - lost->second)));
      lost_at_ms_.erase(lost);
    } else if (lost == lost_at_ms_.end() && !is_starting) {
      lost_at_ms_.emplace(key, now_ms);
      out.push_back(lost_line(peer, is_first));
    }
  }
}

void ChangeLog::look_at_leader(const NodeFacts& facts, std::uint64_t now_ms,
                               std::vector<std::string>& out) {
  if (!facts.is_validator || facts.is_stopped) return;
  // Terms without a leader count too.
  if (view_ && facts.view > *view_) view_changes_ += facts.view - *view_;
  view_ = facts.view;
  const char* const view = facts.is_raft ? "term" : "view";
  if (!facts.is_active || facts.leader.empty()) {
    if (!leader_) return;  // it has just started
    if (!left_at_ms_) left_at_ms_ = now_ms;
    if (has_told_left_ || now_ms < *left_at_ms_ + kLeftViewMs) return;
    has_told_left_ = true;
    out.push_back(
        fmt::format("{} {} has ended: the validators choose another leader", view, leader_->view));
    return;
  }
  left_at_ms_.reset();
  has_told_left_ = false;
  if (leader_ && leader_->view == facts.view && leader_->name == facts.leader) return;
  if (leader_) {
    out.push_back(fmt::format("{} {}: {} leads now; before: {}", view, facts.view,
                              facts.is_leader ? "this node" : facts.leader, leader_->name));
  }
  leader_ = Leader{facts.view, facts.leader};
}

void ChangeLog::look_at_health(const NodeFacts& facts, std::uint64_t now_ms,
                               std::vector<std::string>& out) {
  const Health health = judge(facts);
  const bool is_starting = health_.empty() && now_ms < started_at_ms_ + kStartMs;
  if (health.reason == health_ || (is_starting && !health.is_ready)) return;
  // Some reasons are warnings of their own (obstacles()), which also say when they are over.
  const auto is_warning = [](std::string_view reason) {
    return reason == "no_quorum" || reason == "no_leader" || reason == "removed";
  };
  if (!is_warning(health.reason) && !is_warning(health_)) {
    out.push_back((health.is_ready ? "ready: " : "not ready: ") + health.message);
  }
  health_ = health.reason;
}

}  // namespace baolian::node
