/// Preloaded into a node: sends it SIGKILL at each step of the destruction of a record. Each point
/// kills once, and leaves a file with its name in the folder $BAOLIAN_CRASH_POINTS.
/// With $BAOLIAN_CRASH_COMMIT=N it kills after the Nth commit to `local/` that the start makes.
#include <fcntl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

namespace {

/// The key file that this thread has removed last. The rows of its record are committed next.
thread_local std::string removed_key;

bool is_record_file(std::string_view path, std::string_view suffix) {
  return path.find("/vault/records/") != std::string_view::npos && path.ends_with(suffix);
}

void crash_once(const std::string& path, const char* point) {
  const char* const folder = std::getenv("BAOLIAN_CRASH_POINTS");
  if (folder == nullptr) return;
  const std::string file = folder + path.substr(path.rfind('/')) + "." + point;
  if (::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) >= 0)
    ::kill(::getpid(), SIGKILL);
}

void count_commit_of_start(int file) {
  const char* const last = std::getenv("BAOLIAN_CRASH_COMMIT");
  if (last == nullptr || ::gettid() != ::getpid()) return;
  std::array<char, 4096> name{};
  const std::string link = "/proc/self/fd/" + std::to_string(file);
  if (::readlink(link.c_str(), name.data(), name.size() - 1) < 0) return;
  const std::string_view path = name.data();
  if (path.find("/local/") == std::string_view::npos || !path.ends_with(".log")) return;
  static int commits = 0;
  if (std::to_string(++commits) == last) ::kill(::getpid(), SIGKILL);
}

}  // namespace

extern "C" {

int rename(const char* from, const char* to) noexcept {
  const bool is_marker = is_record_file(to, ".erased");
  if (is_marker) crash_once(to, "before");
  const int result = ::renameat(AT_FDCWD, from, AT_FDCWD, to);
  if (is_marker && result == 0) crash_once(to, "written");
  return result;
}

int unlink(const char* name) noexcept {
  const bool is_key = is_record_file(name, ".key");
  if (is_key) removed_key = name;
  const int result = ::unlinkat(AT_FDCWD, name, 0);
  if (result == 0 && (is_key || is_record_file(name, ".sealed"))) crash_once(name, "removed");
  return result;
}

int fdatasync(int fildes) {
  const long result = ::syscall(SYS_fdatasync, fildes);
  if (result == 0 && !removed_key.empty()) crash_once(removed_key, "committed");
  if (result == 0) count_commit_of_start(fildes);
  return static_cast<int>(result);
}

}  // extern "C"
