/// Frames between nodes, and the bounded queues in which they wait to be written.
///
/// | offset | bytes | content | limit |
/// |---|---|---|---|
/// | 0 | 4 | n, size of the content, little-endian | 4 MiB, checked before allocation |
/// | 4 | 1 | kind, a value of FrameKind | |
/// | 5 | n | content; empty for welcome, ping and bye | 1,024 until both HELLOs are verified |
///
/// A large frame is sent in pieces, so that smaller ones can go between them.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>

#include "core/bytes.h"
#include "core/result.h"

namespace baolian::net {

/// Class of a frame, by falling priority (RULES.md M3). The values are sent on the wire.
enum class MessageClass : std::uint8_t {
  votes = 1,
  view_change = 2,
  proposal = 3,
  sync = 4,
  transactions = 5,
  bulk = 6,  ///< large data that can wait, such as medical records; arrives as `sync`
};
inline constexpr std::size_t kMessageClassCount = 6;
/// 0-based position of a class, for arrays.
constexpr std::size_t class_index(MessageClass c) { return static_cast<std::size_t>(c) - 1; }

/// The kind byte: message classes and the kinds used by the mesh itself.
enum class FrameKind : std::uint8_t {
  hello = 0,
  votes = 1,
  view_change = 2,
  proposal = 3,
  sync = 4,
  transactions = 5,
  welcome = 6,  ///< the sender has verified the receiver's HELLO
  ping = 7,     ///< keeps the connection alive; needs no answer
  piece = 8,    ///< of a large frame: u8 message class, plus kLastPiece in the last one; bytes
  // Release 0.4 bans the sender of these.
  roster = 9,     ///< a RosterChange (roster.h)
  join_ask = 10,  ///< a JoinAsk (relay.h)
  join = 11,      ///< a Join (relay.h)
  bye = 12,       ///< the sender's last frame on this connection
};
inline constexpr std::uint8_t kFrameKindMax = 12;
inline constexpr std::uint8_t kLastPiece = 0x80;
/// The message class of a frame; nullopt for the mesh's own frames.
constexpr std::optional<MessageClass> message_class(FrameKind kind) {
  const auto value = static_cast<std::uint8_t>(kind);
  if (value < 1 || value > static_cast<std::uint8_t>(FrameKind::transactions)) return std::nullopt;
  return static_cast<MessageClass>(value);
}
/// The kind as which a frame of this class arrives.
constexpr FrameKind frame_kind(MessageClass message_class) {
  return message_class == MessageClass::bulk ? FrameKind::sync
                                             : static_cast<FrameKind>(message_class);
}

inline constexpr std::size_t kFrameHeaderBytes = 5;
inline constexpr std::uint32_t kFrameBytesMax = 4 * 1024 * 1024;

struct FrameHeader {
  std::uint32_t content_bytes = 0;
  FrameKind kind = FrameKind::ping;
};
/// Requires: in.size() >= kFrameHeaderBytes.
/// Returns: Errc::limit_exceeded above `content_bytes_max`; Errc::not_canonical for an unknown
/// kind, a welcome, ping or bye with content, or a piece without.
Result<FrameHeader> parse_frame_header(BytesView in, std::uint32_t content_bytes_max);
void append_frame_header(Bytes& out, const FrameHeader& header);

/// Content shared by all receivers of a broadcast.
using Frame = std::shared_ptr<const Bytes>;

/// Result of sending a frame. Sending never blocks.
enum class SendOutcome : std::uint8_t {
  queued = 0,
  queued_dropped_older,  ///< votes, view_change, proposal: dropped the oldest of the class
  refused_full,          ///< sync, transactions, bulk: the class is full; try again later
  refused_too_large,     ///< above kFrameBytesMax or above the class's cap
  not_connected,         ///< nothing is queued for a peer that is out of reach
};
constexpr bool is_queued(SendOutcome outcome) {
  return outcome == SendOutcome::queued || outcome == SendOutcome::queued_dropped_older;
}

/// Limits for the bytes that wait for one peer, by class. Each frame counts its content plus
/// kFrameOverheadBytes.
struct QueueCaps {
  std::array<std::size_t, kMessageClassCount> bytes = {
      2u << 20,  // votes: 10,000 of them, more than any window needs
      8u << 20,  // view changes: 16 of the largest
      8u << 20,  // proposals: two of the largest frame, thousands of usual ones
      8u << 20,  // sync replies
      8u << 20,  // transactions
      8u << 20,  // bulk
  };
};
inline constexpr std::size_t kFrameOverheadBytes = 64;

struct ClassCounters {
  std::uint64_t queued_frames = 0;   ///< accepted by push()
  std::uint64_t sent_frames = 0;     ///< passed to TLS
  std::uint64_t sent_bytes = 0;      ///< their content
  std::uint64_t dropped_frames = 0;  ///< replaced by newer frames, or lost with the connection
  std::uint64_t refused_frames = 0;  ///< full or too large
  std::uint64_t received_frames = 0;
  std::uint64_t received_bytes = 0;
};
using Counters = std::array<ClassCounters, kMessageClassCount>;

/// The messages that wait for one peer.
///
/// Bounds:   QueueCaps per class.
/// Overflow: votes, view changes and proposals drop their OLDEST frames: newer ones matter more,
///           and STATUS fetches what is missing. The other classes refuse the NEW frame:
///           their senders can wait, and a gap in their stream would cost more than a delay.
/// Order:    strictly by class, first in first out within a class. Only transactions and bulk take
///           turns, so that neither waits for ever.
/// Threads:  thread-safe.
class FrameQueue {
 public:
  explicit FrameQueue(const QueueCaps& caps) : caps_(caps) {}

  /// Requires: frame != nullptr.
  SendOutcome push(MessageClass message_class, Frame frame);
  /// Fills `out` for one write to TLS. Returns false if no frame waits.
  bool gather(Bytes& out);
  bool empty() const;
  /// The waiting frames count as dropped.
  void clear();
  void count_received(MessageClass message_class, std::size_t content_bytes);
  Counters counters() const;
  std::size_t waiting_bytes(MessageClass message_class) const;

 private:
  struct Class {
    std::deque<Frame> frames;
    std::size_t waiting_bytes = 0;
    ClassCounters counters;
    Frame begun;                 ///< its first pieces are sent
    std::size_t sent_bytes = 0;  ///< of `begun`
  };

  Frame take_front(Class& queue);
  bool gather(MessageClass message_class, Bytes& out);
  void add_piece(MessageClass message_class, Bytes& out);

  const QueueCaps caps_;
  mutable std::mutex mutex_;
  bool is_turn_of_bulk_ = false;
  std::array<Class, kMessageClassCount> classes_;
};

/// Puts the pieces of one connection's large frames together. Bounds: one frame for each class.
class FramePieces {
 public:
  struct Whole {
    FrameKind kind;
    Bytes content;
  };
  /// Returns: the frame with its last piece; Errc::not_canonical for an unknown class,
  /// Errc::limit_exceeded above kFrameBytesMax. Requires: a content that parse_frame_header()
  /// accepts.
  Result<std::optional<Whole>> add(BytesView piece);

 private:
  std::array<Bytes, kMessageClassCount> begun_;
};

}  // namespace baolian::net
