/// The append-only Merkle tree of RFC 9162 section 2.1: leaf = H(0x00 || bytes), node = H(0x01 ||
/// left || right), split at the largest power of two below the size. operations_root, history_root
/// and all complete logs use it.
#pragma once

#include <functional>
#include <span>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/hash_batch.h"

namespace baolian::ledger {

inline constexpr std::uint8_t kLeafPrefix = 0x00;
inline constexpr std::uint8_t kNodePrefix = 0x01;

/// Makes an Errc::bad_proof, for proofs of this tree, the state tree and logs.
Error bad_proof(const char* what);

/// Root of the empty tree: hash of nothing (RFC 9162 2.1.1).
Hash empty_merkle_root();
Hash merkle_leaf_hash(BytesView leaf);
Hash merkle_node_hash(const Hash& left, const Hash& right);

/// The leaf hashes of the canonical encodings.
template <typename T>
std::vector<Hash> leaf_hashes_of(const std::vector<T>& leaves) {
  std::vector<Hash> out(leaves.size());
  crypto::HashBatch batch;
  Bytes encoded;
  for (std::size_t i = 0; i < leaves.size(); ++i) {
    batch.add({{&kLeafPrefix, 1}, encode_into(encoded, leaves[i])}, out[i]);
  }
  batch.finish();
  return out;
}

/// The nodes over adjacent pairs. A last hash without a partner is left out.
std::vector<Hash> merkle_parents(std::span<const Hash> level);

/// The root over leaf hashes in their order.
Hash merkle_root(std::span<const Hash> leaf_hashes);

/// For each step of an inclusion path, from the leaf up, whether the sibling stands on the left
/// (RFC 9162 2.1.3.2). Requires: index < size.
std::vector<bool> left_siblings(std::uint64_t index, std::uint64_t size);

/// The root that follows from a leaf and its path. Returns: Errc::bad_proof if index >= size or the
/// path has a wrong length.
Result<Hash> root_from_inclusion(const Hash& leaf_hash, std::uint64_t index, std::uint64_t size,
                                 std::span<const Hash> path);

/// The frontier of a growing tree: the number of leaves and the roots of its perfect subtrees, the
/// largest first. At most 64 hashes.
struct Frontier {
  std::uint64_t count = 0;
  std::vector<Hash> peaks;

  FIELDS(Frontier){
      FIELD(count, "number of leaves"),
      FIELD(peaks, at_most(64),
            "roots of the perfect subtrees, largest first; one per set bit of count"),
  };

  /// Appends a leaf hash. Costs one node hash on average.
  void append(const Hash& leaf_hash);
  /// Called for every perfect subtree of two or more leaves that an append completes. `root` is
  /// over the leaves [first, first + 2^level).
  using SubtreeSink = std::function<void(unsigned level, std::uint64_t first, const Hash& root)>;
  void append(const Hash& leaf_hash, const SubtreeSink& completed);
  /// The root of the tree: the peaks combined from right to left.
  Hash root() const;
  /// True if there is one peak for each set bit of `count`. Check this for a decoded frontier.
  bool is_well_formed() const {
    return peaks.size() == static_cast<std::size_t>(__builtin_popcountll(count));
  }
};

/// Provides hashes of perfect subtrees: `subtree(first, size)` is the root over the leaves [first,
/// first + size), where size is a power of two and first a multiple of it.
using SubtreeSource = std::function<Result<Hash>(std::uint64_t first, std::uint64_t size)>;

/// The hashes that give the root of a tree of `size` leaves together with the leaves [first, end):
/// the roots of the maximal subtrees outside the range, from left to right. Imperfect subtrees at
/// the right edge are computed from perfect ones. Requires: first < end <= size, or first == end ==
/// size == 0.
Result<std::vector<Hash>> range_proof(std::uint64_t first, std::uint64_t end, std::uint64_t size,
                                      const SubtreeSource& source);
/// The root that follows from consecutive leaf hashes and their range proof. Returns:
/// Errc::bad_proof for a proof of another shape.
Result<Hash> root_from_range(std::uint64_t first, std::span<const Hash> leaf_hashes,
                             std::uint64_t size, std::span<const Hash> proof);

/// The inclusion path of a leaf: the sibling hashes from the leaf up (RFC 9162 2.1.3.1).
/// Requires: index < size.
Result<std::vector<Hash>> inclusion_proof(std::uint64_t index, std::uint64_t size,
                                          const SubtreeSource& source);

}  // namespace baolian::ledger
