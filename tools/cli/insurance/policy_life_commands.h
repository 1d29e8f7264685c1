/// Commands that change a policy after its enrolment.
#pragma once

#include "cli/runtime/commands.h"

namespace baolian::cli {

void add_policy_life_commands(CLI::App& policy_group, Context& context);

/// Adds the answer to one request of a list to those before it, without "refused".
void add_changed(nlohmann::json& all, const nlohmann::json& part);
/// Prints such a sum of answers.
void print_changed(const nlohmann::json& answer);

}  // namespace baolian::cli
