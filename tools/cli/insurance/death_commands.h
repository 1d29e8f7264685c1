/// `death`: a bureau's register of deaths.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_death_commands(CLI::App& app, Context& context);

/// Enters the deaths among the lines that `policy approve` shows. A change needs `accept`.
Result<void> enter_approved_deaths(ApiClient& client, const nlohmann::json& lines,
                                   const std::optional<Hash>& accept);

}  // namespace baolian::cli
