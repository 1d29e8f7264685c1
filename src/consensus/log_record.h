/// Types of the records in the consensus log (L1-L4). Their structs are in records.h,
/// pbft/records.h and raft/messages.h. The node's WriteAheadLog (replica/log/wal.h) defines the
/// file: framing, CRC, group commit and segments.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string_view>

#include "core/bytes.h"

namespace baolian::consensus {

/// Numbers are part of the file format and never reused.
enum class RecordType : std::uint8_t {
  /// id of the log, counter of starts (L5)
  boot = 1,
  snapshot = 2,  ///< what a restart needs from older segments (L2)
  epoch = 3,
  view_enter = 4,
  pp_accept = 5,       ///< accepted pre-prepare with batch and bodies
  prepared = 6,        ///< prepared certificate and own COMMIT
  committed = 7,       ///< commit certificate
  exec_sent = 8,       ///< own EXEC: height, header hash, message bytes
  vc_sent = 9,         ///< own VIEW-CHANGE bytes
  exec_cert = 10,      ///< certificate of a height with its header
  block = 11,          ///< certified block that was fetched (J1)
  contradiction = 12,  ///< Equivocation against a validator (N8)
  stopped = 13,        ///< the replica stopped and never votes again, also after a restart
  raft_term = 14,      ///< Raft: term, and the own vote in it
  raft_entry = 15,     ///< Raft: entry; replaces an earlier one at its index
};
constexpr auto enum_names(RecordType) {
  return std::array<std::string_view, 16>{
      "",          "boot",      "snapshot", "epoch",     "view_enter", "pp_accept",     "prepared",
      "committed", "exec_sent", "vc_sent",  "exec_cert", "block",      "contradiction", "stopped",
      "raft_term", "raft_entry"};
}

struct LogRecord {
  RecordType type{};
  std::shared_ptr<const Bytes>
      /// canonical bytes of the struct for `type`
      body;
};

}  // namespace baolian::consensus
