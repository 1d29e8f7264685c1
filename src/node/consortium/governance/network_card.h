/// The present nodes of a network with proofs that start at the genesis. A node that joins, or that
/// was away for long, connects with this file: its own chain does not know them.
#pragma once

#include <string>
#include <vector>

#include "contracts/membership/network.h"
#include "ledger/chain/chain.h"
#include "ledger/trail.h"

namespace baolian::node {

class Submitter;

struct ProvedNode {
  contracts::NodeState node;
  ledger::StateProof proof;

  FIELDS(ProvedNode){
      FIELD(node, "row of the state"),
      FIELD(proof, "under the header's state_root"),
  };
};

struct NetworkCard {
  Version<1> version;
  ChainId chain_id;
  std::vector<ledger::EpochTransition> trail;  ///< from the genesis to the header's epoch
  ledger::Header header;
  crypto::ExecCertificate certificate;  ///< of the header
  std::vector<ProvedNode> nodes;

  FIELDS(NetworkCard){
      FIELD(chain_id, "H(canonical genesis)"),
      FIELD(trail, at_most(ledger::kTrailLinksMax), "changes of validators since the genesis"),
      FIELD(header, "of a recent block"),
      FIELD(certificate, "of this block"),
      FIELD(nodes, at_most(UINT32_MAX), "all nodes"),
  };
};

/// Makes the card of the newest state. Returns: Errc::unsupported on a chain of protocol version 1,
/// whose nodes are those of the genesis; Errc::not_certified if the newest block gets no
/// certificate in time: ask again.
Result<NetworkCard> make_network_card(const ledger::Chain& chain, Submitter& submitter);

std::string network_card_to_json(const NetworkCard& card);
/// Reads and verifies a card. Returns: the nodes; Errc::bad_json, wrong_chain, evidence_invalid.
Result<contracts::NodesAt> read_network_card(std::string_view text, const ledger::Genesis& genesis);

}  // namespace baolian::node
