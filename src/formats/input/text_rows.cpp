// The rows of a table that was saved as text.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <deque>
#include <utility>

#include "core/bytes.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/row_sources.h"
#include "formats/input/table.h"
#include "formats/input/table_cells.h"
#include "formats/input/table_text.h"

namespace baolian::input {
namespace {

constexpr std::size_t kLinesOfRow = 100;
constexpr std::size_t kLogRowBytesMax = 1024 * 1024;

struct TextLine {
  std::string text{};
  std::string_view end_before{};  ///< of the line above
  std::string_view fault{};
};

/// Counts as Sheet::next() does, without making the cells.
struct CellCounter {
  std::size_t width = 0;
  char separator = ',';
  std::size_t cells = 0;
  std::size_t of_row = 1;
  bool has_content = false;
  bool is_quoted = false;

  void add(std::string_view text) {
    for (const char c : text) {
      if (c == separator) {
        if (!is_quoted) ++of_row;
      } else if (c > '"') {
        has_content = has_content || std::isalnum(c) != 0;
      } else if (c == '"') {
        is_quoted = !is_quoted;
      } else if ((c == '\n' || c == '\r') && !is_quoted) {
        if (std::exchange(has_content, false)) cells += std::max(of_row, width);
        of_row = 1;
      }
    }
  }
};

/// The lines of a file as UTF-8.
class TextLines {
 public:
  /// Requires: `encoding` is empty or known.
  TextLines(OpenFile file, std::string begin, std::string name, std::string_view encoding)
      : file_(std::move(file)), name_(std::move(name)), raw_(std::move(begin)), read_(raw_.size()) {
    std::string_view rest = raw_;
    const std::string_view marked = fhir::take_byte_order_mark(rest);
    raw_.erase(0, raw_.size() - rest.size());
    if (!marked.empty() || !encoding.empty()) use_encoding(marked.empty() ? encoding : marked);
  }

  /// nullopt at the end.
  Result<std::optional<TextLine>> next(bool is_log) {
    TextLine out{.end_before = after_return_ ? "\r" : "\n"};
    std::string& line = out.text;
    while (true) {
      if (at_ == text_.size()) {
        TRY(const bool has_more, fill());
        if (!has_more && line.empty()) return std::optional<TextLine>{};
        if (!has_more) break;
        continue;
      }
      if (std::exchange(after_return_, false) && text_[at_] == '\n') {
        ++at_;
        out.end_before = "\r\n";
      }
      const std::size_t begin = at_;
      while (at_ < text_.size() && text_[at_] != '\n' && text_[at_] != '\r') ++at_;
      line.append(text_, begin, at_ - begin);
      if (line.size() > kLogRowBytesMax && is_log) {
        line.resize(kLogRowBytesMax);
        out.fault = "the line is longer than 1 MiB";
      } else if (line.size() > kRowBytesMax && !is_log) {
        return fail(Errc::limit_exceeded,
                    fmt::format("{}: line {} is longer than 64 KiB", name_, number_ + 1));
      }
      if (at_ == text_.size()) continue;
      after_return_ = text_[at_++] == '\r';
      break;
    }
    ++number_;
    if (!is_log && line.contains('\0')) {
      return fail(Errc::bad_utf8, fmt::format("{} is no text, or UTF-16 without its mark; {}",
                                              name_, fhir::kNameEncoding));
    }
    if (out.fault.empty() && !is_utf8(line)) return wrong_byte(number_);
    if (!out.fault.empty()) line = printable(line);
    return std::optional(std::move(out));
  }
  /// Counting is far quicker than reading. Requires: the file can be read twice.
  Result<void> check_cells_ahead(CellCounter counter, const TableLimits& limits) {
    const long begin = std::ftell(file_.get());
    counter.add(std::string_view(text_).substr(at_));
    std::string raw = raw_;
    for (bool has_more = true; has_more && raw.size() < kRowBytesMax;) {
      TRY(has_more, read_piece(file_.get(), name_, raw));
      counter.add(converter_ ? converter_->take(raw) : std::exchange(raw, {}));
      if (!has_more) counter.add("\n");
      TRY(check_limits(name_, {.cells = counter.cells}, limits));
    }
    if (std::fseek(file_.get(), begin, SEEK_SET) == 0) return ok();
    return fail(Errc::io_failed, "cannot read " + name_);
  }
  const std::string& name() const { return name_; }
  const std::string& encoding() const { return encoding_; }
  std::size_t number() const { return number_; }  ///< of the newest line, from 1
  std::size_t bytes_read() const { return read_; }

 private:
  void use_encoding(std::string_view encoding) {
    encoding_ = encoding;
    is_known_ = true;
    if (encoding != fhir::kUtf8) converter_.emplace(encoding);
  }

  Error wrong_byte(std::size_t line) const {
    return fail(Errc::bad_utf8,
                fmt::format("{}: a byte in line {} belongs to no character of {}; {}", name_, line,
                            encoding_, fhir::kNameEncoding));
  }

  Result<bool> read_more() {
    const std::size_t before = raw_.size();
    TRY(const bool has_more, read_piece(file_.get(), name_, raw_));
    read_ += raw_.size() - before;
    return has_more;
  }

  /// ASCII is the same in each encoding without a mark, so the first other byte decides.
  Result<void> find_encoding() {
    const auto first =
        std::ranges::find_if(raw_, [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
    if (first == raw_.end()) return ok();
    const auto wanted = static_cast<std::size_t>(first - raw_.begin()) + kEncodingSampleBytes;
    for (bool has_more = true; has_more && raw_.size() < wanted;) {
      TRY(has_more, read_more());
    }
    TRY(const std::string found, encoding_of_table(raw_, name_));
    use_encoding(found);
    return ok();
  }

  Result<bool> fill() {
    TRY(read_more());
    if (!is_known_) TRY(find_encoding());
    at_ = 0;
    text_ = converter_ ? converter_->take(raw_) : std::exchange(raw_, {});
    if (text_.empty() && !raw_.empty()) return wrong_byte(number_ + 1);
    return !text_.empty();
  }

  OpenFile file_;
  std::string name_;
  std::string raw_;  ///< read, and not yet in text_
  std::size_t read_;
  std::string text_;
  std::size_t at_ = 0;
  std::string encoding_ = "ASCII";
  bool is_known_ = false;
  std::optional<fhir::Converter> converter_;
  std::size_t number_ = 0;
  bool after_return_ = false;
};

std::string narrow_separators(std::string text) {
  replace_all(text, "，", ",");
  replace_all(text, "；", ";");
  return text;
}

class TextRows final : public RowSource {
 public:
  TextRows(OpenFile file, std::string begin, std::size_t size, std::string name,
           const TableRules& rules)
      : lines_(std::move(file), std::move(begin), std::move(name), rules.choices.encoding),
        size_(size),
        is_log_(rules.is_log),
        limits_(rules.limits) {}

  Result<std::optional<SheetRow>> next() override {
    if (width_ > 0 && !std::exchange(is_counted_, true) && size_ * width_ > limits_.cells)
      TRY(lines_.check_cells_ahead({.width = width_, .separator = separators_[0]}, limits_));
    TRY(const bool has_line, has_ahead(0));
    if (!has_line) return std::optional<SheetRow>{};
    SheetRow row{.line = lines_.number() - ahead_.size() + 1};
    row.fault = ahead_.front().fault;
    text_ = ahead_.front().text;
    TableCells split = split_text(text_);
    std::size_t count = 1;
    while (split.is_open && row.fault.empty()) {
      TRY(const bool has_more, has_ahead(count));
      if (!has_more || count == kLinesOfRow ||
          text_.size() > (is_log_ ? kLogRowBytesMax : kRowBytesMax)) {
        row.fault = "a quotation mark opens here and does not close";
        break;
      }
      const TextLine& more = ahead_[count++];
      text_.append(is_log_ ? more.end_before : " ").append(more.text);
      split = split_text('"' + more.text);  // only this line, or the time grows with the square
      if (split.has_loose_text || (is_whole_row(ahead_[0]) && is_whole_row(ahead_[1]))) {
        row.fault = "a quotation mark is missing in this line";
      }
    }
    if (is_log_) row.text = row.fault.empty() ? text_ : ahead_.front().text;
    if (!row.fault.empty()) {  // the lines behind it are rows of their own
      count = 1;
      text_ = ahead_.front().text;
      std::erase(text_, '"');
    }
    if (count > 1 || !row.fault.empty()) split = split_text(text_);
    ahead_.erase(ahead_.begin(), ahead_.begin() + static_cast<std::ptrdiff_t>(count));
    row.cells = std::move(split.cells);
    TRY(fit_width(row));
    return std::optional(std::move(row));
  }

  bool take_heading(SheetRow& row, const IsHeading& is_heading) override {
    // In "方式（现金，账户）" the wide comma belongs to the text.
    const bool has_note =
        text_.contains("（") && text_.find_first_of(kTableSeparators) != std::string::npos;
    const std::string text = has_note ? text_ : narrow_separators(text_);
    std::vector<std::string> cells;
    std::string_view best;
    for (const char& separator : kTableSeparators) {
      TableCells split = split_row(text, {&separator, 1});
      if (split.cells.size() <= cells.size()) continue;
      cells = std::move(split.cells);
      best = {&separator, 1};
    }
    cells.resize(std::min(cells.size(), kSheetColumnsMax));
    if (!is_heading(cells)) return false;
    width_ = cells.size();
    separators_ = best;
    has_wide_separators_ = text != text_;
    row.cells = std::move(cells);
    return true;
  }

  std::string encoding() const override { return lines_.encoding(); }
  unsigned percent_read() const override {
    return size_ == 0 ? 0 : static_cast<unsigned>(lines_.bytes_read() * 100 / size_);
  }

 private:
  Result<bool> has_ahead(std::size_t index) {
    if (index < ahead_.size()) return true;
    TRY(std::optional<TextLine> line, lines_.next(is_log_));
    if (!line) return false;
    for (const std::string_view space : {"\u3000", "\u00A0"}) {
      if (!is_log_) replace_all(line->text, space, " ");
    }
    ahead_.push_back(*std::move(line));
    return true;
  }
  /// Two stray quotation marks must not join the rows between them.
  bool is_whole_row(const TextLine& line) const {
    return width_ > 2 &&
           static_cast<std::size_t>(std::ranges::count(line.text, separators_[0])) + 1 == width_;
  }
  Result<void> fit_width(SheetRow& row) const {
    std::vector<std::string>& cells = row.cells;
    if (is_log_) {
      for (std::string& cell : cells) std::erase(cell, '\0');
    }
    const std::size_t most = is_log_ && width_ > 0 ? width_ : kSheetColumnsMax;
    if (cells.size() <= most) return ok();
    while (cells.size() > most && cells.back().empty()) cells.pop_back();
    if (cells.size() > most && !is_log_) {
      return fail(Errc::limit_exceeded,
                  fmt::format("{}: line {} has more than 1,024 cells; are its line ends lost?",
                              lines_.name(), row.line));
    }
    if (cells.size() > most && row.fault.empty())
      row.fault = "it has more cells than the heading; put texts in quotation marks";
    cells.resize(most);
    cells.shrink_to_fit();
    return ok();
  }
  TableCells split_text(const std::string& text) const {
    return has_wide_separators_ ? split_row(narrow_separators(text), separators_)
                                : split_row(text, separators_);
  }

  TextLines lines_;
  std::size_t size_;
  bool is_log_;
  TableLimits limits_;
  bool is_counted_ = false;
  std::size_t width_ = 0;  ///< of the heading
  std::deque<TextLine> ahead_;
  std::string text_;  ///< of the newest row
  std::string_view separators_ = kTableSeparators;
  bool has_wide_separators_ = true;
};

}  // namespace

Result<bool> read_piece(std::FILE* file, const std::string& name, std::string& out) {
  constexpr std::size_t kPieceBytes = 64 * 1024;
  const std::size_t before = out.size();
  out.resize(before + kPieceBytes);
  out.resize(before + std::fread(out.data() + before, 1, kPieceBytes, file));
  if (std::ferror(file) != 0) return fail(Errc::io_failed, "cannot read " + name);
  return out.size() > before;
}

std::unique_ptr<RowSource> text_rows(OpenFile file, std::string begin, std::size_t size,
                                     std::string name, const TableRules& rules) {
  return std::make_unique<TextRows>(std::move(file), std::move(begin), size, std::move(name),
                                    rules);
}

}  // namespace baolian::input
