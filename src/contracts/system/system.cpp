#include "contracts/system/system.h"

#include <algorithm>

#include "contracts/accounts/operations.h"
#include "contracts/claims/claims.h"
#include "contracts/membership/governance.h"
#include "contracts/membership/membership.h"
#include "contracts/records/access_report.h"
#include "crypto/encryption_key.h"
#include "ledger/members.h"

namespace baolian::contracts {
namespace {

using ledger::LogKind;
using ledger::Role;

/// Whether a node of the sender's institution is a validator in this epoch.
bool has_validator(const OperationContext& context) {
  if (context.rules().has_governance) {
    const auto voters = voting_institutions(context.block, context.state);
    return std::binary_search(voters.begin(), voters.end(), context.sender.institution);
  }
  const auto own =
      ledger::first_members(context.block.genesis).institution(context.sender.institution);
  if (own == nullptr) return false;
  return std::ranges::any_of(own->nodes, [&](const ledger::Node& node) {
    return crypto::validator_index(context.block.epoch, node.consensus_key).has_value();
  });
}

/// Whether the reader prevented the release: a membership that the grant names ended before
/// the grant expired, or nothing can be sealed to the vault's key.
bool is_unusable(const OperationContext& context, const GrantState& grant) {
  const auto has_left = [&](const MemberId& id) {
    const auto member = find_member(context.state, grant.reader, id);
    return !member || !member->is_valid_at(grant.expires_at);
  };
  return has_left(grant.originator.member) || has_left(grant.recipient) ||
         !crypto::can_seal_to(grant.recipient_key);
}

/// Whether the insurer made it impossible for the reporter to keep this deadline.
bool is_prevented(const OperationContext& context, const ClaimId& id, DeadlineKind kind,
                  BytesView value) {
  if (kind == DeadlineKind::hospital_release) {
    const auto grant = decode<GrantState>(value);
    return grant && is_unusable(context, *grant);
  }
  if (kind != DeadlineKind::hospital_deposit) return false;
  // A reporter forgets a delivery once the insurer says that it has arrived.
  const auto missing = context.state.read_as<MissingDelivery>(keys::missing_delivery(id));
  const auto grant = missing ? find_grant(context.state, missing->grant) : std::nullopt;
  return grant && grant->phase == GrantPhase::mismatched;
}

/// Records that a deadline of a claim was missed. `value` is that of the deadline's key.
Alarm miss_deadline(OperationContext& context, const ClaimId& id, DeadlineKind kind, TimeMs due,
                    BytesView value) {
  auto claim = find_claim(context.state, id);
  ASSERT(claim.has_value());
  if (context.rules().has_settlement && is_prevented(context, id, kind, value)) {
    claim->due_kind = kind = DeadlineKind::insurer_request;
    context.state.write_as(keys::claim(id), *claim);
  }
  const Alarm alarm{id, kind, due, debtor_of(*claim, kind)};
  const bool waits = claim->phase == ClaimPhase::waiting_paper &&
                     kind == DeadlineKind::person_paper && claim->due == due;
  if (context.rules().adjusters_handle_papers && waits) {
    // The paper was not brought in time: a person of the insurer decides without it.
    const TimeMs decide_due = context.now() + claim->remaining_ms;
    begin_review(context, id, std::move(*claim), decide_due);
  }
  return alarm;
}

template <typename Event>
void emit_alarms(OperationContext& context, const decltype(Event::alarms)& alarms) {
  for (std::size_t first = 0; first < alarms.size(); first += kAlarmsPerEvent) {
    const std::size_t end = std::min<std::size_t>(alarms.size(), first + kAlarmsPerEvent);
    Event event;
    event.alarms.assign(alarms.begin() + static_cast<std::ptrdiff_t>(first),
                        alarms.begin() + static_cast<std::ptrdiff_t>(end));
    context.emit(event);
  }
}

}  // namespace

InstitutionId debtor_of(const ClaimState& claim, DeadlineKind kind) {
  switch (kind) {
    case DeadlineKind::hospital_release:
    case DeadlineKind::hospital_deposit:
    case DeadlineKind::hospital_countersign:
      return claim.reporter;
    case DeadlineKind::person_paper:
    case DeadlineKind::access_report:
    case DeadlineKind::account_settle:
    case DeadlineKind::none:
      return {};
    case DeadlineKind::insurer_request:
    case DeadlineKind::insurer_decide:
    case DeadlineKind::insurer_review:
    case DeadlineKind::insurer_pay:
    case DeadlineKind::insurer_explain:
    case DeadlineKind::insurer_receive:
    case DeadlineKind::insurer_open:
      return claim.insurer();
  }
  return {};
}

Code sweep_deadlines(OperationContext& context, const SystemSweep& content) {
  TRY_CODE(require_role(context, {Role::agent}));
  if (!has_validator(context)) return Code::not_a_validator;
  if (content.up_to > context.now()) return Code::sweep_ahead;
  if (content.count_max == 0 || content.count_max > kSweepMax) return Code::sweep_count;

  std::vector<Alarm> alarms;
  std::vector<DueReport> reports;
  std::vector<DueAccount> accounts;
  const Bytes prefix = keys::deadlines();
  const Bytes later = keys::deadlines_from(TimeMs{content.up_to.value + 1});
  for (const ledger::KeyValue& entry : context.state.scan({prefix, {}, later}, content.count_max)) {
    const auto due = keys::read_deadline(entry.key);
    ASSERT(due.has_value());
    context.state.erase(entry.key);
    if (due->kind == DeadlineKind::access_report) {
      const auto report = decode<DueReport>(entry.value);
      ASSERT(report.has_value());
      reports.push_back(*report);
      continue;
    }
    if (due->kind == DeadlineKind::account_settle) {
      const auto account = decode<DueAccount>(entry.value);
      ASSERT(account.has_value());
      accounts.push_back(*account);
      continue;
    }
    context.log(LogKind::alarms, Hash{}, alarms.size());
    context.log(LogKind::claim, due->claim, alarms.size());
    alarms.push_back(miss_deadline(context, due->claim, due->kind, due->time, entry.value));
  }
  for (std::size_t i = 0; i < reports.size() + accounts.size(); ++i) {
    context.log(LogKind::alarms, Hash{}, alarms.size() + i);
  }
  emit_alarms<AlarmsRaised>(context, alarms);
  emit_alarms<ReportsMissed>(context, reports);
  emit_alarms<AccountsOverdue>(context, accounts);
  return Code::applied;
}

}  // namespace baolian::contracts
