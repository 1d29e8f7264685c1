/// Consensus messages in the simulator: decoded independently of the engine, and forged for
/// Byzantine nodes.
#pragma once

#include <memory>
#include <optional>

#include "consensus/engine.h"
#include "consensus/signed_as.h"
#include "core/ids.h"
#include "crypto/signing.h"
#include "replica/ports.h"

namespace baolian::sim {

/// Views of an envelope's fields, without copies or verification.
struct MessageView {
  consensus::MessageKind kind{};
  Epoch epoch;
  ValidatorIndex sender = 0;
  BytesView body;
  BytesView signature;
};
/// Returns nullopt if the bytes are not a complete envelope, for example a message of the pool.
std::optional<MessageView> peek(BytesView envelope);

/// The subject of a vote, read from the start of its body.
struct VoteHead {
  View view;  ///< 0 for EXEC, which has none
  Height height;
  Hash digest;  ///< of the batch, or the header hash of an EXEC
};
/// For PRE-PREPARE, PREPARE, COMMIT and EXEC. Returns nullopt for other kinds and for a body that
/// is too short.
std::optional<VoteHead> peek_vote(const MessageView& message);

using consensus::signed_as;
node::MessageClass class_of(consensus::MessageKind kind);

/// Makes envelopes signed by one validator, with any content.
class Forge {
 public:
  Forge(const ChainId& chain, Epoch epoch, ValidatorIndex self, const crypto::Signer& signer)
      : chain_(chain), epoch_(epoch), self_(self), signer_(&signer) {}

  Epoch epoch() const { return epoch_; }
  const ChainId& chain() const { return chain_; }

  /// A correctly signed message with this body.
  node::SharedBytes message(consensus::MessageKind kind, Bytes body) const {
    return message_as(kind, std::move(body), signed_as(kind), chain_, epoch_);
  }
  /// A message whose signature is for another type, chain or epoch than its envelope states.
  node::SharedBytes message_as(consensus::MessageKind kind, Bytes body,
                               std::optional<crypto::ObjectType> type, const ChainId& chain,
                               Epoch epoch) const;
  Signature sign(crypto::ObjectType type, BytesView body) const;

 private:
  ChainId chain_;
  Epoch epoch_;
  ValidatorIndex self_;
  const crypto::Signer* signer_;
};

}  // namespace baolian::sim
