#include "node/interfaces/systems/address_range.h"
#include "node/interfaces/systems/answer_shape.h"
#include "support/catch.h"

namespace baolian::node {

TEST_CASE("each misfit of an answer names its route and its member") {
  const auto schemas = Schemas::read({{"A", "rows:[Row] ...Row? next:int|null sums?:{*:int}"},
                                      {"B", "row:Row={id state:'open'|'paid'}"}});
  REQUIRE(schemas.has_value());
  const auto of = [&](const char* text) {
    return schemas->misfits("A", nlohmann::json::parse(text));
  };
  CHECK(of(R"({"rows": [{"id": "a", "state": "paid"}], "next": null})").empty());
  CHECK(of(R"({"rows": [], "id": "a", "next": -1, "sums": {"x": 1}})").empty());
  const std::set<std::string> expected = {
      "A: answer.rows[].id is missing", R"(A: answer.rows[].state is none of ["open","paid"])",
      "A: answer.next is number, not integer", "A: answer.sums.* is null, not integer",
      "A: answer.more is not declared"};
  CHECK(of(R"({"rows": [{"state": "x"}], "next": 0.5, "sums": {"x": null}, "more": 1})") ==
        expected);
}

TEST_CASE("a mistake in the declaration of an answer is refused") {
  for (const char* text :
       {"a:", "a:Row", "a:[int", "a:{b", "a:'b", "a, b", "...", "a:A={...A}", "a:A=int b:A=text"}) {
    CAPTURE(text);
    CHECK(!Schemas::read({{"A", text}}).has_value());
  }
}

TEST_CASE("a range of addresses ends at its last bit") {
  const auto has = [](const char* range, const char* address) {
    return AddressRange::parse(range).value().contains(address);
  };
  CHECK(has("10.2.0.0/15", "10.3.255.255"));
  CHECK(has("10.2.0.0/15", "::ffff:10.2.0.1"));
  CHECK(has("fe80::/10", "fe80::1%eth0"));
  CHECK(!has("10.2.0.0/15", "10.1.255.255"));
  CHECK(!has("10.2.0.6", "10.2.0.7"));
  CHECK(!has("0.0.0.0/0", "::1"));
  CHECK(!has("::/0", ""));
  for (const char* text :
       {"", "10", "10.2", "his.example", "10.2.0.0/", "10.2.0.0/33", "::/129", "::/8x"}) {
    CAPTURE(text);
    CHECK(!AddressRange::parse(text).has_value());
  }
}

}  // namespace baolian::node
