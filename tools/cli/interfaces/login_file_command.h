/// `member login-file`: the file with which a member signs in to the console.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_login_file(CLI::App& group, Context& context);

}  // namespace baolian::cli
