/// The state of the catalogue contract.
#pragma once

#include "contracts/catalog/operations.h"
#include "core/codec.h"

namespace baolian::contracts {

struct CatalogState {
  Version<1> version;
  InstitutionId publisher;
  Hash content;
  TimeMs published_at;
  CatalogKind kind{CatalogKind::code_map};

  FIELDS(CatalogState){
      FIELD(publisher, "who published it"),
      FIELD(content, "hash of the content"),
      FIELD(published_at, "block time, ms"),
  };
  ADDED_FIELD(kind, "of a list");
};

/// How many versions of lists an institution published on the last day on which it did so.
struct ListsOfDay {
  Version<1> version;
  std::uint32_t day = 0;
  std::uint32_t count = 0;

  FIELDS(ListsOfDay){FIELD(day, "civil day"), FIELD(count, "versions published on that day")};
};

}  // namespace baolian::contracts
