#include "node/insurance/deaths/death_lists.h"

#include <algorithm>

namespace baolian::node {

Result<std::vector<DeathRow>> deaths_in(const LocalStore& store, DeathList list,
                                        const std::optional<Salt>& after, std::size_t limit) {
  if (!after) return store.scan_of(kDeaths, list, limit);
  TRY(std::vector<DeathRow> out, store.scan(kDeaths, std::pair{list, *after}, limit));
  std::erase_if(out, [&](const DeathRow& row) { return row.key.first != list; });
  return out;
}

std::optional<DeathEntry> entry_after_fetch(const std::optional<DeathEntry>& known,
                                            const GivenDeath& given, TimeMs now) {
  if (known && known->entered_at >= given.entered_at) return std::nullopt;
  DeathEntry out = known.value_or(DeathEntry{.person = given.person});
  out.entered_at = given.entered_at;
  if (known && known->died_on == given.died_on) return out;
  if (out.died_on != kNoDeath) {
    const ReplacedDeath first = out.replaced.value_or(ReplacedDeath{out.died_on, out.known_at});
    out.replaced = ReplacedDeath{std::min(first.died_on, out.died_on), first.known_at};
  }
  out.died_on = given.died_on;
  // Release 0.4 showed adjusters each death on the chain, so their rulings since then stand.
  out.known_at = given.is_of_chain && !known ? given.entered_at : now;
  return out;
}

std::vector<InstitutionId> institutions_of_kind(const Services& services,
                                                ledger::InstitutionKind kind) {
  std::vector<InstitutionId> out;
  const ledger::Members members = services.members();
  for (const auto& one : members.institutions()) {
    if (std::ranges::count(one.kinds, kind) > 0) out.push_back(one.id);
  }
  return out;
}

}  // namespace baolian::node
