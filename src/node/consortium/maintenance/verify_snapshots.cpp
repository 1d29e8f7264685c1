/// The part of verify_node() for snapshots/, which a node serves to joining nodes.
#include <vector>

#include "core/file.h"
#include "ledger/files/snapshot_files.h"
#include "node/consortium/maintenance/verify_parts.h"

namespace baolian::node {
namespace {

using ledger::AuditReport;
using ledger::Damage;

/// Complete snapshots are named after their height; unfinished ones have other names.
std::vector<std::string> names_of_snapshots(const std::string& directory) {
  auto names = files::names_in(directory, "");
  if (!names) return {};
  std::erase_if(*names, [](const std::string& name) {
    return name.find_first_not_of("0123456789") != std::string::npos;
  });
  return *std::move(names);
}

Result<void> check_chunk(const ledger::SnapshotFile& file, std::uint16_t number) {
  TRY(const Bytes bytes, file.read(number, 0, ledger::kChunkBytesMax));
  TRY(const auto chunk, decode<ledger::StateChunk>(bytes));
  const ledger::Header& header = file.head().header;
  if (chunk.number != number || chunk.height != header.height) {
    return fail(Errc::bad_proof, "it is another chunk");
  }
  return ledger::check_state_chunk(header.state_root, chunk);
}

void check_snapshot(const std::string& directory, const std::string& name,
                    const ledger::ChainAuditConfig& config, const ledger::OwnHeaders& own,
                    AuditReport& report) {
  const std::string index = "snapshots/" + name + "/index";
  const auto file = ledger::SnapshotFile::open(directory + "/" + name);
  if (!file) return report.found(Damage::snapshot, std::nullopt, index, file.error().context);
  const ledger::SnapshotHead& head = (*file)->head();
  const Height height = head.header.height;
  if (const auto holds = ledger::check_snapshot_head(head, config.genesis, config.verifier);
      !holds) {
    report.found(Damage::snapshot, height, index, holds.error().context);
  }
  const auto header = own(height);
  if (header && *header != head.header) {
    report.found(Damage::snapshot, height, index,
                 "it belongs to another header than the chain has");
  }
  for (std::uint16_t number = 0; number < ledger::kChunkCount; ++number) {
    if (const auto holds = check_chunk(**file, number); !holds) {
      const std::string place = "snapshots/" + name + "/chunks, chunk " + std::to_string(number);
      report.found(Damage::snapshot, height, place, holds.error().context);
    }
    report.advance();
  }
}

}  // namespace

void verify_snapshots(const std::string& directory, const ledger::ChainAuditConfig& config,
                      const ledger::OwnHeaders& own, AuditReport& report) {
  const std::vector<std::string> names = names_of_snapshots(directory);
  report.begin("snapshots, chunks", names.size() * ledger::kChunkCount);
  for (const std::string& name : names) check_snapshot(directory, name, config, own, report);
}

}  // namespace baolian::node
