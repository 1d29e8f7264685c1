/// The persons of a file of discharges: their numbers, and the secrets that their reports need.
#pragma once

#include "node/claims/common/tag_scope.h"

namespace baolian::node {

/// Asks the evaluators for all stays at once. Returns: the errors of Pseudonyms::secrets().
Result<void> ask_for_stays(const Services& services, const std::vector<fhir::Discharge>& discharges,
                           TagScope& tags);

/// Refuses a wrong number, and replaces a resident number of 15 digits by the present one. Both
/// only if no insurer knows the person under the number as it is written.
Result<void> settle_person(const Services& services, contracts::PersonId& person);

/// Whether this hospital has reversed the stay because its bill named the wrong person.
bool is_wrong_persons_stay(const Services& services, const EncounterId& id);

/// Whether such a stay still holds one of these invoices.
bool waits_for_invoice(const Services& services, const std::vector<InvoiceTag>& invoices);

}  // namespace baolian::node
