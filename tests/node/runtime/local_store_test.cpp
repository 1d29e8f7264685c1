/// The local store, and the import of the folders that earlier programs wrote.
#include "node/runtime/store/local_store.h"

#include <atomic>
#include <filesystem>
#include <future>

#include "core/clock.h"
#include "core/file.h"
#include "crypto/hash.h"
#include "crypto/secretstream.h"
#include "crypto/signing.h"
#include "ledger/fixture.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/claims/insurer/decisions/pending_decisions.h"
#include "node/persons/attestation/authorization_codes.h"
#include "node/persons/correspondence/letter_store.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/audit_questions.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/payment_order.h"
#include "node/runtime/store/staff_note.h"
#include "node/runtime/store/store_copy.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "support/catch.h"
#include "vault/sealed_directory.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;
using ledger::test::TemporaryDirectory;

template <typename Id>
Id id_of(std::uint8_t byte) {
  Id out;
  out.bytes.fill(byte);
  return out;
}

const StaffNote kNote{{}, "投诉处理中", id_of<MemberId>(9), TimeMs{1000}};

struct Data {
  TemporaryDirectory directory;
  crypto::Secret key = crypto::new_seed();
  std::string path = directory.path();

  std::unique_ptr<LocalStore> open() const {
    return LocalStore::open(path + "/local", key.clone()).value();
  }
  vault::SealedDirectory folder(const std::string& name, const std::string& purpose = "") const {
    return vault::SealedDirectory::open(path + "/" + name, purpose.empty() ? name : purpose,
                                        key.clone())
        .value();
  }
};

TEST_CASE("local store: rows are found after a restart, in the order of their keys", "[node]") {
  const Data data;
  {
    const auto store = data.open();
    Changes changes;
    for (const std::uint8_t claim : Bytes{3, 1, 2}) {
      for (const std::uint64_t time : {500ULL, 70'000ULL, 256ULL}) {
        const KeptOrder order{{}, id_of<ClaimId>(claim), std::to_string(time), {}, TimeMs{time}};
        changes.put(kBillOrders, {order.claim, order.prepared}, order);
      }
    }
    store->commit(std::move(changes));
    store->put(kHeldPolicies, id_of<PolicyId>(1), kNote);
    store->put(kHeldClaims, id_of<ClaimId>(1), Mark());
    store->erase(kHeldClaims, id_of<ClaimId>(1));
  }
  const auto store = data.open();
  CHECK(store->get(kHeldPolicies, id_of<PolicyId>(1)).value()->reason == kNote.reason);
  CHECK_FALSE(store->get(kHeldPolicies, id_of<PolicyId>(2)).value().has_value());
  CHECK_FALSE(store->has(kHeldClaims, id_of<ClaimId>(1)));
  CHECK(store->scan_of(kBillOrders, id_of<ClaimId>(2), 9)->back().value.reference == "70000");
  CHECK(store->scan_of(kBillOrders, id_of<ClaimId>(4), 9)->empty());
  const auto found =
      store->keys_of(kBillOrders, {id_of<ClaimId>(4), id_of<ClaimId>(3), id_of<ClaimId>(0),
                                   id_of<ClaimId>(1), id_of<ClaimId>(1)});
  CHECK((found->size() == 6 && found->count(id_of<ClaimId>(1)) == 3 &&
         found->count(id_of<ClaimId>(3)) == 3));
  const auto page = store->scan(kBillOrders, std::nullopt, 4).value();
  REQUIRE(page.size() == 4);
  CHECK(page[3].key == std::pair(id_of<ClaimId>(2), TimeMs{256}));
  const auto next = store->scan(kBillOrders, std::optional(page[3].key), 100).value();
  REQUIRE(next.size() == 5);
  CHECK(next[0].value.reference == "500");
}

TEST_CASE("local store: tables with numbers above 255 keep their rows apart", "[node]") {
  using Key = std::pair<ClaimId, TimeMs>;
  const auto table_with = [](TableNumber number) {
    return Table<Key, std::string>(number, "test", TableClass::work);
  };
  const std::vector<TableNumber> numbers{244, 254, 256 + 244, 510, 511};
  const ClaimId claim = id_of<ClaimId>(255);
  const Key first{claim, TimeMs{1}};
  const Key second{claim, TimeMs{2}};
  const Data data;
  for (const TableNumber number : numbers) {
    const auto store = data.open();
    for (const Key& key : {second, first})
      store->put(table_with(number), key, std::to_string(number));
  }
  const auto store = data.open();
  for (const TableNumber number : numbers) {
    const auto table = table_with(number);
    CHECK(table_of(row_key(table, first)) == number);
    CHECK(store->keys(table, std::nullopt, 9).value() == std::vector{first, second});
    const auto rest = store->scan(table, first, 9).value();
    REQUIRE(rest.size() == 1);
    CHECK((rest[0].key == second && rest[0].value == std::to_string(number)));
    CHECK(store->scan_of(table, claim)->size() == 2);
    CHECK(store->keys_of(table, {claim}).value() == std::multimap<ClaimId, TimeMs>{first, second});
    store->erase(table, first);
    CHECK_FALSE(store->has(table, first));
  }
}

TEST_CASE("local store: a scan can have more rows than a process has guarded memory", "[node]") {
  constexpr std::uint64_t kRows = 40'000;
  const Table<std::pair<ClaimId, TimeMs>, std::string> table(511, "test", TableClass::work);
  const Data data;
  const auto store = data.open();
  Changes changes;
  for (std::uint64_t i = 0; i < kRows; ++i) changes.put(table, {ClaimId(), TimeMs{i}}, "row");
  store->commit(std::move(changes));
  CHECK(store->scan_of(table, ClaimId())->size() == kRows);
}

TEST_CASE("local store: a row cannot take the place of another one", "[node]") {
  const Data data;
  const auto store = data.open();
  store->put(kPersons, id_of<Hash>(1), std::string("330200199001011234"));
  const Bytes own = row_key(kPersons, id_of<Hash>(1));
  const Bytes value = store->rows().read(own).value().value();
  CHECK(decrypt_row(data.key, own, value).has_value());
  CHECK_FALSE(decrypt_row(data.key, row_key(kPersons, id_of<Hash>(2)), value).has_value());
  CHECK_FALSE(decrypt_row(crypto::new_seed(), own, value).has_value());
}

/// A decision that pays nothing from a policy that paid nothing before.
KeptDecision kept_decision() {
  contracts::ClaimsDecide content;
  content.claim = id_of<ClaimId>(1);
  content.decision = id_of<Commitment>(2);
  content.accumulators = {{1, Commitment{}, id_of<Commitment>(3)}};
  KeptDecision out;
  out.file.content = encode(content);
  out.file.accumulators = {{1, 60'000, id_of<Salt>(4)}};
  return out;
}

const Hash kProposal = crypto::digest(SignedProposal().content);

KeptForms kept_forms() {
  KeptForms out;
  out.forms = {new_form({}, "999999198001010018", "1"), new_form({}, "999999198001010026", "2")};
  out.forms[0].salt = id_of<Salt>(5);
  out.forms[1].salt = id_of<Salt>(6);
  return out;
}

/// An open and a finished payment, letter, notice and stay.
void write_old_work(const Data& data) {
  const std::string open = id_of<Hash>(1).hex();
  const std::string finished = id_of<Hash>(2).hex();
  PaymentOrder order;
  order.instruction = {id_of<Hash>(1), PayeeKind::person, "330200199001011234", 700, "CNY"};
  order.ordered_at = TimeMs{5};
  REQUIRE(data.folder("payments").put_object(open, order).has_value());
  order.instruction.decision = id_of<Hash>(2);
  order.ordered_at = TimeMs{6};
  REQUIRE(data.folder("payments").put_object(finished + ".posted", order).has_value());
  Letter letter;
  letter.text_zh = "通知书";
  REQUIRE(data.folder("letters").put_object(open, letter).has_value());
  REQUIRE(data.folder("letters").put_object(finished + ".given", letter).has_value());
  const Notice notice{{}, id_of<Hash>(1), NoticeKind::paid, "330200199001011234", "您好"};
  REQUIRE(data.folder("notice-outbox").put_object(open, notice).has_value());
  REQUIRE(data.folder("notice-receipts").put_object(finished, NoticeReceipt()).has_value());
  UnfiledEncounter stay;
  stay.person = "330200199001011234";
  REQUIRE(data.folder("pending").put_object(open, stay).has_value());
  REQUIRE(data.folder("pending-filed", "filed").put_object("21000-" + finished, stay).has_value());
}

void check_imported_work(const LocalStore& store) {
  const auto open = id_of<Hash>(1);
  const auto finished = id_of<Hash>(2);
  CHECK(store.get(kOpenPayments, open).value()->instruction.amount == 700);
  CHECK(store.get(kPostedPayments, finished).value()->ordered_at == TimeMs{6});
  CHECK(store.keys(kPaymentsByTime, std::nullopt, 10).value() ==
        std::vector{std::pair(newest_first(TimeMs{6}), finished),
                    std::pair(newest_first(TimeMs{5}), open)});
  const LetterStore letters(store);
  CHECK(letters.is_waiting(open));
  CHECK(letters.is_given(finished));
  CHECK(letters.claims_waiting([](const ClaimId&) { return true; })->size() == 1);
  CHECK(letters.find(finished)->text_zh == "通知书");
  CHECK(store.get(kWaitingNotices, open).value()->text == "您好");
  CHECK(store.has(kNoticeReceipts, finished));
  CHECK(store.get(kStays, id_of<Commitment>(1)).value()->person == "330200199001011234");
  const TimeMs lapses_at{21'000 * kLapseDayMs + 1'234};
  CHECK(store.has(kFiledStays, {day_of_lapse(lapses_at), id_of<EncounterId>(2)}));
}

/// One file of each kind that an earlier program wrote.
void write_old_files(const Data& data) {
  write_old_work(data);
  const std::string id = id_of<Hash>(1).hex();
  const auto persons = data.folder("recipients");
  REQUIRE(persons.put(id, as_bytes("330200199001011234")).has_value());
  REQUIRE(persons.put(id + "-corrected", as_bytes("P1\n")).has_value());
  REQUIRE(persons.put(id + "-replaced", as_bytes(id + "\n")).has_value());
  const auto bills = data.folder("reported");
  REQUIRE(bills.put_object(id, BillHashes{{}, id_of<Hash>(2), id_of<Hash>(3)}).has_value());
  // Version 0.1.0 kept one hash.
  REQUIRE(bills.put_object(id_of<Hash>(4).hex(), id_of<Hash>(5)).has_value());
  REQUIRE(bills.put_object("bill-" + id, KeptStay{{}, id_of<EncounterId>(6), "ZY-1"}).has_value());
  const auto reviews = data.folder("staff-reviews");
  REQUIRE(reviews.put_object("policy-" + id, kNote).has_value());
  REQUIRE(reviews.put("claim-" + id, {}).has_value());
  REQUIRE(reviews.put_object("closed-" + id, kNote).has_value());
  const auto questions = data.folder("questions");
  const KeptQuestion asked{{}, {{}, "person", "330200199001011234", ""}, {}};
  REQUIRE(questions.put_object("question-" + id, asked).has_value());
  const KeptOrder order{{}, id_of<ClaimId>(1), "(2026)浙01民初1号", {}, TimeMs{0x1234}};
  REQUIRE(questions.put_object("order-" + id + ".0000000000001234", order).has_value());
  const auto openings = data.folder("openings");
  REQUIRE(openings.put_object("decision-" + id, kept_decision()).has_value());
  const SumOpenings sums{{},
                         {{id_of<GroupElement>(1), {7, {}}}, {id_of<GroupElement>(2), {8, {}}}}};
  REQUIRE(openings.put_object("sums-" + id, sums).has_value());
  const auto pending = data.folder("pending-decisions");
  REQUIRE(pending.put_object("signed-" + kProposal.hex(), SignedProposal{}).has_value());
  REQUIRE(pending.put_object("asked-" + id + "-12", TimeMs{5'000}).has_value());
  REQUIRE(data.folder("consents", "consent-forms").put_object(id, kept_forms()).has_value());
  Authorization code;
  code.scope.purposes = {contracts::Purpose::hpaymt};
  code.scope.classes = {contracts::RecordClass::bill};
  REQUIRE(data.folder("authorizations").put_object(id, code).has_value());
  REQUIRE(data.folder("wrong-codes").put_object(id, WrongCodes{{}, 3, {}}).has_value());
}

void check_imported(const LocalStore& store) {
  check_imported_work(store);
  const auto id = id_of<Hash>(1);
  CHECK(store.get(kPersons, id).value() == "330200199001011234");
  CHECK(store.get(kLaterPersons, id_of<RecordId>(1)).value() == "P1\n");
  CHECK(store.get(kReplacedRecords, id_of<EncounterId>(1)).value() == id.hex() + "\n");
  CHECK(store.get(kBills, id_of<Commitment>(1)).value()->stripped == id_of<Hash>(3));
  CHECK(store.get(kBills, id_of<Commitment>(4)).value()->bill == id_of<Hash>(5));
  CHECK(store.get(kStaysOfBills, id_of<Salt>(1)).value()->number == "ZY-1");
  CHECK(store.get(kHeldPolicies, id_of<PolicyId>(1)).value()->reason == kNote.reason);
  CHECK(store.has(kHeldClaims, id_of<ClaimId>(1)));
  CHECK(store.has(kClosedCases, id_of<ClaimId>(1)));
  CHECK(question_of(store, id_of<Commitment>(1))->question.question == "person");
  CHECK(store.scan_of(kBillOrders, id_of<ClaimId>(1), 9)->at(0).value.prepared == TimeMs{0x1234});
  const CommitmentOpenings openings(store);
  CHECK(openings.find(id_of<Commitment>(2))->file.content == kept_decision().file.content);
  CHECK(openings.accumulator(id_of<Commitment>(3))->amount == 60'000);
  CHECK(openings.sum(id_of<GroupElement>(2))->amount == 8);
  const auto pending = PendingDecisions::open(store).value();
  CHECK(pending->find(kProposal).has_value());
  CHECK(store.get(kAskedReporters, decision_id(id_of<ClaimId>(1), 12)).value() == TimeMs{5'000});
  for (const KeptForm& one : kept_forms().forms) {
    CHECK(ConsentForms(store).find(commitment_of(one))->form.person == one.form.person);
  }
  CHECK(store.has(kCodes, id));
  CHECK(store.get(kWrongCodes, id).value()->count == 3);
}

TEST_CASE("old files: each of them is a row afterwards, and the folders are away", "[node]") {
  const Data data;
  write_old_files(data);
  const auto store = data.open();
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  check_imported(*store);
  // What an earlier program does first.
  CHECK_FALSE(vault::SealedDirectory::open(data.path + "/openings", "openings", data.key.clone())
                  .has_value());
  for (const auto& old : tables_of_old_folders()) {
    CHECK_FALSE(fs::is_directory(fs::path(data.path) / old.first));
    CHECK(fs::exists(fs::path(data.path) / "old-files" / old.first));
  }
}

TEST_CASE("old files: an interrupted import leaves no row that a file has no more", "[node]") {
  const Data data;
  write_old_files(data);
  const auto store = data.open();
  // As after a stop in the middle, after which the earlier program ended a review.
  store->put(kHeldPolicies, id_of<PolicyId>(7), kNote);
  store->put(kPersons, id_of<Hash>(1), std::string("an older number"));
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  check_imported(*store);
  CHECK_FALSE(store->has(kHeldPolicies, id_of<PolicyId>(7)));
}

TEST_CASE("old files: a folder that comes back with a backup changes no row", "[node]") {
  const Data data;
  write_old_files(data);
  const auto store = data.open();
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  store->put(kPersons, id_of<Hash>(1), std::string("330200199001015678"));
  const auto back = data.folder("recipients");
  REQUIRE(back.put(id_of<Hash>(1).hex(), as_bytes("330200199001011234")).has_value());
  REQUIRE(back.put(id_of<Hash>(8).hex(), as_bytes("330200199001019999")).has_value());
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  CHECK(store->get(kPersons, id_of<Hash>(1)).value() == "330200199001015678");
  CHECK(store->get(kPersons, id_of<Hash>(8)).value() == "330200199001019999");
}

TEST_CASE("old files: a backup that comes to a new store removes no row", "[node]") {
  const Data data;
  const auto store = data.open();
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  store->put(kPersons, id_of<Hash>(7), std::string("330200199001015678"));
  fs::remove(data.path + "/openings");  // as `baolian restore` does
  write_old_files(data);
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  CHECK(store->has(kPersons, id_of<Hash>(7)));
  check_imported(*store);
}

/// The files of the store whose names contain this text.
std::vector<fs::path> store_files(const std::string& directory, std::string_view part) {
  std::vector<fs::path> out;
  for (const auto& file : fs::directory_iterator(directory)) {
    if (file.path().filename().string().find(part) != std::string::npos) out.push_back(file.path());
  }
  REQUIRE_FALSE(out.empty());
  return out;
}

void check_refused(const Data& data, const std::string& directory) {
  const auto opened = LocalStore::open(directory, data.key.clone());
  REQUIRE_FALSE(opened.has_value());
  CHECK(opened.error().context.find("restore BACKUP --missing") != std::string::npos);
}

TEST_CASE("local store: a damaged log of a crashed node is no empty one", "[node]") {
  const Data data;
  const auto store = data.open();
  for (std::uint8_t i = 1; i <= 20; ++i) store->put(kHeldPolicies, id_of<PolicyId>(i), kNote);
  const std::string crashed = data.path + "/crashed";
  REQUIRE(store->rows().copy_to(crashed).has_value());
  const std::string log = store_files(crashed, ".log").front().string();
  Bytes bytes = files::read_file(log).value();
  bytes.at(bytes.size() / 2) ^= 1;
  REQUIRE(files::replace_file(log, bytes).has_value());
  check_refused(data, crashed);
}

TEST_CASE("local store: without one of its files it is refused each time", "[node]") {
  const Data data;
  const std::string part = GENERATE("CURRENT", "MANIFEST", ".log", ".sst", ".blob");
  CAPTURE(part);
  data.open()->put(kPersons, id_of<Hash>(1), std::string(2'000, '1'));
  const std::string local = data.path + "/local";
  for (const fs::path& file : store_files(local, part)) fs::remove(file);
  check_refused(data, local);
  check_refused(data, local);
}

TEST_CASE("local store: a copy opens also if the log was empty, but not if it was lost", "[node]") {
  const Data data;
  const auto store = data.open();
  store->put(kHeldPolicies, id_of<PolicyId>(1), kNote);
  std::atomic<bool> stop = false;
  REQUIRE(store->rows().rewrite_files(stop).has_value());
  const std::string copy = data.path + "/copy";
  REQUIRE(store->rows().copy_to(copy).has_value());
  for (int start = 0; start < 2; ++start) {
    const auto opened = LocalStore::open(copy, data.key.clone());
    REQUIRE(opened.has_value());
    CHECK((*opened)->has(kHeldPolicies, id_of<PolicyId>(1)));
    CHECK_FALSE(fs::exists(copy + ledger::RowStore::kEmptyLog));  // it would hide a later loss
  }
  store->put(kHeldPolicies, id_of<PolicyId>(2), kNote);
  for (const fs::path& log : store_files(data.path + "/local", ".log")) fs::remove(log);
  CHECK_FALSE(store->rows().copy_to(data.path + "/second").has_value());
}

TEST_CASE("local store: after a stop no row is only in the log", "[node]") {
  const Data data;
  data.open()->put(kHeldPolicies, id_of<PolicyId>(1), kNote);
  for (const fs::path& log : store_files(data.path + "/local", ".log")) fs::resize_file(log, 0);
  CHECK(data.open()->has(kHeldPolicies, id_of<PolicyId>(1)));
}

TEST_CASE("local store: a row that cannot be read is a problem of the store", "[node]") {
  const Data data;
  data.open()->put(kPersons, id_of<Hash>(1), std::string(2'000, '1'));
  const std::string blob = store_files(data.path + "/local", ".blob").front().string();
  Bytes bytes = files::read_file(blob).value();
  bytes.at(bytes.size() / 2) ^= 1;
  REQUIRE(files::replace_file(blob, bytes).has_value());
  const auto store = data.open();
  CHECK_FALSE(store->rows().problem().has_value());
  CHECK_FALSE(store->get(kPersons, id_of<Hash>(1)).has_value());
  CHECK(store->rows().problem().has_value());
}

TEST_CASE("old files: they stay until the given time is 30 days later", "[node]") {
  constexpr std::uint64_t kOneDayMs = 86'400'000;
  const Data data;
  fs::create_directory(data.path + "/old-files");
  remove_expired_files(data.path, wall_clock() + 29 * kOneDayMs);
  CHECK(fs::exists(data.path + "/old-files"));
  remove_expired_files(data.path, wall_clock() + 31 * kOneDayMs);
  CHECK_FALSE(fs::exists(data.path + "/old-files"));
}

TEST_CASE("local store: an emptied folder is a lost store", "[node]") {
  const Data data;
  REQUIRE(open_local_store(data.path, data.key, TimeMs{1}).has_value());
  fs::remove_all(data.path + "/local");
  fs::create_directory(data.path + "/local");
  CHECK(lost_at(*open_local_store(data.path, data.key, TimeMs{2}).value()) == TimeMs{2});
}

TEST_CASE("local store: a stop before its first row leaves none", "[node]") {
  const Data data;
  fs::create_directory(data.path + "/local.new");
  REQUIRE(files::create_file(data.path + "/local.new/CURRENT", as_bytes("MANIFEST-000001\n")));
  const auto store = data.open();
  store->put(kHeldPolicies, id_of<PolicyId>(1), kNote);
  CHECK_FALSE(fs::exists(data.path + "/local.new"));
}

TEST_CASE("local store: it is noticed that a store is gone", "[node]") {
  const Data data;
  CHECK_FALSE(is_store_lost(data.path));  // a new node
  REQUIRE(import_old_files(data.path, *data.open(), data.key).has_value());
  CHECK_FALSE(is_store_lost(data.path));
  fs::remove_all(data.path + "/local");
  CHECK(is_store_lost(data.path));
  const auto store = open_local_store(data.path, data.key, TimeMs{1000}).value();
  CHECK(loss_warning(*store).has_value());
}

TEST_CASE("old files: a damaged file stops the start only if staff must decide its claims",
          "[node]") {
  const Data data;
  write_old_files(data);
  const std::string name = id_of<Hash>(1).hex() + ".sealed";
  const std::string person = data.path + "/recipients/" + name;
  const std::string policy = data.path + "/staff-reviews/policy-" + name;
  const Bytes whole = files::read_file(policy).value();
  REQUIRE(files::replace_file(person, as_bytes("damaged")).has_value());
  REQUIRE(files::replace_file(policy, as_bytes("damaged")).has_value());
  const auto store = data.open();
  const auto stopped = import_old_files(data.path, *store, data.key);
  REQUIRE_FALSE(stopped.has_value());
  CHECK(stopped.error().context.find("staff-reviews/policy-") != std::string::npos);
  REQUIRE(files::replace_file(policy, whole).has_value());
  REQUIRE(import_old_files(data.path, *store, data.key).has_value());
  CHECK(store->has(kHeldPolicies, id_of<PolicyId>(1)));
  CHECK_FALSE(store->has(kPersons, id_of<Hash>(1)));
}

TEST_CASE("local store: a command gets a copy from the running node", "[node]") {
  const Data data;
  const auto store = data.open();
  store->put(kHeldPolicies, id_of<PolicyId>(1), kNote);
  TimeMs now;
  Reconciler reconciler([&] { return now; });
  const StoreCopier copier(reconciler, *store, data.path);
  auto wanted = std::async(std::launch::async, [&] { return request_store_copy(data.path); });
  while (wanted.wait_for(std::chrono::milliseconds(10)) != std::future_status::ready) {
    now = now + 1'000;
    reconciler.run_due();
  }
  const auto copy = wanted.get();
  REQUIRE(copy.has_value());
  store->put(kHeldPolicies, id_of<PolicyId>(2), kNote);
  const auto copied = ledger::RowStore::open(*copy, ledger::RowStore::Access::read).value();
  CHECK(copied->has(row_key(kHeldPolicies, id_of<PolicyId>(1))));
  CHECK_FALSE(copied->has(row_key(kHeldPolicies, id_of<PolicyId>(2))));
}

}  // namespace
}  // namespace baolian::node
