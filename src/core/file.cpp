#include "core/file.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <ranges>
#include <string_view>

#include "core/clock.h"
#include "core/is_zero.h"
#include "core/staged_files.h"

namespace baolian::files {
namespace {

Error io_error(const char* what, const std::string& path) {
  return fail(Errc::io_failed,
              std::string(what).append(" ").append(path).append(": ").append(std::strerror(errno)));
}

/// Marks temporary files; sweep_temporaries() removes every file whose name contains it.
constexpr std::string_view kTemporaryMark = ".new";

/// With the time, because each start in a container has the same process id.
const std::string& own_mark() {
  static const std::string mark = std::string(kTemporaryMark) + std::to_string(::getpid()) + "." +
                                  std::to_string(wall_clock().value) + ".";
  return mark;
}

std::string temporary_name(const std::string& path) {
  static std::atomic<std::uint64_t> counter{0};
  return path + own_mark() + std::to_string(counter++);
}

Result<Descriptor> write_unsynced(const std::string& path, BytesView bytes) {
  Descriptor fd(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (fd.value() < 0) return io_error("cannot create", path);
  if (!write_all(fd.value(), bytes)) return io_error("cannot write", path);
  return fd;
}

Result<void> fill_temporary(const std::string& path, BytesView bytes) {
  TRY(const Descriptor fd, write_unsynced(path, bytes));
  if (::fsync(fd.value()) != 0) return io_error("cannot sync", path);
  return ok();
}

/// Writes a durable file under a temporary name and returns the name. After an error the file is
/// removed, because incomplete files would otherwise use up a full disk.
Result<std::string> write_temporary(const std::string& path, BytesView bytes) {
  std::string temporary = temporary_name(path);
  if (auto written = fill_temporary(temporary, bytes); !written) {
    ::unlink(temporary.c_str());
    return std::move(written).error();
  }
  return temporary;
}

/// Renames a file. Fails with EEXIST if the new name exists, even if another process creates it at
/// the same moment.
bool give_new_name(const std::string& from, const std::string& to) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return true;
  if (errno != EINVAL && errno != ENOSYS) return false;
  // The file system does not support RENAME_NOREPLACE. link() also fails if the name exists.
  return ::link(from.c_str(), to.c_str()) == 0 && ::unlink(from.c_str()) == 0;
}

Result<void> name_new_file(const std::string& temporary, const std::string& path) {
  if (!give_new_name(temporary, path)) {
    const int error = errno;
    ::unlink(temporary.c_str());
    if (error == EEXIST) {
      return fail(Errc::already_exists, "this name is taken and stays as it is: " + path);
    }
    errno = error;
    return io_error("cannot name", path);
  }
  return ok();
}

Result<std::size_t> size_of(int fd, const std::string& path) {
  struct stat info {};
  if (::fstat(fd, &info) != 0) return io_error("cannot look at", path);
  return static_cast<std::size_t>(info.st_size);
}

/// Fills `out` with the bytes from `offset` on.
Result<void> read_at(int fd, std::span<std::uint8_t> out, std::size_t offset,
                     const std::string& path) {
  while (!out.empty()) {
    const ssize_t got = ::pread(fd, out.data(), out.size(), static_cast<off_t>(offset));
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return io_error("cannot read", path);
    if (got == 0) return fail(Errc::io_failed, path + " became shorter while it was read");
    out = out.subspan(static_cast<std::size_t>(got));
    offset += static_cast<std::size_t>(got);
  }
  return ok();
}

Result<Descriptor> open_to_read(const std::string& path) {
  Descriptor fd(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (fd.is_open()) return fd;
  if (errno == ENOENT) return fail(Errc::not_found, "there is no file " + path);
  return io_error("cannot open", path);
}

}  // namespace

Descriptor::~Descriptor() {
  if (fd_ >= 0) ::close(fd_);
}

bool write_all(int fd, BytesView bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(fd, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    bytes = bytes.subspan(static_cast<std::size_t>(written));
  }
  return true;
}

bool write_all_at(int fd, BytesView bytes, std::size_t offset) {
  while (!bytes.empty()) {
    const ssize_t written = ::pwrite(fd, bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    bytes = bytes.subspan(static_cast<std::size_t>(written));
    offset += static_cast<std::size_t>(written);
  }
  return true;
}

Result<Bytes> read_all(int fd, const std::string& path) {
  TRY(const std::size_t size, size_of(fd, path));
  Bytes out(size);
  TRY(read_at(fd, out, 0, path));
  return out;
}

std::string directory_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? "." : path.substr(0, slash + 1);
}

Result<void> make_directory(const std::string& path) {
  if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) {
    return io_error("cannot make the directory", path);
  }
  return ok();
}

Result<void> sync_directory(const std::string& directory) {
  const Descriptor fd(::open(directory.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (fd.value() < 0 || ::fsync(fd.value()) != 0) {
    return io_error("cannot sync the directory", directory);
  }
  return ok();
}

Result<std::vector<std::string>> names_in(const std::string& directory, std::string_view suffix) {
  DIR* open = ::opendir(directory.c_str());
  if (open == nullptr) return io_error("cannot list", directory);
  std::vector<std::string> out;
  while (const dirent* entry = ::readdir(open)) {
    const std::string_view name = entry->d_name;
    if (name == "." || name == ".." || !name.ends_with(suffix)) continue;
    out.emplace_back(name.substr(0, name.size() - suffix.size()));
  }
  ::closedir(open);
  std::sort(out.begin(), out.end());
  return out;
}

Result<void> sweep_temporaries(const std::string& directory) {
  const std::unique_ptr<DIR, int (*)(DIR*)> open(::opendir(directory.c_str()), ::closedir);
  if (open == nullptr) return io_error("cannot list", directory);
  while (const dirent* entry = ::readdir(open.get())) {
    const std::string_view name = entry->d_name;
    if (!name.contains(kTemporaryMark) || name.contains(own_mark())) continue;
    TRY(remove_file(directory + "/" + entry->d_name));
  }
  return ok();
}

Result<void> create_file(const std::string& path, BytesView bytes) {
  TRY(const std::string temporary, write_temporary(path, bytes));
  TRY(name_new_file(temporary, path));
  return sync_directory(directory_of(path));
}

StagedFiles::StagedFiles(const std::vector<File>& files) {
  constexpr std::size_t kOpenMax = 32;
  for (const auto& some : std::span(files) | std::views::chunk(kOpenMax)) {
    if (written_) written_ = write(some);
  }
}

Result<void> StagedFiles::write(std::span<const File> files) {
  std::vector<Descriptor> open;
  for (const File& one : files) {
    staged_.push_back({one.path, temporary_name(one.path), one.is_last});
    TRY(open.emplace_back(), write_unsynced(staged_.back().temporary, one.content));
    // Only a hint: fsync() reports the errors.
    ::sync_file_range(open.back().value(), 0, 0, SYNC_FILE_RANGE_WRITE);
  }
  for (const auto& [fd, one] : std::views::zip(open, files)) {
    if (::fsync(fd.value()) != 0) return io_error("cannot sync", one.path);
  }
  return ok();
}

StagedFiles::~StagedFiles() {
  for (const Staged& one : staged_) ::unlink(one.temporary.c_str());
}

Result<void> StagedFiles::create() {
  if (!written_ || staged_.empty()) return written_;
  for (const bool is_last : {false, true}) {
    for (const Staged& one : staged_) {
      if (one.is_last == is_last) TRY(name_new_file(one.temporary, one.path));
    }
    TRY(sync_directory(directory_of(staged_.front().path)));
  }
  staged_.clear();
  return ok();
}

Result<void> replace_file(const std::string& path, BytesView bytes) {
  TRY(const std::string temporary, write_temporary(path, bytes));
  if (std::rename(temporary.c_str(), path.c_str()) != 0) {
    auto error = io_error("cannot name", path);
    ::unlink(temporary.c_str());
    return error;
  }
  return sync_directory(directory_of(path));
}

Result<Bytes> read_file(const std::string& path) {
  TRY(const Descriptor fd, open_to_read(path));
  return read_all(fd.value(), path);
}

Result<ZeroPaddedContent> read_zero_padded(const std::string& path) {
  constexpr std::size_t kPieceBytes = 64 * 1024;
  TRY(const Descriptor fd, open_to_read(path));
  ZeroPaddedContent out;
  TRY(out.size_, size_of(fd.value(), path));
  // The system provides the pages of such memory when they are touched.
  out.bytes_.reset(static_cast<std::uint8_t*>(std::calloc(std::max<std::size_t>(out.size_, 1), 1)));
  if (!out.bytes_) return fail(Errc::io_failed, "no memory to read " + path);
  Bytes piece(kPieceBytes);
  for (std::size_t at = 0; at < out.size_; at += kPieceBytes) {
    const std::span<std::uint8_t> part(piece.data(), std::min(kPieceBytes, out.size_ - at));
    TRY(read_at(fd.value(), part, at, path));
    if (is_zero(part)) continue;
    std::memcpy(out.bytes_.get() + at, part.data(), part.size());
    out.zeros_from_ = at + part.size();
  }
  return out;
}

Result<void> remove_file(const std::string& path) {
  if (::unlink(path.c_str()) != 0) {
    if (errno == ENOENT) return ok();
    return io_error("cannot remove", path);
  }
  return sync_directory(directory_of(path));
}

}  // namespace baolian::files
