#include "input/lists/list_doubts.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/normalized_text.h"

namespace baolian::input {
namespace {

using ActionKind = LineAction::Kind;

bool is_ending(ActionKind kind) { return kind == ActionKind::ends || kind == ActionKind::voids; }

Fit opposite_fit(Fit fit) {
  if (fit == Fit::agrees) return Fit::contrary;
  return fit == Fit::contrary ? Fit::agrees : fit;
}

/// Days that never say when cover begins or ends.
bool names_harmless_day(std::string_view title) {
  return has_any(title, {"出生", "生日", "入职", "入司", "入学", "参加工作", "证件", "身份证",
                         "护照", "BIRTH", "HIRE"});
}

/// Words of two characters: one alone is also part of names and places.
bool says_leaving(std::string_view text) {
  return has_any(text, {"减员",   "减少",   "减保", "离职", "离校", "退保", "停保", "停缴", "身故",
                        "死亡",   "去世",   "转出", "转学", "休学", "退学", "辞职", "辞退", "终止",
                        "解除",   "取消",   "删除", "注销", "退费", "退款", "作废", "暂停", "放弃",
                        "不参保", "不续保", "未缴", "退出", "迁出", "调出"}) ||
         is_any(text, {"减", "LEAVE", "LEAVES", "LEFT", "REMOVE", "REMOVED", "DELETE", "DIED",
                       "CANCEL", "CANCELLED", "TERMINATED"});
}

bool says_joining(std::string_view text) {
  return has_any(text, {"增员", "新增", "增加", "加保", "转入"}) ||
         is_any(text, {"增", "续保", "参保", "在职", "在读", "在岗", "在校", "在保", "不变", "ADD",
                       "JOIN", "NEW"});
}

/// Also "是" under "是否离职", and "否" under "是否参保".
ListedChange change_in(std::string_view title, std::string_view text) {
  const bool is_digit_answer = is_any(text, {"0", "1"}) && has_any(title, {"是否"});
  const bool says_yes = is_yes(text) || (is_digit_answer && text == "1");
  if (says_yes || is_no(text) || is_digit_answer) {
    const bool asks_to_stay = has_any(title, {"参保", "投保", "续保", "缴费", "在职", "在读"});
    if (!says_leaving(title) && !asks_to_stay) return ListedChange::unknown;
    return says_yes == says_leaving(title) ? ListedChange::leaves : ListedChange::joins_or_stays;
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

Fit fit_of_list_title(std::string_view title, ActionKind kind) {
  if (says_example(title)) return Fit::contrary;
  const bool leaves = says_leaving(title) || has_any(title, {"LEAVER", "REMOVAL"});
  const bool joins =
      says_joining(title) || has_any(title, {"增减", "增/减", "增(减", "增、减", "JOINER"});
  Fit fit = kind == ActionKind::voids ? opposite_fit(fit_of_title(title)) : fit_of_title(title);
  if (kind == ActionKind::ends && fit == Fit::agrees) fit = Fit::unknown;
  if (leaves && joins && fit != Fit::contrary) return Fit::unknown;
  if (leaves || (joins && fit != Fit::contrary))
    fit = leaves == is_ending(kind) ? Fit::agrees : Fit::contrary;
  const bool has_terms =
      has_day("", digits_in(title)) || says_account(title) || has_any(title, {"版", "档"});
  return has_terms && fit != Fit::contrary ? Fit::unknown : fit;
}

/// Of a cell whose word of change, if it has one, fits the action.
Fit fit_of_status(Asks asks, std::string_view title, std::string_view text, ListedChange change,
                  ActionKind kind) {
  if (is_any(text, {"退休", "已退休", "离休", "试用", "试用期", "正式", "实习"}))
    return Fit::neutral;
  const Fit fit = fit_of_cell(asks, text);
  if (change != ListedChange::unknown) {
    const bool has_failed =
        fit == Fit::contrary && !is_no(text) &&
        (!is_ending(kind) ||
         (kind == ActionKind::ends &&
          has_any(text, {"撤", "驳", "失败", "通过", "取消减", "取消离", "取消退"})));
    return has_failed ? fit : Fit::agrees;
  }
  if (kind == ActionKind::voids) return opposite_fit(fit);
  if (kind != ActionKind::ends) return fit;
  if (asks == Asks::whether_not && !is_yes(text)) return Fit::neutral;  // the amount of a refund
  // 正常 may be said of the request to end a policy, or of a person who stays.
  const bool is_of_request = is_yes(text) || has_any(title, {"审", "确认", "同意", "处理"});
  return fit == Fit::agrees && !is_of_request ? Fit::unknown : fit;
}

bool is_unpaid_amount(std::string_view title, std::string_view text) {
  if (!has_any(title,
               {"金额", "保费", "实收", "实扣", "实缴", "实付", "发生额", "收入", "AMOUNT"}) ||
      has_any(title,
              {"余额", "手续", "优惠", "补", "欠", "来源", "方式", "大写", "支出", "借方"}) ||
      names_status(title)) {
    return false;
  }
  return text.find_first_of("123456789") == std::string_view::npos ||
         (!names_day(title) && has_any(text, {"-", "−", "("}));
}

bool is_unread_sum(std::string_view title, std::string_view text) {
  return has_any(title,
                 {"费", "赔", "额", "既往", "责任", "EXPENSE", "PAID", "EXISTING", "LIABILIT"}) &&
         text.find_first_of("123456789") != std::string_view::npos;
}

std::vector<std::string_view> meanings_among(const std::vector<ListColumn>& options,
                                             bool is_change) {
  std::vector<std::string_view> out;
  for (const ListColumn one : options) {
    if ((one == ListColumn::change) == is_change)
      out.push_back(kListColumnNames.at(static_cast<std::size_t>(one)));
  }
  return out;
}

}  // namespace

TableRules list_rules(const TableChoices& choices, LineAction::Kind kind) {
  return {.choices = choices,
          .meanings = {kListColumnNames.begin(), kListColumnNames.end()},
          .judge_title = [kind](std::string_view title) { return fit_of_list_title(title, kind); }};
}

void note_columns(Sheet& sheet, const ListHeading& heading, LineAction::Kind kind) {
  TableNotes& notes = sheet.notes();
  for (const std::size_t column : heading.ignored) notes.ignore(column);
  for (std::size_t i = 0; i < heading.columns.size(); ++i) {
    for (const std::size_t column : heading.columns.at(i))
      notes.use(column, kListColumnNames.at(i));
  }
  // Those who join and those who leave, side by side.
  const auto& numbers = heading.of(ListColumn::number);
  const std::optional<SheetRow>& row = sheet.heading();
  for (const std::size_t column : numbers) {
    if (row && numbers.size() > 1 &&
        fit_of_list_title(notes.title(column), kind) == Fit::contrary) {
      notes.doubt_column(row->line, column, "a word for joining or leaving");
    }
  }
}

void look_at_unread(TableNotes& notes, std::size_t line, const Cells& cells,
                    const LineAction& action, const std::vector<ListColumn>& options) {
  const ActionKind kind = action.kind;
  const ListedChange contrary =
      is_ending(kind) ? ListedChange::joins_or_stays : ListedChange::leaves;
  for (std::size_t i = 0; i < std::max(cells.size(), notes.width()); ++i) {
    if (!notes.is_unread(i)) continue;
    const std::string_view title = notes.title(i);
    const std::string text = i < cells.size() ? normalized(cells[i]) : "";
    const ListedChange change = change_in(title, text);
    if (change == contrary && (is_yes(text) || is_no(text) || count_digits(text) == text.size())) {
      notes.note_status(line, i, text, Fit::contrary);
    } else if (change == contrary) {
      notes.doubt_column(line, i, "a word for joining or leaving",
                         meanings_among(options, /*is_change=*/true));
    } else if (kind == ActionKind::leaves_alone) {
      continue;
    } else if (kind == ActionKind::takes_premium && is_unpaid_amount(title, text)) {
      notes.doubt_line(line, "an amount that is not paid in column " + column_letters(i),
                       "--rows ignore={} or --columns ignore=" + column_letters(i));
    } else if (kind != ActionKind::takes && !text.empty() &&
               has_other_day(title, cells[i], text, action)) {
      notes.doubt_column(line, i, "a day", meanings_among(options, /*is_change=*/false));
    } else if (kind == ActionKind::sets_sums && is_unread_sum(title, text)) {
      notes.doubt_column(line, i, "an amount");
    } else if (!text.empty() || is_ending(kind) || !says_leaving(title)) {
      notes.note_status(line, i, text, fit_of_status(notes.asks(i), title, text, change, kind));
    }
  }
}

void EmptyChanges::look_at(std::size_t line, std::string_view change) {
  if (!change.empty()) {
    is_below_leaver_ = listed_change(change) == ListedChange::leaves;
    marks_others_ = marks_others_ || !is_below_leaver_;
  } else if (is_below_leaver_) {
    lines_.push_back(line);
  }
}

void EmptyChanges::report(TableNotes& notes, const TableChoices& choices) const {
  const auto chosen = RowChoices::read(choices.rows);
  if (!marks_others_ || !chosen) return;
  for (const std::size_t line : lines_) {
    if (chosen->of_line(line) == RowChoices::Choice::use) continue;
    notes.doubt_line(line, "no change below a person who leaves",
                     "fill it in, or --rows ignore={}, or if they stay: --rows use={}");
  }
}

}  // namespace baolian::input
