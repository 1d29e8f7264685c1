#include "messages/pattern.h"

#include <algorithm>

namespace baolian::messages {
namespace {

constexpr std::string_view kSkip = "…";
constexpr std::size_t kNowhere = std::string_view::npos;

/// Removes the words before the next value or skip from `pattern`.
std::string_view take_words(std::string_view& pattern) {
  const auto words = pattern.substr(0, std::min(pattern.find('{'), pattern.find(kSkip)));
  pattern.remove_prefix(words.size());
  return words;
}

/// Removes a value or a skip from the start of `pattern`. A skip has no name.
std::string_view take_name(std::string_view& pattern) {
  const bool is_skip = pattern.starts_with(kSkip);
  const auto whole = pattern.substr(0, is_skip ? kSkip.size() : pattern.find('}') + 1);
  pattern.remove_prefix(whole.size());
  return is_skip ? "" : whole.substr(1, whole.size() - 2);
}

/// `pattern` begins with a value or a skip, and `text` with what stands for it.
bool match_rest(std::string_view pattern, std::string_view text, std::vector<Detail>& details) {
  while (!pattern.empty()) {
    const std::string_view name = take_name(pattern);
    const std::string_view words = take_words(pattern);
    const std::size_t most = std::min(text.size(), text.find_first_of(name.empty() ? "\n" : ";\n"));
    const std::size_t size = words.empty() ? most : text.find(words);
    if (size > most || (size == 0 && !name.empty())) return false;
    if (!name.empty()) details.push_back({name, text.substr(0, size)});
    text.remove_prefix(size + words.size());
  }
  return true;
}

std::string_view last_clause(std::string_view text) {
  text.remove_prefix(text.find_last_of(";:\n") + 1);
  return text.substr(std::min(text.size(), text.find_first_not_of(' ')));
}

}  // namespace

std::optional<Match> find_pattern(std::string_view pattern, std::string_view message) {
  const std::string_view first_name = pattern.starts_with('{') ? take_name(pattern) : "";
  const std::string_view words = take_words(pattern);
  for (std::size_t at = message.find(words); at != kNowhere; at = message.find(words, at + 1)) {
    Match out{.position = at, .size = words.size(), .details = {}};
    if (!first_name.empty()) {
      out.details.push_back({first_name, last_clause(message.substr(0, at))});
      if (out.details.back().value.empty()) continue;
    }
    if (match_rest(pattern, message.substr(at + words.size()), out.details)) return out;
  }
  return std::nullopt;
}

}  // namespace baolian::messages
