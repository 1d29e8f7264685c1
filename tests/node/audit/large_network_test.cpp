/// A genesis has at most 1,000 institutions, but votes can admit any number.
#include "consensus/engine.h"
#include "contracts/state_keys.h"
#include "crypto/certificate.h"
#include "node/audit/ask.h"
#include "node/fixture.h"
#include "node/runtime/mesh/peer_incarnations.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

class NoRows final : public ledger::StateReader {
 public:
  std::optional<Bytes> read(BytesView /*key*/) const override { return std::nullopt; }
  std::vector<ledger::KeyValue> scan(const ledger::KeyRange& /*range*/,
                                     std::size_t /*limit*/) const override {
    return {};
  }
};

TEST_CASE("audit questions read the lists of more than 1,000 institutions", "[audit]") {
  const NoRows empty;
  ledger::StateOverlay state(empty);
  InstitutionId last;
  for (unsigned i = 0; i < 2500; ++i) {
    last.bytes[0] = static_cast<std::uint8_t>(i >> 8U);
    last.bytes[1] = static_cast<std::uint8_t>(i);
    state.write_as(contracts::keys::institution(last), contracts::Marker{});
  }
  const auto logs = audit::all_denial_logs(state);
  REQUIRE(logs.size() == 2500);
  CHECK(logs.back().id == contracts::id_cast<Hash>(last));
}

TEST_CASE("a node that has met more than 1,000 peers starts again and remembers the last",
          "[mesh]") {
  test::TemporaryDirectory directory;
  const std::string path = (directory.path / "peers").string();
  auto memory = PeerIncarnations::open(path);
  REQUIRE(memory.has_value());
  consensus::Envelope envelope;
  envelope.kind = consensus::MessageKind::exec;
  crypto::ExecVote vote;
  vote.height = Height{7};
  envelope.body = encode(vote);
  net::Hello hello;
  hello.boot_counter = 3;
  for (unsigned i = 0; i < 1001; ++i) {
    hello.node.bytes[0] = static_cast<std::uint8_t>(i >> 8U);
    hello.node.bytes[1] = static_cast<std::uint8_t>(i);
    REQUIRE((*memory)->judge(hello, PeerIncarnations::Role::votes).has_value());
    (*memory)->votes().note(hello.node, encode(envelope));
  }
  REQUIRE((*memory)->votes().save().has_value());
  memory = PeerIncarnations::open(path);
  REQUIRE(memory.has_value());
  CHECK((*memory)->votes().newest(hello.node).newest.height == vote.height);
  ++hello.incarnation;
  CHECK_FALSE((*memory)->judge(hello, PeerIncarnations::Role::votes).has_value());
}

}  // namespace
}  // namespace baolian::node
