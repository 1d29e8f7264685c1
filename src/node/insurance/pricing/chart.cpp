#include "node/insurance/pricing/chart.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "contracts/adjudication/payout.h"
#include "formats/fhir/money.h"
#include "node/insurance/pricing/svg.h"

namespace baolian::node::pricing {
namespace {

constexpr double kPanelWidth = 600;
constexpr double kPlotLeft = 110;  ///< in a panel; the numbers of the axis need the room
constexpr double kPlotWidth = 450;
constexpr double kPlotTop = 110;
constexpr double kPlotHeight = 280;
constexpr double kPlotBottom = kPlotTop + kPlotHeight;
constexpr double kLegendTop = kPlotBottom + 76;
constexpr double kLegendLine = 20;
constexpr std::uint64_t kAxisSteps = 5;
constexpr std::uint64_t kCurvePoints = 200;

/// People who confuse red and green can tell these apart.
constexpr std::array kColours = {"#0072b2", "#e69f00", "#009e73", "#cc79a7",
                                 "#d55e00", "#56b4e9", "#000000", "#999999"};

/// From 0 to a round number that is not below the largest value.
struct Axis {
  std::uint64_t step;
  std::uint64_t end;

  Axis(std::uint64_t largest, std::uint64_t smallest_step)
      : step(round_step(std::max(largest / kAxisSteps, smallest_step))),
        end(std::max<std::uint64_t>(1, (largest + step - 1) / step) * step) {}
  double share(std::uint64_t value) const {
    return static_cast<double>(value) / static_cast<double>(end);
  }
  double y(std::uint64_t value) const { return kPlotBottom - kPlotHeight * share(value); }
};

class Chart {
 public:
  Chart(const Plan& plan, const Report& report, contracts::Language language)
      : plan_(plan), report_(report), is_chinese_(language == contracts::Language::zh) {
    for (unsigned i = 0; i < plan.designs.front().product.minor_digits; ++i) unit_ *= 10;
  }

  std::string svg() const {
    const std::string curves = curve_panel();
    const double width = curves.empty() ? kPanelWidth : 2 * kPanelWidth;
    const std::size_t lines = plan_.changed.empty() ? 0 : plan_.designs.size();
    return svg_file(
        width, kLegendTop + kLegendLine * static_cast<double>(lines),
        fmt::format("{}{}<g transform='translate({:.0f})'>\n{}</g>\n{}",
                    svg_text(24, 36, name_of(report_.designs.front().name), "start", 20), curves,
                    width - kPanelWidth, bar_panel(), legend()));
  }

 private:
  const char* say(const char* zh, const char* en) const { return is_chinese_ ? zh : en; }
  const std::string& name_of(const contracts::BothLanguages& name) const {
    return is_chinese_ ? name.zh : name.en;
  }
  std::string whole_units(std::uint64_t minor) const {
    return fhir::format_money(scaled(minor, 1, unit_), 0, "");
  }
  std::string with_currency(const std::string& text) const {
    if (!is_chinese_) return text + " (" + report_.currency + ")";
    return text + "（" + (report_.currency == "CNY" ? "元" : report_.currency) + "）";
  }
  static const char* colour(std::size_t design) { return kColours[design % kColours.size()]; }

  /// The horizontal lines with their numbers, and the titles.
  template <typename Label>
  static std::string frame(const Axis& axis, const Label& label, const std::string& title,
                           const std::string& subtitle, const std::string& below) {
    std::string out = svg_text(24, 72, title, "start", 15) +
                      svg_text(24, 91, subtitle, "start", 12) +
                      svg_text(kPlotLeft + kPlotWidth / 2, kPlotBottom + 44, below, "middle");
    for (std::uint64_t value = 0; value <= axis.end; value += axis.step) {
      out += svg_grid_line(kPlotLeft, axis.y(value), kPlotWidth, label(value), value == 0);
    }
    return out;
  }

  /// Of the first class: the liability that pays the most expenses. Null if all pay fixed sums.
  const LiabilityRow* drawn_liability() const {
    const DesignReport& first = report_.designs.front();
    const LiabilityRow* out = nullptr;
    for (const PayoutCurve& curve : first.classes.front().curves) {
      const LiabilityRow& row = first.by_liability[curve.liability - 1U];
      if (out == nullptr || row.paid_fen > out->paid_fen) out = &row;
    }
    return out;
  }

  const char* expense_title(contracts::DeductibleScope scope) const {
    if (scope == contracts::DeductibleScope::claim) return say("单次费用", "Expense of a bill");
    return scope == contracts::DeductibleScope::family
               ? say("家庭年度累计费用", "Expense of a family in a year")
               : say("年度累计费用", "Expense of a year");
  }

  std::string curve_panel() const {
    const LiabilityRow* const row = drawn_liability();
    if (row == nullptr) return "";
    std::vector<contracts::Product> products;
    // With a small deductible the curve still reaches the average bill.
    std::uint64_t widest = scaled(report_.billed_fen / report_.bills, kMillion, report_.weight_ppm);
    auto scope = contracts::DeductibleScope::policy_year;
    for (const Design& design : plan_.designs) {
      const auto& product = products.emplace_back(
          terms_of_class(design.product, design.product.classes().front().id));
      const contracts::Liability& liability = *product.find_liability(row->liability);
      const auto* const group = product.find_group(liability.group);
      const std::uint64_t last_tier = group == nullptr ? 0 : group->tiers.back().above;
      // Designs differ at their corners, so the curve ends soon after the last one.
      widest = std::max(widest, last_tier > 0 ? 2 * last_tier : liability.limit);
      if (liability.limit != products.front().find_liability(row->liability)->limit) {
        widest = std::max({widest, 2 * liability.limit,
                           2 * products.front().find_liability(row->liability)->limit});
      }
      if (group != nullptr) scope = group->scope;
    }
    const auto payout = [&](const contracts::Product& product, std::uint64_t expense) {
      return payout_of(product, *product.find_liability(row->liability),
                       std::min(expense, contracts::kExpenseMax));
    };
    const Axis across(widest, unit_);
    std::uint64_t highest = 0;
    for (const auto& product : products) highest = std::max(highest, payout(product, across.end));
    const Axis up(highest, unit_);
    const contracts::PolicyTerms& terms = products.front().policies;
    std::string out = frame(
        up, [&](std::uint64_t value) { return whole_units(value); },
        with_currency(say("赔付金额", "Payout")),
        name_of(row->name) +
            (terms.classes.size() > 1 ? " / " + name_of(terms.classes.front().name) : "") +
            (products.front().has_terms_by_bill() ? say("（附条件的比例和分项限额可能改变赔付）",
                                                        "; conditions and sublimits can change it")
                                                  : ""),
        with_currency(expense_title(scope)));
    for (std::uint64_t value = 0; value <= across.end; value += across.step) {
      out += svg_text(kPlotLeft + kPlotWidth * across.share(value), kPlotBottom + 20,
                      whole_units(value), "middle");
    }
    for (std::size_t i = 0; i < products.size(); ++i) {
      out += fmt::format("<polyline fill='none' stroke='{}' stroke-width='2' points='", colour(i));
      for (std::uint64_t point = 0; point <= kCurvePoints; ++point) {
        const std::uint64_t expense = scaled(across.end, point, kCurvePoints);
        out += fmt::format("{:.1f},{:.1f} ", kPlotLeft + kPlotWidth * across.share(expense),
                           up.y(payout(products[i], expense)));
      }
      out += "'/>\n";
    }
    return out;
  }

  std::string bar_panel() const {
    const bool has_ratio = std::ranges::all_of(
        report_.designs, [](const DesignReport& one) { return one.payout_ratio_ppm.has_value(); });
    std::vector<std::uint64_t> values;
    for (const DesignReport& one : report_.designs) {
      values.push_back(has_ratio ? *one.payout_ratio_ppm : one.paid_fen);
    }
    const auto label = [&](std::uint64_t value) {
      return has_ratio ? fhir::format_money(scaled(value, 1, 1000), 1, "%") : whole_units(value);
    };
    const Axis up(*std::ranges::max_element(values), has_ratio ? 1000 : unit_);
    const bool is_numbered = plan_.changed.size() > 1;
    std::string out = frame(
        up, label,
        has_ratio ? say("赔付率", "Payout ratio") : with_currency(say("赔付总额", "All payouts")),
        basis_text(), plan_.changed.size() == 1 ? path_text(0) : "");
    const double room = kPlotWidth / static_cast<double>(values.size());
    const double width = std::min(room * 0.7, 90.0);
    const int size = values.size() > 5 ? 10 : 13;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const double middle = kPlotLeft + room * (static_cast<double>(i) + 0.5);
      const double top = up.y(values[i]);
      out += fmt::format("<rect x='{:.1f}' y='{:.1f}' width='{:.1f}' height='{:.1f}' fill='{}'/>\n",
                         middle - width / 2, top, width, kPlotBottom - top, colour(i));
      if (values.size() <= 9) out += svg_text(middle, top - 5, label(values[i]), "middle", size);
      // Many bars leave room for only some of their numbers.
      if (plan_.changed.empty() || i % (values.size() / 25 + 1) != 0) continue;
      out += svg_text(middle, kPlotBottom + 20,
                      is_numbered ? std::to_string(i + 1) : plan_.designs[i].values.front(),
                      "middle", size);
    }
    return out;
  }

  std::string basis_text() const {
    const std::string bills = fhir::format_money(report_.bills, 0, "");
    const std::string out =
        is_chinese_ ? "按 " + bills + " 份账单测算" : "From " + bills + " bills";
    const auto has_adjusters = [](const DesignReport& one) { return one.adjuster_bills > 0; };
    if (std::ranges::none_of(report_.designs, has_adjusters)) return out;
    return out + say("，需人工审核的账单均按赔付计", "; those for adjusters count as accepted");
  }

  /// The usual values in words, for readers who do not know the product's file.
  std::string path_text(std::size_t change) const {
    const std::string& path = plan_.changed[change];
    const char* word = nullptr;
    if (path.starts_with("groups/") && path.ends_with("/amount"))
      word = say("免赔额", "Deductible");
    if (path.contains("/ratio")) word = say("赔付比例", "Ratio");
    if (path.ends_with("limit")) word = say("保额", "Limit");
    if (path.starts_with("sublimits/")) word = say("分项限额", "Sublimit");
    if (path.ends_with("/premium")) word = say("保费", "Premium");
    return word == nullptr ? path : std::string(word) + " (" + path + ")";
  }

  std::string legend() const {
    std::string out;
    for (std::size_t i = 0; i < plan_.designs.size() && !plan_.changed.empty(); ++i) {
      std::string text = plan_.changed.size() > 1 ? std::to_string(i + 1) + ": " : "";
      for (std::size_t change = 0; change < plan_.changed.size(); ++change) {
        text +=
            (change > 0 ? ", " : "") + path_text(change) + " = " + plan_.designs[i].values[change];
      }
      const double y = kLegendTop + kLegendLine * static_cast<double>(i);
      out += fmt::format("<rect x='24' y='{:.0f}' width='20' height='10' fill='{}'/>\n", y - 10,
                         colour(i));
      out += svg_text(52, y, text);
    }
    return out;
  }

  const Plan& plan_;
  const Report& report_;
  bool is_chinese_;
  std::uint64_t unit_ = 1;  ///< minor units in one yuan
};

}  // namespace

std::string chart_svg(const Plan& plan, const Report& report, contracts::Language language) {
  return Chart(plan, report, language).svg();
}

}  // namespace baolian::node::pricing
