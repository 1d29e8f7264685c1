/// The route that completes short ids.
#pragma once

#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct CompleteIds {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/ids",
      /// Both parameters are lists with commas. Each beginning has at least eight digits. The kinds
      /// are `claim`, `policy`, `consent`, `record`, `encounter`, `product`, `catalog` and
      /// `institution`. For each beginning and kind, the answer has at most 20 ids that concern
      /// this institution.
      .summary = "The ids that begin with these digits.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, kinds, "such as claim, policy or record, with commas"),
      (std::string, digits, "beginnings of 8 to 64 hexadecimal digits, with commas"));
  RECORD(Out, (std::vector<Hash>, ids, "ascending"));
};

}  // namespace baolian::node::v1
