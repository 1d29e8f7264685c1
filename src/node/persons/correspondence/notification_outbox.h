/// The durable outbox of notices to persons. A notice is stored before it is delivered, and
/// delivery is repeated until the channel returns a receipt. The receipt is stored, so that no
/// notice is delivered again when blocks are processed a second time.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class LocalStore;

/// Derives the id of a notice from its event; equal after every restart. `about` is the claim or
/// encounter. `number` distinguishes events that can occur repeatedly, such as decisions.
Hash notice_id(NoticeKind kind, const Hash& about, std::uint32_t number);

struct NoticeReceipt {
  Version<1> version;
  Hash notice;
  NoticeKind kind = NoticeKind::filed;
  std::string receipt;  ///< text of the channel
  TimeMs delivered_at;  ///< by the node's clock

  FIELDS(NoticeReceipt){
      FIELD(notice, "id of the notice"),
      FIELD(kind, "what happened"),
      FIELD(receipt, at_most(NoticeChannel::kReceiptBytesMax), "what the channel said"),
      FIELD(delivered_at, "by the node's clock, ms"),
  };
};

/// Invariant:   a notice leaves the outbox in the commit that stores its receipt.
/// Threads:     safe for concurrent use. Calls of the channel are serialized.
/// Persistence: rows of the local store. Only the ids of notices that wait are in memory.
class NotificationOutbox {
 public:
  /// All three outlive this object.
  NotificationOutbox(const LocalStore& store, NoticeChannel& channel, Reconciler& reconciler);

  /// Stores a notice durably for its delivery. Does nothing if one with this id exists.
  /// Returns: Errc::bad_argument if recipient or text is empty, too long or not UTF-8.
  Result<void> post(const Notice& notice);
  /// For a notice that an event causes again after a crash. Those of half a second share one sync,
  /// and their delivery does not delay the claim's next step.
  Result<void> post_later(const Notice& notice);

  /// Delivers a notice immediately and stores the receipt. Does nothing if the group already has
  /// one. The caller must store the recipients and try again after an error. Returns: the errors of
  /// the channel. For a channel without groups it posts a notice for each recipient.
  Result<void> deliver_to_group(const GroupNotice& notice);

 private:
  Result<bool> keep_unsynced(const Notice& notice);
  Next send_gathered();
  Result<KeyPage<Hash>> scan() const;
  Result<Next> reconcile(const Hash& id);
  void post_to_each(const GroupNotice& notice);
  Result<void> deliver(const Hash& id);
  void keep_receipt(const Hash& notice, NoticeKind kind, std::string receipt);

  const LocalStore& store_;
  NoticeChannel& channel_;
  const Reconciler& reconciler_;
  std::mutex calling_;          ///< held during calls of the channel
  std::mutex mutex_;            ///< from the check for a notice until it is stored
  std::vector<Hash> gathered_;  ///< by post_later(), under mutex_
  Controller<Hash> deliveries_;
  Task gathering_;
};

}  // namespace baolian::node
