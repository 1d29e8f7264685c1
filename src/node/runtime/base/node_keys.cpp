#include "node/runtime/base/node_keys.h"

#include <algorithm>
#include <array>

#include "ledger/members.h"
#include "net/tls_identity.h"

namespace baolian::node {
namespace {

Result<const crypto::Secret*> seed_of(const crypto::Keystore& keystore, std::string_view name) {
  TRY(const crypto::Secret* seed, keystore.require(name));
  if (seed->size() != 32) {
    return fail(Errc::config_invalid, "keystore entry '" + std::string(name) +
                                          "' is not a 32-byte seed; restore the keystore");
  }
  return seed;
}

/// Members of the genesis for which the keystore has a key, and the role that each must have.
struct RoleEntry {
  std::string_view name;
  ledger::Role role;
};
constexpr std::array<RoleEntry, 4> kRoleEntries = {{
    {key_name::kGateway, ledger::Role::gateway},
    {key_name::kAgent, ledger::Role::agent},
    {key_name::kVault, ledger::Role::vault},
    {key_name::kAttestor, ledger::Role::attestor},
}};

Error foreign_entry(std::string_view name, const char* what) {
  return fail(Errc::config_invalid, "keystore entry '" + std::string(name) + "' is " + what +
                                        " in this network; the keystore belongs to another node or "
                                        "chain, or its new key is not registered yet");
}

/// Finds the member with this signing key. It must have the role of the entry.
Result<const ledger::Member*> find_member(const ledger::Institution& institution,
                                          const RoleEntry& entry, const PublicKey& key) {
  for (const ledger::Member& member : institution.members) {
    if (member.signing_key != key) continue;
    if (std::ranges::contains(member.roles, entry.role)) return &member;
    return foreign_entry(entry.name, "a member without this role");
  }
  return foreign_entry(entry.name, "no member of this institution");
}

/// The consensus key identifies the node; the TLS key must match the pin of that node.
Result<void> check_node(const ledger::Institution& institution, const PublicKey& consensus,
                        const crypto::Secret& tls_seed) {
  const auto node = std::ranges::find(institution.nodes, consensus, &ledger::Node::consensus_key);
  if (node == institution.nodes.end()) {
    return foreign_entry(key_name::kConsensus, "no node of this institution");
  }
  TRY(const PublicKey tls_key, net::mesh_public_key(tls_seed));
  TRY(const Hash pin, net::mesh_pin(tls_key));
  if (pin != node->tls_pin)
    return foreign_entry(key_name::kTls, "not the one pinned for this node");
  return ok();
}

}  // namespace

Result<NodeKeys> NodeKeys::load(const crypto::Keystore& keystore) {
  NodeKeys out;
  TRY(const crypto::Secret* consensus, seed_of(keystore, key_name::kConsensus));
  out.consensus_ = crypto::make_signer(*consensus);
  TRY(const crypto::Secret* tls, seed_of(keystore, key_name::kTls));
  out.tls_seed_ = tls->clone();
  TRY(const crypto::Secret* encryption, seed_of(keystore, key_name::kVaultEncryption));
  out.vault_encryption_.present = crypto::make_encryption_key_pair(*encryption);
  for (std::size_t number = 1;; ++number) {
    const std::string name = std::string(key_name::kOldVaultEncryption) + std::to_string(number);
    if (keystore.find(name) == nullptr) break;
    TRY(const crypto::Secret* old, seed_of(keystore, name));
    auto& replaced = out.vault_encryption_.replaced;
    replaced.insert(replaced.begin(), crypto::make_encryption_key_pair(*old));
  }
  for (const RoleEntry& entry : kRoleEntries) {
    if (entry.role == ledger::Role::attestor && keystore.find(entry.name) == nullptr) continue;
    TRY(const crypto::Secret* seed, seed_of(keystore, entry.name));
    out.members_.emplace(std::string(entry.name), crypto::make_signer(*seed));
  }
  TRY(out.storage_, vault::StorageKeys::load(keystore));
  return out;
}

Result<void> NodeKeys::check(const ledger::Members& members, const InstitutionId& institution,
                             const WasMember& was_member) const {
  const auto own = members.institution(institution);
  if (own == nullptr) {
    return fail(Errc::config_invalid,
                "the configured institution is not in this network; correct 'institution'");
  }
  TRY(check_node(*own, consensus_->public_key(), tls_seed_));
  return check_members(*own, was_member);
}

bool NodeKeys::has_unknown_node(const ledger::Members& members, const InstitutionId& institution,
                                const WasMember& was_member) const {
  const auto own = members.institution(institution);
  return own != nullptr && check_members(*own, was_member) &&
         !members.home_of(consensus_->public_key());
}

Result<void> NodeKeys::check_members(const ledger::Institution& own,
                                     const WasMember& was_member) const {
  for (const RoleEntry& entry : kRoleEntries) {
    const auto signer = members_.find(std::string(entry.name));
    if (signer == members_.end()) continue;
    const PublicKey key = signer->second->public_key();
    const auto found = find_member(own, entry, key);
    if (!found && was_member && was_member(key)) continue;
    TRY(const ledger::Member* member, found);
    if (entry.role == ledger::Role::vault &&
        member->encryption_key != vault_encryption_.present.public_key) {
      return foreign_entry(key_name::kVaultEncryption, "not the one registered for the vault");
    }
  }
  return ok();
}

const crypto::Signer& NodeKeys::member(std::string_view name) const {
  const auto found = members_.find(std::string(name));
  ASSERT(found != members_.end());
  return *found->second;
}

Salt NodeKeys::salt_of(std::string_view purpose, const RequestId& request) const {
  return keyed_hash(purpose, request.view());
}

Salt NodeKeys::keyed_hash(std::string_view purpose, BytesView data) const {
  const Hash subkey = storage_.hash_key(vault::HashKey::salts);
  const Hash salt = crypto::hmac(subkey.view(), {as_bytes(purpose), as_bytes("/"), data});
  return Salt::from(salt.view());
}

}  // namespace baolian::node
