/// The patient's name on each version of a bill (docs/spec/counter.md). The bill's format has no
/// name, so the hospital keeps it beside the bill and sends it with each delivery for a claim.
///
/// Callers record the access to the bill before they show a name. No decision depends on one.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "contracts/records/state.h"
#include "formats/fhir/fhir.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

struct NamedPatient {
  Version<1> version{};
  std::string person{};
  std::string name{};
  TimeMs corrected{};
  Salt replaced{};

  FIELDS(NamedPatient){
      FIELD(person, at_most(128), "normalized ID number"),
      FIELD(name, at_most(fhir::kPatientNameBytesMax), "as on the bill"),
      FIELD(corrected, "when a repeated bill brought this name; 0 if the version came with it"),
      FIELD(replaced, "keyed hash of the name before that; zeros in a message"),
  };
};

struct NameOfBill {
  Version<kNameOfBill> version{};
  ClaimId claim{};
  contracts::RecordRef bill{};
  Bytes sealed{};

  FIELDS(NameOfBill){
      FIELD(claim, "for which the bill is delivered"),
      FIELD(bill, "record and version"),
      FIELD(sealed, at_most(1024), "NamedPatient for the insurer's vault"),
  };
};

/// Empty if this node knows none, if the bill is erased, or if it is not of `person`. An empty
/// `person` matches everybody.
std::string name_on_bill(const Services& services, const contracts::RecordRef& bill,
                         std::string_view person = {});

/// For a version that this hospital has sealed. One without a name, such as a reversal, gets that
/// of the version before it if the person is the same.
void keep_patient_name(const Services& services, const EncounterId& stay,
                       const contracts::RecordRef& bill, const Commitment& commitment,
                       NamedPatient patient, Changes& changes);

/// The name in a file that repeats a stay's newest bill.
struct RepeatedName {
  std::string name;
  TimeMs arrived;
  bool names_version = false;  ///< so it counts also if the last correction has replaced it
};
bool corrects_name(const Services& services, const contracts::RecordRef& bill,
                   const RepeatedName& file);
/// Also tells the insurers. Returns a note for the sender, which may be empty. Requires: the
/// stay's lock.
std::string correct_patient_name(const Services& services, const EncounterId& stay,
                                 const std::string& person, const RepeatedName& file);

/// Whatever their spaces, dots and case.
bool is_same_name(std::string_view a, std::string_view b);
/// This hospital's stays whose newest bill has this name, whatever its spaces and case.
Result<std::set<EncounterId>> stays_with_name(const Services& services, std::string_view name);

/// Requires: the chain has certified the grant's release.
void send_patient_name(const Services& services, const contracts::GrantState& grant);
void receive_patient_name(const Services& services, const InstitutionId& from,
                          const NameOfBill& message);

Result<void> forget_patient_name(const Services& services, const RecordId& bill,
                                 const Commitment& commitment, Changes& changes);
/// Of all versions. Durable when it returns.
Result<void> forget_patient_names(const Services& services, const RecordId& bill);

}  // namespace baolian::node
