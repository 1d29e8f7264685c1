/// Rows of access reports that their hospital has since given to another person. The chain keeps
/// them, so a node that lists a person's rows asks their reporters. The question names no person,
/// and the answer only points to rows that every node has.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "node/records/reports/report_index.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {

struct MisreportedRequest {
  Version<kMisreportedRequest> version{};
  RequestId request{};
  TimeMs from{};
  TimeMs to{};

  FIELDS(MisreportedRequest){FIELD(request, "names the reply"), FIELD(from, "of the period, ms"),
                             FIELD(to, "of the period, ms")};
};

struct MisreportedReply {
  static constexpr std::uint32_t kRowsMax = 100'000;
  Version<kMisreportedReply> version{};
  RequestId request{};
  std::vector<LogMark> rows{};

  FIELDS(MisreportedReply){FIELD(request, "of the request"),
                           FIELD(rows, at_most(kRowsMax), "as row_mark() names them")};
};

/// Names a row of a report. `is_partial`: the row also counts true accesses.
LogMark row_mark(const contracts::ReportedAccess& row, TimeMs hour, const ReportPlace& place,
                 bool is_partial);

void serve_misreported_rows(const Services& services);

struct MisreportedRows {
  std::map<InstitutionId, std::set<LogMark>> marks;
  std::set<InstitutionId> silent;  ///< reporters that have not named all of theirs
  std::int16_t utc_offset_minutes = 0;

  bool contains(const FoundRow& one, bool is_partial = false) const;
  /// The value of `corrected` in an answer; null if the row is right.
  const char* correction_of(const FoundRow& one) const;
};

/// Asks the reporters of these rows. Not for the event loop.
MisreportedRows find_misreported(const Services& services, const std::vector<FoundRow>& rows,
                                 TimeMs from, TimeMs to);

}  // namespace baolian::node
