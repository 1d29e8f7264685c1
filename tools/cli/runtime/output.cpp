#include "cli/runtime/output.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <optional>

#include "core/assert.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/money.h"
#include "ledger/genesis.h"

namespace baolian::cli {
namespace {

constexpr std::uint64_t kDayMs = 24ULL * 3600 * 1000;
constexpr std::uint64_t kNoEndMs = 253'000'000'000'000;  // in the year 9987
constexpr std::size_t kDateSize = 10;                    // "2026-11-22"
constexpr std::size_t kDateTimeSize = 19;                // "2026-11-22 18:15:30"

const Context* zone_source = nullptr;

int read_zone() {
  if (zone_source == nullptr || zone_source->profile_path.empty()) return 0;
  const auto genesis = zone_source->genesis();
  return genesis ? genesis->utc_offset_minutes : 0;
}

/// Minutes that the chain's clock is ahead of UTC.
int zone_minutes() {
  static std::optional<int> known;
  if (!known) known = read_zone();
  return *known;
}

bool has_zone(const std::string& text) {
  return text.find_first_of("Zz+-", kDateSize + 1) != std::string::npos;
}

/// What a table shows can be typed again: a space for the T, and no zone.
Result<fhir::FhirTime> read_time(std::string text) {
  if (text.size() > kDateSize && text[kDateSize] == ' ') text[kDateSize] = 'T';
  if (text.size() > kDateSize && !has_zone(text)) text += zone_text();
  auto parsed = fhir::parse_fhir_time(text, zone_minutes());
  if (parsed) return parsed;
  return fail(Errc::bad_argument,
              "a time is 2026-11-22, \"2026-11-22 10:15:30\" or 2026-11-22T10:15:30Z, also with "
              "+08:00 at the end");
}

std::string member_cell(const nlohmann::json& row, const MemberColumn& column,
                        const std::string& currency) {
  if (column.cell) return column.cell(row);
  const std::string name(column.member.substr(0, column.member.find(':')));
  const auto found = row.find(name);
  if (found == row.end() || found->is_null()) return "-";
  if (column.member.ends_with(":id")) return short_id(*found);
  if (column.member.ends_with(":time")) return iso_time(number_at(row, name.c_str()));
  if (name.ends_with("_ms")) return table_time(number_at(row, name.c_str()));
  if (name.ends_with("_fen")) return money_at(row, name.c_str(), currency);
  if (found->is_boolean()) return *found == true ? "yes" : "no";
  return found->is_array() ? listed(*found, "-") : text_at(row, name.c_str());
}

}  // namespace

void use_zone_of(const Context& context) { zone_source = &context; }

std::string zone_text(int utc_offset_minutes) {
  return fhir::format_time(TimeMs{kDayMs}, utc_offset_minutes).substr(kDateTimeSize);
}
std::string zone_text() { return zone_text(zone_minutes()); }

std::string iso_time(std::uint64_t ms) {
  if (ms > kNoEndMs) return table_time(ms);
  return fmt::format("{}.{:03}{}", table_time(ms), ms % 1000, zone_text());
}

std::string table_time(std::uint64_t ms) {
  if (ms > kNoEndMs) return "no end";
  return fhir::format_time(TimeMs{ms}, zone_minutes()).substr(0, kDateTimeSize);
}

Result<std::uint64_t> parse_time(const std::string& text) {
  TRY(const fhir::FhirTime parsed, read_time(text));
  return parsed.at.value;
}

Result<std::uint64_t> parse_end_time(const std::string& text) {
  TRY(const fhir::FhirTime parsed, read_time(text));
  if (parsed.precision == fhir::Precision::day) return parsed.at.value + kDayMs;
  const bool has_fraction = text.contains('.');
  return parsed.at.value + (has_fraction ? 0 : 1'000);
}

Result<std::uint64_t> typed_amount(const Context& context, std::string text,
                                   std::string_view option) {
  TRY(const ledger::Genesis genesis, context.genesis());
  const std::string written = text;
  std::erase(text, ',');
  const auto out = fhir::parse_amount(text, genesis.minor_digits);
  // "16,20" must not count as 1,620.
  if (out && (text == written ||
              fhir::format_money(*out, genesis.minor_digits, "").starts_with(written))) {
    return out;
  }
  return fail(Errc::bad_argument, fmt::format("{} must be an amount such as 16200.00", option));
}

std::string listed(const nlohmann::json& texts, const char* none) {
  std::string out;
  for (const auto& text : texts) out += (out.empty() ? "" : ", ") + text.get<std::string>();
  return out.empty() ? none : out;
}

std::string money(std::uint64_t minor, const std::string& currency) {
  return fhir::format_money(minor, fhir::currency_minor_digits(currency), currency);
}

std::string member_table(const nlohmann::json& answer, const char* rows,
                         const std::vector<MemberColumn>& columns, const char* none) {
  const nlohmann::json& list = answer.at(rows);
  if (list.empty() && none != nullptr) return none;
  std::vector<input::Table::Column> headings;
  for (const MemberColumn& column : columns) {
    const std::string_view name = column.member;
    const auto has_number = [&](const nlohmann::json& row) {
      return row.contains(name) && row.at(name).is_number();
    };
    const bool is_right =
        name.ends_with("_fen") ||
        (!name.ends_with("_ms") && std::any_of(list.begin(), list.end(), has_number));
    headings.push_back({column.heading, is_right ? input::Align::right : column.align});
  }
  input::Table table(std::move(headings));
  const std::string named = exact_text_at(answer, "currency");
  const std::string currency = named.empty() ? "CNY" : named;
  for (const nlohmann::json& row : list) {
    std::vector<std::string> cells;
    cells.reserve(columns.size());
    for (const MemberColumn& one : columns) cells.push_back(member_cell(row, one, currency));
    table.add_row(std::move(cells));
  }
  return table.text();
}

void print_table(const nlohmann::json& answer, const char* rows,
                 const std::vector<MemberColumn>& columns, const char* none) {
  fmt::print("{}", member_table(answer, rows, columns, none));
}

void print_next_page(const nlohmann::json& answer) {
  if (!exact_text_at(answer, "next").empty()) print_filled(answer, "more: --after {next}\n");
}

void print_filled(const nlohmann::json& object, std::string_view text) {
  std::string out;
  for (auto open = text.find('{'); open != std::string_view::npos; open = text.find('{')) {
    const std::size_t close = text.find('}', open);
    ASSERT(close != std::string_view::npos);
    const std::string_view field = text.substr(open + 1, close - open - 1);
    const std::string name(field.substr(0, field.find(':')));
    out += text.substr(0, open);
    out += field.ends_with(":d")      ? std::to_string(number_at(object, name.c_str()))
           : field.ends_with(":time") ? iso_time(number_at(object, name.c_str()))
                                      : text_at(object, name.c_str());
    text.remove_prefix(close + 1);
  }
  fmt::print("{}{}", out, text);
}

void show(Context& context, const Result<nlohmann::json>& answer, const char* text) {
  show(context, answer, [text](const nlohmann::json& shown) { print_filled(shown, text); });
}

void print_printable(std::string_view text) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    fmt::print("{}\n", input::printable(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

void warn_if_behind() {
  if (node_is_behind().empty()) return;
  fmt::print(stderr,
             "warning: this node does not follow the chain now ({}). The answer lacks whatever "
             "happened after {} ({})\n",
             node_is_behind(), table_time(newest_block_time().value), zone_text());
}

int finish_output(int code) {
  errno = 0;
  if (std::fflush(stdout) == 0 && std::ferror(stdout) == 0) return code;
  fmt::print(stderr,
             "baolian: the output cannot be written{}{}. What the command has done stays done\n",
             errno == 0 ? "" : ": ", errno == 0 ? "" : std::strerror(errno));
  return static_cast<int>(Exit::failed);
}

std::string signed_money(std::int64_t minor, const std::string& currency) {
  const auto bits = static_cast<std::uint64_t>(minor);
  return minor < 0 ? "-" + money(0 - bits, currency) : money(bits, currency);
}

std::int64_t signed_number_at(const nlohmann::json& object, const char* name) {
  const auto found = object.find(name);
  return found != object.end() && found->is_number_integer() ? found->get<std::int64_t>() : 0;
}

std::string money_at(const nlohmann::json& object, const char* name, const std::string& currency) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_number_integer()) return "-";
  return signed_money(found->get<std::int64_t>(), currency);
}

}  // namespace baolian::cli
