/// Tells insured persons what happened to their claims, consents and keys. A notice has an id that
/// follows from its event, so reading a block twice posts it once.
#pragma once

#include "contracts/events.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// Threads: the event loop.
class ClaimNotices {
 public:
  /// All arguments outlive this object.
  ClaimNotices(const Services& services, const ClaimantIndex& claimants,
               NotificationOutbox& notices)
      : services_(services), claimants_(claimants), notices_(notices) {}

  /// Call it after ClaimAgent::on_event(): a notice may tell the person to collect a letter.
  void on_event(const ledger::Event& event, Height height);
  void on_released(const contracts::Released& event);

 private:
  void on_decided(const contracts::ClaimDecided& event);
  void on_withdrawn(const contracts::ClaimWithdrawn& event, Height height);
  void on_revoked(const contracts::ConsentRevoked& event);
  void on_key(const contracts::PersonKeyRegistered& event, Height height);
  void on_alarm(const contracts::Alarm& alarm);
  void as_hospital(NoticeKind kind, const EncounterId& stay, std::uint32_t number);
  void as_insurer(NoticeKind kind, const ClaimId& id, std::uint32_t number,
                  const std::string& amount = {});
  /// `claim`: the notice names the counters of its parties; null: those of this hospital.
  void post(NoticeKind kind, const Hash& about, std::uint32_t number, const std::string& person,
            const contracts::ClaimState* claim = nullptr, const std::string& amount = {});

  const Services& services_;
  const ClaimantIndex& claimants_;
  NotificationOutbox& notices_;
};

}  // namespace baolian::node
