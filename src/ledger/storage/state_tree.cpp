/// The compact sparse Merkle tree. In memory, the lowest subtrees are not nodes but buckets of a
/// few adjacent leaves. The hashes within a bucket are computed again when one of its leaves
/// changes. Above the buckets, a node stores the hashes of its children beside the references, so
/// that hashing it does not read the children. With millions of keys a cache miss costs as much as
/// a hash. Recursion is at most 256 deep, the number of bits in kh.
///
/// In the store, a page is a node with its nearest descendants (docs/spec/formats.md, section 14).
/// Pages split like those of a B-tree: the top node moves to the page above, and its children
/// become pages. The row of a page that is not needed any more stays; no other page refers to it.
///
/// The 16 subtrees below the top 4 bits are independent. Each has its own arenas, and threads can
/// update them in parallel.
#include "ledger/storage/state_tree.h"

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <mutex>
#include <thread>
#include <utility>

#include "core/prefetch.h"
#include "crypto/hash.h"
#include "ledger/merkle.h"
#include "ledger/storage/row_batch.h"
#include "ledger/storage/slot_arena.h"
#include "ledger/storage/sort_by_begin.h"
#include "ledger/tree_hasher.h"

namespace baolian::ledger {
namespace {

constexpr unsigned kKeyBits = 256;
/// Leaves in a bucket. A change hashes all leaves of its bucket, so large buckets save memory and
/// cost time. Measured with 1 M keys in blocks of 3,000: buckets of up to 2 leaves take 116 bytes
/// and 1.9 us a key; up to 4 take 90 bytes and 2.1 us; up to 8 take 78 bytes and half a microsecond
/// more.
constexpr std::size_t kBucketLeavesMax = 4;
constexpr unsigned kTopBits = 4;
constexpr std::size_t kSubtrees = std::size_t{1} << kTopBits;
/// For fewer changes, starting threads costs more than it saves.
constexpr std::size_t kParallelChangesMin = 4096;
/// A change writes its whole page again. Smaller pages would need more reads for one path.
constexpr std::size_t kPageBytesMax = 1024;
/// First bytes of the nodes in a page. A smaller one is the number of leaves that follow.
constexpr std::uint8_t kInnerTag = 0xFE;
constexpr std::uint8_t kStoredTag = 0xFF;
/// A scan of the journal holds one row of each file in memory, also of rows that are erased.
constexpr std::size_t kJournalRowBytes = std::size_t{256} << 10;

std::size_t subtree_of(const Hash& key_hash) { return key_hash.bytes[0] >> (8 - kTopBits); }

bool bit_of(const Hash& key_hash, unsigned depth) {
  return ((key_hash.bytes[depth / 8] >> (7 - depth % 8)) & 1) != 0;
}

Hash with_bit(Hash path, unsigned depth) {
  path.bytes[depth / 8] |= static_cast<std::uint8_t>(0x80U >> (depth % 8));
  return path;
}

Bytes page_key(const Hash& path, unsigned depth) {
  Bytes key = {kTreePageTag};
  append(key, path.view().first(depth / 8 + 1));
  key.back() &= static_cast<std::uint8_t>(0xFF00U >> (depth % 8));
  key.push_back(static_cast<std::uint8_t>(depth));
  return key;
}

Bytes journal_key(std::uint64_t number) {
  Bytes key = {kTreeJournalTag};
  append_big_endian(key, number, sizeof number);
  return key;
}

Hash leaf_hash_of(const Hash& key_hash, const Hash& value_hash) {
  std::array<std::uint8_t, 1 + 2 * Hash::kSize> bytes;
  bytes[0] = kLeafPrefix;
  std::copy(key_hash.bytes.begin(), key_hash.bytes.end(), bytes.begin() + 1);
  std::copy(value_hash.bytes.begin(), value_hash.bytes.end(), bytes.begin() + 1 + Hash::kSize);
  return crypto::digest(bytes);
}

bool shares_prefix(const Hash& a, const Hash& b, std::size_t bits) {
  for (unsigned depth = 0; depth < bits; ++depth) {
    if (bit_of(a, depth) != bit_of(b, depth)) return false;
  }
  return true;
}

constexpr const char* kTooLong = "a state proof has at most 256 siblings";

/// In the compact tree no node has fewer than two leaves below it. A path that ends at a single
/// leaf or at nothing therefore never ends with an empty sibling.
Result<void> check_compact(const StateProof& proof) {
  if (!proof.siblings.empty() && proof.siblings.back().is_zero()) {
    return bad_proof("the last sibling of a state proof cannot be empty");
  }
  return ok();
}

/// Computes the root from `hash` at the end of the path and compares it with `root`.
Result<void> climb(const Hash& root, const Hash& path, Hash hash, const StateProof& proof) {
  for (std::size_t i = proof.siblings.size(); i-- > 0;) {
    const Hash& sibling = proof.siblings[i];
    hash = bit_of(path, static_cast<unsigned>(i)) ? merkle_node_hash(sibling, hash)
                                                  : merkle_node_hash(hash, sibling);
  }
  if (hash != root) return bad_proof("the state proof does not lead to the state root");
  return ok();
}

}  // namespace

Result<void> check_state_proof(const Hash& root, BytesView key, const std::optional<Bytes>& value,
                               const StateProof& proof) {
  const std::size_t depth = proof.siblings.size();
  if (depth > kKeyBits) return bad_proof(kTooLong);
  const Hash key_hash = crypto::digest(key);
  Hash hash;  // zeros: the path ends at an empty subtree
  if (value) {
    if (proof.other_leaf) return bad_proof("a proof of a value names no other leaf");
    hash = leaf_hash_of(key_hash, crypto::digest(*value));
  } else if (proof.other_leaf) {
    if (proof.other_leaf->key_hash == key_hash) return bad_proof("the other leaf is the key's own");
    if (!shares_prefix(proof.other_leaf->key_hash, key_hash, depth)) {
      return bad_proof("the other leaf does not stand on the key's path");
    }
    hash = leaf_hash_of(proof.other_leaf->key_hash, proof.other_leaf->value_hash);
  }
  TRY(check_compact(proof));
  return climb(root, key_hash, hash, proof);
}

namespace {

using Change = StateTree::Change;
using Changes = std::span<const Change>;

using Leaf = StateLeaf;
using Leaves = std::span<const Leaf>;
static_assert(sizeof(Leaf) == 2 * Hash::kSize, "pages contain leaves as they are in memory");

/// The number of ascending items on the left side at this depth.
template <typename Item>
std::size_t split_at(std::span<const Item> items, unsigned depth) {
  ASSERT(depth < kKeyBits);
  const auto right = std::partition_point(items.begin(), items.end(), [depth](const Item& item) {
    return !bit_of(item.key_hash, depth);
  });
  return static_cast<std::size_t>(right - items.begin());
}

/// The hash of the subtree over ascending leaves whose keys have the first `depth` bits in common.
/// Requires: `out` is zeros.
TreeHasher::Node hash_leaves(Leaves leaves, unsigned depth, Hash& out, TreeHasher& hasher) {
  if (leaves.empty()) return {&out};
  if (leaves.size() == 1) {
    return hasher.add(kLeafPrefix, {&leaves[0].key_hash}, {&leaves[0].value_hash}, out);
  }
  const std::size_t middle = split_at(leaves, depth);
  const auto left = hash_leaves(leaves.first(middle), depth + 1, hasher.temporary(), hasher);
  const auto right = hash_leaves(leaves.subspan(middle), depth + 1, hasher.temporary(), hasher);
  return hasher.add(kNodePrefix, left, right, out);
}

Hash subtree_hash(Leaves leaves, unsigned depth) {
  Hash out;
  TreeHasher hasher;
  hash_leaves(leaves, depth, out, hasher);
  hasher.finish();
  return out;
}

/// What a proof is for: all keys whose kh begins with the first `bits` bits of `path`.
struct Sought {
  const Hash& path;
  unsigned bits;
};

/// One of the 16 subtrees.
class Subtree {
 public:
  Subtree(const KeyValueStore* store, std::size_t number) : store_(store) {
    path_.bytes[0] = static_cast<std::uint8_t>(number << (8 - kTopBits));
    for (std::size_t size = 1; size <= kBucketLeavesMax; ++size) buckets_.emplace_back(size);
  }

  /// Reads the top page. Returns: false if it is missing or damaged. Requires: an empty subtree.
  bool load() {
    const std::optional<Child> top = read_page(path_, kTopBits);
    root_ = top.value_or(Child{});
    unsaved_bytes_ = 0;
    return top.has_value();
  }
  void save(RowBatch& pages) {
    if (std::exchange(unsaved_bytes_, 0) == 0) return;
    Bytes top;
    write(root_, path_, kTopBits, top, pages);
    pages.put(Family::meta, page_key(path_, kTopBits), top);
  }
  /// An estimate; 0 only if the store has the subtree as it is.
  std::size_t unsaved_bytes() const { return unsaved_bytes_; }

  /// Requires: `changes` are ascending and belong to this subtree.
  /// The caller finishes `hasher` before any other use of the subtree.
  void update(Changes changes, TreeHasher& hasher) {
    expect(changes);
    root_ = apply(root_, changes, kTopBits);
    rehash(root_.ref, kTopBits, root_.hash, hasher);
  }
  const Hash& hash() const { return root_.hash; }
  /// The number of leaves, or 2 if there are more.
  std::size_t few_leaves() const { return few_leaves(root_.ref); }
  /// Requires: few_leaves() == 1.
  Leaves only_leaf() const { return leaves_of(root_.ref); }
  void prove(const Sought& sought, StateProof& proof);

  std::size_t memory_bytes() const {
    std::size_t bytes = inners_.memory_bytes();
    for (const SlotArena<Leaf>& arena : buckets_) bytes += arena.memory_bytes();
    return bytes;
  }

 private:
  /// 0: empty. With the top bit set: a bucket; three bits hold its number of leaves minus one, the
  /// rest its slot in the arena for that size. Otherwise: the slot of an inner node, plus one.
  using Ref = std::uint32_t;
  static constexpr Ref kEmpty = 0;
  static constexpr Ref kStored = 0x7FFFFFFFU;  ///< a page that has not been read
  static constexpr Ref kBucketBit = 0x80000000U;
  static constexpr unsigned kSizeShift = 28;
  static constexpr Ref kSlotMask = (Ref{1} << kSizeShift) - 1;

  struct Inner {
    std::array<Ref, 2> refs{};
    std::array<Hash, 2> hashes{};
    bool is_page = false;     ///< the top node of a page of its own
    bool is_changed = false;  ///< since save()
  };
  struct Child {
    Ref ref = kEmpty;
    Hash hash;  ///< zeros when empty, and from a change until rehash()
  };

  static bool is_bucket(Ref ref) { return (ref & kBucketBit) != 0; }
  static std::size_t bucket_size(Ref ref) { return ((ref & ~kBucketBit) >> kSizeShift) + 1; }
  static bool is_inner(Ref ref) { return ref != kEmpty && ref != kStored && !is_bucket(ref); }
  static std::size_t few_leaves(Ref ref) {
    if (ref == kEmpty) return 0;
    return is_bucket(ref) && bucket_size(ref) == 1 ? 1 : 2;
  }
  /// The leaves of a bucket; none for an empty subtree.
  Leaves leaves_of(Ref ref) const {
    if (ref == kEmpty) return {};
    const std::size_t size = bucket_size(ref);
    return {buckets_[size - 1].at(ref & kSlotMask), size};
  }

  Child new_bucket(Leaves leaves) {
    SlotArena<Leaf>& arena = buckets_[leaves.size() - 1];
    const std::uint32_t slot = arena.take();
    ASSERT(slot <= kSlotMask);
    std::copy(leaves.begin(), leaves.end(), arena.at(slot));
    return {.ref = kBucketBit | static_cast<Ref>(leaves.size() - 1) << kSizeShift | slot,
            .hash = {}};
  }
  void release(Ref ref) {
    if (ref == kEmpty) return;
    if (is_bucket(ref)) {
      buckets_[bucket_size(ref) - 1].give_back(ref & kSlotMask);
    } else {
      inners_.give_back(ref - 1);
    }
  }

  Child build(Leaves leaves, unsigned depth);
  Child join(Ref ref, const Child& left, const Child& right);
  TreeHasher::Node rehash(Ref ref, unsigned depth, Hash& hash, TreeHasher& hasher);
  void expect(Changes changes) const;
  bool merge(Leaves old, Changes changes);
  Child apply_to_bucket(const Child& at, Changes changes, unsigned depth);
  Child apply(const Child& at, Changes changes, unsigned depth);
  std::optional<Child> parse(BytesView& page, unsigned depth);
  std::optional<Child> read_page(const Hash& path, unsigned depth);
  Ref read_child(const Hash& hash, const Hash& path, unsigned depth);
  void write(const Child& at, const Hash& path, unsigned depth, Bytes& page, RowBatch& pages);

  const KeyValueStore* store_;
  Hash path_;
  SlotArena<Inner> inners_{1};
  std::vector<SlotArena<Leaf>> buckets_;  ///< by number of leaves, minus one
  std::vector<Leaf> merged_;              ///< result of merge(); a member to reuse its memory
  Child root_;
  std::size_t unsaved_bytes_ = 1;
};

/// Builds a subtree from ascending leaves.
Subtree::Child Subtree::build(Leaves leaves, unsigned depth) {
  if (leaves.empty()) return {};
  if (leaves.size() <= kBucketLeavesMax) return new_bucket(leaves);
  const std::size_t middle = split_at(leaves, depth);
  const Child left = build(leaves.first(middle), depth + 1);
  const Child right = build(leaves.subspan(middle), depth + 1);
  return join(kEmpty, left, right);
}

/// Returns the node over two children, or their only leaf. Reuses the inner node `ref`; kEmpty:
/// allocates one.
Subtree::Child Subtree::join(Ref ref, const Child& left, const Child& right) {
  if (few_leaves(left.ref) + few_leaves(right.ref) <= 1) {
    release(ref);
    return left.ref == kEmpty ? right : left;
  }
  if (ref == kEmpty) {
    ref = inners_.take() + 1;
    ASSERT(is_inner(ref));
    *inners_.at(ref - 1) = {};
  }
  Inner& node = *inners_.at(ref - 1);
  if (node.is_page && !node.is_changed) unsaved_bytes_ += kPageBytesMax;
  node = {{left.ref, right.ref}, {left.hash, right.hash}, node.is_page, true};
  return {.ref = ref, .hash = {}};
}

/// Gives `hasher` the node `ref` and its descendants, as far as they lack their hashes.
TreeHasher::Node Subtree::rehash(Ref ref, unsigned depth, Hash& hash, TreeHasher& hasher) {
  if (ref == kStored || hash != Hash{}) return {&hash};
  if (!is_inner(ref)) return hash_leaves(leaves_of(ref), depth, hash, hasher);
  Inner& node = *inners_.at(ref - 1);
  const auto left = rehash(node.refs[0], depth + 1, node.hashes[0], hasher);
  const auto right = rehash(node.refs[1], depth + 1, node.hashes[1], hasher);
  return hasher.add(kNodePrefix, left, right, hash);
}

/// Removes a node with its descendants from the front of `page`. nullopt: the page is damaged.
std::optional<Subtree::Child> Subtree::parse(BytesView& page, unsigned depth) {
  if (page.empty()) return std::nullopt;
  const std::uint8_t tag = page.front();
  page = page.subspan(1);
  if (tag == 0) return Child{};
  if (tag == kInnerTag && depth < kKeyBits) {
    const std::optional<Child> left = parse(page, depth + 1);
    const std::optional<Child> right = left ? parse(page, depth + 1) : std::nullopt;
    return right ? std::optional(join(kEmpty, *left, *right)) : std::nullopt;
  }
  const std::size_t size = tag == kStoredTag ? Hash::kSize : tag * sizeof(Leaf);
  if (size > std::min(page.size(), kBucketLeavesMax * sizeof(Leaf))) return std::nullopt;
  const BytesView bytes = std::exchange(page, page.subspan(size)).first(size);
  if (tag == kStoredTag) return Child{kStored, Hash::from(bytes)};
  std::array<Leaf, kBucketLeavesMax> all;
  std::memcpy(static_cast<void*>(all.data()), bytes.data(), size);
  for (std::size_t i = 1; i < tag; ++i) {
    const bool is_next = all[i - 1].key_hash < all[i].key_hash;
    if (!is_next || !shares_prefix(all[0].key_hash, all[i].key_hash, depth)) return std::nullopt;
  }
  const Leaves leaves = Leaves(all).first(tag);
  return new_bucket(leaves);
}

std::optional<Subtree::Child> Subtree::read_page(const Hash& path, unsigned depth) {
  const Bytes row = store_->read(Family::meta, page_key(path, depth)).value_or(Bytes());
  BytesView page = row;
  std::optional<Child> top = parse(page, depth);
  if (!page.empty() || !top || top->ref == kStored) return std::nullopt;
  TreeHasher hasher;
  rehash(top->ref, depth, top->hash, hasher);
  hasher.finish();
  return top;
}

Subtree::Ref Subtree::read_child(const Hash& hash, const Hash& path, unsigned depth) {
  const std::optional<Child> top = depth < kKeyBits ? read_page(path, depth) : std::nullopt;
  if (!top || top->hash != hash || !is_inner(top->ref)) {
    std::fputs(
        "chain store: a page of the state tree is missing or damaged; the node stops. Run "
        "baoliand --reindex --config FILE\n",
        stderr);
    std::abort();
  }
  Inner& node = *inners_.at(top->ref - 1);
  node.is_page = true;
  node.is_changed = false;
  return top->ref;
}

/// Appends the node `at` to `page`, and adds the changed pages below it to `pages`.
void Subtree::write(const Child& at, const Hash& path, unsigned depth, Bytes& page,
                    RowBatch& pages) {
  const auto refer_to = [&page](const Hash& hash) {
    page.push_back(kStoredTag);
    append(page, hash.view());
  };
  if (at.ref == kStored) return refer_to(at.hash);
  if (!is_inner(at.ref)) {
    const Leaves leaves = leaves_of(at.ref);
    page.push_back(static_cast<std::uint8_t>(leaves.size()));
    return append(page,
                  {reinterpret_cast<const std::uint8_t*>(leaves.data()), leaves.size_bytes()});
  }
  Inner& node = *inners_.at(at.ref - 1);
  if (!std::exchange(node.is_changed, false) && node.is_page) return refer_to(at.hash);
  const std::size_t start = page.size();
  const auto write_node = [&] {
    page.resize(start);
    page.push_back(kInnerTag);
    write({node.refs[0], node.hashes[0]}, path, depth + 1, page, pages);
    write({node.refs[1], node.hashes[1]}, with_bit(path, depth), depth + 1, page, pages);
  };
  write_node();
  if (page.size() - start > kPageBytesMax) {
    node.is_page = false;
    for (const Ref ref : node.refs) {
      Inner* const child = is_inner(ref) ? inners_.at(ref - 1) : nullptr;
      if (child != nullptr && !child->is_page) child->is_page = child->is_changed = true;
    }
    write_node();
  }
  if (!node.is_page) return;
  pages.put(Family::meta, page_key(path, depth), BytesView(page).subspan(start));
  page.resize(start);
  refer_to(at.hash);
}

/// Prefetches the paths of all changes, level by level. The address of a node is known only when
/// its parent is in the cache, but the nodes of one level can be fetched in parallel.
void Subtree::expect(Changes changes) const {
  struct Walker {
    const Hash* path;
    Ref at;
  };
  std::vector<Walker> walkers;
  walkers.reserve(changes.size());
  for (const Change& change : changes) walkers.push_back({&change.key_hash, root_.ref});
  const auto step = [this](Walker& walker, unsigned depth) {
    if (!is_inner(walker.at)) return true;  // the path has ended
    walker.at = inners_.at(walker.at - 1)->refs[bit_of(*walker.path, depth) ? 1 : 0];
    if (walker.at == kEmpty || walker.at == kStored) return true;
    if (is_bucket(walker.at)) {
      const Leaves leaves = leaves_of(walker.at);
      fetch(leaves.data(), leaves.size_bytes());
    } else {
      prefetch(inners_.at(walker.at - 1), sizeof(Inner));
    }
    return false;
  };
  for (unsigned depth = kTopBits; !walkers.empty(); ++depth) {
    std::erase_if(walkers, [&](Walker& walker) { return step(walker, depth); });
  }
}

/// Sets merged_ to `old` with the changes applied. Returns: whether anything differs.
bool Subtree::merge(Leaves old, Changes changes) {
  merged_.clear();
  bool is_changed = false;
  auto next = old.begin();
  for (const Change& change : changes) {
    while (next != old.end() && next->key_hash < change.key_hash) merged_.push_back(*next++);
    const Leaf* present = next != old.end() && next->key_hash == change.key_hash ? &*next : nullptr;
    if (present != nullptr) ++next;
    if (change.value_hash) merged_.push_back({change.key_hash, *change.value_hash});
    is_changed = is_changed || (present == nullptr ? change.value_hash.has_value()
                                                   : change.value_hash != present->value_hash);
  }
  merged_.insert(merged_.end(), next, old.end());
  return is_changed;
}

Subtree::Child Subtree::apply_to_bucket(const Child& at, Changes changes, unsigned depth) {
  const Leaves old = leaves_of(at.ref);
  if (!merge(old, changes)) return at;
  unsaved_bytes_ += 1 + (std::max(merged_.size(), old.size()) - old.size()) * sizeof(Leaf);
  if (merged_.size() == old.size()) {
    std::copy(merged_.begin(), merged_.end(), buckets_[old.size() - 1].at(at.ref & kSlotMask));
    return {.ref = at.ref, .hash = {}};
  }
  release(at.ref);
  return build(merged_, depth);
}

/// Applies ascending changes to the subtree `at`. Requires: all changes belong to it.
Subtree::Child Subtree::apply(const Child& at, Changes changes, unsigned depth) {
  if (changes.empty()) return at;
  if (at.ref == kStored) {
    return apply({read_child(at.hash, changes.front().key_hash, depth), at.hash}, changes, depth);
  }
  if (!is_inner(at.ref)) return apply_to_bucket(at, changes, depth);
  const std::size_t middle = split_at(changes, depth);
  const Inner node = *inners_.at(at.ref - 1);  // a copy, because the calls below may free the slot
  const Child old_left{.ref = node.refs[0], .hash = node.hashes[0]};
  const Child old_right{.ref = node.refs[1], .hash = node.hashes[1]};
  const Child left = apply(old_left, changes.first(middle), depth + 1);
  const Child right = apply(old_right, changes.subspan(middle), depth + 1);
  if (left.hash == old_left.hash && right.hash == old_right.hash && left.ref == old_left.ref &&
      right.ref == old_right.ref) {
    return at;
  }
  return join(at.ref, left, right);
}

/// Adds to the proof the path within these leaves, whose subtree is at `depth`.
void prove_in_leaves(Leaves leaves, unsigned depth, const Sought& sought, StateProof& proof) {
  for (; leaves.size() > 1 && depth < sought.bits; ++depth) {
    const std::size_t middle = split_at(leaves, depth);
    const Leaves left = leaves.first(middle);
    const Leaves right = leaves.subspan(middle);
    const bool goes_right = bit_of(sought.path, depth);
    proof.siblings.push_back(subtree_hash(goes_right ? left : right, depth + 1));
    leaves = goes_right ? right : left;
  }
  if (leaves.size() != 1) return;
  const Leaf& leaf = leaves.front();
  if (!shares_prefix(leaf.key_hash, sought.path, sought.bits)) {
    proof.other_leaf = StateProof::OtherLeaf{leaf.key_hash, leaf.value_hash};
  }
}

void Subtree::prove(const Sought& sought, StateProof& proof) {
  Ref at = root_.ref;
  unsigned depth = kTopBits;
  for (; is_inner(at); ++depth) {
    if (depth == sought.bits) return;
    Inner& node = *inners_.at(at - 1);
    const std::size_t side = bit_of(sought.path, depth) ? 1 : 0;
    proof.siblings.push_back(node.hashes[1 - side]);
    if (node.refs[side] == kStored) {
      if (depth + 1 == sought.bits) return;
      node.refs[side] = read_child(node.hashes[side], sought.path, depth + 1);
    }
    at = node.refs[side];
  }
  prove_in_leaves(leaves_of(at), depth, sought, proof);
}

}  // namespace

/// The 16 subtrees and the nodes above them as a binary heap: top[1] is the root, top[2 i] and
/// top[2 i + 1] are the children of top[i], and top[16 + s] is subtree s.
struct StateTree::Nodes {
  Nodes(KeyValueStore* pages, std::size_t cache, unsigned wanted_threads)
      : store(pages), cache_bytes(cache), threads(wanted_threads) {
    for (std::size_t s = 0; s < kSubtrees; ++s) subtrees.emplace_back(store, s);
  }

  std::size_t sum(std::size_t (Subtree::*bytes)() const) const {
    std::size_t out = 0;
    for (const Subtree& subtree : subtrees) out += (subtree.*bytes)();
    return out;
  }
  bool is_full() const { return sum(&Subtree::memory_bytes) > cache_bytes; }

  /// Frees whole subtrees, in turn. Keys are hashed, so all subtrees are used equally often.
  void evict() {
    if (!is_full()) return;
    for (std::size_t i = 0; i < kSubtrees && sum(&Subtree::memory_bytes) > cache_bytes / 8 * 7;
         ++i) {
      const std::size_t s = evicted++ % kSubtrees;
      if (subtrees[s].unsaved_bytes() > 0) continue;
      subtrees[s] = Subtree(store, s);
      const bool is_loaded = subtrees[s].load();
      ASSERT(is_loaded && subtrees[s].hash() == top[kSubtrees + s].hash);
    }
  }

  void update(Changes changes) {
    std::array<Changes, kSubtrees> parts;
    auto from = changes.begin();
    for (std::size_t s = 0; s < kSubtrees; ++s) {
      const auto to = std::partition_point(from, changes.end(), [s](const Change& change) {
        return subtree_of(change.key_hash) <= s;
      });
      parts[s] = {from, to};
      from = to;
    }
    if (changes.size() >= kParallelChangesMin) {
      for_each_subtree(threads, [&](std::size_t s) {
        TreeHasher hasher;
        subtrees[s].update(parts[s], hasher);
        hasher.finish();
      });
    } else {
      TreeHasher hasher;  // one subtree alone has too few changed nodes on a level
      for (std::size_t s = 0; s < kSubtrees; ++s) subtrees[s].update(parts[s], hasher);
      hasher.finish();
    }
    hash_top();
  }

  template <typename Work>
  static void for_each_subtree(unsigned threads, const Work& work) {
    std::atomic<std::size_t> next = 0;
    const auto take = [&] {
      for (std::size_t s = next++; s < kSubtrees; s = next++) work(s);
    };
    std::vector<std::thread> helpers;
    for (unsigned i = 1; i < threads; ++i) helpers.emplace_back(take);
    take();
    for (std::thread& helper : helpers) helper.join();
  }

  void hash_top() {
    for (std::size_t s = 0; s < kSubtrees; ++s) {
      top[kSubtrees + s] = {subtrees[s].hash(), subtrees[s].few_leaves()};
    }
    for (std::size_t i = kSubtrees - 1; i > 0; --i) {
      const Top& left = top[2 * i];
      const Top& right = top[2 * i + 1];
      top[i].leaf_count = left.leaf_count + right.leaf_count;
      if (top[i].leaf_count <= 1) {
        top[i].hash = left.leaf_count == 1 ? left.hash : right.hash;
      } else {
        top[i].hash = merkle_node_hash(left.hash, right.hash);
      }
    }
  }

  StateProof prove(const Sought& sought) {
    const std::scoped_lock lock(proving);
    evict();
    StateProof proof;
    std::size_t at = 1;
    for (unsigned depth = 0; at < kSubtrees && top[at].leaf_count > 1; ++depth) {
      if (depth == sought.bits) return proof;
      at = 2 * at + (bit_of(sought.path, depth) ? 1 : 0);
      proof.siblings.push_back(top[at ^ 1].hash);
    }
    if (top[at].leaf_count == 0) return proof;
    if (at >= kSubtrees) {
      subtrees[at - kSubtrees].prove(sought, proof);
      return proof;
    }
    while (at < kSubtrees) at = 2 * at + (top[2 * at].leaf_count == 1 ? 0 : 1);
    prove_in_leaves(subtrees[at - kSubtrees].only_leaf(), kTopBits, sought, proof);
    return proof;
  }

  struct Top {
    Hash hash;
    std::size_t leaf_count = 0;  ///< exact only below 2
  };
  std::vector<Subtree> subtrees;
  std::array<Top, 2 * kSubtrees> top;
  KeyValueStore* store;
  std::size_t cache_bytes;
  unsigned threads;
  std::size_t evicted = 0;
  std::size_t saved = 0;
  /// The journal has the rows [journal_first, journal_end). The pages of a subtree contain the
  /// changes of all rows before its journal_needed.
  std::uint64_t journal_first = 0;
  std::uint64_t journal_end = 0;
  std::array<std::uint64_t, kSubtrees> journal_needed{};
  std::mutex proving;  ///< a proof reads pages into the subtrees
};

StateTree::StateTree(unsigned threads)
    : nodes_(std::make_unique<Nodes>(nullptr, SIZE_MAX, threads)) {}
StateTree::StateTree(KeyValueStore& store, std::size_t cache_bytes, unsigned threads)
    : nodes_(std::make_unique<Nodes>(&store, cache_bytes, threads)) {}
StateTree::~StateTree() = default;
StateTree::StateTree(StateTree&&) noexcept = default;
StateTree& StateTree::operator=(StateTree&&) noexcept = default;

void StateTree::update(std::vector<Change> changes) {
  sort_by_begin(
      changes, [](const Change& change) { return first_bytes(change.key_hash.view()); },
      [](const Change& a, const Change& b) { return a.key_hash < b.key_hash; });
  for (std::size_t i = 1; i < changes.size(); ++i) {
    ASSERT(changes[i - 1].key_hash < changes[i].key_hash);
  }
  nodes_->update(changes);
}

void StateTree::update(std::vector<Change> changes, RowBatch& rows) {
  Bytes row;
  for (const Change& change : changes) {
    row.reserve(std::min(changes.size() * sizeof(Leaf), kJournalRowBytes));
    append(row, change.key_hash.view());
    append(row, change.value_hash.value_or(Hash{}).view());
    if (row.size() < kJournalRowBytes && &change != &changes.back()) continue;
    rows.take(Family::meta, journal_key(nodes_->journal_end++), std::exchange(row, {}));
  }
  update(std::move(changes));
}

/// A subtree may have been saved after a row of the journal. The later rows restore its values.
bool StateTree::load(const Hash& root) {
  StateTree stored(*nodes_->store, nodes_->cache_bytes, nodes_->threads);
  bool is_whole = std::ranges::all_of(stored.nodes_->subtrees, &Subtree::load);
  stored.nodes_->hash_top();
  const Bytes journal = {kTreeJournalTag};
  nodes_->store->visit(
      Family::meta, journal, Bytes{kTreeJournalTag + 1}, [&](BytesView key, BytesView row) {
        if (key.size() != journal_key(0).size()) return;
        const std::uint64_t number = read_big_endian(key.subspan(1));
        if (number != nodes_->journal_end) nodes_->journal_first = number;
        nodes_->journal_end = number + 1;
        std::vector<Change> changes;
        for (; is_whole && row.size() >= sizeof(Leaf); row = row.subspan(sizeof(Leaf))) {
          const Hash value = Hash::from(row.subspan(Hash::kSize, Hash::kSize));
          changes.push_back({Hash::from(row.first(Hash::kSize)), value});
          if (value.is_zero()) changes.back().value_hash.reset();
        }
        stored.update(std::move(changes));
      });
  if (!is_whole || stored.root() != root) return false;
  stored.nodes_->journal_first = nodes_->journal_first;
  stored.nodes_->journal_end = nodes_->journal_end;
  *this = std::move(stored);
  return true;
}

void StateTree::save(std::size_t bytes) {
  Nodes& n = *nodes_;
  RowBatch rows;
  for (std::size_t i = 0, written = 0; i < kSubtrees && written <= bytes; ++i) {
    Subtree& next = n.subtrees[n.saved++ % kSubtrees];
    written += next.unsaved_bytes();
    next.save(rows);
  }
  for (std::size_t s = 0; s < kSubtrees; ++s) {
    if (n.subtrees[s].unsaved_bytes() == 0) n.journal_needed[s] = n.journal_end;
  }
  for (; n.journal_first < std::ranges::min(n.journal_needed); ++n.journal_first) {
    rows.put(Family::meta, journal_key(n.journal_first), std::nullopt);
  }
  if (!rows.rows().empty()) n.store->apply_rows(rows.rows());
  n.evict();
}

void StateTree::make_room() {
  for (std::size_t i = 0; i < kSubtrees && nodes_->is_full(); ++i) save(0);
}

Hash StateTree::root() const { return nodes_->top[1].hash; }

std::size_t StateTree::memory_bytes() const {
  const std::scoped_lock lock(nodes_->proving);
  return nodes_->sum(&Subtree::memory_bytes);
}

StateProof StateTree::prove(BytesView key) const {
  const Hash key_hash = crypto::digest(key);
  return nodes_->prove({key_hash, kKeyBits});
}

StateProof StateTree::prove_prefix(const Hash& prefix, unsigned bits) const {
  ASSERT(bits <= kKeyBits);
  return nodes_->prove({prefix, bits});
}

Result<void> check_prefix_proof(const Hash& root, const Hash& prefix, unsigned bits,
                                std::span<const StateLeaf> leaves, const StateProof& proof) {
  const std::size_t depth = proof.siblings.size();
  if (depth > bits) return bad_proof("the path is longer than the prefix");
  // Two or more leaves have a common node at the end of the prefix or below it.
  if (leaves.size() > 1 && depth != bits) return bad_proof("the path ends above the prefix");
  Hash hash = subtree_hash(leaves, static_cast<unsigned>(depth));
  if (proof.other_leaf) {
    const StateLeaf other{proof.other_leaf->key_hash, proof.other_leaf->value_hash};
    if (!leaves.empty()) return bad_proof("a proof of leaves names no other leaf");
    if (shares_prefix(other.key_hash, prefix, bits)) {
      return bad_proof("the other leaf begins with the prefix");
    }
    if (!shares_prefix(other.key_hash, prefix, depth)) {
      return bad_proof("the other leaf does not stand on the prefix's path");
    }
    hash = leaf_hash_of(other.key_hash, other.value_hash);
  }
  if (leaves.size() <= 1) TRY(check_compact(proof));
  return climb(root, prefix, hash, proof);
}

}  // namespace baolian::ledger
