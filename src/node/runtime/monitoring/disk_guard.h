/// Watches the free space of the data directory.
///
/// The chain grows with the operations of all institutions, and a validator that cannot write its
/// consensus log ends. So a node with little space refuses new work of its own members and leaves
/// the rest of the disk to its votes.
#pragma once

#include <cstdint>
#include <mutex>
#include <optional>
#include <string>

#include "core/result.h"
#include "node/runtime/base/disk_space.h"

namespace baolian::node {

/// Threads: thread-safe.
class DiskGuard {
 public:
  struct Limits {
    std::uint64_t warning_bytes = 0;  ///< with less room the operator is warned
    std::uint64_t reserve_bytes = 0;  ///< with less room new work is refused; 0: never
  };
  enum class Level : std::uint8_t { enough, low, full };
  struct State {
    Level level = Level::enough;
    std::string path{};  ///< of the folder with the least room
    DiskSpace space{};
    Limits limits{};
  };

  DiskGuard(std::string data_directory, Limits limits)
      : data_directory_(std::move(data_directory)), limits_(limits) {}

  /// Measures the room in the data directory, and in the large folders in it, which may be on disks
  /// of their own.
  void look();
  State state() const;
  /// Returns: Errc::disk_full if new work must wait for free space.
  Result<void> accept_work() const;

  /// The level for this room. A node that refuses work accepts it again only with some MiB
  /// more than the reserve, so that it does not change its mind with every file.
  static Level next_level(Level now, std::uint64_t room_bytes, const Limits& limits);
  /// For the operator; nullopt if there is enough space.
  static std::optional<std::string> warning(const State& state);

 private:
  const std::string data_directory_;
  const Limits limits_;
  mutable std::mutex mutex_;
  State state_;
};

}  // namespace baolian::node
