/// Ids by their first digits, in the arguments and the output of all commands. An option or member
/// of an answer takes part by its name, such as "claim"; the node says which ids begin so.
#pragma once

#include "cli/runtime/client.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// Thrown while the command line is parsed.
struct UnknownId {
  Error error;
};

/// The id of these kinds that begins with `text`. `must_exist`: false if the command can make
/// something else of the text, such as a name.
Result<std::string> whole_id(const Context& context, const std::string& kinds, bool must_exist,
                             const std::string& text);

/// Commands then get whole ids, also for a product's name, so what they sign and compare is whole.
/// Call it after all commands were added.
void accept_short_ids(CLI::App& app, const Context& context);

}  // namespace baolian::cli
