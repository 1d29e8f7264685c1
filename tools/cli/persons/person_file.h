/// Files with persons' numbers and codes that commands read.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/runtime/client.h"
#include "formats/input/lists/list_doubts.h"
#include "formats/input/lists/person_list.h"
#include "node/insurance/policies/person_file.h"

namespace baolian::cli {

/// For a list that is read twice: what comes through a pipe is kept in memory.
Result<input::PersonList::Open> opener_of(const std::string& path);

using node::ListUse;
using node::PersonFile;

/// Prints what was used and left out. Returns: as TableNotes::check().
Result<void> report_table(const input::TableNotes& notes);

/// Shows the questions about a list to a person at a terminal, and adds a yes to `choices`.
/// Returns: `stop` itself if it is no question or the command cannot ask at a terminal.
Result<void> ask_about_list(const Context& context, const std::string& path, const Error& stop,
                            input::TableChoices& choices);
/// Repeats `run` after a yes.
template <typename Run>
auto with_question(const Context& context, const std::string& path, input::TableChoices& choices,
                   const Run& run) -> decltype(run()) {
  auto out = run();
  if (out) return out;
  TRY(ask_about_list(context, path, out.error(), choices));
  return run();
}
/// The same for a command whose options have `file` and `choices`.
template <typename Answer, typename Options>
auto asking(Answer (*command)(Context&, const Options&)) {
  return [command](Context& context, Options& options) {
    return with_question(context, options.file, options.choices,
                         [&] { return command(context, options); });
  };
}

/// How this chain numbers persons, from the profile's genesis.
Result<std::vector<std::string>> person_systems(const Context& context);

/// Every person whom a file enrols; Errc::bad_argument names the first bad lines and takes none.
Result<std::vector<std::string>> persons_to_enrol(
    PersonFile& file, const std::string& path,
    const std::function<void(const PersonFile::Line&)>& watch = {});
/// The normalized number of a person who is named by an option, which the error names.
Result<std::string> check_person(const std::vector<std::string>& systems, const std::string& number,
                                 const std::string& option);
/// The one person that `number` or the file names.
Result<std::string> read_one_person(const Context& context, const std::string& number,
                                    const std::string& path);
/// Lines of a person's number and a one-time code, by normalized number. Errc::bad_argument names
/// the line of a typing error.
Result<std::map<std::string, std::string>> read_codes(const Context& context,
                                                      const std::string& path);
/// The one code in a file.
Result<std::string> read_one_code(const std::string& path);

/// A node takes a test person's number with a wrong check character, and then finds nothing.
void note_mistyped_number(const std::string& number);

}  // namespace baolian::cli
