/// A table with a heading, which may stand below titles. Internal to access_log/.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/result.h"

namespace baolian::access_log {

/// By the meaning of a column: its headings as heading_form() gives them, the best one first.
using Headings = std::map<std::string, std::vector<std::string>, std::less<>>;
/// Normalized, without "_", "-" and a remark in brackets.
std::string heading_form(std::string_view cell);

inline const std::vector<std::string> kPatientHeadings = {
    "患者ID", "病人ID", "患者编号", "病历号", "病案号", "PATIENT", "PATIENTID", "住院号", "门诊号"};

class CsvTable {
 public:
  struct Row {
    std::size_t line = 0;
    std::string_view text;
    std::vector<std::string> cells;
    std::string defect;
  };

  /// Takes the row with the most known headings among the first 30. `text` must outlive the table.
  CsvTable(std::string_view text, const Headings& headings);

  bool has(std::string_view meaning) const { return columns_.contains(meaning); }
  const Row& heading() const { return heading_; }
  /// The first filled cell of this meaning. A database's NULL counts as empty.
  std::string_view cell(const Row& row, std::string_view meaning) const;
  /// Leaves out empty rows, rules and repeated headings.
  std::optional<Row> next();

 private:
  Row take_row();

  std::string_view rest_;
  std::size_t line_ = 1;
  char separator_ = ',';
  Row heading_;
  std::map<std::string, std::vector<std::size_t>, std::less<>> columns_;
};

}  // namespace baolian::access_log
