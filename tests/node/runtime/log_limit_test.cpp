#include "node/runtime/base/log_limit.h"

#include "support/catch.h"

namespace baolian::node {
namespace {

TEST_CASE("log limit: a flood of one line hides no other line, and is counted", "[log]") {
  LogLimit limit;
  std::size_t passed = 0;
  for (int i = 0; i < 1000; ++i) {
    if (limit.take("claim " + std::to_string(i) + ": refused", 100'000).passes) ++passed;
  }
  CHECK(passed == LogLimit::kSimilarLinesMax);
  CHECK(limit.take("no quorum", 100'001).passes);
  const LogLimit::Lines later = limit.take("claim 7: refused", 100'000 + LogLimit::kPeriodMs);
  CHECK(later.passes);
  CHECK(later.left_out ==
        std::vector<std::string>{"900 lines like this one were left out: claim 100: refused"});
}

TEST_CASE("log limit: lines that all differ have a limit too", "[log]") {
  LogLimit limit;
  std::size_t passed = 0;
  for (unsigned i = 0; i < 4096; ++i) {
    std::string line;
    for (unsigned bit = 0; bit < 12; ++bit) line += (i >> bit & 1U) == 0 ? 'x' : 'y';
    if (limit.take(line, 100'000).passes) ++passed;
  }
  CHECK(passed == 300);
}

}  // namespace
}  // namespace baolian::node
