/// A table with one bill in a line (docs/spec/products.md, Simulation).
#pragma once

#include <array>
#include <string>
#include <unordered_map>
#include <vector>

#include "formats/fhir/fhir.h"
#include "formats/input/sheet.h"
#include "node/insurance/pricing/bill.h"

namespace baolian::node::pricing {

inline constexpr const char* kRefundDiffers =
    "the amounts are negative, but no bill of this person has the same days, diagnoses and "
    "amounts; deduct them from their bill, or leave the line out with --rows ignore=LINES";
inline constexpr const char* kEqualPersonsDiffer =
    "equal_persons: all lines of one person must have the same number";

/// Also reads the amount of a refund. For comparisons only: it need not be exact.
std::optional<double> signed_fen(std::string_view cell);

class BillColumns {
 public:
  /// Only a simulation reads the family, the kind of a bill and its facts.
  enum class For : std::uint8_t { stays, simulation };

  /// Ownership: refers to the sheet, and tells it which columns are used.
  explicit BillColumns(input::Sheet& sheet, For use = For::stays);

  static std::vector<std::string_view> meanings(For use = For::stays);
  /// Whether enough cells name a column, so that a heading that lacks one is still found.
  static bool is_heading(const std::vector<std::string>& cells);
  /// Returns: Errc::bad_argument, naming the columns that are missing or doubled.
  Result<void> check() const;
  /// Notes a doubt for what can make other lines wrong too. Returns: an error that names the
  /// column, without its value.
  Result<Bill> read(const input::SheetRow& row, const fhir::FhirOptions& options);
  /// After the last row. Returns: Errc::bad_argument if the numbers have lost their last digits.
  Result<void> check_persons() const;
  /// read() takes such a cell as 0.
  bool lacks_class_c(const input::SheetRow& row) const { return cell(row, class_c).empty(); }

 private:
  enum Column : std::uint8_t {
    person,
    admitted,
    discharged,
    diagnosis,
    total,
    paid_by_basic,
    class_c,
    birth,  ///< this one and the following ones may be missing
    premium_class,
    pre_existing,
    equal_persons,
    family,
    kind,
    first_fact,  ///< one for each of kStatedFacts
    other_fund =
        first_fact + contracts::kStatedFacts
                         .size(),  ///< any number of columns, which are added to paid_by_basic
    above_price_limit,             ///< the same for class_c
    kColumns
  };

  static bool is_read(std::size_t column, For use) {
    return use == For::simulation || column < family || column >= other_fund;
  }
  std::string_view cell(const input::SheetRow& row, Column column) const;
  Result<contracts::ClaimPayload> read_stay(const input::SheetRow& row,
                                            int utc_offset_minutes) const;
  Result<void> read_kind_and_facts(const input::SheetRow& row, contracts::ClaimPayload& out) const;
  Result<Bill> read_person(const input::SheetRow& row, const fhir::FhirOptions& options);
  Result<Bill> read_bill(const input::SheetRow& row, const fhir::FhirOptions& options,
                         bool is_refund);
  Result<void> read_invoice(const input::SheetRow& row, unsigned minor_digits, bool is_refund,
                            contracts::ClaimPayload& out) const;

  std::array<std::vector<std::size_t>, kColumns> places_;
  input::TableNotes& notes_;
  For use_;
  std::vector<std::size_t> unread_funds_;
  std::unordered_map<std::string, std::int32_t> births_;  ///< where the number does not tell it
  std::size_t long_numbers_ = 0;
  std::size_t rounded_numbers_ = 0;
};

}  // namespace baolian::node::pricing
