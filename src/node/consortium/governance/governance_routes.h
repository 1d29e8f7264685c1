/// The API's routes about members, nodes and votes. They only read: votes are signed transactions.
#pragma once

#include <functional>
#include <set>
#include <vector>

#include "node/runtime/api/api_route.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// `connected`: institutions with a node that is connected to this one.
std::vector<ApiRoute> governance_routes(const Services& services,
                                        std::function<std::set<InstitutionId>()> connected);

/// Whether all operations are of the membership contract. Members of any institution may send them
/// through any node: their own may be down, or not admitted yet.
bool is_governance(const ledger::TransactionBody& body);

}  // namespace baolian::node
