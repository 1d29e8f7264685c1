#include "node/runtime/scheduling/program_run.h"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <string_view>
#include <thread>

#include "core/assert.h"
#include "core/file.h"

namespace baolian::node {
namespace {

constexpr auto kExitPollEvery = std::chrono::milliseconds(20);
constexpr int kNoOutput = -1;

std::size_t size_of_output(int output) {
  struct stat facts {};
  if (output == kNoOutput || ::fstat(output, &facts) != 0) return 0;
  return static_cast<std::size_t>(facts.st_size);
}

/// An anonymous file in memory. Unlike a pipe it never blocks the writer.
Result<files::Descriptor> memory_file(BytesView bytes) {
  files::Descriptor out(::memfd_create("input", MFD_CLOEXEC));
  if (!out.is_open() || !files::write_all(out.value(), bytes)) {
    return fail(Errc::io_failed, "no memory for a program's input");
  }
  if (::lseek(out.value(), 0, SEEK_SET) != 0) {
    return fail(Errc::io_failed, "a program's input cannot be read back");
  }
  return out;
}

/// Beginnings of the variables that name the node's credentials, folders and sockets
/// (systemd.exec(5)). All others stay: an operator sets some for the programs.
constexpr auto kVariablesOfNode = std::to_array<std::string_view>(
    {"CREDENTIALS_DIRECTORY=", "STATE_DIRECTORY=", "NOTIFY_SOCKET=", "LISTEN_FDS=", "LISTEN_PID=",
     "LISTEN_FDNAMES=", "JOURNAL_STREAM="});

std::vector<char*> environment_of_program() {
  std::vector<char*> out;
  for (char** at = environ; *at != nullptr; ++at) {
    const std::string_view variable = *at;
    const auto is_it = [&](std::string_view one) { return variable.starts_with(one); };
    if (std::ranges::none_of(kVariablesOfNode, is_it)) out.push_back(*at);
  }
  out.push_back(nullptr);
  return out;
}

/// Starts the program in its own process group, with default signals and no file of the node.
Result<pid_t> start_program(const std::vector<std::string>& command, int input, int output) {
  std::vector<char*> arguments;
  for (const std::string& one : command) arguments.push_back(const_cast<char*>(one.c_str()));
  arguments.push_back(nullptr);

  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  // Output must not reach the log: it may contain personal data.
  ::posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
  ::posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
  if (output != kNoOutput) ::posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);

  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  sigset_t signals;
  ::sigemptyset(&signals);
  ::posix_spawnattr_setsigmask(&attributes, &signals);
  ::sigfillset(&signals);
  ::posix_spawnattr_setsigdefault(&attributes, &signals);
  ::posix_spawnattr_setpgroup(&attributes, 0);
  ::posix_spawnattr_setflags(
      &attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  pid_t pid = 0;
  const int error = ::posix_spawn(&pid, arguments.front(), &files, &attributes, arguments.data(),
                                  environment_of_program().data());
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  if (error != 0) {
    return fail(Errc::not_found, "the program cannot be started; check its path and mode");
  }
  return pid;
}

Result<void> judge_exit(int status) {
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return ok();
  if (WIFEXITED(status)) {
    return fail(Errc::rejected, "exit code " + std::to_string(WEXITSTATUS(status)));
  }
  return fail(Errc::rejected, "ended by signal " + std::to_string(WTERMSIG(status)));
}

Result<void> run_to_end(const std::vector<std::string>& command, BytesView input, int output,
                        std::size_t bytes_max, std::uint64_t limit_ms,
                        const std::atomic<bool>& stopping) {
  ASSERT(!command.empty());
  if (stopping) return fail(Errc::timed_out, "the node stops");
  TRY(const files::Descriptor file, memory_file(input));
  TRY(const pid_t pid, start_program(command, file.value(), output));
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(limit_ms);
  for (std::chrono::milliseconds pause(1); size_of_output(output) <= bytes_max;
       pause = std::min(2 * pause, kExitPollEvery)) {
    int status = 0;
    const pid_t ended = ::waitpid(pid, &status, WNOHANG);
    if (ended == pid) return judge_exit(status);
    if (ended < 0 && errno != EINTR) return fail(Errc::rejected, "its exit code was lost");
    if (stopping || std::chrono::steady_clock::now() >= deadline) break;
    std::this_thread::sleep_for(pause);
  }
  ::kill(-pid, SIGKILL);
  while (::waitpid(pid, nullptr, 0) < 0 && errno == EINTR) {
  }
  return fail(Errc::timed_out, stopping ? "the node stops" : "it ran into its time limit");
}

}  // namespace

Result<void> run_program(const std::vector<std::string>& command, BytesView input,
                         std::uint64_t limit_ms, const std::atomic<bool>& stopping) {
  return run_to_end(command, input, kNoOutput, 0, limit_ms, stopping);
}

Result<std::string> ask_program(const std::vector<std::string>& command, BytesView input,
                                std::uint64_t limit_ms, const std::atomic<bool>& stopping,
                                std::size_t bytes_max) {
  TRY(const files::Descriptor output, memory_file({}));
  const Result<void> ended =
      run_to_end(command, input, output.value(), bytes_max, limit_ms, stopping);
  const std::size_t written = size_of_output(output.value());
  if (written > bytes_max) {
    return fail(Errc::limit_exceeded,
                "it wrote more than " + std::to_string(bytes_max / 1024) + " KiB");
  }
  if (!ended) return ended.error();
  std::string out(written, '\0');
  const ssize_t size = ::pread(output.value(), out.data(), out.size(), 0);
  if (size < 0) return fail(Errc::io_failed, "its output cannot be read");
  out.resize(static_cast<std::size_t>(size));
  return out;
}

}  // namespace baolian::node
