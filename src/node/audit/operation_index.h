/// Finds refused accesses by their record, and reports by their invoices.
///
/// New blocks come from the dispatcher. Older ones are read once, the newest first. A reader on
/// another thread first calls ClaimIndex::wait_for_records().
///
/// Threads:     the class on the event loop; the functions on any thread.
/// Persistence: without syncs, as ClaimIndex.
#pragma once

#include <vector>

#include "contracts/claims/operations.h"
#include "node/audit/ask.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tables/operation_tables.h"

namespace baolian::node {

class OperationIndex {
 public:
  /// `services` must outlive this object.
  explicit OperationIndex(const Services& services);

  /// Reads the blocks up to `last` again; those of a small chain before it returns.
  void rebuild(Height last) const;
  void add(const OperationKey& place, const ledger::OperationLeaf& leaf,
           const ledger::Receipt& receipt) const;

 private:
  Result<Next> read_older_blocks(std::uint64_t limit_ms) const;
  void read_blocks(Height first, Height last) const;

  const Services& services_;
  Task older_blocks_;
};

/// Returns: Errc::busy with the progress while older blocks are read.
Result<void> check_operation_index(const Services& services);

/// Places of the refused accesses to these records, for accesses_of(); they may include those of
/// other records. Returns: as check_operation_index().
Result<std::vector<ledger::LogEntry>> refusals_of(const Services& services,
                                                  const std::vector<RecordId>& records,
                                                  const audit::Window& window);

/// How many refused accesses are older than this node's chain.
std::uint64_t missing_refusals(const Services& services);

/// What a report or a correction names.
struct ReportedInvoices {
  InstitutionId reporter;
  EncounterId stay;
  std::vector<contracts::InvoiceLine> lines;
  bool is_correction = false;
};
bool is_report_of_bill(std::uint16_t operation_kind);
/// nullopt for other operations.
std::optional<ReportedInvoices> invoices_in(const ledger::StateReader& state,
                                            const ledger::OperationLeaf& leaf);

}  // namespace baolian::node
