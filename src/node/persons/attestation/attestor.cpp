#include "node/persons/attestation/attestor.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <set>

#include "contracts/calendar.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/evaluators.h"
#include "contracts/membership/network.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "node/persons/attestation/allowed_writes.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/chosen_pseudonyms.h"
#include "node/persons/attestation/key_history.h"
#include "node/persons/attestation/shown_persons.h"
#include "node/persons/correspondence/service_counters.h"
#include "node/persons/pseudonyms/cover_keys.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/key_officers.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"
#include "replica/chain_clock.h"

namespace baolian::node {

using contracts::Giver;

/// One person's act to be signed.
struct Attestor::Line {
  AttestedAct act{AttestedAct::consent};
  contracts::SubjectId subject;
  Giver giver{Giver::self};
  AgreedScope scope;
  Commitment evidence;                        ///< to the form
  ConsentId form_consent;                     ///< named by the form
  Hash used_for;                              ///< the act for which a code is used up
  std::optional<std::uint32_t> cover_from{};  ///< of an enrolment
};

/// Consents to be confirmed by one operation.
struct Attestor::Confirmation {
  std::vector<AttestationState> states;
  std::vector<std::size_t> lines;  ///< newly confirmed by `consents`
  std::set<contracts::ConsentReference> consents;
  std::vector<std::pair<CodeText, Hash>> codes;
  Height height;
};

namespace {

/// The pseudonyms at an insurer of a person on a list, by Pseudonyms::local(). An insurer shows
/// only those of the last two years, and a list must not undo an older revocation.
constexpr Table<std::pair<Pseudonym, Pseudonym>, Mark> kPseudonymsOfListed{
    212, "pseudonyms_of_listed", TableClass::permanent};

constexpr int kConfirmRounds = 3;
/// A consent that has had effect for this long needs no notice: its person was informed then.
constexpr std::uint64_t kConfirmedAgainMs = 3'600'000;

Error line_error(std::size_t line, AttestationState state) {
  return fail(Errc::not_authorized,
              "line " + std::to_string(line + 1) + ": " + std::string(attestation_sentence(state)));
}

TimeMs cosignature_end(const Services& services) {
  return expiry_base(services.chain, services.clock()) + AttestationClient::kCosignatureLifeMs;
}

/// This node has just asked about a person at its own counter.
Person person_on(const Services& services, const ShownForm& shown) {
  return shown.person ? *shown.person : services.pseudonyms.known(shown.kept.form.person);
}

/// Whether the form is the one behind this commitment, and names the person of this pseudonym.
bool is_form_of(const Services& services, const ShownForm& shown, const Commitment& evidence,
                const contracts::SubjectId& subject) {
  return commitment_of(shown.kept) == evidence && person_on(services, shown).has(subject);
}

/// Adds the pseudonyms that earlier questions about this person had, and notes the new ones.
Result<void> add_earlier_pseudonyms(const Services& services, const std::string& number,
                                    AttestationQuestion& question) {
  const InstitutionId audience = question.subject.audience;
  TRY(const contracts::SubjectId person, services.pseudonyms.local(audience, number));
  TRY(const auto noted, services.store.scan_of(kPseudonymsOfListed, person.value));
  std::set<Pseudonym> unnoted = {question.subject.value};
  for (const contracts::SubjectId& one : question.other_subjects) {
    const ledger::LogId log{ledger::LogKind::consents_of_subject, contracts::subject_log_id(one)};
    if (services.chain.log_frontier(log).count > 0) unnoted.insert(one.value);
  }
  for (const auto& row : noted) {
    if (unnoted.erase(row.key.second) == 0)
      question.other_subjects.push_back({audience, row.key.second});
  }
  if (unnoted.empty()) return ok();
  Changes changes;
  for (const Pseudonym& one : unnoted) changes.put(kPseudonymsOfListed, {person.value, one}, {});
  services.store.commit_later(std::move(changes));
  return ok();
}

}  // namespace

Result<std::unique_ptr<Attestor>> Attestor::open(const Services& services,
                                                 NotificationOutbox& notices) {
  std::unique_ptr<Attestor> out(new Attestor(services));
  if (!out->can_attest()) return out;
  const std::string& data = services.config.data_directory;
  const vault::StorageKeys& key = services.keys.storage();
  out->codes_.emplace(services.store, key);
  TRY(out->lists_, AgreedLists::open(data + "/agreed-lists", key));
  TRY(vault::SealedDirectory evidence,
      vault::SealedDirectory::open(data + "/key-evidence", "key-evidence", key));
  out->key_evidence_ = std::make_unique<KeyEvidence>(services, std::move(evidence));
  out->key_notices_ = std::make_unique<KeyNotices>(services, notices);
  const auto text = [&services] {
    return notice_text(NoticeKind::enrolled, institution_name(services.state(), services.self),
                       notice_places(service_counters(services, {}, {})));
  };
  TRY(out->enrolled_, EnrolledPersons::open(data, key, notices, services.reconciler, text));
  return out;
}

Attestor::Attestor(const Services& services) : services_(services) {
  services.peers.serve(kAttestCall, std::bind_front(&Attestor::answer_request, this));
  services.peers.serve(kConfirmCall, std::bind_front(&Attestor::answer_confirm, this));
}

bool Attestor::can_attest() const {
  return services_.keys.has_member(key_name::kAttestor) && !services_.config.region_office;
}

Result<void> Attestor::require_key() const {
  if (can_attest()) return ok();
  if (services_.config.region_office) {
    return fail(Errc::not_authorized,
                "the office of a region sees no persons, so it takes no forms and registers no "
                "keys; ask the medical-insurance bureau's counter");
  }
  return fail(Errc::not_authorized,
              "this institution has no attestor key; ask the medical-insurance bureau's counter");
}

TimeMs Attestor::newest_block() const {
  return services_.chain.header(services_.chain.height())->timestamp;
}

Result<ShownForms> Attestor::open_forms(BytesView sealed) const {
  if (!can_attest()) return fail(Errc::not_authorized, "this node has no attestor");
  auto opened = crypto::open_sealed(services_.keys.vault_encryption(), sealed);
  if (!opened) return fail(Errc::cannot_open, "the forms are not sealed to this attestor");
  return decode_for_attestor(services_, opened->view());
}

// Whole operations, which the asking institution sends itself -------------------------------------

AttestReply Attestor::answer_request(const InstitutionId& from, const AttestRequest& request) {
  if (request.kind == kAsksAboutKey && request.content.size() == PublicKey::kSize) {
    const bool works = check_not_stopped(PublicKey::from(request.content)).has_value();
    return {{}, request.request, std::nullopt, works ? "this key works" : kKeyIsStopped};
  }
  ledger::Operation operation;
  operation.kind = request.kind;
  operation.content = request.content;
  const auto checked = [&]() -> Result<void> {
    const auto opened = crypto::open_sealed(services_.keys.vault_encryption(), request.evidence);
    if (const auto shown = decode<SignedByPerson>(opened ? opened->view() : BytesView())) {
      TRY(check_signed(from, operation, *shown));
      return ok();
    }
    TRY(const ShownForms forms, open_forms(request.evidence));
    return check_operation(from, operation, forms);
  }();
  if (!checked) return {{}, request.request, std::nullopt, reason_text(checked.error())};
  const ledger::Cosignature cosignature = ledger::cosign(
      operation, ledger::Capacity::attestor, from, Nonce{}, cosignature_end(services_),
      services_.chain.chain_id(), services_.keys.member(key_name::kAttestor));
  return {{}, request.request, cosignature, ""};
}

namespace {

/// The institution that could use a person's key for its own benefit. Its word is no evidence for
/// the key.
InstitutionId beneficiary_of_key(const contracts::SubjectId& subject, const InstitutionId& from,
                                 const InstitutionId& attestor) {
  if (!subject.is_care()) return subject.audience;
  // The chain and key_counts_for() prevent an attestor from using a key that it attested.
  return from == attestor ? InstitutionId{} : from;
}

}  // namespace

Result<void> Attestor::check_operation(const InstitutionId& from,
                                       const ledger::Operation& operation,
                                       const ShownForms& forms) const {
  Line line;
  const auto own = contracts::content_of<contracts::ConsentRegisterKey>(operation);
  if (const auto give = contracts::content_of<contracts::ConsentGive>(operation)) {
    const auto& terms = give->terms;
    line = {AttestedAct::consent,
            terms.subject,
            terms.giver,
            scope_of(terms),
            terms.evidence,
            terms.id,
            contracts::id_cast<Hash>(terms.id)};
  } else if (own) {
    AgreedScope scope;
    scope.grantee = beneficiary_of_key(own->subject, from, services_.self);
    const Bytes key = own->key ? to_bytes(own->key->view()) : Bytes{};
    line = {AttestedAct::register_key, own->subject, Giver::self, scope, own->evidence, ConsentId{},
            crypto::digest(key)};
  } else {
    TRY(const PersonRequest request, request_in(operation, services_.state()));
    return check_request(from, request, forms);
  }
  if (forms.forms.size() != 1) {
    return fail(Errc::bad_argument, "there is another number of forms than of persons");
  }
  const Judgement found = judge(from, line, forms.forms.front());
  if (found.state != AttestationState::confirmed) return line_error(0, found.state);
  if (own && own->key) TRY(check_may_replace_key(services_, own->subject));
  if (found.code) TRY(codes_->use(*found.code, line.used_for));
  if (!own || !own->key) return ok();
  const bool is_new = !services_.state().read(contracts::keys::person_key_used(*own->key));
  if (is_new && found.code) services_.store.put(kKeyCodeIssuers, *own->key, found.issuer);
  if (from == services_.self && is_new)
    services_.store.put(kSubjectsOfKeys, *own->key, own->subject);
  TRY(key_evidence_->keep(from, *own->key, own->evidence, cosignature_end(services_)));
  // Another institution tells the person itself.
  if (from == services_.self && is_new)
    key_notices_->expect(*own, forms.forms.front().kept.form.person, cosignature_end(services_));
  return ok();
}

bool Attestor::has_evidence_of(const PublicKey& key) const {
  return key_evidence_ && key_evidence_->has(key);
}

std::optional<std::string> Attestor::person_of(const PublicKey& key) const {
  const auto evidence = key_evidence_ ? key_evidence_->find(key) : std::nullopt;
  if (!evidence) return std::nullopt;
  const auto kept = services_.forms.find(*evidence);
  if (!kept) return std::nullopt;
  return kept->form.person;
}

Result<std::optional<MemberId>> Attestor::registrar_of(const PublicKey& key) const {
  const auto evidence = key_evidence_ ? key_evidence_->find(key) : std::nullopt;
  if (!evidence) return std::optional<MemberId>();
  TRY(const auto issuer, services_.store.get(kKeyCodeIssuers, key));
  if (issuer) return issuer;
  return taker_of_form(services_, *evidence);
}

Result<void> Attestor::check_not_stopped(const PublicKey& key) const {
  TRY(const auto registrar, registrar_of(key));
  if (!registrar) return ok();
  TRY(const bool has_officer, has_key_officer(services_, *registrar));
  if (has_officer) return ok();
  return fail(Errc::not_authorized, kKeyIsStopped);
}

Result<ledger::Cosignature> Attestor::sign_own(const ledger::Operation& operation,
                                               const ShownForms& forms) {
  TRY(require_key());
  TRY(check_operation(services_.self, operation, forms));
  return AttestationClient::own(services_, operation);
}

Result<Attestor::PastCover> Attestor::check_past_cover(const InstitutionId& insurer,
                                                       BytesView content, BytesView sealed_forms) {
  TRY(require_key());
  PastCover out;
  TRY(out.content, decode<contracts::PoliciesEnrol>(content));
  TRY(out.forms, open_forms(sealed_forms));
  out.content = in_order_of_forms(out.forms, std::move(out.content));
  const auto& lines = out.content.lines;
  if (lines.size() != out.forms.forms.size()) {
    return fail(Errc::bad_argument, "there is another number of forms than of persons");
  }
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const KeptForm& kept = out.forms.forms[i].kept;
    const contracts::SubjectId& subject = lines[i].subject;
    if (subject.audience != insurer ||
        !is_form_of(services_, out.forms.forms[i], lines[i].evidence, subject)) {
      return line_error(i, AttestationState::form_differs);
    }
    if (!read_person_number(kept.form.person, services_.genesis.person_id_systems)) {
      return line_error(i, AttestationState::no_person_number);
    }
  }
  return out;
}

// Consents that are on the chain ------------------------------------------------------------------

Served<ConfirmReply> Attestor::answer_confirm(const InstitutionId& from,
                                              const ConfirmRequest& request, bool is_last) {
  const bool is_early = request.height > services_.chain.certified_height();
  // A node without an attestor refuses immediately, so that the sender does not wait.
  if (can_attest() && is_early && !is_last) return request.height;
  const auto refusal = [&](std::string reason) {
    return ConfirmReply{{}, request.request, Height{}, {}, std::move(reason)};
  };
  const auto forms = open_forms(request.evidence);
  if (!forms) return refusal(reason_text(forms.error()));
  if (is_early) {
    return refusal("the attestor's node is behind the chain; ask again later");
  }
  Confirmation confirmation;
  for (int round = 0; round < kConfirmRounds; ++round) {
    confirmation = judge_consents(from, *forms);
    // The chain refuses all of them if one consent was revoked in the meantime. Then judge them
    // again.
    if (confirmation.lines.empty() || write_confirmation(confirmation)) break;
  }
  if (const auto kept = remember_enrolled(*forms); !kept) {
    spdlog::error("enrolled persons cannot be informed: {}", errc_name(kept.error().code));
  }
  return ConfirmReply{{}, request.request, confirmation.height, std::move(confirmation.states), ""};
}

Attestor::Confirmation Attestor::judge_consents(const InstitutionId& from,
                                                const ShownForms& forms) const {
  Confirmation out;
  const TimeMs now = newest_block();
  for (std::size_t i = 0; i < forms.forms.size(); ++i) {
    const ShownForm& form = forms.forms[i];
    const auto consent = contracts::find_consent(services_.state(), form.consent);
    out.states.push_back(AttestationState::consent_unknown);
    AttestationState& state = out.states.back();
    if (!consent || consent->terms.grantee != from) continue;
    const contracts::ConsentTerms& terms = consent->terms;
    if (consent->revoked_at.value != 0 || terms.to <= now) {
      state = AttestationState::consent_over;
      continue;
    }
    if (consent->attestation != contracts::Attestation::grantee_attested) {
      state = AttestationState::confirmed;
      continue;
    }
    const Hash used_for = contracts::id_cast<Hash>(terms.id);
    Line line{AttestedAct::consent, terms.subject,          terms.giver, scope_of(terms),
              terms.evidence,       form.kept.form.consent, used_for};
    const auto policy =
        contracts::find_policy(services_.state(), contracts::enrolled_policy(terms.id));
    if (policy && policy->subject == terms.subject) line.cover_from = policy->from_day;
    Judgement found = judge(from, line, form);
    state = found.state;
    if (state != AttestationState::confirmed) continue;
    out.lines.push_back(i);
    out.consents.insert({terms.id, contracts::consent_hash(terms)});
    if (found.code) out.codes.emplace_back(*std::move(found.code), used_for);
  }
  return out;
}

/// Returns false if the chain refused the operation and its consents may be judged again.
bool Attestor::write_confirmation(Confirmation& confirmation) {
  const auto set_states = [&](AttestationState state) {
    for (const std::size_t line : confirmation.lines) confirmation.states[line] = state;
  };
  set_states(AttestationState::not_written);
  for (const auto& [code, used_for] : confirmation.codes) {
    if (!codes_->use(code, used_for)) return false;  // another request used it in the meantime
  }
  contracts::ConsentConfirm content;
  content.consents.assign(confirmation.consents.begin(), confirmation.consents.end());
  ledger::Operation operation = contracts::make_operation(content, crypto::random_id<RequestId>());
  operation.cosignatures.push_back(AttestationClient::own(services_, operation));
  const auto sent =
      services_.submitter.submit_and_wait(services_.gateway_key(), {std::move(operation)});
  if (!sent || sent->empty()) return true;
  if (sent->front().receipt.status != ledger::ReceiptStatus::applied) return false;
  set_states(AttestationState::confirmed);
  confirmation.height = sent->front().height;
  return true;
}

// Evidence ----------------------------------------------------------------------------------------

/// Whether persons appear and sign at this institution: this node's own, a hospital or a pharmacy.
bool Attestor::has_counter(const InstitutionId& institution) const {
  return institution == services_.self || has_patients(services_.state(), institution);
}

std::vector<AgreedListHead> Attestor::lists_of(const Line& line, const ShownForm& shown) const {
  std::vector<AgreedListHead> out;
  const ConsentForm& form = shown.kept.form;
  const auto guardian =
      line.giver == Giver::guardian ? read_reference(form).guardian : std::nullopt;
  if (line.act != AttestedAct::consent || (line.giver != Giver::self && !guardian)) return out;
  const std::string listed = guardian ? name_with_guardian(form.person, *guardian) : form.person;
  for (const auto& name : services_.pseudonyms.all_local(line.subject.audience, listed)) {
    std::ranges::move(lists_->heads(name, line.scope.grantee), std::back_inserter(out));
  }
  return out;
}

std::vector<PersonEvidence> Attestor::evidence_without_code(const InstitutionId& from,
                                                            const Line& line,
                                                            const ShownForm& shown) const {
  std::vector<PersonEvidence> out =
      evidence_of(lists_of(line, shown), line.subject, services_.self);
  for (PersonEvidence& one : out) one.giver = line.giver;
  const FormReference reference = read_reference(shown.kept.form);
  const bool names_giver = (line.giver == Giver::guardian) == reference.guardian.has_value();
  if (!names_giver || reference.paper.empty()) return out;
  // The chain names the attestor of a key, and what the key may do depends on that counter.
  const bool takes_form =
      line.act == AttestedAct::register_key ? from == services_.self : has_counter(from);
  if (takes_form) {
    out.push_back(
        {EvidenceKind::form, line.act, line.subject, line.giver, from, line.scope, newest_block()});
  }
  return out;
}

AttestationDecision Attestor::decide(const AttestationQuestion& question,
                                     const std::vector<PersonEvidence>& evidence) const {
  const TimeMs now = std::max(newest_block(), services_.clock());
  return decide_attestation(question, evidence, services_.state(), now,
                            services_.genesis.utc_offset_minutes);
}

Attestor::Judgement Attestor::judge(const InstitutionId& from, const Line& line,
                                    const ShownForm& shown) const {
  const ConsentForm& form = shown.kept.form;
  // An insurer may ask only for itself: it must not learn what persons agreed to for others, nor
  // by guessing numbers who stands behind a pseudonym that is not its own.
  const bool is_for_itself = line.scope.grantee == from && line.subject.audience == from;
  if (!is_for_itself && !has_counter(from)) return {AttestationState::no_evidence};
  if (form.consent != line.form_consent ||
      !is_form_of(services_, shown, line.evidence, line.subject)) {
    return {AttestationState::form_differs};
  }
  Judgement out = judge_person(from, line, shown);
  const bool is_consent =
      out.state == AttestationState::confirmed && line.act == AttestedAct::consent;
  if (!is_consent || !services_.pseudonyms.calendar()->has_evaluators()) return out;
  remember_consent(line.subject, form.person);
  ListHeads lists{{}, lists_of(line, shown)};
  if (lists.heads.empty()) return out;
  lists.heads.resize(std::min<std::size_t>(lists.heads.size(), ListHeads::kMax));
  Changes changes;
  changes.put(kListsOfPseudonyms, line.subject.value, lists);
  services_.store.commit_later(std::move(changes));
  return out;
}

/// Others ask the attestor of a consent to a hospital whose it is
/// (records/access/consent_matcher.h).
void Attestor::remember_consent(const contracts::SubjectId& subject,
                                const std::string& number) const {
  if (!subject.is_care()) return;
  services_.pseudonyms.remember(subject, number);
  if (const auto old = services_.subjects.subject(kCare, number))
    services_.pseudonyms.remember(*old, number);
}

Attestor::Judgement Attestor::judge_person(const InstitutionId& from, const Line& line,
                                           const ShownForm& shown) const {
  const Person person = person_on(services_, shown);
  const InstitutionId& audience = line.subject.audience;
  const auto own_keys = person.keys_of(line.subject);
  if (person.calendar->has_evaluators() && line.cover_from &&
      !is_found_at_stays(person, line.subject, *line.cover_from)) {
    return {AttestationState::form_differs};
  }
  if (line.act == AttestedAct::consent && own_keys > person.today) {
    // Without a future policy, the revocation of this consent would not mark its keys.
    const std::uint32_t start = contracts::latest_cover_start(services_.state(), line.subject);
    if (start < *own_keys) return {AttestationState::form_differs};
  }
  const auto keys = person.calendar->around(own_keys, person.today);
  for (const std::uint32_t first_day : keys) {
    // The sender could hide a revocation under these keys.
    if (!person.secrets.contains({KeyUse::person, audience, first_day}))
      return {AttestationState::not_answered};
  }
  const auto number =
      read_person_number(shown.kept.form.person, services_.genesis.person_id_systems);
  AttestationQuestion question{
      line.act, line.subject, line.giver, line.scope, number ? &*number : nullptr, services_.self};
  question.other_subjects =
      audience == kCare ? services_.pseudonyms.with_consents(person) : person.lasting(audience);
  std::erase(question.other_subjects, line.subject);
  std::vector<PersonEvidence> evidence = evidence_without_code(from, line, shown);
  const bool is_listed =
      std::ranges::count(evidence, EvidenceKind::agreed_list, &PersonEvidence::kind) > 0;
  if (is_listed && audience != kCare &&
      !add_earlier_pseudonyms(services_, shown.kept.form.person, question)) {
    return {AttestationState::not_answered};
  }
  // A revocation under earlier keys may be unseen, so a list of their time does not count.
  std::erase_if(evidence, [&](const PersonEvidence& one) {
    const auto since = person.calendar->between(
        contracts::civil_day(one.agreed_at, services_.genesis.utc_offset_minutes), person.today);
    return one.kind == EvidenceKind::agreed_list && !std::ranges::includes(keys, since);
  });
  const AttestationDecision found = decide(question, evidence);
  const bool may_help = found.state == AttestationState::no_evidence ||
                        found.state == AttestationState::beyond_evidence ||
                        found.state == AttestationState::revoked_since;
  if (shown.code.empty() || !may_help) return {found.state};
  return judge_code(from, line, shown, question);
}

Attestor::Judgement Attestor::judge_code(const InstitutionId& from, const Line& line,
                                         const ShownForm& shown,
                                         const AttestationQuestion& question) const {
  auto code = read_code(shown.code);
  if (!code) return {AttestationState::code_wrong};
  const auto is_person = [&](const contracts::SubjectId& named) {
    return named.audience == line.subject.audience &&
           services_.pseudonyms.is_noted_for(shown.kept.form.person, named);
  };
  const auto found =
      find_code({*code, line.subject, line.scope.grantee, from, line.used_for, is_person});
  if (found.state != AttestationState::confirmed) return {found.state};
  const Authorization& given = found.authorization;
  // Who got the code could otherwise register a key of its own.
  const bool names_key = line.act != AttestedAct::register_key || !given.used_for.is_zero();
  if (!names_key) return {AttestationState::code_wrong};
  const FormReference reference = read_reference(shown.kept.form);
  if (given.giver == Giver::guardian &&
      !services_.pseudonyms.is_noted_for(reference.guardian.value_or(""),
                                         {line.subject.audience, given.guardian})) {
    return {AttestationState::code_wrong};
  }
  const AttestationDecision decided =
      decide(question, {{EvidenceKind::code, given.act, line.subject, given.giver, services_.self,
                         given.scope, given.agreed_at}});
  if (decided.state != AttestationState::confirmed) return {decided.state};
  return {decided.state, *std::move(code), given.officer};
}

Result<std::string> Attestor::give_code(Authorization authorization) {
  TRY(require_key());
  if (authorization.scope.grantee == services_.self) {
    return fail(Errc::not_authorized,
                "this institution is the one that would read: the person gets the code at the "
                "bureau or at another hospital");
  }
  const auto institutions = contracts::institution_places(services_.genesis, services_.state());
  const auto own = std::find(institutions.begin(), institutions.end(), services_.self);
  const auto place = static_cast<std::size_t>(own - institutions.begin());
  if (own == institutions.end() || place >= CodeText::kAttestorsMax) {
    return fail(Errc::unsupported, "codes name the first 1,024 institutions of a chain only");
  }
  authorization.agreed_at = newest_block();
  authorization.expires_at = services_.clock() + AuthorizationCodes::kLifeMs;
  return codes_->give_out(static_cast<std::uint32_t>(place), authorization);
}

// Persons who were enrolled -----------------------------------------------------------------------

Result<void> Attestor::remember_enrolled(const ShownForms& forms) const {
  ShownForms enrolled;
  for (const ShownForm& form : forms.forms) {
    const auto policy =
        contracts::find_policy(services_.state(), contracts::enrolled_policy(form.consent));
    if (!policy) continue;
    // Otherwise an insurer could have any stranger informed, as often as it wants.
    const bool is_of_policy =
        is_form_of(services_, form, policy->consent.evidence, policy->subject);
    const bool is_person =
        read_person_number(form.kept.form.person, services_.genesis.person_id_systems).has_value();
    const bool is_told = policy->consent.attested_at != TimeMs{} &&
                         policy->consent.attested_at + kConfirmedAgainMs < services_.clock();
    if (is_of_policy && is_person && !is_told && enrolled_->is_new(form.consent)) {
      enrolled.forms.push_back(form);
    }
  }
  return enrolled_->keep(std::move(enrolled));
}

}  // namespace baolian::node
