#include "cli/risk/flag_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/runtime/member_names.h"
#include "cli/runtime/route_command.h"
#include "formats/input/risk/rules_file.h"
#include "node/claims/insurer/risk/risk_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

Result<json> publish_rule_files(const Context& context, const std::string& path) {
  TRY(const ledger::Genesis genesis, context.genesis());
  const auto files = input::load_rule_files(path, genesis.minor_digits);
  if (!files) {
    return fail(files.error().code, files.error().context + ". The earlier rules stay in force");
  }
  v1::PublishRiskRules::In in{.rules = files->rules};
  for (const input::RuleList& list : files->lists) in.lists.push_back({list.name, list.text});
  return context.call<v1::PublishRiskRules>(in);
}

void print_rules_summary(const json& rules) {
  print_filled(rules, number_at(rules, "rules_version") == 0
                          ? "Default rules. Prices and other indications need the city's lists.\n"
                          : "Rules of version {rules_version:d}: {name_en} ({rule_count:d})\n");
}

struct RulesToSave {
  std::string folder;
  v1::GetRiskRules::In in;
};

Result<json> save_rule_files(const Context& context, const RulesToSave& options) {
  TRY(json answer, context.call<v1::GetRiskRules>(options.in));
  TRY(const auto paths,
      input::write_rule_files(v1::answer_of<v1::GetRiskRules>(answer).files, options.folder));
  answer.erase("rules");
  answer.erase("lists");
  answer["files"] = paths;
  return answer;
}

void print_saved_rules(const json& answer) {
  print_rules_summary(answer);
  fmt::print("wrote {}\n", listed(answer["files"]));
}

/// Where the node has only the first digits of a member, the profile's folder may have the name.
void name_flag_members(const std::map<std::string, std::string>& names, json& row) {
  for (const auto& [id_at, name_at] :
       {std::pair("member", "member_name"), {"member", "name"}, {"closed_by", "closed_by_name"}}) {
    const auto known = names.find(exact_text_at(row, id_at));
    if (known == names.end() || !row.contains(name_at)) continue;
    if (known->first.starts_with(exact_text_at(row, name_at))) row[name_at] = known->second;
  }
}

/// Of one flag, a list of flags, or a report.
void add_flag_names(Context& context, json& answer) {
  const auto profile = context.profile();
  if (!profile) return;
  const auto names = member_names(*profile);
  name_flag_members(names, answer);
  for (const char* rows : {"flags", "by_member"}) {
    if (!answer.contains(rows)) continue;
    for (json& row : answer[rows]) name_flag_members(names, row);
  }
}

Result<json> ask_all_flags(Context& context, const std::string& state) {
  v1::ListFlags::In in{
      .state = enum_from_name<v1::FlagChoice>(state).value_or(v1::FlagChoice::waiting),
      .limit = 1000};
  TRY(json out, context.call<v1::ListFlags>(in));
  while (!out["next"].is_null()) {
    in.after = exact_text_at(out, "next");
    TRY(const json page, context.call<v1::ListFlags>(in));
    for (const json& flag : page["flags"]) out["flags"].push_back(flag);
    out["next"] = page["next"];
  }
  add_flag_names(context, out);
  return out;
}

void print_flag_topic(const json& flag) {
  print_filled(
      flag, flag.contains("claim") ? "claim {claim}, {hospital_name}" : "{member_name} on {day}");
  if (flag.contains("rule")) print_filled(flag, ", rule {rule}");
  fmt::print("{}\n", flag.value("awaits_correction", false) ? "; awaits a corrected bill" : "");
}

void print_flag_list(const json& list) {
  fmt::print("{}\n",
             list["flags"].empty() ? "no flags" : "flag      act   state      due         about");
  for (const json& flag : list["flags"]) {
    const std::string state = text_at(flag, "state");
    fmt::print("{}  {}  {:<9}  {:<10.10}  ", short_id(flag["flag"]), text_at(flag, "act"),
               flag.value("overdue", false) ? "overdue" : state,
               state == "open" ? table_time(number_at(flag, "due_ms")) : "-");
    print_flag_topic(flag);
  }
  print_rules_summary(list["rules"]);
}

void print_one_flag(const json& flag) {
  fmt::print("{} {}: ", text_at(flag, "act"), short_id(flag["flag"]));
  print_flag_topic(flag);
  print_filled(flag, "  {sentence_en}\n  {sentence_zh}\n");
  for (const json& access : flag.value("accesses", json::array())) {
    fmt::print("  {}  {}\n", table_time(number_at(access, "time_ms")), text_at(access, "person"));
  }
  if (flag.contains("emergency_reason")) {
    print_filled(flag, "stated reason  {emergency_reason}\n");
    fmt::print("records        {}\n", flag["records"].size());
    for (const json& record : flag["records"]) fmt::print("  {}\n", short_id(record));
  }
  if (flag.contains("at_risk_fen")) {
    const std::string currency = text_at(flag, "currency");
    fmt::print("at risk        {}\n", money_at(flag, "at_risk_fen", currency));
    if (number_at(flag, "saved_fen") > 0) {
      fmt::print("saved          {}\n", money_at(flag, "saved_fen", currency));
    }
  }
  if (flag.contains("other_claim")) print_filled(flag, "other claim    {other_claim}\n");
  print_filled(flag, "opened         {opened_ms:time}, under rules of version {rules_version:d}\n");
  if (flag.contains("closed_ms")) {
    fmt::print(
        "{:<15}{} {}\n", text_at(flag, "state"), iso_time(number_at(flag, "closed_ms")),
        flag.contains("closed_by") ? "by " + text_at(flag, "closed_by_name") : "automatically");
    if (!exact_text_at(flag, "closing_reason").empty()) {
      print_filled(flag, "reason         {closing_reason}\n");
    }
    return;
  }
  print_filled(flag, "due            {due_ms:time}\n");
  if (flag.contains("persons_to_notify")) {
    print_filled(flag,
                 "Persons who get a notice of improper access if the flag is confirmed: "
                 "{persons_to_notify:d}\n");
  }
  if (flag["act"] == "stop") {
    print_filled(flag, "An adjuster decides the claim: baolian claim options {claim}\n");
  } else if (flag["cannot_close"].is_null()) {
    fmt::print("To close it: baolian risk close {} --result confirmed|unfounded --reason TEXT\n",
               short_id(flag["flag"]));
  }
}

void print_closed_flag(const json& flag) {
  fmt::print("flag {} is closed as {}\n", short_id(flag["flag"]), text_at(flag, "state"));
  if (number_at(flag, "persons_to_notify") > 0) {
    print_filled(flag, "Persons who get a notice: {persons_to_notify:d}\n");
  }
  if (flag.value("awaits_correction", false)) {
    print_filled(flag, "This moves no money. Ask {hospital_name} to correct the bill.\n");
  }
}

void print_flag_counts(const json& rows, const char* heading, const char* name,
                       const std::string& currency) {
  if (rows.empty()) return;
  fmt::print("\nflags  stops   open  confirmed  unfounded  {:>16}  {}\n", "saved", heading);
  for (const json& row : rows) {
    fmt::print("{:>5}  {:>5}  {:>5}  {:>9}  {:>9}  {:>16}  {}", number_at(row, "flags"),
               number_at(row, "stops"), number_at(row, "open"), number_at(row, "confirmed"),
               number_at(row, "unfounded"), money_at(row, "saved_fen", currency),
               exact_text_at(row, name).empty() ? "automatic" : text_at(row, name));
    print_filled(row,
                 number_at(row, "not_checked") > 0 ? " (not checked: {not_checked:d})\n" : "\n");
  }
}

void print_risk_report(const json& report) {
  const std::string currency = text_at(report, "currency");
  const json& total = report["total"];
  print_filled(report, "Flags of {month}: ");
  print_filled(total, "{flags:d}; stops: {stops:d}; still open: {open:d}\n");
  if (!total["confirmed_percent"].is_null()) {
    print_filled(total, "Confirmed: {confirmed_percent:d} % of the reviewed flags\n");
  }
  if (number_at(report, "bills") > 0 || !report["by_hospital"].empty()) {
    fmt::print("Saved by stops: {}\n", money_at(total, "saved_fen", currency));
    print_filled(report,
                 "Bills: {bills:d}; not checked by some rule: {not_checked:d}; "
                 "probable duplicates: {duplicates:d}\n");
  }
  print_flag_counts(report["by_rule"], "rule", "rule", currency);
  print_flag_counts(report["by_hospital"], "hospital", "name", currency);
  print_flag_counts(report["by_member"], "closed by", "name", currency);
  if (!report["days_without_blocks"].empty()) {
    fmt::print("\nThe check of staff is incomplete, because this node lacks blocks of: {}\n",
               listed(report["days_without_blocks"]));
  }
}

}  // namespace

void add_published_rule_commands(CLI::App& risk_group, Context& context) {
  auto* publish = risk_group.add_subcommand("publish", "Replace this institution's rules");
  publish->footer("Example:\n  baolian risk publish rules.json");
  auto* path = add_action<std::string>(*publish, context, publish_rule_files, print_rules_summary);
  publish->add_option("file", *path, "the rules; their lists are in the same folder")->required();

  auto* rules = risk_group.add_subcommand("rules", "Write the rules and their lists to a folder");
  rules->footer("Example:\n  baolian risk rules --public for-hospitals");
  auto* save = add_action<RulesToSave>(*rules, context, save_rule_files, print_saved_rules);
  rules->add_option("folder", save->folder, "gets rules.json and the lists")->required();
  rules->add_flag("--public", save->in.only_public, "only the rules that hospitals may know");
  rules->add_option("--rules-version", save->in.rules_version,
                    "an earlier version; 0 is the default file");
}

void add_flag_commands(CLI::App& risk_group, Context& context) {
  auto* list = risk_group.add_subcommand("list", "The flags: stops first, then marks");
  list->footer("Example:\n  baolian risk list --state confirmed");
  auto* state = add_action<std::string>(*list, context, ask_all_flags, print_flag_list);
  list->add_option("--state", *state, "default: open flags, and marks that await a correction")
      ->check(CLI::IsMember({"waiting", "open", "confirmed", "unfounded", "all"}));

  add_command<v1::ShowFlag>(risk_group, context,
                            {.name = "show",
                             .summary = "What a rule found; the access is recorded",
                             .footer = "Example:\n  baolian risk show 5d1c09ab",
                             .on_answer = add_flag_names},
                            print_one_flag);

  add_command<v1::CloseFlag>(
      risk_group, context,
      {"close",
       "Close a mark with its result",
       "Example:\n  baolian risk close 5d1c09ab --result unfounded --reason 'planned second stay'",
       {{"flag",
         "--result: confirmed: the bill was wrong, or the access was, and its persons get a notice",
         "--reason"}}},
      print_closed_flag);

  add_command<v1::GetRiskReport>(risk_group, context,
                                 {.name = "report",
                                  .summary = "The flags of a month and their results",
                                  .footer = "Example:\n  baolian risk report --month 2026-12",
                                  .on_answer = add_flag_names},
                                 print_risk_report);
}

}  // namespace baolian::cli
