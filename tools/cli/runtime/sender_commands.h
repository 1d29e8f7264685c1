/// `sender`: options that the node keeps for the files of a sender.
#pragma once

#include "cli/runtime/commands.h"
#include "formats/input/sheet.h"

namespace baolian::cli {

void add_sender_commands(CLI::App& app, Context& context);

/// Adds what the node has saved for `given.sender`, or else for the member.
Result<input::TableChoices> with_sender(const Context& context, input::TableChoices given,
                                        const input::OpenTable& file);

}  // namespace baolian::cli
