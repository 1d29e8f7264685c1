/// Checks everything that a node stores, without writing and without asking other nodes: the chain
/// store (ledger/audit), RocksDB's files, the consensus log, the vault and the other durable files.
/// Files that the chain requires and that are missing are damage as well (required_files.h).
/// `baolian audit verify-node` prints the findings.
///
/// It finds any change made to the files from outside: to a block, a receipt, a value of the state,
/// an index row or a file. It does not execute the blocks again. That the state is the result of
/// execution is proved by the validators' certificate over state_root.
#pragma once

#include <optional>
#include <string>

#include "ledger/audit/chain_audit.h"
#include "ledger/genesis.h"
#include "node/consortium/maintenance/required_files.h"
#include "vault/storage_keys.h"

namespace baolian::node {

struct VerifyNodeOptions {
  std::string data_directory;
  ledger::Genesis genesis;
  /// The node's institution. Without it missing files are not looked for.
  std::optional<InstitutionId> institution;
  /// The node's storage keys. Without them the content of encrypted files is not checked.
  std::optional<vault::StorageKeys> storage_keys;
  ledger::TransactionSignatures signatures = ledger::TransactionSignatures::verified;
  std::optional<ledger::Checkpoint> checkpoint;  ///< of another node
  const crypto::Verifier* verifier = nullptr;    ///< null: the algorithm of the genesis
};

struct VerifyNodeAnswer {
  bool node_runs = false;                         ///< a process had the consensus log open
  std::optional<ledger::ChainAuditResult> chain;  ///< nullopt if the store cannot be opened
  std::optional<ledger::CheckpointAnswer> checkpoint;
  std::vector<RequiredFiles> required;
};

/// Adds all findings to `report`. No content of the disk can make this function fail or end the
/// process.
VerifyNodeAnswer verify_node(const VerifyNodeOptions& options, ledger::AuditReport& report);

/// The largest evidence file. Each has a checkpoint.
inline constexpr std::size_t kCheckpointFileMax = std::size_t{256} << 20;
/// Reads the output of `GET /v1/checkpoint` or `baolian --json audit checkpoint`, or an evidence
/// file.
/// Returns: Errc::bad_json, Errc::limit_exceeded and the other errors of ledger::from_json_form.
Result<ledger::Checkpoint> checkpoint_from_json(std::string_view text);

}  // namespace baolian::node
