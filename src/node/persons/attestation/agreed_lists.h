/// The bureau's own lists of persons who agreed that an institution may read data about them. A
/// list of a million persons arrives in parts. Each part is one file that is written once.
///
/// Files <digest>.agreed in agreed-lists/:
///
/// | part | size |
/// |---|---|
/// | length of the head | u32, little-endian |
/// | head | canonical AgreedListHead |
/// | persons | 16 bytes each, ascending: first bytes of a keyed hash of Pseudonyms::local() |
/// | seal | 32 bytes: a keyed hash of everything before it |
///
/// The digest covers the content of a part, not the time of its import. Importing the same part
/// again keeps the file with the first time, so that an old list cannot override a later
/// revocation.
#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "attestation/attestation_decision.h"
#include "core/codec.h"
#include "core/result.h"
#include "crypto/secret.h"
#include "vault/storage_keys.h"

namespace baolian::node {

struct AgreedListHead {
  Version<1> version;
  AgreedScope scope;
  TimeMs agreed_at;  ///< start of the day on which the list was made; 0: unknown
  TimeMs taken_at;   ///< time of the newest block at the import
  MemberId officer;
  std::uint32_t persons = 0;

  FIELDS(AgreedListHead){
      FIELD(scope, "to what the persons agreed"),
      FIELD(agreed_at, "when it was drawn up, ms; 0 = not said"),
      FIELD(taken_at, "newest block when it was taken, ms"),
      FIELD(officer, "member who brought it"),
      FIELD(persons, "number of persons"),
  };
};

struct ListHeads {
  static constexpr std::uint32_t kMax = 100;

  Version<1> version;
  std::vector<AgreedListHead> heads;

  FIELDS(ListHeads){FIELD(heads, at_most(kMax), "of the lists that have one person")};
};

/// What stands in a list instead of a child's number: only this guardian has agreed for the child.
inline std::string name_with_guardian(const std::string& child, const std::string& guardian) {
  return child + "GUARDIAN" + guardian;
}

/// What these lists show about their person. Lists without a date count from the first one, so that
/// a later, longer list does not renew a revoked consent.
std::vector<PersonEvidence> evidence_of(const std::vector<AgreedListHead>& lists,
                                        const contracts::SubjectId& subject,
                                        const InstitutionId& attestor);

/// Threads: safe for concurrent use.
class AgreedLists {
 public:
  static constexpr std::size_t kPersonsOfPartMax = 100'000;

  /// Checks every file. Returns: Errc::io_failed; Errc::cannot_open with the name of a damaged file
  /// or one of another node.
  static Result<std::unique_ptr<AgreedLists>> open(const std::string& directory,
                                                   const vault::StorageKeys& key);

  /// Stores a part durably. Repeated persons count once. Sets `head.persons`. Requires: 1 to
  /// kPersonsOfPartMax subjects. Returns: the number of persons in the part; Errc::io_failed.
  Result<std::size_t> add(AgreedListHead head, const std::vector<contracts::SubjectId>& subjects);

  /// Who brought the lists that have the person, and when.
  std::vector<AgreedListHead> heads(const contracts::SubjectId& subject,
                                    const InstitutionId& grantee) const;

 private:
  class Part;
  AgreedLists(std::string directory, Hash key) : directory_(std::move(directory)), key_(key) {}
  Result<void> load(const std::string& name);

  const std::string directory_;
  const Hash key_;
  mutable std::mutex mutex_;  // guards the list; a part never changes
  std::vector<std::shared_ptr<const Part>> parts_;
};

}  // namespace baolian::node
