/// Whose a patient id is. Two systems may give the same id to different patients, so an id counts
/// only with its issuer. The ids of a patient are one text, as in HL7 v2: "X77^^^PACS~2002^^^HIS".
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "core/codec.h"

namespace baolian::access_log {

inline constexpr std::uint32_t kNameBytesMax = 256;  ///< of ids, logins and log numbers
/// Headings that stand for an issuer: wards and clinics count their patients separately.
inline constexpr std::array<std::string_view, 2> kIdRanges = {"住院号", "门诊号"};

struct PatientId {
  std::string id;
  std::string issuer;  ///< empty: not named

  std::string text() const { return issuer.empty() ? id : id + "^^^" + issuer; }
};

/// "1.2.3" of "HIS&1.2.3&ISO" and "urn:oid:1.2.3": two hospitals may both have a "HIS".
std::string issuer_name(std::string_view issuer);
bool is_id_range(std::string_view issuer);
/// Normalized; the first 16.
std::vector<PatientId> ids_of(std::string_view patient);
inline std::string_view first_id(std::string_view patient) {
  return patient.substr(0, patient.find_first_of("^~"));
}

/// The list of patients: the person's number for a PatientId::text(), or empty.
using ListedPerson = std::function<std::string(const std::string& id)>;
/// The list has an entry of this name once it has an id of digits without an issuer.
inline constexpr const char* kPlainDigits = "^^^digits";

/// For which issuers in a system's log the list's ids without an issuer count. Only a person
/// names them: another hospital may form its ids in the same way.
struct Issuers {
  static constexpr std::uint32_t kMax = 64;
  Version<1> version;
  std::vector<std::string> own;
  std::vector<std::string> doubted;
  bool is_named = false;

  /// Returns: Errc::bad_argument.
  static Result<Issuers> named(const std::vector<std::string>& names);
  /// Empty if no id is in the list, or if two of them name different persons.
  std::string person_of(const std::string& patient, const ListedPerson& list) const;
  /// Whether the id has no issuer, or one of `own`.
  bool covers(const PatientId& id) const;

  FIELDS(Issuers){
      FIELD(own, list_of_bytes(kMax, kNameBytesMax), "the list has their ids"),
      FIELD(doubted, list_of_bytes(kMax, kNameBytesMax), "release 0.4 may have guessed them"),
      FIELD(is_named, "a person has decided"),
  };
};

/// Whom the list would give for this id if its issuer were named.
std::string person_if_named(const PatientId& id, const ListedPerson& list);
/// What to do about waiting ids of these issuers.
std::string issuers_question(const std::set<std::string>& issuers);

}  // namespace baolian::access_log
