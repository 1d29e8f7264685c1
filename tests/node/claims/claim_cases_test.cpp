#include "node/claims/insurer/cases/claim_cases.h"

#include "ledger/fixture.h"
#include "node/runtime/store/case_answers.h"
#include "node/test_store.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

CaseFacts facts_in_phase(contracts::ClaimPhase phase) {
  CaseFacts out;
  out.rows.id = ledger::test::numbered<ClaimId>(1);
  out.rows.claim.phase = phase;
  return out;
}

/// "kind: choices" of each case.
std::string cases_text(const CaseFacts& facts) {
  std::string out;
  for (const ClaimCase& one : cases_of_claim(facts)) {
    CHECK(std::ranges::count(case_kinds(), one.task.kind, &CaseKind::name) == 1);
    out += (out.empty() ? "" : "; ") + one.task.kind + ":";
    for (const std::string& choice : one.task.choices) out += " " + choice;
  }
  return out;
}

TEST_CASE("a claim that waits for an adjuster is a task", "[cases]") {
  using enum contracts::ClaimPhase;
  CHECK(cases_text(facts_in_phase(filed)).empty());
  CaseFacts facts = facts_in_phase(in_review);
  CHECK(cases_text(facts) == "decision:");
  facts.rows.claim.reviews = 1;
  facts.stop_due = TimeMs{5};
  CHECK(cases_text(facts) == "review_requested:");
  CHECK(cases_of_claim(facts).front().task.facts.back().at_ms == TimeMs{5});

  facts = facts_in_phase(GENERATE(filed, opened));
  facts.rows.may_program_read = false;
  CHECK(cases_text(facts) == "staff_only:");
  facts.rows.claim.phase = withdrawn;
  CHECK(cases_text(facts).empty());
}

TEST_CASE("the choice to ask holds for one version of a doubted bill", "[cases]") {
  CaseFacts facts = facts_in_phase(contracts::ClaimPhase::opened);
  facts.is_bill_doubted = true;
  REQUIRE(cases_text(facts) == "bill_doubted: ask");
  const Hash first = cases_of_claim(facts).front().cause;
  ++facts.rows.claim.payload.version;
  CHECK(cases_of_claim(facts).front().cause != first);
}

TEST_CASE("each case of a payout is a task, and two of them hold bank orders", "[cases]") {
  using enum PayoutCaseKind;
  CaseFacts facts = facts_in_phase(contracts::ClaimPhase::paid);
  for (std::uint8_t number = 1; number < static_cast<std::uint8_t>(possible_death); ++number) {
    const auto kind = static_cast<PayoutCaseKind>(number);
    facts.payouts = {{kind, {}, 16'000, 2'800}};
    const bool holds = kind == paid_without_cover || kind == paid_duplicate;
    facts.orders = {{facts.rows.id, 1, 0}};
    CHECK(cases_text(facts) == std::string(enum_name(kind)) + ": close" +
                                   (holds || kind == overpayment ? " pay_in_full" : ""));
    facts.orders.clear();
    CHECK(cases_text(facts) == std::string(enum_name(kind)) + ": close");
    const StaffTask task = cases_of_claim(facts).front().task;
    CHECK(task.holds == (holds ? std::vector{Held::bank_order} : std::vector<Held>()));
    if (kind == overpayment) CHECK(task.facts.back().fen == 13'200);
  }
  facts.payouts = {{year_differs, {}, 16'000}};
  facts.holds = {{"new_policy_year", {}, "a second policy"}};
  REQUIRE(cases_text(facts) == "held_year: close");
  CHECK(cases_of_claim(facts).front().task.facts.back().text == "a second policy");
}

TEST_CASE("closed cases become answers, also those that a backup brings back", "[cases]") {
  using ledger::test::numbered;
  const ledger::test::TemporaryDirectory directory;
  const auto store = test::open_store(directory.path());
  const StaffNote note{{}, "13,200.00", numbered<MemberId>(7), TimeMs{1'000}};
  const auto same = numbered<ClaimId>(1);
  const auto other = numbered<ClaimId>(2);
  constexpr std::uint64_t kMany = 2'500;
  Changes old;
  for (std::uint64_t i = 1; i <= kMany; ++i) old.put(kClosedPayoutCases, numbered<Hash>(i), note);
  old.put(kClosedKeptCases, numbered<Hash>(kMany + 1), note);
  old.put(kClosedCases, same, note);
  old.put(kClosedCases, other, note);
  old.put(kSamePersons, same, Mark());
  store->commit(std::move(old));
  REQUIRE(move_closed_cases(*store).has_value());

  const auto last = [&](const Hash& cause) {
    return last_answer_to(*store, cause).value().value();
  };
  std::uint64_t answered = 0;
  for (std::uint64_t i = 1; i <= kMany + 2; ++i)
    answered += is_answered(*store, numbered<Hash>(i)) ? 1U : 0U;
  CHECK(answered == kMany + 1);
  const TaskAnswer moved = last(numbered<Hash>(1));
  CHECK(std::tie(moved.note, moved.member, moved.at) == std::tie(note.reason, note.by, note.since));
  CHECK(last(correction_cause(other)).choice == kCloseChoice);
  CHECK(store->keys(kClosedPayoutCases, std::nullopt, 1).value().empty());

  Changes later;
  REQUIRE(add_answer_to(*store, numbered<Hash>(1), {.choice = kNothingToBook}, later).has_value());
  later.put(kClosedPayoutCases, numbered<Hash>(1), note);
  later.put(kClosedCases, same, note);
  store->commit(std::move(later));
  REQUIRE(move_closed_cases(*store).has_value());
  CHECK(last(numbered<Hash>(1)).choice == kNothingToBook);
  CHECK(last(correction_cause(same)).choice == kSamePersonChoice);
}

}  // namespace
}  // namespace baolian::node
