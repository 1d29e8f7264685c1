/// An insurer that decides late, or on a corrected bill, can credit the hospital, also if the
/// patient has left. A hospital that only reports discharges does not watch its counter's list, so
/// the node warns until a clerk has handed that money out.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class UncollectedPayouts {
 public:
  using Warn = std::function<void(std::optional<std::string>)>;
  UncollectedPayouts(const Services& services, Warn warn);

 private:
  Result<Next> update_warning() const;

  const Services& services_;
  const Warn warn_;
  Task task_;
};

}  // namespace baolian::node
