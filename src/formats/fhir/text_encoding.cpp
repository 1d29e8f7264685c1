#include "formats/fhir/text_encoding.h"

#include <fmt/format.h>
#include <iconv.h>

#include <algorithm>
#include <array>
#include <utility>

#include "core/bytes.h"
#include "core/normalized_text.h"

namespace baolian::fhir {
namespace {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

bool is_continuation(char c) { return (static_cast<unsigned char>(c) & 0xC0U) == 0x80; }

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

Result<std::string> converted(std::string_view bytes, const char* encoding) {
  const Error unreadable = fail(Errc::bad_json, "the file is neither UTF-8 nor " +
                                                    std::string(encoding) + "; save it as UTF-8");
  std::string rest(bytes);
  std::string out = Converter(encoding).take(rest);
  if (!rest.empty()) return unreadable;
  if (out.starts_with(kByteOrderMark)) out.erase(0, kByteOrderMark.size());
  return out;
}

/// Recognizes UTF-16 without byte-order mark by the zero byte of an ASCII character at the start.
/// Returns null for other texts.
const char* unmarked_utf16(std::string_view bytes) {
  if (bytes.size() < 2 || (bytes[0] == '\0') == (bytes[1] == '\0')) return nullptr;
  return bytes[0] == '\0' ? "UTF-16BE" : "UTF-16LE";
}

/// The encoding in an XML declaration such as `<?xml version="1.0" encoding="GBK"?>`, in capitals;
/// empty if there is none.
std::string declared_encoding(std::string_view bytes) {
  if (!bytes.starts_with("<?xml")) return {};
  const std::string_view declaration = bytes.substr(0, std::min(bytes.find("?>"), bytes.size()));
  constexpr std::string_view kName = "encoding";
  const std::size_t name = declaration.find(kName);
  if (name == std::string_view::npos) return {};
  const std::size_t begin = declaration.find_first_of("\"'", name);
  if (begin == std::string_view::npos) return {};
  const std::size_t end = declaration.find(declaration[begin], begin + 1);
  if (end == std::string_view::npos) return {};
  std::string out(declaration.substr(begin + 1, end - begin - 1));
  for (char& c : out) {
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  }
  return out;
}

/// Whether all characters beyond ASCII are in GB2312, the common part of GB18030.
bool is_gb2312(std::string_view bytes) {
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const auto lead = static_cast<unsigned char>(bytes[i]);
    if (lead < 0x80) continue;
    const unsigned next = ++i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0U;
    if (lead < 0xA1 || lead > 0xF7 || next < 0xA1 || next > 0xFE) return false;
  }
  return true;
}

/// Whether valid UTF-8 is more likely Chinese: the bytes of 住院 are a Hebrew and a Cyrillic
/// letter. Latin and Greek letters are taken as they are.
bool is_utf8_by_chance(std::string_view utf8) {
  const auto is_foreign = [](char c) {
    const auto lead = static_cast<unsigned char>(c);
    return lead > 0xC5 && lead != 0xCE && lead != 0xCF;
  };
  return !has_three_bytes(utf8) && is_gb2312(utf8) && std::ranges::any_of(utf8, is_foreign);
}

/// Whether the bytes are probably Chinese text in GB18030: most characters are pairs of high bytes.
/// Damaged UTF-8 must not be mistaken for it; there most sequences are still valid UTF-8.
bool may_be_gb18030(std::string_view bytes) {
  std::size_t whole_utf8 = 0;
  std::size_t high_pairs = 0;
  std::size_t other_pairs = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    const auto lead = static_cast<unsigned char>(bytes[i]);
    if (lead < 0x80) continue;
    const std::size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : 2;
    if (is_utf8(bytes.substr(i, length))) {
      ++whole_utf8;
      i += length - 1;
      continue;
    }
    const unsigned next = i + 1 < bytes.size() ? static_cast<unsigned char>(bytes[i + 1]) : 0U;
    if (next >= '0' && next <= '9') {
      i += 3;  // a character of four bytes, which only GB18030 has
      continue;
    }
    ++(next >= 0x80 ? high_pairs : other_pairs);
    ++i;
  }
  // In Big5 and Shift JIS about 40 % of the pairs end with a low byte.
  return high_pairs > 3 * other_pairs && high_pairs > whole_utf8;
}

/// The character that includes the byte at `offset`.
std::string_view character_at(std::string_view text, std::size_t offset) {
  while (offset > 0 && is_continuation(text[offset])) --offset;
  std::size_t length = 1;
  while (offset + length < text.size() && is_continuation(text[offset + length])) ++length;
  return text.substr(offset, length);
}

std::size_t first_wrong_byte(std::string_view text) {
  std::size_t good = 0;
  while (good < text.size() && is_utf8(character_at(text, good))) {
    good += character_at(text, good).size();
  }
  return good;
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

Converter::Converter(const char* from) : handle_(iconv_open("UTF-8", from)) {}

Converter::~Converter() {
  if (handle_ != iconv_t(-1)) iconv_close(handle_);
}

std::string Converter::take(std::string& bytes) const {
  if (handle_ == iconv_t(-1)) return {};
  std::string out(bytes.size() * 2, '\0');  // two bytes become three at most
  char* from = bytes.data();
  std::size_t from_left = bytes.size();
  char* to = out.data();
  std::size_t to_left = out.size();
  iconv(handle_, &from, &from_left, &to, &to_left);
  bytes.erase(0, bytes.size() - from_left);
  out.resize(out.size() - to_left);
  return out;
}

bool has_three_bytes(std::string_view utf8) {
  return std::any_of(utf8.begin(), utf8.end(),
                     [](char c) { return static_cast<unsigned char>(c) >= 0xE0; });
}

Result<std::string> to_utf8(std::string_view bytes) {
  if (bytes.find_first_not_of(" \t\r\n") == std::string_view::npos) {
    return fail(Errc::bad_json, "the file is empty");
  }
  if (const std::string_view kind = looks_like(bytes); !kind.empty()) {
    return fail(Errc::bad_json, "the file is no JSON text: " + std::string(kind));
  }
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) {
    return converted(bytes, "UTF-16");
  }
  if (const char* encoding = unmarked_utf16(bytes)) return converted(bytes, encoding);
  const std::string declared = declared_encoding(bytes);
  const bool is_chinese = declared == "GB18030" || declared == "GBK" || declared == "GB2312";
  const bool is_misread =
      is_chinese ? !has_three_bytes(bytes) : declared.empty() && is_utf8_by_chance(bytes);
  if (is_utf8(bytes) && !is_misread) {
    if (bytes.starts_with(kByteOrderMark)) bytes.remove_prefix(kByteOrderMark.size());
    return std::string(bytes);
  }
  if (!declared.empty() && declared != "UTF-8" && !is_chinese) {
    return fail(Errc::bad_json,
                "the XML is in another encoding than UTF-8, UTF-16 or GB18030; save it as UTF-8");
  }
  if (is_chinese || is_gb2312(bytes) || may_be_gb18030(bytes)) return converted(bytes, "GB18030");
  const std::size_t wrong = first_wrong_byte(bytes);
  return fail(Errc::bad_json,
              "the file is damaged: the byte at " + place_in_text(bytes, wrong) +
                  " belongs to no character of UTF-8; if it is in another encoding, save it "
                  "as UTF-8");
}

std::string place_in_text(std::string_view text, std::size_t offset) {
  const std::string_view before = text.substr(0, offset);
  const auto line = 1 + std::count(before.begin(), before.end(), '\n');
  const std::size_t begin = before.rfind('\n') + 1;  // npos + 1 is 0
  const std::string_view of_line = before.substr(begin);
  const auto column =
      1 + std::count_if(of_line.begin(), of_line.end(), [](char c) { return !is_continuation(c); });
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
