/// The routes for one-time codes, the bureau's lists and the keys of persons.
#pragma once

#include "attestation/attestation_decision.h"
#include "node/persons/consents/request_api.h"

namespace baolian::node::v1 {

struct IssueOneTimeCode {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/authorizations",
      /// Works at a bureau or hospital with an attestor key. A code for a consent needs `grantee`,
      /// `purposes`, `classes` and `to`. A data officer can add `register_key` with the person's
      /// public `key`. With `for` (`revoke`, `withdraw`, `review` or `end`), the code serves one
      /// such request at the grantee, or ends all earlier consents to it. Only the bureau issues a
      /// code for `end`.
      .summary = "Issues a one-time code to a person.",
      .roles = {Role::data_officer, Role::attestor},
      .retry = Retry::runs_again,  // the answer is a secret
  };
  RECORD(In,
      (Inline<ScopeInput>, scope, ""),
      (PersonInput, person, "who gets the code", .is_required = true),
      (std::optional<InstitutionId>, grantee, "needed: who may read, or whom the request affects"),
      (std::optional<std::string>, to, "last day of the consent; needed for a consent or a key"),
      (std::string, guardian, "number of the adult who agrees for a child"),
      (bool, register_key, "`for` is register_key, unless it is given"),
      (std::optional<PublicKey>, key, "needed for register_key: the person's key"),
      (std::optional<AttestedAct>, for_, "what the code permits; default: consent"));
  RECORD(Out,
      (std::string, code, "it is shown only once"),
      (std::string, for_, "what it permits"),
      (TimeMs, expires_ms, "it must be used before this time"),
      (InstitutionId, grantee, "as asked"),
      (std::string, grantee_name, "as on the chain"),
      (std::vector<NamedPurpose>, purposes, "of the consent"),
      (std::vector<NamedRecordClass>, classes, "of the records"),
      (std::uint64_t, level_max, "highest level included"),
      (TimeMs, to_ms, "end of the consent"));
};

struct TakeAgreedList {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/agreed-lists",
      /// At a bureau. Takes 1 to 100,000 ID numbers; for a child, an object with `value` and
      /// `guardian`. `persons` in the answer counts the different ones.
      .summary = "Takes a list of persons who agreed.",
      .roles = {Role::attestor},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
  };
  RECORD(In,
      (Inline<ScopeInput>, scope, ""),
      (std::optional<InstitutionId>, grantee, "needed: who may read"),
      (std::optional<std::string>, to, "needed: the last day of the consents"),
      (std::optional<std::string>, agreed_on, "the day on which the persons agreed"),
      (std::vector<nlohmann::json>, persons, "1 to 100,000"));
  RECORD(Refused,
      (std::uint64_t, index, "in `persons`, from 0"),
      (std::string, reason, "what is wrong with it"));
  RECORD(Out,
      (std::uint64_t, taken, "items of the list"),
      (std::uint64_t, persons, "the different ones among them"),
      (std::vector<Refused>, refused, "the other items"));
};

RECORD(KeyRegistrar,
    (MemberId, member, "who registered the key"),
    (Omitted<std::string>, member_name, "if this node has it"));

struct ListPersonKeys {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/person-keys",
      /// Lists keys that were registered without evidence or are `stopped`. `all=1` adds those
      /// that other institutions vouched for.
      .summary = "Keys of persons that lack evidence or are stopped.",
      .roles = {Role::data_officer, Role::attestor},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (bool, all, "also keys that other institutions vouched for"),
      (std::optional<std::string>, after, "`next` of the previous page"));
  RECORD(Row,
      (PublicKey, key, "the person's"),
      (std::string, audience, "`care` or an insurer's id"),
      (std::string, audience_name, "`care` or the insurer's name"),
      (TimeMs, registered_ms, "time of its registration"),
      (InstitutionId, attested_by, "who vouched for it"),
      (std::string, attested_by_name, "its name"),
      (Omitted<KeyRegistrar>, stopped, "no data officer answers for the key any more"));
  RECORD(Out,
      (std::vector<Row>, keys, "of this page"),
      (std::optional<std::string>, next, "the list goes on, also after an empty page"));
};

struct TakeOverPersonKeys {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/person-keys/take-over",
      /// The keys that `member` registered then work for as long as the caller is a data officer.
      .summary = "Lets the caller answer for the keys that another user registered.",
      .roles = {Role::data_officer},
      .retry = Retry::kept_answer,
  };
  RECORD(In, (MemberId, member, "who registered the keys", .is_required = true));
  RECORD(Out, (MemberId, member, "as asked"));
};

struct RemovePersonKey {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/person-keys/*/remove",
      /// `form` is optional if this institution vouched for the key.
      .summary = "Removes the key of a person.",
      .roles = {Role::data_officer, Role::attestor},
      .retry = Retry::by_operation,
      .withdraws_right = true,
  };
  RECORD(In,
      (PublicKey, key, "the person's key", .place = Place::path),
      (std::optional<std::string>, form,
       "number of the form that the person signed; 128 bytes at most"));
  using Out = WriteReceipt;
};

struct RegisterPersonKey {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/person-keys",
      /// `audience` is `care` or an insurer's id.
      /// The node writes nothing yet. See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Prepares the registration of the key of a person.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (PersonInput, person, "whose key it is", .is_required = true),
      (std::optional<std::string>, audience, "default: care"),
      (std::optional<PublicKey>, key, "needed: the person's key"),
      (std::optional<std::string>, form,
       "number of the form that the person signed; 128 bytes at most"),
      (std::string, code, "the person's one-time code"),
      (bool, person_signs, "not read: the key always signs"));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (RequestId, request_id, "for a retry"),
      (Omitted<ToSign>, to_sign, "what the key must sign, unless it has done so"));
};

RECORD(CosignedInput,
    (std::uint64_t, kind, "as in `to_sign`", .is_positive = true, .max = UINT16_MAX),
    (std::string, content, "as in `to_sign`", .is_required = true),
    (std::vector<std::string>, cosignatures, "those of `to_sign`, and the new one"));

struct SendCosigned {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/operations",
      /// A compliance officer may send only the confirmation of a monthly account.
      /// Only a data officer may send a person's new key. See
      /// [signing](../spec/api.md#signatures-of-persons-and-employees).
      .summary = "Sends an operation that a person or an employee has signed.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer, Role::compliance},
      .retry = Retry::by_operation,
  };
  using In = CosignedInput;
  RECORD(Out,
      (Inline<WriteReceipt>, written, ""),
      (Omitted<ConsentId>, consent, "id of a new consent"),
      (Omitted<std::string>, attestation, "who vouches for it"),
      (Omitted<TimeMs>, due_ms, "the deadline of a review"),
      (Inline<ConsentEffects>, effects, ""));
};

}  // namespace baolian::node::v1
