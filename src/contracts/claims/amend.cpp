/// claims.amend_discharge: the reporter withdraws a report in order to correct it.
#include <algorithm>

#include "contracts/claims/claims.h"
#include "contracts/membership/membership.h"
#include "core/seeded_bug.h"

namespace baolian::contracts {
namespace {

using ledger::LogKind;
using ledger::Role;

struct LiveClaim {
  ClaimId id;
  ClaimState state;
};

/// Claims of the encounter that are neither withdrawn nor void.
std::vector<LiveClaim> live_claims(const OperationContext& context, const EncounterId& encounter) {
  const Bytes prefix = keys::encounter_claims(encounter);
  std::vector<LiveClaim> out;
  std::size_t read = seeded_bug(Bug::contract_amend_reads_few) ? 3 : kAmendedClaimsMax + 1;
  if (context.rules().limits_claims) read = kClaimsPerEncounterMax;
  for (const auto& row : context.state.scan(prefix, prefix, read)) {
    const auto pointer = decode<ClaimPointer>(row.value);
    ASSERT(pointer.has_value());
    auto claim = find_claim(context.state, pointer->claim);
    ASSERT(claim.has_value());
    if (is_over(claim->phase)) continue;
    out.push_back({pointer->claim, *std::move(claim)});
  }
  return out;
}

/// Whether a payable decision was made. It changed balances and accumulators, so the report can no
/// longer be withdrawn.
bool is_decided(const ClaimState& claim) { return !is_readable(claim) || claim.reviews > 0; }

/// Flags a claim whose report the reporter declared wrong, so that only persons of the insurer
/// decide on it.
void flag_claim(OperationContext& context, LiveClaim& claim) {
  claim.state.flags |= 1U << static_cast<unsigned>(FlagRule::corrected_too_late);
  context.state.write_as(keys::claim(claim.id), claim.state);
}

}  // namespace

Code amend_discharge(OperationContext& context, const ClaimsAmendDischarge& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  const auto encounter = find_encounter(context.state, content.encounter);
  if (!encounter) return Code::encounter_unknown;
  if (encounter->reporter != context.sender.institution) return Code::not_the_reporter;
  TRY_CODE(check_claim_count(context, content.encounter, 0));
  std::vector<LiveClaim> claims = live_claims(context, content.encounter);
  if (claims.size() > kAmendedClaimsMax) return Code::too_many_claims;
  const bool is_late =
      std::ranges::any_of(claims, [](const LiveClaim& claim) { return is_decided(claim.state); });

  DischargeAmended event{.version = {},
                         .encounter = content.encounter,
                         .reporter = encounter->reporter,
                         .taken_back = !is_late,
                         .claims = {}};
  for (LiveClaim& claim : claims) {
    context.log(LogKind::claim, claim.id, event.claims.size());
    event.claims.push_back({claim.id, claim.state.insurer()});
    is_late ? flag_claim(context, claim)
            : end_claim(context, claim.id, std::move(claim.state), ClaimPhase::void_);
  }
  if (!is_late) {
    for (const InvoiceTag& invoice : encounter->invoices)
      context.state.erase(invoice_key(context.state, invoice, encounter->reporter));
    context.state.erase(keys::encounter(content.encounter));
  }
  context.log(LogKind::reports_of_institution, context.sender.institution);
  context.emit(event);
  return Code::applied;
}

}  // namespace baolian::contracts
