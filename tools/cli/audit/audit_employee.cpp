// What one employee accessed or attested, and who acted on a consent or claim.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "cli/audit/audit_query.h"
#include "cli/records/reported_rows.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "formats/input/table.h"
#include "node/audit/employees/employee_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct EmployeeOptions {
  AuditQuery query;
  std::string institution;
};

/// All pages in one answer.
template <typename Route>
Result<json> ask_employee_pages(const Context& context, ApiClient& client,
                                const EmployeeOptions& options) {
  TRY(const Period period, read_period(options.query));
  node::v1::EmployeeInput in{
      .employee = options.query.id, .from_ms = period.from_ms, .to_ms = period.to_ms};
  if (!options.institution.empty()) {
    TRY(in.institution, find_institution(context, options.institution));
  }
  TRY(json answer, client.call<Route>(in));
  for (std::size_t count = 0; !answer["next"].is_null() && count < ApiClient::kRowsMax;) {
    in.after = number_at(answer, "next");
    TRY(json page, client.call<Route>(in));
    for (const char* rows : {"accesses", "reported", "entries", "acts"}) {
      count += page[rows].size();
      for (json& row : page[rows]) answer[rows].push_back(std::move(row));
    }
    for (json& gap : page["left_out"]) {
      if (std::ranges::count(answer["left_out"], gap) == 0)
        answer["left_out"].push_back(std::move(gap));
    }
    answer["unattributed"] = number_at(answer, "unattributed") + number_at(page, "unattributed");
    answer["next"] = std::move(page["next"]);
  }
  return answer;
}

Result<json> ask_employee(const Context& context, const EmployeeOptions& options) {
  TRY(ApiClient client, context.connect());
  TRY(json answer, ask_employee_pages<node::v1::EmployeeAccesses>(context, client, options));
  add_reports_to_prove(answer);
  TRY(write_evidence(client, answer, options.query.prove));
  return answer;
}

Result<json> with_proved_acts(ApiClient& client, json answer, const std::string& file) {
  if (file.empty()) return answer;
  std::set<std::pair<std::uint64_t, std::uint64_t>> places;
  for (const json& act : answer["acts"])
    places.emplace(number_at(act, "height"), number_at(act, "leaf"));
  for (const auto& [height, leaf] : places) {
    answer["lists"].push_back({{"kind", "operation"}, {"height", height}, {"leaf", leaf}});
  }
  answer["evidence"] = json::array();
  if (!places.empty()) TRY(write_evidence(client, answer, file));
  return answer;
}

Result<json> ask_attested(const Context& context, const EmployeeOptions& options) {
  TRY(ApiClient client, context.connect());
  TRY(json answer, ask_employee_pages<node::v1::AttestedByEmployee>(context, client, options));
  return with_proved_acts(client, std::move(answer), options.query.prove);
}

Result<json> ask_who_acted(const Context& context, const AuditQuery& query) {
  TRY(ApiClient client, context.connect());
  TRY(json answer, client.call<node::v1::WhoActed>({.id = query.id}));
  return with_proved_acts(client, std::move(answer), query.prove);
}

void print_employee_gaps(const json& answer) {
  const std::map<std::string, const char*> texts = {
      {"older_blocks", "what is in older blocks than this node has"},
      {"unlinked_logins",
       "accesses in the employer's own systems that it has not reported, or under a login\nthat "
       "its list of staff did not give to this employee"},
      {"no_answer", "which reported accesses the employer has corrected; its node does not answer"},
      {"no_member", "accesses to vaults. No user has this id, so it was read as a reader code"},
      {"staff_log_elsewhere",
       "the staff log, with letters and refusals that are not on the chain; ask the employer"},
      {"acts_of_others", "operations in which your institution takes no part; ask the bureau"}};
  for (const json& one : answer["left_out"]) {
    const auto text = texts.find(text_at(one, "what"));
    if (text != texts.end()) fmt::print("NOT INCLUDED: {}\n", text->second);
  }
  if (const std::uint64_t count = number_at(answer, "unattributed"); count > 0) {
    fmt::print("NOT INCLUDED: {} of this institution for which the node knows no employee\n",
               counted(count, "row", "rows"));
  }
  if (number_at(answer, "next") > 0) fmt::print("INCOMPLETE: ask for shorter periods\n");
}

void print_employee_name(const json& answer) {
  fmt::print("employee {} of {}\n", named_member(answer["employee"], "code"),
             text_at(answer["employee"], "institution_name"));
}

void print_employee(const Context& context, const json& answer) {
  print_employee_name(answer);
  print_access_list(answer, "no access by this employee on the chain");
  if (!answer["entries"].empty()) {
    fmt::print("\nONLY STATED, in the staff log:\n{}", staff_table(answer["entries"]));
  }
  print_employee_gaps(answer);
  print_evidence(context, answer);
  if (answer.contains("evidence")) {
    fmt::print(
        "the files also have the colleagues' accesses: only a whole list proves that none is "
        "missing\n");
  }
}

std::string acting_employees_text(const json& act) {
  const std::map<std::string, const char*> ways = {{"form", "took the form*"},
                                                   {"code", "gave the one-time code*"},
                                                   {"list", "entered an agreed list*"},
                                                   {"signature", "signed"},
                                                   {"named", "named by the sender"}};
  std::vector<std::string> all;
  if (act.value("signed_by_person", false)) all.emplace_back("the person's registered key");
  for (const json& one : act["employees"]) {
    const auto way = ways.find(text_at(one, "by"));
    all.push_back(
        fmt::format("{} {}", named_member(one, "member"), way == ways.end() ? "*" : way->second));
  }
  return all.empty() ? "not known here" : fmt::format("{}", fmt::join(all, "; "));
}

void print_acts(const Context& context, const json& answer) {
  input::Table table({{"time (" + zone_text() + ")"},
                      {"operation"},
                      {"of"},
                      {"sender"},
                      {"consent for"},
                      {"attested by"},
                      {"who"},
                      {"revoked"}});
  for (const json& act : answer["acts"]) {
    table.add_row({table_time(number_at(act, "time_ms")), text_at(act, "operation"),
                   short_id(act["about"]), text_at(act, "institution_name"),
                   text_at(act, "grantee_name"), text_at(act, "attested_by_name"),
                   acting_employees_text(act),
                   act.contains("revoked_ms") ? table_time(number_at(act, "revoked_ms")) : "-"});
  }
  if (answer.contains("employee")) {
    print_employee_name(answer);
    fmt::print("{} took effect {}\n", counted(answer["acts"].size(), "consent", "consents"),
               period_text(answer));
  } else if (answer["acts"].empty()) {
    fmt::print("no consent, revocation or withdrawal was found\n");
  }
  if (!answer["acts"].empty()) {
    fmt::print(
        "{}* ONLY STATED by your institution, and not in the evidence. Sender and attestor each\n"
        "  know these only of their own staff\n",
        table.text());
  }
  print_employee_gaps(answer);
  print_lost(answer);
  print_evidence(context, answer);
}

}  // namespace

void add_employee_commands(CLI::App& audit_group, Context& context) {
  constexpr const char* kWho = "first digits of the id in a list; of your own staff also the name";
  const auto acts = [&context](const json& answer) { print_acts(context, answer); };

  auto* accesses = audit_group.add_subcommand("employee", "All accesses by one employee");
  accesses->footer(
      "With refused and reported accesses, those under earlier keys, and those that a program\n"
      "made for the employee. The question is recorded.\n\n"
      "Example:\n  baolian audit employee 5c1e90ab --from 2026-12-01 --prove proof.json");
  auto* options = add_action<EmployeeOptions>(
      *accesses, context, ask_employee,
      [&context](const json& answer) { print_employee(context, answer); });
  accesses->add_option("employee", options->query.id, kWho)->required();
  accesses->add_option("--institution", options->institution,
                       "the employer of a reported reader who is no user");
  add_period_options(*accesses, options->query);

  auto* attested =
      audit_group.add_subcommand("attested", "All consents that one of your employees attested");
  attested->footer(
      "By a form, a one-time code, an agreed list or a signature. The question is recorded.\n\n"
      "Example:\n  baolian audit attested 5c1e90ab --from 2026-12-01 --prove proof.json");
  options = add_action<EmployeeOptions>(*attested, context, ask_attested, acts);
  attested->add_option("employee", options->query.id, kWho)->required();
  add_period_options(*attested, options->query);

  auto* who = audit_group.add_subcommand("who-acted",
                                         "Who attested or revoked a consent, or withdrew a claim");
  who->footer("Example:\n  baolian audit who-acted 41d0aa17 --prove proof.json");
  auto* query = add_action<AuditQuery>(*who, context, ask_who_acted, acts);
  who->add_option("id", query->id, "of the consent or claim, or its first digits")->required();
  who->add_option("--prove", query->prove, "write evidence of each operation");
}

}  // namespace baolian::cli
