#include "node/lab/stated_totals.h"

#include <algorithm>
#include <cmath>

#include "core/normalized_text.h"
#include "node/insurance/pricing/bill_table.h"

namespace baolian::node::lab {

void StatedTotals::add(const input::TableNotes& notes, const input::SheetRow& row) {
  const auto says = [&](input::Words words) {
    return !row.is_data && std::ranges::any_of(row.cells, [&](const std::string& cell) {
      return input::has_any(normalized(cell), words);
    });
  };
  if (says({"小计", "SUBTOTAL"})) return;
  const bool is_total = says({"合计", "总计", "共计", "汇总", "TOTAL"});
  for (std::size_t i = 0; i < notes.width(); ++i) {
    if (!input::is_any(notes.meaning(i),
                       {"total", "paid_by_basic", "class_c", "other_fund", "above_price_limit"}))
      continue;
    const std::optional<double> fen = pricing::signed_fen(row.cell(i));
    if (!fen) continue;
    Column& column = columns_[i];
    if (is_total) {
      column.highest_stated = std::max(column.highest_stated, *fen);
      column.all_stated += *fen;
      column.line = row.line;
    } else {
      (row.is_data ? column.of_data : column.not_chosen) += *fen;
    }
  }
}

std::size_t StatedTotals::contradicted_line() const {
  for (const auto& one : columns_) {
    const Column& column = one.second;
    const auto agrees = [&](double stated) {
      const double rest = stated - column.of_data;
      return std::min(std::abs(rest), std::abs(rest - column.not_chosen)) <=
             std::abs(stated) / 1000;
    };
    if (column.line != 0 && !agrees(column.highest_stated) && !agrees(column.all_stated))
      return column.line;
  }
  return 0;
}

}  // namespace baolian::node::lab
