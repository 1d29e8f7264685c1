#include "node/records/access/delivery_parts.h"

#include <algorithm>

namespace baolian::node {
namespace {

/// A delivery of this size is sent whole; a larger one begins with a part of this size. It passes
/// all large messages (mesh_transport.cpp), so the receiver's questions come soon on any line.
constexpr std::size_t kFirstPartBytes = 60 * 1024;

constexpr std::size_t kPartsAtOnceMax = 4;
constexpr std::uint64_t kFastPartMs = 1'000;
constexpr std::uint64_t kSlowPartMs = 10'000;
constexpr std::uint64_t kPatienceMinMs = 10'000;
constexpr std::uint64_t kPatienceMaxMs = 120'000;

/// The receiver may be some blocks behind and not know the grant yet.
constexpr std::uint64_t kAgainMinMs = 500;
constexpr std::uint64_t kAgainMaxMs = 30'000;
/// A large record that was sent before is read again for a receiver this often.
constexpr std::uint64_t kLoadAgainMs = 5'000;

std::size_t part_count(std::size_t size) {
  const std::size_t rest = size - std::min(size, kFirstPartBytes);
  return 1 + (rest + DeliveryPart::kPartBytesMax - 1) / DeliveryPart::kPartBytesMax;
}

BytesView part_of(BytesView delivery, std::uint16_t index) {
  const std::size_t first =
      index == 0 ? 0 : kFirstPartBytes + std::size_t{DeliveryPart::kPartBytesMax} * (index - 1U);
  const std::size_t size = index == 0 ? kFirstPartBytes : DeliveryPart::kPartBytesMax;
  return delivery.subspan(first, std::min(size, delivery.size() - first));
}

}  // namespace

// ------------------------------------------------------------------------------- receiving

bool IncomingDeliveries::has_room(const InstitutionId& from, std::size_t count) const {
  for (auto at = deliveries_.lower_bound({from, GrantId{}});
       at != deliveries_.end() && at->first.first == from; ++at) {
    count += at->second.count;
  }
  return count * DeliveryPart::kPartBytesMax <= kShareBytes;
}

std::optional<Bytes> IncomingDeliveries::add(const InstitutionId& from, DeliveryPart part,
                                             std::uint64_t now_ms) {
  if (part.index >= part.count || part.count > DeliveryPart::kPartsMax) return std::nullopt;
  if (part.count == 1) return std::move(part.bytes);
  const std::pair key{from, part.grant};
  auto at = deliveries_.find(key);
  if (at != deliveries_.end() && at->second.count != part.count) {
    deliveries_.erase(at);
    at = deliveries_.end();
  }
  if (at == deliveries_.end()) {
    if (!has_room(from, part.count)) return std::nullopt;
    at = deliveries_.try_emplace(key).first;
    at->second.count = part.count;
  }
  Delivery& open = at->second;
  Line& line = lines_[from];
  line.heard_at_ms = now_ms;
  if (const auto asked = open.asked.find(part.index); asked != open.asked.end()) {
    measure(line, now_ms - std::min(now_ms, asked->second));
    open.asked.erase(asked);
  }
  if (open.parts.emplace(part.index, std::move(part.bytes)).second) open.moved_at_ms = now_ms;
  if (open.parts.size() < open.count) {
    ask_more(from, now_ms);
    return std::nullopt;
  }
  Bytes whole;
  for (const auto& [index, bytes] : open.parts) append(whole, bytes);
  deliveries_.erase(at);
  ask_more(from, now_ms);
  return whole;
}

void IncomingDeliveries::measure(Line& line, std::uint64_t took_ms) {
  if (took_ms <= kFastPartMs) {
    line.parts_at_once = std::min(line.parts_at_once + 1, kPartsAtOnceMax);
  } else if (took_ms >= kSlowPartMs && line.parts_at_once > 1) {
    --line.parts_at_once;
  }
  line.patience_ms = std::clamp(4 * took_ms, kPatienceMinMs, kPatienceMaxMs);
}

void IncomingDeliveries::ask_more(const InstitutionId& from, std::uint64_t now_ms) {
  const auto first = deliveries_.lower_bound({from, GrantId{}});
  const auto is_end = [&](const auto& at) {
    return at == deliveries_.end() || at->first.first != from;
  };
  std::size_t under_way = 0;
  for (auto at = first; !is_end(at); ++at) under_way += at->second.asked.size();
  const std::size_t limit = lines_[from].parts_at_once;
  for (auto at = first; !is_end(at) && under_way < limit; ++at) {
    Delivery& open = at->second;
    PartsWanted wanted;
    wanted.grant = at->first.second;
    for (std::uint16_t i = 0; i < open.count && under_way < limit; ++i) {
      if (open.parts.contains(i) || !open.asked.emplace(i, now_ms).second) continue;
      wanted.parts.push_back(i);
      ++under_way;
    }
    if (!wanted.parts.empty()) ask_(from, wanted);
  }
}

void IncomingDeliveries::work(std::uint64_t now_ms) {
  std::erase_if(deliveries_,
                [&](const auto& one) { return one.second.moved_at_ms + kStandStillMs < now_ms; });
  std::erase_if(lines_, [&](const auto& one) {
    const auto at = deliveries_.lower_bound({one.first, GrantId{}});
    return at == deliveries_.end() || at->first.first != one.first;
  });
  for (auto& [from, line] : lines_) {
    if (line.heard_at_ms + line.patience_ms >= now_ms) continue;
    line.heard_at_ms = now_ms;
    line.parts_at_once = 1;
    line.patience_ms = std::min(2 * line.patience_ms, kPatienceMaxMs);
    for (auto& [key, open] : deliveries_) {
      if (key.first == from) open.asked.clear();
    }
    ask_more(from, now_ms);
  }
}

IncomingDeliveries::Progress IncomingDeliveries::progress(const GrantId& grant) const {
  const auto found = std::find_if(deliveries_.begin(), deliveries_.end(),
                                  [&](const auto& one) { return one.first.second == grant; });
  if (found == deliveries_.end()) return {};
  const Delivery& open = found->second;
  return {open.parts.size(), open.count, open.moved_at_ms};
}

// --------------------------------------------------------------------------------- sending

void OutgoingDeliveries::add(const GrantId& grant, Outgoing what, std::uint64_t now_ms) {
  const auto [at, is_new] = sending_.try_emplace(grant);
  if (!is_new) return;
  at->second.what = std::move(what);
  send_first(grant, at->second, now_ms);
}

void OutgoingDeliveries::remove(const GrantId& grant) {
  sending_.erase(grant);
  std::erase_if(loaded_, [&](const auto& one) { return one.second.grant == grant; });
}

/// A receiver that has many large records granted and takes none would make this node read them
/// without end.
bool OutgoingDeliveries::may_load(const GrantId& grant, const Sending& sending,
                                  std::uint64_t now_ms) {
  const auto loaded = loaded_.find(sending.what.to);
  const bool is_large = sending.count > 1;
  if (!is_large || (loaded != loaded_.end() && loaded->second.grant == grant)) return true;
  std::uint64_t& last = loaded_again_ms_[sending.what.to];
  if (last != 0 && now_ms < last + kLoadAgainMs) return false;
  last = now_ms;
  return true;
}

/// The delivery; null if it cannot be made now.
std::shared_ptr<const Bytes> OutgoingDeliveries::load(const GrantId& grant, Sending& sending) {
  const auto loaded = loaded_.find(sending.what.to);
  if (loaded != loaded_.end() && loaded->second.grant == grant) return loaded->second.delivery;
  auto bytes = sending.what.load();
  if (!bytes) return nullptr;
  sending.count = part_count(bytes->size());
  auto delivery = std::make_shared<const Bytes>(*std::move(bytes));
  if (sending.count > 1) loaded_[sending.what.to] = {grant, delivery};
  return delivery;
}

void OutgoingDeliveries::send_part(const GrantId& grant, const Sending& sending, BytesView delivery,
                                   std::uint16_t index) const {
  const auto count = static_cast<std::uint16_t>(sending.count);
  ports_.send(sending.what.to,
              sending.what.encode({{}, grant, index, count, to_bytes(part_of(delivery, index))}));
}

void OutgoingDeliveries::send_first(const GrantId& grant, Sending& sending, std::uint64_t now_ms) {
  sending.pause_ms = std::clamp(2 * sending.pause_ms, kAgainMinMs, kAgainMaxMs);
  sending.again_at_ms = now_ms + sending.pause_ms;
  const auto delivery = load(grant, sending);
  if (delivery == nullptr) return;
  send_part(grant, sending, *delivery, 0);
}

void OutgoingDeliveries::on_wanted(const InstitutionId& from, const PartsWanted& wanted,
                                   std::uint64_t now_ms) {
  const auto at = sending_.find(wanted.grant);
  if (at == sending_.end() || at->second.what.to != from) return;
  Sending& sending = at->second;
  for (const std::uint16_t part : wanted.parts) {
    if (part < sending.count) sending.wanted.insert(part);
  }
  // Another record is loaded by work() only. Otherwise a receiver that asks for two in turn would
  // make this node read large files without end.
  const auto loaded = loaded_.find(from);
  if (loaded != loaded_.end() && loaded->second.grant == wanted.grant) {
    send_wanted(wanted.grant, sending, now_ms);
  }
}

void OutgoingDeliveries::send_wanted(const GrantId& grant, Sending& sending, std::uint64_t now_ms) {
  const auto delivery = load(grant, sending);
  if (delivery == nullptr) return;
  for (const std::uint16_t part : sending.wanted) send_part(grant, sending, *delivery, part);
  sending.wanted.clear();
  // The receiver is there. Only if it starts again, it needs the first part again.
  sending.again_at_ms = now_ms + kAgainMaxMs;
}

void OutgoingDeliveries::work(std::uint64_t now_ms) {
  std::set<InstitutionId> served;  // one large delivery for each receiver
  for (auto& [grant, sending] : sending_) {
    const InstitutionId& to = sending.what.to;
    if (!ports_.is_there(to)) {
      sending.pause_ms = sending.again_at_ms = 0;
      continue;
    }
    if (!sending.wanted.empty()) {
      if (served.insert(to).second) send_wanted(grant, sending, now_ms);
    } else if (sending.again_at_ms <= now_ms && may_load(grant, sending, now_ms)) {
      send_first(grant, sending, now_ms);
    }
  }
}

}  // namespace baolian::node
