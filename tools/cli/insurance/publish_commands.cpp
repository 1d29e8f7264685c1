// What an insurer and a bureau publish: products, code maps and lists; and how a policy is shown.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <tuple>

#include "cli/insurance/code_map_commands.h"
#include "cli/insurance/figures_commands.h"
#include "cli/insurance/list_commands.h"
#include "cli/runtime/route_command.h"
#include "crypto/base64.h"
#include "formats/input/code_map_json.h"
#include "formats/input/code_table.h"
#include "formats/input/product_file.h"
#include "formats/input/table.h"
#include "node/claims/insurer/cases/years_api.h"
#include "node/insurance/policies/policies_api.h"
#include "node/regions/bureau/directory_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kContentBytesMax = 8 * 1024 * 1024;

struct PublishOptions {
  std::string file;
  std::string id;
  std::uint32_t version = 0;  ///< 0: not given
  std::string output{};
  bool foreign_lists = false;
  bool changes_cover_basis = false;
  CodeTableOptions table{};
};

json publish_body(const Bytes& content, const char* id_name, const PublishOptions& options) {
  json body = {{"content_base64", crypto::base64_encode(content)}};
  if (options.version != 0) body["version"] = options.version;
  if (!options.id.empty()) body[id_name] = options.id;
  return body;
}

Result<json> publish_product(Context& context, const PublishOptions& options) {
  TRY(const std::string text, read_text_file(options.file, kContentBytesMax));
  TRY(const input::ProductFile file, input::read_product_file(text, options.file));
  TRY(contracts::check_product(file.product));
  TRY(const json lists, publish_lists(context, file.lists));
  json body = publish_body(contracts::encode_product(file.product), "product", options);
  if (options.foreign_lists) body["foreign_lists"] = true;
  if (options.changes_cover_basis) body["change_cover_basis"] = true;
  TRY(json out, options.output.empty() ? context.post("/v1/products", body)
                                       : prepare_shared(context, body, options.output));
  if (!lists.empty()) out["lists"] = lists;
  return out;
}

Result<json> publish_list(Context& context, const input::ListFile& file, PublishOptions options) {
  if (options.id.empty()) options.id = file.id.hex();
  return context.post("/v1/catalog", publish_body(encode(file.list), "catalog", options));
}

void print_catalog(const json& answer) {
  if (answer.contains("codes")) print_map_preview(answer);
  if (!answer.contains("catalog")) return fmt::print("nothing was published\n");
  print_filled(answer,
               answer.contains("unchanged")
                   ? "catalogue {catalog} version {version:d} has this content already\n"
                   : "catalogue {catalog} version {version:d}, certified at height {height:d}\n");
}

Result<json> ask_versions(Context& context, std::string name) {
  if (std::filesystem::exists(name)) {
    TRY(const input::ListFile file, input::load_list_file(name));
    name = file.id.hex();
  }
  TRY(const CatalogId id, CatalogId::from_hex_text(name));
  return context.get("/v1/catalog/" + id.hex());
}

void print_versions(const json& answer) {
  print_filled(answer, "catalogue {catalog}\nkind      {kind}\npublisher {publisher_name}\n");
  print_table(answer, "versions", {"version", {"published", "published_ms:time"}, "content"});
}

/// Also for a file with a mistake further down, so that the error is about a directory.
bool is_regions_json(const std::string& text) {
  bool is_found = false;
  const auto look = [&is_found](int depth, json::parse_event_t event, const json& value) {
    if (depth == 1 && event == json::parse_event_t::key && value == "regions") is_found = true;
    return depth == 0;
  };
  std::ignore = json::parse(text, look, /*allow_exceptions=*/false);
  return is_found;
}

Result<json> publish_regions(Context& context, const std::string& text,
                             const PublishOptions& options) {
  if (options.table.is_preview || !options.id.empty() || options.version != 0) {
    return fail(Errc::bad_argument,
                "a directory of regions takes no --preview, --catalog or --version-number");
  }
  return context.call<v1::PublishRegions>({.file_base64 = crypto::base64_encode(as_bytes(text))});
}

Result<json> publish_catalog(Context& context, const PublishOptions& options) {
  TRY(const std::string text, read_text_file(options.file, input::kCodeTableBytesMax));
  const bool is_json = input::begins_like_json(text) || options.file.ends_with(".json");
  if (is_json && is_regions_json(text)) return publish_regions(context, text, options);
  const bool is_list = is_json && input::is_list_json(text);
  if (!is_json || options.table.is_preview) {
    if (is_list) return fail(Errc::bad_argument, "--preview is for code maps, and this is a list");
    return publish_code_table(context, options.file, text, options.table,
                              publish_body({}, "catalog", options));
  }
  if (is_list) {
    TRY(const input::ListFile file, input::read_list_json(text));
    return publish_list(context, file, options);
  }
  TRY(const contracts::CodeMap map, input::read_code_map_json(text));
  TRY(contracts::check_code_map(map));
  return context.post("/v1/catalog", publish_body(encode(map), "catalog", options));
}

void add_options(CLI::App& command, PublishOptions& options, const char* id_name) {
  command.add_option("file", options.file, "what to publish")->required();
  command.add_option(id_name, options.id,
                     "id of an earlier version, or for a product its name; default: a new id, or "
                     "the one in a list's file");
  command.add_option("--version-number", options.version, "1, or the next one of that id")
      ->check(CLI::Range(1U, UINT32_MAX));
}

void print_policy(const json& policy) {
  const std::string currency = policy.value("currency", "CNY");
  fmt::print("policy   {}\nproduct  {} version {}\ncover    {} to {}, {}\npaid     {}\n",
             text_at(policy, "policy"), text_at(policy, "product"),
             number_at(policy, "product_version"), text_at(policy, "from"), text_at(policy, "to"),
             text_at(policy, "state"),
             policy.contains("paid_fen") ? money(number_at(policy, "paid_fen"), currency)
                                         : "not shown, denied: " + text_at(policy, "code"));
  if (number_at(policy, "unpaid_fen") > 0) {
    fmt::print("unpaid   {}; see 'baolian payment list'\n",
               money_at(policy, "unpaid_fen", currency));
  }
  if (policy.contains("class_name")) {
    fmt::print("class    {}\npremium  {}\n", text_at(policy["class_name"], "en"),
               text_at(policy, "premium_source"));
  }
  if (!exact_text_at(policy, "holder").empty()) print_filled(policy, "holder   {holder}\n");
  if (number_at(policy, "waits_since_ms") > 0) {
    print_filled(policy, "waits    for its premium since {waits_since_ms:time}\n");
  }
  if (policy.contains("premium_refusal")) {
    print_filled(policy,
                 "refused  by the bureau: {premium_refusal}; to pay otherwise by {pay_by}\n");
  }
  if (policy.contains("payee")) print_filled(policy, "payee    {payee}\n");
  if (policy.contains("proposed_payee")) {
    print_filled(policy, "proposed {proposed_payee} as payee; a second user must confirm it\n");
  }
  if (number_at(policy, "ended_ms") > 0) print_filled(policy, "ended    {ended_ms:time}\n");
  if (policy.contains("year")) {
    const json& year = policy["year"];
    fmt::print("year     approved {}, paid {}, set off {}, overpaid {}\n",
               money_at(year, "granted_fen", currency), money_at(year, "paid_fen", currency),
               money_at(year, "set_off_fen", currency),
               money_at(year, "overpayment_fen", currency));
    if (number_at(year, "unpaid_fen") > 0 && number_at(year, "overpayment_fen") > 0)
      fmt::print(
          "         that counts unpaid orders; 'baolian claim overpayments' shows what is owed\n");
    if (year["policies"].size() > 1)
      fmt::print("         under {} policies together\n", year["policies"].size());
  }
  if (!policy.contains("accumulators")) return;
  input::Table table({{"accumulator"}, {"amount", input::Align::right}});
  for (const auto& one : policy.value("accumulators", json::array())) {
    const std::uint64_t id = number_at(one, "id");
    const bool is_liability = (id & 0x8000U) != 0;
    const char* expense = (id & 0x2000U) != 0 ? "expense for pre-existing diseases" : "expense";
    const char* of_group = (id & 0x4000U) != 0 ? "approved" : expense;
    table.add_row({is_liability
                       ? fmt::format("{}, coverage {}",
                                     policy.contains("year") ? "approved" : "paid", id & 0x7FFFU)
                       : fmt::format("{}, group {}", of_group, id & 0x1FFFU),
                   money(number_at(one, "amount_fen"), currency)});
  }
  fmt::print("{}", table.text());
}

void print_recomputation(const json& answer, const json& sent) {
  const bool stays_held =
      number_at(sent, "paid_outside_fen") > 0 || number_at(sent, "collected_outside_fen") > 0;
  print_filled(answer,
               stays_held
                   ? "claims to compute again: {claims:d}; the year stays held. Book the money as "
                     "'baolian claim cases' says, then repeat this command with both amounts 0\n"
                   : "claims to compute again: {claims:d}; see the result with: baolian policy "
                     "show {policy}\n");
}

}  // namespace

Result<json> publish_lists(Context& context, const std::vector<input::ListFile>& lists) {
  json out = json::array();
  for (const input::ListFile& file : lists) {
    const auto known = context.get("/v1/catalog/" + file.id.hex());
    const json versions = known ? known->value("versions", json::array()) : json::array();
    const std::string content = contracts::list_content_hash(file.list).hex();
    const auto is_same = [&](const json& one) { return exact_text_at(one, "content") == content; };
    json row = {{"catalog", file.id.hex()}, {"version", versions.size()}};
    if (std::any_of(versions.begin(), versions.end(), is_same)) {
      row["publisher_name"] = text_at(*known, "publisher_name");
    } else {
      TRY(const json published, publish_list(context, file, {}));
      row["version"] = number_at(published, "version");
    }
    if (!context.json) {
      print_filled(row,
                   row.contains("publisher_name")
                       ? "list {catalog} is kept by {publisher_name}, now in version {version:d}\n"
                       : "list {catalog} version {version:d} published\n");
      if (!versions.empty() && !row.contains("publisher_name")) {
        fmt::print("from tomorrow it counts for all products that name this list\n");
      }
    }
    out.push_back(std::move(row));
  }
  return out;
}

void add_publish_command(CLI::App& product_group, Context& context) {
  auto* command = product_group.add_subcommand("publish", "Publish a product with its content");
  command->footer(
      "The hash of the content is written to the chain. The content is public, and other nodes\n"
      "fetch it. List files that the product names are published first, if they are new.\n\n"
      "Examples:\n  baolian product publish examples/products/full-indemnity.json\n"
      "  baolian product publish next.json --product 示范市惠民保 --version-number 2\n"
      "  baolian product publish with-sharers.json --output shared.json");
  auto* options = add_action<PublishOptions>(*command, context, publish_product, print_published);
  add_options(*command, *options, "--product");
  command->add_option(
      "--output", options->output,
      "for a product with co-insurers: publish nothing yet, and write the file that "
      "they sign");
  command->add_flag("--foreign-lists", options->foreign_lists,
                    "accept lists that another insurer keeps, and can change");
  command->add_flag(
      "--change-cover-basis", options->changes_cover_basis,
      "accept another cover_basis than the last version has; a stay across a renewal\n"
      "may then be paid by neither policy, or by both");
}

void add_catalog_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "catalog", "Code maps, and the lists that products name");
  auto* command =
      group->add_subcommand("publish", "Publish a code map, a list or the directory of regions");
  command->footer(
      "For a bureau, regulator or operator; lists also for an insurer. A version of a list counts\n"
      "for services from tomorrow on, also under policies that exist.\n"
      "A code map is JSON, or a table (CSV, xlsx) with a pair of codes and the target's name in\n"
      "each line. It replaces the whole map for its code system at once.\n"
      "A JSON file with \"regions\" replaces the directory of regions; only the bureau "
      "may.\n\nExamples:\n"
      "  baolian catalog publish examples/catalog/icd10-pairs.csv --preview\n"
      "  baolian catalog publish special-drugs.json\n"
      "  baolian catalog publish examples/catalog/icd10-clinical-to-insurance.json");
  const auto options = std::make_shared<PublishOptions>();
  add_options(*command, *options, "--catalog");
  add_code_table_options(*command, options->table);
  command->callback(
      [options, &context] { show(context, publish_catalog(context, *options), print_catalog); });

  add_lookup_command(*group, context);
  auto* versions =
      group->add_subcommand("show", "The publisher and the versions of a list or code map");
  versions->footer("Example:\n  baolian catalog show special-drugs.json");
  const auto name = add_required(*versions, "catalog", "its file or its id");
  versions->callback(
      [name, &context] { show(context, ask_versions(context, *name), print_versions); });
}

void add_policy_show_command(CLI::App& policy_group, Context& context) {
  const auto note_denial = [](Context& asked, json& answer) {
    if (answer.value("outcome", "") == "denied") asked.exit = Exit::refused;
  };
  add_command<v1::ShowPolicy>(
      policy_group, context,
      {.name = "show",
       .summary = "A policy and what its year has used up",
       .footer =
           "Amounts are opened by the insurer's node; the access is recorded in your name.\n\n"
           "Example:\n  baolian policy show 5c…",
       .on_answer = note_denial},
      print_policy);

  add_command<v1::RecomputePolicy>(
      policy_group, context,
      {"recompute",
       "Decide the claims of a policy year again",
       "For a held year, or one with decisions from before protocol version 4. Each claim gets\n"
       "the benefit that today's bills, cover and order of payers give, and money can move.\n\n"
       "Example:\n  baolian policy recompute 5c…",
       {{"policy", "--accept",
         "--paid-outside: what you paid outside baolian and have not booked; 0 for nothing",
         "--collected-outside", "--correction"}}},
      print_recomputation);
}

}  // namespace baolian::cli
