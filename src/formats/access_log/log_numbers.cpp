#include "formats/access_log/log_numbers.h"

#include <map>

#include "contracts/calendar.h"
#include "core/decimal.h"
#include "formats/access_log/formats.h"

namespace baolian::access_log {
namespace {

/// A longer jump is no loss: the numbers are times, or come from another counter.
constexpr std::uint64_t kGapMax = 1'000'000;

std::uint64_t gap_between(std::uint64_t last, std::uint64_t next) {
  return next - last - 1 > kGapMax ? 0 : next - last - 1;
}

/// First and last numbers of the days that share a counter.
using Series = std::map<std::uint64_t, std::uint64_t>;

std::uint64_t gaps_in(const Series& series) {
  std::uint64_t out = 0;
  const std::uint64_t* before = nullptr;
  for (const auto& [first, last] : series) {
    if (before != nullptr) out += gap_between(*before, first);
    before = &last;
  }
  return out;
}

/// A lower number alone does not show it: a wrong clock puts single lines on other days.
bool begins_again(const Series& series, std::span<const NumberRun> day) {
  if (series.empty()) return false;
  if (day.front().first + day.back().last < series.begin()->first) return true;
  return std::ranges::any_of(day, [&](const NumberRun& run) {
    const auto above = series.upper_bound(run.last);
    return above != series.begin() && std::prev(above)->second >= run.first;
  });
}

}  // namespace

std::optional<std::uint64_t> counter_of(std::string_view number, std::uint32_t day) {
  constexpr std::size_t kDateDigits = 8;
  number.remove_prefix(std::min(number.size(), number.find_first_of(kDigits)));
  if (number.size() > kDateDigits) {
    std::string date = contracts::civil_date_text(day);
    std::erase(date, '-');
    if (number.starts_with(date)) number = without_leading(number.substr(kDateDigits), "-_");
  }
  const auto out = parse_number(number);
  return out && *out <= INT64_MAX ? out : std::nullopt;
}

void LogNumbers::add(const std::vector<NumberRun>& more) {
  runs.insert(runs.end(), more.begin(), more.end());
  std::ranges::sort(runs);
  const auto join = [this](std::size_t gaps_to_close) {
    std::vector<NumberRun> joined;
    for (const NumberRun& run : runs) {
      const bool is_same_day = !joined.empty() && joined.back().day == run.day;
      if (is_same_day && run.first <= joined.back().last + 1) {
        joined.back().last = std::max(joined.back().last, run.last);
      } else if (is_same_day && gaps_to_close > 0) {
        --gaps_to_close;
        given_up += gap_between(std::exchange(joined.back().last, run.last), run.first);
      } else {
        joined.push_back(run);
      }
    }
    runs = std::move(joined);
  };
  join(0);
  if (runs.size() > kRunsMax) join(runs.size() - kRunsMax);
  if (runs.size() > kRunsMax) runs.erase(runs.begin(), runs.end() - kRunsMax);
}

bool LogNumbers::fill(const std::vector<NumberRun>& more) {
  std::vector<NumberRun> within;
  for (const NumberRun& run : more) {
    auto next = std::ranges::upper_bound(runs, NumberRun{run.day, run.first, UINT64_MAX});
    if (next == runs.begin() && next != runs.end()) ++next;
    for (; next != runs.end(); ++next) {
      const NumberRun& before = *std::prev(next);
      if (std::pair(before.day, before.last) >= std::pair(run.day, run.last)) break;
      if (gap_between(before.last, next->first) == 0) continue;
      const NumberRun part{run.day, std::max(run.first, before.last + 1),
                           std::min(run.last, next->first - 1)};
      if (part.first <= part.last) within.push_back(part);
    }
  }
  if (!within.empty()) add(within);
  return !within.empty();
}

std::optional<std::uint64_t> LogNumbers::missing() const {
  if (runs.empty()) return std::nullopt;
  std::uint64_t out = given_up;
  Series series;
  for (auto run = runs.begin(); run != runs.end();) {
    const auto end = std::ranges::upper_bound(runs, run->day, {}, &NumberRun::day);
    if (begins_again(series, {run, end})) out += gaps_in(std::exchange(series, {}));
    for (; run != end; ++run) series[run->first] = run->last;
  }
  return out + gaps_in(series);
}

}  // namespace baolian::access_log
