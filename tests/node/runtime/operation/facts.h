/// Facts of a healthy network of four validators, as the second of them sees it.
#pragma once

#include "node/runtime/monitoring/health.h"

namespace baolian::node::test {

inline NodeFacts healthy() {
  NodeFacts out;
  for (const char* name : {"Hospital A", "Insurer A", "Insurer B"}) {
    PeerFacts peer;
    peer.name = name;
    peer.address = std::string("10.0.0.") + std::to_string(out.peers.size() + 1) + ":7100";
    peer.votes = true;
    peer.is_connected = true;
    peer.height = Height{100};
    peer.clock_ms = 0;
    out.peers.push_back(peer);
  }
  out.leader = "Hospital A";
  out.validators = 4;
  out.quorum = 3;
  out.lying_max = 1;
  out.is_validator = true;
  out.is_active = true;
  out.executed = out.certified = out.highest_seen = Height{100};
  return out;
}

}  // namespace baolian::node::test
