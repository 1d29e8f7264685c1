/// The types of the claim payload (contracts/claims/payload.h) that most files of this folder use.
#pragma once

#include "contracts/claims/payload.h"

namespace baolian::fhir {

using contracts::CatalogueClass;
using contracts::ClaimPayload;
using contracts::Diagnosis;
using contracts::DiagnosisRole;
using contracts::FurtherCode;
using contracts::Invoice;
using contracts::Item;
using contracts::kDiagnosesMax;
using contracts::kDiagnosisCodesMax;
using contracts::kIdentifierBytesMax;
using contracts::kInvoicesMax;
using contracts::kItemCodesMax;
using contracts::kItemsMax;
using contracts::kNameBytesMax;
using contracts::kProblemsMax;
using contracts::kSystemBytesMax;
using contracts::PersonId;
using contracts::Problem;
using contracts::problem_text;
using contracts::ProblemCode;

}  // namespace baolian::fhir
