/// Reads a bank's statement, and compares it with the books. Neither needs a node.
#pragma once

#include "formats/input/sheet.h"
#include "node/insurance/finance/finance_api.h"

namespace baolian::node::finance {

struct StatementLine {
  std::size_t line = 0;
  /// Banks have several columns of numbers, and the books may have any of them.
  std::vector<std::string> references{};
  std::int64_t amount = 0;  ///< paid out; negative if it came in
};

struct Statement {
  std::vector<StatementLine> lines{};
  std::string notes{};
};

/// What --columns can take a column for.
std::vector<std::string_view> statement_meanings();

struct BookCurrency {
  std::string_view code;
  unsigned minor_digits = 2;
};

/// Leaves out the lines of other months. Returns: Errc::bad_argument with the line or the missing
/// column; the errors of input::Sheet.
Result<Statement> read_statement(std::string_view bytes, const std::string& name,
                                 const input::TableChoices& choices, std::uint32_t month,
                                 int utc_offset_minutes, BookCurrency books);

struct Booked {
  std::string reference{};  ///< empty if it is lost
  v1::Booking booking{};
};

/// The bookings of other months that have this normalized reference.
using BookedElsewhere = std::function<Result<std::vector<v1::Booking>>(const std::string&)>;

/// Compares the sums of each reference. A part such as BANK-71/2 counts for BANK-71, unless the
/// statement has it. Returns all differences, by kind, or the errors of `elsewhere`.
Result<v1::FinanceReconcile::Out> reconcile(const std::vector<StatementLine>& lines,
                                            const std::vector<Booked>& books,
                                            const BookedElsewhere& elsewhere);

}  // namespace baolian::node::finance
