#include "core/text_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <format>
#include <system_error>

#include "core/file.h"

namespace baolian {

Result<std::string> read_text_file(const std::string& path, std::size_t bytes_max) {
  const auto failed = [&path] {
    return fail(Errc::io_failed, path + ": " + std::generic_category().message(errno));
  };
  const files::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat about {};
  if (!file.is_open() || ::fstat(file.value(), &about) != 0) return failed();
  const auto size = static_cast<std::size_t>(S_ISREG(about.st_mode) ? about.st_size : 0);
  if (size > bytes_max) {
    return fail(Errc::limit_exceeded,
                std::format("{} has {} bytes, and the limit is {}", path, size, bytes_max));
  }
  std::string out;
  out.reserve(size);
  // A pipe has no size, and a file may grow.
  for (std::array<char, 1 << 16> piece{}; out.size() <= bytes_max;) {
    const ssize_t count = ::read(file.value(), piece.data(), piece.size());
    if (count == 0) return out;
    if (count > 0) out.append(piece.data(), static_cast<std::size_t>(count));
    if (count < 0 && errno != EINTR) return failed();
  }
  return fail(Errc::limit_exceeded, std::format("{} has more than {} bytes", path, bytes_max));
}

}  // namespace baolian
