#include "sim/world.h"

#include <algorithm>
#include <string>

#include "contracts/parameters.h"
#include "core/prng.h"
#include "crypto/hash.h"
#include "sim/draw.h"

namespace baolian::sim {

namespace {

constexpr std::uint64_t kWorldCreatedMs = 1'750'000'000'000;

using ledger::MemberKind;
using ledger::Role;

/// Draws the member's key too.
ledger::Member draw_member(Prng& prng, MemberKind kind, Role role, const MemberId& responsible,
                           std::shared_ptr<const crypto::Signer>& signer) {
  const auto id = draw_id<MemberId>(prng);
  signer = crypto::make_toy_signer(prng.next());
  return make_member(prng, kind, {role}, responsible, *signer, id);
}

void add_hospital(Prng& prng, std::size_t index, bool votes, World& world) {
  ledger::Institution out;
  out.id = draw_id<InstitutionId>(prng);
  out.name = "institution " + std::to_string(index);
  out.kinds = {ledger::InstitutionKind::hospital};
  std::shared_ptr<const crypto::Signer> person_signer;
  std::shared_ptr<const crypto::Signer> vault_signer;
  std::shared_ptr<const crypto::Signer> gateway_signer;
  const auto person = draw_member(prng, MemberKind::person, Role::clinician, {}, person_signer);
  const auto vault = draw_member(prng, MemberKind::system, Role::vault, person.id, vault_signer);
  const auto gateway =
      draw_member(prng, MemberKind::system, Role::gateway, person.id, gateway_signer);
  out.members = {person, vault, gateway};
  world.senders.push_back({person_signer, out.id, person.id, vault.id});
  world.senders.push_back({gateway_signer, out.id, person.id, vault.id});
  add_institution(prng, world, std::move(out), votes);
}

/// Adds a security administrator to each institution.
void add_administrators(Prng& prng, World& world) {
  ledger::Genesis& genesis = world.genesis;
  genesis.epoch.parameters = contracts::default_parameters(genesis.epoch.protocol_version);
  for (const auto& node : world.node_signers) {
    for (ledger::Institution& one : genesis.institutions) {
      if (one.nodes[0].consensus_key != node->public_key()) continue;
      Administrator out{{}, one.nodes[0].consensus_key, one.nodes[0].address};
      one.members.push_back(
          draw_member(prng, MemberKind::person, Role::security_admin, {}, out.signer));
      world.administrators.push_back(std::move(out));
    }
  }
}

}  // namespace

ledger::Member make_member(Prng& prng, MemberKind kind, std::vector<Role> roles,
                           const MemberId& responsible, const crypto::Signer& signer,
                           std::optional<MemberId> id) {
  ledger::Member member;
  member.id = id ? *id : draw_id<MemberId>(prng);
  member.kind = kind;
  member.signing_key = signer.public_key();
  member.encryption_key = draw_id<EncryptionKey>(prng);
  member.encryption_key.bytes[0] = static_cast<std::uint8_t>(crypto::Algorithm::x25519);
  member.roles = std::move(roles);
  member.valid_from = TimeMs{kWorldCreatedMs};
  member.valid_to = TimeMs{kWorldCreatedMs + 10ULL * 365 * 86'400'000};
  if (kind == MemberKind::system) {
    member.software = "sim 1";
    member.responsible = responsible;
  }
  return member;
}

World begin_world(std::string name, ledger::InstitutionKind attestor) {
  World world;
  ledger::Genesis& genesis = world.genesis;
  genesis.name = std::move(name);
  genesis.created = TimeMs{kWorldCreatedMs};
  genesis.signature_algorithm = static_cast<std::uint8_t>(crypto::Algorithm::toy);
  genesis.epoch.first_height = Height{1};
  genesis.second_generator = std::string(crypto::domain::kPedersenH);
  genesis.person_id_systems = {"urn:sim:person"};
  genesis.attestor_kinds = {attestor};
  return world;
}

void add_institution(Prng& prng, World& world, ledger::Institution institution, bool votes) {
  world.node_signers.push_back(crypto::make_toy_signer(prng.next()));
  if (votes) ++world.validator_count;
  institution.region = "330200";
  ledger::Node& node = institution.nodes.emplace_back();
  node.consensus_key = world.node_signers.back()->public_key();
  node.tls_pin = draw_id<Hash>(prng);
  node.address = "127.0.0.1:" + std::to_string(7000 + world.genesis.institutions.size());
  node.votes = votes;
  world.genesis.institutions.push_back(std::move(institution));
}

void finish_world(Prng& prng, World& world, bool has_administrators) {
  const auto by_key = [](const auto& a, const auto& b) {
    return a->public_key() < b->public_key();
  };
  const auto middle =
      world.node_signers.begin() + static_cast<std::ptrdiff_t>(world.validator_count);
  std::sort(world.node_signers.begin(), middle, by_key);
  std::sort(middle, world.node_signers.end(), by_key);
  for (auto at = world.node_signers.begin(); at != middle; ++at) {
    world.genesis.epoch.validators.push_back((*at)->public_key());
  }
  if (has_administrators) add_administrators(prng, world);
  const auto checked = ledger::check_genesis(world.genesis);
  ASSERT(checked.has_value());
  world.chain_id = ledger::chain_id_of(world.genesis);
}

World make_world(std::size_t validators, std::size_t observers, std::uint64_t seed,
                 crypto::ConsensusKind consensus, std::uint16_t protocol_version) {
  ASSERT(validators >= 1);
  Prng prng(seed);
  World world =
      begin_world("simulation " + std::to_string(seed), ledger::InstitutionKind::hospital);
  world.genesis.epoch.consensus_kind = consensus;
  world.genesis.subject_key_checks = {{InstitutionId{}, draw_id<Hash>(prng)}};
  for (std::size_t i = 0; i < validators + observers; ++i) {
    add_hospital(prng, i, i < validators, world);
  }
  world.genesis.epoch.protocol_version = protocol_version;
  finish_world(prng, world, protocol_version >= 2);
  return world;
}

ledger::Transaction World::sign(const crypto::Signer& sender, Nonce nonce, TimeMs expires_at,
                                std::vector<ledger::Operation> operations) const {
  ledger::TransactionBody body;
  body.chain_id = chain_id;
  body.sender = sender.public_key();
  body.nonce = nonce;
  body.expires_at = expires_at;
  body.operations = std::move(operations);
  return ledger::sign_transaction(std::move(body), sender);
}

std::vector<PublicKey> World::node_keys() const {
  std::vector<PublicKey> out;
  for (const auto& signer : node_signers) out.push_back(signer->public_key());
  return out;
}

void plan_changes(World& world, const std::vector<PlannedChange>& changes) {
  if (changes.empty()) return;
  std::vector<std::pair<Height, std::vector<PublicKey>>> plan;
  for (const PlannedChange& change : changes) {
    std::vector<PublicKey> keys;
    for (const consensus::ReplicaId id : change.validators) {
      keys.push_back(world.node_signers[id]->public_key());
    }
    std::sort(keys.begin(), keys.end());
    plan.emplace_back(change.height, std::move(keys));
  }
  world.epoch_changes =
      [plan = std::move(plan)](
          Height height, const crypto::EpochRecord& present) -> std::optional<crypto::EpochRecord> {
    const auto index = static_cast<std::size_t>(present.epoch.value);
    if (index >= plan.size() || height < plan[index].first) return std::nullopt;
    crypto::EpochRecord next = present;
    next.validators = plan[index].second;
    return next;
  };
}

}  // namespace baolian::sim
