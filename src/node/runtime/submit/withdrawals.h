/// Which operations withdraw a right. A node accepts them also while its disk is too full for new
/// work: reads go on then, so it must be possible to stop a reader.
#pragma once

#include "ledger/transaction.h"

namespace baolian::node {

bool withdraws_right(const ledger::Operation& operation);
/// Whether the bytes are a transaction of such operations only.
bool only_withdraws_rights(BytesView transaction);

}  // namespace baolian::node
