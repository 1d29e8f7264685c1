/// The route that counts a product's enrolment.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

RECORD(EnrolmentDay,
    (std::string, day, "of the enrolment"),
    (std::uint64_t, enrolled, "policies"),
    (std::uint64_t, confirmed, "those of them whose consent an attestor has confirmed since"));

RECORD(OpenConsents,
    (std::string, reason, "as `consent` of a person's policy"),
    (std::uint64_t, count, "policies"));

struct CountEnrolment {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/products/*/enrolment",
      /// `open` counts the consents without effect, by reason. Without `limit` there is one page.
      .summary = "How many persons were enrolled each day, and why consents have no effect.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (ProductId, product, "its id", .place = Place::path),
      (std::optional<std::string>, from, "the first day of enrolment that counts"),
      (std::optional<std::string>, to, "the last one"),
      (std::optional<std::uint64_t>, limit,
       "groups of like policies that a page counts", .is_positive = true),
      (Hash, after, "`next` of the page before"));
  RECORD(Out,
      (std::vector<EnrolmentDay>, days, "ascending"),
      (std::vector<OpenConsents>, open, "consents without effect"),
      (std::optional<Hash>, next, "for `after`; add the counts of all pages"));
};

}  // namespace baolian::node::v1
