/// Files with persons' numbers and codes that commands read.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cli/runtime/client.h"
#include "formats/input/lists/list_reader.h"

namespace baolian::cli {

/// How this chain numbers persons, from the profile's genesis.
Result<std::vector<std::string>> person_systems(const Context& context);

/// Every person whom a file enrols; Errc::bad_argument names the first bad lines and takes none.
Result<std::vector<std::string>> persons_to_enrol(input::ListReader& list, const std::string& path);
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
