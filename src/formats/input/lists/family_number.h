/// Which cells name a family. Any text that two strangers have would join them.
#pragma once

#include <string>
#include <string_view>

#include "core/normalized_text.h"
#include "core/result.h"
#include "formats/input/lists/synonyms.h"
#include "formats/input/sheet.h"

namespace baolian::input {

/// Normalized; empty if the cell says that there is none, also by the 0 of a spreadsheet's lookup.
/// Returns: Errc::bad_argument for a word, a spreadsheet's error or a rounded number.
inline Result<std::string> family_number(std::string_view cell) {
  std::string out = normalized(cell);
  if (out.find_first_not_of("0.") == std::string::npos ||
      (value_of_cell(cell) & (says::kNothing | says::kNo)) != 0) {
    return std::string();
  }
  if (out.find_first_of("123456789") == std::string::npos || out.contains(':') ||
      is_rounded(cell)) {
    return fail(Errc::bad_argument,
                "a family number needs a digit, and must not be rounded; leave it empty for a "
                "person without a family");
  }
  return out;
}

}  // namespace baolian::input
