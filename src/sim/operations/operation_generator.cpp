#include "sim/operations/operation_generator.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/membership/governance.h"
#include "contracts/parameters.h"
#include "sim/claims/claim_books.h"

namespace baolian::sim {

using ledger::InstitutionKind;
using ledger::MemberKind;
using ledger::Role;

namespace {

constexpr std::size_t kRecentMax = 8;
constexpr std::uint64_t kExpiryMs = 5 * 60'000;

/// Keeps a few ids. Some new ones replace a drawn one.
template <typename Id>
void keep(std::vector<Id>& recent, const Id& id, std::uint64_t percent, Prng& prng) {
  if (recent.size() < kRecentMax) {
    recent.push_back(id);
  } else if (prng.chance_percent(percent)) {
    recent[prng.below(recent.size())] = id;
  }
}

}  // namespace

OperationWorld make_operation_world(std::uint64_t seed, TimeMs begins, std::uint16_t version) {
  const ClaimWorld base = make_claim_world(seed, begins, 1);
  OperationWorld out;
  out.genesis = base.world.genesis;
  out.genesis.epoch.protocol_version = version;
  out.genesis.epoch.parameters = contracts::default_parameters(version);
  Prng prng(seed);
  const std::vector<std::vector<Role>> persons = {{Role::security_admin},
                                                  {Role::security_admin},
                                                  {Role::claims_adjuster},
                                                  {Role::claims_adjuster},
                                                  {Role::clinician, Role::compliance},
                                                  {Role::auditor, Role::lawful_access}};
  for (ledger::Institution& one : out.genesis.institutions) {
    out.institutions.push_back(one.id);
    const auto join = [&](MemberKind kind, const std::vector<Role>& roles) {
      std::shared_ptr<const crypto::Signer> signer = crypto::make_toy_signer(prng.next());
      const MemberId responsible = kind == MemberKind::system ? one.members.front().id : MemberId{};
      one.members.push_back(make_member(prng, kind, roles, responsible, *signer));
      out.signers[signer->public_key()] = std::move(signer);
    };
    for (const ledger::Member& member : one.members) {
      if (member.roles.front() == Role::vault) out.vaults[one.id] = member.id;
    }
    for (const auto& roles : persons) join(MemberKind::person, roles);
    join(MemberKind::system, {Role::gateway, Role::agent});
    join(MemberKind::system, {Role::agent, Role::attestor});
    if (one.kinds.front() == InstitutionKind::regulator) {
      join(MemberKind::system, {Role::agent, Role::escrow_reader});
      out.regulator = one.id;
    }
  }
  out.hospital = base.hospital.institution;
  out.bureau = base.bureau.institution;
  for (const Insurance& one : base.insurers) out.insurers.push_back(one.seat.institution);
  return out;
}

void prepare_version_3(OperationWorld& world) {
  world.reaches_version_3 = true;
  auto& bureau =
      *std::ranges::find(world.genesis.institutions, world.bureau, &ledger::Institution::id);
  bureau.kinds.insert(bureau.kinds.begin(), InstitutionKind::hospital);
  for (ledger::Member& member : bureau.members) {
    if (member.roles == std::vector{Role::claims_adjuster}) member.roles = {Role::attestor};
  }
}

void prepare_version_4(OperationWorld& world) {
  world.reaches_version_4 = true;
  for (ledger::Institution& one : world.genesis.institutions) {
    for (ledger::Member& member : one.members) {
      if (member.roles.back() == Role::compliance) member.roles.push_back(Role::data_officer);
    }
  }
}

OperationGenerator::OperationGenerator(OperationWorld& world, const OperationChain& chain,
                                       std::uint64_t seed)
    : world_(world), chain_(chain), prng_(seed), actors_(prng_.fork(1)) {
  for (std::uint64_t i = prng_.between(2, 40); i > 0; --i) {
    persons_.push_back({draw_id<Pseudonym>(prng_), new_signer()});
  }
  for (std::uint64_t i = 1; i <= 8; ++i) {
    amounts_.push_back(openings_.keep({i, draw_blinding(prng_)}));
  }
  // Each seed prefers other operations, so that rare combinations become frequent in some.
  for (std::size_t i = 0; i < draws().size(); ++i) {
    weights_.push_back(one_of(std::vector<std::uint64_t>{1, 4, 16}));
  }
  weights_[0] = 150;  // without it, few claims would come to a decision
}

const std::vector<OperationGenerator::Draw>& OperationGenerator::draws() {
  using G = OperationGenerator;
  static const std::vector<Draw> all = {&G::advance,
                                        &G::register_product,
                                        &G::enrol,
                                        &G::confirm_consents,
                                        &G::give_consent,
                                        &G::revoke_consent,
                                        &G::register_person_key,
                                        &G::register_record,
                                        &G::request_record,
                                        &G::release_record,
                                        &G::receive_record,
                                        &G::read_record,
                                        &G::list_records,
                                        &G::deposit_record,
                                        &G::publish_catalog,
                                        &G::report,
                                        &G::file,
                                        &G::request_bill,
                                        &G::decide,
                                        &G::supplement,
                                        &G::withdraw,
                                        &G::pay,
                                        &G::explain,
                                        &G::request_review,
                                        &G::countersign_late,
                                        &G::ask,
                                        &G::report_missing,
                                        &G::challenge,
                                        &G::amend,
                                        &G::sweep,
                                        &G::propose,
                                        &G::vote,
                                        &G::withdraw_proposal,
                                        &G::apply_proposal,
                                        &G::report_synced,
                                        &G::enrol_member,
                                        &G::suspend_member,
                                        &G::rotate_key,
                                        &G::switch_version};
  return all;
}

std::vector<ledger::TransactionBody> OperationGenerator::draw_block() {
  drafts_.clear();
  std::uint64_t sum = 0;
  for (const std::uint64_t weight : weights_) sum += weight;
  for (std::uint64_t i = prng_.between(1, 6); i > 0; --i) {
    std::uint64_t at = prng_.below(sum);
    std::size_t draw = 0;
    while (at >= weights_[draw]) at -= weights_[draw++];
    (this->*draws()[draw])();
  }
  if (world_.reaches_version_3) {
    if (prng_.chance_percent(3)) propose_evaluators();
    if (prng_.chance_percent(30)) confirm_keys();
    if (prng_.chance_percent(10)) report_accesses();
    if (prng_.chance_percent(is_version_3() ? 15 : 1)) amend_bill();
    if (prng_.chance_percent(10)) settle_account();
    if (prng_.chance_percent(10)) answer_premium();
    if (prng_.chance_percent(6)) end_policy();
    if (prng_.chance_percent(3)) set_balances();
    if (prng_.chance_percent(10)) report_figures();
  }
  if (world_.reaches_version_4) {
    if (prng_.chance_percent(10)) access_in_emergency();
    if (prng_.chance_percent(5)) erase_record();
    if (prng_.chance_percent(15)) answer_erasure();
    if (prng_.chance_percent(8)) export_stay();
  }
  if (drafts_.empty()) return {};
  if (prng_.chance_percent(10)) drafts_.push_back(one_of(drafts_));
  if (!earlier_.empty() && prng_.chance_percent(10)) drafts_.push_back(one_of(earlier_));
  if (earlier_.size() < 64) {
    earlier_.push_back(drafts_.front());
  } else {
    earlier_[prng_.below(earlier_.size())] = drafts_.front();
  }
  return in_transactions(std::move(drafts_));
}

/// Consecutive operations of one sender are one transaction.
std::vector<ledger::TransactionBody> OperationGenerator::in_transactions(
    std::vector<Draft> drafts) {
  std::vector<ledger::TransactionBody> out;
  for (Draft& draft : drafts) {
    if (out.empty() || out.back().sender != draft.sender) {
      ledger::TransactionBody& body = out.emplace_back();
      body.chain_id = chain_.chain_id();
      body.sender = draft.sender;
      body.nonce = Nonce{++nonces_[draft.sender]};
      body.expires_at = chain_.now() + kExpiryMs;
    }
    out.back().operations.push_back(std::move(draft.operation));
  }
  return out;
}

void OperationGenerator::sign(ledger::Operation& operation, const Actor& sender,
                              const std::vector<Signature>& signatures) {
  for (const Signature& one : signatures) {
    if (one.signer == nullptr || prng_.chance_percent(2)) continue;
    const bool is_originator = one.capacity == ledger::Capacity::originator;
    const Nonce nonce{is_originator ? ++nonces_[one.signer->public_key()] : 0};
    operation.cosignatures.push_back(ledger::cosign(operation, one.capacity, sender.institution,
                                                    nonce, chain_.now() + kExpiryMs,
                                                    chain_.chain_id(), *one.signer));
  }
}

/// Members whose present key this generator has.
std::vector<OperationGenerator::Actor> OperationGenerator::members_of(
    const InstitutionId& institution) const {
  std::vector<Actor> out;
  const Bytes prefix = contracts::keys::member_ids(institution);
  for (const ledger::KeyValue& row : chain_.state().scan(prefix, {}, 64)) {
    const auto key = decode<contracts::MemberKey>(row.value).value().signing_key;
    const auto signer = world_.signers.find(key);
    const auto member = read<contracts::MemberState>(contracts::keys::member(key));
    if (signer == world_.signers.end() || !member) continue;
    out.push_back({institution, member->member, signer->second.get()});
  }
  return out;
}

OperationGenerator::Actor OperationGenerator::actor(const InstitutionId& institution, Role role) {
  const std::vector<Actor> all = members_of(institution);
  std::vector<Actor> fitting;
  for (const Actor& one : all) {
    const auto& roles = one.member.roles;
    const bool is_valid = one.member.valid_to > chain_.now();
    if (is_valid && std::ranges::contains(roles, role)) {
      fitting.push_back(one);
    }
  }
  const std::vector<Actor>& from = fitting.empty() ? all : fitting;
  return from[actors_.below(from.size())];
}

std::uint32_t OperationGenerator::today() const {
  return contracts::civil_day(chain_.now(), chain_.genesis().utc_offset_minutes);
}

void OperationGenerator::learn(const ledger::OperationLeaf& leaf) {
  const auto receipt = decode<ledger::Receipt>(leaf.receipt).value();
  if (receipt.status != ledger::ReceiptStatus::applied) return;
  for (const ledger::Event& event : receipt.events) {
    if (const auto filed = contracts::event_as<contracts::Filed>(event)) {
      for (const contracts::FiledClaim& one : filed->claims) keep(claims_, one.claim, 5, prng_);
    } else if (event.kind == static_cast<std::uint16_t>(contracts::EventKind::claim_decided)) {
      learn_payout(leaf);
    } else if (const auto granted = contracts::event_as<contracts::Granted>(event)) {
      keep(grants_, granted->grant, 100, prng_);
    } else if (const auto proposed = contracts::event_as<contracts::Proposed>(event)) {
      if (proposals_.size() == 3) proposals_.erase(proposals_.begin());
      proposals_.push_back(proposed->proposal);
    } else if (const auto closed = contracts::event_as<contracts::ProposalClosed>(event)) {
      if (closed->outcome == contracts::ProposalOutcome::approved) approved_ = closed->proposal;
    }
  }
}

}  // namespace baolian::sim
