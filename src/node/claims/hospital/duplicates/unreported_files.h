/// Finds the stays to which a refused file may belong, so that they become bills to check
/// (bill_conflicts.h). For a stay without a report, the gate remembers the file.
///
/// The functions return the errors of LocalStore::get().
#pragma once

#include <string_view>
#include <vector>

#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/duplicates/bill_conflicts.h"

namespace baolian::node {

class UnreportedFile {
 public:
  /// All arguments outlive this object.
  UnreportedFile(const Services& services, const ReportedStays& reported, std::string_view content,
                 const BillSender& sender)
      : services_(&services), reported_(&reported), content_(content), sender_(sender) {}

  /// Goes by the numbers that the file mentions, whatever has kept the reader from using them.
  Result<void> note_passed_over(const Result<fhir::DischargeFile>& read) const;
  Result<void> note_skipped(const std::vector<fhir::SkippedStay>& skipped) const;
  /// A draft may correct a stay with another number, whose split does not see it.
  Result<void> note_draft(fhir::Discharge draft) const;
  /// For a request that has failed, perhaps before the gate has seen its bills.
  Result<void> note_failed(fhir::DischargeFile read) const;
  /// For a failed request whose file the node does not keep: an older bill may come first.
  Result<void> note_first_bills(fhir::DischargeFile read) const;
  /// A rejected bill may correct a stay with another number. Its outcome then names that stay. A
  /// bill that is reported after all ends those entries.
  Result<void> note_outcomes(fhir::DischargeFile read, DischargeReport& report) const;

 private:
  FileOrigin identity() const;
  /// Returns whether a stay was listed.
  Result<bool> note_damaged() const;
  Result<void> note_unassigned(Errc error) const;
  Result<void> note_unmarked_copies(const fhir::DischargeFile& read) const;

  const Services* services_;
  const ReportedStays* reported_;
  std::string_view content_;
  BillSender sender_;
};

}  // namespace baolian::node
