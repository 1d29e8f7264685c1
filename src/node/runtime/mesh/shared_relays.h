/// Any two members must share a relay. So every firewall allows the same few validators.
#pragma once

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <vector>

#include "core/ids.h"

namespace baolian::node {

/// Of the validators' addresses by institution, those of the lowest ids: three, and more than may
/// fail.
inline std::vector<std::string> shared_relays(
    const std::multimap<InstitutionId, std::string>& validators, std::size_t crashed_max) {
  return validators | std::views::values | std::views::take(std::max(3UZ, crashed_max + 1)) |
         std::ranges::to<std::vector>();
}

}  // namespace baolian::node
