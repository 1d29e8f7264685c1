/// Routes of insured persons. Parameters must outlive the routes.
#pragma once

#include <vector>

#include "node/interfaces/phone/phones.h"
#include "node/interfaces/phone/phones_api.h"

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

/// Names the audience, by which the phone selects its key.
v1::OperationForPhone for_phone(const ApiCall& call, const ledger::Operation& operation,
                                const InstitutionId& audience);

enum class PhoneStage : std::uint8_t { admitted, registered };
/// Finds the person who signed the request, and counts it.
Result<PhoneOwner> calling_owner(Phones& phones, const ApiCall& call, PhoneStage at_least);

/// `handler` takes the ApiCall, the PhoneOwner and an R::In.
template <typename R, typename Handler>
ApiRoute owner_route(Phones& phones, Handler handler,
                     PhoneStage at_least = PhoneStage::registered) {
  return v1::route<R>([&phones, handler, at_least](const ApiCall& call,
                                                   const R::In& in) -> Result<typename R::Out> {
    TRY(const PhoneOwner owner, calling_owner(phones, call, at_least));
    return handler(call, owner, in);
  });
}

}  // namespace baolian::node
