/// A single consensus engine with log, execution and store in memory. The twins generator, the
/// tests of the engines and the fuzzers decide when its work is done, and what is lost in a crash.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <vector>

#include "consensus/engine.h"
#include "crypto/signing.h"

namespace baolian::sim {

/// The chain id of all networks that consist of engines alone.
ChainId toy_chain();
/// The key of a validator, made from its number.
const crypto::Signer& toy_signer(std::size_t validator);
TxHash transaction_hash(const Bytes& transaction);

/// A header with the fields that the engine reads, without results of execution.
struct BareHeader {
  Epoch epoch;
  Height height;
  Height epoch_last;  ///< last height of the epoch while a change of validators is pending, else 0
  Hash parent;
  Hash batch_digest;

  FIELDS(BareHeader){
      FIELD(epoch, ""),  FIELD(height, ""),       FIELD(epoch_last, ""),
      FIELD(parent, ""), FIELD(batch_digest, ""),
  };
};
Bytes bare_header(Height height, const Hash& parent, const Hash& batch_digest,
                  Height epoch_last = {});
Hash bare_header_hash(BytesView header);
consensus::HeaderReader bare_header_reader();

/// A block as a store holds it.
struct BareBlock {
  Bytes header;
  Hash header_hash;
  Hash digest;
  consensus::SharedBytes batch;
  std::vector<consensus::SharedBytes> bodies;
  std::optional<crypto::ExecCertificate> certificate;
};
/// Effects of the engine wait in queues until the owner processes them.
struct EngineNode {
  consensus::EngineConfig config;
  std::unique_ptr<consensus::Engine> engine;  ///< null while the node is down
  std::vector<consensus::LogRecord> log;      ///< durable records
  std::deque<consensus::Persist> persisting;  ///< issued, not durable yet
  std::deque<consensus::Commit> executing;
  std::deque<consensus::Input> inputs;  ///< answers that the engine gets next
  std::vector<BareBlock> store;         ///< index = height
  Height flushed;

  EngineNode();  ///< with block 0

  Height height() const { return {store.size() - 1}; }
  consensus::Status status() const { return engine->status(); }

  /// Makes the engine that `config` describes, from log and store.
  void start_engine();
  /// Ends the engine. What was not durable is lost, and all blocks above `kept`.
  void stop_engine(Height kept);
  /// Executes the oldest committed batch: hashes it into the next block and reports that to the
  /// engine, together with `next_epoch`. `epoch_last`: see BareHeader.
  const BareBlock& execute_next(Height epoch_last = {},
                                std::optional<crypto::EpochRecord> next_epoch = std::nullopt);
  /// Stores a certificate. Returns false if it is not a valid one of a block in the store.
  bool certify(const crypto::ExecCertificate& certificate);
  /// Blocks for a peer, each with its own certificate or with that of a later block and the headers
  /// in between.
  consensus::BlocksReadInput read_blocks(const consensus::ReadBlocks& wanted) const;
};

}  // namespace baolian::sim
