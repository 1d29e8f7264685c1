#include "consensus/replica/block_tree.h"

#include <algorithm>

namespace baolian::consensus {
namespace {

constexpr std::uint64_t kQuestionGapMs = 1'000;
constexpr std::uint64_t kUrgentQuestionGapMs = 250;
constexpr std::uint64_t kSourceSilentMs = 500;
constexpr std::uint64_t kSourceSlowMs = 1'000;
constexpr std::uint64_t kSourceRestMs = 5'000;
constexpr unsigned kRestDoublingsMax = 6;

}  // namespace

std::optional<BlockTree> BlockTree::of(const EngineConfig& config, std::size_t quorum) {
  if (!config.observer_rank.has_value() || config.observer_count <= kFewObservers) {
    return std::nullopt;
  }
  const std::size_t validators = config.epoch.validators.size();
  const std::size_t rank = *config.observer_rank;
  // The level above this observer has `count` replicas, from `begin` on.
  std::size_t begin = 0;
  std::size_t count = validators;
  std::size_t place = rank;
  while (place >= count * kTreeWidth) {
    begin += count;
    count *= kTreeWidth;
    place -= count;
  }
  // The observers of one source have different second sources, so that they spread when it fails.
  const std::size_t step = count == 1 ? 0 : 1 + place / count % (count - 1);
  BlockTree out;
  out.sources_[0].id = static_cast<ReplicaId>(begin + place % count);
  out.sources_[1].id = static_cast<ReplicaId>(begin + (place + step) % count);
  out.quorum_ = quorum;
  out.heard_at_.resize(validators);
  out.next_validator_ = rank;
  return out;
}

std::optional<ReplicaId> BlockTree::source() const {
  if (present_ == kSources) return std::nullopt;
  return sources_[present_].id;
}

std::optional<ReplicaId> BlockTree::take_question(Tick now, bool has_waiting_transaction) {
  const std::uint64_t gap_ms = has_waiting_transaction ? kUrgentQuestionGapMs : kQuestionGapMs;
  if (asked_at_.has_value() && now < *asked_at_ + gap_ms) return std::nullopt;
  asked_at_ = now;
  return static_cast<ReplicaId>(next_validator_++ % heard_at_.size());
}

/// Each quorum contains a correct signer of the newest certificate. Fewer validators may all be
/// behind, or lie.
bool BlockTree::hears_quorum(Tick now) const {
  // One round of questions, with a margin for late ticks and answers.
  const std::uint64_t round_ms = (heard_at_.size() + 1) * kQuestionGapMs * 5 / 4;
  const auto heard = std::ranges::count_if(heard_at_, [&](const std::optional<Tick>& at) {
    return at.has_value() && now <= *at + round_ms;
  });
  return static_cast<std::size_t>(heard) >= quorum_;
}

std::vector<ReplicaId> BlockTree::worth_trying(Tick now) const {
  std::vector<ReplicaId> out;
  if (!hears_quorum(now)) return out;
  for (std::size_t i = 0; i < present_; ++i) {
    if (now >= sources_[i].rests_until) out.push_back(sources_[i].id);
  }
  return out;
}

void BlockTree::on_height(ReplicaId validator, Height height, Tick now) {
  heard_at_.at(validator) = now;
  if (owed_ > delivered_) return;  // the earlier deadline stays
  owed_ = height;
  owed_since_ = now;
}

bool BlockTree::adopt(ReplicaId peer, Tick now) {
  if (!hears_quorum(now)) return false;
  for (std::size_t i = 0; i < present_; ++i) {
    if (sources_[i].id != peer || now < sources_[i].rests_until) continue;
    present_ = i;
    owed_ = {};
    return true;
  }
  return false;
}

bool BlockTree::keeps_up(Height delivered, bool is_busy, Tick now) {
  if (delivered > delivered_) delivered_at_ = now;
  delivered_ = delivered;
  if (is_busy) owed_since_ = now;
  if (present_ == kSources) return true;
  if (!hears_quorum(now)) return false;
  if (owed_ <= delivered_) return true;
  return now < owed_since_ + kSourceSlowMs &&
         now < std::max(owed_since_, delivered_at_) + kSourceSilentMs;
}

void BlockTree::drop_source(Tick now) {
  Source& dropped = sources_.at(present_);
  dropped.rests_until = now + (kSourceRestMs << dropped.drops);
  dropped.drops = std::min(dropped.drops + 1, kRestDoublingsMax);
  present_ = kSources;
}

}  // namespace baolian::consensus
