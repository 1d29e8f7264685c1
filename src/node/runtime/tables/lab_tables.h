/// The table of the data laboratory. src/node/lab/answerer.h defines its value.
#pragma once

#include "node/runtime/store/tables.h"

namespace baolian::node {

struct LabApproval;

/// By the question, until its answer is public.
inline constexpr Table<CatalogId, LabApproval> kLabApprovals{64, "lab_approvals", TableClass::work};

}  // namespace baolian::node
