/// The routes for a person's own policies (docs/reference/api.md).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/types.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct OfferedConsent {
  ConsentId consent = {};
  InstitutionId grantee = {};
  std::vector<contracts::Purpose> purposes = {};
  std::vector<contracts::RecordClass> classes = {};
  std::uint64_t level_max = 0;
  TimeMs to_ms = {};
  std::vector<PolicyId> policies = {};
  bool allows_debit = false;

  FIELDS(OfferedConsent){
      FIELD(consent, "its id, which changes with the policies"),
      FIELD(grantee, "the insurer"),
      FIELD(purposes, kAnyLength, "for what"),
      FIELD(classes, kAnyLength, "of records"),
      FIELD(level_max, "highest level included"),
      FIELD(to_ms, "when it ends"),
      FIELD(policies, kAnyLength, "all that it will serve"),
      FIELD(allows_debit, "one of them waits for its premium from a personal account"),
  };
};

struct OwnLiability {
  std::string name = {};
  std::string name_en = {};
  std::uint64_t limit_fen = 0;
  std::optional<std::uint64_t> deductible_fen = {};

  FIELDS(OwnLiability){
      FIELD(name, kAnyLength, "in Chinese"),
      FIELD(name_en, kAnyLength, "in English"),
      FIELD(limit_fen, "of a policy year"),
      OMITTED_FIELD(deductible_fen, "several liabilities may share it"),
  };
};

struct OwnPolicy {
  PolicyId policy = {};
  std::string insurer_name = {};
  ProductId product = {};
  std::string product_name = {};
  std::string product_name_en = {};
  std::string class_name = {};
  std::string class_name_en = {};
  std::string from = {};
  std::string to = {};
  std::string state = {};
  std::vector<OwnLiability> liabilities = {};
  bool has_consent = false;
  bool consent_per_stay = false;
  std::optional<OfferedConsent> offer = {};

  FIELDS(OwnPolicy){
      FIELD(policy, "its id"),
      FIELD(insurer_name, kAnyLength, "the insurer"),
      FIELD(product, "its id"),
      FIELD(product_name, kAnyLength, "empty if this node lacks the terms"),
      FIELD(product_name_en, kAnyLength, "in English"),
      FIELD(class_name, kAnyLength, "class of the product"),
      FIELD(class_name_en, kAnyLength, "in English"),
      FIELD(from, kAnyLength, "first day of cover"),
      FIELD(to, kAnyLength, "last day of cover"),
      FIELD(state, kAnyLength, "active, pending, ended, lapsed, refund_due or refunded"),
      FIELD(liabilities, kAnyLength, "the terms in short"),
      FIELD(has_consent, "a consent for all stays serves it"),
      FIELD(consent_per_stay, "the product needs a consent for each stay"),
      OMITTED_FIELD(offer, "the missing consent, if the person can give it here"),
  };
};

struct MyPolicies {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/my/policies",
      .summary = "The own policies at all insurers.",
      .roles = kPerson,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  struct In {
    FIELDS(In){};
  };
  struct Out {
    std::vector<OwnPolicy> policies = {};

    FIELDS(Out){FIELD(policies, kAnyLength, "the latest cover first")};
  };
};

struct PrepareMyConsent {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/my/policies/*/consent",
      .summary = "Prepares the missing consent for an own policy.",
      .roles = kPerson,
      .retry = Retry::runs_again,
  };
  struct In {
    PolicyId policy = {};

    FIELDS(In){INPUT(policy, "id of the policy", .place = Place::path)};
  };
  struct Out {
    nlohmann::json to_sign = nullptr;

    FIELDS(Out){SHAPED_FIELD(to_sign, "PhoneToSign", "what the person's key must sign")};
  };
};

}  // namespace baolian::node::v1
