/// Records of reports that their hospital corrected. They keep the pseudonym of the person under
/// whose number they were reported first. The stay's present report shows whose they are.
#pragma once

#include <functional>
#include <optional>

#include "contracts/consent/operations.h"
#include "contracts/records/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct CorrectedRecord {
  RecordId record;
  RecordId bill;  ///< of the report
  InstitutionId hospital;
  /// Whether the new report replaced the old one. Otherwise a claim was already decided, and only
  /// the hospital and the insurer know what was wrong.
  bool is_replaced = false;
  /// The person of the new report, for whom a claim was filed; nullopt: the chain does not tell.
  std::optional<contracts::SubjectId> person;
};

/// Visits all records of corrected reports that had claims, and of other hospitals' reversed stays.
Result<void> for_each_corrected_record(const Services& services,
                                       const std::function<void(const CorrectedRecord&)>& visit);

/// Whether a corrected report has this record, and nothing shows that the stay is that of the
/// record's person. `keeper` would hand it out; zeros for a copy. After a decision only the
/// reporter knows what was corrected, and withholds the record itself.
bool may_be_of_other_person(const Services& services, const RecordId& record,
                            const std::optional<contracts::SubjectId>& person,
                            const InstitutionId& keeper);

/// Whether an insurer or authority took this record at its counter. They do not care for patients,
/// so it opens only under the claim for which it was brought. A correction cannot mislead then.
bool is_paper_of_claim(const Services& services, const contracts::RecordRef& record);

/// Whether the record is the source of a bill. Its class is `document`, but it has the whole bill.
bool is_source_of_bill(const Services& services, const RecordId& record);
/// Whether the consent opens this custodian's bills for the purpose. A source needs that too.
bool includes_bills(const contracts::ConsentTerms& terms, const InstitutionId& custodian,
                    contracts::Purpose purpose);
/// Whether the scope of the consent has this use of a record. It checks neither person nor period.
bool covers_record(const contracts::ConsentTerms& terms, const contracts::RecordState& record,
                   contracts::Level level, contracts::Purpose purpose, bool is_source);

}  // namespace baolian::node
