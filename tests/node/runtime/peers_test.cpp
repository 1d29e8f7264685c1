#include "node/runtime/mesh/peers.h"

#include <stdexcept>

#include "core/fair_queue.h"
#include "node/hospital_node.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/scheduling/progress.h"

namespace baolian::node {
namespace {

InstitutionId asker(std::uint8_t n) {
  InstitutionId out;
  out.bytes[0] = n;
  return out;
}

TEST_CASE("institutions are served in turn, each up to its share", "[requests]") {
  FairQueue<InstitutionId, int> queue;
  constexpr std::size_t kMiB = 1024 * 1024;
  int taken = 0;
  while (queue.push(asker(1), kMiB, taken)) ++taken;
  CHECK(taken == 16);
  CHECK(queue.push(asker(2), kMiB, 100));
  CHECK(queue.push(asker(2), 1, 101));
  CHECK(queue.push(asker(3), kMiB, 200));
  std::vector<int> order;
  while (auto next = queue.take()) order.push_back(next->second);
  REQUIRE(order.size() == 19);
  CHECK(std::vector<int>(order.begin(), order.begin() + 6) ==
        std::vector<int>{0, 100, 200, 1, 101, 2});
  CHECK(queue.empty());
  CHECK(queue.push(asker(1), 16 * kMiB, 0));
  CHECK_FALSE(queue.push(asker(4), 16 * kMiB + 1, 0));
  int small = 0;  // small items are not free
  while (queue.push(asker(5), 1, small)) ++small;
  CHECK(small == 16 * 1024);
}

template <std::uint8_t Kind>
struct Echo {
  Version<Kind> version{};
  RequestId request{};
  std::string text{};

  FIELDS(Echo){FIELD(request, "names the reply"), FIELD(text, at_most(16), "what to do")};
};
using EchoRequest = Echo<0x70>;
using EchoReply = Echo<0x71>;

bool is_no_stranger(const Services& /*services*/, const InstitutionId& id) {
  return id != asker(9);
}
constexpr Call<EchoRequest, EchoReply> kEchoCall{{.callers = is_no_stranger,
                                                  .timeout_ms = 60'000,
                                                  .concurrency = 2,
                                                  .needs_only_connection = true}};

struct EchoNode {
  std::atomic<int> replies{0};
  std::atomic<int> attempts{0};
  Progress replied;
  Progress released;
  test::HospitalNode node;
  Peers& peers = node.services().peers;

  EchoNode() {
    node.on_sent = [this](const InstitutionId&, const Bytes&) {
      ++replies;
      replied.notify();
    };
    peers.serve(kEchoCall,
                [this](const InstitutionId&, const EchoRequest& request) -> Served<EchoReply> {
                  if (request.text == "broken") throw std::runtime_error("no UTF-8");
                  if (request.text.starts_with("slow"))
                    released.wait_until([] { return false; }, soon());
                  if (request.text.ends_with("early") && ++attempts == 1) return Height{7};
                  return EchoReply{.text = request.text};
                });
  }
  static Peers::Deadline soon() {
    return std::chrono::steady_clock::now() + std::chrono::seconds(20);
  }
  void ask(std::uint8_t from, const char* text) {
    peers.on_message(asker(from), encode(EchoRequest{.text = text}));
  }
  bool has_replied(int count) {
    return replied.wait_until([&] { return replies == count; }, soon());
  }
};

TEST_CASE("a node calls its own institution like another one", "[requests]") {
  EchoNode echo;
  CHECK(echo.peers.call(kEchoCall, echo.node.self(), {.text = "own"}).value().text == "own");
}

TEST_CASE("one institution cannot occupy all threads, nor queue without limit", "[requests]") {
  EchoNode echo;
  for (int i = 0; i < 1'000; ++i) echo.ask(1, "slow");
  echo.ask(2, "quick");
  CHECK(echo.has_replied(1));
  echo.released.close();
  CHECK(echo.has_replied(2 + 256));
  echo.node.services().reconciler.stop();
  CHECK(echo.replies == 2 + 256);
}

TEST_CASE("a stranger's request and one whose answer throws are dropped", "[requests]") {
  EchoNode echo;
  echo.ask(9, "quick");
  echo.ask(1, "broken");
  echo.ask(1, "next");
  CHECK(echo.has_replied(1));
  echo.node.services().reconciler.stop();
  CHECK(echo.replies == 1);
}

struct BusinessNote {
  Version<0x72> version{};

  FIELDS(BusinessNote){};
};
struct PresenceNote {
  static constexpr bool kInUpgradeMode = true;
  Version<0x73> version{};

  FIELDS(PresenceNote){};
};

TEST_CASE("in upgrade mode only marked calls and messages pass", "[requests]") {
  constexpr Call<Echo<0x74>, Echo<0x75>> kAuditCall{
      {.callers = any_institution, .timeout_ms = 60'000, .in_upgrade_mode = true}};
  std::string heard;
  test::HospitalNode node(test::NetworkOfTest::founded_on<3>());
  Peers& peers = node.services().peers;
  peers.serve(kEchoCall, [](const auto&, const auto&) { return EchoReply{}; });
  peers.serve(kAuditCall, [](const auto&, const auto&) { return Echo<0x75>{}; });
  peers.listen<BusinessNote>(any_institution, [&](const auto&, const auto&) { heard += 'b'; });
  peers.listen<PresenceNote>(any_institution, [&](const auto&, const auto&) { heard += 'p'; });
  const auto receive_both = [&] {
    peers.on_message(asker(1), encode(BusinessNote{}));
    peers.on_message(asker(1), encode(PresenceNote{}));
    node.services().reconciler.run_due();
    return std::exchange(heard, {});
  };
  CHECK(receive_both() == "p");
  CHECK(peers.call(kAuditCall, node.self(), {}).has_value());
  const auto refused = peers.call(kEchoCall, node.self(), {});
  REQUIRE_FALSE(refused.has_value());
  CHECK(is_refusal(refused.error(), ApiCode::upgrade_required));
  node.upgrade();
  CHECK(receive_both() == "bp");
  CHECK(peers.call(kEchoCall, node.self(), {}).has_value());
}

TEST_CASE("a request for a later height waits without a thread", "[requests]") {
  EchoNode echo;
  echo.ask(1, "early");
  echo.ask(1, "other");
  CHECK(echo.has_replied(1));
  echo.peers.on_certified(Height{6});
  echo.ask(1, "other");
  CHECK(echo.has_replied(2));
  CHECK(echo.attempts == 1);
  echo.peers.on_certified(Height{7});
  CHECK(echo.has_replied(3));
}

TEST_CASE("newer requests do not displace one that waits for a height", "[requests]") {
  EchoNode echo;
  echo.ask(1, "slow, early");
  for (int i = 0; i < 1'000; ++i) echo.ask(1, "quick");
  echo.released.close();
  echo.peers.on_certified(Height{7});
  CHECK(echo.has_replied(1 + 256));
}

TEST_CASE("a call ends once, and only the called institution can answer", "[requests]") {
  std::vector<std::string> ends;
  EchoNode echo;
  CHECK(echo.peers.call(kEchoCall, asker(1), {}).error().context == "its node is away");
  echo.node.connected = {asker(1)};
  CHECK(echo.peers.call(kEchoCall, asker(1), {}, 1).error().code == Errc::timed_out);
  EchoReply reply{.text = "reply"};
  echo.node.on_sent = [&](const InstitutionId&, const Bytes& sent) {
    reply.request = decode<EchoRequest>(sent).value().request;
  };
  echo.peers.call_async(kEchoCall, asker(1), {}, [&](const Result<EchoReply>& result) {
    ends.push_back(result ? result->text : "none");
  });
  echo.peers.on_message(asker(2), encode(reply));
  echo.peers.on_connection(asker(1));
  CHECK(ends.empty());
  std::string expected = "none";
  SECTION("by its reply") {
    echo.peers.on_message(asker(1), encode(reply));
    expected = "reply";
  }
  SECTION("with its connection") {
    echo.node.connected.clear();
    echo.peers.on_connection(asker(1));
  }
  SECTION("at a stop") { echo.peers.stop(); }
  echo.peers.on_message(asker(1), encode(reply));
  CHECK(ends == std::vector{expected});
}

}  // namespace
}  // namespace baolian::node
