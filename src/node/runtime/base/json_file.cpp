#include "node/runtime/base/json_file.h"

#include <cstddef>
#include <nlohmann/json.hpp>

#include "formats/fhir/text_encoding.h"

namespace baolian::node {
namespace {

/// Ignores all events of nlohmann's parser except an error, whose position it reports.
class SyntaxCheck : public nlohmann::json_sax<nlohmann::json> {
 public:
  explicit SyntaxCheck(std::string_view text) : text_(text) {}

  bool null() override { return true; }
  bool boolean(bool) override { return true; }
  bool number_integer(number_integer_t) override { return true; }
  bool number_unsigned(number_unsigned_t) override { return true; }
  bool number_float(number_float_t, const string_t&) override { return true; }
  bool string(string_t&) override { return true; }
  bool binary(binary_t&) override { return true; }
  bool start_object(std::size_t) override { return true; }
  bool key(string_t&) override { return true; }
  bool end_object() override { return true; }
  bool start_array(std::size_t) override { return true; }
  bool end_array() override { return true; }
  bool parse_error(std::size_t taken, const std::string&,
                   const nlohmann::json::exception&) override {
    // Do not use the library's message: it repeats the input, which may be personal data.
    error_ = fhir::json_error_text(text_, taken);
    return false;
  }

  const std::string& error() const { return error_; }

 private:
  std::string_view text_;
  std::string error_;
};

}  // namespace

Result<std::string> json_file_text(std::string_view bytes) {
  TRY(std::string text, fhir::to_utf8(bytes));
  SyntaxCheck check(text);
  if (!nlohmann::json::sax_parse(text, &check)) return fail(Errc::bad_json, check.error());
  return text;
}

}  // namespace baolian::node
