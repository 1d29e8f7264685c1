/// Makes the statement of an evidence file from the answer about a person.
#pragma once

#include "node/runtime/api/api_route.h"

namespace baolian::node {

/// At an authority, adds "signed" to the answer, and "signed_denials" if it has "accesses".
ApiHandler with_signed_answer(ApiHandler ask);

}  // namespace baolian::node
