// ByzzFuzz (OOPSLA'23): changes one field of a message and signs the message again.
#include "consensus/pbft/messages.h"
#include "core/codec.h"
#include "sim/faults/byzantine.h"
#include "sim/faults/mutate.h"

namespace baolian::sim {

namespace {

using consensus::MessageKind;
namespace pbft = consensus::pbft;

class Mutate final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if ((only_ && message.kind != *only_) || !chance(percent_)) return false;
    auto body = changed(message.kind, message.body);
    if (!body) return false;
    say(to, message.kind, *std::move(body));
    return true;
  }

 private:
  template <typename Body>
  std::optional<Bytes> change_one(BytesView bytes) {
    auto body = decode<Body>(bytes);
    if (!body) return std::nullopt;
    Mutator(hands_.prng).mutate(*body);
    return encode(*body);
  }

  /// Changes a proposal, in half of the cases inside its batch, with the digest corrected.
  std::optional<Bytes> change_proposal(BytesView bytes) {
    if (chance(50)) return change_one<pbft::PrePrepare>(bytes);
    auto proposal = decode<pbft::PrePrepare>(bytes);
    if (!proposal) return std::nullopt;
    auto batch = decode<consensus::Batch>(proposal->batch);
    if (!batch) return std::nullopt;
    Mutator(hands_.prng).mutate(*batch);
    proposal->batch = encode(*batch);
    proposal->vote.digest = consensus::batch_digest(proposal->batch);
    return encode(*proposal);
  }

  std::optional<Bytes> changed(MessageKind kind, BytesView body) {
    switch (kind) {
      case MessageKind::pre_prepare:
        return change_proposal(body);
      case MessageKind::prepare:
      case MessageKind::commit:
        return change_one<crypto::Vote>(body);
      case MessageKind::exec:
        return change_one<crypto::ExecVote>(body);
      case MessageKind::suspect:
        return change_one<pbft::Suspect>(body);
      case MessageKind::view_change:
        return change_one<pbft::ViewChange>(body);
      case MessageKind::new_view:
        return change_one<pbft::NewView>(body);
      case MessageKind::status:
        return change_one<consensus::StatusBody>(body);
      case MessageKind::fetch:
        return change_one<consensus::Fetch>(body);
      case MessageKind::reply:
        return change_one<consensus::Reply>(body);
      default:
        return std::nullopt;  // Raft tolerates crashes, not lies
    }
  }

  std::uint64_t percent_ = hands_.prng.between(1, 15);
  /// In some runs change only one kind of message: a node whose messages are all broken is soon
  /// banned by all others.
  std::optional<MessageKind> only_ =
      chance(60) ? std::optional(static_cast<MessageKind>(hands_.prng.between(1, 10)))
                 : std::nullopt;
};

}  // namespace

std::unique_ptr<ByzantineScript> make_fuzzing_script(ByzantineKind kind, ByzantineHands& hands) {
  if (kind != ByzantineKind::mutate) return nullptr;
  return script_of<Mutate>(hands);
}

}  // namespace baolian::sim
