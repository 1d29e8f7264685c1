#include "node/persons/correspondence/patient_names.h"

#include <optional>
#include <utility>

#include "claims/claim_rows.h"
#include "contracts/state.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "crypto/sealed_box.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/tables/name_tables.h"
#include "vault/subject_keys.h"

namespace baolian::node {
namespace {

Salt hidden_spelling(const Services& services, std::string_view text) {
  const Hash hash = crypto::digest(as_bytes(text));
  return services.keys.salt_of("patient-name", RequestId::from_prefix(hash));
}

std::string compared_name(std::string_view name) {
  std::string text = normalized(name);
  // Keyboards and encodings have different dots for names such as 阿依·买买提.
  for (const std::string_view dot : {"·", "•", "・", "‧", "."}) {
    for (auto at = text.find(dot); at != std::string::npos; at = text.find(dot))
      text.erase(at, dot.size());
  }
  return text;
}

Salt hidden_name(const Services& services, std::string_view name) {
  return hidden_spelling(services, compared_name(name));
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

void send_name_to(const Services& services, const InstitutionId& insurer, const ClaimId& claim,
                  const contracts::RecordRef& bill, NamedPatient patient) {
  patient.replaced = {};
  if (const auto sealed = seal_to_vault(services, insurer, encode(patient)))
    services.send(insurer, encode(NameOfBill{{}, claim, bill, *sealed}));
}

/// Returns whether all insurers that have the bill are connected.
bool send_corrected_name(const Services& services, const EncounterId& stay,
                         const contracts::RecordRef& bill, const NamedPatient& patient) {
  using contracts::ClaimPhase;
  bool reaches_all = true;
  for (const auto& [id, claim] : claims::claims_of_stay(services.state(), stay)) {
    const bool has_bill = claim.payload == bill && claim.opened_at != TimeMs{} &&
                          claim.phase != ClaimPhase::filed &&
                          claim.phase != ClaimPhase::withdrawn && claim.phase != ClaimPhase::void_;
    if (!has_bill) continue;
    send_name_to(services, claim.insurer(), id, bill, patient);
    reaches_all = reaches_all && services.readiness.since(claim.insurer());
  }
  return reaches_all;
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

bool corrects_name(const Services& services, const contracts::RecordRef& bill,
                   const RepeatedName& file) {
  if (file.name.empty() || contracts::is_erased(services.state(), bill.record)) return false;
  const auto kept = patient_on_bill(services, bill);
  return !kept || (kept->name != file.name && kept->corrected < file.arrived &&
                   (file.names_version || kept->replaced != hidden_spelling(services, file.name)));
}

std::string correct_patient_name(const Services& services, const EncounterId& stay,
                                 const std::string& person, const RepeatedName& file) {
  const auto reported = contracts::find_encounter(services.state(), stay);
  if (!reported || file.name.empty()) return {};
  const contracts::RecordRef bill{reported->payload.record, reported->payload.version};
  const Commitment& commitment = reported->payload.commitment;
  auto kept = patient_on_bill(services, bill);
  if (corrects_name(services, bill, file)) {
    Changes changes;
    if (kept) changes.erase(kStaysOfNames, key_of_name(services, kept->name, commitment));
    const Salt replaced = kept ? hidden_spelling(services, kept->name) : Salt{};
    kept = NamedPatient{{}, vault::normalize_person_id(person), file.name, file.arrived, replaced};
    keep_patient_name(services, stay, bill, commitment, *kept, changes);
    services.store.commit(std::move(changes));
  }
  if (!kept || kept->corrected == TimeMs{}) return {};
  if (kept->name != file.name)
    return "the patient's name stays as a later file has it; --bill-version (bill_version) takes "
           "this one";
  const bool reaches_all = send_corrected_name(services, stay, bill, *kept);
  if (kept->replaced.is_zero()) return {};
  return reaches_all ? "the patient's name is corrected"
                     : "the patient's name is changed here, but an insurer is away; send this bill "
                       "again later";
}

bool is_same_name(std::string_view a, std::string_view b) {
  return compared_name(a) == compared_name(b);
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
  send_name_to(services, grant.reader, id, grant.record, *patient);
}

void receive_patient_name(const Services& services, const InstitutionId& from,
                          const NameOfBill& message) {
  const auto claim = contracts::find_claim(services.state(), message.claim);
  if (!claim || claim->insurer() != services.self || claim->reporter != from ||
      claim->payload.record != message.bill.record)
    return;
  const auto facts = record_facts(services.state(), message.bill);
  if (!facts || facts->record.is_erased()) return;
  const auto plain = crypto::open_sealed(services.keys.vault_encryption(), message.sealed);
  if (!plain) return;
  const auto patient = decode<NamedPatient>(plain->view());
  if (!patient || patient->name != fhir::shown_name(patient->name)) return;
  const auto kept = patient_on_bill(services, message.bill);
  if (kept && kept->corrected >= patient->corrected) return;
  Changes changes;
  changes.put(kPatientNames, {message.bill.record, facts->version.commitment}, *patient);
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
