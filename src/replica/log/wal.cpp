#include "replica/log/wal.h"

#include <fcntl.h>
#include <spdlog/spdlog.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <deque>
#include <filesystem>
#include <mutex>
#include <optional>
#include <thread>
#include <variant>

#include "core/file.h"
#include "core/thread_name.h"
#include "crypto/random.h"
#include "replica/log/wal_format.h"

namespace baolian::node {

namespace {

namespace fs = std::filesystem;
using consensus::LogRecord;

[[noreturn]] void die(const char* what, const std::string& path) {
  const int error = errno;
  spdlog::critical("consensus log: {} {} failed: {}; the node ends. {}", what, path,
                   std::strerror(error),
                   error == ENOSPC ? "Free some space and start it again: nothing is lost"
                                   : "Check the disk, then start it again");
  std::abort();
}

struct Segment {
  std::uint64_t number = 0;
  std::uint64_t id = 0;
  std::string path;
};

std::string segment_name(std::uint64_t number, std::uint64_t id) {
  char name[40];
  std::snprintf(name, sizeof name, "%010llu-%016llx.log", static_cast<unsigned long long>(number),
                static_cast<unsigned long long>(id));
  return name;
}

/// Parses number and id from a segment's file name; nullopt for any other file.
std::optional<Segment> parse_segment_name(const fs::path& path) {
  const std::string name = path.filename().string();
  unsigned long long number = 0;
  unsigned long long id = 0;
  if (name.size() != 31 || std::sscanf(name.c_str(), "%10llu-%16llx.log", &number, &id) != 2) {
    return std::nullopt;
  }
  if (segment_name(number, id) != name) return std::nullopt;
  return Segment{number, id, path.string()};
}

void write_at(int fd, BytesView bytes, std::size_t offset, const std::string& path) {
  if (!files::write_all_at(fd, bytes, offset)) die("writing", path);
}

/// The name of a segment file until its content is durable.
std::string temporary_name(const std::string& path) { return path + ".new"; }

files::Descriptor create_zeros(const std::string& path, std::size_t size) {
  files::Descriptor out(::open(path.c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!out.is_open()) die("creating", path);
  const int allocated = size == 0 ? 0 : ::posix_fallocate(out.value(), 0, static_cast<off_t>(size));
  if (allocated != 0) {
    errno = allocated;
    die("preallocating", path);
  }
  return out;
}

/// Makes the file durable under its right name.
void finish_file(const files::Descriptor& file, const std::string& path) {
  const std::string temporary = temporary_name(path);
  if (::fsync(file.value()) != 0) die("fsync of", temporary);
  if (::rename(temporary.c_str(), path.c_str()) != 0) die("renaming", temporary);
}

void sync_directory(const std::string& directory) {
  if (!files::sync_directory(directory)) die("fsync of directory", directory);
}

struct AppendItem {
  PersistId id;
  std::vector<LogRecord> records;
};
using Item = std::variant<AppendItem, LogRecord>;

/// No message waits for COMMITTED, and EXEC_SENT usually follows it within this time (RULES.md N6).
constexpr std::chrono::milliseconds kDecisionWait{10};
constexpr std::size_t kZerosAheadBytes = 64 * 1024;

bool has_only_decisions(const std::deque<Item>& queue) {
  return std::ranges::all_of(queue, [](const Item& item) {
    const auto* const append = std::get_if<AppendItem>(&item);
    return append != nullptr && append->records.size() == 1 &&
           append->records.front().type == consensus::RecordType::committed;
  });
}

}  // namespace

/// The state of the log thread. Other threads share only the members under the mutex.
struct LogFile::State {
  Config config;
  std::atomic<std::uint64_t> syncs = 0;
  files::Descriptor lock;

  // Shared with the core thread, under the mutex.
  std::mutex mutex;
  std::condition_variable wake;
  std::deque<Item> queue;
  bool closing = false;

  // Used by the log thread only.
  std::vector<Segment> segments;  ///< the last one is written to
  files::Descriptor file;
  std::size_t file_bytes = 0;
  std::size_t offset = 0;
  std::size_t written_end = 0;  ///< of the file's blocks that have been written once
  std::uint64_t last_seq = 0;
  std::uint64_t synced_upto = 0;
  BootRecord boot;
  Bytes buffer;
  std::vector<PersistId> waiting;  ///< durable with the next sync
  std::thread thread;

  void enqueue(Item item);
  void open_segment(std::size_t content_bytes);
  void put(const LogRecord& record);
  void sync();
  void carry_out(AppendItem item);
  void carry_out(const LogRecord& snapshot);
  void run();
  Result<void> replay(Replayed& replayed);
  Result<void> write_again(const LogScan& scan,
                           const std::vector<files::ZeroPaddedContent>& contents);
  Result<void> begin_run(Replayed& replayed);
  LogRecord boot_record() const;
  void remove_before(std::size_t index);
};

/// Creates the next segment and continues there. Requires: the buffer is written, because its
/// records belong to the previous segment.
void LogFile::State::open_segment(std::size_t content_bytes) {
  ASSERT(buffer.empty());
  Segment next;
  next.number = segments.empty() ? 1 : segments.back().number + 1;
  next.id = crypto::random_number();
  next.path = config.directory + "/" + segment_name(next.number, next.id);
  file_bytes = std::max(config.segment_bytes, content_bytes);
  file = create_zeros(temporary_name(next.path), file_bytes);
  finish_file(file, next.path);
  sync_directory(config.directory);
  segments.push_back(next);
  offset = written_end = 0;
}

void LogFile::State::put(const LogRecord& record) {
  const std::size_t size = framed_size_bytes(record.body->size());
  if (segments.empty() || offset + buffer.size() + size > file_bytes) {
    // Records in the full segment must reach the disk before those in the next one.
    if (!segments.empty()) sync();
    open_segment(size);
  }
  append_frame(buffer, {++last_seq, segments.back().id, synced_upto}, record);
}

/// Writes the buffer and makes all records durable.
void LogFile::State::sync() {
  if (!buffer.empty()) write_at(file.value(), buffer, offset, segments.back().path);
  offset += buffer.size();
  // The first write to a preallocated block also costs a sync of the file system's metadata.
  if (!buffer.empty() && buffer.size() < kZerosAheadBytes / 8 && offset > written_end) {
    written_end = std::min(offset + kZerosAheadBytes, file_bytes);
    write_at(file.value(), Bytes(written_end - offset), offset, segments.back().path);
  }
  buffer.clear();
  if (!segments.empty() && ::fdatasync(file.value()) != 0) {
    die("fdatasync of", segments.back().path);
  }
  synced_upto = last_seq;
  ++syncs;
}

void LogFile::State::carry_out(AppendItem item) {
  for (const LogRecord& record : item.records) put(record);
  waiting.push_back(item.id);
}

void LogFile::State::carry_out(const LogRecord& snapshot) {
  sync();
  const LogRecord run = boot_record();
  const std::size_t run_at = framed_size_bytes(snapshot.body->size());
  open_segment(run_at + framed_size_bytes(run.body->size()));
  const Segment& next = segments.back();
  // Write BOOT first. A power failure may keep any part of the unsynced data, and replay takes a
  // log with a snapshot but without BOOT for a manipulated one. Without the snapshot, replay uses
  // the old segments.
  Bytes frame;
  append_frame(frame, {last_seq + 2, next.id, synced_upto}, run);
  write_at(file.value(), frame, run_at, next.path);
  offset = run_at + frame.size();
  sync();
  frame.clear();
  append_frame(frame, {last_seq + 1, next.id, synced_upto}, snapshot);
  write_at(file.value(), frame, 0, next.path);
  last_seq += 2;
  sync();
  remove_before(segments.size() - 1);
}

/// Removes the segments before this index, oldest first, so that after a crash the rest still
/// begins with a snapshot.
void LogFile::State::remove_before(std::size_t index) {
  if (index == 0) return;
  for (std::size_t i = 0; i < index; ++i) {
    if (::unlink(segments[i].path.c_str()) != 0) die("removing", segments[i].path);
  }
  segments.erase(segments.begin(), segments.begin() + static_cast<std::ptrdiff_t>(index));
  sync_directory(config.directory);
}

void LogFile::State::run() {
  for (;;) {
    std::deque<Item> work;
    {
      std::unique_lock hold(mutex);
      wake.wait(hold, [this] { return closing || !queue.empty(); });
      if (queue.empty()) return;
      wake.wait_for(hold, kDecisionWait, [this] { return closing || !has_only_decisions(queue); });
      work.swap(queue);
    }
    for (Item& item : work) {
      std::visit([this](auto&& one) { carry_out(std::move(one)); }, std::move(item));
    }
    sync();
    for (const PersistId id : waiting) config.on_durable(id);
    waiting.clear();
  }
}

Result<void> LogFile::State::replay(Replayed& replayed) {
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(config.directory, error)) {
    if (entry.path().extension() == ".new") {
      fs::remove(entry.path(), error);  // its records never counted
      continue;
    }
    if (auto segment = parse_segment_name(entry.path())) segments.push_back(std::move(*segment));
  }
  if (error) return fail(Errc::io_failed, "cannot list the log directory " + config.directory);
  std::sort(segments.begin(), segments.end(),
            [](const Segment& a, const Segment& b) { return a.number < b.number; });
  std::vector<files::ZeroPaddedContent> contents;
  std::vector<SegmentImage> images;
  // A gap in the segment numbers alone is no error: after a crash, removed files may reappear in
  // any order. scan_log finds a gap in the records.
  for (const Segment& segment : segments) {
    TRY(auto content, files::read_zero_padded(segment.path));
    images.push_back({segment.number, segment.id, content.bytes(), content.zeros_from()});
    contents.push_back(std::move(content));  // the bytes stay in their place
  }
  TRY(LogScan scan, scan_log(images));
  last_seq = synced_upto = scan.last_seq;
  replayed.records = std::move(scan.records);
  return segments.empty() ? ok() : write_again(scan, contents);
}

/// Ends the log where replay ended, and writes the segments that count to new files. If a sync
/// failed in an earlier run, the system may take pages for written that are not on the disk.
/// Syncing the old files would then do nothing, and a power failure could remove votes that this
/// run has sent.
Result<void> LogFile::State::write_again(const LogScan& scan,
                                         const std::vector<files::ZeroPaddedContent>& contents) {
  std::size_t needed = 0;
  for (std::size_t i = scan.first_segment; i <= scan.end_segment; ++i) {
    needed += contents[i].bytes().size();
  }
  std::error_code error;
  if (const auto space = fs::space(config.directory, error); !error && space.available < needed) {
    return fail(Errc::disk_full, "the consensus log needs " + std::to_string((needed >> 20) + 1) +
                                     " MiB of free disk space for the start");
  }
  for (std::size_t i = segments.size(); i-- > scan.end_segment + 1;) {
    if (::unlink(segments[i].path.c_str()) != 0) die("removing", segments[i].path);
  }
  segments.resize(scan.end_segment + 1);
  for (std::size_t i = scan.first_segment; i < segments.size(); ++i) {
    const std::string& path = segments[i].path;
    const BytesView bytes = contents[i].bytes();
    // A truncated file (copied by hand) may end inside a record; round down to a boundary.
    file_bytes = bytes.size() / kLogAlignmentBytes * kLogAlignmentBytes;
    const std::size_t end = i == scan.end_segment ? scan.end_offset : contents[i].zeros_from();
    offset = std::min(end, file_bytes);
    file = create_zeros(temporary_name(path), file_bytes);
    write_at(file.value(), bytes.first(offset), 0, path);
    finish_file(file, path);
  }
  sync_directory(config.directory);
  remove_before(scan.first_segment);
  return ok();
}

LogRecord LogFile::State::boot_record() const {
  return {consensus::RecordType::boot, std::make_shared<const Bytes>(encode(boot))};
}

/// Removes the BOOT records from the replayed ones and makes the BOOT record of this run durable.
Result<void> LogFile::State::begin_run(Replayed& replayed) {
  std::vector<LogRecord> rest;
  for (LogRecord& record : replayed.records) {
    if (record.type != consensus::RecordType::boot) {
      rest.push_back(std::move(record));
      continue;
    }
    TRY(boot, decode<BootRecord>(*record.body));
  }
  replayed.records = std::move(rest);
  if (boot.boot_counter == 0) {
    if (!replayed.records.empty()) {
      return fail(Errc::log_corrupt,
                  "the consensus log has records but no BOOT; do not vote with this log");
    }
    boot.incarnation = crypto::random_number();
  }
  ++boot.boot_counter;
  put(boot_record());
  sync();
  replayed.boot = boot;
  return ok();
}

LogFile::LogFile(std::unique_ptr<State> state) : state_(std::move(state)) {
  state_->thread = std::thread([state = state_.get()] {
    name_thread("log");
    state->run();
  });
}

Result<std::unique_ptr<LogFile>> LogFile::open(Config config, Replayed& replayed) {
  ASSERT(config.on_durable != nullptr);
  auto state = std::make_unique<State>();
  state->config = std::move(config);
  const std::string& directory = state->config.directory;
  std::error_code error;
  const bool made = fs::create_directory(directory, error);
  if (error) return fail(Errc::io_failed, "cannot make the log directory " + directory);
  if (made) sync_directory(fs::path(directory).parent_path().string());
  state->lock =
      files::Descriptor(::open((directory + "/lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!state->lock.is_open()) {
    return fail(Errc::io_failed, "cannot write in the log directory " + directory);
  }
  if (::flock(state->lock.value(), LOCK_EX | LOCK_NB) != 0) {
    return fail(Errc::already_exists,
                "another process uses the log directory " + directory + "; stop it first");
  }
  TRY(state->replay(replayed));
  TRY(state->begin_run(replayed));
  return std::unique_ptr<LogFile>(new LogFile(std::move(state)));
}

LogFile::~LogFile() {
  {
    const std::lock_guard hold(state_->mutex);
    state_->closing = true;
  }
  state_->wake.notify_one();
  state_->thread.join();
}

void LogFile::State::enqueue(Item item) {
  {
    const std::lock_guard hold(mutex);
    queue.push_back(std::move(item));
  }
  wake.notify_one();
}

void LogFile::append(PersistId id, std::vector<LogRecord> records) {
  state_->enqueue(AppendItem{id, std::move(records)});
}

void LogFile::cut(LogRecord snapshot) {
  ASSERT(snapshot.type == consensus::RecordType::snapshot && snapshot.body != nullptr);
  state_->enqueue(std::move(snapshot));
}

std::uint64_t LogFile::sync_count() const { return state_->syncs; }

}  // namespace baolian::node
