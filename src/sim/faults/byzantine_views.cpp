// Scripts about views: messages of a view change with hidden, selected or invented content.
#include <algorithm>
#include <map>

#include "consensus/pbft/messages.h"
#include "consensus/pbft/proposals.h"
#include "core/codec.h"
#include "crypto/hash.h"
#include "sim/faults/byzantine.h"

namespace baolian::sim {

namespace {

using consensus::MessageKind;
namespace pbft = consensus::pbft;

/// Hides what it prepared: sends P without entries, with only the oldest one, or with an older
/// checkpoint.
class HiddenPrepared final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if (message.kind != MessageKind::view_change) return false;
    return say_changed<pbft::ViewChange>(to, message, [&](pbft::ViewChange& change) {
      // Send the same message for one view each time: a contradiction would expose the replica.
      const auto [held, is_new] = said_.try_emplace(change.new_view, change);
      if (is_new) hide(held->second);
      change = held->second;
    });
  }

 private:
  void hide(pbft::ViewChange& change) {
    if (change.checkpoint && chance(25)) checkpoints_.push_back(*change.checkpoint);
    const std::uint64_t way = hands_.prng.below(4);
    if (way == 0 || change.prepared.empty()) {
      change.prepared.clear();
    } else if (way == 1) {
      change.prepared.resize(1);
    } else if (way == 2) {
      const auto at = static_cast<std::ptrdiff_t>(hands_.prng.below(change.prepared.size()));
      change.prepared.erase(change.prepared.begin() + at);
    }
    if (way == 3 || chance(30)) {
      if (!checkpoints_.empty() && chance(70)) {
        change.checkpoint = checkpoints_[hands_.prng.below(checkpoints_.size())];
        change.certified = change.checkpoint->vote.height;
      } else {
        change.checkpoint = std::nullopt;  // as if no block after the genesis were certified
        change.certified = Height{};
      }
      const Height top{change.certified.value + 16};
      std::erase_if(change.prepared, [&](const auto& entry) { return entry.vote.height > top; });
    }
  }

  std::map<View, pbft::ViewChange> said_;
  std::vector<crypto::ExecCertificate> checkpoints_;
};

/// As primary of a new view, breaks the rules of NEW-VIEW. Sometimes starts views without being
/// asked.
class BadNewView final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool on_receive(node::ReplicaId, node::MessageClass, BytesView bytes) override {
    if (const auto message = peek(bytes)) remember(*message);
    return true;
  }
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    remember(message);
    if (message.kind != MessageKind::new_view || message.sender != hands_.self) return false;
    if (way_ < 0 || chance(20)) way_ = static_cast<int>(hands_.prng.below(8));
    if (way_ == 7 && !in_second_half(to)) return false;
    return say_changed<pbft::NewView>(to, message, [&](auto& view) { spoil(view); });
  }
  void on_tick() override {
    if (!chance(1) || !chance(30)) return;
    // A view that no replica asked for, based on the view changes of another view.
    const std::uint64_t count = hands_.world.validator_count;
    const std::uint64_t now = hands_.status().view.value;
    std::uint64_t next = now + 1;
    while (next % count != hands_.self) ++next;
    pbft::NewView view;
    view.view = View{next};
    rest_on(view, latest_, quorum());
    say_to_all(MessageKind::new_view, encode(view));
  }

 private:
  /// H(O) for an O without proposals.
  static Hash proposals_hash(View view, Height checkpoint) {
    return crypto::digest(encode(pbft::NewViewProposals{view, checkpoint, {}}));
  }

  void remember(const MessageView& message) {
    if (message.kind != MessageKind::view_change) return;
    auto body = decode<pbft::ViewChange>(message.body);
    if (!body) return;
    const Hash hash = crypto::digest(message.body);
    const auto latest = latest_.find(message.sender);
    if (latest != latest_.end() && latest->second.message_hash == hash) return;
    if (latest != latest_.end()) earlier_[message.sender] = latest->second;
    latest_[message.sender] = {message.sender, *std::move(body), hash, nullptr};
  }

  using Heard = std::map<ValidatorIndex, pbft::HeldViewChange>;
  /// Lists `count` of these view changes, whatever their view, with the O that results from them.
  void rest_on(pbft::NewView& view, const Heard& heard, std::size_t count) {
    std::vector<pbft::SharedViewChange> chosen;
    view.view_changes.clear();
    for (const auto& [sender, held] : heard) {
      if (chosen.size() == count) break;
      auto copy = std::make_shared<pbft::HeldViewChange>(held);
      copy->message.new_view = view.view;
      chosen.push_back(std::move(copy));
      view.view_changes.push_back({sender, held.message_hash});
    }
    if (chosen.empty()) return;
    const auto outcome = pbft::compute_proposals(
        hands_.world.chain_id, hands_.world.genesis.epoch.epoch, view.view, chosen);
    view.proposals_hash = pbft::proposals_hash(outcome.proposals);
  }

  /// Breaks one rule of V5 to V7, depending on way_.
  void spoil(pbft::NewView& view) {
    switch (way_) {
      case 0:
        view.proposals_hash.bytes[0] ^= 1;
        return;
      case 1:  // as if nothing had been prepared
        view.proposals_hash = proposals_hash(view.view, hands_.status().certified);
        return;
      case 2:
        if (!view.view_changes.empty()) view.view_changes.pop_back();
        return;
      case 3:  // one view change replaced by another
        if (view.view_changes.size() > 1) {
          view.view_changes[1].message_hash = view.view_changes[0].message_hash;
        }
        return;
      case 4:  // a view change that no replica sent
        if (!view.view_changes.empty()) view.view_changes.back().message_hash.bytes[5] ^= 1;
        return;
      case 5:  // real ones, of an earlier view
        if (earlier_.size() >= quorum()) rest_on(view, earlier_, quorum());
        return;
      case 6: {  // one too few, another one left out, with the resulting O
        Heard fewer = latest_;
        std::erase_if(fewer,
                      [&](const auto& one) { return one.second.message.new_view != view.view; });
        if (fewer.size() > 1)
          fewer.erase(fewer.begin()->first == hands_.self ? std::next(fewer.begin())
                                                          : fewer.begin());
        rest_on(view, fewer, quorum() - 1);
        return;
      }
      default:  // a second NEW-VIEW, to half of the others
        view.proposals_hash = proposals_hash(view.view, Height{hands_.status().certified.value});
        return;
    }
  }

  int way_ = -1;
  Heard latest_;
  Heard earlier_;  ///< the previous one of each replica
};

/// Sends views at the limits of the number range, in every field that holds a view.
class HugeView final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if (!chance(10)) return false;
    if (message.kind == MessageKind::status) {
      return say_changed<consensus::StatusBody>(to, message, [&](consensus::StatusBody& status) {
        (chance(50) ? status.view : status.view_change) = huge();
      });
    }
    if (message.kind != MessageKind::view_change) return false;
    return say_changed<pbft::ViewChange>(to, message, [&](auto& one) { one.new_view = huge(); });
  }
  void on_tick() override {
    if (!chance(4)) return;
    if (chance(50)) {
      return say_to_all(MessageKind::suspect,
                        encode(pbft::Suspect{huge(), pbft::SuspectReason::no_heartbeat}));
    }
    pbft::ViewChange change;
    change.new_view = huge();
    say_to_all(MessageKind::view_change, encode(change));
  }

 private:
  /// Mostly below the limit of 2^62, so that other nodes do not ban the sender.
  View huge() {
    if (chance(1)) return View{chance(50) ? consensus::kViewLimit : UINT64_MAX};
    return View{chance(70) ? consensus::kViewLimit - 1 : hands_.status().view.value + 1000};
  }
};

/// Reports heights, views and progress that it does not have, and asks for help that it does not
/// need.
class LyingStatus final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if (message.kind != MessageKind::status) return false;
    return say_changed<consensus::StatusBody>(to, message, [&](auto& status) { distort(status); });
  }

 private:
  void distort(consensus::StatusBody& status) {
    switch (hands_.prng.below(6)) {
      case 0:
        status.certified = status.executed = Height{status.certified.value + 1'000'000};
        break;
      case 1:
        status.certified = status.executed = Height{};
        break;
      case 2:
        status.executed = Height{UINT64_MAX};
        break;
      case 3:
        status.view = View{status.view.value + hands_.prng.below(5)};
        status.active = !status.active;
        break;
      case 4:
        status.progress.assign(16, consensus::Progress::committed);
        break;
      default:
        status.view_change = View{status.view.value + 1};
        break;
    }
  }
};

/// As primary of a new view, leaves out one replica, which must learn of the view from the others.
class PartialNewView final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if (message.sender != hands_.self) return false;
    if (message.kind == MessageKind::new_view) {
      const auto view = decode<pbft::NewView>(message.body);
      if (view) left_out_ = others()[view->view.value / (others().size() + 1) % others().size()];
      return to == left_out_;
    }
    if (message.kind != MessageKind::reply || to != left_out_) return false;
    const auto reply = decode<consensus::Reply>(message.body);
    return reply && std::holds_alternative<consensus::ReplyNewView>(reply->what);
  }

 private:
  std::optional<node::ReplicaId> left_out_;  ///< in its newest view
};

}  // namespace

std::unique_ptr<ByzantineScript> make_view_script(ByzantineKind kind, ByzantineHands& hands) {
  if (kind == ByzantineKind::hidden_prepared) return script_of<HiddenPrepared>(hands);
  if (kind == ByzantineKind::bad_new_view) return script_of<BadNewView>(hands);
  if (kind == ByzantineKind::huge_view) return script_of<HugeView>(hands);
  if (kind == ByzantineKind::partial_new_view) return script_of<PartialNewView>(hands);
  if (kind == ByzantineKind::lying_status) return script_of<LyingStatus>(hands);
  return nullptr;
}

}  // namespace baolian::sim
