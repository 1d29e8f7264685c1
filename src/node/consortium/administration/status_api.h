/// The routes about the state of this node and its blocks.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(PeerStatus,
    (std::string, name, "of its institution"),
    (bool, connected, "to this node, or a link opens on demand"),
    (bool, answers, "it is connected and has not fallen silent"),
    (bool, validator, "false: an observer"),
    (std::optional<OneOf<"validator|evaluator|authority|partner">>, needed_as,
     "null: its problems are no alarm here"),
    (std::string, no_vote_because, "empty if its votes count, and for an observer"),
    (std::string, address, "at which this node tries to reach it; empty if it has none"),
    (OneOf<"none|direct|relayed|on_demand|blocked">, route,
     "blocked: the validators list it, but no link comes about"),
    (std::optional<std::string>, relay, "institution that joins a relayed link"),
    (std::optional<Height>, height, "as it reported"),
    (std::optional<std::int64_t>, clock_difference_ms, "its clock minus that of this machine"),
    (std::optional<std::string>, version, "of its software"),
    (std::string, problem, "why the last connection or attempt ended"));
using NamedPeer = Named<"Peer", PeerStatus>;

RECORD(ConsensusStatus,
    (std::string, consensus, "its kind: pbft or raft"),
    (std::uint64_t, view, "rises with each change of the leader"),
    (std::optional<std::uint64_t>, term, "the view under Raft; otherwise null"),
    (std::optional<std::string>, leader,
     "its institution; null for an observer and during a view change"),
    (bool, is_primary, "this node leads"),
    (std::uint64_t, validators, "of the epoch"),
    (std::uint64_t, quorum, "validators that a block needs"),
    (std::uint64_t, crashed_max, "validators that may fail"),
    (std::uint64_t, lying_max, "validators that may lie"),
    (std::string, trust, "what the consensus tolerates, in words"));

RECORD(DiskStatus,
    (OneOf<"enough|low|full">, state, "full: new work is refused"),
    (std::string, path, "that was measured"),
    (std::uint64_t, free_bytes, "of its file system"),
    (std::uint64_t, size_bytes, "of its file system"),
    (std::uint64_t, free_files, "inodes that are left"),
    (std::uint64_t, size_files, "all inodes"));

RECORD(MachineStatus,
    (bool, ready, "a claim can be filed now"),
    (std::string, reason, "a code, such as behind"),
    (std::string, message, "the reason as a sentence"),
    (std::string, what_to_do, "for the administrator"),
    (std::string, version, "of the software"),
    (std::string, commit, "of its source"),
    (TimeMs, time_ms, "the clock of this machine"),
    (std::optional<std::int64_t>, clock_error_ms,
     "this clock minus the median of all; null without answers of peers"),
    (std::uint64_t, validators_reachable, "from this node, itself included"),
    (std::uint64_t, validators_voting, "whose votes count now"),
    (std::uint64_t, reserve, "how many more may fail before writes wait"),
    (bool, has_leader, "this node knows the leader, or believes others that do"),
    (std::uint64_t, evaluators, "of pseudonyms; 0: today's need none"),
    (std::uint64_t, evaluators_answering, "those that give pseudonyms"),
    (std::string, evaluators_missing, "the others, with the reasons"),
    (std::string, no_vote_because, "empty if this node's votes count, and for an observer"),
    (std::uint64_t, blocks_behind, "that this node lacks of the network's newest"),
    (DiskStatus, disk, "its free space"),
    (std::optional<TimeMs>, certificate_expires_ms,
     "of the institution's own TLS certificate, if it has one"));

RECORD(TransferStatus,
    (Height, height, "of the snapshot"),
    (std::uint64_t, chunks, "that are stored"),
    (std::uint64_t, chunks_total, "of a snapshot"),
    (std::uint64_t, fetched_bytes, "in this run"),
    (std::uint64_t, snapshot_bytes, "according to a peer"),
    (std::uint64_t, sources, "peers that serve chunks"));

RECORD(ShownController,
    (std::string, name, "of the background work"),
    (std::uint64_t, waiting, "items that are owed now"),
    (std::optional<TimeMs>, since_ms, "of the oldest of them"),
    (std::string, waits_for, "the reason of the oldest one that has any, failures first"),
    (std::uint64_t, errors, "since the start"),
    (std::string, last_error, "its message; empty if there was none"),
    (std::optional<TimeMs>, last_error_ms, "its time"));

struct ShowStatus {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/status",
      /// [Readiness](../spec/node.md#readiness) explains `reason` and the counts of validators.
      /// `stable_height` can be above `height`. `base_height` is that of the snapshot with which
      /// the node joined, or 0. A value in `peers` is null until that node has sent it. Counters
      /// begin at the node's start.
      .summary = "The state of this node.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .names_its_height = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (std::string, name, "of the node"),
      (InstitutionId, institution, "that runs it"),
      (std::string, institution_name, "its name"),
      (ChainId, chain_id, "of this network"),
      (Height, height, "the newest executed block"),
      (Height, certified_height, "the newest block with a certificate"),
      (Height, durable_height, "the newest certified block that is flushed to disk"),
      (Height, stable_height, "the newest block that the consensus knows as certified"),
      (Height, first_block, "the oldest block that this node has"),
      (bool, active, "it takes part in the present view"),
      (OneOf<"validator|observer">, role, "only a validator votes"),
      (bool, stopped, "it has stopped voting"),
      (Hash, state_root, "after the newest block"),
      (Hash, header_hash, "of that block"),
      (std::vector<NamedPeer>, peers, "the other nodes"),
      (std::vector<std::string>, shared_relays, "addresses that every firewall must allow"),
      (Height, base_height, "of the snapshot from which it began; 0: the genesis"),
      (std::optional<TransferStatus>, snapshot_transfer, "null unless it fetches a snapshot"),
      (std::uint64_t, pending_stays, "that may still be filed with an insurer"),
      (std::uint64_t, log_syncs, "of the consensus log, since the start"),
      (Map<std::uint64_t>, executor_us, "CPU time of execution since the start, by stage"),
      (Map<std::uint64_t>, consensus_events, "rare branches since the start, with their counts"),
      (std::uint64_t, pushes_refused, "transactions of other nodes for which there was no room"),
      (std::vector<ShownController>, controllers, "the background work"),
      (std::vector<std::string>, warnings, "for the administrator"),
      (Inline<ConsensusStatus>, consensus, ""),
      (Inline<MachineStatus>, machine, ""),
      (bool, lacks_provider_codes, "a hospital or pharmacy without the option provider_codes"),
      (std::vector<std::string>, without_format_4,
       "institutions that have not announced format 4 of products and bills"),
      (bool, recovering, "the task that follows a restore or a repair is open"));
};

struct ShowHeader {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/headers/*",
      .summary = "The header of a block.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .names_its_height = true,
      .in_upgrade_mode = true,
  };
  RECORD(In, (std::uint64_t, height, "of the block", .place = Place::path));
  RECORD(Out,
      (Height, height, "of the block"),
      (Hash, header_hash, "hash of its header"),
      (Hash, state_root, "root of the state after it"),
      (Hash, operations_root, "root of its operations"),
      (TimeMs, timestamp_ms, "block time"),
      (bool, certified, "whether a quorum has confirmed its results"));
};

struct ShowCheckpoint {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/checkpoint",
      .summary = "The newest certified header with its certificate.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .names_its_height = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Out,
      (AnyObject, header, "in the JSON form of evidence files"),
      (AnyObject, certificate, "of that header, in the same form"));
};

struct ListContradictions {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/contradictions",
      .summary = "Validators that signed conflicting messages.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  using In = NoInputs;
  RECORD(Message,
      (std::string, body, "its canonical bytes, hexadecimal"),
      (Signature, signature, "the validator's"));
  RECORD(Row,
      (std::uint64_t, validator, "its index in the epoch"),
      (std::string, key, "its consensus key; empty if it is not known"),
      (std::string, signed_as, "the kind of the messages, such as prepare"),
      (Epoch, epoch, "of the signer"),
      (Message, first, "one message"),
      (Message, second, "the one that contradicts it"));
  RECORD(Out, (std::vector<Row>, contradictions, "that this node has seen"));
};

}  // namespace baolian::node::v1
