// Scripts about proposals: two for one height, by the wrong node, or at the wrong time or height.
#include <algorithm>
#include <map>

#include "consensus/pbft/messages.h"
#include "core/codec.h"
#include "sim/faults/byzantine.h"

namespace baolian::sim {

namespace {

using consensus::MessageKind;
namespace pbft = consensus::pbft;

/// As primary, proposes another batch than its node to some of the others. It also sends them
/// PREPARE and COMMIT for that batch.
class OtherBatch : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if (!is_meant(to) || message.sender != hands_.self) return false;
    if (message.kind == MessageKind::pre_prepare) return propose_other(to, message);
    if (message.kind != MessageKind::prepare && message.kind != MessageKind::commit) return false;
    auto vote = decode<crypto::Vote>(message.body);
    if (!vote) return false;
    const auto other = other_.find({vote->view, vote->height});
    if (other == other_.end()) return false;
    vote->digest = other->second.vote.digest;
    say(to, message.kind, encode(*vote));
    return true;
  }

 protected:
  /// Whether this node gets the other batch.
  virtual bool is_meant(node::ReplicaId to) = 0;
  virtual void change(consensus::Batch& batch) = 0;

 private:
  bool propose_other(node::ReplicaId to, const MessageView& message) {
    auto proposal = decode<pbft::PrePrepare>(message.body);
    if (!proposal) return false;
    const auto slot = std::pair(proposal->vote.view, proposal->vote.height);
    auto other = other_.find(slot);
    if (other == other_.end() && chance(70)) {
      auto batch = decode<consensus::Batch>(proposal->batch);
      if (!batch) return false;
      change(*batch);
      proposal->batch = encode(*batch);
      proposal->vote.digest = consensus::batch_digest(proposal->batch);
      other = other_.emplace(slot, *std::move(proposal)).first;
    }
    if (other == other_.end()) return false;
    say(to, MessageKind::pre_prepare, encode(other->second));
    return true;
  }

  std::map<std::pair<View, Height>, pbft::PrePrepare> other_;
};

/// Sends a valid other batch to half of the others. Either batch may be decided, but not both.
class EquivocatingPrimary final : public OtherBatch {
 public:
  using OtherBatch::OtherBatch;

 private:
  bool is_meant(node::ReplicaId to) override { return in_second_half(to); }
  /// Fewer transactions, another order or another time: each result is a valid proposal.
  void change(consensus::Batch& batch) override {
    const std::uint64_t way = hands_.prng.below(4);
    if (way == 0 && batch.transactions.size() > 1) {
      std::reverse(batch.transactions.begin(), batch.transactions.end());
    } else if (way == 1 && !batch.transactions.empty()) {
      batch.transactions.pop_back();
    } else if (way == 2 && !batch.transactions.empty()) {
      batch.transactions.clear();
    } else {
      batch.proposed_at = TimeMs{batch.proposed_at.value + 1};
    }
  }
};

/// Sends all nodes a time that is an hour off or just beyond the limits of a correct clock (B3).
class TimeLiar final : public OtherBatch {
 public:
  using OtherBatch::OtherBatch;

 private:
  static constexpr std::uint64_t kHourMs = 3'600'000;

  bool is_meant(node::ReplicaId) override { return true; }
  void change(consensus::Batch& batch) override {
    std::uint64_t& at = batch.proposed_at.value;
    switch (hands_.prng.below(4)) {
      case 0:
        at += kHourMs;
        return;
      case 1:
        at -= kHourMs;
        return;
      case 2:
        at += hands_.prng.between(400, 5'000);
        return;
      default:
        at -= hands_.prng.between(9'900, 30'000);
        return;
    }
  }
};

/// An empty batch that is valid except for what the script changes.
pbft::PrePrepare empty_proposal(const ByzantineHands& hands, View view, Height height) {
  consensus::Batch batch;
  batch.epoch = hands.forge.epoch();
  batch.height = height;
  batch.origin_view = view;
  batch.proposer = hands.self;
  batch.proposed_at = hands.events.wall();
  pbft::PrePrepare out;
  out.batch = encode(batch);
  out.vote = {view, height, consensus::batch_digest(out.batch)};
  return out;
}

/// Proposes instead of the primary, before the primary's proposal can arrive.
class Usurper final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  void on_tick() override {
    if (!chance(20)) return;
    const consensus::Status status = hands_.status();
    if (!status.active || status.is_leader) return;
    const Height height{status.highest_seen.value + 1 + hands_.prng.below(3)};
    say_to_all(MessageKind::pre_prepare, encode(empty_proposal(hands_, status.view, height)));
  }
};

/// As primary, tries to fill the memory of all nodes with proposals for heights above the window.
class WindowRunner final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  void on_tick() override {
    constexpr std::uint64_t kAtOnce = 10;
    constexpr std::uint64_t kHeights = 400;
    const consensus::Status status = hands_.status();
    if (!status.is_leader) return;
    const Height above{status.certified.value + hands_.world.genesis.epoch.log_window};
    if (view_ != status.view) next_ = above;
    view_ = status.view;
    next_ = std::max(next_, above);
    for (std::uint64_t i = 0; i < kAtOnce && next_ < above + kHeights; ++i) {
      next_ = next_.next();
      say_to_all(MessageKind::pre_prepare, encode(empty_proposal(hands_, status.view, next_)));
    }
  }

 private:
  std::optional<View> view_;
  Height next_;
};

}  // namespace

std::unique_ptr<ByzantineScript> make_proposal_script(ByzantineKind kind, ByzantineHands& hands) {
  if (kind == ByzantineKind::equivocating_primary) return script_of<EquivocatingPrimary>(hands);
  if (kind == ByzantineKind::usurper) return script_of<Usurper>(hands);
  if (kind == ByzantineKind::time_liar) return script_of<TimeLiar>(hands);
  if (kind == ByzantineKind::window_runner) return script_of<WindowRunner>(hands);
  return nullptr;
}

}  // namespace baolian::sim
