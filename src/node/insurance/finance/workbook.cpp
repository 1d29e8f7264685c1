#include "node/insurance/finance/workbook.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "formats/fhir/money.h"
#include "formats/input/workbook_writer.h"

namespace baolian::node::finance {
namespace {

using input::Figure;
using Cells = std::vector<input::WrittenCell>;
using Titles = std::vector<std::pair<const char*, const char*>>;  ///< Chinese, English

class MonthSheets {
 public:
  MonthSheets(const v1::MonthEndReport& report, bool is_chinese, input::WorkbookWriter& book)
      : report_(report), is_chinese_(is_chinese), book_(book) {}

  Result<void> add_register(const NextRows& next) {
    begin({"赔案清单", "Register"}, {{"案件编号", "Claim"},
                                     {"产品", "Product"},
                                     {"投保类别", "Class"},
                                     {"就诊类型", "Kind"},
                                     {"医疗机构", "Hospital"},
                                     {"月末状态", "State"},
                                     {"立案日期", "Filed"},
                                     {"核定日期", "Decided"},
                                     {"出院日期", "Discharged"},
                                     {"账单金额", "Billed"},
                                     {"核定赔款", "Approved benefit"},
                                     {"本月已付", "Paid in the month"},
                                     {"累计已付", "Paid in all"},
                                     {"已决未付", "Payable"},
                                     {"未决赔款", "Pending"},
                                     {"已抵扣", "Set off"},
                                     {"多付待追回", "Overpaid"}});
    for (;;) {
      TRY(const std::vector<v1::RegisterRow> rows, next());
      if (rows.empty()) return ok();
      for (const v1::RegisterRow& one : rows) book_.add(register_cells(one));
    }
  }

  void add_summary() {
    begin({"汇总", "Summary"}, {{"产品", "Product"},
                                {"承保公司", "Insurer"},
                                {"份额", "Share"},
                                {"本月已付", "Paid in the month"},
                                {"其中：银行转账", "Of that by bank"},
                                {"其中：医院月结", "Of that by accounts"},
                                {"累计已付", "Paid in all"},
                                {"已决未付", "Payable"},
                                {"未决赔款", "Pending"},
                                {"多付待追回", "Overpaid"},
                                {"金额未知的案件数", "Claims, amount unknown"},
                                {"本月核定（已与链上核对）", "Decided, checked with the chain"}});
    const auto with_sums = [this](Cells cells, const v1::FinanceSums& sums) {
      visit_fields<v1::FinanceSums>(
          [&](const auto&... field) { (cells.push_back(money(sums.*field.member)), ...); });
      return cells;
    };
    for (const v1::ProductMonth& one : report_.products) {
      Cells cells = with_sums({name_of(one), say("合计", "all"), percent(1'000'000)}, one.sums);
      cells.emplace_back(Figure{one.amount_unknown});
      cells.push_back(money(one.countersigned_fen));
      book_.add(cells);
      for (const v1::InsurerPart& part : one.insurers)
        book_.add(with_sums({name_of(one), part.name, percent(part.share_ppm)}, part.sums));
    }
    book_.add({});
    if (report_.invoices > 0) {
      book_.add({say("待受理票据（金额未知）", "Submitted invoices, amount unknown"),
                 Figure{static_cast<std::int64_t>(report_.invoices)}});
    }
    book_.add({say("月份", "Month"), report_.month});
    book_.add({say("币种", "Currency"), report_.currency});
    for (const v1::ProductMonth& one : report_.products) {
      if (one.incomplete_months.empty()) continue;
      book_.add({name_of(one), "INCOMPLETE",
                 fmt::format("{}{}",
                             say("以下月份的核定或付款记录与链上不符，数据不完整：",
                                 "Decisions or payments differ from the chain in: "),
                             fmt::join(one.incomplete_months, ", "))});
    }
  }

  void add_ratios() {
    begin({"赔付率", "Loss ratio"}, {{"产品", "Product"},
                                     {"起保年度", "Cover began in"},
                                     {"已赚保费", "Earned premium"},
                                     {"上链前已付", "Paid before the chain"},
                                     {"累计已付", "Paid in all"},
                                     {"已决未付", "Payable"},
                                     {"未决赔款", "Pending"},
                                     {"赔付率", "Loss ratio"}});
    for (const v1::ProductMonth& product : report_.products) {
      for (const v1::CoverYear& one : product.years) {
        book_.add({name_of(product), std::to_string(one.year), money(one.earned_fen),
                   money(one.opening_fen), money(one.paid_fen), money(one.payable_fen),
                   money(one.pending_fen), percent(one.loss_ratio_ppm)});
      }
    }
  }

  void add_triangle() {
    std::size_t width = 1;
    for (const v1::ProductMonth& one : report_.products) {
      if (!one.triangle.empty()) width = std::max(width, one.triangle.front().paid_fen.size());
    }
    std::vector<std::string> months = {say("当月", "Same month")};
    for (std::size_t i = 1; i < width; ++i)
      months.push_back(is_chinese_ ? fmt::format("{} 个月后", i) : fmt::format("Month +{}", i));
    begin({"流量三角形", "Triangle"},
          {{"产品", "Product"}, {"口径（累计）", "Cumulative"}, {"出院月份", "Month of discharge"}},
          months);
    for (const v1::ProductMonth& product : report_.products) {
      for (const bool is_paid : {true, false}) {
        for (const v1::TriangleRow& row : product.triangle) {
          Cells cells = {name_of(product),
                         is_paid ? say("已付", "paid") : say("已报案", "with payable and pending"),
                         row.month};
          for (const std::int64_t one : is_paid ? row.paid_fen : row.incurred_fen)
            cells.push_back(money(one));
          book_.add(cells);
        }
      }
    }
  }

 private:
  std::string say(const char* zh, const char* en) const { return is_chinese_ ? zh : en; }
  std::string name_of(const v1::ProductMonth& one) const {
    return is_chinese_ ? one.name.zh : one.name.en;
  }
  input::WrittenCell money(std::optional<std::int64_t> minor) const {
    if (!minor) return "";
    return Figure{*minor, fhir::currency_minor_digits(report_.currency)};
  }
  static input::WrittenCell percent(std::optional<std::int64_t> ppm) {
    if (!ppm) return "";
    return Figure{*ppm, 6, /*is_percent=*/true};
  }

  /// Each sheet may be printed alone, so each says that the report is incomplete.
  void begin(const Titles::value_type& title, const Titles& columns,
             const std::vector<std::string>& more = {}) {
    std::vector<std::string> heading;
    for (const auto& [zh, en] : columns) heading.push_back(say(zh, en));
    heading.insert(heading.end(), more.begin(), more.end());
    book_.begin_sheet(
        say(title.first, title.second) + (report_.is_complete ? "" : say(" 不完整", " INCOMPLETE")),
        std::move(heading));
  }

  std::string kind_name(contracts::ReportKind kind) const {
    using enum contracts::ReportKind;
    return kind == inpatient_discharge  ? say("住院", "stay")
           : kind == special_outpatient ? say("门诊", "outpatient")
           : kind == pharmacy_sale      ? say("药店购药", "pharmacy sale")
                                        : say("疗程", "course of therapy");
  }

  Cells register_cells(const v1::RegisterRow& row) const {
    const auto product =
        std::ranges::find(report_.products, row.product, &v1::ProductMonth::product);
    const char* const state = row.state == "waiting"   ? "未决"
                              : row.state == "decided" ? "已决"
                                                       : "已撤案";
    Cells out = {row.claim.hex(),    product == report_.products.end() ? "" : name_of(*product),
                 Figure{row.class_}, kind_name(row.kind),
                 row.hospital_name,  say(state, row.state.c_str()),
                 row.filed_on,       row.decided_on.value_or("")};
    if (!row.amounts) {
      out.emplace_back(say("调阅被拒绝，不显示金额", "access refused"));
      return out;
    }
    const v1::RegisterAmounts& one = *row.amounts;
    out.insert(out.end(),
               {one.discharged_on.value_or(""),
                one.billed_fen ? money(static_cast<std::int64_t>(*one.billed_fen)) : "",
                money(one.granted_fen), money(one.paid_in_month_fen), money(one.paid_fen),
                money(one.payable_fen),
                one.pending_fen ? money(one.pending_fen) : say("金额未知", "amount unknown"),
                money(one.set_off_fen), money(one.overpaid_fen)});
    return out;
  }

  const v1::MonthEndReport& report_;
  const bool is_chinese_;
  input::WorkbookWriter& book_;
};

}  // namespace

Result<std::string> month_workbook(const v1::MonthEndReport& report, bool is_chinese,
                                   const NextRows& next) {
  return input::make_workbook([&](input::WorkbookWriter& book) {
    MonthSheets sheets(report, is_chinese, book);
    sheets.add_summary();
    sheets.add_ratios();
    sheets.add_triangle();
    return sheets.add_register(next);
  });
}

}  // namespace baolian::node::finance
