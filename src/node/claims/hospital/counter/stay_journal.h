/// A stay's part of the cash journal, and what the counter knows of its patient
/// (docs/spec/counter.md). A sender states totals, and the journal gets their differences.
///
/// The functions with `services` return the errors of LocalStore::get().
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "claims/patient_account.h"
#include "node/claims/common/journal.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node {

/// Why the journal may lack money of the stay. The next total ends the question.
enum class ReceiptQuestion : std::uint8_t {
  none = 0,
  not_booked,            ///< money has changed hands, and its amount is not known
  cancelled_settlement,  ///< the hospital's own cashier may have paid a 2305 back
};
constexpr auto enum_names(ReceiptQuestion) {
  return std::to_array<std::string_view>({"none", "not_booked", "cancelled_settlement"});
}

struct CounterVisit {
  Version<1> version{};
  std::optional<claims::Departure> departure = {};
  std::optional<std::int64_t> answered_total = {};
  ReceiptQuestion question = ReceiptQuestion::none;
  std::uint32_t cancellations = 0;
  MemberId answered_to = {};
  bool answers_differ = false;

  /// For each answer of `settle` or `reverse`. `total`: none if no money is due.
  void note_answer(const MemberId& member, std::optional<std::int64_t> total);

  FIELDS(CounterVisit){
      FIELD(departure, "none: the patient waits, or never came to the counter"),
      FIELD(answered_total, "what `settle` last said that the patient pays in all, minor units"),
      FIELD(question, "for a clerk"),
      FIELD(cancellations, "calls 2305 that have arrived"),
      FIELD(answered_to, "who got `answered_total`; zeros: several members"),
      FIELD(answers_differ, "since the last entry, another member has got another total"),
  };
};
inline constexpr Table<EncounterId, CounterVisit> kCounterVisits{106, "counter_visits",
                                                                 TableClass::permanent};

/// A total, and who stated it.
struct Booking {
  Hash id = {};
  TimeMs at = {};
  MemberId member = {};
  StayReceipt receipt = {};
  std::string reference = {};
};

/// Does no I/O. Each `money` outlives the account that it is in.
struct StayJournal {
  EncounterId stay = {};
  std::vector<JournalEntry> entries = {};
  CounterVisit visit = {};

  bool has(const Hash& id) const;
  /// The newest statement; all zeros without an entry.
  StayReceipt receipt() const;
  std::int64_t total() const { return receipt().total; }
  /// By how much the total has fallen since it last rose.
  std::int64_t paid_back() const;

  /// Whether the journal may lack money. So it is after a restore has brought back entries that
  /// staff had entered again: the accounts then differ from the stated total.
  bool is_in_question() const;
  /// Whether money cannot be settled until somebody states a total.
  bool lacks_receipt(const claims::StayMoney& money) const;
  /// As if the journal had all the money of the stay.
  claims::PatientAccount as_booked(const claims::StayMoney& money) const;
  /// Unconfirmed without an entry, or with a question.
  claims::PatientAccount account(const claims::StayMoney& money) const;
  /// What the patient has paid in all, once the amount due has changed hands.
  std::int64_t due_total(const claims::StayMoney& money) const;

  /// Adds the entries that bring the accounts to this total, at least one, and ends the question.
  /// Requires: the id is new.
  void book_total(const Booking& booking);
};

Result<StayJournal> read_stay_journal(const Services& services, const EncounterId& stay);

using JournalLock = KeyLocks<EncounterId>::Locked;
/// Held from the reading of a journal until its changes are committed.
JournalLock lock_stay_journal(const EncounterId& stay);
/// The new entries and the visit.
Changes changes_of_journal(const JournalLock& locked, const Services& services,
                           const StayJournal& journal);

/// Differs after each entry, and after the patient has left.
std::string receipt_tag_of(const Services& services, const StayJournal& journal);
Result<std::string> receipt_tag(const Services& services, const EncounterId& stay);
/// nullopt without an entry, or with a question.
Result<std::optional<std::int64_t>> booked_total(const Services& services, const EncounterId& stay);
Result<std::int64_t> paid_back(const Services& services, const EncounterId& stay);
/// A quick test before PatientAccount::needs_next_version().
bool may_need_next_version(const Services& services, const EncounterId& stay);

}  // namespace baolian::node
