#include "node/claims/common/journal.h"

#include <algorithm>

#include "core/assert.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::node {
namespace {

Hash key_of_bank_reference(const std::string& reference) {
  return crypto::digest({as_bytes("reference"), as_bytes(normalized(reference))});
}

}  // namespace

Result<std::vector<JournalEntry>> entries_with(const LocalStore& store,
                                               const std::string& reference) {
  TRY(const auto keys, store.keys_of(kJournalByReference, {key_of_bank_reference(reference)}));
  std::vector<JournalEntry> out;
  for (const auto& key : keys) {
    TRY(auto entry, store.get(kJournal, key.second));
    if (entry) out.push_back(*std::move(entry));
  }
  return out;
}

Result<std::vector<JournalEntry>> journal_of(const LocalStore& store, const Hash& subject) {
  TRY(auto rows, store.scan_of(kJournal, subject));
  std::vector<JournalEntry> out;
  out.reserve(rows.size());
  for (auto& row : rows) out.push_back(std::move(row.value));
  std::ranges::stable_sort(out, {}, &JournalEntry::at);
  return out;
}

Result<std::optional<JournalEntry>> find_entry_of(const LocalStore& store, const Hash& subject,
                                                  const Hash& id) {
  return store.get(kJournal, {subject, id});
}

bool book(const LocalStore& store, const JournalEntry& entry, Changes& changes) {
  ASSERT(entry.debit != entry.credit);
  const JournalKey key{entry.subject, entry.id};
  if (store.has(kJournal, key)) return false;
  changes.put(kJournal, key, entry);
  changes.put(kJournalByTime, {entry.at, key}, Mark());
  if (!entry.receipt && !entry.reference.empty())
    changes.put(kJournalByReference, {key_of_bank_reference(entry.reference), key}, Mark());
  return true;
}

JournalEntry reversing(const JournalEntry& wrong, TimeMs at, const MemberId& member) {
  JournalEntry out = wrong;
  out.id = crypto::digest({as_bytes("reversal"), wrong.id.view()});
  out.at = std::max(at, wrong.at + 1);
  out.member = member;
  std::swap(out.debit, out.credit);
  out.reverses = wrong.id;
  return out;
}

std::int64_t credit_balance(const std::vector<JournalEntry>& entries, JournalAccount account) {
  std::int64_t out = 0;
  for (const JournalEntry& one : entries) {
    const auto amount = static_cast<std::int64_t>(one.amount);
    if (one.credit == account) out += amount;
    if (one.debit == account) out -= amount;
  }
  return out;
}

}  // namespace baolian::node
