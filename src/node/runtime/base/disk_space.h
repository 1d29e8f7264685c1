/// What a file system has left. It can run out of file entries (inodes) while it has free bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

namespace baolian::node {

struct DiskSpace {
  std::uint64_t free_bytes = 0;
  std::uint64_t size_bytes = 0;  ///< 0: not known
  std::uint64_t free_files = 0;  ///< file entries
  std::uint64_t size_files = 0;  ///< 0: the file system has no limit of them

  /// Each file entry counts as the 16 KiB for which ext4 makes one, so that one limit in bytes
  /// holds for both.
  std::uint64_t room_bytes() const;
  /// For example "2900 MiB and 120 file entries". Names file entries only if they are scarcer.
  std::string words() const;
};

/// nullopt if the path does not exist or its file system does not tell.
std::optional<DiskSpace> disk_space(const std::string& path);

/// A limit of room_bytes(), for example "64 MiB and 4096 file entries".
std::string room_words(std::uint64_t room_bytes);

}  // namespace baolian::node
