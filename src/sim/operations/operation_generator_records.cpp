/// Products, policies, consents, records and catalogues.
#include <algorithm>

#include "contracts/consent/consent.h"
#include "contracts/records/access_report.h"
#include "crypto/hash.h"
#include "sim/operations/operation_generator.h"

namespace baolian::sim {

using contracts::Purpose;
using contracts::RecordClass;
using ledger::Capacity;
using ledger::Role;
namespace keys = contracts::keys;

namespace {

constexpr std::uint64_t kConsentMs = 365ULL * 86'400'000;

}  // namespace

std::optional<OperationGenerator::Grant> OperationGenerator::any_grant() {
  for (std::size_t i = grants_.size(); focus_ && i > 0; --i) {
    auto grant = read<contracts::GrantState>(keys::grant(grants_[i - 1]));
    if (grant && grant->basis.id == contracts::id_cast<Hash>(*focus_)) {
      return Grant(grants_[i - 1], *grant);
    }
  }
  if (!grants_.empty() && prng_.chance_percent(90)) {
    const GrantId id = one_of(grants_);
    if (auto grant = read<contracts::GrantState>(keys::grant(id))) return Grant(id, *grant);
  }
  return any<contracts::GrantState>(keys::grant);
}

contracts::SubjectId OperationGenerator::subject(const InstitutionId& audience) {
  return {audience, one_of(persons_).pseudonym};
}

void OperationGenerator::register_product() {
  contracts::ProductRegister content;
  content.insurer = one_of(world_.insurers);
  content.product = draw_id<ProductId>(prng_);
  for (std::uint32_t i = 1; i < 100 && prng_.chance_percent(40); ++i) {
    const auto rows = chain_.state().scan(as_bytes("product/"), {}, 8);
    if (rows.empty()) break;
    content.product = ProductId::from(BytesView(one_of(rows).key).subspan(8, ProductId::kSize));
    content.product_version = i + 1;
  }
  if (prng_.chance_percent(95)) content.content = draw_id<Hash>(prng_);
  content.premium_sources = {contracts::PremiumSource::cash};
  content.from_day = today() - 100;
  content.to_day = today() + 3650;
  const auto sharers = draws_version_3() ? share_product(content) : std::vector<Signature>();
  add(actor(content.insurer, Role::agent), content, sharers);
}

void OperationGenerator::enrol() {
  const auto rows = chain_.state().scan(as_bytes("product/"), {}, 64);
  if (rows.empty()) return register_product();
  const ledger::KeyValue& row = one_of(rows);
  const auto product = decode<contracts::ProductState>(row.value).value();
  contracts::PoliciesEnrol content;
  content.product = ProductId::from(BytesView(row.key).subspan(8, ProductId::kSize));
  content.product_version = row.key.back();
  content.purposes = {Purpose::hpaymt};
  content.classes = {RecordClass::administrative, RecordClass::bill, RecordClass::document};
  content.level_ceiling = contracts::Level::three;
  content.automatic = contracts::AutomaticReading::allowed;
  for (std::uint64_t i = prng_.between(1, prng_.chance_percent(10) ? 60 : 4); i > 0; --i) {
    contracts::EnrolLine line;
    line.subject = subject(product.insurer);
    line.evidence = draw_id<Commitment>(prng_);
    line.from_day = today();
    line.to_day = today() + static_cast<std::uint32_t>(prng_.between(27, 365));
    line.consent_to = chain_.now() + kConsentMs;
    content.lines.push_back(line);
  }
  if (draws_version_3()) vary_enrolment(content);
  const Actor sender = actor(product.insurer, Role::agent);
  add(sender, content, {{Capacity::attestor, actor(world_.bureau, Role::attestor).signer}});
}

/// Confirms the consents of drawn policies.
void OperationGenerator::confirm_consents() {
  contracts::ConsentConfirm content;
  for (std::uint64_t i = prng_.between(1, 16); i > 0; --i) {
    const auto policy = any<contracts::PolicyState>(keys::policy);
    if (!policy) return enrol();
    const auto& [id, state] = *policy;
    if (state.consent.attestation != contracts::Attestation::grantee_attested) continue;
    const auto terms = contracts::consent_of(id, state).terms;
    content.consents.push_back({terms.id, contracts::consent_hash(terms)});
  }
  make_set(content.consents);
  if (!content.consents.empty()) add(actor(world_.bureau, Role::attestor), content);
}

void OperationGenerator::give_consent() {
  contracts::ConsentGive content;
  contracts::ConsentTerms& terms = content.terms;
  terms.id = draw_id<ConsentId>(prng_);
  terms.grantee = one_of(world_.institutions);
  const bool is_insurer = std::count(world_.insurers.begin(), world_.insurers.end(), terms.grantee);
  const Person& person = one_of(persons_);
  terms.subject = {is_insurer ? terms.grantee : InstitutionId{}, person.pseudonym};
  terms.purposes = {Purpose::treat, Purpose::hpaymt};
  terms.classes = {RecordClass::bill, RecordClass::document};
  terms.level_ceiling = contracts::Level::five;
  terms.to = chain_.now() + kConsentMs;
  const bool by_person = prng_.chance_percent(30);
  const Signature person_signs{Capacity::person, person.key.get()};
  const Signature bureau_signs{Capacity::attestor, actor(world_.bureau, Role::attestor).signer};
  add(actor(world_.hospital, Role::agent), content, {by_person ? person_signs : bureau_signs});
}

void OperationGenerator::revoke_consent() {
  contracts::ConsentRevoke content;
  const auto policy = any<contracts::PolicyState>(keys::policy);
  const auto given = any<contracts::ConsentState>(keys::consent);
  if (policy && prng_.chance_percent(10)) {
    content.consent = contracts::enrolment_consent(policy->first);
  } else if (given) {
    content.consent = given->first;
  } else {
    return;
  }
  add_request(content);
}

void OperationGenerator::register_person_key() {
  const Person& person = one_of(persons_);
  contracts::ConsentRegisterKey content;
  const bool is_care = prng_.chance_percent(50);
  content.subject = {is_care ? InstitutionId{} : one_of(world_.insurers), person.pseudonym};
  if (prng_.chance_percent(80)) content.key = person.key->public_key();
  const Signature proof{Capacity::person, content.key ? person.key.get() : nullptr};
  add(actor(world_.bureau, Role::attestor), content, {proof});
}

void OperationGenerator::register_record() {
  contracts::RecordsRegister content;
  content.record = {draw_id<RecordId>(prng_), 1};
  content.subject = subject({});
  const auto before = any<contracts::RecordState>(keys::record);
  if (before && before->second.subject && prng_.chance_percent(30)) {
    content.record = {before->first, before->second.newest_version + 1};
    content.subject = *before->second.subject;
    content.record_class = before->second.record_class;
  }
  content.commitment = draw_id<Commitment>(prng_);
  const InstitutionId& owner = before ? before->second.custodian : world_.hospital;
  const Actor sender = actor(owner, Role::agent);
  content.vault = vault_of(owner);
  add(sender, content);
}

/// A doctor or an officer asks for a record, by consent or by an order.
void OperationGenerator::request_record() {
  const auto record = any<contracts::RecordState>(keys::record);
  const auto consent = any<contracts::ConsentState>(keys::consent);
  if (!record) return register_record();
  const bool by_order = !consent || prng_.chance_percent(30);
  const InstitutionId reader = by_order ? world_.bureau : consent->second.terms.grantee;
  const Actor person = actor(reader, by_order ? Role::lawful_access : Role::clinician);
  contracts::RecordsRequest content;
  content.record = {record->first, record->second.newest_version};
  content.purpose = by_order ? Purpose::hlegal : Purpose::treat;
  content.basis = {by_order ? contracts::BasisKind::legal : contracts::BasisKind::consent,
                   by_order ? draw_id<Hash>(prng_) : contracts::id_cast<Hash>(consent->first)};
  content.recipient = vault_of(reader);
  content.originator = originator(person);
  const Actor sender = actor(reader, Role::gateway);
  add(sender, content,
      {{Capacity::originator, person.signer},
       {Capacity::second_approver, by_order ? actor(reader, Role::compliance).signer : nullptr}});
}

void OperationGenerator::release_record() {
  const auto grant = any_grant();
  if (!grant) return request_bill();
  const auto& [id, state] = *grant;
  const auto version = read<contracts::RecordVersion>(keys::record_version(state.record));
  contracts::RecordsRelease content;
  content.grant = id;
  if (version) content.commitment = version->commitment;
  content.wrap_hash = content.ciphertext_hash = contracts::id_cast<Hash>(id);
  content.vault = vault_of(state.custodian);
  add(actor(state.custodian, Role::agent), content);
}

void OperationGenerator::receive_record() {
  const auto grant = any_grant();
  if (!grant) return request_bill();
  const auto& [id, state] = *grant;
  const auto version = read<contracts::RecordVersion>(keys::record_version(state.record));
  contracts::RecordsReceive content;
  content.grant = id;
  if (version && prng_.chance_percent(95)) {
    content.commitment = version->commitment;
  } else {
    content.result = contracts::ReceiveResult::mismatch;
  }
  content.vault = state.recipient;
  add(actor(state.reader, Role::agent), content);
}

void OperationGenerator::read_record() {
  const auto record = any<contracts::RecordState>(keys::record);
  if (!record) return register_record();
  const InstitutionId& reader = record->second.custodian;
  const Actor person = actor(reader, Role::clinician);
  contracts::RecordsRead content;
  content.record = {record->first, record->second.newest_version};
  content.basis = {contracts::BasisKind::care, draw_id<Hash>(prng_)};
  content.originator = originator(person);
  content.vault = vault_of(reader);
  if (world_.reaches_version_4 && prng_.chance_percent(20)) {
    const Actor program = actor(reader, Role::agent);
    content.originator = originator(program);
    content.mode = contracts::ReadMode::automatic;
    content.asked_by = person.member.id;
    return add(program, content);
  }
  add(person, content);
}

/// The bureau of these worlds is also a hospital.
void OperationGenerator::access_in_emergency() {
  const auto record = any<contracts::RecordState>(keys::record);
  if (!record) return register_record();
  const InstitutionId reader =
      prng_.chance_percent(80) ? world_.bureau : one_of(world_.institutions);
  const Actor doctor = actor(reader, Role::clinician);
  const contracts::RecordRef ref{record->first, record->second.newest_version};
  const auto send = [&]<typename Content>(MemberId Content::*vault) {
    Content content;
    content.record = ref;
    content.purpose = Purpose::etreat;
    content.basis = {contracts::BasisKind::break_glass, draw_id<Hash>(prng_)};
    content.originator = originator(doctor);
    content.*vault = vault_of(reader);
    add(doctor, content);
  };
  if (chain_.state().read(keys::holder(ref, reader))) return send(&contracts::RecordsRead::vault);
  send(&contracts::RecordsRequest::recipient);
}

void OperationGenerator::export_stay() {
  const auto stay = any<contracts::EncounterState>(keys::encounter);
  if (!stay) return report();
  const Actor officer = actor(stay->second.reporter, Role::data_officer);
  contracts::RecordsExport content;
  content.employee = originator(officer);
  const auto home = contracts::home_of_stay(chain_.state(), stay->first);
  content.home = home && prng_.chance_percent(80) ? *home : draw_id<ChainId>(prng_);
  content.message = draw_id<Commitment>(prng_);
  if (prng_.chance_percent(80)) {
    content.stay = contracts::ExportedStay{stay->first};
    if (prng_.chance_percent(70)) content.stay->bill_version = stay->second.payload.version;
  }
  add(actor(stay->second.reporter, Role::agent), content, {{Capacity::originator, officer.signer}});
}

void OperationGenerator::erase_record() {
  const auto record = any<contracts::RecordState>(keys::record);
  if (!record) return register_record();
  const InstitutionId counter = prng_.chance_percent(50) ? world_.bureau : record->second.custodian;
  const Actor officer = actor(counter, Role::data_officer);
  const contracts::RecordsErase content{
      {}, record->first, originator(officer), draw_id<Commitment>(prng_)};
  add(actor(counter, Role::agent), content, {{Capacity::originator, officer.signer}});
}

void OperationGenerator::answer_erasure() {
  const auto record = any<contracts::RecordState>(keys::record);
  if (!record) return register_record();
  contracts::RecordsEraseReceipt content;
  content.record = {record->first, record->second.newest_version};
  if (prng_.chance_percent(50))
    content.kept_until = today() + static_cast<std::uint32_t>(prng_.below(12'000));
  const InstitutionId holder = prng_.chance_percent(60) ? record->second.custodian : world_.bureau;
  add(actor(holder, Role::agent), content);
}

void OperationGenerator::list_records() {
  const Actor person = actor(one_of(world_.institutions), Role::compliance);
  contracts::RecordsList content;
  content.originator = originator(person);
  content.query = draw_id<Commitment>(prng_);
  add(person, content);
}

void OperationGenerator::report_accesses() {
  contracts::RecordsReport content;
  content.system = std::to_string(prng_.below(4));
  const auto source =
      contracts::find_access_source(chain_.state(), world_.hospital, content.system);
  if (source) content.number = source->last_number + 1;
  content.complete_until =
      source && prng_.chance_percent(30) ? source->complete_until : chain_.now();
  content.day = today() - static_cast<std::uint32_t>(prng_.below(34));
  content.rows.resize(prng_.below(4));
  for (auto& row : content.rows) row.person = draw_id<contracts::AccessPseudonym>(prng_);
  make_set(content.rows);
  content.is_ended = prng_.chance_percent(5);
  add(actor(world_.hospital, Role::gateway), content);
}

/// The keeper signs as countersigner.
void OperationGenerator::deposit_record() {
  const auto missing = any<contracts::MissingDelivery>(keys::missing_delivery);
  const auto grant =
      missing ? read<contracts::GrantState>(keys::grant(missing->second.grant)) : std::nullopt;
  if (!grant) return report_missing();
  const contracts::RecordsDeposit content{
      {}, missing->second.grant, missing->first, grant->wrap_hash, grant->ciphertext_hash};
  const Actor sender = actor(grant->custodian, Role::agent);
  add(sender, content, {{Capacity::countersigner, actor(world_.bureau, Role::agent).signer}});
}

void OperationGenerator::publish_catalog() {
  contracts::CatalogPublish content;
  content.catalog = draw_id<CatalogId>(prng_);
  content.content = draw_id<Hash>(prng_);
  InstitutionId publisher = world_.bureau;
  if (draws_version_3()) {
    content.kind = static_cast<contracts::CatalogKind>(prng_.below(is_version_4() ? 5 : 4));
    publisher = one_of(world_.institutions);
  }
  add(actor(publisher, Role::agent), content);
}

}  // namespace baolian::sim
