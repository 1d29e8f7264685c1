#include <algorithm>
#include <array>
#include <random>

#include "node/claims/hospital/inbox/inbox_migration.h"
#include "node/reporting_hospital.h"
#include "node/runtime/store/rejected_stays.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

struct ReportedBill {
  std::uint32_t version = 0;
  std::uint64_t total = 0;
};

ReportedBill reported_bill(const Hospital& hospital, const std::string& number = Bill().stay) {
  const Services& services = hospital.services();
  const auto rows = services.store.scan(kStayInboxes, std::nullopt, 10'000).value();
  for (const auto& [stay, inbox] : rows) {
    const auto state = contracts::find_encounter(services.state(), stay);
    if (!state || inbox.number != number) continue;
    const auto totals = services.store.get(kBillTotals, state->record_list).value().value();
    return {state->payload.version, totals.versions.back().total};
  }
  return {};
}

std::vector<std::string> fault_codes(const DischargeOutcome& outcome) {
  std::vector<std::string> out;
  out.reserve(outcome.faults.size());
  for (const BillFault& one : outcome.faults) out.push_back(one.code);
  return out;
}

using FaultCodes = std::vector<std::string>;

TEST_CASE("the last of three replacing bills is reported in every order", "[node][inbox]") {
  Hospital hospital;
  std::array order = {0, 1, 2};
  int serial = 0;
  do {
    const std::string stay = std::to_string(++serial);
    for (const int place : {order[0], order[1], order[2], order[0], order[1], order[2]}) {
      hospital.report({.stay = stay,
                       .invoice = stay + std::to_string(place),
                       .day = "2025-12-1" + stay,
                       .amount = 100.0 * (place + 1),
                       .replaces = place == 0 ? "" : stay + std::to_string(place - 1)});
    }
    CHECK(reported_bill(hospital, stay).total == 300'00);
  } while (std::ranges::next_permutation(order).found);
  CHECK(hospital.open_tasks().empty());
  CHECK(hospital.stored_files() == 0);
}

TEST_CASE("a fresh envelope corrects nothing, and a later update does", "[node][inbox]") {
  Hospital hospital;
  const auto enveloped = [](const Bill& bill, const char* time) {
    json bundle = json::parse(bill.text());
    bundle["timestamp"] = time;
    return bundle.dump();
  };
  const std::string updated = "2025-12-15T08:00:00+08:00";
  REQUIRE(hospital.send(enveloped({.amount = 9'000, .updated = updated}, "2025-12-15T09:00:00Z")));
  REQUIRE(hospital.send(enveloped({.amount = 90'000, .updated = updated}, "2025-12-16T09:00:00Z")));
  CHECK(reported_bill(hospital).total == 9'000'00);
  const auto tasks = hospital.open_tasks();
  REQUIRE(tasks.size() == 1);
  CHECK(tasks[0].kind == "order_unknown");
  CHECK(hospital.services().tasks.holds(Held::countersignature, tasks[0].subject).value());

  CHECK_FALSE(hospital.report({.amount = 90'000, .updated = "2999-01-01T00:00:00Z"}).is_corrected);
  CHECK(hospital.report({.amount = 90'000, .updated = "2025-12-16T08:00:00Z"}).is_corrected);
  CHECK(hospital.open_tasks().empty());
}

TEST_CASE("a bill that follows its cancellation is not reported", "[node][inbox]") {
  Hospital hospital;
  const Height before = hospital.chain().height();
  if (GENERATE(false, true)) hospital.queue(Bill().text());
  CHECK(hospital.report({.is_cancelled = true}).code == "encounter_unknown");
  hospital.send_kept_files();
  CHECK(fault_codes(hospital.report({})) == FaultCodes{"earlier_version"});
  CHECK(fault_codes(hospital.report({.stay = "9"})) == FaultCodes{"invoice_reversed"});
  CHECK(hospital.chain().height() == before);
}

TEST_CASE("a bill version works like If-Match", "[node][inbox]") {
  Hospital hospital;
  hospital.report({});
  const std::string file = Bill{.amount = 90}.text();
  BillRequest request = Hospital::request_of(file);
  request.options.bill_version = 2;
  CHECK(hospital.reporter.receive(request).error().code == Errc::request_conflict);
  CHECK(hospital.services().store.keys(kInboxMessages, std::nullopt, 9).value().size() == 1);
  CHECK(hospital.report({.amount = 90}, {}, 1).is_corrected);
  CHECK(hospital.report({.amount = 80}, {}, 2).is_corrected);
  CHECK(fault_codes(hospital.report({.amount = 90}, {}, 1)) == FaultCodes{"earlier_version"});

  const DischargeOutcome back = hospital.report({}, {}, 3);
  REQUIRE(fault_codes(back) == FaultCodes{"order_unknown"});
  const Hash accepted = hospital.fingerprint_of(back);
  CHECK(hospital.report({}, accepted, 3).is_corrected);
  CHECK(hospital.report({.amount = 70}, {}, 4).is_corrected);
  CHECK(hospital.report({}, accepted, 3).outcome == "rejected");
  CHECK(reported_bill(hospital).total == 70'00);
}

TEST_CASE("a file that only adds the patient's cash follows the bill without it", "[node][inbox]") {
  Hospital hospital;
  const auto with_parts = [](bool has_cash) {
    json bundle = json::parse(Bill{.amount = 200}.text());
    json& payment = bundle["entry"][2]["resource"]["extension"][0];
    payment["url"] = "https://baolian.example/fhir/StructureDefinition/invoice-payment";
    for (const char* const part : {"basic-pool", "cash"}) {
      payment["extension"] += {{"url", part}, {"valueMoney", {{"value", 100}}}};
      if (!has_cash) break;
    }
    return bundle.dump();
  };
  REQUIRE(hospital.send(with_parts(false)));
  CHECK(hospital.send(with_parts(true)).value().outcomes.at(0).is_corrected);
  CHECK(fault_codes(hospital.send(with_parts(false)).value().outcomes.at(0)) ==
        FaultCodes{"earlier_version"});
}

TEST_CASE("without the network only the correction of a bill is reported", "[node][inbox]") {
  Hospital hospital;
  std::array bills = {Bill{.invoice = "2", .amount = 90, .replaces = "1"}, Bill{.invoice = "1"}};
  if (GENERATE(false, true)) std::swap(bills[0], bills[1]);
  for (const Bill& bill : bills) hospital.queue(bill.text());
  hospital.restart();
  hospital.send_kept_files();
  const ReportedBill reported = reported_bill(hospital);
  CHECK((reported.version == 1 && reported.total == 90'00));
  CHECK(hospital.stored_files() == 0);
}

TEST_CASE("a waiting correction shows that the reported bill is not to be paid", "[node][inbox]") {
  Hospital hospital;
  const EncounterId stay = hospital.report({.invoice = "1"}).encounter;
  CHECK_FALSE(has_newer_bill(hospital.services(), stay).value());
  hospital.queue(Bill{.invoice = "2", .amount = 90, .replaces = "1"}.text());
  CHECK(has_newer_bill(hospital.services(), stay).value());
  hospital.send_kept_files();
  CHECK_FALSE(has_newer_bill(hospital.services(), stay).value());
}

TEST_CASE("a truncated file is one task, and holds no other stay", "[node][inbox]") {
  Hospital hospital;
  const Hash stay = as_subject(hospital.report({}).encounter);
  const StaffTasks& tasks = hospital.services().tasks;
  for (int i = 0; i < 2; ++i) CHECK_FALSE(hospital.send(Bill().text().substr(0, 400)));
  REQUIRE(hospital.open_tasks().size() == 1);
  CHECK(hospital.open_tasks()[0].kind == "unreadable");
  CHECK_FALSE(tasks.holds(Held::split, stay).value());

  hospital.move_clock(10);
  CHECK_FALSE(hospital.send(Bill{.amount = 1.005}.text()));
  CHECK(tasks.holds(Held::split, stay).value());
  hospital.move_clock(10);
  REQUIRE(hospital.report({.amount = 1}, {}, 1).is_corrected);
  CHECK_FALSE(tasks.holds(Held::split, stay).value());
  CHECK(hospital.open_tasks().size() == 1);
}

TEST_CASE("an Encounter that takes a reported stay back is a task", "[node][inbox]") {
  const auto [member, value] = GENERATE(table<std::string, json>(
      {{"status", "entered-in-error"}, {"status", "unknown"}, {"class", {{"code", "AMB"}}}}));
  const auto export_with = [&, &member = member, &value = value](const Bill& bill) {
    json file = json::parse(Bill{.stay = "2", .invoice = "2", .day = "2025-11-03"}.text());
    json other = json::parse(bill.text())["entry"][1];
    other["resource"]["id"] = "e2";
    other["resource"][member] = value;
    file["entry"].push_back(other);
    return file.dump();
  };
  Hospital hospital;
  const Hash stay = as_subject(hospital.report({}).encounter);
  for (const Bill& other : {Bill{.stay = "unreported"}, Bill{.day = "2025-10-01"}})
    CHECK(hospital.send(export_with(other)).value().skipped.empty());
  CHECK(hospital.open_tasks().empty());

  CHECK(hospital.send(export_with({})).value().skipped.size() == 1);
  REQUIRE(hospital.open_tasks().size() == 1);
  CHECK(hospital.open_tasks()[0].label == Bill().stay);
  CHECK(hospital.services().tasks.holds(Held::split, stay).value());
}

TEST_CASE("a fault that arises before the acceptance stops the bill again", "[node][inbox]") {
  Hospital hospital;
  hospital.report({});
  const Bill second{.stay = "2", .invoice = "2", .day = "2025-12-16", .admitted = "2025-12-13"};
  const DischargeOutcome seen = hospital.report(second);
  REQUIRE(fault_codes(seen) == FaultCodes{"second_stay"});
  const Hash fingerprint = hospital.fingerprint_of(seen);
  hospital.report({.stay = "3", .invoice = "3", .day = "2025-12-15", .amount = 70});
  const DischargeOutcome both = hospital.report(second, fingerprint);
  CHECK(fault_codes(both) == FaultCodes{"second_stay", "second_stay"});
  CHECK(reported_bill(hospital, "2").version == 0);
  CHECK(hospital.report(second, hospital.fingerprint_of(both)).outcome == "unfiled");
}

TEST_CASE("a bill that waited in a backup is a task, and is not reported", "[node][inbox]") {
  Hospital hospital;
  hospital.queue(Bill().text());
  const LocalStore& store = hospital.services().store;
  hospital.move_clock(10);
  Changes restored;
  note_restore(restored, {.restored_at = hospital.clock()});
  store.commit(std::move(restored));
  hospital.send_kept_files();
  CHECK(hospital.open_tasks().empty());
  store.commit(accept_restores(store).value());
  hospital.reporter.wake();
  hospital.send_kept_files();
  CHECK(reported_bill(hospital).version == 0);
  CHECK(fault_codes(hospital.report({})) == FaultCodes{"from_backup"});
  CHECK(hospital.open_tasks().size() == 1);
}

TEST_CASE("a bill that is sent again during a recovery follows the lost one", "[node][inbox]") {
  Hospital hospital;
  hospital.report({});
  hospital.lose_bills();
  const LocalStore& store = hospital.services().store;
  Changes restored;
  note_restore(restored, {.restored_at = hospital.clock()});
  store.commit(std::move(restored));
  CHECK(hospital.report({}).code == "task_open");
  CHECK(hospital.open_tasks().empty());
  store.commit(accept_restores(store).value());
  hospital.reporter.wake();
  hospital.send_kept_files();
  CHECK(reported_bill(hospital).version == 2);
}

TEST_CASE("a version from before the inbox counts as accepted", "[node][inbox]") {
  Hospital hospital;
  const Bill first{.invoice = "1"}, second{.invoice = "2", .amount = 90, .replaces = "1"};
  hospital.report(first);
  const EncounterId stay = hospital.report(second).encounter;
  hospital.services().store.erase(kStayInboxes, stay);
  CHECK(fault_codes(hospital.report(first)) == FaultCodes{"earlier_version"});
  CHECK(hospital.report(second).is_repeated);
  CHECK(hospital.report({.invoice = "3", .amount = 80, .replaces = "2"}).is_corrected);
  CHECK(hospital.open_tasks().empty());
}

TEST_CASE("the stays that release 0.4 rejected become tasks", "[node][inbox]") {
  Hospital hospital;
  const LocalStore& store = hospital.services().store;
  store.put(kRejectedStays, numbered<Salt>(1), {{}, "ZY-1", "second_stay", {}, TimeMs{5}});
  for (int start = 0; start < 2; ++start) REQUIRE(move_into_inbox(hospital.services()));
  const auto tasks = hospital.open_tasks();
  REQUIRE(tasks.size() == 1);
  CHECK((tasks[0].kind == "check_bill" && tasks[0].label == "ZY-1"));
}

/// The versions of a stay, each with the evidence that the guides ask for.
std::vector<Bill> random_versions(const std::string& stay, std::mt19937& random) {
  const bool has_times = random() % 2 == 0;
  std::vector<Bill> out;
  Bill bill{.stay = stay, .invoice = stay + "00", .day = "2025-11-" + stay};
  for (std::size_t step = 0, count = 1 + random() % 4; step < count; ++step) {
    if (step > 0 && !bill.is_cancelled && random() % 4 == 0) {
      bill.is_cancelled = true;
    } else if (step > 0) {
      if (bill.is_cancelled || !has_times)
        bill.replaces = std::exchange(bill.invoice, stay + "0" + std::to_string(step));
      bill.is_cancelled = false;
      bill.amount += 1 + static_cast<double>(random() % 500);
    }
    if (has_times) bill.updated = "2025-12-15T0" + std::to_string(step) + ":00:00+08:00";
    out.push_back(bill);
  }
  return out;
}

TEST_CASE("the same bills stand after any order, repetition and restart", "[node][inbox]") {
  const unsigned seed = GENERATE(1U, 2U, 3U);
  INFO("seed " << seed);
  std::mt19937 random(seed);
  std::vector<Bill> messages, newest;
  for (int day = 10; day < 22; ++day) {
    const std::vector<Bill> versions = random_versions(std::to_string(day), random);
    for (const Bill& one : versions) messages.insert(messages.end(), 1 + random() % 2, one);
    newest.push_back(versions.back());
  }
  std::ranges::shuffle(messages, random);
  Hospital hospital;
  for (const Bill& one : messages) {
    random() % 3 == 0 ? hospital.queue(one.text()) : (void)hospital.report(one);
    if (random() % 5 == 0) hospital.restart();
    if (random() % 5 == 0) hospital.send_kept_files();
  }
  hospital.send_kept_files();
  for (const Bill& one : newest) {
    INFO("stay " << one.stay);
    CHECK(reported_bill(hospital, one.stay).total ==
          (one.is_cancelled ? 0 : static_cast<std::uint64_t>(one.amount * 100)));
  }
  CHECK(hospital.open_tasks().empty());
}

}  // namespace
}  // namespace baolian::node
