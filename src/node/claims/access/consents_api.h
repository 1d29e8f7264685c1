/// The routes that record and list consents. Those that revoke them are in request_api.h.
#pragma once

#include "node/persons/consents/request_api.h"

namespace baolian::node::v1 {

RECORD(ListedConsent,
    (ConsentId, consent, "its id"),
    (InstitutionId, grantee, "who may read"),
    (std::string, grantee_name, "as on the chain"),
    (std::vector<NamedPurpose>, purposes, "for which it may read"),
    (std::vector<NamedRecordClass>, classes, "of the records"),
    (std::uint32_t, level_max, "highest level of sensitivity"),
    (std::string, giver, "self or guardian"),
    (TimeMs, from_ms, "its beginning; 0: none"),
    (TimeMs, to_ms, "its end"),
    (std::string, attestation, "who vouches for it, such as attestor"),
    (OneOf<"revoked|expired|not_confirmed|not_yet_valid|effective">, state, "at present"),
    (Omitted<TimeMs>, revoked_ms, "time of its revocation"),
    (Omitted<EncounterId>, encounter, "the stay to which it is limited"),
    (Omitted<PolicyId>, policy, "with whose enrolment it came"),
    (Omitted<std::string>, product_name, "of that policy, in Chinese"),
    (Omitted<std::string>, product_name_en, "the same in English"));
using NamedConsent = Named<"Consent", ListedConsent>;

RECORD(ConsentsOfPerson,
    (std::vector<NamedConsent>, consents, "those that the caller may see"),
    (Omitted<std::uint64_t>, not_confirmed_left_out,
     "unconfirmed consents above the list's limit"),
    (Omitted<std::uint64_t>, consents_left_out, "confirmed consents above the list's limit"),
    (Omitted<bool>, only_own_part, "true: this counter does not see consents to other hospitals"));

struct GiveConsent {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/consents",
      /// The request needs `form`, `code`, `attest` (the bureau's list) or `person_signs` as
      /// [evidence](../spec/claims.md#consents). See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees). To limit a consent to one
      /// stay of the asking hospital, name it in `encounter`; the node refuses `per_claim`. With
      /// `"automatic": false`, only employees may read.
      .summary = "Records the consent of a person.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (std::optional<PersonInput>, person, "who consents; needed"),
      (std::optional<InstitutionId>, grantee, "the institution that may read; needed"),
      (Inline<ScopeInput>, scope, ""),
      (std::optional<std::string>, from, "first day, such as 2026-11-22; default: at once"),
      (std::optional<std::string>, to,
       "last day; default: in a year; for an insurer two years after the cover"),
      (std::optional<std::string>, encounter,
       "limits it to this hospital's stay with this number, or to a handed-in one with this id"),
      (std::optional<bool>, per_claim, "is refused; use `encounter`"),
      (std::optional<bool>, automatic, "service accounts may read too; default: true"),
      (bool, attest,
       "without form and code: asks the bureau, which may have the person on a list"),
      (bool, after_revocation, "the clerk has checked that the form is newer than a revocation"),
      (std::optional<std::string>, form,
       "number of the form that the person signed; 128 bytes at most"),
      (std::string, guardian, "number of the adult who consents for a minor"),
      (std::string, code, "the person's one-time code"),
      (bool, person_signs, "prepares the operation for the person's own key"));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (RequestId, request_id, "for a retry"),
      (Omitted<ToSign>, to_sign, "what the person's key must sign first"),
      (Omitted<ConsentId>, consent, "its id"),
      (Omitted<std::string>, attestation, "attested, or grantee_attested: it has no effect yet"),
      (Omitted<std::string>, to, "its last day"),
      (Omitted<bool>, serves_policy, "for an insurer: the person has a policy there"));
};

struct QueryConsents {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/consents/query",
      /// The bureau and the regulator get all consents. Another institution gets those in which it
      /// has a part, and `only_own_part`. Adjusters and data officers also get consents to
      /// insurers, but one for a single stay only if their hospital reported it. The list has at
      /// most 1,000 consents that one institution submitted; the fields ending in `left_out` count
      /// the rest.
      .summary = "The consents of a person.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (PersonInput, person, "whose consents", .is_required = true),
      (std::string, grantee, "only those to the institution with this id"));
  RECORD(Out,
      (Inline<ConsentsOfPerson>, list, ""),
      (Omitted<std::string>, default_to, "for an insurer as `grantee`: last day of a new consent"),
      (Omitted<Height>, access_height, "the block that records this question"));
};

RECORD(FormAsEvidence,
    (std::string, person, "the person's number; may be empty"),
    (std::string, form, "number of the form; may be empty"),
    (Salt, salt, "opens the commitment"),
    (std::string, canonical, "the committed bytes, hexadecimal"),
    (Commitment, commitment, "as on the chain"),
    (Omitted<std::string>, taken_by, "id of the user who took it down; empty if not known"),
    (Omitted<PublicKey>, taken_by_key, "that user's key"),
    (Omitted<Salt>, taker_salt, "`salt` is the commitment to that key with it"));

RECORD(ListOfConsent,
    (TimeMs, agreed_ms, "start of the day on which the list was made; 0: not known"),
    (TimeMs, taken_ms, "time of its import"),
    (MemberId, taken_by, "who imported it"));

struct ShowConsentForm {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/consents/*/form",
      /// Works at the node that stores the form. `{id}` can also be the commitment of a revocation,
      /// withdrawal or review. The salt commits to the key of the employee `taken_by`.
      .summary = "The form behind a commitment on the chain.",
      .roles = {Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (ConsentId, consent, "id of the consent, or the commitment to another form",
       .place = Place::path));
  RECORD(Out,
      (ConsentId, consent, "the consent or claim that the evidence is about"),
      (Inline<std::optional<FormAsEvidence>>, form, ""),
      (Omitted<std::vector<std::string>>, person_signatures, "of the person's key, hexadecimal"),
      (Omitted<std::vector<ListOfConsent>>, agreed_lists,
       "in place of a form: the lists on which the bureau confirmed it"),
      (Omitted<Height>, access_height, "the block that records this access"));
};

}  // namespace baolian::node::v1

namespace baolian::node {

/// `sees_insurers`: whether the caller may know the person's insurers.
Result<v1::ConsentsOfPerson> list_consents(const ApiCall& call, const std::string& person,
                                           const std::optional<InstitutionId>& grantee,
                                           bool sees_insurers);

}  // namespace baolian::node
