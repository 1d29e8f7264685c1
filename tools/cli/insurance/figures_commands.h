/// Into the group `product`: public figures, and the signatures of a shared product.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_statistics_command(CLI::App& product_group, Context& context);
void add_sharing_commands(CLI::App& product_group, Context& context);

/// Writes the file that the sharers sign. `body`: as for POST /v1/products.
Result<nlohmann::json> prepare_shared(const Context& context, nlohmann::json body,
                                      const std::string& output);
/// The answer of prepare_shared(), or of POST /v1/products.
void print_published(const nlohmann::json& answer);

/// "33.3333 %" from parts per million.
std::string share_text(std::uint64_t share);
/// "A 30 %, B 20 %" from a list of sharers.
std::string sharers_text(const nlohmann::json& sharers);

}  // namespace baolian::cli
