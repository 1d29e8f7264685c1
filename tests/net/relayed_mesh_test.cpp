/// Observers without addresses: rosters, links on demand, relays.
#include <arpa/inet.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <deque>
#include <thread>

#include "core/file.h"
#include "net/net_fixture.h"
#include "support/catch.h"

namespace baolian::test {
namespace {

using net::FrameKind;
using net::PeerIndex;
using net::PeerKind;

sockaddr_in loopback_at(std::uint16_t port) {
  return {AF_INET, htons(port), {htonl(INADDR_LOOPBACK)}, {}};
}

files::Descriptor stream_to(std::uint16_t port) {
  files::Descriptor out(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const timeval deadline{.tv_sec = kDeadline.count(), .tv_usec = 0};
  ::setsockopt(out.value(), SOL_SOCKET, SO_RCVTIMEO, &deadline, sizeof deadline);
  const sockaddr_in address = loopback_at(port);
  REQUIRE(::connect(out.value(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0);
  return out;
}

std::uint16_t listen_anywhere(const files::Descriptor& listener, int backlog) {
  sockaddr_in address = loopback_at(0);
  socklen_t size = sizeof address;
  REQUIRE(::bind(listener.value(), reinterpret_cast<sockaddr*>(&address), size) == 0);
  REQUIRE(::listen(listener.value(), backlog) == 0);
  ::getsockname(listener.value(), reinterpret_cast<sockaddr*>(&address), &size);
  return ntohs(address.sin_port);
}

/// A port that answers no connection, like a firewall: its backlog is full.
struct SilentPort {
  files::Descriptor listener{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::uint16_t port = listen_anywhere(listener, 0);
  files::Descriptor filler = stream_to(port);
};

/// Stands before a validator's port. It can spoil one relayed stream, and passes all else.
class FaultyRelay {
 public:
  enum class Fault : std::uint8_t { none, stalls, changes_bytes };

  explicit FaultyRelay(std::uint16_t validator) : validator_(validator) {}
  std::uint16_t port() const { return port_; }
  /// For the next relayed stream that brings data.
  void arm(Fault fault) { armed_ = fault; }

 private:
  void accept(const std::stop_token& stop) {
    std::vector<std::jthread> streams;
    for (pollfd one{listener_.value(), POLLIN, 0}; !stop.stop_requested();) {
      if (::poll(&one, 1, 20) <= 0) continue;
      streams.emplace_back(
          [this, socket = ::accept4(one.fd, nullptr, nullptr, SOCK_CLOEXEC)](
              const std::stop_token& own) { copy(own, files::Descriptor(socket)); });
    }
  }
  void copy(const std::stop_token& stop, const files::Descriptor& client) {
    const files::Descriptor server(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const sockaddr_in to = loopback_at(validator_);
    if (::connect(server.value(), reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0) return;
    std::array<pollfd, 2> ends{{{client.value(), POLLIN, 0}, {server.value(), POLLIN, 0}}};
    std::optional<bool> is_relayed;
    Fault fault = Fault::none;
    while (!stop.stop_requested()) {
      if (::poll(ends.data(), ends.size(), 20) <= 0) continue;
      const std::size_t from = ends[0].revents != 0 ? 0 : 1;
      std::array<std::uint8_t, 4096> bytes{};
      const auto read = ::recv(ends[from].fd, bytes.data(), bytes.size(), 0);
      if (read <= 0) return;
      const auto size = static_cast<std::size_t>(read);
      if (!is_relayed) is_relayed = bytes[0] == net::kTicketFollows;
      if (*is_relayed && from == 0 && fault == Fault::none) fault = armed_.exchange(Fault::none);
      if (fault == Fault::changes_bytes) bytes[size - 1] ^= 1U;
      if (fault != Fault::stalls) ::send(ends[1 - from].fd, bytes.data(), size, MSG_NOSIGNAL);
    }
  }

  const std::uint16_t validator_;
  const files::Descriptor listener_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  const std::uint16_t port_ = listen_anywhere(listener_, SOMAXCONN);
  std::atomic<Fault> armed_ = Fault::none;
  std::jthread thread_{[this](const std::stop_token& stop) { accept(stop); }};
};

/// The first nodes are validators. A node has the same index at all others.
struct City {
  City(PeerIndex validator_count, PeerIndex observers, MeshNode::Setup common = {})
      : validators(validator_count), setup(std::move(common)) {
    setup.rosters_needed = (validators - 1U) / 3 + 1;
    for (PeerIndex i = 0; i < validators + observers; ++i) {
      all.push_back(
          {&keys.emplace_back(i + 1U), i < validators ? PeerKind::validator : PeerKind::observer});
    }
    while (nodes.size() < all.size()) nodes.push_back(make(static_cast<PeerIndex>(nodes.size())));
    for (PeerIndex i = 0; i < validators; ++i) allow(*nodes[i], 0, validators);
  }
  std::unique_ptr<MeshNode> make(PeerIndex index) const {
    MeshNode::Setup own = setup;
    own.kind = all[index].kind;
    own.listens = index < validators || observers_listen;
    return std::make_unique<MeshNode>(keys[index], all, own);
  }
  /// The node's firewall lets it reach these.
  void allow(MeshNode& node, PeerIndex first, PeerIndex end) const {
    for (PeerIndex i = first; i < end; ++i) {
      node.mesh().set_address(i, "127.0.0.1", nodes[i]->mesh().bound_port());
    }
  }
  /// Each observer reaches the first `relays` validators.
  void start(PeerIndex relays) {
    for (std::size_t i = validators; i < nodes.size(); ++i) allow(*nodes[i], 0, relays);
    for (const auto& node : nodes) node->mesh().start();
  }
  net::PeerMesh& operator[](PeerIndex index) const { return nodes[index]->mesh(); }
  net::PeerReach reach(PeerIndex from, PeerIndex to) const {
    return (*this)[from].reach().at(to < from ? to : to - 1U);
  }
  /// Waits until it holds after an event at this node.
  bool at(PeerIndex node, const std::function<bool()>& holds) const {
    return nodes[node]->wait([&](const Seen&) { return holds(); });
  }
  bool all_meet() const {
    return std::ranges::all_of(nodes, [](const auto& node) {
      return node->wait([&](const Seen&) {
        return std::ranges::all_of(node->mesh().reach(), &net::PeerReach::is_present);
      });
    });
  }
  bool tell(PeerIndex from, PeerIndex to, std::string_view text) const {
    return net::is_queued((*this)[from].open_and_send(to, net::MessageClass::sync, frame_of(text)));
  }
  bool has_got(PeerIndex node, std::size_t frames) const {
    return nodes[node]->wait([&](const Seen& seen) { return seen.frames.size() == frames; });
  }

  const PeerIndex validators;
  MeshNode::Setup setup;
  bool observers_listen = false;
  std::deque<Keys> keys;
  std::vector<MeshNode::Peer> all;
  std::vector<std::unique_ptr<MeshNode>> nodes;
};

/// A member that speaks the protocol by hand to the first validator.
struct HandMember {
  HandMember(const City& city, PeerIndex index)
      : raw(city[0].bound_port(), {.identity = &city.keys[index].identity, .alpn = "baolian/3"}) {
    REQUIRE(connect_fully(raw, {&city.keys[index]}));
  }
  net::Join next_join() {
    for (;;) {
      const auto frame = raw.read_frame();
      REQUIRE(frame.has_value());
      if (frame->kind == FrameKind::join) return decode<net::Join>(frame->content).value();
    }
  }
  net::Join ask(const Keys& other) {
    raw.write_frame(FrameKind::join_ask, encode(net::JoinAsk{.other = other.signer->public_key()}));
    return next_join();
  }

  RawTls raw;
};

files::Descriptor show_ticket(const City& city, const net::Ticket& ticket, std::string_view text) {
  files::Descriptor out = stream_to(city[0].bound_port());
  Bytes bytes = {net::kTicketFollows};
  append(bytes, ticket.view());
  append(bytes, as_bytes(text));
  REQUIRE(files::write_all(out.value(), bytes));
  return out;
}

/// Empty at the end of the stream.
std::string receive(const files::Descriptor& stream) {
  std::array<char, 64> buffer{};
  const auto size = ::recv(stream.value(), buffer.data(), buffer.size(), 0);
  REQUIRE((size >= 0 || errno == ECONNRESET));
  return {buffer.data(), size > 0 ? static_cast<std::size_t>(size) : 0};
}

TEST_CASE("relay: observers without addresses exchange messages, and only on demand", "[relay]") {
  MeshNode::Setup setup;
  setup.times.link.unused_ms = 200;
  City city(4, 2, setup);
  city.start(3);
  city[5].announce({4, true});
  REQUIRE(city.all_meet());
  CHECK(city.at(4, [&] { return city.reach(4, 5).sighting->announcement.is_caught_up; }));
  CHECK(city[4].connected() == std::vector<PeerIndex>{0, 1, 2, 3});
  CHECK(city.reach(4, 3).relay.has_value());
  CHECK(city[4].send(5, net::MessageClass::sync, frame_of("no")) ==
        net::SendOutcome::not_connected);

  REQUIRE(city.tell(4, 5, "question"));
  REQUIRE(city.has_got(5, 1));
  REQUIRE(city.nodes[4]->wait([](const Seen& seen) { return seen.disconnects.contains(5); }));
  REQUIRE(city.tell(5, 4, "answer"));
  REQUIRE(city.has_got(4, 1));
  CHECK(city.nodes[4]->seen().frames[0].content == to_bytes("answer"));
  CHECK(city.nodes[4]->seen().absences[5] == 0);
  CHECK_FALSE(city.nodes[4]->seen().disconnects.contains(3));
}

TEST_CASE("relay: simultaneous dials and messages during bye lose nothing", "[relay]") {
  constexpr std::size_t kMessages = 600;
  MeshNode::Setup setup;
  setup.times.link.unused_ms = 0;  // each link says bye at its first tick
  setup.times.redial_max_ms = 10;
  City city(4, 2, setup);
  if (GENERATE(false, true)) {
    city.observers_listen = true;
    for (const PeerIndex i : {PeerIndex{4}, PeerIndex{5}}) city.nodes[i] = city.make(i);
    for (const PeerIndex i : {PeerIndex{4}, PeerIndex{5}}) city.allow(*city.nodes[i], 4, 6);
  }
  city.start(4);
  REQUIRE(city.all_meet());
  for (std::size_t i = 0; i < kMessages; ++i) {
    REQUIRE(city.tell(4, 5, std::to_string(i)));
    REQUIRE(city.tell(5, 4, std::to_string(i)));
    if (city.has_got(4, i + 1) && city.has_got(5, i + 1)) continue;
    for (const PeerIndex node : {PeerIndex{4}, PeerIndex{5}}) {
      for (const auto& [peer, why] : city.nodes[node]->seen().problems) UNSCOPED_INFO(why.context);
    }
    FAIL("message " << i << " is lost");
  }
  for (const PeerIndex node : {PeerIndex{4}, PeerIndex{5}}) {
    const Seen seen = city.nodes[node]->seen();
    for (std::size_t i = 0; i < kMessages; ++i)
      REQUIRE(as_text(seen.frames[i].content) == std::to_string(i));
  }
  CHECK(city.nodes[4]->seen().connects[5] > 3);
}

TEST_CASE("relay: a link that loses its relay fails, and the next takes another", "[relay]") {
  City city(4, 2);
  city.start(4);
  REQUIRE(city.all_meet());
  REQUIRE(city.tell(4, 5, "first"));
  REQUIRE(city.has_got(5, 1));
  REQUIRE(city.at(4, [&] { return city.reach(4, 5).relay.has_value(); }));
  const PeerIndex relay = *city.reach(4, 5).relay;
  city[relay].stop();
  city.nodes[relay].reset();
  REQUIRE(city.nodes[4]->wait_connected(5, 2));
  CHECK(city.nodes[4]->seen().absences[5] == 1);
  REQUIRE(city.at(4, [&] { return city.tell(4, 5, "second"); }));
  CHECK(city.has_got(5, 2));
  CHECK(city.reach(4, 5).relay != relay);
}

TEST_CASE("relay: a relay that stalls or changes bytes ends the link, and no more", "[relay]") {
  using Fault = FaultyRelay::Fault;
  MeshNode::Setup setup;
  setup.times.link.idle_timeout_ms = 3'000;
  setup.times.link.keepalive_ms = 1'000;
  City city(1, 2, setup);
  FaultyRelay relay(city[0].bound_port());
  city[1].set_address(0, "127.0.0.1", relay.port());
  city.allow(*city.nodes[2], 0, 1);
  city.start(0);
  REQUIRE(city.all_meet());
  REQUIRE(city.tell(1, 2, "first"));
  REQUIRE(city.has_got(2, 1));
  relay.arm(GENERATE(Fault::stalls, Fault::changes_bytes));
  REQUIRE(city.tell(1, 2, "spoilt"));
  REQUIRE(city.nodes[1]->wait_connected(2, 2));
  CHECK(city.nodes[1]->seen().absences[2] == 1);
  REQUIRE(city.at(1, [&] { return city.tell(1, 2, "second"); }));
  REQUIRE(city.has_got(2, 2));
  CHECK(city.nodes[2]->seen().frames[1].content == to_bytes("second"));
  CHECK_FALSE(city[2].peers().at(1).is_banned);
}

TEST_CASE("relay: a relayed link that is always in use ends too, and loses nothing", "[relay]") {
  MeshNode::Setup setup;
  setup.times.link.idle_timeout_ms = 2'000;
  setup.times.link.keepalive_ms = 200;
  City city(1, 2, setup);
  city.start(1);
  REQUIRE(city.all_meet());
  const auto end = std::chrono::steady_clock::now() + kDeadline;
  for (std::size_t sent = 1; city.nodes[1]->seen().connects[2] < 2; ++sent) {
    REQUIRE(std::chrono::steady_clock::now() < end);
    REQUIRE(city.tell(1, 2, "again"));
    REQUIRE(city.has_got(2, sent));
  }
  CHECK(city.nodes[1]->seen().absences[2] == 0);
}

TEST_CASE("relay: behind a silent firewall a link is relayed, and later direct", "[relay]") {
  const SilentPort firewall;
  MeshNode::Setup setup;
  setup.times.direct_again_ms = 100;
  setup.times.link.handshake_timeout_ms = 1'500;
  City city(4, 1, setup);
  city[4].set_address(3, "127.0.0.1", firewall.port);
  city.start(3);
  REQUIRE(city.at(4, [&] { return city.reach(4, 3).relay.has_value(); }));
  city.allow(*city.nodes[4], 3, 4);
  CHECK(city.at(4, [&] { return city.reach(4, 3).is_linked && !city.reach(4, 3).relay; }));
}

TEST_CASE("relay: without a shared relay a peer is absent, until one is allowed", "[relay]") {
  MeshNode::Setup setup;
  setup.times.link.handshake_timeout_ms = 1'500;
  City city(4, 2, setup);
  city.allow(*city.nodes[4], 0, 2);
  city.allow(*city.nodes[5], 2, 4);
  city.start(0);
  REQUIRE(city.all_meet());
  REQUIRE(city.tell(4, 5, "lost"));
  REQUIRE(city.at(4, [&] { return !city.reach(4, 5).is_present; }));
  CHECK(city.reach(4, 5).sighting.has_value());
  CHECK_FALSE(city.tell(4, 5, "refused"));

  city.allow(*city.nodes[4], 2, 3);
  city[4].disconnect(2, net::DisconnectReason::other);
  REQUIRE(city.at(4, [&] { return city.tell(4, 5, "arrives"); }));
  REQUIRE(city.has_got(5, 1));
  CHECK(city.nodes[5]->seen().frames[0].content == to_bytes("arrives"));
}

TEST_CASE("relay: a peer that stops is absent, and present with its next process", "[relay]") {
  City city(4, 2);
  city.start(4);
  REQUIRE(city.all_meet());
  const net::ProcessId first = city.reach(4, 5).sighting->process;
  city.nodes[5] = city.make(5);
  REQUIRE(city.at(4, [&] { return !city.reach(4, 5).is_present; }));
  city.allow(*city.nodes[5], 0, 4);
  city[5].start();
  REQUIRE(city.at(4, [&] { return city.reach(4, 5).is_present; }));
  CHECK(city.reach(4, 5).sighting->process != first);
}

TEST_CASE("roster: f false rosters do not change which peers are present", "[relay]") {
  const net::Sighting real{net::ProcessId::from(Bytes(16, 1)), false, {4, true}};
  const net::Sighting invented{net::ProcessId::from(Bytes(16, 2)), false, {4, true}};
  const net::Sighting slandered{real.process, true, {}};
  const auto agreed = [](std::vector<net::Sighting> told,
                         std::optional<net::Sighting> before = {}) {
    return net::agreed_sighting(told, 3, before);
  };
  CHECK(agreed({invented, invented}) == std::nullopt);
  CHECK(agreed({real, real, real}) == real);
  CHECK(agreed({invented, invented, real, real, real}) == real);
  CHECK(agreed({slandered, slandered, real, real, real}) == real);
  CHECK(agreed({slandered, slandered, real}, real) == real);
  CHECK(agreed({slandered, slandered, real}) == net::Sighting{.process = real.process});
}

TEST_CASE("roster: a validator that lies on its link adds no peer, and removes none", "[relay]") {
  City city(4, 3);
  city.observers_listen = true;
  city.nodes[4] = city.make(4);
  for (const PeerIndex i : {PeerIndex{4}, PeerIndex{5}}) city.allow(*city.nodes[i], 0, 3);
  for (const PeerIndex i : std::array<PeerIndex, 5>{0, 1, 2, 4, 5}) city[i].start();
  REQUIRE(city.at(4, [&] { return city.reach(4, 5).is_present; }));
  const net::ProcessId real = city.reach(4, 5).sighting->process;

  RawTls liar(city[4].bound_port(), {.identity = &city.keys[3].identity, .alpn = "baolian/3"});
  REQUIRE(connect_fully(liar, {&city.keys[3]}));
  const net::Sighting invented{net::ProcessId::from(Bytes(16, 2)), false, {4, true}};
  net::RosterChange lie;
  for (const Keys* one : {&city.keys[5], &city.keys[6]})
    lie.listed.push_back({one->signer->public_key(), invented, true});
  liar.write_frame(FrameKind::roster, encode(lie));
  liar.write_frame(FrameKind::sync, to_bytes("after the lie"));
  REQUIRE(city.has_got(4, 1));
  CHECK_FALSE(city.reach(4, 6).is_present);
  CHECK(city.reach(4, 5).sighting->process == real);
  REQUIRE(city.tell(4, 5, "arrives"));
  CHECK(city.has_got(5, 1));
}

TEST_CASE("relay: a process that the rosters contradict gets no link", "[relay]") {
  City city(4, 2);
  city.observers_listen = true;
  city.nodes[4] = city.make(4);
  city.start(4);
  REQUIRE(city.all_meet());
  RawTls copy(city[4].bound_port(), {.identity = &city.keys[5].identity, .alpn = "baolian/3"});
  CHECK_FALSE(connect_fully(copy, {&city.keys[5]}));
  CHECK_FALSE(city.nodes[4]->seen().connects.contains(5));
  CHECK(city.reach(4, 5).is_present);
}

TEST_CASE("relay: a ticket is valid once, and for a short time", "[relay]") {
  MeshNode::Setup setup;
  setup.relay_limits.ticket_ms = 1'000;
  setup.relay_limits.silence_ms = 1'000;
  const City city(1, 2, setup);
  city[0].start();
  HandMember a(city, 1);
  HandMember b(city, 2);
  REQUIRE(city.at(0, [&] { return city[0].connected().size() == 2; }));
  const net::Ticket of_a = a.ask(city.keys[2]).ticket;
  const net::Ticket of_b = b.next_join().ticket;
  SECTION("used") {
    const auto first = show_ticket(city, of_a, "from a");
    const auto second = show_ticket(city, of_b, "from b");
    CHECK(receive(second) == "from a");
    CHECK(receive(first) == "from b");
    CHECK(receive(show_ticket(city, of_a, "again")).empty());
    CHECK(receive(first).empty());  // after the silence
  }
  SECTION("expired") {
    CHECK(receive(show_ticket(city, of_a, "from a")).empty());  // the other end does not come
    CHECK(receive(show_ticket(city, of_b, "from b")).empty());
  }
}

TEST_CASE("relay: a member at its limit is refused with the reason, and others go on", "[relay]") {
  MeshNode::Setup setup;
  setup.relay_limits = {.streams_of_asker = 20, .streams = 30, .ticket_ms = 60'000};
  const City city(1, 4, setup);
  for (const PeerIndex i : {PeerIndex{3}, PeerIndex{4}}) city.allow(*city.nodes[i], 0, 1);
  for (const PeerIndex i : {PeerIndex{0}, PeerIndex{3}, PeerIndex{4}}) city[i].start();
  HandMember greedy(city, 1);
  CHECK(greedy.ask(city.keys[2]).refusal == net::JoinRefusal::no_link);
  REQUIRE(city.at(3, [&] { return city.reach(3, 4).is_present; }));
  for (int i = 0; i < 20; ++i) REQUIRE(greedy.ask(city.keys[4]).refusal == net::JoinRefusal::none);
  CHECK(greedy.ask(city.keys[4]).refusal == net::JoinRefusal::asker_limit);
  REQUIRE(city.tell(3, 4, "claim"));
  CHECK(city.has_got(4, 1));
  CHECK(city[4].counters().dials < 15);

  HandMember second(city, 2);
  for (int i = 0; i < 9; ++i) REQUIRE(second.ask(city.keys[3]).refusal == net::JoinRefusal::none);
  CHECK(second.ask(city.keys[3]).refusal == net::JoinRefusal::relay_full);
  CHECK(city[0].counters().refused_joins == 2);
}

/// Returns the time in which one observer reaches all others.
std::chrono::milliseconds call_all(PeerIndex nodes) {
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
  City city(7, nodes - 7);
  city.start(3);
  REQUIRE(city.all_meet());
  for (PeerIndex i = 7; i < nodes; ++i) REQUIRE(city[i].connected().size() == 7);
  const auto begin = std::chrono::steady_clock::now();
  for (PeerIndex i = 8; i < nodes; ++i) REQUIRE(city.tell(7, i, "call"));
  for (PeerIndex i = 8; i < nodes; ++i) REQUIRE(city.has_got(i, 1));
  return std::chrono::ceil<std::chrono::milliseconds>(std::chrono::steady_clock::now() - begin);
}

TEST_CASE("relay: in a city each idle observer has seven links, and can call all", "[relay]") {
  call_all(60);
}

TEST_CASE("relay: one of 300 nodes calls all others", "[.bench]") {
  WARN(std::to_string(call_all(300).count()) + " ms");
}

}  // namespace
}  // namespace baolian::test
