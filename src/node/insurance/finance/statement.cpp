#include "node/insurance/finance/statement.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "contracts/calendar.h"
#include "core/normalized_text.h"
#include "core/text.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/money.h"
#include "formats/input/table_cells.h"
#include "formats/input/table_words.h"
#include "node/insurance/pricing/bill_table.h"

namespace baolian::node::finance {
namespace {

enum Column : std::uint8_t { reference, currency, debit, credit, amount, direction, day };
constexpr std::size_t kColumns = day + 1;

struct ColumnTitles {
  std::string_view meaning;
  std::vector<std::string_view> titles;  ///< as bare_title() gives them, the best one first
};

const std::array<ColumnTitles, kColumns>& column_titles() {
  static const std::array<ColumnTitles, kColumns> titles = {{
      {"reference",
       {"REFERENCE",
        "BANKREFERENCE",
        "银行流水号",
        "交易流水号",
        "流水号",
        "交易参考号",
        "业务参考号",
        "参考号",
        "账户明细编号-交易流水号",
        "核心流水号",
        "企业流水号",
        "业务流水号",
        "柜员流水号",
        "交易序号",
        "电子回单号",
        "回单编号",
        "凭证号",
        "凭证号码",
        "REFERENCENUMBER",
        "TRANSACTIONREFERENCE",
        "TRANSACTIONID",
        "REF"}},
      {"currency",
       {"CURRENCY", "CURRENCYCODE", "CCY", "币种", "币别", "货币", "交易币种", "账户币种",
        "币种名称", "币种代码", "货币名称", "货币代码", "货币单位", "金额单位"}},
      {"debit",
       {"DEBIT", "DEBITAMOUNT", "借方发生额", "借方金额", "借方", "支出金额", "支出", "转出金额",
        "付款金额", "借方发生额/元", "PAIDOUT"}},
      {"credit",
       {"CREDIT", "CREDITAMOUNT", "贷方发生额", "贷方金额", "贷方", "收入金额", "收入", "转入金额",
        "收款金额", "存入金额", "贷方发生额/元", "PAIDIN"}},
      {"amount", {"AMOUNT", "交易金额", "发生额", "发生金额", "金额", "TRADEAMOUNT"}},
      {"direction",
       {"DIRECTION", "借贷标志", "借贷标识", "借贷方向", "借贷", "借/贷", "收支", "收/支",
        "收支方向", "收支类型", "收付标志", "DEBIT/CREDIT", "D/C"}},
      {"day",
       {"记账日期", "入账日期", "交易日期", "交易日", "日期", "交易时间", "DAY", "DATE",
        "BOOKINGDATE", "TRANSACTIONDATE"}},
  }};
  return titles;
}

/// Without a unit or a translation in brackets. The sheet checks the unit.
std::string bare_title(std::string_view cell) {
  std::string out = normalized(cell);
  out.resize(std::min(out.size(), out.find_first_of("([")));
  std::erase(out, '_');
  return out;
}

std::vector<std::size_t> titled(const std::vector<std::string>& heading, std::size_t column) {
  std::vector<std::size_t> out;
  for (const std::string_view title : column_titles()[column].titles) {
    for (std::size_t i = 0; i < heading.size(); ++i) {
      if (bare_title(heading[i]) == title) out.push_back(i);
    }
  }
  return out;
}

bool is_statement_heading(const std::vector<std::string>& cells) {
  int known = 0;
  for (std::size_t column = 0; column < kColumns; ++column)
    known += column == currency || titled(cells, column).empty() ? 0 : 1;
  return known >= 2;
}

Error without_references() {
  return fail(Errc::bad_argument,
              "the statement has no references, and amounts alone match nothing; export it with "
              "the bank's reference (流水号), or name that column, as in --columns reference=C");
}

Result<input::Sheet> open_statement(std::string_view bytes, const std::string& name,
                                    const input::TableChoices& choices) {
  const input::TableRules rules{
      .choices = choices, .meanings = statement_meanings(), .limits = {.lines = 1'000'000}};
  TRY(input::Sheet sheet, input::Sheet::of_bytes(bytes, name, is_statement_heading, rules));
  if (sheet.heading() || choices.columns.empty()) return sheet;
  // The user names the columns because their titles are unknown.
  const auto has_titles = [](const std::vector<std::string>& cells) {
    return cells.size() > 1 && !std::ranges::contains(cells, "") && !input::has_digit(cells);
  };
  return input::Sheet::of_bytes(bytes, name, has_titles, rules);
}

class StatementColumns {
 public:
  StatementColumns(input::Sheet& sheet, std::string_view own_currency, unsigned minor_digits)
      : currency_(own_currency), minor_digits_(minor_digits) {
    const auto heading = sheet.heading() ? sheet.heading()->cells : std::vector<std::string>();
    for (std::size_t column = 0; column < kColumns; ++column) {
      std::vector<std::size_t> found = titled(heading, column);
      if (column == day && !found.empty()) found.resize(1);
      if ((column == amount || column == direction) && has_sides()) found.clear();
      const bool is_money = column >= debit && column <= amount;
      places_[column] = sheet.use(column_titles()[column].meaning, std::move(found),
                                  is_money ? input::Holds::amount : input::Holds::text);
      for (const std::size_t place : places_[column]) {
        if (is_money && place < heading.size() && names_other_currency(heading[place]))
          has_other_currency_ = true;
      }
    }
    // "退票" in these says why money moved, not that the line is void.
    for (std::size_t i = 0; i < heading.size(); ++i) {
      if (sheet.notes().is_unread(i) && !input::names_status(sheet.notes().title(i)))
        sheet.notes().ignore(i);
    }
  }

  Result<void> check() const {
    if (places_[reference].empty()) return without_references();
    if (has_other_currency_) return other_currency();
    if (has_sides() == !places_[amount].empty() ||
        std::any_of(places_.begin() + debit, places_.end(),
                    [](const auto& one) { return one.size() > 1; })) {
      return fail(
          Errc::bad_argument,
          "the statement needs columns for debit and credit (借方, 贷方), or one with signed "
          "amounts; name them, as in --columns debit=D,credit=E or --columns amount=D");
    }
    return ok();
  }

  std::string_view cell(const input::SheetRow& row, Column column) const {
    return places_[column].empty() ? "" : row.cell(places_[column].front());
  }
  bool has_signed_amounts() const { return !has_sides() && places_[direction].empty(); }

  Result<StatementLine> read(const input::SheetRow& row) {
    StatementLine out{row.line};
    for (const std::size_t place : places_[reference]) {
      if (input::is_rounded(row.cell(place))) {
        return fail(Errc::bad_argument,
                    "a spreadsheet program has rounded the reference; use the bank's own file");
      }
      if (!is_empty(row.cell(place))) out.references.emplace_back(row.cell(place));
    }
    for (const std::size_t place : places_[currency]) {
      if (!is_own_currency(normalized(row.cell(place)))) return other_currency();
    }
    TRY(const std::int64_t paid, money(cell(row, debit)));
    TRY(const std::int64_t received, money(cell(row, credit)));
    TRY(const std::int64_t either, money(cell(row, amount)));
    has_positive_debit = has_positive_debit || paid > 0;
    if (paid < 0) negative_debits.emplace(row.line, paid);
    out.amount = paid - received - either;
    if (places_[direction].empty() || either == 0) return out;
    const std::string side = normalized(cell(row, direction));
    if (input::is_any(side,
                      {"借", "借方", "支", "支出", "付", "出账", "转出", "D", "DR", "DEBIT"})) {
      has_positive_debit = has_positive_debit || either > 0;
      if (either < 0) negative_debits.emplace(row.line, either);
      out.amount = either;
    } else if (!input::is_any(side,
                              {"贷", "贷方", "收", "收入", "入账", "转入", "C", "CR", "CREDIT"})) {
      return fail(Errc::bad_argument, "the direction is neither debit (借) nor credit (贷)");
    }
    return out;
  }

  /// A negative debit reverses a payment, unless the bank writes all debits so.
  bool has_positive_debit = false;
  std::map<std::size_t, std::int64_t> negative_debits;  ///< by line

 private:
  static bool is_empty(std::string_view text) { return input::is_any(text, {"", "-", "--", "—"}); }
  bool has_sides() const { return !places_[debit].empty() || !places_[credit].empty(); }

  bool is_own_currency(std::string_view text) const {
    if (is_empty(text) || text == currency_) return true;
    return currency_ == "CNY" && !input::names_other_unit(text) &&
           (input::has_any(text, {"CNY", "RMB", "人民币"}) || input::is_any(text, {"元", "156"}));
  }

  /// As "debit (USD)" does.
  bool names_other_currency(std::string_view title) const {
    const std::string text = normalized(title);
    const std::string_view note = trimmed(
        std::string_view(text).substr(std::min(text.find_first_of("(["), text.size())), "()[]");
    return fhir::is_currency_code(note) && !is_own_currency(note);
  }

  Error other_currency() const {
    return fail(Errc::bad_argument,
                fmt::format("the currency is not that of the books, {}; export only the account "
                            "in that currency",
                            currency_));
  }

  Result<std::int64_t> money(std::string_view text) const {
    const std::string plain = normalized(text);
    if (is_empty(plain)) return 0;
    const auto fen = pricing::signed_fen(plain.substr(plain.starts_with('+') ? 1 : 0));
    constexpr double kLineMax = 1e12;  // so that sums fit
    if (!fen || std::abs(*fen) > kLineMax)
      return fail(Errc::bad_argument, "it is no amount; write it as 1234.50");
    return std::llround(*fen * std::pow(10, static_cast<int>(minor_digits_) - 2));
  }

  std::string_view currency_;
  unsigned minor_digits_;
  bool has_other_currency_ = false;
  std::array<std::vector<std::size_t>, kColumns> places_;
};

}  // namespace

std::vector<std::string_view> statement_meanings() {
  std::vector<std::string_view> out;
  for (const ColumnTitles& one : column_titles()) out.push_back(one.meaning);
  return out;
}

Result<Statement> read_statement(std::string_view bytes, const std::string& name,
                                 const input::TableChoices& choices, std::uint32_t month,
                                 int utc_offset_minutes, BookCurrency books) {
  TRY(input::Sheet sheet, open_statement(bytes, name, choices));
  StatementColumns columns(sheet, books.code, books.minor_digits);
  TRY(columns.check());
  Statement out;
  bool has_payment = false;
  const auto add = [&](const input::SheetRow& row) -> Result<void> {
    if (!row.fault.empty()) return fail(Errc::bad_argument, row.fault);
    TRY(StatementLine line, columns.read(row));
    has_payment = has_payment || line.amount > 0;
    const std::string_view when = columns.cell(row, day);
    std::string_view why = line.amount == 0 ? "no amount" : "";
    if (why.empty() && !when.empty()) {
      TRY(const std::int32_t booked, input::read_day(when, utc_offset_minutes));
      if (booked < 0 || contracts::civil_month(static_cast<std::uint32_t>(booked)) != month)
        why = "another month";
    }
    why.empty() ? out.lines.push_back(std::move(line)) : sheet.notes().leave_out(row.line, why);
    return ok();
  };
  // Banks put counts and sums below the bookings. So rows without a day wait for the next booking.
  std::vector<input::SheetRow> undated;
  for (bool has_booking = false;;) {
    TRY(std::optional<input::SheetRow> row, sheet.next_data());
    if (!row) break;
    const std::string_view when = columns.cell(*row, day);
    const bool is_undated = !when.empty() && !input::read_day(when, utc_offset_minutes);
    undated.push_back(*std::move(row));
    if (has_booking && is_undated) continue;
    for (const input::SheetRow& one : std::exchange(undated, {}))
      TRY(fhir::with_place(fmt::format("line {}", one.line), add(one)));
    has_booking = true;
  }
  for (const input::SheetRow& one : undated)
    sheet.notes().leave_out(one.line, "below the last day");
  const auto has_reference = [](const StatementLine& one) { return !one.references.empty(); };
  if (!out.lines.empty() && std::ranges::none_of(out.lines, has_reference))
    return without_references();
  if (!out.lines.empty() && columns.has_signed_amounts() && !has_payment) {
    return fail(Errc::bad_argument,
                "no amount of the statement is negative, so their direction is not known; say "
                "which it is, as in --columns debit=D or --columns credit=D");
  }
  for (StatementLine& one : out.lines) {
    const auto found = columns.negative_debits.find(one.line);
    if (!columns.has_positive_debit && found != columns.negative_debits.end())
      one.amount -= 2 * found->second;
  }
  out.notes = sheet.notes().summary();
  return out;
}

}  // namespace baolian::node::finance
