/// The entries of a node's keystore, and the signers made from them.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "crypto/keystore.h"
#include "crypto/sealed_box.h"
#include "crypto/signing.h"
#include "ledger/members.h"
#include "vault/storage_keys.h"

namespace baolian::node {

/// Names of keystore entries (docs/spec/formats.md, Keystore). Seeds have 32 bytes.
namespace key_name {
inline constexpr std::string_view kConsensus = "consensus";  ///< seed: votes
inline constexpr std::string_view kTls = "tls";              ///< Ed25519 seed: peer mesh
inline constexpr std::string_view kHttps = "https";          ///< P-256 private key, PKCS#8 DER
inline constexpr std::string_view kHttpsCertificate = "https-certificate";  ///< DER
inline constexpr std::string_view kGateway =
    "member/gateway";  ///< signs the institution's operations
/// The first gateway key, which stands in the institution's card; exists after a renewal.
inline constexpr std::string_view kFoundingGateway = "founding/gateway";
inline constexpr std::string_view kAgent = "member/agent";  ///< signs operations of the agents
inline constexpr std::string_view kAttestor = "member/attestor";  ///< attests consents; optional
inline constexpr std::string_view kVault = "member/vault";  ///< receives keys; see kVaultEncryption
inline constexpr std::string_view kVaultEncryption = "encryption/vault";  ///< seed
/// Followed by a number: replaced seeds, the oldest is 1.
inline constexpr std::string_view kOldVaultEncryption = "encryption/vault/";
inline constexpr std::string_view kInvoiceTag =
    "tag/invoice";                                      ///< keyed tags: encounters, invoices
inline constexpr std::string_view kDayTag = "tag/day";  ///< keyed tags: days of a stay
inline constexpr std::string_view kSubjectPrefix = "subject/";  ///< + audience in hex; zeros = care
}  // namespace key_name

/// Signers of one node. All keys are compared with the members of the network when the node starts:
/// with a wrong vault key it could not open the records that others seal to it.
class NodeKeys {
 public:
  /// Returns: Errc::not_found if a required entry is missing; Errc::config_invalid for an entry
  /// that is no key.
  static Result<NodeKeys> load(const crypto::Keystore& keystore);
  /// Whether a key was that of a member of the institution before it was replaced.
  using WasMember = std::function<bool(const PublicKey&)>;
  /// Returns: Errc::config_invalid if a key is not that of a node of this institution, or of its
  /// member in the entry's role. With `was_member`, replaced keys of members are accepted.
  Result<void> check(const ledger::Members& members, const InstitutionId& institution,
                     const WasMember& was_member = nullptr) const;
  /// Whether only the node's own keys are missing: after a vote, they are in a later block.
  bool has_unknown_node(const ledger::Members& members, const InstitutionId& institution,
                        const WasMember& was_member) const;

  const crypto::Signer& consensus() const { return *consensus_; }
  const crypto::Secret& tls_seed() const { return tls_seed_; }
  /// Requires: the entry exists. Gateway, agent and vault always do; the attestor is optional.
  const crypto::Signer& member(std::string_view name) const;
  bool has_member(std::string_view name) const { return members_.contains(std::string(name)); }
  const crypto::EncryptionKeyRing& vault_encryption() const { return vault_encryption_; }
  const vault::StorageKeys& storage() const { return storage_; }
  /// Derives a salt by HMAC under a key of this node that never changes. The node can derive it
  /// again, so the salt need not be stored; without the key it cannot be guessed.
  Salt salt_of(std::string_view purpose, const RequestId& request) const;
  /// The same for data of any length, as for keys of rows. Requires: a purpose without "/".
  Salt keyed_hash(std::string_view purpose, BytesView data) const;

 private:
  NodeKeys() = default;
  Result<void> check_members(const ledger::Institution& own, const WasMember& was_member) const;
  std::unique_ptr<crypto::Signer> consensus_;
  crypto::Secret tls_seed_;
  std::map<std::string, std::unique_ptr<crypto::Signer>> members_;
  crypto::EncryptionKeyRing vault_encryption_;
  vault::StorageKeys storage_;
};

}  // namespace baolian::node
