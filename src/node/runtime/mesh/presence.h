/// Keeps Readiness up to date: asks the other nodes how far they are, and answers them.
#pragma once

#include "net/roster.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class Presence {
 public:
  Presence(const Services& services, std::function<void(const net::Announcement&)> announce);
  /// One of its nodes came or went.
  void on_connection(const InstitutionId& institution) const;

 private:
  const Services& services_;
  net::Announcement announced_;  // event loop
  Task update_;
};

/// Names the connected institutions whose program lacks the chain's protocol version.
std::vector<std::string> institutions_with_old_release(const Services& services);

}  // namespace baolian::node
