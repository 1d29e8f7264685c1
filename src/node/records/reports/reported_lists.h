/// The reported accesses in a person's list. Only authorities get the pseudonyms of other
/// institutions, so a hospital's counter lists only its own reports.
///
/// Threads: safe for concurrent use; not for the event loop.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "node/records/reports/misreported_rows.h"

namespace baolian::node {

/// Members of an answer with a person's list, for ApiRoute::answer.
inline constexpr const char* kReportedMembers =
    " reported?:[ReportedRow] reported_listed?:int reported_more_from_ms?:int "
    "systems?:[ReportingSystem] hospitals_without_log?:int";

nlohmann::json reported_row_json(const Services& services, const FoundRow& found);
nlohmann::json system_json(const Services& services, const contracts::AccessSourceState& source);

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
  /// Adds kReportedMembers, and what the list lacks to "left_out". Without `with_listed`, rows of
  /// searches are only counted.
  void add_to(nlohmann::json& answer, const List& list, bool with_listed) const;

 private:
  const Services& services_;
  ReportIndex& index_;
};

}  // namespace baolian::node
