/// `access` and `audit reports`: accesses in a hospital's own systems.
#pragma once

#include "cli/runtime/commands.h"
#include "formats/access_log/rejected_lines.h"

namespace baolian::cli {

inline const std::vector<std::string_view> kLogMeanings = {
    "id", "time", "date", "reader", "person", "patient", "action", "outcome"};
inline constexpr const char* kColumnHelp =
    "another heading, as in 账号=reader, or word, as in 审核=changed and 0=failed; repeatable";

/// Requires: the group `audit`.
void add_access_log_commands(CLI::App& app, Context& context);
void add_access_try_command(CLI::App& access_group, Context& context);

std::string complete_from_text(const nlohmann::json& system);
std::string complete_until_text(const nlohmann::json& system);
/// With their numbers in the whole file; the node may have seen only parts of it.
void name_rejected_lines(const access_log::RejectedLines& rejected, nlohmann::json& answer);
/// The counts of a log in one line, then its notes.
void print_log_counts(const nlohmann::json& counts);

}  // namespace baolian::cli
