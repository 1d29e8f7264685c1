#include "node/insurance/pricing/product_upload.h"

#include <algorithm>
#include <filesystem>

#include "formats/fhir/json_tree.h"
#include "node/claims/common/public_contents.h"
#include "node/claims/common/term_facts.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"

namespace baolian::node::pricing {
namespace {

constexpr std::size_t kUploadedListsMax = 32;

/// A browser tells only the last part of a file's name.
Result<input::ListFile> uploaded_list(const std::vector<v1::UploadedFile>& lists,
                                      const std::string& name) {
  for (const v1::UploadedFile& one : lists) {
    const std::string given = one.name.value_or("");
    if (given != name && given != std::filesystem::path(name).filename().string()) continue;
    TRY(const Bytes file, uploaded_bytes(one.file_base64));
    return fhir::with_place(name, input::read_list_json(as_text(file)));
  }
  return api::bad_body("the product names the list file " + name + "; send it too");
}

Result<input::ListFile> newest_published_list(const ApiCall& call, const CatalogId& id) {
  const auto versions = catalog_versions(call.services.state(), id);
  if (!versions.empty()) {
    const auto list = call.node.contents.list(versions.back().content);
    if (list) return input::ListFile{id, **list};
  }
  return fail(Errc::not_found, "this node has no published list " + id.hex());
}

}  // namespace

Result<Bytes> uploaded_bytes(const std::optional<std::string_view>& file_base64) {
  if (!file_base64) return api::bad_body("'file_base64' must be a text");
  return api::base64_bytes(*file_base64, "file_base64");
}

Result<input::ProductFile> read_product_upload(BytesView file,
                                               const std::vector<v1::UploadedFile>& lists) {
  if (lists.size() > kUploadedListsMax) return api::bad_body("'lists' has more than 32 files");
  return input::read_product_with(
      as_text(file), [&](const std::string& name) { return uploaded_list(lists, name); });
}

Result<std::vector<contracts::UsedList>> lists_of_upload(const ApiCall& call,
                                                         input::ProductFile file) {
  for (const CatalogId& id : file.product.lists()) {
    if (std::ranges::count(file.lists, id, &input::ListFile::id) > 0) continue;
    TRY(input::ListFile published, newest_published_list(call, id));
    file.lists.push_back(std::move(published));
  }
  return input::used_lists(file);
}

}  // namespace baolian::node::pricing
