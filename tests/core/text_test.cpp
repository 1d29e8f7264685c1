#include "core/text.h"

#include "core/decimal.h"
#include "support/catch.h"

namespace baolian {
namespace {

TEST_CASE("a text is cut between its characters", "[text]") {
  CHECK(first_character("王小明") == "王");
  CHECK(first_character("Li") == "L");
  CHECK(first_character("").empty());
  CHECK(clipped("王小明", 8) == "王小");
  CHECK(clipped("王小明", 9) == "王小明");
  CHECK(clipped("王小明", 2).empty());
  CHECK(trimmed(" \ta b\r\n") == "a b");
  CHECK(trimmed("=\"1\"", "=\"") == "1");
  CHECK(trimmed(" \n").empty());
}

TEST_CASE("only a whole text is a number", "[text]") {
  CHECK(parse_number("18446744073709551615") == UINT64_MAX);
  CHECK(parse_number<std::int64_t>("-5") == -5);
  for (const char* text : {"", " 1", "1 ", "+1", "-1", "1.0", "65536"}) {
    INFO(text);
    CHECK_FALSE(parse_number<std::uint16_t>(text).has_value());
  }
}

TEST_CASE("a number gets its point and its commas", "[text]") {
  CHECK(decimal_text(5, 2) == "0.05");
  CHECK(decimal_text(100, 0, Zeros::trimmed) == "100");
  CHECK(decimal_text(100'0000, 4, Zeros::trimmed) == "100");
  CHECK(decimal_text(0, 6, Zeros::trimmed) == "0");
  CHECK(grouped_decimal_text(999'99, 2) == "999.99");
  CHECK(grouped_decimal_text(123'456'789, 0) == "123,456,789");
  CHECK(grouped_decimal_text(1'234'500'000, 6, Zeros::trimmed) == "1,234.5");
}

}  // namespace
}  // namespace baolian
