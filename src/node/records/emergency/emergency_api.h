/// The requests of emergency access (docs/spec/erasure.md).
#pragma once

#include "contracts/claims/payload.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct PatientRecord {
  static constexpr std::string_view kSchema = "PatientRecord";
  RecordId record;
  InstitutionId custodian;
  std::string custodian_name;
  std::string day;
  contracts::RecordClass record_class = contracts::RecordClass::document;
  std::uint32_t level = 0;
  bool is_source = false;
  bool is_own = false;
  bool is_here = false;
  bool opens = false;

  FIELDS(PatientRecord){
      FIELD(record, "its id"),
      FIELD(custodian, "who keeps it"),
      FIELD(custodian_name, kAnyLength, "its name"),
      FIELD(day, kAnyLength, "of its first registration"),
      ::baolian::field("class", &Self::record_class, "what it is"),
      FIELD(level, "of confidentiality"),
      FIELD(is_source, "the document from which a bill was read"),
      FIELD(is_own, "this institution is the custodian"),
      FIELD(is_here, "this vault has the newest version, so it needs no request"),
      FIELD(opens, "false if its level is too high for an emergency"),
  };
};

struct FindRecords {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/records/find",
      .summary = "A patient's records; with a consent or in an emergency also those of others.",
      .roles = {Role::clinician},
      .retry = Retry::runs_again,
      .records_access = true};
  RECORD(In,
      (PersonInput, person, "the patient", .is_required = true),
      (std::optional<std::string>, emergency, "the reason; adds the records of other hospitals"),
      (bool, consented, "adds those that the patient's consents open for treatment"));
  RECORD(Out,
      (Height, height, "at which the question is recorded"),
      (std::vector<PatientRecord>, records, "the newest first"),
      (bool, lacks_evaluators,
       "the pseudonym key holders do not answer, so some years were not searched"),
      (bool, lacks_old_key, "records from before the pseudonym key holders were not searched"),
      (std::uint64_t, corrected,
       "records left out because their report was reversed or corrected"),
      (std::uint64_t, erased, "records left out because they are erased"),
      (std::uint64_t, at_others, "records left out because no hospital or pharmacy keeps them"),
      (std::vector<std::string>, left_out,
       "all that the list lacks, in sentences to show with it"),
      (bool, lacks_consent, "with `consented`: no consent for treatment here was found"),
      (std::uint64_t, other_classes,
       "records left out only because the consent lacks their class"));
};

struct TreatedDiagnosis {
  std::string code;
  std::string system;
  contracts::DiagnosisRole role = contracts::DiagnosisRole::unknown;
  std::vector<std::string> other_codes;

  FIELDS(TreatedDiagnosis){
      FIELD(code, kAnyLength, "as the hospital stated it"),
      FIELD(system, kAnyLength, "of that code"),
      FIELD(role, "in the stay"),
      FIELD(other_codes, kAnyLength, "of the same diagnosis"),
  };
};

RECORD(TreatmentItem,
    (std::string, name, "of the drug or service"),
    (std::string, code, "as the hospital stated it"),
    (std::string, quantity, "billed units, not a dose; empty if not stated"),
    (std::string, day, "empty if not stated"),
    (bool, returned, "the line takes back an earlier one"));

/// A bill without its amounts.
struct Treatment {
  static constexpr std::string_view kSchema = "Treatment";
  std::string admitted;
  std::string discharged;
  std::string department;
  std::vector<TreatedDiagnosis> diagnoses;
  bool lacks_diagnoses = false;
  std::vector<TreatmentItem> items;

  FIELDS(Treatment){
      FIELD(admitted, kAnyLength, "first day"),
      FIELD(discharged, kAnyLength, "last day"),
      FIELD(department, kAnyLength, "empty if not stated"),
      FIELD(diagnoses, kAnyLength, "in the order of the bill"),
      FIELD(lacks_diagnoses, "the source document has further ones, without a code"),
      FIELD(items, kAnyLength, "in the order of the bill"),
  };
};

RECORD(EmergenciesOfMember,
    (MemberId, member, "the doctor, whose name only the hospital knows"),
    (std::uint64_t, accesses, "granted requests, and accesses to copies"),
    (std::uint64_t, records, "different ones"));

RECORD(EmergenciesOfHospital,
    (InstitutionId, hospital, "whose doctors read"),
    (std::string, hospital_name, "its name"),
    (std::uint64_t, accesses, "of all its doctors"),
    (std::vector<EmergenciesOfMember>, members, "the most accesses first"));

struct CountEmergencies {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/emergencies",
      .summary = "The emergency accesses of a month, by hospital and doctor.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  RECORD(In, (std::optional<std::string>, month, "such as 2027-03; by default the present one"));
  struct Out {
    std::string month;
    bool complete = true;
    std::vector<EmergenciesOfHospital> hospitals;
    FIELDS(Out){
        FIELD(month, kAnyLength, "that was counted"),
        FIELD(complete, "false if this node lacks blocks of the month"),
        FIELD(hospitals, kAnyLength, "those with accesses, the most first"),
    };
  };
};

}  // namespace baolian::node::v1
