/// A released bill that did not arrive. The insurer reports it, and the reporter deposits the bill
/// with a keeper. From then on only the insurer has an obligation: to fetch it.
#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/membership/membership.h"
#include "contracts/records/records.h"

namespace baolian::contracts {
namespace {

using ledger::InstitutionKind;
using ledger::LogKind;
using ledger::Role;

/// The cosigner that keeps a deposited record: a bureau or regulator that is neither custodian nor
/// reader. Zeros if there is none.
InstitutionId keeper_of(const OperationContext& context, const GrantState& grant) {
  for (const Cosigner& cosigner : context.cosigners) {
    const InstitutionId& one = cosigner.member.institution;
    const bool may_keep = cosigner.institution.is(InstitutionKind::medical_insurance) ||
                          cosigner.institution.is(InstitutionKind::regulator);
    if (may_keep && one != grant.custodian && one != grant.reader) return one;
  }
  return {};
}

/// Whether the insurer's time runs for a release after the last report. Such a time begins only
/// after a missed deadline was recorded, so an insurer cannot report again and again unnoticed.
bool is_delivered_anew(const OperationContext& context, const ClaimState& claim,
                       const MissingDelivery& last) {
  if (claim.due_kind != DeadlineKind::insurer_receive || context.now() > claim.due) return false;
  const auto reported = find_grant(context.state, last.grant);
  return !reported || reported->ends_at != claim.due;  // a deposit ends both at the same time
}

}  // namespace

Code report_missing_delivery(OperationContext& context, const ClaimsNotReceived& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  auto claim = find_claim(context.state, content.claim);
  TRY_CODE(check_insurer(context, claim));
  if (claim->phase != ClaimPhase::filed) return Code::claim_state;
  auto grant = find_grant(context.state, content.grant);
  const Basis basis{BasisKind::claim, id_cast<Hash>(content.claim)};
  if (!grant || grant->basis != basis || grant->record != claim->payload)
    return Code::grant_unknown;
  if (grant->phase != GrantPhase::released) return Code::grant_not_released;
  Bytes key = keys::missing_delivery(content.claim);
  const auto before = context.state.read_as<MissingDelivery>(key);
  if (before && before->grant == content.grant) return Code::delivery_already_missed;
  if (before && context.rules().orders_missing_deliveries &&
      !is_delivered_anew(context, *claim, *before)) {
    return Code::delivery_already_missed;
  }

  const TimeMs due = context.after(ParameterId::hospital_release_ms);
  context.state.write_as(std::move(key), MissingDelivery{{}, content.grant, {}});
  context.log(LogKind::claim, content.claim);
  context.emit(DeliveryMissed{.version = {},
                              .claim = content.claim,
                              .grant = content.grant,
                              .insurer = claim->insurer(),
                              .custodian = grant->custodian,
                              .due = due});
  prolong_grant(context, content.grant, *grant,
                due + context.parameter(ParameterId::release_end_ms));
  write_claim(context, content.claim, std::move(*claim), DeadlineKind::hospital_deposit, due);
  return Code::applied;
}

Code deposit_record(OperationContext& context, const RecordsDeposit& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  auto grant = find_grant(context.state, content.grant);
  if (!grant) return Code::grant_unknown;
  if (grant->custodian != context.sender.institution) return Code::not_the_custodian;
  Bytes key = keys::missing_delivery(content.claim);
  auto missing = context.state.read_as<MissingDelivery>(key);
  const bool is_owed =
      missing && missing->grant == content.grant && missing->keeper == InstitutionId{};
  if (!is_owed) return Code::no_deposit_owed;
  const bool is_same =
      grant->wrap_hash == content.wrap_hash && grant->ciphertext_hash == content.ciphertext_hash;
  if (!is_same) return Code::commitment_differs;
  missing->keeper = keeper_of(context, *grant);
  if (missing->keeper == InstitutionId{}) return Code::keeper_missing;
  auto claim = find_claim(context.state, content.claim);
  ASSERT(claim.has_value());
  if (claim->phase != ClaimPhase::filed) return Code::claim_state;

  const TimeMs due = context.after(ParameterId::release_end_ms);
  context.log(LogKind::claim, content.claim);
  context.emit(Deposited{.version = {},
                         .grant = content.grant,
                         .claim = content.claim,
                         .custodian = grant->custodian,
                         .keeper = missing->keeper,
                         .reader = grant->reader,
                         .due = due});
  context.state.write_as(std::move(key), *missing);
  prolong_grant(context, content.grant, *grant, due);
  write_claim(context, content.claim, std::move(*claim), DeadlineKind::insurer_receive, due);
  return Code::applied;
}

}  // namespace baolian::contracts
