/// The handlers of regions_api.h.
#pragma once

#include <vector>

#include "node/regions/hospital/region_accounts.h"
#include "node/regions/office/office.h"

namespace baolian::node::regions {

/// All members outlive the routes.
struct RegionRouteParts {
  const DirectoryInForce& directory;
  const Office& office;
  Exporter& exporter;
  RegionAccounts& accounts;
  Counter& counter;
};

std::vector<ApiRoute> region_routes(const RegionRouteParts& parts);

}  // namespace baolian::node::regions
