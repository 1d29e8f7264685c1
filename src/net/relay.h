/// A validator joins two TCP streams for nodes that cannot reach each other, and reads neither.
/// TLS, pins and HELLO stay between the two nodes.
///
/// A node sends JoinAsk. The validator sends a Join to it and to the other node. Each connects to
/// the validator's mesh port, and writes kTicketFollows and its ticket.
#pragma once

#include <array>
#include <cstdint>
#include <expected>
#include <memory>

#include "core/codec.h"
#include "core/ids.h"
#include "net/hello.h"

namespace baolian::net {

/// Random, and valid once.
using Ticket = FixedBytes<struct TicketTag, 16>;
/// TLS begins with 0x16.
inline constexpr std::uint8_t kTicketFollows = 0;

struct JoinAsk {
  Version<1> version{};
  PublicKey other{};

  FIELDS(JoinAsk){FIELD(other, "consensus key of the node to reach")};
};

enum class JoinRefusal : std::uint8_t { none = 0, no_link = 1, asker_limit = 2, relay_full = 3 };
constexpr auto enum_names(JoinRefusal) {
  return std::to_array<std::string_view>({"none", "no_link", "asker_limit", "relay_full"});
}

struct Join {
  Version<1> version{};
  PublicKey other{};
  LinkRole role = LinkRole::dialer;
  Ticket ticket{};
  JoinRefusal refusal = JoinRefusal::none;

  FIELDS(Join){
      FIELD(other, "consensus key of the node at the other end"),
      FIELD(role, "of the receiver in TLS; the asker is the dialer"),
      FIELD(ticket, "zeros in a refusal"),
      FIELD(refusal, "only the asker gets one"),
  };
};

/// A stream counts from its tickets on.
struct RelayLimits {
  std::size_t streams_of_asker = 1'024;
  std::size_t streams = 8'192;
  std::uint32_t ticket_ms = 5'000;
  std::uint32_t silence_ms = 60'000;
};

/// Bounds:  16 KiB for each direction of a stream. It reads only what it can write.
/// Threads: copies on one of its own, which starts with the first stream. All functions are for
///          one other thread; streams() is thread-safe.
class Relay {
 public:
  explicit Relay(const RelayLimits& limits);
  /// Closes all streams.
  ~Relay();
  Relay(const Relay&) = delete;
  Relay& operator=(const Relay&) = delete;

  /// Returns: a ticket for each end of a new stream.
  std::expected<std::array<Ticket, 2>, JoinRefusal> reserve(const PublicKey& asker);
  /// Owns the socket from now on. It closes one whose ticket is unknown, used or expired.
  void take(int socket, const Ticket& ticket);
  std::size_t streams() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baolian::net
