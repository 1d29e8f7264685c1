/// The durable outbox of notices to persons. A notice waits here until the channel returns a
/// receipt, or until a clerk or the person's phone confirms it. The receipt is stored, so that no
/// notice is delivered again when blocks are processed a second time.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "node/persons/correspondence/notice_channel.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class Changes;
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

/// One text for all persons of an enrolment. Identifies persons: never logged.
struct GroupNotice {
  Hash id;
  NoticeKind kind = NoticeKind::enrolled;
  std::vector<std::string> recipients;  ///< person ids, at least one
  std::string text;                     ///< notice_text()
};

/// Invariant:   a notice leaves the outbox in the commit that stores its receipt.
/// Threads:     safe for concurrent use. Calls of the channel are serialized.
/// Persistence: rows of the local store. With a channel, the ids of those that wait are in memory.
class NotificationOutbox {
 public:
  /// A hash of a person's number under a key of this node.
  using PersonKey = std::function<Salt(std::string_view person)>;

  /// Store, channel and reconciler outlive this object. Without a channel, notices wait.
  NotificationOutbox(const LocalStore& store, NoticeChannel* channel, Reconciler& reconciler,
                     PersonKey key_of);

  /// Stores a notice durably for its delivery. Does nothing if one with this id exists.
  /// Returns: Errc::bad_argument if recipient or text is empty, too long or not UTF-8.
  Result<void> post(const Notice& notice);
  /// For a notice that an event causes again after a crash. Those of half a second share one sync,
  /// and their delivery does not delay the claim's next step.
  Result<void> post_later(const Notice& notice);
  /// Stores a notice for each recipient durably. Does nothing if this group was posted before.
  void post_to_each(const GroupNotice& notice);

  std::uint64_t waiting() const { return waiting_; }
  /// nullopt: it does not wait.
  Result<std::optional<Notice>> find(const Hash& id) const;
  /// The oldest first.
  Result<std::vector<Notice>> waiting_for(std::string_view person) const;
  /// Stores durably that these notices reached their persons. Returns how many of them waited.
  Result<std::size_t> record_delivery(const std::vector<Hash>& ids, const std::string& receipt);

 private:
  void index(const Notice& notice, Changes& changes) const;
  Result<bool> keep_unsynced(const Notice& notice);
  void enqueue(const Hash& id, TimeMs time) const;
  Next send_gathered();
  Result<KeyPage<Hash>> scan(const std::optional<Hash>& after);
  Result<void> remove(const Notice& notice, Changes& changes) const;
  Result<Next> reconcile(const Hash& id);
  Result<void> deliver(const Hash& id);
  Result<std::size_t> keep_receipts(const std::vector<Hash>& ids, const std::string& receipt);

  const LocalStore& store_;
  NoticeChannel* const channel_;
  const Reconciler& reconciler_;
  const PersonKey key_of_;
  std::mutex mutex_;            ///< from the check for a notice until it is stored or removed
  std::vector<Hash> gathered_;  ///< by post_later(), under mutex_
  std::atomic<std::uint64_t> waiting_;  ///< rows of kWaitingNotices; changes under mutex_
  Controller<Hash> deliveries_;
  Task gathering_;
};

/// Moves the files that earlier releases wrote to `folder` into the store. They are undelivered,
/// so the notice of an erasure loses its receipt, and is posted again.
Result<void> move_notice_files(const std::string& folder, const LocalStore& store);

}  // namespace baolian::node
