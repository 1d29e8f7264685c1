/// Tables for what earlier releases wrote to files without encryption.
#pragma once

#include <string>

#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// Payments of the embedded service by decision, as the JSON text of an EmbeddedPayment.
inline constexpr Table<Hash, std::string> kEmbeddedPayments{219, "embedded_payments",
                                                            TableClass::permanent};
/// The undelivered files of notices/, by the hash of their names. They lack the person's
/// number, so they cannot be delivered.
inline constexpr Table<Hash, std::string> kUnfetchedNotices{220, "unfetched_notices",
                                                            TableClass::permanent};

}  // namespace baolian::node
