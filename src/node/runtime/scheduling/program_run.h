/// Runs a program without a shell. It gets the input on stdin, and the node's environment without
/// what systemd gave to the node itself.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <vector>

#include "core/bytes.h"
#include "core/result.h"

namespace baolian::node {

/// Blocks until the program ends. The program and the processes that it started are killed after
/// `limit_ms`, or when `stopping` becomes true. The input is never written to disk. Requires: a
/// command. Returns: ok for exit code 0; Errc::not_found if it cannot be started; Errc::timed_out;
/// Errc::rejected with the exit code or signal in the text.
Result<void> run_program(const std::vector<std::string>& command, BytesView input,
                         std::uint64_t limit_ms, const std::atomic<bool>& stopping);
/// The same, but returns its standard output. Returns also: Errc::limit_exceeded above `bytes_max`.
Result<std::string> ask_program(const std::vector<std::string>& command, BytesView input,
                                std::uint64_t limit_ms, const std::atomic<bool>& stopping,
                                std::size_t bytes_max = 64 * 1024);

}  // namespace baolian::node
