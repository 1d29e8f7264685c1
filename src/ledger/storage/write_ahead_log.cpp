#include "ledger/storage/write_ahead_log.h"

#include <algorithm>
#include <bit>

#include "core/file.h"
#include "crypto/hash.h"

namespace baolian::ledger {
namespace {

// RocksDB's db/log_format.h: blocks of records, each with checksum (4 bytes), length (2) and type.
constexpr std::size_t kLogBlockBytes = 32'768;
constexpr std::size_t kLogHeaderBytes = 7;
constexpr std::uint32_t kChecksumMask = 0xa282'ead8;
constexpr std::size_t kSectorBytes = 512;
/// A damaged record may end with a few zeros of its own.
constexpr std::size_t kTornZerosMin = 8;

std::uint32_t log_number(BytesView bytes) {
  std::uint32_t out = 0;
  for (std::size_t i = 0; i < bytes.size(); ++i) out |= std::uint32_t{bytes[i]} << (8 * i);
  return out;
}

/// `zeros_from`: all bytes from there on are zero.
LogDamage damage_of_log(BytesView log, std::size_t zeros_from) {
  for (std::size_t at = 0; at + kLogHeaderBytes <= log.size();) {
    if (at >= zeros_from) return LogDamage::torn_tail;
    const std::size_t left_in_block = kLogBlockBytes - at % kLogBlockBytes;
    if (left_in_block < kLogHeaderBytes) {
      at += left_in_block;
      continue;
    }
    const std::size_t end = at + kLogHeaderBytes + log_number(log.subspan(at + 4, 2));
    if (end - at > left_in_block) return LogDamage::other;
    if (end > log.size()) break;
    const std::size_t type_at = at + kLogHeaderBytes - 1;
    const std::uint32_t checksum = crypto::crc32c(log.subspan(type_at, end - type_at));
    if (std::rotr(checksum, 15) + kChecksumMask != log_number(log.subspan(at, 4))) {
      const bool is_torn =
          zeros_from + kTornZerosMin <= end || (zeros_from < end && zeros_from % kSectorBytes == 0);
      return is_torn ? LogDamage::torn_tail : LogDamage::other;
    }
    at = end;
  }
  return LogDamage::none;
}

}  // namespace

LogDamage find_log_damage(const std::string& directory) {
  auto names = files::names_in(directory, ".log");
  if (!names) return LogDamage::none;
  std::ranges::sort(*names, {}, [](const std::string& one) { return std::pair(one.size(), one); });
  LogDamage out = LogDamage::none;
  for (const std::string& name : *names) {
    const auto log =
        files::read_file(std::string(directory).append("/").append(name).append(".log"));
    if (!log) return LogDamage::none;
    std::size_t zeros_from = log->size();
    while (zeros_from > 0 && (*log)[zeros_from - 1] == 0) --zeros_from;
    if (zeros_from == 0) continue;
    // Records in a newer log show that the zeros are not the end.
    if (out != LogDamage::none) return LogDamage::other;
    out = damage_of_log(*log, zeros_from);
  }
  return out;
}

}  // namespace baolian::ledger
