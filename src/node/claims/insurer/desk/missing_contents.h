/// Only the due version of a list or code map decides. The program waits for it, then leaves the
/// claim to an adjuster, who decides without it.
#pragma once

#include <optional>

#include "node/claims/common/case_file.h"
#include "node/claims/insurer/duplicates/bill_doubts.h"

namespace baolian::node {

// These require that choose_map() and terms_of_case() have filled the file.

/// Returns: Errc::not_found while the program waits for a missing content.
Result<void> await_contents(const CaseFile& file, TimeMs now);
/// nullopt if none is missing.
std::optional<BillDoubt> doubt_of_contents(const CaseFile& file);

}  // namespace baolian::node
