/// A name, age or reason of the right form is harmless only if it agrees with the rest of its row
/// and with the command.
#pragma once

#include "formats/input/lists/list_doubts.h"

namespace baolian::input {

/// Asks about each cell that does not agree. Requires: AboutList::contents has all columns.
void compare_particulars(TableNotes& notes, std::size_t line, const Cells& cells,
                         const LineAction& action);

}  // namespace baolian::input
