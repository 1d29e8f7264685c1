#include "node/runtime/mesh/peer_refusals.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

const Error kClosed = fail(Errc::closed, "the peer ended the connection");

/// An attempt in which the peer's HELLO came and then this end.
void attempt(PeerRefusals& refusals, std::uint64_t at_ms, const Error& end,
             std::uint64_t lasted_ms = 5) {
  refusals.on_recognized(2, at_ms);
  refusals.on_ended(2, end, at_ms + lasted_ms);
}

TEST_CASE("node: who ends each connection after the HELLOs refuses this node", "[mesh]") {
  PeerRefusals refusals;
  attempt(refusals, 0, kClosed);
  attempt(refusals, 100, kClosed);
  CHECK(refusals.refused_by(200).empty());  // it may have been stopping
  attempt(refusals, 300, kClosed);
  CHECK(refusals.refused_by(400) == std::vector<ReplicaId>{2});
  CHECK(refusals.refused_by(100'000).empty());  // it was switched off
  attempt(refusals, 100'000, kClosed);
  CHECK(refusals.refused_by(100'100) == std::vector<ReplicaId>{2});
  refusals.on_connected(2);
  CHECK(refusals.refused_by(100'100).empty());
}

TEST_CASE("node: broken connections and slow handshakes are no refusals", "[mesh]") {
  PeerRefusals refusals;
  for (std::uint64_t at_ms = 0; at_ms < 100'000; at_ms += 10'000) {
    refusals.on_ended(2, kClosed, at_ms);  // nothing came
    attempt(refusals, at_ms + 1, fail(Errc::connect_failed, "cannot connect"));
    attempt(refusals, at_ms + 2, kClosed, 5'000);
    CHECK(refusals.refused_by(at_ms + 6'000).empty());
  }
}

TEST_CASE("node: a peer that is refused here is named with the reason", "[mesh]") {
  PeerRefusals refusals;
  refusals.on_ended(3, fail(Errc::peer_unknown, "its consensus log is a new one"), 1'001);
  CHECK(refusals.refused(2'000) ==
        std::map<ReplicaId, std::string>{{3, "its consensus log is a new one"}});
  CHECK(refusals.refused_by(2'000).empty());
  refusals.on_recognized(3, 3'000);
  CHECK(refusals.refused(3'001).empty());
}

TEST_CASE("node: only peers that say so ignore this node's votes", "[mesh]") {
  PeerRefusals refusals;
  refusals.on_ignored(1, "its consensus log is a new one", 1'000);
  for (std::uint64_t at_ms = 0; at_ms < 400; at_ms += 100) attempt(refusals, at_ms, kClosed);
  CHECK(refusals.ignored_by().empty());
  refusals.on_told(3, 1'000);
  CHECK(refusals.ignored_by() == std::vector<ReplicaId>{3});
  refusals.on_ended(3, kClosed, 2'000);
  CHECK(refusals.ignored_by().empty());
}

TEST_CASE("node: a second HELLO of a peer whose votes are ignored changes nothing", "[mesh]") {
  PeerRefusals refusals;
  refusals.on_ignored(1, "its consensus log is a new one", 1'000);
  refusals.on_recognized(1, 1'001);
  CHECK(refusals.refused(1'002).contains(1));
  refusals.on_connected(1);
  CHECK(refusals.refused(1'003).empty());
}

}  // namespace
}  // namespace baolian::node
