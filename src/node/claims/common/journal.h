/// The node's cash journal: money has moved only if an entry says so. Each entry has two accounts.
/// None is changed or erased, an id is booked once, and a mistake is reversed.
///
///   a patient pays        debit cash    credit patient
///   the bank pays         debit payee   credit bank
///
/// Threads: whoever books holds a lock for the subject. The functions that read return the errors
/// of LocalStore::get().
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "claims/stay_money.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

/// The first three are the institution's. Each stay or claim has its own of the others.
enum class JournalAccount : std::uint8_t {
  cash = 1,
  bank,
  test_bank,  ///< of the built-in payment service
  patient,
  wrong_person,  ///< whom the bill of a stay named by mistake
  payee,
};
constexpr auto enum_names(JournalAccount) {
  return std::to_array<std::string_view>(
      {"", "cash", "bank", "test_bank", "patient", "wrong_person", "payee"});
}

/// The statement from which an entry of a stay follows.
struct StayReceipt {
  std::int64_t total = 0;
  std::uint32_t bill_version = 0;
  bool came_with_bill = false;
  std::optional<claims::ReceiptMark> mark = {};

  FIELDS(StayReceipt){
      FIELD(total, "paid for the stay in all, less refunds, minor units"),
      FIELD(bill_version, "for which it was stated"),
      FIELD(came_with_bill, "otherwise with `counter leave`"),
      FIELD(mark, "none: no total was stated since protocol version 4"),
  };
};

struct JournalEntry {
  static constexpr std::uint32_t kReferenceBytesMax = 4096;
  Version<1> version{};
  Hash id = {};
  Hash subject = {};
  TimeMs at = {};
  MemberId member = {};
  JournalAccount debit = JournalAccount::cash;
  JournalAccount credit = JournalAccount::patient;
  std::uint64_t amount = 0;
  std::string reference = {};
  std::uint16_t decision = 0;
  Hash reverses = {};
  std::optional<StayReceipt> receipt = {};

  FIELDS(JournalEntry){
      FIELD(id, "unique within the subject; it is part of a row's key"),
      FIELD(subject, "id of the stay or claim"),
      FIELD(at, "when it was booked"),
      FIELD(member, "who stated it; zeros: the node"),
      FIELD(debit, "account"),
      FIELD(credit, "account"),
      FIELD(amount, "minor units; can be 0"),
      FIELD(reference, at_most(kReferenceBytesMax), "of the bank, or of a settlement"),
      FIELD(decision, "its number in the claim; 0 for a stay"),
      FIELD(reverses, "id of the entry that it takes back; zeros: none"),
      FIELD(receipt, "in each entry of a stay"),
  };
};

using JournalKey = std::pair<Hash, Hash>;  ///< subject and id
inline constexpr Table<JournalKey, JournalEntry> kJournal{99, "journal", TableClass::permanent};
inline constexpr Table<std::pair<TimeMs, JournalKey>, Mark> kJournalByTime{104, "journal_by_time",
                                                                           TableClass::permanent};
/// The entries of claims, by the hash of their normalized reference.
inline constexpr Table<std::pair<Hash, JournalKey>, Mark> kJournalByReference{
    187, "journal_by_reference", TableClass::permanent};

/// The entries of claims that have this reference of a bank.
Result<std::vector<JournalEntry>> entries_with(const LocalStore& store,
                                               const std::string& reference);
/// The entries of a stay or claim, the oldest first.
Result<std::vector<JournalEntry>> journal_of(const LocalStore& store, const Hash& subject);
Result<std::optional<JournalEntry>> find_entry_of(const LocalStore& store, const Hash& subject,
                                                  const Hash& id);

/// Adds the entry to `changes`. Returns false, and adds nothing, if its id is booked.
bool book(const LocalStore& store, const JournalEntry& entry, Changes& changes);

/// The entry that takes `wrong` back. Its id follows from that of `wrong`.
JournalEntry reversing(const JournalEntry& wrong, TimeMs at, const MemberId& member);

/// The credits of an account less its debits.
std::int64_t credit_balance(const std::vector<JournalEntry>& entries, JournalAccount account);

}  // namespace baolian::node
