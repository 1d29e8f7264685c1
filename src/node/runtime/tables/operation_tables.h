/// Indexes of operations that no list of the chain has by their subject
/// (node/audit/operation_index.h). Under the id of zeros are those whose block could not be read.
#pragma once

#include <utility>

#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

using OperationKey = std::pair<Height, LeafNumber>;

inline constexpr Table<std::pair<RecordId, OperationKey>, Mark> kRefusalsOfRecords{
    285, "refusals_of_records", TableClass::index};
/// Reports and corrections, also refused ones.
inline constexpr Table<std::pair<InvoiceTag, OperationKey>, Mark> kReportsOfInvoices{
    286, "reports_of_invoices", TableClass::index};
/// The tags that a hospital has named for a stay.
inline constexpr Table<std::pair<InstitutionId, std::pair<EncounterId, InvoiceTag>>, Mark>
    kInvoicesOfHospitals{287, "invoices_of_hospitals", TableClass::index};
/// One row, with the key 0: the indexes lack the blocks up to this one.
inline constexpr Table<Height, Height> kUnindexedBlocks{288, "unindexed_blocks", TableClass::index};

}  // namespace baolian::node
