/// Records of reports that their hospital corrected. They keep the pseudonym of the person under
/// whose number they were reported first. The stay's present report shows whose they are.
#pragma once

#include <functional>
#include <optional>

#include "node/base/services.h"

namespace baolian::node {

struct CorrectedRecord {
  RecordId record;
  InstitutionId hospital;
  /// Whether the new report replaced the old one. Otherwise a claim was already decided, and only
  /// the hospital and the insurer know what was wrong.
  bool is_replaced = false;
  /// The person of the new report, for whom a claim was filed; nullopt: the chain does not tell.
  std::optional<contracts::SubjectId> person;
};

/// Visits the bills and papers of corrected reports that had claims, until `visit` returns true.
/// Reads all claims.
void find_corrected_record(const ledger::StateReader& state,
                           const std::function<bool(const CorrectedRecord&)>& visit);

/// Whether a replaced report has this record, and the new one is not about the record's person.
bool is_of_other_person(const ledger::StateReader& state, const RecordId& record,
                        const std::optional<contracts::SubjectId>& person);

/// Whether an insurer or authority took this record at its counter. They do not care for patients,
/// so it opens only under the claim for which it was brought. A correction cannot mislead then.
bool is_paper_of_claim(const ledger::StateReader& state, const contracts::RecordState& record);

}  // namespace baolian::node
