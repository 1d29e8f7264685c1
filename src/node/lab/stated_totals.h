/// Compares the lines of totals in a table of bills with its other lines.
#pragma once

#include <map>

#include "formats/input/sheet.h"

namespace baolian::node::lab {

class StatedTotals {
 public:
  /// Takes each row, also one without data.
  void add(const input::TableNotes& notes, const input::SheetRow& row);
  /// The line of a total that differs; 0 if none does.
  std::size_t contradicted_line() const;

 private:
  struct Column {
    double of_data = 0;
    double not_chosen = 0;  ///< a total may include the lines that the choices leave out
    double highest_stated = 0;
    double all_stated = 0;  ///< joined exports have one total each
    std::size_t line = 0;
  };
  std::map<std::size_t, Column> columns_;
};

}  // namespace baolian::node::lab
