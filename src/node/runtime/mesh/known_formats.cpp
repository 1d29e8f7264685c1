#include "node/runtime/mesh/known_formats.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "node/runtime/mesh/peers.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {
namespace {

constexpr Table<PublicKey, KnownFormats> kAnnouncedFormats{256, "announced_formats",
                                                           TableClass::transient};
/// One row, with the key zero.
constexpr Table<Hash, ChainProducts> kChainProducts{257, "chain_products", TableClass::index};

ChainProducts chain_products(const Services& services) {
  return or_throw(services.store.get(kChainProducts, {})).value_or(ChainProducts::below_format_4);
}

}  // namespace

bool reads_format_4(const Services& services, const PublicKey& key) {
  const auto known = or_throw(services.store.get(kAnnouncedFormats, key));
  return known && known->product >= 4 && known->bill >= 4;
}

void keep_formats(const Services& services, const PublicKey& key,
                  const std::optional<KnownFormats>& announced) {
  Changes changes;
  announced ? changes.put(kAnnouncedFormats, key, *announced)
            : changes.erase(kAnnouncedFormats, key);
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

void listen_for_formats(const Services& services) {
  services.peers.listen<KnownFormats>(
      any_institution, [&services](const InstitutionId& from, const KnownFormats& announced) {
        const auto home = services.members().home_of(announced.node);
        if (home && home->id == from) keep_formats(services, announced.node, announced);
      });
}

void announce_formats(const Services& services, const InstitutionId& to) {
  services.send(to, encode(KnownFormats{.node = services.keys.consensus().public_key()}));
}

void on_node_connected(const Services& services, const InstitutionId& institution,
                       const PublicKey& node) {
  keep_formats(services, node, std::nullopt);
  announce_formats(services, institution);
}

}  // namespace baolian::node
