/// A part of the state at one height that is verified by itself (RULES.md J2): all keys whose kh
/// begins with one 12-bit number, and the proof of that subtree under state_root. The 4,096 chunks
/// are the whole state. No list of their hashes is needed, and the chain records none.
#pragma once

#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "ledger/storage/state_tree.h"
#include "ledger/storage/state_view.h"

namespace baolian::ledger {

inline constexpr unsigned kChunkBits = 12;
inline constexpr std::uint16_t kChunkCount = 1U << kChunkBits;
/// Rows in one chunk. The largest state that a snapshot can hold has 4,096 times as many.
inline constexpr std::uint32_t kChunkRowsMax = 1U << 20;

struct StateRow {
  Bytes key;
  Bytes value;

  FIELDS(StateRow){
      FIELD(key, at_most(kStateKeyBytesMax), "natural key"),
      FIELD(value, at_most(kStateValueBytesMax), "canonical value"),
  };
};

struct StateChunk {
  Version<1> version;
  Height height;             ///< of the header whose state_root proves the chunk
  std::uint16_t number = 0;  ///< the first 12 bits of every kh
  std::vector<StateRow> rows;
  StateProof proof;

  FIELDS(StateChunk){
      FIELD(height, "height of the state"),
      FIELD(number, "first 12 bits of every kh, 0..4095"),
      FIELD(rows, at_most(kChunkRowsMax), "ascending by key"),
      FIELD(proof, "12 siblings from the root down; fewer if the path ends earlier"),
  };
};

/// The number of the chunk to which a key belongs.
std::uint16_t chunk_number(const Hash& key_hash);
/// The proof of a chunk's subtree.
StateProof prove_chunk(const StateTree& tree, std::uint16_t number);

/// Checks that `chunk` has all rows under `state_root` that belong to its number, and no others.
/// Returns: Errc::bad_proof with the reason.
Result<void> check_state_chunk(const Hash& state_root, const StateChunk& chunk);

}  // namespace baolian::ledger
