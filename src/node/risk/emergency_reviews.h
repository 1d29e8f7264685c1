/// What follows an emergency access: a notice to the person from the nodes of reader and custodian,
/// and a flag for the reader's compliance officer. Both follow from the chain's logs, so they also
/// cover an access that did not go through this node.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "node/persons/correspondence/notification_outbox.h"
#include "node/records/emergency/emergency_log.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tables/emergency_tables.h"

namespace baolian::node {

/// For a search that shows where a person was treated. The chain has it only as a question, so the
/// node opens the flag before it answers. Later accesses of that day join the flag.
Result<void> flag_emergency_search(const Services& services, const MemberId& doctor,
                                   const std::string& person, const std::string& reason);

class EmergencyReviews {
 public:
  /// Sets or ends the warning of `node status` with this subject.
  using Warn = std::function<void(const std::string&, std::optional<std::string>)>;

  EmergencyReviews(const Services& services, NotificationOutbox& notices, Warn warn);

  void on_event(const ledger::Event& event);

 private:
  Result<Next> reconcile(ledger::LogKind log);
  Result<void> follow_up(ledger::LogKind log, const EmergencyAccess& access,
                         EmergencyCursor& cursor);
  Result<void> notify(const EmergencyAccess& access, const std::string& person);
  void warn(ledger::LogKind log, const EmergencyCursor& cursor) const;

  const Services& services_;
  NotificationOutbox& notices_;
  const Warn warn_;
  Controller<ledger::LogKind> logs_;
};

}  // namespace baolian::node
