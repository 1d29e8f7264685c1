// Products of format 3 with their list files.
#include "formats/input/product_file.h"

#include <nlohmann/json.hpp>

#include "formats/fhir/fhir.h"
#include "formats/input/product_json.h"
#include "support/catch.h"

namespace baolian::input::product_file_test {
namespace {

using nlohmann::json;

std::string path_of(const std::string& name) {
  return std::string(BAOLIAN_SOURCE_DIR) + "/examples/products/" + name + ".json";
}

json example(const std::string& name) {
  return json::parse(fhir::read_bundle_file(path_of(name)).value());
}

template <typename T>
bool says(const Result<T>& result, const std::string& part) {
  if (result) return false;
  UNSCOPED_INFO(result.error().context);
  return result.error().context.find(part) != std::string::npos;
}

Result<ProductFile> students_with(const std::string& pointer, const json& value) {
  json product = example("students");
  product[json::json_pointer(pointer)] = value;
  return read_product_file(product.dump(), path_of("students"));
}

}  // namespace

TEST_CASE("product file: the examples survive the chain and the writer", "[product]") {
  for (const char* name : {"residents-shanghai", "employees", "students", "children-shanghai"}) {
    const auto file = load_product_file(path_of(name));
    INFO(name << (file ? "" : file.error().context));
    REQUIRE(file.has_value());
    const Bytes content = contracts::encode_product(file->product);
    const std::string written = write_product_json(contracts::decode_product(content).value());
    CHECK(contracts::encode_product(read_product_json(written).value()) == content);
    CHECK(used_lists(*file).value().size() == file->lists.size());
  }
}

TEST_CASE("product file: lists and sharers need a provenance and are written back", "[product]") {
  json product = example("students");
  const std::string id(64, 'a');
  product["liabilities"][0]["lists"] = {{"reporters", id}, {"items", std::string(64, 'b')}};
  product["sharers"] = json::array({{{"institution", "insurer-b"}, {"share", "0.3"}}});
  CHECK(says(read_product_file(product.dump(), path_of("students")), "missing: sharers"));
  product["provenance"].push_back({{"path", "sharers"}, {"kind", "given"}, {"source", "contract"}});
  const ProductFile file = read_product_file(product.dump(), path_of("students")).value();
  CHECK(file.product.policies.sharers.at(0).share == 300'000);
  const json written = json::parse(write_product_json(file.product));
  CHECK(written["sharers"] == product["sharers"]);
  CHECK(written["liabilities"][0]["lists"] == product["liabilities"][0]["lists"]);
  CHECK(written["liabilities"][2]["diagnoses"] == file.lists.at(0).id.hex());
  CHECK(says(used_lists(file), id));
}

TEST_CASE("product file: an error names its place", "[product]") {
  CHECK(says(read_product_json(example("students").dump()),
             "liabilities[2].diagnoses must be the id"));
  CHECK(says(students_with("/liabilities/2/diagnoses", "none.json"), "none.json cannot be read"));
  CHECK(says(students_with("/liabilities/0/lists/items", "list-critical-illnesses.json"),
             "must be a list of items"));
  CHECK(says(students_with("/liabilities/0/lists/item", "a"), "lists.item is not known"));
  CHECK(says(students_with("/liabilities/1/diagnoses", json::array()), "diagnoses is empty"));
  CHECK(says(students_with("/liabilities/1/benefit/per", "week"), "one of: day, year"));
  CHECK(says(students_with("/liabilities/1/benefit/days_of_stay", 0), "at least 1"));
  CHECK(says(students_with("/classes/0/age_to", 2), "class 1: age_to"));
  CHECK(says(students_with("/classes/0/id", 256), "classes[0].id"));
  CHECK(says(students_with("/groups/0/tiers", json::array()), "no tiers"));
}

TEST_CASE("list file: its id stays when its entries change", "[product]") {
  json list = example("list-critical-illnesses");
  const ListFile first = read_list_json(list.dump()).value();
  const auto read = [&] { return read_list_json(list.dump()).value(); };
  list["entries"].push_back(list["entries"][0]);
  CHECK(read().list == first.list);
  list["entries"].erase(1);
  CHECK(read().id == first.id);
  CHECK(read().list != first.list);
  list["publisher"] = "another insurer";
  CHECK(read().id != first.id);
  list = example("list-critical-illnesses");
  list["id"] = first.id.hex();
  CHECK(read().list == first.list);
  list["name"]["en"] = "renamed";
  CHECK(read().id == first.id);

  list["kind"] = "institutions";
  list["entries"] = json::array({"第一医院", "hospital-b"});
  CHECK(read().list.entries == std::vector<contracts::CodeRange>{{"", "hospital-b", "hospital-b"},
                                                                 {"", "第一医院", "第一医院"}});
  list["entries"].push_back(" ");
  CHECK(says(read_list_json(list.dump()), "empty"));
  list["kind"] = "code_map";
  CHECK(says(read_list_json(list.dump()), "kind must be one of"));
  CHECK(is_list_json(list.dump()));
  CHECK_FALSE(is_list_json(example("students").dump()));
}

}  // namespace baolian::input::product_file_test
