/// Events: the effects of an operation, recorded in its receipt and therefore provable. Numbers and
/// bodies are part of the format: they may be added, never changed. `make_event` and `event_as`
/// convert between a body and ledger::Event.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "contracts/claims/decision_events.h"
#include "contracts/claims/operations.h"
#include "contracts/codes.h"
#include "contracts/event_kind.h"
#include "contracts/membership/events.h"
#include "contracts/records/operations.h"
#include "contracts/types.h"
#include "ledger/transaction.h"

namespace baolian::contracts {

/// "consent_given"; empty if the number has no event.
std::string_view event_name(std::uint16_t kind);

struct ConsentGiven {
  static constexpr EventKind kKind = EventKind::consent_given;
  Version<1> version;
  ConsentId consent;
  SubjectId subject;
  InstitutionId grantee;
  Attestation attestation{Attestation::grantee_attested};
  InstitutionId attested_by;  ///< zeros without attestor, and for a person's key
  Hash hash;                  ///< consent_hash(): a confirmation refers to it

  FIELDS(ConsentGiven){
      FIELD(consent, "consent"),
      FIELD(subject, "the person"),
      FIELD(grantee, "who may read"),
      FIELD(attestation, "how it is attested"),
      FIELD(attested_by, "attesting institution or zeros"),
      FIELD(hash, "H(\"consent\" || terms)"),
  };
};

struct ConsentsConfirmed {
  static constexpr EventKind kKind = EventKind::consents_confirmed;
  Version<1> version;
  std::uint32_t count = 0;  ///< the ids are in the operation
  Attestation attestation{Attestation::attestor};
  InstitutionId attested_by;  ///< zeros for a person's key

  FIELDS(ConsentsConfirmed){
      FIELD(count, "how many; the ids are in the operation"),
      FIELD(attestation, "how they are attested now"),
      FIELD(attested_by, "attesting institution or zeros"),
  };
};

struct ConsentRevoked {
  static constexpr EventKind kKind = EventKind::consent_revoked;
  Version<1> version;
  ConsentId consent;
  SubjectId subject;
  InstitutionId grantee;

  FIELDS(ConsentRevoked){
      FIELD(consent, "consent that ended"),
      FIELD(subject, "the person"),
      FIELD(grantee, "who may read no longer"),
  };
};

struct PersonKeyRegistered {
  static constexpr EventKind kKind = EventKind::person_key_registered;
  Version<1> version;
  SubjectId subject;
  std::optional<PublicKey> key;  ///< none: the key was removed
  InstitutionId attested_by;

  FIELDS(PersonKeyRegistered){
      FIELD(subject, "the person, for one audience"),
      FIELD(key, "the person's own; none = the person has none"),
      FIELD(attested_by, "attesting institution"),
  };
};

struct RecordRegistered {
  static constexpr EventKind kKind = EventKind::record_registered;
  Version<1> version;
  RecordRef record;
  InstitutionId custodian;

  FIELDS(RecordRegistered){FIELD(record, "record and version"), FIELD(custodian, "who keeps it")};
};

struct RecordWasRead {
  static constexpr EventKind kKind = EventKind::record_read;
  Version<1> version;
  RecordRef record;
  InstitutionId reader;
  InstitutionId custodian;  ///< the reader itself, or the origin of the reader's copy
  std::optional<SubjectId> subject;

  FIELDS(RecordWasRead){
      FIELD(record, "record and version"),
      FIELD(reader, "whose member read"),
      FIELD(custodian, "custodian; the reader reads its own or a copy"),
      FIELD(subject, "the person, audience care, once known"),
  };
};

struct Granted {
  static constexpr EventKind kKind = EventKind::granted;
  Version<1> version;
  GrantId grant;
  RecordRef record;
  InstitutionId reader;
  InstitutionId custodian;
  std::optional<SubjectId> subject;
  ConsentId consent;  ///< directly or through the claim; zeros for an order or an emergency
  Attestation attestation{Attestation::attestor};  ///< of that consent
  TimeMs expires_at;                               ///< last block time of a release

  FIELDS(Granted){
      FIELD(grant, "contract id of the grant"),
      FIELD(record, "record and version"),
      FIELD(reader, "who may have the key"),
      FIELD(custodian, "who is to release it"),
      FIELD(subject, "the person, audience care, once known"),
      FIELD(consent, "on which it rests, directly or through the claim"),
      FIELD(attestation, "how that consent is attested"),
      FIELD(expires_at, "last block time of a release, ms"),
  };
};

struct Denied {
  static constexpr EventKind kKind = EventKind::denied;
  Version<1> version;
  std::uint16_t code = 0;  ///< a Code
  RecordRef record;
  InstitutionId reader;
  std::optional<SubjectId> subject;  ///< of the record, if known

  FIELDS(Denied){
      FIELD(code, "why, docs/reference/errors.md"),
      FIELD(record, "what was asked for"),
      FIELD(reader, "who asked"),
      FIELD(subject, "the person, audience care, if known"),
  };
};

struct Released {
  static constexpr EventKind kKind = EventKind::released;
  Version<1> version;
  GrantId grant;
  RecordRef record;
  InstitutionId reader;
  InstitutionId custodian;
  EncryptionKey recipient_key;  ///< the reader's key, to which the wrap must be sealed
  TimeMs ends_at;               ///< last block time of a receive

  FIELDS(Released){
      FIELD(grant, "the fulfilled grant"),
      FIELD(record, "record and version"),
      FIELD(reader, "who gets the key"),
      FIELD(custodian, "who released it"),
      FIELD(recipient_key, "key to which the wrap is sealed"),
      FIELD(ends_at, "last block time of a receive, ms"),
  };
};

struct Received {
  static constexpr EventKind kKind = EventKind::received;
  Version<1> version;
  GrantId grant;
  RecordRef record;
  InstitutionId reader;
  InstitutionId custodian;
  ReceiveResult result{ReceiveResult::ok};

  FIELDS(Received){
      FIELD(grant, "the grant"),
      FIELD(record, "record and version"),
      FIELD(reader, "holder from now on, if ok"),
      FIELD(custodian, "who released it"),
      FIELD(result, "as the reader states"),
  };
};

/// A member searched lists about a person or an institution. The query itself is only committed to,
/// so that other members do not learn who is investigated.
struct ListQueried {
  static constexpr EventKind kKind = EventKind::list_queried;
  Version<1> version;
  InstitutionId reader;
  MemberId member;

  FIELDS(ListQueried){
      FIELD(reader, "institution that asked"),
      FIELD(member, "its member who asked"),
  };
};

/// A custodian deposited a released record with a keeper, because its delivery did not arrive.
struct Deposited {
  static constexpr EventKind kKind = EventKind::deposited;
  Version<1> version;
  GrantId grant;
  ClaimId claim;
  InstitutionId custodian;
  InstitutionId keeper;
  InstitutionId reader;
  TimeMs due;  ///< when the reader must have fetched it

  FIELDS(Deposited){
      FIELD(grant, "grant of the record"),  FIELD(claim, "claim that needs it"),
      FIELD(custodian, "who deposited it"), FIELD(keeper, "institution that keeps it"),
      FIELD(reader, "who fetches it"),      FIELD(due, "by when it is fetched, ms"),
  };
};

struct RecordExported {
  static constexpr EventKind kKind = EventKind::record_exported;
  Version<1> version;
  InstitutionId exporter;
  ChainId home;
  std::optional<EncounterId> encounter{};
  std::optional<RecordRef> record{};
  std::optional<SubjectId> subject{};

  FIELDS(RecordExported){
      FIELD(exporter, "the hospital or pharmacy that sends"),
      FIELD(home, "chain id of the region that gets the message"),
      FIELD(encounter, "the stay, if named"),
      FIELD(record, "its bill, if a version is named"),
      FIELD(subject, "the person of that bill, audience care, if known"),
  };
};

struct RecordErased {
  static constexpr EventKind kKind = EventKind::record_erased;
  Version<1> version;
  RecordRef record;
  InstitutionId erased_by;
  InstitutionId custodian;
  std::optional<SubjectId> subject;

  FIELDS(RecordErased){
      FIELD(record, "record and its newest version"),
      FIELD(erased_by, "the custodian or a bureau"),
      FIELD(custodian, "who keeps it"),
      FIELD(subject, "the person, audience care, if known"),
  };
};

struct ErasureAnswered {
  static constexpr EventKind kKind = EventKind::erasure_answered;
  Version<1> version;
  RecordRef record;
  InstitutionId holder;
  InstitutionId custodian;
  std::optional<SubjectId> subject;

  FIELDS(ErasureAnswered){
      FIELD(record, "as in the operation"),
      FIELD(holder, "who answers; can be the custodian"),
      FIELD(custodian, "who registered it"),
      FIELD(subject, "the person, audience care, if known"),
  };
};

struct ProductRegistered {
  static constexpr EventKind kKind = EventKind::product_registered;
  Version<1> version;
  ProductId product;
  std::uint32_t product_version = 0;
  InstitutionId insurer;

  FIELDS(ProductRegistered){
      FIELD(product, "product"),
      FIELD(product_version, "its version"),
      FIELD(insurer, "whose it is"),
  };
};

struct Enrolled {
  static constexpr EventKind kKind = EventKind::enrolled;
  Version<1> version;
  InstitutionId insurer;
  std::uint32_t lines = 0;                                 ///< the policies are in the operation
  Attestation attestation{Attestation::grantee_attested};  ///< of every consent
  InstitutionId attested_by;

  FIELDS(Enrolled){
      FIELD(insurer, "who insures"),
      FIELD(lines, "how many; the policies are in the operation"),
      FIELD(attestation, "how the consents are attested"),
      FIELD(attested_by, "attesting institution or zeros"),
  };
};

struct Reported {
  static constexpr EventKind kKind = EventKind::reported;
  Version<1> version;
  EncounterId encounter;
  InstitutionId reporter;
  std::uint32_t claims = 0;  ///< claims filed with the report; 0 = none
  TimeMs lapses_at;          ///< last block time of claims.file

  FIELDS(Reported){
      FIELD(encounter, "id of the encounter"),
      FIELD(reporter, "who reported"),
      FIELD(claims, "claims filed with it; 0 = unfiled"),
      FIELD(lapses_at, "last block time of a later filing, ms"),
  };
};

struct DoubledInvoice {
  InvoiceTag tag;
  InstitutionId other;

  FIELDS(DoubledInvoice){FIELD(tag, "invoice"),
                         FIELD(other, "an institution that reported it before")};
};

/// A report has invoices that another institution reported too. Since protocol version 3.
struct InvoicesDoubled {
  static constexpr EventKind kKind = EventKind::invoices_doubled;
  Version<1> version;
  EncounterId encounter;
  InstitutionId reporter;
  std::vector<DoubledInvoice> invoices;

  FIELDS(InvoicesDoubled){
      FIELD(encounter, "id of the encounter"),
      FIELD(reporter, "who reported it"),
      FIELD(invoices, between(1, 64), "in the order of the report"),
  };
};

struct FiledClaim {
  ClaimId claim;
  PolicyId policy;
  InstitutionId insurer;

  FIELDS(FiledClaim){
      FIELD(claim, "contract id of the claim"),
      FIELD(policy, "policy it is under"),
      FIELD(insurer, "who owes the next step"),
  };
};

inline constexpr std::uint32_t kFiledClaimsPerEvent = 64;

/// The claims that a report or a filing created. More than 64 claims give several events.
struct Filed {
  static constexpr EventKind kKind = EventKind::filed;
  Version<1> version;
  EncounterId encounter;
  std::vector<FiledClaim> claims;

  FIELDS(Filed){
      FIELD(encounter, "id of the encounter"),
      FIELD(claims, between(1, kFiledClaimsPerEvent), "in order of their ids' lines"),
  };
};

struct FilingRefusal {
  std::uint16_t filing = 0;  ///< index in the report
  InstitutionId insurer;
  std::uint16_t code = 0;  ///< a Code

  FIELDS(FilingRefusal){
      FIELD(filing, "index in the report"),
      FIELD(insurer, "for whom it was meant"),
      FIELD(code, "why, docs/reference/errors.md"),
  };
};

/// The filings of a report that created no claim.
struct NotFiled {
  static constexpr EventKind kKind = EventKind::not_filed;
  Version<1> version;
  EncounterId encounter;
  std::vector<FilingRefusal> filings;

  FIELDS(NotFiled){
      FIELD(encounter, "id of the encounter"),
      FIELD(filings, between(1, 32), "in the order of the report"),
  };
};

struct ClaimOpened {
  static constexpr EventKind kKind = EventKind::opened;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  std::uint32_t payload_version = 0;
  TimeMs due;  ///< when the insurer's decision is due

  FIELDS(ClaimOpened){
      FIELD(claim, "claim"),
      FIELD(insurer, "who received the payload"),
      FIELD(payload_version, "version received"),
      FIELD(due, "when the decision is due, ms"),
  };
};

struct WithdrawnClaim {
  ClaimId claim;
  InstitutionId insurer;

  FIELDS(WithdrawnClaim){FIELD(claim, "claim"), FIELD(insurer, "its insurer")};
};

/// The reporter declared its report wrong. Since protocol version 2.
struct DischargeAmended {
  static constexpr EventKind kKind = EventKind::discharge_amended;
  Version<1> version;
  EncounterId encounter;
  InstitutionId reporter;
  bool taken_back = false;             ///< false: a claim was already decided, so all claims remain
  std::vector<WithdrawnClaim> claims;  ///< void, or flagged for review by their insurers

  FIELDS(DischargeAmended){
      FIELD(encounter, "id of the encounter"),
      FIELD(reporter, "who reported it"),
      FIELD(taken_back, "whether the report is void; if not, a claim was decided before"),
      FIELD(claims, at_most(64), "that are void, or flagged for persons of their insurers"),
  };
};

/// The reporter registered the next version of a bill. Since protocol version 3.
struct EncounterAmended {
  static constexpr EventKind kKind = EventKind::encounter_amended;
  Version<1> version;
  EncounterId encounter;
  InstitutionId reporter;
  std::uint32_t payload_version = 0;
  std::vector<WithdrawnClaim> claims;

  FIELDS(EncounterAmended){
      FIELD(encounter, "id of the encounter"),
      FIELD(reporter, "who reported it"),
      FIELD(payload_version, "the new version of the bill"),
      FIELD(claims, at_most(64), "that are to be decided again; their lines follow those filed"),
  };
};

/// A decision took the lines of later payers back. Since protocol version 4.
struct ClaimReopened {
  static constexpr EventKind kKind = EventKind::claim_reopened;
  Version<1> version;
  std::vector<WithdrawnClaim> claims;

  FIELDS(ClaimReopened){
      FIELD(claims, between(1, 64), "that are to be decided again, in the order of payers"),
  };
};

struct ClaimsWithdrawn {
  static constexpr EventKind kKind = EventKind::claims_withdrawn;
  Version<1> version;
  ConsentId consent;  ///< the revoked consent
  std::vector<WithdrawnClaim> claims;

  FIELDS(ClaimsWithdrawn){
      FIELD(consent, "revoked consent"),
      FIELD(claims, between(1, 64), "filed claims that ended with it"),
  };
};

struct FlagRaised {
  static constexpr EventKind kKind = EventKind::flag_raised;
  Version<1> version;
  FlagRule rule{FlagRule::receive_mismatch};
  std::uint16_t rule_version = 1;
  Hash about;               ///< a grant or a claim, depending on the rule
  InstitutionId raised_on;  ///< institution whose act raised the flag

  FIELDS(FlagRaised){
      FIELD(rule, "which rule"),
      FIELD(rule_version, "its version"),
      FIELD(about, "what it is about: a grant, a claim, by rule"),
      FIELD(raised_on, "institution whose act raised it"),
  };
};

struct CatalogPublished {
  static constexpr EventKind kKind = EventKind::catalog_published;
  Version<1> version;
  CatalogId catalog;
  std::uint32_t catalog_version = 0;
  InstitutionId publisher;

  FIELDS(CatalogPublished){
      FIELD(catalog, "catalogue"),
      FIELD(catalog_version, "its version"),
      FIELD(publisher, "who published it"),
  };
};

template <typename Body>
ledger::Event make_event(const Body& body) {
  return {static_cast<std::uint16_t>(Body::kKind), encode(body)};
}

/// The body of an event; nullopt if the event is of another kind or does not decode.
template <typename Body>
std::optional<Body> event_as(const ledger::Event& event) {
  if (event.kind != static_cast<std::uint16_t>(Body::kKind)) return std::nullopt;
  auto body = decode<Body>(event.body);
  if (!body) return std::nullopt;
  return std::move(*body);
}

/// The first event of this kind in a receipt; nullopt if there is none.
template <typename Body>
std::optional<Body> find_event(const ledger::Receipt& receipt) {
  for (const ledger::Event& event : receipt.events) {
    if (auto body = event_as<Body>(event)) return body;
  }
  return std::nullopt;
}

}  // namespace baolian::contracts
