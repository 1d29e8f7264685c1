/// The driver's handling of epochs (RULES.md E3): translates replica numbers into node numbers,
/// starts the next engine, and serves peers in an epoch that has ended here.
#include <algorithm>

#include "contracts/parameters.h"
#include "core/assert.h"
#include "replica/replica_driver.h"

namespace baolian::node {

// ------------------------------------------------------------------ replica and node numbers

void ReplicaDriver::address(consensus::Send&& send, std::vector<consensus::Send>& out) const {
  if (send.to.has_value()) {
    send.to = engines_.node_of(*send.to);
    return out.push_back(std::move(send));
  }
  if (engines_.is_first()) return out.push_back(std::move(send));
  for (const ReplicaId node : engines_.other_validators()) {
    out.push_back(consensus::Send{node, send.message_class, send.bytes});
  }
}

void ReplicaDriver::transmit(const consensus::Send& send) {
  if (send.to.has_value()) {
    ports_.transport.send(*send.to, send.message_class, send.bytes);
  } else {
    ports_.transport.send_to_validators(send.message_class, send.bytes);
  }
}

void ReplicaDriver::broadcast(MessageClass message_class, const SharedBytes& bytes) {
  consensus::Send send{std::nullopt, message_class, bytes};
  handle(send);
}

consensus::ProbeCounts ReplicaDriver::coverage_counters() const {
  consensus::ProbeCounts out = probes_before_;
  out.add(engines_.engine().coverage_counters());
  return out;
}

void ReplicaDriver::add_node(const PublicKey& key) {
  engines_.add_node(key);
  pool_.add_origin();
  snapshots_.add_peer();
  enqueue(consensus::ObserverAddedInput{});
}

void ReplicaDriver::transfer_leadership(ReplicaId node) {
  if (node >= engines_.node_count()) return;
  enqueue(consensus::TransferLeadershipInput{engines_.replica_of(node)});
}

// ------------------------------------------------------------------ the next engine

/// Transactions in undecided batches of the old epoch become proposable again. Bodies that its
/// engine asked for are not needed any more.
void ReplicaDriver::handle(consensus::EpochEnded& ended) {
  probes_before_.add(engines_.engine().coverage_counters());
  const Result<void> begun = engines_.begin(std::move(ended.next));
  if (!begun) return on_execution_failed(begun.error());
  config_.batch.weight_max =
      contracts::parameter(engines_.epoch(), contracts::ParameterId::block_weight_max);
  pool_.begin_epoch(engines_.epoch());
  pool_.restart_request_clock(engines_.engine().status().request_clock);
  wanted_.clear();
  wanted_by_.clear();
  inputs_.clear();  // of the old engine
  append_opening();
  enqueue(consensus::TickInput{now_, wall_, pool_.oldest_request()});
  for (const auto& [node, epoch] : reached_) on_peer_epoch(node, epoch);
}

void ReplicaDriver::append_opening() {
  if (auto certificate = engines_.take_start_certificate()) {
    ports_.application.put_certificate(*std::move(certificate));
  }
  std::optional<consensus::LogRecord> opening = engines_.take_opening();
  if (!opening.has_value()) return;
  log_bytes_ += opening->body->size();
  writing_.emplace(next_write_, Writing{engines_.epoch().epoch, PersistId{}, {}});
  ports_.log.append(std::exchange(next_write_, PersistId{next_write_ + 1}), {*std::move(opening)});
}

// ------------------------------------------------------------------ other epochs

void ReplicaDriver::on_peer_epoch(ReplicaId from, Epoch epoch) {
  if (from >= engines_.node_count()) return;
  Epoch& reached = reached_[from];
  reached = std::max(reached, epoch);
  if (reached <= engines_.epoch().epoch) return;
  enqueue(consensus::PeerAheadInput{engines_.replica_of(from)});
}

void ReplicaDriver::on_other_epoch(ReplicaId from, Epoch epoch, SharedBytes bytes) {
  if (epoch > engines_.epoch().epoch) return on_peer_epoch(from, epoch);
  EpochEngines::Past* past = engines_.past(epoch);
  // A chain that began with a snapshot cannot serve the epochs before it.
  if (past == nullptr) return snapshots_.on_blocks_wanted(from, Height{});
  const auto verified =
      consensus::verify_envelope(past->replica_of[from], std::move(bytes), config_.engine.chain_id,
                                 past->server.epoch(), *config_.engine.verifier);
  if (!verified) return ports_.transport.ban(from, verified.error().context);
  consensus::Effects effects;
  static_cast<void>(past->server.on_message(*verified, now_, effects));
  handle_past(effects, *past);
}

void ReplicaDriver::handle_past(consensus::Effects& effects, const EpochEngines::Past& past) {
  for (consensus::Effect& effect : effects) {
    if (auto* send = std::get_if<consensus::Send>(&effect)) {
      ASSERT(send->to.has_value());
      ports_.transport.send(past.node_of[*send->to], send->message_class, std::move(send->bytes));
    } else if (const auto* read = std::get_if<consensus::ReadBlocks>(&effect)) {
      snapshots_.on_blocks_wanted(past.node_of[read->peer], read->first);
      ports_.application.read_blocks(*read);
    }
  }
}

}  // namespace baolian::node
