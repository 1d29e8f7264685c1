#include "node/lab/control_totals.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "formats/input/sheet.h"
#include "node/lab/counting.h"

namespace baolian::node::lab {
namespace {

struct ControlledColumn {
  std::string_view name;
  std::string_view zh;
  std::string ControlTotals::*stated;
  std::uint64_t FileSums::*counted;
  bool (*is_used)(Dimension);
};

/// For a dimension without amounts, the total shows whether lines are missing.
bool needs_total(Dimension one) { return one != Dimension::outside_catalogue; }

constexpr std::array<ControlledColumn, 3> kControlledColumns{{
    {"total", "总费用", &ControlTotals::total, &FileSums::total_fen, needs_total},
    {"paid_by_basic", "医保支付", &ControlTotals::paid_by_basic, &FileSums::paid_by_basic_fen,
     needs_paid_by_basic},
    {"class_c", "自费金额", &ControlTotals::class_c, &FileSums::class_c_fen, needs_class_c},
}};

Result<std::uint64_t> control_fen(const ControlTotals& totals, const ControlledColumn& column) {
  const std::string& text = totals.*column.stated;
  const auto fen = input::read_amount(text, 2);
  if (fen && text.size() <= ControlTotals::kBytesMax) return *fen;
  return fail(Errc::bad_argument,
              fmt::format("'{}' must be an amount in yuan, such as 1,234,567.89", column.name));
}

/// A comparison costs no budget, so repeated ones must not reveal the exact sum.
std::uint64_t cut_to_four_digits(std::uint64_t fen) {
  std::uint64_t unit = 1;
  while (fen / unit >= 10'000) unit *= 10;
  return fen - fen % unit;
}

}  // namespace

Result<void> check_control_totals(const ControlTotals& totals) {
  for (const ControlledColumn& column : kControlledColumns) {
    if ((totals.*column.stated).empty()) continue;
    if (const auto fen = control_fen(totals, column); !fen) return fen.error();
  }
  return ok();
}

Result<void> compare_control_totals(const ControlTotals& totals, const Question& question,
                                    const FileSums& file, Doubts& doubts) {
  std::vector<std::string_view> missing;
  std::vector<std::string_view> missing_zh;
  for (const ControlledColumn& column : kControlledColumns) {
    if (!(totals.*column.stated).empty()) {
      TRY(const std::uint64_t stated, control_fen(totals, column));
      const std::uint64_t counted = cut_to_four_digits(file.*column.counted);
      if (std::max(stated, counted) - std::min(stated, counted) <= stated / 200) continue;
      return fail(Errc::bad_argument,
                  fmt::format("the file's sum of {} is more than 0.5 % {} its control total; check "
                              "the export's period, columns and units",
                              column.name, counted < stated ? "below" : "above"));
    }
    if (std::ranges::none_of(question.by, column.is_used)) continue;
    missing.push_back(column.name);
    missing_zh.push_back(column.zh);
  }
  if (missing.empty()) return ok();
  doubts.push_back(
      {fmt::format("{}/{}/{}/{}", file.lines, file.total_fen, file.paid_by_basic_fen,
                   file.class_c_fen),
       fmt::format("文件尚未与财务账核对，可能有错漏。请按财务账填写以下项目的全年合计：{}。",
                   fmt::join(missing_zh, "、")),
       fmt::format("Nobody has compared the file with the accounts, so it may be wrong or "
                   "incomplete. State these control totals: {}.",
                   fmt::join(missing, ", "))});
  return ok();
}

}  // namespace baolian::node::lab
