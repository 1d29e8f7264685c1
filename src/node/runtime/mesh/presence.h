/// Keeps Readiness up to date: asks the other nodes how far they are, and answers them.
#pragma once

#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class Presence {
 public:
  explicit Presence(const Services& services);
  /// A connection began or ended.
  void on_connection(const InstitutionId& institution) const;

 private:
  const Services& services_;
  Task update_;
};

/// Names the connected institutions whose program lacks the chain's protocol version.
std::optional<std::string> old_release_warning(const Services& services);

}  // namespace baolian::node
