/// Makes reports of the queued accesses and brings them to the chain. A report is stored with its
/// number before it is sent, and the chain takes each number once. So it can be sent any number of
/// times.
#pragma once

#include <functional>

#include "node/records/reports/kept_logs.h"
#include "node/runtime/scheduling/progress.h"
#include "node/runtime/scheduling/reconciler.h"

namespace baolian::node {

/// RecordsReport::log. `line_hashes`: the hash of each original, one after the other.
Commitment commit_lines(const Salt& salt, BytesView line_hashes);

/// Threads: one task calls send_due(); the other functions are safe for concurrent use.
class ReportSender {
 public:
  /// `wake` makes that task run.
  ReportSender(const Services& services, KeptLogs& logs, std::function<void()> wake)
      : services_(services), logs_(logs), wake_(std::move(wake)) {}

  /// Waits for evaluators and blocks.
  Next send_due();
  /// Waits until all that the system has queued is on the chain. Returns: why it is not yet; the
  /// node goes on trying.
  Result<void> send_now(const std::string& system);
  /// Ends all calls of send_now().
  void end_waiting() { served_.close(); }
  /// Why the system's last attempt failed.
  std::optional<Error> problem(const std::string& system) const;

 private:
  struct Attempts {
    std::uint64_t wanted = 0;  ///< counts send_now()
    std::uint64_t served = 0;
    std::uint64_t next_ms = 0;  ///< by the steady clock
    std::uint64_t last_ms = 0;
    std::uint32_t failures = 0;
    std::optional<Error> problem;
  };
  struct Round;

  Result<void> send_all(const std::string& system);
  Result<void> send_open(const std::string& system);
  Result<Round> read_round(std::span<const LogPartKey> queue) const;
  Result<std::vector<contracts::ReportedAccess>> rows_of(const Round& round) const;
  contracts::AccessSourceState on_chain(const std::string& system) const;

  const Services& services_;
  KeptLogs& logs_;
  const std::function<void()> wake_;
  Progress served_;
  mutable Mutex mutex_;
  std::map<std::string, Attempts> attempts_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
