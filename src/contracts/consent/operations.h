/// Operations of the consent contract.
#pragma once

#include <optional>
#include <vector>

#include "contracts/operation_kind.h"
#include "contracts/types.h"

namespace baolian::contracts {

enum class Giver : std::uint8_t { self = 1, guardian = 2 };
constexpr auto enum_names(Giver) { return std::array<std::string_view, 3>{"", "self", "guardian"}; }

/// An exception to a consent: no access to what matches all of the given parts. Exceptions have no
/// exceptions of their own.
struct ConsentException {
  std::optional<InstitutionId> custodian;
  std::optional<RecordClass> record_class;
  std::optional<Purpose> purpose;

  friend auto operator<=>(const ConsentException&, const ConsentException&) = default;
  FIELDS(ConsentException){
      FIELD(custodian, "records of this custodian; none = any"),
      FIELD(record_class, "of this class; none = any"),
      FIELD(purpose, "for this purpose; none = any"),
  };
};

/// What a person agreed to. Consents from consent.give and from an enrolment have the same form.
/// consent.confirm refers to it by its hash.
struct ConsentTerms {
  ConsentId id;       ///< 32 random bytes; can be used only once
  SubjectId subject;  ///< audience: the insurer if it is the grantee, else care
  Giver giver{Giver::self};
  InstitutionId grantee;
  std::vector<Purpose> purposes;
  std::vector<RecordClass> classes;
  Level level_ceiling{Level::one};
  TimeMs from;                     ///< first block time; 0 = from the time it was given
  TimeMs to;                       ///< block time at which it ends
  std::uint16_t text_version = 0;  ///< version of the consent text that the person saw
  Commitment evidence;             ///< to the signed form, recording ...; opened to the attestor
  std::optional<EncounterId> encounter;  ///< none = all encounters; else only this one
  AutomaticReading automatic{AutomaticReading::refused};
  std::vector<ConsentException> exceptions;

  FIELDS(ConsentTerms){
      FIELD(id, "32 random bytes; first use wins"),
      FIELD(subject, "the person, for the grantee's audience"),
      FIELD(giver, "who gave it"),
      FIELD(grantee, "who may read"),
      FIELD(purposes, Limits{.max = 8, .min = 1, .ascending = true}, "for what"),
      FIELD(classes, Limits{.max = 5, .min = 1, .ascending = true}, "which classes of records"),
      FIELD(level_ceiling, "highest level included"),
      FIELD(from, "first block time, ms; 0 = since it was given"),
      FIELD(to, "block time from which it no longer holds, ms"),
      FIELD(text_version, "consent text that the person saw"),
      FIELD(evidence, "salted commitment to the evidence"),
      FIELD(encounter, "none = standing consent; else the id of the one encounter"),
      FIELD(automatic, "whether programs may read by themselves"),
      FIELD(exceptions, set_of(8), "what is not consented to"),
  };
};

/// H("consent" || canonical terms). An attestor confirms this hash.
Hash consent_hash(const ConsentTerms& terms);

/// consent.give. Cosigners: 0 to 2 attestors, or the person with a registered key.
struct ConsentGive {
  static constexpr OperationKind kKind = OperationKind::consent_give;
  Version<1> version;
  ConsentTerms terms;

  FIELDS(ConsentGive){FIELD(terms, "what the person agreed to")};
};

struct ConsentReference {
  ConsentId id;
  Hash hash;  ///< consent_hash of the terms, so that only known terms are confirmed

  friend auto operator<=>(const ConsentReference&, const ConsentReference&) = default;
  FIELDS(ConsentReference){FIELD(id, "consent"), FIELD(hash, "H(\"consent\" || terms)")};
};

/// consent.confirm. An attestor sends or cosigns it, or the person cosigns it; then all consents
/// must be of that person. If one consent cannot be confirmed, none is.
struct ConsentConfirm {
  static constexpr OperationKind kKind = OperationKind::consent_confirm;
  Version<1> version;
  std::vector<ConsentReference> consents;  ///< ascending

  FIELDS(ConsentConfirm){
      FIELD(consents, Limits{.max = 1000, .min = 1, .ascending = true},
            "consents that the attestor vouches for"),
  };
};

/// consent.revoke. The institution that submitted the consent may send it alone, unless it is the
/// grantee. Any other sender needs an attestor, as sender or cosigner, or the person as cosigner.
struct ConsentRevoke {
  static constexpr OperationKind kKind = OperationKind::consent_revoke;
  Version<1> version;
  ConsentId consent;
  Commitment evidence;  ///< to what the person said or signed
  std::optional<Originator> employee{};

  FIELDS(ConsentRevoke){
      FIELD(consent, "consent that ends"),
      FIELD(evidence, "salted commitment to the evidence"),
  };
  ADDED_FIELD(employee, "the member who acts for the person");
};

/// consent.register_key: sets or removes the key with which a person signs, for one audience. An
/// attestor sends or cosigns it; an insurer cannot attest keys for its own audience. A new key must
/// cosign with capacity person, which proves that the private key exists and that its holder
/// agrees.
///
/// A key can be registered only once. The same key under two audiences would show that two
/// pseudonyms belong to one person.
struct ConsentRegisterKey {
  static constexpr OperationKind kKind = OperationKind::consent_register_key;
  Version<1> version;
  SubjectId subject;
  std::optional<PublicKey> key;  ///< replaces an older key; none: the key is removed
  Commitment evidence;           ///< to what the attestor has checked

  FIELDS(ConsentRegisterKey){
      FIELD(subject, "the person, for one audience"),
      FIELD(key, "the person's own; none = the person has none"),
      FIELD(evidence, "salted commitment to the evidence"),
  };
};

}  // namespace baolian::contracts
