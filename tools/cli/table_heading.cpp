#include "cli/table_heading.h"

#include <algorithm>
#include <array>

#include "core/normalized_text.h"

namespace baolian::cli {
namespace {

template <std::size_t N>
bool has_any(std::string_view text, const std::array<std::string_view, N>& words) {
  return std::any_of(words.begin(), words.end(), [&](std::string_view word) {
    return text.find(word) != std::string_view::npos;
  });
}

/// "证件号码", but not "证件类型". Requires: normalized text, here and below.
bool names_document(std::string_view cell) {
  constexpr std::array<std::string_view, 2> kDocument{"证件", "身份"};
  constexpr std::array<std::string_view, 7> kEnglish{
      "IDNUMBER", "IDNO", "IDCARD", "NATIONALID", "PERSONNUMBER", "PERSONID", "RESIDENTNUMBER"};
  const bool is_number = cell.find("号") != std::string_view::npos || cell.ends_with("身份证");
  return (is_number && has_any(cell, kDocument)) || has_any(cell, kEnglish);
}

bool names_insured(std::string_view cell) {
  constexpr std::array<std::string_view, 10> kInsured{"被保",    "参保人", "投保人员", "学生",
                                                      "子女",    "儿童",   "新生儿",   "INSURED",
                                                      "STUDENT", "CHILD"};
  return has_any(cell, kInsured);
}

bool names_other_person(std::string_view cell) {
  constexpr std::array<std::string_view, 21> kOthers{
      "投保人", "监护",   "缴费",         "家长",     "父",      "母",          "配偶",
      "联系",   "户主",   "受益",         "经办",     "代办",    "申请",        "负责",
      "PAYER",  "PARENT", "POLICYHOLDER", "GUARDIAN", "CONTACT", "BENEFICIARY", "APPLICANT"};
  return has_any(cell, kOthers) && !names_insured(cell);
}

/// "被保险人号码": persons' numbers in a table that does not name the document.
bool names_number(std::string_view cell) {
  constexpr std::array<std::string_view, 2> kNumber{"号码", "NUMBER"};
  constexpr std::array<std::string_view, 8> kOfThings{"电话", "手机", "联系",  "卡",
                                                      "保单", "发票", "PHONE", "CONTACT"};
  return has_any(cell, kNumber) && !has_any(cell, kOfThings) &&
         (names_insured(cell) || names_other_person(cell));
}

}  // namespace

std::optional<TableHeading> read_heading(std::string_view row) {
  TableHeading out;
  std::vector<std::string> cells;
  for (const char separator : kTableSeparators) {
    TableCells split = split_row(row, {&separator, 1});
    if (split.cells.size() <= cells.size()) continue;
    cells = std::move(split.cells);
    out.separator = separator;
  }
  for (std::string& cell : cells) cell = normalized(cell);
  const auto columns = [&](auto... conditions) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      if ((conditions(cells[i]) && ...)) found.push_back(i);
    }
    return found;
  };
  const auto is_no_other = [](std::string_view cell) { return !names_other_person(cell); };
  const auto is_number = columns(names_document).empty() ? names_number : names_document;
  const std::vector<std::size_t> numbers = columns(is_number);
  const auto named = cells.size() - static_cast<std::size_t>(
                                        std::count(cells.begin(), cells.end(), std::string()));
  if (numbers.empty() || named < 2) return std::nullopt;
  out.columns = columns(is_number, is_no_other);
  // Only the policyholder's number: the insured person, who has a column, has none.
  if (out.columns.empty()) out.columns = columns(names_insured);
  if (out.columns.empty()) out.columns = numbers;
  if (out.columns != numbers) out.width = cells.size();
  return out;
}

std::string leaving_mark(const std::vector<std::string>& cells) {
  constexpr std::array<std::string_view, 6> kMarks{"减员", "减少", "减保", "离职", "退保", "停保"};
  for (const std::string& cell : cells) {
    const std::string text = normalized(cell);
    if (std::find(kMarks.begin(), kMarks.end(), text) != kMarks.end()) return text;
  }
  return {};
}

}  // namespace baolian::cli
