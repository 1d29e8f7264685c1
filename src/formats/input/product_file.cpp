#include "formats/input/product_file.h"

#include <algorithm>
#include <filesystem>
#include <memory>

#include "core/text_file.h"
#include "formats/fhir/json_tree.h"
#include "formats/input/product_json.h"

namespace baolian::input {

Result<ListFile> load_list_file(const std::string& path) {
  TRY(const std::string text, read_text_file(path, kListBytesMax));
  return fhir::with_place(path, read_list_json(text));
}

Result<ProductFile> read_product_with(std::string_view text, const ListLoader& load) {
  ProductFile out;
  const auto find = [&](const std::string& name, contracts::CatalogKind kind) -> Result<CatalogId> {
    TRY(ListFile file, load(name));
    if (file.list.kind != kind) {
      return fail(Errc::bad_argument, name + " must be a list of " + std::string(enum_name(kind)));
    }
    const auto same = std::ranges::find(out.lists, file.id, &ListFile::id);
    if (same == out.lists.end()) return out.lists.emplace_back(std::move(file)).id;
    if (same->list == file.list) return file.id;
    return fail(Errc::bad_argument,
                name + " has the id of another list of the product; give it another name or id");
  };
  TRY(out.product, read_product_json(text, find));
  return out;
}

Result<ProductFile> read_product_file(std::string_view text, const std::string& path) {
  return read_product_with(text, [&](const std::string& name) {
    return load_list_file(std::filesystem::path(path).parent_path() / name);
  });
}

Result<ProductFile> load_product_file(const std::string& path) {
  TRY(const std::string text, read_text_file(path, kProductBytesMax));
  return read_product_file(text, path);
}

Result<std::vector<contracts::UsedList>> used_lists(const ProductFile& file) {
  std::vector<contracts::UsedList> out;
  for (const CatalogId& id : file.product.lists()) {
    const auto found = std::ranges::find(file.lists, id, &ListFile::id);
    if (found == file.lists.end()) {
      return fail(Errc::bad_argument,
                  "the product names the list " + id.hex() +
                      " by its id; without a node its file is needed, and the network's --suite");
    }
    out.push_back({id, 1, contracts::list_content_hash(found->list),
                   std::make_shared<const contracts::CodeList>(found->list)});
  }
  return out;
}

}  // namespace baolian::input
