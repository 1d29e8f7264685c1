/// Public contents that the chain refers to by hash: products, code maps, lists and files. Missing
/// ones are fetched from other nodes. The hash is checked, so a wrong answer is rejected.
///
/// Persistence: one unencrypted file per content under `<data>/contents`.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>

#include "contracts/adjudication/code_map.h"
#include "contracts/adjudication/product.h"
#include "contracts/catalog/operations.h"
#include "core/ids.h"
#include "core/result.h"

namespace baolian::claims {
class IndexedMap;
}

namespace baolian::node {

/// H("public" || bytes).
Hash public_hash(BytesView bytes);

/// A content that is missing after this time is a warning of the node. An audit accepts that a
/// decision lacks a younger code map.
inline constexpr std::uint64_t kMapOnItsWayMs = 10 * 60'000;

/// Threads: safe for concurrent use.
class PublicContents {
 public:
  /// Returns: Errc::io_failed.
  static Result<std::unique_ptr<PublicContents>> open(const std::string& directory);

  /// A reply with the content must fit into LongMessagePart::kPartsMax pieces.
  static constexpr std::size_t kBytesMax = 8 * 1024 * 1024 - 4096;

  /// Stores a content durably and returns its hash. Does nothing if it is already stored. Returns:
  /// Errc::io_failed; Errc::limit_exceeded above kBytesMax.
  Result<Hash> put(BytesView bytes);
  bool contains(const Hash& content) const;
  /// 0 if it is not stored.
  std::uintmax_t size_of(const Hash& content) const;
  /// Returns: Errc::not_found; Errc::vault_corrupt if the content does not match the hash. Such a
  /// file is removed, and take_lost() names it.
  Result<Bytes> bytes(const Hash& content) const;
  /// The contents whose files were removed since the last call. They must be fetched again.
  std::set<Hash> take_lost();
  /// Returns: Errc::bad_argument if the bytes are no valid product, code map, list or file.
  static Result<void> check(BytesView bytes);
  /// Decodes and checks a content. Returns: as bytes(); Errc::bad_argument for an invalid product.
  Result<contracts::Product> product(const Hash& content) const;
  Result<contracts::CodeMap> code_map(const Hash& content) const;
  /// Keeps the last ones in memory, because each decision needs them. Returns: as product().
  Result<std::shared_ptr<const contracts::CodeList>> list(const Hash& content) const;
  Result<std::shared_ptr<const claims::IndexedMap>> indexed_map(const Hash& content) const;
  /// The part of a map that concerns this bill. It gives the same decisions as the whole map.
  Result<contracts::CodeMap> code_map(const Hash& content,
                                      const contracts::ClaimPayload& bill) const;
  /// Code system of the map's diagnoses, without decoding a large map each time; empty if the
  /// content is no map. Returns: Errc::not_found.
  Result<std::string> source_system(const Hash& map) const;
  /// Reads it from the disk. Returns: as bytes(); an error of the codec if it is no public file.
  Result<contracts::PublicFile> file(const Hash& content) const;
  /// Without reading it each time; empty if the content is no public file. Returns: as bytes().
  Result<std::string> file_type(const Hash& content) const;

 private:
  explicit PublicContents(std::string directory) : directory_(std::move(directory)) {}
  std::string path_of(const Hash& content) const;

  std::string directory_;
  mutable std::mutex mutex_;
  mutable std::map<Hash, std::string> systems_;  ///< by map
  mutable std::map<Hash, std::shared_ptr<const contracts::CodeList>> lists_;
  mutable std::map<Hash, std::shared_ptr<const claims::IndexedMap>> maps_;
  mutable std::map<Hash, std::string> file_types_;
  mutable std::set<Hash> lost_;
};

}  // namespace baolian::node
