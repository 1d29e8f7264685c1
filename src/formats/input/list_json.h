/// Lists of institutions, items or diagnoses as JSON files (docs/spec/products.md). The hash of a
/// list covers its canonical form, not this text.
///
/// {"kind": "diagnoses", "publisher": "...", "name": {"zh","en"},
///  "entries": [{"system","first","last"}]}. The entries of kind "institutions" are names or ids.
#pragma once

#include <string_view>

#include "contracts/adjudication/product.h"
#include "core/result.h"

namespace baolian::input {

inline constexpr std::size_t kListBytesMax = std::size_t{8} << 20;

struct ListFile {
  /// The member "id", or else a hash of kind, publisher and name. So it stays when entries change,
  /// and two publishers can give their lists the same name.
  CatalogId id;
  contracts::CodeList list;
};

/// Whether the text is meant as a list and not as a code map: it has the member "kind".
bool is_list_json(std::string_view text);

/// Reads and checks a list. Entries may be in any order and repeated.
/// Returns: Errc::bad_json, limit_exceeded; Errc::bad_argument, naming the place.
Result<ListFile> read_list_json(std::string_view text);

}  // namespace baolian::input
