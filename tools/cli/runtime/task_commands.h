/// `task`: what waits for the member; and how any command shows the facts that stopped it.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_task_commands(CLI::App& app, Context& context);

/// The option `--accept FINGERPRINT`. `accept` lives as long as the command.
void add_accept_option(CLI::App& command, std::optional<Hash>& accept);

/// For a command that stops by itself: Context::failed() shows this v1::ShownTask.
void stop_for_task(nlohmann::json task);

/// The facts of a v1::ShownTask, a line each.
std::string facts_text(const nlohmann::json& task);

}  // namespace baolian::cli
