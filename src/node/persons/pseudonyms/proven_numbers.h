/// An auditor learns a person's added numbers from the enrolment forms, which open the evidence of
/// the old and the new policy on the chain.
#pragma once

#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node {

/// At the insurer: the forms of each new and its old policy, in turns. `question`: from
/// question_about_number(), so nothing on the chain leads to a number. Returns: Errc::not_found.
Result<KeptForms> forms_of_added_numbers(const Services& services, const Commitment& question);

/// The policies under all numbers of the person who has `policy`. Another node than the insurer's
/// asks it, and takes what the forms prove; without an answer, only this number counts.
Policies policies_of_all_numbers(const Services& services, const Person& person,
                                 const contracts::PolicyState& policy);

}  // namespace baolian::node
