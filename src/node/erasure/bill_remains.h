/// What a node has of a bill besides its sealed versions.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

class Changes;
class UnfiledEncounters;

struct BillSources {
  std::vector<contracts::RecordRef> documents;  ///< that the chain does not know
  std::vector<Commitment> lists;                ///< keys of UnfiledEncounters
  /// Other reports of the stay may have left files that are not among `documents`.
  bool may_lack_reports = false;
};

/// Reads each version of an own bill that is still here; the chain records these accesses. Empty
/// for any other record. Returns: the errors of the submitter and of the vault.
Result<BillSources> read_bill_sources(const Services& services, const UnfiledEncounters& stays,
                                      const RecordId& id, const contracts::RecordState& record);

/// Those that the chain lacks, but may still accept.
struct YoungReports {
  TimeMs oldest{UINT64_MAX};
  std::set<std::string> persons{};
};

/// Destroys the files of all reports and corrections that the chain can accept no more. No erasure
/// could tell whose they are. Requires: the newest blocks and a confirmed clock.
Result<YoungReports> destroy_expired_reports(const Services& services, UnfiledEncounters& stays);

/// The same, if `id` is an own bill. Returns: false while a young report may repeat that bill.
Result<bool> destroy_repeated_reports(const Services& services, UnfiledEncounters& stays,
                                      const RecordId& id, const contracts::RecordState& record);

/// Adds the changes that remove the bill's items and diagnoses from the local store. Letters and
/// explanations get a short text in their place: their rows prove the handover and the amounts.
/// Decisions after `destroyed_at` were made without the bill, and keep their texts.
Result<void> clear_bill_rows(const Services& services, const RecordId& id, TimeMs erased_at,
                             TimeMs destroyed_at, Changes& changes);

}  // namespace baolian::node
