/// What tables show of an operation without reading its block: one OperationRow for each operation
/// leaf, stored in pages (index_rows.h).
///
/// There is one row for each leaf, not for each log entry. A reading has entries in four logs or
/// more, so this takes at most a quarter of the rows, and an entry in a further log costs nothing
/// here. Keys ascend with the height, so new rows do not overlap old ones. The price is a second
/// read for each page of a log: one batch of ascending keys.
///
/// The ledger does not know the meaning of kinds and events. It keeps the two bytes after the
/// version byte of an event's body, from which the contracts name the outcome (the code of a
/// denial).
///
/// The rows depend on blocks alone, so --reindex and verify-node can make them again.
#pragma once

#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "ledger/transaction.h"

namespace baolian::ledger {

/// The limit of Receipt::events.
inline constexpr std::uint32_t kReceiptEventsMax = 32;

struct EventMark {
  std::uint16_t kind = 0;    ///< contracts/events.h
  std::uint16_t detail = 0;  ///< bytes 1 and 2 of the body, little-endian; 0 for a shorter one

  FIELDS(EventMark){
      FIELD(kind, "event kind"),
      FIELD(detail,
            "the two bytes after the version byte of the event's body, 0 for a shorter body; the "
            "code of a denial"),
  };
};

struct OperationRow {
  std::uint16_t kind = 0;  ///< of the operation; 0 for a transaction rejected as a whole
  ReceiptStatus status{};
  std::uint16_t code = 0;  ///< of the receipt
  PublicKey sender;        ///< key of a member, from which the institution follows
  std::vector<EventMark> events;

  FIELDS(OperationRow){
      FIELD(kind, "operation kind; 0 for a transaction rejected as a whole"),
      FIELD(status, "what became of the operation"),
      FIELD(code, "0, or why it was rejected"),
      FIELD(sender, "key that signed"),
      FIELD(events, at_most(kReceiptEventsMax), "events in order"),
  };
};

/// Makes the row of a leaf. Returns: codec errors if operation or receipt do not decode.
Result<OperationRow> operation_row(const OperationLeaf& leaf);

}  // namespace baolian::ledger
