/// The lists in kDeaths, and the rule by which an insurer follows the bureaus.
#pragma once

#include <optional>
#include <vector>

#include "node/claims/common/deaths.h"
#include "node/insurance/deaths/death_messages.h"

namespace baolian::node {

using DeathRow = LocalStore::Row<std::pair<DeathList, Salt>, DeathEntry>;

/// Fewer than `limit` only at the end. Returns: as LocalStore::scan().
Result<std::vector<DeathRow>> deaths_in(const LocalStore& store, DeathList list,
                                        const std::optional<Salt>& after, std::size_t limit);

/// The insurer's entry after a bureau has given this one; nullopt: it stays, because the later
/// entry wins. `now`: block time.
std::optional<DeathEntry> entry_after_fetch(const std::optional<DeathEntry>& known,
                                            const GivenDeath& given, TimeMs now);

/// The members of this kind, this institution included.
std::vector<InstitutionId> institutions_of_kind(const Services& services,
                                                ledger::InstitutionKind kind);

}  // namespace baolian::node
