/// The durable outbox of notices to persons. A notice is stored before it is delivered, and
/// delivery is repeated until the channel returns a receipt. The receipt is stored, so that no
/// notice is delivered again when blocks are processed a second time.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/scheduling/schedule.h"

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
/// Threads:     work() on one thread; the rest on any. Calls of the channel are serialized.
/// Persistence: rows of the local store. Only the ids of notices that wait are in memory.
class NotificationOutbox {
 public:
  /// `store` and `channel` outlive this object. Returns: the errors of LocalStore::scan().
  static Result<std::unique_ptr<NotificationOutbox>> open(const LocalStore& store,
                                                          NoticeChannel& channel);

  /// Stores a notice durably; a later work() delivers it. Does nothing if one with this id exists.
  /// Returns: Errc::bad_argument if recipient or text is empty, too long or not UTF-8.
  Result<void> post(const Notice& notice);

  /// Delivers a notice immediately and stores the receipt. Does nothing if the group already has
  /// one. The caller must store the recipients and try again after an error. Returns: the errors of
  /// the channel. For a channel without groups it posts a notice for each recipient.
  Result<void> deliver_to_group(const GroupNotice& notice, TimeMs now);

  /// Delivers some of the notices that are due.
  void work(TimeMs now);

  std::size_t open_count() const;

 private:
  NotificationOutbox(const LocalStore& store, NoticeChannel& channel)
      : store_(store), channel_(channel) {}
  void post_to_each(const GroupNotice& notice, TimeMs now);
  Result<void> deliver(const Hash& id, TimeMs now);
  void keep_receipt(const Hash& notice, NoticeKind kind, std::string receipt, TimeMs now);

  const LocalStore& store_;
  NoticeChannel& channel_;
  std::mutex calling_;  ///< held during calls of the channel; locked before mutex_
  mutable std::mutex mutex_;
  std::map<Hash, std::uint32_t> waiting_;  ///< attempts since the start
  Schedule<Hash> attempts_;
};

}  // namespace baolian::node
