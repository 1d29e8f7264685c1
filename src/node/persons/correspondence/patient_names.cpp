#include "node/persons/correspondence/patient_names.h"

#include <optional>
#include <utility>

#include "contracts/state.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/runtime/tables/name_tables.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

Salt hidden_name(const Services& services, std::string_view text) {
  const Hash hash = crypto::sha256(as_bytes(normalized(text)));
  return services.keys.salt_of("patient-name",
                               RequestId::from(hash.view().first(RequestId::kSize)));
}

std::pair<Salt, Salt> key_of_name(const Services& services, std::string_view name,
                                  const Commitment& commitment) {
  return {hidden_name(services, name), hidden_name(services, commitment.hex())};
}

/// A row that cannot be read must not hold up a claim. The node's health reports it.
std::optional<NamedPatient> patient_on_bill(const Services& services,
                                            const contracts::RecordRef& bill) {
  const auto facts = record_facts(services.state(), bill);
  if (!facts || facts->record.is_erased()) return std::nullopt;
  auto kept = services.store.get(kPatientNames, {bill.record, facts->version.commitment});
  if (!kept) return std::nullopt;
  return *std::move(kept);
}

}  // namespace

std::string name_on_bill(const Services& services, const contracts::RecordRef& bill,
                         std::string_view person) {
  const auto patient = patient_on_bill(services, bill);
  if (!patient || (!person.empty() && patient->person != vault::normalize_person_id(person)))
    return {};
  return patient->name;
}

void keep_patient_name(const Services& services, const EncounterId& stay,
                       const contracts::RecordRef& bill, const Commitment& commitment,
                       NamedPatient patient, Changes& changes) {
  if (patient.name.empty() && bill.version > 1)
    patient.name = name_on_bill(services, {bill.record, bill.version - 1}, patient.person);
  if (patient.name.empty()) return;
  changes.put(kPatientNames, {bill.record, commitment}, patient);
  changes.put(kStaysOfNames, key_of_name(services, patient.name, commitment), stay);
}

Result<std::set<EncounterId>> stays_with_name(const Services& services, std::string_view name) {
  TRY(const auto rows, services.store.scan_of(kStaysOfNames, hidden_name(services, name)));
  std::set<EncounterId> out;
  for (const auto& row : rows) {
    const auto stay = contracts::find_encounter(services.state(), row.value);
    if (stay && row.key == key_of_name(services, name, stay->payload.commitment) &&
        !contracts::is_erased(services.state(), stay->payload.record))
      out.insert(row.value);
  }
  return out;
}

void send_patient_name(const Services& services, const contracts::GrantState& grant) {
  if (grant.basis.kind != contracts::BasisKind::claim) return;
  const auto id = contracts::id_cast<ClaimId>(grant.basis.id);
  const auto claim = contracts::find_claim(services.state(), id);
  const auto patient = patient_on_bill(services, grant.record);
  if (!patient || !claim || claim->insurer() != grant.reader) return;
  const auto key = vault_key_of(services.members(), grant.reader);
  if (!key) return;
  if (const auto sealed = crypto::seal(*key, encode(*patient)))
    services.send(grant.reader, encode(NameOfBill{{}, id, grant.record, *sealed}));
}

void receive_patient_name(const Services& services, const InstitutionId& from,
                          const NameOfBill& message) {
  const auto claim = contracts::find_claim(services.state(), message.claim);
  if (!claim || claim->insurer() != services.self || claim->reporter != from ||
      claim->payload.record != message.bill.record)
    return;
  const auto facts = record_facts(services.state(), message.bill);
  if (!facts || facts->record.is_erased()) return;
  // Like the version itself, its name never changes.
  const std::pair key(message.bill.record, facts->version.commitment);
  if (services.store.has(kPatientNames, key)) return;
  const auto plain = crypto::open_sealed(services.keys.vault_encryption(), message.sealed);
  if (!plain) return;
  const auto patient = decode<NamedPatient>(plain->view());
  if (!patient || patient->name != fhir::shown_name(patient->name)) return;
  Changes changes;
  changes.put(kPatientNames, key, *patient);
  services.store.commit_later(std::move(changes));  // the event loop never waits
}

Result<void> forget_patient_name(const Services& services, const RecordId& bill,
                                 const Commitment& commitment, Changes& changes) {
  TRY(const auto patient, services.store.get(kPatientNames, {bill, commitment}));
  if (!patient) return ok();
  changes.erase(kPatientNames, {bill, commitment});
  changes.erase(kStaysOfNames, key_of_name(services, patient->name, commitment));
  return ok();
}

Result<void> forget_patient_names(const Services& services, const RecordId& bill) {
  TRY(const auto keys, services.store.keys_of(kPatientNames, {bill}));
  Changes changes;
  for (const auto& key : keys) TRY(forget_patient_name(services, bill, key.second, changes));
  if (changes.size() > 0) services.store.commit(std::move(changes));
  return ok();
}

}  // namespace baolian::node
