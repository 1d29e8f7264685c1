#include "node/runtime/base/disk_space.h"

#include <sys/statvfs.h>

namespace baolian::node {
namespace {

constexpr std::uint64_t kBytesAFile = 16 * 1024;

std::string both_words(std::uint64_t bytes, std::uint64_t files) {
  return std::to_string(bytes >> 20) + " MiB and " + std::to_string(files) + " file entries";
}

}  // namespace

std::uint64_t DiskSpace::room_bytes() const {
  // Some network file systems report 2^64 - 1 free entries.
  const bool is_roomy = size_files == 0 || free_files >= free_bytes / kBytesAFile;
  return is_roomy ? free_bytes : free_files * kBytesAFile;
}

std::string DiskSpace::words() const {
  return room_bytes() < free_bytes ? both_words(free_bytes, free_files)
                                   : std::to_string(free_bytes >> 20) + " MiB";
}

std::optional<DiskSpace> disk_space(const std::string& path) {
  struct statvfs disk {};
  if (::statvfs(path.c_str(), &disk) != 0 || disk.f_blocks == 0) return std::nullopt;
  return DiskSpace{std::uint64_t{disk.f_bavail} * disk.f_frsize,
                   std::uint64_t{disk.f_blocks} * disk.f_frsize, disk.f_favail, disk.f_files};
}

std::string room_words(std::uint64_t room_bytes) {
  return both_words(room_bytes, room_bytes / kBytesAFile);
}

}  // namespace baolian::node
