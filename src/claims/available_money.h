/// The money that insurers can take back from a hospital (docs/spec/payouts.md).
#pragma once

#include "claims/patient_account.h"

namespace baolian::claims {

/// PatientAccount::due_now(), unless the bill has named the wrong person.
std::int64_t due_under_grants(const PatientAccount& account);
/// Whether a wrongly named person's overpayment can no longer change by money at the counter.
bool is_debt_final(const PatientAccount& account, const ClaimId& claim);
/// What the patient bears if all open claims lose their payouts. None if that is today's share.
std::optional<std::uint64_t> highest_share(const StayMoney& money);

}  // namespace baolian::claims
