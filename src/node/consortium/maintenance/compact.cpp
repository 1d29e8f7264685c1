#include "node/consortium/maintenance/compact.h"

#include <atomic>
#include <filesystem>

#include "ledger/storage/store.h"

namespace baolian::node {
namespace {

namespace fs = std::filesystem;
using ledger::kFamilyCount;

std::uint64_t bytes_below(const std::string& directory) {
  std::uint64_t out = 0;
  std::error_code error;
  for (fs::recursive_directory_iterator at(directory, error), end; !error && at != end;
       at.increment(error)) {
    const std::uintmax_t size = at->is_regular_file(error) ? at->file_size(error) : 0;
    if (!error) out += size;
  }
  return out;
}

}  // namespace

Result<Compaction> compact_directory(const std::string& data_directory,
                                     const CompactProgress& progress) {
  const std::string directory = data_directory + "/store";
  std::error_code error;
  if (!fs::is_directory(directory, error)) {
    return fail(Errc::not_found, "there is no chain store in " + data_directory);
  }
  Compaction out;
  out.bytes_before = bytes_below(directory);
  {
    TRY(const auto store, ledger::open_rocksdb_store(directory, ledger::Packing::dense));
    std::atomic<bool> cancelled = false;
    for (std::size_t i = 0; i < kFamilyCount; ++i) {
      if (progress) progress(i, kFamilyCount);
      store->reclaim(static_cast<ledger::Family>(i), {}, {}, cancelled);
    }
    if (progress) progress(kFamilyCount, kFamilyCount);
  }
  out.bytes_after = bytes_below(directory);
  return out;
}

}  // namespace baolian::node
