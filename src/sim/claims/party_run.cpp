#include "sim/claims/party_run.h"

#include <algorithm>

namespace baolian::sim {
namespace {

/// Time in which every node reads its clock after a leap.
constexpr std::uint64_t kSettleMs = 50;

Weather draw_weather(Prng& prng, std::size_t nodes) {
  Weather out;
  out.network.delay_ms_max = prng.between(0, 20);
  if (prng.chance_percent(60)) out.network.drop_percent = prng.between(0, 20);
  if (prng.chance_percent(50)) out.network.duplicate_percent = prng.between(0, 20);
  out.channel = {prng.between(0, 300), prng.between(0, 40), prng.between(0, 40)};
  if (prng.chance_percent(50)) out.partition_every_ms = prng.between(500, 3000);
  if (prng.chance_percent(70)) out.crash_every_ms = prng.between(300, 2500);
  out.down_ms_max = prng.between(50, 1500);
  for (std::size_t i = 0; i < nodes; ++i) {
    NodeOptions node;
    node.sync_ms_max = prng.between(0, 5);
    node.execute_ms_max = prng.between(0, 5);
    node.clock_skew_ms = static_cast<std::int64_t>(prng.between(0, 200)) - 100;
    node.log_segment_bytes = prng.between(16, 256) * 1024;
    node.driver.flush_heights = prng.between(1, 64);
    node.driver.flush_quiet_ms = prng.between(50, 5000);
    node.driver.flush_ms = node.driver.flush_quiet_ms;
    node.driver.batch_delay_ms = prng.between(0, 20);
    node.write_behind = i % 2 == 1;
    out.nodes.push_back(node);
  }
  return out;
}

}  // namespace

PartyRun::PartyRun(const ClaimsConfig& config)
    : prng(config.seed),
      world(make_claim_world(prng.next(), EventQueue().wall(), crypto::kProtocolVersionMax)),
      stage(world.world, prng.fork(1)),
      config_(config),
      weather_(draw_weather(prng, world.world.node_signers.size())) {}

void PartyRun::start(ClaimScene& scene) {
  scene_ = &scene;
  stage.add_nodes(weather_.nodes, prng);
  for (const auto& node : stage.nodes) node->start();
}

void PartyRun::run_until(Tick end, const std::function<bool()>& done) {
  while (stage.events.now() < end && !has_failed() && !done()) stage.events.run_next();
}

void PartyRun::step_party(std::size_t party) {
  if (!scene_->paused && !has_failed()) {
    scene_->feed.poll();
    parties_[party].step();
  }
  stage.events.after(5 + prng.below(30), [this, party] { step_party(party); });
}

void PartyRun::play_round() {
  begin_faults();
  run_until(stage.events.now() + config_.safety_ms, [] { return false; });
  heal();
  run_to_rest("a round");
}

void PartyRun::run_to_rest(const std::string& what) {
  run_until(stage.events.now() + config_.liveness_ms_max, [this] { return is_at_rest(); });
  if (has_failed() || is_at_rest()) return;
  std::string text = "I17: " + what + " did not end without faults";
  for (const Player& party : parties_) {
    if (!party.idle()) text += "; " + party.name + " " + (party.work ? party.work() : "busy");
  }
  stage.checker.violation(text + nodes_text());
}

/// Describes why the network is not idle.
std::string PartyRun::nodes_text() const {
  std::string out = "; executed " + std::to_string(stage.checker.executed_height().value) +
                    ", certified " + std::to_string(stage.checker.certified_height().value);
  for (std::size_t i = 0; i < stage.nodes.size(); ++i) {
    const SimNode& node = *stage.nodes[i];
    out += "; node " + std::to_string(i) + ": ";
    if (!node.is_up()) {
      out += "down";
      continue;
    }
    out += std::to_string(node.chain().height().value) + " executed, " +
           std::to_string(node.chain().certified_height().value) + " certified, " +
           std::to_string(node.status().highest_seen.value) + " seen, " +
           std::to_string(node.driver().pool().size()) + " transactions wait";
  }
  return out;
}

bool PartyRun::is_at_rest() const {
  if (!std::ranges::all_of(parties_, [](const Player& one) { return one.idle(); })) return false;
  const Height height = stage.checker.executed_height();
  return stage.checker.certified_height() == height &&
         std::all_of(stage.nodes.begin(), stage.nodes.end(), [&](const auto& node) {
           // No proposal may be open or waiting: after a leap it would be too old to be accepted.
           return node->is_up() && node->chain().height() == height &&
                  node->chain().certified_height() == height &&
                  node->status().highest_seen <= height && node->driver().pool().size() == 0;
         });
}

void PartyRun::leap(std::uint64_t ms) {
  scene_->paused = true;
  stage.events.leap(ms);
  leapt_ms_ += ms;
  run_until(stage.events.now() + kSettleMs, [] { return false; });
  scene_->paused = false;
}

ClaimsReport PartyRun::report(const std::function<AuditReport()>& audit) {
  ClaimsReport out;
  if (!has_failed()) {
    scene_->feed.poll();
    const AuditReport found = audit();
    out.claims = found.claims;
    out.decisions = found.decisions;
    out.paid_minor = found.paid_minor;
    out.refused = found.refused;
    if (found.violation) stage.checker.violation(*found.violation);
  }
  if (!has_failed()) {
    for (const auto& node : stage.nodes) node->check_rebuilt_state();
  }
  out.violation = stage.checker.first_violation();
  out.trace_hash = stage.trace.finish();
  out.height = stage.checker.certified_height().value;
  out.virtual_ms = stage.events.now().value;
  out.leapt_ms = leapt_ms_;
  out.crashes = stage.crashes;
  out.tally = scene_->tally;
  return out;
}

// ------------------------------------------------------------------ faults

void PartyRun::begin_faults() {
  healing_ = false;
  stage.network.set_faults(weather_.network);
  scene_->channel.set_faults(weather_.channel);
  const std::uint64_t round = ++round_;
  if (weather_.crash_every_ms > 0) {
    stage.events.after(weather_.crash_every_ms, [this, round] { crash_one(round); });
  }
  if (weather_.partition_every_ms > 0) {
    stage.events.after(weather_.partition_every_ms, [this, round] { partition(round); });
  }
}

void PartyRun::crash_one(std::uint64_t round) {
  if (healing_ || round != round_) return;
  const std::size_t index = prng.below(stage.nodes.size());
  if (stage.nodes[index]->is_up()) {
    stage.crash(index);
    stage.events.after(prng.below(weather_.down_ms_max), [this, index] { stage.restart(index); });
  }
  stage.events.after(1 + prng.below(2 * weather_.crash_every_ms),
                     [this, round] { crash_one(round); });
}

void PartyRun::partition(std::uint64_t round) {
  if (healing_ || round != round_) return;
  stage.network.heal();
  stage.network.split(stage.network.draw_sides(prng), true);
  stage.events.after(prng.below(1500), [this] { stage.network.heal(); });
  stage.events.after(1 + prng.below(2 * weather_.partition_every_ms),
                     [this, round] { partition(round); });
}

void PartyRun::heal() {
  healing_ = true;
  stage.network.heal();
  stage.network.set_faults({.delay_ms_max = 10});
  scene_->channel.set_faults({});
  for (std::size_t i = 0; i < stage.nodes.size(); ++i) stage.restart(i);
}

}  // namespace baolian::sim
