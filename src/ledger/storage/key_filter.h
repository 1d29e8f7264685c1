/// Bloom filter over the prefixes of state keys. Most scans for a person's rows can skip a memtable
/// with it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/bytes.h"

namespace baolian::ledger {

/// The filter grows by parts. Each new part has room for seven times as many hashes as all parts
/// before it, so there are few parts to ask. It takes 12 bits a hash. A lookup reads one cache line
/// in each part. At most 2 % of the lookups of absent keys return true.
///
/// Threads: any number of concurrent readers, or one writer.
class KeyFilter {
 public:
  KeyFilter() { grow(0); }

  /// The hash of the first kStatePrefixBytes; nullopt for a shorter key.
  static std::optional<std::uint64_t> of_prefix(BytesView key);
  void add(std::uint64_t number);
  /// False only if the hash was never added.
  bool may_have(std::uint64_t number) const;

  std::size_t memory_bytes() const;
  /// The memory that the next add() may take.
  std::size_t growth_bytes() const;

 private:
  struct Part {
    std::vector<std::uint64_t> words;
    std::size_t room = 0;  ///< capacity, in hashes
    std::size_t count = 0;
  };
  std::size_t next_room() const;
  void grow(std::size_t room);

  std::vector<Part> parts_;
};

}  // namespace baolian::ledger
