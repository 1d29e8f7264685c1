/// The simulated disk of the consensus log. A power cut can lose or tear unsynced data.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <vector>

#include "core/prng.h"
#include "replica/log/wal_format.h"
#include "replica/ports.h"
#include "sim/event_queue.h"

namespace baolian::sim {

/// Disk content, which outlives the node's process. Uses the framing and replay of the real log.
class LogDisk {
 public:
  /// Replays the log as node::LogFile does, including the zeroing of a torn tail.
  Result<std::vector<consensus::LogRecord>> replay();

  /// Simulates a power cut: each unsynced 512-byte sector is kept, dropped or torn in the middle.
  void power_cut(Prng& prng);
  std::size_t size_bytes() const;

 private:
  friend class SimLog;
  struct Segment {
    std::uint64_t number = 0;
    std::uint64_t id = 0;
    Bytes written;           ///< what a reader sees while the system runs
    std::size_t synced = 0;  ///< bytes that survive a power cut
  };
  std::vector<Segment> segments_;
  std::uint64_t last_seq_ = 0;
  std::uint64_t synced_upto_ = 0;
};

/// Whether a sync really syncs. A lying disk is a seeded bug, which the checker must detect.
enum class DiskHonesty : std::uint8_t { honest, lying };

/// The log of one run of a node: group commit, with a random delay for each sync.
class SimLog final : public node::WriteAheadLog {
 public:
  struct Config {
    const std::uint64_t* sync_ms_max = nullptr;  ///< maximum of one fdatasync; may change
    std::uint64_t sync_ms_min = 0;
    DiskHonesty honesty = DiskHonesty::honest;
    std::size_t segment_bytes = 256 * 1024;
    std::function<void(PersistId)> on_durable;
    /// Called for each record that has become durable, before on_durable. A SNAPSHOT means that all
    /// older segments are gone.
    std::function<void(const consensus::LogRecord&)> on_record;
    /// Called at every step of a write (a record is written, a sync is done). Returns true to cut
    /// the power at this step; the disk then does not change any more.
    std::function<bool()> power_goes = [] { return false; };
    /// Schedules an event of this node, which is dropped if the node crashes first.
    std::function<void(std::uint64_t delay_ms, std::function<void()>)> after;
  };
  SimLog(Config config, LogDisk& disk, Prng prng);

  void append(PersistId id, std::vector<consensus::LogRecord> records) override;
  void cut(consensus::LogRecord snapshot) override;

 private:
  struct Item {
    PersistId id;
    std::vector<consensus::LogRecord> records;
    std::optional<consensus::LogRecord> snapshot;
  };
  void start_group();
  void finish_group();
  void write(const consensus::LogRecord& record);
  void new_segment();

  Config config_;
  LogDisk& disk_;
  Prng prng_;
  std::deque<Item> queue_;
  std::vector<PersistId> syncing_;
  std::vector<consensus::LogRecord> syncing_records_;
  bool is_cut_ = false;
  bool busy_ = false;
};

}  // namespace baolian::sim
