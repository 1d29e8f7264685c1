/// A snapshot on disk, from which a node serves joining nodes. One pass over the state divides the
/// rows among 64 files by the first bits of kh, so that each file fits in memory for grouping its
/// rows by chunk.
///
/// The directory of a complete snapshot holds `chunks`, the canonical StateChunks in the order of
/// their numbers, and `index`, a canonical SnapshotIndex. It gets its final name only when it is
/// complete, so a crash never leaves a partial snapshot under that name.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/codec.h"
#include "core/file.h"
#include "core/result.h"
#include "ledger/files/snapshot.h"
#include "ledger/files/state_chunk.h"

namespace baolian::ledger {

/// Limit for the size of a chunk that a node downloads.
inline constexpr std::uint32_t kChunkBytesMax = 256U << 20;

struct SnapshotIndex {
  Version<1> version;
  SnapshotHead head;
  std::vector<std::uint64_t> ends;  ///< end offset of each chunk in `chunks`, ascending

  FIELDS(SnapshotIndex){
      FIELD(head, "under which header the chunks stand"),
      FIELD(ends, at_most(kChunkCount),
            "4,096 offsets: where each chunk ends in the file of chunks"),
  };
};

/// Writes the chunks of a cut to DIRECTORY/chunks, durably. Removes an existing DIRECTORY first.
/// Releases cut.rows, which holds memory and disk space, as soon as it has been read. Calls
/// `is_stopped` every few thousand rows and for each chunk; it may sleep to limit the load.
/// Returns: the end offset of each chunk; Errc::io_failed; Errc::closed if `is_stopped` returned
/// true.
Result<std::vector<std::uint64_t>> write_chunks(StateSnapshot& cut, const std::string& directory,
                                                const std::function<bool()>& is_stopped);

/// A complete snapshot on disk, open for reading. Thread-safe.
class SnapshotFile {
 public:
  /// Writes DIRECTORY/index, renames the directory to `whole` and opens it. Returns:
  /// Errc::io_failed.
  static Result<std::shared_ptr<const SnapshotFile>> complete(const std::string& directory,
                                                              const std::string& whole,
                                                              SnapshotIndex index);
  /// Returns: Errc::io_failed, codec errors, Errc::store_corrupt if index and chunks do not fit
  /// together.
  static Result<std::shared_ptr<const SnapshotFile>> open(const std::string& directory);

  const SnapshotHead& head() const { return index_.head; }
  std::uint64_t size_bytes() const { return index_.ends.back(); }
  std::uint64_t chunk_bytes(std::uint16_t number) const;
  /// Reads at most `bytes_max` bytes of a chunk from `offset`. Requires: number < kChunkCount.
  /// Returns: Errc::io_failed; Errc::bad_argument for an offset behind the chunk's end.
  Result<Bytes> read(std::uint16_t number, std::uint64_t offset, std::size_t bytes_max) const;

 private:
  SnapshotFile(int file, SnapshotIndex index) : file_(file), index_(std::move(index)) {}

  files::Descriptor file_;
  SnapshotIndex index_;
};

}  // namespace baolian::ledger
