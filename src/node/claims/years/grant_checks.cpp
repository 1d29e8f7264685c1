#include "node/claims/years/grant_checks.h"

#include <algorithm>

#include "claims/cover_years.h"
#include "claims/decision_sums.h"
#include "contracts/calendar.h"
#include "contracts/claims/amounts.h"
#include "contracts/claims/claims.h"
#include "contracts/operations.h"
#include "contracts/policies/state.h"
#include "core/seeded_bug.h"
#include "crypto/pedersen.h"
#include "node/persons/pseudonyms/policy_days.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

/// A cause can reach the chain while a decision that does not know it is on its way there.
constexpr std::uint64_t kDecisionOnItsWayMs = 5 * 60'000ULL;

/// A decision about money only repeats the grant, so it answers no cause.
TimeMs time_of_grant(const Services& services, const ClaimId& claim, std::uint16_t next) {
  for (std::uint16_t number = next; number-- > 1;) {
    const auto decision = contracts::find_decision(services.state(), claim, number);
    if (!decision) continue;
    const auto amounts = services.openings.amounts(services.state(), claim, number);
    if (!amounts || amounts->cause != contracts::CauseKind::money) return decision->decided_at;
  }
  return {};
}

/// Whether the policy can cover a discharge after the days of the claim's own policy.
bool may_end_run_off(const Services& services, const contracts::ClaimState& own,
                     const contracts::PolicyState& next) {
  const auto ended = contracts::find_policy(services.state(), own.policy);
  const auto stay = contracts::find_encounter(services.state(), own.encounter);
  return ended && stay && next.phase == contracts::PolicyPhase::active &&
         ended->to_day < next.from_day &&
         next.from_day <=
             contracts::civil_day(stay->reported_at, services.genesis.utc_offset_minutes);
}

std::optional<TimeMs> time_of_cause(const Services& services, const contracts::ClaimState& own,
                                    const contracts::DecisionCause& cause) {
  const ledger::StateReader& state = services.state();
  const auto is_related = [&](const auto& row) {
    if (row && seeded_bug(Bug::countersign_foreign_cause)) return true;
    return row && row->insurer() == own.insurer() && row->product == own.product;
  };
  if (cause.kind == contracts::CauseKind::cover) {
    const auto id = contracts::id_cast<PolicyId>(cause.id);
    const auto policy = contracts::find_policy(state, id);
    if (!is_related(policy)) return std::nullopt;
    // The state has no time for a premium, which may have come just now.
    if (may_end_run_off(services, own, *policy)) return services.clock();
    return claims::cover_period(state, id, *policy).changed_at();
  }
  const auto other = contracts::id_cast<ClaimId>(cause.id);
  const auto decision = contracts::find_decision(state, other, cause.number);
  if (!is_related(contracts::find_claim(state, other))) return std::nullopt;
  if (decision) return decision->decided_at;
  const auto voided = last_voiding(services, other);
  return voided && voided->cause.number == cause.number ? std::optional(voided->at) : std::nullopt;
}

}  // namespace

bool must_state_grant(const Services& services, const contracts::ClaimsDecide& content,
                      const contracts::DecisionState& decided) {
  if (!content.settlement) return false;
  const ledger::Chain& chain = services.chain;
  if (contracts::Rules{chain.epoch_at(Height{1}).protocol_version}.replays_years) return true;
  const Height before = newest_block_until(chain, TimeMs{decided.decided_at.value - 1});
  const auto header = chain.header(before);
  if (!header || header->timestamp >= decided.decided_at) return content.engine >= 5;
  const Height own = std::min(before.next(), chain.height());
  return contracts::Rules{chain.epoch_at(own).protocol_version}.replays_years;
}

std::optional<Voiding> last_voiding(const Services& services, const ClaimId& claim) {
  std::optional<Voiding> out;
  const auto id = contracts::id_cast<Hash>(claim);
  find_entry(services.chain, {ledger::LogKind::claim, id}, contracts::ClaimsChallenge::kKind,
             [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
               const auto one = contracts::content_of<contracts::ClaimsChallenge>(operation);
               if (one && one->claim == claim &&
                   !contracts::find_decision(services.state(), claim, one->number))
                 out = Voiding{{contracts::CauseKind::year, id, one->number}, entry.time};
               return false;
             });
  return out;
}

Result<claims::StayPayout> granted_payout(const contracts::ClaimsDecide& content,
                                          const DecisionFile& file) {
  const SettlementFile& own = *file.settlement;
  constexpr std::uint64_t kTooMuch = contracts::kAmountMax + 1;
  std::uint64_t granted = std::min(own.benefit.amount, kTooMuch);
  for (const BalanceOpening& one : file.payouts)
    granted += std::min(one.amount, kTooMuch - granted);
  std::uint64_t paid = granted + own.kept.amount;  // a negative sum wraps
  if (seeded_bug(Bug::countersign_negative_paid) && static_cast<std::int64_t>(paid) < 0) paid = 0;
  if (std::max(granted, paid) >= kTooMuch) {
    return fail(Errc::bad_amount, "the paid amount is negative or too high");
  }
  if (own.overpayment > paid - std::min(paid, granted)) {
    return fail(Errc::bad_amount, "the overpayment is above what was paid too much");
  }
  return claims::StayPayout{.claim = content.claim,
                            .version = content.payload_version,
                            .payee = content.settlement->payee,
                            .payout = paid,
                            .kept = own.overpayment,
                            .benefit = own.benefit.amount,
                            .granted = granted,
                            .cause = own.facts.grant->cause.kind,
                            .cancels_repayment = own.facts.cancels_repayment()};
}

bool is_cause_in_family(const Services& services, const PublicContents& contents,
                        const contracts::ClaimState& claim, const contracts::DecisionCause& cause) {
  if (cause.kind != contracts::CauseKind::year || !cause.id.is_zero()) return false;
  const auto row = contracts::find_product(services.state(), claim.product, claim.product_version);
  const auto product = contents.product(row ? row->content : Hash{});
  return product && product->has_family_deductible();
}

Result<void> check_cause(const Services& services, const ClaimId& claim,
                         const contracts::DecisionCause& cause) {
  const auto own = contracts::find_claim(services.state(), claim);
  const bool is_other = own && (cause.id != contracts::id_cast<Hash>(claim) ||
                                seeded_bug(Bug::countersign_own_cause));
  const auto at = is_other ? time_of_cause(services, *own, cause) : std::nullopt;
  if (!at) {
    return fail(Errc::bad_amount,
                "the cause is no other decision or policy of this insurer and product");
  }
  if (*at + kDecisionOnItsWayMs < time_of_grant(services, claim, own->next_decision) &&
      !seeded_bug(Bug::countersign_old_cause)) {
    return fail(Errc::bad_amount, "the cause is older than the standing decision");
  }
  return ok();
}

bool may_regulator_sign(const ledger::StateReader& state, const claims::StayPayout& proposed,
                        const SettlementFile& stated) {
  if (proposed.payee != contracts::PayeeKind::person || proposed.cancels_repayment) return false;
  const auto standing = contracts::find_payout(state, proposed.claim);
  if (!standing) return proposed.payout <= proposed.grant();
  Result<GroupElement> lines = standing->benefit;
  for (const contracts::InvoicePayout& line : standing->lines) {
    if (lines) lines = crypto::add(*lines, line.payout);
  }
  const std::uint64_t paid = stated.replaced_lines.amount + stated.replaced_kept.amount;
  return lines && standing->payload_version == proposed.version &&
         claims::opens(*lines, stated.replaced_lines) &&
         claims::opens_signed(standing->kept, stated.replaced_kept) &&
         proposed.grant() >= stated.replaced_lines.amount && proposed.payout >= paid &&
         proposed.payout <= std::max(paid, proposed.grant());
}

}  // namespace baolian::node
