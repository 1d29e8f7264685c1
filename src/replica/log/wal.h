/// The consensus log as files (RULES.md L1-L4): segments, group commit, cut. The format of the
/// records and the rules of replay are in wal_format.h.
///
/// One segment is one file `<number, 10 digits>-<id, 16 hex digits>.log`, preallocated with zeros
/// and never reused. A new file has the suffix `.new` until its size, content and directory entry
/// are durable; only then do its records count. A segment made by cut() begins with a SNAPSHOT
/// record, which is fsynced before the older segments are removed. A segment that continues a full
/// one has no snapshot and is replayed together with those before it.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/codec.h"
#include "replica/ports.h"

namespace baolian::node {

/// BOOT: identifies one run on one disk. It is written and fsynced before the first message of a
/// run, and again behind the snapshot of each cut, so that a cut never removes it. After loss or
/// replacement of the disk the incarnation differs; on a copied or restored disk the counter has
/// gone back (RULES.md L5).
struct BootRecord {
  Version<1> version;
  std::uint64_t incarnation = 0;
  std::uint64_t boot_counter = 0;

  FIELDS(BootRecord){
      FIELD(incarnation, "random; chosen with the first segment"),
      FIELD(boot_counter, "1 in the first run, then one more each"),
  };
};

/// The log of one node in one directory.
///
/// Threads:     append() and cut() on one thread (the core thread); writing, fdatasync and
///              on_durable on the log's own thread. All records queued during one fdatasync share
///              the next one.
/// Persistence: a write or fsync error ends the process, because the content of the disk is
///              unknown then.
class LogFile final : public WriteAheadLog {
 public:
  struct Config {
    std::string directory;                         ///< created if missing; its parent must exist
    std::size_t segment_bytes = 16 * 1024 * 1024;  ///< preallocated; larger if a record needs it
    std::function<void(PersistId)> on_durable;     ///< called on the log thread, in order of append
  };
  /// Result of replay when the log was opened.
  struct Replayed {
    std::vector<consensus::LogRecord> records;  ///< without BOOT records
    BootRecord boot;                            ///< of this run, durable
  };

  /// Opens or creates the log, replays it, writes the records that count to new files and makes the
  /// BOOT record of this run durable.
  /// Returns: Errc::log_corrupt (see scan_log); Errc::io_failed for a directory that cannot be
  /// used; Errc::disk_full; Errc::already_exists if another process has the log open.
  static Result<std::unique_ptr<LogFile>> open(Config config, Replayed& replayed);

  /// Makes all appended records durable, calls on_durable for them and ends the thread.
  ~LogFile() override;
  LogFile(const LogFile&) = delete;
  LogFile& operator=(const LogFile&) = delete;

  void append(PersistId id, std::vector<consensus::LogRecord> records) override;
  void cut(consensus::LogRecord snapshot) override;

  /// Number of fdatasyncs of records since the start. Thread-safe.
  std::uint64_t sync_count() const;

 private:
  struct State;
  explicit LogFile(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::node
