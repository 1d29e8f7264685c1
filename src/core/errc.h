/// All error codes of this program except the receipt codes of contracts. Each module has a range
/// of numbers. A new code is justified only if callers must react differently to it. Numbers are
/// stable and never reused. errc.def lists the codes.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace baolian {

enum class Errc : std::uint16_t {
#define ERRC(name, number, ...) name = (number),
#include "core/errc.def"
#undef ERRC
};

struct ErrcEntry {
  Errc code;
  std::string_view name;
  std::string_view sentence;  ///< the cause, in Markdown for the manual
  std::string_view advice;    ///< what to do, in Markdown for the manual
  unsigned http_status = 400;
  std::string_view api_advice = "correct the request and send it again";
};

/// All codes, ascending by number.
std::span<const ErrcEntry> errc_entries();
/// A number without an entry, which a newer node may send, gets the name "unknown".
ErrcEntry errc_entry(Errc code);
/// The code's name in API answers and documentation, for example "bad_hex".
std::string_view errc_name(Errc code);

}  // namespace baolian
