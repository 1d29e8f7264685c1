/// HELLO: the first message on every mesh connection, in both directions. It binds the TLS session
/// (through its exporter) to a consensus key, a chain and one run of one node (RULES.md L5).
///
/// The exporter value is RFC 8446 7.5 with the label kExporterLabel. Its context is the role of the
/// signing side: "dialer" or "acceptor". So a HELLO is valid for one session and one direction. It
/// does not verify if it is reflected to its signer or replayed in another session.
#pragma once

#include <string_view>

#include "core/codec.h"
#include "core/ids.h"
#include "crypto/signing.h"

namespace baolian::net {

inline constexpr std::string_view kExporterLabel = "EXPORTER-baolian-hello";
inline constexpr std::size_t kHelloBytesMax = 1024;  ///< a SignedHello has 218 bytes

/// Which side opened the connection.
enum class LinkRole : std::uint8_t { dialer = 1, acceptor = 2 };
constexpr auto enum_names(LinkRole) {
  return std::to_array<std::string_view>({"", "dialer", "acceptor"});
}
constexpr std::string_view exporter_context(LinkRole signer) {
  return signer == LinkRole::dialer ? "dialer" : "acceptor";
}

/// 16 random bytes chosen when the process starts. They distinguish two processes that run from
/// copies of one disk.
using ProcessId = FixedBytes<struct ProcessIdTag, 16>;
/// Keying material exported from a TLS session.
using SessionBinding = FixedBytes<struct SessionBindingTag, 32>;

/// Position of the newest durable vote of a node; zeros before the first.
struct VotePosition {
  Epoch epoch;
  View view;
  Height height;

  friend auto operator<=>(const VotePosition&, const VotePosition&) = default;
  FIELDS(VotePosition){
      FIELD(epoch, "epoch of the vote"),
      FIELD(view, "view of the vote"),
      FIELD(height, "height of the vote"),
  };
};

struct Hello {
  Version<1> version;
  ChainId chain_id;
  PublicKey node;
  std::uint64_t incarnation = 0;
  std::uint64_t boot_counter = 0;
  ProcessId process_id;
  VotePosition last_vote;
  SessionBinding session;

  FIELDS(Hello){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(node, "consensus key of the signer"),
      FIELD(incarnation, "grows with every restore or re-key"),
      FIELD(boot_counter, "durable, one more at every start"),
      FIELD(process_id, "random, chosen at start"),
      FIELD(last_vote, "newest durable vote"),
      FIELD(session, "TLS exporter, label EXPORTER-baolian-hello"),
  };
};

struct SignedHello {
  Hello hello;
  Signature signature;

  FIELDS(SignedHello){
      FIELD(hello, "what is signed (object type hello, epoch 0)"),
      FIELD(signature, "by hello.node"),
  };
};

/// Signs with the consensus key. Requires: hello.node == signer.public_key().
SignedHello sign_hello(Hello hello, const crypto::Signer& signer);

/// What the receiver knows about its peer before it reads the HELLO.
struct HelloExpectation {
  ChainId chain_id;
  PublicKey node;          ///< the registry's consensus key for the pinned TLS key
  SessionBinding session;  ///< exported by the receiver, for the sender's role
};

/// Decodes a HELLO and checks chain, key, session and signature, in this order.
/// Returns: the codec's errors; Errc::wrong_chain; Errc::peer_unknown if the key is not the
/// registry's; Errc::tls_failed if the HELLO was made for another session or direction (replayed or
/// reflected); Errc::bad_signature.
Result<Hello> verify_hello(BytesView bytes, const HelloExpectation& expected,
                           const crypto::Verifier& verifier);

}  // namespace baolian::net
