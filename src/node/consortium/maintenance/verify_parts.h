/// Internal parts of verify_node() for everything except the chain.
#pragma once

#include <optional>
#include <string>

#include "core/codec.h"
#include "ledger/audit/archive_check.h"
#include "ledger/audit/report.h"
#include "ledger/storage/audit_store.h"
#include "node/consortium/maintenance/required_files.h"
#include "vault/storage_keys.h"

namespace baolian::node {

/// A running node can remove a file of a database while the check opens it. Damage lasts.
inline constexpr int kOpenAttempts = 4;

inline constexpr std::size_t kRowsOfPage = 1000;

/// Calls `visit` with the rows below a prefix, a page at a time. The first error ends it.
template <typename Visit>
Result<void> for_each_page(const ledger::RowStore& store, BytesView prefix, const Visit& visit) {
  for (Bytes from;; from.push_back(0)) {
    TRY(const auto rows, store.scan({prefix, from, {}}, kRowsOfPage));
    TRY(visit(rows));
    if (rows.size() < kRowsOfPage) return ok();
    from = rows.back().key;
  }
}

/// A value of the state; nullopt also if it is unreadable, which the check of the state reports.
template <typename T>
std::optional<T> state_value(const ledger::AuditStore* chain, const Bytes& key) {
  if (chain == nullptr) return std::nullopt;
  return ledger::peek<T>(chain->read(ledger::Family::state, key));
}

/// True if a process has the log in this directory open.
bool log_is_in_use(const std::string& directory);

/// The newest height that the consensus log has as executed or certified; 0 if the log cannot be
/// read. The chain store gets it later.
Height newest_in_log(const std::string& directory);

/// Checks the segments of the consensus log: every record from the newest snapshot on, as replay
/// reads them, and the bytes between and behind the records. `in_use`: a node may append during the
/// check.
enum class LogUse : std::uint8_t { at_rest, in_use };
void verify_log(const std::string& directory, LogUse use, ledger::AuditReport& report);

/// Checks sealed records and outgoing wraps. If `chain` is null, they are not compared with the
/// commitments on the chain. If `key` is null, encrypted content is not opened.
void verify_vault(const std::string& directory, const ledger::AuditStore* chain,
                  const vault::StorageKeys* key, ledger::AuditReport& report);

/// Checks snapshots kept for nodes that join: the head from the genesis on, every chunk against its
/// state_root. `own`: the chain's headers, as far as they are readable.
void verify_snapshots(const std::string& directory, const ledger::ChainAuditConfig& config,
                      const ledger::OwnHeaders& own, ledger::AuditReport& report);

/// Checks all other durable files below the data directory: encrypted directories, public contents,
/// the outbox and the data about peers. `key` as above. Returns what other checks need of them.
LocalData verify_local_data(const std::string& data_directory, const vault::StorageKeys* key,
                            ledger::AuditReport& report,
                            ledger::RowStore::Access access = ledger::RowStore::Access::read);

}  // namespace baolian::node
