/// Operations of the catalogue. It publishes code systems and maps between them.
#pragma once

#include "contracts/operation_kind.h"
#include "contracts/types.h"

namespace baolian::contracts {

/// catalog.publish, by a bureau, a regulator or an operator. Versions are numbered from 1 without
/// gaps.
struct CatalogPublish {
  static constexpr OperationKind kKind = OperationKind::catalog_publish;
  Version<1> version;
  CatalogId catalog;  ///< 32 random bytes; belongs to its first user
  std::uint32_t catalog_version = 1;
  Hash content;  ///< H("public" || canonical CodeMap)

  FIELDS(CatalogPublish){
      FIELD(catalog, "32 random bytes; first use wins"),
      FIELD(catalog_version, "from 1, without gaps"),
      FIELD(content, "H(\"public\" || content)"),
  };
};

}  // namespace baolian::contracts
