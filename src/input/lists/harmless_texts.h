/// What is known to change nothing in a list. A word that is missing here costs the user a
/// question, and never a wrong result. All texts are normalized.
#pragma once

#include "input/lists/list_doubts.h"

namespace baolian::input {

/// A title, note or remark of which every word is neutral or says what the command does.
bool is_harmless_text(std::string_view text, LineAction::Kind kind);
/// A cell of the row `cells`, in a column that the command does not read.
bool is_harmless_cell(std::string_view title, std::string_view text, const Cells& cells,
                      const LineAction& action);
bool names_paid_amount(std::string_view title);
bool names_day_of_payment(std::string_view title);

}  // namespace baolian::input
