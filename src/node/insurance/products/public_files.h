/// The public files of a chain. The chain has their hashes, and PublicContents::file() their texts.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/catalog/operations.h"
#include "ledger/storage/state_view.h"
#include "node/claims/common/public_contents.h"

namespace baolian::node {

/// One version of a file. Validators have checked neither its type nor its text.
struct PublishedFile {
  CatalogId id;
  std::uint32_t version = 1;
  InstitutionId publisher;
  TimeMs published_at;
  Hash content;
  bool is_here = false;
};

/// The files of this type, and those that are not here: they can have any type. In the order of
/// time, version and id. It reads a file only once, so keep what you parse by its `content`.
/// With `publisher`, the files of others cause no access to the disk.
std::vector<PublishedFile> public_files(const ledger::StateReader& state,
                                        const PublicContents& contents, std::string_view type,
                                        const std::optional<InstitutionId>& publisher = {});

/// The operation that publishes a file. Other nodes get it after PublicContents::put(encode(file)).
/// Returns: Errc::bad_argument if the file exceeds a limit or is not UTF-8.
Result<contracts::CatalogPublish> file_publication(const CatalogId& id,
                                                   const contracts::PublicFile& file,
                                                   std::uint32_t version = 1);

}  // namespace baolian::node
