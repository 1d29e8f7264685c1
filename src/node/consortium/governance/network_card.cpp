#include "node/consortium/governance/network_card.h"

#include <chrono>

#include "contracts/state_keys.h"
#include "ledger/json.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr auto kCardTimeout = std::chrono::seconds(5);
constexpr std::size_t kNetworkCardBytesMax = 64 * 1024 * 1024;

/// All rows of one height; nothing if a block was executed in between.
std::optional<std::vector<ProvedNode>> prove_nodes(const ledger::Chain& chain, Height& at) {
  std::vector<ProvedNode> out;
  at = chain.height();
  const Bytes prefix = contracts::keys::nodes();
  for (const ledger::KeyValue& row : chain.state().scan({prefix, {}, {}}, SIZE_MAX)) {
    auto answer = chain.prove_state(row.key);
    if (answer.at != at || !answer.value) return std::nullopt;
    auto node = decode<contracts::NodeState>(*answer.value);
    ASSERT(node.has_value());
    out.push_back({*std::move(node), std::move(answer.proof)});
  }
  return out;
}

}  // namespace

Result<NetworkCard> make_network_card(const ledger::Chain& chain, Submitter& submitter) {
  if (!chain.read_state(contracts::keys::governance())) {
    return fail(Errc::unsupported,
                "this network has protocol version 1: its nodes are those of genesis.json");
  }
  NetworkCard out;
  const auto is_proved = [&] {
    Height at;
    auto nodes = prove_nodes(chain, at);
    const auto header = chain.header(at);
    const auto certificate = chain.certificate(at);
    if (!nodes || !header || !certificate) return false;
    out = {{}, chain.chain_id(), {}, *header, *certificate, *std::move(nodes)};
    return true;
  };
  if (submitter.wait_until(is_proved, std::chrono::steady_clock::now() + kCardTimeout)) {
    TRY(out.trail, chain.trail(out.header.epoch));
    return out;
  }
  return fail(Errc::not_certified,
              "the newest block has no certificate yet; ask again, or see 'baolian node status'");
}

std::string network_card_to_json(const NetworkCard& card) {
  return ledger::json_text(ledger::to_json_form(card)) + "\n";
}

Result<contracts::NodesAt> read_network_card(std::string_view text,
                                             const ledger::Genesis& genesis) {
  TRY(const ledger::Json parsed,
      ledger::parse_json_text(text, {.bytes_max = kNetworkCardBytesMax}));
  TRY(const NetworkCard card, ledger::from_json_form<NetworkCard>(parsed));
  const ChainId chain = ledger::chain_id_of(genesis);
  if (card.chain_id != chain) {
    return fail(Errc::wrong_chain, "the network card is of another chain than the genesis");
  }
  const crypto::Verifier& verifier = crypto::verifier();
  TRY(const crypto::EpochRecord epoch, ledger::follow_trail(genesis, chain, card.trail, verifier));
  TRY(ledger::check_header(card.header, chain, epoch));
  TRY(ledger::check_certified(card.header, card.certificate, chain, epoch, verifier));
  contracts::NodesAt out{card.header.height, {}};
  for (const ProvedNode& one : card.nodes) {
    TRY(ledger::check_state_proof(card.header.state_root,
                                  contracts::keys::node(one.node.node.consensus_key),
                                  encode(one.node), one.proof));
    out.nodes.push_back(one.node);
  }
  return out;
}

}  // namespace baolian::node
