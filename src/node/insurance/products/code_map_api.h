/// The routes that search code maps and prepare a new one.
#pragma once

#include "contracts/adjudication/code_map.h"
#include "contracts/adjudication/product.h"
#include "node/insurance/pricing/uploaded_file.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(ShownMapEntry,
    (std::string, source, "a code of the source system"),
    (OneOf<"exact|changed|ambiguous|missing">, relation, "to its targets"),
    (std::vector<contracts::MapTarget>, targets, "what it can mean in the target system"));

RECORD(MapSummary,
    (contracts::BothLanguages, name, "of the map"),
    (std::string, source_system, "whose codes it translates"),
    (std::string, target_system, "into which it translates them"),
    (std::uint64_t, codes, "of the source system"),
    (std::uint64_t, exact, "those with an exact target"),
    (std::uint64_t, changed, "those with an approximate one"),
    (std::uint64_t, ambiguous, "those with several"),
    (std::uint64_t, missing, "those with none"),
    (std::vector<ShownMapEntry>, entries,
     "those that were found; in a preview, three of each relation at most"));

struct LookUpCode {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/code-maps/lookup",
      /// Searches up to 16 maps in use. `entries` has the code's entry, or up to 50 similar
      /// ones.
      .summary = "The code maps in use, and what they make of a code.",
      .roles = kAnyMember,
      .retry = Retry::kept_answer,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, code, "to look for; default: only the summaries"),
      (std::string, system, "its source system; default: all"));
  RECORD(Row,
      (Inline<MapSummary>, summary, ""),
      (Hash, content, "hash of the map"),
      (std::string, publisher_name, "of the institution that published it"),
      (TimeMs, published_ms, "block time"),
      (bool, has_code, "it has an entry for exactly this code"),
      (bool, has_more, "more than 50 entries are similar"));
  RECORD(Out, (std::vector<Row>, maps, "one for each source system"));
};

RECORD(ReplacedMap,
    (contracts::BothLanguages, name, "of the map in use"),
    (std::uint64_t, codes, "how many it has"),
    (std::uint64_t, dropped, "those that the new map lacks"),
    (std::uint64_t, remapped, "those that get other targets"),
    (bool, loses_most, "more than half are dropped"),
    (bool, is_same, "the new map equals it"),
    (bool, stays, "a bureau published it, and this institution is none"));

struct PreviewCodeMap {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/code-maps/preview",
      /// The file is a table of code pairs, or a map in JSON. `in_use` counts the codes of the
      /// present map that would be dropped or remapped.
      .summary = "Reads a table of code pairs and gives its canonical form. Stores nothing.",
      .roles = kAnyMember,
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (std::string_view, file_base64, "a table of code pairs, or a map in JSON",
       .is_required = true),
      (std::string, name, "of the file, and of the map that a table gives", .is_required = true),
      (std::optional<std::string>, source_system, "of a table; default: the hospitals' diagnoses"),
      (std::optional<std::string>, target_system,
       "of a table; default: that of the map in use, or the insurance's diagnoses"),
      (Inline<UploadedTableChoices>, table, ""));
  RECORD(Out,
      (Inline<MapSummary>, summary, ""),
      (std::vector<std::string>, notes, "on how the table was read"),
      (std::string, content_base64, "for POST /v1/catalog"),
      (Omitted<ReplacedMap>, in_use, "the present map of the source system"));
};

}  // namespace baolian::node::v1
