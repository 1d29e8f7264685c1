/// Converts text files to UTF-8 and describes places in them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/result.h"

namespace baolian::fhir {

/// Converts a stream of UTF-16 or GB18030 to UTF-8.
class Converter {
 public:
  explicit Converter(const char* from);
  ~Converter();
  Converter(const Converter&) = delete;
  Converter& operator=(const Converter&) = delete;

  /// Leaves in `bytes` what it cannot convert.
  std::string take(std::string& bytes) const;

 private:
  void* handle_;
};

/// Converts text in UTF-8 or UTF-16, with or without byte-order mark, or in GB18030, which includes
/// GBK. An XML declaration determines the encoding, unless the file is valid UTF-8 in spite of it.
/// Returns: Errc::bad_json for an empty file, for a file that is not text (the error names its
/// probable format), and for bytes that fit none of these encodings.
Result<std::string> to_utf8(std::string_view bytes);

/// A short text in GB18030 can happen to be valid UTF-8, but then it has only sequences of two
/// bytes. Chinese characters in UTF-8 have three.
bool has_three_bytes(std::string_view utf8);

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
