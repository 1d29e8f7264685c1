/// Checks one archive file with nothing but its bytes, the genesis and the certificate file beside
/// it. It needs no node and no store. Damaged bytes never end the process.
#pragma once

#include <functional>
#include <string>

#include "ledger/audit/chain_audit.h"
#include "ledger/files/archive.h"

namespace baolian::ledger {

/// What an archive file holds, as far as it can be read.
struct ArchiveAnswer {
  HeightSpan span;
  Hash hash;  ///< equal on all nodes
  std::uint64_t size_bytes = 0;
  std::uint64_t transactions = 0;
  std::uint64_t operations = 0;
  std::optional<Header> last_header;
  Height certified;  ///< height of the valid certificate; 0: none
};

/// Returns the header of a trusted chain at a height, if that chain has one. A block with another
/// header is a finding.
using OwnHeaders = std::function<std::optional<Header>(Height)>;

/// What proves the file: its certificate, or headers of the own chain. A node that has just written
/// the file checks it against its own headers.
enum class ArchiveProof : std::uint8_t { certificate, own_headers };

/// Checks the file's head, index and hash, every block against its header (batch, bodies,
/// receipts), each header against the one below it, and the certificate. Findings are reported as
/// Damage::archive with their height. Returns: nothing if the file cannot be opened, which is a
/// finding too.
std::optional<ArchiveAnswer> check_archive(const std::string& path, const ChainAuditConfig& config,
                                           ArchiveProof proof, const OwnHeaders& own,
                                           AuditReport& report);

/// Verifies that the certificate proves the header `last` from the genesis. Returns: the certified
/// height; Errc::evidence_invalid and the errors of crypto::check_certificate.
Result<Height> check_archive_certificate(const ArchiveCertificate& certificate, const Header& last,
                                         const ChainAuditConfig& config);

}  // namespace baolian::ledger
