// What members of the own institution did in the name of persons, and what they asked about them.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>

#include "cli/audit/audit_query.h"
#include "cli/records/reported_rows.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/output.h"
#include "formats/input/table.h"
#include "net/http_target.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct StaffQuery : AuditQuery {
  std::map<std::string, std::string> filters;
  bool only_refused = false;
};

Result<json> ask_staff(Context& context, const StaffQuery& query) {
  TRY(const Period period, read_period(query));
  TRY(ApiClient client, context.connect());
  std::string target = "/v1/audit/staff?" + period_target(period, 0);
  for (const auto& [name, value] : query.filters) {
    if (!value.empty()) target += fmt::format("&{}={}", name, net::percent_encode(value));
  }
  if (query.only_refused) target += "&refused=1";
  return client.request_list(target, "entries");
}

void print_staff(const json& answer) {
  fmt::print("{}{} {}\n", staff_table(answer["entries"]),
             counted(answer["entries"].size(), "entry", "entries"), period_text(answer));
  print_lost(answer);
  if (!answer["next"].is_null()) fmt::print("INCOMPLETE: ask for shorter periods\n");
}

}  // namespace

std::string staff_table(const json& entries) {
  input::Table table(
      {{"time (" + zone_text() + ")"}, {"user"}, {"action"}, {"about"}, {"evidence"}});
  for (const json& entry : entries) {
    const bool is_member =
        exact_text_at(entry, "member").find_first_not_of('0') != std::string::npos;
    table.add_row({table_time(number_at(entry, "time_ms")),
                   is_member ? named_member(entry, "member") : "-", text_at(entry, "action"),
                   text_at(entry, "about"), text_at(entry, "evidence")});
  }
  return table.text();
}

void add_staff_command(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand(
      "staff", "What your staff did in the name of persons, and asked about them");
  command->footer(
      "Consents, revocations, withdrawals, reviews, letters and one-time codes at this\n"
      "institution's counters, with the employee and the evidence, also attempts that the\n"
      "chain or the attestor refused. Adjusters' decisions, also to ask for a document, as\n"
      "\"claim review\". All employees' questions about persons.\n\n"
      "Example:\n  baolian audit staff --from 2026-12-01 --to 2026-12-31");
  auto* query = add_action<StaffQuery>(*command, context, ask_staff, print_staff);
  command->add_option("--from", query->from, "first day");
  command->add_option("--to", query->to, "last day, included");
  command->add_option("--employee", query->filters["employee"], "name, or first digits of the id");
  command->add_option("--action", query->filters["action"],
                      "the beginning of a command, such as consent");
  command->add_option("--about", query->filters["about"],
                      "ID number, or first digits of a consent, claim or record");
  command->add_flag("--refused", query->only_refused, "only what was refused");
}

}  // namespace baolian::cli
