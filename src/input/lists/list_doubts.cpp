#include "input/lists/list_doubts.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/normalized_text.h"
#include "input/lists/harmless_texts.h"
#include "input/lists/list_frame.h"

namespace baolian::input {
namespace {

using ActionKind = LineAction::Kind;

bool is_ending(ActionKind kind) { return kind == ActionKind::ends || kind == ActionKind::voids; }

/// Here a row grants or ends something by standing in the list, so what is not read must be known
/// to be harmless.
bool doubts_unknown(ActionKind kind) {
  return kind != ActionKind::insures && kind != ActionKind::takes &&
         kind != ActionKind::leaves_alone;
}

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
  if (action.kind == ActionKind::takes_premium && names_day_of_payment(title)) {
    const auto day = read_day(cell);
    return day && *day > action.last_day;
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

/// Alone in its row, a name or a mistyped number is a line to refuse, and no title.
bool may_be_person(std::string_view text) {
  constexpr std::ptrdiff_t kNameBytes = 9;
  const auto is_letter = [](char c) { return static_cast<unsigned char>(c) >= 'A'; };
  return std::ranges::count_if(text, is_letter) <= kNameBytes;
}

Fit fit_of_title_or_note(std::string_view text, ActionKind kind) {
  const bool must_be_known = is_instruction(text) ||
                             (starts_with_any(text, {"不", "未", "暂", "待", "催", "欠", "拒"}) &&
                              !is_any(text, {"不详", "未知", "暂无"})) ||
                             (doubts_unknown(kind) && !may_be_person(text));
  if (must_be_known && !is_harmless_text(text, kind)) return Fit::contrary;
  const Fit fit = fit_of_list_title(text, kind);
  // 参保人员减员名单 names leavers, but 参保人员名单 everybody.
  const bool is_of_all = fit != Fit::agrees && has_any(text, {"名册", "参保人"}) &&
                         !says_leaving(text) && !has_any(text, {"变动", "增减"});
  const bool lacks_payment =
      kind == ActionKind::takes_premium && !has_any(text, {"缴", "扣", "收", "付", "账"});
  return (is_ending(kind) || lacks_payment) && is_of_all ? Fit::contrary : fit;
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
    if (kind == ActionKind::ends && !has_failed && asks >= Asks::state && says_leaving(text) &&
        listed_change(text) != ListedChange::leaves)
      return Fit::unknown;
    return has_failed ? fit : Fit::agrees;
  }
  if (kind == ActionKind::voids) return opposite_fit(fit);
  if (kind != ActionKind::ends) return fit;
  if (asks == Asks::whether_not && !is_yes(text)) return Fit::neutral;  // the amount of a refund
  // 正常 may be said of the request to end a policy, or of a person who stays.
  const bool is_of_request = is_yes(text) || has_any(title, {"审", "确认", "同意", "处理"});
  return fit == Fit::agrees && !is_of_request ? Fit::unknown : fit;
}

bool is_unpaid_amount(std::string_view text) {
  return text.find_first_of("123456789") == std::string_view::npos ||
         has_any(text, {"-", "−", "("});
}

void doubt_amount(TableNotes& notes, std::size_t line, std::size_t column, std::string_view what) {
  notes.doubt_line(line, fmt::format("{} in column {}", what, column_letters(column)),
                   "--rows ignore={} or --columns ignore=" + column_letters(column));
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

bool is_harmless_in_import(std::string_view title, std::string_view text) {
  if (has_any(title, {"份数"})) return is_any(text, {"1", "1份", "一份"});
  return !names_remark(title) || longest_run_of_digits(text) >= kLongNumber ||
         is_money_source(text) || listed_change(text) == ListedChange::joins_or_stays ||
         fit_of_cell(Asks::whether, text) == Fit::agrees ||
         consists_of(text, "户主 配偶 子女 父母 新生儿 退休 低保 低保户 党员 ") ||
         is_harmless_text(text, ActionKind::insures);
}

void look_at_names(TableNotes& notes, std::size_t line, const Cells& cells) {
  for (std::size_t i = 0; i < cells.size(); ++i) {
    const std::string_view title = notes.title(i);
    const bool is_name = notes.width() == 0
                             ? count_digits(normalized(cells[i])) == 0 && !names_group(cells[i])
                             : has_any(title, {"姓名", "名字"}) ||
                                   is_any(title, {"户名", "参保人", "参保人员", "被保险人",
                                                  "被保人", "学生", "员工", "NAME", "FULLNAME"});
    if (is_name && !notes.is_ignored(i) && has_more_than_name(cells[i]))
      notes.doubt_column(line, i, "a text that may matter");
  }
}

/// An unread cell that has no contrary change, day or amount.
void look_at_text(TableNotes& notes, std::size_t line, const Cells& cells, std::size_t column,
                  std::string_view text, const LineAction& action) {
  const std::string_view title = notes.title(column);
  const Fit fit =
      fit_of_status(notes.asks(column), title, text, change_in(title, text), action.kind);
  if (notes.asks(column) >= Asks::state || fit == Fit::contrary || fit == Fit::unknown)
    return notes.note_status(line, column, text, fit);
  const bool is_strict = doubts_unknown(action.kind);
  const std::string_view said = is_strict && is_any(text, {"-", "/", "—", "无"}) ? "" : text;
  notes.note_status(line, column, said,
                    is_strict && is_evidence(title, said) ? Fit::agrees : Fit::neutral);
  // Without a heading, a name cannot be told from a remark.
  const bool is_harmless =
      is_strict ? notes.width() == 0 || is_harmless_cell(title, text, cells, action)
                : action.kind != ActionKind::insures || is_harmless_in_import(title, text);
  if (!is_harmless)
    notes.doubt_column(line, column, text.empty() ? "an empty cell" : "a text that may matter");
}

}  // namespace

TableRules list_rules(const TableChoices& choices, LineAction::Kind kind) {
  return {
      .choices = choices,
      .meanings = {kListColumnNames.begin(), kListColumnNames.end()},
      .judge_title = [kind](std::string_view title) { return fit_of_title_or_note(title, kind); }};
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
  if (kind == ActionKind::insures || doubts_unknown(kind)) look_at_names(notes, line, cells);
  // Without a heading, a row may end where others go on.
  const std::size_t beyond = doubts_unknown(kind) ? 1 : 0;
  for (std::size_t i = 0; i < std::max(cells.size(), notes.width()) + beyond; ++i) {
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
    } else if (kind == ActionKind::takes_premium && names_paid_amount(title) &&
               is_unpaid_amount(text)) {
      doubt_amount(notes, line, i, "an amount that is not paid");
    } else if (kind != ActionKind::takes && kind != ActionKind::consents && !text.empty() &&
               has_other_day(title, cells[i], text, action)) {
      notes.doubt_column(line, i, "a day", meanings_among(options, /*is_change=*/false));
    } else if (kind == ActionKind::sets_sums && is_unread_sum(title, text)) {
      notes.doubt_column(line, i, "an amount");
    } else if (!text.empty() || is_ending(kind) || !says_leaving(title)) {
      look_at_text(notes, line, cells, i, text, action);
    }
  }
}

std::optional<std::uint64_t> paid_in_line(TableNotes& notes, std::size_t line, const Cells& cells,
                                          unsigned minor_digits) {
  std::optional<std::uint64_t> out;
  std::optional<std::size_t> due;
  bool shows_payment = false;
  for (std::size_t i = 0; i < notes.width(); ++i) {
    const std::string_view title = notes.title(i);
    if (!names_paid_amount(title) || !has_any(title, {"应", "待", "未", "DUE"})) {
      shows_payment =
          shows_payment || names_paid_amount(title) || names_day_of_payment(title) ||
          (notes.asks(i) >= Asks::state && has_any(title, {"缴", "扣", "付", "交易", "结果"}));
    } else if (!notes.is_ignored(i)) {
      due = i;
    }
    if (notes.is_ignored(i) || !names_paid_amount(notes.title(i))) continue;
    notes.use(i, "amount");
    const auto amount = read_amount(i < cells.size() ? cells[i] : "", minor_digits);
    if (!amount || *amount == 0) {
      doubt_amount(notes, line, i, "an amount that is not paid");
    } else if (out && *out != *amount) {
      notes.doubt_line(line, "its amounts differ", "correct it, or --rows ignore={}");
    } else {
      out = *amount;
    }
  }
  if (due && !shows_payment) notes.doubt_column(line, *due, "only what is due");
  return out;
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
