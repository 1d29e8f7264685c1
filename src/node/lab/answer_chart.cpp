#include "node/lab/answer_chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>

#include "formats/fhir/money.h"
#include "formats/input/table.h"
#include "node/insurance/pricing/payout_curve.h"
#include "node/insurance/pricing/svg.h"
#include "node/insurance/pricing/texts.h"

namespace baolian::node::lab {
namespace {

using pricing::svg_text;

constexpr double kBarsLeft = 90;
constexpr double kBarsWidth = 830;
constexpr double kBarsHeight = 290;
constexpr double kBarsBottom = 380;
constexpr std::size_t kDiagnosesDrawn = 30;
constexpr std::size_t kBarsNamedMax = 42;

/// Cells by their axes.
using ChartSelection = std::map<std::size_t, std::size_t>;

Result<ChartSelection> read_selection(const AnswerTable& table, const std::string& text) {
  ChartSelection out;
  if (text.empty()) return out;
  const std::vector<std::string> parts = pricing::parts_of(text, ",");
  for (std::size_t axis = 1; axis < table.axes.size(); ++axis) {
    const TableAxis& one = table.axes[axis];
    for (std::size_t cell = 0; cell < one.cells.size(); ++cell) {
      if (std::ranges::count(parts, one.title.key + "=" + one.cells[cell].key) > 0)
        out[axis] = cell;
    }
  }
  if (out.size() == parts.size()) return out;
  return fail(Errc::bad_argument,
              "'select' must name one cell of the second or third dimension, or of both, as in "
              "age=18-44,sex=male");
}

struct ChartBar {
  const Label* label = nullptr;
  std::int64_t persons = 0;
  double cells = 0;  ///< in this sum
};

std::vector<ChartBar> bars_of(const AnswerTable& table, const ChartSelection& selection) {
  std::vector<ChartBar> out;
  for (const Label& cell : table.axes[0].cells) out.push_back({&cell});
  for (std::size_t index = 0; index < table.counts.size(); ++index) {
    const std::vector<std::size_t> place = table.place_of(index);
    if (std::ranges::any_of(selection,
                            [&](const auto& one) { return place[one.first] != one.second; }))
      continue;
    out[place[0]].persons += table.counts[index];
    out[place[0]].cells += 1;
  }
  return out;
}

class PersonAxis {
 public:
  PersonAxis(double highest, bool is_logarithmic) : is_logarithmic_(is_logarithmic) {
    const auto top = static_cast<std::uint64_t>(std::max(5.0, std::ceil(highest)));
    const std::uint64_t step = is_logarithmic ? 1 : round_step(top / 5);
    for (marks_ = {0, step}; marks_.back() < top;)
      marks_.push_back(is_logarithmic ? marks_.back() * 10 : marks_.back() + step);
  }

  double y(double persons) const {
    // log(1 + n) leaves room for 0 and 1.
    const auto scale = [&](double n) { return is_logarithmic_ ? std::log1p(n) : n; };
    return kBarsBottom -
           kBarsHeight * scale(std::max(0.0, persons)) / scale(static_cast<double>(marks_.back()));
  }

  std::string svg() const {
    std::string out;
    for (const std::uint64_t mark : marks_) {
      out += pricing::svg_grid_line(kBarsLeft, y(static_cast<double>(mark)), kBarsWidth,
                                    fhir::format_money(mark, 0, ""), mark == 0);
    }
    return out;
  }

 private:
  bool is_logarithmic_;
  std::vector<std::uint64_t> marks_;
};

std::string bars_svg(const std::vector<ChartBar>& bars, double deviation, bool is_logarithmic,
                     bool is_chinese) {
  const std::int64_t highest = std::ranges::max_element(bars, {}, &ChartBar::persons)->persons;
  const PersonAxis axis(static_cast<double>(highest) + 2 * deviation, is_logarithmic);
  const double room = kBarsWidth / static_cast<double>(bars.size());
  const double width = std::min(room * 0.8, 90.0);
  std::string out = axis.svg();
  for (std::size_t i = 0; i < bars.size(); ++i) {
    const auto persons = static_cast<double>(bars[i].persons);
    const double middle = kBarsLeft + room * (static_cast<double>(i) + 0.5);
    const std::string& name = bars[i].label->text(is_chinese);
    out += fmt::format("<g><title>{}: {}</title>", input::markup_text(name), bars[i].persons);
    if (persons > 0) {
      out += fmt::format("<rect x='{:.1f}' y='{:.1f}' width='{:.1f}' height='{:.1f}' fill='{}'/>",
                         middle - width / 2, axis.y(persons), width, kBarsBottom - axis.y(persons),
                         persons < 3 * deviation ? "#bbb" : "#56b4e9");
    }
    out +=
        fmt::format("<path d='M{:.1f} {:.1f}h4h-2V{:.1f}h-2h4' fill='none' stroke='#222'/></g>\n",
                    middle - 2, axis.y(persons + 2 * deviation), axis.y(persons - 2 * deviation));
    if (bars.size() <= 6) {
      out += svg_text(middle, kBarsBottom + 20, name, "middle");
    } else if (i % (bars.size() / kBarsNamedMax + 1) == 0) {
      out += fmt::format("<g transform='translate({:.1f} {:.0f}) rotate(-50)'>{}</g>\n", middle + 4,
                         kBarsBottom + 12, svg_text(0, 0, name, "end", 11));
    }
  }
  return out;
}

}  // namespace

Result<std::string> answer_svg(const Question& question, const AnswerTable& table,
                               const ChartChoices& choices, bool is_chinese) {
  TRY(const ChartSelection selection, read_selection(table, choices.select));
  std::vector<ChartBar> bars = bars_of(table, selection);
  std::string below = table.axes[0].title.text(is_chinese);
  if (question.by[0] == Dimension::diagnosis) {
    std::ranges::stable_sort(bars, std::greater<>(), &ChartBar::persons);
    bars.resize(kDiagnosesDrawn);
    below += is_chinese ? "（人数前 30 位）" : " (the 30 largest)";
  }
  std::string title = is_chinese ? fmt::format("{} 年住院人数", question.year)
                                 : fmt::format("Persons with a stay in {}", question.year);
  if (!question.only.empty()) title += " · " + question.only;
  for (const auto& [axis, cell] : selection) {
    title += fmt::format(" · {} {}", table.axes[axis].title.text(is_chinese),
                         table.axes[axis].cells[cell].text(is_chinese));
  }
  const double deviation = std::sqrt(bars[0].cells) * table.deviation_hundredths / 100;
  const std::string note =
      is_chinese
          ? fmt::format("人数含随机噪声。误差线为两倍标准差（±{:.1f} 人），灰色柱可能只是噪声。",
                        2 * deviation)
          : fmt::format(
                "Counts have random noise. Whiskers show two standard deviations (±{:.1f} "
                "persons); grey bars may be noise alone.",
                2 * deviation);
  return pricing::svg_file(
      kBarsLeft + kBarsWidth + 40, kBarsBottom + 120,
      svg_text(24, 36, title, "start", 20) + svg_text(24, 62, note) +
          bars_svg(bars, deviation, choices.logarithmic, is_chinese) +
          svg_text(kBarsLeft + kBarsWidth / 2, kBarsBottom + 104, below, "middle"));
}

}  // namespace baolian::node::lab
