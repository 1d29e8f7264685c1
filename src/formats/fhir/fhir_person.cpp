#include "formats/fhir/fhir_person.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/normalized_text.h"
#include "core/text.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/person_number.h"
#include "formats/fhir/persons/identity_documents.h"
#include "vault/subject_keys.h"

namespace baolian::fhir {
namespace {

constexpr std::size_t kReplacedMax = 16;

/// The record that replaced this one, or this one if none did.
/// Returns: Errc::fhir_no_person if the replacing record is not in the Bundle.
Result<const BundleEntry*> valid_record(const Bundle& bundle, const BundleEntry* patient) {
  for (std::size_t i = 0; i < kReplacedMax; ++i) {
    const auto links = patient->resource->items_of("link");
    const auto replacing = std::ranges::find_if(
        links, [](const JsonNode& link) { return text_in(&link, "type") == "REPLACED-BY"; });
    if (replacing == links.end()) return patient;
    const BundleEntry* next = bundle.resolve(*patient, replacing->find("other"));
    if (next == nullptr || next->type != "Patient") {
      return fail_at(Errc::fhir_no_person, patient->place(),
                     "this record was replaced by another one, which is not in the bundle; "
                     "send it along");
    }
    patient = next;
  }
  return fail_at(Errc::fhir_no_person, patient->place(), "records replace each other in a circle");
}

/// Whether a reference that leads to no entry has another id than this Patient, or another number
/// of one of its systems.
bool contradicts(const JsonNode& reference, const BundleEntry& patient) {
  const std::string target = text_in(&reference, "reference") + "/";
  if (!patient.id.empty() && target.contains("PATIENT/") &&
      target.find("PATIENT/" + normalized(patient.id) + "/") == std::string::npos) {
    return true;
  }
  const JsonNode* number = reference.find("identifier");
  if (text_in(number, "value").empty()) return false;
  bool has_system = false;
  for (const JsonNode& one : patient.resource->items_of("identifier")) {
    if (text_in(&one, "system") != text_in(number, "system")) continue;
    if (text_in(&one, "value") == text_in(number, "value")) return false;
    has_system = true;
  }
  return has_system;
}

/// Whether the reference has an identifier of this Patient, with its system.
bool identifies(const JsonNode& reference, const BundleEntry& patient) {
  const JsonNode* number = reference.find("identifier");
  if (text_in(number, "system").empty() || text_in(number, "value").empty()) return false;
  return std::ranges::any_of(patient.resource->items_of("identifier"), [&](const JsonNode& one) {
    return text_in(&one, "system") == text_in(number, "system") &&
           text_in(&one, "value") == text_in(number, "value");
  });
}

/// The number by which the chain would know the person. An insurer may know a resident number whose
/// check character is wrong, so the node decides on that.
Result<std::string> usable_number(const std::string& value, const std::string& system) {
  const auto read = read_chain_number(value, {system});
  if (read) return read->number;
  std::string written = vault::normalize_person_id(value);
  if (has_resident_form(written)) return written;
  return read.error();
}

Error two_numbers_at(const std::string& place) {
  // Neither their order nor `use` proves which one is the patient's.
  return fail_at(Errc::fhir_no_person, place,
                 "two different numbers of one system name the person; send only the right "
                 "one, or give the other the use 'old'");
}

/// For a Patient without a number of the chain's own systems.
Result<PersonId> read_document(const BundleEntry& patient, std::string_view day) {
  const std::string place = patient.place();
  std::map<Document, PersonId> found;
  for (const JsonNode& identifier : patient.resource->items_of("identifier")) {
    const auto document = document_of_system(text_in(&identifier, "system"));
    TRY(const bool is_valid, is_in_use(identifier, place, day));
    if (!document || !is_valid) continue;
    TRY(const std::string value, text_member(identifier, "value", kIdentifierBytesMax, place));
    const auto number = number_of_document(*document, value);
    if (!number) {
      return fail(Errc::fhir_no_person,
                  place + " identifier: " + number.error().context + "; correct the number");
    }
    const PersonId person{identifier_of(*number, {}).system, *number};
    if (found.emplace(*document, person).first->second.value != *number)
      return two_numbers_at(place);
  }
  if (!found.empty()) return found.begin()->second;
  return fail_at(Errc::fhir_no_person, place,
                 "no identifier of a system that names persons on this chain (genesis "
                 "person_id_systems)");
}

/// What programs write for a missing value. "Null" is a family name.
bool is_placeholder_name(std::string_view name) {
  return name == "null" || name == "NULL" || name == "(null)" || name == "undefined" ||
         name == "None" || name == "N/A";
}

/// By the first bytes of U+3000 to U+9FFF in UTF-8.
bool has_chinese_characters(std::string_view name) {
  return name.find_first_of("\xE3\xE4\xE5\xE6\xE7\xE8\xE9") != std::string_view::npos;
}

std::string name_part(const JsonNode* node) {
  if (node == nullptr || node->kind != JsonNode::Kind::text) return "";
  const std::string part = shown_name(node->text);
  return is_placeholder_name(part) ? "" : part;
}

std::string whole_name(const JsonNode& name) {
  if (std::string text = name_part(name.find("text")); !text.empty()) return text;
  const std::string family = name_part(name.find("family"));
  const bool is_chinese = family >= "\u3400";
  std::string given;
  for (const JsonNode& one : name.items_of("given"))
    given += name_part(&one) + (is_chinese ? "" : " ");
  return shown_name(is_chinese ? family + given : given + family);
}

/// What programs write for characters that they could not convert to another encoding.
bool has_lost_characters(std::string_view name) {
  const auto has = [&](std::string_view sign) { return name.contains(sign); };
  return has("?") || has("？") || has("\uFFFD") || has("锟斤拷");
}

/// Spaces, control characters and marks of direction. UTF-8 sorts as its code points do.
bool is_gap_in_name(std::string_view character) {
  const auto in = [&](std::string_view prefix, unsigned first, unsigned last) {
    const auto end = static_cast<unsigned char>(character.back());
    return character.starts_with(prefix) && first <= end && end <= last;
  };
  return character <= " " || (character >= "\x7F" && character <= "\u00A0") ||
         in("\xE2\x80", 0x80, 0x8F) || in("\xE2\x80", 0xA8, 0xAF) || in("\xE2\x81", 0x9F, 0xAF) ||
         character == "\u3000" || character == "\uFEFF";
}

}  // namespace

std::string shown_name(std::string_view written) {
  constexpr std::string_view kCut = "…";
  std::string out;
  std::size_t with_room = 0;  // for kCut
  bool has_gap = false;
  while (!written.empty()) {
    const std::string_view character = first_character(written);
    written.remove_prefix(character.size());
    if (is_gap_in_name(character)) {
      has_gap = !out.empty();
      continue;
    }
    if (std::exchange(has_gap, false)) out += ' ';
    out += character;
    if (out.size() > kPatientNameBytesMax) return out.substr(0, with_room).append(kCut);
    if (out.size() + kCut.size() <= kPatientNameBytesMax) with_room = out.size();
  }
  return out;
}

std::string read_patient_name(const BundleEntry& patient) {
  std::string best;
  int best_rank = -1;
  for (const JsonNode& one : patient.resource->items_of("name")) {
    if (member_in(one.find("period"), "end") != nullptr) continue;
    const std::string use = text_in(&one, "use");
    std::string name = whole_name(one);
    if (name.empty() || has_lost_characters(name)) continue;
    if (!use.empty() && use != "USUAL" && use != "OFFICIAL") continue;
    const int rank = (use == "OFFICIAL" ? 2 : 0) + (has_chinese_characters(name) ? 1 : 0);
    if (rank <= best_rank) continue;
    best = std::move(name);
    best_rank = rank;
  }
  return best;
}

Result<const BundleEntry*> patient_of(const Bundle& bundle, const BundleEntry& encounter) {
  TRY(const JsonNode* subject,
      object_member(*encounter.resource, subject_key(encounter), encounter.place()));
  const BundleEntry* found = bundle.resolve(encounter, subject);
  if (subject == nullptr) {
    for (const BundleEntry& entry : bundle.entries()) {
      if (entry.type != "Patient") continue;
      if (found != nullptr) {
        return fail_at(Errc::fhir_no_person, encounter.place(),
                       "no subject, and the bundle has several Patients");
      }
      found = &entry;
    }
  }
  if (found == nullptr || found->type != "Patient") {
    return fail_at(Errc::fhir_no_person, encounter.place(),
                   "the subject leads to no Patient of the file; send it along, and refer to it "
                   "by its fullUrl or as Patient/ID");
  }
  return valid_record(bundle, found);
}

bool same_patient(const Bundle& bundle, const BundleEntry* a, const BundleEntry* b) {
  if (a == nullptr || b == nullptr || a->type != "Patient" || b->type != "Patient") return false;
  if (a == b) return true;
  const auto valid_a = valid_record(bundle, a);
  const auto valid_b = valid_record(bundle, b);
  if (!valid_a.has_value() || !valid_b.has_value()) return false;
  // Each resource that contains the Patient has its own copy.
  return *valid_a == *valid_b || same_content(*(*valid_a)->resource, *(*valid_b)->resource);
}

Result<void> check_patient(const Bundle& bundle, const BundleEntry& claim,
                           const BundleEntry& patient) {
  TRY(const JsonNode* reference, object_member(*claim.resource, "patient", claim.place()));
  const BundleEntry* named = bundle.resolve(claim, reference);
  if (same_patient(bundle, named, &patient)) return ok();
  if (named == nullptr && reference != nullptr && identifies(*reference, patient) &&
      !contradicts(*reference, patient)) {
    return ok();
  }
  const auto is_other = [&](const BundleEntry& entry) {
    return entry.type == "Patient" && !same_patient(bundle, &entry, &patient);
  };
  const bool is_about_other = named != nullptr ||
                              (reference != nullptr && contradicts(*reference, patient)) ||
                              std::ranges::any_of(bundle.entries(), is_other) ||
                              std::ranges::any_of(bundle.contained(), is_other);
  if (!is_about_other) return ok();
  return invalid_at(claim.place(), "its patient is not the person of the stay");
}

Result<PersonId> read_person(const BundleEntry& patient, const std::vector<std::string>& systems,
                             std::string_view day) {
  const std::string place = patient.place();
  TRY(refuse_modifiers(*patient.resource, place));
  TRY(const auto identifiers, list_member(*patient.resource, "identifier", place));
  std::string wrong;
  std::optional<PersonId> found;
  std::string found_number;
  for (const JsonNode& identifier : identifiers) {
    if (found && text_in(&identifier, "system") != normalized(found->system)) continue;
    TRY(const bool is_valid, is_in_use(identifier, place, day));
    if (!is_valid) continue;
    TRY(std::string system, code_member(identifier, "system", kSystemBytesMax, place));
    const auto known = std::ranges::find_if(
        systems, [&](const std::string& one) { return same_normalized(one, system); });
    if (known == systems.end()) continue;
    TRY(std::string value, text_member(identifier, "value", kIdentifierBytesMax, place));
    const auto number = usable_number(value, *known);
    if (!number) {
      if (wrong.empty()) wrong = number.error().context;
    } else if (!found) {
      found = PersonId{std::move(system), std::move(value)};
      found_number = *number;
    } else if (*number != found_number) {
      return two_numbers_at(place);
    }
  }
  if (found) return *std::move(found);
  if (!wrong.empty()) {
    return fail(Errc::fhir_no_person, place + " identifier: " + wrong + "; correct the number");
  }
  return read_document(patient, day);
}

}  // namespace baolian::fhir
