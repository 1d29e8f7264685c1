#include "node/claims/years/owed_grants.h"

#include <algorithm>

#include "claims/kept_parts.h"
#include "node/claims/common/deaths.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/years/held_years.h"
#include "node/persons/pseudonyms/policy_days.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

using contracts::CauseKind;
using contracts::YearBill;

constexpr std::size_t kRecentYearsMax = 128;

/// In kCheckedPayouts. The claim's next decision ends it.
Hash recomputation_mark(std::uint16_t standing) {
  return crypto::hash_in_domain("recompute", {encode(standing)});
}

/// Days after the discharge do not matter to a stay.
bool has_other_days(const YearView& year, const PolicyId& id, const contracts::Product& product,
                    const SettlementFile& decided, std::uint32_t discharged) {
  const auto& policy = std::ranges::find(year.periods, id, &claims::CoverPeriod::id)->policy;
  const std::uint32_t last = policy.last_covered_day();
  if (std::min(last, discharged) != std::min(decided.policy.to_day, discharged)) return true;
  const auto& grant = decided.facts.grant;
  if (grant && grant->admitted_day <= last && product.run_off_days &&
      grant->has_other_cover != claims::has_other_cover(year.periods, id, discharged)) {
    return true;
  }
  Policies others;
  for (const claims::CoverPeriod& one : year.periods) others.emplace_back(one.id, one.policy);
  contracts::TermFacts terms;
  add_unbroken_cover(product, policy, others, terms);
  return terms.unbroken_from_day != decided.facts.terms.unbroken_from_day;
}

/// A decision of engine 4 does not name the invoice that orders the bills of one day.
bool lacks_true_order(const YearView& year, const YearBill& bill) {
  if (bill.decision.engine >= 5 || bill.decision.lines.empty()) return false;
  const std::uint32_t day = bill.order.discharged_day;
  return day == 0 || std::ranges::any_of(year.year.bills, [&](const YearBill& other) {
           return other.claim != bill.claim && other.order.discharged_day == day;
         });
}

/// Whether the year's cover had not ended on the day of the vote for protocol version 4: the block
/// that follows its last day has that version. False if this node lacks the blocks of that day.
bool was_open_at_vote(const Services& services, const YearView& year) {
  constexpr std::int64_t kMinuteMs = 60'000;
  std::int64_t last_day = 0;
  for (const claims::CoverPeriod& one : year.periods) {
    if (std::ranges::count(year.policies, one.id) > 0)
      last_day = std::max<std::int64_t>(last_day, one.policy.last_covered_day());
  }
  const std::int64_t minutes = (last_day + 1) * 24 * 60 - services.genesis.utc_offset_minutes;
  const TimeMs end{static_cast<std::uint64_t>(minutes * kMinuteMs - 1)};
  const Height height = newest_block_until(services.chain, end);
  const auto header = services.chain.header(height);
  return header && header->timestamp <= end &&
         contracts::Rules{services.chain.epoch_at(height.next()).protocol_version}.replays_years;
}

/// The vote has the same effect on an open year as `policy recompute`.
bool is_due_by_vote(const Services& services, const YearView& year, const YearBill& bill) {
  return bill.decision.engine < 5 && was_open_at_vote(services, year);
}

/// A year that had ended at the vote waits for its next cause.
bool has_cause_since_vote(const Services& services, const YearView& year) {
  const auto is_new = [](const YearBill& one) { return one.decision.engine >= 5; };
  if (std::ranges::any_of(year.year.bills, is_new)) return true;
  const auto& newest =
      *std::ranges::max_element(year.periods, {}, &claims::CoverPeriod::changed_at);
  const Height height = newest_block_until(services.chain, newest.changed_at());
  return contracts::Rules{services.chain.epoch_at(height).protocol_version}.replays_years;
}

/// The later policy that has come to cover the discharge since the claim was decided.
std::optional<PolicyId> end_of_run_off(const YearView& year, const ClaimId& claim) {
  const StandingDecision& own = year.standing.at(claim);
  const auto& grant = own.settlement.facts.grant;
  if (!grant || grant->has_other_cover) return std::nullopt;
  for (const claims::CoverPeriod& one : year.periods) {
    if (one.policy.from_day > own.settlement.policy.to_day &&
        claims::has_other_cover({one}, own.policy, grant->order.discharged_day)) {
      return one.id;
    }
  }
  return std::nullopt;
}

/// A claim that has a payout again is left out, because that decision is newer.
Result<Voiding> last_voiding_in(const Services& services, const OpenedYear& year) {
  Voiding out;
  for (const PolicyId& policy : year.policies) {
    TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, {policy}));
    for (const auto& key : indexed) {
      if (year.standing.contains(key.second)) continue;
      const auto one = last_voiding(services, key.second);
      if (one && one->at > out.at) out = *one;
    }
  }
  return out;
}

}  // namespace

bool keeps_grant(const Services& services, const contracts::ClaimState& claim) {
  const auto is_destroyed = [&](const contracts::RecordRef& one) {
    return contracts::is_erased(services.state(), one.record) && services.records.is_destroyed(one);
  };
  return is_destroyed(claim.payload) || std::ranges::any_of(claim.supplements, is_destroyed);
}

std::optional<CauseKind> YearView::grant_cause(const ClaimId& claim) const {
  const YearBill& bill = *find(claim);
  const StandingDecision& own = standing.at(claim);
  if (bill.invoices.empty()) return std::nullopt;  // a reversed bill grants nothing in any case
  if (has_other_days(*this, own.policy, *bill.product, own.settlement, bill.order.discharged_day)) {
    return CauseKind::cover;
  }
  if (contracts::has_other_grant(bill, replayed) || lacks_true_order(*this, bill))
    return CauseKind::year;
  return std::nullopt;
}

contracts::DecisionCause YearView::named_cause(const ClaimId& claim, CauseKind kind) const {
  if (const auto next = kind == CauseKind::cover ? end_of_run_off(*this, claim) : std::nullopt)
    return {CauseKind::cover, contracts::id_cast<Hash>(*next), 0};
  // A hospital must not learn whose claims are a relative's.
  if (kind == CauseKind::year && find(claim)->product->has_family_deductible()) return {kind};
  const TimeMs since = standing.at(claim).decided_at;
  contracts::DecisionCause decision = voided.cause;
  TimeMs decided_at = voided.at;
  for (const auto& [id, other] : standing) {
    if (id == claim || other.decided_at < decided_at) continue;
    decided_at = other.decided_at;
    decision = {CauseKind::year, contracts::id_cast<Hash>(id), other.number};
  }
  const auto& policy = *std::ranges::max_element(periods, {}, &claims::CoverPeriod::changed_at);
  const TimeMs changed_at = policy.changed_at();
  const bool are_both_new = std::min(changed_at, decided_at) >= since;
  if (are_both_new ? kind == CauseKind::year : decided_at > changed_at) return decision;
  // Engine 4 is replaced without a cause.
  if (kind == CauseKind::year && changed_at < since && find(claim)->decision.engine < 5)
    return decision;
  return {CauseKind::cover, contracts::id_cast<Hash>(policy.id), 0};
}

contracts::Decision YearView::without_hospital(const ClaimId& claim) const {
  contracts::SettlementFacts facts;
  facts.standing = find(claim)->decision;
  facts.available = 0;
  facts.grant = contracts::GrantFacts{.claim = claim, .cause = {.kind = CauseKind::money}};
  facts.others_balance = contracts::balance_of_others(year, replayed, claim);
  facts.paid_rise = contracts::paid_rise_of(*find(claim), replayed);
  return contracts::decide_money(facts);
}

Result<std::shared_ptr<const YearView>> OwedGrants::year_of(const PolicyId& policy) const {
  TRY(claims::CoverPeriods periods, cover_periods_of(services_, policy));
  TRY(const Hash fingerprint, year_fingerprint(services_, periods, policy));
  const auto has_policy = [&](const auto& one) {
    return std::ranges::count(one->policies, policy) > 0;
  };
  auto before = std::make_shared<const YearView>();
  {
    const MutexLock lock(mutex_);
    const auto found = std::ranges::find_if(recent_, has_policy);
    if (found != recent_.end() && (*found)->fingerprint == fingerprint) return *found;
    if (found != recent_.end()) before = *found;
  }
  TRY(OpenedYear opened,
      open_policy_year(services_, contents_, policy, periods, fingerprint, *before));
  TRY(const Voiding voided, last_voiding_in(services_, opened));
  auto out = std::make_shared<const YearView>(
      YearView{std::move(opened), std::move(periods), fingerprint, voided});
  const MutexLock lock(mutex_);
  recent_.remove_if(has_policy);
  recent_.push_front(out);
  if (recent_.size() > kRecentYearsMax) recent_.pop_back();
  return out;
}

Result<OwedDecision> OwedGrants::owed(const claims::ClaimRows& rows) const {
  OwedDecision out;
  if (!rows.payout || !contracts::is_decided(rows.claim.phase)) return out;
  TRY(const auto year, year_of(rows.claim.policy));
  const YearBill* const bill = year->find(rows.id);
  const auto stay = contracts::find_encounter(services_.state(), rows.claim.encounter);
  if (bill == nullptr || !stay) return out;
  // A check that did not count the vote has other grounds.
  const bool is_due = is_due_by_vote(services_, *year, *bill);
  out.grounds = crypto::hash_in_domain(
      is_due ? "vote" : "grant", {year->fingerprint.view(), encode(stay->settlement.decisions)});
  const contracts::Decision& standing = bill->decision;
  if (year->standing.at(rows.id).has_limiting_ruling && !keeps_grant(services_, rows.claim)) {
    TRY(const bool is_withdrawn,
        is_death_withdrawn(services_, rows.id, bill->order.discharged_day));
    if (is_withdrawn) return OwedDecision{.cause = CauseKind::review, .needs_adjusters = true};
  }
  TRY(const auto checked, services_.store.get(kCheckedPayouts, rows.id));
  if (checked == out.grounds) return out;
  const bool is_final = keeps_grant(services_, rows.claim);
  if (is_final && standing.engine < 5)
    return out;  // even a decision about money would read the bill
  const bool is_unchecked = checked != claims::with_open_terms(out.grounds);
  if (!is_final &&
      ((is_due && is_unchecked) || checked == recomputation_mark(rows.payout->number))) {
    out.cause = year->grant_cause(rows.id).value_or(CauseKind::year);
  } else if (is_unchecked) {
    if (!is_final) out.cause = year->grant_cause(rows.id);
    if (!out.cause && standing.payable != standing.granted()) {
      const contracts::Decision now = year->without_hospital(rows.id);
      if (now.payable != standing.payable || now.kept() != standing.kept())
        out.cause = CauseKind::money;
      out.passes_hold = out.cause && now.payable == standing.payable &&
                        (now.paid_rise() > 0 || standing.paid_rise() > 0);
    }
    if (out.cause && !has_cause_since_vote(services_, *year)) out.cause.reset();
  }
  out.depends_on_terms = !out.cause && standing.kept() > 0;
  if (out.depends_on_terms) out.cause = CauseKind::money;
  if (!out.cause || out.passes_hold || *year->had_no_hold) return out;
  TRY(const bool has_hold, is_held(rows.claim.policy));
  return has_hold ? OwedDecision{} : out;
}

Result<bool> OwedGrants::is_held(const PolicyId& policy) const {
  TRY(const auto year, year_of(policy));
  TRY(const auto holds, holds_of_year(services_, *year));
  *year->had_no_hold = holds.empty();
  return !std::ranges::all_of(holds, &YearHold::awaits_booking);
}

bool OwedGrants::awaits_correction(const claims::ClaimRows& rows) const {
  constexpr std::uint64_t kWaitMs = 10'000;
  if (rows.payout) return false;
  const TimeMs now = services_.clock();
  const TimeMs connected = services_.readiness.since(rows.claim.reporter).value_or(TimeMs{});
  if (now > std::max(rows.claim.opened_at, connected) + kWaitMs) return false;
  const auto year = year_of(rows.claim.policy);
  return year && std::ranges::any_of((*year)->year.bills, [&](const YearBill& one) {
           using contracts::ClaimPhase;
           const auto claim = contracts::find_claim(services_.state(), one.claim);
           if (!claim || claim->encounter == rows.claim.encounter ||
               (claim->phase != ClaimPhase::filed && claim->phase != ClaimPhase::opened))
             return false;
           const auto other = claims::read_claim(services_.state(), services_.epoch(), one.claim);
           return other && other->may_program_read && other->earlier_payer_until <= now &&
                  services_.readiness.since(claim->reporter).has_value();
         });
}

Result<std::vector<ClaimId>> OwedGrants::candidates(const PolicyId& policy) const {
  TRY(const auto own, year_of(policy));
  std::vector years = {own};
  for (const PolicyId& relative : own->family) {
    TRY(const auto year, year_of(relative));
    if (!std::ranges::contains(years, year)) years.push_back(year);
  }
  std::vector<ClaimId> out;
  for (const auto& year : years) {
    for (const YearBill& one : year->year.bills) {
      if (one.decision.payable != one.decision.granted() || year->grant_cause(one.claim) ||
          is_due_by_vote(services_, *year, one))
        out.push_back(one.claim);
    }
  }
  return out;
}

Result<std::vector<ClaimId>> OwedGrants::request_recomputation(const PolicyId& policy) const {
  TRY(const auto year, year_of(policy));
  std::vector<ClaimId> out;
  Changes changes;
  for (const YearBill& one : year->year.bills) {
    const auto claim = contracts::find_claim(services_.state(), one.claim);
    if (claim && keeps_grant(services_, *claim)) continue;
    changes.put(kCheckedPayouts, one.claim,
                recomputation_mark(year->standing.at(one.claim).number));
    out.push_back(one.claim);
  }
  if (!out.empty()) services_.store.commit(std::move(changes));
  return out;
}

bool has_year_changed(const Services& services, const YearView& year, const PolicyId& policy,
                      const SettlementFile& decided, Height computed) {
  const auto header = services.chain.header(computed);
  const auto& grant = decided.facts.grant;
  if (!header || !grant || grant->policies != year.policies) return true;
  if (grant->family != year.family || year.family_decided_at > header->timestamp) return true;
  const auto& own = std::ranges::find(year.periods, policy, &claims::CoverPeriod::id)->policy;
  const auto is_changed = [&](const claims::CoverPeriod& one) {
    return one.changed_at() > header->timestamp &&
           one.policy.from_day <= std::max(own.from_day, grant->order.discharged_day);
  };
  const auto is_newer = [&](const auto& one) {
    return one.second.policy != policy && one.second.decided_at > header->timestamp;
  };
  return std::ranges::any_of(year.periods, is_changed) ||
         std::ranges::any_of(year.standing, is_newer);
}

}  // namespace baolian::node
