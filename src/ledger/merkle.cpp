/// RFC 9162 section 2.1. The proofs follow the recursive definitions of the RFC. The depth is at
/// most 64, the number of bits in a size.
#include "ledger/merkle.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "crypto/hash.h"

namespace baolian::ledger {
namespace {

/// The largest power of two below `size`. Requires: size >= 2.
std::uint64_t split_of(std::uint64_t size) {
  ASSERT(size >= 2);
  return std::bit_floor(size - 1);
}

/// The root over the leaves [first, first + size), combined from perfect subtrees from right to
/// left. Only the right edge may be imperfect. Requires: size >= 1.
Result<Hash> subtree_root(std::uint64_t first, std::uint64_t size, const SubtreeSource& source) {
  if (std::has_single_bit(size)) return source(first, size);
  const std::uint64_t left_size = split_of(size);
  TRY(const Hash left, source(first, left_size));
  TRY(const Hash right, subtree_root(first + left_size, size - left_size, source));
  return merkle_node_hash(left, right);
}

/// Adds to `proof` the roots of the maximal subtrees of [low, high) outside of [first, end).
Result<void> prove_range(std::uint64_t low, std::uint64_t high, std::uint64_t first,
                         std::uint64_t end, const SubtreeSource& source, std::vector<Hash>& proof) {
  if (high <= first || low >= end) {
    TRY(const Hash root, subtree_root(low, high - low, source));
    proof.push_back(root);
    return ok();
  }
  if (first <= low && high <= end) return ok();
  const std::uint64_t middle = low + split_of(high - low);
  TRY(prove_range(low, middle, first, end, source, proof));
  return prove_range(middle, high, first, end, source, proof);
}

/// Walks like prove_range() and consumes the proof.
class RangeChecker {
 public:
  RangeChecker(std::uint64_t first, std::span<const Hash> leaf_hashes, std::span<const Hash> proof)
      : first_(first), end_(first + leaf_hashes.size()), leaf_hashes_(leaf_hashes), rest_(proof) {}

  Result<Hash> visit(std::uint64_t low, std::uint64_t high) {
    if (high <= first_ || low >= end_) {
      if (rest_.empty()) return bad_proof("the range proof has too few hashes");
      const Hash root = rest_.front();
      rest_ = rest_.subspan(1);
      return root;
    }
    if (first_ <= low && high <= end_) {
      return merkle_root(leaf_hashes_.subspan(static_cast<std::size_t>(low - first_),
                                              static_cast<std::size_t>(high - low)));
    }
    const std::uint64_t middle = low + split_of(high - low);
    TRY(const Hash left, visit(low, middle));
    TRY(const Hash right, visit(middle, high));
    return merkle_node_hash(left, right);
  }
  bool is_used_up() const { return rest_.empty(); }

 private:
  std::uint64_t first_;
  std::uint64_t end_;
  std::span<const Hash> leaf_hashes_;
  std::span<const Hash> rest_;
};

}  // namespace

Error bad_proof(const char* what) { return fail(Errc::bad_proof, what); }

Hash empty_merkle_root() { return crypto::digest(BytesView{}); }

Hash merkle_leaf_hash(BytesView leaf) { return crypto::digest({{&kLeafPrefix, 1}, leaf}); }

Hash merkle_node_hash(const Hash& left, const Hash& right) {
  std::array<std::uint8_t, 1 + 2 * Hash::kSize> bytes;
  bytes[0] = kNodePrefix;
  std::copy(left.bytes.begin(), left.bytes.end(), bytes.begin() + 1);
  std::copy(right.bytes.begin(), right.bytes.end(), bytes.begin() + 1 + Hash::kSize);
  return crypto::digest(bytes);
}

std::vector<Hash> merkle_parents(std::span<const Hash> level) {
  std::vector<Hash> out(level.size() / 2);
  crypto::HashBatch batch;
  for (std::size_t i = 0; i < out.size(); ++i) {
    batch.add({{&kNodePrefix, 1}, level[2 * i].view(), level[2 * i + 1].view()}, out[i]);
  }
  batch.finish();
  return out;
}

Hash merkle_root(std::span<const Hash> leaf_hashes) {
  if (leaf_hashes.empty()) return empty_merkle_root();
  // Combine pairs level by level; a last odd node moves up unchanged. The result is the tree of the
  // RFC, because every left subtree is perfect.
  std::vector<Hash> level(leaf_hashes.begin(), leaf_hashes.end());
  while (level.size() > 1) {
    std::vector<Hash> above = merkle_parents(level);
    if (level.size() % 2 != 0) above.push_back(level.back());
    level = std::move(above);
  }
  return level.front();
}

std::vector<bool> left_siblings(std::uint64_t index, std::uint64_t size) {
  std::vector<bool> out;
  for (std::uint64_t last = size - 1; last != 0; index >>= 1, last >>= 1) {
    const bool is_right_child = (index & 1) != 0;
    // A left child at the end of its level has no sibling and moves up unchanged.
    if (is_right_child || index != last) out.push_back(is_right_child);
  }
  return out;
}

Result<Hash> root_from_inclusion(const Hash& leaf_hash, std::uint64_t index, std::uint64_t size,
                                 std::span<const Hash> path) {
  if (index >= size) return bad_proof("the leaf's index is not below the size of the tree");
  const std::vector<bool> is_left = left_siblings(index, size);
  if (path.size() > is_left.size()) return bad_proof("the inclusion path is too long");
  if (path.size() < is_left.size()) return bad_proof("the inclusion path is too short");
  Hash root = leaf_hash;
  for (std::size_t i = 0; i < path.size(); ++i) {
    root = is_left[i] ? merkle_node_hash(path[i], root) : merkle_node_hash(root, path[i]);
  }
  return root;
}

void Frontier::append(const Hash& leaf_hash) {
  append(leaf_hash, [](unsigned, std::uint64_t, const Hash&) {});
}

void Frontier::append(const Hash& leaf_hash, const SubtreeSink& completed) {
  ASSERT(is_well_formed());
  ASSERT(count < UINT64_MAX);
  Hash root = leaf_hash;
  unsigned level = 0;
  for (std::uint64_t rest = count; (rest & 1) != 0; rest >>= 1) {
    root = merkle_node_hash(peaks.back(), root);
    peaks.pop_back();
    ++level;
    completed(level, (count >> level) << level, root);
  }
  peaks.push_back(root);
  ++count;
}

Hash Frontier::root() const {
  ASSERT(is_well_formed());
  if (peaks.empty()) return empty_merkle_root();
  Hash root = peaks.back();
  for (std::size_t i = peaks.size() - 1; i-- > 0;) root = merkle_node_hash(peaks[i], root);
  return root;
}

Result<std::vector<Hash>> range_proof(std::uint64_t first, std::uint64_t end, std::uint64_t size,
                                      const SubtreeSource& source) {
  if (size == 0) {
    ASSERT(first == 0 && end == 0);
    return std::vector<Hash>{};
  }
  ASSERT(first < end && end <= size);
  std::vector<Hash> proof;
  TRY(prove_range(0, size, first, end, source, proof));
  return proof;
}

Result<Hash> root_from_range(std::uint64_t first, std::span<const Hash> leaf_hashes,
                             std::uint64_t size, std::span<const Hash> proof) {
  if (size == 0) {
    if (first != 0 || !leaf_hashes.empty() || !proof.empty()) {
      return bad_proof("an empty tree has neither leaves nor a range proof");
    }
    return empty_merkle_root();
  }
  if (leaf_hashes.empty()) return bad_proof("a range proof needs at least one leaf");
  if (first >= size || leaf_hashes.size() > size - first) {
    return bad_proof("the range ends beyond the size of the tree");
  }
  RangeChecker checker(first, leaf_hashes, proof);
  TRY(const Hash root, checker.visit(0, size));
  if (!checker.is_used_up()) return bad_proof("the range proof has too many hashes");
  return root;
}

Result<std::vector<Hash>> inclusion_proof(std::uint64_t index, std::uint64_t size,
                                          const SubtreeSource& source) {
  ASSERT(index < size);
  std::vector<Hash> path;
  std::uint64_t low = 0;
  std::uint64_t high = size;
  while (high - low > 1) {
    const std::uint64_t middle = low + split_of(high - low);
    if (index < middle) {
      TRY(const Hash right, subtree_root(middle, high - middle, source));
      path.push_back(right);
      high = middle;
    } else {
      TRY(const Hash left, source(low, middle - low));
      path.push_back(left);
      low = middle;
    }
  }
  std::reverse(path.begin(), path.end());
  return path;
}

}  // namespace baolian::ledger
