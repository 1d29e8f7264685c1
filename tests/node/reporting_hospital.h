/// A hospital's node with the parts that report discharges, and bills for it.
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>
#include <regex>

#include "contracts/claims/encounter_id.h"
#include "contracts/consent/state.h"
#include "contracts/policies/state.h"
#include "contracts/state_keys.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/hospital_node.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/store/tables.h"
#include "node/test_store.h"

namespace baolian::node {
namespace {

namespace keys = contracts::keys;
using ledger::test::numbered;
using nlohmann::json;

inline constexpr const char* kLi = "999999198806150011";
inline constexpr const char* kWang = "999999198505040046";
inline constexpr std::uint32_t kDayOfBill = 20'436;  // 2025-12-14

/// What a hospital's system exports for one stay.
struct Bill {
  std::string stay = "ZY-8401";
  std::string person = kLi;
  std::string invoice = "0840000001";
  std::string code = "33060126";  ///< of the invoice; may be empty
  std::string day = "2025-12-14";
  double amount = 200.50;
  std::string admitted = day + "T08:00:00+08:00";
  std::string hour = "11";  ///< of the discharge
  std::string replaces{};   ///< an invoice's number
  std::string updated{};    ///< meta.lastUpdated
  bool is_cancelled = false;

  std::string text() const {
    const std::string names = "https://baolian.example/fhir/NamingSystem/";
    json numbers = json::array({{{"system", names + "invoice-number"}, {"value", invoice}}});
    if (!code.empty()) numbers.push_back({{"system", names + "invoice-code"}, {"value", code}});
    const json money = {{"value", amount}, {"currency", "CNY"}};
    const json patient = {
        {"resourceType", "Patient"},
        {"id", "p1"},
        {"identifier", {{{"system", "urn:oid:2.16.156.10011.1.3"}, {"value", person}}}}};
    const json encounter = {
        {"resourceType", "Encounter"},
        {"id", "e1"},
        {"identifier", {{{"value", stay}}}},
        {"status", "finished"},
        {"class", {{"code", "IMP"}}},
        {"subject", {{"reference", "Patient/p1"}}},
        {"period", {{"start", admitted}, {"end", day + "T" + hour + ":00:00+08:00"}}}};
    json claim = {{"resourceType", "Claim"},
                  {"id", "c1"},
                  {"identifier", numbers},
                  {"status", is_cancelled ? "cancelled" : "active"},
                  {"use", "claim"},
                  {"type", {{"coding", {{{"code", "institutional"}}}}}},
                  {"patient", {{"reference", "Patient/p1"}}},
                  {"total", money},
                  {"item",
                   {{{"sequence", 1},
                     {"productOrService", {{"coding", {{{"system", "urn:x"}, {"code", "A1"}}}}}},
                     {"net", money},
                     {"encounter", {{{"reference", "Encounter/e1"}}}}}}}};
    if (!updated.empty()) claim["meta"]["lastUpdated"] = updated;
    if (!replaces.empty()) {
      claim["related"][0]["claim"]["identifier"]["value"] = replaces;
      claim["related"][0]["relationship"]["coding"][0]["code"] = "prior";
    }
    return json{
        {"resourceType", "Bundle"},
        {"type", "collection"},
        {"entry", {{{"resource", patient}}, {{"resource", encounter}}, {{"resource", claim}}}}}
        .dump();
  }
};

/// One bundle with the stays of all bills.
inline std::string file_of(const std::vector<Bill>& bills) {
  json out = json::parse(bills.front().text());
  for (std::size_t i = 1; i < bills.size(); ++i) {
    const std::string text = std::regex_replace(bills[i].text(), std::regex("([\"/][pec])1\""),
                                                "$01" + std::to_string(i + 1) + "\"");
    const json bundle = json::parse(text);
    for (const json& entry : bundle["entry"]) out["entry"].push_back(entry);
  }
  return out.dump();
}

struct Hospital : test::HospitalNode {
  using HospitalNode::HospitalNode;

  ClaimantIndex claimants{services().store};
  Reconciler never_run{wall_clock};  ///< notices stay in the outbox
  std::unique_ptr<NotificationOutbox> notices =
      std::make_unique<NotificationOutbox>(services().store, nullptr, never_run, test::person_key);
  UnfiledEncounters stays{services().store, kek(),
                          std::bind_front(subjects_of_stay, std::cref(services()))};
  std::unique_ptr<PublicContents> contents = PublicContents::open(path("contents")).value();
  ClaimFiler filings{
      services(), stays, claimants, *notices, {services(), *contents, [] { return true; }}};
  ReportedStays reported{services(), stays, claimants};
  std::optional<DischargeReporter> running{
      std::in_place, services(), DischargeReporter::Stores{claimants, stays, reported}, filings};
  DischargeReporter& reporter = *running;

  /// The reporter forgets all that it has not stored.
  void restart() {
    running.emplace(services(), DischargeReporter::Stores{claimants, stays, reported}, filings);
  }
  static BillRequest request_of(std::string_view file) {
    const auto member = numbered<MemberId>(7);
    return {.file = file, .options = {.sender = member}, .member = member};
  }
  Result<DischargeReport> send(const std::string& file) {
    return reporter.receive(request_of(file));
  }
  /// The node stores the file, and cannot report it yet.
  void queue(const std::string& file) {
    BillRequest request = request_of(file);
    request.network = fail(Errc::not_certified, "no quorum");
    (void)reporter.receive(request);
  }
  DischargeOutcome report(const Bill& bill, std::optional<Hash> accept = {},
                          std::optional<std::uint64_t> bill_version = {}) {
    const std::string file = bill.text();
    BillRequest request = request_of(file);
    request.accept = accept;
    request.options.bill_version = bill_version;
    auto done = reporter.receive(request);
    INFO((done ? std::string() : done.error().context));
    REQUIRE(done.has_value());
    REQUIRE(done->outcomes.size() == 1);
    return done->outcomes.front();
  }
  Hash fingerprint_of(const DischargeOutcome& stopped) const {
    return services().tasks.fingerprint(stopped.task.value()).value();
  }
  std::vector<StaffTask> open_tasks() const {
    std::vector<StaffTask> out;
    for (const char* const name : kBillTaskKinds) {
      const TaskKind& kind = *services().tasks.kind_named(name);
      const auto subjects = kind.subjects(std::nullopt, 10'000).value();
      for (const Hash& subject : subjects) {
        if (const auto task = services().tasks.open_task(kind, subject).value())
          out.push_back(*task);
      }
    }
    return out;
  }
  std::size_t stored_files() const {
    return services().store.keys(kInboxFiles, std::nullopt, 10'000).value().size();
  }
  /// A clerk insists on the bill: she names the reported version if she must, and accepts all.
  std::string result_of(const Bill& bill) {
    DischargeOutcome out = report(bill);
    std::optional<std::uint64_t> version;
    if (out.code == "bill_has_faults" && !out.task) {
      const auto stay = contracts::find_encounter(services().state(), out.encounter);
      version = stay ? stay->payload.version : 0;
      out = report(bill, std::nullopt, version);
    }
    for (int turn = 0; turn < 2 && out.code == "bill_has_faults" && out.task; ++turn)
      out = report(bill, fingerprint_of(out), version);
    return out.outcome + (out.code.empty() ? "" : " " + out.code) +
           (out.is_repeated ? " repeated" : "") + (out.is_corrected ? " corrected" : "");
  }

  /// Insures the person for the day of the bills, without a consent.
  contracts::SubjectId insure(const std::string& person) {
    const auto subject = insured(person);
    contracts::PolicyState policy;
    policy.subject = subject;
    policy.consent.purposes = {contracts::Purpose::hpaymt};
    policy.consent.classes = {contracts::RecordClass::bill};
    policy.from_day = kDayOfBill - 100;
    policy.to_day = kDayOfBill + 100;
    const auto id = numbered<PolicyId>(1);
    write(keys::policy(id), policy);
    write(keys::subject_policy(subject, policy.to_day, id), contracts::Marker{});
    return subject;
  }
  /// The same with a confirmed consent, so that claims are filed.
  void insure_with_consent(const std::string& person) {
    insure(person);
    const auto id = numbered<PolicyId>(1);
    auto policy = contracts::find_policy(services().state(), id).value();
    contracts::ProductState product;
    product.premium_sources = {contracts::PremiumSource::cash};
    write(keys::product(policy.product, policy.product_version), product);
    policy.consent.level_ceiling = contracts::Level::three;
    policy.consent.to = clock() + 86'400'000;
    policy.consent.attestation = contracts::Attestation::attestor;
    policy.consent.attested_at = TimeMs{1};
    write(keys::policy(id), policy);
    read_consents_again();
  }
  /// As after the restore of a backup that is older than all reports, once the amounts are back.
  void lose_bills() {
    const auto erase_all = [this](const auto& table) {
      const auto rows = services().store.scan(table, std::nullopt, 100).value();
      for (const auto& row : rows) services().store.erase(table, row.key);
    };
    for (const UnfiledEncounter& stay : stays.take_turn({}, 100)) stays.forget(stay);
    erase_all(kFiledStays);
    erase_all(kBills);
    erase_all(kStaysOfBills);
    erase_all(kStayTimes);
    erase_all(kStayInboxes);
    erase_all(kInboxMessages);
    for (const auto& file : std::filesystem::directory_iterator(path("vault/records"))) {
      std::filesystem::remove(file);
    }
  }
  /// Hands the events of all blocks to the part that files claims, as after a restart.
  void act_on_events() {
    for (Height height{1}; height <= chain().height(); ++height) {
      const auto leaves = chain().shared_leaves(height);
      for (const auto& leaf : leaves ? *leaves : std::vector<ledger::OperationLeaf>{}) {
        const auto receipt = decode<ledger::Receipt>(leaf.receipt).value();
        for (const auto& event : receipt.events) filings.on_event(event, leaf);
      }
    }
    run_after(1'000);
  }
  void send_kept_files() { run_after(5'000); }
  void run_after(std::uint64_t ms) {
    move_clock(ms);
    services().reconciler.run_due();
  }
};

}  // namespace
}  // namespace baolian::node
