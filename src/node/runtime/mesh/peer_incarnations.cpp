#include "node/runtime/mesh/peer_incarnations.h"

#include "core/file.h"

namespace baolian::node {
namespace {

struct PeerFile {
  Version<2> version;
  std::vector<PeerBoot> peers;

  FIELDS(PeerFile){FIELD(peers, at_most(UINT32_MAX), "one for each node that ever connected")};
};

}  // namespace

Result<std::unique_ptr<PeerIncarnations>> PeerIncarnations::open(std::string path) {
  std::unique_ptr<PeerIncarnations> out(new PeerIncarnations(std::move(path)));
  TRY(out->votes_, ReceivedVotes::open(out->path_ + ".votes"));
  auto bytes = files::read_file(out->path_);
  if (!bytes && bytes.error().code == Errc::not_found) return out;  // first start
  if (!bytes) return std::move(bytes).error();
  TRY(const PeerFile file, decode<PeerFile>(*bytes));
  for (const auto& peer : file.peers) out->peers_.emplace(peer.key, peer);
  return out;
}

Result<void> PeerIncarnations::save() const {
  PeerFile file;
  for (const auto& [key, peer] : peers_) file.peers.push_back(peer);
  return files::replace_file(path_, encode(file));
}

Result<void> PeerIncarnations::judge_voter(const net::Hello& hello, const PeerBoot& before) const {
  const auto refuse = [](const std::string& why) {
    return fail(Errc::peer_unknown, why + "; its votes are ignored until it has a new key");
  };
  if (votes_->is_refused({hello.node, hello.process_id})) {
    return refuse(
        "this node has refused the same process before, because it may have forgotten votes");
  }
  if (hello.incarnation != before.incarnation) {
    return refuse(
        "its consensus log is a new one: its data directory was removed or replaced, so it may "
        "have forgotten votes");
  }
  const bool is_same_run = hello.process_id == before.process;
  const bool copied = hello.boot_counter == before.boot_counter && !is_same_run;
  if (hello.boot_counter < before.boot_counter || copied) {
    return refuse(
        "its data directory was copied or restored from a backup, so it may have forgotten votes");
  }
  // One process cannot be rolled back, and its HELLO may be older than its newest vote.
  if (!is_same_run && (lacks_vote(before.last_vote, hello.last_vote) ||
                       lacks_vote(votes_->newest(hello.node).newest, hello.last_vote))) {
    return refuse(
        "its consensus log ends before a vote that it sent: its data directory was restored from a "
        "backup");
  }
  return ok();
}

Result<void> PeerIncarnations::judge(const net::Hello& hello, Role role) {
  const std::lock_guard lock(mutex_);
  const PeerBoot now{hello.node, hello.incarnation, hello.boot_counter, hello.process_id,
                     hello.last_vote};
  const auto known = peers_.find(hello.node);
  // A process that has given up its votes reports boot counter 0. If it was the first that this
  // node met with the key, it says nothing about the log with which the validator votes.
  if (known != peers_.end() && known->second.boot_counter != 0) {
    const auto accepted = role == Role::votes ? judge_voter(hello, known->second) : ok();
    if (!accepted) {
      TRY(votes_->refuse({hello.node, hello.process_id}));
      return accepted;
    }
  }
  // What this node knows about a log with votes stays.
  if (known != peers_.end() && (known->second == now || now.boot_counter == 0)) return ok();
  peers_[hello.node] = now;
  return save();
}

}  // namespace baolian::node
