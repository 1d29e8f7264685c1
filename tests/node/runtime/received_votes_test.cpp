#include "node/runtime/mesh/received_votes.h"

#include "consensus/engine.h"
#include "consensus/messages.h"
#include "consensus/raft/messages.h"
#include "node/fixture.h"
#include "node/runtime/mesh/peer_incarnations.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using consensus::MessageKind;
using test::TemporaryDirectory;

PublicKey validator(std::uint8_t n) {
  PublicKey out;
  out.bytes[0] = n;
  return out;
}

Bytes message(MessageKind kind, std::uint64_t epoch, Bytes body) {
  return *consensus::make_envelope(kind, Epoch{epoch}, 1, std::move(body), Signature{});
}

Bytes commit(std::uint64_t epoch, std::uint64_t view, std::uint64_t height) {
  return message(MessageKind::commit, epoch, encode(crypto::Vote{{view}, {height}, {}}));
}

TEST_CASE("consensus L5: the newest vote of each validator is stored", "[mesh]") {
  TemporaryDirectory directory;
  const std::string path = (directory.path / "votes").string();
  auto votes = ReceivedVotes::open(path);
  REQUIRE(votes.has_value());
  CHECK((*votes)->newest(validator(1)).message.empty());
  (*votes)->note(validator(1), commit(1, 2, 50));
  (*votes)->note(validator(1), commit(1, 3, 49));
  (*votes)->note(validator(1), commit(0, 9, 90));  // of an earlier epoch
  (*votes)->note(validator(1), to_bytes("no message"));
  (*votes)->note(validator(2), message(MessageKind::exec, 1, encode(crypto::ExecVote{{70}, {}})));
  (*votes)->note(validator(3), message(MessageKind::vote_reply, 1,
                                       encode(consensus::raft::VoteReply{{5}, false, true})));
  (*votes)->note(validator(3), message(MessageKind::vote_reply, 1,
                                       encode(consensus::raft::VoteReply{{6}, true, true})));
  REQUIRE((*votes)->save().has_value());
  votes = ReceivedVotes::open(path);
  REQUIRE(votes.has_value());
  const ReceivedVote first = (*votes)->newest(validator(1));
  CHECK(first.newest == net::VotePosition{{1}, {3}, {50}});
  CHECK(first.message == commit(1, 2, 50));
  CHECK((*votes)->newest(validator(2)).newest == net::VotePosition{{1}, {}, {70}});
  CHECK((*votes)->newest(validator(3)).newest == net::VotePosition{{1}, {5}, {}});
  CHECK((*votes)->newest(validator(3)).message.empty());  // no signature, so no proof
  (*votes)->note(validator(1), commit(2, 0, 51));
  CHECK((*votes)->newest(validator(1)).newest == net::VotePosition{{2}, {}, {51}});
}

TEST_CASE("consensus L5: a refusal that could not be written is written with the next", "[mesh]") {
  TemporaryDirectory directory;
  const std::filesystem::path folder = directory.path / "later";
  const auto votes = ReceivedVotes::open((folder / "votes").string()).value();
  const RefusedProcess process{validator(1), {}};
  CHECK(votes->refuse(process).error().code == Errc::io_failed);
  CHECK(votes->refuse(process).error().code == Errc::io_failed);
  std::filesystem::create_directory(folder);
  REQUIRE(votes->refuse(process).has_value());
  CHECK(ReceivedVotes::open((folder / "votes").string()).value()->is_refused(process));
}

TEST_CASE("consensus L5: a log that lacks a received vote is refused after a restart", "[mesh]") {
  TemporaryDirectory directory;
  auto memory = PeerIncarnations::open((directory.path / "peers").string());
  REQUIRE(memory.has_value());
  net::Hello hello;
  hello.node = validator(1);
  hello.boot_counter = 3;
  hello.last_vote = {{1}, {0}, {10}};
  const auto judge = [&] { return (*memory)->judge(hello, PeerIncarnations::Role::votes); };
  REQUIRE(judge().has_value());
  (*memory)->votes().note(hello.node, commit(1, 0, 11));
  CHECK(judge().has_value());  // the same process connects again, with an older HELLO
  hello.boot_counter = 4;
  hello.process_id.bytes[0] = 1;
  CHECK_FALSE(judge().has_value());
  const net::ProcessId refused = hello.process_id;
  hello.process_id.bytes[0] = 2;  // the right disk is back
  hello.last_vote.height = Height{11};
  CHECK(judge().has_value());
  memory = PeerIncarnations::open((directory.path / "peers").string());
  REQUIRE(memory.has_value());
  hello.last_vote.height = Height{12};
  CHECK(judge().has_value());
  hello.process_id = refused;  // others accepted its votes, so its log grew
  hello.last_vote.height = Height{20};
  CHECK_FALSE(judge().has_value());
  CHECK((*memory)->judge(hello, PeerIncarnations::Role::observes).has_value());
}

}  // namespace
}  // namespace baolian::node
