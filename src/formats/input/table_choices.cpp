#include "formats/input/table_choices.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <charconv>

#include "core/normalized_text.h"

namespace baolian::input {
namespace {

constexpr std::size_t kChoicesMax = 1'000;

struct ChoicePair {
  std::string name;
  std::string value;
};

/// Normalized. A part without "=" has no name.
std::vector<ChoicePair> pairs_of_choices(std::string_view choices) {
  const std::string text = normalized(choices);
  std::vector<ChoicePair> out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find(',', at), text.size());
    const std::size_t sign = text.find('=', at);
    if (sign > end || out.size() == kChoicesMax) return {ChoicePair()};
    out.push_back({text.substr(at, sign - at), text.substr(sign + 1, end - sign - 1)});
    at = end + 1;
  }
  return out;
}

std::optional<LineRange> read_line_range(std::string_view text) {
  LineRange out;
  const char* const end = text.data() + text.size();
  auto read = std::from_chars(text.data(), end, out.first);
  out.last = out.first;
  if (read.ptr != end && *read.ptr == '-') read = std::from_chars(read.ptr + 1, end, out.last);
  if (read.ec != std::errc() || read.ptr != end || out.first == 0 || out.last < out.first) {
    return std::nullopt;
  }
  return out;
}

}  // namespace

Result<std::vector<NamedColumn>> read_named_columns(std::string_view columns,
                                                    const std::vector<std::string_view>& meanings) {
  std::vector<NamedColumn> out;
  for (const ChoicePair& pair : pairs_of_choices(columns)) {
    const auto column = column_of(pair.value);
    const auto meaning = std::ranges::find(meanings, pair.name, normalized);
    if (pair.name == "IGNORE" && column) {
      out.push_back({"ignore", column});
    } else if (meaning != meanings.end() && (column || pair.value == "-")) {
      out.push_back({std::string(*meaning), column});
    } else if (meanings.empty()) {
      return fail(Errc::bad_argument, "here columns can only be left out, as in ignore=D");
    } else {
      return fail(Errc::bad_argument,
                  fmt::format("name columns as in {}=C,ignore=F; there are {}, ignore", meanings[0],
                              fmt::join(meanings, ", ")));
    }
  }
  return out;
}

Result<RowChoices> RowChoices::read(std::string_view rows) {
  RowChoices out;
  for (const auto& [name, value] : pairs_of_choices(rows)) {
    const auto range = read_line_range(value);
    if ((name == "HIDDEN" || name == "STRUCK") && (value == "USE" || value == "IGNORE")) {
      (name == "HIDDEN" ? out.hidden : out.struck) = value == "USE" ? Choice::use : Choice::ignore;
    } else if ((name == "USE" || name == "IGNORE") && range) {
      (name == "USE" ? out.used : out.ignored).push_back(*range);
    } else if (name == "HEADING" && range && range->last - range->first <= 1) {
      out.heading = *range;
    } else if (const auto column = column_of(name); column && name != "USE") {
      out.only[*column].push_back(value);
    } else {
      return fail(Errc::bad_argument,
                  "choose rows as in D=成功,ignore=5-9,use=4,hidden=ignore,struck=use,heading=2-3");
    }
  }
  return out;
}

RowChoices::Choice RowChoices::of_line(std::size_t line) const {
  const auto has_it = [line](const LineRange& one) {
    return one.first <= line && line <= one.last;
  };
  if (std::ranges::any_of(ignored, has_it)) return Choice::ignore;
  return std::ranges::any_of(used, has_it) ? Choice::use : Choice::ask;
}

std::string column_letters(std::size_t column) {
  constexpr std::size_t kLetters = 26;
  std::string out;
  for (std::size_t rest = column + 1; rest > 0; rest = (rest - 1) / kLetters) {
    out.insert(out.begin(), static_cast<char>('A' + (rest - 1) % kLetters));
  }
  return out;
}

std::optional<std::size_t> column_of(std::string_view letters) {
  if (letters.empty() || letters.size() > 3) return std::nullopt;
  std::size_t out = 0;
  for (const char letter : letters) {
    const int upper = std::toupper(static_cast<unsigned char>(letter));
    if (upper < 'A' || upper > 'Z') return std::nullopt;
    out = out * 26 + static_cast<std::size_t>(upper - 'A' + 1);
  }
  return out - 1;
}

}  // namespace baolian::input
