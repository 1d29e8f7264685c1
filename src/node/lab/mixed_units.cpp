#include "node/lab/mixed_units.h"

#include <algorithm>
#include <cmath>

#include "formats/input/table_words.h"

namespace baolian::node::lab {
namespace {

constexpr double kFarBillFactor = 80;  // a usual bill in fen is beyond it
constexpr double kDearGroupFactor = 10;
constexpr double kCheapGroupFactor = 30;
constexpr double kRunJumpFactor = 5;
constexpr double kUnitGroupLines = 20;
constexpr std::size_t kBillSourcesMax = 100'000;

}  // namespace

void MixedUnits::Part::add(std::size_t at, std::uint64_t total_fen) {
  ++lines;
  fen += static_cast<double>(total_fen);
  logarithms += std::log2(static_cast<double>(total_fen));
  line = at;
}

MixedUnits::MixedUnits(const input::TableNotes& notes) {
  for (std::size_t i = 0; i < notes.width(); ++i) {
    if (input::has_any(notes.title(i), {"医院", "机构", "区县", "县区", "区划", "参保地",
                                        "HOSPITAL", "COUNTY", "MEDINS", "ADMDVS"}))
      sources_.try_emplace(i);
  }
}

void MixedUnits::add_read(const input::SheetRow& row, std::uint64_t total_fen) {
  if (total_fen == 0) return;
  if (runs_.empty() || runs_.back().lines >= kUnitGroupLines) runs_.emplace_back();
  runs_.back().add(row.line, total_fen);
  for (auto& [column, parts] : sources_) {
    const std::string name(row.cell(column));
    if (parts.size() < kBillSourcesMax || parts.contains(name))
      parts[name].add(row.line, total_fen);
  }
}

void MixedUnits::add_counted(std::size_t line, std::uint64_t total_fen) {
  if (total_fen == 0) return;
  all_.add(line, total_fen);
  const double step = std::log2(static_cast<double>(total_fen)) * kStepsPerDoubling;
  by_amount_.at(static_cast<std::size_t>(step)).add(line, total_fen);
}

std::size_t MixedUnits::suspect_line() const {
  double lines = 0;
  for (const Part& one : by_amount_) {
    lines += one.lines;
    if (2 * lines <= all_.lines) continue;
    const std::size_t line = line_in_tails(one.level());
    return line != 0 ? line : line_in_groups(one.level());
  }
  return 0;
}

/// Amounts that are too low hide their money, so their lines count.
std::size_t MixedUnits::line_in_tails(double median) const {
  Part high;
  Part low;
  for (const Part& one : by_amount_) {
    if (one.lines == 0 || std::abs(one.level() - median) < std::log2(kFarBillFactor)) continue;
    if (one.level() > median) {
      high.fen += one.fen;
      high.line = one.line;
    } else {
      low.lines += one.lines;
      if (low.line == 0) low.line = one.line;
    }
  }
  if (100 * high.fen > all_.fen) return high.line;
  return 200 * low.lines > all_.lines ? low.line : 0;
}

/// In fen, each bill of a cheap hospital can pass for a dear stay. All of them together cannot.
std::size_t MixedUnits::line_in_groups(double median) const {
  const auto is_far = [&](const Part& one) {
    return one.lines >= kUnitGroupLines && (one.level() - median > std::log2(kDearGroupFactor) ||
                                            median - one.level() > std::log2(kCheapGroupFactor));
  };
  std::size_t line = 0;
  for (const auto& column : sources_) {
    for (const auto& source : column.second) {
      if (is_far(source.second)) line = std::max(line, source.second.line);
    }
  }
  // A file that is sorted by amount has far runs, but no jump. The run between two can be mixed.
  for (std::size_t i = 2; i < runs_.size() && line == 0; ++i) {
    const Part& before = runs_[i - 2];
    const Part& after = runs_[i];
    if (after.lines < kUnitGroupLines ||
        std::abs(after.level() - before.level()) < std::log2(kRunJumpFactor))
      continue;
    if (is_far(before)) line = before.line;
    if (is_far(after)) line = after.line;
  }
  return line;
}

}  // namespace baolian::node::lab
