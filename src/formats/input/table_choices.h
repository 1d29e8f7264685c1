/// What a user says about a table. The names are those of the options and of a request's fields.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"

namespace baolian::input {

struct TableChoices {
  std::string columns{};  ///< "number=C,class=-,ignore=D"
  std::string rows{};     ///< "D=成功,ignore=5-9,use=4,hidden=ignore,struck=use,heading=2-3"
  std::string sheet{};    ///< its title, or its number from 1
  std::string encoding{};
  std::string sender{};  ///< whose saved choices are still to be added (node/runtime/senders)
};

struct NamedColumn {
  std::string meaning;                ///< or "ignore"
  std::optional<std::size_t> column;  ///< nullopt for "class=-": no column has this meaning
};
/// In the user's order. Returns: Errc::bad_argument, which lists the meanings.
Result<std::vector<NamedColumn>> read_named_columns(std::string_view columns,
                                                    const std::vector<std::string_view>& meanings);

struct LineRange {
  std::size_t first = 0;
  std::size_t last = 0;
};

struct RowChoices {
  enum class Choice : std::uint8_t { ask, use, ignore };
  Choice hidden = Choice::ask;
  Choice struck = Choice::ask;
  LineRange heading{};  ///< 0: it is searched
  std::vector<LineRange> used{};
  std::vector<LineRange> ignored{};
  /// By column: only rows with one of these normalized texts count.
  std::map<std::size_t, std::vector<std::string>> only{};

  /// Returns: Errc::bad_argument.
  static Result<RowChoices> read(std::string_view rows);
  Choice of_line(std::size_t line) const;
};

/// "A" for column 0, "AA" for 26; and back.
std::string column_letters(std::size_t column);
std::optional<std::size_t> column_of(std::string_view letters);

}  // namespace baolian::input
