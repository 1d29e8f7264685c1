#include "input/lists/list_heading.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/normalized_text.h"
#include "input/sheet.h"
#include "input/table.h"
#include "input/table_cells.h"
#include "vault/subject_keys.h"

namespace baolian::input {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// "证件号码", but not "证件类型". Requires: normalized text, here and below.
bool names_document(std::string_view cell) {
  const Words kDocument{"证件", "身份"};
  const Words kEnglish{"IDNUMBER",     "IDNO",     "IDCARD",        "NATIONALID",
                       "PERSONNUMBER", "PERSONID", "RESIDENTNUMBER"};
  const bool is_number = cell.find("号") != std::string_view::npos || cell.ends_with("身份证");
  return (is_number && has_any(cell, kDocument)) || has_any(cell, kEnglish);
}

/// "学生家长" is a parent.
bool names_guardian(std::string_view cell) {
  return has_any(cell, {"监护", "家长", "父", "母", "GUARDIAN", "PARENT"}) &&
         !has_any(cell, {"被监护"});
}

bool names_payer(std::string_view cell) {
  return has_any(cell, {"缴费", "付款", "扣款", "授权", "PAYER"});
}

bool names_insured(std::string_view cell) {
  const Words kInsured{"被保",   "参保人",  "投保人员", "学生",  "子女",  "儿童",
                       "新生儿", "INSURED", "STUDENT",  "CHILD", "被监护"};
  return has_any(cell, kInsured) && !names_guardian(cell);
}

bool names_other_person(std::string_view cell) {
  const Words kOthers{"投保人",  "监护",        "缴费",     "家长",   "父",           "母",
                      "配偶",    "联系",        "户主",     "受益",   "经办",         "代办",
                      "申请",    "负责",        "PAYER",    "PARENT", "POLICYHOLDER", "GUARDIAN",
                      "CONTACT", "BENEFICIARY", "APPLICANT"};
  return (has_any(cell, kOthers) || names_payer(cell)) && !names_insured(cell);
}

/// "被保险人号码": persons' numbers in a table that does not name the document.
bool names_number(std::string_view cell) {
  const Words kNumber{"号码", "NUMBER"};
  const Words kOfThings{"电话", "手机", "联系", "卡", "保单", "发票", "PHONE", "CONTACT"};
  return has_any(cell, kNumber) && !has_any(cell, kOfThings) &&
         (names_insured(cell) || names_other_person(cell));
}

bool names_name(std::string_view cell) {
  return (has_any(cell, {"姓名", "名字"}) && !names_other_person(cell)) ||
         is_any(cell, {"参保人", "参保人员", "被保险人", "被保人", "学生", "NAME", "FULLNAME"});
}

bool names_day(std::string_view cell) {
  return has_any(cell, {"日期", "时间", "年月", "月份", "期间", "期限", "起期", "止期", "DATE"}) ||
         cell.ends_with("日") || cell.ends_with("DAY");
}

std::optional<ListColumn> other_column(std::string_view cell) {
  if (names_name(cell)) return ListColumn::name;
  if (has_any(cell, {"出生日", "出生年", "出生时", "生日", "BIRTH"})) {
    return names_other_person(cell) ? std::nullopt : std::optional(ListColumn::birth);
  }
  if (has_any(cell,
              {"缴费方式", "支付方式", "付款方式", "保费来源", "缴费来源", "PREMIUMSOURCE"}) ||
      cell == "SOURCE") {
    return ListColumn::source;
  }
  if (has_any(cell, {"版本", "人员类别", "人员类型", "档次", "PREMIUMCLASS"}) || cell == "CLASS") {
    return ListColumn::premium_class;
  }
  if (has_any(cell, {"金额", "保费", "保险费", "PREMIUM", "AMOUNT"})) {
    const bool is_of_cover = has_any(cell, {"保险金额", "保障", "赔", "余额", "INSURED"});
    return is_of_cover ? std::nullopt : std::optional(ListColumn::amount);
  }
  if (has_any(cell, {"生效日", "生效时", "起保", "保险起期", "增员日", "增员时", "FIRSTDAY",
                     "STARTDATE"}) ||
      cell == "FROM") {
    return ListColumn::from;
  }
  const Words kLastDay{"终止日", "终止时", "截止日",  "到期日",  "保险止期", "离校日", "离职日",
                       "死亡日", "身故日", "LASTDAY", "ENDDATE", "离校时",   "离职时", "死亡时",
                       "身故时", "减员日", "减员时",  "停保日",  "停保时",   "退保日", "退保时"};
  if ((has_any(cell, kLastDay) && !has_any(cell, {"证", "合同", "缴"})) || cell == "TO")
    return ListColumn::to;
  if (has_any(cell, {"增减", "变动", "变更类型", "CHANGE"}) && !names_day(cell)) {
    return ListColumn::change;
  }
  if (has_any(cell, {"区县", "县区", "区/县", "参保地", "COUNTY", "DISTRICT"})) {
    return ListColumn::county;
  }
  return std::nullopt;
}

/// Days that never say when cover begins or ends.
bool names_harmless_day(std::string_view title) {
  return has_any(title, {"出生", "生日", "入职", "入司", "入学", "参加工作", "证件", "身份证",
                         "护照", "BIRTH", "HIRE"});
}

/// Words of two characters: one alone is also part of names and places.
bool says_leaving(std::string_view text) {
  return has_any(text, {"减员", "减少", "减保", "离职",   "离校",   "退保", "停保", "停缴",
                        "身故", "死亡", "去世", "转出",   "转学",   "休学", "退学", "辞职",
                        "辞退", "终止", "解除", "取消",   "删除",   "注销", "退费", "退款",
                        "作废", "暂停", "放弃", "不参保", "不续保", "未缴"}) ||
         is_any(text, {"减", "LEAVE", "LEAVES", "LEFT", "REMOVE", "REMOVED", "DELETE", "DIED",
                       "CANCEL", "CANCELLED", "TERMINATED"});
}

bool says_joining(std::string_view text) {
  return has_any(text, {"增员", "新增", "增加", "加保", "转入"}) ||
         is_any(text, {"增", "续保", "参保", "在职", "在读", "不变", "ADD", "JOIN", "NEW"});
}

/// Also "是" under "是否离职", and "否" under "是否参保".
ListedChange change_in(std::string_view title, std::string_view text) {
  const bool is_yes = is_any(text, {"是", "√", "Y", "YES"});
  if (is_yes || is_any(text, {"否", "×", "N", "NO"})) {
    const bool asks_to_stay = has_any(title, {"参保", "投保", "续保", "缴费", "在职", "在读"});
    if (!says_leaving(title) && !asks_to_stay) return ListedChange::unknown;
    return is_yes == says_leaving(title) ? ListedChange::leaves : ListedChange::joins_or_stays;
  }
  if (says_leaving(text)) return ListedChange::leaves;
  return says_joining(text) ? ListedChange::joins_or_stays : ListedChange::unknown;
}

struct DigitsInText {
  std::string_view digits{};
  std::string_view behind{};  ///< up to the next digit

  bool is_year() const { return digits.size() == 4 && digits.starts_with("20"); }
  bool is_short() const { return digits.size() == 1 || digits.size() == 2; }
};

std::vector<DigitsInText> digits_in(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789";
  std::vector<DigitsInText> out;
  for (std::size_t at = text.find_first_of(kDigits); at < text.size();) {
    const std::size_t end = std::min(text.find_first_not_of(kDigits, at), text.size());
    const std::size_t next = std::min(text.find_first_of(kDigits, end), text.size());
    out.push_back({text.substr(at, end - at), text.substr(end, next - end)});
    at = next;
  }
  return out;
}

/// Also within a remark, or only a month. Bare digits need a title that fits: 46388 is a day for a
/// spreadsheet, and the serial number of a line.
bool has_day(std::string_view title, std::vector<DigitsInText> found) {
  if (found.empty() || names_day(title)) return !found.empty();
  found.resize(found.size() + 2);
  for (std::size_t i = 0; i + 2 < found.size(); ++i) {
    const DigitsInText& one = found[i];
    const DigitsInText& next = found[i + 1];
    if (one.is_short() && one.behind.starts_with("月")) return true;
    if (one.digits.size() == 8 && one.digits.starts_with("20") && read_day(one.digits) &&
        !has_any(title, {"号", "电话", "NUMBER", "PHONE"})) {
      return true;
    }
    if (!next.is_short() || !is_any(one.behind, {"-", "/", "."})) continue;
    const bool has_three = next.behind == one.behind;
    if (one.is_year() && (has_three || one.behind != ".")) return true;
    if (one.is_short() && has_three && (found[i + 2].is_year() || one.behind == "/")) return true;
  }
  return false;
}

bool has_other_day(std::string_view title, std::string_view cell, std::string_view text,
                   const LineAction& action) {
  const std::vector<DigitsInText> found = digits_in(text);
  if (!has_day(title, found) || names_harmless_day(title) || may_mean_day(cell, action.first_day) ||
      may_mean_day(cell, action.last_day)) {
    return false;
  }
  if (says_leaving(title)) return true;  // also long ago
  if (const auto day = read_day(cell)) return *day >= action.history_before;
  std::string_view year;
  for (const DigitsInText& one : found) {
    if (one.digits.size() == 4) year = std::max(year, one.digits);
  }
  const auto latest = read_day(std::string(year) + "-12-31");
  return !latest || *latest >= action.history_before;
}

constexpr std::string_view kDoubtfulDay = "a day";
constexpr std::string_view kDoubtfulChange = "a word for joining or leaving";

/// What the cell has that does not fit the action; empty if it is harmless.
std::string_view doubt_in(std::string_view title, std::string_view cell, const LineAction& action) {
  using Kind = LineAction::Kind;
  const std::string text = normalized(cell);
  const ListedChange contrary =
      action.kind == Kind::ends ? ListedChange::joins_or_stays : ListedChange::leaves;
  if (change_in(title, text) == contrary) return kDoubtfulChange;
  if (action.kind == Kind::leaves_alone) return {};
  if (has_other_day(title, cell, text, action)) return kDoubtfulDay;
  const Words kOfSums{"费", "赔", "额", "既往", "责任", "EXPENSE", "PAID", "EXISTING", "LIABILIT"};
  const bool is_sum = action.kind == Kind::sets_sums && has_any(title, kOfSums) &&
                      text.find_first_of("123456789") != std::string::npos;
  return is_sum ? "an amount" : "";
}

}  // namespace

ListHeading read_heading(const Cells& cells, ListColumn day_of_change) {
  Cells texts;
  for (const std::string& cell : cells) {
    std::erase(texts.emplace_back(normalized(cell)), '_');
  }
  const auto columns = [&](auto... conditions) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < texts.size(); ++i) {
      if ((conditions(texts[i]) && ...)) found.push_back(i);
    }
    return found;
  };
  ListHeading out{.titles = cells};
  const auto of = [&](ListColumn column) -> std::vector<std::size_t>& {
    return out.columns.at(static_cast<std::size_t>(column));
  };
  const auto is_no_other = [](std::string_view cell) { return !names_other_person(cell); };
  const auto is_number = columns(names_document).empty() ? names_number : names_document;
  const std::vector<std::size_t> numbers = columns(is_number);
  for (std::size_t i = 0; i < texts.size(); ++i) {
    const auto column = is_number(texts[i]) ? std::nullopt : other_column(texts[i]);
    if (column && of(*column).empty()) of(*column).push_back(i);
  }
  if (of(day_of_change).empty()) {
    of(day_of_change) = columns(names_day, [](std::string_view cell) {
      return has_any(cell, {"变动", "异动", "增减", "CHANGE"}) && !other_column(cell);
    });
    if (of(day_of_change).size() > 1) of(day_of_change).clear();
  }
  if (numbers.empty()) return out;
  of(ListColumn::guardian) = columns(is_number, names_guardian);
  of(ListColumn::payer) = columns(is_number, names_payer, names_other_person);
  std::vector<std::size_t>& insured = of(ListColumn::number) = columns(is_number, is_no_other);
  // Only the policyholder's number: the insured person, who has a column, has none.
  if (insured.empty()) insured = columns(names_insured);
  if (insured.empty()) insured = numbers;
  if (insured != numbers) out.width = cells.size();
  return out;
}

std::string_view ListHeading::cell(const Cells& cells, ListColumn column) const {
  const bool is_of_other = column == ListColumn::guardian || column == ListColumn::payer;
  for (const std::size_t i : of(column)) {
    if (i >= cells.size() || cells[i].empty()) continue;
    if (!is_of_other || count_digits(normalized(cells[i])) > 0) return cells[i];
  }
  return {};
}

bool ListHeading::is_shifted(const Cells& cells) const {
  for (std::size_t i = width.value_or(cells.size()); i < cells.size(); ++i) {
    if (!cells[i].empty()) return true;
  }
  return false;
}

Result<void> ListHeading::name_columns(std::string_view text) {
  if (text.empty()) return ok();
  for (const std::string& pair : split_row(text, ",").cells) {
    const Cells parts = split_row(pair, "=").cells;
    const auto name = std::ranges::find(kListColumnNames, parts.front());
    const auto column = column_of(parts.back());
    if (parts.size() == 2 && parts[0] == "ignore" && column) {
      for (auto& others : columns) std::erase(others, *column);
      ignored.insert(*column);
      continue;
    }
    if (parts.size() != 2 || name == kListColumnNames.end() || (!column && parts[1] != "-")) {
      return fail(Errc::bad_argument,
                  fmt::format("name columns as in number=C,class=F; there are {}, ignore",
                              fmt::join(kListColumnNames, ", ")));
    }
    // A column has one meaning.
    for (auto& others : columns) std::erase(others, column.value_or(SIZE_MAX));
    auto& named = columns.at(static_cast<std::size_t>(name - kListColumnNames.begin()));
    if (!column) ignored.insert(named.begin(), named.end());
    named.clear();
    if (column) named.push_back(*column);
  }
  return ok();
}

void ListHeading::keep_only(const std::vector<ListColumn>& read) {
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (std::ranges::count(read, static_cast<ListColumn>(i)) == 0) columns.at(i).clear();
  }
}

UnreadColumns::UnreadColumns(const ListHeading& heading, std::vector<ListColumn> options)
    : titles_(heading.titles), ignored_(heading.ignored), options_(std::move(options)) {
  for (const std::string& title : titles_) texts_.push_back(normalized(title));
  for (std::size_t i = 0; i < heading.columns.size(); ++i) {
    for (const std::size_t column : heading.columns.at(i)) {
      read_.emplace(column, kListColumnNames.at(i));
    }
  }
}

void UnreadColumns::look_at(std::size_t line, const Cells& cells, const LineAction& action) {
  for (std::size_t i = 0; i < cells.size(); ++i) {
    if (cells[i].empty() || read_.contains(i) || ignored_.contains(i) || doubts_.contains(i)) {
      continue;
    }
    const std::string_view title = i < texts_.size() ? std::string_view(texts_[i]) : "";
    const std::string_view what = doubt_in(title, cells[i], action);
    if (!what.empty()) doubts_[i] = {line, what};
  }
}

std::string UnreadColumns::label(std::size_t column) const {
  const bool has_title = column < titles_.size() && !titles_[column].empty();
  return column_letters(column) + (has_title ? " " + printable(titles_[column]) : "");
}

Result<void> UnreadColumns::check() const {
  if (doubts_.empty()) return ok();
  std::string text = "nothing was sent: columns that are not read may change what the list means";
  Cells ignore;
  for (const auto& [column, doubt] : doubts_) {
    const std::string letters = column_letters(column);
    ignore.push_back("ignore=" + letters);
    Cells uses;
    for (const ListColumn one : options_) {
      if (doubt.what != (one == ListColumn::change ? kDoubtfulChange : kDoubtfulDay)) continue;
      uses.push_back(
          fmt::format("{}={}", kListColumnNames.at(static_cast<std::size_t>(one)), letters));
    }
    text += fmt::format("; column {} has {} in line {}", label(column), doubt.what, doubt.line);
    if (!uses.empty()) text += fmt::format(" (to use it: --columns {})", fmt::join(uses, " or "));
  }
  return fail(Errc::bad_argument,
              fmt::format("{}. To leave {} out: --columns {}", text,
                          ignore.size() == 1 ? "it" : "them", fmt::join(ignore, ",")));
}

std::string UnreadColumns::summary() const {
  Cells used;
  Cells left_out;
  for (const auto& [column, name] : read_) used.push_back(label(column) + " (" + name + ")");
  for (std::size_t i = 0; i < titles_.size(); ++i) {
    if (!read_.contains(i) && !titles_[i].empty()) left_out.push_back(label(i));
  }
  if (used.size() + left_out.size() < 2) return {};
  if (left_out.empty()) left_out = {"none"};
  return fmt::format("columns used: {}; left out: {}\n", fmt::join(used, ", "),
                     fmt::join(left_out, ", "));
}

std::string leaving_mark(const std::vector<std::string>& cells) {
  const Words kMarks{"减员", "减少", "减保", "离职", "退保", "停保"};
  for (const std::string& cell : cells) {
    const std::string text = normalized(cell);
    if (std::find(kMarks.begin(), kMarks.end(), text) != kMarks.end()) return text;
  }
  return {};
}

ListedChange listed_change(std::string_view change) {
  const std::string text = normalized(change);
  if (has_any(text,
              {"减",   "退",   "停",   "离",   "删",   "转出", "转学", "休学", "毕业",  "辞",
               "身故", "死亡", "去世", "终止", "解除", "取消", "LEAV", "LEFT", "REMOV", "DIED"})) {
    return ListedChange::leaves;
  }
  if (is_any(text, {"", "-", "/", "无", "不变", "无变动", "无变化", "正常", "在职", "在读", "参保",
                    "NONE"})) {
    return ListedChange::joins_or_stays;
  }
  const bool joins = has_any(text, {"增", "新", "加", "入", "续", "ADD", "JOIN", "NEW"}) &&
                     !has_any(text, {"不", "未", "NOT"});
  return joins ? ListedChange::joins_or_stays : ListedChange::unknown;
}

bool says_relative(std::string_view source) {
  return has_any(normalized(source), {"共济", "亲属", "LINEAL", "RELATIVE"});
}

bool says_account(std::string_view source) {
  const std::string text = normalized(source);
  if (has_any(text, {"银行", "BANK", "非", "不"})) return false;
  return has_any(text, {"个人账户", "个人帐户", "个账", "医保账户", "医保卡", "历年", "共济",
                        "OWN_ACCOUNT", "OWNACCOUNT", "PERSONALACCOUNT"}) ||
         (says_relative(text) && has_any(text, {"账户", "ACCOUNT"}));
}

std::size_t count_digits(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(text, is_digit));
}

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

}  // namespace baolian::input
