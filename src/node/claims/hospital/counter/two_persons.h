/// After a bill has named the wrong person, a stay can hold money of the real patient and of the
/// named person. The counter settles with each (docs/spec/payouts.md, The wrong patient).
#pragma once

#include <cstdint>
#include <optional>

#include "claims/patient_account.h"
#include "node/claims/hospital/counter/counter_api.h"

namespace baolian::node {

/// Tells the clerk who gets what. Requires: the newest bill reverses a stay of a wrong person.
void add_owners_of_money(const Services& services, const claims::PatientAccount& account,
                         Split& split);

/// Tells an insurer whether its letter may name a wrongly named person's debt.
void serve_debt_questions(const Services& services);

/// The signed amount of two inputs; nullopt if both are missing.
std::optional<std::int64_t> net_amount(std::optional<std::uint64_t> paid,
                                       std::optional<std::uint64_t> paid_out);

/// The wrongly named person's part of the new receipt. Refuses if only the clerk can know it.
Result<std::optional<std::int64_t>> wrong_persons_part(const Services& services,
                                                       const Split& before,
                                                       const v1::Leave::In& in);

}  // namespace baolian::node
