#include "formats/input/table_notes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/normalized_text.h"
#include "formats/input/table.h"
#include "formats/input/table_cells.h"

// The console finds the places and the ways on in these texts: web/src/ui/table_doubts.ts.
namespace baolian::input {
namespace {

constexpr std::size_t kRangesNamed = 20;
constexpr std::size_t kDoubtsNamed = 20;

std::string range_text(const LineRange& range) {
  return range.first == range.last ? std::to_string(range.first)
                                   : fmt::format("{}-{}", range.first, range.last);
}

}  // namespace

void TableNotes::Lines::add(std::size_t line) {
  if (line == last) return;
  last = line;
  if (!ranges.empty() && ranges.back().last + 1 == line) {
    ranges.back().last = line;
  } else if (ranges.size() < kRangesNamed) {
    ranges.push_back({line, line});
  } else {
    ++more;
  }
}

std::string TableNotes::Lines::joined(std::string_view between) const {
  std::string out;
  for (const LineRange& range : ranges)
    out.append(out.empty() ? "" : between).append(range_text(range));
  return out;
}

std::string TableNotes::Lines::text() const {
  const bool is_one = ranges.size() == 1 && ranges[0].first == last;
  return (is_one ? "line " : "lines ") + joined(", ") +
         (more == 0 ? "" : fmt::format(" and {} more", more));
}

void TableNotes::set_titles(const std::vector<std::string>& titles) {
  titles_ = titles;
  texts_.clear();
  asks_.clear();
  for (const std::string& one : titles)
    asks_.push_back(asked_by(texts_.emplace_back(normalized(one))));
}

void TableNotes::use(std::size_t column, std::string_view meaning, Holds holds) {
  used_.insert({column, {std::string(meaning), holds}});
}

bool TableNotes::is_unread(std::size_t column) const {
  return !used_.contains(column) && !ignored_.contains(column) && !filters_.contains(column);
}

std::string_view TableNotes::title(std::size_t column) const {
  return column < texts_.size() ? std::string_view(texts_[column]) : std::string_view();
}

Asks TableNotes::asks(std::size_t column) const {
  return column < asks_.size() ? asks_[column] : Asks::anything;
}

void TableNotes::look_at(std::size_t line, const std::vector<std::string>& cells) {
  for (std::size_t i = 0; i < std::max(cells.size(), titles_.size()); ++i) {
    if (asks(i) == Asks::attribute || !is_unread(i)) continue;
    const std::string text = i < cells.size() ? normalized(cells[i]) : "";
    note_status(line, i, text, fit_of_cell(asks(i), text));
  }
}

void TableNotes::note_status(std::size_t line, std::size_t column, std::string_view text, Fit fit) {
  constexpr std::size_t kWordBytesMax = 15;
  if (fit == Fit::contrary || fit == Fit::unknown) return doubt_column(line, column, "a status");
  const bool is_status = asks(column) >= Asks::state ||
                         (asks(column) != Asks::attribute && is_any(text, {"√", "✓", "✔", "☑"}));
  if (!is_status && !text.empty() && fit != Fit::agrees) return;
  Status& status = states_[column];
  // Other cells may be personal data, and are not quoted.
  if ((fit == Fit::agrees || is_yes(text)) && status.yes.empty())
    status.yes = is_status && text.size() <= kWordBytesMax ? text : "TEXT";
  if (text.empty() && status.empty_line == 0) status.empty_line = line;
  // Where some rows say yes, one that says nothing does not.
  if (asks(column) != Asks::whether_not && !status.yes.empty() && status.empty_line != 0) {
    doubt_column(status.empty_line, column, status.yes == "TEXT" ? "an empty cell" : "no status");
  }
}

void TableNotes::doubt_column(std::size_t line, std::size_t column, std::string_view what,
                              const std::vector<std::string_view>& meanings) {
  if (column_doubts_.contains(column)) return;
  std::string uses;
  for (const std::string_view one : meanings) {
    uses += fmt::format("{}{}={}", uses.empty() ? "" : " or ", one, column_letters(column));
  }
  column_doubts_.insert({column, {line, std::string(what), std::move(uses)}});
}

void TableNotes::doubt_line(std::size_t line, std::string_view what, std::string_view ways) {
  if (line_doubts_.size() >= kDoubtsNamed && !line_doubts_.contains(what)) return;
  Lines& lines = line_doubts_[std::string(what)];
  lines.add(line);
  lines.ways = ways;
}

void TableNotes::leave_out(std::size_t line, std::string_view why) {
  lines_left_out_[std::string(why)].add(line);
}

std::string TableNotes::label(std::size_t column) const {
  return column_letters(column) + shown_title(column < titles_.size() ? titles_[column] : "");
}

Result<void> TableNotes::check() const {
  std::vector<std::string> doubts = sheet_doubts_;
  for (const auto& [what, lines] : line_doubts_) {
    std::string ways = lines.ways;
    replace_all(ways, "ignore={}", "ignore=" + lines.joined(",ignore="));
    replace_all(ways, "use={}", "use=" + lines.joined(",use="));
    if (!lines.ranges.empty())
      replace_all(ways, "{all}", range_text({lines.ranges[0].first, lines.last}));
    doubts.push_back(fmt::format("{}: {} ({})", lines.text(), what, ways));
  }
  std::vector<std::string> ignore;
  for (const auto& [column, doubt] : column_doubts_) {
    if (ignore.size() == kDoubtsNamed) break;
    const std::string letters = column_letters(column);
    ignore.push_back("ignore=" + letters);
    std::string& text = doubts.emplace_back(
        fmt::format("column {} has {} in line {}", label(column), doubt.what, doubt.line));
    if (!doubt.uses.empty()) text += fmt::format(" (to use it: --columns {})", doubt.uses);
    const auto status = states_.find(column);
    const bool has_yes = status != states_.end() && !status->second.yes.empty();
    if (has_yes || doubt.what.ends_with("status")) {
      text += fmt::format(" (to take only the rows with one text: --rows {}={})", letters,
                          has_yes ? printable(status->second.yes) : "TEXT");
    }
  }
  if (doubts.empty()) return ok();
  std::string text =
      fmt::format("nothing was sent: the table may mean something else than is read; {}",
                  fmt::join(doubts, "; "));
  if (!ignore.empty()) {
    text += fmt::format(". To leave {} out: --columns {}",
                        doubts.size() == 1 ? "it" : "the columns", fmt::join(ignore, ","));
  }
  return fail(Errc::bad_argument, std::move(text));
}

std::vector<std::string> TableNotes::left_out() const {
  std::vector<std::string> out = sheets_left_out_;
  for (const auto& [why, lines] : lines_left_out_)
    out.push_back(fmt::format("{} ({})", lines.text(), why));
  return out;
}

std::string TableNotes::summary() const {
  std::vector<std::string> used;
  used.reserve(used_.size());
  for (const auto& [column, use] : used_)
    used.push_back(fmt::format("{} ({})", label(column), use.meaning));
  std::set<std::size_t> filled = untitled_;
  for (std::size_t i = 0; i < titles_.size(); ++i) {
    if (!titles_[i].empty()) filled.insert(i);
  }
  std::vector<std::string> others;
  for (const std::size_t column : filled) {
    if (used_.contains(column)) continue;
    if (filters_.contains(column)) {
      used.push_back(label(column) + " (rows)");
    } else {
      others.push_back(label(column));
    }
  }
  std::string out;
  if (!used.empty() && used.size() + others.size() > 1) {
    if (others.empty()) others = {"none"};
    out = fmt::format("columns used: {}; left out: {}\n", fmt::join(used, ", "),
                      fmt::join(others, ", "));
  }
  const std::vector<std::string> rest = left_out();
  return rest.empty() ? out : fmt::format("{}left out: {}\n", out, fmt::join(rest, "; "));
}

}  // namespace baolian::input
