// What an insurer and a bureau publish: products and code maps, and what a policy looks like.
#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/commands.h"
#include "cli/output.h"
#include "crypto/base64.h"
#include "input/code_map_json.h"
#include "input/product_json.h"
#include "input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

constexpr std::size_t kContentBytesMax = 8 * 1024 * 1024;

struct PublishOptions {
  std::string file;
  std::string id;
  std::uint32_t version = 1;
};

json publish_body(const Bytes& content, const char* id_name, const PublishOptions& options) {
  json body = {{"content_base64", crypto::base64_encode(content)}, {"version", options.version}};
  if (!options.id.empty()) body[id_name] = options.id;
  return body;
}

Result<json> publish_product(Context& context, const PublishOptions& options) {
  TRY(const std::string text, read_text_file(options.file, kContentBytesMax));
  TRY(const contracts::Product product, input::read_product_json(text));
  TRY(contracts::check_product(product));
  return context.post("/v1/products",
                      publish_body(contracts::encode_product(product), "product", options));
}

Result<json> publish_map(Context& context, const PublishOptions& options) {
  TRY(const std::string text, read_text_file(options.file, kContentBytesMax));
  TRY(const contracts::CodeMap map, input::read_code_map_json(text));
  TRY(contracts::check_code_map(map));
  return context.post("/v1/catalog", publish_body(encode(map), "catalog", options));
}

void add_options(CLI::App& command, PublishOptions& options, const char* id_name) {
  command.add_option("file", options.file, "what to publish (JSON)")->required();
  command.add_option(id_name, options.id, "id of an earlier version; without it a new id is made");
  command.add_option("--version-number", options.version, "1, or the next one of that id");
}

void print_policy(const json& policy) {
  const std::string currency = policy.value("currency", "CNY");
  fmt::print("policy   {}\nproduct  {} version {}\ncover    {} to {}, {}\npaid     {}\n",
             text_at(policy, "policy"), text_at(policy, "product"),
             number_at(policy, "product_version"), text_at(policy, "from"), text_at(policy, "to"),
             text_at(policy, "state"),
             policy.contains("paid_fen") ? money(number_at(policy, "paid_fen"), currency)
                                         : "not shown, denied: " + text_at(policy, "code"));
  if (!policy.contains("accumulators")) return;
  input::Table table({{"accumulator"}, {"amount", input::Align::right}});
  for (const auto& one : policy.value("accumulators", json::array())) {
    const std::uint64_t id = number_at(one, "id");
    const bool is_liability = (id & 0x8000U) != 0;
    const char* of_group = (id & 0x4000U) != 0 ? "granted" : "expense";
    table.add_row({is_liability ? fmt::format("paid, liability {}", id & 0x7FFFU)
                                : fmt::format("{}, group {}", of_group, id & 0x3FFFU),
                   money(number_at(one, "amount_fen"), currency)});
  }
  fmt::print("{}", table.text());
}

}  // namespace

void add_publish_command(CLI::App& product_group, Context& context) {
  auto* command = product_group.add_subcommand("publish", "Publish a product with its content");
  command->footer(
      "The hash of the content is written to the chain. The content is public, and other nodes\n"
      "fetch it.\n\nExamples:\n  baolian product publish examples/products/full-indemnity.json\n"
      "  baolian product publish next.json --product 9a… --version-number 2");
  auto* options = add_action<PublishOptions>(
      *command, context, publish_product,
      "product {product} version {version:d}, certified at height {height:d}\n");
  add_options(*command, *options, "--product");
}

void add_catalog_commands(CLI::App& app, Context& context) {
  auto* group = add_group(app, "catalog", "Code systems and maps between them");
  auto* command = group->add_subcommand("publish", "Publish a code map");
  command->footer(
      "For a bureau, regulator or operator.\n\nExample:\n"
      "  baolian catalog publish examples/catalog/icd10-clinical-to-insurance.json");
  auto* options = add_action<PublishOptions>(
      *command, context, publish_map,
      "catalogue {catalog} version {version:d}, certified at height {height:d}\n");
  add_options(*command, *options, "--catalog");
}

void add_policy_show_command(CLI::App& policy_group, Context& context) {
  auto* command = policy_group.add_subcommand("show", "A policy and what its year has used up");
  command->footer(
      "Amounts are opened by the insurer's node; the access is recorded in your name.\n\n"
      "Example:\n  baolian policy show 5c…");
  const auto id = add_required(*command, "policy", "policy id");
  command->callback([id, &context] {
    const auto answer = context.get("/v1/policies/" + *id);
    if (answer && answer->value("outcome", "") == "denied") context.exit = Exit::refused;
    show(context, answer, print_policy);
  });
}

}  // namespace baolian::cli
