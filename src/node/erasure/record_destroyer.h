/// Destroys this node's copies of erased records when their time is over, and answers on the chain
/// (docs/spec/erasure.md).
///
/// Invariants: (1) only a node that has the newest blocks, whole indexes and the time of the others
///             destroys or answers  (2) it answers `destroyed` only after each version has a marker
///             and no file, and the rows are gone durably.  (3) What it cannot know, a data officer
///             decides.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class ClaimIndex;
class Monitor;
class OwedGrants;
class UnfiledEncounters;
struct BillSources;

class RecordDestroyer {
 public:
  /// All of them outlive this object.
  struct Parts {
    const ClaimIndex& index;
    const OwedGrants& grants;
    UnfiledEncounters& stays;
    Monitor& monitor;
  };
  RecordDestroyer(const Services& services, const Parts& parts);

  void on_event(const ledger::Event& event) const;
  void wake() const { records_.rescan(); }
  /// A data officer has decided the doubt that kHeldDestructions has. Durable when it returns.
  void confirm(const RecordId& id, const std::string& doubt) const;

 private:
  struct Copy;

  Result<KeyPage<RecordId>> scan(const std::optional<RecordId>& after) const;
  Result<Next> reconcile(const RecordId& id) const;
  Result<Next> advance(const RecordId& id) const;
  Result<Next> clear_reports() const;
  std::optional<Copy> find_copy(const RecordId& id) const;
  /// What follows instead of the destruction; nullopt if that is due.
  Result<std::optional<Next>> postpone(const Copy& copy) const;
  Result<void> check_doubts(const Copy& copy, std::uint32_t today) const;
  Result<void> check_no_copy_left(const Copy& copy, const BillSources& sources) const;
  Result<Next> keep_until(const Copy& copy, std::uint32_t day) const;
  Result<void> destroy(const Copy& copy, const BillSources& sources) const;
  Result<Next> send_receipt(const Copy& copy, std::optional<std::uint32_t> kept_until) const;

  const Services& services_;
  const Parts parts_;
  Controller<RecordId> records_;
  Task reports_;
};

}  // namespace baolian::node
