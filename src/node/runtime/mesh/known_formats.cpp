#include "node/runtime/mesh/known_formats.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {
namespace {

struct KnownFormats {
  Version<1> version{};
  std::uint8_t newest = 4;

  FIELDS(KnownFormats){FIELD(newest, "format of products and bills that it reads")};
};
constexpr Table<PublicKey, KnownFormats> kKnownFormats{256, "announced_formats",
                                                       TableClass::transient};
/// One row, with the key zero.
constexpr Table<Hash, ChainProducts> kChainProducts{257, "chain_products", TableClass::index};

ChainProducts chain_products(const Services& services) {
  return or_throw(services.store.get(kChainProducts, {})).value_or(ChainProducts::below_format_4);
}

}  // namespace

bool reads_format_4(const Services& services, const PublicKey& key) {
  const auto known = or_throw(services.store.get(kKnownFormats, key));
  return known && known->newest >= 4;
}

void keep_reads_format_4(const Services& services, const PublicKey& key, bool reads) {
  const auto known = services.store.get(kKnownFormats, key);
  if (known && *known == (reads ? std::optional(KnownFormats()) : std::nullopt)) return;
  Changes changes;
  reads ? changes.put(kKnownFormats, key, {}) : changes.erase(kKnownFormats, key);
  services.store.commit_later(std::move(changes));
}

std::vector<std::string> institutions_without_format_4(const Services& services) {
  const auto reads_it = [&](const ledger::Node& node) {
    return node.consensus_key == services.keys.consensus().public_key() ||
           reads_format_4(services, node.consensus_key);
  };
  std::vector<std::string> names;
  for (const ledger::Institution& one : services.members().institutions()) {
    if (active_institution(services, one.id) && !std::ranges::all_of(one.nodes, reads_it))
      names.push_back(one.name);
  }
  return names;
}

Result<void> check_all_read_format_4(const Services& services, std::string_view what) {
  const std::vector<std::string> names = institutions_without_format_4(services);
  if (names.empty()) return ok();
  return fail(Errc::rejected,
              fmt::format("{} needs format 4, which these institutions have not announced: {}. "
                          "Each of their nodes must run release 0.5 or later, and connect once",
                          what, fmt::join(names, ", ")));
}

bool writes_format_4(const Services& services) {
  const ChainProducts found = chain_products(services);
  if (found != ChainProducts::not_all_here) return found == ChainProducts::of_format_4;
  return institutions_without_format_4(services).empty();
}

void keep_chain_products(const Services& services, ChainProducts found) {
  const ChainProducts before = chain_products(services);
  if (before == found || before == ChainProducts::of_format_4) return;
  Changes changes;
  changes.put(kChainProducts, {}, found);
  services.store.commit_later(std::move(changes));
}

}  // namespace baolian::node
