/// Who answers for the keys of persons that a member of this institution registered.
#pragma once

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// By the member who registered keys: the data officer who has taken them over.
inline constexpr Table<MemberId, MemberId> kKeySuccessors{214, "key_successors",
                                                          TableClass::permanent};
/// By a key that was registered with a one-time code: the member who issued the code.
inline constexpr Table<PublicKey, MemberId> kKeyCodeIssuers{198, "key_code_issuers",
                                                            TableClass::permanent};

}  // namespace baolian::node
