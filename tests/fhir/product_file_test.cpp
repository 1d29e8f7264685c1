// Products of format 3 with their list files.
#include "formats/input/product_file.h"

#include <map>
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
  for (const char* name : {"residents-shanghai", "employees", "students", "children-shanghai",
                           "million-medical", "group-outpatient"}) {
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
  CHECK(says(students_with("/liabilities/2/diagnoses", "none.json"), "none.json: No such file"));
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

TEST_CASE("product file: all terms of format 4 are written back and listed", "[product]") {
  json product = example("million-medical");
  product["pre_existing"] = json::parse(R"([{"system": "", "first": "C00", "last": "C97"}])");
  product["groups"][0]["pre_existing_tiers"] =
      json::parse(R"([{"above": "10000.00", "ratio": "0.3"}])");
  product["groups"][0]["cases"][0].update(
      {{"pre_existing_ratios", {"0"}}, {"deductible", "20000.00"}});
  product["groups"][1]["scope"] = "family";
  product["liabilities"][0]["when"] = json::parse(R"({"hospital_grade": ["none", "3"]})");
  product["sublimits"].push_back(json::parse(
      R"({"liabilities": [1, 2], "per": "day", "bills": 2, "when": {"away": ["yes"]}})"));
  for (int i = 0; i < 31; ++i) {
    product["sharers"].push_back({{"institution", std::to_string(i)}, {"share", "0.01"}});
  }
  for (const char* path : {"pre_existing", "sharers"}) {
    product["provenance"].push_back({{"path", path}, {"kind", "given"}, {"source", "contract"}});
  }
  const auto read = contracts::decode_product(
                        contracts::encode_product(read_product_json(product.dump()).value()))
                        .value();
  const json written = json::parse(write_product_json(read));
  for (const char* key : {"groups", "liabilities", "sublimits", "sharers"})
    CHECK(written[key] == product[key]);
  std::map<std::string, std::string> values;
  for (const ProductValue& one : product_values(read)) values[one.path] = one.value;
  CHECK(values["groups/1/cases/1/when"] == "settled = no; class = 0");
  CHECK(values["groups/1/cases/1/ratios"] == "60%");
  CHECK(values["liabilities/1/when"] == "hospital_grade = none, 3");
  CHECK(values["sublimits/1/expense"] == "200.00 CNY");
  CHECK(values["sublimits/3/bills"] == "2");
}

TEST_CASE("product file: a wrong term of format 4 names its place", "[product]") {
  const auto with = [](const std::string& pointer, const json& value) {
    json product = example("million-medical");
    product[json::json_pointer(pointer)] = value;
    return read_product_json(product.dump());
  };
  const std::string first = "/groups/0/cases/0";
  const json one_case = example("million-medical")[json::json_pointer(first)];
  for (const auto& [pointer, value, part] : std::vector<std::array<std::string, 3>>{
           {first + "/when/setled", R"(["no"])",
            "groups[0].cases[0].when.setled is not a fact; the facts are settled,"},
           {first + "/when/settled", R"(["否"])",
            "when.settled may list only these values: no, yes"},
           {first + "/when/settled", R"("no")", "when.settled must be a list"},
           {first + "/when/settled", "[]", "when.settled lists no value"},
           {first + "/when/class", R"(["0"])", "when.class[0] must be a whole number"},
           {first + "/when/class", "[7]", "case 1: when names the class 7"},
           {first + "/ratios", R"(["60%"])", "cases[0].ratios[0] must be a plain decimal"},
           {first + "/ratios", "[]", "case 1: ratios needs one ratio"},
           {"/groups/0/cases/1", one_case.dump(), "case 2: it never applies"},
           {"/liabilities/1/when", "{}", "liabilities[1].when names no fact"},
           {"/sublimits/1/bills", "3", "sublimits[1] must have exactly one of"},
           {"/sublimits/1", R"({"liabilities": [1], "per": "day"})",
            "sublimits[1] must have exactly one of"},
           {"/sublimits/1/per", R"("bed_day")", "sublimit 2: payout goes with"},
           {"/sublimits/1/liabilities", "[3]", "sublimit 2: there is no liability 3"},
           {"/sublimits/0/items", "[]", "sublimits[0].items is empty"}}) {
    CHECK(says(with(pointer, json::parse(value)), part));
  }
  // The encoder would stop the program.
  const json sublimit = example("million-medical")["sublimits"][0];
  CHECK(says(with("/groups/0/cases", json(33, one_case)), "cases has 33 elements"));
  CHECK(says(with("/sublimits", json(33, sublimit)), "sublimits has 33 elements"));
  CHECK(says(with("/waiting_not_for", json(257, sublimit["items"][0])), "has 257 elements"));
}

}  // namespace baolian::input::product_file_test
