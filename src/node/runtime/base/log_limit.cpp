#include "node/runtime/base/log_limit.h"

#include <cctype>

namespace baolian::node {
namespace {

constexpr std::size_t kKindBytes = 24;
constexpr std::size_t kKindsMax = 200;  // further ones count as one

std::string kind_of_line(std::string_view line) {
  std::string out;
  for (const char c : line) {
    if (out.size() == kKindBytes) break;
    if (std::isxdigit(static_cast<unsigned char>(c)) == 0) out.push_back(c);
  }
  return out;
}

}  // namespace

LogLimit::Lines LogLimit::take(std::string_view line, std::uint64_t now_ms) {
  Lines out;
  if (now_ms >= began_ms_ + kPeriodMs) {
    for (const auto& [words, kind] : kinds_) {
      if (kind.count <= kSimilarLinesMax) continue;
      out.left_out.push_back(std::to_string(kind.count - kSimilarLinesMax) +
                             " lines like this one were left out: " + kind.example);
    }
    kinds_.clear();
    began_ms_ = now_ms;
  }
  const std::string words = kind_of_line(line);
  Kind& kind = kinds_[kinds_.size() < kKindsMax || kinds_.contains(words) ? words : ""];
  out.passes = ++kind.count <= kSimilarLinesMax;
  if (kind.count == kSimilarLinesMax + 1) kind.example = line.substr(0, kLineBytesMax);
  return out;
}

}  // namespace baolian::node
