/// Hashes the nodes of binary trees level by level, so that crypto::digest_many() gets many
/// independent messages.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <vector>

#include "core/ids.h"

namespace baolian::ledger {

/// Keeps pointers: inputs and outputs must stay in place until finish().
class TreeHasher {
 public:
  /// A hash that has its value at the latest after finish().
  struct Node {
    const Hash* hash = nullptr;
    std::size_t level = 0;  ///< 0: it has its value already
  };

  /// Will set `out` to H(prefix || left || right).
  Node add(std::uint8_t prefix, Node left, Node right, Hash& out);
  /// A hash of zeros that lives as long as this object.
  Hash& temporary() { return temporaries_.emplace_back(); }
  void finish();

 private:
  struct Step {
    std::uint8_t prefix;
    const Hash* left;
    const Hash* right;
    Hash* out;
  };
  std::vector<std::vector<Step>> levels_;
  std::size_t step_count_ = 0;
  std::deque<Hash> temporaries_;
};

}  // namespace baolian::ledger
