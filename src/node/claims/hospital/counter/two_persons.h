/// After a bill has named the wrong person, a stay can hold money of the real patient and of the
/// named person. The counter settles with each (docs/spec/payouts.md, The wrong patient).
#pragma once

#include <cstdint>
#include <optional>

#include "claims/patient_account.h"
#include "node/claims/hospital/counter/split.h"

namespace baolian::node {

/// Tells the clerk who gets what. Requires: the newest bill reverses a stay of a wrong person.
void add_owners_of_money(const claims::PatientAccount& account, Split& split);

/// Tells an insurer whether its letter may name a wrongly named person's debt.
void serve_debt_questions(const Services& services);

/// Such as "-3,000.00".
std::string signed_money(std::int64_t amount, const std::string& currency);

/// The wrongly named person's part of a new `total`. Refuses if only the clerk can know it.
Result<std::optional<std::int64_t>> wrong_persons_part(const Split& before,
                                                       std::optional<std::int64_t> total,
                                                       std::optional<std::int64_t> stated,
                                                       const std::string& tag);

/// Whether exactly what is due to or from one of the two persons has changed hands.
bool settles_one_person(const Split& before, std::int64_t total, std::int64_t part);

}  // namespace baolian::node
