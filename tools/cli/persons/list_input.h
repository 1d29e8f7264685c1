/// How a command opens a list of persons, shows its preview and has it confirmed.
#pragma once

#include <optional>
#include <string>

#include "cli/runtime/client.h"
#include "formats/input/lists/list_reader.h"
#include "node/runtime/senders/table_file.h"

namespace CLI {
class App;
}

namespace baolian::cli {

/// A list as the command line names it.
struct ListInput {
  std::string file;
  input::TableChoices choices;
  std::optional<Hash> accept;
};
/// --columns, --rows, --sheet, --encoding, --sender and --accept.
void add_list_options(CLI::App& command, ListInput& list, input::ListPurpose purpose);

struct OpenList {
  node::TableFile file;
  input::ListUse use;  ///< with the sender's choices
  input::ListReader reader;
};
Result<OpenList> open_list(const Context& context, const ListInput& list,
                           input::ListPurpose purpose);

enum class Asking : std::uint8_t {
  never,        ///< nothing is sent
  for_unknown,  ///< only if the preview needs an acceptance
  always,       ///< at a terminal; a script as for_unknown
};
/// Shows the preview. Returns: Errc::bad_argument unless a person agrees or --accept has its
/// fingerprint, where that is needed; Errc::request_conflict for another fingerprint.
/// `list.choices` has those of the sender.
Result<void> confirm_preview(const ListInput& list, const node::TableFile& file,
                             const input::ListPreview& preview, Asking asking);
/// After the last row. `action`: what the command does, with all options that change it.
Result<void> confirm_list(const ListInput& list, const OpenList& open, const std::string& action,
                          Asking asking = Asking::always);

}  // namespace baolian::cli
