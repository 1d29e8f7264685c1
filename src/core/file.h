/// File access. This module handles short writes, interrupted system calls and fsync for all
/// others. Consensus and contracts may not include it.
///
/// create_file() and replace_file() write small files atomically: after a crash the file is
/// complete or absent. They write to a temporary name, fsync the file, give it its final name and
/// fsync the directory. The file mode is 0600.
///
/// A failed fsync returns an error and does not end the process. If the fsync of the file fails,
/// the file never gets its final name. If only the fsync of the directory fails, the new file is
/// visible, but a crash can still undo the change.
#pragma once

#include <cstdlib>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "core/bytes.h"
#include "core/result.h"

namespace baolian::files {

/// A file descriptor that closes itself.
class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(int fd) : fd_(fd) {}
  Descriptor(Descriptor&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(fd_, other.fd_);
    return *this;
  }
  ~Descriptor();
  int value() const { return fd_; }
  bool is_open() const { return fd_ >= 0; }

 private:
  int fd_ = -1;
};

/// Writes all bytes at the current position, or at `offset`. Returns false after an error; errno
/// has the cause.
bool write_all(int fd, BytesView bytes);
bool write_all_at(int fd, BytesView bytes, std::size_t offset);
/// Reads the whole file from its beginning and leaves the current position unchanged. Returns:
/// Errc::io_failed.
Result<Bytes> read_all(int fd, const std::string& path);

/// The directory part of a path; "." if there is none.
std::string directory_of(const std::string& path);
/// Creates a directory with mode 0700. An existing one is no error. Returns: Errc::io_failed.
Result<void> make_directory(const std::string& path);
/// Returns: Errc::io_failed.
Result<void> sync_directory(const std::string& directory);
/// Removes temporary files that a crash left behind. Requires: no other process writes into the
/// directory. Returns: Errc::io_failed.
Result<void> sweep_temporaries(const std::string& directory);
/// Names of all entries that end with `suffix`, without the suffix, in ascending order. A temporary
/// name never ends with a suffix such as ".bin". Returns: Errc::io_failed.
Result<std::vector<std::string>> names_in(const std::string& directory, std::string_view suffix);

/// Creates a new file. Returns: Errc::already_exists (the existing file stays unchanged),
/// Errc::io_failed.
Result<void> create_file(const std::string& path, BytesView bytes);
/// Creates a file or replaces the existing one. Returns: Errc::io_failed.
Result<void> replace_file(const std::string& path, BytesView bytes);
/// Returns: Errc::not_found, Errc::io_failed.
Result<Bytes> read_file(const std::string& path);

/// The content of a preallocated file, which ends with many zeros. Reading it takes no memory for
/// them.
class ZeroPaddedContent {
 public:
  /// All bytes of the file.
  BytesView bytes() const { return {bytes_.get(), size_}; }
  /// All bytes from this offset on are zero.
  std::size_t zeros_from() const { return zeros_from_; }

 private:
  friend Result<ZeroPaddedContent> read_zero_padded(const std::string& path);
  struct Free {
    void operator()(void* memory) const { std::free(memory); }
  };
  std::unique_ptr<std::uint8_t, Free> bytes_;
  std::size_t size_ = 0;
  std::size_t zeros_from_ = 0;
};

/// Returns: Errc::not_found, Errc::io_failed.
Result<ZeroPaddedContent> read_zero_padded(const std::string& path);
/// Removes a file. A missing file is no error. Returns: Errc::io_failed.
Result<void> remove_file(const std::string& path);

}  // namespace baolian::files
