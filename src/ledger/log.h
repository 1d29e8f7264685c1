/// Complete logs: append-only lists for which a window can be proved complete. The state has the
/// frontier of each log under `log/` || u8 kind || '/' || 32-byte id. The entries are index rows.
#pragma once

#include <string_view>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "ledger/merkle.h"

namespace baolian::ledger {

enum class LogKind : std::uint8_t {
  reads_of_record = 1,
  reads_of_subject = 2,      ///< SubjectId(care)
  reads_by_institution = 3,  ///< the reader's institution
  reads_at_institution = 4,  ///< the institution that keeps or holds the record
  denials_of_subject = 5,
  denials_by_institution = 6,
  consents_of_subject = 7,  ///< SubjectId(grantee's audience)
  claim = 8,                ///< all steps of one claim
  claims_of_insurer = 9,
  reports_of_institution = 10,
  payouts_of_insurer = 11,
  alarms = 12,  ///< id = zeros
};
constexpr auto enum_names(LogKind) {
  return std::array<std::string_view, 13>{"",
                                          "reads_of_record",
                                          "reads_of_subject",
                                          "reads_by_institution",
                                          "reads_at_institution",
                                          "denials_of_subject",
                                          "denials_by_institution",
                                          "consents_of_subject",
                                          "claim",
                                          "claims_of_insurer",
                                          "reports_of_institution",
                                          "payouts_of_insurer",
                                          "alarms"};
}

struct LogId {
  LogKind kind{LogKind::alarms};
  Hash id;

  friend auto operator<=>(const LogId&, const LogId&) = default;
  FIELDS(LogId){FIELD(kind, "which list"), FIELD(id, "of what")};
};

struct LogEntry {
  TimeMs time;  ///< block time; never decreases within a log
  Height height;
  std::uint32_t operation = 0;  ///< leaf index in the block's operations tree
  std::uint16_t line = 0;       ///< line within a batched operation, else 0
  Hash leaf_hash;               ///< operations_root leaf hash

  FIELDS(LogEntry){
      FIELD(time, "block time, ms; does not decrease"),
      FIELD(height, "block height"),
      FIELD(operation, "leaf index in the block's operations tree"),
      FIELD(line, "line within a batched operation, else 0"),
      FIELD(leaf_hash, "RFC 9162 leaf hash of the operation leaf"),
  };
};

/// An entry that a contract appends. It is written after the operation's receipt is final.
struct LogAppend {
  LogId log;
  std::uint16_t line = 0;
};

/// Prefix of the frontiers in the state. Only Chain::append() writes there, contracts never do.
inline constexpr std::string_view kLogStatePrefix = "log/";

/// Prefix, kind, '/', id.
inline constexpr std::size_t kLogStateKeyBytes = kLogStatePrefix.size() + 2 + Hash::kSize;
using LogStateKey = std::array<std::uint8_t, kLogStateKeyBytes>;
/// The state key of a log's frontier (canonical Frontier).
LogStateKey log_state_key(const LogId& log);

}  // namespace baolian::ledger
