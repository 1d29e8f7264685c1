#include "node/runtime/submit/outbox.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <utility>

#include "core/assert.h"
#include "core/file.h"

namespace baolian::node {
namespace {

constexpr std::size_t kCompactionBytesMin = std::size_t{16} << 20;

/// Ends the process. After a failed write or sync the content of the disk is unknown, and a
/// transaction that is not durable must not be sent.
[[noreturn]] void die(const char* what) {
  std::fprintf(stderr, "baoliand: outbox: %s: %s; stopping\n", what, std::strerror(errno));
  std::abort();
}

std::string temporary_of(const std::string& path) { return path + ".new"; }

/// Replaces `path` durably by a file of these bytes. Returns its descriptor, positioned at the end.
Result<files::Descriptor> write_anew(const std::string& path, BytesView bytes) {
  const std::string temporary = temporary_of(path);
  files::Descriptor file(::open(temporary.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600));
  const bool whole =
      file.is_open() && files::write_all(file.value(), bytes) && ::fsync(file.value()) == 0;
  if (!whole || ::rename(temporary.c_str(), path.c_str()) != 0) {
    ::unlink(temporary.c_str());
    return fail(Errc::io_failed, "outbox: it cannot be written anew");
  }
  // The new file is now the outbox. Sync the directory before anything is appended: after a power
  // cut the old file could otherwise reappear without the new records.
  if (!files::sync_directory(files::directory_of(path))) die("cannot sync its directory");
  return file;
}

}  // namespace

Result<std::unique_ptr<Outbox>> Outbox::open(const std::string& path) {
  // A crash during compact() may have left an unfinished copy.
  if (::unlink(temporary_of(path).c_str()) != 0 && errno != ENOENT) {
    return fail(Errc::io_failed, "outbox: an unfinished copy cannot be removed");
  }
  const int fd = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0) return fail(Errc::io_failed, "outbox: cannot be opened");
  std::unique_ptr<Outbox> out(new Outbox(path));
  out->file_ = files::Descriptor(fd);
  TRY(files::sync_directory(files::directory_of(path)));
  TRY(const Bytes file, files::read_all(fd, path));
  std::optional<Error> bad;
  const OutboxExtent extent = read_outbox(file, [&](std::size_t, Result<OutboxRecord> record) {
    if (!record) {
      bad = fail(Errc::log_corrupt, "outbox: a record does not decode; restore the file");
      return;
    }
    out->index(*record);
    if (!record->transaction.empty()) out->from_file_.push_back(*std::move(record));
  });
  if (bad) return *std::move(bad);
  if (extent.is_damaged) {
    return fail(Errc::log_corrupt,
                "outbox: a record in the middle of the file is damaged; restore the file. Without "
                "it this node could sign a nonce twice");
  }
  // Only the last append can be torn. It was not sent, because sending follows the sync.
  const auto good = static_cast<off_t>(extent.whole_bytes);
  const bool is_torn = extent.whole_bytes < file.size();
  if (is_torn && (::ftruncate(fd, good) != 0 || ::fdatasync(fd) != 0)) {
    return fail(Errc::io_failed, "outbox: cannot be repaired");
  }
  if (::lseek(fd, good, SEEK_SET) < 0) return fail(Errc::io_failed, "outbox: cannot be used");
  out->size_bytes_ = extent.whole_bytes;
  return out;
}

void Outbox::index(const OutboxRecord& record) {
  const MutexLock lock(mutex_);
  const auto number = static_cast<std::uint32_t>(sent_.size());
  if (!record.request_ids.empty()) {
    sent_.push_back({record.tx_id, record.sender, record.nonce, record.expires_at});
  }
  for (std::size_t i = 0; i < record.request_ids.size(); ++i) {
    const RequestContent content =
        i < record.contents.size() ? record.contents[i] : RequestContent{};
    places_.emplace(record.request_ids[i], Place{number, static_cast<std::uint16_t>(i), content});
  }
  Nonce& next = next_nonces_[record.sender];
  next = std::max(next, record.nonce.next());
}

void Outbox::append(const std::vector<OutboxRecord>& records) {
  Bytes out;
  for (const auto& record : records) append_framed(out, record);
  if (!files::write_all(file_.value(), out)) die("cannot write");
  if (::fdatasync(file_.value()) != 0) die("cannot sync");
  size_bytes_ += out.size();
  for (const auto& record : records) index(record);
}

std::optional<OutboxPlace> Outbox::find(const RequestId& request) const {
  const MutexLock lock(mutex_);
  const auto found = places_.find(request);
  if (found == places_.end()) return std::nullopt;
  const Sent& sent = sent_[found->second.sent];
  return OutboxPlace{sent.tx_id,      sent.sender,          sent.nonce, found->second.op_index,
                     sent.expires_at, found->second.content};
}

std::vector<OutboxRecord> Outbox::take_unresolved() { return std::move(from_file_); }

Nonce Outbox::next_nonce(const PublicKey& sender) const {
  const auto found = next_nonces_.find(sender);
  return found == next_nonces_.end() ? Nonce{} : found->second;
}

bool Outbox::is_compaction_due() const {
  return size_bytes_ >= 2 * compact_bytes_ + kCompactionBytesMin;
}

Result<void> Outbox::compact(Limits limits) {
  ASSERT(limits.forgotten <= limits.settled);
  compact_bytes_ = size_bytes_;  // set first: after a failure wait for new growth
  TRY(const Bytes file, files::read_all(file_.value(), path_));
  Outbox fresh(path_);
  Bytes kept;
  bool all_decode = true;
  const OutboxExtent extent = read_outbox(file, [&](std::size_t, Result<OutboxRecord> record) {
    all_decode = all_decode && record.has_value();
    if (!record) return;
    if (record->expires_at < limits.settled) record->transaction.clear();
    if (record->expires_at < limits.forgotten) {
      record->request_ids.clear();
      record->contents.clear();
    }
    const bool is_newest = record->nonce.next() == next_nonce(record->sender);
    if (record->transaction.empty() && record->request_ids.empty() && !is_newest) return;
    append_framed(kept, *record);
    fresh.index(*record);
  });
  if (!all_decode || extent.whole_bytes != size_bytes_) {
    return fail(Errc::log_corrupt,
                "outbox: the file changed on the disk under this node; check it with `baolian "
                "audit verify-node`");
  }
  TRY(file_, write_anew(path_, kept));
  size_bytes_ = kept.size();
  compact_bytes_ = kept.size();
  const MutexLock lock(mutex_);
  sent_.swap(fresh.sent_);
  places_.swap(fresh.places_);
  return ok();
}

}  // namespace baolian::node
