/// Records of reports that their hospital corrected. They keep the pseudonym of the person under
/// whose number they were reported first. The stay's present report shows whose they are.
#pragma once

#include <functional>
#include <optional>

#include "contracts/claims/state.h"
#include "contracts/consent/operations.h"
#include "contracts/records/state.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class Changes;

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

/// Whether the claim is withdrawn, void or corrected too late: its report may have been corrected.
bool is_irregular(const contracts::ClaimState& claim);
/// For record_index.cpp: the rows of one claim, and those of a stay's claims that have some.
void index_correction(const Services& services, const ClaimId& id,
                      const contracts::ClaimState& claim, Changes& changes);
void index_corrections_of(const Services& services, const EncounterId& stay, Changes& changes);

// These find the records of corrected reports that had claims, and of other hospitals' reversed
// stays. `visit` returns true to end the search.
using VisitCorrected = std::function<bool(const CorrectedRecord&)>;
/// Those whose new report is of this person.
Result<void> find_corrected_to(const Services& services, const contracts::SubjectId& person,
                               const VisitCorrected& visit);
/// Those of this hospital whose new person the chain does not tell.
Result<void> find_unexplained_corrections(const Services& services, const InstitutionId& hospital,
                                          const VisitCorrected& visit);
/// The person of the new report, if the record is of a corrected one and the chain tells.
std::optional<contracts::SubjectId> later_person_of(const Services& services,
                                                    const RecordId& record);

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
