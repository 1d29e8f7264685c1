/// The routes for a person's own policies (docs/reference/api.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/types.h"
#include "node/interfaces/phone/phones_api.h"

namespace baolian::node::v1 {

RECORD(OfferedConsent,
    (ConsentId, consent, "its id, which changes with the policies"),
    (InstitutionId, grantee, "the insurer"),
    (std::vector<contracts::Purpose>, purposes, "for what"),
    (std::vector<contracts::RecordClass>, classes, "of records"),
    (std::uint64_t, level_max, "highest level included"),
    (TimeMs, to_ms, "when it ends"),
    (Omitted<EncounterId>, encounter, "the stay to which it is limited"),
    (std::vector<PolicyId>, policies, "all that it will serve"),
    (bool, allows_debit, "one of them waits for its premium from a personal account"));

RECORD(OwnLiability,
    (std::string, name, "in Chinese"),
    (std::string, name_en, "in English"),
    (std::uint64_t, limit_fen, "of a policy year"),
    (Omitted<std::uint64_t>, deductible_fen, "several coverages may share it"));

RECORD(OwnPolicy,
    (PolicyId, policy, "its id"),
    (std::string, insurer_name, "the insurer"),
    (ProductId, product, "its id"),
    (std::string, product_name, "empty if this node lacks the terms"),
    (std::string, product_name_en, "in English"),
    (std::string, class_name, "class of the product"),
    (std::string, class_name_en, "in English"),
    (std::string, from, "first day of cover"),
    (std::string, to, "last day of cover"),
    (std::string, state, "active, pending, ended, lapsed, refund_due or refunded"),
    (std::vector<OwnLiability>, liabilities, "the terms in short"),
    (bool, has_consent, "a consent for all stays serves it"),
    (bool, consent_per_stay, "the product needs a consent for each stay"),
    (Omitted<OfferedConsent>, offer, "the missing consent, if the person can give it here"));

struct MyPolicies {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/policies",
      .summary = "The own policies at all insurers.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::optional<EncounterId>, encounter,
       "of a handed-in invoice: each `offer` is for this stay alone"));
  RECORD(Out, (std::vector<OwnPolicy>, policies, "the latest cover first"));
};

struct PrepareMyConsent {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/policies/*/consent",
      /// The consent serves all policies under the same pseudonym. It has the purpose and classes
      /// of an [import](#post-v1policiesimport), and ends two years after their last cover. Compare
      /// it with the policy's `offer`, and sign with the key for `care`. The node stores this
      /// signature, and signs as attestor. It refuses if the person has got another policy or
      /// consent under that pseudonym meanwhile.
      .summary = "Prepares the missing consent for an own policy.",
      .roles = kPerson,
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (PolicyId, policy, "id of the policy", .place = Place::path),
      (std::optional<EncounterId>, encounter, "as in the offer"));
  using Out = PreparedForPhone;
};

}  // namespace baolian::node::v1
