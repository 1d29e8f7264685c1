/// Format of the outbox file: a sequence of {u32 length, u32 crc32c, canonical OutboxRecord},
/// integers little-endian, the checksum over the record. Records of version 1 can be read too.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"

namespace baolian::node {

/// A keyed hash of the request made under a request id (Submitter::begin_request); zeros if the
/// caller declared none.
using RequestContent = FixedBytes<struct RequestContentTag, 16>;

struct OutboxRecord {
  Version<2> version;
  PublicKey sender;
  Nonce nonce;
  TxId tx_id;
  TimeMs expires_at;
  std::vector<RequestId> request_ids;  ///< of its operations, in order; empty once dropped
  /// One per request id, or empty. Records of version 1 have none.
  std::vector<RequestContent> contents;
  Bytes transaction;  ///< canonical signed transaction; empty once dropped

  FIELDS(OutboxRecord){
      FIELD(sender, "member key"),
      FIELD(nonce, "of that key"),
      FIELD(tx_id, "H(body)"),
      FIELD(expires_at, "of the transaction, ms"),
      FIELD(request_ids, at_most(1000), "of its operations, in order; none once forgotten"),
      FIELD(contents, at_most(1000), "keyed hashes of what was asked under them; none if unknown"),
      FIELD(transaction, at_most(256 * 1024),
            "canonical signed transaction; empty once it is settled"),
  };
};

/// Appends length, checksum and record.
void append_framed(Bytes& out, const OutboxRecord& record);

/// How much of a file consists of intact records.
struct OutboxExtent {
  std::size_t whole_bytes = 0;
  /// Intact records follow after invalid bytes. The file is then damaged and not only incomplete.
  bool is_damaged = false;
};
/// Calls `each` with the offset and content of every intact record, up to the first invalid one. A
/// record whose checksum matches but which does not decode is passed as an error.
OutboxExtent read_outbox(
    BytesView file,
    const std::function<void(std::size_t offset, Result<OutboxRecord> record)>& each);

}  // namespace baolian::node
