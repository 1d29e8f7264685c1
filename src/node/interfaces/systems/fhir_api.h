/// The routes that answer with resources of FHIR R4 (docs/integrate/fhir.md).
#pragma once

#include "node/claims/insurer/desk/claims_api.h"
#include "node/interfaces/systems/fhir_elements.h"

namespace baolian::node::v1 {

RECORD(FhirBundle,
    (OneOf<"Bundle">, resourceType, "as in FHIR"),
    (OneOf<"searchset">, type, "as in FHIR"),
    (Omitted<std::vector<AnyObject>>, entry, "the resources, and an outcome if some are missing"),
    (Omitted<std::vector<AnyObject>>, link, "to the next page"));

RECORD(FhirClaimSearch,
    (std::optional<ClaimId>, after, "as in the link to the next page", .place = Place::query),
    (Inline<SearchInput>, terms, ""));

struct SearchClaimResponses {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/fhir/ClaimResponse/_search",
      /// Takes the terms of a [search](#post-v1claimssearch).
      .summary = "State, payout and payment of claims, as FHIR.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::auditor, Role::data_officer},
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
      .content_type = r4::kContentType,
  };
  using In = FhirClaimSearch;
  using Out = FhirBundle;
};

struct SearchExplanations {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/fhir/ExplanationOfBenefit/_search",
      /// Takes the terms of a [search](#post-v1claimssearch).
      .summary = "Claims with items and reasons, as FHIR.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
      .content_type = r4::kContentType,
  };
  using In = FhirClaimSearch;
  using Out = FhirBundle;
};

struct SearchAuditEvents {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/fhir/AuditEvent/_search",
      /// Takes one of `person`, `record` and `institution`.
      /// An export to another region has the DICOM type 110106, and that region's chain id as its
      /// destination. An emergency access has the further purpose `BTG`. An erasure has the action
      /// `D` for a destruction, otherwise `U`.
      .summary = "Accesses about a person, to a record or by an institution, as FHIR.",
      .roles = kAuditRoles,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
      .content_type = r4::kContentType,
  };
  RECORD(In,
      (std::uint64_t, from_ms, "start of the period; in the query, start of a later page",
       .place = Place::query, .is_also_in_body = true),
      (std::optional<std::uint64_t>, to_ms, "end of the period, not included"),
      (std::optional<PersonInput>, person, "whose data was accessed"),
      (std::optional<std::string>, record, "id of a record"),
      (std::optional<InstitutionId>, institution, "that accessed"),
      (std::string, reason, "of a question about a person"));
  using Out = FhirBundle;
};

}  // namespace baolian::node::v1
