/// `policy add-number`: a person's policies are repeated under a new number, as cover in the past
/// that an officer of the bureau signs.
#pragma once

#include "node/insurance/policies/enrolment.h"

namespace baolian::node {

Result<v1::AddNumber::Out> add_number(const ApiCall& call, const v1::AddNumber::In& in);

/// For the officer: the number of the policy that this form's line repeats; nullopt for any other
/// line. Returns: Errc::bad_argument unless `proof_base64` shows it, with the line's terms.
Result<std::optional<std::string>> repeated_person(const Services& services,
                                                   const contracts::PoliciesEnrol& content,
                                                   const contracts::EnrolLine& line,
                                                   const ConsentForm& form,
                                                   const std::optional<std::string>& proof_base64);

/// Before it is sent. Returns: Errc::bad_argument if the old policy has changed, or this node no
/// longer knows it.
Result<void> check_repetition(const Services& services, const contracts::PoliciesEnrol& content);

}  // namespace baolian::node
