#include "contracts/execute.h"

#include <algorithm>

#include "contracts/catalog/catalog.h"
#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "contracts/context.h"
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
  if (!member->is_valid_at(block.time)) return Code::sender_not_valid;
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

template <typename Content>
Code decode_and_run(OperationContext& context, Code (*rule)(OperationContext&, const Content&)) {
  const auto content = decode<Content>(context.operation.content);
  if (!content) return Code::content_malformed;
  TRY_CODE(check_cosignatures(context));
  return rule(context, *content);
}

Code dispatch_membership(OperationContext& context, OperationKind kind) {
  switch (kind) {
    case OperationKind::membership_propose:
      return decode_and_run<MembershipPropose>(context, propose_changes);
    case OperationKind::membership_approve:
      return decode_and_run<MembershipApprove>(context, approve_proposal);
    case OperationKind::membership_reject:
      return decode_and_run<MembershipReject>(context, reject_proposal);
    case OperationKind::membership_withdraw:
      return decode_and_run<MembershipWithdraw>(context, withdraw_proposal);
    case OperationKind::membership_apply:
      return decode_and_run<MembershipApply>(context, apply_proposal);
    case OperationKind::membership_node_synced:
      return decode_and_run<MembershipNodeSynced>(context, report_synced_node);
    case OperationKind::membership_enrol_member:
      return decode_and_run<MembershipEnrolMember>(context, enrol_member);
    case OperationKind::membership_suspend_member:
      return decode_and_run<MembershipSuspendMember>(context, suspend_member);
    case OperationKind::membership_rotate_key:
      return decode_and_run<MembershipRotateKey>(context, rotate_member_key);
    case OperationKind::membership_emergency:
      return decode_and_run<MembershipEmergency>(context, carry_out_emergency);
    default:
      ASSERT(false);
      return Code::kind_reserved;
  }
}

Code dispatch(OperationContext& context) {
  const std::uint16_t protocol = context.block.epoch.protocol_version;
  const auto kind = static_cast<OperationKind>(context.operation.kind);
  if (protocol < 2 && kind == OperationKind::membership_propose) {
    return switch_protocol_version(context);
  }
  if (!is_known(context.operation.kind, protocol)) return Code::kind_unknown;
  if (!is_executed(context.operation.kind, protocol)) return Code::kind_reserved;
  if (kind <= OperationKind::membership_emergency) return dispatch_membership(context, kind);
  switch (kind) {
    case OperationKind::consent_give:
      return decode_and_run<ConsentGive>(context, give_consent);
    case OperationKind::consent_confirm:
      return decode_and_run<ConsentConfirm>(context, confirm_consents);
    case OperationKind::consent_revoke:
      return decode_and_run<ConsentRevoke>(context, revoke_consent);
    case OperationKind::consent_register_key:
      return decode_and_run<ConsentRegisterKey>(context, register_person_key);
    case OperationKind::records_register:
      return decode_and_run<RecordsRegister>(context, register_record);
    case OperationKind::records_read:
      return decode_and_run<RecordsRead>(context, read_record);
    case OperationKind::records_request:
      return decode_and_run<RecordsRequest>(context, request_record);
    case OperationKind::records_release:
      return decode_and_run<RecordsRelease>(context, release_record);
    case OperationKind::records_receive:
      return decode_and_run<RecordsReceive>(context, receive_record);
    case OperationKind::product_register:
      return decode_and_run<ProductRegister>(context, register_product);
    case OperationKind::policies_enrol:
      return decode_and_run<PoliciesEnrol>(context, enrol_policies);
    case OperationKind::claims_report:
      return decode_and_run<ClaimsReport>(context, report_encounter);
    case OperationKind::claims_file:
      return decode_and_run<ClaimsFile>(context, file_claims);
    case OperationKind::claims_decide:
      return decode_and_run<ClaimsDecide>(context, decide_claim);
    case OperationKind::claims_supplement:
      return decode_and_run<ClaimsSupplement>(context, supplement_claim);
    case OperationKind::claims_withdraw:
      return decode_and_run<ClaimsWithdraw>(context, withdraw_claim);
    case OperationKind::claims_pay:
      return decode_and_run<ClaimsPay>(context, pay_claim);
    case OperationKind::claims_explained:
      return decode_and_run<ClaimsExplained>(context, explain_claim);
    case OperationKind::claims_request_review:
      return decode_and_run<ClaimsRequestReview>(context, request_review);
    case OperationKind::claims_late_countersign:
      return decode_and_run<ClaimsLateCountersign>(context, countersign_late);
    case OperationKind::catalog_publish:
      return decode_and_run<CatalogPublish>(context, publish_catalog);
    case OperationKind::system_sweep:
      return decode_and_run<SystemSweep>(context, sweep_deadlines);
    case OperationKind::records_list:
      return decode_and_run<RecordsList>(context, record_list_query);
    case OperationKind::records_deposit:
      return decode_and_run<RecordsDeposit>(context, deposit_record);
    case OperationKind::claims_ask:
      return decode_and_run<ClaimsAsk>(context, ask_reporter);
    case OperationKind::claims_not_received:
      return decode_and_run<ClaimsNotReceived>(context, report_missing_delivery);
    case OperationKind::claims_amend_discharge:
      return decode_and_run<ClaimsAmendDischarge>(context, amend_discharge);
    case OperationKind::claims_challenge:
      return decode_and_run<ClaimsChallenge>(context, challenge_decision);
    default:
      ASSERT(false);  // is_executed() is true only for the kinds above
      return Code::kind_reserved;
  }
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
