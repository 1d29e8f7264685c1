// The rows of a workbook in the format of ECMA-376 (.xlsx).
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <deque>
#include <map>
#include <utility>

#include "core/decimal.h"
#include "formats/input/row_sources.h"
#include "formats/input/table_cells.h"
#include "formats/input/zipped_xml.h"

namespace baolian::input {
namespace {

constexpr std::size_t kSheetRowsMax = 1'048'576;
constexpr std::size_t kSheetsMax = 256;
constexpr std::size_t kMergedRangesMax = 4'000'000;
constexpr std::size_t kWorkbookPartsMax = 4'096;
constexpr std::size_t kCellStylesMax = 65'536;
constexpr std::size_t kEscapeBytes = 7;
constexpr std::size_t kSharedBytesMax = 1024 * 1024 * 1024;

/// The unit of UTF-16 in "_x000A_", if the text begins so.
std::optional<std::uint32_t> escaped_unit(std::string_view text) {
  if (text.size() < kEscapeBytes || !text.starts_with("_x") || text[kEscapeBytes - 1] != '_')
    return std::nullopt;
  std::uint32_t out = 0;
  const char* const end = text.data() + kEscapeBytes - 1;
  if (std::from_chars(text.data() + 2, end, out, 16).ptr != end) return std::nullopt;
  return out;
}

void append_character(std::string& out, std::uint32_t point) {
  constexpr std::array<std::uint32_t, 4> kFirstByte = {0x00, 0xC0, 0xE0, 0xF0};
  std::uint32_t more = point < 0x80 ? 0U : point < 0x800 ? 1U : point < 0x10000 ? 2U : 3U;
  out += static_cast<char>(kFirstByte.at(more) | point >> (6 * more));
  while (more-- > 0) out += static_cast<char>(0x80U | (point >> (6 * more) & 0x3FU));
}

/// Any character may stand as _xHHHH_ (ECMA-376, 22.9.2.19). NUL is dropped, and half a surrogate
/// pair stays as it is written.
void append_unescaped(std::string& out, std::string_view text) {
  while (true) {
    const std::size_t at = text.find("_x");
    out += text.substr(0, at);
    if (at == std::string_view::npos) return;
    text.remove_prefix(at);
    const auto unit = escaped_unit(text);
    const std::uint32_t low = unit ? escaped_unit(text.substr(kEscapeBytes)).value_or(0) : 0;
    if (unit && (*unit & 0xFC00U) == 0xD800U && (low & 0xFC00U) == 0xDC00U) {
      append_character(out, 0x10000U + ((*unit & 0x3FFU) << 10U) + (low & 0x3FFU));
      text.remove_prefix(2 * kEscapeBytes);
    } else if (unit && (*unit & 0xF800U) != 0xD800U) {
      if (*unit != 0) append_character(out, *unit);
      text.remove_prefix(kEscapeBytes);
    } else {
      out += '_';
      text.remove_prefix(1);
    }
  }
}

bool is_set(std::string_view attribute) { return attribute == "1" || attribute == "true"; }

bool strikes_out(const XmlElement& element) {
  return element.name == "strike" && (element["val"].empty() || is_set(element["val"]));
}

struct CellStyle {
  bool has_date = false;
  bool has_time = false;
  std::size_t digits = 0;  ///< the format 0000 shows 417 as 0417
  bool is_struck = false;
};

/// The formats that programs know without a definition, with the Chinese ones.
CellStyle built_in_style(std::size_t format) {
  const auto is_in = [format](std::size_t first, std::size_t last) {
    return format >= first && format <= last;
  };
  return {.has_date = is_in(14, 17) || format == 22 || is_in(27, 31) || format == 36 ||
                      is_in(50, 54) || is_in(57, 58),
          .has_time = is_in(18, 22) || is_in(32, 35) || is_in(45, 47) || is_in(55, 56)};
}

/// `yyyy"年"m"月"` has a date, but not `[Red]0.00` or `0 "days"`.
CellStyle defined_style(std::string_view format) {
  CellStyle out;
  if (format.size() < kLongNumber && format.find_first_not_of('0') == std::string_view::npos)
    out.digits = format.size();
  char closing = '\0';
  for (std::size_t i = 0; i < format.size(); ++i) {
    const char c = format[i];
    if (closing != '\0') {
      if (c == closing) closing = '\0';
    } else if (c == '"' || c == '[') {
      closing = c == '"' ? c : ']';
    } else if (c == '\\') {
      ++i;
    } else if (c == 'y' || c == 'Y' || c == 'd' || c == 'D') {
      out.has_date = true;
    } else if (c == 'h' || c == 'H') {
      out.has_time = true;
    }
  }
  return out;
}

struct MergedRange {
  std::uint32_t first_line;
  std::uint32_t last_line;
  std::uint16_t first_column;
  std::uint16_t last_column;
};

/// From "A3:B4".
std::optional<MergedRange> read_merged_range(std::string_view text) {
  const auto place = [](std::string_view cell) {
    const std::size_t digits = std::min(cell.size(), cell.find_first_of("0123456789"));
    return std::pair(parse_number<std::uint32_t>(cell.substr(digits)).value_or(0),
                     column_of(cell.substr(0, digits)).value_or(kSheetColumnsMax));
  };
  const auto [first_line, first_column] = place(text.substr(0, text.find(':')));
  const auto [last_line, last_column] = place(text.substr(text.find(':') + 1));
  if (first_line == 0 || first_column >= kSheetColumnsMax) return std::nullopt;
  return MergedRange{first_line, last_line, static_cast<std::uint16_t>(first_column),
                     static_cast<std::uint16_t>(std::min(last_column, kSheetColumnsMax - 1))};
}

/// What the sheets of a workbook share.
struct Workbook {
  Workbook(std::string bytes, std::string name, const TableRules& rules)
      : archive(std::move(bytes), std::move(name)), limits(rules.limits), is_log(rules.is_log) {}

  Result<void> read_texts(const std::string& path) {
    const std::size_t most = std::min(kSharedBytesMax, 8 * 1024 * 1024 + 30 * archive.size());
    bool is_phonetic = false;
    bool is_struck = false;
    ZippedXml xml(
        archive, path,
        [&](const XmlElement& element) {
          is_phonetic |= element.name == "rPh";
          is_struck |= strikes_out(element);
        },
        [&](std::string_view name, std::string_view text) {
          if (name == "rPh") is_phonetic = false;
          if (name == "t" && !is_phonetic) append_unescaped(texts, text);
          if (name == "si") {
            text_ends.push_back(static_cast<std::uint32_t>(texts.size()));
            struck_texts.push_back(std::exchange(is_struck, false));
          }
          if (auto fits = check_limits(archive.name(), {0, text_ends.size(), texts.size()}, limits);
              !fits)
            xml.stop(fits.error());
          if (texts.size() + sizeof(std::uint32_t) * text_ends.size() > most) {
            xml.stop(archive.too_large("it has far more text than a table of its size"));
          }
        });
    return xml.read_all();
  }

  Result<void> read_styles(const std::string& path) {
    std::map<std::size_t, CellStyle> defined;
    std::vector<bool> struck_fonts;
    bool is_of_cells = false;
    const auto begin = [&](const XmlElement& element) {
      const std::size_t format = parse_number<std::size_t>(element["numFmtId"]).value_or(0);
      is_of_cells |= element.name == "cellXfs";
      if (element.name == "numFmt" && defined.size() < kCellStylesMax) {
        defined.emplace(format, defined_style(element["formatCode"]));
      }
      if (element.name == "font" && struck_fonts.size() < kCellStylesMax)
        struck_fonts.push_back(false);
      if (strikes_out(element) && !struck_fonts.empty()) struck_fonts.back() = true;
      if (element.name == "xf" && is_of_cells && styles.size() < kCellStylesMax) {
        styles.push_back(defined.contains(format) ? defined[format] : built_in_style(format));
        const std::size_t font = parse_number<std::size_t>(element["fontId"]).value_or(0);
        styles.back().is_struck = font < struck_fonts.size() && struck_fonts[font];
      }
    };
    const auto end = [&](std::string_view name, std::string_view) {
      if (name == "cellXfs") is_of_cells = false;
    };
    return ZippedXml(archive, path, begin, end).read_all();
  }

  /// A number as a spreadsheet program knows it: with 15 digits.
  std::string number_text(std::string_view value, const CellStyle& style) const {
    constexpr double kLastDayNumber = 2'958'465;  // 9999-12-31
    const auto number = parse_number<double>(value);
    if (!number) return std::string(value);
    const bool is_moment = *number >= 0 && *number <= kLastDayNumber &&
                           (style.has_time || (style.has_date && *number >= 1));
    if (!is_moment) {
      const std::string text = fmt::format("{:.15G}", *number);
      return longest_run_of_digits(text) == text.size() && text.size() < style.digits
                 ? std::string(style.digits - text.size(), '0') + text
                 : text;
    }
    constexpr long long kDaySeconds = 86'400;
    const long long seconds = std::llround(*number * kDaySeconds);
    std::string time =
        fmt::format("{:02}:{:02}:{:02}", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
    if (*number < 1) return time;
    const std::chrono::year_month_day date{
        std::chrono::sys_days{std::chrono::days{seconds / kDaySeconds - number_of_1970}}};
    return fmt::format("{:04}-{:02}-{:02}{}", static_cast<int>(date.year()),
                       static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                       style.has_time || seconds % kDaySeconds != 0 ? " " + time : "");
  }

  ZipArchive archive;
  TableLimits limits;
  bool is_log;
  std::size_t bytes_given = 0;  ///< in rows: one shared or merged text can fill many cells
  std::string texts;  ///< one after the other: a string for each would take three times as much
  std::vector<std::uint32_t> text_ends;
  std::vector<bool> struck_texts;
  std::vector<CellStyle> styles;
  int number_of_1970 = 25'569;
};

/// Counts the values of a sheet and the rows that have one, far quicker than a parser of XML.
class SheetSurvey {
 public:
  void add(std::string_view piece) {
    constexpr std::size_t kOverlap = 16;
    text_.erase(0, text_.size() - std::min(text_.size(), kOverlap));
    const std::size_t seen = text_.size();
    const std::string_view text = text_.append(piece);
    // NUL: the XML is in UTF-16.
    may_have_merged = may_have_merged || has_any(text, {"mergeCell", {"\0", 1}});
    for (std::size_t at = std::max(seen, kOverlap); at < text.size(); ++at) {
      if (text[at] != '>') continue;
      const char name = text[at - 1];
      if ((name == 'v' || name == 's') && ends_value(text.substr(0, at))) {
        ++size.cells;
        if (!std::exchange(has_value_, true)) ++size.lines;
      } else if (name == 'w') {
        has_value_ = false;
      }
    }
  }

  TableSize size;
  bool may_have_merged = false;

 private:
  static bool ends_value(std::string_view text) {
    return (text.ends_with("</v") && !text.ends_with("></v")) ||
           (text.ends_with("</t></is") && !text.ends_with("></t></is"));
  }

  std::string text_;
  bool has_value_ = false;
};

class WorkbookRows final : public RowSource {
 public:
  WorkbookRows(std::shared_ptr<Workbook> book, std::string path)
      : book_(std::move(book)), path_(std::move(path)) {}

  Result<std::optional<SheetRow>> next() override {
    if (!xml_) {
      TRY(read_merged_ranges());
      xml_.emplace(
          book_->archive, path_, [this](const XmlElement& element) { begin(element); },
          [this](std::string_view name, std::string_view text) { end(name, text); });
    }
    while (rows_.empty()) {
      TRY(const bool has_more, xml_->read_some());
      if (!has_more) break;
    }
    // A large sheet beside the table is only searched for a heading, and refuses nothing.
    if (!fits_ && (rows_.empty() || given_ > 10 * Sheet::kRowsAboveHeading)) return fits_.error();
    if (rows_.empty()) return std::optional<SheetRow>{};
    if (++given_ < rows_.front().line) return std::optional(SheetRow{.line = given_});
    std::optional<SheetRow> out = std::move(rows_.front());
    rows_.pop_front();
    return out;
  }
  unsigned percent_read() const override { return xml_ ? xml_->percent_read() : 0; }

 private:
  /// They stand behind all rows. Most sheets have none, and are parsed only once.
  Result<void> read_merged_ranges() {
    constexpr std::string_view kName = "mergeCell";
    // A value may be blank, so the reading decides where it is quick.
    constexpr std::size_t kCellsReadAnyway = 200'000;
    SheetSurvey survey;
    const auto look = [&](std::string_view piece) {
      survey.add(piece);
      if (survey.size.cells > kCellsReadAnyway)
        fits_ = check_limits(book_->archive.name(), survey.size, book_->limits);
      return fits_;
    };
    if (auto scanned = book_->archive.scan(path_, look); !scanned && fits_) return scanned;
    if (!fits_ || !survey.may_have_merged) return ok();
    ZippedXml xml(
        book_->archive, path_,
        [&](const XmlElement& element) {
          if (element.name != kName) return;
          if (const auto range = read_merged_range(element["ref"])) merged_.push_back(*range);
          if (merged_.size() > std::min(kMergedRangesMax, book_->limits.cells))
            xml.stop(book_->archive.too_large("it has too many merged cells"));
        },
        nullptr);
    TRY(xml.read_all());
    std::ranges::sort(merged_, std::greater(), &MergedRange::first_line);
    return ok();
  }

  void fill_merged_cells() {
    std::erase_if(open_, [this](const auto& one) { return one.second.range.last_line < line_; });
    for (; !merged_.empty() && merged_.back().first_line <= line_; merged_.pop_back()) {
      const MergedRange& range = merged_.back();
      if (range.first_line != line_) continue;  // it begins in an empty row
      const std::size_t column = range.first_column;
      open_[column] = {range, column < cells_.size() ? cells_[column] : "",
                       std::ranges::count(marks_.struck, column) > 0,
                       std::ranges::count(marks_.without_value, column) > 0};
    }
    std::size_t free = 0;
    for (const auto& [column, one] : open_) {
      if (column < free) return xml_->stop(book_->archive.damaged());
      free = one.range.last_column + std::size_t{1};
      // A merged range may keep texts that no program shows.
      for (std::size_t i = column + 1; i < free; ++i) {
        marks_.from_left.push_back(i);
        if (i < cells_.size()) cells_[i].clear();
      }
      if (one.range.first_line == line_) continue;
      if (!count_bytes(one.text.size())) return;
      if (cells_.size() <= column) cells_.resize(column + 1);
      cells_[column] = one.text;
      marks_.from_above.push_back(column);
      if (one.is_struck) marks_.struck.push_back(column);
      if (one.lacks_value) marks_.without_value.push_back(column);
    }
  }

  void end_row() {
    constexpr std::size_t kGivenAlways = 2 * 1024 * 1024;
    constexpr std::size_t kGivenTimesMax = 100;
    constexpr std::size_t kCellBytes = 8;  // also an empty cell takes time
    if (cells_.empty() && marks_.without_value.empty()) return;
    fill_merged_cells();
    book_->bytes_given += row_bytes_ + kCellBytes * (cells_.size() + marks_.from_left.size());
    if (book_->bytes_given > kGivenAlways + kGivenTimesMax * book_->archive.size()) {
      return xml_->stop(book_->archive.too_large("it has far more text than a table of its size"));
    }
    rows_.push_back(
        {.line = line_, .cells = std::exchange(cells_, {}), .marks = std::exchange(marks_, {})});
    if (book_->is_log) rows_.back().text = fmt::to_string(fmt::join(rows_.back().cells, ","));
  }

  void begin(const XmlElement& element) {
    if (element.name == "c") {
      const std::string_view place = element["r"];
      column_ = column_of(place.substr(0, place.find_first_of("0123456789"))).value_or(column_);
      type_ = element["t"];
      const std::size_t style = parse_number<std::size_t>(element["s"]).value_or(0);
      style_ = style < book_->styles.size() ? book_->styles[style] : CellStyle();
      lacks_value_ = false;
      value_.clear();
    } else if (element.name == "row") {
      const std::size_t line = parse_number<std::size_t>(element["r"]).value_or(line_ + 1);
      if (line <= line_ || line > kSheetRowsMax) return xml_->stop(book_->archive.damaged());
      line_ = line;
      column_ = 0;
      row_bytes_ = 0;
      marks_ = {.is_hidden = is_set(element["hidden"]) ||
                             parse_number<double>(element["ht"]).value_or(1) < 1};
    } else if (element.name == "f") {
      lacks_value_ = true;
    } else if (strikes_out(element)) {
      style_.is_struck = true;
    } else if (element.name == "rPh") {
      is_phonetic_ = true;
    }
  }

  void end(std::string_view name, std::string_view text) {
    if (name == "v" || (name == "t" && !is_phonetic_)) {
      append_unescaped(value_, text);
      if (type_ == "str") lacks_value_ = false;  // the value of a formula can be an empty text
      count_bytes(text.size());
    } else if (name == "c") {
      end_cell();
      ++column_;
    } else if (name == "row") {
      end_row();
    } else if (name == "rPh") {
      is_phonetic_ = false;
    }
  }

  void end_cell() {
    if (value_.empty() && lacks_value_ && count_bytes(1)) marks_.without_value.push_back(column_);
    if (value_.empty()) return;
    if (type_ == "s") {
      const auto& ends = book_->text_ends;
      const std::size_t index = parse_number<std::size_t>(value_).value_or(ends.size());
      if (index >= ends.size()) return xml_->stop(book_->archive.damaged());
      const std::size_t first = index == 0 ? 0 : ends[index - 1];
      if (!count_bytes(ends[index] - first)) return;
      value_.assign(book_->texts, first, ends[index] - first);
      style_.is_struck = style_.is_struck || book_->struck_texts[index];
    } else if (type_ == "b") {
      value_ = is_set(value_) ? "TRUE" : "FALSE";
    } else if (type_.empty() || type_ == "n") {
      value_ = book_->number_text(value_, style_);
    }
    for (const std::string_view space : {"\u3000", "\u00A0", "\r", "\n"}) {
      replace_all(value_, space, " ");
    }
    std::string cell = bare_cell(value_);
    if (cell.empty()) return;
    if (column_ >= kSheetColumnsMax) {
      return xml_->stop(book_->archive.too_large("it has more than 1,024 columns"));
    }
    if (cells_.size() <= column_) cells_.resize(column_ + 1);
    cells_[column_] = std::move(cell);
    if (style_.is_struck) marks_.struck.push_back(column_);
  }

  bool count_bytes(std::size_t more) {
    row_bytes_ += more;
    if (row_bytes_ <= kRowBytesMax) return true;
    xml_->stop(book_->archive.too_large(fmt::format("line {} is longer than 64 KiB", line_)));
    return false;
  }

  struct OpenRange {
    MergedRange range{};
    std::string text{};
    bool is_struck = false;
    bool lacks_value = false;
  };

  std::shared_ptr<Workbook> book_;
  std::string path_;
  std::optional<ZippedXml> xml_;
  std::deque<SheetRow> rows_;  ///< that have a cell; next() makes the empty ones between them
  std::size_t given_ = 0;
  Result<void> fits_;
  std::vector<MergedRange> merged_;        ///< of the rows to come, the next one last
  std::map<std::size_t, OpenRange> open_;  ///< by its first column
  // The row and the cell that are being read.
  std::size_t line_ = 0;
  std::vector<std::string> cells_;
  std::size_t row_bytes_ = 0;
  std::size_t column_ = 0;
  std::string type_;
  CellStyle style_;
  bool lacks_value_ = false;
  RowMarks marks_;
  std::string value_;
  bool is_phonetic_ = false;
};

/// The paths of a workbook's parts: its sheets by their ids, the others by their kinds.
Result<std::map<std::string, std::string>> read_part_paths(ZipArchive& archive) {
  constexpr std::size_t kPathBytesMax = 256;
  std::map<std::string, std::string> out;
  const auto begin = [&](const XmlElement& element) {
    const std::string_view type = element["Type"];
    const std::string_view kind = type.substr(type.rfind('/') + 1);
    const std::string_view key = kind == "worksheet" ? element["Id"] : kind;
    std::string target(element["Target"].substr(0, kPathBytesMax));
    std::ranges::replace(target, '\\', '/');
    if (target.empty() || out.size() == kWorkbookPartsMax) return;
    out.emplace(key.substr(0, kPathBytesMax), target[0] == '/' ? target.substr(1) : "xl/" + target);
  };
  TRY(ZippedXml(archive, "xl/_rels/workbook.xml.rels", begin, nullptr).read_all());
  return out;
}

}  // namespace

Result<std::vector<WorkbookSheet>> workbook_sheets(std::string bytes, std::string name,
                                                   const TableRules& rules) {
  constexpr int kNumberOf1970From1904 = 24'107;
  constexpr std::size_t kTitleBytesMax = 128;
  const auto book = std::make_shared<Workbook>(std::move(bytes), std::move(name), rules);
  TRY(auto paths, read_part_paths(book->archive));
  if (paths.contains("sharedStrings")) TRY(book->read_texts(paths["sharedStrings"]));
  if (paths.contains("styles")) TRY(book->read_styles(paths["styles"]));
  std::vector<WorkbookSheet> out;
  const auto begin = [&](const XmlElement& element) {
    if (is_set(element["date1904"])) {
      book->number_of_1970 = kNumberOf1970From1904;
    }
    const bool is_visible = element["state"].empty() || element["state"] == "visible";
    if (element.name != "sheet") return;
    if (auto path = paths.extract(std::string(element["id"]))) {
      std::string title;
      append_unescaped(title, element["name"].substr(0, kTitleBytesMax));
      out.push_back({std::move(title),
                     std::make_unique<WorkbookRows>(book, std::move(path.mapped())), !is_visible});
    }
  };
  TRY(ZippedXml(book->archive, "xl/workbook.xml", begin, nullptr).read_all());
  if (out.size() > kSheetsMax) return book->archive.too_large("it has more than 256 sheets");
  if (std::ranges::all_of(out, &WorkbookSheet::is_hidden)) return book->archive.damaged();
  return out;
}

}  // namespace baolian::input
