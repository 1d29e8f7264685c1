/// What a policy year has paid above its grants. Once engine 5 has decided in a year, this is one
/// case for the whole year.
#pragma once

#include "claims/claim_rows.h"
#include "contracts/adjudication/policy_year.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/payout_cases.h"

namespace baolian::node {

/// Whether a decision of engine 5 stands in the policy's year.
Result<bool> is_year_replayed(const Services& services, const PolicyId& policy);

/// The amount of the claim's case `money_kept`, which it has only until its year is replayed.
std::uint64_t kept_case_amount(const Services& services, const claims::ClaimRows& rows);

/// The part of that amount which the person does not owe, because other bills have paid less.
Result<std::uint64_t> kept_not_owed(const Services& services, const PublicContents& contents,
                                    const ClaimId& id);

/// The case stands on the claim on which most can be returned. nullopt: nothing is overpaid.
/// `revisions`: how many decisions of the year replaced one; a closed case returns with the next.
std::optional<std::pair<ClaimId, PayoutCase>> overpayment_case(
    const contracts::PolicyYear& year, const contracts::YearReplay& replayed,
    std::uint64_t revisions);

}  // namespace baolian::node
