/// All blocks of a chain from height 1 on: those of its store, and older ones from archive files.
/// With them, a store that began with a snapshot can get the history that it lacks.
#pragma once

#include <deque>
#include <optional>

#include "core/result.h"
#include "crypto/certificate.h"
#include "ledger/files/archive.h"
#include "ledger/files/snapshot.h"
#include "ledger/genesis.h"
#include "ledger/storage/store.h"

namespace baolian::ledger {

/// Owns neither store nor archive. One thread.
class WholeChain {
 public:
  /// `archive` may be null. Returns: Errc::wrong_chain for another genesis; Errc::store_corrupt;
  /// Errc::pruned with the name of the first archive file that is missing.
  static Result<WholeChain> open(const KeyValueStore& store, const Archive* archive,
                                 const Genesis& genesis);

  Height newest() const { return newest_; }
  /// Height of the snapshot with which the store began, or 0.
  Height base() const { return base_ ? base_->header.height : Height{}; }
  /// Checks that the archived headers up to base() lead to the snapshot's header, which a
  /// certificate proves. Returns: Errc::store_corrupt with the height; the errors of block().
  Result<void> check_links() const;
  /// Returns: Errc::store_corrupt if it is missing, does not decode, or has another header than the
  /// store; the errors of Archive::block(). Requires: 0 < height <= newest().
  Result<StoredBlock> block(Height height) const;
  std::optional<crypto::ExecCertificate> certificate(Height height) const;
  /// The epoch that the block of this height fixed.
  std::optional<crypto::EpochRecord> epoch_fixed_at(Height height) const;

 private:
  WholeChain(const KeyValueStore& store, const Archive* archive)
      : store_(&store), archive_(archive) {}
  Result<void> read_marks(const Genesis& genesis);
  Result<void> find_blocks() const;

  const KeyValueStore* store_;
  const Archive* archive_;
  Height newest_;
  std::optional<SnapshotHead> base_;
  std::deque<crypto::EpochRecord> epochs_;
};

/// Replaces the index of a store that began with a snapshot, and adds the headers below it.
/// `replayed` has the rows of the same chain, executed from the genesis. Afterwards the store is
/// like that of a node that has pruned the blocks up to `base`. Crash: the index is marked as
/// incomplete, and the next call does everything again.
void add_history(KeyValueStore& store, const KeyValueStore& replayed, Height base);

}  // namespace baolian::ledger
