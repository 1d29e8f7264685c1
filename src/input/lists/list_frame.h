/// What a list says about itself, in its titles and totals, must fit its rows and the command.
#pragma once

#include "input/lists/list_doubts.h"

namespace baolian::input {

struct DigitsInText {
  std::string_view digits{};
  std::string_view behind{};  ///< up to the next digit

  bool is_year() const { return digits.size() == 4 && digits.starts_with("20"); }
  bool is_short() const { return digits.size() == 1 || digits.size() == 2; }
};
std::vector<DigitsInText> digits_in(std::string_view text);

using OpenList = std::function<Result<Sheet>(const IsHeading&, const TableRules&)>;

/// A title that names only years or months outside these days contradicts the command.
OpenList with_period(OpenList open, std::int32_t first_day, std::int32_t last_day);
/// Checks the totals in a reading of its own. Requires: `open` can be called twice.
OpenList with_totals(OpenList open, LineAction::Kind kind);

class ListTotals {
 public:
  ListTotals(LineAction::Kind kind, const TableChoices& choices);
  /// Takes every row, also those without data.
  void look_at(Sheet& sheet, const SheetRow& row);

 private:
  struct Tally {
    std::size_t persons = 0;
    std::size_t rows = 0;  ///< also those that lack a number or are left out
    std::map<std::size_t, std::uint64_t> sums{};
  };
  bool fits(const SheetRow& total, const Tally& tally) const;

  LineAction::Kind kind_;
  RowChoices chosen_;
  Tally all_;
  Tally section_;
};

}  // namespace baolian::input
