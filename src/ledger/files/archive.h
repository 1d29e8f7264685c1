/// Archive files: blocks that were moved out of the store. Each file holds a fixed span of heights
/// and has the same bytes on every node (docs/dev/architecture.md). A file consists of head, frames
/// of blocks, index and hash:
///
/// | offset | bytes | what |
/// |---|---|---|
/// | 0 | 49 | canonical ArchiveHead |
/// | 49 | | frames (archive_frame.h), each with the canonical StoredBlocks of some heights |
/// | size - 36 - 48 n | 48 n | canonical ArchivedFrame of each frame |
/// | size - 36 | 4 | u32 n, how many frames |
/// | size - 32 | 32 | H("archive" || head || index || n) |
///
/// The last 32 bytes therefore identify the whole content, and a single block is found and verified
/// by reading its frame alone. An ArchiveCertificate, which differs between nodes, is stored in a
/// file beside it.
///
/// Damaged bytes never end the process.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

#include "core/file.h"
#include "core/result.h"
#include "ledger/header.h"
#include "ledger/storage/store.h"
#include "ledger/trail.h"

namespace baolian::ledger {

/// Heights in one file of a production network.
inline constexpr std::uint64_t kArchiveSpan = 10'000;
inline constexpr std::uint64_t kArchiveSpanMax = 1'000'000;
inline constexpr std::string_view kArchiveDomain = "archive";

/// A span of heights that includes both ends. Requires: 0 < first <= last.
struct HeightSpan {
  Height first;
  Height last;

  std::uint64_t count() const { return last.value - first.value + 1; }
  bool contains(Height height) const { return first <= height && height <= last; }
  friend bool operator==(const HeightSpan&, const HeightSpan&) = default;
};

struct ArchiveHead {
  static constexpr std::size_t kBytes = 49;
  Version<1> version;
  ChainId chain_id;
  Height first;
  Height last;

  FIELDS(ArchiveHead){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(first, "lowest height, not 0"),
      FIELD(last, "highest height"),
  };
};

/// One line of the index. A frame holds the blocks from `first` up to the next frame's first
/// height.
struct ArchivedFrame {
  static constexpr std::size_t kBytes = 48;
  Height first;
  std::uint64_t offset = 0;
  Hash hash;

  FIELDS(ArchivedFrame){
      FIELD(first, "height of its first block"),
      FIELD(offset, "where the frame begins in the file"),
      FIELD(hash, "hash of the frame's bytes, as they stand here"),
  };
};

/// Proves the last header of a file and, through parent_hash, all headers below it.
struct ArchiveCertificate {
  Version<1> version;
  std::vector<EpochTransition> trail;
  std::vector<Header> later;
  crypto::ExecCertificate certificate;

  FIELDS(ArchiveCertificate){
      FIELD(trail, at_most(4096), "changes of validators since the genesis"),
      FIELD(later, at_most(1024), "headers above the file's last one, up to the certified one"),
      FIELD(certificate, "of the last of these, or of the file's last header"),
  };
};

/// The common name of both files without its ending: "blocks-0000000001-0000010000".
std::string archive_name(const HeightSpan& span);
/// The span in the name of a block file; nullopt for other names.
std::optional<HeightSpan> archive_span_of(std::string_view file_name);
inline constexpr std::string_view kArchiveBlocksEnding = ".blk";
inline constexpr std::string_view kArchiveCertificateEnding = ".cert";

/// The span that contains a height if every file has `span` heights. Requires: height above 0, span
/// above 0.
HeightSpan span_around(Height height, std::uint64_t span);

/// An open file with a valid head and index. Threads: any may read.
class ArchiveFile {
 public:
  /// Reads head and index. Returns: Errc::not_found, Errc::io_failed; Errc::store_corrupt with the
  /// place if head, index and hash do not fit together.
  static Result<ArchiveFile> open(const std::string& path);

  const ArchiveHead& head() const { return head_; }
  HeightSpan span() const { return {head_.first, head_.last}; }
  /// The last 32 bytes: equal on all nodes.
  const Hash& hash() const { return hash_; }
  std::uint64_t size_bytes() const { return size_bytes_; }
  /// Offset of the block's frame in the file, for error messages. Requires:
  /// span().contains(height).
  std::uint64_t offset(Height height) const;
  /// The bytes of one block. Requires: span().contains(height). Returns: Errc::io_failed;
  /// Errc::store_corrupt with the place if the frame's hash is not that of the index, or the frame
  /// lacks the block.
  Result<Bytes> block_bytes(Height height) const;
  /// The decoded block. Returns: as block_bytes(); also Errc::store_corrupt if it does not decode
  /// or has another height.
  Result<StoredBlock> block(Height height) const;

 private:
  /// Cache of the frame that was read last.
  struct LastFrame {
    std::mutex mutex;
    std::size_t frame = 0;
    std::shared_ptr<const Bytes> content;
  };

  ArchiveFile() = default;
  std::size_t frame_of(Height height) const;
  std::uint64_t end_of(std::size_t frame) const;
  Result<std::shared_ptr<const Bytes>> content(std::size_t frame) const;

  files::Descriptor descriptor_;
  ArchiveHead head_;
  Hash hash_;
  std::uint64_t size_bytes_ = 0;
  std::vector<ArchivedFrame> index_;
  std::unique_ptr<LastFrame> last_frame_ = std::make_unique<LastFrame>();
};

/// Writes an archive file from blocks in ascending order.
class ArchiveWriter {
 public:
  /// Creates the file or truncates an existing one. Returns: Errc::io_failed.
  static Result<ArchiveWriter> create(const std::string& path, const ArchiveHead& head);

  /// Appends the next block. Returns: Errc::io_failed.
  Result<void> add(BytesView block);
  /// Writes index and hash and makes the content durable, but not the directory entry. Requires:
  /// add() was called for every height of the span. Returns: the file's hash; Errc::io_failed.
  Result<Hash> finish();

 private:
  ArchiveWriter() = default;
  Result<void> close_frame();
  Result<void> write(BytesView bytes);
  Result<void> write_buffer();

  files::Descriptor descriptor_;
  ArchiveHead head_;
  std::uint64_t size_bytes_ = 0;
  std::vector<ArchivedFrame> index_;
  Height next_;   ///< of the next block
  Bytes frame_;   ///< content of the open frame
  Bytes buffer_;  ///< bytes not yet written to the file
};

/// The archive files of one node. Thread-safe. Files may be added and removed while it is used.
class Archive {
 public:
  /// `span`: number of heights in the files that this node writes. It also determines the file name
  /// in errors for missing blocks. The directory need not exist. Requires: 0 < span <=
  /// kArchiveSpanMax.
  Archive(std::string directory, const ChainId& chain_id, std::uint64_t span);

  const std::string& directory() const { return directory_; }
  std::uint64_t span() const { return span_; }
  std::string path_of(const HeightSpan& span, std::string_view ending) const;
  /// The spans of all block files in the directory, ascending, from their names. Returns:
  /// Errc::io_failed.
  Result<std::vector<HeightSpan>> spans() const;
  /// The span of the block file that holds the height, from the file names.
  std::optional<HeightSpan> find(Height height) const;
  /// Returns: Errc::pruned with the name of the missing file; Errc::wrong_chain; the errors of
  /// ArchiveFile. The caller must compare the block with a trusted header.
  Result<StoredBlock> block(Height height) const;

 private:
  Result<std::shared_ptr<const ArchiveFile>> file_of(Height height) const;

  const std::string directory_;
  const ChainId chain_id_;
  const std::uint64_t span_;
  mutable std::mutex mutex_;
  mutable std::list<std::shared_ptr<const ArchiveFile>> open_;  ///< latest use first; at most four
};

/// Reads `<name>.cert`. Returns: Errc::not_found, Errc::io_failed, codec errors.
Result<ArchiveCertificate> read_archive_certificate(const std::string& path);

}  // namespace baolian::ledger
