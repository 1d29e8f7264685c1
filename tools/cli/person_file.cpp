#include "cli/person_file.h"

#include <fmt/format.h>
#include <iconv.h>

#include <algorithm>
#include <cctype>

#include "attestation/person_number.h"
#include "ledger/genesis.h"
#include "node/attestation/authorization_codes.h"
#include "vault/subject_keys.h"

namespace baolian::cli {
namespace {

constexpr std::size_t kBufferBytes = 64 * 1024;
constexpr std::size_t kLineBytesMax = 64 * 1024;
constexpr std::size_t kShownRefusals = 5;
constexpr std::size_t kDigitsOfNumber = 8;  // fewer are an age, a date or a count
constexpr std::size_t kLongNumber = 15;     // more than a telephone number has
constexpr std::size_t kRowsAboveHeading = 20;
constexpr std::size_t kLinesOfRow = 100;
constexpr std::size_t kGenuineZeros = 300;  // one in 1,100 numbers ends in 000; in more, many do
constexpr std::string_view kRounded =
    "a spreadsheet rounded the number; give its column the format text and enter the number again";

void append_utf8(std::string& out, std::uint32_t point) {
  if (point < 0x80) {
    out.push_back(static_cast<char>(point));
  } else if (point < 0x800) {
    out.push_back(static_cast<char>(0xC0 | (point >> 6)));
    out.push_back(static_cast<char>(0x80 | (point & 0x3F)));
  } else if (point < 0x10000) {
    out.push_back(static_cast<char>(0xE0 | (point >> 12)));
    out.push_back(static_cast<char>(0x80 | ((point >> 6) & 0x3F)));
    out.push_back(static_cast<char>(0x80 | (point & 0x3F)));
  } else {
    out.push_back(static_cast<char>(0xF0 | (point >> 18)));
    out.push_back(static_cast<char>(0x80 | ((point >> 12) & 0x3F)));
    out.push_back(static_cast<char>(0x80 | ((point >> 6) & 0x3F)));
    out.push_back(static_cast<char>(0x80 | (point & 0x3F)));
  }
}

/// nullopt for bytes that GB18030 does not have.
std::optional<std::string> from_gb18030(std::string line) {
  static const iconv_t converter = iconv_open("UTF-8", "GB18030");
  if (converter == iconv_t(-1)) return std::nullopt;
  std::string out(line.size() * 2, '\0');  // two bytes become three at most
  char* from = line.data();
  std::size_t from_left = line.size();
  char* to = out.data();
  std::size_t to_left = out.size();
  iconv(converter, nullptr, nullptr, nullptr, nullptr);
  if (iconv(converter, &from, &from_left, &to, &to_left) == static_cast<std::size_t>(-1)) {
    return std::nullopt;
  }
  out.resize(out.size() - to_left);
  return out;
}

void replace_all(std::string& text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at)) {
    text.replace(at, from.size(), to);
  }
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }

std::size_t count_digits(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), is_digit));
}

std::string narrow_separators(std::string text) {
  replace_all(text, "，", ",");
  replace_all(text, "；", ";");
  return text;
}

/// "4.40301E+17": a spreadsheet took the number for an amount and lost its last digits.
bool is_rounded(std::string_view cell) {
  const std::size_t e = cell.find_first_of("eE");
  return e != std::string_view::npos && e + 1 < cell.size() && cell[e + 1] == '+' &&
         count_digits(cell) >= 3;
}

/// "2026-12-01 - 2027-11-30" has as many digits as a number may have.
std::string without_dates(std::string_view cell) {
  std::string out;
  std::size_t at = 0;
  const auto digits = [&] {
    const std::size_t begin = at;
    while (at < cell.size() && is_digit(cell[at])) ++at;
    return at - begin;
  };
  const auto is_between = [&] {
    constexpr std::string_view kBetween = "-/.";
    return at < cell.size() && kBetween.find(cell[at++]) != std::string_view::npos;
  };
  while (at < cell.size()) {
    const std::size_t begin = at;
    if (!is_digit(cell[at])) {
      out.push_back(cell[at++]);
      continue;
    }
    const std::size_t year = digits();
    const std::size_t behind_year = at;
    const auto is_part = [](std::size_t count) { return count == 1 || count == 2; };
    const bool begins = year == 4 && !out.ends_with('-');  // not "999999-1988-06-15-0011"
    if (begins && is_between() && is_part(digits()) && is_between() && is_part(digits()) &&
        (at == cell.size() || cell[at] != '-')) {
      out.push_back(' ');
      continue;
    }
    at = behind_year;
    out += cell.substr(begin, at - begin);
  }
  return out;
}

/// A passport number behind the three letters of its country (docs/fhir-profile.md). Requires:
/// a normalized number.
bool is_passport(std::string_view number) {
  constexpr std::size_t kCountry = 3;
  constexpr std::size_t kLengthMin = 8;
  constexpr std::size_t kDigitsMin = 4;
  const auto is_letter = [](char c) { return c >= 'A' && c <= 'Z'; };
  return number.size() >= kLengthMin && count_digits(number) >= kDigitsMin &&
         std::all_of(number.begin(), number.begin() + kCountry, is_letter);
}

/// The longest part of digits, the last of which may be an X. Requires: a normalized number.
std::string_view longest_digits(std::string_view number) {
  std::string_view out;
  for (std::size_t at = 0; at < number.size();) {
    const std::size_t begin = at;
    while (at < number.size() && is_digit(number[at])) ++at;
    if (at > begin && at < number.size() && number[at] == 'X') ++at;
    if (at - begin > out.size()) out = number.substr(begin, at - begin);
    if (at == begin) ++at;
  }
  return out;
}

bool has_long_number(const std::vector<std::string>& cells) {
  return std::any_of(cells.begin(), cells.end(), [](const std::string& cell) {
    return is_rounded(cell) ||
           longest_digits(vault::normalize_person_id(without_dates(cell))).size() >= kLongNumber;
  });
}

bool is_blank(std::string_view line) {
  return std::none_of(line.begin(), line.end(), [](char c) {
    return static_cast<std::uint8_t>(c) >= 0x80 || std::isalnum(static_cast<unsigned char>(c)) != 0;
  });
}

struct FoundPerson {
  std::string person;
  std::string reason;
  bool has_number = false;  ///< something that was meant as one
  bool may_be_rounded = false;
};

/// The numbers in the cells of a line. Resident numbers count before others, which may be the
/// number of a policy or a telephone.
class PersonFinder {
 public:
  explicit PersonFinder(const std::vector<std::string>& systems) : systems_(systems) {}

  void look_at(const std::string& cell) {
    if (is_rounded(cell)) {
      wrong_ = kRounded;
      out_.has_number = true;
      return;
    }
    const std::string number = vault::normalize_person_id(without_dates(cell));
    if (count_digits(number) < kDigitsOfNumber && !is_passport(number)) return;
    const std::string_view digits = longest_digits(number);
    const auto person = node::read_person_number(number, systems_);
    if (person) {
      add(*person);
    } else if (!look_at_words(cell)) {
      const std::string reason(fhir::has_resident_form(number) && is_cut(number)
                                   ? kRounded
                                   : std::string_view(person.error().context));
      // One digit short or wrong: not to be replaced by the number of a parent beside it.
      const bool has_letter = number.size() == 18 && count_digits(number) >= kLongNumber;
      if (digits.size() == 17 || digits.size() == 18 || has_letter) wrong_ = reason;
      if (out_.reason.empty() || digits.size() >= kLongNumber) out_.reason = reason;
      if (!is_ascii(number) && digits.size() < kLongNumber) return;  // a telephone in a title
    }
    out_.has_number = true;
  }

  FoundPerson take() {
    const auto& found = residents_.empty() ? others_ : residents_;
    if (!wrong_.empty()) {
      out_.reason = wrong_;
    } else if (found.size() == 1) {
      const PersonNumber& one = found.front();
      out_.person = one.number;
      out_.may_be_rounded = fhir::has_resident_form(one.number) && is_cut(one.number);
      out_.reason = out_.may_be_rounded && !one.defect.empty() ? kRounded : one.defect;
    } else if (found.size() > 1) {
      out_.reason = "the line has the numbers of several persons";
    } else if (out_.reason.empty()) {
      out_.reason = "the line has no person's number";
    }
    return std::move(out_);
  }

 private:
  using PersonNumber = fhir::PersonNumber;
  static bool is_cut(std::string_view number) { return number.ends_with("000"); }
  static bool is_ascii(std::string_view text) {
    return std::all_of(text.begin(), text.end(),
                       [](char c) { return static_cast<std::uint8_t>(c) < 0x80; });
  }

  void add(const PersonNumber& person) {
    auto& list = fhir::has_resident_form(person.number) ? residents_ : others_;
    const bool is_known = std::any_of(list.begin(), list.end(), [&](const PersonNumber& one) {
      return one.number == person.number;
    });
    if (!is_known) list.push_back(person);
  }

  /// "999999198806150011 陈示例": only what has a check character is sure to be a number of its
  /// own.
  bool look_at_words(const std::string& cell) {
    bool found = false;
    for (std::size_t begin = 0; begin < cell.size();) {
      const std::size_t end = std::min(cell.find(' ', begin), cell.size());
      const std::string word = vault::normalize_person_id(cell.substr(begin, end - begin));
      begin = end + 1;
      const auto person = node::read_person_number(word, systems_);
      if (!person || person->number.size() != 18) continue;
      add(*person);
      found = true;
    }
    return found;
  }

  const std::vector<std::string>& systems_;
  FoundPerson out_;
  std::string wrong_;
  std::vector<PersonNumber> residents_;
  std::vector<PersonNumber> others_;
};

FoundPerson find_person(const std::vector<std::string>& cells,
                        const std::vector<std::string>& systems, bool has_codes) {
  PersonFinder finder(systems);
  for (const std::string& cell : cells) {
    if (!has_codes || !node::read_code(cell)) finder.look_at(cell);
  }
  return finder.take();
}

FoundPerson find_insured(const std::vector<std::string>& cells, const TableHeading& heading,
                         const std::vector<std::string>& systems) {
  FoundPerson out;
  std::vector<std::string> numbers;
  for (const std::size_t column : heading.columns) {
    if (column >= cells.size() || count_digits(vault::normalize_person_id(cells[column])) == 0) {
      out.reason = "the line lacks the insured person's number";
      return out;
    }
    numbers.push_back(cells[column]);
  }
  for (std::size_t i = heading.width.value_or(cells.size()); i < cells.size(); ++i) {
    if (cells[i].empty()) continue;
    out.reason = "the line has more cells than the heading";
    return out;
  }
  return find_person(numbers, systems, /*has_codes=*/false);
}

struct CodeLine {
  std::string person;
  std::string code;
  std::string reason;  ///< why there is none
};

/// The code in a line with a person's number.
CodeLine find_code(PersonFile::Line line) {
  constexpr std::size_t kCodeLike = 10;  // characters: fewer are a name or a date
  CodeLine out{std::move(line.person), "", ""};
  if (out.person.empty()) {
    out.reason = std::move(line.reason);
    return out;
  }
  std::string error = "the line has no code";
  for (const auto& cell : line.cells) {
    const std::string text = vault::normalize_person_id(cell);
    if (text == out.person || text.size() < kCodeLike) continue;
    const auto code = node::read_code(text);
    if (!code) {
      error = code.error().context;
    } else if (!out.code.empty()) {
      out.reason = "the line has several codes";
    } else {
      out.code = code->symbols;
    }
  }
  if (out.code.empty()) out.reason = error;
  return out;
}

}  // namespace

Result<TextLines> TextLines::open(const std::string& path) {
  TextLines out;
  out.path_ = path == "-" ? "standard input" : path;
  out.file_.reset(path == "-" ? stdin : std::fopen(path.c_str(), "rb"));
  if (!out.file_) return fail(Errc::io_failed, "cannot open " + path);
  out.buffer_.resize(kBufferBytes);
  if (!out.fill() && std::ferror(out.file_.get()) != 0) {
    return fail(Errc::io_failed, "cannot read " + path);
  }
  const std::string_view begin(out.buffer_.data(), out.size_);
  if (begin.starts_with("PK\x03\x04") || begin.starts_with("\xD0\xCF\x11\xE0")) {
    return fail(Errc::bad_utf8, out.path_ + " is a spreadsheet program's own file; save it as CSV");
  }
  out.detect();
  return out;
}

void TextLines::detect() {
  const std::string_view begin(buffer_.data(), size_);
  if (begin.starts_with("\xEF\xBB\xBF")) at_ = 3;
  if (begin.starts_with("\x84\x31\x95\x33")) at_ = 4;
  if (begin.starts_with("\xFF\xFE")) encoding_ = Encoding::utf16_little;
  if (begin.starts_with("\xFE\xFF")) encoding_ = Encoding::utf16_big;
  if (encoding_ != Encoding::bytes) at_ = 2;
}

bool TextLines::fill() {
  at_ = 0;
  size_ = std::fread(buffer_.data(), 1, buffer_.size(), file_.get());
  return size_ > 0;
}

int TextLines::take_byte() {
  if (at_ == size_ && !fill()) return -1;
  return static_cast<std::uint8_t>(buffer_[at_++]);
}

std::string TextLines::take_character() {
  const int first = take_byte();
  if (first < 0) return {};
  std::string out;
  if (encoding_ == Encoding::bytes) {
    out.push_back(static_cast<char>(first));
    return out;
  }
  const auto unit = [&](int a) {
    const int b = std::max(take_byte(), 0);
    return static_cast<std::uint32_t>(encoding_ == Encoding::utf16_little ? a | (b << 8)
                                                                          : (a << 8) | b);
  };
  std::uint32_t point = unit(first);
  if (point >= 0xD800 && point < 0xDC00) {
    const int next = take_byte();
    if (next >= 0) point = 0x10000 + ((point - 0xD800) << 10) + ((unit(next) - 0xDC00) & 0x3FF);
  }
  append_utf8(out, point);
  return out;
}

Result<std::optional<std::string>> TextLines::next() {
  std::string line;
  std::string character = take_character();
  if (after_return_ && character == "\n") character = take_character();
  after_return_ = false;
  if (character.empty()) {
    if (std::ferror(file_.get()) != 0) return fail(Errc::io_failed, "cannot read " + path_);
    return std::optional<std::string>{};
  }
  ++number_;
  for (; !character.empty() && character != "\n" && character != "\r";
       character = take_character()) {
    line += character;
    if (line.size() > kLineBytesMax) {
      return fail(Errc::limit_exceeded,
                  fmt::format("{}: line {} is longer than 64 KiB", path_, number_));
    }
  }
  after_return_ = character == "\r";
  if (line.find('\0') != std::string::npos) {
    return fail(Errc::bad_utf8,
                path_ + " is no text, or UTF-16 without its mark; save it as UTF-8");
  }
  if (is_utf8(line)) return std::optional(std::move(line));
  auto converted = from_gb18030(std::move(line));
  if (!converted) {
    return fail(Errc::bad_utf8,
                fmt::format("{}: line {} is neither UTF-8 nor GB18030; save the file as UTF-8",
                            path_, number_));
  }
  return converted;
}

Result<PersonFile> PersonFile::open(const std::string& path, std::vector<std::string> systems,
                                    Content content) {
  TRY(TextLines lines, TextLines::open(path));
  PersonFile out(std::move(lines), std::move(systems), content);
  TRY(out.read_head());
  return out;
}

Result<void> PersonFile::read_head() {
  while (head_.size() < kRowsAboveHeading) {
    TRY(std::optional<Row> row, read_row());
    if (!row) return ok();
    if (row->reason.empty() && !has_long_number(row->cells)) {
      heading_ = read_heading(narrow_separators(row->text));
    }
    if (heading_) {
      heading_text_ = std::move(row->text);
      break;
    }
    head_.push_back(*std::move(row));
  }
  if (!heading_) return ok();
  std::erase_if(head_, [this](const Row& row) {
    return row.reason.empty() && find_person(row.cells, systems_, has_codes()).person.empty();
  });
  for (Row& row : head_) {
    if (row.reason.empty()) row.reason = "a person's number stands above the table's heading";
  }
  return ok();
}

Result<std::optional<PersonFile::Row>> PersonFile::read_row() {
  const std::string_view separators =
      heading_ ? std::string_view(heading_->separator) : kTableSeparators;
  // In a table whose heading has plain commas, a wide one belongs to the text.
  const bool has_wide = !heading_ || narrow_separators(heading_text_) != heading_text_;
  Row row;
  TableCells split;
  for (std::size_t lines = 0; lines == 0 || split.is_open; ++lines) {
    TRY(std::optional<std::string> text, lines_.next());
    if (!text && lines == 0) return std::optional<Row>{};
    if (!text || lines == kLinesOfRow || row.text.size() > kLineBytesMax) {
      row.reason = "a quotation mark opens here and does not close";
      break;
    }
    if (lines == 0) row.line = lines_.number();
    for (const std::string_view space : {"\u3000", "\u00A0"}) replace_all(*text, space, " ");
    row.text += (lines == 0 ? "" : " ") + *text;
    split = split_row(has_wide ? narrow_separators(row.text) : row.text, separators);
    if (lines > 0 && split.has_loose_text) {
      row.reason = "a quotation mark is missing in the lines from here to " +
                   std::to_string(lines_.number());
    }
  }
  row.cells = std::move(split.cells);
  const std::size_t space = row.cells[0].find(' ');
  if (content_ == Content::persons_and_codes && row.cells.size() == 1 &&
      space != std::string::npos) {
    row.cells = {row.cells[0].substr(0, space), row.cells[0].substr(space + 1)};
  }
  return std::optional(std::move(row));
}

Result<std::optional<PersonFile::Row>> PersonFile::take_row() {
  if (head_.empty()) return read_row();
  std::optional<Row> out = std::move(head_.front());
  head_.pop_front();
  return out;
}

Result<std::optional<PersonFile::Line>> PersonFile::next() {
  while (true) {
    TRY(std::optional<Row> row, take_row());
    if (!row) return std::optional<Line>{};
    if (!row->reason.empty()) {
      return std::optional(Line{row->line, "", std::move(row->reason), false, {}});
    }
    if (is_blank(row->text) || row->text == heading_text_) continue;
    if (is_about_list(row->cells) && !has_long_number(row->cells)) continue;
    FoundPerson found = heading_ ? find_insured(row->cells, *heading_, systems_)
                                 : find_person(row->cells, systems_, has_codes());
    // Without a heading, titles stand above the first number.
    if (!heading_ && !has_begun_ && found.person.empty() && !found.has_number) continue;
    has_begun_ = true;
    if (const std::string mark = leaving_mark(row->cells); !mark.empty()) {
      found.reason = "the list reports that this person leaves (" + mark + ")";
    }
    return std::optional(Line{row->line, std::move(found.person), std::move(found.reason),
                              found.may_be_rounded, std::move(row->cells)});
  }
}

Result<std::vector<std::string>> person_systems(const Context& context) {
  TRY(ledger::Genesis genesis, context.genesis());
  return std::move(genesis.person_id_systems);
}

Result<std::vector<std::string>> read_persons(const Context& context, const std::string& path) {
  TRY(std::vector<std::string> systems, person_systems(context));
  TRY(PersonFile file, PersonFile::open(path, std::move(systems)));
  return persons_to_enrol(file, path);
}

Result<std::vector<std::string>> persons_to_enrol(PersonFile& file, const std::string& path) {
  std::vector<std::string> out;
  std::map<std::size_t, std::string> refused;
  std::vector<std::size_t> zeros;
  while (true) {
    TRY(std::optional<PersonFile::Line> line, file.next());
    if (!line) break;
    if (line->may_be_rounded) zeros.push_back(line->line);
    if (line->reason.empty()) {
      out.push_back(std::move(line->person));
    } else {
      refused.emplace(line->line, std::move(line->reason));
    }
  }
  if (zeros.size() * kGenuineZeros > out.size() + refused.size()) {
    for (const std::size_t line : zeros) refused.emplace(line, kRounded);
  }
  if (!refused.empty()) {
    std::string shown;
    std::size_t count = 0;
    for (const auto& [line, reason] : refused) {
      if (++count > kShownRefusals) break;
      shown += fmt::format("\n  line {}: {}", line, reason);
    }
    return fail(Errc::bad_argument,
                fmt::format("{}: refused lines: {}; nothing was sent{}{}", path, refused.size(),
                            shown, count > kShownRefusals ? "\n  ..." : ""));
  }
  if (out.empty()) return fail(Errc::bad_argument, path + ": there is no person's number in it");
  return out;
}

Result<std::string> check_person(const std::vector<std::string>& systems, const std::string& number,
                                 const std::string& option) {
  auto person = node::read_person_number(number, systems);
  if (person) return std::move(person->number);
  return fail(Errc::bad_argument,
              fmt::format("{}: {}; nothing was sent", option, person.error().context));
}

Result<std::string> read_one_person(const Context& context, const std::string& number,
                                    const std::string& path) {
  if (number.empty() == path.empty()) {
    return fail(Errc::bad_argument, "name the person with --person or --person-file");
  }
  if (path.empty()) return number;  // the node checks it
  TRY(const std::vector<std::string> persons, read_persons(context, path));
  if (persons.size() != 1) {
    return fail(Errc::bad_argument,
                fmt::format("{}: one person is needed, there are {}", path, persons.size()));
  }
  return persons.front();
}

Result<std::map<std::string, std::string>> read_codes(const Context& context,
                                                      const std::string& path) {
  TRY(std::vector<std::string> systems, person_systems(context));
  TRY(PersonFile file,
      PersonFile::open(path, std::move(systems), PersonFile::Content::persons_and_codes));
  std::map<std::string, std::string> out;
  while (true) {
    TRY(std::optional<PersonFile::Line> line, file.next());
    if (!line) break;
    const std::size_t number = line->line;
    const CodeLine found = find_code(*std::move(line));
    if (!found.reason.empty()) {
      return fail(Errc::bad_argument,
                  fmt::format("{}: line {}: {}; nothing was sent", path, number, found.reason));
    }
    out[found.person] = found.code;
  }
  if (out.empty()) return fail(Errc::bad_argument, path + ": there is no code in it");
  return out;
}

Result<std::string> read_one_code(const std::string& path) {
  TRY(TextLines lines, TextLines::open(path));
  std::string found;
  while (true) {
    TRY(const std::optional<std::string> text, lines.next());
    if (!text) break;
    if (is_blank(*text)) continue;
    if (!found.empty()) return fail(Errc::bad_argument, path + ": one code is needed");
    const auto code = node::read_code(split_row(*text, "").cells[0]);
    if (!code) return fail(Errc::bad_argument, path + ": " + code.error().context);
    found = code->symbols;
  }
  if (found.empty()) return fail(Errc::bad_argument, path + ": there is no code in it");
  return found;
}

}  // namespace baolian::cli
