/// The reader's side of an emergency access. The chain cannot know whose record a doctor means, so
/// this node compares each record with the patient's number.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/claims/access/records_api.h"

namespace baolian::node {

struct Emergency {
  std::string person;  ///< normalized
  std::string reason;
};

/// From `emergency` and `person` of a read or request; nullopt if it has neither.
Result<std::optional<Emergency>> read_emergency(const Services& services,
                                                const v1::RecordAccessInput& in);
/// Checks that the record is the patient's, and stores number and reason. The basis of an own
/// record is `care`. What the chain can deny is left to it, so that the denial is recorded.
/// Returns: Errc::not_authorized, with an entry in the staff log, for a record that is or may be
/// another person's.
Result<contracts::Basis> emergency_basis(const ApiCall& call, const Emergency& emergency,
                                         const RecordId& record, const RequestId& id);
/// nullopt if the content is no bill. Returns: Errc::not_authorized for another person's bill.
Result<std::optional<v1::Treatment>> treatment_in(BytesView content, const std::string& person);

std::vector<ApiRoute> patient_record_routes();

}  // namespace baolian::node
