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
/// Whether nothing but these words and punctuation is in the text. A space follows each word.
bool consists_of(std::string_view text, std::string_view words);
/// A way to pay that needs no debit by the bureau, and one that does.
bool is_money_source(std::string_view text);
bool is_account_source(std::string_view text);
/// "李四(未交)". `cell`: as the file has it.
bool has_more_than_name(std::string_view cell);
bool names_remark(std::string_view title);
/// Whether a row that leaves this unread cell empty may mean the opposite of this row.
bool is_evidence(std::string_view title, std::string_view text);
bool names_paid_amount(std::string_view title);
bool names_day_of_payment(std::string_view title);

}  // namespace baolian::input
