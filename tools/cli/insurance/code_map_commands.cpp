#include "cli/insurance/code_map_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/runtime/route_command.h"
#include "cli/runtime/table_options.h"
#include "crypto/base64.h"
#include "formats/input/table.h"
#include "node/insurance/products/code_map_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

void print_map_entries(const json& entries) {
  input::Table table({{"code"}, {"relation"}, {"target"}, {"name"}});
  for (const json& entry : entries) {
    const std::string source = text_at(entry, "source");
    const std::string relation = text_at(entry, "relation");
    if (entry["targets"].empty()) table.add_row({source, relation, "-", ""});
    for (const json& one : entry["targets"]) {
      table.add_row({source, relation, text_at(one, "code"), text_at(one, "name")});
    }
  }
  if (!entries.empty()) fmt::print("{}", table.text());
}

void print_lookup(const json& answer) {
  if (answer["maps"].empty()) fmt::print("this node has no code map; codes count as written\n");
  for (const json& map : answer["maps"]) {
    print_filled(map["name"], "{en}, ");
    print_filled(map, "by {publisher_name} since {published_ms:time}, for {source_system}\n");
    if (!map.value("has_code", false)) {
      fmt::print("the map lacks this code{}\n", map["entries"].empty() ? "" : "; similar ones:");
    }
    print_map_entries(map["entries"]);
    if (map.value("has_more", false)) fmt::print("and more; give more of the code or the name\n");
  }
}

}  // namespace

void add_code_table_options(CLI::App& publish, CodeTableOptions& options) {
  publish.add_flag("--preview", options.is_preview, "count the codes of a map; publish nothing");
  publish.add_option("--name", options.name, "of a table's map; default: the file's name");
  publish.add_option("--source-system", options.source_system,
                     "of a table: the code system that bills name; default: Chinese ICD-10");
  publish.add_option("--target-system", options.target_system,
                     "of a table: the one that products name; default: as in the map in use");
  publish.add_flag("--replace", options.replaces,
                   "accept a table that lacks most codes of the map in use");
  add_table_options(publish, options.choices, {"source", "target", "target_name"});
}

Result<json> publish_code_table(const Context& context, const std::string& path,
                                std::string_view file, const CodeTableOptions& options, json body) {
  json asked = {
      {"file_base64", crypto::base64_encode(as_bytes(file))},
      {"name", input::printable(options.name.empty() ? std::filesystem::path(path).stem().string()
                                                     : options.name)},
      {"columns", options.choices.columns},
      {"rows", options.choices.rows},
      {"sheet", options.choices.sheet}};
  if (!options.choices.encoding.empty()) asked["encoding"] = options.choices.encoding;
  if (!options.source_system.empty()) asked["source_system"] = options.source_system;
  if (!options.target_system.empty()) asked["target_system"] = options.target_system;
  TRY(ApiClient client, context.connect());
  TRY(json out, client.request_json("POST", "/v1/code-maps/preview", asked));
  body["content_base64"] = std::move(out["content_base64"]);
  out.erase("content_base64");
  const json used = out.value("in_use", json::object());
  if (options.is_preview || used.value("is_same", false)) return out;
  if (used.value("loses_most", false) && !options.replaces) {
    return fail(Errc::bad_argument,
                fmt::format("the table lacks {} of the {} codes of the map in use, which it would "
                            "replace as a whole; publish the complete table, or give --replace",
                            number_at(used, "dropped"), number_at(used, "codes")));
  }
  TRY(const json published, client.request_json("POST", "/v1/catalog", body));
  out.update(published);
  return out;
}

void print_map_preview(const json& answer) {
  for (const json& note : answer["notes"])
    fmt::print("{}\n", input::printable(note.get<std::string>()));
  print_filled(answer,
               "from {source_system} to {target_system}\n"
               "{codes:d} codes: {exact:d} exact, {changed:d} changed, {ambiguous:d} ambiguous, "
               "{missing:d} missing. For example:\n");
  print_map_entries(answer["entries"]);
  if (!answer.contains("in_use")) return;
  const json& used = answer["in_use"];
  print_filled(used, used.value("is_same", false)
                         ? "this map is in use already\n"
                         : "of the {codes:d} codes in use so far, it lacks {dropped:d} and maps "
                           "{remapped:d} differently\n");
  if (used.value("stays", false))
    fmt::print("the bureau's map counts before one of this institution\n");
}

void add_lookup_command(CLI::App& catalog_group, Context& context) {
  add_command<v1::LookUpCode>(
      catalog_group, context,
      {"lookup",
       "What the code maps make of a diagnosis",
       "Examples:\n  baolian catalog lookup K80.200\n  baolian catalog lookup 胆囊结石",
       {{"code: a code, its beginning, or a part of a name",
         "--system: only the map for this code system"}}},
      print_lookup)
      .get_option("code")
      ->required();
}

}  // namespace baolian::cli
