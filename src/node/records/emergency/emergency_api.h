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
  struct In {
    PersonInput person = {};
    std::optional<std::string> emergency = {};
    bool consented = false;
    FIELDS(In){INPUT(person, "the patient", .is_required = true),
               INPUT(emergency, "the reason; adds the records of other hospitals"),
               INPUT(consented, "adds those that the patient's consents open for treatment")};
  };
  struct Out {
    Height height;
    std::vector<PatientRecord> records;
    bool lacks_evaluators = false;
    bool lacks_old_key = false;
    std::uint64_t corrected = 0;
    std::uint64_t erased = 0;
    std::uint64_t at_others = 0;
    std::vector<std::string> left_out;
    bool lacks_consent = false;
    std::uint64_t other_classes = 0;
    FIELDS(Out){
        FIELD(height, "at which the question is recorded"),
        FIELD(records, kAnyLength, "the newest first"),
        FIELD(lacks_evaluators, "the evaluators do not answer, so some years were not searched"),
        FIELD(lacks_old_key, "records from before the evaluators were not searched"),
        FIELD(corrected, "records left out because their report was reversed or corrected"),
        FIELD(erased, "records left out because they are erased"),
        FIELD(at_others, "records left out because no hospital or pharmacy keeps them"),
        FIELD(left_out, kAnyLength, "all that the list lacks, in sentences to show with it"),
        FIELD(lacks_consent, "with `consented`: no consent for treatment here was found"),
        FIELD(other_classes, "records left out only because the consent lacks their class"),
    };
  };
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

struct TreatmentItem {
  std::string name;
  std::string code;
  std::string quantity;
  std::string day;
  bool returned = false;

  FIELDS(TreatmentItem){
      FIELD(name, kAnyLength, "of the drug or service"),
      FIELD(code, kAnyLength, "as the hospital stated it"),
      FIELD(quantity, kAnyLength, "billed units, not a dose; empty if not stated"),
      FIELD(day, kAnyLength, "empty if not stated"),
      FIELD(returned, "the line takes back an earlier one"),
  };
};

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

struct EmergenciesOfMember {
  MemberId member;
  std::uint64_t accesses = 0;
  std::uint64_t records = 0;

  FIELDS(EmergenciesOfMember){
      FIELD(member, "the doctor, whose name only the hospital knows"),
      FIELD(accesses, "granted requests, and reads of copies"),
      FIELD(records, "different ones"),
  };
};

struct EmergenciesOfHospital {
  InstitutionId hospital;
  std::string hospital_name;
  std::uint64_t accesses = 0;
  std::vector<EmergenciesOfMember> members;

  FIELDS(EmergenciesOfHospital){
      FIELD(hospital, "whose doctors read"),
      FIELD(hospital_name, kAnyLength, "its name"),
      FIELD(accesses, "of all its doctors"),
      FIELD(members, kAnyLength, "the most accesses first"),
  };
};

struct CountEmergencies {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/audit/emergencies",
      .summary = "The emergency accesses of a month, by hospital and doctor.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true};
  struct In {
    std::optional<std::string> month = {};
    FIELDS(In){INPUT(month, "such as 2027-03; by default the present one")};
  };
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
