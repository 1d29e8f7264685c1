#include "node/claims/access/emergency_access.h"

#include <fmt/format.h>

#include <algorithm>

#include "contracts/calendar.h"
#include "core/decimal.h"
#include "crypto/commitment.h"
#include "formats/input/table.h"
#include "node/claims/common/claim_index.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/risk/emergency_reviews.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tables/emergency_tables.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;

Result<void> check_emergency_reason(const std::string& reason) {
  std::string shown = reason;
  for (const std::string_view blank : {" ", "\u3000", "\u00a0"}) {
    for (auto at = shown.find(blank); at != std::string::npos; at = shown.find(blank))
      shown.erase(at, blank.size());
  }
  if (!shown.empty() && input::printable(shown) == shown) return ok();
  return api::bad_body("'emergency' must give the reason, as one line of text");
}

Result<void> check_emergency(const Services& services, const std::string& reason) {
  if (services.config.region_office) {
    return fail(Errc::not_authorized,
                "the office of a region treats nobody, so it has no emergency access");
  }
  if (reason.size() <= StatedEmergency::kReasonBytesMax) return check_emergency_reason(reason);
  return api::bad_body("'emergency' may have 192 bytes at most, which are 64 Chinese characters");
}

Result<void> require_hospital_doctor(const ApiCall& call) {
  const auto own = contracts::find_institution(call.services.state(), call.services.self);
  if (own && own->is(InstitutionKind::hospital) && !own->is(InstitutionKind::insurer) &&
      call.member.member.kind == ledger::MemberKind::person && call.member.has(Role::clinician)) {
    return ok();
  }
  return fail(Errc::not_authorized,
              "only a clinician of a hospital that is no insurer can state an emergency");
}

/// A record keeps the pseudonym under which it was reported first, also if the number was wrong.
Result<bool> is_patient_in_doubt(const Services& services, const RecordId& id,
                                 const contracts::RecordState& record, const std::string& number) {
  if (is_of_reversed_stay(services, id) || is_replaced_source(services, id) ||
      may_be_of_other_person(services, id, record.subject, {}))
    return true;
  TRY(const auto later, ClaimantIndex(services.store).later_persons(id));
  return std::ranges::any_of(
      later, [&](const std::string& one) { return vault::normalize_person_id(one) != number; });
}

Result<bool> is_of_patient(Pseudonyms& pseudonyms, const contracts::SubjectId& subject,
                           const std::string& number) {
  if (pseudonyms.is_noted_for(number, subject) || pseudonyms.known(number).has(subject))
    return true;
  TRY(const Person person, pseudonyms.find_in_emergency(number));
  return person.has(subject);
}

Result<void> check_patient(const ApiCall& call, const RecordId& id,
                           const contracts::RecordState& record, const std::string& number) {
  const Services& services = call.services;
  const auto deny = [&](const std::string& why, const char* advice) -> Result<void> {
    TRY(api::log_action(services, call.member, "record read --emergency", id.hex(),
                        std::string(StaffEntry::kRefused) + why));
    return refuse(Errc::not_authorized, NodeReason::other_patients_record, why + advice);
  };
  TRY(call.node.index.wait_for_records());
  bool is_same = false;
  if (const auto subject = person_of_record(services, id, record)) {
    TRY(is_same, is_of_patient(services.pseudonyms, *subject, number));
  }
  if (!is_same) {
    return deny("the record is not of the person with this number",
                ". Check the number, and take the record from `baolian record find`");
  }
  TRY(const bool is_in_doubt, is_patient_in_doubt(services, id, record, number));
  if (!is_in_doubt) return ok();
  return deny("the report was reversed or corrected, so the record may be another person's",
              ". Telephone its hospital");
}

std::string billed_units(const std::optional<std::uint64_t>& millionths) {
  return millionths ? decimal_text(*millionths, 6, Zeros::trimmed) : "";
}

/// The consents in effect that let this institution read for treatment.
std::vector<contracts::ConsentTerms> treatment_consents(const Services& services,
                                                        const Person& person) {
  const TimeMs now = services.chain.header(services.chain.height())->timestamp;
  std::vector<contracts::ConsentTerms> out;
  for (const contracts::SubjectId& subject : services.pseudonyms.with_consents(person)) {
    if (!subject.is_care()) continue;
    services.consents.for_each(subject, [&](const contracts::ConsentState& consent) {
      const contracts::ConsentTerms& terms = consent.terms;
      if (terms.grantee == services.self && !terms.encounter && is_effective(consent, now) &&
          std::ranges::count(terms.purposes, contracts::Purpose::treat) > 0) {
        out.push_back(terms);
      }
    });
  }
  return out;
}

bool is_consented(const Services& services, const std::vector<contracts::ConsentTerms>& consents,
                  const contracts::RecordRef& record) {
  const auto facts = record_facts(services.state(), record);
  return facts && std::ranges::any_of(consents, [&](const contracts::ConsentTerms& terms) {
           return covers_record(terms, facts->record, facts->version.level,
                                contracts::Purpose::treat,
                                is_source_of_bill(services, record.record));
         });
}

std::vector<contracts::ConsentTerms> with_all_classes(
    std::vector<contracts::ConsentTerms> consents) {
  using contracts::RecordClass;
  for (contracts::ConsentTerms& terms : consents) {
    terms.classes = {RecordClass::administrative, RecordClass::bill, RecordClass::clinical_summary,
                     RecordClass::document, RecordClass::image};
    std::ranges::sort(terms.classes);
  }
  return consents;
}

/// Lists a record, or counts why it is left out.
Result<void> add_patient_record(const Services& services, const RecordId& id,
                                const contracts::RecordState& record, const std::string& number,
                                v1::FindRecords::Out& out) {
  const auto custodian = contracts::find_institution(services.state(), record.custodian);
  const auto first = record_facts(services.state(), {id, 1});
  const auto newest = record_facts(services.state(), {id, record.newest_version});
  if (!custodian || !first || !newest) return fail(Errc::internal, "a record's rows are missing");
  const bool is_own = record.custodian == services.self;
  TRY(const bool is_in_doubt, is_patient_in_doubt(services, id, record, number));
  if (record.is_erased()) {
    ++out.erased;
  } else if (is_in_doubt) {
    ++out.corrected;
  } else if (!is_own && !custodian->is(InstitutionKind::hospital) &&
             !custodian->is(InstitutionKind::pharmacy)) {
    ++out.at_others;
  } else {
    const std::uint32_t day =
        contracts::civil_day(first->version.registered_at, services.genesis.utc_offset_minutes);
    const contracts::RecordRef ref{id, record.newest_version};
    const bool is_held = services.records.contains(ref) &&
                         ledger::read_as<contracts::HolderState>(
                             services.state(), contracts::keys::holder(ref, services.self));
    out.records.push_back(
        {.record = id,
         .custodian = record.custodian,
         .custodian_name = institution_name(services.state(), record.custodian),
         .day = contracts::civil_date_text(day),
         .record_class = record.record_class,
         .level = static_cast<std::uint32_t>(newest->version.level),
         .is_source = is_source_of_bill(services, id),
         .is_own = is_own,
         .is_here = is_own || is_held,
         .opens = is_own || newest->version.level <= contracts::kEmergencyLevelMax});
  }
  return ok();
}

std::vector<std::string> what_the_list_lacks(const v1::FindRecords::Out& found,
                                             const v1::FindRecords::In& in) {
  std::vector<std::string> out;
  if (found.lacks_evaluators) {
    out.emplace_back("INCOMPLETE: the key holders do not answer, so some years were not searched.");
  }
  if (found.lacks_old_key) {
    out.emplace_back("INCOMPLETE: this node has no key for records with the old pseudonyms.");
  }
  const auto add = [&](std::uint64_t count, const char* which) {
    if (count > 0) out.push_back(fmt::format("Left out: {} {}.", count, which));
  };
  add(found.corrected, "of reversed or corrected reports, which may be another person's");
  add(found.erased, "erased at the person's request");
  add(found.at_others, "kept by insurers or authorities");
  add(found.other_classes, "of classes that the patient's consent does not include");
  if (in.consented) {
    out.emplace_back(
        found.lacks_consent
            ? "No consent for treatment here was found, so other hospitals' records are left out."
            : "Of other hospitals, only the records that the patient's consent covers are listed.");
  }
  out.emplace_back(in.emergency || in.consented
                       ? "This is not a full medical history. A bill without a claim at another "
                         "hospital is not found, nor what a hospital keeps only in its own system."
                       : "Only this institution's records were searched.");
  return out;
}

Result<v1::FindRecords::Out> find_patient_records(const ApiCall& call,
                                                  const v1::FindRecords::In& in) {
  const Services& services = call.services;
  Pseudonyms& pseudonyms = services.pseudonyms;
  TRY(const std::string number, v1::number_of(services, in.person));
  if (in.emergency) {
    if (in.consented) return api::bad_body("give either 'emergency' or 'consented'");
    TRY(check_emergency(services, *in.emergency));
    TRY(require_hospital_doctor(call));
    TRY(api::log_action(services, call.member, "record find --emergency", number, *in.emergency));
  }
  if (!pseudonyms.can_derive(kCare)) {
    return fail(Errc::not_authorized, "this institution does not get the pseudonyms of patients");
  }
  const auto failed = [&](const Error& why) {
    return fail(why.code, "the search failed, so the person may have records: " + why.context +
                              (in.emergency ? ". Telephone the other hospitals" : ""));
  };
  const auto recorded = services.access.record_question(call.member, "record find", number);
  if (!recorded) return failed(recorded.error());
  const auto asked = in.emergency ? pseudonyms.find_in_emergency(number)
                                  : pseudonyms.find(number, {kCare, 0, pseudonyms.today()});
  const Person person = asked ? *asked : pseudonyms.known(number);
  if (const auto indexed = call.node.index.wait_for_records(); !indexed)
    return failed(indexed.error());
  TRY(const RecordsOfVisits visits, records_of_visits(services, person));
  v1::FindRecords::Out out;
  out.height = *recorded;
  out.lacks_evaluators = !asked;
  out.lacks_old_key = person.calendar->has_old_keys && !services.subjects.can_derive(kCare);
  std::vector<contracts::ConsentTerms> consents;
  if (in.consented) consents = treatment_consents(services, person);
  out.lacks_consent = in.consented && consents.empty();
  const auto widened = with_all_classes(consents);
  v1::FindRecords::Out unlisted;
  for (const RecordId& id : visits.records) {
    const auto record = contracts::find_record(services.state(), id);
    if (!record) continue;
    const contracts::RecordRef newest{id, record->newest_version};
    const bool is_listed = in.emergency || record->custodian == services.self ||
                           is_consented(services, consents, newest);
    // Even a count would reveal what a level or an exception keeps back, or where nothing is
    // consented, that the person was treated elsewhere.
    if (!is_listed && !is_consented(services, widened, newest)) continue;
    // The index only grows, so it also has records that were this person's before a correction.
    if (!visits.has(person_of_record(services, id, *record))) continue;
    TRY(add_patient_record(services, id, *record, number, is_listed ? out : unlisted));
  }
  out.other_classes = unlisted.records.size();
  for (v1::PatientRecord& one : out.records) one.opens = one.opens || in.consented;
  if (!asked && out.records.empty()) return failed(asked.error());
  if (in.emergency && !std::ranges::all_of(out.records, &v1::PatientRecord::is_own))
    TRY(flag_emergency_search(services, call.member.member.id, number, *in.emergency));
  std::ranges::stable_sort(out.records, [](const auto& a, const auto& b) {
    return std::tie(b.day, a.custodian_name, a.record_class) <
           std::tie(a.day, b.custodian_name, b.record_class);
  });
  out.left_out = what_the_list_lacks(out, in);
  return out;
}

}  // namespace

Result<std::optional<Emergency>> read_emergency(const Services& services,
                                                const v1::RecordAccessInput& in) {
  if (in.emergency.has_value() != in.person.has_value()) {
    return api::bad_body(
        "an emergency needs both the reason in 'emergency' and the patient in 'person'");
  }
  if (!in.emergency || !in.person) return std::optional<Emergency>();
  Emergency out{{}, *in.emergency};
  TRY(check_emergency(services, out.reason));
  TRY(out.person, v1::number_of(services, *in.person));
  return std::optional(std::move(out));
}

Result<contracts::Basis> emergency_basis(const ApiCall& call, const Emergency& emergency,
                                         const RecordId& record, const RequestId& id) {
  using contracts::Basis;
  using contracts::BasisKind;
  const Services& services = call.services;
  const auto state = contracts::find_record(services.state(), record);
  // Without a commitment the chain cannot grant it. Nor do others learn whose the record is.
  if (!state || !require_hospital_doctor(call)) return Basis{BasisKind::break_glass, {}};
  const bool is_own = state->custodian == services.self;
  if (is_own || state->subject) TRY(check_patient(call, record, *state, emergency.person));
  if (is_own) {
    TRY(api::log_action(services, call.member, "record read --emergency", record.hex(),
                        emergency.reason));
    return Basis{BasisKind::care, {}};
  }
  StatedEmergency stated{.doctor = call.member.member.id,
                         .record = record,
                         .person = state->subject ? emergency.person : "",
                         .reason = emergency.reason};
  Bytes access = encode(stated);
  append(access, id.view());
  stated.salt = services.keys.keyed_hash("emergency reason", access);
  const auto commitment = contracts::id_cast<Hash>(
      crypto::commit(crypto::domain::kSalted, stated.salt, as_bytes(stated.reason)));
  services.store.put(kStatedEmergencies, commitment, stated);
  return Basis{BasisKind::break_glass, commitment};
}

Result<std::optional<v1::Treatment>> treatment_in(BytesView content, const std::string& person) {
  const auto bill = contracts::decode_bill(content);
  if (!bill) return std::optional<v1::Treatment>();
  if (vault::normalize_person_id(bill->person.value) != person) {
    return fail(
        Errc::not_authorized,
        "the bill in this record names another person, so it is not shown. Telephone its hospital");
  }
  v1::Treatment out;
  out.admitted = contracts::civil_date_text(bill->admitted_day);
  out.discharged = contracts::civil_date_text(bill->discharged_day);
  out.department = bill->department;
  for (const auto& one : bill->diagnoses)
    out.diagnoses.push_back({one.code, one.system, one.role, {}});
  for (const auto& one : bill->additions.diagnosis_codes) {
    out.diagnoses[one.index].other_codes.push_back(one.code);
  }
  out.lacks_diagnoses =
      std::ranges::count(bill->problems, contracts::ProblemCode::diagnosis_without_code,
                         &contracts::Problem::code) > 0;
  for (const contracts::Item& one : bill->items) {
    out.items.push_back({one.name, one.code, billed_units(one.quantity_millionths),
                         one.day ? contracts::civil_date_text(*one.day) : "", false});
  }
  for (const std::uint16_t item : bill->additions.credits) out.items[item].returned = true;
  return std::optional(std::move(out));
}

std::vector<ApiRoute> patient_record_routes() {
  return {v1::route<v1::FindRecords>(find_patient_records)};
}

}  // namespace baolian::node
