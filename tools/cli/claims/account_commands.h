/// `account`: monthly accounts between insurers and hospitals; `audit counter`.
#pragma once

#include "cli/runtime/client.h"

namespace CLI {
class App;
}

namespace baolian::cli {

void add_account_commands(CLI::App& app, Context& context);
void add_counter_times_command(CLI::App& audit_group, Context& context);

}  // namespace baolian::cli
