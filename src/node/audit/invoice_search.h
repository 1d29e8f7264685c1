/// Finds all reports of an invoice. The state has only those that stand: a correction takes a
/// report back, and rejected operations are in no log. So this search reads operation_index.h.
#pragma once

#include "node/audit/api/person_api.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct AskedInvoice {
  std::string code;
  std::string number;
  std::vector<InstitutionId> hospitals;  ///< whose own number it is; empty: the code is a real one
};

/// Returns the reports that stand, and what else the blocks above `after` and up to `last` have.
/// After many attempts, `next` is the height after which to continue. Requires: a TagScope with the
/// invoice; ClaimIndex::wait_for_records(). Returns: Errc::not_found if no report is found.
Result<v1::AuditInvoice::Out> search_invoice(const Services& services, const AskedInvoice& invoice,
                                             Height after, Height last);

}  // namespace baolian::node
