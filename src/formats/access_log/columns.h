/// The cells of an input::Sheet by their meaning. Internal to access_log/.
#pragma once

#include <map>

#include "formats/input/sheet.h"

namespace baolian::access_log {

/// By the meaning of a column: its headings as heading_form() gives them, the best one first.
using Headings = std::map<std::string, std::vector<std::string>, std::less<>>;
/// Normalized, without "_", "-" and a remark in brackets.
std::string heading_form(std::string_view cell);
/// Also for a database's NULL.
bool is_empty_cell(std::string_view cell);

inline const std::vector<std::string> kPatientHeadings = {
    "患者ID", "病人ID", "患者编号", "病历号", "病案号", "PATIENT", "PATIENTID", "住院号", "门诊号"};

class Columns {
 public:
  /// Returns the error for a heading that lacks a column.
  using Check = std::function<Result<void>(const Columns&)>;

  /// `bytes`: a workbook, or UTF-8. They and `headings` must outlive the result.
  static Result<Columns> open(std::string_view bytes, const Headings& headings,
                              const input::TableChoices& choices, const Check& check,
                              std::size_t lines_max);

  const std::vector<std::size_t>& of(std::string_view meaning) const;
  bool has(std::string_view meaning) const { return !of(meaning).empty(); }
  const input::SheetRow& heading() const { return heading_; }
  const std::string& form(std::size_t column) const { return forms_.at(column); }
  /// The first column of this meaning that the row fills; SIZE_MAX if there is none.
  std::size_t filled(const input::SheetRow& row, std::string_view meaning) const;
  std::string_view cell(const input::SheetRow& row, std::string_view meaning) const {
    return row.cell(filled(row, meaning));
  }
  /// Normalized. Digits alone get the issuer that their heading names.
  std::string patient_id(const input::SheetRow& row, std::size_t column) const;

  /// The next row with data or a fault. Returns: as input::Sheet::next().
  Result<std::optional<input::SheetRow>> next();
  /// Doubts the unread columns of states that name a failure in this row. Other states, such as
  /// that of a document or a stay, do not change who read whose data.
  void doubt_failures(const input::SheetRow& row, const std::vector<std::string_view>& meanings);
  input::Sheet& sheet() { return sheet_; }
  /// Sheets, rows and columns.
  std::vector<std::string> left_out() const;

 private:
  void find(const std::vector<std::string>& cells, const Headings& headings);

  input::Sheet sheet_;
  input::SheetRow heading_;
  bool is_workbook_ = false;
  std::vector<std::string> forms_;
  std::map<std::string, std::vector<std::size_t>, std::less<>> columns_;
  std::vector<std::size_t> states_;
};

}  // namespace baolian::access_log
