#include "formats/fhir/fhir_diagnosis.h"

#include <algorithm>
#include <array>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/money.h"

namespace baolian::fhir {
namespace {

using RoleName = std::pair<std::string_view, DiagnosisRole>;

// Codes of Encounter.diagnosis.use: http://terminology.hl7.org/CodeSystem/diagnosis-role.
constexpr std::array<RoleName, 7> kEncounterUses{{{"DD", DiagnosisRole::discharge},
                                                  {"AD", DiagnosisRole::admission},
                                                  {"CC", DiagnosisRole::chief_complaint},
                                                  {"CM", DiagnosisRole::comorbidity},
                                                  {"pre-op", DiagnosisRole::pre_operative},
                                                  {"post-op", DiagnosisRole::post_operative},
                                                  {"billing", DiagnosisRole::billing}}};

// Codes of Claim.diagnosis.type: http://terminology.hl7.org/CodeSystem/ex-diagnosistype.
constexpr std::array<RoleName, 3> kClaimTypes{{{"principal", DiagnosisRole::principal},
                                               {"admitting", DiagnosisRole::admission},
                                               {"discharge", DiagnosisRole::discharge}}};

constexpr std::uint32_t kNoRank = UINT32_MAX;

// Collects the diagnoses of a stay, in the order in which they are added.
class DiagnosisList {
 public:
  DiagnosisList(const Bundle& bundle, ClaimPayload& payload) : bundle_(bundle), payload_(payload) {}

  /// Adds the Condition that `from` refers to. If it cannot be found, it counts as one without
  /// code.
  Result<void> add_reference(const BundleEntry& from, const JsonNode* reference,
                             DiagnosisRole role) {
    const BundleEntry* condition = bundle_.resolve(from, reference);
    if (condition != nullptr && condition->type == "Condition") return add(*condition, role);
    ++without_code_;
    return ok();
  }

  Result<void> add(const BundleEntry& condition, DiagnosisRole role) {
    const std::string place = condition.place();
    TRY(refuse_modifiers(*condition.resource, place));
    TRY(const JsonNode* status, object_member(*condition.resource, "verificationStatus", place));
    // A Condition that was excluded, or only suspected, is not a diagnosis of the stay.
    TRY(const bool is_doubtful,
        has_code(status,
                 {"refuted", "entered-in-error", "unconfirmed", "provisional", "differential"},
                 place));
    if (is_doubtful) return ok();
    const bool seen_before = !conditions_.insert(&condition).second;
    TRY(const JsonNode* code, object_member(*condition.resource, "code", place));
    TRY(const std::vector<Coding> codings, codings_of(code, place));
    // The Encounter, a Claim and the Condition itself may all lead to the same Condition.
    if (codings.empty() && seen_before) return ok();
    return add(codings, role, place);
  }

  Result<void> add(std::span<const Coding> codings, DiagnosisRole role, const std::string& place) {
    if (codings.empty()) {
      ++without_code_;
      return ok();
    }
    auto& known = payload_.diagnoses;
    std::size_t index = 0;
    while (index < known.size() && !is_known(index, codings)) ++index;
    if (index == known.size()) {
      if (known.size() >= kDiagnosesMax) {
        return fail_at(Errc::limit_exceeded, place,
                       "a stay has at most " + std::to_string(kDiagnosesMax) + " diagnoses");
      }
      const Coding& first = codings.front();
      known.push_back({first.system, first.code, first.version, role});
    } else if (known[index].role == DiagnosisRole::unknown && role != DiagnosisRole::billing) {
      // A later source may state the role. Role billing adds no information to a known Condition.
      known[index].role = role;
    }
    std::vector<Coding> further;
    for (const Coding& coding : codings) {
      if (coding.system == known[index].system && coding.code == known[index].code) continue;
      further.push_back(coding);
    }
    return append_codes(payload_.additions.diagnosis_codes, index, further, kDiagnosisCodesMax,
                        place);
  }

  std::int64_t without_code() const { return without_code_; }
  const std::set<const BundleEntry*>& conditions() const { return conditions_; }

 private:
  /// Two diagnoses can share a coding, such as that of their group. Another code of a system that
  /// both have tells them apart.
  bool is_known(std::size_t index, std::span<const Coding> codings) const {
    const Diagnosis& known = payload_.diagnoses[index];
    const auto differs_in = [&](const std::string& system, const std::string& code) {
      const auto of_system = [&](const Coding& one) { return same_normalized(one.system, system); };
      return std::ranges::any_of(codings, of_system) &&
             std::ranges::none_of(codings, [&](const Coding& one) {
               return of_system(one) && same_normalized(one.code, code);
             });
    };
    for (const auto& further : payload_.additions.diagnosis_codes) {
      if (further.index == index && differs_in(further.system, further.code)) return false;
    }
    return std::any_of(codings.begin(), codings.end(), [&](const Coding& coding) {
      return known.system == coding.system && known.code == coding.code &&
             known.version == coding.version;
    });
  }

  const Bundle& bundle_;
  ClaimPayload& payload_;
  std::set<const BundleEntry*> conditions_;
  std::int64_t without_code_ = 0;
};

Result<DiagnosisRole> role_of(const JsonNode* concept_node, std::span<const RoleName> names,
                              DiagnosisRole otherwise, std::string_view place) {
  for (const auto& [code, role] : names) {
    TRY(const bool found, has_code(concept_node, {code}, place));
    if (found) return role;
  }
  return otherwise;
}

Result<std::uint32_t> rank_of(const JsonNode& node, const std::string& place) {
  TRY(const std::string text, number_member(node, "rank", place));
  if (text.empty()) return kNoRank;
  const Result<std::uint64_t> rank = parse_amount(text, 0);  // some programs write 1.0
  if (rank && *rank > 0 && *rank < kNoRank) return static_cast<std::uint32_t>(*rank);
  return invalid_at(place, "rank must be a positive integer");
}

// In R5 the Reference is inside a CodeableReference, and references and uses are lists.
const JsonNode* reference_in(const JsonNode* node) {
  const JsonNode* inner = member_in(node, "reference");
  return inner != nullptr && inner->kind == JsonNode::Kind::object ? inner : node;
}

const JsonNode* first_of(const JsonNode* node) {
  const bool is_list = node != nullptr && node->kind == JsonNode::Kind::list;
  if (!is_list) return node;
  return node->items.empty() ? nullptr : &node->items.front();
}

Result<void> add_encounter_diagnoses(const BundleEntry& encounter, DiagnosisList& list) {
  const std::string place = encounter.place() + " diagnosis";
  struct Ranked {
    std::uint32_t rank;
    const JsonNode* condition;
    DiagnosisRole role;
  };
  std::vector<Ranked> ranked;
  TRY(const auto nodes, list_member(*encounter.resource, "diagnosis", place));
  for (const JsonNode& node : nodes) {
    TRY(const std::uint32_t rank, rank_of(node, place));
    const JsonNode* use = first_of(node.find("use"));
    TRY(DiagnosisRole role, role_of(use, kEncounterUses, DiagnosisRole::unknown, place));
    if (role == DiagnosisRole::discharge && rank == 1) role = DiagnosisRole::principal;
    const JsonNode* named = node.find("condition");
    if (named == nullptr || named->kind != JsonNode::Kind::list || named->items.empty()) {
      ranked.push_back({rank, named, role});
      continue;
    }
    for (const JsonNode& one : named->items) ranked.push_back({rank, &one, role});
  }
  std::ranges::stable_sort(ranked, {}, &Ranked::rank);
  for (const Ranked& r : ranked) {
    const JsonNode* code = member_in(r.condition, "concept");  // R5
    TRY(const std::vector<Coding> codings, codings_of(code, place));
    if (!codings.empty()) TRY(list.add(codings, r.role, place));
    if (codings.empty() || r.condition->find("reference") != nullptr) {
      TRY(list.add_reference(encounter, reference_in(r.condition), r.role));
    }
  }
  return ok();
}

Result<void> add_claim_diagnoses(const BundleEntry& claim, DiagnosisList& list) {
  const std::string place = claim.place() + " diagnosis";
  TRY(const auto nodes, list_member(*claim.resource, "diagnosis", place));
  for (const JsonNode& node : nodes) {
    DiagnosisRole role = DiagnosisRole::billing;
    TRY(const auto types, list_member(node, "type", place));
    bool was_considered = false;
    for (const JsonNode& type : types) {
      TRY(role, role_of(&type, kClaimTypes, role, place));
      TRY(const bool is_differential, has_code(&type, {"differential"}, place));
      was_considered = was_considered || is_differential;
    }
    if (was_considered) continue;
    TRY(const JsonNode* reference, object_member(node, "diagnosisReference", place));
    TRY(const JsonNode* code, object_member(node, "diagnosisCodeableConcept", place));
    if (reference != nullptr) {
      TRY(list.add_reference(claim, reference, role));
    } else {
      TRY(const std::vector<Coding> codings, codings_of(code, place));
      TRY(list.add(codings, role, place));
    }
  }
  return ok();
}

}  // namespace

Result<std::set<const BundleEntry*>> append_diagnoses(const Bundle& bundle, const Stay& stay,
                                                      ClaimPayload& payload) {
  DiagnosisList list(bundle, payload);
  if (stay.encounter->type == "Encounter") TRY(add_encounter_diagnoses(*stay.encounter, list));
  for (const BundleEntry* move : stay.encounters) {
    if (move != stay.encounter) TRY(add_encounter_diagnoses(*move, list));
  }
  for (const BundleEntry* entry : stay.named_by) {
    if (entry->type != "Condition") continue;
    TRY(list.add(*entry, DiagnosisRole::unknown));
  }
  for (const BundleEntry* claim : stay.claims) TRY(add_claim_diagnoses(*claim, list));
  if (list.without_code() > 0) {
    payload.problems.push_back({ProblemCode::diagnosis_without_code, list.without_code()});
  }
  return list.conditions();
}

}  // namespace baolian::fhir
