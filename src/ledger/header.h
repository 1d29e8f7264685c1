/// The block header. Execution makes it, validators sign it in EXEC messages, and parent_hash links
/// it to the header below. It contains nothing that differs between signers: no view and no
/// certificate.
#pragma once

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/hash.h"
#include "crypto/validator_set.h"

namespace baolian::ledger {

struct Header {
  Version<1> version;
  ChainId chain_id;
  Epoch epoch;
  Height height;
  Hash parent_hash;           ///< header hash of height - 1; zeros for block 0
  Hash batch_digest;          ///< digest of the consensus batch; zeros for block 0
  TimeMs timestamp;           ///< effective block time; never decreases
  Hash operations_root;       ///< RFC 9162 tree over OperationLeaf
  Hash state_root;            ///< of the state tree after this block (state_tree.h)
  Hash history_root;          ///< RFC 9162 tree over header hashes 0..height-1
  Hash validators_hash;       ///< H(EPOCH) of this epoch
  Hash next_validators_hash;  ///< zeros unless a change is pending
  Height epoch_last_height;   ///< 0 unless a change is pending
  crypto::ConsensusKind consensus_kind = crypto::ConsensusKind::pbft;

  FIELDS(Header){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(epoch, "epoch of its validators"),
      FIELD(height, "block height; block 0 is the genesis"),
      FIELD(parent_hash, "header hash of height - 1; zeros in block 0"),
      FIELD(batch_digest, "what consensus ordered; zeros in block 0"),
      FIELD(timestamp, "block time, ms since 1970-01-01T00:00Z; never decreases"),
      FIELD(operations_root, "RFC 9162 root over the operation leaves"),
      FIELD(state_root, "root of the sparse Merkle tree after this block"),
      FIELD(history_root, "RFC 9162 root over header hashes 0..height-1"),
      FIELD(validators_hash, "H(\"epoch\" || EPOCH record)"),
      FIELD(next_validators_hash, "zeros unless a change is pending"),
      FIELD(epoch_last_height, "0 unless a change is pending"),
      FIELD(consensus_kind, "trust model of the certificate"),
  };
};

/// H("header" || canonical header).
inline Hash header_hash(const Header& header) {
  return crypto::hash_in_domain(crypto::domain::kHeader, {encode(header)});
}

}  // namespace baolian::ledger
