/// The rules of PatientAccount under Rules::replays_years (docs/spec/payouts.md). Callers use the
/// account's functions, which choose by StayMoney::replays_years.
#pragma once

#include "claims/patient_account.h"

namespace baolian::claims {

PayoutTerms grant_terms(const PatientAccount& account, const ClaimId& claim);
std::int64_t due_under_grants(const PatientAccount& account);
/// Whether a wrongly named person's overpayment can no longer change by money at the counter.
bool is_debt_final(const PatientAccount& account, const ClaimId& claim);
/// What the patient bears if all open claims lose their payouts. None if that is today's share.
std::optional<std::uint64_t> highest_share(const StayMoney& money);
/// The causes `year` and `cover` pass; only the chain can confirm them.
Result<void> check_grant(const PatientAccount& account, const StayPayout& proposed);

}  // namespace baolian::claims
