/// Maps claims, encounters and bills to persons, because the chain has only pseudonyms.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "contracts/types.h"
#include "core/ids.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class ClaimantIndex {
 public:
  /// `store` outlives this object.
  explicit ClaimantIndex(const LocalStore& store) : store_(store) {}

  /// Stores the person of a claim, encounter or bill durably. Replaces another person, because a
  /// hospital may correct whose stay it was.
  template <typename Id>
  void keep(const Id& of, const std::string& person) const {
    keep_number(contracts::id_cast<Hash>(of), person, /*is_synced=*/true);
  }
  /// The same, but durable only with the next LocalStore::commit().
  template <typename Id>
  void keep_later(const Id& of, const std::string& person) const {
    keep_number(contracts::id_cast<Hash>(of), person, /*is_synced=*/false);
  }
  /// Returns: Errc::not_found, and the errors of LocalStore::get().
  template <typename Id>
  Result<std::string> get(const Id& of) const {
    return find_number(contracts::id_cast<Hash>(of));
  }
  /// Returns only Errc::not_found: a row that cannot be read throws UnreadableRow.
  template <typename Id>
  Result<std::string> find(const Id& of) const {
    Result<std::string> out = get(of);
    if (!out && out.error().code != Errc::not_found) throw UnreadableRow(out.error());
    return out;
  }

  /// Records of a report that the hospital corrects. They and those of all earlier reports of this
  /// stay now concern this person, too. Returns: as LocalStore::get().
  Result<void> keep_corrected(const EncounterId& stay, const std::vector<RecordId>& records,
                              const std::string& person) const;
  /// The person of the newest report of the stay that this record belongs to; empty if there is no
  /// later one. Earlier programs kept the persons of all later reports.
  Result<std::set<std::string>> later_persons(const RecordId& record) const;
  /// Whether a later report names another person than this bill does. True if that is unknown.
  bool is_of_other_person(const EncounterId& stay, const RecordId& bill) const;
  /// The persons of later reports, by record.
  Result<std::map<RecordId, std::set<std::string>>> corrected() const;

 private:
  void keep_number(const Hash& of, const std::string& person, bool is_synced) const;
  Result<std::string> find_number(const Hash& of) const;

  const LocalStore& store_;
};

}  // namespace baolian::node
