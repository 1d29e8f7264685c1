/// Discrete Laplace noise, made from whole random numbers: rounding errors could reveal a count.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

namespace baolian::node::lab {

enum class Noise : std::uint8_t { fine, medium, coarse };
constexpr auto enum_names(Noise) {
  return std::to_array<std::string_view>({"fine", "medium", "coarse"});
}

struct NoiseLevel {
  unsigned numerator;  ///< of r: an error of one more person is r times as likely
  unsigned denominator;
  std::uint32_t cost_hundredths;       ///< ln(1/r), rounded up
  std::uint32_t deviation_hundredths;  ///< sqrt(2r) / (1 - r)
};
constexpr NoiseLevel level_of(Noise noise) {
  return std::to_array<NoiseLevel>({{1, 7, 200, 62}, {2, 5, 100, 149}, {4, 5, 25, 632}})
      .at(static_cast<std::size_t>(noise));
}

using Counts = std::vector<std::int64_t>;

Counts with_noise(Counts counts, Noise noise);

}  // namespace baolian::node::lab
