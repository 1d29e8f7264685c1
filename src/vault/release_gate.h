/// Controls the release of data keys. A key leaves the custodian's vault only for a certified
/// release. The reader's vault accepts it only if it matches the commitment on the chain.
///
/// Custodian: prepare() makes the sealed wrap and stores it durably, before the release operation
/// names its hash. deliver() returns wrap and ciphertext only for the certified operation, and
/// always the same bytes. Reader: accept() checks all hashes.
#pragma once

#include "contracts/operations.h"
#include "core/codec.h"
#include "crypto/sealed_box.h"
#include "vault/certified_operation.h"
#include "vault/record_store.h"

namespace baolian::vault {

/// The message to the reader, sent over the mesh.
struct Delivery {
  Version<1> version;
  CertifiedOperation release;
  Bytes sealed_wrap;
  Bytes ciphertext;

  FIELDS(Delivery){
      FIELD(release, "the certified release"),
      FIELD(sealed_wrap, at_most(1024), "sealed box to the reader's vault"),
      FIELD(ciphertext, at_most(kRecordBytesMax + 64 * 1024), "the sealed record"),
  };
};

/// The chain's record of a grant.
struct GrantFacts {
  GrantId grant;
  contracts::RecordRef record;
  Commitment commitment;    ///< of this version, as registered
  EncryptionKey recipient;  ///< key of the reader's vault when the grant was made
};

class ReleaseGate {
 public:
  /// Store and key must outlive the gate.
  ReleaseGate(RecordStore& store, const crypto::EncryptionKeyRing& own_key)
      : store_(store), own_key_(own_key) {}

  struct Prepared {
    Hash wrap_hash;
    Hash ciphertext_hash;
  };
  /// Custodian: seals the data key for the grant's recipient and stores the wrap durably. Later
  /// calls return the same hashes.
  /// Returns: Errc::not_found if the record is not here; Errc::wrong_record_version if the stored
  /// record does not match the commitment on the chain; Errc::bad_public_key.
  Result<Prepared> prepare(const GrantFacts& grant);

  /// Custodian: returns what prepare() stored, if the release is certified.
  /// Returns: Errc::no_certified_release if the operation is not a certified and applied release of
  /// exactly this wrap and ciphertext; Errc::not_found if the wrap is gone (received or expired);
  /// Errc::io_failed.
  Result<Delivery> deliver(const CertifiedOperation& release, const GrantFacts& grant,
                           const TrustRoot& trust) const;

  /// Custodian: true if a wrap that prepare() made still exists.
  bool has_prepared(const GrantId& grant) const { return store_.has_outgoing(grant); }

  /// Reader: checks a delivery against the grant. The copy is for RecordStore::put_received().
  /// Returns: Errc::no_certified_release, Errc::cannot_open, Errc::bad_commitment or
  /// Errc::wrong_record_version if the delivery does not match the commitment (then submit a
  /// receive with result mismatch).
  Result<SealedRecord> accept(Delivery delivery, const GrantFacts& grant,
                              const TrustRoot& trust) const;

  /// Custodian: removes the wrap after it was received or has expired. If that fails, the grant
  /// stays in RecordStore::outgoing_grants(), and the next sweep tries again.
  void forget(const GrantId& grant) { static_cast<void>(store_.erase_outgoing(grant)); }

 private:
  RecordStore& store_;
  const crypto::EncryptionKeyRing& own_key_;
};

}  // namespace baolian::vault
