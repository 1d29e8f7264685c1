#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit_query.h"
#include "cli/commands.h"
#include "cli/output.h"
#include "cli/record_reading.h"
#include "input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_claims(const json& answer) {
  input::Table table({{"claim"}, {"state"}, {"insurer"}, {"reported by"}, {"filed"}});
  for (const auto& claim : answer["claims"]) {
    table.add_row({text_at(claim, "claim"), text_at(claim, "state"), text_at(claim, "insurer_name"),
                   text_at(claim, "reporter_name"), iso_time(number_at(claim, "filed_ms"))});
  }
  fmt::print("{}", table.text());
}

/// `limit`: only the newest so many; 0: all, whose pages are in the order of ids.
Result<json> list_claims(Context& context, const std::string& state, std::size_t limit) {
  TRY(ApiClient client, context.connect());
  std::string target =
      limit == 0 ? "/v1/claims?limit=1000" : fmt::format("/v1/claims?newest=1&limit={}", limit);
  if (!state.empty()) target += "&state=" + state;
  TRY(json out,
      limit == 0 ? client.request_list(target, "claims") : client.request_json("GET", target));
  std::stable_sort(out["claims"].begin(), out["claims"].end(), [](const json& a, const json& b) {
    return number_at(a, "filed_ms") < number_at(b, "filed_ms");
  });
  return out;
}

void print_claim(const json& claim) {
  for (const auto& [name, value] : claim.items()) {
    const bool is_time = name.ends_with("_ms") && value.is_number_unsigned();
    const std::uint64_t time = is_time ? value.get<std::uint64_t>() : 0;
    const std::string text = time > 0 ? iso_time(time) : text_at(claim, name.c_str());
    fmt::print("{:<16} {}\n", input::printable(name), is_time && time == 0 ? "-" : text);
  }
}

void print_timeline(const json& answer) {
  input::Table table({{"time"},
                      {"ms", input::Align::right},
                      {"height", input::Align::right},
                      {"operation"},
                      {"event"},
                      {"by"}});
  std::uint64_t first = 0;
  for (const auto& entry : answer["entries"]) {
    const std::uint64_t time = number_at(entry, "time_ms");
    if (first == 0) first = time;
    table.add_row({iso_time(time), fmt::format("+{}", time - first),
                   std::to_string(number_at(entry, "height")), text_at(entry, "operation"),
                   text_at(entry, "event"), text_at(entry, "institution_name")});
  }
  fmt::print("{}", table.text());
  print_gaps({{"missing", number_at(answer, "first_index_here")}});
}

void add_bill(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("bill", "The hospital's bill of a claim, as tables");
  command->footer(
      "Diagnoses, invoices and items. The access is recorded in your name. Papers that were "
      "brought\n"
      "to the claim are listed; `baolian record read` shows them.\n\nExamples:\n"
      "  baolian claim bill 41d0…\n"
      "  baolian claim bill 41d0… --language zh\n"
      "  baolian claim bill 41d0… --output bill.bin");
  auto options = std::make_shared<ReadOptions>();
  options->purpose = "HPAYMT";
  options->as_text = true;
  command->add_option("claim", options->record, "claim id")->required();
  command->add_option("--purpose", options->purpose, "HPAYMT without this option; it is recorded");
  command->add_option("--output", options->output, "write the stored bytes to this file");
  command->add_option("--language", options->language, "en or zh")
      ->check(CLI::IsMember({"en", "zh"}));
  on_run(*command, context, [options, &context]() -> Result<void> {
    TRY(ApiClient client, context.connect());
    TRY(const json claim, client.request_json("GET", "/v1/claims/" + options->record));
    // The bill comes to the insurer's vault after the filing; until then the hospital is asked.
    options->request = claim.value("state", "") == "filed";
    return read_record(context, client, *options);
  });
}

}  // namespace

void add_claim_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "claim", "Claims of the node's institution");

  add_decision_commands(*group, context);
  add_bill(*group, context);
  add_review_commands(*group, context);

  auto* list = group->add_subcommand("list", "All claims, newest last");
  list->footer("Example:\n  baolian claim list --state opened --limit 20");
  const auto state = add_optional(*list, "--state", "only claims in this state");
  auto limit = std::make_shared<std::size_t>(0);
  list->add_option("--limit", *limit, "only the newest so many")->check(CLI::Range(1, 1000));
  list->callback([state, limit, &context] {
    show(context, list_claims(context, *state, *limit), print_claims);
  });

  auto id = std::make_shared<std::string>();
  auto* one = group->add_subcommand("show", "One claim with all its fields");
  one->add_option("claim", *id, "claim id")->required();
  one->footer("Example:\n  baolian claim show 41d0…");
  one->callback([id, &context] { show(context, context.get("/v1/claims/" + *id), print_claim); });

  auto* timeline = group->add_subcommand("timeline", "What happened to a claim, with times");
  timeline->add_option("claim", *id, "claim id")->required();
  timeline->footer("Example:\n  baolian claim timeline 41d0…");
  timeline->callback([id, &context] {
    show(context, context.get("/v1/claims/" + *id + "/timeline"), print_timeline);
  });
}

}  // namespace baolian::cli
