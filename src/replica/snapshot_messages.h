/// Messages by which a node fetches the state from its peers (RULES.md J2). They travel in the
/// class `sync` and are unsigned: TLS authenticates the peer, and the content is checked against a
/// certified header.
#pragma once

#include "core/codec.h"
#include "core/ids.h"
#include "ledger/files/snapshot.h"
#include "ledger/files/state_chunk.h"
#include "replica/message_kind.h"

namespace baolian::node {

inline constexpr std::uint32_t kPartBytesMax = 1024 * 1024;

/// A snapshot that the sender holds.
struct SnapshotOffer {
  Version<kSnapshotOffer> version;
  ledger::SnapshotHead head;
  std::uint64_t size_bytes = 0;

  FIELDS(SnapshotOffer){
      FIELD(head, "under which certified header it stands"),
      FIELD(size_bytes, "of all chunks, as the sender says"),
  };
};

/// Asks for an offer. A peer that lacks this snapshot offers its newest.
struct SnapshotQuery {
  Version<kSnapshotQuery> version;
  Height height;

  FIELDS(SnapshotQuery){FIELD(height, "of the snapshot; 0 = newest")};
};

/// Asks for a part of a chunk.
struct FetchChunk {
  Version<kFetchChunk> version;
  Height height;
  std::uint16_t number = 0;
  std::uint32_t offset = 0;

  FIELDS(FetchChunk){
      FIELD(height, "of the snapshot"),
      FIELD(number, "of the chunk, 0..4095"),
      FIELD(offset, "first byte that is wanted"),
  };
};

/// At most kPartBytesMax bytes of a chunk.
struct ChunkPart {
  Version<kChunkPart> version;
  Height height;
  std::uint16_t number = 0;
  std::uint32_t offset = 0;
  std::uint32_t total_bytes = 0;
  Bytes bytes;

  FIELDS(ChunkPart){
      FIELD(height, "of the snapshot"),
      FIELD(number, "of the chunk"),
      FIELD(offset, "of the first byte"),
      FIELD(total_bytes, "size of the chunk; 0 = the sender does not hold this snapshot"),
      FIELD(bytes, at_most(kPartBytesMax), "the part; full unless it is the last"),
  };
};

}  // namespace baolian::node
