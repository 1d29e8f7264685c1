#include "vault/envelope.h"

#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "crypto/secretstream.h"

namespace baolian::vault {
namespace {

/// The decoded content of a wrap. The destructor wipes it, so that no copy of a data key stays on
/// the stack.
struct OpenWrap {
  WrapContent content;

  OpenWrap() = default;
  OpenWrap(const OpenWrap&) = delete;
  OpenWrap& operator=(const OpenWrap&) = delete;
  ~OpenWrap() {
    crypto::wipe(content.data_key.bytes);
    crypto::wipe(content.salt.bytes);
    crypto::wipe(content.plaintext_hash.bytes);
  }
};

/// Larger than the canonical content. A buffer that grows while encoding would leave copies of the
/// key in freed memory.
constexpr std::size_t kWrapBytesMax = 256;

Result<crypto::Secret> decrypt_record(const contracts::RecordRef& record,
                                      const Commitment& commitment, BytesView ciphertext,
                                      BytesView wrap_content) {
  OpenWrap wrap;
  WrapContent& content = wrap.content;
  Decoder decoder(wrap_content);
  if (!decoder.value(content) || !decoder.finish()) {
    return fail(Errc::cannot_open, "the wrap has no readable content; ask for it again");
  }
  if (content.record != record.record || content.record_version != record.version) {
    return fail(Errc::wrong_record_version, "the wrap is of another record or version");
  }
  const Commitment made =
      record_commitment(record, content.salt, content.plaintext_hash, crypto::digest(ciphertext));
  if (made != commitment) {
    return fail(Errc::bad_commitment,
                "salt, plaintext hash or ciphertext do not make the commitment on the chain");
  }
  const auto key = crypto::Secret::copy_of(content.data_key.view());
  TRY(crypto::Secret plaintext, crypto::decrypt_stream(key, associated_data(record), ciphertext));
  // secretstream does not commit to its key, so another key may open this ciphertext to another
  // text. Only this check detects it.
  if (crypto::digest(plaintext.view()) != content.plaintext_hash) {
    return fail(Errc::bad_commitment, "the opened text is not the one that was committed to");
  }
  return plaintext;
}

}  // namespace

Commitment record_commitment(const contracts::RecordRef& record, const Salt& salt,
                             const Hash& plaintext_hash, const Hash& ciphertext_hash) {
  const Hash hash = crypto::hash_in_domain(
      crypto::domain::kRecord,
      {associated_data(record), salt.view(), plaintext_hash.view(), ciphertext_hash.view()});
  return Commitment::from(hash.view());
}

Bytes associated_data(const contracts::RecordRef& record) {
  Bytes out = to_bytes(record.record.view());
  Encoder(out).integer(record.version);
  return out;
}

Result<SealedRecord> seal_record(const contracts::RecordRef& record, BytesView plaintext) {
  if (plaintext.size() > kRecordBytesMax) {
    return fail(Errc::limit_exceeded, "a record holds at most 64 MiB; split the document");
  }
  OpenWrap wrap;
  WrapContent& content = wrap.content;
  content.record = record.record;
  content.record_version = record.version;
  crypto::fill_random(content.data_key.bytes);
  content.salt = crypto::new_salt();
  content.plaintext_hash = crypto::digest(plaintext);

  SealedRecord out;
  out.record = record;
  const auto key = crypto::Secret::copy_of(content.data_key.view());
  out.ciphertext = crypto::encrypt_stream(key, associated_data(record), plaintext);
  out.commitment = record_commitment(record, content.salt, content.plaintext_hash,
                                     crypto::digest(out.ciphertext));
  Bytes encoded;
  encoded.reserve(kWrapBytesMax);
  Encoder(encoded).value(content);
  ASSERT(encoded.size() <= kWrapBytesMax);
  out.wrap_content = crypto::Secret::copy_of(encoded);
  crypto::wipe(encoded);
  return out;
}

Result<void> check_record(const contracts::RecordRef& record, const Commitment& commitment,
                          BytesView ciphertext, BytesView wrap_content) {
  TRY(const crypto::Secret plaintext, decrypt_record(record, commitment, ciphertext, wrap_content));
  return ok();
}

Result<crypto::Secret> open_record(PlaintextPermit /*permit*/, const contracts::RecordRef& record,
                                   const Commitment& commitment, BytesView ciphertext,
                                   BytesView wrap_content) {
  return decrypt_record(record, commitment, ciphertext, wrap_content);
}

Hash delivery_hash(BytesView bytes) {
  return crypto::hash_in_domain(crypto::domain::kWrap, {bytes});
}

}  // namespace baolian::vault
