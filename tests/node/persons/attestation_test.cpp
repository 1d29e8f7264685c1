#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>

#include "attestation/attestation_decision.h"
#include "attestation/person_number.h"
#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "contracts/state.h"
#include "core/file.h"
#include "crypto/random.h"
#include "ledger/fixture.h"
#include "node/persons/attestation/agreed_lists.h"
#include "node/persons/attestation/authorization_codes.h"
#include "node/persons/attestation/code_uses.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/tables.h"
#include "support/catch.h"

namespace baolian::node {
namespace {

using contracts::Purpose;
using contracts::RecordClass;

const std::vector<std::string> kSystems = {"urn:oid:2.16.156.10011.1.3",
                                           "http://hl7.org/fhir/sid/us-ssn",
                                           "https://github.com/synthetichealth/synthea"};
constexpr std::int16_t kChina = 480;
constexpr std::uint64_t kDay = 86'400'000;
constexpr TimeMs kNow{20'808 * kDay};  // 2026-12-21

template <typename Id>
Id id_of(std::uint8_t value) {
  Id out;
  out.bytes.fill(value);
  return out;
}
const auto kInsurer = id_of<InstitutionId>(1);
const auto kBureau = id_of<InstitutionId>(2);
const auto kHospital = id_of<InstitutionId>(3);
const contracts::SubjectId kSubject{kInsurer, id_of<Pseudonym>(7)};

struct NoState final : ledger::StateReader {
  std::optional<Bytes> read(BytesView) const override { return std::nullopt; }
  std::vector<ledger::KeyValue> scan(const ledger::KeyRange&, std::size_t) const override {
    return {};
  }
};

AgreedScope scope() {
  return {
      kInsurer, {Purpose::hpaymt}, {RecordClass::bill}, contracts::Level::three, kNow + 365 * kDay};
}

PersonEvidence evidence(EvidenceKind kind = EvidenceKind::agreed_list) {
  return {kind, AttestedAct::consent, kSubject, contracts::Giver::self, kBureau, scope(), kNow};
}

const PersonNumber kAdult{"999999198001010018", CivilDate{1980, 1, 1}};
const PersonNumber kChild{"999999201201010018", CivilDate{2012, 1, 1}};

AttestationQuestion question(const PersonNumber* person = &kAdult) {
  return {AttestedAct::consent, kSubject, contracts::Giver::self, scope(), person, kBureau};
}

AttestationState decided(const AttestationQuestion& asked, std::vector<PersonEvidence> evidence,
                         const ledger::StateReader& state = NoState()) {
  return decide_attestation(asked, evidence, state, kNow, kChina).state;
}

TEST_CASE("decision: nothing is signed without evidence, whatever the purpose", "[attestation]") {
  for (std::uint8_t purpose = 1; purpose <= 8; ++purpose) {
    AttestationQuestion asked = question();
    asked.scope.purposes = {static_cast<Purpose>(purpose)};
    CHECK(decided(asked, {}) == AttestationState::no_evidence);
  }
  CHECK(decided(question(), {evidence()}) == AttestationState::confirmed);
}

TEST_CASE("decision: evidence of who profits, of another person or institution is none",
          "[attestation]") {
  PersonEvidence own = evidence(EvidenceKind::form);
  own.taken_by = kInsurer;
  CHECK(decided(question(), {own}) == AttestationState::no_evidence);
  PersonEvidence other = evidence();
  other.subject.value = id_of<Pseudonym>(8);
  CHECK(decided(question(), {other}) == AttestationState::no_evidence);
  other = evidence();
  other.scope.grantee = kHospital;
  CHECK(decided(question(), {other}) == AttestationState::no_evidence);
  AttestationQuestion for_itself = question();
  for_itself.attestor = kInsurer;
  CHECK(decided(for_itself, {evidence()}) == AttestationState::no_evidence);
  PersonEvidence of_key = evidence(EvidenceKind::code);
  of_key.act = AttestedAct::register_key;
  CHECK(decided(question(), {of_key}) == AttestationState::no_evidence);
}

TEST_CASE("decision: never more than the evidence says", "[attestation]") {
  const auto beyond = [](const auto& change) {
    AttestationQuestion asked = question();
    change(asked.scope);
    return decided(asked, {evidence()}) == AttestationState::beyond_evidence;
  };
  CHECK(beyond([](AgreedScope& s) { s.purposes.push_back(Purpose::hoperat); }));
  CHECK(beyond([](AgreedScope& s) { s.classes.push_back(RecordClass::document); }));
  CHECK(beyond([](AgreedScope& s) { s.level = contracts::Level::four; }));
  CHECK(beyond([](AgreedScope& s) { s.to = s.to + 1; }));
  CHECK_FALSE(beyond([](AgreedScope& s) { s.level = contracts::Level::one; }));
}

TEST_CASE("decision: a revocation ends all older evidence", "[attestation]") {
  const NoState below;
  ledger::StateOverlay state(below);
  contracts::ConsentState revoked;
  revoked.terms.id = id_of<ConsentId>(9);
  revoked.terms.subject = kSubject;
  revoked.terms.grantee = kInsurer;
  revoked.terms.purposes = {Purpose::hpaymt};
  revoked.terms.classes = {RecordClass::bill};
  revoked.revoked_at = kNow;
  revoked.submitted_by = kHospital;
  state.write_as(contracts::keys::consent(revoked.terms.id), revoked);
  state.write_as(contracts::keys::subject_consent(kSubject, revoked.terms.id), contracts::Marker{});
  PersonEvidence older = evidence();
  older.agreed_at = TimeMs{kNow.value - 1};
  // It never had effect: the hospital may have made it up.
  CHECK(decided(question(), {older}, state) == AttestationState::confirmed);
  revoked.attested_at = TimeMs{1};
  state.write_as(contracts::keys::consent(revoked.terms.id), revoked);
  CHECK(decided(question(), {older}, state) == AttestationState::revoked_since);
  CHECK(decided(question(), {older, evidence(EvidenceKind::code)}, state) ==
        AttestationState::confirmed);
  // A newer list counts only beside a consent that outlasts the revocation.
  CHECK(decided(question(), {evidence()}, state) == AttestationState::revoked_since);
  contracts::ConsentState kept = revoked;
  kept.terms.id = id_of<ConsentId>(10);
  kept.revoked_at = {};
  state.write_as(contracts::keys::subject_consent(kSubject, kept.terms.id), contracts::Marker{});
  const auto beside = [&](TimeMs to) {
    kept.terms.to = to;
    state.write_as(contracts::keys::consent(kept.terms.id), kept);
    return decided(question(), {evidence()}, state);
  };
  CHECK(beside(kNow) == AttestationState::revoked_since);
  CHECK(beside(kNow + kDay) == AttestationState::confirmed);
  AttestationQuestion other = question();  // a revocation concerns its institution only
  other.scope.grantee = kHospital;
  older.scope.grantee = kHospital;
  CHECK(decided(other, {older}, state) == AttestationState::confirmed);
}

TEST_CASE("decision: a guardian consents for a person under 18", "[attestation]") {
  CHECK(decided(question(&kChild), {evidence()}) == AttestationState::needs_guardian);
  AttestationQuestion by_guardian = question(&kChild);
  by_guardian.giver = contracts::Giver::guardian;
  CHECK(decided(by_guardian, {evidence()}) == AttestationState::no_evidence);
  PersonEvidence form = evidence(EvidenceKind::form);
  form.giver = contracts::Giver::guardian;
  CHECK(decided(by_guardian, {form}) == AttestationState::confirmed);
  CHECK(decided(question(nullptr), {evidence()}) == AttestationState::no_person_number);
  const CivilDate today = civil_date(contracts::civil_day(kNow, kChina));
  const PersonNumber adult_today{"", CivilDate{today.year - 18, today.month, today.day}};
  PersonEvidence of_child = evidence();
  of_child.agreed_at = TimeMs{kNow.value - kDay};
  CHECK(decided(question(&adult_today), {of_child}) == AttestationState::no_evidence);
  CHECK(decided(question(&adult_today), {evidence()}) == AttestationState::confirmed);
  const PersonNumber leap{"", CivilDate{2008, 2, 29}};
  CHECK(is_minor(leap, {2026, 2, 28}));
  CHECK_FALSE(is_minor(leap, {2026, 3, 1}));
}

/// A bureau, two hospitals and an insurer.
struct Institutions {
  NoState below;
  ledger::StateOverlay state{below};
  InstitutionId other_hospital = id_of<InstitutionId>(4);
  Institutions() {
    add(kInsurer, ledger::InstitutionKind::insurer);
    add(kBureau, ledger::InstitutionKind::medical_insurance);
    add(kHospital, ledger::InstitutionKind::hospital);
    add(other_hospital, ledger::InstitutionKind::hospital);
  }
  void add(const InstitutionId& id, ledger::InstitutionKind kind) {
    contracts::InstitutionState institution;
    institution.name = "示例机构";
    institution.kinds = {kind};
    state.write_as(contracts::keys::institution(id), institution);
  }
};

TEST_CASE("requests: a signed form counts only where the person is served", "[attestation]") {
  const Institutions chain;
  PersonRequest revocation;
  revocation.affected = kInsurer;
  CHECK(is_served_at(revocation, kBureau, chain.state));
  CHECK(is_served_at(revocation, kHospital, chain.state));
  CHECK(is_served_at(revocation, chain.other_hospital, chain.state));
  CHECK_FALSE(is_served_at(revocation, kInsurer, chain.state));
  CHECK_FALSE(is_served_at(revocation, id_of<InstitutionId>(9), chain.state));
  revocation.affected = kHospital;  // the hospital that may read does not end this by itself
  CHECK_FALSE(is_served_at(revocation, kHospital, chain.state));

  for (const AttestedAct act : {AttestedAct::withdraw, AttestedAct::review}) {
    PersonRequest about_claim;
    about_claim.act = act;
    about_claim.affected = kInsurer;
    about_claim.reporter = kHospital;
    CHECK(is_served_at(about_claim, kBureau, chain.state));
    CHECK(is_served_at(about_claim, kHospital, chain.state));
    CHECK_FALSE(is_served_at(about_claim, chain.other_hospital, chain.state));
    CHECK_FALSE(is_served_at(about_claim, kInsurer, chain.state));
  }
}

TEST_CASE("requests: the chain says whose consent or claim it is", "[attestation]") {
  Institutions chain;
  contracts::ConsentState consent;
  consent.terms.id = id_of<ConsentId>(9);
  consent.terms.subject = kSubject;
  consent.terms.grantee = kInsurer;
  consent.terms.purposes = {Purpose::hpaymt};
  consent.terms.classes = {RecordClass::bill};
  chain.state.write_as(contracts::keys::consent(consent.terms.id), consent);
  contracts::ConsentRevoke revoke;
  revoke.consent = consent.terms.id;
  revoke.evidence = id_of<Commitment>(5);
  const auto found = request_in(contracts::make_operation(revoke, RequestId{}), chain.state);
  REQUIRE(found.has_value());
  CHECK(found->act == AttestedAct::revoke);
  CHECK(found->subject == kSubject);
  CHECK(found->affected == kInsurer);
  CHECK(found->reporter.is_zero());
  CHECK(found->evidence == revoke.evidence);
  revoke.consent = id_of<ConsentId>(8);
  CHECK(request_in(contracts::make_operation(revoke, RequestId{}), chain.state).error().code ==
        Errc::not_found);
  CHECK(request_in(contracts::make_operation(contracts::ClaimsWithdraw{}, RequestId{}), chain.state)
            .error()
            .code == Errc::not_found);
  CHECK(request_in(contracts::make_operation(contracts::ClaimsPay{}, RequestId{}), chain.state)
            .error()
            .code == Errc::bad_argument);
}

TEST_CASE("person numbers: what no person has is refused", "[attestation]") {
  const auto is_one = [](const char* text) {
    return read_person_number(text, kSystems).has_value();
  };
  CHECK(is_one("11010519491231002X"));
  CHECK(is_one("11010519491231002x"));
  CHECK(is_one(" 110105 19491231 002Ｘ"));
  CHECK(is_one("999999198001010018"));  // a test person's
  CHECK(is_one("999-12-3456"));
  CHECK(is_one("0a1b2c3d-0000-4000-8000-0123456789ab"));
  CHECK_FALSE(is_one("110105194912310021"));  // check character
  CHECK_FALSE(is_one("11010519491331002X"));  // month 13
  CHECK_FALSE(is_one("1101051949123100"));
  CHECK_FALSE(is_one("13800138000"));
  CHECK_FALSE(is_one("王小明"));
  CHECK_FALSE(is_one(""));
  CHECK(read_person_number("11010519491231002X", kSystems)->birth == CivilDate{1949, 12, 31});
}

TEST_CASE("person numbers: a system for passports takes no mistyped resident number",
          "[attestation]") {
  std::vector<std::string> systems = kSystems;
  CHECK_FALSE(read_person_number("C01X00T47", systems).has_value());  // without its country
  systems.push_back("urn:example:passports");
  CHECK(read_person_number("deu C01X00T47", systems)->number == "DEUC01X00T47");
  for (const char* text : {"1101051949123100", "1101051949123100211", "11010519491231O02X"}) {
    CAPTURE(text);
    CHECK_FALSE(read_person_number(text, systems).has_value());
  }
}

TEST_CASE("codes: every typing error is told from a wrong code", "[attestation]") {
  crypto::initialize();
  constexpr std::string_view kAlphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  const std::string code = new_code(517);
  REQUIRE(code.size() == 19);
  const auto read = read_code(code);
  REQUIRE(read.has_value());
  CHECK(read->attestor == 517);
  const std::string& symbols = read->symbols;
  for (std::size_t i = 0; i < symbols.size(); ++i) {
    for (const char c : kAlphabet) {
      std::string wrong = symbols;
      wrong[i] = c;
      CHECK(read_code(wrong).has_value() == (c == symbols[i]));
    }
    for (std::size_t j = i + 1; j < symbols.size(); ++j) {
      std::string swapped = symbols;
      std::swap(swapped[i], swapped[j]);
      CHECK(read_code(swapped).has_value() == (symbols[i] == symbols[j]));
    }
  }
  CHECK_FALSE(read_code("").has_value());
  CHECK_FALSE(read_code(symbols + "0").has_value());
  std::set<std::string> different;
  for (int i = 0; i < 1000; ++i) different.insert(new_code(0));
  CHECK(different.size() == 1000);
}

struct Codes {
  ledger::test::TemporaryDirectory directory;
  const crypto::Secret key = crypto::Secret::copy_of(Bytes(32, 5));
  std::unique_ptr<LocalStore> store =
      LocalStore::open(directory.path() + "/local", key.clone()).value();
  AuthorizationCodes codes{*store, key};
};

Authorization authorization() {
  Authorization out;
  out.subject = kSubject;
  out.scope = scope();
  out.agreed_at = kNow;
  out.expires_at = kNow + AuthorizationCodes::kLifeMs;
  return out;
}

TEST_CASE("codes: a consent leads to who gave its code, also in an older store", "[attestation]") {
  const Codes desk;
  Authorization given = authorization();
  given.officer = id_of<MemberId>(7);
  const auto use = [&](const Hash& consent) {
    REQUIRE(desk.codes.use(read_code(desk.codes.give_out(0, given)).value(), consent).has_value());
  };
  use(id_of<Hash>(1));
  desk.store->erase(kCodesByUse, id_of<Hash>(1));  // release 0.4 wrote no such row
  const CodeUses uses = CodeUses::load(*desk.store).value();
  use(id_of<Hash>(2));
  CHECK(uses.issuer(id_of<ConsentId>(1)) == given.officer);
  CHECK(uses.issuer(id_of<ConsentId>(2)) == given.officer);
  CHECK_FALSE(uses.issuer(id_of<ConsentId>(3)).has_value());
}

TEST_CASE("codes: valid once, for one person and institution, for 30 days", "[attestation]") {
  const Codes desk;
  const std::string text = desk.codes.give_out(0, authorization());
  const CodeText code = read_code(text).value();
  const auto first = id_of<Hash>(1);
  const auto shown = [&](const Hash& used_for, TimeMs now = kNow) {
    return desk.codes.find({code, kSubject, kInsurer, kInsurer, used_for}, now).state;
  };
  CHECK(shown(first) == AttestationState::confirmed);
  CHECK(shown(first, kNow + AuthorizationCodes::kLifeMs + 1) == AttestationState::code_expired);
  const auto backup = desk.store->scan(kCodes, std::nullopt, 1).value().front();
  REQUIRE(desk.codes.use(code, first).has_value());
  desk.store->put(kCodes, backup.key, backup.value);   // an older backup was restored first
  CHECK(shown(first) == AttestationState::confirmed);  // repeated after a crash
  CHECK(shown(id_of<Hash>(2)) == AttestationState::code_used);
  CHECK(desk.codes.use(code, id_of<Hash>(2)).error().code == Errc::already_exists);
  const auto other = desk.codes.find({code, kSubject, kHospital, kHospital, first}, kNow);
  CHECK(other.state == AttestationState::code_wrong);
  for (const auto& entry : std::filesystem::directory_iterator(desk.directory.path() + "/local")) {
    const auto bytes = files::read_file(entry.path().string());
    if (bytes) CHECK(as_text(*bytes).find(code.symbols) == std::string_view::npos);
  }
}

TEST_CASE("codes: wrong ones block further tries for a time", "[attestation]") {
  const Codes desk;
  const CodeText right = read_code(desk.codes.give_out(0, authorization())).value();
  const auto shown = [&](const CodeText& code, TimeMs now, const InstitutionId& by = kInsurer) {
    return desk.codes.find({code, kSubject, kInsurer, by, Hash{}}, now).state;
  };
  for (std::uint32_t i = 0; i < AuthorizationCodes::kWrongOfPersonMax; ++i) {
    CHECK(shown(read_code(new_code(0)).value(), kNow) == AttestationState::code_wrong);
  }
  CHECK(shown(right, kNow) == AttestationState::codes_blocked);
  CHECK(shown(right, kNow, kHospital) == AttestationState::confirmed);
  CHECK(shown(right, kNow + AuthorizationCodes::kBlockedMs) == AttestationState::confirmed);
}

struct Lists {
  ledger::test::TemporaryDirectory directory;
  std::unique_ptr<AgreedLists> open() const {
    return AgreedLists::open(directory.path() + "/lists", crypto::Secret::copy_of(Bytes(32, 6)))
        .value();
  }
};

contracts::SubjectId subject_number(std::uint32_t n) {
  contracts::SubjectId out{kInsurer, {}};
  std::memcpy(out.value.bytes.data(), &n, sizeof n);
  return out;
}

TEST_CASE("lists: who stands on one is found after a restart, and nobody else", "[attestation]") {
  const Lists desk;
  std::vector<contracts::SubjectId> persons;
  for (std::uint32_t i = 0; i < 5000; ++i) persons.push_back(subject_number(i));
  persons.push_back(subject_number(3));
  AgreedListHead head;
  head.scope = scope();
  head.taken_at = kNow;
  CHECK(desk.open()->add(head, persons).value() == 5000);
  const auto lists = desk.open();
  for (std::uint32_t i = 0; i < 5000; i += 7) {
    const auto found =
        evidence_of(lists->heads(subject_number(i), kInsurer), subject_number(i), kBureau);
    REQUIRE(found.size() == 1);
    CHECK(found[0].agreed_at == kNow);
    CHECK(found[0].scope == scope());
  }
  CHECK(evidence_of(lists->heads(subject_number(5000), kInsurer), subject_number(5000), kBureau)
            .empty());
  CHECK(
      evidence_of(lists->heads(subject_number(1), kHospital), subject_number(1), kBureau).empty());
}

TEST_CASE("lists: a list that is read in again does not count as newer", "[attestation]") {
  const Lists desk;
  const auto lists = desk.open();
  AgreedListHead head;
  head.scope = scope();
  head.taken_at = kNow;
  REQUIRE(lists->add(head, {subject_number(1)}).has_value());
  head.taken_at = kNow + kDay;
  REQUIRE(lists->add(head, {subject_number(1)}).has_value());
  REQUIRE(lists->add(head, {subject_number(1), subject_number(2)}).has_value());  // it has grown
  for (const auto& found :
       evidence_of(lists->heads(subject_number(1), kInsurer), subject_number(1), kBureau)) {
    CHECK(found.agreed_at == kNow);
  }
  CHECK(evidence_of(lists->heads(subject_number(2), kInsurer), subject_number(2), kBureau)
            .at(0)
            .agreed_at == kNow + kDay);
  head.agreed_at = kNow + 2 * kDay;  // an officer says when it was drawn up
  REQUIRE(lists->add(head, {subject_number(1)}).has_value());
  CHECK(evidence_of(lists->heads(subject_number(1), kInsurer), subject_number(1), kBureau)
            .back()
            .agreed_at == kNow + 2 * kDay);
}

TEST_CASE("lists: a damaged file is named and not believed", "[attestation]") {
  const Lists desk;
  AgreedListHead head;
  head.scope = scope();
  REQUIRE(desk.open()->add(head, {subject_number(1)}).has_value());
  const std::string folder = desk.directory.path() + "/lists";
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    std::fstream file(entry.path(), std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(60);
    file.put('\x7f');
  }
  const auto opened = AgreedLists::open(folder, crypto::Secret::copy_of(Bytes(32, 6)));
  REQUIRE_FALSE(opened.has_value());
  CHECK(opened.error().code == Errc::cannot_open);
}

TEST_CASE("forms: only a number names a paper", "[attestation]") {
  ConsentForm form;
  for (const char* text : {"2026-0117", "撤回-0001", "２０２６", "guardian=999999198001010018;7"}) {
    form.reference = text;
    CHECK(has_paper_number(form));
  }
  for (const char* text : {"", "none", "无", "-", "guardian=999999198001010018;"}) {
    form.reference = text;
    CHECK_FALSE(has_paper_number(form));
  }
}

TEST_CASE("a key does not count for the institution that registered it", "[attestation]") {
  PersonRequest request;
  request.affected = kInsurer;
  request.subject.audience = kInsurer;
  for (const AttestedAct act : {AttestedAct::consent, AttestedAct::revoke, AttestedAct::withdraw,
                                AttestedAct::review, AttestedAct::end}) {
    request.act = act;
    CHECK_FALSE(key_counts_for(request, kInsurer));
    CHECK(key_counts_for(request, kHospital));
  }
  request.affected = kHospital;
  request.subject.audience = InstitutionId{};  // care
  request.act = AttestedAct::consent;
  CHECK_FALSE(key_counts_for(request, kHospital));
  request.act = AttestedAct::revoke;
  CHECK(key_counts_for(request, kHospital));
}

TEST_CASE("forms: a guardian's form names him", "[attestation]") {
  ConsentForm form;
  form.reference = guardian_reference("999999198001010018", "纸质-7");
  CHECK(read_reference(form).guardian == "999999198001010018");
  CHECK(read_reference(form).paper == "纸质-7");
  form.reference = "guardian";
  CHECK_FALSE(read_reference(form).guardian.has_value());
  CHECK(read_reference(form).paper == "guardian");
}

}  // namespace
}  // namespace baolian::node
