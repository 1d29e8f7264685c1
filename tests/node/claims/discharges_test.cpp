#include <algorithm>
#include <array>
#include <future>

#include "node/reporting_hospital.h"
#include "node/test_store.h"

namespace baolian::node {
namespace {

TEST_CASE("a stay that was lost with the disk is reported again", "[node][discharges]") {
  Hospital hospital;
  const Bill bill;
  REQUIRE(hospital.result_of(bill) == "unfiled");
  CHECK(hospital.result_of(bill) == "unfiled repeated");
  // The newest backup is older than the report.
  const LocalStore& store = hospital.services().store;
  const auto bills = store.scan(kBills, std::nullopt, 10).value();
  for (const auto& row : bills) store.erase(kBills, row.key);
  const auto stays = store.scan(kStaysOfBills, std::nullopt, 10).value();
  for (const auto& row : stays) store.erase(kStaysOfBills, row.key);
  store.erase(kStayInboxes, stays.front().value.encounter);
  for (const auto& file : std::filesystem::directory_iterator(hospital.path("vault/records"))) {
    std::filesystem::remove(file);
  }
  CHECK(hospital.result_of(bill) == "unfiled corrected");
  CHECK(hospital.result_of(bill) == "unfiled repeated");
}

TEST_CASE("a waiting stay that was lost with the local store is reported again",
          "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({}) == "unfiled");
  const UnfiledEncounter stay = hospital.stays.take_turn({}, 1).front();
  hospital.stays.forget(stay);
  hospital.services().store.erase(kBills, stay.list());
  CHECK(hospital.result_of({}) == "unfiled corrected");
  CHECK(hospital.stays.size() == 1);
}

TEST_CASE("a readmission that was taken for a correction can be sent again", "[node][discharges]") {
  Hospital hospital;
  Bill first{.admitted = GENERATE("2025-12-10", "2025-12-14"), .hour = "00"};
  Bill next{.invoice = "2", .amount = 90, .admitted = "2025-12-14", .hour = "00"};
  REQUIRE(hospital.result_of(first) == "unfiled");
  REQUIRE(hospital.result_of(next) == "unfiled corrected");
  if (first.admitted == next.admitted) {
    next.admitted = "2025-12-14T15:00:00+08:00";
    next.hour = "18";
    REQUIRE(hospital.result_of(next) == "unfiled corrected");
    first.admitted = "2025-12-14T09:00:00+08:00";
    first.hour = "11";
  }
  first.stay = "9";
  CHECK(hospital.result_of(first) == "unfiled");
  CHECK(hospital.result_of(first) == "unfiled repeated");
  CHECK(hospital.result_of(next) == "unfiled repeated");
}

TEST_CASE("a bill that may be a lost stay without a claim waits for it", "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({}) == "unfiled");
  hospital.lose_bills();
  const Bill next{.invoice = "2", .day = "2025-12-20"};
  CHECK(hospital.report(next).message.find("cannot tell") != std::string::npos);
  CHECK(hospital.result_of({}) == "unfiled corrected");
  CHECK(hospital.result_of(next) == "unfiled");
}

TEST_CASE("a file does not replace a lost bill unasked", "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({}) == "unfiled");
  const LocalStore& store = hospital.services().store;
  const auto bills = store.scan(kBills, std::nullopt, 10).value();
  for (const auto& row : bills) store.erase(kBills, row.key);
  for (const auto& file : std::filesystem::directory_iterator(hospital.path("vault/records"))) {
    std::filesystem::remove(file);
  }
  const DischargeOutcome older = hospital.report({.amount = 300});
  REQUIRE(older.faults.size() == 1);
  CHECK(older.faults[0].code == "order_unknown");
}

TEST_CASE("an invoice with a code is reported once, with any number of leading zeros",
          "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({.invoice = "0000888001"}) == "unfiled");
  for (const char* number : {"888001", "00888001", "00000000000000888001"}) {
    const Bill copy{.stay = "ZY-9", .invoice = number, .amount = 120};
    CHECK(hospital.result_of(copy) == "rejected invoice_already_reported");
    CHECK(hospital.report(copy).message.find(Bill().stay) != std::string::npos);
  }
  CHECK(hospital.result_of({.stay = "ZY-10", .invoice = "1888001", .amount = 120}) == "unfiled");
}

TEST_CASE("a stay and an invoice of version 1 are recognised in every spelling after the upgrade",
          "[node][discharges]") {
  Hospital hospital(test::NetworkOfTest::founded_on<1>());
  // A node of version 0.1.0 derived the tags from the numbers as an export program had padded them.
  const auto& subjects = hospital.services().subjects;
  const EncounterId stay = contracts::encounter_id(
      hospital.self(), subjects.encounter_tag(hospital.self(), "zy-8401  "));
  const InvoiceTag invoice = subjects.invoice_tag("33060126", "0840000001 ");
  contracts::EncounterState encounter;
  encounter.reporter = hospital.self();
  encounter.invoices = {invoice};
  const Bytes bill = to_bytes("sealed");
  const auto sealed = vault::seal_record({encounter.payload.record, 1}, bill).value();
  REQUIRE(hospital.services().records.put(sealed).has_value());
  UnfiledEncounter waiting;
  waiting.encounter = stay;
  waiting.person = kLi;
  waiting.admitted_day = waiting.discharged_day = kDayOfBill;
  hospital.stays.keep(waiting);
  encounter.record_list = waiting.list();
  hospital.write(keys::encounter(stay), encounter);
  hospital.write(keys::invoice(invoice), contracts::InvoiceState{{}, stay, {}, {}, {}});

  hospital.upgrade();
  for (const char* number : {"ZY-8401", " zy-8401", "ＺＹ-8401"}) {
    CHECK(hospital.result_of({.stay = number}) == "rejected encounter_already_reported");
  }
  CHECK(hospital.result_of({.stay = "ZY-9"}) == "rejected invoice_already_reported");
}

TEST_CASE("a number that is used for another stay corrects nothing", "[node][discharges]") {
  Hospital hospital;
  const Bill first{.stay = "000124", .invoice = "1"};
  const Bill next_person{.stay = "000124", .person = kWang, .invoice = "2"};
  const Bill next_stay{.stay = "000124", .invoice = "3", .day = "2025-12-20"};
  for (const Bill& bill : {first, next_person, next_stay}) {
    CHECK(hospital.result_of(bill) == "unfiled");
  }
  // Each of them can be repeated and corrected by itself.
  for (Bill bill : {first, next_person, next_stay}) {
    CHECK(hospital.result_of(bill) == "unfiled repeated");
    bill.amount = 120;
    CHECK(hospital.result_of(bill) == "unfiled corrected");
  }
}

TEST_CASE("a bill with its invoice corrects the person and the days", "[node][discharges]") {
  Hospital hospital;
  CHECK(hospital.result_of({}) == "unfiled");
  CHECK(hospital.result_of({.person = kWang, .amount = 120}) == "unfiled corrected");
  CHECK(hospital.result_of({.person = kWang, .day = "2024-12-14"}) == "unfiled corrected");
}

TEST_CASE("invoice numbers without a code are those of one stay", "[node][discharges]") {
  Hospital hospital;
  CHECK(hospital.result_of({.stay = "1", .invoice = "000017", .code = ""}) == "unfiled");
  CHECK(hospital.result_of({.stay = "2", .person = kWang, .invoice = "000017", .code = ""}) ==
        "unfiled");
  CHECK(hospital.result_of({.stay = "3", .invoice = "000017", .code = "", .amount = 1}) ==
        "rejected invoice_already_reported");
}

TEST_CASE("a bill that lost a zero or its code is the same bill", "[node][discharges]") {
  Hospital hospital;
  CHECK(hospital.result_of({}) == "unfiled");
  CHECK(hospital.result_of({.stay = "8401", .invoice = "840000001"}) ==
        "rejected invoice_already_reported");
  const DischargeOutcome copy = hospital.report({.stay = "Y8401", .code = ""});
  CHECK(copy.code == "encounter_already_reported");
  CHECK(copy.message.find("ZY-8401") != std::string::npos);
  // Another bill, although person, day and amount are the same.
  CHECK(hospital.result_of({.stay = "8402", .invoice = "5"}) == "unfiled");
}

TEST_CASE("a file that is sent again while the first call runs gets the first result",
          "[node][discharges]") {
  Hospital hospital;
  const std::string file = Bill().text();
  std::vector<std::future<Result<DischargeReport>>> calls;
  for (int i = 0; i < 4; ++i) {
    calls.push_back(
        std::async(std::launch::async, [&hospital, &file] { return hospital.send(file); }));
  }
  int repeated = 0;
  for (auto& call : calls) {
    const Result<DischargeReport> answer = call.get();
    REQUIRE(answer.has_value());
    CHECK(answer->outcomes.front().outcome == "unfiled");
    repeated += answer->outcomes.front().is_repeated ? 1 : 0;
  }
  CHECK(repeated == 3);
}

TEST_CASE("a discharge that meets a cut line is reported when the line is back",
          "[node][discharges]") {
  Hospital hospital;
  hospital.cut_line(true);
  const Bill old{.invoice = "1", .amount = 300};
  const Bill corrected{.replaces = "1"};
  for (const Bill& bill : {old, corrected}) {
    const auto answer = hospital.send(bill.text());
    REQUIRE_FALSE(answer.has_value());
    CHECK(answer.error().code == Errc::not_certified);
  }
  CHECK(hospital.stored_files() == 2);
  hospital.cut_line(false);
  hospital.send_kept_files();
  hospital.send_kept_files();
  CHECK(hospital.stored_files() == 0);
  CHECK(hospital.result_of(corrected) == "unfiled repeated");
}

TEST_CASE("a repeated bill does not take back a later correction of a decided stay",
          "[node][discharges]") {
  Hospital hospital;
  const Bill first;
  const RecordId bill = hospital.report(first).payload;
  contracts::ClaimState paid;
  paid.phase = contracts::ClaimPhase::paid;
  paid.encounter = hospital.stays.take_turn({}, 1).front().encounter;
  const auto claim = numbered<ClaimId>(1);
  hospital.write(keys::claim(claim), paid);
  hospital.write(keys::encounter_claim(paid.encounter, paid.policy),
                 contracts::ClaimPointer{{}, claim});
  const auto named = [&] { return hospital.claimants.later_persons(bill).value(); };

  REQUIRE(hospital.result_of({.person = kWang}) == "rejected payable_already_decided");
  hospital.report(first);
  CHECK(named() == std::set<std::string>{kWang});

  const DischargeOutcome late = hospital.report({.person = kWang});
  StayInbox inbox = stay_inbox(hospital.services(), late.encounter).value();
  answer_stay(inbox, kDiscardChoice);
  hospital.services().store.put(kStayInboxes, late.encounter, inbox);
  hospital.report(first);
  CHECK(named() == std::set<std::string>{kLi});
}

TEST_CASE("a further stay with one number is corrected to another person or day",
          "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({}) == "unfiled");
  Bill second{.person = kWang, .invoice = "0840000002", .day = "2025-11-03", .amount = 800};
  REQUIRE(hospital.result_of(second) == "unfiled");
  second.person = kLi;
  CHECK(hospital.result_of(second) == "unfiled corrected");
  CHECK(hospital.result_of(second) == "unfiled repeated");
  second.day = "2025-11-05";
  second.admitted = "2025-11-05T08:00:00+08:00";
  CHECK(hospital.result_of(second) == "unfiled corrected");
  CHECK(hospital.result_of({}) == "unfiled repeated");
  second.stay = "ZY-9999";
  CHECK(hospital.result_of(second) == "rejected invoice_already_reported");
}

TEST_CASE("a bill that fits two stays corrects neither", "[node][discharges]") {
  Hospital hospital;
  const Bill other{.person = kWang, .invoice = "2", .amount = 80};
  REQUIRE(hospital.result_of({}) == "unfiled");
  REQUIRE(hospital.result_of(other) == "unfiled");
  // The invoice of one stay, person and days of the other.
  for (const double amount : {80.0, Bill().amount}) {
    CHECK(hospital.result_of({.person = kWang, .amount = amount}) ==
          "rejected encounter_already_reported");
  }
  CHECK(hospital.result_of({}) == "unfiled repeated");
  CHECK(hospital.result_of(other) == "unfiled repeated");
}

TEST_CASE("the person is corrected although the invoice lost or got its code",
          "[node][discharges]") {
  const bool had_code = GENERATE(false, true);
  Hospital hospital;
  const std::string code = Bill().code;
  REQUIRE(hospital.result_of({.code = had_code ? code : ""}) == "unfiled");
  CHECK(hospital.result_of({.person = kWang, .code = had_code ? "" : code}) == "unfiled corrected");
  CHECK(hospital.result_of({.stay = "9", .code = had_code ? code : ""}) ==
        "rejected encounter_already_reported");
}

TEST_CASE("a replaced bill is not reported under another number", "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({}) == "unfiled");
  REQUIRE(hospital.result_of({.invoice = "2", .amount = 90}) == "unfiled corrected");
  CHECK(hospital.result_of({.stay = "9"}) == "rejected encounter_already_reported");
}

TEST_CASE("a bill whose days were corrected is not reported under another number",
          "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({}) == "unfiled");
  REQUIRE(hospital.result_of({.day = "2025-12-10", .amount = 90}) == "unfiled corrected");
  CHECK(hospital.result_of({.stay = "9", .code = ""}) == "rejected encounter_already_reported");
  CHECK(hospital.result_of({}) == "unfiled corrected");
}

TEST_CASE("a readmission on the day of the discharge is another stay", "[node][discharges]") {
  Hospital hospital;
  const Bill first{.admitted = "2025-12-12T08:00:00+08:00"};
  Bill next{.invoice = "2", .day = "2025-12-17", .admitted = "2025-12-14T15:00:00+08:00"};
  REQUIRE(hospital.result_of(first) == "unfiled");
  SECTION("after the discharge") {
    CHECK(hospital.result_of(next) == "unfiled");
    CHECK(hospital.result_of(first) == "unfiled repeated");
  }
  SECTION("before it") {
    next.admitted = "2025-12-14T10:00:00+08:00";
    CHECK(hospital.result_of(next) == "unfiled corrected");
  }
}

TEST_CASE("two stays of one day count both", "[node][discharges]") {
  Hospital hospital;
  const Bill night{.invoice = "2", .admitted = "2025-12-14T01:00:00+08:00", .hour = "03"};
  REQUIRE(hospital.result_of(night) == "unfiled");
  CHECK(hospital.result_of({}) == "unfiled");
}

TEST_CASE("a stay of one day without times overlaps that whole day", "[node][discharges]") {
  Hospital hospital;
  std::array versions = {Bill{.admitted = "2025-12-14", .hour = "00"},
                         Bill{.invoice = "2", .amount = 90}};
  if (GENERATE(false, true)) std::swap(versions[0], versions[1]);
  REQUIRE(hospital.result_of(versions[0]) == "unfiled");
  CHECK(hospital.result_of(versions[1]) == "unfiled corrected");
}

TEST_CASE("a readmission with only a date follows a discharge with a time", "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({.admitted = "2025-12-12T08:00:00+08:00"}) == "unfiled");
  CHECK(hospital.result_of({.invoice = "2", .day = "2025-12-17", .admitted = "2025-12-14"}) ==
        "unfiled");
}

TEST_CASE("corrected days that share one day with the first are no readmission",
          "[node][discharges]") {
  Hospital hospital;
  const bool is_reversed = GENERATE(false, true);
  Bill first{.code = "", .admitted = "2025-12-13T08:00:00+08:00"};
  Bill next{
      .invoice = "2", .code = "", .day = "2025-12-15", .admitted = "2025-12-14T08:00:00+08:00"};
  SECTION("the times overlap, from midnight in UTC on") {}
  SECTION("the first has no time of discharge, and the second lasts one day") {
    first.hour = "00";
    next.day = "2025-12-14";
  }
  SECTION("the invoice number is the same") {
    next.admitted = "2025-12-14T15:00:00+08:00";
    next.invoice = first.invoice;
  }
  SECTION("the invoice number has got its code and lost its zero") {
    next.admitted = "2025-12-14T15:00:00+08:00";
    next.invoice = first.invoice.substr(1);
    next.code = Bill().code;
  }
  if (is_reversed) std::swap(first, next);
  CHECK_FALSE(hospital.send(file_of({first, next})));
  REQUIRE(hospital.result_of(first) == "unfiled");
  CHECK(hospital.result_of(next) == "unfiled corrected");
}

TEST_CASE("a readmission with a wrong time can be sent under its own number",
          "[node][discharges]") {
  Hospital hospital;
  Bill first{.admitted = "2025-12-10T08:00:00+08:00"};
  const Bill next{.invoice = "2", .day = "2025-12-17", .admitted = "2025-12-14T08:00:00+08:00"};
  REQUIRE(hospital.result_of(first) == "unfiled");
  REQUIRE(hospital.result_of(next) == "unfiled corrected");
  first.stay = "9";
  CHECK(hospital.result_of(first) == "unfiled");
  CHECK(hospital.result_of(next) == "unfiled repeated");
  first.stay = "10";
  CHECK(hospital.result_of(first).starts_with("rejected"));
}

TEST_CASE("a readmission may have an invoice that the first stay has lost", "[node][discharges]") {
  Hospital hospital;
  Bill first{.invoice = "2", .admitted = "2025-12-10T08:00:00+08:00"};
  REQUIRE(hospital.result_of(first) == "unfiled");
  first.invoice = "1";
  REQUIRE(hospital.result_of(first) == "unfiled corrected");
  CHECK(hospital.result_of(
            {.invoice = "2", .day = "2025-12-17", .admitted = "2025-12-14T15:00:00+08:00"}) ==
        "unfiled");
}

TEST_CASE("a bill of an earlier release is recognised by its amounts", "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({.invoice = "007001", .code = ""}) == "unfiled");
  const LocalStore& store = hospital.services().store;
  const UnfiledEncounter first = hospital.stays.take_turn({}, 1).front();
  store.erase(kBills, first.list());
  CHECK(hospital.result_of({.stay = "9", .invoice = "7001", .code = ""}) ==
        "rejected encounter_already_reported");
  CHECK(hospital.result_of({.person = kWang, .invoice = "007001", .code = ""}) ==
        "rejected encounter_already_reported");
  CHECK(hospital.claimants.find(first.encounter).value() == kLi);
  // A correction that the chain cannot take, and then the same under another number.
  for (const std::string& stay : {Bill().stay, std::string("9")}) {
    CHECK(hospital.result_of({.stay = stay, .invoice = "7003", .amount = 95}) ==
          "rejected encounter_already_reported");
  }
  CHECK(hospital.result_of({.stay = "9", .invoice = "7002", .amount = 30}) == "unfiled");
}

TEST_CASE("equal bills of other days are no copies of lost stays", "[node][discharges]") {
  Hospital hospital;
  hospital.insure_with_consent(kLi);
  const Bill first{.stay = "1", .invoice = "1", .day = "2025-12-10"};
  const Bill next{.stay = "2", .invoice = "2", .day = "2025-12-11"};
  const Bill twin{.stay = "3", .invoice = "3", .day = "2025-12-11"};
  for (const Bill& bill : {first, next, twin}) REQUIRE(hospital.result_of(bill) == "filed");
  hospital.lose_bills();
  CHECK(hospital.result_of({.stay = "9", .invoice = "1", .code = "", .day = first.day}) ==
        "rejected encounter_already_reported");
  REQUIRE(hospital.result_of({.stay = "4", .invoice = "4"}) == "filed");
  // A correction that is like a lost stay leaves its own stay as it is.
  CHECK(hospital.result_of({.stay = "4", .invoice = "4", .day = first.day}) ==
        "rejected encounter_already_reported");
  CHECK(hospital.result_of({.stay = "4", .invoice = "4"}) == "filed repeated");
  for (const Bill& bill : {twin, first, next}) CHECK(hospital.result_of(bill) == "filed corrected");
}

TEST_CASE("a stay that may have been reported under another identifier is skipped",
          "[node][discharges]") {
  Hospital hospital;
  REQUIRE(hospital.result_of({.stay = "MR7"}) == "unfiled");
  const auto with_file_number = [&](const Bill& bill) {
    json bundle = json::parse(bill.text());
    bundle["entry"][1]["resource"]["identifier"].push_back({{"value", "MR7"}});
    return hospital.send(bundle.dump());
  };
  const Bill unclear{.invoice = "2", .amount = 90};
  const auto skipped = with_file_number(unclear);
  REQUIRE_FALSE(skipped.has_value());
  CHECK(skipped.error().context.find("Encounter, MR7.") != std::string::npos);
  CHECK(with_file_number({.stay = "9", .invoice = "3", .day = "2025-12-18"}).has_value());
  // Both ways out that the message names.
  CHECK(hospital.result_of({.stay = "MR7", .invoice = "4", .amount = 80}) == "unfiled corrected");
  CHECK(hospital.result_of(unclear) == "unfiled");
  CHECK(with_file_number(unclear).value().outcomes.at(0).is_repeated);
}

/// Reports the bills in one file. Each Encounter has "mr7" as a further identifier.
Result<DischargeReport> report_with_identifier(Hospital& hospital, const std::vector<Bill>& bills) {
  json file = json::parse(file_of(bills));
  for (json& entry : file["entry"]) {
    json& resource = entry["resource"];
    if (resource["resourceType"] == "Encounter") resource["identifier"] += {{"value", "mr7"}};
  }
  return hospital.send(file.dump());
}

TEST_CASE("versions in one file are found by any identifier", "[node][discharges]") {
  Hospital hospital;
  const Bill later{.stay = "9", .invoice = "3", .day = "2025-12-18"};
  const auto report = report_with_identifier(
      hospital,
      {{.stay = GENERATE("MR7", "6")}, {.stay = "8", .invoice = "2", .amount = 90}, later});
  REQUIRE(report.has_value());
  CHECK(report->skipped.size() == 2);
  REQUIRE(report->outcomes.size() == 1);
  CHECK(report->outcomes.front().encounter_number == "9");
}

TEST_CASE("a moved stay is found by any identifier", "[node][discharges]") {
  Hospital hospital;
  const Bill first{.stay = "6", .code = "", .admitted = "2025-12-13T08:00:00+08:00"};
  const Bill moved{
      .stay = "8", .code = "", .day = "2025-12-15", .admitted = "2025-12-14T15:00:00+08:00"};
  CHECK_FALSE(report_with_identifier(hospital, {first, moved}));
  REQUIRE(report_with_identifier(hospital, {first}));
  CHECK_FALSE(report_with_identifier(hospital, {moved}));
}

TEST_CASE("an unreadable version is found by any identifier", "[node][discharges]") {
  Hospital hospital;
  CHECK_FALSE(report_with_identifier(hospital, {{.stay = "MR7"}, {.stay = "8", .amount = 1.005}}));
  CHECK_FALSE(report_with_identifier(hospital, {{.stay = "MR7", .amount = 1.005}, {.stay = "8"}}));
  CHECK(hospital.stays.size() == 0);
  CHECK(report_with_identifier(hospital, {{.stay = "6", .amount = 1.005}, {.stay = "8"}}));
}

TEST_CASE("a stay is skipped if a reported one had its identifier", "[node][discharges]") {
  Hospital hospital;
  REQUIRE(report_with_identifier(hospital, {{.stay = "8"}}));
  const Bill older{.stay = "MR7", .invoice = "2", .amount = 90};
  const Bill third{.stay = "6", .invoice = "3", .amount = 70};
  for (const auto& skipped :
       {hospital.send(older.text()), report_with_identifier(hospital, {third})}) {
    REQUIRE_FALSE(skipped.has_value());
    CHECK(skipped.error().context.find("reported as stay 8:") != std::string::npos);
  }
  CHECK(report_with_identifier(hospital, {{.stay = "9", .invoice = "4", .day = "2025-12-18"}}));
  CHECK(report_with_identifier(hospital, {{.stay = "5", .person = kWang, .invoice = "5"}}));
  // Both ways out that the message names.
  CHECK(hospital.result_of({.stay = "8", .invoice = "2", .amount = 90}) == "unfiled corrected");
  CHECK(hospital.result_of(third) == "unfiled");
}

TEST_CASE("two versions of a stay in one file are both skipped", "[node][discharges]") {
  Hospital hospital;
  const Bill other{.person = kWang, .invoice = "2", .amount = 80};
  const std::string file =
      file_of({{.amount = 4000}, other, {.amount = 9000}, other, {.stay = "9", .amount = 9000}});
  for (const bool is_again : {false, true}) {
    const auto report = hospital.send(file);
    REQUIRE(report.has_value());
    CHECK(report->skipped.size() == 3);
    REQUIRE(report->outcomes.size() == 2);
    CHECK(report->outcomes.front().outcome == "unfiled");
    CHECK(report->outcomes.front().is_repeated == is_again);
    CHECK(hospital.stays.size() == 1);
  }
}

TEST_CASE("a version that cannot be read does not leave the other one valid",
          "[node][discharges]") {
  Hospital hospital;
  const Bill other{.stay = "9", .person = kWang, .invoice = "2"};
  for (const Bill& unread : {Bill{.amount = 1.005}, Bill{.admitted = "2025-12-20"}}) {
    const auto report = hospital.send(file_of({{}, unread, other}));
    REQUIRE(report.has_value());
    CHECK(report->skipped.size() == 2);
    CHECK(report->outcomes.size() == 1);
  }
}

TEST_CASE("an invoice code is the same without its leading zero", "[node][discharges]") {
  const bool is_first_printed = GENERATE(false, true);
  Hospital hospital;
  const std::string printed = "033001900111";
  const std::string cut = printed.substr(1);
  REQUIRE(hospital.result_of({.code = is_first_printed ? printed : cut}) == "unfiled");
  const Bill copy{.stay = "9", .code = is_first_printed ? cut : printed, .amount = 1};
  CHECK(hospital.result_of(copy) == "rejected invoice_already_reported");
}

TEST_CASE("the person is invited by the certified report, once", "[node][discharges]") {
  Hospital hospital;
  hospital.insure(kLi);
  CHECK(hospital.result_of({}) == "invited");
  CHECK(test::waiting_notices(hospital.services().store) == 0);
  hospital.act_on_events();
  hospital.act_on_events();
  CHECK(test::waiting_notices(hospital.services().store) == 1);
}

TEST_CASE("a stay waits for a suspended insurer, but not for a removed one", "[node][discharges]") {
  Hospital hospital;
  hospital.insure(kLi);
  UnfiledEncounter stay;
  stay.person = kLi;
  stay.admitted_day = stay.discharged_day = kDayOfBill;
  const auto with = [&](contracts::Standing standing) {
    hospital.write(keys::institution_standing(hospital.insurer()),
                   contracts::StandingState{{}, standing, {}});
    return hospital.filings.find(stay);
  };
  const std::vector<InstitutionId> insurer{hospital.insurer()};
  CHECK(with(contracts::Standing::active).gone.empty());
  const auto suspended = with(contracts::Standing::suspended);
  CHECK((suspended.policies == 1 && suspended.gone == insurer));
  const auto removed = with(contracts::Standing::removed);
  CHECK((removed.policies == 0 && removed.gone == insurer));
}

TEST_CASE("a withdrawn claim comes back only with a consent for this stay", "[node][discharges]") {
  Hospital hospital;
  const contracts::SubjectId subject = hospital.insure(kLi);
  CHECK(hospital.result_of({}) == "invited");
  const UnfiledEncounter stay = hospital.stays.take_turn({}, 1).front();
  const auto policy = numbered<PolicyId>(1);
  const auto claim = numbered<ClaimId>(1);
  const auto consent = [&](std::uint64_t number, std::optional<EncounterId> of) {
    contracts::ConsentState state;
    state.terms.id = numbered<ConsentId>(number);
    state.terms.subject = subject;
    state.terms.grantee = hospital.insurer();
    state.terms.purposes = {contracts::Purpose::hpaymt};
    state.terms.classes = {contracts::RecordClass::bill};
    state.terms.level_ceiling = contracts::Level::three;
    state.terms.to = hospital.clock() + 1'000'000;
    state.terms.encounter = of;
    state.attestation = contracts::Attestation::attestor;
    state.attested_at = hospital.clock();
    hospital.write(keys::consent(state.terms.id), state);
    hospital.write(keys::subject_consent(subject, state.terms.id), contracts::Marker{});
    hospital.read_consents_again();
  };
  consent(1, std::nullopt);
  CHECK(hospital.filings.find(stay).filings.size() == 1);
  // The hospital corrected the stay to another person after an insurer had decided.
  const auto reported = ledger::read_as<contracts::EncounterState>(hospital.services().state(),
                                                                   keys::encounter(stay.encounter));
  const RecordId bill = reported->payload.record;
  REQUIRE(hospital.claimants.keep_corrected(stay.encounter, {bill}, kLi).has_value());
  CHECK(hospital.filings.find(stay).filings.size() == 1);
  {
    Hospital other;
    other.insure(kLi);
    REQUIRE(other.result_of({}) == "invited");
    const UnfiledEncounter wrong = other.stays.take_turn({}, 1).front();
    const auto state = ledger::read_as<contracts::EncounterState>(other.services().state(),
                                                                  keys::encounter(wrong.encounter));
    REQUIRE(other.claimants.keep_corrected(wrong.encounter, {state->payload.record}, kWang)
                .has_value());
    CHECK(other.filings.find(wrong).policies == 0);
  }

  contracts::ClaimState withdrawn;
  withdrawn.phase = contracts::ClaimPhase::withdrawn;
  hospital.write(keys::claim(claim), withdrawn);
  hospital.write(keys::encounter_claim(stay.encounter, policy), contracts::ClaimPointer{{}, claim});
  hospital.move_clock(1'000);
  consent(2, std::nullopt);  // as with the next enrolment
  CHECK(hospital.filings.find(stay).filings.empty());
  CHECK_FALSE(hospital.filings.find(stay).lacks_consent);
  consent(3, stay.encounter);
  CHECK(hospital.filings.find(stay).filings.size() == 1);
}

}  // namespace
}  // namespace baolian::node
