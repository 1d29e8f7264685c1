/// Detects peers that lost or copied their disk, because they may have forgotten votes (RULES.md
/// L5). Signs are a changed incarnation, a boot counter or last vote that went back, and a boot
/// counter that two processes use.
#pragma once

#include <map>
#include <mutex>
#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "net/hello.h"
#include "node/runtime/mesh/received_votes.h"

namespace baolian::node {

struct PeerBoot {
  PublicKey key;
  std::uint64_t incarnation = 0;
  std::uint64_t boot_counter = 0;
  net::ProcessId process;
  net::VotePosition last_vote;  ///< highest view and highest height in the highest epoch

  FIELDS(PeerBoot){
      FIELD(key, "consensus key of the peer"),
      FIELD(incarnation, "of its consensus log"),
      FIELD(boot_counter, "highest seen"),
      FIELD(process, "process that showed it"),
      FIELD(last_vote, "newest vote it said it had in its log"),
  };
};

/// Threads:     safe for concurrent use.
/// Persistence: one file, replaced atomically and synced before a HELLO is accepted.
class PeerIncarnations {
 public:
  /// The received votes are in the file `path`.votes. Returns: Errc::io_failed; codec errors for a
  /// damaged file.
  static Result<std::unique_ptr<PeerIncarnations>> open(std::string path);

  enum class Role : std::uint8_t { votes, observes };
  /// Checks a verified HELLO and stores it. Peers that only observe are always accepted, because
  /// they have no votes to forget. They are stored too, since a later epoch may make them
  /// validators. Returns: Errc::peer_unknown with the reason if a voting peer must be refused;
  /// Errc::io_failed.
  Result<void> judge(const net::Hello& hello, Role role);
  ReceivedVotes& votes() { return *votes_; }

 private:
  explicit PeerIncarnations(std::string path) : path_(std::move(path)) {}
  Result<void> judge_voter(const net::Hello& hello, const PeerBoot& before) const;
  Result<void> save() const;

  std::string path_;
  std::unique_ptr<ReceivedVotes> votes_;
  std::mutex mutex_;
  std::map<PublicKey, PeerBoot> peers_;
};

}  // namespace baolian::node
