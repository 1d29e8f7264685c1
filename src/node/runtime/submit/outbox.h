/// The durable outbox of signed transactions. A transaction is on disk before it is sent, and only
/// the stored bytes are ever sent again (RULES.md X2). For a repeated request id the outbox finds
/// the transaction that contains its first use.
///
/// Persistence: one file of records (outbox_record.h); each append is followed by fdatasync. An
///              incomplete record at the end is dropped at start, because it was never sent. Any
///              other damage is an error: if a record were lost, its nonce could be signed twice.
///
/// compact() rewrites the file. It drops the bytes of transactions that can no longer execute, and
/// request ids that are older than the caller's limit. The newest record of each key stays, because
/// it holds the key's last nonce.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/file.h"
#include "core/mutex.h"
#include "node/runtime/submit/outbox_record.h"

namespace baolian::node {

/// The transaction that contains an operation, and the operation's place in it.
struct OutboxPlace {
  TxId tx_id;
  PublicKey sender;
  Nonce nonce;
  std::uint16_t op_index = 0;
  TimeMs expires_at;       ///< of the transaction
  RequestContent content;  ///< declared for the request id; zeros: unknown
};

/// Threads: find() on any thread; it never waits for the disk. All other calls one at a time.
class Outbox {
 public:
  /// Reads the file, or creates it. Returns: Errc::io_failed, Errc::log_corrupt.
  static Result<std::unique_ptr<Outbox>> open(const std::string& path);

  /// Appends the records durably; a failed write ends the process. Requires: each transaction and
  /// its request ids are within the limits of OutboxRecord.
  void append(const std::vector<OutboxRecord>& records);
  /// The transaction of a request id; nullopt if it was never sent from this node, or was dropped.
  std::optional<OutboxPlace> find(const RequestId& request) const;
  /// Transactions of earlier runs whose bytes the file still has. The caller resends what can
  /// execute.
  std::vector<OutboxRecord> take_unresolved();
  /// One above the highest nonce of this key in the file; 0 if there is none.
  Nonce next_nonce(const PublicKey& sender) const;

  /// What compact() may drop: the bytes of transactions that expired before `settled`, and the
  /// request ids of those that expired before `forgotten`. Requires: forgotten <= settled.
  struct Limits {
    TimeMs settled;
    TimeMs forgotten;
  };
  /// Whether the file has grown enough for a compaction: by its size after the last one plus 16
  /// MiB. After a start the whole file counts as growth.
  bool is_compaction_due() const;
  /// Replaces the file atomically, also with respect to a power cut. On an error the old file stays
  /// in use. Returns: Errc::io_failed; Errc::log_corrupt if the old file is damaged.
  Result<void> compact(Limits limits);

 private:
  /// A transaction; shared by all of its request ids.
  struct Sent {
    TxId tx_id;
    PublicKey sender;
    Nonce nonce;
    TimeMs expires_at;
  };
  struct Place {
    std::uint32_t sent = 0;  ///< index in sent_
    std::uint16_t op_index = 0;
    RequestContent content;
  };
  explicit Outbox(std::string path) : path_(std::move(path)) {}
  void index(const OutboxRecord& record);

  std::string path_;
  files::Descriptor file_;
  std::size_t size_bytes_ = 0;
  std::size_t compact_bytes_ = 0;  ///< file size after the last compact()
  mutable Mutex mutex_;            ///< held to change the next two, and by find()
  std::deque<Sent> sent_;
  std::map<RequestId, Place> places_;
  std::map<PublicKey, Nonce> next_nonces_;
  std::vector<OutboxRecord> from_file_;
};

}  // namespace baolian::node
