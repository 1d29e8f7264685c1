/// Gets the blocks below the snapshot with which a chain began, from other nodes, while the node
/// runs. Afterwards `baoliand --reindex` makes the index rows that belong to them (reindex.h), and
/// the node answers questions about that time as if it had been there.
///
/// Blocks become archive files, the newest ones first. The last header of a file must have the hash
/// that the block above it names as its parent, so a lying node can only waste time. One node sends
/// a whole file; another one follows if it fails.
///
/// Threads:     safe for concurrent use.
/// Persistence: finished archive files. An unfinished one is fetched again after a restart.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>

#include "core/part_reader.h"
#include "crypto/signing.h"
#include "ledger/audit/block_check.h"
#include "ledger/chain/chain.h"
#include "ledger/files/archive.h"
#include "node/consortium/maintenance/history_messages.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class BlockBackfill {
 public:
  struct Config {
    std::uint64_t answer_ms = 10'000;  ///< a node that takes longer is not asked for a while;
                                       ///< doubles each time, because the line may be slow
    std::uint64_t pause_ms = 60'000;   ///< after all nodes failed, or without enough free space
    std::uint64_t free_bytes_min = std::uint64_t{2} << 30;
    const crypto::Verifier* verifier = &crypto::verifier();
  };
  /// All members outlive the exchange.
  struct Ports {
    const ledger::Chain& chain;
    std::shared_ptr<const ledger::Archive> archive;
    std::function<void(const InstitutionId& to, Bytes message)> send;
    Reconciler& reconciler;
    Peers& peers;
  };
  BlockBackfill(const Config& config, Ports ports);

  /// Whether all blocks below the snapshot are in the archive. Also true for a chain without one.
  bool is_complete() const { return is_complete_; }

 private:
  using Steady = std::chrono::steady_clock;
  static constexpr std::size_t kBlockBytesMax = 64 * 1024 * 1024;  ///< far above any batch
  static constexpr std::uint64_t kAnswerMaxMs = 120'000;
  /// A file that is being fetched.
  struct Fetching {
    ledger::HeightSpan span;
    Hash last_header;  ///< hash that its last header must have
    InstitutionId source;
    ledger::ArchiveWriter writer;
    Height next;                   ///< the block that is being fetched
    std::optional<Hash> parent{};  ///< hash of the header below it, if that is in the file
    PartReader block{kBlockBytesMax, HistoryPart::kBytesMax};
    Steady::time_point asked_at{};
  };
  struct Wanted {
    ledger::HeightSpan span;
    Hash last_header;
  };

  Next reconcile();
  void answer(const InstitutionId& to, const HistoryQuery& query) const;
  /// The highest heights that are missing; nullopt if none are. Returns: Errc::store_corrupt if an
  /// archive file is damaged.
  Result<std::optional<Wanted>> next_wanted() const;
  void fetch();
  Result<void> begin(const Wanted& wanted, const InstitutionId& source);
  std::optional<InstitutionId> choose_source();
  void ask();
  Result<void> take(const HistoryPart& part);
  Result<void> add(BytesView block);
  Result<void> finish();
  Result<void> check(const std::string& path) const;
  void give_up(const Error& error);
  void pause(const std::string& why);
  std::string unfinished_path(const ledger::HeightSpan& span) const;

  const Config config_;
  const Ports ports_;
  const ledger::StateOverlay::Writes genesis_writes_;
  const ledger::BatchReader batches_;
  std::atomic<bool> is_complete_{false};

  std::mutex mutex_;                            // guards parts_
  std::map<InstitutionId, HistoryPart> parts_;  ///< the newest of each institution

  // Only for the task.
  std::optional<Fetching> fetching_;
  std::map<InstitutionId, Steady::time_point> failed_;  ///< not asked again before this time
  Steady::time_point not_before_{};
  std::uint64_t answer_ms_;  ///< grows on a slow line
  std::string last_problem_;
  Task task_;
};

}  // namespace baolian::node
