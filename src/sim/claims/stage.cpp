#include "sim/claims/stage.h"

namespace baolian::sim {

Stage::Stage(const World& its_world, Prng prng, TraceOptions trace_options)
    : world(its_world),
      checker(world),
      trace(events, std::move(trace_options)),
      network(events, prng, world.node_signers.size(),
              [this](EndpointId from, EndpointId to, node::MessageClass message_class,
                     node::SharedBytes bytes) {
                nodes[to]->deliver(from, message_class, std::move(bytes));
              }) {}

void Stage::add_nodes(const std::vector<NodeOptions>& options, Prng& prng,
                      const crypto::Verifier& verifier) {
  const SimNode::Surroundings around{world, events, network, checker, trace, verifier};
  for (node::ReplicaId id = 0; id < options.size(); ++id) {
    nodes.push_back(std::make_unique<SimNode>(id, options[id], around, prng.fork(100U + id)));
  }
}

void Stage::crash(std::size_t index) {
  trace.event(static_cast<EndpointId>(index), "crash");
  nodes[index]->crash();
  ++crashes;
}

void Stage::restart(std::size_t index) {
  if (nodes[index]->is_up() || checker.first_violation()) return;
  trace.event(static_cast<EndpointId>(index), "restart");
  nodes[index]->start();
}

const SimNode* Stage::submit(const node::SharedBytes& transaction, Prng& prng,
                             const std::string& what) {
  SimNode& node = *nodes[prng.below(nodes.size())];
  if (!node.is_up() || node.is_frozen()) return nullptr;
  const auto result = node.submit(transaction);
  if (result || result.error().code == Errc::already_exists) return &node;
  if (result.error().code != Errc::busy && checker.is_correct(node.id())) {
    checker.violation("a node refused " + what + ": " + result.error().context);
  }
  return nullptr;
}

}  // namespace baolian::sim
