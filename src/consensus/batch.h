/// The content that consensus orders: a list of transaction hashes with a time (B1).
#pragma once

#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/hash.h"

namespace baolian::consensus {

inline constexpr std::uint32_t kBatchTransactionsMax = 5000;
inline constexpr std::uint32_t kBatchBodyBytesMax = 2 * 1024 * 1024;

/// The batch of one height. It has no parent hash, because several heights are ordered in parallel;
/// execution builds the hash chain. A batch that a new view proposes again keeps its bytes,
/// including origin_view and proposer.
struct Batch {
  Version<1> version;
  Epoch epoch;
  Height height;
  View origin_view;
  ValidatorIndex proposer = 0;
  TimeMs proposed_at;
  std::vector<TxHash> transactions;

  FIELDS(Batch){
      FIELD(epoch, "epoch in which it is ordered"),
      FIELD(height, "sequence number n = block height"),
      FIELD(origin_view, "view of the first proposal; frozen"),
      FIELD(proposer, "validator index of the first proposer; frozen"),
      FIELD(proposed_at, "proposer's time, ms"),
      FIELD(transactions, at_most(kBatchTransactionsMax), "transaction hashes in order"),
  };
};

/// d = H("batch" || canonical batch).
inline Hash batch_digest(BytesView canonical_batch) {
  return crypto::hash_in_domain(crypto::domain::kBatch, {canonical_batch});
}
/// H("null" || chain_id || u64 epoch || u64 height): the digest of the null batch, with which a new
/// view fills heights for which nothing was prepared (V6).
Hash null_digest(const ChainId& chain, Epoch epoch, Height height);

}  // namespace baolian::consensus
