/// Bodies of Raft's messages and log records (RULES.md, Raft). The envelopes have no signature: TLS
/// authenticates the peer, and Raft's fault model has no dishonest peers. Each entry carries the
/// signature of the leader that created it (R13), with type ObjectType::raft_entry, over a Vote of
/// term, index and digest.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "consensus/engine.h"
#include "consensus/messages.h"

namespace baolian::consensus::raft {

inline constexpr std::uint32_t kAppendEntriesMax = 64;  ///< entries of one AppendEntries
inline constexpr std::size_t kRequestVoteBytesMax = 16 * 1024;

/// An entry of the log, in messages and as the body of RAFT_ENTRY. A message contains the bodies
/// that receivers may lack, the log record all of them.
struct Entry {
  crypto::Vote vote;
  ValidatorIndex leader = 0;
  Signature signature;
  Bytes batch;
  std::vector<Bytes> bodies;

  NAMED_FIELDS(Entry, "RaftEntry"){
      FIELD(vote, "term, index and batch digest; all that is signed"),
      FIELD(leader, "validator index of the leader of that term"),
      FIELD(signature, "the leader's, as raft_entry over the vote"),
      FIELD(batch, at_most(kBatchBytesMax),
            "canonical batch; empty for the null batch with which a term begins"),
      FIELD(bodies, list_of_bytes(kBatchTransactionsMax, kBodyBytesMax),
            "on the wire: transactions that receivers may lack; in the log: all, in order"),
  };
};

/// RequestVote (5.2, 5.4.1), with the certificate that R2 requires.
struct RequestVote {
  View term;
  bool pre_vote = false;
  bool transfer = false;
  Height last_index;
  View last_term;
  Height certified;
  std::optional<crypto::ExecCertificate> checkpoint;

  NAMED_FIELDS(RequestVote, "RaftRequestVote"){
      FIELD(term, "term of the election; of a pre-vote: the one to come"),
      FIELD(pre_vote, "asks what the answer would be; changes nothing"),
      FIELD(transfer, "the leader itself asked for this election"),
      FIELD(last_index, "last index of the candidate's log"),
      FIELD(last_term, "its term; 0 = not known any more"),
      FIELD(certified, "h: newest certified height of the candidate"),
      FIELD(checkpoint, "ExecCert(h); none at an epoch's start"),
  };
};

struct VoteReply {
  View term;
  bool pre_vote = false;
  bool granted = false;

  NAMED_FIELDS(VoteReply, "RaftVoteReply"){
      FIELD(term, "the voter's term; of a granted pre-vote: the asked one"),
      FIELD(pre_vote, "answers a pre-vote"),
      FIELD(granted, "the candidate has this voter's vote"),
  };
};

/// AppendEntries (5.3). Without entries it is the leader's heartbeat.
struct AppendEntries {
  View term;
  Height prev_index;
  View prev_term;
  Height commit;
  std::uint64_t request = 0;
  std::vector<Entry> entries;

  NAMED_FIELDS(AppendEntries, "RaftAppendEntries"){
      FIELD(term, "the leader's term"),
      FIELD(prev_index, "index before the first entry"),
      FIELD(prev_term, "its term; 0 = not known any more"),
      FIELD(commit, "the leader's commit index"),
      FIELD(request, "number of this message, repeated in the reply"),
      FIELD(entries, at_most(kAppendEntriesMax), "consecutive entries from prev_index + 1"),
  };
};

struct AppendReply {
  View term;
  std::uint64_t request = 0;
  bool matches = false;
  Height index;
  View conflict_term;

  NAMED_FIELDS(AppendReply, "RaftAppendReply"){
      FIELD(term, "the follower's term"),
      FIELD(request, "number of the AppendEntries answered"),
      FIELD(matches, "the entry at prev_index is the leader's"),
      FIELD(index,
            "matches: up to here the leader's entries are durable here; else the first index of "
            "conflict_term, or the one after the last"),
      FIELD(conflict_term, "term of the other entry at prev_index; 0 = there is none"),
  };
};

/// Tells the receiver to start an election immediately, because the leader transfers its leadership
/// to it (R7; thesis 3.10).
struct TimeoutNow {
  View term;

  NAMED_FIELDS(TimeoutNow, "RaftTimeoutNow"){FIELD(term, "the leader's term")};
};

/// RAFT_TERM: term and vote. Only the newest record is valid.
struct TermRecord {
  View term;
  std::optional<ValidatorIndex> voted_for;

  NAMED_FIELDS(TermRecord, "RaftTerm"){
      FIELD(term, "current term"),
      FIELD(voted_for, "who has the own vote of this term"),
  };
};

/// The canonical bytes of Entry and AppendEntries, written without first copying batch and bodies
/// into the struct. A null `batch` is the null batch. `entries` are canonical entries, and
/// head.entries must be empty.
Bytes encode_entry(const crypto::Vote& vote, ValidatorIndex leader, const Signature& signature,
                   const SharedBytes& batch, std::span<const SharedBytes> bodies);
Bytes encode_append(const AppendEntries& head, const std::vector<Bytes>& entries);

}  // namespace baolian::consensus::raft
