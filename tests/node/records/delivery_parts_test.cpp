#include "node/records/access/delivery_parts.h"

#include <deque>

#include "node/records/access/arriving_requests.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

constexpr InstitutionId node_of(std::uint8_t n) {
  InstitutionId out;
  out.bytes[0] = n;
  return out;
}
constexpr InstitutionId kSender = node_of(1);
constexpr InstitutionId kReceiver = node_of(2);

GrantId grant_of(std::uint8_t n) {
  GrantId out;
  out.bytes[0] = n;
  return out;
}

Bytes content_of(std::size_t size) {
  Bytes out(size);
  for (std::size_t i = 0; i < size; ++i) out[i] = static_cast<std::uint8_t>(i % 251);
  return out;
}

/// A connection from the hospital to the insurer, as net/frame_queue.h has it: large messages let
/// small ones pass, and above 8 MiB they are refused. Answers take no time.
class SlowLine {
 public:
  explicit SlowLine(std::uint64_t bytes_per_ms) : bytes_per_ms_(bytes_per_ms) {}

  void send(Bytes message) {
    const bool is_bulk = message.size() > 64 * 1024;
    if (is_bulk && waiting_ + message.size() > 8U * 1024 * 1024) return;
    if (is_bulk) waiting_ += message.size();
    sent_bytes += message.size();
    (is_bulk ? bulk_ : small_).push_back(std::move(message));
  }
  std::vector<Bytes> carry(std::uint64_t ms) {
    room_ += ms * bytes_per_ms_;
    std::vector<Bytes> out;
    while (!small_.empty() || !bulk_.empty()) {
      auto& queue = small_.empty() ? bulk_ : small_;
      if (queue.front().size() > room_) return out;
      room_ -= queue.front().size();
      if (&queue == &bulk_) waiting_ -= queue.front().size();
      out.push_back(std::move(queue.front()));
      queue.pop_front();
    }
    room_ = 0;
    return out;
  }
  std::uint64_t sent_bytes = 0;

 private:
  std::uint64_t bytes_per_ms_;
  std::uint64_t room_ = 0;
  std::size_t waiting_ = 0;
  std::deque<Bytes> small_;
  std::deque<Bytes> bulk_;
};

constexpr std::uint64_t kTwoMegabit = 250;  // bytes per ms
constexpr std::uint64_t kHundredMegabit = 12'500;

/// A hospital and an insurer whose nodes have a turn every half second.
struct SenderAndReceiver {
  SlowLine line;
  bool is_there = true;
  std::uint64_t now_ms = 1'000;
  std::map<GrantId, Bytes> arrived;
  OutgoingDeliveries sender{{[this](const InstitutionId&, Bytes message) {
                               if (is_there) line.send(std::move(message));
                             },
                             [this](const InstitutionId&) { return is_there; }}};
  std::optional<IncomingDeliveries> receiver;

  explicit SenderAndReceiver(std::uint64_t bytes_per_ms) : line(bytes_per_ms) {
    restart_receiver();
  }
  void restart_receiver() {
    receiver.emplace([this](const InstitutionId&, const PartsWanted& wanted) {
      sender.on_wanted(kReceiver, wanted, now_ms);
    });
  }
  void send(std::uint8_t n, std::size_t size) {
    sender.add(grant_of(n),
               {kReceiver, [size] { return std::optional(content_of(size)); },
                [](const DeliveryPart& part) { return encode(part); }},
               now_ms);
  }
  void receive(DeliveryPart part) {
    const GrantId of = part.grant;
    std::optional<Bytes> whole = receiver->add(kSender, std::move(part), now_ms);
    if (!whole) return;
    arrived[of] = *std::move(whole);
    sender.remove(of);  // the chain has the receipt
  }
  /// Returns after how many ms the delivery arrived; 0: not in time.
  std::uint64_t run_until_arrived(std::uint8_t n, std::uint64_t limit_ms) {
    const std::uint64_t start = now_ms;
    while (now_ms < start + limit_ms && !arrived.contains(grant_of(n))) {
      now_ms += 10;
      for (const Bytes& message : line.carry(10)) receive(decode<DeliveryPart>(message).value());
      if (now_ms % 500 != 0) continue;
      sender.work(now_ms);
      receiver->work(now_ms);
    }
    return arrived.contains(grant_of(n)) ? now_ms - start : 0;
  }
};

TEST_CASE("a large record crosses a slow line once, and small ones pass it", "[delivery]") {
  SenderAndReceiver pair(kTwoMegabit);
  constexpr std::size_t kSize = 20'000'000;
  pair.send(1, kSize);
  REQUIRE(pair.run_until_arrived(1, 10'000) == 0);
  pair.send(2, 20'000);
  const std::uint64_t small_ms = pair.run_until_arrived(2, 60'000);
  CHECK(small_ms > 0);
  CHECK(small_ms < 5'000);  // a part under way; net/frame_queue.h lets frames pass within it
  CHECK(pair.run_until_arrived(1, 80'000) > 0);  // the line alone needs 80 s
  CHECK(pair.arrived.at(grant_of(1)) == content_of(kSize));
  CHECK(pair.line.sent_bytes < kSize + kSize / 50);
}

TEST_CASE("the amount under way grows on a fast line", "[delivery]") {
  SenderAndReceiver pair(kHundredMegabit);
  pair.send(1, 60'000'000);
  const std::uint64_t took_ms = pair.run_until_arrived(1, 60'000);
  CHECK(took_ms > 0);
  CHECK(took_ms < 7'000);  // the line alone needs 4.8 s
}

TEST_CASE("records that a receiver does not take are read again rarely", "[delivery]") {
  std::size_t loads = 0;
  OutgoingDeliveries sender(
      {[](const InstitutionId&, const Bytes&) {}, [](const InstitutionId&) { return true; }});
  constexpr std::uint8_t kGrants = 100;
  for (std::uint8_t n = 0; n < kGrants; ++n) {
    sender.add(grant_of(n),
               {kReceiver,
                [&loads] {
                  ++loads;
                  return std::optional(content_of(100'000));
                },
                [](const DeliveryPart& part) { return encode(part); }},
               1'000);
  }
  for (std::uint64_t now = 1'500; now <= 61'000; now += 500) sender.work(now);
  CHECK(loads > kGrants);
  CHECK(loads <= kGrants + 13);
}

TEST_CASE("a receiver that starts again gets the record anew", "[delivery]") {
  SenderAndReceiver pair(kHundredMegabit / 10);
  pair.send(1, 20'000'000);
  REQUIRE(pair.run_until_arrived(1, 5'000) == 0);
  pair.restart_receiver();
  CHECK(pair.run_until_arrived(1, 60'000) > 0);
  CHECK(pair.arrived.at(grant_of(1)) == content_of(20'000'000));
}

TEST_CASE("a receiver that was away gets the record as soon as it is back", "[delivery]") {
  SenderAndReceiver pair(kHundredMegabit);
  pair.is_there = false;
  pair.send(1, 20'000);
  REQUIRE(pair.run_until_arrived(1, 600'000) == 0);
  pair.is_there = true;
  const std::uint64_t took_ms = pair.run_until_arrived(1, 60'000);
  CHECK(took_ms > 0);
  CHECK(took_ms <= 1'000);
}

TEST_CASE("parts arrive in whatever order", "[delivery]") {
  IncomingDeliveries receiver([](const InstitutionId&, const PartsWanted&) {});
  const Bytes whole = content_of(3'500'000);
  std::optional<Bytes> got;
  for (const std::uint16_t i : std::vector<std::uint16_t>{1, 3, 0, 0, 2}) {
    CHECK_FALSE(got.has_value());
    const std::size_t first = std::size_t{i} * DeliveryPart::kPartBytesMax;
    const std::size_t size =
        std::min<std::size_t>(DeliveryPart::kPartBytesMax, whole.size() - first);
    got = receiver.add(
        kSender, {{}, grant_of(1), i, 4, to_bytes(BytesView(whole).subspan(first, size))}, 1'000);
  }
  CHECK(got == whole);
}

TEST_CASE("a sender that never finishes uses up its own share only", "[delivery]") {
  std::uint64_t now_ms = 1'000;
  IncomingDeliveries receiver([](const InstitutionId&, const PartsWanted&) {});
  const auto begin = [&](const InstitutionId& from, std::uint8_t n, std::uint16_t count) {
    receiver.add(from, {{}, grant_of(n), 0, count, Bytes(1'000)}, now_ms);
    return receiver.contains(from, grant_of(n));
  };
  CHECK(begin(kSender, 1, 80));
  CHECK(begin(kSender, 2, 16));
  for (std::uint8_t n = 3; n < 100; ++n) CHECK_FALSE(begin(kSender, n, 2));
  CHECK(begin(node_of(3), 1, 80));
  // A bill in one part needs no room.
  CHECK(receiver.add(kSender, {{}, grant_of(200), 0, 1, Bytes(1'000)}, now_ms).has_value());
  now_ms += IncomingDeliveries::kStandStillMs + 1;
  receiver.work(now_ms);
  CHECK_FALSE(receiver.contains(kSender, grant_of(1)));
  CHECK(begin(kSender, 3, 80));
}

TEST_CASE("a granted request is repeated once for each answer, and not after two minutes",
          "[node][delivery]") {
  ArrivingRequests requests;
  const RequestId id;
  CHECK_FALSE(requests.take(id, 0));
  requests.add(id, 1'000);
  CHECK(requests.take(id, 120'999));
  CHECK_FALSE(requests.take(id, 120'999));
  requests.add(id, 121'000);
  CHECK_FALSE(requests.take(id, 241'000));
}

}  // namespace
}  // namespace baolian::node
