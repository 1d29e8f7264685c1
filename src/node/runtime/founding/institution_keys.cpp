#include "node/runtime/founding/institution_keys.h"

#include <algorithm>

#include "core/clock.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "crypto/signing.h"
#include "net/tls_identity.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/version.h"
#include "node/runtime/founding/institution_card.h"

namespace baolian::node {
namespace {

using ledger::InstitutionKind;
using ledger::Role;

Result<crypto::Secret> add_seed(InstitutionKeys& keys, std::string_view name) {
  crypto::Secret seed = crypto::new_seed();
  TRY(keys.keystore.add(std::string(name), seed.clone()));
  return seed;
}

PublicKey public_key_of(const crypto::Secret& seed) {
  return crypto::make_signer(seed)->public_key();
}

void add_member(InstitutionKeys& keys, ledger::MemberKind kind, const MemberId& id,
                const PublicKey& key, const EncryptionKey& encryption, std::vector<Role> roles) {
  ledger::Member member;
  member.id = id;
  member.kind = kind;
  member.signing_key = key;
  member.encryption_key = encryption;
  std::sort(roles.begin(), roles.end());
  member.roles = std::move(roles);
  member.valid_to = TimeMs{253'402'300'799'000};  // 9999-12-31
  if (kind == ledger::MemberKind::system) {
    member.software = "baolian " + version_number();
    member.responsible = keys.holders.front().id;
  }
  keys.institution.members.push_back(std::move(member));
}

/// Adds a person, or a system outside of the node: a member with a profile.
void add_holder(InstitutionKeys& keys, ledger::MemberKind kind, std::string slug,
                std::vector<Role> roles) {
  keys.holders.push_back({std::move(slug), kind, crypto::random_id<MemberId>(), crypto::new_seed(),
                          crypto::new_seed()});
  const InstitutionKeys::Holder& holder = keys.holders.back();
  add_member(keys, kind, holder.id, public_key_of(holder.seed),
             crypto::make_encryption_key_pair(holder.encryption_seed).public_key, std::move(roles));
}

/// Adds the persons of the initial network, who get profiles for the CLI.
void add_persons(InstitutionKeys& keys, FirstPersons persons) {
  const auto is = [&](InstitutionKind kind) { return has_kind(keys.institution, kind); };
  const auto add = [&](const char* slug, std::vector<Role> roles) {
    add_holder(keys, ledger::MemberKind::person, slug, std::move(roles));
  };
  add("security", {Role::security_admin});
  add("system", {Role::system_admin});
  add("compliance", {Role::audit_admin, Role::compliance, Role::auditor});
  if (persons == FirstPersons::administrators) return;
  if (is(InstitutionKind::hospital)) add("doctor", {Role::clinician});
  if (is(InstitutionKind::hospital) || is(InstitutionKind::pharmacy) ||
      is(InstitutionKind::insurer)) {
    add("registrar", {Role::data_officer});
  }
  if (is(InstitutionKind::insurer)) {
    // The member who enrols persons must not decide their claims.
    add("adjuster", {Role::claims_adjuster});
    // A requested review needs a second person.
    add("reviewer", {Role::claims_adjuster});
  }
  if (is(InstitutionKind::medical_insurance)) {
    add("officer", {Role::data_officer, Role::attestor, Role::lawful_access});
  } else if (is(InstitutionKind::regulator)) {
    add("officer", {Role::lawful_access});
  }
  if (is(InstitutionKind::regulator)) add("auditor", {Role::auditor, Role::escrow_reader});
}

Result<void> add_systems(InstitutionKeys& keys) {
  struct SystemPlan {
    std::string_view entry;
    std::vector<Role> roles;
  };
  std::vector<SystemPlan> systems = {{key_name::kGateway, {Role::gateway}},
                                     {key_name::kAgent, {Role::agent}},
                                     {key_name::kVault, {Role::vault}}};
  // These institutions attest what persons sign at their counters.
  if (has_kind(keys.institution, InstitutionKind::medical_insurance) ||
      has_kind(keys.institution, InstitutionKind::hospital)) {
    systems.push_back({key_name::kAttestor, {Role::attestor}});
  }
  // The regulator's node opens escrows, because it countersigns when a hospital does not respond.
  if (has_kind(keys.institution, InstitutionKind::regulator)) {
    systems[1].roles.push_back(Role::escrow_reader);
  }
  TRY(const crypto::Secret vault_seed, add_seed(keys, key_name::kVaultEncryption));
  const EncryptionKey vault_key = crypto::make_encryption_key_pair(vault_seed).public_key;
  for (const auto& system : systems) {
    TRY(const crypto::Secret seed, add_seed(keys, system.entry));
    // All systems of one node share the vault's encryption key, so the node can open what is sealed
    // to any of them.
    add_member(keys, ledger::MemberKind::system, crypto::random_id<MemberId>(), public_key_of(seed),
               vault_key, system.roles);
  }
  return ok();
}

Result<void> add_node(InstitutionKeys& keys, bool votes) {
  TRY(const crypto::Secret consensus, add_seed(keys, key_name::kConsensus));
  TRY(const crypto::Secret tls, add_seed(keys, key_name::kTls));
  TRY(const PublicKey tls_key, net::mesh_public_key(tls));
  TRY(const crypto::Secret https_key, net::new_https_key());
  TRY(const net::TlsIdentity https,
      net::https_identity(https_key, {keys.addresses.certificate_name, "localhost"}));
  TRY(keys.keystore.add(std::string(key_name::kHttps), https_key.clone()));
  TRY(keys.keystore.add(std::string(key_name::kHttpsCertificate),
                        crypto::Secret::copy_of(https.certificate_der)));
  keys.api_fingerprint = net::certificate_fingerprint(https.certificate_der);

  ledger::Node node;
  node.consensus_key = public_key_of(consensus);
  TRY(node.tls_pin, net::mesh_pin(tls_key));
  node.address = keys.addresses.mesh;
  node.votes = votes;
  keys.institution.nodes.push_back(std::move(node));
  return ok();
}

}  // namespace

Result<InstitutionKeys> make_institution_keys(const InstitutionPlan& plan,
                                              const NodeAddresses& addresses,
                                              FirstPersons persons) {
  InstitutionKeys keys;
  keys.slug = plan.slug;
  keys.addresses = addresses;
  keys.provider_codes = plan.provider_codes;
  keys.institution.id = crypto::random_id<InstitutionId>();
  keys.institution.name = plan.name;
  keys.institution.kinds = plan.kinds;
  std::sort(keys.institution.kinds.begin(), keys.institution.kinds.end());
  keys.institution.region = plan.region;
  add_persons(keys, persons);
  TRY(add_systems(keys));
  for (std::size_t i = 1; i <= plan.departments; ++i) {
    add_holder(keys, ledger::MemberKind::system, "department-" + std::to_string(i),
               {Role::gateway});
  }
  TRY(add_node(keys, plan.votes));
  TRY(vault::StorageKeys::create(keys.keystore, wall_clock()));
  return keys;
}

}  // namespace baolian::node
