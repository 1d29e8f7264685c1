/// A versioned map from one code system to another, for example from a hospital's codes to those of
/// an insurer's terms. It never replaces the original code. If several targets are possible, the
/// result is ambiguous and a person decides (rule 11).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "contracts/adjudication/product.h"
#include "contracts/claims/payload.h"

namespace baolian::contracts {

inline constexpr std::uint32_t kMapEntriesMax = 65'536;

/// How a source code relates to its targets.
enum class Relation : std::uint8_t {
  exact = 1,        ///< one target with the same meaning
  approximate = 2,  ///< one target, the closest available
  ambiguous = 3,    ///< two or more targets; a person must choose
  none = 4,         ///< no target
};
constexpr auto enum_names(Relation) {
  return std::array<std::string_view, 5>{"", "exact", "approximate", "ambiguous", "none"};
}

/// A code of the target system.
struct MapTarget {
  std::string code;
  std::string name;  ///< Chinese name in the target system

  friend auto operator<=>(const MapTarget&, const MapTarget&) = default;
  FIELDS(MapTarget){
      FIELD(code, between(1, kIdentifierBytesMax), "code of the target"),
      FIELD(name, between(1, 512), "its name in Chinese"),
  };
};

struct MapEntry {
  std::string source;
  Relation relation{Relation::none};
  std::vector<MapTarget> targets;  ///< exact, approximate: 1; ambiguous: 2 or more; none: 0

  friend auto operator<=>(const MapEntry&, const MapEntry&) = default;
  FIELDS(MapEntry){
      FIELD(source, between(1, kIdentifierBytesMax), "code of the source"),
      FIELD(relation, "how they belong together"),
      FIELD(targets, set_of(64), "codes of the target, ascending"),
  };
};

/// A code system and its edition.
struct SystemVersion {
  std::string system;
  std::string version;  ///< name of the edition; empty if not stated

  FIELDS(SystemVersion){
      FIELD(system, between(1, kSystemBytesMax), "code system"),
      FIELD(version, at_most(kIdentifierBytesMax), "its edition"),
  };
};

/// The result of a lookup.
struct Transcoding {
  Relation relation{Relation::none};
  std::vector<std::string> codes;  ///< codes of the target system, as many as `relation` allows

  friend bool operator==(const Transcoding&, const Transcoding&) = default;
};

struct CodeMap {
  Version<1> version;
  BothLanguages name;
  SystemVersion source;
  SystemVersion target;
  std::string provenance;  ///< author and sources
  std::vector<MapEntry> entries;

  FIELDS(CodeMap){
      FIELD(name, "for people"),
      FIELD(source, "codes as they come"),
      FIELD(target, "codes that terms are about"),
      FIELD(provenance, between(1, 4096), "who made it, of what"),
      FIELD(entries, set_of(kMapEntriesMax), "ascending by source code"),
  };

  /// Looks up a code. A code of the target system maps to itself. A code of a third system, or
  /// without an entry, gives `none`. Editions are not compared.
  Transcoding lookup(std::string_view system, std::string_view code) const;
  /// As lookup(), but for systems and codes in any spelling (core/normalized_text.h). The returned
  /// codes are normalized.
  Transcoding lookup_normalized(std::string_view system, std::string_view code) const;
};

/// Checks the rules that the encoding does not enforce: source and target differ, each source code
/// has one entry, and the number of its targets fits the relation.
/// Returns: Errc::bad_argument, naming the entry and the reason.
Result<void> check_code_map(const CodeMap& map);

}  // namespace baolian::contracts
