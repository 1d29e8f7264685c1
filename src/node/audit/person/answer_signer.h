/// Makes the statement of an evidence file from the answer about a person.
#pragma once

#include "node/runtime/api/api_route.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

/// At an authority, adds "signed" to the answer, and "signed_denials" if it has "accesses".
ApiHandler with_signed_answer(ApiHandler ask);

/// Records a statement that this node signed on the chain, once for each member who asks.
Result<OperationOutcome> record_signed_answer(const ApiCall& call, const Hash& id,
                                              const Signature& signature);

}  // namespace baolian::node
