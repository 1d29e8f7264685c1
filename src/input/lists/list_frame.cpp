#include "input/lists/list_frame.h"

#include <algorithm>
#include <chrono>

#include "core/normalized_text.h"
#include "input/lists/harmless_texts.h"

namespace baolian::input {
namespace {

constexpr unsigned kDigitsOfTotals = 2;

int months_until(std::int32_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day}}};
  return static_cast<int>(date.year()) * 12 +
         static_cast<int>(static_cast<unsigned>(date.month())) - 1;
}

bool names_other_period(std::string_view title, std::int32_t first_day, std::int32_t last_day) {
  constexpr std::int32_t kDaysToHandIn = 27;  // the list of a month is used in the next one
  const int last = months_until(last_day);
  // The fields of a form say when it was filled in.
  const auto found = digits_in(title.substr(0, title.find(':')));
  bool has_period = false;
  int year = 0;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const DigitsInText& one = found[i];
    if (one.is_year() &&
        !starts_with_any(one.behind, {"级", "届", "人", "元", "号", "班", "版", "-", ".", "/"})) {
      year = std::stoi(std::string(one.digits));
      if (one.behind == "年" && i + 1 < found.size()) continue;
      has_period = true;
      const int months = one.behind.starts_with("学年") ? 20 : 12;
      if (year * 12 <= last && year * 12 + months > months_until(first_day)) return false;
    } else if (one.is_short() && one.behind.starts_with("月")) {
      has_period = true;
      const int month = std::stoi(std::string(one.digits)) - 1;
      for (int at = months_until(first_day - kDaysToHandIn); at <= last; ++at) {
        if (at % 12 == month && (year == 0 || at / 12 == year)) return false;
      }
    }
  }
  return has_period;
}

}  // namespace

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

OpenList with_period(OpenList open, std::int32_t first_day, std::int32_t last_day) {
  return [inner = std::move(open), first_day, last_day](const IsHeading& is_heading,
                                                        const TableRules& rules) {
    TableRules own = rules;
    own.judge_title = [judge = rules.judge_title, first_day, last_day](std::string_view title) {
      return names_other_period(title, first_day, last_day) ? Fit::contrary : judge(title);
    };
    return inner(is_heading, own);
  };
}

OpenList with_totals(OpenList open, LineAction::Kind kind) {
  return [inner = std::move(open), kind](const IsHeading& is_heading,
                                         const TableRules& rules) -> Result<Sheet> {
    TRY(Sheet ahead, inner(is_heading, rules));
    TRY(Sheet out, inner(is_heading, rules));
    ListTotals totals(kind, rules.choices);
    while (true) {
      const auto next = ahead.next();
      if (!next) return out;  // its reader meets the same error
      const std::optional<SheetRow>& row = *next;
      if (!row) return out;
      totals.look_at(out, *row);
    }
  };
}

ListTotals::ListTotals(LineAction::Kind kind, const TableChoices& choices) : kind_(kind) {
  if (const auto chosen = RowChoices::read(choices.rows)) chosen_ = *chosen;
}

bool ListTotals::fits(const SheetRow& total, const Tally& tally) const {
  constexpr std::size_t kCountDigits = 9;
  // A person has a balance for each liability.
  const std::size_t least = kind_ == LineAction::Kind::sets_sums ? 0 : tally.persons;
  for (std::size_t i = 0; i < total.cells.size(); ++i) {
    std::string text = normalized(total.cells[i]);
    const auto amount = read_amount(text, kDigitsOfTotals);
    if (amount && tally.sums.contains(i) && tally.sums.at(i) != *amount) return false;
    std::erase(text, ',');
    replace_all(text, "失败0笔", "");
    if (!is_harmless_text(text, kind_)) return false;
    const auto found = digits_in(text);
    if (found.empty() || found[0].digits.size() > kCountDigits) continue;
    if (!starts_with_any(found[0].behind, {"人", "名", "笔"}) && !has_any(text, {"人数", "笔数"}))
      continue;
    const std::size_t count = std::stoul(std::string(found[0].digits));
    if (count < least || count > tally.rows) return false;
  }
  return true;
}

void ListTotals::look_at(Sheet& sheet, const SheetRow& row) {
  const std::optional<SheetRow>& heading = sheet.heading();
  if (heading && (row.line <= heading->line || row.cells == heading->cells)) return;
  TableNotes& notes = sheet.notes();
  const bool has_number = std::ranges::any_of(row.cells, [](const std::string& cell) {
    return longest_run_of_digits(cell) >= kLongNumber;
  });
  if (row.is_data || has_number) {
    for (Tally* tally : {&all_, &section_}) {
      ++tally->rows;
      if (row.is_data && has_number) ++tally->persons;
      if (kind_ != LineAction::Kind::sets_sums && kind_ != LineAction::Kind::takes_premium)
        continue;
      for (std::size_t i = 0; i < row.cells.size(); ++i) {
        if (notes.is_ignored(i) || !(names_paid_amount(notes.title(i)) ||
                                     has_any(notes.title(i), {"费用", "赔", "EXPENSE", "PAID"})))
          continue;
        if (const auto amount = read_amount(row.cells[i], kDigitsOfTotals))
          tally->sums[i] += *amount;
      }
    }
    return;
  }
  const auto says_total = [](const std::string& cell) {
    return has_any(normalized(cell), {"合计", "总计", "小计", "共计", "总人数", "总笔数", "TOTAL"});
  };
  if (std::ranges::none_of(row.cells, says_total)) return;
  if (chosen_.of_line(row.line) == RowChoices::Choice::ask && !fits(row, section_) &&
      !fits(row, all_)) {
    notes.doubt_line(row.line, "a total that may not fit the rows",
                     "correct it, or --rows ignore={}");
  }
  section_ = {};
}

}  // namespace baolian::input
