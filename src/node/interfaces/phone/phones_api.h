/// The routes that register and remove phones, and those for what a phone signs.
#pragma once

#include "node/persons/consents/attestation_api.h"

namespace baolian::node::v1 {

struct AdmitPhone {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/phones",
      /// The phone may then register its keys for ten minutes, or until the node restarts.
      .summary = "Lets the phone of the person at the counter register its keys.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
  };
  RECORD(In,
      (PersonInput, person, "whose phone it is", .is_required = true),
      (PublicKey, key, "from the code that the phone shows", .is_required = true),
      (std::string, form, "number of the form that the person signed; 128 bytes at most",
       .is_required = true));
  RECORD(Out,
      (bool, registered, "the person has this key already"),
      (TimeMs, expires_ms, "the phone must register its keys before this time"));
};

struct ShowPhone {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/phones/*",
      /// `state` is `unknown`, `admitted` or `registered`.
      .summary = "How far the registration of a phone is.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In, (PublicKey, key, "from the code that the phone shows", .place = Place::path));
  RECORD(Out, (OneOf<"unknown|admitted|registered">, state, "of the registration"));
};

struct FindPhone {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/phones/query",
      .summary = "The keys of a person.",
      .roles = {Role::clinician, Role::data_officer},
      .retry = Retry::runs_again,
  };
  RECORD(In, (PersonInput, person, "whose keys", .is_required = true));
  RECORD(Row,
      (PublicKey, key, "the person's"),
      (std::string, audience_name, "`care` or the insurer's name"),
      (TimeMs, registered_ms, "time of its registration"),
      (std::string, attested_by_name, "the counter that vouched for it"));
  RECORD(Out,
      (std::vector<Row>, keys, "one for each audience that has a key"),
      (Height, access_height, "block that records the question; 0: the staff log does"));
};

struct RemovePhone {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/phones/remove",
      /// Removes the person's keys for all audiences. Repeat the request after an error.
      .summary = "Removes all keys of a person.",
      .roles = {Role::attestor, Role::data_officer},
      .retry = Retry::kept_answer,
      .withdraws_right = true,
  };
  RECORD(In,
      (PersonInput, person, "whose keys", .is_required = true),
      (std::string, form, "number of the form that the person signed; 128 bytes at most",
       .is_required = true));
  RECORD(Out,
      (std::uint64_t, removed, "keys"),
      (Height, height, "from this block on the person has no key"));
};

RECORD(OperationForPhone,
    (Inline<OperationToSign>, operation, ""),
    (InstitutionId, audience, "selects the phone's key; zeros: care"));
using PhoneToSign = Named<"PhoneToSign", OperationForPhone>;

RECORD(PreparedForPhone, (PhoneToSign, to_sign, "what the person's key must sign"));

struct PrepareMyKeys {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/keys",
      /// Only after `POST /v1/phones`. Give one key for each insurer in the status. Sign and send
      /// the list `to_sign` in its order.
      .summary = "Prepares the registration of the keys of an admitted phone.",
      .roles = kPerson,
      .retry = Retry::runs_again,
  };
  RECORD(InsurerKey,
      (InstitutionId, audience, "the insurer", .is_required = true),
      (PublicKey, key, "the phone's key for it", .is_required = true));
  RECORD(In, (std::vector<InsurerKey>, keys, "besides the key that signs this request"));
  RECORD(Out, (std::vector<PhoneToSign>, to_sign, "the registrations that are missing"));
};

struct PrepareMyRevocation {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/consents/*/revoke",
      .summary = "Prepares the revocation of an own consent.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .withdraws_right = true,
  };
  RECORD(In, (ConsentId, id, "id of the consent", .place = Place::path));
  using Out = PreparedForPhone;
};

struct PrepareMyReview {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/claims/*/review",
      .summary = "Prepares the request for a review of an own claim.",
      .roles = kPerson,
      .retry = Retry::runs_again,
  };
  RECORD(In, (ClaimId, id, "id of the claim", .place = Place::path));
  using Out = PreparedForPhone;
};

struct PrepareMyWithdrawal {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/claims/*/withdraw",
      .summary = "Prepares the withdrawal of an own claim.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .withdraws_right = true,
  };
  using In = PrepareMyReview::In;
  using Out = PreparedForPhone;
};

struct SendMyOperation {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/operations",
      .summary = "Sends a prepared operation with the signature of the person.",
      .roles = kPerson,
      .retry = Retry::by_operation,
  };
  using In = CosignedInput;
  using Out = WriteReceipt;
};

}  // namespace baolian::node::v1
