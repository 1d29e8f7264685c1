/// Which of a person's pseudonyms a new policy or consent gets.
#pragma once

#include "contracts/policies/operations.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node {

/// Each line gets the pseudonym of its first day of cover.
Result<void> set_subjects(const Services& services, const KeptForms& forms,
                          contracts::PoliciesEnrol& content);

/// The order for the chain. In that of the insurer's list, a line's place would link its pseudonym
/// with the one of next year, or at another insurer that has the same list.
contracts::PoliciesEnrol in_order_of_pseudonyms(contracts::PoliciesEnrol content);
/// Restores the order of the insurer's list. Lines without a form come last.
contracts::PoliciesEnrol in_order_of_forms(const ShownForms& forms,
                                           contracts::PoliciesEnrol content);

/// A consent to a hospital belongs to today's visit. One to an insurer serves policies under its
/// own pseudonym only: those that cover its stay, or else the nearest ones that lack a consent.
Result<contracts::SubjectId> subject_of_consent(const Services& services, std::string_view number,
                                                const InstitutionId& audience,
                                                const std::optional<EncounterId>& stay);

}  // namespace baolian::node
