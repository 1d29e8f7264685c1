#include "node/claims/common/claim_work.h"

#include "ledger/fixture.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using claims::Step;
using claims::StepKind;
using ledger::test::numbered;

struct Worker {
  TimeMs now{1'000'000};
  std::optional<TimeMs> hospital_since = TimeMs{1};
  InstitutionId hospital = numbered<InstitutionId>(1);
  Reconciler reconciler{[this] { return now; }};
  ClaimWork work{reconciler, [this](const InstitutionId&) { return hospital_since; }};
  std::vector<ClaimId> advanced;
  std::size_t begun = 0;
  ClaimId claim = numbered<ClaimId>(1);
  std::vector<Step> steps = {{.kind = StepKind::decide, .when_back = hospital}};

  Worker() {
    const auto advance = [this](const ClaimId& id) {
      advanced.push_back(id);
      begun += work.plan(id, steps).size();
    };
    work.set_handlers({[] {}, advance});
  }
  void comes_back(TimeMs since) {
    hospital_since = since;
    reconciler.on_online(hospital);
  }
  bool begins() { return !work.plan(claim, steps).empty(); }
  void fails() { work.end({claim, steps[0].kind}, fail(Errc::busy, "not now")); }
  /// Does what is due. Returns the number of attempts that began.
  std::size_t turn(std::uint64_t later_ms = 0) {
    now = now + later_ms;
    reconciler.run_due();
    return std::exchange(begun, 0);
  }
};

TEST_CASE("a step has one attempt at a time, and pauses that double", "[node][steps]") {
  Worker worker;
  CHECK(worker.begins());
  CHECK_FALSE(worker.begins());
  for (const std::uint64_t pause : {1'000U, 2'000U, 4'000U}) {
    worker.fails();
    CHECK(worker.turn(pause - 1) == 0);
    CHECK_FALSE(worker.begins());  // an event does not end the pause
    CHECK(worker.turn(1) == 1);
  }
  CHECK(worker.work.note_of(worker.claim)->attempts == 3);
  CHECK(worker.work.note_of(worker.claim)->reason == "busy: not now");
}

TEST_CASE("the end of an attempt wakes the thread that begins the next step", "[node][steps]") {
  Worker worker;
  REQUIRE(worker.begins());
  worker.turn();
  CHECK(worker.advanced.empty());
  worker.work.end({worker.claim, StepKind::decide}, ok());
  worker.turn();
  CHECK(worker.advanced == std::vector{worker.claim});
}

TEST_CASE("a step that is owed again begins anew", "[node][steps]") {
  Worker worker;
  REQUIRE(worker.begins());
  CHECK(worker.work.plan(worker.claim, {}).empty());
  CHECK(worker.work.count(StepKind::decide) == 1);  // its attempt has not ended
  worker.fails();
  CHECK(worker.work.plan(worker.claim, {}).empty());
  CHECK(worker.work.count(StepKind::decide) == 0);
  CHECK_FALSE(worker.work.note_of(worker.claim).has_value());
  CHECK(worker.begins());
}

TEST_CASE("a corrected bill does not inherit the pause of the earlier one", "[node][steps]") {
  Worker worker;
  REQUIRE(worker.begins());
  ++worker.steps[0].version;
  CHECK_FALSE(worker.begins());
  worker.work.end({worker.claim, StepKind::decide}, ok(), claims::kNever);
  REQUIRE(worker.turn() == 1);
  worker.fails();
  CHECK(worker.turn(999) == 0);
  CHECK(worker.turn(1) == 1);
}

TEST_CASE("a step waits for its time and says why", "[node][steps]") {
  Worker worker;
  worker.steps[0].from = worker.now + 5'000;
  worker.steps[0].waits_for = "another payer";
  CHECK_FALSE(worker.begins());
  CHECK(worker.work.note_of(worker.claim)->reason == "another payer");
  CHECK(worker.turn(4'999) == 0);
  CHECK(worker.turn(1) == 1);
}

TEST_CASE("the return of a node ends a pause, its presence does not", "[node][steps]") {
  Worker worker;
  REQUIRE(worker.begins());
  worker.work.end({worker.claim, StepKind::decide}, ok(), claims::kNever);
  CHECK(worker.turn(60'000) == 0);
  worker.hospital_since.reset();
  CHECK(worker.turn(60'000) == 0);
  worker.comes_back(worker.now);
  CHECK(worker.turn() == 1);
  worker.comes_back(worker.now + 1);  // away and back during the attempt
  worker.work.end({worker.claim, StepKind::decide}, ok(), claims::kNever);
  CHECK(worker.turn() == 1);
}

TEST_CASE("thousands of claims that wait go on two hundred a second", "[node][steps]") {
  Worker worker;
  worker.hospital_since.reset();
  for (std::uint64_t i = 0; i < 250; ++i) {
    worker.claim = numbered<ClaimId>(i);
    REQUIRE(worker.begins());
    worker.work.end({worker.claim, StepKind::decide}, ok(), claims::kNever);
  }
  CHECK(worker.turn() == 0);
  worker.comes_back(worker.now);
  CHECK(worker.turn() == 1);
  worker.work.enqueue_paced(numbered<InstitutionId>(2), numbered<ClaimId>(1'000));
  CHECK(worker.turn() == 1);  // another hospital does not wait for them
  CHECK(worker.turn(500) == 100);
  CHECK(worker.turn(1'000) == 149);
}

TEST_CASE("a paid claim does not wait for the looks at a bulk", "[node][steps]") {
  Worker worker;
  worker.work.enqueue_paced(worker.hospital, numbered<ClaimId>(0));
  for (std::uint64_t i = 1; i <= 100; ++i) worker.work.enqueue(numbered<ClaimId>(i));
  worker.work.enqueue_first(numbered<ClaimId>(50));
  worker.turn();
  CHECK(worker.advanced.at(0) == numbered<ClaimId>(50));
  CHECK(worker.advanced.at(1) != numbered<ClaimId>(0));
}

TEST_CASE("steps do not wait for a clock that was ahead", "[node][steps]") {
  Worker worker;
  REQUIRE(worker.begins());
  worker.fails();
  CHECK(worker.turn() == 0);
  worker.now = TimeMs{1'000};
  CHECK(worker.turn() == 1);
}

TEST_CASE("the node leaves a signed decision to the adjuster who waits for it", "[node][steps]") {
  Worker worker;
  worker.steps = {{.kind = StepKind::post_signed}, {.kind = StepKind::review}};
  worker.work.begin({worker.claim, StepKind::post_signed});
  CHECK_FALSE(worker.begins());
  worker.fails();
  worker.steps.erase(worker.steps.begin());  // it was dropped
  CHECK(worker.turn() == 0);
  CHECK(worker.work.note_of(worker.claim)->reason == "busy: not now");
}

TEST_CASE("a planned step is taken once", "[node][steps]") {
  Worker worker;
  const StepId step{worker.claim, StepKind::decide};
  CHECK_FALSE(worker.work.take_planned(step));
  REQUIRE(worker.begins());
  CHECK(worker.work.take_planned(step));
  CHECK_FALSE(worker.work.take_planned(step));
}

TEST_CASE("the status shows a failed step until an event ends it", "[node][steps]") {
  Worker worker;
  REQUIRE(worker.begins());
  worker.fails();
  worker.turn();
  CHECK(worker.reconciler.status().back().waits_for == "decide: busy: not now");
  worker.steps.clear();
  CHECK_FALSE(worker.begins());
  worker.turn();
  CHECK(worker.reconciler.status().back().waiting == 0);
}

TEST_CASE("the third failure of a step is a warning, a wait for others is none", "[node][steps]") {
  const auto warns = [](StepKind kind, Errc code, int attempts) {
    Worker worker;
    if (kind != StepKind::decide) worker.steps = {{.kind = kind}};
    REQUIRE(worker.begins());
    for (int i = 0; i < attempts; ++i) {
      worker.work.end({worker.claim, kind}, fail(code, "no"));
      worker.turn();
      REQUIRE(worker.turn(60'000) == 1);
    }
    return worker.reconciler.status().back().is_failing;
  };
  CHECK(warns(StepKind::decide, Errc::vault_corrupt, 3));
  CHECK(warns(StepKind::order_payment, Errc::not_found, 3));
  CHECK(warns(StepKind::send_letter, Errc::timed_out, 3));
  CHECK_FALSE(warns(StepKind::decide, Errc::vault_corrupt, 2));
  CHECK_FALSE(warns(StepKind::decide, Errc::timed_out, 3));
  CHECK_FALSE(warns(StepKind::send_letter, Errc::not_certified, 3));
}

TEST_CASE("the status shows a record that a running custodian does not send", "[node][steps]") {
  Worker worker;
  worker.steps[0].kind = StepKind::request_record;
  REQUIRE(worker.begins());
  for (const std::size_t waiting : {0U, 1U}) {
    worker.work.end({worker.claim, StepKind::request_record}, ok());
    REQUIRE(worker.turn(60'000) == 1);
    CHECK(worker.reconciler.status().back().waiting == waiting);
  }
}

}  // namespace
}  // namespace baolian::node
