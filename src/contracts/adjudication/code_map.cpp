#include "contracts/adjudication/code_map.h"

#include <algorithm>

#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::contracts {
namespace {

Error code_map_error(std::string what) {
  return fail(Errc::bad_argument, "code map: " + std::move(what));
}

Result<void> check_entry(const MapEntry& entry) {
  const std::size_t count = entry.targets.size();
  switch (entry.relation) {
    case Relation::exact:
    case Relation::approximate:
      if (count != 1) {
        return code_map_error(entry.source + ": exact and approximate have one target");
      }
      break;
    case Relation::ambiguous:
      if (count < 2) return code_map_error(entry.source + ": ambiguous has two targets or more");
      break;
    case Relation::none:
      if (count != 0) return code_map_error(entry.source + ": none has no target");
      break;
  }
  for (std::size_t i = 1; i < count; ++i) {
    if (entry.targets[i - 1].code == entry.targets[i].code) {
      return code_map_error(entry.source + ": it has one target twice");
    }
    if (entry.targets[i - 1].code > entry.targets[i].code) {
      return code_map_error(entry.source + ": its targets are not in ascending order");
    }
  }
  return ok();
}

}  // namespace

Transcoding CodeMap::lookup(std::string_view system, std::string_view code) const {
  if (system == target.system) return {Relation::exact, {std::string(code)}};
  if (system != source.system) return {};
  const auto found = std::ranges::lower_bound(entries, code, {}, &MapEntry::source);
  if (found == entries.end() || found->source != code) return {};
  Transcoding out{found->relation, {}};
  for (const MapTarget& one : found->targets) out.codes.push_back(one.code);
  return out;
}

Transcoding CodeMap::lookup_normalized(std::string_view system, std::string_view code) const {
  if (same_normalized(system, target.system)) return {Relation::exact, {normalized(code)}};
  if (!same_normalized(system, source.system)) return {};
  Transcoding out = lookup(source.system, code);
  if (out.codes.empty() && out.relation == Relation::none) {
    const auto found = std::ranges::find_if(
        entries, [&](const MapEntry& entry) { return same_normalized(entry.source, code); });
    if (found != entries.end()) out = lookup(source.system, found->source);
  }
  for (std::string& one : out.codes) one = normalized(one);
  return out;
}

Result<void> check_code_map(const CodeMap& map) {
  if (map.source.system == map.target.system) {
    return code_map_error(
        "source and target are the same system; give each edition a system of its own");
  }
  for (std::size_t i = 0; i < map.entries.size(); ++i) {
    if (i > 0 && map.entries[i - 1].source == map.entries[i].source) {
      return code_map_error(map.entries[i].source + ": the map has two entries for this code");
    }
    if (i > 0 && map.entries[i - 1].source > map.entries[i].source) {
      return code_map_error(map.entries[i].source + ": entries are not in ascending order");
    }
    TRY(check_entry(map.entries[i]));
  }
  return ok();
}

}  // namespace baolian::contracts
