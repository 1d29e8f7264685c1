#include "formats/fhir/text_encoding.h"

#include <fmt/format.h>
#include <iconv.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

#include "core/bytes.h"
#include "core/normalized_text.h"
#include "core/text.h"

namespace baolian::fhir {
namespace {

/// Recognizes common files that are not text. Returns a sentence that names the format; empty if it
/// is unknown.
std::string_view looks_like(std::string_view bytes) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kKinds{{
      {"\x1F\x8B", "it is compressed (gzip): unpack it first"},
      {"PK\x03\x04", "it is a ZIP archive or a spreadsheet: unpack it, or export JSON"},
      {"%PDF", "it is a PDF document"},
      {"\xD0\xCF\x11\xE0", "it is an old Office document: export JSON"},
      {"Rar!", "it is a RAR archive: unpack it first"},
  }};
  for (const auto& [begin, kind] : kKinds) {
    if (bytes.starts_with(begin)) return kind;
  }
  return {};
}

/// From `<?xml version="1.0" encoding="GBK"?>`, also behind the header of a syslog message. Empty
/// for other declarations, or if the text has Chinese in UTF-8: programs that convert a file leave
/// its declaration as it was.
std::string_view declared_encoding(std::string_view bytes) {
  std::string_view text = bytes.substr(0, 1024);
  const std::size_t begin = text.find("<?xml");
  if (begin >= text.find('{')) return {};
  text = text.substr(begin, text.find("?>", begin) - begin);
  const std::size_t quote = text.find_first_of("\"'", text.find("encoding"));
  if (quote == std::string_view::npos) return {};
  text = text.substr(quote + 1, text.find(text[quote], quote + 1) - quote - 1);
  const auto begins_three_bytes = [](char c) { return static_cast<unsigned char>(c) >= 0xE0; };
  if (is_utf8(bytes) && std::ranges::any_of(bytes, begins_three_bytes)) return {};
  return normalized(text).starts_with("GB") ? "GB18030" : "";
}

/// The character that includes the byte at `offset`.
std::string_view character_at(std::string_view text, std::size_t offset) {
  while (offset > 0 && is_utf8_continuation(text[offset])) --offset;
  return first_character(text.substr(offset));
}

/// The sign of JSON that a Chinese keyboard or a word processor replaced by this character; empty
/// if unknown.
std::string_view meant(std::string_view character) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 10> kSigns{{
      {"，", ","},
      {"：", ":"},
      {"“", "\""},
      {"”", "\""},
      {"＂", "\""},
      {"｛", "{"},
      {"｝", "}"},
      {"［", "["},
      {"］", "]"},
      {"、", ","},
  }};
  for (const auto& [written, sign] : kSigns) {
    if (character == written) return sign;
  }
  return character == "'" ? "\"" : "";
}

/// Unicode's control characters, blanks, and its property Default_Ignorable_Code_Point.
constexpr std::array<std::pair<char32_t, char32_t>, 20> kInvisible{
    {{0x00, 0x1F},     {0x7F, 0x9F},       {0xAD, 0xAD},       {0x034F, 0x034F},
     {0x061C, 0x061C}, {0x115F, 0x1160},   {0x1680, 0x1680},   {0x17B4, 0x17B5},
     {0x180B, 0x180F}, {0x2000, 0x200F},   {0x2028, 0x202E},   {0x205F, 0x206F},
     {0x2800, 0x2800}, {0x3164, 0x3164},   {0xFE00, 0xFE0F},   {0xFFA0, 0xFFA0},
     {0xFFF0, 0xFFFC}, {0x1BCA0, 0x1BCA3}, {0x1D173, 0x1D17A}, {0xE0000, 0xE0FFF}}};

}  // namespace

Converter::Converter(std::string_view from)
    : handle_(iconv_open("UTF-8", std::string(from).c_str())) {}

Converter::~Converter() {
  if (handle_ != iconv_t(-1)) iconv_close(handle_);
}

std::string Converter::take(std::string& bytes) const {
  if (handle_ == iconv_t(-1)) return {};
  std::string out(bytes.size() * 3, '\0');  // one byte becomes three at most
  char* from = bytes.data();
  std::size_t from_left = bytes.size();
  char* to = out.data();
  std::size_t to_left = out.size();
  iconv(handle_, &from, &from_left, &to, &to_left);
  bytes.erase(0, bytes.size() - from_left);
  out.resize(out.size() - to_left);
  return out;
}

Result<void> check_encoding(std::string_view name) {
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  };
  if (!name.empty() && std::ranges::all_of(name, is_plain)) {
    if (const iconv_t handle = iconv_open("UTF-8", std::string(name).c_str());
        handle != iconv_t(-1)) {
      iconv_close(handle);
      return ok();
    }
  }
  return fail(Errc::bad_argument,
              "this encoding is not known; --encoding takes names such as GB18030 and UTF-16LE");
}

std::string_view take_byte_order_mark(std::string_view& bytes) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kMarks{{
      {"\xEF\xBB\xBF", kUtf8},
      {"\xFF\xFE", "UTF-16LE"},
      {"\xFE\xFF", "UTF-16BE"},
      {"\x84\x31\x95\x33", "GB18030"},
  }};
  for (const auto& [mark, encoding] : kMarks) {
    if (!bytes.starts_with(mark)) continue;
    bytes.remove_prefix(mark.size());
    return encoding;
  }
  return {};
}

Result<std::string> to_utf8(std::string_view bytes, std::string_view encoding) {
  if (bytes.find_first_not_of(" \t\r\n") == std::string_view::npos) {
    return fail(Errc::bad_json, "the file is empty");
  }
  if (const std::string_view kind = looks_like(bytes); !kind.empty()) {
    return fail(Errc::bad_json, "the file is no JSON text: " + std::string(kind));
  }
  if (const std::string_view marked = take_byte_order_mark(bytes); !marked.empty())
    encoding = marked;
  if (encoding.empty() && bytes.size() > 1 && (bytes[0] == '\0') != (bytes[1] == '\0')) {
    return fail(Errc::bad_json,
                fmt::format("the file begins as UTF-16 without its mark does; {}", kNameEncoding));
  }
  if (encoding.empty()) encoding = declared_encoding(bytes);
  if (encoding.empty()) encoding = kUtf8;
  if (encoding == kUtf8 && is_utf8(bytes)) return std::string(bytes);
  TRY(check_encoding(encoding));
  std::string rest(bytes);
  std::string out = Converter(encoding).take(rest);
  if (rest.empty() && is_utf8(out)) return out;
  return fail(Errc::bad_json,
              fmt::format("the byte at {} belongs to no character of {}, so the file is damaged or "
                          "in another encoding; {}",
                          place_in_text(out, out.size()), encoding, kNameEncoding));
}

std::string place_in_text(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  const auto line = 1 + std::count(before.begin(), before.end(), '\n');
  const std::size_t begin = before.rfind('\n') + 1;  // npos + 1 is 0
  const std::string_view of_line = before.substr(begin);
  const auto column = 1 + std::count_if(of_line.begin(), of_line.end(),
                                        [](char c) { return !is_utf8_continuation(c); });
  return "line " + std::to_string(line) + ", column " + std::to_string(column);
}

std::string json_error_text(std::string_view text, std::size_t taken) {
  if (taken > text.size() || text.empty()) {
    return "not JSON: the text ends too early, at " + place_in_text(text, text.size());
  }
  const std::size_t offset = taken == 0 ? 0 : taken - 1;
  const std::string_view character = character_at(text, offset);
  const auto code = static_cast<unsigned char>(character.front());
  std::string out = "not JSON at " +
                    place_in_text(text, static_cast<std::size_t>(character.data() - text.data())) +
                    ": unexpected ";
  if (code < 0x20 || code == 0x7F) return out + "control character or end of the line";
  if (!is_utf8(character)) return out + "byte that belongs to no character of UTF-8";
  out += "'" + std::string(character) + "'";
  if (const std::string_view sign = meant(character); !sign.empty()) {
    out += "; write " + std::string(sign);
  }
  return out;
}

char32_t take_character(std::string_view& text) {
  const auto lead = static_cast<unsigned char>(text.front());
  const std::size_t size = lead < 0x80   ? 1
                           : lead < 0xC2 ? 0
                           : lead < 0xE0 ? 2
                           : lead < 0xF0 ? 3
                                         : 4;
  if (size == 0 || size > text.size() || (size > 1 && !is_utf8(text.substr(0, size)))) {
    text.remove_prefix(1);
    return kInvalidCharacter;
  }
  char32_t out = size == 1 ? lead : lead & (0x7FU >> size);
  for (std::size_t i = 1; i < size; ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    out = out << 6 | (byte & 0x3FU);
  }
  text.remove_prefix(size);
  return out;
}

Result<void> check_visible(std::string_view code, std::string_view what) {
  const std::string compared = normalized(code);
  for (std::string_view rest = compared; !rest.empty();) {
    const char32_t c = take_character(rest);
    const auto has_it = [c](const auto& range) { return c >= range.first && c <= range.second; };
    if (std::none_of(kInvisible.begin(), kInvisible.end(), has_it)) continue;
    return fail(
        Errc::bad_argument,
        fmt::format("{} has the invisible character U+{:04X}, perhaps from copying; type it "
                    "anew without that character",
                    what, static_cast<std::uint32_t>(c)));
  }
  return ok();
}

}  // namespace baolian::fhir
