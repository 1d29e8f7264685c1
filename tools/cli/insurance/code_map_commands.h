/// Tables of code pairs for `catalog publish`, and `catalog lookup`.
#pragma once

#include "cli/runtime/commands.h"
#include "formats/input/table_choices.h"

namespace baolian::cli {

struct CodeTableOptions {
  std::string name{};
  std::string source_system{};
  std::string target_system{};
  input::TableChoices choices{};
  bool is_preview = false;
  bool replaces = false;
};

void add_code_table_options(CLI::App& publish, CodeTableOptions& options);
/// `body`: for POST /v1/catalog, without the content. Returns: the preview, and that answer.
Result<nlohmann::json> publish_code_table(const Context& context, const std::string& path,
                                          std::string_view file, const CodeTableOptions& options,
                                          nlohmann::json body);
void print_map_preview(const nlohmann::json& answer);

void add_lookup_command(CLI::App& catalog_group, Context& context);

}  // namespace baolian::cli
