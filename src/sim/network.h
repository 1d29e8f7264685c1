/// The simulator's network: delays, reorders, duplicates, drops, partitions, and bans.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "core/prng.h"
#include "replica/ports.h"
#include "sim/costs.h"
#include "sim/event_queue.h"

namespace baolian::sim {

/// One end of a link: the node of this replica.
using EndpointId = node::ReplicaId;

struct NetworkFaults {
  std::uint64_t delay_ms_max = 5;
  std::uint64_t drop_percent = 0;
  std::uint64_t duplicate_percent = 0;
  std::uint64_t slow_percent = 0;  ///< share of messages delayed by up to slow_ms_max
  std::uint64_t slow_ms_max = 2000;
};

class Network {
 public:
  using Deliver =
      std::function<void(EndpointId from, EndpointId to, node::MessageClass, node::SharedBytes)>;
  Network(EventQueue& events, Prng prng, std::size_t endpoints, Deliver deliver)
      : events_(events),
        prng_(prng),
        deliver_(std::move(deliver)),
        endpoints_(endpoints),
        links_(endpoints * endpoints) {}

  std::size_t endpoints() const { return endpoints_; }
  void set_faults(const NetworkFaults& faults) { faults_ = faults; }
  /// Cuts the links from the nodes of `side` to all others, or both ways; not those of `bridge`.
  void split(const std::vector<bool>& side, bool both_ways, std::optional<EndpointId> bridge = {}) {
    for (EndpointId a = 0; a < endpoints_; ++a) {
      for (EndpointId b = 0; b < endpoints_; ++b) {
        if (a == bridge || b == bridge || side[a] == side[b]) continue;
        if (both_ways || side[a]) link(a, b).cut = true;
      }
    }
  }
  /// Two sides for split().
  std::vector<bool> draw_sides(Prng& prng) const {
    std::vector<bool> side;
    for (std::size_t i = 0; i < endpoints_; ++i) side.push_back(prng.chance_percent(50));
    return side;
  }
  void heal() {
    for (Link& one : links_) one.cut = false;
  }
  /// Delays all messages in this direction of a link by `delay_ms`.
  void set_link_delay(EndpointId from, EndpointId to, std::uint64_t delay_ms) {
    link(from, to).delay_ms = delay_ms;
  }
  void clear_link_delays() {
    for (Link& one : links_) one.delay_ms = 0;
  }
  /// Closes the connection between two endpoints for `ms`.
  void disconnect(EndpointId a, EndpointId b, std::uint64_t ms) {
    const Tick until = events_.now() + ms;
    for (Link* one : {&link(a, b), &link(b, a)}) {
      one->closed_until = std::max(one->closed_until, until);
    }
  }

  void send(EndpointId from, EndpointId to, node::MessageClass message_class,
            const node::SharedBytes& bytes) {
    const Link& one = link(from, to);
    if (one.cut || events_.now() < one.closed_until) return;
    if (prng_.chance_percent(faults_.drop_percent)) return;
    const int copies = prng_.chance_percent(faults_.duplicate_percent) ? 2 : 1;
    for (int copy = 0; copy < copies; ++copy) {
      std::uint64_t delay_ms = prng_.between(0, faults_.delay_ms_max);
      if (prng_.chance_percent(faults_.slow_percent)) delay_ms = prng_.below(faults_.slow_ms_max);
      deliver_later(one.delay_ms + delay_ms, from, to, message_class, bytes);
    }
  }

  /// Counts all messages sent from now on, by kind.
  void count_into(Costs* costs) { costs_ = costs; }

 private:
  struct Link {
    bool cut = false;
    std::uint64_t delay_ms = 0;
    Tick closed_until;
  };
  Link& link(EndpointId from, EndpointId to) { return links_[from * endpoints_ + to]; }

  void deliver_later(std::uint64_t delay_ms, EndpointId from, EndpointId to,
                     node::MessageClass message_class, const node::SharedBytes& bytes) {
    if (costs_ != nullptr) costs_->count(*bytes);
    events_.after(delay_ms, [this, from, to, message_class, bytes] {
      deliver_(from, to, message_class, bytes);
    });
  }

  EventQueue& events_;
  Prng prng_;
  Deliver deliver_;
  std::size_t endpoints_;
  std::vector<Link> links_;
  NetworkFaults faults_;
  Costs* costs_ = nullptr;
};

}  // namespace baolian::sim
