/// What may reach a terminal.
#pragma once

#include <string>
#include <string_view>

namespace baolian::cli {

/// Passes on what a terminal may show: line ends and tabs as they are, other control characters as
/// '?' (input::printable). Text may come in pieces that end within a character.
class TerminalText {
 public:
  std::string take(std::string_view piece);

 private:
  std::string rest_;  ///< the beginning of a character
};

/// From now on stdout and stderr show no control character of other systems' texts, whatever
/// command writes them: such a character could move the cursor or write a line of its own. Files
/// and pipes get every byte unchanged.
void guard_terminal();

/// Whether standard input and standard error are a terminal.
bool can_ask_user();
/// Asks a question whose default answer is no.
bool user_agrees(std::string_view question);

}  // namespace baolian::cli
