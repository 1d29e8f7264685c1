/// move_closed_cases(). An answer's number is the time of the old row, so a row that a backup
/// brings back gives the same answer again, and does not overtake a later one.
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/payout_cases.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

constexpr std::size_t kClosedCasesAtOnce = 1'000;

/// `complete` adds to the answer what its table means, and returns the cause.
template <typename Key, typename Complete>
Result<void> move_notes(const LocalStore& store, const Table<Key, StaffNote>& table,
                        const Complete& complete) {
  std::optional<Key> after;
  for (;;) {
    TRY(const auto rows, store.scan(table, after, kClosedCasesAtOnce));
    if (rows.empty()) return ok();
    Changes answers;
    Changes erased;
    for (const auto& [key, note] : rows) {
      TaskAnswer answer{
          .choice = kCloseChoice, .note = note.reason, .member = note.by, .at = note.since};
      const Hash cause = complete(key, answer, erased);
      answers.put(kTaskAnswers, {cause, AnswerNumber{note.since.value}}, answer);
      erased.erase(table, key);
    }
    answers.only_new(store.rows());
    answers.add(std::move(erased));
    store.commit(std::move(answers));
    after = rows.back().key;
  }
}

}  // namespace

Result<void> move_closed_cases(const LocalStore& store) {
  const auto by_key = [](const Hash& key, TaskAnswer&, Changes&) { return key; };
  TRY(move_notes(store, kClosedPayoutCases, by_key));
  TRY(move_notes(store, kClosedKeptCases, by_key));
  return move_notes(store, kClosedCases,
                    [&store](const ClaimId& claim, TaskAnswer& answer, Changes& erased) {
                      if (store.has(kSamePersons, claim)) answer.choice = kSamePersonChoice;
                      erased.erase(kSamePersons, claim);
                      return correction_cause(claim);
                    });
}

}  // namespace baolian::node
