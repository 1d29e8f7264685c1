/// The reported accesses in a person's list. Only authorities get the pseudonyms of other
/// institutions, so a hospital's counter lists only its own reports.
///
/// Threads: safe for concurrent use; not for the event loop.
#pragma once

#include "node/records/reports/misreported_rows.h"
#include "node/records/reports/reported_rows.h"

namespace baolian::node {

v1::ShownReportedRow reported_row(const Services& services, const FoundRow& found);
v1::ShownSystem shown_system(const Services& services, const contracts::AccessSourceState& source);

class ReportedLists {
 public:
  struct List {
    FoundRows found;
    MisreportedRows misreported{};

    /// If so, the person must not be called unknown.
    bool may_have_rows() const { return !found.rows.empty() || found.lacks_blocks; }
  };

  ReportedLists(const Services& services, ReportIndex& index);

  /// Returns: as ReportIndex::find().
  Result<List> find(const std::string& person, TimeMs from, TimeMs to);
  /// Adds what the list lacks to `left_out`. Without `with_listed`, rows of searches are only
  /// counted.
  v1::ReportedAccesses shown(const List& list, bool with_listed,
                             std::vector<v1::LeftOutRow>& left_out) const;

 private:
  const Services& services_;
  ReportIndex& index_;
};

}  // namespace baolian::node
