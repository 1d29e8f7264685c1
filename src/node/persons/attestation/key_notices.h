/// Tells a person of each key for which this attestor signed, also if the node never sees the block
/// that registers it. ClaimNotices is faster when it does; both give the notice the same id.
///
/// Persistence: a row from before the signature until the key is registered or the signature ends.
#pragma once

#include <string>

#include "contracts/consent/operations.h"
#include "core/mutex.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class KeyNotices {
 public:
  /// Both arguments outlive this object.
  KeyNotices(const Services& services, NotificationOutbox& outbox);

  /// Durable when this returns. `until`: when the signature ends.
  void expect(const contracts::ConsentRegisterKey& content, const std::string& person,
              TimeMs until);

 private:
  Result<KeyPage<Hash>> scan() const;
  Result<Next> reconcile(const Hash& id);

  const Services& services_;
  NotificationOutbox& outbox_;
  Mutex mutex_;  ///< from reading a row until it is removed
  Controller<Hash> owed_;
};

}  // namespace baolian::node
