#include "formats/access_log/patient_ids.h"

#include "core/normalized_text.h"
#include "formats/access_log/formats.h"

namespace baolian::access_log {
namespace {

std::string_view component_of(std::string_view text, std::string_view separator, int index) {
  for (; index > 0; --index) take_until(text, separator);
  return take_until(text, separator);
}

std::string only_person(std::set<std::string> persons) {
  persons.erase("");
  return persons.size() == 1 ? *persons.begin() : "";
}

/// A list under the heading 住院号 also serves a log that calls this id something else, unless
/// the hospital has a further range of such ids.
std::string person_without_issuer(const PatientId& one, const ListedPerson& list) {
  std::string out = list(one.id);
  if (!out.empty() || is_id_range(one.issuer) || !is_digits(one.id) || !list(kPlainDigits).empty())
    return out;
  std::set<std::string> persons;
  for (const std::string_view range : kIdRanges)
    persons.insert(list(PatientId{one.id, std::string(range)}.text()));
  return only_person(std::move(persons));
}

}  // namespace

std::string issuer_name(std::string_view issuer) {
  constexpr std::string_view kOid = "URN:OID:";
  std::string out = normalized(component_of(issuer, "&", 1));
  if (out.empty()) out = normalized(component_of(issuer, "&", 0));
  if (out.starts_with(kOid)) out.erase(0, kOid.size());
  std::erase_if(out, [](char c) { return c == '^' || c == '~'; });
  return out;
}

bool is_id_range(std::string_view issuer) { return std::ranges::count(kIdRanges, issuer) > 0; }

std::vector<PatientId> ids_of(std::string_view patient) {
  constexpr std::size_t kIdsMax = 16;
  std::vector<PatientId> out;
  while (!patient.empty() && out.size() < kIdsMax) {
    const std::string_view part = take_until(patient, "~");
    PatientId one{normalized(first_id(part)), issuer_name(component_of(part, "^", 3))};
    if (!one.id.empty()) out.push_back(std::move(one));
  }
  return out;
}

Result<Issuers> Issuers::named(const std::vector<std::string>& names) {
  Issuers out;
  out.is_named = true;
  for (const std::string& name : names) {
    out.own.push_back(issuer_name(name));
    if (out.own.back().empty() || !is_text_within(name, kNameBytesMax) || names.size() > kMax)
      return fail(Errc::bad_argument, "name at most 64 issuers, each with 1 to 256 bytes");
  }
  return out;
}

std::string Issuers::person_of(const std::string& patient, const ListedPerson& list) const {
  if (first_id(patient) == patient) return person_without_issuer({patient, {}}, list);
  if (std::string whole = list(patient); !whole.empty()) return whole;
  std::set<std::string> persons;
  for (const PatientId& one : ids_of(patient)) {
    std::string person = list(one.text());
    if (person.empty() && covers(one)) person = person_without_issuer(one, list);
    persons.insert(std::move(person));
  }
  return only_person(std::move(persons));
}

bool Issuers::covers(const PatientId& id) const {
  return id.issuer.empty() || std::ranges::count(own, id.issuer) > 0;
}

std::string person_if_named(const PatientId& id, const ListedPerson& list) {
  return Issuers{{}, {id.issuer}, {}}.person_of(id.text(), list);
}

std::string issuers_question(const std::set<std::string>& issuers) {
  std::string names;
  std::size_t count = 0;
  for (const std::string& name : issuers) {
    if (++count > Issuers::kMax) break;
    names.append(names.empty() ? "" : ", ").append(name);
  }
  return "patient ids of " + names +
         " are unassigned, because the list of patients may mean other persons by the same ids; "
         "name the issuers whose ids it has: baolian access issuers";
}

}  // namespace baolian::access_log
