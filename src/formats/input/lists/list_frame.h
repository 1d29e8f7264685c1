/// All that stands around the persons of a list: titles, notes, totals and serial numbers. Each is
/// known to be harmless and fits the rows, or the user is asked.
#pragma once

#include "formats/input/lists/list_doubts.h"

namespace baolian::input {

using OpenList = std::function<Result<Sheet>(const IsHeading&, const TableRules&)>;

/// Checks the frame in a reading of its own. Requires: `open` can be called twice.
OpenList with_totals(OpenList open, LineAction::Kind kind);

class ListFrame {
 public:
  explicit ListFrame(LineAction::Kind kind) : kind_(kind) {}
  /// Also looks at what stands above the first row.
  Result<Sheet> open(const OpenList& opener, const IsHeading& is_heading, TableRules rules);
  /// Takes every row, also those without data.
  void look_at(Sheet& sheet, const SheetRow& row);
  void finish(TableNotes& notes) const;

 private:
  struct Tally {
    std::size_t persons = 0;
    std::size_t rows = 0;  ///< also those that lack a number or are left out
    std::map<std::size_t, std::uint64_t> sums{};
  };
  void look_at_heading(TableNotes& notes, std::size_t line, bool has_named_number);
  bool is_of_person(const SheetRow& row) const;
  void count(TableNotes& notes, const SheetRow& row);
  void look_at_texts(TableNotes& notes, const SheetRow& row);
  bool fits(const SheetRow& row, const Tally& tally) const;

  LineAction::Kind kind_;
  bool has_filter_ = false;
  ListHeading heading_;
  Cells upper_heading_;
  std::vector<std::size_t> amounts_;
  std::optional<std::size_t> serials_;
  std::uint64_t serial_ = 0;
  Tally all_;
  Tally section_;
  std::vector<SheetRow> totals_;  ///< that can only be those of the whole list
};

}  // namespace baolian::input
