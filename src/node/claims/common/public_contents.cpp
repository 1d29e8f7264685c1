#include "node/claims/common/public_contents.h"

#include <filesystem>
#include <utility>

#include "claims/indexed_map.h"
#include "contracts/adjudication/terms.h"
#include "core/file.h"
#include "crypto/hash.h"

namespace baolian::node {

Hash public_hash(BytesView bytes) {
  return crypto::hash_in_domain(crypto::domain::kPublicContent, {bytes});
}

Result<std::unique_ptr<PublicContents>> PublicContents::open(const std::string& directory) {
  TRY(files::make_directory(directory));
  TRY(files::sweep_temporaries(directory));
  return std::unique_ptr<PublicContents>(new PublicContents(directory));
}

std::string PublicContents::path_of(const Hash& content) const {
  return directory_ + "/" + content.hex() + ".content";
}

Result<Hash> PublicContents::put(BytesView bytes) {
  if (bytes.size() > kBytesMax) {
    return fail(Errc::limit_exceeded, "a product, code map or list may have 8 MB; this one has " +
                                          std::to_string(bytes.size()) + " bytes");
  }
  const Hash hash = public_hash(bytes);
  if (contains(hash)) return hash;
  auto written = files::create_file(path_of(hash), bytes);
  if (!written && written.error().code != Errc::already_exists) return std::move(written).error();
  return hash;
}

bool PublicContents::contains(const Hash& content) const {
  std::error_code error;
  return std::filesystem::exists(path_of(content), error);
}

std::uintmax_t PublicContents::size_of(const Hash& content) const {
  std::error_code error;
  const auto size = std::filesystem::file_size(path_of(content), error);
  return error ? 0 : size;
}

Result<void> PublicContents::check(BytesView bytes) {
  if (const auto product = contracts::decode_product(bytes)) {
    return contracts::check_product(*product);
  }
  const auto map = decode<contracts::CodeMap>(bytes);
  if (map) return contracts::check_code_map(*map);
  if (const auto list = decode<contracts::CodeList>(bytes)) return contracts::check_list(*list);
  if (decode<contracts::PublicFile>(bytes)) return ok();
  return fail(Errc::bad_argument, "it is no product, no code map, no list and no public file");
}

Result<Bytes> PublicContents::bytes(const Hash& content) const {
  TRY(Bytes bytes, files::read_file(path_of(content)));
  if (public_hash(bytes) == content) return bytes;
  std::error_code error;
  std::filesystem::remove(path_of(content), error);
  const std::lock_guard lock(mutex_);
  lost_.insert(content);
  return fail(Errc::vault_corrupt,
              "contents/" + content.hex() + ".content was damaged; it is fetched from other nodes");
}

std::set<Hash> PublicContents::take_lost() {
  const std::lock_guard lock(mutex_);
  return std::exchange(lost_, {});
}

Result<contracts::Product> PublicContents::product(const Hash& content) const {
  TRY(const Bytes raw, bytes(content));
  TRY(contracts::Product product, contracts::decode_product(raw));
  TRY(contracts::check_product(product));
  return product;
}

Result<contracts::CodeMap> PublicContents::code_map(const Hash& content) const {
  TRY(const Bytes raw, bytes(content));
  TRY(contracts::CodeMap map, decode<contracts::CodeMap>(raw));
  TRY(contracts::check_code_map(map));
  return map;
}

Result<std::shared_ptr<const contracts::CodeList>> PublicContents::list(const Hash& content) const {
  constexpr std::size_t kListsMax = 32;
  {
    const std::lock_guard lock(mutex_);
    const auto known = lists_.find(content);
    if (known != lists_.end()) return known->second;
  }
  TRY(const Bytes raw, bytes(content));
  TRY(contracts::CodeList read, decode<contracts::CodeList>(raw));
  TRY(contracts::check_list(read));
  const std::lock_guard lock(mutex_);
  if (lists_.size() >= kListsMax) lists_.erase(lists_.begin());
  return lists_[content] = std::make_shared<const contracts::CodeList>(std::move(read));
}

Result<std::shared_ptr<const claims::IndexedMap>> PublicContents::indexed_map(
    const Hash& content) const {
  constexpr std::size_t kMapsMax = 4;
  {
    const std::lock_guard lock(mutex_);
    const auto known = maps_.find(content);
    if (known != maps_.end()) return known->second;
  }
  TRY(contracts::CodeMap read, code_map(content));
  auto indexed = std::make_shared<const claims::IndexedMap>(std::move(read));
  const std::lock_guard lock(mutex_);
  if (maps_.size() >= kMapsMax) maps_.clear();  // most of them are replaced ones
  return maps_[content] = std::move(indexed);
}

Result<contracts::CodeMap> PublicContents::code_map(const Hash& content,
                                                    const contracts::ClaimPayload& bill) const {
  TRY(const auto map, indexed_map(content));
  return map->part_for(bill);
}

Result<std::string> PublicContents::source_system(const Hash& map) const {
  {
    const std::lock_guard lock(mutex_);
    const auto known = systems_.find(map);
    if (known != systems_.end()) return known->second;
  }
  if (!contains(map)) return fail(Errc::not_found, "the code map is not here");
  // What is no map is remembered, too: any number of catalogues can name it.
  const auto read = code_map(map);
  const std::lock_guard lock(mutex_);
  return systems_[map] = read ? read->source.system : std::string();
}

Result<contracts::PublicFile> PublicContents::file(const Hash& content) const {
  TRY(const Bytes raw, bytes(content));
  return decode<contracts::PublicFile>(raw);
}

Result<std::string> PublicContents::file_type(const Hash& content) const {
  const bool is_here = contains(content);
  {
    const std::lock_guard lock(mutex_);
    if (!is_here) {
      if (file_types_.erase(content) > 0) lost_.insert(content);
      return fail(Errc::not_found, "the public file is not here");
    }
    const auto known = file_types_.find(content);
    if (known != file_types_.end()) return known->second;
  }
  TRY(const Bytes raw, bytes(content));
  const auto read = decode<contracts::PublicFile>(raw);
  const std::lock_guard lock(mutex_);
  return file_types_[content] = read ? read->type : std::string();
}

}  // namespace baolian::node
