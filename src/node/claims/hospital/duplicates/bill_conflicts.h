/// Files that may be newer than the reported bill of their stay, and decisions that may rest on
/// other facts (docs/spec/counter.md, "Bills to check"). A sender can ignore a refusal or a
/// warning, so the node lists the stay until a newer bill or a clerk resolves the conflict.
///
/// The functions return the errors of LocalStore::get().
#pragma once

#include <optional>

#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/claims/hospital/duplicates/bill_sender.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {

/// A bill that is to replace another version of its stay. Its conflict is stored before the report
/// and ends after it, so no error or crash in between can hide that the bill is missing.
class Correction {
 public:
  Correction(const Services& services, const EncounterId& stay, const fhir::Discharge& file,
             const BillSender& sender);

  /// `is_unordered`: nothing shows that the bill is newer, and no clerk was asked.
  Result<void> begin(bool is_unordered = false) const;
  /// For a bill that is known to be outdated.
  void forget() const;
  /// Does nothing without begin().
  Result<void> rejected(const std::string& code) const;
  /// `is_new`: it has become a version of the stay. `confirmed`: when a clerk called it the newest.
  Result<void> accepted(bool is_new, std::optional<TimeMs> confirmed) const;
  bool has_begun() const { return services_->store.has(kBillConflicts, key_); }

 private:
  bool follows(const BillConflict& other, TimeMs arrived) const;

  const Services* services_;
  BillConflictKey key_;
  BillConflict row_;
  bool is_attended_;
  bool has_calls_;
};

struct FileOrigin {
  Salt hash;  ///< keyed; a clerk who closes one entry closes no other file's
  MemberId sender;
  TimeMs exported;
};
/// `error`: Errc::rejected if the reader has named no fault of this stay.
void list_unread_file(const Services& services, const EarlierReport& report, const FileOrigin& file,
                      Errc error, Changes& changes);

/// For a refused file that may be about stays which the node cannot name. The entry has no stay
/// number. A sender has one, because a program often repeats one fault in all its files.
/// `may_correct_any`: the file puts all earlier bills in doubt.
Result<void> list_unassigned_file(const Services& services, const MemberId& sender, Errc error,
                                  bool may_correct_any);
/// Whether such an entry is listed.
Result<bool> has_unassigned_file(const Services& services);
/// Whether such a file came after the bill with this record list.
Result<bool> has_later_unassigned_file(const Services& services, const Commitment& list);
/// A bill that waited as a draft counts from then.
void note_draft_arrival(const Services& services, const Commitment& list, TimeMs arrived);

/// For a decision on the newest bill whose insurer states that others may decide on other facts.
/// Does nothing except at the stay's hospital.
void list_other_facts(const Services& services, const EncounterId& stay,
                      const Commitment& decision);
/// Such an entry waits until the chain has its decision, and the stay has a second insurer.
bool is_dormant(const Services& services, const BillConflictKey& key, const BillConflict& row);

struct StayConflicts {
  bool has_refused_file = false;
  bool may_be_older = false;  ///< the reported bill, than the version that it replaced
  bool facts_may_differ = false;
};
Result<StayConflicts> conflicts_of_stay(const Services& services, const EncounterId& stay);

}  // namespace baolian::node
