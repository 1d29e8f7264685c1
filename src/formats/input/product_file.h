/// A product's file together with the list files that it names.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "core/result.h"
#include "formats/input/list_json.h"

namespace baolian::input {

struct ProductFile {
  contracts::Product product;
  std::vector<ListFile> lists;  ///< each once; without those that the product names by their ids
};

/// Reads and checks the product and its list files, whose names are relative to its folder.
/// Returns: errors of read_product_json() and read_list_json(); an error of reading names the file.
Result<ProductFile> load_product_file(const std::string& path);

/// The same for a text that stands for the file at `path`.
Result<ProductFile> read_product_file(std::string_view text, const std::string& path);

/// The same with lists that `load` finds by the names that the product gives them.
using ListLoader = std::function<Result<ListFile>(const std::string& name)>;
Result<ProductFile> read_product_with(std::string_view text, const ListLoader& load);

/// Reads and checks one list file; an error names it.
Result<ListFile> load_list_file(const std::string& path);

/// The product's lists for TermFacts::lists, to decide without a node.
/// Returns: Errc::bad_argument if the product names a list that is not in `file.lists`.
Result<std::vector<contracts::UsedList>> used_lists(const ProductFile& file);

}  // namespace baolian::input
