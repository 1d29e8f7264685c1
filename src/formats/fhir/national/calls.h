/// The calls of a hospital to the national medical-insurance platform (医保接口), sorted by stay.
/// Visits and sales count as stays here.
/// docs/integrate/national-interface.md is the specification. Internal to fhir/.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "formats/fhir/json_tree.h"
#include "formats/fhir/national/call_kinds.h"

namespace baolian::fhir {

/// A request with its answer. The pointers lead into the tree of the file.
struct NationalCall {
  std::size_t position = 0;  ///< in the file, from 1
  std::string infno;         ///< CallKind::of_stay, so a 2207 has 2304
  std::string name;          ///< as written, with the letter that marks a variant, as in 2207A
  std::string msgid;
  const JsonNode* input = nullptr;
  const JsonNode* output = nullptr;
  std::string infcode;        ///< empty: no answer
  bool is_revoked = false;    ///< by a 2601
  std::string provider = {};  ///< fixmedins_code
  CallSeries series = CallSeries::any;

  /// Such as "call 4 (2304, msgid H3302…)". It contains no personal data.
  std::string place() const;
  Error refuse(const std::string& what) const { return invalid_at(place(), what); }
};

struct StayCalls {
  std::string number;               ///< mdtrt_id
  std::vector<NationalCall> calls;  ///< without failed ones, in the order of the file
  std::optional<Error> refused;
  CallSeries series = CallSeries::any;
};

/// Requires: text in UTF-8.
bool has_national_calls(std::string_view text);

/// Parses an array, or objects that follow each other, to a list. Returns: as parse_json().
Result<JsonNode> parse_national_calls(std::string_view text);

/// Leaves out visits and sales that have no bill yet. `is_draft`: a trial settlement is one.
/// Returns: Errc::fhir_invalid if a call may change a bill, and its stay cannot be told.
Result<std::vector<StayCalls>> calls_by_stay(const JsonNode& file, bool is_draft,
                                             std::vector<std::string>& notes);

/// A text or number without the spaces around it; empty if the member is missing or null.
std::string field_of(const JsonNode* owner, std::string_view key);
/// A value of a code table. Programs that store it as a number drop its leading zeros.
std::string code_of(const JsonNode* owner, std::string_view key);
/// The items of a list. A single row is sometimes written without its list.
std::span<const JsonNode> rows_of(const JsonNode* node);

}  // namespace baolian::fhir
