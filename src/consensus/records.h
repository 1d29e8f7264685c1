/// Bodies of the log records that both engines write (L1). They contain sent messages byte for
/// byte, because a replica sends these bytes again after a restart and never signs a second time
/// (L3).
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "consensus/engine.h"
#include "consensus/messages.h"

namespace baolian::consensus {

inline constexpr std::uint32_t kVoteMessageBytesMax = 256;

/// EXEC_SENT (N6): the result of execution, and the own EXEC.
struct ExecSent {
  crypto::ExecVote vote;
  Bytes message;

  FIELDS(ExecSent){
      FIELD(vote, "height and own header hash"),
      FIELD(message, at_most(kVoteMessageBytesMax), "own EXEC as sent"),
  };
};

/// EXECCERT: the certificate of a height with its header.
struct ExecCert {
  Bytes header;
  crypto::ExecCertificate certificate;

  FIELDS(ExecCert){
      FIELD(header, at_most(kHeaderBytesMax), "canonical header; empty if not executed here yet"),
      FIELD(certificate, "Q EXECs"),
  };
};

/// STOPPED (N7): the replica stopped as DIVERGED, HALT or rolled back. The record keeps it stopped
/// after a restart, because a restart does not remove the cause.
struct Stopped {
  Stop::Kind kind{Stop::Kind::halt};
  std::string reason;

  FIELDS(Stopped){
      FIELD(kind, "why in one word"),
      FIELD(reason, at_most(1024), "why in a sentence"),
  };
};

/// A record inside a SNAPSHOT.
struct SnapshotEntry {
  RecordType type{RecordType::pp_accept};
  Bytes body;

  FIELDS(SnapshotEntry){
      FIELD(type, "record type"),
      FIELD(body, at_most(8 * 1024 * 1024), "the record's body"),
  };
};

/// SNAPSHOT: first record of a segment (L2). It contains everything that a restart needs from older
/// segments: the position of the replica, ExecCert(h), and all records above the cut.
struct Snapshot {
  Version<3> version;
  std::optional<EpochStart> epoch;
  std::uint8_t backoff = 0;
  View voted_view;  ///< position of the last durable vote, sent in HELLO (L5)
  Height voted_height;
  std::optional<ExecCert> certified;
  std::vector<SnapshotEntry> entries;

  FIELDS(Snapshot){
      FIELD(epoch, "how the epoch began; none in the first"),
      FIELD(backoff, "k: timers are base * 2^k"),
      FIELD(voted_view, "highest view of a vote"),
      FIELD(voted_height, "highest height of a vote"),
      FIELD(certified, "ExecCert(h); none at the genesis"),
      FIELD(entries, at_most(1'000'000),
            "the last VIEW_ENTER and VC_SENT, then the records above the cut in the order in which "
            "they were written"),
  };
};

/// The number of bytes that encode_list() appends.
std::size_t list_size_bytes(std::span<const SharedBytes> items);
/// These append a byte string, a batch (null: the null batch, encoded as empty) or a list of byte
/// strings in the codec's format. They write directly from shared buffers, without a copy.
void encode_bytes(Bytes& out, BytesView bytes);
void encode_batch(Bytes& out, const SharedBytes& batch);
void encode_list(Bytes& out, std::span<const SharedBytes> items);

/// The canonical SyncBlock. It is also the body of the BLOCK record.
Bytes encode_block(const Bytes& header, const crypto::ExecCertificate& certificate,
                   const SharedBytes& batch, std::span<const SharedBytes> bodies,
                   const std::vector<Bytes>& later_headers);

/// Moves decoded byte strings into shared buffers.
std::vector<SharedBytes> share_all(std::vector<Bytes>&& items);

}  // namespace baolian::consensus
