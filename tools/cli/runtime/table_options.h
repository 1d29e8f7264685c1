/// The options of every command that reads a table: --columns, --rows, --sheet and --encoding.
#pragma once

#include <string_view>
#include <vector>

#include "formats/input/table_choices.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// `meanings`: what --columns can take a column for.
void add_table_options(CLI::App& command, input::TableChoices& choices,
                       const std::vector<std::string_view>& meanings);
void add_encoding_option(CLI::App& command, std::string& encoding);
/// See sender_commands.h.
void add_sender_option(CLI::App& command, std::string& sender);

}  // namespace baolian::cli
