/// The request with which a bureau publishes the directory of regions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/runtime/api/typed_route.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

struct PublishRegions {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/catalog/regions",
      .summary = "Publishes the directory of regions. It replaces the whole earlier one.",
      .roles = {Role::compliance, Role::data_officer},
      .retry = Retry::by_operation};
  RECORD(In, (std::string, file_base64, "the JSON file", .is_required = true));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (CatalogId, catalog, "id of the directory"),
      (std::uint64_t, version, "from 1"),
      (Hash, content, "hash of the public file"),
      (Omitted<bool>, unchanged, "the newest version has this content already"));
};

}  // namespace baolian::node::v1

namespace baolian::node::regions {

std::vector<ApiRoute> directory_routes();

}  // namespace baolian::node::regions
