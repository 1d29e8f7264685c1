/// `account`: monthly accounts between insurers and hospitals; `audit counter`.
#pragma once

#include "cli/runtime/client.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// Cells of an account's CSV file.
std::string csv_text(const std::string& text);
std::string csv_amount(const nlohmann::json& fen, const std::string& currency);

void add_account_commands(CLI::App& app, Context& context);
void add_counter_times_command(CLI::App& audit_group, Context& context);

}  // namespace baolian::cli
