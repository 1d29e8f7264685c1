#include "node/insurance/products/code_map_routes.h"

#include <algorithm>
#include <set>

#include "claims/indexed_map.h"
#include "core/normalized_text.h"
#include "crypto/base64.h"
#include "crypto/hash.h"
#include "formats/input/code_map_json.h"
#include "formats/input/code_table.h"
#include "ledger/field_limits.h"
#include "node/claims/common/case_file.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/scheduling/freed_memory.h"

namespace baolian::node {
namespace {

using api::json;
using contracts::CodeMap;
using contracts::Relation;

constexpr std::size_t kShownEntriesMax = 50;

struct MapInUse {
  contracts::CatalogState state;
  std::shared_ptr<const claims::IndexedMap> map;
};

/// For each source system the map that choose_map() takes. `only`: one system; empty: all.
std::vector<MapInUse> maps_in_use(const ApiCall& call, const std::string& only) {
  constexpr std::size_t kSystemsMax = 16;
  std::vector<MapInUse> out;
  std::set<std::string> systems;
  for (const contracts::CatalogState& one : published_maps(call.services)) {
    const auto system = call.node.contents.source_system(one.content);
    if (!system || (!only.empty() && !same_normalized(only, *system))) continue;
    if (!systems.insert(normalized(*system)).second) continue;
    if (const auto map = call.node.contents.indexed_map(one.content)) out.push_back({one, *map});
    if (out.size() == kSystemsMax) break;
  }
  return out;
}

const char* shown_relation(Relation relation) {
  constexpr std::array kNames = {"", "exact", "changed", "ambiguous", "missing"};
  return kNames.at(static_cast<std::size_t>(relation));
}

json map_entry_json(const contracts::MapEntry& entry) {
  json targets = json::array();
  for (const auto& one : entry.targets) targets.push_back({{"code", one.code}, {"name", one.name}});
  return {
      {"source", entry.source}, {"relation", shown_relation(entry.relation)}, {"targets", targets}};
}

json map_summary_json(const CodeMap& map) {
  json out = {{"name", {{"zh", map.name.zh}, {"en", map.name.en}}},
              {"source_system", map.source.system},
              {"target_system", map.target.system},
              {"codes", map.entries.size()},
              {"entries", json::array()}};
  for (const Relation one :
       {Relation::exact, Relation::approximate, Relation::ambiguous, Relation::none}) {
    out[shown_relation(one)] = std::ranges::count(map.entries, one, &contracts::MapEntry::relation);
  }
  return out;
}

Result<std::string> look_up_code(const ApiCall& call) {
  const std::string code = api::text_or(call.body, "code", "");
  json maps = json::array();
  for (const MapInUse& one : maps_in_use(call, api::text_or(call.body, "system", ""))) {
    json row = map_summary_json(one.map->whole());
    const contracts::MapEntry* const own = one.map->find(code);
    std::vector<const contracts::MapEntry*> found;
    if (!code.empty()) found = own ? std::vector{own} : one.map->search(code, kShownEntriesMax + 1);
    row.update({{"content", one.state.content.hex()},
                {"publisher_name", institution_name(call.services.state(), one.state.publisher)},
                {"published_ms", one.state.published_at.value},
                {"has_code", own != nullptr},
                {"has_more", found.size() > kShownEntriesMax}});
    found.resize(std::min(found.size(), kShownEntriesMax));
    for (const auto* entry : found) row["entries"].push_back(map_entry_json(*entry));
    maps.push_back(std::move(row));
  }
  return json{{"maps", maps}}.dump();
}

Result<CodeMap> uploaded_map(const ApiCall& call, std::vector<std::string>& notes) {
  const auto given = [&](const char* name) { return api::text_or(call.body, name, ""); };
  TRY(const Bytes file, api::base64_member(call.body, "file_base64"));
  if (input::begins_like_json(as_text(file))) return input::read_code_map_json(as_text(file));
  TRY(const std::string name, api::text(call.body, "name"));
  CodeMap out;
  out.name = {name, name};
  out.source.system = api::text_or(call.body, "source_system", input::kHospitalDiagnoses);
  // Products name the target system, so the next edition keeps it.
  const std::vector<MapInUse> used = maps_in_use(call, out.source.system);
  out.target.system =
      api::text_or(call.body, "target_system",
                   used.empty() ? input::kInsuranceDiagnoses : used[0].map->whole().target.system);
  out.provenance = "a table with SHA-256 " + crypto::sha256(file).hex();
  TRY(ledger::check_field_limits(out));
  TRY(input::CodeTable table,
      input::read_code_table(as_text(file), name,
                             {given("columns"), given("rows"), given("sheet"), given("encoding")}));
  out.entries = std::move(table.entries);
  notes = std::move(table.notes);
  TRY(contracts::check_code_map(out));
  TRY(ledger::check_field_limits(out));
  return out;
}

json replaced_map_json(const ApiCall& call, const MapInUse& used, const claims::IndexedMap& next) {
  const CodeMap& earlier = used.map->whole();
  std::size_t dropped = 0;
  std::size_t remapped = 0;
  for (const contracts::MapEntry& one : earlier.entries) {
    const contracts::MapEntry* const now = next.find(one.source);
    constexpr auto kCode = &contracts::MapTarget::code;
    if (now == nullptr) {
      ++dropped;
    } else if (!std::ranges::equal(one.targets, now->targets, {}, kCode, kCode)) {
      ++remapped;
    }
  }
  constexpr auto kBureau = ledger::InstitutionKind::medical_insurance;
  const auto publisher = contracts::find_institution(call.services.state(), used.state.publisher);
  return {
      {"name", {{"zh", earlier.name.zh}, {"en", earlier.name.en}}},
      {"codes", earlier.entries.size()},
      {"dropped", dropped},
      {"remapped", remapped},
      {"loses_most", 2 * dropped > earlier.entries.size()},
      {"is_same", earlier == next.whole()},
      {"stays", publisher && publisher->is(kBureau) && !api::is_own_kind(call.services, kBureau)}};
}

Result<std::string> preview_code_map(const ApiCall& call) {
  constexpr int kExamples = 3;
  std::vector<std::string> notes;
  return_freed_memory(call.http.body.size());
  TRY(CodeMap map, uploaded_map(call, notes));
  return_freed_memory(call.http.body.size());
  const Bytes content = encode(map);
  if (content.size() > PublicContents::kBytesMax) {
    return fail(Errc::limit_exceeded,
                "the codes and names of a map may have 8 MB; shorten the names");
  }
  json out = map_summary_json(map);
  out["notes"] = notes;
  std::map<Relation, int> seen;
  for (const contracts::MapEntry& one : map.entries) {
    if (++seen[one.relation] <= kExamples) out["entries"].push_back(map_entry_json(one));
  }
  if (const auto used = maps_in_use(call, map.source.system); !used.empty()) {
    out["in_use"] = replaced_map_json(call, used[0], claims::IndexedMap(std::move(map)));
  }
  // The content is most of the answer: it reuses the memory of the map, and dump() would copy it.
  map = {};
  return_freed_memory(call.http.body.size());
  const std::string rest = out.dump();
  std::string answer = R"({"content_base64":")";
  answer.reserve(answer.size() + (content.size() + 2) / 3 * 4 + rest.size() + 1);
  constexpr std::size_t kPiece = 3 * 1024;  // needs no padding
  for (std::size_t at = 0; at < content.size(); at += kPiece)
    answer += crypto::base64_encode(as_bytes(as_text(content).substr(at, kPiece)));
  answer.append("\",").append(rest, 1);
  return answer;
}

}  // namespace

std::vector<ApiRoute> code_map_routes() {
  const std::string summary =
      "name:{zh en} source_system target_system codes:int exact:int changed:int ambiguous:int "
      "missing:int entries:[{source relation:'exact'|'changed'|'ambiguous'|'missing' "
      "targets:[{code name}]}] ";
  return {{.method = "POST",
           .path = "/v1/code-maps/lookup",
           /// Searches up to 16 maps in use. `entries` has the code's entry, or up to 50 similar
           /// ones.
           .summary = "The code maps in use, and what they make of a code.",
           .roles = kAnyMember,
           .retry = Retry::kept_answer,
           .members = {{"code"}, {"system"}},
           .in_upgrade_mode = true,
           .answer = "maps:[{" + summary +
                     "content publisher_name published_ms:int has_code:bool has_more:bool}]",
           .handler = look_up_code},
          {.method = "POST",
           .path = "/v1/code-maps/preview",
           /// The file is a table of code pairs, or a map in JSON. `in_use` counts the codes of the
           /// present map that would be dropped or remapped.
           .summary = "Reads a table of code pairs and gives its canonical form. Stores nothing.",
           .roles = kAnyMember,
           .retry = Retry::kept_answer,
           .members = {required({"file_base64"}),
                       required({"name"}),
                       {"source_system"},
                       {"target_system"},
                       {"columns"},
                       {"rows"},
                       {"sheet"},
                       {"encoding"}},
           .answer = summary + "notes:[text] content_base64 in_use?:{name:{zh en} codes:int "
                               "dropped:int remapped:int loses_most:bool is_same:bool stays:bool}",
           .handler = preview_code_map}};
}

}  // namespace baolian::node
