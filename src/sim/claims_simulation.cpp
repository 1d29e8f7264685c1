#include "sim/claims_simulation.h"

#include <algorithm>
#include <array>

#include "crypto/random.h"
#include "sim/claim_audit.h"
#include "sim/claim_parties.h"

namespace baolian::sim {
namespace {

constexpr std::uint64_t kDayMs = 86'400'000;
/// Longer than every deadline that a party misses in this simulation.
constexpr std::uint64_t kAllDeadlinesMs = 31 * kDayMs;
/// Time in which every node reads its clock after a leap.
constexpr std::uint64_t kSettleMs = 50;

/// Conditions drawn from the seed.
struct Weather {
  NetworkFaults network;
  PartyChannel::Faults channel;
  std::uint64_t partition_every_ms = 0;  ///< 0 = never
  std::uint64_t crash_every_ms = 0;      ///< 0 = never
  std::uint64_t down_ms_max = 0;
  std::vector<NodeOptions> nodes;
};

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

class ClaimsSimulation {
 public:
  explicit ClaimsSimulation(const ClaimsConfig& config)
      : config_(config),
        prng_(config.seed),
        world_(make_claim_world(prng_.next(), EventQueue().wall())),
        stage_(world_.world, prng_.fork(1)),
        weather_(draw_weather(prng_, world_.world.node_signers.size())),
        script_(draw_script(world_, config.persons, config.only, first_book_, prng_.fork(2))),
        feed_(stage_),
        channel_(stage_.events, prng_.fork(3)),
        scene_{world_, script_, stage_, feed_, channel_, tally_, config.fault},
        hospital_(scene_, first_book_, prng_.fork(4)),
        insurers_{Insurer(scene_, hospital_, 0, prng_.fork(5)),
                  Insurer(scene_, hospital_, 1, prng_.fork(6))},
        sweeper_(scene_, prng_.fork(7)),
        attestor_(scene_, prng_.fork(8)) {
    stage_.add_nodes(weather_.nodes, prng_);
  }

  ClaimsReport run() {
    for (const auto& node : stage_.nodes) node->start();
    for (Insurer& insurer : insurers_) insurer.start();
    for (std::size_t party = 0; party < kParties; ++party) step_party(party);
    play_round();
    while (const auto wakes = next_wake()) {
      if (stage_.checker.first_violation()) break;
      leap(wakes->value - stage_.events.wall().value + prng_.below(kDayMs / 24));
      play_round();
    }
    if (!stage_.checker.first_violation()) {
      leap(kAllDeadlinesMs);
      play_round();
    }
    return report();
  }

 private:
  static constexpr std::size_t kParties = 5;

  template <typename Done>
  void run_until(Tick end, const Done& done) {
    while (stage_.events.now() < end && !stage_.checker.first_violation() && !done()) {
      stage_.events.run_next();
    }
  }

  void step_party(std::size_t party) {
    if (!scene_.paused && !stage_.checker.first_violation()) {
      feed_.poll();
      if (party == 0) hospital_.step();
      if (party == 1 || party == 2) insurers_[party - 1].step();
      if (party == 3) sweeper_.step();
      if (party == 4) attestor_.step();
    }
    stage_.events.after(5 + prng_.below(30), [this, party] { step_party(party); });
  }

  /// One round: a phase with faults; a phase without, until all possible work has ended; then a
  /// sweep.
  void play_round() {
    begin_faults();
    run_until(stage_.events.now() + config_.safety_ms, [] { return false; });
    heal();
    run_to_rest("a round");
    sweeper_.begin();
    run_to_rest("a sweep");
  }

  void run_to_rest(const std::string& what) {
    run_until(stage_.events.now() + config_.liveness_ms_max, [this] { return is_at_rest(); });
    if (!stage_.checker.first_violation() && !is_at_rest()) {
      stage_.checker.violation("I17: " + what + " did not end without faults: hospital " +
                               (hospital_.idle() ? "idle" : "busy") + ", X " +
                               (insurers_[0].idle() ? "idle" : insurers_[0].busy_text()) + ", Y " +
                               (insurers_[1].idle() ? "idle" : insurers_[1].busy_text()) +
                               nodes_text());
    }
  }

  /// Describes why the network is not idle.
  std::string nodes_text() const {
    std::string out = "; executed " + std::to_string(stage_.checker.executed_height().value) +
                      ", certified " + std::to_string(stage_.checker.certified_height().value);
    for (std::size_t i = 0; i < stage_.nodes.size(); ++i) {
      const SimNode& node = *stage_.nodes[i];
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

  bool is_at_rest() const {
    const bool parties_rest = hospital_.idle() && insurers_[0].idle() && insurers_[1].idle() &&
                              sweeper_.idle() && attestor_.idle();
    if (!parties_rest) return false;
    const Height height = stage_.checker.executed_height();
    return stage_.checker.certified_height() == height &&
           std::all_of(stage_.nodes.begin(), stage_.nodes.end(), [&](const auto& node) {
             // No proposal may be open or waiting: after a leap it would be too old to be accepted.
             return node->is_up() && node->chain().height() == height &&
                    node->chain().certified_height() == height &&
                    node->status().highest_seen <= height && node->driver().pool().size() == 0;
           });
  }

  std::optional<TimeMs> next_wake() const {
    const auto x = insurers_[0].wakes();
    const auto y = insurers_[1].wakes();
    return x && y ? std::min(x, y) : (x ? x : y);
  }

  void leap(std::uint64_t ms) {
    scene_.paused = true;
    stage_.events.leap(ms);
    leapt_ms_ += ms;
    run_until(stage_.events.now() + kSettleMs, [] { return false; });
    scene_.paused = false;
  }

  // ---------------------------------------------------------------- faults

  void begin_faults() {
    healing_ = false;
    stage_.network.set_faults(weather_.network);
    channel_.set_faults(weather_.channel);
    const std::uint64_t round = ++round_;
    if (weather_.crash_every_ms > 0) {
      stage_.events.after(weather_.crash_every_ms, [this, round] { crash_one(round); });
    }
    if (weather_.partition_every_ms > 0) {
      stage_.events.after(weather_.partition_every_ms, [this, round] { partition(round); });
    }
  }

  void crash_one(std::uint64_t round) {
    if (healing_ || round != round_) return;
    const std::size_t index = prng_.below(stage_.nodes.size());
    if (stage_.nodes[index]->is_up()) {
      stage_.crash(index);
      stage_.events.after(prng_.below(weather_.down_ms_max),
                          [this, index] { stage_.restart(index); });
    }
    stage_.events.after(1 + prng_.below(2 * weather_.crash_every_ms),
                        [this, round] { crash_one(round); });
  }

  void partition(std::uint64_t round) {
    if (healing_ || round != round_) return;
    stage_.network.heal();
    stage_.network.split(stage_.network.draw_sides(prng_), true);
    stage_.events.after(prng_.below(1500), [this] { stage_.network.heal(); });
    stage_.events.after(1 + prng_.below(2 * weather_.partition_every_ms),
                        [this, round] { partition(round); });
  }

  void heal() {
    healing_ = true;
    stage_.network.heal();
    stage_.network.set_faults({.delay_ms_max = 10});
    channel_.set_faults({});
    for (std::size_t i = 0; i < stage_.nodes.size(); ++i) stage_.restart(i);
  }

  // ---------------------------------------------------------------- the end

  ClaimsReport report() {
    ClaimsReport out;
    if (!stage_.checker.first_violation()) judge(out);
    out.violation = stage_.checker.first_violation();
    out.trace_hash = stage_.trace.finish();
    out.height = stage_.checker.certified_height().value;
    out.virtual_ms = stage_.events.now().value;
    out.leapt_ms = leapt_ms_;
    out.crashes = stage_.crashes;
    out.tally = tally_;
    return out;
  }

  void judge(ClaimsReport& out) {
    feed_.poll();
    const AuditReport audit =
        audit_claims(scene_, {&insurers_[0].book(), &insurers_[1].book()}, *stage_.nodes.front());
    out.claims = audit.claims;
    out.decisions = audit.decisions;
    out.paid_minor = audit.paid_minor;
    out.refused = audit.refused;
    if (audit.violation) return stage_.checker.violation(*audit.violation);
    for (const auto& node : stage_.nodes) node->check_rebuilt_state();
  }

  ClaimsConfig config_;
  Prng prng_;
  ClaimWorld world_;
  Stage stage_;
  Weather weather_;
  CommitmentOpenings first_book_;
  ClaimScript script_;
  CertifiedFeed feed_;
  PartyChannel channel_;
  ClaimTally tally_;
  ClaimScene scene_;
  Hospital hospital_;
  std::array<Insurer, kInsurers> insurers_;
  Sweeper sweeper_;
  Attestor attestor_;
  std::uint64_t leapt_ms_ = 0;
  std::uint64_t round_ = 0;
  bool healing_ = false;
};

}  // namespace

ClaimsReport simulate_claims(const ClaimsConfig& config) {
  crypto::initialize();
  return ClaimsSimulation(config).run();
}

std::string repeating_command(const ClaimsConfig& config) {
  std::string out = "baolian-sim --claims --seed " + std::to_string(config.seed) + " --persons " +
                    std::to_string(config.persons) + " --safety-ms " +
                    std::to_string(config.safety_ms) + " --liveness-ms " +
                    std::to_string(config.liveness_ms_max);
  if (config.only) out += " --strategy " + std::string(enum_name(*config.only));
  return out;
}

void ClaimTally::add(const ClaimTally& other) {
  for (const auto& [strategy, count] : other.fired) fired[strategy] += count;
  for (const auto& [code, count] : other.refused) refused[code] += count;
  alarms += other.alarms;
  sweeps += other.sweeps;
}

std::string tally_text(const ClaimTally& tally) {
  std::string out;
  for (const auto& [strategy, count] : tally.fired) {
    out +=
        (out.empty() ? "" : ", ") + std::string(enum_name(strategy)) + " " + std::to_string(count);
  }
  std::string refused;
  for (const auto& [code, count] : tally.refused) {
    refused += (refused.empty() ? "; refused: " : ", ") + std::string(contracts::code_name(code)) +
               " " + std::to_string(count);
  }
  return out + refused + "; alarms " + std::to_string(tally.alarms) + " in " +
         std::to_string(tally.sweeps) + " sweeps";
}

}  // namespace baolian::sim
