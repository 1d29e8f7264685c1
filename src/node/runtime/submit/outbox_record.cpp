#include "node/runtime/submit/outbox_record.h"

#include "core/assert.h"
#include "crypto/hash.h"

namespace baolian::node {
namespace {

constexpr std::size_t kFrameBytes = 8;
constexpr std::uint32_t kRecordBytesMax = 512 * 1024;

std::uint32_t u32_at(BytesView bytes) {
  std::uint32_t out = 0;
  const auto read = Decoder(bytes).integer(out);
  ASSERT(read.has_value());
  return out;
}

/// The first record of `rest`, without length and checksum; empty if it is not intact. Length 0 is
/// invalid: a power cut can leave zeros, and the checksum of no bytes is zero.
BytesView whole_record(BytesView rest) {
  if (rest.size() < kFrameBytes) return {};
  const std::uint32_t length = u32_at(rest);
  if (length == 0 || length > kRecordBytesMax || rest.size() - kFrameBytes < length) return {};
  const BytesView body = rest.subspan(kFrameBytes, length);
  return crypto::crc32c(body) == u32_at(rest.subspan(4)) ? body : BytesView{};
}

/// OutboxRecord in version 1.
struct OutboxRecord1 {
  Version<1> version;
  PublicKey sender;
  Nonce nonce;
  TxId tx_id;
  TimeMs expires_at;
  std::vector<RequestId> request_ids;
  Bytes transaction;

  NAMED_FIELDS(OutboxRecord1, "OutboxRecord"){
      FIELD(sender, "member key"),
      FIELD(nonce, "of that key"),
      FIELD(tx_id, "H(body)"),
      FIELD(expires_at, "of the transaction, ms"),
      FIELD(request_ids, at_most(1000), "of its operations, in order"),
      FIELD(transaction, at_most(256 * 1024), "canonical signed transaction"),
  };
};

Result<OutboxRecord> decode_record(BytesView body) {
  if (body.front() != Version<1>::kValue) {
    TRY(OutboxRecord record, decode<OutboxRecord>(body));
    if (!record.contents.empty() && record.contents.size() != record.request_ids.size()) {
      return fail(Errc::not_canonical, "OutboxRecord.contents: one for each request id, or none");
    }
    return record;
  }
  TRY(OutboxRecord1 old, decode<OutboxRecord1>(body));
  OutboxRecord out;
  out.sender = old.sender;
  out.nonce = old.nonce;
  out.tx_id = old.tx_id;
  out.expires_at = old.expires_at;
  out.request_ids = std::move(old.request_ids);
  out.transaction = std::move(old.transaction);
  return out;
}

bool holds_record(BytesView rest) {
  for (; rest.size() > kFrameBytes; rest = rest.subspan(1)) {
    const std::uint8_t version = rest[kFrameBytes];
    const bool may_begin =  // avoids most checksums
        version == Version<1>::kValue || version == Version<2>::kValue;
    if (!may_begin) continue;
    const BytesView body = whole_record(rest);
    if (!body.empty() && decode_record(body).has_value()) return true;
  }
  return false;
}

}  // namespace

void append_framed(Bytes& out, const OutboxRecord& record) {
  const Bytes body = encode(record);
  Encoder encoder(out);
  encoder.integer(static_cast<std::uint32_t>(body.size()));
  encoder.integer(crypto::crc32c(body));
  encoder.raw(body);
}

OutboxExtent read_outbox(
    BytesView file,
    const std::function<void(std::size_t offset, Result<OutboxRecord> record)>& each) {
  BytesView rest = file;
  for (BytesView body = whole_record(rest); !body.empty(); body = whole_record(rest)) {
    each(file.size() - rest.size(), decode_record(body));
    rest = rest.subspan(kFrameBytes + body.size());
  }
  return {file.size() - rest.size(), !rest.empty() && holds_record(rest.subspan(1))};
}

}  // namespace baolian::node
