#include "messages/catalogue.h"

#include <nlohmann/json.hpp>
#include <regex>

#include "messages/pattern.h"
#include "support/catch.h"

namespace baolian::messages {
namespace {

using nlohmann::json;

std::string values_in(std::string_view pattern, std::string_view message) {
  const auto match = find_pattern(pattern, message);
  if (!match) return "no match";
  std::string out;
  for (const Detail& one : match->details) out.append(one.value).append("|");
  return out;
}

TEST_CASE("messages: a value stays in its clause") {
  CHECK(values_in("{who} must confirm", "line 3: 甲医院 must confirm it") == "甲医院|");
  CHECK(values_in("ask {who}", "it is not here: ask 甲医院; or wait") == "甲医院|");
  CHECK(values_in("from {first} to {last}.", "from a; from b to c.") == "b|c|");
  CHECK(values_in("too high…at most {limit}", "too high; send at most 5") == "5|");
  CHECK(values_in("from {first} to", "from a; then to b") == "no match");
  CHECK(values_in("ask {who}", "ask ") == "no match");
  CHECK(values_in("{who} must confirm", "note:  must confirm") == "no match");
}

TEST_CASE("messages: details have types") {
  CHECK(details_of("this node has no block 1070; its newest is 12") ==
        json{{"height", 1070}, {"newest", 12}});
  CHECK(details_of("the payouts are posted, so the refund is at least 3,000.50. Send it") ==
        json{{"minimum_fen", 300050}});
  CHECK(details_of("you are the payer of this account; 甲医院 confirms it") ==
        json{{"institution", "甲医院"}});
  CHECK(details_of("this node has no block abc; its newest is 12") == json{{"newest", 12}});
  CHECK(details_of("nobody has written this") == json::object());
}

TEST_CASE("messages: the first cause counts, and without one the code") {
  CHECK(in_chinese("bad_argument", "'guardian': a resident number has 18 characters")
            .starts_with("监护人"));
  CHECK(in_chinese("bad_argument", "a resident number has 18 characters").starts_with("身份证"));
  CHECK(in_chinese("not_found", "nobody has written this").starts_with("未找到相应记录"));
  CHECK(in_chinese("of_a_newer_node", "nobody has written this").empty());
}

TEST_CASE("messages: each cause gives its own Chinese text") {
  const std::regex detail(R"(\{[\w:]+\})");
  const std::regex skip("…");
  for (const Cause& cause : causes()) {
    const auto message =
        std::regex_replace(std::regex_replace(std::string(cause.pattern), detail, "7"), skip, "8");
    CHECK(in_chinese("rejected", message) ==
          std::regex_replace(std::string(cause.chinese), detail, "7"));
  }
}

}  // namespace
}  // namespace baolian::messages
