#include "contracts/accounts/accounts.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "contracts/records/records.h"
#include "crypto/hash.h"
#include "crypto/pedersen.h"

namespace baolian::contracts {
namespace {

Bytes deadline_of(const AccountState& account) {
  const Hash id = crypto::hash_in_domain(crypto::domain::kId, {keys::account(account.account)});
  return keys::deadline(account.due, id_cast<ClaimId>(id), DeadlineKind::account_settle);
}

bool is_side(const AccountId& account, const InstitutionId& institution) {
  return institution == account.insurer || institution == account.reporter;
}

/// A regulator signs in the receiver's place only through a compliance officer's own key.
Code check_officer(OperationContext& context, const AccountsSettle& content, TimeMs month_end) {
  if (!context.sender_institution.is(ledger::InstitutionKind::regulator)) return Code::not_a_party;
  if (!content.employee || content.employee->signed_by != SignedBy::member) {
    return Code::employee_missing;
  }
  const MemberState* officer = nullptr;
  TRY_CODE(check_own_originator(context, *content.employee, officer));
  if (!officer->has(ledger::Role::compliance)) return Code::originator_role;
  return context.now() < month_end + kReceiverTimeMs ? Code::receiver_has_time : Code::applied;
}

Code check_receiver(OperationContext& context, const AccountsSettle& content, TimeMs month_end) {
  if (!is_side(content.account, context.sender.institution)) {
    return check_officer(context, content, month_end);
  }
  if (content.employee) return check_employee(context, content.employee);
  const bool has_originator =
      std::ranges::count(context.cosigners, ledger::Capacity::originator, &Cosigner::capacity) > 0;
  return has_originator ? Code::originator_not_bound : Code::applied;
}

/// Sets `payer` to the one side that countersigned.
Code check_payer(const OperationContext& context, const AccountId& account, InstitutionId& payer) {
  // An institution that insures its own patients is both sides.
  const bool has_two_sides = account.insurer != account.reporter;
  for (const Cosigner& one : context.cosigners) {
    if (one.capacity != ledger::Capacity::countersigner) continue;
    const InstitutionId& signer = one.member.institution;
    const bool is_sender = has_two_sides && signer == context.sender.institution;
    if (!payer.is_zero() || !is_side(account, signer) || is_sender) return Code::not_a_party;
    payer = signer;
  }
  return payer.is_zero() ? Code::countersignature_missing : Code::applied;
}

}  // namespace

TimeMs end_of_month(std::uint16_t month, std::int16_t utc_offset_minutes) {
  return start_of_day(first_day_of_month(month + 1U), utc_offset_minutes);
}

std::optional<AccountState> find_account(const ledger::StateReader& state, const AccountId& id) {
  return ledger::read_as<AccountState>(state, keys::account(id));
}

std::vector<DecisionRef> account_entries(const ledger::StateReader& state, const AccountId& id) {
  std::vector<DecisionRef> out;
  const Bytes prefix = keys::account_entries(id);
  ledger::for_each_row(state, prefix, [&](const ledger::KeyValue& row) {
    const BytesView rest = BytesView(row.key).subspan(prefix.size());
    out.push_back({ClaimId::from(rest.first(ClaimId::kSize)),
                   static_cast<std::uint16_t>(read_big_endian(rest.subspan(ClaimId::kSize)))});
  });
  return out;
}

void add_to_account(OperationContext& context, const ClaimState& claim, const DecisionRef& decision,
                    const GroupElement& difference) {
  const std::int16_t zone = context.block.genesis.utc_offset_minutes;
  const auto month = static_cast<std::uint16_t>(civil_month(civil_day(context.now(), zone)));
  const AccountId id{claim.insurer(), claim.reporter, month};
  auto account = find_account(context.state, id);
  if (!account) {
    account.emplace().account = id;
    account->due = end_of_month(month, zone) + context.parameter(ParameterId::account_settle_ms);
    context.state.write_as(deadline_of(*account), DueAccount{{}, id, account->due});
  }
  const auto sum = crypto::add(account->sum, difference);
  ASSERT(sum.has_value());
  account->sum = *sum;
  ++account->entries;
  context.state.write_as(keys::account(id), *account);
  context.state.write_as(keys::account_entry(id, decision.claim, decision.number), Marker{});
}

Code settle_account(OperationContext& context, const AccountsSettle& content) {
  using ledger::Role;
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  auto account = find_account(context.state, content.account);
  if (!account) return Code::account_unknown;
  const TimeMs month_end =
      end_of_month(content.account.month, context.block.genesis.utc_offset_minutes);
  TRY_CODE(check_receiver(context, content, month_end));
  InstitutionId payer;
  TRY_CODE(check_payer(context, content.account, payer));
  if (context.now() < month_end) return Code::month_not_over;
  if (account->settled_at != TimeMs{}) return Code::account_settled;
  if (account->sum != content.sum) return Code::account_sum_differs;
  account->settled_at = context.now();
  account->settled_by = context.sender.institution;
  context.state.erase(deadline_of(*account));
  context.state.write_as(keys::account(content.account), *account);
  context.log(ledger::LogKind::reports_of_institution, content.account.reporter);
  context.emit(AccountSettled{{}, content.account, account->settled_by, payer});
  return Code::applied;
}

}  // namespace baolian::contracts
