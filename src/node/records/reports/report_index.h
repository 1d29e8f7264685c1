/// Finds a person's rows in the reports on the chain. An authority indexes those of all
/// institutions, any other node its own.
///
/// The index has the rows themselves, so a list reads no block. It is a database of its own in
/// `<data>/report-index`: it has only what the chain shows to all, and encryption as in the local
/// store would need more room than the rows. The node makes it again if it is missing.
///
/// Threads: safe for concurrent use.
#pragma once

#include "contracts/records/access_report.h"
#include "ledger/storage/row_store.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct ReportPlace {
  InstitutionId reporter;
  std::string system;
  std::uint64_t number = 0;
  Height height;
  std::uint32_t leaf = 0;

  FIELDS(ReportPlace){
      FIELD(reporter, "whose system it is"),
      FIELD(system, at_most(contracts::kSystemNameMax), "its name"),
      FIELD(number, "of the report"),
      FIELD(height, "of the operation"),
      FIELD(leaf, "of the operation"),
  };
};

struct FoundRow {
  TimeMs time;  ///< minute of the first access
  contracts::ReportedAccess row;
  ReportPlace place;

  /// Its accesses were before this time.
  TimeMs end(std::int16_t utc_offset_minutes) const;
};

struct FoundRows {
  static constexpr std::uint32_t kRowsMax = 20'000;
  std::vector<FoundRow> rows;       ///< in the order of time
  std::optional<TimeMs> more_from;  ///< where a longer list goes on
  bool lacks_blocks = false;        ///< reports are in blocks that the node does not have
};

class ReportIndex {
 public:
  explicit ReportIndex(const Services& services) : services_(services) {}

  bool has_all_reporters() const;
  /// Reads certified blocks for up to a second. Returns whether it has them all.
  Result<bool> follow();
  /// Rows that may have an access with from <= time < to. May ask the evaluators.
  /// Returns: Errc::busy while the index is built; errors of the evaluators and of the disk.
  Result<FoundRows> find(const std::string& person, TimeMs from, TimeMs to);

 private:
  struct Position {
    Version<1> version;
    Height height;
    Height first_lacking;
    std::uint32_t reports = 0;

    FIELDS(Position){
        FIELD(height, "last block that was looked at"),
        FIELD(first_lacking, "first block that could not be read; 0 = none"),
        FIELD(reports, "in the index"),
    };
  };

  std::vector<contracts::AccessSourceState> sources() const;
  Result<void> open() REQUIRES(mutex_);
  Result<void> add_block(Height height, bool takes_all) REQUIRES(mutex_);
  Result<void> add_rows(const InstitutionId& reporter, std::uint32_t day, const Pseudonym& person,
                        std::vector<FoundRow>& out) REQUIRES(mutex_);

  const Services& services_;
  Mutex mutex_;
  std::unique_ptr<ledger::RowStore> rows_ GUARDED_BY(mutex_);  ///< null until there is a report
  Position position_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
