/// The routes for requests of a person about a consent or a claim (docs/integrate/api.md).
#pragma once

#include "contracts/types.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

struct EvidenceInput {
  std::optional<std::string> form = {};
  std::optional<std::string> code = {};
  bool person_signs = false;
  bool employee_signs = false;

  FIELDS(EvidenceInput){
      INPUT(form, "number of the paper that the person signed; 128 bytes at most"),
      INPUT(code, "the person's one-time code"),
      INPUT(person_signs, "prepares the operation for the person's own key"),
      INPUT(employee_signs, "prepares the operation for the caller's own key"),
  };
};

struct WrittenOrToSign {
  std::optional<WriteReceipt> written = {};
  RequestId request_id = {};
  nlohmann::json to_sign = nullptr;
  std::optional<std::string> nonce = {};
  std::optional<TimeMs> due_ms = {};
  std::optional<std::uint64_t> other_consents = {};

  FIELDS(WrittenOrToSign){
      INLINE_FIELDS(written),
      FIELD(request_id, "for a retry"),
      OMITTED_JSON(to_sign, "ToSign", "what a key must sign first"),
      OMITTED_FIELD(nonce, "for the caller's signature"),
      OMITTED_FIELD(due_ms, "the deadline of a review"),
      OMITTED_FIELD(other_consents, "to the same grantee, which outlast a revocation"),
  };
};

struct ClaimRequest {
  ClaimId claim = {};
  EvidenceInput evidence = {};

  FIELDS(ClaimRequest){
      INPUT(claim, "id of the claim", .place = Place::path, .is_also_in_body = true),
      INLINE_INPUTS(evidence),
  };
};

struct WithdrawClaim {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/withdraw",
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
      .summary = "Revokes one consent, such as one that was entered by mistake.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
      .withdraws_right = true,
  };
  struct In {
    ConsentId consent = {};
    EvidenceInput evidence = {};

    FIELDS(In){
        INPUT(consent, "id of the consent", .place = Place::path, .is_also_in_body = true),
        INLINE_INPUTS(evidence),
    };
  };
  using Out = WrittenOrToSign;
};

struct RevokeConsents {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/consents/revoke",
      /// With `employee_signs` or `person_signs`, the consents in `unsigned_consents` still
      /// stand. Revoke each by its id, with the same evidence.
      .summary = "Ends all consents of a person to an institution, of all years.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::kept_answer,
      .withdraws_right = true,
  };
  struct In {
    PersonInput person = {};
    InstitutionId grantee = {};
    std::optional<contracts::Purpose> purpose = {};
    EvidenceInput evidence = {};

    FIELDS(In){
        INPUT(person, "who withdraws", .is_required = true),
        INPUT(grantee, "the institution that may no longer read", .is_required = true),
        INPUT(purpose, "only the consents that include this purpose; default: all"),
        INLINE_INPUTS(evidence),
    };
  };
  struct Out {
    std::string grantee_name = {};
    std::vector<ConsentId> revoked = {};
    std::vector<ConsentId> unsigned_consents = {};
    bool only_own_part = false;

    FIELDS(Out){
        FIELD(grantee_name, kAnyLength, "as on the chain"),
        FIELD(revoked, kAnyLength, "by this request, as far as the caller may see them"),
        FIELD(unsigned_consents, kAnyLength, "they stand until their revocations are signed"),
        FIELD(only_own_part, "with `person_signs`: consents that this counter cannot see stand"),
    };
  };
};

}  // namespace baolian::node::v1
