/// The routes for requests of a person about a consent or a claim (docs/integrate/api.md).
#pragma once

#include "contracts/types.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(EvidenceInput,
    (std::optional<std::string>, form,
     "number of the form that the person signed; 128 bytes at most"),
    (std::optional<std::string>, code, "the person's one-time code"),
    (bool, person_signs, "prepares the operation for the person's own key"),
    (bool, employee_signs, "prepares the operation for the caller's own key"));

RECORD(ScopeInput,
    (std::vector<std::string>, purposes, "for what the grantee may read, such as HPAYMT or TREAT"),
    (std::vector<std::string>, classes, "of the records, such as bill"),
    (std::optional<std::uint64_t>, level_max, "highest level included, 1 to 5; default: 3"));

RECORD(ConsentEffects,
    (Omitted<std::string>, to, "last day of a new consent"),
    (Omitted<bool>, serves_policy,
     "of a new consent to an insurer: the person has a policy there"),
    (Omitted<std::uint64_t>, other_consents, "to the same grantee, which outlast a revocation"));

RECORD(ClaimRequest,
    (ClaimId, claim, "id of the claim", .place = Place::path, .is_also_in_body = true),
    (Inline<EvidenceInput>, evidence, ""));

struct WithdrawClaim {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/withdraw",
      /// The request needs `form`, `code` or `person_signs` as
      /// [evidence](../spec/contracts.md#requests-of-a-person). See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Withdraws a claim at the request of its person.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::by_operation,
      .withdraws_right = true,
  };
  using In = ClaimRequest;
  using Out = WrittenOrToSign;
};

struct RequestReview {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/review",
      /// The request needs `form`, `code` or `person_signs` as
      /// [evidence](../spec/contracts.md#requests-of-a-person). See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Asks for a review of the decision.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::by_operation,
  };
  using In = ClaimRequest;
  using Out = WrittenOrToSign;
};

struct RevokeConsent {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/consents/*/revoke",
      /// `other_consents` counts the consents to this grantee that still have effect under the same
      /// pseudonym.
      /// The request needs `form`, `code` or `person_signs` as
      /// [evidence](../spec/contracts.md#requests-of-a-person). See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Revokes one consent, such as one that was entered by mistake.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
      .withdraws_right = true,
  };
  RECORD(In,
      (ConsentId, consent, "id of the consent", .place = Place::path, .is_also_in_body = true),
      (Inline<EvidenceInput>, evidence, ""));
  using Out = WrittenOrToSign;
};

struct RevokeConsents {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/consents/revoke",
      /// With `employee_signs` or `person_signs`, the consents in `unsigned_consents` still
      /// stand. Revoke each by its id, with the same evidence.
      /// The request needs `form`, `code` or `person_signs` as
      /// [evidence](../spec/contracts.md#requests-of-a-person). See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Ends all consents of a person to an institution, of all years.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::kept_answer,
      .withdraws_right = true,
  };
  RECORD(In,
      (PersonInput, person, "who withdraws", .is_required = true),
      (InstitutionId, grantee, "the institution that may no longer read", .is_required = true),
      (std::optional<contracts::Purpose>, purpose,
       "only the consents that include this purpose; default: all"),
      (Inline<EvidenceInput>, evidence, ""));
  RECORD(Out,
      (std::string, grantee_name, "as on the chain"),
      (std::vector<ConsentId>, revoked, "by this request, as far as the caller may see them"),
      (std::vector<ConsentId>, unsigned_consents, "they stand until their revocations are signed"),
      (bool, only_own_part, "with `person_signs`: consents that this counter cannot see stand"));
};

}  // namespace baolian::node::v1
