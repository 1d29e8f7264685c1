/// How often nodes ask each other for reports. Idle observers send each other nothing else, so this
/// also decides after how long a silence a process counts as ended.
#pragma once

#include <cstddef>
#include <cstdint>

namespace baolian::node {

/// In a network of more nodes, a node asks the peers that it does not need only rarely.
inline constexpr std::size_t kFewNodes = 16;
inline constexpr std::uint64_t kAskRarelyMs = 30'000;

}  // namespace baolian::node
