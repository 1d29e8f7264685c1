#include "formats/fhir/national/diagnoses.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/money.h"

namespace baolian::fhir {
namespace {

/// A letter and two digits. The codes of Chinese medicine (GB/T 15657) have three letters, or are
/// A or B with pairs of digits, as A17.41 and B02.05.04; ICD-10 has one or three after the dot.
bool has_icd10_form(const std::string& written) {
  std::string form = normalized(written);
  if (form.empty() || form[0] < 'A' || form[0] > 'Z') return false;
  std::ranges::replace_if(
      form, [](char c) { return c >= '0' && c <= '9'; }, '9');
  const std::string_view rest = std::string_view(form).substr(1);
  const bool has_pairs = rest == "99.99" || rest.starts_with("99.99.");
  return rest.starts_with("99") && !(has_pairs && form[0] <= 'B');
}

}  // namespace

void StayDiagnoses::take(const NationalCall& call, std::vector<std::string>& notes) {
  std::vector<Row> added;
  std::set<std::string> numbers;
  std::vector<std::size_t> left_out;
  std::size_t position = 0;
  for (const JsonNode& row : rows_of(member_in(call.input, "diseinfo"))) {
    ++position;
    const std::string code = field_of(&row, "diag_code");
    const bool is_valid = code_of(&row, "vali_flag") != "0";
    // Chinese medicine may count its rows apart, so such a row replaces none.
    if (!has_icd10_form(code)) {
      if (is_valid) left_out.push_back(position);
      continue;
    }
    std::string number = code_of(&row, "diag_srt_no");
    const auto rank = parse_amount(number, 0);
    if (number.empty()) number = normalized(code);
    numbers.insert(number);
    if (!is_valid) continue;
    added.push_back(
        {code, number, code_of(&row, "maindiag_flag") != "1", rank ? *rank : UINT64_MAX});
  }
  std::vector<Row>& rows = rows_[call.infno == "2402"               ? Stage::discharge
                                 : call.series == CallSeries::stay  ? Stage::admission
                                 : call.series == CallSeries::visit ? Stage::visit
                                                                    : Stage::list];
  std::erase_if(rows, [&](const Row& one) { return numbers.contains(one.number); });
  rows.insert(rows.end(), added.begin(), added.end());
  std::ranges::stable_sort(rows, {},
                           [](const Row& one) { return std::pair(one.is_further, one.rank); });
  if (left_out.empty()) return;
  notes.push_back(fmt::format("{}: rows of diseinfo without a code of ICD-10 are left out: {}",
                              call.place(), fmt::join(left_out, ", ")));
}

std::vector<NationalDiagnosis> StayDiagnoses::in_order() const {
  std::vector<NationalDiagnosis> out;
  for (const auto& [stage, rows] : rows_) {
    for (const Row& row : rows) {
      const char* at_discharge = row.is_further ? "discharge" : "principal";
      out.push_back({row.code, stage == Stage::discharge   ? at_discharge
                               : stage == Stage::admission ? "admitting"
                                                           : "clinical"});
    }
  }
  return out;
}

}  // namespace baolian::fhir
