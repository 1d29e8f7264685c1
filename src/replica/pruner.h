/// Moves old blocks from the store into archive files. It writes one span of blocks to a file,
/// reads the file back and checks it; only then does the store drop the blocks. Age is measured by
/// block time. Each node prunes independently of the others.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include "ledger/audit/chain_audit.h"
#include "ledger/chain/chain.h"
#include "ledger/files/archive.h"

namespace baolian::node {

/// Threads: has one of its own, which runs at low priority. The functions below belong to the
/// thread that made the pruner.
class Pruner {
 public:
  struct Config {
    std::uint64_t retention_ms = 0;  ///< a span may be pruned when its last block is older
    std::uint64_t poll_ms = 60'000;  ///< time between two checks for old spans
    const crypto::Verifier* verifier = &crypto::verifier();
  };
  struct Ports {
    const ledger::Chain& chain;
    std::shared_ptr<const ledger::Archive> archive;
    std::function<void(Height last)> prune;                     ///< Chain::prune()
    std::function<void(std::atomic<bool>& cancelled)> reclaim;  ///< Chain::reclaim()
  };
  struct Done {
    ledger::HeightSpan span;
    Hash hash;  ///< of the archive file
    std::uint64_t size_bytes = 0;
    std::uint64_t archive_ms = 0;  ///< for writing and checking
    std::uint64_t reclaim_ms = 0;
  };

  /// The chain must outlive the pruner.
  Pruner(Config config, Ports ports);
  ~Pruner();
  Pruner(const Pruner&) = delete;
  Pruner& operator=(const Pruner&) = delete;

  /// Starts the thread. Call once.
  void start();
  /// Ends the thread. The next run starts an unfinished span again. Safe to call again.
  void stop();

  /// The next span to prune. Its last block is durable, older than the retention, and so far below
  /// the durable height that no engine and no peer that catches up normally asks for it.
  std::optional<ledger::HeightSpan> due() const;
  /// Archives, checks and prunes the next span; returns nothing if none is due. Do not call it
  /// while the thread runs.
  /// Returns: the errors of ledger::write_archive; Errc::store_corrupt with the first finding if
  /// the file fails its check. Nothing is pruned then.
  Result<std::optional<Done>> prune_next();

 private:
  void run();
  Result<ledger::ArchiveFile> check(const ledger::HeightSpan& span) const;

  const Config config_;
  const Ports ports_;
  const ledger::StateOverlay::Writes genesis_writes_;
  const ledger::BatchReader batches_;
  std::atomic<bool> cancelled_{false};
  std::mutex mutex_;
  std::condition_variable wake_;
  std::thread thread_;
};

}  // namespace baolian::node
