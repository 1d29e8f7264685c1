/// state_root: a compact binary sparse Merkle tree over the whole state, with kh = H(key).
///
///   leaf                    H(0x00 || kh || H(value))
///   node                    H(0x01 || left || right)
///   subtree with one leaf   that leaf
///   empty subtree           32 zero bytes
///
/// The root depends only on the set of keys and values.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"

namespace baolian::ledger {

/// Proves under a root that a key has a value, or that it is absent. The path follows the bits of
/// kh from the most significant bit of byte 0.
struct StateProof {
  /// Sibling hashes from the root down to the end of the path; zeros for an empty sibling.
  std::vector<Hash> siblings;
  /// Only in proofs of absence: kh and H(value) of the other key's leaf at the end of the path.
  /// None if the path ends at an empty subtree.
  struct OtherLeaf {
    Hash key_hash;
    Hash value_hash;
    FIELDS(OtherLeaf){
        FIELD(key_hash, "kh of the leaf that is there"),
        FIELD(value_hash, "H(value) of that leaf"),
    };
  };
  std::optional<OtherLeaf> other_leaf;

  FIELDS(StateProof){
      FIELD(siblings, at_most(256), "from the root down"),
      FIELD(other_leaf, "absence: the leaf found instead"),
  };
};

/// Returns: Errc::bad_proof unless `key` has `value` under `root`; nullopt means that the key is
/// absent.
Result<void> check_state_proof(const Hash& root, BytesView key, const std::optional<Bytes>& value,
                               const StateProof& proof);

struct StateLeaf {
  Hash key_hash;    ///< kh
  Hash value_hash;  ///< H(value)
};
/// Returns: Errc::bad_proof unless `leaves` are all leaves under `root` whose kh begins with the
/// first `bits` bits of `prefix`. Requires: `leaves` are strictly ascending and begin with these
/// bits.
Result<void> check_prefix_proof(const Hash& root, const Hash& prefix, unsigned bits,
                                std::span<const StateLeaf> leaves, const StateProof& proof);

class KeyValueStore;
class RowBatch;

/// First bytes of the tree's keys in Family::meta.
inline constexpr char kTreePageTag = 'T';
inline constexpr char kTreeJournalTag = 'U';

/// A tree with a store keeps itself there as pages of up to 1 KiB, and reads a page when a change
/// or a proof first needs it. A page that does not have the hash which its parent names ends the
/// process. Writing the pages of each block would double the bytes that a node writes. So a block
/// adds only its changes to a journal, and the pages follow later.
///
/// Threads: one writer, or any number of callers of const functions.
class StateTree {
 public:
  /// An empty tree that stays in memory. For large updates, up to `threads` threads share the 16
  /// subtrees below the top 4 bits. The root does not depend on the number of threads.
  explicit StateTree(unsigned threads = 1);
  /// An empty tree that save() writes to `store`. It keeps about `cache_bytes` in memory.
  StateTree(KeyValueStore& store, std::size_t cache_bytes, unsigned threads = 1);
  ~StateTree();
  StateTree(StateTree&&) noexcept;
  StateTree& operator=(StateTree&&) noexcept;

  /// One change: H(key) and the new H(value); nullopt erases. Erasing an absent key has no effect.
  struct Change {
    Hash key_hash;
    std::optional<Hash> value_hash;
  };
  /// Applies the changes of a block in one pass that hashes each changed node once. `changes` may
  /// be in any order. Requires: each key once.
  void update(std::vector<Change> changes);
  /// Also adds the changes to `rows`, which the caller applies to the store before save().
  void update(std::vector<Change> changes, RowBatch& rows);
  /// Becomes the tree of the store's pages and journal if that has this root. Otherwise it stays
  /// empty and returns false. Requires: a store; the tree is empty.
  bool load(const Hash& root);
  /// Applies the changed pages of the 16 subtrees to the store, in turn, until about `bytes` are
  /// written. Shortens the journal and frees memory above the limit. Requires: a store.
  void save(std::size_t bytes = SIZE_MAX);
  /// Saves as much as it takes to keep the limit of memory.
  void make_room();
  Hash root() const;
  /// Memory of all nodes, used and free, without the allocator's overhead.
  std::size_t memory_bytes() const;
  StateProof prove(BytesView key) const;
  /// Proves the place of the subtree of all keys whose kh begins with the first `bits` bits of
  /// `prefix`. The proof has `bits` siblings, or fewer if the path ends earlier at an empty subtree
  /// or a single leaf. If that leaf has another prefix, the proof names it as `other_leaf`, and the
  /// subtree is empty. Requires: bits <= 256.
  StateProof prove_prefix(const Hash& prefix, unsigned bits) const;

 private:
  struct Nodes;
  std::unique_ptr<Nodes> nodes_;
};

}  // namespace baolian::ledger
