#include "node/claims/insurer/cases/payout_checks.h"

#include <algorithm>
#include <set>

#include "claims/claim_rows.h"
#include "contracts/adjudication/rules.h"
#include "node/claims/common/judged_days.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/insurer/cases/death_task.h"
#include "node/claims/insurer/cases/overpayments.h"
#include "node/claims/insurer/duplicates/duplicate_check.h"
#include "node/claims/years/held_years.h"
#include "node/claims/years/policy_years.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/compared_bills.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using claims::ClaimOfStay;
using contracts::ReasonCode;

/// A claim with a payout.
struct PaidClaim {
  ClaimOfStay own;
  contracts::PayoutState payout;
  bool is_provisional = false;
  // After open_decision().
  contracts::Decision decision{};
  std::vector<PolicyId> earlier_policies{};

  /// A corrected or reopened claim gets a new decision anyway.
  bool is_current() const { return payout.is_current(own.claim); }
  /// The program decides such a claim again when cover or earlier payers change.
  bool corrects_itself() const { return decision.engine >= 5; }
  std::uint64_t paid() const { return decision.granted(); }
  bool has(ReasonCode code) const {
    return std::ranges::count(decision.reasons, code, &contracts::DecisionReason::code) > 0;
  }
};

struct PolicyYear {
  const Services& services;
  const PublicContents& contents;
  PolicyId id;
  contracts::PolicyState policy;
  std::uint32_t revision = 0;
  Policies of_product{};  ///< of the same person, with this one
  std::vector<PaidClaim> paid{};
  contracts::Product product{};
};

// Cover -------------------------------------------------------------------------------------------

std::uint64_t unbroken_from_today(const PolicyYear& year, const PaidClaim& claim) {
  Policies known = year.of_product;
  // This node may no longer have the person's pseudonyms of earlier years.
  for (const PolicyId& id : claim.earlier_policies) {
    if (const auto one = contracts::find_policy(year.services.state(), id)) {
      known.emplace_back(id, *one);
    }
  }
  contracts::TermFacts terms;
  add_unbroken_cover(year.product, year.policy, known, terms);
  return terms.unbroken_from_day > 0 ? terms.unbroken_from_day : year.policy.from_day;
}

void check_cover(const PolicyYear& year, const PaidClaim& claim, std::vector<PayoutCase>& out) {
  const std::optional<JudgedDays> days =
      judged_days(claim.decision, year.product.cover_basis, year.policy.from_day);
  if (!days) return;
  const std::uint64_t cover_to = year.policy.last_covered_day();
  const std::uint64_t unbroken_from = unbroken_from_today(year, claim);
  const std::uint64_t waiting_ends = unbroken_from + year.product.waiting_days;
  const auto add = [&](PayoutCaseKind kind, std::optional<std::uint64_t> due) {
    const Hash cause =
        cause_of(kind, claim.own.id, claim.payout.payload_version, cover_to, unbroken_from);
    out.push_back({kind, cause, claim.paid(), due});
  };
  const bool has_begun = year.policy.holds_its_days() && days->admitted <= cover_to;
  const bool is_shortened = cover_to < days->cover_to && (cover_to < days->last || !has_begun);
  const bool has_new_gap = unbroken_from > days->unbroken_from && waiting_ends > days->first;
  const bool has_no_cover =
      (is_shortened && !has_begun) || (has_new_gap && waiting_ends > days->last);
  if ((is_shortened || has_new_gap) && claim.paid() > 0 && !claim.corrects_itself()) {
    add(PayoutCaseKind::paid_without_cover,
        has_no_cover ? std::optional<std::uint64_t>(0) : std::nullopt);
  }
  if (ends_in_stay(year.services.state(), year.product, year.policy, year.of_product,
                   claim.decision)) {
    add(PayoutCaseKind::cover_ends_in_stay, std::nullopt);
  }
  if (claim.corrects_itself()) return;
  const bool has_waited = claim.has(ReasonCode::in_waiting_period) && waiting_ends <= days->last;
  if (unbroken_from < days->unbroken_from && (has_waited || claim.has(ReasonCode::pre_existing))) {
    add(PayoutCaseKind::gap_closed, std::nullopt);
  }
}

// Reading -----------------------------------------------------------------------------------------

std::optional<PaidClaim> read_paid_claim(const ledger::StateReader& state, ClaimOfStay own) {
  auto payout = contracts::find_payout(state, own.id);
  if (!payout) return std::nullopt;
  const auto decision = contracts::find_decision(state, own.id, payout->number);
  return PaidClaim{std::move(own), *std::move(payout),
                   decision && decision->withheld == contracts::Withheld::provisional};
}

Result<void> open_decision(const Services& services, PaidClaim& claim) {
  TRY(const KeptDecision kept,
      find_posted(services.store, services.state(), claim.own.id, claim.payout.number));
  TRY(claim.decision, decode<contracts::Decision>(kept.file.decision));
  if (kept.file.settlement) {
    claim.earlier_policies = kept.file.settlement->facts.terms.earlier_policies;
  }
  return ok();
}

/// Most years show on the chain that nothing can be wrong, and their decisions stay unread.
bool is_plain(const PolicyYear& year) {
  const auto has_ended = [](const auto& one) { return one.second.life.ended_at != TimeMs{}; };
  return year.revision == 0 && std::ranges::none_of(year.of_product, has_ended) &&
         std::ranges::none_of(year.paid, &PaidClaim::is_provisional);
}

/// A payout may always fall, so the program pays a copy that a lowering correction has made. And
/// no decision follows when the original of a declined copy is reversed.
Result<void> check_duplicate(const PolicyYear& year, const PaidClaim& claim,
                             std::vector<PayoutCase>& out) {
  const Services& services = year.services;
  TRY(const auto compared, services.store.get(kComparedBills, claim.own.id));
  if (!compared || !compared->is_duplicate || !claim.is_current() ||
      compared->bill_version != claim.payout.payload_version) {
    return ok();
  }
  TRY(const KeptDecision kept,
      find_posted(services.store, services.state(), claim.own.id, claim.payout.number));
  TRY(const auto decision, decode<contracts::Decision>(kept.file.decision));
  const std::uint64_t paid = decision.granted();
  const auto& ruling = kept.file.ruling;
  const bool is_declined = ruling && ruling->verdict == contracts::ReviewDecision::decline;
  if (paid > 0 ? ruling.has_value() : !is_declined) return ok();
  TRY(const Policies same, policies_of_same_person(services, year.id));
  std::set<PolicyId> policies = {year.id};
  for (const auto& one : same) policies.insert(one.first);
  TRY(const bool is_duplicate,
      is_still_duplicate(services, claim.own, *compared, std::move(policies)));
  if (is_duplicate != (paid > 0)) return ok();
  const auto kind = is_duplicate ? PayoutCaseKind::paid_duplicate : PayoutCaseKind::duplicate_gone;
  out.push_back({kind, cause_of(kind, claim.own.id, compared->bill_version), paid});
  return ok();
}

contracts::PolicyTotal total_row(const ledger::StateReader& state, const PolicyId& policy) {
  return ledger::read_as<contracts::PolicyTotal>(state, contracts::keys::policy_total(policy))
      .value_or(contracts::PolicyTotal{});
}

/// Each policy of the year finds the same case, and that of its claim takes it.
Result<void> check_overpayment(const PolicyYear& year, PolicyCases& out) {
  TRY(const OpenedYear opened, open_policy_year(year.services, year.contents, year.id));
  std::uint64_t revisions = 0;
  for (const PolicyId& one : opened.policies)
    revisions += total_row(year.services.state(), one).revision;
  const auto found = overpayment_case(opened.year, opened.replayed, revisions);
  if (found && out.of_claims.contains(found->first)) {
    out.of_claims[found->first].push_back(found->second);
  }
  return ok();
}

/// A year that had ended at the vote for protocol version 4 waits for an adjuster, who sees here
/// what its replay would change. Kept parts and holds have cases of their own.
Result<void> check_waiting_year(const PolicyYear& year, PolicyCases& out) {
  TRY(const OpenedYear opened, open_policy_year(year.services, year.contents, year.id));
  TRY(const auto holds, holds_of_year(year.services, opened));
  if (!holds.empty() || opened.year.bills.empty()) return ok();
  std::uint64_t kept = 0;
  for (const contracts::YearBill& one : opened.year.bills) kept += one.decision.kept();
  const std::uint64_t due = opened.replayed.granted;
  const std::uint64_t paid = std::clamp(due, opened.replayed.paid - kept, opened.replayed.paid);
  const auto last = out.of_claims.find(opened.year.bills.back().claim);
  if (paid == due || last == out.of_claims.end()) return ok();
  constexpr auto kKind = PayoutCaseKind::year_differs;
  last->second.push_back({kKind, cause_of(kKind, year.id, paid, due), paid, due});
  return ok();
}

/// Only the rules of protocol version 3 opened these cases. Each stays until an adjuster closes it
/// or the year is replayed.
Result<void> keep_stored_cases(const PolicyYear& year, PolicyCases& out) {
  using enum PayoutCaseKind;
  for (auto& [id, cases] : out.of_claims) {
    TRY(const auto stored, open_payout_cases(year.services, id));
    for (const PayoutCase& one : stored) {
      if (one.kind != decided_late && one.kind != earlier_payer_late &&
          one.kind != earlier_payer_kept && one.kind != second_policy) {
        continue;
      }
      TRY(const bool is_replayed, is_year_replayed(year.services, year.id));
      if (!is_replayed) cases.push_back(one);
    }
  }
  return ok();
}

/// The task stands on the year's last bill, and on each claim that an adjuster is about to decide.
/// Closing it confirms nothing, and it returns when the year changes.
Result<void> check_holds(const PolicyYear& year, PolicyCases& out) {
  const Services& services = year.services;
  TRY(const OpenedYear opened, open_policy_year(services, year.contents, year.id));
  TRY(const auto holds, holds_of_year(services, opened));
  if (holds.empty()) return ok();
  TRY(const auto periods, cover_periods_of(services, year.id));
  const Hash cover = cover_fingerprint(services, periods);
  constexpr auto kKind = PayoutCaseKind::year_differs;
  for (auto& [id, cases] : out.of_claims) {
    const auto claim = contracts::find_claim(services.state(), id);
    const bool is_last = !opened.year.bills.empty() && opened.year.bills.back().claim == id;
    if (!claim || (!is_last && claim->phase != contracts::ClaimPhase::in_review)) continue;
    // A case with an amount names the holds too.
    const auto is_open = [&](const PayoutCase& one) {
      return one.kind == kKind && !is_answered(services.store, one.cause);
    };
    if (std::ranges::any_of(cases, is_open)) continue;
    cases.push_back(
        {kKind, cause_of(kKind, id, cover, claim->next_decision), opened.replayed.paid});
  }
  return ok();
}

Result<void> check_payouts(PolicyYear& year, PolicyCases& out) {
  const Services& services = year.services;
  TRY(year.of_product, policies_of_same_person(services, year.id));
  std::erase_if(year.of_product,
                [&](const auto& one) { return one.second.product != year.policy.product; });
  for (const PaidClaim& one : year.paid) {
    TRY(check_duplicate(year, one, out.of_claims[one.own.id]));
  }
  TRY(keep_stored_cases(year, out));
  if (is_plain(year)) return ok();
  const auto row =
      contracts::find_product(services.state(), year.policy.product, year.policy.product_version);
  TRY(const contracts::Product product, year.contents.product(row ? row->content : Hash{}));
  year.product = product.for_class(year.policy.premium_class);
  for (PaidClaim& one : year.paid) {
    TRY(open_decision(services, one));
    if (one.is_current()) check_cover(year, one, out.of_claims[one.own.id]);
  }
  TRY(const bool is_replayed, is_year_replayed(services, year.id));
  return is_replayed ? check_overpayment(year, out) : check_waiting_year(year, out);
}

}  // namespace

bool may_be_of_ended_year(const contracts::PolicyState& ended, std::uint32_t from_day) {
  constexpr std::uint32_t kDaysOfYear = 365;
  return ended.life.ended_at != TimeMs{} && from_day < ended.from_day + kDaysOfYear;
}

Result<PolicyCases> check_policy(const Services& services, const PublicContents& contents,
                                 const PolicyId& id) {
  const ledger::StateReader& state = services.state();
  PolicyCases out;
  TRY(const auto indexed, services.store.keys_of(kClaimsOfPolicies, {id}));
  const auto policy = indexed.empty() ? std::nullopt : contracts::find_policy(state, id);
  if (!policy || policy->insurer() != services.self) return out;
  const contracts::PolicyTotal total = total_row(state, id);
  PolicyYear year{services, contents, id, *policy, total.revision};
  for (const auto& row : indexed) {
    std::vector<PayoutCase>& cases = out.of_claims[row.second];
    const auto claim = contracts::find_claim(state, row.second);
    if (!claim) continue;
    // Earlier programs filed such claims.
    if (claim->reporter == services.self && claim->phase == contracts::ClaimPhase::filed) {
      constexpr auto kKind = PayoutCaseKind::own_stay;
      cases.push_back({kKind, cause_of(kKind, row.second, claim->payload.version)});
    }
    TRY(const auto death, find_death_case(services, row.second));
    if (death) cases.push_back(*death);
    if (auto paid = read_paid_claim(state, {row.second, *claim})) {
      year.paid.push_back(*std::move(paid));
    }
  }
  if (!year.paid.empty()) TRY(check_payouts(year, out));
  TRY(check_holds(year, out));
  if (total_row(state, id).total == total.total) return out;
  return fail(Errc::busy, "the policy has just got a decision");
}

Result<std::vector<PayoutCase>> open_payout_cases(const Services& services, const ClaimId& claim) {
  TRY(const auto stored, services.store.get(kPayoutCases, claim));
  std::vector<PayoutCase> out = stored ? stored->cases : std::vector<PayoutCase>();
  std::erase_if(out, [&](const PayoutCase& one) { return is_answered(services.store, one.cause); });
  return out;
}

Result<std::optional<OwnStayCase>> open_own_stay(const Services& services,
                                                 const EncounterId& stay) {
  std::optional<OwnStayCase> out;
  TRY(const auto row, services.store.get(kOwnStays, stay));
  const auto report = row ? contracts::find_encounter(services.state(), stay) : std::nullopt;
  if (!report || report->record_list != row->record_list || report->invoices.empty()) return out;
  const Hash cause = cause_of(PayoutCaseKind::own_stay, stay, report->payload.version);
  if (is_answered(services.store, cause)) return out;
  for (const PolicyId& id : row->policies) {
    const auto policy = contracts::find_policy(services.state(), id);
    if (!policy || !policy->holds_its_days() || policy->to_day < row->admitted_day) continue;
    out = OwnStayCase{cause, id, report->reported_at};
    break;
  }
  return out;
}

}  // namespace baolian::node
