/// Makes the statement of an evidence file from the answer about a person.
#pragma once

#include <span>

#include "node/audit/api/person_api.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

struct AnswerToSign {
  const v1::PersonAnswer& answer;
  std::span<const v1::ShownAccess> accesses = {};
  std::span<const v1::ShownKeyChange> keys = {};
  bool only_denials = false;
};

/// For an authority.
Result<v1::SignedAnswer> sign_answer(const Services& services, const v1::PersonQuestionInput& in,
                                     const AnswerToSign& rows);

/// Records a statement that this node signed on the chain, once for each member who asks.
Result<OperationOutcome> record_signed_answer(const ApiCall& call, const Hash& id,
                                              const Signature& signature);

}  // namespace baolian::node
