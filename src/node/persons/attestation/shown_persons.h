/// An attestor asks the evaluators nothing about the forms of others. The institution that shows
/// forms adds the evaluators' signed answers. So the evaluators count each number that it tries at
/// an attestor, and the bureau stores no secrets of the persons that it confirms.
#pragma once

#include "attestation/attestation_decision.h"
#include "ledger/transaction.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node {

struct EvaluatedForms {
  static constexpr std::uint32_t kEvaluationsMax = 4;

  Version<3> version;
  ShownForms forms;
  std::vector<Evaluation> evaluations;

  FIELDS(EvaluatedForms){
      FIELD(forms, "as without evaluators"),
      FIELD(evaluations, at_most(kEvaluationsMax), "of the numbers on the forms"),
  };
};

/// A person's key is registered under one pseudonym. For an operation under another one, its
/// signature is the evidence on which an attestor signs.
struct SignedByPerson {
  Version<4> version;
  std::string person;
  ledger::Cosignature cosignature;

  FIELDS(SignedByPerson){
      FIELD(person, at_most(128), "the number; empty if the sender does not know it"),
      FIELD(cosignature, "of the person, for the sender's institution"),
  };
};

/// The bytes for an attestor. `audience`: of a consent or key; nullopt for forms of policies.
/// Returns: the errors of Pseudonyms::evaluations().
Result<Bytes> encode_for_attestor(const Services& services, const ShownForms& forms,
                                  const std::optional<InstitutionId>& audience);
/// Reads what any version of a node sends, and sets ShownForm::person.
/// Returns: Errc::bad_argument.
Result<ShownForms> decode_for_attestor(const Services& services, BytesView bytes);

/// The key with which a subject signs now.
std::optional<contracts::PersonKeyState> key_of_subject(const Services& services,
                                                        const contracts::SubjectId& subject);
/// Where the person's key for an audience is registered, or would be today. A new key thus replaces
/// one of an earlier year.
Result<contracts::SubjectId> subject_of_key(const Services& services, const Person& person,
                                            const InstitutionId& audience);
/// The chain wants a member's name for a request on which an attestor signs in the person's place.
/// No employee passes on a request from a phone, so that is the node's program.
std::optional<contracts::Originator> program_for_person(const Services& services);
/// The consent or request in an operation. Returns: as request_in().
Result<PersonRequest> act_in(const Services& services, const ledger::Operation& operation);

}  // namespace baolian::node
