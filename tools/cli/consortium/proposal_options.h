/// The options of `gov propose`: from names and files to the content of a proposal.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cli/consortium/governance_words.h"
#include "contracts/membership/operations.h"

namespace CLI {
class App;
}

namespace baolian::cli {

struct ProposalOptions {
  std::string reason;
  std::string file;                   ///< GovernanceChanges as JSON
  std::vector<std::string> add;       ///< card of a new institution
  std::vector<std::string> add_node;  ///< card with a further node of an institution
  std::string replace;                ///< node that the one of --add-node replaces
  std::vector<std::string> remove_node;
  std::vector<std::string> move_node;  ///< KEY=HOST:PORT
  std::vector<std::string> validator;
  std::vector<std::string> observer;
  std::vector<std::string> rename;  ///< INSTITUTION=NAME
  std::vector<std::string> leave;
  std::vector<std::string> suspend;
  std::vector<std::string> reinstate;
  std::vector<std::string> remove;
  std::vector<std::string> member_keys;  ///< requests by `member new-keys`
  std::vector<std::string> parameters;   ///< NAME=VALUE
  std::vector<std::string> attestors;
  std::uint16_t protocol_version = 0;
  std::vector<std::string> evaluators;
  bool new_pseudonym_keys = false;
};

std::shared_ptr<ProposalOptions> add_proposal_options(CLI::App& command);

/// Returns: Errc::bad_argument, Errc::not_found with the option; the errors of the files.
Result<contracts::MembershipPropose> read_proposal(const ProposalOptions& options,
                                                   const GovernanceView& view);

}  // namespace baolian::cli
