/// `sender`: options that the node keeps for the files of a sender.
#pragma once

#include "cli/runtime/commands.h"
#include "formats/input/sheet.h"
#include "node/runtime/senders/senders_api.h"

namespace baolian::cli {

void add_sender_commands(CLI::App& app, Context& context);

/// The sender with this name, or else the member's; one without options if the member has none.
Result<v1::Sender> saved_sender(const Context& context, const std::string& name);
/// Adds what the node has saved for `given.sender`, or else for the member.
Result<input::TableChoices> with_sender(const Context& context, input::TableChoices given,
                                        const input::OpenTable& file, std::string_view purpose);

}  // namespace baolian::cli
