/// Framing and replay of the consensus log (RULES.md L4). Pure functions over bytes, so that the
/// real log file (wal.h) and the simulator's disk follow the same rules.
///
/// A log is a sequence of segments, numbered from 1. Each segment has a random 64-bit id, which is
/// part of its file name and of every record. Without access to the disk, nobody can craft a
/// transaction whose bytes replay would take for a record.
///
/// Records begin on 64-byte boundaries; integers are little-endian.
///
/// | offset | bytes | what |
/// |---|---|---|
/// | 0 | 4 | magic "BLG1" |
/// | 4 | 4 | length of the payload, at most 2^27 |
/// | 8 | 8 | seq: 1, 2, 3 ... through all segments |
/// | 16 | 8 | id of the segment |
/// | 24 | 8 | synced_upto: highest seq known durable when this record was written |
/// | 32 | 1 | type (consensus/log_record.h) |
/// | 33 | 3 | zeros |
/// | 36 | 4 | CRC-32C of the payload |
/// | 40 | 4 | CRC-32C of bytes 0..39 |
/// | 44 | length | payload |
/// | | 0..63 | zeros up to the next 64-byte boundary |
///
/// Worked example (tests/node/replica/wal_format_test.cpp decodes it): type boot (1), payload 61 62
/// 63, seq 1, segment id 0x1122334455667788, synced_upto 0:
///
///   424c4731 03000000 0100000000000000 8877665544332211 0000000000000000 01 000000 b73f4b36
///   0135f171 616263 and 17 zeros
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <vector>

#include "consensus/log_record.h"
#include "core/result.h"

namespace baolian::node {

inline constexpr std::size_t kLogAlignmentBytes = 64;
inline constexpr std::size_t kLogHeaderBytes = 44;
inline constexpr std::uint32_t kLogPayloadBytesMax = 1U << 27;

/// Place of a record in the log.
struct LogPosition {
  std::uint64_t seq = 0;
  std::uint64_t segment_id = 0;
  std::uint64_t synced_upto = 0;
};

/// Bytes that a payload of this size takes in a segment, padding included.
std::size_t framed_size_bytes(std::size_t payload_bytes);

/// Appends one framed record. Requires: out.size() is a multiple of 64, the record has a body, and
/// its payload is at most kLogPayloadBytesMax.
void append_frame(Bytes& out, const LogPosition& position, const consensus::LogRecord& record);

/// A segment read from the disk. The bytes must outlive the scan.
struct SegmentImage {
  std::uint64_t number = 0;  ///< 1, 2, 3 ...; from the file name
  std::uint64_t id = 0;      ///< random; from the file name
  BytesView bytes;
  /// All bytes from this offset on are zero, so the scan does not read them.
  std::size_t zeros_from = std::numeric_limits<std::size_t>::max();
};

/// One record in a segment. The payload refers to the segment's bytes.
struct LogFrame {
  LogPosition position;
  consensus::RecordType type{};
  BytesView payload;
  std::size_t end = 0;  ///< offset behind its padding; may be above the segment's size
};

/// Returns the record at this offset, or nothing if a CRC of header or payload is wrong or the
/// record belongs to another segment. Requires: offset <= segment.bytes.size().
std::optional<LogFrame> frame_at(const SegmentImage& segment, std::size_t offset);

/// Result of replay.
struct LogScan {
  std::vector<consensus::LogRecord> records;  ///< from the newest complete snapshot on, in order
  std::uint64_t last_seq = 0;                 ///< seq of the last record; 0 if there is none
  std::size_t first_segment = 0;              ///< index of the first segment that is still needed
  std::size_t end_segment = 0;                ///< index of the segment in which the log ends
  std::size_t end_offset = 0;  ///< end of the log in it; everything behind must be zeroed
  bool tail_is_clean = true;   ///< false: bytes other than zero follow the end
};

/// Searches every 64-byte boundary of all segments for records, so that a damaged length does not
/// hide later ones. Starts at the newest segment whose first record is a valid SNAPSHOT and ends
/// before the first missing seq.
///
/// Requires: segments ascending by number.
/// Returns: Errc::log_corrupt if a record is missing or damaged although a later valid record
/// proves that it was durable, or if the log starts after segment 1 without a valid snapshot. The
/// node must not vote then.
Result<LogScan> scan_log(std::span<const SegmentImage> segments);

}  // namespace baolian::node
