/// Tables for people, JSON for programs, from the same answer.
#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "cli/runtime/client.h"
#include "core/codec.h"
#include "formats/input/table.h"
#include "node/runtime/api/answer_members.h"

namespace baolian::cli {

/// All times are told and read in the zone of the profile's chain; without a profile in +00:00.
/// `context` outlives all output. The genesis is read when the first time is told.
void use_zone_of(const Context& context);
/// "+08:00".
std::string zone_text();
std::string zone_text(int utc_offset_minutes);
inline constexpr const char* kUtcOffsetHelp =
    "where the chain's days begin, in minutes east of UTC; default: 480, which is +08:00";
/// "2026-11-22 18:15:30.123+08:00" from milliseconds since 1970; "no end" for the year 9999.
std::string iso_time(std::uint64_t ms);
/// "2026-11-22 18:15:30", for columns under a heading that names the zone.
std::string table_time(std::uint64_t ms);
/// Milliseconds of "2026-11-22" (its first moment in the chain's zone), "2026-11-22 10:15:30" or
/// "2026-11-22T10:15:30Z" (also with fraction or +08:00).
/// Returns: Errc::bad_argument.
Result<std::uint64_t> parse_time(const std::string& text);
/// The same for the end of a period, which is not included: a bare date includes that day, a time
/// without fraction that second, as tables show it.
Result<std::uint64_t> parse_end_time(const std::string& text);
/// Minor units of "16200.00" or "16,200.00" in the chain's currency. The error names `option`.
Result<std::uint64_t> typed_amount(const Context& context, std::string text,
                                   std::string_view option);

inline constexpr std::size_t kShortIdDigits = 8;
/// The answer for people: its ids have only the digits that a command needs (short_ids.h).
nlohmann::json with_short_ids(const Context& context, nlohmann::json answer);
/// The first digits of any id, for a narrow column.
std::string short_id(const nlohmann::json& value);
using node::exact_text_at;
using node::number_at;
using node::text_at;

/// The texts of a list with commas between them; `none` if that is empty.
std::string listed(const nlohmann::json& texts, const char* none = "");
/// The names of enumerators, one after the other.
template <typename E>
std::string listed_names(const std::vector<E>& values, const char* between = ", ") {
  std::string out;
  for (const E value : values) out += (out.empty() ? "" : between) + std::string(enum_name(value));
  return out;
}
/// An amount in minor units, with the currency's usual digits.
std::string money(std::uint64_t minor, const std::string& currency);
std::string signed_money(std::int64_t minor, const std::string& currency);
/// A member that may be negative; 0 if it is no number.
std::int64_t signed_number_at(const nlohmann::json& object, const char* name);
/// Its signed_money(); "-" if it is no number.
std::string money_at(const nlohmann::json& object, const char* name, const std::string& currency);

/// A column that shows a member of each row, or what a function makes of the row.
struct MemberColumn {
  using Cell = std::function<std::string(const nlohmann::json& row)>;
  MemberColumn(std::string title, const char* name) : heading(std::move(title)), member(name) {}
  /// The member's name is the heading.
  MemberColumn(const char* name) : heading(name), member(name) {}
  MemberColumn(std::string title, Cell function, input::Align side = input::Align::left)
      : heading(std::move(title)), cell(std::move(function)), align(side) {}

  std::string heading;
  std::string_view member;
  Cell cell;
  input::Align align = input::Align::left;
};
/// The table of the list `rows` in an answer; `none` if it is given and the list is empty. A member
/// `*_ms` is a table_time(), `*_fen` is money in the answer's currency, a list is listed(), and a
/// flag is yes or no. "name:time" is an iso_time(), and "name:id" a short_id(). Money and numbers
/// are aligned right.
std::string member_table(const nlohmann::json& answer, const char* rows,
                         const std::vector<MemberColumn>& columns, const char* none = nullptr);
void print_table(const nlohmann::json& answer, const char* rows,
                 const std::vector<MemberColumn>& columns, const char* none = nullptr);
/// Says how to get the next page, if the answer has one.
void print_next_page(const nlohmann::json& answer);

/// Prints a text with members of `object` in it: "{name}" is text_at(), "{name:d}" is number_at()
/// and "{name:time}" is the iso_time() of that number.
void print_filled(const nlohmann::json& object, std::string_view text);
/// Prints the lines of another system's text without its control characters.
void print_printable(std::string_view text);

/// The exit code of a command, once all its output is written. A full disk may show only here:
/// then a message says so, and the code is Exit::failed.
int finish_output(int code);

/// Warns if the answer may be incomplete. Otherwise "no access" of a node that was cut off would
/// look like the whole truth.
void warn_if_behind();

/// Prints an answer as JSON (--json) or calls `people`.
template <typename Print>
void show(Context& context, const Result<nlohmann::json>& answer, Print people) {
  if (!answer) return context.failed(answer.error());
  warn_if_behind();
  if (context.json) {
    nlohmann::json shown = *answer;
    if (shown.is_object() && !node_is_behind().empty()) shown["node_is_behind"] = node_is_behind();
    std::puts(shown.dump(1).c_str());
  } else {
    people(with_short_ids(context, *answer));
  }
}
/// The same with a text for print_filled().
void show(Context& context, const Result<nlohmann::json>& answer, const char* text);

}  // namespace baolian::cli
