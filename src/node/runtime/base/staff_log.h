/// What members of this institution did in the name of persons, and what they asked about persons
/// where the chain cannot record it. The institution's auditors read it: `baolian audit staff`.
///
/// Persistence: sealed files in staff-log/, named after the number of their first entry. The newest
///              is written again with each entry until it is full.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

struct StaffEntry {
  /// `evidence` begins with this if the action was refused. The reason follows.
  static constexpr std::string_view kRefused = "REFUSED: ";
  TimeMs at;
  MemberId member;
  std::string action;     ///< as the command is called, such as "consent revoke"
  std::string about;      ///< person id, or id of the consent or claim
  std::string evidence;   ///< of an action for a person: number of the form, or another kind
  Commitment commitment;  ///< to that evidence, as on the chain; zeros for a question

  FIELDS(StaffEntry){
      FIELD(at, "by the node's clock, ms"),
      FIELD(member, "who acted or asked"),
      FIELD(action, at_most(32), "as the command is called"),
      FIELD(about, at_most(128), "person id, consent or claim"),
      FIELD(evidence, at_most(192), "number of the form, or its kind"),
      FIELD(commitment, "to the evidence; zeros for a question"),
  };
};

/// Threads: safe for concurrent use.
class StaffLog {
 public:
  static constexpr std::size_t kEntriesOfFile = 256;
  /// An action; `about` is since when, ms.
  static constexpr std::string_view kLost = "entries lost";

  /// Returns: Errc::io_failed, Errc::cannot_open for a damaged newest file.
  static Result<std::unique_ptr<StaffLog>> open(const std::string& directory,
                                                vault::StorageKeys key);

  /// `baolian restore` writes the time of the backup to this file of the directory.
  static constexpr std::string_view kRestoredFrom = "restored-from";
  /// Adds an entry if earlier ones were lost: after a restore, or if a node that ran before finds
  /// no list. `program`: the member for whom it stands. Returns: Errc::io_failed.
  Result<void> begin(const MemberId& program, TimeMs now, bool has_run);
  struct Gap {
    TimeMs from;
    TimeMs to;
  };
  /// When entries were lost that may be of this period. Returns: as read().
  Result<std::vector<Gap>> gaps(TimeMs from, TimeMs to) const;

  /// The entry is durable when the function returns. Returns: Errc::io_failed.
  Result<void> add(StaffEntry entry);
  /// Adds `look` about each person, unless the member has had that entry on this `day`. Returns: as
  /// add().
  Result<void> add_looks(const StaffEntry& look, std::uint32_t day,
                         const std::set<std::string>& persons);

  struct Page {
    std::vector<StaffEntry> entries;
    std::uint64_t next = 0;                ///< continue here; 0: there are no more entries
    std::vector<std::uint64_t> numbers{};  ///< of the entries
  };
  /// Entries with from <= at < to, in the order in which they were added, beginning with entry
  /// number `begin`. Returns: Errc::io_failed, Errc::cannot_open.
  Result<Page> read(std::uint64_t begin, TimeMs from, TimeMs to, std::size_t limit,
                    const std::function<bool(const StaffEntry&)>& fits = {}) const;
  /// The number that the next entry gets.
  std::uint64_t next_number() const;

 private:
  struct Part {
    Version<1> version;
    std::uint64_t first = 0;
    std::vector<StaffEntry> entries;
    NAMED_FIELDS(Part, "StaffLogPart"){
        FIELD(first, "number of the first entry"),
        FIELD(entries, at_most(kEntriesOfFile), "in order of time"),
    };
  };
  StaffLog(vault::SealedDirectory files, std::string directory)
      : files_(std::move(files)), directory_(std::move(directory)) {}
  /// The file that begins with this number, or the next one if it begins with the note of a loss.
  Result<Part> part_from(std::uint64_t first) const;
  /// Requires: mutex_ is held.
  Result<void> append(std::vector<StaffEntry> entries);

  const vault::SealedDirectory files_;
  const std::string directory_;
  bool is_new_ = false;  ///< no file was there
  mutable std::mutex mutex_;
  Part newest_;
  std::set<std::tuple<MemberId, std::string, std::string>> looks_;  ///< of add_looks()
  std::uint32_t day_of_looks_ = 0;
};

}  // namespace baolian::node
