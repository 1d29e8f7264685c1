/// `lab`: the data laboratory.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_lab_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
