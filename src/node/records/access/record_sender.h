/// Sends records of this institution. Answers each grant with a release on the chain. Once that is
/// certified, it delivers the record with its key, and repeats the delivery until it is confirmed
/// or the grant has ended.
#pragma once

#include <map>
#include <optional>

#include "contracts/events.h"
#include "core/clock.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/records/access/consent_matcher.h"
#include "node/records/access/delivery_parts.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "vault/release_gate.h"

namespace baolian::node {

/// Threads: only the event loop.
class RecordSender {
 public:
  /// All must outlive this object.
  RecordSender(const Services& services, vault::ReleaseGate& gate, const ClaimantIndex& claimants,
               ConsentMatcher& matcher);

  // Events of certified blocks.
  void on_granted(const contracts::Granted& event);
  void on_released(const contracts::Released& event, Height height, std::uint32_t leaf);
  void on_received(const contracts::Received& event);
  void on_parts_wanted(const InstitutionId& from, const PartsWanted& wanted) {
    deliveries_.on_wanted(from, wanted, steady_ms());
  }
  /// The height before the oldest release without confirmation; the largest height if none.
  Height oldest_open() const;
  /// The canonical vault::Delivery for an open release; nullopt if this node cannot make it.
  std::optional<Bytes> delivery_of(const GrantId& grant) const;

 private:
  Result<KeyPage<GrantId>> scan(const std::optional<GrantId>& after) const;
  Next release(const GrantId& grant);
  Next resend();
  Next sweep();
  bool is_withheld(const contracts::GrantState& grant) const;

  struct Place {
    Height height;
    std::uint32_t leaf = 0;
  };
  const Services& services_;
  vault::ReleaseGate& gate_;
  const ClaimantIndex& claimants_;
  ConsentMatcher& matcher_;
  std::optional<TimeMs> next_sweep_;
  std::map<GrantId, Place> released_;  // certified, not confirmed yet
  OutgoingDeliveries deliveries_;      // of `released_`
  Controller<GrantId> releases_;
  Task resending_;
  Task sweeping_;
};

}  // namespace baolian::node
