/// Which formats of products and bills the other nodes read, and which one reporters write
/// (docs/operate/upgrade.md).
///
/// Threads: safe for concurrent use. A row that cannot be read throws UnreadableRow.
#pragma once

#include <string>
#include <vector>

#include "node/runtime/base/services.h"

namespace baolian::node {

/// Whether a node ran release 0.5 or later when it was last present, or a clearing centre has
/// announced that. `key`: the consensus key, or that of the centre.
bool reads_format_4(const Services& services, const PublicKey& key);
void keep_reads_format_4(const Services& services, const PublicKey& key, bool reads);

/// The names of the active institutions that have a node which does not read format 4. An
/// institution without a node reads nothing, so it lacks nothing.
std::vector<std::string> institutions_without_format_4(const Services& services);
/// Returns: an error that names those institutions. `what`: "this product".
Result<void> check_all_read_format_4(const Services& services, std::string_view what);

/// Whether reporters write each new version of a bill in format 4: the chain has a product of that
/// format. A product whose terms have not arrived counts as one if all nodes read the format.
bool writes_format_4(const Services& services);

// For the parts that keep this up to date.

enum class ChainProducts : std::uint8_t { below_format_4 = 0, not_all_here = 1, of_format_4 = 2 };
constexpr auto enum_names(ChainProducts) {
  return std::to_array<std::string_view>({"below_format_4", "not_all_here", "of_format_4"});
}
/// `of_format_4` is final.
void keep_chain_products(const Services& services, ChainProducts found);

}  // namespace baolian::node
