/// `product list`, `product show`, `product enrolment`, `policy list` and `node backups`.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// Requires: `app` has these groups.
void add_administration_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
