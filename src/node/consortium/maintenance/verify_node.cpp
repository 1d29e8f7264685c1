#include "node/consortium/maintenance/verify_node.h"

#include <chrono>
#include <filesystem>
#include <thread>

#include "contracts/execute.h"
#include "core/clock.h"
#include "crypto/signing.h"
#include "ledger/files/archive.h"
#include "ledger/json.h"
#include "node/consortium/maintenance/verify_parts.h"
#include "replica/header_reader.h"

namespace baolian::node {
namespace {

void verify_store_files(const ledger::OpenedForAudit& opened, bool node_runs,
                        ledger::AuditReport& report) {
  const auto files = opened.store->files();
  report.begin("files of the store", files.size());
  for (const std::string& damage : opened.damages) {
    report.found(ledger::Damage::store_file, std::nullopt, "store/",
                 damage + "; rows may be missing because of it");
  }
  for (const auto& file : files) {
    const auto checked = opened.store->check_file(file);
    // It was there when the store was opened, so the node has merged it into another file.
    const bool is_merged =
        node_runs && opened.damages.empty() && !std::filesystem::exists(file.path);
    if (!checked && !is_merged) {
      const std::string name = std::filesystem::path(file.path).filename().string();
      report.found(ledger::Damage::store_file, std::nullopt, "store/" + name,
                   checked.error().context);
    }
    report.advance();
  }
}

/// A node writes its newest blocks to the store after a pause, or after a minute under load. Waits
/// for those that it has executed now: without them an empty store would be called whole.
Result<ledger::OpenedForAudit> open_written_store(const std::string& data, bool node_runs,
                                                  ledger::AuditReport& report) {
  constexpr std::uint64_t kWaitMs = 70'000;
  constexpr auto kTryEvery = std::chrono::milliseconds(500);
  const Height newest = newest_in_log(data + "/log");
  const std::uint64_t until_ms = steady_ms() + (node_runs ? kWaitMs : 0);
  int doubts_left = node_runs ? kOpenAttempts - 1 : 0;
  for (;;) {
    auto opened = ledger::open_rocksdb_for_audit(data + "/store");
    if ((!opened || !opened->damages.empty()) && doubts_left-- > 0) continue;
    if (!opened || newest.value == 0 || ledger::header_in(*opened->store, newest)) return opened;
    if (steady_ms() >= until_ms) {
      report.remark("the newest blocks, up to " + std::to_string(newest.value) +
                    ", are in the consensus log only and were not checked: a node writes them to "
                    "its chain store while it runs");
      return opened;
    }
    std::this_thread::sleep_for(kTryEvery);
  }
}

}  // namespace

Result<ledger::Checkpoint> checkpoint_from_json(std::string_view text) {
  TRY(const ledger::Json file, ledger::parse_json_text(text, {.bytes_max = kCheckpointFileMax}));
  if (!file.is_object() || !file.contains("header") || !file.contains("certificate")) {
    return fail(Errc::bad_json,
                "a checkpoint is an object with header and certificate, as `baolian --json audit "
                "checkpoint` prints it");
  }
  ledger::Checkpoint out;
  TRY(out.header, ledger::from_json_form<ledger::Header>(file["header"]));
  TRY(out.certificate, ledger::from_json_form<crypto::ExecCertificate>(file["certificate"]));
  return out;
}

VerifyNodeAnswer verify_node(const VerifyNodeOptions& options, ledger::AuditReport& report) {
  const std::string& data = options.data_directory;
  VerifyNodeAnswer answer;
  answer.node_runs = log_is_in_use(data + "/log");
  if (answer.node_runs) {
    report.remark(
        "the node is running: this is a check of one moment, and a file that it removes "
        "meanwhile shows as unreadable; stop it and check again before you act");
  }
  const ledger::StateOverlay::Writes genesis_writes = contracts::genesis_writes(options.genesis);
  const ledger::BatchReader batches = batch_reader(ledger::chain_id_of(options.genesis));
  const crypto::Verifier& verifier =
      options.verifier != nullptr ? *options.verifier : crypto::verifier();
  const ledger::Archive archive(data + "/archive", ledger::chain_id_of(options.genesis),
                                ledger::kArchiveSpan);
  const ledger::ChainAuditConfig config{options.genesis, genesis_writes,     batches,
                                        verifier,        options.signatures, &archive};

  auto opened = open_written_store(data, answer.node_runs, report);
  if (opened) {
    verify_store_files(*opened, answer.node_runs, report);
    answer.chain = ledger::audit_chain(*opened->store, config, report);
    if (options.checkpoint) {
      answer.checkpoint = ledger::compare_checkpoint(*opened->store, config, *answer.chain,
                                                     *options.checkpoint, report);
    }
  } else {
    report.begin("files of the store", 0);
    report.found(ledger::Damage::store_file, std::nullopt, "store/", opened.error().context);
  }
  const auto own = [&](Height height) {
    return opened ? ledger::header_in(*opened->store, height) : std::nullopt;
  };
  verify_snapshots(data + "/snapshots", config, own, report);
  if (std::error_code ignored; std::filesystem::exists(data + "/diverged.json", ignored)) {
    report.found(
        ledger::Damage::book, std::nullopt, "diverged.json",
        "this node computed another result than the validators: docs/spec/troubleshooting.md");
  }
  verify_log(data + "/log", answer.node_runs ? LogUse::in_use : LogUse::at_rest, report);
  const vault::StorageKeys* key = options.storage_keys ? &*options.storage_keys : nullptr;
  if (key == nullptr) {
    report.remark(
        "without the node's passphrase sealed files were not opened: their bytes are not "
        "checked");
  }
  verify_vault(data + "/vault", opened ? opened->store.get() : nullptr, key, report);
  const LocalData books = verify_local_data(data, key, report);
  if (opened && options.institution) {
    answer.required = verify_required(data, *opened->store, *options.institution, books, report);
  }
  return answer;
}

}  // namespace baolian::node
