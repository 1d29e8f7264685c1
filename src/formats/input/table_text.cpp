#include "formats/input/table_text.h"

#include <fmt/format.h>
#include <uchardet/uchardet.h>

#include <algorithm>
#include <memory>

#include "core/bytes.h"
#include "formats/fhir/text_encoding.h"

namespace baolian::input {

Result<std::string> encoding_of_table(std::string_view bytes, const std::string& name) {
  const auto first =
      std::ranges::find_if(bytes, [](char c) { return static_cast<unsigned char>(c) >= 0x80; });
  if (first == bytes.end()) return std::string("ASCII");
  std::string_view sample(first, bytes.end());
  if (sample.size() >= kEncodingSampleBytes) {  // it must not end within a character
    sample = sample.substr(0, kEncodingSampleBytes);
    sample = sample.substr(0, sample.find_last_of("\r\n,;\t"));
  }
  // uchardet takes UTF-8 with few such characters for ISO 8859.
  if (is_utf8(sample)) return std::string(fhir::kUtf8);
  const std::unique_ptr<uchardet, decltype(&uchardet_delete)> detector(uchardet_new(),
                                                                       uchardet_delete);
  uchardet_handle_data(detector.get(), sample.data(), sample.size());
  uchardet_data_end(detector.get());
  std::string out = uchardet_get_charset(detector.get());
  if (out == "GB18030" || out == fhir::kUtf8) return out;
  return fail(Errc::bad_utf8, fmt::format("{} is not in UTF-8, and does not show its encoding; {}",
                                          name, fhir::kNameEncoding));
}

Result<std::string> table_in_utf8(std::string_view bytes, std::string_view encoding) {
  std::string_view unmarked = bytes;
  if (!encoding.empty() || !fhir::take_byte_order_mark(unmarked).empty())
    return fhir::to_utf8(bytes, encoding);
  const auto found = encoding_of_table(bytes, "the file");
  return fhir::to_utf8(bytes, found && *found == "GB18030" ? *found : "");
}

}  // namespace baolian::input
