#include "cli/runtime/terminal.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <iostream>

#include "core/text.h"
#include "formats/input/table.h"

namespace baolian::cli {
namespace {

/// Bytes at the end that begin a UTF-8 character and do not end it.
std::size_t unfinished_bytes(std::string_view text) {
  for (std::size_t back = 1; back <= std::min<std::size_t>(3, text.size()); ++back) {
    if (is_utf8_continuation(text[text.size() - back])) continue;
    const auto byte = static_cast<unsigned char>(text[text.size() - back]);
    const std::size_t size = byte < 0xC0 ? 1 : byte < 0xE0 ? 2 : byte < 0xF0 ? 3 : 4;
    return size > back ? back : 0;
  }
  return 0;
}

struct Terminal {
  int descriptor;
  TerminalText text;
};

ssize_t write_text(void* cookie, const char* bytes, std::size_t size) {
  auto& terminal = *static_cast<Terminal*>(cookie);
  const std::string shown = terminal.text.take({bytes, size});
  std::string_view rest = shown;
  while (!rest.empty()) {
    const ssize_t written = ::write(terminal.descriptor, rest.data(), rest.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return 0;  // an error, as fopencookie(3) has it
    rest.remove_prefix(static_cast<std::size_t>(written));
  }
  return static_cast<ssize_t>(size);
}

/// `terminal` lives as long as the process: the last text goes out when it ends.
std::FILE* guarded(std::FILE* file, Terminal& terminal) {
  if (::isatty(terminal.descriptor) == 0) return file;
  std::FILE* const out = fopencookie(&terminal, "w", {nullptr, write_text, nullptr, nullptr});
  if (out == nullptr) return file;
  std::setvbuf(out, nullptr, _IOLBF, 0);
  return out;
}

}  // namespace

std::string TerminalText::take(std::string_view piece) {
  std::string text = std::move(rest_) + std::string(piece);
  const std::size_t whole = text.size() - unfinished_bytes(text);
  rest_ = text.substr(whole);
  text.resize(whole);
  std::string out;
  std::string_view left = text;
  while (!left.empty()) {
    const std::size_t end = std::min(left.find_first_of("\n\t"), left.size());
    out += input::printable(left.substr(0, end));
    if (end < left.size()) out += left[end];
    left.remove_prefix(std::min(end + 1, left.size()));
  }
  return out;
}

void guard_terminal() {
  static Terminal& output = *new Terminal{STDOUT_FILENO, {}};
  static Terminal& errors = *new Terminal{STDERR_FILENO, {}};
  stdout = guarded(stdout, output);
  stderr = guarded(stderr, errors);
}

bool can_ask_user() { return ::isatty(STDIN_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0; }

bool user_agrees(std::string_view question) {
  fmt::print(stderr, "{} [y/N] ", question);
  std::fflush(stderr);  // guard_terminal() buffers it by lines
  std::string typed;
  std::getline(std::cin, typed);
  return typed == "y" || typed == "Y" || typed == "yes" || typed == "是";
}

}  // namespace baolian::cli
