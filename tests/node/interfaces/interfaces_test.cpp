#include "node/interfaces/systems/address_range.h"
#include "node/interfaces/systems/misfits.h"
#include "node/runtime/api/json_schema.h"
#include "support/catch.h"

namespace baolian::node {

namespace {

RECORD(TestRow,
    (std::string, id, ""),
    (v1::OneOf<"open|paid">, state, ""));
using NamedTestRow = v1::Named<"Row", TestRow>;
RECORD(TestPage,
    (std::vector<NamedTestRow>, rows, ""),
    (v1::Inline<std::optional<TestRow>>, first, ""),
    (std::optional<std::int64_t>, next, ""),
    (v1::Omitted<v1::Map<std::int64_t>>, sums, ""),
    (v1::Omitted<std::optional<std::string>>, class_, ""));

}  // namespace

TEST_CASE("the declared type of a member decides how it is written") {
  CHECK(api::answer_json(TestPage{}).dump() == R"({"next":null,"rows":[]})");
  TestPage page{.first = TestRow{"a", "open"}, .next = -1, .sums = v1::Map<std::int64_t>{{"x", 1}}};
  CHECK(api::answer_json(page).dump() ==
        R"({"id":"a","next":-1,"rows":[],"state":"open","sums":{"x":1}})");
  TestPage read;
  api::read_json(api::answer_json(page), read);
  CHECK(read == page);
  page.class_.emplace();
  CHECK(api::answer_json(page).at("class").is_null());
}

TEST_CASE("each misfit of an answer names its route and its member") {
  nlohmann::json by_name;
  const nlohmann::json schema = api::schema_of<TestPage>(by_name);
  const auto of = [&](const char* text) {
    return misfits(schema, by_name, nlohmann::json::parse(text), "A: answer");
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
