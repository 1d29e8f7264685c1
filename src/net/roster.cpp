#include "net/roster.h"

#include <algorithm>

namespace baolian::net {

RosterChange roster_change(const Roster& before, const Roster& after) {
  RosterChange out;
  for (const auto& [node, entry] : after) {
    const auto old = before.find(node);
    if (old == before.end() || old->second != entry) out.listed.push_back(entry);
  }
  for (const auto& [node, entry] : before) {
    if (!after.contains(node)) out.gone.push_back(node);
  }
  return out;
}

Result<void> apply_change(Roster& roster, const RosterChange& change) {
  for (const PublicKey& node : change.gone) roster.erase(node);
  for (const RosterEntry& entry : change.listed) roster[entry.node] = entry;
  if (roster.size() <= kRosterEntriesMax) return ok();
  return fail(Errc::limit_exceeded, "a roster lists too many nodes");
}

std::optional<Sighting> agreed_sighting(std::span<const Sighting> told, std::size_t needed,
                                        const std::optional<Sighting>& before) {
  const auto witnesses = [told](const Sighting& one) {
    return std::pair(std::ranges::count(told, one.process, &Sighting::process),
                     std::ranges::count(told, one));
  };
  const auto best = std::ranges::max_element(told, {}, witnesses);
  if (best == told.end()) return std::nullopt;
  const auto [of_process, of_all] = witnesses(*best);
  if (std::cmp_less(of_process, needed)) return std::nullopt;
  if (std::cmp_greater_equal(of_all, needed)) return *best;
  return before && before->process == best->process ? before : Sighting{.process = best->process};
}

}  // namespace baolian::net
