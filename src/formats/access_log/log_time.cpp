#include "formats/access_log/log_time.h"

#include <chrono>

#include "core/normalized_text.h"
#include "formats/access_log/formats.h"

namespace baolian::access_log {
namespace {

/// Takes the parts of a time from the front of a text.
class TimeText {
 public:
  explicit TimeText(std::string_view text) : rest_(text) {}
  bool is_at_end() const { return rest_.empty(); }

  bool take(std::initializer_list<std::string_view> words) {
    rest_ = without_leading(rest_, kBlanks);
    for (const std::string_view word : words) {
      if (!rest_.starts_with(word)) continue;
      rest_ = without_leading(rest_.substr(word.size()), kBlanks);
      return true;
    }
    return false;
  }
  /// -1: there is no digit.
  int number(int digits_max) {
    int out = -1;
    for (; digits_max > 0 && !rest_.empty() && rest_[0] >= '0' && rest_[0] <= '9'; --digits_max) {
      out = std::max(out, 0) * 10 + (rest_[0] - '0');
      rest_.remove_prefix(1);
    }
    return out;
  }

  std::optional<std::int64_t> day() {
    const int year = number(4);
    take({"-", "/", ".", "年"});
    const int month = number(2);
    take({"-", "/", ".", "月"});
    const int of_month = number(2);
    take({"T", "t", "日", "-", "_"});
    const auto date = std::chrono::year(year) / month / of_month;
    if (year <= 1970 || month < 0 || of_month < 0 || !date.ok()) return std::nullopt;
    return std::chrono::sys_days(date).time_since_epoch().count();
  }

  std::optional<int> ms_of_day() {
    bool is_early = take({"上午"});
    bool is_late = take({"下午"});
    int hour = number(2);
    take({":", ".", "时", "点"});
    const int minute = number(2);
    take({":", ".", "分"});
    int ms = std::max(number(2), 0) * 1000;
    if (take({".", ",", ":", "秒", ""})) {
      for (int unit = 100, digit = 0; (digit = number(1)) >= 0; unit /= 10) ms += digit * unit;
    }
    is_early = take({"AM", "am", "上午"}) || is_early;
    is_late = take({"PM", "pm", "下午"}) || is_late;
    if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || ms >= 61'000) return std::nullopt;
    if (is_early || is_late) hour = hour % 12 + (is_late ? 12 : 0);
    return (hour * 60 + minute) * 60'000 + ms;
  }

  std::optional<int> zone(int otherwise) {
    // Outside of China, CST names other zones.
    const bool is_china = otherwise == 8 * 60;
    if (is_china) take({"CST"});
    if (take({"Z", "z", "UTC", "GMT"})) otherwise = 0;
    const int sign = take({"+"}) ? 1 : take({"-"}) ? -1 : 0;
    if (sign == 0) return otherwise;
    const int hours = number(2);
    take({":"});
    const int minutes = std::max(number(2), 0);
    if (hours < 0 || hours > 14 || minutes > 59) return std::nullopt;
    if (is_china) take({"CST"});
    return sign * (hours * 60 + minutes);
  }

 private:
  std::string_view rest_;
};

/// Unlike normalized(), it keeps the space between day and hour.
std::string in_narrow_forms(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::size_t blank = text.starts_with("\u00A0")                                 ? 2
                              : text.starts_with("\u3000") || text.starts_with("\u202F") ? 3
                                                                                         : 0;
    const char narrow = narrow_form(text);
    out.push_back(blank > 0 ? ' ' : narrow != 0 ? narrow : text[0]);
    text.remove_prefix(blank > 0 ? blank : narrow != 0 ? kFullWidthBytes : 1);
  }
  return out;
}

/// Java writes "Tue Dec 29 10:01:00 CST 2026".
std::string with_year_first(std::string text) {
  constexpr std::string_view kMonths = " Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
  if (text.size() < 24 || text[3] != ' ') return text;
  const std::size_t month = kMonths.find(text.substr(3, 5));
  if (month == std::string_view::npos) return text;
  const std::size_t year = text.size() - 4;
  return text.substr(year) + "-" + std::to_string(month / 4 + 1) + "-" + text.substr(8, year - 8);
}

}  // namespace

std::optional<ZonedTime> read_time(std::string_view text, std::int16_t utc_offset_minutes) {
  const std::string narrow = with_year_first(in_narrow_forms(text));
  TimeText in(without_leading(narrow, kBlanks));
  const auto day = in.day();
  const auto ms = in.ms_of_day();
  const auto zone = in.zone(utc_offset_minutes);
  in.take({});
  if (!day || !ms || !zone || !in.is_at_end()) return std::nullopt;
  const std::int64_t at = (*day * 24 * 60 - *zone) * 60'000 + *ms;
  return ZonedTime{TimeMs{static_cast<std::uint64_t>(at)}, static_cast<std::int16_t>(*zone)};
}

TimeMs start_of(std::uint64_t unit_ms, TimeMs time, std::int16_t utc_offset_minutes) {
  const auto shift_ms = static_cast<std::uint64_t>(24 * 60 + utc_offset_minutes) * kMinuteMs;
  return TimeMs{time.value - (time.value + shift_ms) % unit_ms};
}

}  // namespace baolian::access_log
