/// The sealed records on one institution's disk: its own records and copies that it received.
///
/// Every file is written under a temporary name, fsynced and linked; then its directory is fsynced.
/// Layout:
///
/// | file | content |
/// |---|---|
/// | records/RECORD.VERSION.sealed | ciphertext |
/// | records/RECORD.VERSION.key | u16 key number, then the record's wrap content, encrypted |
/// | records/RECORD.VERSION.erased | empty: the two files were destroyed, and are not lost |
/// | outgoing/GRANT.wrap | sealed wrap of a release, kept until the reader has received it |
///
/// The key is written before the ciphertext, so a record exists if its ciphertext exists.
///
/// Keys are separate small files and not in RocksDB, whose old files would keep them after an
/// erasure.
/// Threads: safe for concurrent use. If two threads write the same name, the first bytes stay.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/secret.h"
#include "vault/certified_operation.h"
#include "vault/envelope.h"
#include "vault/storage_keys.h"

namespace baolian::vault {

/// Proves that an access was recorded on the chain before the record is opened.
struct RecordedAccess {
  /// A records.read, or the records.receive for a request that was granted.
  const CertifiedOperation& operation;
  InstitutionId reader;  ///< the institution of this vault
  TrustRoot trust;
};

/// Parses RECORD.VERSION, the names of files in records/.
std::optional<contracts::RecordRef> record_of_file(const std::string& name);

/// Whether a record has a marker and no ciphertext. `stem`: its path up to the version.
bool is_destroyed_at(const std::string& stem);

class RecordStore {
 public:
  /// `keys` encrypt the data keys on the disk. The parent of `directory` must exist. Removes
  /// incomplete wraps left by a crash, so open only one store per directory at a time. Returns:
  /// Errc::io_failed.
  static Result<RecordStore> open(std::string directory, StorageKeys keys);

  /// Stores a record durably. Returns: Errc::already_exists, Errc::io_failed.
  Result<void> put(const SealedRecord& record) { return put({&record, 1}); }
  /// The same for several, which share their syncs.
  Result<void> put(std::span<const SealedRecord> records);
  /// Stores received copies durably. Storing the same copy again succeeds; a damaged one is
  /// replaced. The caller has checked the copies against their commitments on the chain.
  /// Returns: Errc::io_failed.
  Result<void> put_received(std::span<const SealedRecord> records);

  /// Writes the marker and removes ciphertext and key, durably. Can be repeated after a crash. Only
  /// put_received() brings the version back. Returns: Errc::io_failed.
  Result<void> destroy(const contracts::RecordRef& record);
  bool is_destroyed(const contracts::RecordRef& record) const;

  bool contains(const contracts::RecordRef& record) const;
  /// Of the sealed record; 0 if it is not here.
  std::uint64_t size_of(const contracts::RecordRef& record) const;
  /// Returns: Errc::not_found, Errc::io_failed.
  Result<Bytes> ciphertext(const contracts::RecordRef& record) const;
  /// Checks that the stored record is the one that was registered. Returns no plaintext.
  /// Returns: Errc::not_found; Errc::vault_corrupt if the key file is truncated; Errc::cannot_open
  /// for changed bytes or another key; Errc::io_failed; the errors of check_record().
  Result<void> check(const contracts::RecordRef& record, const Commitment& commitment) const;

  /// Decrypts the record for an access that is on the chain. No other function returns plaintext.
  /// Returns: Errc::no_certified_release if the access is not certified, was rejected or denied, or
  /// concerns another record, version or institution; the errors of check().
  Result<crypto::Secret> open(const contracts::RecordRef& record, const Commitment& commitment,
                              const RecordedAccess& access) const;

  /// A record's data key, sealed for a reader's vault, and the hash of its ciphertext.
  struct SealedWrap {
    Bytes wrap;
    Hash ciphertext_hash;
  };
  /// Returns: Errc::not_found; Errc::wrong_record_version if the stored record is not the one that
  /// was registered; Errc::bad_public_key.
  Result<SealedWrap> seal_wrap(const contracts::RecordRef& record, const Commitment& commitment,
                               const EncryptionKey& reader) const;

  /// Stores the sealed wrap of a release durably. Returns the stored wrap: an earlier one if the
  /// grant already has one.
  Result<Bytes> put_outgoing(const GrantId& grant, BytesView sealed_wrap);
  /// Returns: Errc::not_found, Errc::io_failed.
  Result<Bytes> outgoing(const GrantId& grant) const;
  /// True if a wrap file exists. outgoing() reports whether it can be read.
  bool has_outgoing(const GrantId& grant) const;
  /// A missing wrap is no error. A power failure can bring it back. Returns: Errc::io_failed.
  Result<void> erase_outgoing(const GrantId& grant);
  /// All grants that have a wrap here, ascending.
  std::vector<GrantId> outgoing_grants() const;

 private:
  RecordStore(std::string directory, StorageKeys keys);
  /// The canonical WrapContent. Returns: the errors of check().
  Result<crypto::Secret> wrap_content(const contracts::RecordRef& record) const;
  std::string path_of(const contracts::RecordRef& record, const char* suffix) const;
  std::string outgoing_path(const GrantId& grant) const;

  std::string directory_;
  StorageKeys keys_;
  std::unique_ptr<std::mutex> writing_;  // serialises writes to records/
};

}  // namespace baolian::vault
