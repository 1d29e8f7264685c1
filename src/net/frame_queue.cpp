#include "net/frame_queue.h"

#include <algorithm>
#include <string>
#include <utility>

#include "core/codec.h"

namespace baolian::net {

namespace {

/// Content of one TLS record; one gather() fills it.
constexpr std::size_t kGatherBytes = 16 * 1024;
/// A frame up to this size is sent whole, and a smaller piece of a larger one is not worth it.
constexpr std::size_t kSmallFrameBytes = 4 * 1024;

bool drops_oldest(MessageClass message_class) {
  return message_class == MessageClass::votes || message_class == MessageClass::view_change ||
         message_class == MessageClass::proposal;
}

std::size_t charged_bytes(const Frame& frame) { return frame->size() + kFrameOverheadBytes; }

}  // namespace

Result<FrameHeader> parse_frame_header(BytesView in, std::uint32_t content_bytes_max) {
  ASSERT(in.size() >= kFrameHeaderBytes);
  FrameHeader header;
  for (std::size_t i = 4; i-- > 0;) header.content_bytes = header.content_bytes << 8 | in[i];
  if (header.content_bytes > content_bytes_max) {
    return fail(Errc::limit_exceeded, "a frame of " + std::to_string(header.content_bytes) +
                                          " bytes where at most " +
                                          std::to_string(content_bytes_max) + " are allowed");
  }
  if (in[4] > kFrameKindMax) return fail(Errc::not_canonical, "a frame of unknown kind");
  header.kind = static_cast<FrameKind>(in[4]);
  const bool is_empty_kind = header.kind == FrameKind::welcome || header.kind == FrameKind::ping ||
                             header.kind == FrameKind::bye;
  if (is_empty_kind && header.content_bytes != 0) {
    return fail(Errc::not_canonical, "a welcome, ping or bye frame with content");
  }
  if (header.kind == FrameKind::piece && header.content_bytes == 0) {
    return fail(Errc::not_canonical, "an empty piece of a frame");
  }
  return header;
}

void append_frame_header(Bytes& out, const FrameHeader& header) {
  Encoder(out).integer(header.content_bytes);
  out.push_back(static_cast<std::uint8_t>(header.kind));
}

SendOutcome FrameQueue::push(MessageClass message_class, Frame frame) {
  ASSERT(frame != nullptr);
  const std::size_t charge = charged_bytes(frame);
  const std::size_t cap = caps_.bytes[class_index(message_class)];
  const std::lock_guard lock(mutex_);
  Class& queue = classes_[class_index(message_class)];
  if (frame->size() > kFrameBytesMax || charge > cap) {
    ++queue.counters.refused_frames;
    return SendOutcome::refused_too_large;
  }
  auto outcome = SendOutcome::queued;
  if (queue.waiting_bytes + charge > cap) {
    if (!drops_oldest(message_class)) {
      ++queue.counters.refused_frames;
      return SendOutcome::refused_full;
    }
    while (queue.waiting_bytes + charge > cap) {
      queue.waiting_bytes -= charged_bytes(queue.frames.front());
      queue.frames.pop_front();
      ++queue.counters.dropped_frames;
    }
    outcome = SendOutcome::queued_dropped_older;
  }
  queue.waiting_bytes += charge;
  queue.frames.push_back(std::move(frame));
  ++queue.counters.queued_frames;
  return outcome;
}

bool FrameQueue::gather(Bytes& out) {
  out.clear();
  const std::lock_guard lock(mutex_);
  is_turn_of_bulk_ = !is_turn_of_bulk_;
  const std::array last = {is_turn_of_bulk_ ? MessageClass::bulk : MessageClass::transactions,
                           is_turn_of_bulk_ ? MessageClass::transactions : MessageClass::bulk};
  for (const MessageClass one : {MessageClass::votes, MessageClass::view_change,
                                 MessageClass::proposal, MessageClass::sync, last[0], last[1]}) {
    if (!gather(one, out)) break;
  }
  return !out.empty();
}

Frame FrameQueue::take_front(Class& queue) {
  Frame frame = std::move(queue.frames.front());
  queue.frames.pop_front();
  queue.waiting_bytes -= charged_bytes(frame);
  ++queue.counters.sent_frames;
  queue.counters.sent_bytes += frame->size();
  return frame;
}

/// Returns false if `out` is full or ends with a piece.
bool FrameQueue::gather(MessageClass message_class, Bytes& out) {
  Class& queue = classes_[class_index(message_class)];
  while (queue.begun != nullptr || !queue.frames.empty()) {
    const bool is_small =
        queue.begun == nullptr && queue.frames.front()->size() <= kSmallFrameBytes;
    const std::size_t copied = is_small ? queue.frames.front()->size() : kSmallFrameBytes;
    const bool has_room = out.size() + kFrameHeaderBytes + copied <= kGatherBytes;
    if (!out.empty() && !has_room) return false;
    if (!is_small) {
      add_piece(message_class, out);
      return false;
    }
    const Frame frame = take_front(queue);
    append_frame_header(out,
                        {static_cast<std::uint32_t>(frame->size()), frame_kind(message_class)});
    append(out, *frame);
  }
  return true;
}

/// Adds the next piece of the class's first frame, as large as `out` has room for.
void FrameQueue::add_piece(MessageClass message_class, Bytes& out) {
  Class& queue = classes_[class_index(message_class)];
  if (queue.begun == nullptr) {
    queue.begun = take_front(queue);
    queue.sent_bytes = 0;
  }
  const std::size_t rest = queue.begun->size() - queue.sent_bytes;
  const std::size_t room = kGatherBytes - out.size() - kFrameHeaderBytes - 1;
  const std::size_t size = std::min(rest, room);
  const auto value = static_cast<std::uint8_t>(message_class);
  append_frame_header(out, {static_cast<std::uint32_t>(size + 1), FrameKind::piece});
  out.push_back(size == rest ? value | kLastPiece : value);
  append(out, BytesView(*queue.begun).subspan(queue.sent_bytes, size));
  queue.sent_bytes += size;
  if (size == rest) queue.begun.reset();
}

bool FrameQueue::empty() const {
  const std::lock_guard lock(mutex_);
  return std::ranges::all_of(
      classes_, [](const Class& queue) { return queue.begun == nullptr && queue.frames.empty(); });
}

void FrameQueue::clear() {
  const std::lock_guard lock(mutex_);
  for (Class& queue : classes_) {
    queue.counters.dropped_frames += queue.frames.size();
    queue.frames.clear();
    queue.waiting_bytes = 0;
    queue.begun.reset();
  }
}

void FrameQueue::count_received(MessageClass message_class, std::size_t content_bytes) {
  const std::lock_guard lock(mutex_);
  ClassCounters& counters = classes_[class_index(message_class)].counters;
  ++counters.received_frames;
  counters.received_bytes += content_bytes;
}

Counters FrameQueue::counters() const {
  const std::lock_guard lock(mutex_);
  Counters out;
  for (std::size_t i = 0; i < kMessageClassCount; ++i) out[i] = classes_[i].counters;
  return out;
}

std::size_t FrameQueue::waiting_bytes(MessageClass message_class) const {
  const std::lock_guard lock(mutex_);
  return classes_[class_index(message_class)].waiting_bytes;
}

Result<std::optional<FramePieces::Whole>> FramePieces::add(BytesView piece) {
  ASSERT(!piece.empty());
  const bool is_last = (piece[0] & kLastPiece) != 0;
  const std::size_t value = piece[0] & ~unsigned{kLastPiece};
  if (value < 1 || value > kMessageClassCount) {
    return fail(Errc::not_canonical, "a piece of a frame of unknown class");
  }
  const auto message_class = static_cast<MessageClass>(value);
  Bytes& begun = begun_[class_index(message_class)];
  if (begun.size() + piece.size() - 1 > kFrameBytesMax) {
    return fail(Errc::limit_exceeded, "the pieces of a frame are too large together");
  }
  append(begun, piece.subspan(1));
  if (!is_last) return std::optional<Whole>{};
  return std::optional(Whole{frame_kind(message_class), std::exchange(begun, {})});
}

}  // namespace baolian::net
