#include "node/persons/correspondence/letter_store.h"

#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

Changes ending_wait(const Hash& decision, const Letter& letter) {
  Changes out;
  out.erase(kWaitingLetters, decision);
  out.erase(kLettersOfClaims, {letter.claim, decision});
  return out;
}

}  // namespace

void LetterStore::keep(const Hash& decision, const Letter& letter) {
  const std::lock_guard lock(mutex_);
  if (is_given(decision)) return store_.put(kGivenLetters, decision, letter);
  Changes changes;
  changes.put(kWaitingLetters, decision, letter);
  changes.put(kLettersOfClaims, {letter.claim, decision}, Mark());
  store_.commit(std::move(changes));
}

void LetterStore::give(const Hash& decision, const Letter& letter) {
  const std::lock_guard lock(mutex_);
  const bool was_given = is_given(decision);
  if (was_given && !store_.has(kWaitingLetters, decision)) return;
  Changes changes = ending_wait(decision, letter);
  if (!was_given) changes.put(kGivenLetters, decision, letter);
  store_.commit(std::move(changes));
}

void LetterStore::drop(const Hash& decision, const Letter& letter) {
  const std::lock_guard lock(mutex_);
  store_.commit(ending_wait(decision, letter));
}

Result<Letter> LetterStore::find(const Hash& decision) const {
  const std::lock_guard lock(mutex_);
  TRY(std::optional<Letter> letter,
      store_.get(is_given(decision) ? kGivenLetters : kWaitingLetters, decision));
  if (!letter) return fail(Errc::not_found, "no letter of that decision is kept here");
  return *std::move(letter);
}

bool LetterStore::is_waiting(const Hash& decision) const {
  return store_.has(kWaitingLetters, decision) && !is_given(decision);
}

bool LetterStore::is_given(const Hash& decision) const {
  return store_.has(kGivenLetters, decision);
}

Result<std::vector<Hash>> LetterStore::decisions_waiting(const Hash& after,
                                                         std::size_t limit) const {
  std::vector<Hash> out;
  for (Hash last = after; out.size() < limit;) {
    TRY(const std::vector<Hash> more, store_.keys(kWaitingLetters, last, limit - out.size()));
    if (more.empty()) break;
    last = more.back();
    for (const Hash& decision : more) {
      if (!is_given(decision)) out.push_back(decision);
    }
  }
  return out;
}

Result<std::vector<LetterStore::Waiting>> LetterStore::waiting(const Hash& after,
                                                               std::size_t limit) const {
  const std::lock_guard lock(mutex_);  // a full page says that there are more
  TRY(const std::vector<Hash> decisions, decisions_waiting(after, limit));
  std::vector<Waiting> out;
  for (const Hash& decision : decisions) {
    TRY(const std::optional<Letter> letter, store_.get(kWaitingLetters, decision));
    if (!letter) continue;
    out.push_back({decision, letter->claim, letter->number, masked_recipient(letter->person),
                   letter->due, letter->asks_for_papers});
  }
  return out;
}

Result<std::vector<ClaimId>> LetterStore::claims_waiting(
    const std::function<bool(const ClaimId&)>& is_wanted) const {
  TRY(const auto keys, store_.keys(kLettersOfClaims, std::nullopt, LocalStore::kAllRows));
  std::vector<ClaimId> out;
  for (const auto& [claim, decision] : keys) {
    if (is_wanted(claim) && is_waiting(decision)) out.push_back(claim);
  }
  return out;
}

}  // namespace baolian::node
