#include "formats/input/lists/list_periods.h"

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>

#include "contracts/calendar.h"

namespace baolian::input {
namespace {

using PeriodUnit = NamedPeriod::Unit;

/// `month`: from 1; it may be above 12.
std::int32_t first_of_month(int year, int month) {
  const auto date = std::chrono::year{year} / 1 / 1 + std::chrono::months{month - 1};
  return static_cast<std::int32_t>(std::chrono::sys_days{date}.time_since_epoch().count());
}

bool skip_any(std::string_view& text, Words words) {
  const auto* const found =
      std::ranges::find_if(words, [&](std::string_view word) { return text.starts_with(word); });
  if (found != words.end()) text.remove_prefix(found->size());
  return found != words.end();
}

std::size_t leading_digits(std::string_view text) {
  return std::min(text.size(), text.find_first_not_of("0123456789"));
}

/// 0 if the text begins with no digit.
int skip_number(std::string_view& text, std::size_t most) {
  int out = 0;
  for (std::size_t left = std::min(most, leading_digits(text)); left > 0; --left) {
    out = out * 10 + (text[0] - '0');
    text.remove_prefix(1);
  }
  return out;
}

/// The period at the start of `text`, which then begins behind it.
std::optional<NamedPeriod> skip_period(std::string_view& text) {
  const std::size_t digits = leading_digits(text);
  if (digits <= 2 && text.substr(digits).starts_with("月")) {
    const int month = skip_number(text, 2);
    skip_any(text, {"月份", "月"});
    return NamedPeriod{PeriodUnit::month_of_any_year, month, month};
  }
  if ((digits != 4 && digits != 6 && digits != 8) || !text.starts_with("20") ||
      starts_with_any(text.substr(digits), {"人", "名", "笔", "元"}))
    return std::nullopt;
  const int year = skip_number(text, 4);
  const bool has_two =
      skip_any(text, {"-" + std::to_string(year + 1), "—" + std::to_string(year + 1)});
  if (skip_any(text, {"学年度", "学年"}) || (has_two && skip_any(text, {"年度", "年", ""})))
    return NamedPeriod{PeriodUnit::year, first_of_month(year, 9),
                       first_of_month(year + 1, has_two ? 7 : 9) - 1};
  const bool is_year = skip_any(text, {"年度"});
  skip_any(text, {"年", "-", ".", "/"});
  const int month = is_year || (digits == 4 && leading_digits(text) > 2) ? 0 : skip_number(text, 2);
  if (month == 0)
    return NamedPeriod{PeriodUnit::year, first_of_month(year, 1), first_of_month(year + 1, 1) - 1};
  skip_any(text, {"月份", "月", "-", ".", "/"});
  const std::int32_t first = first_of_month(year, month);
  const int day = skip_number(text, 2);
  if (day == 0) return NamedPeriod{PeriodUnit::month, first, first_of_month(year, month + 1) - 1};
  skip_any(text, {"日"});
  return NamedPeriod{PeriodUnit::day, first + day - 1, first + day - 1};
}

bool is_of_cover(const NamedPeriod& period) {
  return period.unit == PeriodUnit::day && starts_with_any(period.text, {"保险期间", "保障期间"}) &&
         has_any(period.text, {"至"});
}

bool period_fits(const NamedPeriod& period, const LineAction& action) {
  using enum LineAction::Kind;
  constexpr std::int32_t kYearDays = 365;
  constexpr std::int32_t kDaysToHandIn = 27;  // the list of a month is used in the next one
  const std::int32_t day = action.first_day;
  const auto meets = [&](std::int32_t first, std::int32_t last) {
    return period.first <= last && period.last >= first;
  };
  const bool has_own_days = action.kind == insures || action.kind == takes || action.kind == ends;
  if (!has_own_days && is_of_cover(period))
    return period.is_end ? period.last >= day : period.first <= day + kYearDays;
  if (period.is_end) return meets(action.last_day, action.last_day);
  const std::int32_t earliest = !has_own_days         ? action.earliest_paper()
                                : action.kind == ends ? day
                                                      : day - kDaysToHandIn;
  switch (period.unit) {
    case PeriodUnit::year:
      return meets(day, has_own_days ? action.last_day : day + kYearDays);
    case PeriodUnit::month:
      return meets(earliest, day + 1);
    case PeriodUnit::day:
      return meets(has_own_days ? day : earliest, day);
    case PeriodUnit::day_of_paper:
      return meets(action.earliest_paper(), day);
    default:
      return std::ranges::any_of(
          std::array{std::max(earliest, day - kDaysToHandIn), day, day + 1}, [&](std::int32_t one) {
            const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{one}}};
            return static_cast<unsigned>(date.month()) == static_cast<unsigned>(period.first);
          });
  }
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

std::string take_periods(TableNotes& notes, std::size_t line, std::string_view text,
                         std::optional<std::size_t> column) {
  constexpr std::size_t kPeriodsMax = 50;
  const bool is_of_paper =
      starts_with_any(text, {"日期", "时间", "填表", "填报", "申报日", "制表", "打印", "导出"}) ||
      read_day(text);
  std::vector<NamedPeriod>& periods = notes.list().periods;
  std::string out;
  for (std::string_view rest = text; !rest.empty();) {
    const std::size_t digits = leading_digits(rest);
    std::optional<NamedPeriod> period = digits == 0 ? std::nullopt : skip_period(rest);
    if (!period) {
      out += rest.substr(0, std::max<std::size_t>(digits, 1));
      rest.remove_prefix(std::max<std::size_t>(digits, 1));
      continue;
    }
    if (is_of_paper && period->unit == PeriodUnit::day) period->unit = PeriodUnit::day_of_paper;
    period->is_end = !has_any(out, {"截至"}) && (ends_with_any(out, {"至", "~", "—"}) ||
                                                 has_any(out, {"止", "到期", "有效期", "期限"}));
    const auto is_same = [&](const NamedPeriod& one) {
      return one.text == text && one.first == period->first;
    };
    if (periods.size() == kPeriodsMax) return "?";
    if (std::ranges::any_of(periods, is_same)) continue;
    period->line = line;
    period->column = column;
    period->text = text;
    periods.push_back(*std::move(period));
  }
  return out;
}

void look_at_periods(TableNotes& notes, const LineAction& action) {
  for (NamedPeriod& one : notes.list().periods) {
    if (one.is_asked) continue;
    one.is_asked = !period_fits(one, action);
    // A premium's month is that of its payment, which comes before the cover.
    one.is_of_policies =
        !one.is_asked && (one.unit == PeriodUnit::year || is_of_cover(one) ||
                          (action.kind == LineAction::Kind::sets_sums &&
                           (one.unit == PeriodUnit::month || one.unit == PeriodUnit::day)));
    if (one.is_asked) notes.ask_about(one);
  }
}

nlohmann::json period_of_policies(const TableNotes& notes) {
  std::int32_t begins_by = INT32_MAX;
  std::int32_t lasts_until = 0;
  for (const NamedPeriod& one : notes.list().periods) {
    if (!one.is_of_policies) continue;
    if (!is_of_cover(one) || one.is_end) begins_by = std::min(begins_by, one.last);
    if (!is_of_cover(one) || !one.is_end) lasts_until = std::max(lasts_until, one.first);
  }
  if (lasts_until == 0 || begins_by == INT32_MAX) return nlohmann::json::object();
  return {{"begins_by", contracts::civil_date_text(static_cast<std::uint32_t>(begins_by))},
          {"lasts_until", contracts::civil_date_text(static_cast<std::uint32_t>(lasts_until))}};
}

}  // namespace baolian::input
