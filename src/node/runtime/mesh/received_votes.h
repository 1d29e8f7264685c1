/// Stores the newest vote that this node received from each validator, and the processes whose
/// votes it ignores (RULES.md L5). After a start, a validator learns from its peers whether its log
/// still has all votes that it sent.
#pragma once

#include <deque>
#include <map>
#include <mutex>
#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "net/hello.h"

namespace baolian::node {

inline constexpr std::size_t kVoteBytesMax = 512;  ///< a PREPARE, COMMIT or EXEC as it was sent

struct ReceivedVote {
  PublicKey key;
  net::VotePosition newest;  ///< highest view and highest height in the highest epoch
  Bytes message;             ///< the newest signed vote, as proof for the validator itself

  FIELDS(ReceivedVote){
      FIELD(key, "consensus key of the validator"),
      FIELD(newest, "highest view and height in the highest epoch"),
      FIELD(message, at_most(kVoteBytesMax),
            "the newest signed vote as it was sent; empty if there was none"),
  };
};

/// A process that may have forgotten votes. It stays refused: if others accept its votes, its log
/// grows past the forgotten ones, and nothing would show them any more.
struct RefusedProcess {
  PublicKey key;
  net::ProcessId process;

  FIELDS(RefusedProcess){
      FIELD(key, "consensus key of the validator"),
      FIELD(process, "random id of the process"),
  };
};

/// The position of the vote in a consensus message. nullopt: the message is no vote.
std::optional<net::VotePosition> vote_position(BytesView message);
/// Whether a log that ends at `now` lacks a vote at `before`. Within an epoch neither the view nor
/// the height of the newest vote decreases.
bool lacks_vote(const net::VotePosition& before, const net::VotePosition& now);

/// Threads:     safe for concurrent use.
/// Persistence: one file, replaced atomically. The votes are written by save(), once a second at
///              most: syncing each vote would cost as much as voting. So a power cut of all peers
///              can remove the last second. A refusal is durable when refuse() returns.
class ReceivedVotes {
 public:
  /// Returns: Errc::io_failed; codec errors for a damaged file.
  static Result<std::unique_ptr<ReceivedVotes>> open(std::string path);

  /// Takes a message of the class `votes` from a validator. Others than votes change nothing.
  void note(const PublicKey& from, BytesView message);
  /// The newest vote of a validator; empty if none is known.
  ReceivedVote newest(const PublicKey& of) const;
  /// Returns: Errc::io_failed.
  Result<void> save();
  /// Returns: Errc::io_failed.
  Result<void> refuse(const RefusedProcess& process);
  bool is_refused(const RefusedProcess& process) const;

 private:
  explicit ReceivedVotes(std::string path) : path_(std::move(path)) {}

  std::string path_;
  std::mutex saving_;  // held while the file is written
  mutable std::mutex mutex_;
  std::map<PublicKey, ReceivedVote> votes_;
  std::deque<RefusedProcess> refused_;  // the oldest first
  bool is_changed_ = false;
};

}  // namespace baolian::node
