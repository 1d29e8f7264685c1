/// The task `recovering`: when it opens, what it holds, and what ends it.
#include "node/consortium/maintenance/recovering.h"

#include "contracts/state_keys.h"
#include "core/file.h"
#include "crypto/random.h"
#include "node/consortium/maintenance/old_pauses.h"
#include "node/erasure/erasure_tasks.h"
#include "node/hospital_node.h"
#include "node/runtime/store/old_files.h"
#include "node/runtime/store/store_history.h"
#include "node/runtime/tables/erasure_request_tables.h"

namespace baolian::node::test {
namespace {

struct RestoredHospital {
  HospitalNode hospital;
  const Services& services = hospital.services();
  bool has_caught_up = true;
  Recovering recovering{services, [this] { return has_caught_up; }};
  const TaskKind& kind = *services.tasks.kind_named(kRecovering);

  void restore(const Restore& one) const {
    Changes changes;
    note_restore(changes, one);
    services.store.commit(std::move(changes));
  }
  bool holds(Held action, const Hash& subject = {}) const {
    return services.tasks.holds(action, subject).value();
  }
  Hash fingerprint() const {
    return services.tasks.fingerprint(*services.tasks.detailed_task(kind, {}).value()).value();
  }
  Result<TaskAnswer> accept(const Hash& shown) const {
    const net::HttpRequest http;
    const nlohmann::json body;
    // A task reads nothing of the node's other parts.
    const auto& parts = reinterpret_cast<const ApiParts&>(http);
    const auto member = member_by_id(services.state(), services.self, services.vault_member);
    return services.tasks.answer({services, parts, http, body, member.value(), {}}, kind, {},
                                 {.fingerprint = shown});
  }
  Hash report_at(TimeMs time) {
    const auto id = crypto::random_id<EncounterId>();
    contracts::EncounterState stay;
    stay.reporter = services.self;
    stay.reported_at = time;
    stay.payload.version = 1;
    hospital.write(contracts::keys::encounter(id), stay);
    return as_subject(id);
  }
};

TEST_CASE("recovering holds payments, erasures and earlier stays until it is accepted") {
  RestoredHospital node;
  const Hash earlier = node.report_at(TimeMs{1'999});
  const Hash later = node.report_at(TimeMs{2'000});
  const std::array always = {Held::decision, Held::bank_order, Held::erasure, Held::destruction,
                             Held::region_account};
  CHECK_FALSE(node.holds(Held::erasure));
  node.restore({TimeMs{1'000}, TimeMs{2'000}});
  for (const Held action : always) CHECK(node.holds(action, later));
  for (const Held action : {Held::report, Held::refund}) {
    CHECK(node.holds(action, earlier));
    CHECK_FALSE(node.holds(action, later));
  }
  CHECK_FALSE(node.holds(Held::countersignature, earlier));
  CHECK(node.recovering.warning().has_value());

  REQUIRE(node.accept(node.fingerprint()).has_value());
  for (const Held action : always) CHECK_FALSE(node.holds(action, later));
  CHECK_FALSE(node.holds(Held::refund, earlier));
  CHECK_FALSE(node.recovering.warning().has_value());
  CHECK(last_restore(node.services.store).value() == TimeMs{2'000});
}

TEST_CASE("recovering ends only on the facts that were shown, once the node has caught up") {
  RestoredHospital node;
  std::int64_t due = 100;
  int readings = 0;
  int effects = 0;
  node.recovering.add({.facts = [&](const Restore&) -> Result<std::vector<TaskFact>> {
                         ++readings;
                         return std::vector{TaskFact{.name = "money_due", .fen = due}};
                       },
                       .on_accept = [&](const Restore&) -> Result<Changes> {
                         ++effects;
                         return Changes();
                       }});
  node.restore({TimeMs{1'000}, TimeMs{2'000}});
  CHECK(node.holds(Held::decision));
  CHECK(readings == 0);
  node.has_caught_up = false;
  CHECK(node.accept(node.fingerprint()).error().code == Errc::busy);
  node.has_caught_up = true;
  const Hash outdated = node.fingerprint();
  due = 200;
  CHECK(node.accept(outdated).error().code == Errc::request_conflict);
  const Hash shown = node.fingerprint();
  REQUIRE(node.accept(shown).has_value());

  // The next backup has that answer.
  node.restore({TimeMs{3'000}, TimeMs{4'000}});
  REQUIRE(node.accept(shown).has_value());
  CHECK(node.holds(Held::decision));
  CHECK(effects == 1);
}

TEST_CASE("a backup shortens the lost period only if it is from before the loss") {
  RestoredHospital node;
  const LocalStore& store = node.services.store;
  const auto lacks_since = [&](std::uint64_t backup, std::uint64_t now) {
    store.commit(note_added_rows(store, {TimeMs{backup}, TimeMs{now}}).value());
    const Restore open = open_restore(store).value().value();
    CHECK(open.restored_at == TimeMs{now});
    return open.backup_at.value;
  };
  node.restore({.restored_at = TimeMs{100}});
  CHECK(lacks_since(110, 120) == 0);
  CHECK(lacks_since(50, 130) == 50);
  CHECK(lacks_since(20, 140) == 50);
  store.commit(accept_restores(store).value());
  CHECK(lacks_since(90, 150) == 90);
}

TEST_CASE("a restore and a lost store are noted at the next start") {
  const RestoredHospital node;
  const std::string data = node.hospital.path("restored");
  const auto start = [&](std::uint64_t now) {
    const auto store = open_local_store(data, node.hospital.kek(), TimeMs{now}).value();
    const auto open = open_restore(*store).value();
    if (open) store->commit(accept_restores(*store).value());
    return open ? std::optional(open->backup_at.value) : std::nullopt;
  };
  REQUIRE(files::make_directory(data).has_value());
  CHECK(start(10) == std::nullopt);
  REQUIRE(note_restored_store(data, TimeMs{5}).has_value());
  CHECK(start(20) == 5U);
  CHECK(start(30) == std::nullopt);
  for (const std::uint64_t copied : {25U, 15U}) REQUIRE(note_restored_rows(data, TimeMs{copied}));
  CHECK(start(40) == 25U);
  std::filesystem::remove_all(data + "/local");
  CHECK(start(50) == 0U);
}

TEST_CASE("a hospital's pause of release 0.4 opens the task only if it still held something") {
  constexpr Table<TimeMs, Mark> kPauses{193, "payout_pauses", TableClass::transient};
  RestoredHospital node;
  const LocalStore& store = node.services.store;
  const TimeMs backup{1'000};
  const TimeMs loss{2'000};
  store.put(kPauses, loss, Mark());
  store.put(kStoreGaps, {backup, loss}, Mark());
  node.report_at(TimeMs{500});
  TasksOfPerson person{.old_loss = loss};
  bool is_open = true;
  SECTION("nothing is missing") { is_open = false; }
  SECTION("a bill is missing") { node.report_at(TimeMs{1'500}); }
  SECTION("an erasure pauses") { person.old_pause_end = node.hospital.clock() + 60'000; }
  SECTION("an erasure was to pause") { person.old_loss = {}; }
  store.put(kErasureTasks, Salt{}, person);
  for (int start = 0; start < 2; ++start) REQUIRE(migrate_pauses(node.services).has_value());
  CHECK(node.holds(Held::erasure) == is_open);
  CHECK(last_restore(store).value() == loss);
  CHECK_FALSE(store.has(kPauses, loss));
  if (is_open) CHECK(open_restore(store).value()->backup_at == backup);
}

}  // namespace
}  // namespace baolian::node::test
