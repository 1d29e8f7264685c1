/// Compacts a stopped node's store completely: removes overwritten and erased rows and packs the
/// rest (`baoliand --compact`). A running node compacts in the background, but never everything.
/// Use it after a large load or before copying the directory; it takes minutes.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "core/result.h"

namespace baolian::node {

struct Compaction {
  std::uint64_t bytes_before = 0;  ///< size of the files below store/
  std::uint64_t bytes_after = 0;
};

/// Reports the number of finished parts out of `parts`.
using CompactProgress = std::function<void(std::size_t done, std::size_t parts)>;

/// Safe to interrupt: the next call does the rest. Returns: Errc::not_found without a store;
/// Errc::io_failed, for example while the node runs.
Result<Compaction> compact_directory(const std::string& data_directory,
                                     const CompactProgress& progress);

}  // namespace baolian::node
