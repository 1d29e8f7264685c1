#include "node/runtime/base/json_file.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

std::string error_of(std::string_view file) {
  const auto text = json_file_text(file);
  REQUIRE_FALSE(text.has_value());
  CHECK(text.error().code == Errc::bad_json);
  return text.error().context;
}

TEST_CASE("node: a JSON file is in UTF-8, or has a byte-order mark", "[json]") {
  using std::string_view_literals::operator""sv;
  const std::string text = "{\"name\": \"保链\"}";
  CHECK(json_file_text(text).value() == text);
  CHECK(json_file_text("\xEF\xBB\xBF" + text).value() == text);
  CHECK_FALSE(json_file_text("{\"name\": \"\xB1\xA3\xC1\xB4\"}"));   // GB18030
  CHECK(json_file_text("\xFF\xFE[\0\x31\0]\0"sv).value() == "[1]");  // UTF-16
  CHECK(json_file_text("\xFE\xFF\0[\0\x31\0]"sv).value() == "[1]");
}

TEST_CASE("node: an error in a JSON file names line, column and what stands there", "[json]") {
  CHECK(error_of("{\n \"a\": 1,\n \"b\" 2\n}") == "not JSON at line 3, column 6: unexpected '2'");
  CHECK(error_of("{\"名\": “a”}") == "not JSON at line 1, column 7: unexpected '“'; write \"");
  CHECK(error_of("{\"a\": 1}\n{\"a\": 2}") == "not JSON at line 2, column 1: unexpected '{'");
  CHECK(error_of("{\"a\": [1, 2") == "not JSON: the text ends too early, at line 1, column 12");
  CHECK(error_of(" \n") == "the file is empty");
}

}  // namespace
}  // namespace baolian::node
