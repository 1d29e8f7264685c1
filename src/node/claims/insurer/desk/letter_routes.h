/// API routes of letters (docs/integrate/api.md).
#pragma once

#include <vector>

#include "node/claims/insurer/desk/claims_api.h"
#include "node/claims/insurer/desk/letters_api.h"
#include "node/persons/correspondence/letter_counter.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

/// State of a claim and its letters, without medical facts.
v1::LetterState letter_state(const Services& services, const ClaimId& id,
                             const contracts::ClaimState& claim);

class LetterRoutes {
 public:
  /// All parameters must outlive the routes.
  LetterRoutes(const Services& services, LetterOutbox& letters, LetterCounter& counter)
      : services_(services), letters_(letters), counter_(counter) {}

  std::vector<ApiRoute> routes();

 private:
  Result<v1::ListLetters::Out> list(const ApiCall& call, const v1::ListLetters::In& in) const;
  Result<v1::FindLetters::Out> find(const ApiCall& call, const v1::FindLetters::In& in) const;
  Result<v1::DeliverLetter::Out> deliver(const ApiCall& call,
                                         const v1::DeliverLetter::In& in) const;

  const Services& services_;
  LetterOutbox& letters_;
  LetterCounter& counter_;
};

}  // namespace baolian::node
