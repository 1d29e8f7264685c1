/// Names the person whose log an evidence shows: a medical insurance bureau states that a pseudonym
/// belongs to a person's number. The chain does not prove this, so every view marks it as a
/// statement. The file contains the number only if its recipient may read it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/commitment.h"
#include "crypto/signing.h"
#include "ledger/genesis.h"
#include "ledger/log.h"

namespace baolian::ledger {

/// The object type of the signature (formats.md, section 3).
inline constexpr auto kPersonStatementObject = static_cast<crypto::ObjectType>(16);

/// The signed content.
struct PersonLink {
  Version<1> version;
  InstitutionId audience;  ///< as in SubjectId: an insurer; zeros = care
  Pseudonym pseudonym;
  Commitment person;  ///< commit("subject", salt, number)
  TimeMs made_at;
  PublicKey signer;

  FIELDS(PersonLink){
      FIELD(audience, "institution that may derive the pseudonym; zeros = care"),
      FIELD(pseudonym, "pseudonym of the person for this audience"),
      FIELD(person, "H(\"subject\" || salt || number)"),
      FIELD(made_at, "when the bureau stated it, ms"),
      FIELD(signer, "member of the bureau"),
  };
};

/// Opens the commitment PersonLink::person.
struct PersonNumber {
  std::string number;
  Salt salt;

  FIELDS(PersonNumber){
      FIELD(number, between(1, 128), "normalized number of the person"),
      FIELD(salt, "random"),
  };
};

struct PersonStatement {
  PersonLink link;
  Signature signature;
  std::optional<PersonNumber> number;  ///< none: the number stays sealed

  FIELDS(PersonStatement){
      FIELD(link, "what is signed"),
      FIELD(signature, "by link.signer, object type 16"),
      FIELD(number, "opens link.person; null: the number is sealed"),
  };
};

/// States that the pseudonym belongs to `number`, which must be normalized (vault/subject_keys.h).
/// The result contains the number. Reset `number` in the copy for a recipient who must not read it,
/// and keep the original to open the statement later. `signer` has the key of a member that
/// check_person_statement() accepts.
PersonStatement state_person(const ChainId& chain, const InstitutionId& audience,
                             const Pseudonym& pseudonym, std::string number, TimeMs now,
                             const crypto::Signer& signer, const Salt& salt = crypto::new_salt());

/// Returns: the institution that made the statement; Errc::evidence_invalid unless the log belongs
/// to this pseudonym, the signer was then a member of a medical insurance institution with the role
/// attestor or gateway, the signature is valid, and the number, if present, is the signed one.
Result<InstitutionId> check_person_statement(const PersonStatement& statement, const LogId& log,
                                             const Genesis& genesis, const ChainId& chain,
                                             const crypto::Verifier& verifier);

}  // namespace baolian::ledger
