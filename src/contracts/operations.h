/// All operations of the native contracts. Each contract has a header with the canonical types of
/// the contents; operation_kind.h has the numbers. docs/spec/contracts.md has a section for each
/// operation.
#pragma once

#include <algorithm>

#include "contracts/accounts/operations.h"
#include "contracts/catalog/operations.h"
#include "contracts/claims/decision_operations.h"
#include "contracts/claims/operations.h"
#include "contracts/consent/operations.h"
#include "contracts/membership/operations.h"
#include "contracts/operation_kind.h"
#include "contracts/policies/life.h"
#include "contracts/policies/operations.h"
#include "contracts/products/operations.h"
#include "contracts/records/operations.h"
#include "contracts/rules.h"
#include "contracts/system/operations.h"
#include "contracts/types.h"
#include "ledger/transaction.h"

namespace baolian::contracts {

/// An operation with this content and without cosignatures: `make_operation(ConsentGive{...}, id)`.
template <typename Content>
ledger::Operation make_operation(const Content& content, const RequestId& request_id) {
  ledger::Operation operation;
  operation.kind = static_cast<std::uint16_t>(Content::kKind);
  operation.request_id = request_id;
  operation.content = encode(content);
  return operation;
}

/// Decodes the content of an operation. Returns: Errc::bad_argument for another kind; errors of
/// decode().
template <typename Content>
Result<Content> content_of(const ledger::Operation& operation) {
  if (operation.kind != static_cast<std::uint16_t>(Content::kKind)) {
    return fail(Errc::bad_argument, "the operation is of another kind");
  }
  return decode<Content>(operation.content);
}

/// Whether a chain with these rules can have the content. Programs of earlier versions cannot
/// decode what later ones added.
template <typename Content>
bool is_expressible(const Content& content, const Rules& rules) {
  if constexpr (std::same_as<Content, RecordsRead>) {
    if (content.asked_by && !rules.reads_name_asker) return false;
  }
  if constexpr (std::same_as<Content, CatalogPublish>) {
    if (content.kind == CatalogKind::file && !rules.has_public_files) return false;
  }
  if constexpr (std::same_as<Content, PoliciesEnd>) {
    if (content.died_on && !rules.records_deaths) return false;
  }
  if constexpr (std::same_as<Content, MembershipPropose>) {
    if (content.changes.admits_many() && !rules.admits_many_institutions) return false;
  }
  if (rules.has_added_fields) return true;
  if constexpr (std::same_as<Content, ClaimsDecide>) {
    if (content.accumulators.size() > kAccumulatorsMax) return false;
  }
  if constexpr (std::same_as<Content, ProductRegister>) {
    if (std::ranges::count(content.premium_sources, PremiumSource::policyholder) > 0) return false;
  }
  if constexpr (std::same_as<Content, PoliciesEnrol>) {
    const auto& lines = content.lines;
    if (std::ranges::count(lines, PremiumSource::policyholder, &EnrolLine::premium_source) > 0)
      return false;
  }
  return !has_added_field(content);
}

/// The id of something that an operation creates: H("id" || u16 kind || tx_id || u16 op_index ||
/// u16 line), integers in little-endian. A grant is line 0 of its request. The claims of an
/// operation are numbered from 0 in the order of their filing.
Hash contract_id(OperationKind kind, const TxId& tx_id, std::uint16_t op_index, std::uint16_t line);

/// The id of a subject's log: H("sublog" || audience || value). The audience is part of the hash;
/// otherwise one audience could append to the log of another.
Hash subject_log_id(const SubjectId& subject);

}  // namespace baolian::contracts
