/// The routes that end the task `recovering`.
#pragma once

#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

struct ResumeNode {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/node/resume",
      .summary = "Ends the task `recovering` that follows a restore or a repair.",
      .roles = {Role::claims_adjuster, Role::data_officer, Role::security_admin},
      .retry = Retry::runs_again,
  };
  struct In {
    std::optional<Hash> accept = {};

    FIELDS(In){ACCEPT_INPUT};
  };
  RECORD(Out, (bool, was_paused, "false: the node was not recovering"));
};

struct ResumePayments {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/payments/resume",
      .summary = "The same as /v1/node/resume, at an insurer.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
  };
  using In = ResumeNode::In;
  using Out = ResumeNode::Out;
};

}  // namespace baolian::node::v1
