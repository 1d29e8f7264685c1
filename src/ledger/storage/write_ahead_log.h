/// Tells what a power failure leaves in RocksDB's write-ahead log from other damage. RocksDB
/// reports both as a wrong checksum.
#pragma once

#include <cstdint>
#include <string>

namespace baolian::ledger {

enum class LogDamage : std::uint8_t {
  none,  ///< also if the file ends inside its last record, or cannot be read
  /// Only zeros follow from inside a record on: the file grew, but its last pages did not reach the
  /// disk. No commit that had returned is in them.
  torn_tail,
  other,
};

/// Reads all logs of the database in this folder. Changes nothing.
LogDamage find_log_damage(const std::string& directory);

}  // namespace baolian::ledger
