#include "node/lab/doubts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "core/normalized_text.h"
#include "formats/input/table.h"

namespace baolian::node::lab {
namespace {

constexpr std::uint64_t kSmallCellsHundredths = 200;
constexpr double kLinesToJudgeYear = 300;
constexpr double kCommonCountyLines = 100;
constexpr std::size_t kCountiesNamedInDoubt = 12;

double percent_above(double part, double whole) {
  return std::ceil(100 * part / std::max({1.0, part, whole}));
}

std::string county_list(std::vector<std::string> names) {
  if (names.size() > kCountiesNamedInDoubt) {
    names.resize(kCountiesNamedInDoubt);
    names.emplace_back("…");
  }
  return input::printable(fmt::format("{}", fmt::join(names, ", ")));
}

/// Reveals only which counties are common.
Doubts county_doubts(const Question& question, const std::map<std::string, LineShare>& counties) {
  std::vector<std::string> unnamed;
  for (const auto& [name, share] : counties) {
    if (share.lines >= kCommonCountyLines) unnamed.push_back(name);
  }
  std::vector<std::string> rare;
  for (const std::string& name : question.counties) {
    if (std::erase(unnamed, normalized(name)) == 0) rare.push_back(name);
  }
  Doubts out;
  if (!rare.empty()) {
    out.push_back(
        {"", "以下区县在文件中没有记录或不足 100 行，可能写法不同：" + county_list(rare),
         "These counties have no line or fewer than 100, so the file may write them differently: " +
             county_list(rare)});
  }
  if (!unnamed.empty()) {
    out.push_back(
        {"", "文件中的以下区县未在查询中列出，将计入“其他”：" + county_list(unnamed),
         "The question does not name these counties of the file, so they count as other: " +
             county_list(unnamed)});
  }
  return out;
}

/// Signs that the export lacks lines, a column's values or its unit.
void doubt_completeness(const Question& question, const FileShares& shares, Doubts& out) {
  if (const std::size_t line = shares.contradicted_total; line != 0) {
    out.push_back({"", fmt::format("第 {} 行的合计与各行之和不符，文件可能不完整。", line),
                   fmt::format("The total in line {} differs from the sum of the lines, so the "
                               "file may be incomplete.",
                               line)});
  }
  if (shares.counted.class_c == 0 && std::ranges::any_of(question.by, needs_class_c))
    out.push_back({"", "所有记录的自费金额均为空或 0。", "No line has a class_c above 0."});
  if (!shares.has_paid_by_basic && std::ranges::any_of(question.by, needs_paid_by_basic))
    out.push_back({"", "所有记录的医保支付均为 0。", "No line has a paid_by_basic above 0."});
  if (2 * shares.unusual_totals > shares.counted.lines) {
    out.push_back(
        {"",
         fmt::format("多数记录的总费用低于 {} 元或高于 {} 元，金额单位可能不是元。", kUsualYuanMin,
                     kUsualYuanMax),
         fmt::format("Most totals are below {} or above {}, so the amounts may not be in yuan.",
                     kUsualYuanMin, kUsualYuanMax)});
  }
  if (shares.counted.lines < kLinesToJudgeYear) return;
  std::vector<std::size_t> months;
  for (std::size_t i = 0; i < shares.months.size(); ++i) {
    if (shares.months[i] < shares.counted.lines / 12 / 5) months.push_back(i + 1);
  }
  if (months.empty()) return;
  out.push_back(
      {"",
       fmt::format("{} 月没有或仅有少量出院记录，文件可能未涵盖全年。", fmt::join(months, "、")),
       fmt::format(
           "The file may lack a part of the year. These months have few or no discharges: {}.",
           fmt::join(months, ", "))});
}

}  // namespace

void LineShare::add(std::uint64_t total_fen, std::uint64_t class_c_fen) {
  add({1, static_cast<double>(total_fen), static_cast<double>(class_c_fen)});
}

void LineShare::add(const LineShare& other) {
  lines += other.lines;
  total += other.total;
  class_c += other.class_c;
}

Doubts file_doubts(const Question& question, FileShares shares) {
  Doubts out = county_doubts(question, shares.counties);
  for (const auto& [name, share] : shares.counties) {
    if (share.lines < kCommonCountyLines) shares.unknown[Dimension::county].add(share);
  }
  LineShare all = shares.counted;
  all.add(shares.left_out);
  all.add(shares.repeated);
  const auto money_of = [&](const LineShare& part) {
    return std::max(percent_above(part.total, all.total), percent_above(part.class_c, all.class_c));
  };
  LineShare doubted;
  Doubts parts;
  const auto note = [&](const LineShare& part, const std::string& zh, const std::string& en) {
    if (part.lines == 0) return;
    doubted.add(part);
    const double lines = percent_above(part.lines, all.lines);
    parts.push_back(
        {"",
         fmt::format("至多 {:.0f}% 的记录（占金额至多 {:.0f}%）{}。", lines, money_of(part), zh),
         fmt::format("Up to {:.0f} % of the lines, with up to {:.0f} % of the money, {}.", lines,
                     money_of(part), en)});
  };
  note(shares.left_out,
       fmt::format("无法读取或属于其他年度，不予统计，首见于第 {} 行", shares.first_left_out),
       fmt::format("are left out as unreadable or of another year; see line {}",
                   shares.first_left_out));
  note(shares.repeated, "与其他记录重复，只统计一次", "repeat another line and count only once");
  note(shares.same_stay, "与同一人另一记录的入出院日期相同，将累加统计",
       "have the person and days of another line and are added to it");
  if (shares.counted.class_c > 0 && std::ranges::any_of(question.by, needs_class_c))
    note(shares.without_class_c, "自费金额为空，按 0 统计",
         "have an empty class_c, which counts as 0");
  for (const auto& [dimension, share] : shares.unknown) {
    const bool is_county = dimension == Dimension::county;
    note(share, title_of(dimension).zh + (is_county ? "为空或写法少见" : "为空或无法识别"),
         fmt::format("have an empty or {} {}", is_county ? "rare" : "unknown",
                     enum_name(dimension)));
  }
  note(shares.merged, "共用格式异常的证件号（如“待补录”），将合并为同一人统计",
       "share a person that may be a placeholder, and count as one patient");
  for (const auto& [dimension, share] : shares.implausible) {
    if (dimension == Dimension::days) {
      note(share, "住院超过两年，入院日期可能有误",
           "have a stay of over two years, so admitted may be wrong");
    } else {
      note(share, title_of(dimension).zh + "不合常理或与身份证号不符，按未知统计",
           fmt::format("count as of unknown {}, because it is implausible or contradicts the "
                       "resident number",
                       enum_name(dimension)));
    }
  }
  if (percent_above(doubted.lines, all.lines) > 1 || money_of(doubted) > 1)
    out.insert(out.end(), parts.begin(), parts.end());
  if (const std::size_t line = shares.first_without_amount; line != 0) {
    out.push_back(
        {"", fmt::format("部分记录的金额无法读取，不予统计，遗漏金额不明，首见于第 {} 行。", line),
         fmt::format("Lines with an unreadable amount are left out, and may hold much of the "
                     "money; see line {}.",
                     line)});
  }
  doubt_completeness(question, shares, out);
  for (Label& one : out) one.key = fmt::format("{:.0f}/{:.0f}", all.lines, all.total);
  return out;
}

bool has_small_cells(const Question& question) {
  return !question.only.empty() || question.by.size() > 1 ||
         !std::ranges::all_of(question.by, allows_fine);
}

Doubts small_cell_doubts(const Question& question, std::uint64_t spent_hundredths) {
  const std::uint64_t sum = spent_hundredths + question.cost_hundredths();
  if (!has_small_cells(question) || sum <= kSmallCellsHundredths) return {};
  const std::string text = hundredths_text(sum);
  return {Label{text,
                fmt::format("批准后，{} 年度细分查询累计消耗预算 {}，超过 "
                            "2，他人综合各次答复可能抵消噪声、识别出个人。",
                            question.year, text),
                fmt::format("Answers with small cells about {} would cost {} together, and above 2 "
                            "a reader may average their noise away and find a single person.",
                            question.year, text)}};
}

}  // namespace baolian::node::lab
