/// Routes of insured persons. Parameters must outlive the routes.
#pragma once

#include <functional>
#include <vector>

#include "node/interfaces/phone/phones.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

class LetterCounter;

/// Registration and removal of phones, and what a phone signs.
std::vector<ApiRoute> phone_routes(Phones& phones);
/// What a person reads.
std::vector<ApiRoute> my_routes(Phones& phones, LetterCounter& letters);
std::vector<ApiRoute> my_policy_routes(Phones& phones);
/// Stores the form of a consent, if it is exactly the one that a policy of the owner lacks now.
/// Returns: Errc::not_found for another person's; Errc::bad_argument.
Result<void> accept_own_consent(const Services& services, const PhoneOwner& owner,
                                const contracts::ConsentTerms& terms);

using OwnerHandler = std::function<Result<std::string>(const ApiCall&, const PhoneOwner&)>;
enum class PhoneStage : std::uint8_t { admitted, registered };
/// Finds the person who signed the request, and counts it.
ApiHandler for_owner(Phones& phones, OwnerHandler handler,
                     PhoneStage at_least = PhoneStage::registered);

}  // namespace baolian::node
