/// Commands with which a hospital's counter settles bills (docs/spec/counter.md).
#pragma once

#include <cstdint>
#include <string>

#include "cli/runtime/commands.h"

namespace baolian::cli {

/// What a command does with a stay. The more harm a wrong stay would do, the less is guessed.
enum class StayUse : std::uint8_t {
  look,       ///< the only valid stay with the number goes before reversed ones
  hand_over,  ///< only stays of a wrong person are passed over
  change,     ///< none is passed over: a reversed stay may have a refund to record
};

/// The id of the stay with this number, or else with an id of these `kinds` that begins so.
/// Returns: Errc::bad_argument, with their ids, if several stays may be meant.
Result<std::string> named_stay(Context& context, const std::string& text, StayUse use,
                               const std::string& kinds = "encounter");

/// `--bill-version`, for a command that sends a bill.
void add_bill_version_option(CLI::App& command, std::optional<std::uint64_t>& version);

/// `stay send`.
void add_send_command(CLI::App& stay_group, Context& context);

/// `counter`.
void add_settlement_commands(CLI::App& app, Context& context);

}  // namespace baolian::cli
