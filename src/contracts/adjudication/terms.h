/// What others need of the terms that engine 4 reads from TermFacts (docs/spec/products.md).
///
/// | rule | what it checks or computes | result |
/// |---|---|---|
/// | 13 | the policy's class; the diagnoses that a liability needs | it may take nothing |
/// | 14 | reporter, prescriber and items are in the lists of a liability | needs person |
/// | 15 | whether a disease was pre-existing is known | needs person |
///
/// decide() and explain() apply the class themselves. pay_expenses() needs Product::for_class().
#pragma once

#include <cstdint>
#include <string_view>

#include "contracts/adjudication/decision.h"

namespace baolian::contracts {

/// Checks what the encoding does not enforce: the kind is that of a list, and no entry is empty.
/// Returns: Errc::bad_argument.
Result<void> check_list(const CodeList& list);

/// An id for the list that does not depend on its entries.
CatalogId derived_list_id(const CodeList& list, std::string_view publisher);

/// Whether the payout can depend on TermFacts::is_pre_existing: the bill is covered, has one of the
/// product's pre-existing diseases, and an item for a liability with two ratios.
/// Requires: as decide(); `input.invoices` is not used.
bool needs_history(const DecisionInput& input);

/// The most that fixed benefits can pay for this bill, by its kind, days and diagnoses, whatever
/// the policy has paid before. A list that `terms` lacks counts as containing the diagnosis.
/// Requires: check_product() succeeds.
std::uint64_t highest_benefit(const Product& product, const ClaimPayload& payload,
                              const TermFacts& terms, const CodeMap* map = nullptr);

/// The product with the class, cases and sublimits for which the decision's lines were computed.
Product product_of_decision(const Product& product, const Decision& decision);

}  // namespace baolian::contracts
