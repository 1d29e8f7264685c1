#include "cli/records/reported_rows.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "cli/audit/audit_query.h"
#include "cli/records/access_log_commands.h"

namespace baolian::cli {

using nlohmann::json;

namespace {

void print_uncovered(const json& answer) {
  const std::uint64_t from = number_at(answer, "from_ms");
  const std::uint64_t to = number_at(answer, "to_ms");
  const json systems = answer.value("systems", json::array());
  const auto count = std::ranges::count_if(systems, [&](const json& one) {
    return (from != 0 && number_at(one, "complete_from_ms") > from) ||
           (one["state"] == "ended" && (to == 0 || number_at(one, "complete_until_ms") < to));
  });
  if (count == 0) return;
  fmt::print("NOT INCLUDED: the time before the start or after the end of {}\n",
             counted(static_cast<std::uint64_t>(count), "access log", "access logs"));
}

/// The logs that end before the period does, the earliest first. A city has hundreds.
void print_unreported(const json& answer) {
  constexpr std::size_t kNamedMax = 3;
  const std::uint64_t to = number_at(answer, "to_ms");
  std::multimap<std::uint64_t, std::string> ends;
  for (const json& system : answer.value("systems", json::array())) {
    const std::uint64_t until = number_at(system, "complete_until_ms");
    if (system["state"] == "ended" || (to != 0 && until >= to)) continue;
    ends.emplace(
        until,
        fmt::format("{} {} {}", text_at(system, "institution_name"), text_at(system, "system"),
                    until == 0 ? "at all" : "after " + complete_until_text(system)));
  }
  std::vector<std::string> named;
  for (const auto& [until, text] : ends) {
    if (named.size() < kNamedMax) named.push_back(text);
  }
  if (named.empty()) return;
  if (ends.size() > kNamedMax) named.push_back(fmt::format("{} more", ends.size() - kNamedMax));
  fmt::print("NOT INCLUDED: accesses that are not reported yet: {}\n", fmt::join(named, "; "));
}

}  // namespace

std::string named_member(const json& row, const char* name) {
  const std::string id = short_id(row.value(name, json()));
  return row.contains("member_name") ? id + " " + text_at(row, "member_name") : id;
}

std::vector<std::string> key_cells(const json& row) {
  const bool is_for_care = row["audience_name"] == "care";
  return {table_time(number_at(row, "time_ms")),
          text_at(row, "institution_name"),
          named_member(row, "member"),
          "-",
          "-",
          "-",
          "-",
          "KEY " + text_at(row, "change") +
              (is_for_care ? "" : ", for " + text_at(row, "audience_name")),
          short_id(row["key"])};
}

std::string reported_outcome(const json& row) {
  const std::uint64_t count = number_at(row, "count");
  return "REPORTED: " + text_at(row, "kind") + (count > 1 ? fmt::format(", {} times", count) : "") +
         (!row.contains("corrected")      ? ""
          : row["corrected"] == "in_part" ? " CORRECTED: some are another person's"
                                          : " CORRECTED: may be another person's");
}

std::vector<std::string> reported_cells(const json& row) {
  return {table_time(number_at(row, "time_ms")).substr(0, 16),
          text_at(row, "reader_name"),
          row["member"].is_null() ? text_at(row, "code").substr(0, kShortIdDigits)
                                  : named_member(row, "member"),
          listed(row["roles"], row["read_by"] == "person" ? "staff" : "-"),
          text_at(row, "read_by"),
          "-",
          "-",
          reported_outcome(row),
          text_at(row, "system")};
}

void add_reports_to_prove(json& answer) {
  std::set<std::pair<std::uint64_t, std::uint64_t>> places;
  for (const json& row : answer.value("reported", json::array())) {
    places.emplace(number_at(row, "height"), number_at(row, "leaf"));
  }
  for (const auto& [height, leaf] : places) {
    answer["lists"].push_back({{"kind", "report"}, {"height", height}, {"leaf", leaf}});
  }
}

std::size_t print_reporters(const json& answer) {
  std::map<std::string, std::uint64_t> counts;
  for (const json& row : answer.value("reported", json::array())) {
    counts[text_at(row, "reader_name")] += number_at(row, "count");
  }
  std::map<std::string, std::vector<std::string>> systems;
  for (const json& system : answer.value("systems", json::array())) {
    const std::uint64_t unassigned = number_at(system, "unassigned");
    // A report has no way to say that its log has no numbers.
    const std::uint64_t missing = number_at(system, "missing");
    // Both kinds of line may be about this person.
    if (missing + unassigned > 0) counts.try_emplace(text_at(system, "institution_name"), 0);
    systems[text_at(system, "institution_name")].push_back(
        fmt::format("{}: log from {} until {}, {}{}{}", text_at(system, "system"),
                    complete_from_text(system), complete_until_text(system),
                    missing > 0 ? "at least " + counted(missing, "line", "lines") + " missing"
                                : "not known whether lines are missing",
                    unassigned > 0 ? fmt::format(", {} without a person", unassigned) : "",
                    system["state"] == "overdue" ? ", OVERDUE" : ""));
  }
  for (const auto& [name, count] : counts) {
    fmt::print("{} only reported by {} ({})\n", count, name, fmt::join(systems[name], "; "));
    systems.erase(name);
  }
  print_uncovered(answer);
  print_unreported(answer);
  if (const std::uint64_t count = number_at(answer, "hospitals_without_log"); count > 0) {
    fmt::print("NOT INCLUDED: accesses in the own systems of {} without an access log\n",
               counted(count, "hospital", "hospitals"));
  }
  return systems.size();
}

void print_reported(const json& answer) {
  const std::size_t without_row = print_reporters(answer);
  const json rows = answer.value("reported", json::array());
  const auto is_folded = [](const json& row) { return number_at(row, "count") > 1; };
  if (std::any_of(rows.begin(), rows.end(), is_folded)) {
    fmt::print("a row with several accesses counts in full; they are known only by their hour\n");
  }
  if (const std::uint64_t count = number_at(answer, "reported_listed"); count > 0) {
    fmt::print("{} in the results of a search; --all shows them\n",
               counted(count, "time", "times"));
  }
  if (without_row > 0) {
    fmt::print("no row from {}; 'baolian audit reports' shows which periods their logs cover\n",
               counted(without_row, "institution that reports", "institutions that report"));
  }
  if (const std::uint64_t from = number_at(answer, "reported_more_from_ms"); from > 0) {
    fmt::print("INCOMPLETE: more reported accesses follow: --from '{}'\n", table_time(from));
  }
  for (const json& one : answer.value("left_out", json::array())) {
    if (one["what"] == "reported_in_older_blocks") {
      fmt::print(
          "INCOMPLETE: the node lacks older blocks with reported accesses; ask a node that has all "
          "blocks\n");
    }
  }
}

std::string erasure_entry_outcome(const json& row) {
  if (row.contains("kept_until")) return "COPY KEPT until " + text_at(row, "kept_until");
  return text_at(row, "step") == "erased" ? "ERASED" : "COPY DESTROYED";
}

}  // namespace baolian::cli
