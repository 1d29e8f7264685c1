#include "ledger/chain/archive_write.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "core/file.h"
#include "ledger/chain/covering_certificate.h"

namespace baolian::ledger {
namespace {

constexpr std::string_view kUnfinishedEnding = ".part";

Result<void> make_directory(const std::string& path) {
  std::error_code error;
  if (std::filesystem::create_directories(path, error)) {
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, error);
  }
  if (error) return fail(Errc::io_failed, "cannot make the archive directory: " + error.message());
  return ok();
}

Result<Hash> write_blocks(const Chain& chain, const HeightSpan& span, const std::string& path) {
  const std::string unfinished = path + std::string(kUnfinishedEnding);
  TRY(ArchiveWriter writer,
      ArchiveWriter::create(
          unfinished,
          {.version = {}, .chain_id = chain.chain_id(), .first = span.first, .last = span.last}));
  for (Height height = span.first; height <= span.last; ++height) {
    TRY(const StoredBlock block, chain.read_block(height));
    TRY(writer.add(encode(block)));
  }
  TRY(const Hash hash, writer.finish());
  if (std::rename(unfinished.c_str(), path.c_str()) == 0) return hash;
  return fail(Errc::io_failed, std::string("cannot name an archive file: ") + std::strerror(errno));
}

Result<void> write_certificate(const Chain& chain, const HeightSpan& span,
                               const std::string& path) {
  TRY(const ArchiveCertificate certificate, make_archive_certificate(chain, span.last));
  return baolian::files::replace_file(path, encode(certificate));
}

}  // namespace

Result<ArchiveCertificate> make_archive_certificate(const Chain& chain, Height last) {
  ArchiveCertificate out;
  TRY(CoveringCertificate covering, covering_certificate(chain, last));
  out.later = std::move(covering.later);
  out.certificate = std::move(covering.certificate);
  TRY(out.trail, chain.trail(out.certificate.epoch));
  return out;
}

Result<Hash> write_archive(const Chain& chain, const Archive& archive, const HeightSpan& span) {
  TRY(make_directory(archive.directory()));
  const std::string path = archive.path_of(span, kArchiveBlocksEnding);
  const auto present = ArchiveFile::open(path);
  Hash hash;
  if (present && present->span() == span && present->head().chain_id == chain.chain_id()) {
    hash = present->hash();
  } else {
    TRY(hash, write_blocks(chain, span, path));
  }
  const std::string certificate = archive.path_of(span, kArchiveCertificateEnding);
  if (!read_archive_certificate(certificate)) TRY(write_certificate(chain, span, certificate));
  TRY(baolian::files::sync_directory(archive.directory()));
  return hash;
}

}  // namespace baolian::ledger
