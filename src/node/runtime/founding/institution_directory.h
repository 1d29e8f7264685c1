/// An institution's own directory before and after the genesis: its files (key_files.h), and its
/// public card NAME.card.json.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "crypto/keystore.h"
#include "node/runtime/founding/institution_card.h"
#include "node/runtime/founding/institution_keys.h"
#include "node/runtime/founding/key_files.h"

namespace baolian::node {

/// Options for the addresses of a node.
struct AddressPlan {
  std::string host = {};      ///< name or IP address at which other institutions reach the node
  std::string api_host = {};  ///< the same for the institution's own persons; empty: `host`
  std::string listen = {};  ///< IP address of the machine; empty: the hosts, which must then be one
  std::uint16_t mesh_port = 7100;  ///< 0: the node has no address and does not listen
  std::uint16_t api_port = 7101;
};
/// Returns: Errc::bad_argument.
Result<NodeAddresses> plan_addresses(const AddressPlan& plan);

struct NewInstitution {
  std::string directory;  ///< must not exist or be empty
  InstitutionPlan plan;
  AddressPlan addresses;
  std::string genesis_json;  ///< of the running network that it joins; empty: a new one
  crypto::Keystore::Cost keystore_cost = crypto::Keystore::Cost::moderate;
  /// Gets the passphrase of "security", "system" or "compliance". Empty, or nullopt: a trial.
  std::function<Result<std::optional<OwnPassphrase>>(const std::string&)> passphrase_of;
};

struct InstitutionFiles {
  InstitutionCard card;
  std::string card_file;
  std::string config_file;
  std::vector<std::string> profiles;
};

/// Fills in what the keys say, and signs. Returns: the errors of check_card().
Result<InstitutionCard> sign_card(const InstitutionKeys& keys, InstitutionCard card);

/// Makes all keys and writes all files. Returns: Errc::already_exists if the directory is not
/// empty; Errc::bad_argument, Errc::io_failed.
Result<InstitutionFiles> create_institution(const NewInstitution& wanted);

/// Puts the genesis into the directory and its chain id into the profiles. Repeating it changes
/// nothing. Returns: Errc::bad_argument if the genesis does not have this institution as in its
/// card; Errc::already_exists if the directory has the genesis of another chain.
Result<ledger::Genesis> adopt_genesis(const std::string& directory, std::string_view genesis_json);

}  // namespace baolian::node
