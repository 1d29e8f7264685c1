/// Code maps as JSON files. The hash of a map covers its canonical form, not this text.
///
/// {"name": {"zh","en"}, "source": {"system","version"}, "target": {"system","version"},
///  "provenance": "...", "entries": [{"source": "K35.800", "relation": "exact",
///  "targets": [{"code","name"}]}]}
#pragma once

#include <string_view>

#include "contracts/adjudication/code_map.h"
#include "core/result.h"

namespace baolian::input {

inline constexpr std::size_t kCodeMapBytesMax = std::size_t{16} << 20;

/// Reads and checks a code map. Entries and targets must be in ascending order.
/// Returns: Errc::bad_json, limit_exceeded; Errc::bad_argument or not_canonical for members that
/// are unknown, missing or out of order, and for what check_code_map() refuses. The error names the
/// place.
Result<contracts::CodeMap> read_code_map_json(std::string_view text);

}  // namespace baolian::input
