/// Makes the keys of one institution: of its node, its administrators and its programs. `keys new`
/// does it at the institution, `network init` for a whole trial network.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/keystore.h"
#include "ledger/genesis.h"

namespace baolian::node {

struct InstitutionPlan {
  std::string slug;  ///< folder name: 1..32 of [a-z0-9-]
  std::string name;  ///< public name
  std::vector<ledger::InstitutionKind> kinds;
  std::string region = {};  ///< GB/T 2260
  bool votes = true;
  /// Number of systems with their own gateway key, which sign operations themselves
  /// (submission_queue.h). Their profiles are `<slug>-department-1` and so on.
  std::size_t departments = 0;
  std::vector<std::string> provider_codes = {};  ///< for node.toml
};

/// Where a node is reached, and where it listens. All are host:port.
struct NodeAddresses {
  std::string mesh;  ///< in the genesis: other institutions connect to it; may be empty
  std::string api;   ///< in the profiles of the institution's own persons
  std::string mesh_listen;
  std::string api_listen;
  std::string certificate_name;  ///< host of the API, without port
};

/// The keys of an institution before they are written. Movable, because it holds secrets.
struct InstitutionKeys {
  /// A person or a system outside of the node that gets a profile.
  struct Holder {
    std::string slug;
    ledger::MemberKind kind;
    MemberId id;
    crypto::Secret seed;
    crypto::Secret encryption_seed;
  };
  std::string slug;
  ledger::Institution institution;
  crypto::Keystore keystore;  ///< of the node, without pseudonym keys
  NodeAddresses addresses;
  std::vector<std::string> provider_codes;
  Hash api_fingerprint;
  std::vector<Holder> holders;  ///< persons first; the first one is the security administrator
};

/// Employees make their own keys. Only a trial network begins with some.
enum class FirstPersons : std::uint8_t { administrators, with_example_staff };

/// Returns: Errc::bad_argument for a host that a certificate cannot name.
Result<InstitutionKeys> make_institution_keys(const InstitutionPlan& plan,
                                              const NodeAddresses& addresses, FirstPersons persons);

}  // namespace baolian::node
