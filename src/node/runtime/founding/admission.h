/// From the cards of institutions to the changes that admit them, and to one fingerprint of all.
#pragma once

#include <string>
#include <vector>

#include "contracts/membership/operations.h"
#include "core/result.h"
#include "node/runtime/founding/institution_card.h"

namespace baolian::node {

/// Adds the institutions of the cards to the changes.
void admit_cards(const std::vector<InstitutionCard>& cards, contracts::GovernanceChanges& changes);

/// Institutions must differ in id and in name: people tell them apart by the name. Of two nodes
/// with one address, the others would reach only one. Returns: Errc::bad_argument.
Result<void> check_different(const std::vector<ledger::Institution>& institutions);
/// Whether one proposal can name all these institutions. Returns: Errc::bad_argument.
Result<void> check_admitted_together(const std::vector<ledger::Institution>& institutions);

/// Covers all that the chain gets from the cards, in any order. So voters compute it from the
/// proposal, and those who join compute it from the cards.
std::string admission_fingerprint(const contracts::GovernanceChanges& changes);
/// The same from cards. Returns: the errors of check_admitted_together().
Result<std::string> cards_fingerprint(const std::vector<InstitutionCard>& cards);

}  // namespace baolian::node
