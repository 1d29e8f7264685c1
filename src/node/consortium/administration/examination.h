/// What `baolian node doctor` and the console say about a node, and what to do about it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "node/consortium/administration/words.h"

namespace baolian::node {

struct Finding {
  std::string subject;
  Words found;
  Words advice;

  bool is_well() const { return advice.empty(); }
  FIELDS(Finding){
      FIELD(subject, at_most(32), "what was examined, such as clock or disk"),
      FIELD(found, "its state"),
      FIELD(advice, "what to do; empty texts if all is well"),
  };
};

/// `status`: the answer of GET /v1/status. It is also compared with this program and its clock.
std::vector<Finding> examine_status(const nlohmann::json& status);

}  // namespace baolian::node
