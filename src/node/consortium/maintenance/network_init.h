/// Creates the files of a whole network on one machine: the genesis, a keystore and a configuration
/// for each node, and a profile for each person. This machine knows all keys. Institutions that do
/// not trust each other so far found their network from cards (node/runtime/founding).
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/result.h"
#include "crypto/keystore.h"
#include "crypto/validator_set.h"
#include "node/runtime/founding/first_genesis.h"
#include "node/runtime/founding/institution_keys.h"

namespace baolian::node {

/// InstitutionPlan::votes says who votes, not GenesisTerms::voters.
struct NetworkPlan : GenesisTerms {
  std::string directory;  ///< must not exist or be empty
  std::string host = "127.0.0.1";
  std::uint16_t base_port = 0;       ///< 0: use free ports
  bool observers_only_dial = false;  ///< they get no address
  crypto::Keystore::Cost keystore_cost = crypto::Keystore::Cost::moderate;
  std::vector<InstitutionPlan> institutions;
  bool has_console = false;        ///< each node gets console_listen, each profile a login file
  bool is_demonstration = false;   ///< each node also gets console_demo
  std::uint16_t console_port = 0;  ///< of the first node; 0: like the other ports
};

/// Two hospitals, two insurers, and an observer that is regulator and medical-insurance bureau.
NetworkPlan demo_plan(std::string directory);

struct NodeFiles {
  std::string slug;
  std::string name;
  std::string config_file;
  std::string api_address;
  bool votes = false;
  std::string console_address = {};  ///< empty: none
};
struct NetworkFiles {
  std::string genesis_file;
  std::string chain_id_hex;
  crypto::EpochRecord epoch;  ///< of the genesis
  std::vector<NodeFiles> nodes;
  std::vector<std::string> profiles;
  std::vector<std::string> evaluators;  ///< short names
  std::vector<std::string> warnings;
};

/// Writes all files. Files with secrets have mode 0600 and are protected by a random passphrase in
/// a file beside them. Returns: Errc::already_exists if the directory is not empty;
/// Errc::bad_argument for an unusable plan; Errc::io_failed.
Result<NetworkFiles> init_network(const NetworkPlan& plan);

}  // namespace baolian::node
