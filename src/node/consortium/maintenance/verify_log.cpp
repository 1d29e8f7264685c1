/// The part of verify_node() for the consensus log.
#include <fcntl.h>
#include <sys/file.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <optional>

#include "consensus/records.h"
#include "core/file.h"
#include "core/is_zero.h"
#include "node/consortium/maintenance/verify_parts.h"
#include "replica/log/wal_format.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;
using ledger::AuditReport;
using ledger::Damage;

/// A running node cuts its log from time to time, so a segment may vanish between listing and
/// reading.
constexpr int kAttemptsWhileInUse = 5;
constexpr std::size_t kNumberDigits = 10;
constexpr std::size_t kIdDigits = 16;

struct SegmentFile {
  std::string name;
  std::uint64_t number = 0;
  std::uint64_t id = 0;
  files::ZeroPaddedContent content;

  SegmentImage image() const { return {number, id, content.bytes(), content.zeros_from()}; }
};

/// `<number, 10 digits>-<id, 16 hex digits>.log` (wal.h).
std::optional<SegmentFile> parse_name(const std::string& name) {
  if (name.size() != kNumberDigits + 1 + kIdDigits + 4 || !name.ends_with(".log") ||
      name[kNumberDigits] != '-') {
    return std::nullopt;
  }
  SegmentFile out;
  out.name = name;
  const char* text = name.data();
  const char* id = text + kNumberDigits + 1;
  const auto number = std::from_chars(text, text + kNumberDigits, out.number);
  const auto hex = std::from_chars(id, id + kIdDigits, out.id, 16);
  const bool is_whole = number.ec == std::errc{} && number.ptr == text + kNumberDigits &&
                        hex.ec == std::errc{} && hex.ptr == id + kIdDigits;
  return is_whole ? std::optional(std::move(out)) : std::nullopt;
}

/// Reads the newest segment first. Records that it reports as durable are then certainly in the
/// older ones, which are read later.
Result<std::vector<SegmentFile>> read_segments(const std::string& directory) {
  std::vector<SegmentFile> out;
  TRY(const std::vector<std::string> names, files::names_in(directory, ".log"));
  for (const std::string& name : names) {
    if (auto segment = parse_name(name + ".log")) out.push_back(std::move(*segment));
  }
  std::sort(out.begin(), out.end(),
            [](const auto& a, const auto& b) { return a.number > b.number; });
  for (SegmentFile& segment : out) {
    TRY(segment.content, files::read_zero_padded(directory + "/" + segment.name));
  }
  std::reverse(out.begin(), out.end());
  return out;
}

bool is_zero_from(const files::ZeroPaddedContent& content, std::size_t offset) {
  const std::size_t end = content.zeros_from();
  return offset >= end || is_zero(content.bytes().subspan(offset, end - offset));
}

/// Checks every record and byte of a segment. `end`: the offset of the log's end, if it is in this
/// segment. Data behind it was never acknowledged.
void check_segment(const SegmentFile& file, std::optional<std::size_t> end, AuditReport& report) {
  const auto found_at = [&](std::size_t at, const char* what) {
    report.found(Damage::consensus_log, std::nullopt,
                 "log/" + file.name + " at byte " + std::to_string(at), what);
  };
  const SegmentImage image = file.image();
  std::size_t offset = 0;
  while (offset < image.bytes.size()) {
    if (end && offset >= *end) {
      if (is_zero_from(file.content, offset)) return;
      return report.remark("log/" + file.name + " ends at byte " + std::to_string(offset) +
                           " with an unfinished write: a crash leaves that, a clean stop does not");
    }
    const auto frame = frame_at(image, offset);
    if (!frame) break;
    const std::size_t padding = offset + kLogHeaderBytes + frame->payload.size();
    const std::size_t next = std::min(frame->end, image.bytes.size());
    if (!is_zero(image.bytes.subspan(padding, next - padding))) {
      found_at(padding, "the bytes that fill up a record are not zero");
    }
    report.advance();
    offset = next;
  }
  // A segment is closed before the next one begins, so only zeros may follow its last record.
  if (!is_zero_from(file.content, offset)) {
    found_at(offset, "neither a whole record nor zeros: its CRC or header is wrong");
  }
}

/// Returns false if a running node may have caused the findings and the check should be repeated.
bool verify_once(const std::string& directory, AuditReport& report, bool is_last_attempt) {
  auto segments = read_segments(directory);
  if (!segments) {
    if (!is_last_attempt) return false;
    report.begin("consensus log", 0);
    report.found(Damage::consensus_log, std::nullopt, "log/", segments.error().context);
    return true;
  }
  std::vector<SegmentImage> images;
  for (const SegmentFile& segment : *segments) images.push_back(segment.image());
  const auto scan = scan_log(images);
  if (!scan && !is_last_attempt) return false;
  report.begin("consensus log", scan ? scan->records.size() : 0);
  if (segments->empty()) {
    report.remark("there is no consensus log");
    return true;
  }
  const std::uint64_t before = report.damage_count();
  for (std::size_t i = scan ? scan->first_segment : 0; i < segments->size(); ++i) {
    const bool is_end = scan && i >= scan->end_segment;
    const std::size_t end = scan && i == scan->end_segment ? scan->end_offset : 0;
    check_segment((*segments)[i], is_end ? std::optional(end) : std::nullopt, report);
  }
  if (!scan && report.damage_count() == before) {
    report.found(Damage::consensus_log, std::nullopt, "log/", scan.error().context);
  }
  return true;
}

/// The height that a record proves to be executed or certified; 0: it is about no such height.
Height height_of(consensus::RecordType type, BytesView body) {
  using consensus::RecordType;
  if (type == RecordType::exec_sent) {
    const auto sent = decode<consensus::ExecSent>(body);
    return sent ? sent->vote.height : Height{};
  }
  if (type == RecordType::exec_cert) {
    const auto certified = decode<consensus::ExecCert>(body);
    return certified ? certified->certificate.vote.height : Height{};
  }
  if (type == RecordType::block) {
    const auto block = decode<consensus::SyncBlock>(body);
    return block ? block->certificate.vote.height : Height{};
  }
  if (type != RecordType::snapshot) return {};
  const auto snapshot = decode<consensus::Snapshot>(body);
  if (!snapshot) return {};
  Height out = snapshot->certified ? snapshot->certified->certificate.vote.height : Height{};
  for (const auto& entry : snapshot->entries)
    out = std::max(out, height_of(entry.type, entry.body));
  return out;
}

}  // namespace

Height newest_in_log(const std::string& directory) {
  for (int attempt = 0; attempt < kAttemptsWhileInUse; ++attempt) {
    const auto segments = read_segments(directory);
    if (!segments) continue;
    std::vector<SegmentImage> images;
    for (const SegmentFile& segment : *segments) images.push_back(segment.image());
    const auto scan = scan_log(images);
    if (!scan) continue;
    Height out;
    for (const auto& record : scan->records) {
      out = std::max(out, height_of(record.type, *record.body));
    }
    return out;
  }
  return {};
}

bool log_is_in_use(const std::string& directory) {
  const files::Descriptor lock(::open((directory + "/lock").c_str(), O_RDONLY | O_CLOEXEC));
  return lock.is_open() && ::flock(lock.value(), LOCK_SH | LOCK_NB) != 0;
}

void verify_log(const std::string& directory, LogUse use, AuditReport& report) {
  std::error_code error;
  if (!fs::is_directory(directory, error)) {
    report.begin("consensus log", 0);
    report.remark("there is no consensus log");
    return;
  }
  const int attempts = use == LogUse::in_use ? kAttemptsWhileInUse : 1;
  for (int attempt = 1; !verify_once(directory, report, attempt == attempts); ++attempt) {
  }
}

}  // namespace baolian::node
