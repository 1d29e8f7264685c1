/// Why an operation was rejected or a request denied. codes.def lists the codes.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace baolian::contracts {

enum class Code : std::uint16_t {
#define CODE(name, number, ...) name = (number),
#include "contracts/codes.def"
#undef CODE
};

struct CodeEntry {
  Code code;
  std::string_view name;      ///< as in API answers, for example "consent_revoked"
  std::string_view sentence;  ///< what was wrong
  std::string_view advice;    ///< what the sender can do
};

/// All codes, ascending by number.
std::span<const CodeEntry> codes();
/// The entry of a number; nullptr if the number has none.
const CodeEntry* find_code(std::uint16_t code);
/// "consent_revoked"; empty if the number has no entry.
std::string_view code_name(std::uint16_t code);
inline std::string_view code_name(Code code) { return code_name(static_cast<std::uint16_t>(code)); }

}  // namespace baolian::contracts

/// Returns the code of `expression` from the calling function unless it is Code::applied.
#define TRY_CODE(...)                                                             \
  do {                                                                            \
    const ::baolian::contracts::Code baolian_code = (__VA_ARGS__);                \
    if (baolian_code != ::baolian::contracts::Code::applied) return baolian_code; \
  } while (false)
