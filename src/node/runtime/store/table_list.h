/// All tables of the local store. cmake/TableList.cmake writes the list from their declarations.
#pragma once

#include <span>

#include "node/runtime/store/local_store.h"

namespace baolian::node {

struct TableInfo {
  TableNumber number;
  std::string_view name;
  TableClass table_class;
};

std::span<const TableInfo> all_tables();

}  // namespace baolian::node
