#include "ledger/tree_hasher.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "crypto/hash.h"
#include "crypto/hash_batch.h"

namespace baolian::ledger {
namespace {

using NodeMessage = std::array<std::uint8_t, 1 + 2 * Hash::kSize>;

BytesView fill_message(NodeMessage& out, std::uint8_t prefix, const Hash& left, const Hash& right) {
  out[0] = prefix;
  std::memcpy(&out[1], left.bytes.data(), Hash::kSize);
  std::memcpy(&out[1 + Hash::kSize], right.bytes.data(), Hash::kSize);
  return out;
}

}  // namespace

TreeHasher::Node TreeHasher::add(std::uint8_t prefix, Node left, Node right, Hash& out) {
  if (!crypto::has_hash_lanes()) {
    NodeMessage message;
    out = crypto::digest(fill_message(message, prefix, *left.hash, *right.hash));
    return {&out};
  }
  // The inputs of so many steps are still in the processor's cache.
  constexpr std::size_t kStepsMax = 2048;
  const std::size_t level = std::max(left.level, right.level);
  if (level >= levels_.size()) levels_.resize(level + 1);
  levels_[level].push_back({prefix, left.hash, right.hash, &out});
  if (++step_count_ == kStepsMax) finish();
  return {&out, level + 1};
}

void TreeHasher::finish() {
  std::vector<NodeMessage> messages;
  std::vector<crypto::HashJob> jobs;
  for (std::vector<Step>& steps : levels_) {
    messages.resize(steps.size());
    jobs.resize(steps.size());
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const Step& step = steps[i];
      jobs[i] = {fill_message(messages[i], step.prefix, *step.left, *step.right), step.out};
    }
    crypto::digest_many(jobs);
    steps.clear();
  }
  step_count_ = 0;
}

}  // namespace baolian::ledger
