#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/audit/audit_query.h"
#include "cli/interfaces/interface_commands.h"
#include "cli/persons/person_file.h"
#include "cli/runtime/institutions.h"
#include "formats/fhir/money.h"
#include "ledger/genesis.h"
#include "node/claims/insurer/desk/claims_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

/// Options that become members of the request under their own names.
struct SearchOptions {
  std::map<std::string, std::string> texts;
  std::string person;
  std::string person_file;
  std::string amount;
  AuditQuery period;
  std::string output;
};

void add_searched_person(CLI::App& command, SearchOptions& options) {
  auto* number = command.add_option("--person", options.person, "number of the person");
  command.add_option("--person-file", options.person_file, "a file with that number")
      ->excludes(number);
}

void add_search_terms(CLI::App& command, SearchOptions& options) {
  command.add_option("text", options.texts["text"], "a person, stay, policy, claim or amount");
  add_searched_person(command, options);
  command.add_option("--stay", options.texts["stay"], "the hospital's stay number");
  command.add_option("--policy", options.texts["policy"], "policy id");
  command.add_option("--claim", options.texts["claim"], "claim id");
  command.add_option("--amount", options.amount, "the payout of a decision, such as 3112.90");
  command.add_option("--state", options.texts["state"], "only claims in this state");
}

Result<json> search_body(const Context& context, const SearchOptions& options) {
  json out = json::object();
  for (const auto& [name, text] : options.texts) {
    if (!text.empty()) out[name] = text;
  }
  if (!options.person.empty() || !options.person_file.empty()) {
    TRY(out["person"]["value"], read_one_person(context, options.person, options.person_file));
  }
  if (!options.amount.empty()) {
    TRY(const ledger::Genesis genesis, context.genesis());
    std::string plain = options.amount;
    std::erase(plain, ',');
    const auto amount = fhir::parse_amount(plain, fhir::currency_minor_digits(genesis.currency));
    if (!amount || *amount == 0) {
      return fail(Errc::bad_argument, "--amount is a sum above 0, such as 3112.90");
    }
    out["amount_fen"] = *amount;
  }
  if (out.contains("institution")) {
    TRY(const InstitutionId id, find_institution(context, out["institution"]));
    out["institution"] = id.hex();
  }
  if (out.empty()) return fail(Errc::bad_argument, "say what to search for; see --help");
  TRY(const Period period, read_period(options.period));
  if (!options.period.from.empty()) out["from_ms"] = period.from_ms;
  if (!options.period.to.empty()) out["to_ms"] = period.to_ms;
  return out;
}

Result<json> search_all_pages(const Context& context, const SearchOptions& options) {
  TRY(const json body, search_body(context, options));
  TRY(ApiClient client, context.connect());
  v1::SearchClaims::In in;
  node::api::read_json(body, in.terms);
  in.terms.limit = 1000;
  json rows = json::array();
  while (true) {
    TRY(json page, client.call<v1::SearchClaims>(in));
    for (json& row : page["claims"]) rows.push_back(std::move(row));
    node::api::read_json(page["next"], in.after);
    if (!page["next"].is_null()) continue;
    page["claims"] = std::move(rows);
    return page;
  }
}

void print_found_claims(const json& answer) {
  if (answer["claims"].empty()) {
    fmt::print("no claim found by {}\n", listed(answer["searched_by"]));
  } else {
    print_claims(answer);
  }
  if (answer.contains("access_height"))
    print_filled(answer, "recorded in block {access_height:d}\n");
}

/// All pages as one Bundle.
Result<json> fetch_bundle(const Context& context, std::string target, const json& body) {
  TRY(ApiClient client, context.connect());
  TRY(json out, client.request_json("POST", target, body));
  while (out.contains("link") && out["link"][0]["url"] != target) {
    target = out["link"][0]["url"].get<std::string>();
    TRY(json page, client.request_json("POST", target, body));
    for (json& entry : page["entry"]) out["entry"].push_back(std::move(entry));
    out["link"] = page["link"];
    if (out["link"].is_null()) out.erase("link");
  }
  return out;
}

Result<void> export_fhir(Context& context, const char* type, const SearchOptions& options) {
  TRY(const json body, search_body(context, options));
  TRY(const json bundle, fetch_bundle(context, fmt::format("/v1/fhir/{}/_search", type), body));
  std::size_t count = 0;
  for (const json& entry : bundle.value("entry", json::array())) {
    if (entry["resource"]["resourceType"] == type) ++count;
    for (const json& issue : entry["resource"].value("issue", json::array())) {
      fmt::print(stderr, "warning: {}\n", text_at(issue, "diagnostics"));
      if (issue["code"] == "suppressed") context.exit = Exit::refused;
    }
  }
  if (options.output.empty()) {
    warn_if_behind();
    fmt::print("{}\n", bundle.dump(1));
    return ok();
  }
  TRY(write_text_file(options.output, bundle.dump(1) + "\n", Readers::owner));
  show(context, json{{"file", options.output}, {"resources", count}},
       "resources in {file}: {resources:d}\n");
  return ok();
}

void add_access_terms(CLI::App& command, SearchOptions& options) {
  add_searched_person(command, options);
  command.add_option("--record", options.texts["record"], "record id");
  command.add_option("--institution", options.texts["institution"], "name, short name or id");
  command.add_option("--reason", options.texts["reason"], "why you ask about the person");
  add_period_options(command, options.period);
}

void add_fhir_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "fhir", "Claims and accesses as a Bundle of FHIR R4");
  const auto add = [&](const char* name, const char* type, const char* what, const char* example,
                       void (*add_terms)(CLI::App&, SearchOptions&)) {
    auto* command = group->add_subcommand(name, fmt::format("{}: {}", type, what));
    command->footer(fmt::format("Example:\n  baolian fhir {} {}", name, example));
    const auto options = std::make_shared<SearchOptions>();
    add_terms(*command, *options);
    command->add_option("--output", options->output, "write the Bundle to this file");
    on_run(*command, context,
           [&context, type, options] { return export_fhir(context, type, *options); });
  };
  add("claim-response", "ClaimResponse", "state, payout and payment", "--stay ZY-2026-0117",
      add_search_terms);
  add("explanation", "ExplanationOfBenefit", "also items and reasons", "--claim 41d07c5e",
      add_search_terms);
  add("audit-event", "AuditEvent", "accesses", "--institution hospital-a --from 2026-11-01",
      add_access_terms);
}

}  // namespace

void add_search_commands(CLI::App& app, Context& context) {
  auto* command = app.get_subcommand("claim")->add_subcommand(
      "search", "Find claims by person, stay, policy, claim or amount");
  command->footer(
      "All options must hold. A search by person, stay or amount is recorded in your name.\n\n"
      "Examples:\n  baolian claim search ZY-2026-0117\n"
      "  baolian claim search --person 999999198001010011 --amount 3112.90");
  add_search_terms(*command, *add_action<SearchOptions>(*command, context, search_all_pages,
                                                        print_found_claims));
  add_fhir_commands(app, context);
}

}  // namespace baolian::cli
