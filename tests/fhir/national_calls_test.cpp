// Calls of the national insurance interface as bills.
#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <utility>

#include "formats/fhir/comparable_bill.h"
#include "formats/fhir/dates.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/code_table.h"
#include "support/catch.h"

namespace baolian::fhir::national_test {

using nlohmann::json;

/// The first of: 2401, 2301, 2402, 2304, 2305, 2301 with a return, 2304.
json calls(std::ptrdiff_t count) {
  json out = json::parse(
      *read_bundle_file(BAOLIAN_SOURCE_DIR "/examples/national-interface/corrected.json"));
  out.erase(out.begin() + count, out.end());
  return out;
}

json call(const std::string& infno, json data, const char* member = "data") {
  data["mdtrt_id"] = "9999992601";
  return {{"infno", infno}, {"msgid", "M" + infno}, {"input", {{member, data}}}, {"infcode", 0}};
}

Discharge stay_in(const std::string& text, bool is_draft = false) {
  const auto file = read_discharges(text, {.is_draft = is_draft});
  INFO((file ? "" : file.error().context));
  REQUIRE(file.has_value());
  REQUIRE(file->discharges.size() == 1);
  CHECK(file->discharges.front().payload.problems.empty());
  return file->discharges.front();
}

void check_refused(const json& file, const std::string& words) {
  const auto read = read_discharges(file.dump(), {});
  INFO(words << " in " << (read ? "" : read.error().context));
  REQUIRE_FALSE(read.has_value());
  CHECK(read.error().context.find(words) != std::string::npos);
  CHECK(read.error().context.find("19880615") == std::string::npos);
}

TEST_CASE("national calls: those of another provider are skipped", "[national]") {
  json file = calls(4);
  const bool is_in_answer = GENERATE(false, true);
  (is_in_answer ? file[3]["output"]["setlinfo"] : file[3])["fixmedins_code"] = "H99999900002";
  const auto is_read_by = [&](const std::string& code) {
    return read_discharges(file.dump(), {.provider_codes = {code}}).has_value();
  };
  CHECK(is_read_by("H99999900002"));
  CHECK_FALSE(is_read_by("H99999900001"));
}

TEST_CASE("national calls: a settled stay", "[national]") {
  const Discharge stay = stay_in(calls(4).dump());
  const ClaimPayload& bill = stay.payload;
  CHECK(stay.admitted_text == "2026-04-13T08:30:00+08:00");
  CHECK(bill.department == "骨科");
  CHECK(bill.details.settlement_number == "JS2601");
  CHECK(bill.invoices.at(0).other_funds == 50'000U);
  CHECK(bill.invoices.at(0).account == 100'000U);
  std::string text;
  for (const Item& one : bill.items) {
    text.append(enum_name(one.catalogue_class)).append(std::to_string(*one.amount / 100));
  }
  for (const Diagnosis& one : bill.diagnoses) text.append(one.code).append(enum_name(one.role));
  CHECK(text == "A3000B17000C2000C28000M16.900principalE11.900dischargeM25.500admission");
  CHECK(bill.items.at(0).prescriber == "D999999000002");
  for (const char* secret : {"TOKEN", "balc", "87.65", "tel"}) {
    CHECK(stay.source_bundle.find(secret) == std::string::npos);
  }
}

TEST_CASE("national calls: the name is that of the valid settlement", "[national]") {
  json file = calls(7);
  CHECK(stay_in(file.dump()).patient_name.empty());
  file[3]["output"]["setlinfo"]["psn_name"] = "周示列";
  file[6]["output"]["setlinfo"]["psn_name"] = "周\"示例";
  CHECK(stay_in(file.dump()).patient_name == "周\"示例");
  // These bytes of GBK are also valid UTF-8, and the file has no others beyond ASCII.
  file[6]["output"]["setlinfo"]["psn_name"] = "NAME";
  std::string text = file.dump(-1, ' ', /*ensure_ascii=*/true);
  text.replace(text.find("NAME"), 4, "\xD6\xA3\xCE\xB0");
  CHECK(stay_in(to_utf8(text, "GB18030").value()).patient_name == "郑伟");
}

TEST_CASE("national calls: a newborn is refused under a parent's number", "[national]") {
  json file = calls(4);
  file[3]["output"]["setlinfo"]["brdy"] = GENERATE("1988-06-15", "582307200000");
  CHECK(encode(stay_in(file.dump()).payload) == encode(stay_in(calls(4).dump()).payload));
  file[3]["output"]["setlinfo"]["brdy"] = GENERATE("2026-03-23", "20260323");
  check_refused(file, "that of a child");
}

TEST_CASE("national calls: other layouts give the same record", "[national]") {
  const std::string record = stay_in(calls(7).dump()).source_bundle;
  json texts = calls(7).flatten();
  for (json& value : texts)
    value = " " + (value.is_string() ? value.get<std::string>() : value.dump());
  CHECK(stay_in(texts.unflatten().dump(2)).source_bundle == record);
  std::string lines;
  for (json one : calls(7)) {
    const json answer = {{"infcode", "0"}, {"output", one["output"]}, {"warn_msg", "\"}\\"}};
    one.erase("infcode");
    one.erase("output");
    lines.append("\xEF\xBB\xBF").append(one.dump()).append("\r\n").append(answer.dump(1));
  }
  CHECK(stay_in(lines).source_bundle == record);
  CHECK(stay_in(lines + lines).source_bundle == record);
}

TEST_CASE("national calls: cancellations and new numbers", "[national]") {
  CHECK(stay_in(calls(5).dump()).is_reversed);
  json file = calls(7);
  file.push_back(call("4101A",
                      {{"setl_id", "JS2603"}, {"bill_code", "99060126"}, {"bill_no", "0000000077"}},
                      "setlinfo"));
  file.push_back(call("2403", {{"begntime", "2026-04-12 08:00:00"}}, "adminfo"));
  const Discharge stay = stay_in(file.dump());
  CHECK(stay.payload.invoices.at(0).number == "0000000077");
  CHECK(stay.void_invoices == std::vector<std::string>{"0000260102", "0000260101"});
  CHECK(format_civil_day(*stay.payload.items.back().day) == "2026-04-14");
  CHECK(format_civil_day(stay.payload.admitted_day) == "2026-04-12");
  file.push_back(call("2601", {{"omsgid", "M4101A"}}));
  CHECK(stay_in(file.dump()).void_invoices == std::vector<std::string>{"0000000077", "0000260101"});
  file.push_back(call("2405", {}));
  check_refused(file, "needs its 2402");
}

TEST_CASE("national calls: a 2601 revokes a call only with success", "[national]") {
  json file = calls(4);
  file.push_back(call("2601", {{"omsgid", file[3]["msgid"]}}));
  CHECK(stay_in(file.dump()).is_reversed);
  file[4]["infcode"] = -1;
  CHECK_FALSE(stay_in(file.dump()).is_reversed);
  file[4].erase("infcode");
  check_refused(file, "no answer");
  file = calls(5);
  file[4].erase("infcode");
  check_refused(file, "call 5 (2305");
  file.push_back(call("2601", {{"omsgid", file[4]["msgid"]}}));
  CHECK_FALSE(stay_in(file.dump()).is_reversed);
}

TEST_CASE("national calls: a lost 2305 doubles no bill, and a retry counts", "[national]") {
  json file = calls(4);
  json lines = file[1];
  for (const char* list : {"/input/feedetail", "/output/result"}) {
    for (json& row : lines[json::json_pointer(list)]) row["feedetl_sn"] = row["feedetl_sn"].dump();
  }
  file.push_back(lines);
  file.push_back(file[3]);
  file[5]["output"]["setlinfo"]["setl_id"] = "JS2609";
  check_refused(file, "is final, and no 2305");
  file[3]["input"]["data"]["mid_setl_flag"] = 1;
  check_refused(file, "same times, and no 2305");
  file = calls(5);
  file.push_back(file[4]);
  file[4].erase("infcode");
  file[4]["msgid"] = "first attempt";
  CHECK(stay_in(file.dump()).is_reversed);
}

TEST_CASE("national calls: drafts, removed lines and the lines of a 5204", "[national]") {
  json file = calls(4);
  file[3]["infno"] = "2303";
  check_refused(file, "no 2304");
  CHECK(stay_in(file.dump(), /*is_draft=*/true).payload.invoices.at(0).total == 5'000'000U);
  file = calls(4);
  file.insert(file.begin() + 2, call("2302", {{"feedetl_sn", "3"}}));
  check_refused(file, "add the 5204");
  file[2] = call("2302", {{"feedetl_sn", "0000"}});
  check_refused(file, "no line");
  file.push_back(call("5204", {{"setl_id", "JS2601"}}));
  file.back()["output"] =
      json::parse(R"([{"feedetl_sn":1,"fee_ocur_time":"2026-04-14","chrgitm_lv":2,
      "det_item_fee_sumamt":50000,"fulamt_ownpay_amt":30000,"medins_list_name":"人工髋关节"}])");
  CHECK(stay_in(file.dump()).payload.items.at(1).name == "人工髋关节");
  file.erase(2);
  file.back()["output"][0]["det_item_fee_sumamt"] = 40000;
  check_refused(file, "it lacks lines of 2301");
  file.push_back(file.back());
  file.back()["output"][0].update(
      {{"feedetl_sn", 2}, {"det_item_fee_sumamt", 10000}, {"fulamt_ownpay_amt", 0}});
  CHECK(stay_in(file.dump()).payload.items.size() == 3);
}

/// The calls of the example visit at these places: 2201, 2203, twice 2204 and 2207, then the refund
/// with 2208, 2205, 2204 and 2207.
json visit_calls(const std::vector<std::size_t>& places) {
  const json all =
      json::parse(*read_bundle_file(BAOLIAN_SOURCE_DIR "/examples/national-interface/visit.json"));
  json out = json::array();
  for (const std::size_t place : places) out.push_back(all[place]);
  return out;
}

json sale_calls() {
  return json::parse(
      *read_bundle_file(BAOLIAN_SOURCE_DIR "/examples/national-interface/sale.json"));
}

json call_for(const Discharge& bill, const std::string& infno, const json& data) {
  json out = call(infno, data);
  out["input"]["data"]["mdtrt_id"] = bill.payload.encounter_number;
  return out;
}

/// In fen: the classes A, B and C, then pool, account and cash.
std::vector<std::uint64_t> sums_of(const Discharge& bill) {
  std::vector<std::uint64_t> out(6);
  for (const Item& one : bill.payload.items)
    out.at(std::to_underlying(one.catalogue_class) - 1U) += *one.amount;
  for (const Invoice& one : bill.payload.invoices) {
    out[3] += *one.basic_pool;
    out[4] += *one.account;
    out[5] += *one.cash;
  }
  return out;
}

std::string facts_of(const Discharge& bill) {
  std::string out(enum_name(bill.payload.kind()));
  for (const contracts::FactValue& one : bill.payload.context.value().facts)
    out.append(" ").append(enum_name(one.fact)).append("=").append(value_text(one));
  return out;
}

using Sums = std::vector<std::uint64_t>;

TEST_CASE("national calls: the settlements of a visit add up", "[national]") {
  CHECK(facts_of(stay_in(calls(4).dump())) == "inpatient_discharge settled=yes");
  const Discharge first = stay_in(visit_calls({0, 1, 2, 4, 3}).dump());
  CHECK(sums_of(first) == Sums{3000, 17000, 0, 6000, 10000, 4000});
  CHECK(first.discharged_text == "2026-05-18T09:10:00+08:00");
  const Discharge both = stay_in(visit_calls({0, 1, 2, 3, 4, 5}).dump());
  CHECK(sums_of(both) == Sums{3000, 41000, 6000, 18000, 10000, 22000});
  CHECK(std::ranges::includes(both.calls, first.calls));
  CHECK(facts_of(both) == "outpatient settled=yes emergency=no");
  CHECK(both.admitted_text == "2026-05-18T08:40:00+08:00");
  CHECK(both.payload.department == "呼吸内科");
  CHECK(both.payload.diagnoses.at(0).code == "J20.900");
  for (const Discharge& one : {both, stay_in(sale_calls().dump())}) {
    for (const char* secret : {"TOKEN", "balc", "87.65"})
      CHECK_FALSE(one.source_bundle.contains(secret));
  }
  CHECK(stay_in(visit_calls({0, 2, 3}).dump()).payload.diagnoses.empty());
  check_refused(visit_calls({1, 4, 5}), "lacks its first call");
  check_refused(visit_calls({0, 1, 3}), "no line");
}

TEST_CASE("national calls: a partial refund in any order", "[national]") {
  std::vector<std::size_t> refund{6, 7, 8, 9};
  do {
    if (std::ranges::find(refund, 9U) < std::ranges::find(refund, 8U)) continue;
    std::vector<std::size_t> places{0, 1, 2, 3, 4, 5};
    places.append_range(refund);
    for (const bool has_2205 : {true, false}) {
      if (!has_2205) std::erase(places, 7U);
      const Discharge bill = stay_in(visit_calls(places).dump());
      CHECK(sums_of(bill) == Sums{3000, 25000, 6000, 10000, 10000, 14000});
      CHECK(bill.void_invoices == std::vector<std::string>{"0000261102"});
    }
  } while (std::ranges::next_permutation(refund).found);
  check_refused(visit_calls({0, 1, 4, 5, 7, 8, 9}), "a 2208 is missing");
  check_refused(visit_calls({0, 1, 2, 3, 6}), "names no earlier 2207");
}

TEST_CASE("national calls: a visit is cancelled, revoked, tried or settled again", "[national]") {
  json file = visit_calls({0, 1, 4, 5, 6});
  const Discharge cancelled = stay_in(file.dump());
  CHECK(cancelled.is_reversed);
  CHECK(cancelled.payload.kind() == contracts::BillKind::outpatient);
  json again = file[3];
  again["infno"] = "2207A";
  again["output"]["setlinfo"]["setl_id"] = "JS2619";
  file.push_back(again);
  CHECK(stay_in(file.dump()).payload.details.settlement_number == "JS2619");
  file.push_back(call_for(cancelled, "2202", {}));
  check_refused(file, "a 2208 is missing");
  file = visit_calls({0, 1, 2, 3, 4, 5});
  file.push_back(call("2601", {{"omsgid", file[5]["msgid"]}}));
  CHECK(stay_in(file.dump()).payload.invoices.size() == 1);
  file.erase(6);
  file[5]["infno"] = "2206";
  CHECK(stay_in(file.dump()).payload.invoices.size() == 1);
  CHECK(stay_in(file.dump(), /*is_draft=*/true).payload.invoices.size() == 2);
  file[5]["infno"] = "2207";
  file[5].erase("infcode");
  check_refused(file, "no answer");
  file[5] = call_for(cancelled, "2402", {});
  check_refused(file, "more than one of stay, visit and sale");
}

TEST_CASE("national calls: med_type gives the kind, and nothing is guessed", "[national]") {
  const auto with_types = [](const char* of_visit, const char* first, const char* second) {
    json out = visit_calls({0, 1, 2, 3, 4, 5});
    out[1]["input"]["mdtrtinfo"].update({{"med_type", of_visit}, {"dise_codg", "M07801"}});
    out[3]["output"]["setlinfo"]["med_type"] = first;
    out[5]["output"]["setlinfo"]["med_type"] = second;
    return out;
  };
  const std::string emergency = "outpatient settled=yes emergency=yes";
  CHECK(facts_of(stay_in(with_types("13", "12", "13").dump())) == emergency);
  CHECK(facts_of(stay_in(with_types("13", "12", "12").dump())) == emergency);
  CHECK(facts_of(stay_in(with_types("41", "41", "41").dump())) == "pharmacy_sale settled=yes");
  const Discharge special = stay_in(with_types("14", "12", "14").dump());
  CHECK(facts_of(special) == "special_outpatient settled=yes");
  CHECK(special.payload.details.registration->code == "M07801");
  check_refused(with_types("11", "11", "13"), "differ in med_type");
  check_refused(with_types("9903", "12", "12"), "med_type is none of");
  check_refused(with_types("11", "51", "51"), "med_type is none of");
  check_refused(with_types("", "", ""), "med_type is none of");
}

TEST_CASE("national calls: a sale", "[national]") {
  json file = sale_calls();
  const Discharge sale = stay_in(file.dump());
  CHECK(sums_of(sale) == Sums{0, 9000, 3500, 4500, 8000, 0});
  CHECK(facts_of(sale) == "pharmacy_sale settled=yes");
  CHECK(sale.payload.encounter_number == "9999992621");
  CHECK(sale.payload.details.prescription->number == "CF2621");
  json trial = file[0];
  trial["infno"] = "2101";
  trial["output"]["setlinfo"].erase("mdtrt_id");
  CHECK(sums_of(stay_in(trial.dump(), /*is_draft=*/true)) == sums_of(sale));
  CHECK(stay_in(trial.dump() + file[0].dump(), /*is_draft=*/true).calls == sale.calls);
  file.push_back(call_for(sale, "2103", {{"setl_id", "JS2621"}}));
  const Discharge cancelled = stay_in(file.dump());
  CHECK(cancelled.is_reversed);
  CHECK(cancelled.payload.admitted == sale.payload.admitted);
}

TEST_CASE("national calls: unsettled visits and a hospital's sales are no errors", "[national]") {
  json file = calls(4);
  for (const json& one : visit_calls({0, 1, 2})) file.push_back(one);
  file.push_back(sale_calls()[0]);
  const auto read = read_discharges(file.dump(), {.may_sell = false});
  REQUIRE(read.has_value());
  CHECK(read->discharges.size() == 1);
  CHECK(read->skipped.empty());
  CHECK(read->passed_over.size() == 2);
  check_refused(visit_calls({0, 1, 2}), "no settled visit");
}

TEST_CASE("national calls: a visit and a sale that were written without this reader",
          "[national]") {
  const char* given = std::getenv("BAOLIAN_SHARED_DATA");
  const std::string folder = given != nullptr ? given : BAOLIAN_SOURCE_DIR "/../shared/data";
  const auto visit = read_bundle_file(folder + "/outpatient/1-partial-refund.json");
  if (!visit) {
    WARN("SKIPPED: set BAOLIAN_SHARED_DATA to the folder that has outpatient/");
    return;
  }
  json file = json::parse(*visit);
  CHECK(sums_of(stay_in(*visit)) == Sums{4700, 28260, 8350, 12080, 15000, 14230});
  for (file.erase(9); file.size() > 5; file.erase(file.size() - 1))
    CHECK(stay_in(file.dump()).is_reversed);
  CHECK(sums_of(stay_in(file.dump())) == Sums{4700, 36780, 8350, 16681, 15000, 18149});
  const Discharge sale = stay_in(read_bundle_file(folder + "/outpatient/2-pharmacy.json").value());
  CHECK(sums_of(sale) == Sums{5680, 8000, 8280, 0, 12000, 9960});
  CHECK(sale.payload.invoices.at(0).number == "JS99991201");
}

TEST_CASE("national calls: a final settlement without costs ends an interim bill", "[national]") {
  json file = calls(4);
  file.push_back(file[3]);
  file[3]["input"]["data"]["mid_setl_flag"] = "1";
  file[4]["output"]["setlinfo"].update({{"setl_id", "JS2609"}, {"medfee_sumamt", 0}});
  const Discharge stay = stay_in(file.dump());
  CHECK_FALSE(stay.payload.details.is_interim);
  CHECK(stay.payload.invoices.size() == 1);
}

std::string items_in(const json& file) {
  std::string out;
  const Discharge stay = stay_in(file.dump());
  for (const Item& one : stay.payload.items) {
    out.append(enum_name(one.catalogue_class)).append(std::to_string(*one.amount / 100));
    if (one.name.ends_with("（超限价）")) out.append(one.name);
  }
  return out;
}

TEST_CASE("national calls: a part above the price limit is an item of class C", "[national]") {
  json file = calls(4);
  json& results = file[1]["output"]["result"];
  json& settlement = file[3]["output"]["setlinfo"];
  results[1]["overlmt_amt"] = 4000;
  check_refused(file, "overlmt_selfpay");
  settlement["overlmt_selfpay"] = 4000;
  CHECK(items_in(file) == "A3000B13000C2000C4000EXAMPLE-OPERATION（超限价）C28000");
  results[0]["overlmt_amt"] = 3000;
  results[1].erase("overlmt_amt");
  results[2].update({{"fulamt_ownpay_amt", 27000}, {"overlmt_amt", 1000}});
  settlement["fulamt_ownpay_amt"] = 29000;
  CHECK(items_in(file) ==
        "C3000EXAMPLE-WARD（超限价）B17000C2000C27000C1000EXAMPLE-IMPLANT（超限价）");
  results[2]["overlmt_amt"] = 1001;
  check_refused(file, "no parts of det_item_fee_sumamt");
}

TEST_CASE("national calls: fields that change nothing refuse nothing", "[national]") {
  const std::string record = stay_in(calls(4).dump()).source_bundle;
  const std::vector<std::pair<std::string, json>> harmless = {
      {"/1/output/result/0/fulamt_ownpay_amt", nullptr},
      {"/2/input/diseinfo/0/diag_type", 2},
      {"/2/input/diseinfo/1/diag_type", 3},
      {"/3/output/setlinfo/med_type", "24"},
      {"/3/output/setlinfo/med_type", "9925"},
      {"/3/output/setlinfo/psn_cert_type", "17"},
      {"/3/output/setlinfo/setl_time", nullptr},
      {"/3/output/setlinfo/maf_pay", ""}};
  for (const auto& [path, value] : harmless) {
    INFO(path);
    const json::json_pointer field(path);
    json file = calls(4);
    file[field] = value;
    CHECK(stay_in(file.dump()).source_bundle == record);
    file[field.parent_pointer()].erase(field.back());
    CHECK(stay_in(file.dump()).source_bundle == record);
  }
  json file = calls(4);
  file[3]["output"]["setlinfo"].erase("psn_cash_pay");
  CHECK(read_discharges(file.dump(), {})->discharges[0].payload.problems ==
        std::vector<Problem>{{ProblemCode::payment_parts_mismatch, 3'500'000}});
  file[3]["output"]["setlinfo"]["maf_pay"] = -1;
  check_refused(file, "maf_pay");
}

TEST_CASE("national calls: the person's number may be of any system of the chain", "[national]") {
  json file = calls(4);
  const auto system = [&](const char* number) {
    file[3]["output"]["setlinfo"]["certno"] = number;
    const auto read = read_discharges(
        file.dump(), {.person_id_systems = {"urn:own", "urn:oid:2.16.156.10011.1.3"}});
    return read ? read->discharges[0].payload.person.system : "refused";
  };
  CHECK(system("810000196709120033") == "urn:oid:2.16.156.10011.1.3");
  CHECK(system("DEUC01X00T47") == "urn:own");
  CHECK(system("81000019670912003") == "refused");
}

TEST_CASE("national calls: psn_cert_type names the document of another number", "[national]") {
  json file = calls(4);
  const auto person = [&](const char* type, const char* number) {
    file[3]["output"]["setlinfo"].update({{"psn_cert_type", type}, {"certno", number}});
    const auto read = read_discharges(file.dump(), {});
    return read ? read->discharges[0].payload.person.value : "refused";
  };
  CHECK(person("05", "M12345678") == "HMPM12345678");
  CHECK(person("06", "01234567") == "TWP01234567");
  CHECK(person("990201", "T123456789") == "BIRT123456789");
  CHECK(person("04", "810000196709120033") == "810000196709120033");
  CHECK(person("08", "C01X00T47") == "refused");
  CHECK(person("99", "01234567") == "refused");
}

TEST_CASE("national calls: a variant counts as its call, and keeps its name", "[national]") {
  json file = calls(7);
  file[6]["infno"] = "2304A";
  const Discharge stay = stay_in(file.dump());
  CHECK(stay.source_bundle == stay_in(calls(7).dump()).source_bundle);
  CHECK(std::ranges::count(stay.calls, "2304A JS2603") == 1);
}

std::string diagnoses_in(const json& file) {
  std::string out;
  const Discharge stay = stay_in(file.dump());
  for (const Diagnosis& one : stay.payload.diagnoses) {
    CHECK(one.system == input::kInsuranceDiagnoses);
    out.append(one.code).append(" ");
  }
  return out;
}

TEST_CASE("national calls: a diagnosis replaces only that of its stage and number", "[national]") {
  json file = calls(4);
  const auto add = [&](const char* infno, json row) {
    file.push_back(call(infno, {{"setl_id", "JS2601"}}, "setlinfo"));
    file.back()["input"]["dscginfo"] = {{"endtime", "2026-04-20 09:00:00"}};
    file.back()["input"]["diseinfo"] = json::array({std::move(row)});
    return diagnoses_in(file);
  };
  CHECK(add("2403", {{"diag_srt_no", 2}, {"diag_code", "I10.x00"}}) ==
        "M16.900 E11.900 M25.500 I10.x00 ");
  CHECK(add("2403", {{"diag_srt_no", 1}, {"diag_code", "M25.400"}}) ==
        "M16.900 E11.900 M25.400 I10.x00 ");
  CHECK(add("2403", {{"diag_srt_no", 2}, {"diag_code", "I10.x00"}, {"vali_flag", 0}}) ==
        "M16.900 E11.900 M25.400 ");
  CHECK(add("4101A", {{"diag_code", "O26.900"}}) == "M16.900 E11.900 M25.400 O26.900 ");
  CHECK(add("4101A", {{"diag_code", "M16.900"}}) == "M16.900 E11.900 M25.400 O26.900 ");
  for (const char* code : {"A04.03.18", "A17.41", "BNW010", ""}) {
    CHECK(add("2403", {{"diag_srt_no", 1}, {"diag_code", code}}) ==
          "M16.900 E11.900 M25.400 O26.900 ");
  }
  CHECK(read_discharges(file.dump(), {})->passed_over.size() == 4);
  file.push_back(call("2405", {}));
  CHECK(add("2402", {{"diag_code", "A09.901"}}) == "A09.901 M25.400 O26.900 M16.900 ");
  file = calls(4);
  file[0]["input"].erase("diseinfo");
  file[2]["input"]["diseinfo"] = {{"diag_code", "A04.03.18"}};
  check_refused(file, "no diag_code of ICD-10");
}

TEST_CASE("national calls: only an e-invoice's numbers name the invoice", "[national]") {
  const auto name = [](const char* code, const char* number) {
    json file = calls(4);
    file.push_back(call("4101", {{"setl_id", "JS2601"}, {"bill_code", code}, {"bill_no", number}},
                        "setlinfo"));
    const Invoice invoice = stay_in(file.dump()).payload.invoices.at(0);
    return invoice.code + '/' + invoice.number;
  };
  CHECK(name("99060126", "0000000077") == "99060126/0000000077");
  CHECK(name("-", "26992000000012345678") == "/26992000000012345678");
  CHECK(name("-", "-") == "/0000260101");
  CHECK(name("0000000077", "0000000077") == "/0000260101");
  CHECK(name("00000000", "0000000000") == "/0000260101");
}

TEST_CASE("national calls: without a discharge, a trial ends with its last line", "[national]") {
  json file = calls(4);
  file.erase(2);
  file[2]["infno"] = "2303";
  file[2]["output"]["setlinfo"]["setl_time"] = nullptr;
  CHECK(stay_in(file.dump(), /*is_draft=*/true).discharged_text == "2026-04-14T11:00:00+08:00");
}

TEST_CASE("national calls: a stay has the hash that nodes have stored for it", "[national]") {
  ClaimPayload bill = stay_in(calls(7).dump()).payload;
  const std::string text = comparable_bill(bill);
  for (Diagnosis& one : bill.diagnoses) one.version.clear();
  CHECK(comparable_bill(bill) != text);  // in FHIR, another system is a correction
  for (Diagnosis& one : bill.diagnoses) one.system = input::kHospitalDiagnoses;
  CHECK(comparable_bill(bill) == text);
}

TEST_CASE("national calls: a wrong or missing field is named", "[national]") {
  const std::vector<std::pair<std::string, json>> wrong = {
      {"/0/input/mdtrtinfo/begntime", "13/04/2026"},
      {"/1/input/feedetail/1/feedetl_sn", "1"},
      {"/1/input/feedetail/1/det_item_fee_sumamt", "1.005"},
      {"/1/output/result/0/feedetl_sn", "9"},
      {"/1/output/result/0/chrgitm_lv", "04"},
      {"/4/input/data/setl_id", "JS2602"},
      {"/4/infcode", "ok"},
      {"/6/output/setlinfo/certno", "99999919880615****"},
      {"/6/output/setlinfo/certno", "999999197501200028"},
      {"/6/output/setlinfo/medfee_sumamt", -1},
      {"/6/output/setlinfo/fund_pay_sumamt", 13000}};
  for (const auto& [path, value] : wrong) {
    const json::json_pointer field(path);
    json file = calls(7);
    file[field] = value;
    check_refused(file, field.back());
    file[field.parent_pointer()].erase(field.back());
    check_refused(file, field.back());
  }
}

}  // namespace baolian::fhir::national_test
