/// KeyValueStore on RocksDB. RocksDB's write-ahead log is on, so one WriteBatch over several column
/// families is atomic across a crash; flush() syncs that log. A power cut loses unsynced batches at
/// the end of the log, each as a whole (point-in-time recovery). The node executes those heights
/// again from the consensus log.
#include <rocksdb/cache.h>
#include <rocksdb/convenience.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/options.h>
#include <rocksdb/rate_limiter.h>
#include <rocksdb/slice_transform.h>
#include <rocksdb/sst_file_writer.h>
#include <rocksdb/table.h>
#include <rocksdb/write_batch.h>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <limits>
#include <span>
#include <system_error>

#include "ledger/storage/merge_pace.h"
#include "ledger/storage/rocksdb_rows.h"
#include "ledger/storage/store.h"
#include "ledger/storage/stored_keys.h"

namespace baolian::ledger {
namespace {

constexpr std::size_t kBlockCacheBytes = std::size_t{96} << 20;
constexpr std::size_t kWriteBuffersBytes = std::size_t{192} << 20;  // all families together
constexpr std::size_t kWriteBufferBytes = std::size_t{24} << 20;
/// Keys of the state are written in random order. Larger flushes therefore rewrite the level below
/// fewer times.
constexpr std::size_t kStateWriteBufferBytes = std::size_t{64} << 20;
constexpr std::uint64_t kLogBytesMax = std::uint64_t{192} << 20;
constexpr std::uint64_t kBlobBytesMin = 4096;
constexpr int kOpenFilesMax = 512;
/// Niceness of the compaction thread, so that executing blocks has priority. Not higher, because a
/// compaction must finish before the next one is due.
constexpr int kMergeNiceness = 5;
/// Write rate while too many sorted runs wait for compaction. It affects stores that write through
/// RocksDB's log, as when a node joins or makes its index again.
constexpr std::uint64_t kDelayedWriteBytesPerSecond = std::uint64_t{16} << 20;
/// Size of the newer runs, in percent of the oldest run, at which all runs are merged. Most writes
/// to the state change rows that were written recently. Merging only the newer runs therefore
/// removes most old versions, and the oldest run can stay as it is for long. Index rows are written
/// once, so merging them with the oldest run frees no space.
constexpr unsigned kYoungStatePercentMax = 300;
constexpr unsigned kYoungIndexPercentMax = std::numeric_limits<int>::max();  // never
/// Number of runs of similar size that are merged into one.
constexpr unsigned kRunsMerged = 8;
/// Difference in percent up to which runs count as similar in size. If this is too small, runs are
/// merged with much larger ones again and again once there are too many.
constexpr unsigned kRunsDiffer = 100;
constexpr std::size_t kIndexPartBytes = 4096;
/// Compressed together. Small blocks repeat the ids of their neighbours.
constexpr std::size_t kBlocksPartBytes = std::size_t{16} << 10;
constexpr int kZstdLevel = 1;
constexpr std::uint32_t kDictionaryBytes = 16 * 1024;  ///< for each file
constexpr std::uint32_t kDictionaryTrainBytes = 16 * kDictionaryBytes;
constexpr std::size_t kVisitReadaheadBytes = std::size_t{1} << 20;
/// Upper bound for the overhead of a row in a batch.
constexpr std::size_t kBatchRowBytes = 16;
/// Smaller batches go to the log, because files of their own would be small and many.
constexpr std::size_t kFileBytesMin = std::size_t{1} << 20;

/// Ends the process after a failed read or write. The restart recovers from the consensus log;
/// continuing would not.
void require(const rocksdb::Status& status, const char* action) {
  if (status.ok()) [[likely]]
    return;
  std::fprintf(stderr, "chain store: %s failed: %s; the node stops\n", action,
               status.ToString().c_str());
  std::abort();
}

/// Limits the rate of compaction alone. RocksDB's own limiter also slows flushes, for which writers
/// wait.
class MergeLimiter final : public rocksdb::RateLimiter {
 public:
  MergeLimiter() : limiter_(rocksdb::NewGenericRateLimiter(kMergeBytesUnbounded)) {}

  using RateLimiter::Request;
  void Request(std::int64_t bytes, rocksdb::Env::IOPriority priority,
               rocksdb::Statistics* statistics) override {
    if (priority == rocksdb::Env::IO_LOW) limiter_->Request(bytes, priority, statistics);
  }
  void SetBytesPerSecond(std::int64_t bytes) override { limiter_->SetBytesPerSecond(bytes); }
  std::int64_t GetBytesPerSecond() const override { return limiter_->GetBytesPerSecond(); }
  std::int64_t GetSingleBurstBytes() const override { return limiter_->GetSingleBurstBytes(); }
  std::int64_t GetTotalBytesThrough(rocksdb::Env::IOPriority priority) const override {
    return limiter_->GetTotalBytesThrough(priority);
  }
  std::int64_t GetTotalRequests(rocksdb::Env::IOPriority priority) const override {
    return limiter_->GetTotalRequests(priority);
  }

 private:
  std::unique_ptr<rocksdb::RateLimiter> limiter_;
};

rocksdb::DBOptions database_options() {
  rocksdb::DBOptions options;
  options.create_if_missing = true;
  options.create_missing_column_families = true;
  options.paranoid_checks = true;
  // A flush writes all families or none, so that the files never hold part of a batch.
  options.atomic_flush = true;
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  options.db_write_buffer_size = kWriteBuffersBytes;
  options.max_total_wal_size = kLogBytesMax;
  options.max_open_files = kOpenFilesMax;
  options.max_background_jobs = 2;
  options.bytes_per_sync = std::uint64_t{1} << 20;
  options.keep_log_file_num = 2;
  options.max_log_file_size = std::size_t{4} << 20;
  options.rate_limiter = std::make_shared<MergeLimiter>();
  options.delayed_write_rate = kDelayedWriteBytesPerSecond;  // 0 would use the limiter's rate
  options.info_log_level = rocksdb::InfoLogLevel::WARN_LEVEL;
  return options;
}

/// Many rows contain the same ids: zstd with a dictionary takes a third less space than LZ4.
void pack_densely(rocksdb::ColumnFamilyOptions& options) {
  options.bottommost_compression = rocksdb::kZSTD;
  options.bottommost_compression_opts.enabled = true;
  options.bottommost_compression_opts.level = kZstdLevel;
  options.bottommost_compression_opts.max_dict_bytes = kDictionaryBytes;
  options.bottommost_compression_opts.zstd_max_train_bytes = kDictionaryTrainBytes;
}

rocksdb::ColumnFamilyOptions family_options(Family family, Packing packing,
                                            const std::shared_ptr<rocksdb::Cache>& cache) {
  rocksdb::BlockBasedTableOptions table;
  table.block_cache = cache;
  table.cache_index_and_filter_blocks = true;
  table.pin_l0_filter_and_index_blocks_in_cache = true;
  table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10, false));
  table.format_version = 5;
  // Rows are read at random. The whole filter of a file has a megabyte or more, so the cache could
  // hold only a few, and each lookup in another file would evict one. With partitioned filters a
  // lookup needs only a few kilobytes.
  table.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
  table.partition_filters = true;
  table.metadata_block_size = kIndexPartBytes;
  if (family == Family::blocks) {  // few and large rows, read in order
    table.index_type = rocksdb::BlockBasedTableOptions::kBinarySearch;
    table.partition_filters = false;
    table.cache_index_and_filter_blocks = false;
    table.block_size = kBlocksPartBytes;
  }
  rocksdb::ColumnFamilyOptions options;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.write_buffer_size = family == Family::state ? kStateWriteBufferBytes : kWriteBufferBytes;
  options.level_compaction_dynamic_level_bytes = true;
  // Measured without gain: no compression in files of flushed rows, insertion hints, no counters
  // for each thread.
  options.compression = rocksdb::kLZ4Compression;
  // Set for every family, because one that waits for compaction stops the writes of all.
  options.level0_slowdown_writes_trigger = kSortedRunsSlow;
  options.level0_stop_writes_trigger = kSortedRunsStop;
  const bool is_rewritten = family != Family::blocks;
  if (!is_rewritten || packing == Packing::dense) pack_densely(options);
  // Training costs more than compressing a small file. Without it, samples are the dictionary.
  options.bottommost_compression_opts.use_zstd_dict_trainer = packing == Packing::dense;
  if (is_rewritten) {
    // Merges runs of similar size with each other. Compaction by levels would merge each small run
    // with all older rows.
    options.compaction_style = rocksdb::kCompactionStyleUniversal;
    options.level0_file_num_compaction_trigger = kSortedRunsMax;
    rocksdb::CompactionOptionsUniversal& merging = options.compaction_options_universal;
    merging.max_size_amplification_percent =
        family == Family::index ? kYoungIndexPercentMax : kYoungStatePercentMax;
    merging.min_merge_width = kRunsMerged;
    merging.size_ratio = kRunsDiffer;
    merging.stop_style = rocksdb::kCompactionStopStyleSimilarSize;
  }
  if (family == Family::state) {
    options.prefix_extractor.reset(rocksdb::NewCappedPrefixTransform(kStatePrefixBytes));
  }
  if (family == Family::blocks) {
    options.enable_blob_files = true;
    options.min_blob_size = kBlobBytesMin;
    options.blob_compression_type = rocksdb::kLZ4Compression;
  }
  return options;
}

/// Lowers the priority of compaction. All nodes merge the same rows at about the same time, which
/// takes seconds and would delay blocks. The thread pool has one thread (max_background_jobs).
void merge_behind_blocks() {
  rocksdb::Env::Default()->Schedule([](void*) { ::setpriority(PRIO_PROCESS, 0, kMergeNiceness); },
                                    nullptr, rocksdb::Env::Priority::LOW);
}

/// Ending of files that are about to be added to a family. RocksDB does not delete files with
/// unknown names.
constexpr std::string_view kGatheredEnding = ".gathered";

std::string gathered_file(const std::string& directory, Family family, std::size_t number) {
  return directory + "/" + kFamilyNames[static_cast<std::size_t>(family)] + "-" +
         std::to_string(number) + std::string(kGatheredEnding);
}

/// Removes the files of an apply_and_flush() that a crash interrupted.
void remove_gathered_files(const std::string& directory) {
  std::error_code error;
  for (const auto& file : std::filesystem::directory_iterator(directory, error)) {
    if (file.path().extension() == kGatheredEnding) std::filesystem::remove(file.path(), error);
  }
}

std::size_t size_of(const std::vector<RowView>& rows) {
  std::size_t out = 0;
  for (const RowView& row : rows) {
    out += row.key.size() + (row.value ? row.value->size() : 0) + kBatchRowBytes;
  }
  return out;
}

std::optional<Bytes> read_row(rocksdb::DB& database, rocksdb::ColumnFamilyHandle* family,
                              const rocksdb::ReadOptions& options, BytesView key) {
  rocksdb::PinnableSlice value;
  const rocksdb::Status status = database.Get(options, family, slice(key), &value);
  if (status.IsNotFound()) return std::nullopt;
  require(status, "read");
  return to_bytes(view(value));
}

std::vector<KeyValue> scan_rows(rocksdb::DB& database, rocksdb::ColumnFamilyHandle* family,
                                rocksdb::ReadOptions options, const KeyRange& range,
                                std::size_t limit) {
  std::vector<KeyValue> out;
  if (limit == 0) return out;
  const Bytes end = end_of(range.prefix);
  const bool ends_before = !range.until.empty() && (end.empty() || KeyOrder()(range.until, end));
  const rocksdb::Slice upper_bound = slice(ends_before ? range.until : end);
  if (!upper_bound.empty()) options.iterate_upper_bound = &upper_bound;
  const std::unique_ptr<rocksdb::Iterator> row(database.NewIterator(options, family));
  for (row->Seek(slice(range.first())); row->Valid(); row->Next()) {
    if (!range.has(view(row->key()))) break;
    out.push_back({to_bytes(view(row->key())), to_bytes(view(row->value()))});
    if (out.size() == limit) break;
  }
  require(row->status(), "scan");
  return out;
}

/// The state at one moment. Reading all of it must not evict cached rows that blocks need, so it
/// does not fill the cache.
class FrozenState final : public StateReader {
 public:
  FrozenState(rocksdb::DB& database, rocksdb::ColumnFamilyHandle* family)
      : database_(database), family_(family) {
    options_.snapshot = database_.GetSnapshot();
    options_.fill_cache = false;
    options_.total_order_seek = true;
  }
  ~FrozenState() override { database_.ReleaseSnapshot(options_.snapshot); }
  FrozenState(const FrozenState&) = delete;
  FrozenState& operator=(const FrozenState&) = delete;

  std::optional<Bytes> read(BytesView key) const override {
    return read_row(database_, family_, options_, key);
  }
  std::vector<KeyValue> scan(const KeyRange& range, std::size_t limit) const override {
    return scan_rows(database_, family_, options_, range, limit);
  }

 private:
  rocksdb::DB& database_;
  rocksdb::ColumnFamilyHandle* family_;
  rocksdb::ReadOptions options_;
};

class RocksdbStore final : public KeyValueStore {
 public:
  using Handles = std::array<rocksdb::ColumnFamilyHandle*, kFamilyCount>;

  RocksdbStore(std::unique_ptr<rocksdb::DB> database, const Handles& handles)
      : database_(std::move(database)), handles_(handles) {}
  ~RocksdbStore() override {
    for (rocksdb::ColumnFamilyHandle* handle : handles_) {
      database_->DestroyColumnFamilyHandle(handle);
    }
    const rocksdb::Status status = database_->Close();
    if (!status.ok()) {
      std::fprintf(stderr, "chain store: close failed: %s\n", status.ToString().c_str());
    }
  }

  std::optional<Bytes> read(Family family, BytesView key) const override {
    const bool is_state = family == Family::state;
    if (is_state && state_keys_.lacks(key)) return std::nullopt;
    rocksdb::ReadOptions options;
    options.fill_cache = family != Family::blocks;  // a block would evict a thousand rows
    auto value = read_row(*database_, handle(family), options, key);
    if (is_state && !value) state_keys_.note_miss(key);
    return value;
  }

  std::vector<KeyValue> scan(Family family, const KeyRange& range,
                             std::size_t limit) const override {
    const bool has_bloom = family == Family::state && range.prefix.size() >= kStatePrefixBytes;
    if (has_bloom && state_keys_.lacks(range.prefix)) return {};
    rocksdb::ReadOptions options;
    options.prefix_same_as_start = has_bloom;
    options.total_order_seek = !has_bloom;
    auto rows = scan_rows(*database_, handle(family), options, range, limit);
    if (has_bloom && rows.empty()) state_keys_.note_miss(range.prefix);
    return rows;
  }

  void visit(Family family, BytesView first, BytesView end,
             const std::function<void(BytesView key, BytesView value)>& row) const override {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    options.fill_cache = false;  // rows read once must not evict others
    options.readahead_size = kVisitReadaheadBytes;
    const rocksdb::Slice upper_bound = slice(end);
    if (!end.empty()) options.iterate_upper_bound = &upper_bound;
    const std::unique_ptr<rocksdb::Iterator> at(database_->NewIterator(options, handle(family)));
    for (at->Seek(slice(first)); at->Valid(); at->Next()) row(view(at->key()), view(at->value()));
    require(at->status(), "scan");
  }

  std::unique_ptr<StateReader> freeze_state() const override {
    return std::make_unique<FrozenState>(*database_, handle(Family::state));
  }

  std::vector<std::optional<Bytes>> read_many(Family family,
                                              const std::vector<Bytes>& keys) const override {
    // One call for all keys: for adjacent ones RocksDB reads each file and block once.
    std::vector<rocksdb::Slice> slices;
    std::vector<std::size_t> places;
    const bool is_state = family == Family::state;
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (is_state && state_keys_.lacks(keys[i])) continue;
      slices.push_back(slice(keys[i]));
      places.push_back(i);
    }
    std::vector<std::optional<Bytes>> out(keys.size());
    if (slices.empty()) return out;
    std::vector<rocksdb::PinnableSlice> values(slices.size());
    std::vector<rocksdb::Status> statuses(slices.size());
    const bool is_sorted = std::is_sorted(keys.begin(), keys.end());
    database_->MultiGet(rocksdb::ReadOptions(), handle(family), slices.size(), slices.data(),
                        values.data(), statuses.data(), is_sorted);
    for (std::size_t i = 0; i < slices.size(); ++i) {
      if (statuses[i].IsNotFound()) {
        if (is_state) state_keys_.note_miss(keys[places[i]]);
        continue;
      }
      require(statuses[i], "read");
      out[places[i]] = to_bytes(view(values[i]));
    }
    return out;
  }

  void apply(const std::vector<StoreWrite>& batch) override { apply_rows(views(batch)); }

  void apply_rows(const std::vector<RowView>& rows) override {
    rocksdb::WriteBatch writes(size_of(rows));
    write(rows, writes);
  }

  /// Writes many rows to files, which RocksDB adds to the store atomically.
  void apply_and_flush(const std::vector<RowView>& rows) override {
    if (size_of(rows) < kFileBytesMin) {
      apply_rows(rows);
      return flush();
    }
    std::vector<rocksdb::IngestExternalFileArg> families;
    for (auto from = rows.begin(); from != rows.end();) {
      const Family family = from->family;
      const auto to = std::find_if(from, rows.end(),
                                   [family](const RowView& row) { return row.family != family; });
      families.push_back(write_files(family, {from, to}));
      from = to;
    }
    state_keys_.write(rows,
                      [&] { require(database_->IngestExternalFiles(families), "taking files"); });
    pace_merging();
  }

  void erase_range(Family family, BytesView first, BytesView end,
                   const std::vector<StoreWrite>& batch) override {
    rocksdb::WriteBatch writes;
    require(writes.DeleteRange(handle(family), slice(first), slice(end)), "write batch");
    write(views(batch), writes);
  }

  /// Blob files are filled in the order of writing, so erasing the oldest blocks leaves whole files
  /// without live blobs, which RocksDB deletes. Garbage collection of blobs would only copy live
  /// blobs out of files that are deleted soon anyway.
  void reclaim(Family family, BytesView first, BytesView end,
               std::atomic<bool>& cancelled) override {
    rocksdb::CompactRangeOptions options;
    options.canceled = &cancelled;
    options.exclusive_manual_compaction = false;
    options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
    const rocksdb::Slice from = slice(first);
    const rocksdb::Slice to = slice(end);
    const auto status = database_->CompactRange(
        options, handle(family), first.empty() ? nullptr : &from, end.empty() ? nullptr : &to);
    if (!status.IsIncomplete()) require(status, "compaction");  // incomplete: cancelled
  }

  /// Deletes whole files first, which costs nothing, then the remaining rows by a range tombstone.
  /// A compaction removes both.
  void clear(Family family) override {
    rocksdb::ColumnFamilyHandle* const all = handle(family);
    require(rocksdb::DeleteFilesInRange(database_.get(), all, nullptr, nullptr), "clear");
    const std::string last = last_key(family);
    if (last.empty()) return;
    require(database_->DeleteRange(rocksdb::WriteOptions(), all, rocksdb::Slice(), last), "clear");
    require(database_->Delete(rocksdb::WriteOptions(), all, last), "clear");
    require(database_->CompactRange(rocksdb::CompactRangeOptions(), all, nullptr, nullptr),
            "clear");
  }

  void flush() override { require(database_->FlushWAL(true), "sync"); }

 private:
  void pace_merging() {
    const int runs = std::max(
        {sorted_runs(Family::state), sorted_runs(Family::index), sorted_runs(Family::meta)});
    database_->GetDBOptions().rate_limiter->SetBytesPerSecond(merge_bytes_per_second(runs));
  }

  /// Counts runs as RocksDB does: each file of level 0, and each other level that has files.
  int sorted_runs(Family family) const {
    int out = 0;
    for (int level = 0; level < database_->NumberLevels(handle(family)); ++level) {
      std::string text;
      const std::string name = "rocksdb.num-files-at-level" + std::to_string(level);
      if (!database_->GetProperty(handle(family), name, &text)) continue;
      const int files = std::stoi(text);
      out += level == 0 ? files : std::min(files, 1);
    }
    return out;
  }

  /// Writes the rows of one family to files. Block rows get one file for each tag (chain.cpp).
  /// Their keys ascend with the height, so the files do not overlap older ones. RocksDB adds such
  /// files at the last level, where it does not merge them again, so a block is written once.
  /// Only the files of certificates overlap, because they also erase older ones.
  rocksdb::IngestExternalFileArg write_files(Family family, std::span<const RowView> rows) {
    rocksdb::IngestExternalFileArg out;
    out.column_family = handle(family);
    out.options.move_files = true;
    out.options.write_global_seqno = false;
    while (!rows.empty()) {
      const std::uint8_t kind = rows.front().key.front();
      const auto end = std::find_if(rows.begin(), rows.end(), [&](const RowView& row) {
        return family == Family::blocks && row.key.front() != kind;
      });
      const auto count = static_cast<std::size_t>(end - rows.begin());
      out.external_files.push_back(
          gathered_file(database_->GetName(), family, out.external_files.size()));
      write_file(out.external_files.back(), out.column_family, rows.first(count));
      rows = rows.subspan(count);
    }
    return out;
  }

  void write_file(const std::string& path, rocksdb::ColumnFamilyHandle* family,
                  std::span<const RowView> rows) {
    // Rows of the newest blocks are read soon, so they stay in the page cache.
    constexpr bool kLeavesPageCache = false;
    rocksdb::Options options = database_->GetOptions(family);
    options.bottommost_compression =
        rocksdb::kDisableCompressionOption;  // fast, like other new files
    rocksdb::SstFileWriter file(rocksdb::EnvOptions(), options, family, kLeavesPageCache);
    require(file.Open(path), "file");
    for (const RowView& row : rows) {
      require(row.value ? file.Put(slice(row.key), slice(*row.value)) : file.Delete(slice(row.key)),
              "file");
    }
    require(file.Finish(), "file");
  }

  /// Sorts the rows first: RocksDB searches the place of each row from that of the previous one,
  /// and the keys of many persons are in random order.
  void write(std::vector<RowView> rows, rocksdb::WriteBatch& writes) {
    const auto is_before = [](const RowView& a, const RowView& b) {
      return a.family != b.family ? a.family < b.family : KeyOrder{}(a.key, b.key);
    };
    if (!std::is_sorted(rows.begin(), rows.end(), is_before)) {
      std::stable_sort(rows.begin(), rows.end(), is_before);
    }
    for (const RowView& row : rows) {
      require(row.value ? writes.Put(handle(row.family), slice(row.key), slice(*row.value))
                        : writes.Delete(handle(row.family), slice(row.key)),
              "write batch");
    }
    state_keys_.write(
        rows, [&] { require(database_->Write(rocksdb::WriteOptions(), &writes), "write"); });
  }

  /// Empty if the family has no rows.
  std::string last_key(Family family) const {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    const std::unique_ptr<rocksdb::Iterator> row(database_->NewIterator(options, handle(family)));
    row->SeekToLast();
    require(row->status(), "scan");
    return row->Valid() ? row->key().ToString() : std::string();
  }

  rocksdb::ColumnFamilyHandle* handle(Family family) const {
    return handles_[static_cast<std::size_t>(family)];
  }

  std::unique_ptr<rocksdb::DB> database_;
  Handles handles_;
  mutable StoredKeys state_keys_{[this](const KeyRange& range, std::size_t limit) {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    options.fill_cache = false;
    return scan_rows(*database_, handle(Family::state), options, range, limit);
  }};
};

Error open_failed(const rocksdb::Status& status, const std::string& directory) {
  const Errc code = status.IsCorruption() ? Errc::store_corrupt : Errc::io_failed;
  const std::string next =
      status.IsCorruption() ? ". Move that folder away: the node gets the chain again" : "";
  return fail(code,
              "cannot open the chain store in " + directory + ": " + status.ToString() + next);
}

}  // namespace

Result<std::unique_ptr<KeyValueStore>> open_rocksdb_store(const std::string& directory,
                                                          Packing packing) {
  std::error_code error;
  std::filesystem::create_directories(directory, error);
  if (error) {
    return fail(Errc::io_failed, "cannot make the directory " + directory + ": " + error.message());
  }
  remove_gathered_files(directory);
  const auto cache = rocksdb::NewLRUCache(kBlockCacheBytes);
  // RocksDB requires the default family to be opened too. It stays empty.
  std::vector<rocksdb::ColumnFamilyDescriptor> families = {
      {rocksdb::kDefaultColumnFamilyName, rocksdb::ColumnFamilyOptions()}};
  for (std::size_t i = 0; i < kFamilyCount; ++i) {
    families.emplace_back(kFamilyNames[i], family_options(static_cast<Family>(i), packing, cache));
  }
  std::vector<rocksdb::ColumnFamilyHandle*> opened;
  rocksdb::DB* raw = nullptr;
  const rocksdb::Status status =
      rocksdb::DB::Open(database_options(), directory, families, &opened, &raw);
  if (!status.ok()) return open_failed(status, directory);
  std::unique_ptr<rocksdb::DB> database(raw);
  ASSERT(opened.size() == kFamilyCount + 1);
  database->DestroyColumnFamilyHandle(opened.front());
  if (packing == Packing::fast) merge_behind_blocks();
  RocksdbStore::Handles handles{};
  std::copy(opened.begin() + 1, opened.end(), handles.begin());
  return std::unique_ptr<KeyValueStore>(
      std::make_unique<RocksdbStore>(std::move(database), handles));
}

}  // namespace baolian::ledger
