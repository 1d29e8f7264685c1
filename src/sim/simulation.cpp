#include "sim/simulation.h"

#include <algorithm>
#include <memory>
#include <set>

#include "core/prng.h"
#include "sim/claims/stage.h"
#include "sim/faults/emergency_drill.h"
#include "sim/faults/faults.h"
#include "sim/faults/swarm.h"
#include "sim/operations/governance_audit.h"
#include "sim/operations/governance_work.h"
#include "sim/workload.h"

namespace baolian::sim {

namespace {

SwarmLimits limits_of(const SimulationConfig& config) {
  // Votes without a change of validators test nothing.
  const auto epochs =
      config.is_governed && !config.epochs ? std::optional(1 + config.seed % 4) : config.epochs;
  return {config.validators, config.observers,
          config.disk,       config.draws_byzantine && !config.has_emergency,
          config.byzantine,  epochs,
          config.conditions, config.consensus};
}

/// Every second drill is on version 3, where a plan can replace a pending epoch.
std::uint16_t protocol_of(const SimulationConfig& config) {
  if (!config.is_governed) return 1;
  return config.has_emergency && config.seed % 2 == 1 ? 3 : 2;
}

World world_of(const SimulationConfig& config, std::uint64_t seed) {
  World out =
      make_world(config.validators, config.observers, seed, config.consensus, protocol_of(config));
  if (!config.has_changing_signatures) return out;
  const auto replace = [](std::shared_ptr<const crypto::Signer>& signer) {
    signer = crypto::make_changing_toy_signer(signer->public_key());
  };
  for (auto& signer : out.node_signers) replace(signer);
  for (Sender& sender : out.senders) replace(sender.signer);
  for (Administrator& administrator : out.administrators) replace(administrator.signer);
  return out;
}

class Simulation {
 public:
  explicit Simulation(const SimulationConfig& config)
      : config_(config),
        prng_(config.seed),
        world_(world_of(config, prng_.next())),
        stage_(world_, prng_.fork(1), config.trace),
        swarm_(draw_swarm(prng_, limits_of(config))),
        faults_(swarm_, stage_, prng_.fork(3)) {
    if (!config.is_governed) plan_changes(world_, swarm_.changes);
    if (config_.counts_costs) stage_.network.count_into(&costs_);
    stage_.add_nodes(swarm_.nodes, prng_, verifier_);
    for (const ByzantineRole& role : swarm_.byzantine) {
      stage_.checker.set_byzantine(role.endpoint);
      stage_.nodes[role.endpoint]->misbehave(role.kind);
    }
    stage_.nodes[config_.cut.node]->cut_power_at(config_.cut.step);
    work_ = std::make_unique<Workload>(stage_, swarm_.work, prng_.fork(2));
    if (config.is_governed) {
      governance_ = std::make_unique<GovernanceWork>(stage_, swarm_.changes, prng_.fork(4));
    }
  }

  SimulationReport run() {
    for (const auto& node : stage_.nodes) node->start();
    work_->start();
    if (governance_) governance_->start();
    faults_.begin(config_.safety_ms);
    run_until(Tick{config_.safety_ms}, [] { return false; });
    finish_costs();
    faults_.heal();
    if (protocol_of(config_) == 3) {
      run_until(stage_.events.now() + 20'000, [this] { return has_pending_epoch(); });
    }
    if (governance_) governance_->drain();
    if (config_.has_emergency && !stage_.checker.first_violation()) drill();
    work_->drain([this](const SimNode& node) { return !is_lost(node); });
    const Tick healed = stage_.events.now();
    run_until(healed + config_.liveness_ms_max, [this] { return has_ended(); });
    if (!stage_.checker.first_violation() && !has_ended()) report_unfinished();
    judge_end();
    return report(healed);
  }

 private:
  bool has_pending_epoch() const {
    return std::ranges::any_of(stage_.nodes, [](const auto& node) {
      if (!node->is_up()) return false;
      const ledger::Chain& chain = node->chain();
      return chain.epoch(chain.epoch_at(chain.height().next()).epoch.next()).has_value();
    });
  }

  void drill() {
    const auto run_for = [this](std::uint64_t ms) {
      run_until(stage_.events.now() + ms, [] { return false; });
    };
    if (protocol_of(config_) < 3) run_for(prng_.between(0, 2'000));
    if (stage_.checker.first_violation()) return;
    lost_ = EmergencyDrill(stage_, faults_, run_for, prng_.fork(5)).run();
  }

  bool is_lost(const SimNode& node) const {
    return faults_.is_away(node.id()) || lost_.contains(node.id());
  }

  void finish_costs() {
    stage_.network.count_into(nullptr);
    costs_.signature_checks = verifier_.checks();
    costs_.blocks = stage_.checker.certified_height().value;
    costs_.virtual_ms = stage_.events.now().value;
  }

  template <typename Done>
  void run_until(Tick end, const Done& done) {
    std::uint64_t looked_at_ms = 0;
    while (stage_.events.now() < end && !stage_.checker.first_violation()) {
      stage_.events.run_next();
      ++steps_;
      if (stage_.events.now().value == looked_at_ms) continue;
      looked_at_ms = stage_.events.now().value;
      if (done()) return;
    }
  }

  /// True for a node that must make progress in the liveness phase.
  bool is_judged(const SimNode& node) const {
    return stage_.checker.is_correct(node.id()) && !is_lost(node);
  }

  /// V10: a node in an older view, or in none, that does not ask for a later view than the others
  /// must learn of their view from any of them, whatever its primary does. R6: replies report newer
  /// terms, so that all nodes reach the same term.
  bool is_any_left_behind() const {
    std::pair<Epoch, View> highest;
    for (const auto& node : stage_.nodes) {
      if (!is_judged(*node) || !node->is_up()) continue;
      const consensus::Status status = node->status();
      highest = std::max(highest, {status.epoch, status.view});
    }
    const bool is_raft = config_.consensus == crypto::ConsensusKind::raft;
    return std::any_of(stage_.nodes.begin(), stage_.nodes.end(), [&](const auto& node) {
      if (!is_judged(*node) || !node->is_up() || !node->driver().is_validator()) return false;
      const consensus::Status status = node->status();
      if (status.epoch != highest.first || status.view >= highest.second) return false;
      return is_raft || status.view_change <= highest.second;
    });
  }

  /// True if every admitted transaction has ended and all correct nodes are at the same certified
  /// height.
  bool has_ended() const {
    const Height height = stage_.checker.executed_height();
    if (stage_.checker.certified_height() != height || !work_->all_settled()) return false;
    if (governance_ && !governance_->all_settled()) return false;
    if (is_any_left_behind()) return false;
    return std::all_of(stage_.nodes.begin(), stage_.nodes.end(), [&](const auto& node) {
      if (!is_judged(*node)) return true;
      return node->is_up() && node->chain().height() == height &&
             node->chain().certified_height() == height;
    });
  }

  void report_unfinished() {
    std::string where = " view/view change/executed/certified/seen/pool:";
    for (const auto& node : stage_.nodes) {
      where += " n" + std::to_string(node->id());
      if (!stage_.checker.is_correct(node->id())) where += "(byzantine)";
      if (is_lost(*node)) where += "(away)";
      if (!node->is_up()) {
        where += ":down";
        continue;
      }
      const consensus::Status status = node->status();
      where += ":v" + std::to_string(status.view.value) + (status.active ? "" : "-inactive") +
               "/vc" + std::to_string(status.view_change.value) + "/e" +
               std::to_string(status.epoch.value) + "/" + std::to_string(status.executed.value) +
               "/" + std::to_string(status.certified.value) + "/" +
               std::to_string(status.highest_seen.value) + "/" +
               std::to_string(node->driver().pool().size());
    }
    if (work_->all_settled() && is_any_left_behind()) {
      return stage_.checker.violation("V10: nobody told a node of the newest view or term;" +
                                      where);
    }
    stage_.checker.violation("I17: " + std::to_string(work_->submitted() - work_->settled()) +
                             " transactions have no end after " +
                             std::to_string(config_.liveness_ms_max) + " ms without faults;" +
                             where);
  }

  void judge_end() {
    for (const auto& node : stage_.nodes) {
      if (stage_.checker.first_violation()) return;
      if (!node->is_up() || !stage_.checker.is_correct(node->id())) continue;
      judge_chain(*node);
      node->check_rebuilt_state();
      if (!governance_ || node->chain().base().value > 0) continue;
      if (const auto broken = audit_governance(node->chain())) stage_.checker.violation(*broken);
    }
  }

  /// Every block that was certified anywhere must be in the chain of every correct node of that
  /// height.
  void judge_chain(const SimNode& node) {
    const Height last = std::min(stage_.checker.certified_height(), node.chain().height());
    if (is_judged(node) && last < stage_.checker.certified_height()) {
      stage_.checker.violation("I5: a certified block is missing at the end");
    }
    for (Height at = std::max(Height{1}, node.chain().base()); at <= last; ++at) {
      const auto certified = stage_.checker.certified_header(at);
      const auto own = node.chain().header(at);
      if (!own || (certified && ledger::header_hash(*own) != *certified)) {
        return stage_.checker.violation("I5: a certified block is another one at the end, height " +
                                        std::to_string(at.value));
      }
    }
  }

  SimulationReport report(Tick healed) {
    SimulationReport out;
    out.violation = stage_.checker.first_violation();
    out.trace_hash = stage_.trace.finish();
    out.steps = steps_;
    out.virtual_ms = stage_.events.now().value;
    out.height = stage_.checker.certified_height().value;
    out.highest_view = stage_.checker.highest_view().value;
    out.epoch = stage_.checker.newest_epoch().value;
    out.crashes = stage_.crashes;
    out.submitted = work_->submitted();
    out.settled = work_->settled();
    out.applied_operations = stage_.checker.applied_operations();
    out.bans = stage_.checker.bans();
    out.healed_after_ms = stage_.events.now().value - healed.value;
    for (const auto& node : stage_.nodes) {
      if (!stage_.checker.is_correct(node->id())) continue;
      out.coverage_counters.add(node->coverage_counters());
    }
    out.costs = costs_;
    out.write_steps = stage_.nodes[config_.cut.node]->write_steps();
    out.options = describe(swarm_);
    return out;
  }

  SimulationConfig config_;
  Prng prng_;
  World world_;
  CountingVerifier verifier_;
  Stage stage_;
  Swarm swarm_;
  Costs costs_;
  Faults faults_;
  std::unique_ptr<Workload> work_;
  std::unique_ptr<GovernanceWork> governance_;
  std::set<EndpointId> lost_;  // in an emergency
  std::uint64_t steps_ = 0;
};

}  // namespace

SimulationReport simulate(const SimulationConfig& config) { return Simulation(config).run(); }

std::string repeating_command(const SimulationConfig& config) {
  std::string out = "baolian-sim --seed " + std::to_string(config.seed) + " --nodes " +
                    std::to_string(config.validators) + " --observers " +
                    std::to_string(config.observers) + " --safety-ms " +
                    std::to_string(config.safety_ms) + " --liveness-ms " +
                    std::to_string(config.liveness_ms_max);
  if (config.byzantine) {
    out += " --byzantine " + std::string(enum_name(*config.byzantine));
  } else if (!config.draws_byzantine && config.consensus == crypto::ConsensusKind::pbft) {
    out += " --byzantine none";
  }
  if (config.consensus == crypto::ConsensusKind::raft) out += " --consensus raft";
  if (config.is_governed) out += " --governance";
  if (config.has_emergency) out += " --emergency";
  if (config.has_changing_signatures) out += " --changing-signatures";
  if (config.epochs) out += " --epochs " + std::to_string(*config.epochs);
  if (config.conditions) out += " --conditions " + std::string(enum_name(*config.conditions));
  if (config.cut.step > 0) {
    out += " --cut-node " + std::to_string(config.cut.node) + " --cut-step " +
           std::to_string(config.cut.step);
  }
  if (config.disk == DiskHonesty::lying) out += " --bug lying_disk";
  return out;
}

}  // namespace baolian::sim
