/// How people find a command: --help by job and language, `help WORD`, advice on a typing error.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/runtime/client.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// The text of tools/cli/summaries.txt.
std::string_view summaries_table();

/// Adds `help`. Call it before the other commands are added, because they inherit the layout.
void add_help(CLI::App& app, Context& context);

/// After a parse that threw: the first word that is no command or option, and the nearest one.
std::optional<std::string> advice_on_unknown_word(const CLI::App& app, const Context& context,
                                                  const std::vector<std::string_view>& arguments);

}  // namespace baolian::cli
