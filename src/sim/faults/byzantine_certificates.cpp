// A script about certificates with too few, repeated, foreign or altered signatures.
#include <algorithm>

#include "consensus/pbft/messages.h"
#include "core/codec.h"
#include "sim/faults/byzantine.h"

namespace baolian::sim {

namespace {

using consensus::MessageKind;
namespace pbft = consensus::pbft;

class ForgedCertificates final : public ByzantineScript {
 public:
  using ByzantineScript::ByzantineScript;
  bool intercepts(node::ReplicaId to, const MessageView& message) override {
    if (message.kind == MessageKind::view_change && chance(80)) {
      return say_changed<pbft::ViewChange>(to, message, [&](auto& one) { spoil_change(one); });
    }
    if (message.kind == MessageKind::reply && chance(30)) {
      return say_changed<consensus::Reply>(to, message, [&](auto& one) { spoil_reply(one); });
    }
    remember(message);
    return false;
  }
  bool on_receive(node::ReplicaId, node::MessageClass, BytesView bytes) override {
    if (const auto message = peek(bytes)) remember(*message);
    return true;
  }
  /// Sends decisions that were never made, without being asked.
  void on_tick() override {
    if (!chance(2)) return;
    const consensus::Status status = hands_.status();
    const node::ReplicaId to = any_other();
    consensus::Reply reply;
    if (chance(50)) {
      consensus::ReplyCommit commit;
      commit.certificate.epoch = hands_.forge.epoch();
      commit.certificate.vote = {status.view, Height{status.certified.value + 1}, {}};
      commit.certificate.vote.digest = consensus::null_digest(
          hands_.forge.chain(), hands_.forge.epoch(), commit.certificate.vote.height);
      commit.certificate.signatures =
          own_signatures(crypto::ObjectType::commit, encode(commit.certificate.vote));
      reply.what = std::move(commit);
    } else {
      consensus::ReplyCertificate answer;
      answer.certificate.epoch = hands_.forge.epoch();
      answer.certificate.vote = {Height{status.certified.value + 1 + hands_.prng.below(50)}, {}};
      answer.certificate.vote.header_hash.bytes[0] = 7;
      answer.certificate.signatures =
          own_signatures(crypto::ObjectType::exec, encode(answer.certificate.vote));
      reply.what = std::move(answer);
    }
    say(to, MessageKind::reply, encode(reply));
  }

 private:
  /// Fills a quorum with the script's own signature, the only one that it can make.
  crypto::Signatures own_signatures(crypto::ObjectType type, const Bytes& body) {
    const Signature own = hands_.forge.sign(type, body);
    crypto::Signatures out;
    if (chance(50)) {
      out.assign(quorum(), {hands_.self, own});  // one signer, repeated
    } else {
      for (std::size_t i = 0; i < quorum(); ++i) {
        out.push_back({static_cast<ValidatorIndex>(i), own});  // many signers, one signature
      }
    }
    return out;
  }

  /// Collects PREPAREs, to build P entries with fewer signatures than a quorum.
  void remember(const MessageView& message) {
    if (message.kind != MessageKind::prepare) return;
    const auto vote = decode<crypto::Vote>(message.body);
    if (!vote) return;
    if (seen_.vote != *vote) seen_ = {hands_.forge.epoch(), *vote, {}};
    crypto::IndexedSignature one{message.sender, {}};
    std::copy(message.signature.begin(), message.signature.end(), one.signature.bytes.begin());
    const auto at = std::lower_bound(seen_.signatures.begin(), seen_.signatures.end(), one);
    if (at == seen_.signatures.end() || at->validator != one.validator) {
      seen_.signatures.insert(at, one);
    }
  }

  /// Breaks one property of a certificate.
  template <typename Certificate>
  void spoil(Certificate& certificate) {
    crypto::Signatures& signatures = certificate.signatures;
    if (signatures.empty()) return;
    switch (hands_.prng.below(7)) {
      case 0:  // too few
        signatures.pop_back();
        return;
      case 1:  // a repeated signer
        signatures.back() = signatures.front();
        return;
      case 2:
        certificate.epoch = Epoch{certificate.epoch.value + 1};
        return;
      case 3:
        signatures.back().signature.bytes[3] ^= 1;
        return;
      case 4:  // a signature under another signer's index
        std::swap(signatures.front().signature, signatures.back().signature);
        return;
      case 5:
        certificate.vote.height = Height{certificate.vote.height.value + 1};
        return;
      default:
        signatures.back().validator = 126;
        return;
    }
  }

  void spoil_change(pbft::ViewChange& change) {
    if (change.checkpoint && chance(30)) {
      spoil(*change.checkpoint);
    } else if (!change.prepared.empty() && chance(60)) {
      spoil(change.prepared[hands_.prng.below(change.prepared.size())]);
    } else if (seen_.vote.height > change.certified) {
      // A P entry for a batch that was never prepared, with the few known signatures, in the
      // highest view.
      crypto::VoteCertificate invented = seen_;
      invented.vote.view = View{change.new_view.value - 1};
      std::erase_if(change.prepared,
                    [&](const auto& entry) { return entry.vote.height >= invented.vote.height; });
      change.prepared.push_back(std::move(invented));
    }
  }

  void spoil_reply(consensus::Reply& reply) {
    if (auto* held = std::get_if<consensus::ReplyCertificate>(&reply.what)) {
      spoil(held->certificate);
    } else if (auto* commit = std::get_if<consensus::ReplyCommit>(&reply.what)) {
      spoil(commit->certificate);
    } else if (auto* blocks = std::get_if<consensus::ReplyBlocks>(&reply.what)) {
      if (!blocks->blocks.empty()) spoil_block(blocks->blocks.back());
    }
  }

  void spoil_block(Bytes& bytes) {
    auto block = decode<consensus::SyncBlock>(bytes);
    if (!block) return;
    if (chance(50)) {
      spoil(block->certificate);
    } else if (!block->bodies.empty() && chance(50)) {
      block->bodies.pop_back();
    } else if (!block->header.empty()) {
      block->header[hands_.prng.below(block->header.size())] ^= 1;
    }
    bytes = encode(*block);
  }

  crypto::VoteCertificate seen_;
};

}  // namespace

std::unique_ptr<ByzantineScript> make_certificate_script(ByzantineKind kind,
                                                         ByzantineHands& hands) {
  if (kind != ByzantineKind::forged_certificates) return nullptr;
  return script_of<ForgedCertificates>(hands);
}

}  // namespace baolian::sim
