#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/interfaces/interface_commands.h"
#include "cli/records/record_reading.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "cli/runtime/route_command.h"
#include "formats/input/table.h"
#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/desk/details_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct ClaimListOptions {
  std::string state;
  std::string hospital;
  std::string insurer;
  std::string from;
  std::string to;
  std::string due_by;
  std::size_t limit = 0;  ///< only the newest so many; 0: all
  bool with_amounts = false;
  bool with_details = false;
};

Result<v1::ListClaims::In> claim_filter(const Context& context, const ClaimListOptions& options) {
  v1::ListClaims::In out{.newest = options.limit > 0, .amounts = options.with_amounts};
  if (options.limit > 0) out.limit = options.limit;
  if (!options.state.empty()) out.state = options.state;
  for (const auto& [member, text] :
       {std::pair(&out.reporter, options.hospital), std::pair(&out.insurer, options.insurer)}) {
    if (text.empty()) continue;
    TRY(const InstitutionId id, find_institution(context, text));
    *member = id.hex();
  }
  TRY(const Period filed, typed_period(options.from, options.to));
  if (!options.from.empty()) out.filed_from_ms = filed.from_ms;
  if (!options.to.empty()) out.filed_to_ms = filed.to_ms;
  if (!options.due_by.empty()) {
    TRY(out.due_before_ms, parse_end_time(options.due_by));
  }
  return out;
}

Result<void> add_listed_details(ApiClient& client, json& claims) {
  using Show = v1::ShowClaimDetails;
  for (std::size_t first = 0; first < claims.size(); first += Show::kClaimsMax) {
    Show::In in;
    for (std::size_t i = first; i < std::min(claims.size(), first + Show::kClaimsMax); ++i) {
      const auto id = ClaimId::from_hex_text(text_at(claims[i], "claim"));
      in.claims.push_back(id ? *id : ClaimId());
    }
    TRY(json answer, client.call<Show>(in));
    for (std::size_t i = 0; i < in.claims.size(); ++i) {
      answer["claims"][i]["currency"] = answer["currency"];
      claims[first + i]["details"] = answer["claims"][i];
    }
  }
  return ok();
}

/// The chain calls a claim paid once its order is closed.
std::string shown_claim_state(const json& claim) {
  return text_at(claim, claim.contains("unpaid") ? "unpaid" : "state");
}

void print_listed_claims(const json& answer) {
  const json& claims = answer["claims"];
  if (claims.empty() || !claims.front().contains("details")) return print_claims(answer);
  input::Table table({{"claim"},
                      {"state"},
                      {"reported by"},
                      {"name"},
                      {"person"},
                      {"outcome"},
                      {"payout", input::Align::right},
                      {"reasons"}});
  for (const json& claim : claims) {
    const json& one = claim["details"];
    table.add_row(
        {text_at(claim, "claim"), shown_claim_state(claim), text_at(claim, "reporter_name"),
         text_at(one, "patient_name"), text_at(one, "person"), text_at(one, "outcome"),
         money_at(one, "payable_fen", exact_text_at(one, "currency")), listed(one["reasons"])});
  }
  fmt::print("{}Claims: {}\n", table.text(), claims.size());
}

Result<json> list_claims(Context& context, const ClaimListOptions& options) {
  const std::size_t limit = options.limit;
  TRY(const v1::ListClaims::In in, claim_filter(context, options));
  TRY(ApiClient client, context.connect());
  TRY(json out, limit == 0 ? client.request_list(v1::target_of<v1::ListClaims>(in), "claims")
                           : client.call<v1::ListClaims>(in));
  std::stable_sort(out["claims"].begin(), out["claims"].end(), [](const json& a, const json& b) {
    return number_at(a, "filed_ms") < number_at(b, "filed_ms");
  });
  if (options.with_details) TRY(add_listed_details(client, out["claims"]));
  return out;
}

void print_claim(const json& claim) {
  for (const auto& [name, value] : claim.items()) {
    const bool is_time = name.ends_with("_ms") && value.is_number_unsigned();
    const std::uint64_t time = is_time ? value.get<std::uint64_t>() : 0;
    if (name == "unpaid") continue;
    std::string text = time > 0 ? iso_time(time) : text_at(claim, name.c_str());
    if (name == "state") text = shown_claim_state(claim);
    fmt::print("{:<16} {}\n", input::printable(name), is_time && time == 0 ? "-" : text);
  }
}

void print_timeline(const json& answer) {
  const auto since_first = [&](const json& entry) {
    return fmt::format("+{}",
                       number_at(entry, "time_ms") - number_at(answer["entries"][0], "time_ms"));
  };
  print_table(answer, "entries",
              {{"time", "time_ms:time"},
               {"ms", since_first, input::Align::right},
               "height",
               "operation",
               "event",
               {"by", "institution_name"}});
  print_gaps({{"missing", number_at(answer, "first_index_here")}});
}

void add_bill(CLI::App& group, Context& context) {
  auto* command = group.add_subcommand("bill", "The hospital's bill of a claim, as tables");
  command->footer(
      "Diagnoses, invoices and items. The access is recorded in your name. Documents that were "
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
    TRY(const json claim, client.call<v1::ShowClaim>(options->record, {}));
    // The bill comes to the insurer's vault after the filing; until then the hospital is asked.
    options->request = claim.value("state", "") == "filed";
    return read_record(context, client, *options);
  });
}

}  // namespace

void print_claims(const json& answer) {
  std::vector<MemberColumn> columns = {"claim",
                                       {"state", shown_claim_state},
                                       {"insurer", "insurer_name"},
                                       {"reported by", "reporter_name"},
                                       {"filed", "filed_ms:time"},
                                       "kind",
                                       "version"};
  if (!exact_text_at(answer, "currency").empty()) {  // only with amounts
    const bool has_grants = std::ranges::any_of(
        answer["claims"], [](const json& one) { return one.contains("granted_fen"); });
    if (has_grants)
      columns.insert(columns.end(), {{"approved", "granted_fen"}, {"set off", "set_off_fen"}});
    columns.insert(columns.end(), {{"payout", "payable_fen"},
                                   {"difference", "difference_fen"},
                                   {has_grants ? "overpaid" : "kept", "kept_fen"},
                                   "payee"});
  }
  print_table(answer, "claims", columns);
}

void add_claim_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "claim", "Claims of the node's institution");

  add_decision_commands(*group, context);
  add_bill(*group, context);
  add_review_commands(*group, context);

  auto* list = group->add_subcommand("list", "All claims, newest last");
  list->footer(
      "--amounts adds each claim's payout, the difference of its last decision and its "
      "overpayment.\n"
      "The access to each decided claim is then recorded in your name.\n\nExamples:\n"
      "  baolian claim list --state opened --limit 20\n"
      "  baolian claim list --from 2026-03-01 --to 2026-03-31 --amounts");
  auto* filter = add_action<ClaimListOptions>(*list, context, list_claims, print_listed_claims);
  list->add_option("--state", filter->state, "only claims in this state");
  list->add_option("--hospital", filter->hospital, "name or id of the hospital that reported");
  list->add_option("--insurer", filter->insurer, "name or id of the insurer");
  list->add_option("--from", filter->from, "first day on which a claim was filed");
  list->add_option("--to", filter->to, "last day, included");
  list->add_option("--due-by", filter->due_by, "only claims with a deadline up to this day");
  list->add_flag("--amounts", filter->with_amounts, "with payouts; recorded");
  list->add_flag("--details", filter->with_details, "with person, outcome and reasons; recorded")
      ->excludes("--amounts");
  list->add_option("--limit", filter->limit, "only the newest so many")->check(CLI::Range(1, 1000));

  add_command<v1::ShowClaim>(
      *group, context,
      {"show", "One claim with all its fields", "Example:\n  baolian claim show 41d0…"},
      print_claim);

  add_command<v1::ShowTimeline>(*group, context,
                                {"timeline", "What happened to a claim, with times",
                                 "Example:\n  baolian claim timeline 41d0…"},
                                print_timeline);
}

}  // namespace baolian::cli
