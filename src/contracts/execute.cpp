#include "contracts/execute.h"

#include <algorithm>
#include <array>

#include "contracts/accounts/accounts.h"
#include "contracts/catalog/catalog.h"
#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "contracts/context.h"
#include "contracts/membership/evaluators.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/policies/policies.h"
#include "contracts/products/products.h"
#include "contracts/records/records.h"
#include "contracts/rules.h"
#include "contracts/system/system.h"
#include "core/assertion_scope.h"
#include "core/seeded_bug.h"

namespace baolian::contracts {
namespace {

using ledger::ReceiptStatus;
using ledger::Role;
using ledger::Transaction;

/// The sender of a transaction that may be executed.
struct Sender {
  MemberState member;
  InstitutionState institution;
};

/// Checks sender, expiry and weight of a transaction. Writes nothing.
Code check_sender(const BlockContext& block, const ledger::TransactionBody& body,
                  const std::optional<MemberState>& member, const ledger::StateReader& state) {
  if (!member) return Code::sender_unknown;
  if (!is_key_valid(block, state, *member)) return Code::sender_not_valid;
  if (Rules{block.epoch.protocol_version}.has_governance &&
      !may_act(standing_of(state, member->institution))) {
    return Code::sender_institution_suspended;
  }
  const bool is_person = member->member.kind == ledger::MemberKind::person;
  if (!is_person && !member->has(Role::gateway) && !member->has(Role::agent)) {
    return Code::sender_role;
  }
  if (body.expires_at < block.time) return Code::transaction_expired;
  const std::uint64_t ahead = body.expires_at.value - block.time.value;
  if (ahead > parameter(block.epoch, ParameterId::transaction_expiry_max_ms)) {
    return Code::expiry_too_far;
  }
  const std::uint64_t share = parameter(block.epoch, ParameterId::transaction_weight_max);
  return declared_weight(block.epoch, body) <= share ? Code::applied : Code::transaction_too_heavy;
}

Code use_nonce(const ledger::TransactionBody& body, ledger::StateOverlay& state) {
  Bytes key = keys::nonce(body.sender);
  auto window = state.read_as<NonceWindow>(key).value_or(NonceWindow{});
  switch (window.ask(body.nonce)) {
    case NonceWindow::Answer::used:
      if (seeded_bug(Bug::skip_nonce_check)) break;
      return Code::nonce_used;
    case NonceWindow::Answer::too_old:
      return Code::nonce_too_old;
    case NonceWindow::Answer::fresh:
      break;
  }
  window.use(body.nonce);
  state.write_as(std::move(key), window);
  return Code::applied;
}

/// The rule of one kind of operation.
struct Handler {
  OperationKind kind;
  Code (*run)(OperationContext&);
};

template <typename Content, Code (*rule)(OperationContext&, const Content&)>
Code decode_and_run(OperationContext& context) {
  const auto content = decode<Content>(context.operation.content);
  if (!content || !is_expressible(*content, context.rules())) return Code::content_malformed;
  TRY_CODE(check_cosignatures(context));
  return rule(context, *content);
}

template <typename Content, Code (*rule)(OperationContext&, const Content&)>
constexpr Handler handler() {
  return {Content::kKind, decode_and_run<Content, rule>};
}

constexpr std::array kHandlers{
    handler<MembershipPropose, propose_changes>(),
    handler<MembershipApprove, approve_proposal>(),
    handler<MembershipReject, reject_proposal>(),
    handler<MembershipWithdraw, withdraw_proposal>(),
    handler<MembershipApply, apply_proposal>(),
    handler<MembershipNodeSynced, report_synced_node>(),
    handler<MembershipEnrolMember, enrol_member>(),
    handler<MembershipSuspendMember, suspend_member>(),
    handler<MembershipRotateKey, rotate_member_key>(),
    handler<MembershipEmergency, carry_out_emergency>(),
    handler<ConsentGive, give_consent>(),
    handler<ConsentConfirm, confirm_consents>(),
    handler<ConsentRevoke, revoke_consent>(),
    handler<ConsentRegisterKey, register_person_key>(),
    handler<RecordsRegister, register_record>(),
    handler<RecordsRead, read_record>(),
    handler<RecordsRequest, request_record>(),
    handler<RecordsRelease, release_record>(),
    handler<RecordsReceive, receive_record>(),
    handler<ProductRegister, register_product>(),
    handler<PoliciesEnrol, enrol_policies>(),
    handler<ClaimsReport, report_encounter>(),
    handler<ClaimsFile, file_claims>(),
    handler<ClaimsDecide, decide_claim>(),
    handler<ClaimsSupplement, supplement_claim>(),
    handler<ClaimsWithdraw, withdraw_claim>(),
    handler<ClaimsPay, pay_claim>(),
    handler<ClaimsExplained, explain_claim>(),
    handler<ClaimsRequestReview, request_review>(),
    handler<ClaimsLateCountersign, countersign_late>(),
    handler<CatalogPublish, publish_catalog>(),
    handler<SystemSweep, sweep_deadlines>(),
    handler<RecordsList, record_list_query>(),
    handler<RecordsDeposit, deposit_record>(),
    handler<ClaimsAsk, ask_reporter>(),
    handler<ClaimsNotReceived, report_missing_delivery>(),
    handler<ClaimsAmendDischarge, amend_discharge>(),
    handler<ClaimsChallenge, challenge_decision>(),
    handler<MembershipPseudonymKeys, record_pseudonym_keys>(),
    handler<RecordsReport, report_accesses>(),
    handler<ClaimsAmend, amend_encounter>(),
    handler<AccountsSettle, settle_account>(),
    handler<PoliciesPremium, answer_premiums>(),
    handler<PoliciesEnd, end_policies>(),
    handler<PoliciesSetBalances, set_balances>(),
    handler<ProductReport, report_product>(),
    handler<RecordsExport, export_record>(),
    handler<RecordsErase, erase_record>(),
    handler<RecordsEraseReceipt, answer_erasure>(),
};

Code dispatch(OperationContext& context) {
  const std::uint16_t protocol = context.block.epoch.protocol_version;
  const auto kind = static_cast<OperationKind>(context.operation.kind);
  if (protocol < 2 && kind == OperationKind::membership_propose) {
    return switch_protocol_version(context);
  }
  if (!is_executed(context.operation.kind, protocol)) {
    return is_known(context.operation.kind, protocol) ? Code::kind_reserved : Code::kind_unknown;
  }
  const auto found = std::ranges::find(kHandlers, kind, &Handler::kind);
  ASSERT(found != kHandlers.end());  // is_executed() is true only for kinds with a handler
  return found->run(context);
}

Bytes encode_receipt(ReceiptStatus status, Code code, std::vector<ledger::Event> events = {}) {
  return encode(ledger::Receipt{{}, status, static_cast<std::uint16_t>(code), std::move(events)});
}

/// Runs the rule of an operation and encodes the receipt of an applied one.
Code run_rule(OperationContext& context, Bytes& receipt) {
  const Code code = dispatch(context);
  if (code != Code::applied) return code;
  const std::uint64_t written = context.state.writes().size() + context.appends.size();
  if (written > declared_weight(context.block.epoch, context.operation)) {
    return Code::weight_exceeded;
  }
  receipt = encode_receipt(ReceiptStatus::applied, code, std::move(context.events));
  return Code::applied;
}

/// As run_rule(). A false assumption rejects the operation, alike on all nodes. If it ended the
/// process, it would end every node at this block, and again after each start.
Code run_safely(OperationContext& context, Bytes& receipt) {
  const core::AssertionScope scope;
  try {
    return run_rule(context, receipt);
  } catch (const core::AssertionFailed&) {
    return Code::inconsistent_state;
  }
}

/// Executes one operation on its own overlay. Moves the writes to `state` if it is applied.
void execute_operation(const BlockContext& block, const ledger::TransactionBody& body,
                       const TxId& tx_id, const TxHash& tx_hash, std::uint16_t op_index,
                       const Sender& sender, MemberCache& roster, SecurityAdmins& admins,
                       ledger::StateOverlay& state, ledger::ExecutedBlock& out) {
  const ledger::Operation& operation = body.operations[op_index];
  ledger::StateOverlay own(static_cast<const ledger::StateReader&>(state));
  OperationContext context{.block = block,
                           .operation = operation,
                           .tx_id = tx_id,
                           .op_index = op_index,
                           .sender_key = body.sender,
                           .sender = sender.member,
                           .sender_institution = sender.institution,
                           .state = own,
                           .roster = roster,
                           .security_admins = admins,
                           .cosigners = {},
                           .person_keys = {},
                           .events = {},
                           .appends = {}};
  Bytes receipt;
  const Code code = run_safely(context, receipt);
  if (code == Code::applied) {
    roster.invalidate(own.writes());
    admins.follow(own, own.writes());
    own.move_to(state);
    const auto leaf = static_cast<std::uint32_t>(out.leaves.size());
    for (const ledger::LogAppend& append : context.appends) out.appends.push_back({leaf, append});
  } else {
    receipt = encode_receipt(ReceiptStatus::rejected, code);
  }
  out.leaves.push_back({tx_hash, op_index, body.sender, encode(operation), std::move(receipt)});
}

}  // namespace

Hash contract_id(OperationKind kind, const TxId& tx_id, std::uint16_t op_index,
                 std::uint16_t line) {
  return crypto::hash_in_domain(
      crypto::domain::kId,
      {encode(static_cast<std::uint16_t>(kind)), tx_id.view(), encode(op_index), encode(line)});
}

Hash subject_log_id(const SubjectId& subject) {
  return crypto::hash_in_domain(crypto::domain::kSubjectLog, {encode(subject)});
}

void execute_transaction(const BlockContext& block, const Transaction& transaction,
                         const TxHash& tx_hash, const TxId& tx_id, ledger::StateOverlay& state,
                         ledger::ExecutedBlock& out) {
  const ledger::TransactionBody& body = transaction.body;
  auto member = find_member(state, body.sender);
  Code code = check_sender(block, body, member, state);
  if (code == Code::applied) code = use_nonce(body, state);
  if (code != Code::applied) {
    out.leaves.push_back({tx_hash,
                          ledger::kWholeTransaction,
                          body.sender,
                          {},
                          encode_receipt(ReceiptStatus::transaction_rejected, code)});
    return;
  }
  auto institution = find_institution(state, member->institution);
  ASSERT(institution.has_value());
  const Sender sender{std::move(*member), std::move(*institution)};
  std::vector<Bytes> expected;
  for (const ledger::Operation& operation : body.operations) {
    append_expected_rows(operation, expected);
  }
  state.prefetch(expected);
  MemberCache roster;
  SecurityAdmins read_now;
  SecurityAdmins& admins = block.security_admins != nullptr ? *block.security_admins : read_now;
  for (std::size_t i = 0; i < body.operations.size(); ++i) {
    execute_operation(block, body, tx_id, tx_hash, static_cast<std::uint16_t>(i), sender, roster,
                      admins, state, out);
  }
}

void finish_block(const BlockContext& block, std::size_t operation_count,
                  ledger::StateOverlay& state, Bytes& swept) {
  const Bytes prefix = keys::grant_ends();
  const Bytes now = keys::grant_ends_from(block.time);
  const std::size_t erased_max = operation_count * 2;
  const auto ends = state.scan({prefix, swept, now}, erased_max);
  for (const ledger::KeyValue& end : ends) {
    state.erase(end.key);
    state.erase(keys::grant(keys::last_id<GrantId>(end.key)));
  }
  if (ends.size() < erased_max) {
    swept = now;  // all grants that ended are erased; later blocks add only later ends
  } else if (!ends.empty()) {
    swept = ends.back().key;
  }
}

}  // namespace baolian::contracts
