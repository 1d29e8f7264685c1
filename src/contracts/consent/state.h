/// The state of consents and of persons' keys.
#pragma once

#include "contracts/consent/operations.h"

namespace baolian::contracts {

struct ConsentState {
  Version<1> version;
  ConsentTerms terms;
  InstitutionId submitted_by;
  TimeMs given_at;
  Attestation attestation{Attestation::grantee_attested};
  InstitutionId attested_by;  ///< zeros for grantee_attested
  TimeMs attested_at;         ///< when it took effect; 0 = without effect
  TimeMs revoked_at;          ///< 0 = not revoked

  FIELDS(ConsentState){
      FIELD(terms, "what the person agreed to"),
      FIELD(submitted_by, "institution that brought it"),
      FIELD(given_at, "block time, ms"),
      FIELD(attestation, "how it is attested"),
      FIELD(attested_by, "attesting institution or zeros"),
      FIELD(attested_at, "block time, ms; 0 = without effect"),
      FIELD(revoked_at, "block time, ms; 0 = stands"),
  };
};

/// The key with which a person signs, for one audience.
struct PersonKeyState {
  Version<1> version;
  PublicKey key;
  InstitutionId attested_by;
  TimeMs registered_at;

  FIELDS(PersonKeyState){
      FIELD(key, "the person's own key"),
      FIELD(attested_by, "institution that saw the person"),
      FIELD(registered_at, "block time, ms"),
  };
};

}  // namespace baolian::contracts
