/// Sealed records. A record is encrypted by secretstream under a random data key. The chain gets
/// only a salted commitment over the hashes of plaintext and ciphertext. Salt, plaintext hash and
/// data key travel in a sealed wrap.
///
/// secretstream does not commit to its key: one ciphertext may open to different texts under two
/// keys. Therefore the reader checks the ciphertext hash, the plaintext hash and the commitment
/// before it uses any byte.
#pragma once

#include "contracts/types.h"
#include "core/codec.h"
#include "core/ids.h"
#include "core/result.h"
#include "crypto/sealed_box.h"
#include "crypto/secret.h"

namespace baolian::vault {

inline constexpr std::size_t kRecordBytesMax = 64 * 1024 * 1024;

/// Content of a wrap: everything needed to decrypt the ciphertext. Secret.
struct WrapContent {
  Version<1> version;
  RecordId record;
  std::uint32_t record_version = 0;
  FixedBytes<struct DataKeyTag, 32> data_key;
  Salt salt;
  Hash plaintext_hash;

  FIELDS(WrapContent){
      FIELD(record, "record id"),
      FIELD(record_version, "record version, from 1"),
      FIELD(data_key, "key of the secretstream"),
      FIELD(salt, "salt of the commitment"),
      FIELD(plaintext_hash, "hash of the plaintext"),
  };
};

/// H("record" || record id || u32 version || salt || H(plaintext) || H(ciphertext)).
Commitment record_commitment(const contracts::RecordRef& record, const Salt& salt,
                             const Hash& plaintext_hash, const Hash& ciphertext_hash);

/// Associated data of the secretstream: record id, then u32 version little-endian.
Bytes associated_data(const contracts::RecordRef& record);

struct SealedRecord {
  contracts::RecordRef record;
  Bytes ciphertext;
  crypto::Secret wrap_content;  ///< canonical WrapContent
  Commitment commitment;
};

/// Seals `plaintext` under a fresh data key and salt.
/// Returns: Errc::limit_exceeded above kRecordBytesMax.
Result<SealedRecord> seal_record(const contracts::RecordRef& record, BytesView plaintext);

/// Checks a ciphertext against its commitment and wrap content without returning the plaintext.
/// Returns: Errc::bad_commitment if salt, hashes and commitment do not match;
/// Errc::wrong_record_version if the wrap belongs to another record or version; Errc::cannot_open
/// for a wrong key or unreadable wrap content.
Result<void> check_record(const contracts::RecordRef& record, const Commitment& commitment,
                          BytesView ciphertext, BytesView wrap_content);

/// Required to decrypt a record. Only RecordStore can make one, and its open() first checks that
/// the access is on the chain.
class PlaintextPermit {
  friend class RecordStore;
  PlaintextPermit() {}  // not defaulted: any caller could construct an aggregate
};

/// Makes the same checks and returns the plaintext. Returns: the errors of check_record().
Result<crypto::Secret> open_record(PlaintextPermit permit, const contracts::RecordRef& record,
                                   const Commitment& commitment, BytesView ciphertext,
                                   BytesView wrap_content);

/// H("wrap" || bytes): the hash by which a release identifies the sealed wrap. It identifies the
/// ciphertext by its plain hash, like the commitment.
Hash delivery_hash(BytesView bytes);

}  // namespace baolian::vault
