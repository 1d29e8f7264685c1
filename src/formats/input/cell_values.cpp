// Days and amounts as people write them in tables.
#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdlib>

#include "core/normalized_text.h"
#include "formats/fhir/money.h"
#include "formats/input/sheet.h"
#include "formats/input/table_cells.h"

namespace baolian::input {
namespace {

constexpr std::string_view kDecimalDigits = "0123456789";

struct DigitGroup {
  int value = 0;
  std::size_t size = 0;
};

/// The numbers in a date; none if something else than the signs of a date is between them.
std::vector<DigitGroup> groups_of_date(std::string_view cell) {
  constexpr std::size_t kGroupDigitsMax = 8;
  if (const std::size_t colon = cell.find(':'); colon != std::string_view::npos) {
    cell = cell.substr(0, cell.find_last_of(" T", colon));
  }
  std::string text = normalized(cell);
  for (const std::string_view sign : {"年", "月", "日", "号", "/", "."}) {
    replace_all(text, sign, "-");
  }
  std::vector<DigitGroup> out;
  bool is_new = true;
  for (const char c : text) {
    if (c != '-') {
      if (is_new) out.emplace_back();
      if (c < '0' || c > '9' || ++out.back().size > kGroupDigitsMax) return {};
      out.back().value = out.back().value * 10 + (c - '0');
    }
    is_new = c == '-';
  }
  return out;
}

Result<std::int32_t> day_of_date(int year, int month, int day) {
  const std::chrono::year_month_day date{std::chrono::year{year},
                                         std::chrono::month{static_cast<unsigned>(month)},
                                         std::chrono::day{static_cast<unsigned>(day)}};
  if (year < 1850 || !date.ok()) return fail(Errc::bad_argument, "there is no such day");
  return static_cast<std::int32_t>(std::chrono::sys_days{date}.time_since_epoch().count());
}

constexpr int kDayMinutes = 24 * 60;

struct TimeOfDay {
  int minutes = 0;  ///< since the written day began at `utc_offset_minutes`
  bool is_of_other_zone = false;
};

/// The time behind a date; 0 without one, or with a word such as PM.
Result<TimeOfDay> time_of_day(std::string_view cell, int utc_offset_minutes) {
  const std::size_t colon = cell.find(':');
  const std::size_t begin = cell.find_last_of(" T", colon);
  if (colon == std::string_view::npos || begin == std::string_view::npos) return TimeOfDay{};
  const std::string time = normalized(cell.substr(begin + 1));
  std::string zone =
      time.substr(std::min(time.size(), time.find_first_not_of("0123456789:.,", time.find(':'))));
  if (is_any(zone, {"AM", "PM", "上午", "下午", "时", "起", "止", "CST"})) return TimeOfDay{};
  int offset = zone.empty() ? utc_offset_minutes : 0;
  for (const std::string_view word : {"UTC", "GMT", "Z", ":"}) replace_all(zone, word, "");
  const auto number = [](std::string_view digits) {
    int out = 0;
    std::from_chars(digits.data(), digits.data() + std::min<std::size_t>(digits.size(), 4), out);
    return out;
  };
  if (!zone.empty()) {
    if ((zone[0] != '+' && zone[0] != '-') || zone.size() > 5 ||
        longest_run_of_digits(zone) + 1 != zone.size()) {
      return fail(Errc::bad_argument, "its time zone is not known; write it as 2027-01-31");
    }
    const int value = number(zone.substr(1));
    offset = (zone.size() <= 3 ? value * 60 : value / 100 * 60 + value % 100) *
             (zone[0] == '-' ? -1 : 1);
  }
  const int minutes =
      number(time) * 60 + number(time.substr(time.find(':') + 1)) - offset + utc_offset_minutes;
  return TimeOfDay{minutes, offset != utc_offset_minutes};
}

Result<std::int32_t> written_day(std::string_view cell) {
  constexpr int kNumberOf1970 = 25'569;
  const std::vector<DigitGroup> groups = groups_of_date(cell);
  const std::size_t first = groups.empty() ? 0 : groups[0].size;
  if (first == 5 && groups.size() <= 2) return groups[0].value - kNumberOf1970;
  if (first == 8 && groups.size() == 1) {
    const int value = groups[0].value;
    return day_of_date(value / 10'000, value / 100 % 100, value % 100);
  }
  if (groups.size() == 3 && groups[1].size <= 2) {
    if (first == 4 && groups[2].size <= 2) {
      return day_of_date(groups[0].value, groups[1].value, groups[2].value);
    }
    if (first <= 2) return fail(Errc::bad_argument, std::string(kTwoMeanings));
  }
  return fail(Errc::bad_argument, "it is no day; write it as 2027-01-31");
}

}  // namespace

Result<std::int32_t> read_day(std::string_view cell, int utc_offset_minutes) {
  TRY(const std::int32_t day, written_day(cell));
  TRY(const TimeOfDay time, time_of_day(cell, utc_offset_minutes));
  if (!time.is_of_other_zone) return day;
  return day + (time.minutes < 0 ? -1 : time.minutes / kDayMinutes);
}

bool fits_birthday(std::string_view cell, std::int32_t day, int utc_offset_minutes) {
  if (may_mean_day(cell, day, utc_offset_minutes)) return true;
  const auto written = written_day(cell);
  const auto time = time_of_day(cell, utc_offset_minutes);
  if (!written || !time) return false;
  return std::abs(std::int64_t{*written - day} * kDayMinutes + time->minutes) < kDayMinutes;
}

bool may_mean_day(std::string_view cell, std::int32_t day, int utc_offset_minutes) {
  if (const auto read = read_day(cell, utc_offset_minutes)) return *read == day;
  const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day}}};
  const auto month = static_cast<int>(static_cast<unsigned>(date.month()));
  const auto of_month = static_cast<int>(static_cast<unsigned>(date.day()));
  std::vector<int> values;
  for (const DigitGroup& group : groups_of_date(cell)) values.push_back(group.value);
  const auto is = [&](std::initializer_list<int> wanted) {
    return std::ranges::equal(values, wanted);
  };
  const auto fits = [&](int year) {
    return is({year, month, of_month}) || is({of_month, month, year}) ||
           is({month, of_month, year}) || is({year, month}) || is({year * 100 + month}) ||
           is({year * 10'000 + month * 100 + of_month});
  };
  const auto year = static_cast<int>(date.year());
  return fits(year) || fits(year % 100);
}

Result<std::uint64_t> read_amount(std::string_view cell, unsigned minor_digits) {
  std::string text = normalized(cell);
  for (const std::string_view unit : {"¥", "￥", "元", "CNY", "RMB"}) replace_all(text, unit, "");
  // Commas stand between thousands, unless one or two digits end the amount behind the last.
  const std::size_t last = text.find_last_of(",.");
  const bool has_decimal_comma =
      last != std::string::npos && text[last] == ',' && text.size() - last <= 3;
  const char between = has_decimal_comma ? '.' : ',';
  for (std::size_t at = text.find(between); at != std::string::npos; at = text.find(between, at)) {
    const std::size_t end = std::min(text.find_first_not_of(kDecimalDigits, at + 1), text.size());
    if (end - at != 4) return fail(Errc::bad_amount, "it is no amount; write it as 1234.50");
    text.erase(at, 1);
  }
  std::ranges::replace(text, ',', '.');
  return fhir::parse_amount(text, minor_digits);
}

bool is_rounded(std::string_view cell) {
  const std::size_t e = cell.find_first_of("eE");
  return e != std::string_view::npos && e + 1 < cell.size() && cell[e + 1] == '+' &&
         std::ranges::count_if(cell, [](char c) { return c >= '0' && c <= '9'; }) >= 3;
}

}  // namespace baolian::input
