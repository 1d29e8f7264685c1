/// Draws operations that fit the state of a chain: each kind, on objects in each state, at limits,
/// twice, together with others, and sent by members who break the rules.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "contracts/operations.h"
#include "contracts/state.h"
#include "ledger/field_limits.h"
#include "sim/claims/claim_books.h"
#include "sim/claims/claim_world.h"
#include "sim/faults/mutate.h"
#include "sim/operations/operation_chain.h"

namespace baolian::sim {

/// A hospital, two insurers, a bureau and a regulator, with the keys of their members.
struct OperationWorld {
  ledger::Genesis genesis;
  InstitutionId hospital;
  InstitutionId bureau;
  InstitutionId regulator;
  std::vector<InstitutionId> insurers;
  std::vector<InstitutionId> institutions;
  std::map<InstitutionId, MemberId> vaults;
  std::map<PublicKey, std::shared_ptr<const crypto::Signer>> signers;
  bool reaches_version_3 = false;
  bool reaches_version_4 = false;
};

/// A world that depends only on its arguments.
OperationWorld make_operation_world(std::uint64_t seed, TimeMs begins, std::uint16_t version);
/// Lets the members vote for version 3. The bureau gets officers, and reports stays as a second
/// hospital.
void prepare_version_3(OperationWorld& world);
/// Gives each institution a data officer, for erasures.
void prepare_version_4(OperationWorld& world);

class OperationGenerator {
 public:
  /// Refers to world and chain, which must outlive it.
  OperationGenerator(OperationWorld& world, const OperationChain& chain, std::uint64_t seed);

  /// The transactions of the next block.
  std::vector<ledger::TransactionBody> draw_block();
  /// An emergency plan as the only transaction of a block; none if nobody may sign it.
  std::vector<ledger::TransactionBody> draw_emergency();
  /// Call for each operation of the block: later operations use what it created.
  void learn(const ledger::OperationLeaf& leaf);

 private:
  struct Actor {
    InstitutionId institution;
    ledger::Member member;
    const crypto::Signer* signer = nullptr;
  };
  struct Signature {
    ledger::Capacity capacity{};
    const crypto::Signer* signer = nullptr;
  };
  struct Draft {
    PublicKey sender;
    ledger::Operation operation;
  };
  struct Person {
    Pseudonym pseudonym;  ///< here the same for all audiences
    std::shared_ptr<const crypto::Signer> key;
  };
  using Claim = std::pair<ClaimId, contracts::ClaimState>;
  using Grant = std::pair<GrantId, contracts::GrantState>;
  using Draw = void (OperationGenerator::*)();

  // operation_generator.cpp
  static const std::vector<Draw>& draws();
  /// A member of the institution with this role, if there is one; else any member.
  Actor actor(const InstitutionId& institution, ledger::Role role);
  std::vector<Actor> members_of(const InstitutionId& institution) const;
  std::vector<ledger::TransactionBody> in_transactions(std::vector<Draft> drafts);
  std::vector<contracts::AdministratorSignature> administrators_sign(const Hash& body);
  MemberId vault_of(const InstitutionId& institution) const {
    const auto found = world_.vaults.find(institution);
    return found == world_.vaults.end() ? MemberId{} : found->second;
  }
  std::uint32_t today() const;
  contracts::Originator originator(const Actor& actor) const {
    return {actor.institution, actor.member.id, contracts::SignedBy::member};
  }

  /// One of the list. Requires: it is not empty.
  template <typename T>
  const T& one_of(const std::vector<T>& list) {
    return list[prng_.below(list.size())];
  }
  /// Puts a list into the order in which operations have it, each value once.
  template <typename T>
  static void make_set(std::vector<T>& list) {
    std::sort(list.begin(), list.end());
    list.erase(std::unique(list.begin(), list.end()), list.end());
  }
  /// A drawn row; `key` makes its key from an id.
  template <typename State, typename Id>
  std::optional<std::pair<Id, State>> any(Bytes (*key)(const Id&)) {
    const Bytes drawn = key(draw_id<Id>(prng_));
    const BytesView prefix = BytesView(drawn).first(drawn.size() - Id::kSize);
    auto rows = chain_.state().scan(prefix, drawn, 1);
    if (rows.empty()) rows = chain_.state().scan(prefix, {}, 1);
    if (rows.empty()) return std::nullopt;
    const BytesView id = BytesView(rows[0].key).subspan(prefix.size());
    return std::pair(Id::from(id), decode<State>(rows[0].value).value());
  }
  template <typename State>
  std::optional<State> read(const Bytes& key) const {
    return ledger::read_as<State>(chain_.state(), key);
  }
  /// Adds an operation to the block. Some are changed, or sent by somebody else.
  template <typename Content>
  void add(const Actor& wanted, Content content, const std::vector<Signature>& signatures = {}) {
    const Actor sender =
        prng_.chance_percent(4) ? one_of(members_of(one_of(world_.institutions))) : wanted;
    if (prng_.chance_percent(8)) {
      Content changed = content;
      Mutator(prng_).mutate(changed);
      if (ledger::check_field_limits(changed)) content = std::move(changed);
    }
    ledger::Operation operation = contracts::make_operation(content, draw_id<RequestId>(prng_));
    sign(operation, sender, signatures);
    drafts_.push_back({sender.member.signing_key, std::move(operation)});
  }
  /// A request for a person at the bureau's counter.
  template <typename Content>
  void add_request(Content content) {
    std::vector<Signature> signatures;
    if (world_.reaches_version_3 && prng_.chance_percent(is_version_3() ? 95 : 5)) {
      const Actor employee = actor(world_.bureau, ledger::Role::clinician);
      content.employee = originator(employee);
      signatures.push_back({ledger::Capacity::originator, employee.signer});
    }
    add(actor(world_.bureau, ledger::Role::attestor), content, signatures);
  }
  bool is_version_4() const { return chain_.epoch().protocol_version >= 4; }
  bool is_version_3() const { return chain_.epoch().protocol_version >= 3; }
  void sign(ledger::Operation& operation, const Actor& sender,
            const std::vector<Signature>& signatures);

  // operation_generator_records.cpp
  void register_product();
  void enrol();
  void confirm_consents();
  void give_consent();
  void revoke_consent();
  void register_person_key();
  void register_record();
  void request_record();
  void release_record();
  void receive_record();
  void read_record();
  void list_records();
  void report_accesses();
  void deposit_record();
  void access_in_emergency();
  void export_stay();
  void erase_record();
  void answer_erasure();
  void publish_catalog();
  std::optional<Grant> any_grant();
  contracts::SubjectId subject(const InstitutionId& audience);

  // operation_generator_policies.cpp
  /// Whether to use what version 3 added: mostly on such a chain, rarely before its vote.
  bool draws_version_3();
  std::vector<Signature> share_product(contracts::ProductRegister& content);
  void vary_enrolment(contracts::PoliciesEnrol& content);
  void answer_premium();
  void end_policy();
  void set_balances();
  void learn_payout(const ledger::OperationLeaf& leaf);
  Opening open_months(const ProductId& product, std::uint16_t first, std::uint16_t last);
  void report_figures();

  // operation_generator_claims.cpp
  void advance();
  void report();
  void file();
  void request_bill();
  void decide();
  void supplement();
  void withdraw();
  void pay();
  void explain();
  void request_review();
  void countersign_late();
  void ask();
  void report_missing();
  void challenge();
  void amend();
  void amend_bill();
  void settle_account();
  void sweep();
  std::optional<Claim> any_claim();
  std::uint16_t any_decision(const contracts::ClaimState& claim);
  contracts::Disclosure disclose(std::vector<contracts::RecordRef> records);
  /// Sometimes with a public settlement that the bureau signs.
  template <typename Report>
  void add_report(const InstitutionId& reporter, Report content);
  void fill_settlement(contracts::ClaimsDecide& content, const contracts::ClaimState& claim);
  void fill_sums(contracts::ClaimsDecide& content, const contracts::ClaimState& claim);

  // operation_generator_members.cpp
  void propose();
  void vote();
  void withdraw_proposal();
  void apply_proposal();
  void report_synced();
  void enrol_member();
  void suspend_member();
  void rotate_key();
  void switch_version();
  void propose_evaluators();
  void confirm_keys();
  contracts::GovernanceChanges draw_changes();
  contracts::GovernanceChanges draw_admission();
  std::vector<contracts::NodeState> acting_nodes() const;
  void change_one(contracts::GovernanceChanges& changes,
                  const std::optional<contracts::NodeState>& node);
  crypto::Parameter draw_parameter();
  std::shared_ptr<const crypto::Signer> new_signer();

  OperationWorld& world_;
  const OperationChain& chain_;
  Prng prng_;
  /// For actor() alone: compilers may evaluate the arguments of a call in any order.
  Prng actors_;
  std::vector<Person> persons_;
  std::vector<GroupElement> amounts_;      ///< for balances and payouts
  CommitmentOpenings openings_;            ///< of amounts_
  std::map<Commitment, Opening> payouts_;  ///< by the commitment to their decision
  std::vector<std::uint64_t> weights_;     ///< of draws(), drawn for each seed
  std::vector<Draft> drafts_;
  std::vector<Draft> earlier_;  ///< some operations of earlier blocks
  std::map<PublicKey, std::uint64_t> nonces_;
  std::map<EncounterId, contracts::Disclosure> disclosures_;
  // The newest objects: most operations concern these few, so that they meet.
  std::vector<ClaimId> claims_;
  std::vector<GrantId> grants_;
  std::vector<InvoiceTag> left_out_;  ///< by a next version of their bill
  std::vector<ProposalId> proposals_;
  std::optional<ProposalId> approved_;  ///< waits until it can be carried out
  std::optional<ClaimId> focus_;  ///< if set, any_claim() and any_grant() return what belongs to it
};

}  // namespace baolian::sim
