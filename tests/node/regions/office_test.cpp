#include <nlohmann/json.hpp>

#include "claims/bill_comparison.h"
#include "claims/relayed_numbers.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "ledger/fixture.h"
#include "node/regions/office/daily_limits.h"
#include "node/regions/office/office_limits.h"
#include "node/regions/office/office_stays.h"
#include "node/regions/protocol/proved_message.h"
#include "support/catch.h"

namespace baolian::node::regions {
namespace {

nlohmann::json listed_region(int code) {
  return {{"code", std::to_string(code)},
          {"name", "宁波"},
          {"chain_id", crypto::digest(as_bytes(std::to_string(code))).hex()}};
}

Result<Directory> directory_with(const std::vector<nlohmann::json>& entries) {
  return read_directory(nlohmann::json{{"type", "regions"}, {"regions", entries}}.dump());
}

TEST_CASE("a directory finds its regions, and names a wrong entry", "[regions]") {
  std::vector<nlohmann::json> all;
  for (int code = 330'299; code >= 330'000; --code) all.push_back(listed_region(code));
  all[99]["office"] = {{"address", "office.example:8443"},
                       {"fingerprint", Hash{}.hex()},
                       {"key", crypto::make_signer(crypto::new_seed())->public_key().hex()}};
  const auto read = directory_with(all);
  REQUIRE(read);
  CHECK(read->regions.front().code == "330000");
  const Region* const ningbo = read->find("330200");
  REQUIRE(ningbo != nullptr);
  CHECK(ningbo->office.has_value());
  CHECK(read->find(ningbo->chain_id) == ningbo);
  CHECK(read->find("510100") == nullptr);

  const auto check_refused = [&](const char* place, const nlohmann::json& value, const char* word) {
    std::vector<nlohmann::json> two = {all[0], all[99]};
    two[1][nlohmann::json::json_pointer(place)] = value;
    const auto wrong = directory_with(two);
    INFO(place);
    REQUIRE(!wrong);
    CHECK(wrong.error().context.starts_with("entry 2 "));
    CHECK(wrong.error().context.find(word) != std::string::npos);
  };
  check_refused("/code", "3302", "six digits");
  check_refused("/code", "330299", "earlier entry");
  check_refused("/chain_id", all[0]["chain_id"], "region 330299");
  check_refused("/name", "two\nlines", "one line");
  check_refused("/office/address", "0.0.0.0:8443", "host:port");
  check_refused("/office/key", "12", "key");
  check_refused("/ofice", 1, "key");
  for (const char* text : {"", "[]", "{}", R"({"regions": 1})"}) CHECK(!read_directory(text));
}

TEST_CASE("a stranger's flood leaves the office to the regions", "[regions]") {
  OfficeLimits limits;
  REQUIRE(limits.work({"hospital", "510100", "a", "first"}, 0));
  int taken = 0;
  for (std::uint64_t now = 0; now < 10'000; ++now) {
    if (!limits.receive("stranger", 1'000, now)) continue;
    limits.note_invalid("stranger", 1'000, now);
    ++taken;
  }
  CHECK(taken < 180);
  CHECK(limits.receive("hospital", kRequestBytesMax, 10'000));
  std::vector<HeldPlace> held;
  while (auto place = limits.verify(std::to_string(held.size()))) held.push_back(place);
  CHECK(held.size() == OfficeLimits::kVerifyingMax / 2);
  CHECK(limits.verify("hospital"));
  // Nor does a copy of a valid request use up its hospital's rate.
  for (int i = 0; i < 5'000; ++i) (void)limits.work({"stranger", "510100", "a", "first"}, 10'000);
  CHECK(limits.work({"hospital", "510100", "a", "second"}, 10'000));
}

TEST_CASE("three regions settle ten stays a second beside one that takes all it can", "[regions]") {
  OfficeLimits limits;
  std::vector<HeldPlace> greedy;
  while (auto place = limits.work({"x", "110000", "a", std::to_string(greedy.size())}, 0)) {
    greedy.push_back(place);
  }
  CHECK(greedy.size() == 52);
  CHECK(limits.work({"x", "110000", "b", "neighbour"}, 0));
  std::vector<HeldPlace> at_work(30);  // three messages for a stay, each for a second
  for (std::uint64_t i = 0; i < 3'000; ++i) {
    const std::string region = std::to_string(510'100 + i % 3);
    REQUIRE(limits.receive(region, 500'000, i * 33));
    at_work[i % 30] = limits.work({region, region, "a", std::to_string(1'000 + i)}, i * 33);
    REQUIRE(at_work[i % 30]);
  }
}

TEST_CASE("an office counts the questions of a day, also across a restart", "[regions]") {
  const ledger::test::TemporaryDirectory folder;
  const auto store = LocalStore::open(folder.path() + "/local", crypto::new_seed());
  REQUIRE(store);
  const auto message = [](MessageKind kind, std::uint8_t region) {
    DailyLimits::Counted out{.kind = kind, .operation = crypto::random_id<Salt>(), .block_day = 9};
    out.region.bytes[0] = out.hospital.bytes[1] = region;
    return out;
  };
  const auto refusal = [&](const DailyLimits::Counted& one, std::uint32_t day = 9) {
    const auto counted = DailyLimits(**store).count(one, day, 16);
    REQUIRE(counted);
    return std::string(*counted ? enum_name(*(*counted)->refusal) : "");
  };
  const auto first = message(MessageKind::cover, 1);
  CHECK(refusal(first).empty());
  CHECK(refusal(first, 10) == "already_answered");
  for (int i = 0; i < 3; ++i) CHECK(refusal(message(MessageKind::preview, 1)).empty());
  const auto fifth = message(MessageKind::cover, 1);
  CHECK(refusal(fifth) == "daily_limit");
  CHECK(refusal(message(MessageKind::cover, 2)).empty());
  const auto bill = message(MessageKind::bill, 1);
  for (int i = 0; i < 9; ++i) CHECK(refusal(bill).empty());
  for (const MessageKind kind : {MessageKind::account, MessageKind::print, MessageKind::show}) {
    const auto repeated = message(kind, 4);
    for (int i = 0; i < (kind == MessageKind::show ? 16 : 1); ++i) CHECK(refusal(repeated).empty());
    CHECK(refusal(repeated) == "already_answered");
  }
  CHECK(refusal(fifth, 10).empty());
  for (int i = 0; i < 500; ++i) REQUIRE(refusal(message(MessageKind::account, 3)).empty());
  CHECK(refusal(message(MessageKind::cover, 3)) == "daily_limit");
  CHECK(refusal(message(MessageKind::show, 3)).empty());
}

TEST_CASE("a hospital leaves bills to the others of its region", "[regions]") {
  const ledger::test::TemporaryDirectory folder;
  const auto store = LocalStore::open(folder.path() + "/local", crypto::new_seed());
  REQUIRE(store);
  const auto is_taken = [&](std::uint8_t hospital) {
    DailyLimits::Counted bill{
        .kind = MessageKind::bill, .operation = crypto::random_id<Salt>(), .block_day = 9};
    bill.region.bytes[0] = 1;
    bill.hospital.bytes[1] = hospital;
    const auto counted = DailyLimits(**store).count(bill, 9, 20);
    REQUIRE(counted);
    return !counted->has_value();
  };
  for (int i = 0; i < 4; ++i) CHECK(is_taken(1));
  CHECK(!is_taken(1));
  CHECK(is_taken(2));
}

TEST_CASE("an office bounds a stranger's files before it verifies them", "[regions]") {
  std::string file = "[";
  for (int i = 0; i < 75'000; ++i) file += "{},";
  CHECK(check_sent_file(file));
  CHECK(!check_sent_file(file + file));
  CHECK(!check_names_export("{}"));
}

TEST_CASE("a message needs an applied export of itself", "[regions]") {
  const Message bill{.kind = MessageKind::bill,
                     .stay = crypto::random_id<EncounterId>(),
                     .bill_version = 2,
                     .bill = {1}};
  const Request request = *make_request(bill);
  contracts::RecordsExport operation;
  operation.message = request.commitment();
  operation.stay = exported_stay(bill);
  const auto proves = [&](const Request& sent, ledger::ReceiptStatus status) {
    ledger::OperationProofs proofs;
    proofs.leaf.operation = encode(contracts::make_operation(operation, RequestId{}));
    proofs.leaf.receipt = encode(ledger::Receipt{{}, status, 0, {}});
    ledger::Evidence evidence;
    evidence.proofs = proofs;
    return prove_message(sent, evidence).has_value();
  };
  CHECK(proves(read_request_body(request_body(request, "{}"))->request,
               ledger::ReceiptStatus::applied));
  CHECK(!proves(request, ledger::ReceiptStatus::rejected));
  CHECK(!proves(*make_request(bill), ledger::ReceiptStatus::applied));
  operation.stay->bill_version = 1;
  CHECK(!proves(request, ledger::ReceiptStatus::applied));
  CHECK(!make_request({.kind = MessageKind::leave, .stay = bill.stay, .bill_version = 1}));
}

TEST_CASE("an answer counts only for its message and from its office", "[regions]") {
  const auto key = crypto::make_signer(crypto::new_seed());
  const Region home{"330200", "Ningbo", crypto::random_id<ChainId>(),
                    OfficeAddress{.key = key->public_key()}};
  const auto commitment = crypto::random_id<Commitment>();
  const Answer answer{.bill_version = 3, .split = Split{}, .note = "right"};
  net::HttpResponse response = signed_response(answer, commitment, home.chain_id, *key);
  CHECK((*read_response(response, home, commitment) == answer));
  CHECK(!read_response(response, home, Commitment{}));
  CHECK(!read_response(signed_response(answer, commitment, ChainId{}, *key), home, commitment));
  response.body.replace(response.body.find("right"), 5, "wrong");
  CHECK(!read_response(response, home, commitment));
  CHECK((read_response(refusal_response(Refusal::daily_limit, ""), home, commitment)->refusal ==
         Refusal::daily_limit));
  CHECK((read_response({.status = 502}, home, commitment)->refusal == Refusal::busy));
}

TEST_CASE("an office checks a stranger's bill, and insurers know its invoice", "[regions]") {
  ledger::Genesis home;
  home.person_id_systems = {"id"};
  contracts::ClaimPayload bill;
  bill.person = {"id", "1"};
  bill.encounter_number = "ZY-1";
  bill.invoices.emplace_back().number = "0012345";
  bill.items.resize(1);
  const auto is_taken = [&](const auto& change) {
    contracts::ClaimPayload sent = bill;
    change(sent);
    return read_sent_bill(travelling_bill(sent, true), home, 10).has_value();
  };
  CHECK(is_taken([](auto&) {}));
  CHECK(!is_taken([](auto& one) { one.items[0].invoice = 1; }));
  CHECK(!is_taken([](auto& one) { one.discharged_day = 1; }));
  CHECK(!is_taken([](auto& one) { one.invoices[0].total = UINT64_MAX; }));
  CHECK(!is_taken([](auto& one) { one.person.system = "other"; }));
  CHECK(!is_taken([](auto& one) { one.context.emplace().is_handed_in = true; }));

  contracts::ClaimPayload stated = bill;
  stated.context = {.facts = {{contracts::BillFact::settled, contracts::FactValue::kYes}}};
  CHECK(travelling_bill(stated, /*reads_format_4=*/false) == contracts::encode_bill(bill));
  stated.details.kind = contracts::ReportKind::special_outpatient;
  stated.context->is_ordinary_visit = true;
  CHECK(travelling_bill(stated, /*reads_format_4=*/false) == contracts::encode_bill(stated));

  const auto compared = [&](const std::string& number) {
    bill.invoices[0].number = number;
    return claims::outline_of(bill, {}, 0).invoice_numbers;
  };
  CHECK((compared(claims::relayed_invoice_number({}, "0012345")) == compared("12345")));
  CHECK(compared(claims::relayed_invoice_number({}, "1")).empty());
  CHECK((compared("2026/12345") != compared("12345")));
  CHECK(claims::is_relayed_stay_number(claims::relayed_stay_number("510100", {})));
}

}  // namespace
}  // namespace baolian::node::regions
