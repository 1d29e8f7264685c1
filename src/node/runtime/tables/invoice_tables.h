/// Invoices that are handed in (node/regions/invoices), at their senders and at the office.
#pragma once

#include <string>
#include <utility>

#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace invoices {
struct Submission;
}

inline constexpr Table<Hash, invoices::Submission> kSubmissions{270, "submissions",
                                                                TableClass::work};
/// The newest first.
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kSubmissionsByTime{271, "submissions_by_time",
                                                                         TableClass::work};
/// By a keyed hash of the person's number.
inline constexpr Table<std::pair<Salt, Hash>, Mark> kSubmissionsOfPersons{
    272, "submissions_of_persons", TableClass::work};
using SubmissionPart = Number<struct SubmissionPartTag>;
/// The pieces of the encoded invoices::SubmittedFiles.
inline constexpr Table<std::pair<Hash, SubmissionPart>, std::string> kSubmissionParts{
    273, "submission_parts", TableClass::work};
/// The same submissions as kWaitingSubmissions, the oldest first.
inline constexpr Table<std::pair<TimeMs, Hash>, Mark> kSubmissionQueue{282, "submission_queue",
                                                                       TableClass::work};
inline constexpr Table<Hash, Mark> kWaitingSubmissions{274, "waiting_submissions",
                                                       TableClass::work};
/// At the office, the parts of each submission that no clerk has decided, by sender.
inline constexpr Table<std::pair<InstitutionId, Hash>, std::uint32_t> kUndecidedParts{
    283, "undecided_parts", TableClass::work};
/// At the office, the row is written before the report. An insurer writes it on reading the bill.
inline constexpr Table<EncounterId, Mark> kHandedInStays{275, "handed_in_stays",
                                                         TableClass::permanent};

}  // namespace baolian::node
