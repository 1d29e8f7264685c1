#include "node/runtime/monitoring/disk_guard.h"

#include <sys/stat.h>

#include <algorithm>
#include <set>

namespace baolian::node {
namespace {

constexpr std::uint64_t kMarginBytesMax = 64ULL << 20;

}  // namespace

void DiskGuard::look() {
  State found;
  // The room changes between two looks, so each disk is measured once: otherwise the warning would
  // name another folder of it each time.
  std::set<dev_t> disks;
  for (const char* folder : {"", "/log", "/store", "/vault", "/archive"}) {
    const std::string path = data_directory_ + folder;
    struct stat info {};
    if (::stat(path.c_str(), &info) != 0) continue;  // not made yet
    if (!disks.insert(info.st_dev).second) continue;
    const auto space = disk_space(path);
    if (!space) continue;
    const bool is_known = found.space.size_bytes > 0;
    if (is_known && space->room_bytes() >= found.space.room_bytes()) continue;
    found.path = path;
    found.space = *space;
  }
  if (found.space.size_bytes == 0) return;
  found.limits = limits_;
  const std::lock_guard lock(mutex_);
  found.level = next_level(state_.level, found.space.room_bytes(), limits_);
  state_ = std::move(found);
}

DiskGuard::State DiskGuard::state() const {
  const std::lock_guard lock(mutex_);
  return state_;
}

Result<void> DiskGuard::accept_work() const {
  const State now = state();
  if (now.level != Level::full) return ok();
  return fail(Errc::disk_full, "the disk of this node is almost full (" + now.space.words() +
                                   " free), so it accepts no new work; nothing was done");
}

DiskGuard::Level DiskGuard::next_level(Level now, std::uint64_t room_bytes, const Limits& limits) {
  const std::uint64_t margin =
      now == Level::full ? std::min(limits.reserve_bytes / 8, kMarginBytesMax) : 0;
  if (room_bytes < limits.reserve_bytes + margin) return Level::full;
  return room_bytes < limits.warning_bytes ? Level::low : Level::enough;
}

std::optional<std::string> DiskGuard::warning(const State& state) {
  if (state.level == Level::enough) return std::nullopt;
  const std::string left = "the disk of " + state.path + " has " + state.space.words() + " left";
  if (state.level == Level::full) {
    return left +
           ": the node refuses new work and only votes; free some space, and it continues by "
           "itself";
  }
  return left + "; below " + room_words(state.limits.reserve_bytes) +
         " the node refuses new work. Free some space or enlarge the disk";
}

}  // namespace baolian::node
