/// What the rules readmission, overlap and policies need to know besides the bill.
#pragma once

#include <cstdint>
#include <vector>

#include "node/claims/common/case_file.h"
#include "risk/bill_rules.h"

namespace baolian::node {

/// What is kept of a bill on which the rules have run, so that the next one need not open it.
struct ScreenedBill {
  Version<1> version{};
  std::uint32_t bill_version = 0;
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  bool is_interim = false;
  std::vector<contracts::Diagnosis> diagnoses{};
  std::vector<contracts::FurtherCode> further_codes{};

  /// As much of the bill as a rule of the kind readmission reads.
  contracts::ClaimPayload as_bill() const;
  FIELDS(ScreenedBill){
      FIELD(bill_version, "that the row is of"),
      FIELD(admitted_day, "civil day"),
      FIELD(discharged_day, "civil day"),
      FIELD(is_interim, "the stay goes on"),
      FIELD(diagnoses, at_most(contracts::kDiagnosesMax), "of an inpatient stay"),
      FIELD(further_codes, at_most(contracts::kDiagnosisCodesMax), "of these diagnoses"),
  };
};

struct FactsOfCase {
  risk::StayFacts stay{};
  std::vector<ClaimId> other_claims{};  ///< one for each of `stay.other_stays`
};

/// Also keeps the own ScreenedBill, without a sync. Opens another bill only once, if it was
/// decided without such a row and its days fit; that is recorded and takes some block times.
/// Requires: the indexes of claims and records are complete.
Result<FactsOfCase> collect_risk_facts(const Services& services, const risk::Rules& rules,
                                       const CaseFile& file);

}  // namespace baolian::node
