/// `invoice`, `my invoice` and `my invoices`: bills from outside the network.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// Requires: the group `my`.
void add_invoice_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
