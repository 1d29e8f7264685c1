#include "node/lab/noise.h"

#include "crypto/random.h"

namespace baolian::node::lab {

Counts with_noise(Counts counts, Noise noise) {
  const NoiseLevel level = level_of(noise);
  // Higher bytes would favour small remainders.
  const unsigned fair_bytes = 256 - 256 % level.denominator;
  std::array<std::uint8_t, 4096> bytes{};
  std::size_t unused = 0;
  const auto successes_in_a_row = [&] {
    for (std::int64_t out = 0;;) {
      if (unused == 0) {
        crypto::fill_random(bytes);
        unused = bytes.size();
      }
      const unsigned byte = bytes[--unused];
      if (byte >= fair_bytes) continue;
      if (byte % level.denominator >= level.numerator) return out;
      ++out;
    }
  };
  for (std::int64_t& count : counts) {
    count += successes_in_a_row();
    count -= successes_in_a_row();
  }
  return counts;
}

}  // namespace baolian::node::lab
