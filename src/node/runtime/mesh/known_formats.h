/// Which formats of products and bills the other nodes read, and which one reporters write
/// (docs/operate/upgrade.md).
///
/// Threads: safe for concurrent use. A row that cannot be read throws UnreadableRow.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"

namespace baolian::node {

/// Sent at the start of each connection. Releases up to 0.4 send none.
struct KnownFormats {
  static constexpr bool kInUpgradeMode = true;
  Version<kKnownFormats> version{};
  PublicKey node{};
  std::uint8_t product = 4;
  std::uint8_t bill = 4;

  FIELDS(KnownFormats){
      FIELD(node, "the sender's consensus key"),
      FIELD(product, "the newest format of products that it reads"),
      FIELD(bill, "the same of bills"),
  };
};

/// By the last announcement under a node's consensus key, or the key of a clearing centre.
bool reads_format_4(const Services& services, const PublicKey& key);
/// nullopt ends the last announcement.
void keep_formats(const Services& services, const PublicKey& key,
                  const std::optional<KnownFormats>& announced);

/// The names of the active institutions that have a node which has not announced format 4 since it
/// last connected. An institution without a node reads nothing, so it lacks nothing.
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

/// Call it before the node starts.
void listen_for_formats(const Services& services);
void announce_formats(const Services& services, const InstitutionId& to);
/// The node may run another release than before, so its last announcement ends.
void on_node_connected(const Services& services, const InstitutionId& institution,
                       const PublicKey& node);

}  // namespace baolian::node
