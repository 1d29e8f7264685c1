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
#include "node/insurance/products/code_map_api.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/scheduling/freed_memory.h"

namespace baolian::node {
namespace {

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

v1::ShownMapEntry shown_map_entry(const contracts::MapEntry& entry) {
  return {entry.source, shown_relation(entry.relation), entry.targets};
}

v1::MapSummary map_summary(const CodeMap& map) {
  const auto count = [&map](Relation one) {
    return static_cast<std::uint64_t>(
        std::ranges::count(map.entries, one, &contracts::MapEntry::relation));
  };
  return {.name = map.name,
          .source_system = map.source.system,
          .target_system = map.target.system,
          .codes = map.entries.size(),
          .exact = count(Relation::exact),
          .changed = count(Relation::approximate),
          .ambiguous = count(Relation::ambiguous),
          .missing = count(Relation::none)};
}

Result<v1::LookUpCode::Out> look_up_code(const ApiCall& call, const v1::LookUpCode::In& in) {
  const std::string& code = in.code;
  v1::LookUpCode::Out out;
  for (const MapInUse& one : maps_in_use(call, in.system)) {
    const contracts::MapEntry* const own = one.map->find(code);
    std::vector<const contracts::MapEntry*> found;
    if (!code.empty()) found = own ? std::vector{own} : one.map->search(code, kShownEntriesMax + 1);
    v1::LookUpCode::Row row{
        .summary = map_summary(one.map->whole()),
        .content = one.state.content,
        .publisher_name = institution_name(call.services.state(), one.state.publisher),
        .published_ms = one.state.published_at,
        .has_code = own != nullptr,
        .has_more = found.size() > kShownEntriesMax};
    found.resize(std::min(found.size(), kShownEntriesMax));
    for (const auto* entry : found) row.summary.entries.push_back(shown_map_entry(*entry));
    out.maps.push_back(std::move(row));
  }
  return out;
}

Result<CodeMap> uploaded_map(const ApiCall& call, const v1::PreviewCodeMap::In& in,
                             std::vector<std::string>& notes) {
  TRY(const Bytes file, api::base64_bytes(in.file_base64, "file_base64"));
  if (input::begins_like_json(as_text(file))) return input::read_code_map_json(as_text(file));
  CodeMap out;
  out.name = {in.name, in.name};
  out.source.system = in.source_system.value_or(input::kHospitalDiagnoses);
  // Products name the target system, so the next edition keeps it.
  const std::vector<MapInUse> used = maps_in_use(call, out.source.system);
  out.target.system = in.target_system.value_or(used.empty() ? input::kInsuranceDiagnoses
                                                             : used[0].map->whole().target.system);
  out.provenance = "a table with SHA-256 " + crypto::sha256(file).hex();
  TRY(ledger::check_field_limits(out));
  TRY(input::CodeTable table,
      input::read_code_table(as_text(file), in.name,
                             {in.table.columns, in.table.rows, in.table.sheet, in.table.encoding}));
  out.entries = std::move(table.entries);
  notes = std::move(table.notes);
  TRY(contracts::check_code_map(out));
  TRY(ledger::check_field_limits(out));
  return out;
}

v1::ReplacedMap replaced_map(const ApiCall& call, const MapInUse& used,
                             const claims::IndexedMap& next) {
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
      .name = earlier.name,
      .codes = earlier.entries.size(),
      .dropped = dropped,
      .remapped = remapped,
      .loses_most = 2 * dropped > earlier.entries.size(),
      .is_same = earlier == next.whole(),
      .stays = publisher && publisher->is(kBureau) && !api::is_own_kind(call.services, kBureau)};
}

Result<std::string> preview_code_map(const ApiCall& call, const v1::PreviewCodeMap::In& in) {
  constexpr int kExamples = 3;
  v1::PreviewCodeMap::Out out;
  return_freed_memory(call.http.body.size());
  TRY(CodeMap map, uploaded_map(call, in, out.notes));
  return_freed_memory(call.http.body.size());
  const Bytes content = encode(map);
  if (content.size() > PublicContents::kBytesMax) {
    return fail(Errc::limit_exceeded,
                "the codes and names of a map may have 8 MB; shorten the names");
  }
  out.summary = map_summary(map);
  std::map<Relation, int> seen;
  for (const contracts::MapEntry& one : map.entries) {
    if (++seen[one.relation] <= kExamples) out.summary.entries.push_back(shown_map_entry(one));
  }
  if (const auto used = maps_in_use(call, map.source.system); !used.empty()) {
    out.in_use = replaced_map(call, used[0], claims::IndexedMap(std::move(map)));
  }
  // The content is most of the answer: it reuses the memory of the map, and dump() would copy it.
  map = {};
  return_freed_memory(call.http.body.size());
  api::json others = api::answer_json(out);
  others.erase("content_base64");
  const std::string rest = others.dump();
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
  return {
      v1::route<v1::LookUpCode>(look_up_code),
      v1::route<v1::PreviewCodeMap>(preview_code_map),
  };
}

}  // namespace baolian::node
