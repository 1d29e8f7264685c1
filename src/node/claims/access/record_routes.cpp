#include <algorithm>
#include <memory>
#include <mutex>
#include <utility>

#include "contracts/claims/claims.h"
#include "contracts/claims/encounter_id.h"
#include "contracts/codes.h"
#include "contracts/consent/consent.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "crypto/base64.h"
#include "crypto/commitment.h"
#include "crypto/random.h"
#include "node/claims/access/emergency_access.h"
#include "node/claims/access/records_api.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/arriving_requests.h"
#include "node/records/access/consent_matcher.h"
#include "node/records/access/corrected_reports.h"
#include "node/records/access/delivery_receiver.h"
#include "node/records/access/legal_orders.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/records/access/search_words.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/attested_consents.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {

using contracts::RecordRef;

namespace {

constexpr std::uint64_t kReceiveTimeoutMs = 30'000;
/// The same request again, to go on waiting for a record of which parts arrive.
constexpr std::uint64_t kReceiveAgainMs = 5'000;
constexpr std::uint64_t kLargeRecordBytes = 1 << 20;

/// A record named by a request: by its own id, or by the id of a claim, which means the claim's
/// bill.
struct NamedRecord {
  RecordRef record;
  std::optional<ClaimId> claim;
};

/// Reads the record and its version; without a version, the newest.
NamedRecord read_ref(const Services& services, const v1::RecordAccessInput& in) {
  NamedRecord out;
  out.record.record = in.record;
  const auto record = contracts::find_record(services.state(), out.record.record);
  std::uint64_t newest = record ? record->newest_version : 1;
  const auto claim = contracts::id_cast<ClaimId>(out.record.record);
  const auto claim_state = record ? std::nullopt : contracts::find_claim(services.state(), claim);
  if (claim_state) {
    out.claim = claim;
    out.record = claim_state->payload;
    newest = claim_state->payload.version;
  }
  out.record.version = static_cast<std::uint32_t>(in.version.value_or(newest));
  return out;
}

/// The purpose must be given explicitly, because its entry on the chain is permanent.
Result<contracts::Purpose> read_purpose(const v1::RecordAccessInput& in) {
  if (in.purpose) return *in.purpose;
  if (in.emergency) return contracts::Purpose::etreat;
  return api::one_of<contracts::Purpose>("", "purpose");
}

/// A claim of this insurer that names the record: preferably one that fits, otherwise any.
Result<std::optional<ClaimId>> claim_of_record(const ApiCall& call, const NamedRecord& named,
                                               bool (*fits)(const contracts::ClaimState&)) {
  std::optional<ClaimId> any;
  std::optional<ClaimId> fitting;
  const auto look_at = [&](const ClaimId& id) {
    const auto claim = contracts::find_claim(call.services.state(), id);
    if (!claim || claim->insurer() != call.services.self) return;
    if (!contracts::names_record(*claim, named.record)) return;
    any = id;
    if (fits(*claim)) fitting = id;
  };
  if (named.claim) {
    look_at(*named.claim);
  } else {
    TRY(call.node.index.wait_for_records());
    for (const ClaimId& id : claims_of_record(call.services, named.record.record)) look_at(id);
  }
  return fitting ? fitting : any;
}

bool is_not_over(const contracts::ClaimState& claim) { return !contracts::is_over(claim.phase); }

/// A consent to this institution without an attestor. The denial then says why it has no effect.
std::optional<ConsentId> unattested_consent(const Services& services,
                                            const contracts::SubjectId& person) {
  constexpr std::size_t kReadMax = 1'000;
  for (const Bytes& prefix :
       {contracts::keys::subject_consents(person), contracts::keys::subject_policies(person)}) {
    for (const auto& row : services.state().scan(prefix, prefix, kReadMax)) {
      const auto id = contracts::keys::last_id<ConsentId>(row.key);
      const auto consent = contracts::find_consent(services.state(), id);
      if (consent && consent->terms.grantee == services.self && !consent->terms.encounter) {
        return id;
      }
    }
  }
  return std::nullopt;
}

/// A consent to this institution from the record's person. Prefers one in effect; otherwise the
/// last one for this use, then the last of all, so that a denial names it. A consent of another
/// visit links the two for all members, so a denial names it only if an earlier request did.
Result<std::optional<ConsentId>> consent_for(const ApiCall& call, const RecordRef& record,
                                             contracts::Purpose purpose) {
  const Services& services = call.services;
  const auto facts = record_facts(services.state(), record);
  if (!facts || !facts->record.subject) return std::optional<ConsentId>();
  TRY(call.node.index.wait_for_records());
  const bool is_source = is_source_of_bill(services, record.record);
  const auto now = services.chain.header(services.chain.height())->timestamp;
  std::optional<ConsentId> effective;
  std::optional<ConsentId> fitting;
  std::optional<ConsentId> any;
  const auto weigh = [&](const contracts::ConsentState& consent) {
    const contracts::ConsentTerms& terms = consent.terms;
    if (terms.grantee != services.self || terms.encounter) return;
    const bool for_this =
        covers_record(terms, facts->record, facts->version.level, purpose, is_source);
    if (for_this && !effective && is_effective(consent, now)) effective = terms.id;
    if (for_this) fitting = terms.id;
    any = terms.id;
  };
  ConsentMatcher& matcher = call.node.matcher;
  for (const auto& subject : matcher.linked(facts->record))
    services.consents.for_each(subject, weigh);
  if (effective) return effective;
  const std::optional<ConsentId> for_denial = fitting ? fitting : any;
  Subjects others;
  const Result<void> asked = matcher.ask(record.record, facts->record, others);
  for (const auto& subject : others) services.consents.for_each(subject, weigh);
  if (effective) return effective;
  if (for_denial) return for_denial;
  // A denial is recorded for good, so it must not rest on a node that is away.
  if (!asked) return asked.error();
  return unattested_consent(services, *facts->record.subject);
}

/// The legal basis on which an insurer accesses another institution's record: its claim for
/// payments, otherwise a consent.
Result<contracts::Basis> basis_of(const ApiCall& call, const NamedRecord& named,
                                  contracts::Purpose purpose,
                                  bool (*fits)(const contracts::ClaimState&)) {
  using contracts::Basis;
  if (purpose == contracts::Purpose::hpaymt) {
    TRY(const auto claim, claim_of_record(call, named, fits));
    if (claim) return Basis{contracts::BasisKind::claim, contracts::id_cast<Hash>(*claim)};
  }
  TRY(const auto consent, consent_for(call, named.record, purpose));
  return Basis{contracts::BasisKind::consent,
               consent ? contracts::id_cast<Hash>(*consent) : Hash{}};
}

/// Why a consent does not open this record, where the chain would allow it or could not tell why
/// not; else empty. The consent is then left out of `basis`, so that the chain refuses and records
/// the attempt.
Result<std::string> check_consent_basis(const ApiCall& call, const RecordRef& record,
                                        contracts::Purpose purpose, bool is_copy,
                                        contracts::Basis& basis) {
  const Services& services = call.services;
  const auto facts = record_facts(services.state(), record);
  if (!facts || basis.kind != contracts::BasisKind::consent) return std::string();
  TRY(call.node.index.wait_for_records());
  const auto named =
      contracts::find_consent(services.state(), contracts::id_cast<ConsentId>(basis.id));
  std::string out;
  if (is_paper_of_claim(services, record)) {
    out = "this paper was brought for a claim, and opens only under that claim";
  } else if (is_of_reversed_stay(services, record.record)) {
    out =
        "the hospital reversed this stay, perhaps because it named the wrong person, so no consent "
        "opens its records. Ask the hospital for the present ones";
  } else if (may_be_of_other_person(services, record.record, facts->record.subject,
                                    is_copy ? InstitutionId{} : facts->record.custodian)) {
    out =
        "the hospital corrected this report, and nothing shows that it is about the person who "
        "consented. Request the present one from the hospital";
  } else if (!facts->record.subject) {
    out =
        "no claim was filed for this bill, so the chain does not know whose it is, and no consent "
        "opens it. The hospital can store a copy for the person with 'baolian record put'";
  } else if (is_source_of_bill(services, record.record) &&
             (!named || (named->revoked_at == TimeMs{} &&
                         !includes_bills(named->terms, facts->record.custodian, purpose)))) {
    out = "this document has the whole bill; it needs a consent with the classes document and bill";
  }
  if (!out.empty()) basis.id = {};
  if (named && out.empty()) call.node.matcher.link(facts->record, named->terms.subject);
  return out;
}

/// Supplementary records of a claim.
std::vector<v1::RecordAndVersion> papers_of(const Services& services, const ClaimId& id) {
  std::vector<v1::RecordAndVersion> out;
  const auto claim = contracts::find_claim(services.state(), id);
  if (!claim) return out;
  for (const RecordRef& paper : claim->supplements) out.push_back({paper.record, paper.version});
  return out;
}

template <typename Out>
Result<void> add_record_content(const Services& services, const crypto::Secret& content,
                                const std::optional<Emergency>& emergency,
                                const std::string& treatment_of, Out& out) {
  std::string patient = emergency ? emergency->person : treatment_of;
  if (!emergency && !patient.empty()) {
    TRY(patient, v1::number_of(services, v1::PersonInput{.value = patient}));
  }
  if (!patient.empty()) {
    TRY(out.treatment, treatment_in(content.view(), patient));
  }
  if (!out.treatment) out.content_base64 = crypto::base64_encode(content.view());
  return ok();
}

/// What answers to reads and requests have in common. `outcome` holds unless the chain denied it.
template <typename Out, typename Content>
Out answer_to_access(const api::Written<Content>& written, std::uint64_t certified_ms,
                     const char* outcome) {
  const RecordRef& record = written.content.record;
  Out out{.access = {.written = api::receipt_of(written, certified_ms),
                     .code = "ok",
                     .record = {record.record, record.version}},
          .outcome = outcome};
  const auto denied = contracts::find_event<contracts::Denied>(written.outcome.receipt);
  if (!denied) return out;
  const v1::AccessDenial denial = api::denial_of(denied->code);
  out.outcome = denial.outcome;
  out.access.code = denial.code;
  if (denied->code == static_cast<std::uint16_t>(contracts::Code::not_a_holder)) {
    out.access.advice = "this vault does not hold that record; ask its custodian with a request";
  }
  return out;
}

/// A repeated request id returns the earlier outcome without content: one entry on the chain allows
/// one opening.
constexpr const char* kRepeatedAdvice =
    "this request id was used before; to read again use a new one, which is recorded again";

/// The entry on the chain names the member who asked first.
template <typename Content>
Result<void> check_same_member(const api::Written<Content>& written,
                               const contracts::MemberState& member) {
  if (written.content.originator.member == member.member.id) return ok();
  return fail(Errc::request_conflict,
              "another member used this request id; ask again with a new one, which is recorded in "
              "your name");
}

/// Seals the content of a new record and registers it.
Result<api::Written<contracts::RecordsRegister>> register_record(const Services& services,
                                                                 const v1::PutRecord::In& in,
                                                                 const std::string& person,
                                                                 const RequestId& id) {
  contracts::RecordsRegister content;
  content.record = {crypto::random_id<RecordId>(), 1};
  const std::uint32_t today = services.pseudonyms.today();
  TRY(const Person patient, services.pseudonyms.find(person, {kCare, today, today, true}));
  TRY(content.subject, patient.visit(today));
  services.pseudonyms.remember(content.subject, person);
  content.record_class = in.class_.value_or(contracts::RecordClass::document);
  content.level = static_cast<contracts::Level>(in.level.value_or(3));
  TRY(const Bytes plain, api::base64_bytes(in.content_base64, "content_base64"));
  TRY(const vault::SealedRecord sealed, vault::seal_record(content.record, plain));
  TRY(services.records.put(sealed));
  content.commitment = sealed.commitment;
  content.vault = services.vault_member;
  TRY(OperationOutcome outcome, api::send(services, contracts::make_operation(content, id)));
  return api::Written<contracts::RecordsRegister>{std::move(outcome), content, false};
}

/// The reported stays with this number. A read does not wait for the evaluators.
std::vector<EncounterId> registered_stays(const Services& services, const std::string& number) {
  std::vector<EncounterId> out;
  if (services.subjects.can_tag()) {
    out.push_back(contracts::encounter_id(services.self, stay_tag(services, number)));
  }
  if (const auto indexed = stays_with_number(services, number)) {
    for (const Hash& id : *indexed) out.push_back(contracts::id_cast<EncounterId>(id));
  }
  std::erase_if(out,
                [&](const auto& id) { return !contracts::find_encounter(services.state(), id); });
  return out;
}

/// A commitment to the patient's registration that the reader names; zeros if none is named. The
/// staff log keeps the registration, and whether a stay with this number was reported: a patient
/// who is still here has none yet.
Result<Hash> read_registration(const ApiCall& call, const std::string& registration,
                               const RecordId& record, const RequestId& id) {
  const Services& services = call.services;
  const contracts::MemberState& member = call.member;
  constexpr std::size_t kRegistrationBytesMax = 128;
  if (registration.empty()) return Hash{};
  if (registration.size() > kRegistrationBytesMax) {
    return api::bad_body("'registration' may have 128 bytes at most");
  }
  const std::vector<EncounterId> stays = registered_stays(services, registration);
  const auto kept = stays.empty() ? std::nullopt : contracts::find_record(services.state(), record);
  // The record may have been reported a moment ago. An urgent read goes on without the index.
  if (kept && !person_of_record(services, record, *kept)) (void)call.node.index.wait();
  const auto owner = kept ? person_of_record(services, record, *kept) : std::nullopt;
  const auto is_of_other = [&](const EncounterId& stay) {
    const auto reported = contracts::find_encounter(services.state(), stay);
    if (!reported || reported->care_subject == owner) return false;
    const auto patient = ClaimantIndex(services.store).find(stay);
    return patient ? !services.pseudonyms.is_noted_for(*patient, *owner)
                   : reported->care_subject.has_value();
  };
  if (owner && std::ranges::all_of(stays, is_of_other)) {
    TRY(api::log_action(services, member, "record read", record.hex(),
                        std::string(StaffEntry::kRefused) + "registration of another person"));
    return api::bad_body("'registration' is the stay of another person than the record");
  }
  const Commitment out = crypto::commit(
      crypto::domain::kSalted, services.keys.salt_of("registration", id), as_bytes(registration));
  TRY(services.access.staff_log().add(
      {services.clock(), member.member.id, "record read", record.hex(),
       "registration " + registration +
           (stays.empty() ? ", no reported stay" : ", a reported stay"),
       out}));
  return contracts::id_cast<Hash>(out);
}

/// Protocol version 1 does not record denials, so this node itself refuses what the chain would
/// reject.
Result<void> refuse_unrecorded(const Services& services, const contracts::MemberState& member,
                               const RecordRef& record) {
  if (services.access.records_denials()) return ok();
  TRY(Roles({Role::clinician, Role::claims_adjuster, Role::data_officer, Role::compliance})
          .require(member));
  if (!record_facts(services.state(), record) || !services.records.contains(record)) {
    return fail(Errc::not_found, "this vault does not hold that record; use request");
  }
  return ok();
}

Result<v1::PutRecord::Out> put_record(const ApiCall& call, const v1::PutRecord::In& in) {
  const Stopwatch watch;
  TRY(const std::string person, v1::number_of(call.services, in.person));
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(auto written, api::written_before<contracts::RecordsRegister>(call.services, id));
  if (!written) {
    TRY(written, register_record(call.services, in, person, id));
  }
  const contracts::RecordsRegister& content = written->content;
  return v1::PutRecord::Out{.written = api::receipt_of(*written, watch.ms()),
                            .record = {content.record.record, content.record.version},
                            .commitment = content.commitment};
}

/// Empty unless the read failed because only an earlier version is here.
std::string newer_version_advice(const ApiCall& call, RecordRef record, const RecordReading& read) {
  if (read.denied->code != static_cast<std::uint16_t>(contracts::Code::not_a_holder)) return "";
  while (record.version-- > 1) {
    if (!call.services.records.contains(record)) continue;
    return "this vault holds version " + std::to_string(record.version) +
           ", and a newer version exists; get it with 'baolian record request'";
  }
  return "";
}

/// A read whose entry is on its way to the chain.
struct AskedRead {
  Stopwatch watch;
  contracts::RecordsRead content;
  std::optional<ClaimId> claim;
  std::optional<Emergency> emergency;
  std::string treatment_of;
  std::string advice;
  bool is_own = false;
};

Result<std::string> answer_read(const ApiCall& call, const AskedRead& asked,
                                const RecordReading& reading) {
  const RecordRef& record = asked.content.record;
  auto out = answer_to_access<v1::ReadRecord::Out>(
      api::Written<contracts::RecordsRead>{reading.outcome, asked.content}, asked.watch.ms(),
      "read");
  const std::string advice = asked.advice.empty() && reading.denied
                                 ? newer_version_advice(call, record, reading)
                                 : asked.advice;
  if (!advice.empty()) out.access.advice = advice;
  if (reading.denied) return api::answer_json(out).dump();
  if (asked.claim) out.papers = papers_of(call.services, *asked.claim);
  // An opened record takes several times its size, and many threads may be here.
  static std::mutex one_large;
  std::unique_lock large(one_large, std::defer_lock);
  if (call.services.records.size_of(record) > kLargeRecordBytes) large.lock();
  // After a crash, the vault may not have this version of a corrected bill yet.
  if (asked.is_own) place_bill(call.services, record);
  TRY(const crypto::Secret plain, call.services.access.open_read(record, reading.outcome));
  TRY(add_record_content(call.services, plain, asked.emergency, asked.treatment_of, out));
  const api::json answer = api::answer_json(std::exchange(out, {}));  // frees one copy
  return answer.dump();
}

Result<std::string> read_record(const ApiCall& call, const v1::ReadRecord::In& in) {
  const Stopwatch watch;
  TRY(const auto emergency, read_emergency(call.services, in.access));
  contracts::RecordsRead content;
  TRY(content.purpose, read_purpose(in.access));
  const NamedRecord named = read_ref(call.services, in.access);
  content.record = named.record;
  TRY(const RequestId id, api::request_id(call, call.body));
  TRY(const auto before, api::written_before<contracts::RecordsRead>(call.services, id));
  if (before) {
    TRY(check_same_member(*before, call.member));
    auto out = answer_to_access<v1::ReadRecord::Out>(*before, watch.ms(), "read");
    out.access.advice = kRepeatedAdvice;
    return api::answer_json(out).dump();
  }
  TRY(refuse_unrecorded(call.services, call.member, content.record));
  const auto facts = record_facts(call.services.state(), content.record);
  const bool is_own = facts && facts->record.custodian == call.services.self;
  const bool is_by_law = content.purpose == contracts::Purpose::hlegal &&
                         (!is_own || call.member.has(ledger::Role::lawful_access));
  std::string advice;
  if (emergency) {
    TRY(content.basis, emergency_basis(call, *emergency, content.record.record, id));
  } else if (const auto order =
                 is_by_law ? find_order(call.services, content.record) : std::nullopt) {
    content.basis = *order;
    content.trigger = contracts::Trigger::audit;
    if (is_own) {  // the chain takes an order only for records of others
      content.basis.kind = contracts::BasisKind::care;
      content.purpose = contracts::Purpose::hoperat;
    }
  } else if (is_own && is_paper_of_claim(call.services, content.record)) {
    TRY(const auto claim, claim_of_record(call, named, is_not_over));
    content.basis = {contracts::BasisKind::claim,
                     contracts::id_cast<Hash>(claim.value_or(ClaimId{}))};
  } else if (is_own) {
    TRY(const Hash registration,
        read_registration(call, in.registration, content.record.record, id));
    content.basis = {contracts::BasisKind::care, registration};
  } else {
    TRY(content.basis, basis_of(call, named, content.purpose, is_not_over));
    TRY(advice, check_consent_basis(call, content.record, content.purpose, /*is_copy=*/true,
                                    content.basis));
  }
  content.mode = mode_of(call.member);
  content.originator = {call.services.self, call.member.member.id,
                        contracts::SignedBy::institution};
  content.vault = call.services.vault_member;
  auto asked = std::make_shared<const AskedRead>(AskedRead{
      watch, content, named.claim, emergency, in.access.treatment_of, std::move(advice), is_own});
  call.services.access.read(
      content, id, [&call, asked, reply = call.answer_later()](Result<RecordReading> reading) {
        reply([&call, asked, reading = std::move(reading)]() -> Result<std::string> {
          if (!reading) return reading.error();
          return answer_read(call, *asked, *reading);
        });
      });
  return std::string();
}

/// Errc::busy while parts arrive: the client sends the same request again.
Error still_arrives(const ApiCall& call, const contracts::Granted& granted) {
  const auto now = call.node.reading.progress(granted.grant);
  if (now.count == 0 || now.moved_at_ms + kStandStillMs < steady_ms()) {
    if (granted.attestation == contracts::Attestation::emergency) {
      return fail(Errc::timed_out, "granted, but the record has not arrived. Telephone " +
                                       institution_name(call.services.state(), granted.custodian));
    }
    return fail(
        Errc::timed_out,
        "granted, but the custodian's vault has not delivered yet; the record is stored when "
        "it arrives, and 'record read' opens it then. If it does not arrive, ask the custodian: a "
        "report that was corrected to another person is not sent");
  }
  return fail(Errc::busy, std::string(kGranted) + std::to_string(now.arrived) + " of " +
                              std::to_string(now.count) + std::string(kPartsArrived));
}

Result<v1::RequestRecord::Out> request_record(const std::shared_ptr<ArrivingRequests>& arriving,
                                              const ApiCall& call,
                                              const v1::RequestRecord::In& in) {
  const Stopwatch watch;
  TRY(const auto emergency, read_emergency(call.services, in));
  contracts::RecordsRequest content;
  TRY(content.purpose, read_purpose(in));
  const NamedRecord named = read_ref(call.services, in);
  content.record = named.record;
  const auto kept = contracts::find_record(call.services.state(), content.record.record);
  if (emergency && kept && kept->custodian == call.services.self) {
    return api::bad_body("this is the institution's own record; open it with 'record read'");
  }
  if (!emergency) {
    TRY(content.basis, basis_of(call, named, content.purpose, contracts::is_readable));
  }
  TRY(const std::string advice,
      check_consent_basis(call, content.record, content.purpose, /*is_copy=*/false, content.basis));
  content.mode = mode_of(call.member);
  content.recipient = call.services.vault_member;
  content.originator = {call.services.self, call.member.member.id,
                        contracts::SignedBy::institution};
  TRY(const RequestId id, api::request_id(call, call.body));
  if (emergency) {
    TRY(content.basis, emergency_basis(call, *emergency, content.record.record, id));
  }
  TRY(const auto written, api::write_once(call.services, content, id));
  TRY(check_same_member(written, call.member));
  auto out = answer_to_access<v1::RequestRecord::Out>(written, watch.ms(), "granted");
  if (!advice.empty()) out.access.advice = advice;
  if (out.outcome == "denied") return out;
  const auto granted = contracts::find_event<contracts::Granted>(written.outcome.receipt);
  if (!granted) return fail(Errc::internal, "the receipt has neither grant nor denial");
  TRY(call.services.access.check_original_exists(content.record.record));
  out.grant = granted->grant;
  v1::StagesOfRequest& stages = out.stages_ms.emplace();
  stages.granted = watch.ms();
  if (written.repeated && (!arriving->take(id, steady_ms()) || !advice.empty())) {
    out.access.advice = kRepeatedAdvice;
    return out;
  }
  const std::uint64_t patience_ms = written.repeated ? kReceiveAgainMs : kReceiveTimeoutMs;
  if (!call.node.reading.wait_received(granted->grant, patience_ms)) {
    arriving->add(id, steady_ms());
    return still_arrives(call, *granted);
  }
  stages.received = watch.ms();
  TRY(const crypto::Secret plain, call.services.access.open_received(granted->grant, content.record,
                                                                     written.outcome.block_time));
  TRY(add_record_content(call.services, plain, emergency, in.treatment_of, out));
  return out;
}

void add_versions_here(const Services& services, const RecordId& id,
                       std::vector<v1::ListRecords::Row>& rows) {
  for (RecordRef ref{id, 1}; const auto facts = record_facts(services.state(), ref);
       ++ref.version) {
    if (!services.records.contains(ref)) continue;
    const InstitutionId& custodian = facts->record.custodian;
    rows.push_back({.record = {id, ref.version},
                    .class_ = facts->record.record_class,
                    .level = static_cast<std::uint32_t>(facts->version.level),
                    .custodian = custodian,
                    .custodian_name = institution_name(services.state(), custodian),
                    .held_as = custodian == services.self ? "own" : "received"});
  }
}

Result<v1::ListRecords::Out> list_records(const ApiCall& call, const v1::ListRecords::In& in) {
  TRY(call.node.index.wait());
  v1::ListRecords::Out out;
  TRY(call.services.store.find_key(kHeldRecords, in.after, [&](const RecordId& id) {
    add_versions_here(call.services, id, out.records);
    if (in.limit && out.records.size() >= *in.limit) out.next = id;
    return out.next.has_value();
  }));
  return out;
}

}  // namespace

std::vector<ApiRoute> record_routes() {
  return {
      v1::route<v1::PutRecord>(put_record),
      v1::route<v1::ListRecords>(list_records),
      v1::route<v1::ReadRecord>(read_record),
      v1::route<v1::RequestRecord>(
          std::bind_front(request_record, std::make_shared<ArrivingRequests>())),
  };
}

}  // namespace baolian::node
