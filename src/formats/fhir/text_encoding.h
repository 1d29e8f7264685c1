/// Converts text files to UTF-8 and describes places in them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::fhir {

/// Converts a stream to UTF-8, with iconv.
class Converter {
 public:
  /// Requires: check_encoding(from).
  explicit Converter(std::string_view from);
  ~Converter();
  Converter(const Converter&) = delete;
  Converter& operator=(const Converter&) = delete;

  /// Leaves in `bytes` what it cannot convert.
  std::string take(std::string& bytes) const;

 private:
  void* handle_;
};

inline constexpr std::string_view kUtf8 = "UTF-8";
/// The end of each message about a file in another encoding.
inline constexpr std::string_view kNameEncoding =
    "save it as UTF-8, or for a table, bill or log name its encoding, as in --encoding GB18030";

/// Returns: Errc::bad_argument for a name that iconv does not know.
Result<void> check_encoding(std::string_view name);
/// Removes a byte-order mark from the front, and returns its encoding; empty if there is none.
std::string_view take_byte_order_mark(std::string_view& bytes);

/// Converts a whole file. Its encoding is that of its byte-order mark, or else `encoding`, or else
/// GB18030 if its XML declaration says so, or else UTF-8. No second one is tried.
/// Returns: Errc::bad_json for an empty file, for a file that is not text (the error names its
/// probable format), and for a wrong byte; as check_encoding().
Result<std::string> to_utf8(std::string_view bytes, std::string_view encoding = {});

/// The place of the character at this byte, such as "line 12, column 5". Both count from 1.
/// Requires: text in UTF-8.
std::string place_in_text(std::string_view text, std::size_t offset);

/// Describes a syntax error in JSON: its place and the wrong character. A single character is not
/// personal data. `taken`: number of bytes that the parser has read, including the wrong one.
std::string json_error_text(std::string_view text, std::size_t taken);

inline constexpr char32_t kInvalidCharacter = 0xFFFFFFFF;
/// Removes one character from the front. An invalid byte gives kInvalidCharacter and is removed
/// alone. Requires: text that is not empty.
char32_t take_character(std::string_view& text);

/// Refuses a number or code with an invisible character that normalized() keeps: it would
/// look like another one and differ from it. normalized() cannot ignore more, because reported
/// numbers and the engines of old decisions depend on it. Returns: Errc::bad_argument.
Result<void> check_visible(std::string_view code, std::string_view what);

}  // namespace baolian::fhir
