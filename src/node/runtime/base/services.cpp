#include "node/runtime/base/services.h"

#include <algorithm>
#include <iterator>
#include <map>

#include "contracts/codes.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "crypto/encryption_key.h"
#include "crypto/sealed_box.h"
#include "ledger/chain/covering_certificate.h"
#include "ledger/members.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {

using contracts::ConsentState;
namespace keys = contracts::keys;

bool is_regulator(const ledger::Institution& institution) {
  const auto& kinds = institution.kinds;
  return std::ranges::contains(kinds, ledger::InstitutionKind::regulator);
}

namespace {

/// The member whose key a regulator's node uses to open escrows; nullptr if there is none.
const ledger::Member* escrow_agent_of(const ledger::Institution& institution) {
  if (!is_regulator(institution)) return nullptr;
  return program_of_node(institution, {ledger::Role::agent, ledger::Role::escrow_reader});
}

}  // namespace

/// The programs of a node share one encryption key, and a program that was enrolled later has its
/// own. So the key that most programs have is the node's.
const ledger::Member* program_of_node(const ledger::Institution& institution,
                                      const std::vector<ledger::Role>& roles) {
  std::map<EncryptionKey, std::size_t> holders;
  for (const ledger::Member& member : institution.members) {
    if (member.kind == ledger::MemberKind::system) ++holders[member.encryption_key];
  }
  const ledger::Member* out = nullptr;
  for (const ledger::Member& member : institution.members) {
    const bool fits = member.kind == ledger::MemberKind::system &&
                      std::all_of(roles.begin(), roles.end(),
                                  [&](ledger::Role role) { return has_role(member, role); });
    const bool is_better =
        fits && (out == nullptr || holders[member.encryption_key] > holders[out->encryption_key]);
    // The chain also accepts keys for which sealing fails.
    if (is_better && crypto::can_seal_to(member.encryption_key)) out = &member;
  }
  return out;
}

vault::TrustRoot trust_root(const ledger::Chain& chain) {
  return {chain.chain_id(), [&chain](Epoch epoch) { return chain.epoch(epoch); },
          crypto::verifier()};
}

std::optional<contracts::MemberState> member_of_key(const ledger::StateReader& state,
                                                    const PublicKey& key) {
  return contracts::find_member(state, key);
}

std::optional<contracts::MemberState> member_by_id(const ledger::StateReader& state,
                                                   const InstitutionId& institution,
                                                   const MemberId& member) {
  return contracts::find_member(state, institution, member);
}

std::optional<EncryptionKey> vault_key_of(const ledger::Members& members, const InstitutionId& id) {
  const auto institution = members.institution(id);
  const auto* vault = institution ? program_of_node(*institution, {ledger::Role::vault}) : nullptr;
  return vault != nullptr ? std::optional(vault->encryption_key) : std::nullopt;
}

Result<Bytes> seal_to_vault(const Services& services, const InstitutionId& to, BytesView plain) {
  const auto key = vault_key_of(services.members(), to);
  if (!key) return fail(Errc::not_found, institution_name(services.state(), to) + " has no vault");
  return crypto::seal(*key, plain);
}

std::optional<EncryptionKey> escrow_key_of(const ledger::Members& members) {
  // Prefer a key of a node: that node also countersigns decisions when a hospital does not answer.
  for (const auto& institution : members.institutions()) {
    if (const auto* agent = escrow_agent_of(institution)) return agent->encryption_key;
  }
  for (const auto& institution : members.institutions()) {
    // Any institution can give its members this role.
    if (!is_regulator(institution)) continue;
    for (const ledger::Member& member : institution.members) {
      const bool is_reader = has_role(member, ledger::Role::escrow_reader);
      if (is_reader && crypto::can_seal_to(member.encryption_key)) return member.encryption_key;
    }
  }
  return std::nullopt;
}

std::optional<InstitutionId> escrow_institution_of(const ledger::Members& members) {
  for (const auto& institution : members.institutions()) {
    if (escrow_agent_of(institution) != nullptr) return institution.id;
  }
  return std::nullopt;
}

std::vector<InstitutionId> all_institutions(const ledger::StateReader& state) {
  std::vector<InstitutionId> out;
  ledger::for_each_row(state, contracts::keys::institutions(), [&](const ledger::KeyValue& row) {
    out.push_back(contracts::keys::last_id<InstitutionId>(row.key));
  });
  return out;
}

std::string institution_name(const ledger::StateReader& state, const InstitutionId& id) {
  const auto found = contracts::find_institution(state, id);
  return found ? found->name : id.hex().substr(0, 12);
}

bool is_authority(const Services& services, const InstitutionId& id) {
  using enum ledger::InstitutionKind;
  const auto found = contracts::find_institution(services.state(), id);
  return found && (found->is(medical_insurance) || found->is(regulator));
}

bool is_authority(const Services& services) { return is_authority(services, services.self); }

bool hides_other_hospitals(const Services& services) { return !is_authority(services); }

Result<void> check_insurer_stays(const ledger::StateReader& state, const InstitutionId& insurer) {
  if (contracts::standing_of(state, insurer) != contracts::Standing::removed) return ok();
  return refuse(Errc::rejected, contracts::Code::institution_unknown,
                institution_name(state, insurer) +
                    " was removed from the network, so nobody there can act on this claim; tell "
                    "the person to ask that insurer or its regulator");
}

std::optional<RecordFacts> record_facts(const ledger::StateReader& state,
                                        const contracts::RecordRef& record) {
  auto base = contracts::find_record(state, record.record);
  auto version = ledger::read_as<contracts::RecordVersion>(state, keys::record_version(record));
  if (!base || !version) return std::nullopt;
  return RecordFacts{std::move(*base), std::move(*version)};
}

std::optional<GrantView> grant_view(const ledger::StateReader& state, const GrantId& id) {
  const auto grant = contracts::find_grant(state, id);
  if (!grant) return std::nullopt;
  const auto record = record_facts(state, grant->record);
  if (!record) return std::nullopt;
  return GrantView{*grant, {id, grant->record, record->version.commitment, grant->recipient_key}};
}

void for_each_consent(const ledger::StateReader& state, const contracts::SubjectId& subject,
                      const std::function<void(ConsentState)>& visit) {
  // A policy has the id of the consent that was given with it.
  for (const Bytes& prefix : {keys::subject_consents(subject), keys::subject_policies(subject)}) {
    ledger::for_each_row(state, prefix, [&](const ledger::KeyValue& row) {
      auto consent = contracts::find_consent(state, keys::last_id<ConsentId>(row.key));
      if (consent) visit(*std::move(consent));
    });
  }
}

std::vector<ConsentState> consents_of(const ledger::StateReader& state,
                                      const contracts::SubjectId& subject,
                                      ConsentsLeftOut* left_out) {
  constexpr std::size_t kOfSourceMax = 1000;
  using InOrder = std::multimap<TimeMs, ConsentState>;
  std::map<ConsentSource, InOrder> by_source;
  for_each_consent(state, subject, [&](ConsentState consent) {
    InOrder& first = by_source[source_of(consent)];
    first.emplace(consent.given_at, std::move(consent));
    if (first.size() <= kOfSourceMax) return;
    const bool is_attested = first.extract(std::prev(first.end())).mapped().attested_at != TimeMs{};
    if (left_out != nullptr) ++(is_attested ? left_out->attested : left_out->unattested);
  });
  InOrder all;
  for (auto& [source, first] : by_source) all.merge(first);
  std::vector<ConsentState> out;
  for (auto& [given_at, consent] : all) out.push_back(std::move(consent));
  return out;
}

void find_entry(const ledger::Chain& chain, const ledger::LogId& log, contracts::OperationKind kind,
                const std::function<bool(const ledger::LogEntry&, const ledger::Operation&)>& visit,
                TimeMs from, TimeMs to) {
  constexpr std::size_t kPage = 1000;
  std::uint64_t next = 0;
  while (true) {
    const auto entries = chain.log_entries(log, from, to, next, kPage);
    const auto rows = chain.operations_of(entries);
    for (std::size_t i = 0; i < entries.size(); ++i) {
      // Only blocks with such an operation are opened.
      if (rows[i] && rows[i]->kind != static_cast<std::uint16_t>(kind)) continue;
      const ledger::LogEntry& entry = entries[i].entry;
      const auto leaves = chain.read_leaves(entry.height);
      if (!leaves || entry.operation >= leaves->size()) continue;
      const auto operation = decode<ledger::Operation>((*leaves)[entry.operation].operation);
      if (operation && visit(entry, *operation)) return;
    }
    if (entries.size() < kPage) return;
    next = entries.back().index + 1;
  }
}

namespace {

std::vector<MemberId> adjusters_of(const ledger::StateReader& state,
                                   const ledger::Operation& operation) {
  std::vector<MemberId> out;
  for (const ledger::Cosignature& one : operation.cosignatures) {
    const auto member = one.capacity == ledger::Capacity::second_approver
                            ? member_of_key(state, one.key)
                            : std::nullopt;
    if (member) out.push_back(member->member.id);
  }
  return out;
}

}  // namespace

Result<std::vector<PostedDecision>> decisions_of(const ledger::Chain& chain, const ClaimId& id) {
  const ledger::LogId log{ledger::LogKind::claim, contracts::id_cast<Hash>(id)};
  if (chain.first_log_index(log) > 0) {
    return fail(Errc::pruned,
                "this claim is older than the snapshot with which this node's chain began, block " +
                    std::to_string(chain.base().value) + "; ask another node");
  }
  std::vector<PostedDecision> out;
  find_entry(
      chain, log, contracts::ClaimsDecide::kKind,
      [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
        if (auto content = contracts::content_of<contracts::ClaimsDecide>(operation)) {
          out.push_back({*std::move(content), entry.time, adjusters_of(chain.state(), operation)});
        }
        return false;
      });
  return out;
}

bool is_unpaid(const ledger::StateReader& state, const ClaimId& claim, std::uint16_t number) {
  const auto decision = contracts::find_decision(state, claim, number);
  return decision && decision->paid_at == TimeMs{};
}

bool is_corrected_too_late(const ledger::StateReader& state, const EncounterId& encounter) {
  return ledger::find_row(
      state, contracts::keys::encounter_claims(encounter), [&](const ledger::KeyValue& row) {
        const auto pointer = decode<contracts::ClaimPointer>(row.value);
        const auto claim = pointer ? contracts::find_claim(state, pointer->claim) : std::nullopt;
        return claim && claim->has_flag(contracts::FlagRule::corrected_too_late);
      });
}

bool is_effective(const ConsentState& consent, TimeMs block_time) {
  return consent.attestation != contracts::Attestation::grantee_attested &&
         consent.attested_at <= block_time && consent.revoked_at.value == 0 &&
         consent.terms.from <= block_time && block_time < consent.terms.to;
}

Result<vault::CertifiedOperation> certified_operation(const ledger::Chain& chain, Height height,
                                                      std::uint32_t leaf) {
  const auto header = chain.header(height);
  if (!header) return fail(Errc::not_certified, "this node does not have the block yet");
  TRY(ledger::CoveringCertificate covering, ledger::covering_certificate(chain, height));
  if (covering.later.size() > vault::kLaterHeadersMax) {
    return fail(Errc::not_certified, "the certificate of this height is not here yet");
  }
  vault::CertifiedOperation out;
  TRY(out.path, chain.prove_operation(height, leaf));
  const ledger::SharedLeaves leaves = chain.shared_leaves(height);
  if (!leaves) return fail(Errc::pruned, "the block of this operation is not here any more");
  out.header = *header;
  out.later = std::move(covering.later);
  out.certificate = std::move(covering.certificate);
  out.leaf = (*leaves)[leaf];
  out.leaf_index = leaf;
  out.leaf_count = static_cast<std::uint32_t>(leaves->size());
  return out;
}

Error receipt_error(const ledger::Receipt& receipt) {
  const auto* entry = contracts::find_code(receipt.code);
  if (entry == nullptr) return fail(Errc::rejected, "code " + std::to_string(receipt.code));
  return refuse(Errc::rejected, entry->code,
                std::string(entry->sentence) + " " + std::string(entry->advice));
}

}  // namespace baolian::node
