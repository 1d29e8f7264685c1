#include "sim/faults/emergency_drill.h"

#include <algorithm>

#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/operations.h"

namespace baolian::sim {
namespace {

constexpr std::uint64_t kQuietMs = 3'000;
/// Transactions that were sent before and wait for the chain keep their nonces.
constexpr std::uint64_t kNonceGap = 500;

}  // namespace

/// The fewest survivors with which a plan is possible, in the newest epoch.
bool EmergencyDrill::choose_survivors() {
  const ledger::Chain* newest = nullptr;
  for (const auto& node : stage_.nodes) {
    if (!node->is_up()) continue;
    if (newest == nullptr || node->chain().height() > newest->height()) newest = &node->chain();
  }
  if (newest == nullptr) return false;
  epoch_ = newest->epoch_at(newest->height().next());
  const bool is_pending = newest->epoch(epoch_.epoch.next()).has_value();
  if (is_pending && !contracts::Rules{epoch_.protocol_version}.emergency_replaces_epoch) {
    return false;
  }
  std::vector<EndpointId> present;
  for (std::size_t i = 0; i < stage_.nodes.size(); ++i) {
    const auto id = static_cast<EndpointId>(i);
    const auto index = crypto::validator_index(epoch_, stage_.world.node_signers[i]->public_key());
    if (!index) continue;
    lost_.insert(id);
    if (!faults_.is_away(id) && stage_.nodes[i]->is_up()) present.push_back(id);
  }
  const std::size_t needed = contracts::survivors_min(epoch_);
  const std::size_t quorum = crypto::Quorum{epoch_.validators.size()}.quorum(epoch_.consensus_kind);
  if (present.size() < needed || needed >= quorum) return false;
  for (std::size_t i = 0; i < needed; ++i) {
    std::swap(present[i], present[i + prng_.below(present.size() - i)]);
    survivors_.push_back(present[i]);
    lost_.erase(present[i]);
  }
  return true;
}

/// All at the same moment. Survivors start again and execute what their logs hold; in half of the
/// runs they cannot reach each other.
void EmergencyDrill::lose_others() {
  for (const EndpointId id : lost_) {
    if (stage_.nodes[id]->is_up()) stage_.nodes[id]->crash();
  }
  const bool is_isolated = prng_.chance_percent(50);
  for (const EndpointId id : survivors_) {
    stage_.nodes[id]->crash();
    for (const EndpointId other : survivors_) {
      if (is_isolated && other != id) stage_.network.disconnect(id, other, kQuietMs + 100);
    }
  }
  for (const EndpointId id : survivors_) stage_.nodes[id]->start();
  run_for_(kQuietMs);
}

std::vector<node::SignedReport> EmergencyDrill::reports() const {
  std::vector<node::SignedReport> out;
  for (const EndpointId id : survivors_) {
    const ledger::Chain& chain = stage_.nodes[id]->chain();
    node::SurvivorReport report;
    report.chain_id = chain.chain_id();
    report.epoch = chain.epoch_at(chain.height().next());
    report.node = stage_.world.node_signers[id]->public_key();
    report.height = chain.height();
    report.header_hash = ledger::header_hash(*chain.header(chain.height()));
    out.push_back(node::sign_report(std::move(report), *stage_.world.node_signers[id]));
  }
  return out;
}

void EmergencyDrill::sign(node::PlanFile& plan, std::size_t signatures) const {
  for (const Administrator& one : stage_.world.administrators) {
    if (plan.content.signatures.size() == signatures) return;
    if (std::binary_search(epoch_.validators.begin(), epoch_.validators.end(), one.node)) {
      node::add_signature(plan, *one.signer);
    }
  }
}

Result<node::EmergencyBlock> EmergencyDrill::make_block(const node::PlanFile& plan) const {
  for (const EndpointId id : survivors_) {
    const auto chain = stage_.nodes[id]->open_chain();
    if (chain->height().next() != plan.content.plan.height) continue;
    const crypto::Signer& courier = *stage_.world.administrators[id].signer;
    const auto window = ledger::read_as<contracts::NonceWindow>(
        chain->state(), contracts::keys::nonce(courier.public_key()));
    const TimeMs now = std::max(stage_.events.wall(), chain->header(chain->height())->timestamp);
    const Nonce nonce{(window ? window->highest.value : 0) + kNonceGap};
    const auto transaction = stage_.world.sign(
        courier, nonce, now + 60'000, {contracts::make_operation(plan.content, RequestId{})});
    return node::make_emergency_block(*chain, plan, transaction, now, crypto::toy_verifier());
  }
  return fail(Errc::not_found, "no survivor has the base");
}

/// One survivor less, or one signature less, must not suffice.
void EmergencyDrill::check_refusals(const std::vector<node::SignedReport>& reports,
                                    const node::PlanFile& plan) {
  const std::vector<node::SignedReport> fewer(reports.begin(), std::prev(reports.end()));
  if (node::make_plan(fewer, crypto::toy_verifier())) {
    stage_.checker.violation("E2: a plan with too few survivors is made");
  }
  node::PlanFile unsigned_plan = plan;
  sign(unsigned_plan, 2 * epoch_.validators.size() / 3);
  if (make_block(unsigned_plan)) {
    stage_.checker.violation("E3: a plan with too few signatures is carried out");
  }
}

void EmergencyDrill::carry_out(const node::EmergencyBlock& block) {
  stage_.checker.on_emergency({block.certificate.vote.height.value - 1});
  for (const EndpointId id : survivors_) {
    SimNode& node = *stage_.nodes[id];
    const auto chain = node.open_chain();
    const auto done = node::install_emergency_block(*chain, block, crypto::toy_verifier());
    if (!done) return stage_.checker.violation("E4: " + done.error().context);
    const Height height = chain->height();
    stage_.checker.on_epoch(node.id(), *chain->epoch(epoch_.epoch.next()));
    if (block.ended) stage_.checker.on_certified(node.id(), block.ended->certificate);
    stage_.checker.on_certified(node.id(), block.certificate);
    stage_.checker.on_executed(node.id(), *chain, height);
  }
  for (const EndpointId id : survivors_) stage_.nodes[id]->start();
}

std::set<EndpointId> EmergencyDrill::run() {
  if (!choose_survivors()) return {};
  lose_others();
  const auto found = reports();
  const auto plan = node::make_plan(found, crypto::toy_verifier());
  for (const EndpointId id : survivors_) stage_.nodes[id]->finish();
  if (!plan) {
    // A survivor is behind in an earlier epoch. It would first have to catch up.
    for (const auto& node : stage_.nodes) {
      if (!node->is_up() && !faults_.is_away(node->id())) node->start();
    }
    return {};
  }
  for (const EndpointId id : lost_) stage_.nodes[id]->destroy();
  check_refusals(found, *plan);
  node::PlanFile signed_plan = *plan;
  sign(signed_plan, 2 * epoch_.validators.size() / 3 + 1);
  auto block = make_block(signed_plan);
  if (!block) {
    stage_.checker.violation("E4: " + block.error().context);
    return lost_;
  }
  for (const auto& signer : stage_.world.node_signers) {
    // Nodes that never voted in these epochs cannot sign.
    static_cast<void>(node::sign_emergency_block(*block, *signer));
  }
  carry_out(*block);
  return lost_;
}

}  // namespace baolian::sim
