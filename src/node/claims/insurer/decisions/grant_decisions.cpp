/// ClaimAdjudicator: what the engine needs of the policy year, and the decisions that follow when
/// the year changes (docs/spec/payouts.md).
#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/codes.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/standing_decisions.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/years/families.h"
#include "node/claims/years/held_years.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

using contracts::Accumulators;
using contracts::CauseKind;

/// What the product's earlier policies have counted for this stay. They are earlier payers, so the
/// chain opens this claim when that changes.
Result<Accumulators> earlier_stay_expenses(const Services& services, const PublicContents& contents,
                                           const CaseFile& file) {
  Accumulators out;
  if (file.encounter.settlement.decisions == 0) return out;
  for (const auto& other : claims::earlier_payers(services.state(), {file.id, file.claim})) {
    if (other.claim.product != file.claim.product || other.claim.insurer() != services.self)
      continue;
    TRY(const auto bill, open_year_bill(services, contents, other.id));
    if (bill) out = contracts::stay_expenses_after(*bill);
  }
  return out;
}

contracts::DecisionCause cause_of_case(const Services& services, const CaseFile& file,
                                       const YearView& year) {
  if (!file.settlement.standing || file.settlement.is_corrected) return {};
  if (!claims::current_payout(services.state(), {file.id, file.claim}))
    return {.kind = CauseKind::payer};
  const auto kind = year.grant_cause(file.id);
  // A review upholds the expense, but the hospital lets a grant fall only with a named cause.
  const bool may_fall = kind == CauseKind::cover || year.replayed.steps.at(file.id).granted() <
                                                        file.settlement.standing->granted();
  if (!may_fall && !contracts::is_decided(file.claim.phase)) return {.kind = CauseKind::review};
  return year.named_cause(file.id, kind.value_or(CauseKind::year));
}

/// Whether a decision would only repeat the standing one.
bool changes_nothing(const DecisionFile& standing, const CaseFile& file,
                     const contracts::Decision& decision) {
  const contracts::Decision& before = *file.settlement.standing;
  const SettlementFile& then = *standing.settlement;
  const contracts::GrantFacts& now = *file.settlement.grant;
  if (!then.facts.grant || decision.outcome != contracts::Outcome::payable ||
      decision.payable != before.payable || decision.kept() != before.kept()) {
    return false;
  }
  // New facts are posted also if no amount changes, or the bill would be opened again and again.
  return now.cause.kind == CauseKind::money ||
         (decision.lines == before.lines && decision.before == before.before &&
          file.policy == then.policy && now.has_other_cover == then.facts.grant->has_other_cover &&
          file.settlement.terms.unbroken_from_day == then.facts.terms.unbroken_from_day);
}

}  // namespace

/// The person's first policy of the product. It stays the same when years are joined. Relatives
/// have one key, because each one's decision builds on those of the others.
Result<PolicyId> ClaimAdjudicator::lock_key(const PolicyId& policy) const {
  TRY(const claims::CoverPeriods periods, cover_periods_of(services_, policy));
  TRY(const auto family, family_of_year(services_, claims::year_of(periods, policy)));
  return family ? PolicyId::from(family->view()) : periods.front().id;
}

Result<std::shared_ptr<const YearView>> ClaimAdjudicator::whole_year(const PolicyId& policy) const {
  if (!index_.is_complete()) TRY(index_.wait());
  return grants_.year_of(policy);
}

bool ClaimAdjudicator::may_decide_again(const claims::ClaimRows& rows) const {
  if (!index_.is_complete()) return false;  // ClaimAgent then looks at all claims again
  const auto owed = grants_.owed(rows);
  return !owed || owed->cause.has_value();  // the attempt reports the error
}

Result<std::vector<ClaimId>> ClaimAdjudicator::recompute_year(const PolicyId& policy) {
  const auto state = contracts::find_policy(services_.state(), policy);
  if (!state || state->insurer() != services_.self)
    return fail(Errc::not_found, "this insurer has no such policy");
  TRY(index_.wait());
  TRY(const LockedPolicy locked, lock_policy(policy));
  TRY(std::vector<ClaimId> out, grants_.request_recomputation(policy));
  for (const ClaimId& id : out) work_.enqueue(id);
  return out;
}

/// Open claims go first, then the oldest bill. A claim gives way only to an attempt that is under
/// way with a hospital that is there, and goes on when that attempt ends, whatever its result.
bool ClaimAdjudicator::gives_way(const ClaimId& id, const YearView& year) {
  const std::lock_guard lock(mutex_);
  bool is_older = true;
  for (const contracts::YearBill& other : year.year.bills) {
    is_older = is_older && other.claim != id;
    const auto ahead = in_line_.find(other.claim);
    if (other.claim == id || ahead == in_line_.end()) continue;
    const auto claim = contracts::find_claim(services_.state(), other.claim);
    if (!is_older && claim->phase != contracts::ClaimPhase::opened) continue;
    if (!services_.readiness.since(claim->reporter)) continue;
    // It leaves the line, so no two claims can wait for each other.
    ahead->second.push_back(id);
    if (const auto own = in_line_.extract(id)) {
      std::ranges::copy(own.mapped(), std::back_inserter(ahead->second));
    }
    return true;
  }
  return false;
}

void ClaimAdjudicator::leave_line(const ClaimId& id) {
  const std::lock_guard lock(mutex_);
  const auto own = in_line_.extract(id);
  if (!own || own.mapped().empty()) return;
  for (const ClaimId& next : own.mapped()) push_waiting(next);
  admit_waiting();
}

/// The attempt for a decided claim.
Result<ClaimAdjudicator::Stage> ClaimAdjudicator::decide_again(const claims::ClaimRows& rows,
                                                               int attempt) {
  const ClaimId& id = rows.id;
  TRY(const auto year, whole_year(rows.claim.policy));
  if (year->find(id) == nullptr) return Stage::done;
  TRY(check_decision_free(services_, id));
  if (gives_way(id, *year)) return Stage::waits;
  TRY(const OwedDecision asked, grants_.owed(rows));
  bool lacks_money = false;
  if (asked.depends_on_terms) {  // without the lock, because the hospital may be away
    TRY(const auto terms, signatures_.ask_terms(id, rows.claim, services_.chain.height()));
    lacks_money = !terms.is_at_counter && terms.available == 0;
  }
  TRY(const PolicyId key, lock_key(rows.claim.policy));
  auto locked = policies_.try_lock(key, [this, id] { consider(id); });
  if (!locked) return Stage::waits;
  TRY(const OwedDecision owed, grants_.owed(rows));
  if (!owed.cause) return Stage::settled;
  if (owed.needs_adjusters) return pass_unread(id);
  if (lacks_money && owed.depends_on_terms) {
    keep_checked(id, asked.grounds);
    return Stage::settled;
  }
  TRY(const bool is_held, grants_.is_held(rows.claim.policy));
  if (is_held && !owed.passes_hold) return Stage::settled;
  const bool is_money = owed.cause == CauseKind::money && year->find(id)->decision.engine >= 5;
  if (!is_money && !rows.may_program_read) return pass_unread(id);
  TRY(Draft drafted, is_money ? draft_money(id) : draft(id, std::nullopt));
  if (drafted.content.claim.is_zero())
    return fail(Errc::request_conflict, "dispute: the bill is not what was reported");
  if (!drafted.standing || !contracts::is_decided(drafted.file.claim.phase)) {
    discard(drafted);
    return refuse(Errc::busy, contracts::Code::stale_payload, "the claim has just changed");
  }
  TRY(const auto holds, holds_of_year(services_, *year));
  const auto payee = payee_of_decision(drafted.file, drafted.decision, drafted.is_at_counter,
                                       drafted.is_hospital_silent);
  if (changes_nothing(*drafted.standing, drafted.file, drafted.decision) ||
      !check_outside_money(holds, drafted.decision, payee == contracts::PayeeKind::institution)) {
    discard(drafted);
    keep_checked(id, owed.grounds);
    return Stage::settled;
  }
  return send(std::move(drafted), *std::move(locked), attempt);
}

/// Puts the claim on the adjusters' list without an access to its bill.
Result<ClaimAdjudicator::Stage> ClaimAdjudicator::pass_unread(const ClaimId& id) {
  Draft drafted;
  TRY(drafted.file, case_without_bill(services_, contents_, id));
  drafted.decision.engine = contracts::kReplayingEngine;
  TRY(complete(drafted));
  TRY(post_applied(drafted.content, {}));
  return Stage::settled;
}

/// Takes from the standing decision all that came from the bill.
Result<ClaimAdjudicator::Draft> ClaimAdjudicator::open_without_bill(const ClaimId& id) {
  Draft out;
  TRY(out.file, case_without_bill(services_, contents_, id));
  CaseFile& file = out.file;
  TRY(open_standing(out));
  if (!out.standing || !contracts::is_decided(file.claim.phase)) {
    return refuse(Errc::busy, contracts::Code::stale_payload, "the claim has just changed");
  }
  const DecisionFile& standing = *out.standing;
  const SettlementFile& then = *standing.settlement;
  TRY(const auto content, decode<contracts::ClaimsDecide>(standing.content));
  file.map_hash = content.map;
  file.settlement.terms = then.facts.terms;
  file.settlement.earlier = then.facts.earlier;
  file.settlement.grant = then.facts.grant;
  out.kept.file.standings = standing.standings;
  out.kept.file.ruling = standing.ruling;
  out.kept.file.settlement->supplements = then.supplements;
  out.kept.file.settlement->prescription = then.prescription;
  add_terms(out);
  TRY(open_year(out));
  file.settlement.grant->cause = {.kind = CauseKind::money};
  // Only the bill has the order of its invoices. Lines of equal amounts can change places.
  std::multimap<std::uint64_t, std::size_t> lines;
  for (std::size_t i = 0; i < content.lines.size(); ++i)
    lines.emplace(standing.payouts.at(i).amount, i);
  for (const std::uint64_t amount : file.settlement.standing->invoice_payouts) {
    const auto line = lines.extract(amount);
    if (!line) return fail(Errc::vault_corrupt, "a decision does not fit its openings");
    const std::size_t i = line.mapped();
    const InvoiceTag& tag = *content.lines[i].invoice;
    out.before.invoices.push_back({tag,
                                   {content.lines[i].balance_before,
                                    claims::plus(standing.balances.at(i), standing.payouts[i])}});
  }
  return out;
}

Result<ClaimAdjudicator::Draft> ClaimAdjudicator::draft_money(const ClaimId& id) {
  TRY(Draft out, open_without_bill(id));
  if (out.is_year_held && !out.file.settlement.grant->is_wrong_person)
    out.file.settlement.available = 0;
  const auto is_doubled = [&](const auto& invoice) {
    return contracts::find_paid_double(services_.state(), invoice.first, out.file.claim.reporter)
        .has_value();
  };
  if (std::ranges::any_of(out.before.invoices, is_doubled)) {
    // Validators take a decision on such an invoice only from a person.
    out.decision.engine = contracts::kReplayingEngine;
    out.decision.reasons = {{contracts::ReasonCode::invoice_doubled, 0}};
  } else {
    out.decision = contracts::decide_money(out.file.settlement);
  }
  TRY(complete(out));
  return out;
}

/// A review that upheld the expense has not changed the ruling on which the grant rests. Gives the
/// standing decision that earlier ruling, with its answer about the person's history.
Result<void> ClaimAdjudicator::restore_ruling(const ClaimId& id, std::uint16_t number,
                                              DecisionFile& standing) const {
  while (const auto decided = contracts::find_decision(services_.state(), id, number)) {
    TRY(const KeptDecision kept, services_.openings.find(decided->decision));
    TRY(const auto decision, decode<contracts::Decision>(kept.file.decision));
    if (!kept.file.settlement || !decided->settled) break;
    const contracts::SettlementFacts& facts = kept.file.settlement->facts;
    standing.ruling = kept.file.ruling;
    standing.settlement->facts.terms.is_pre_existing = facts.terms.is_pre_existing;
    standing.settlement->history = kept.file.settlement->history;
    const bool is_repeated =
        facts.standing && !facts.is_corrected && decision.lines == facts.standing->lines &&
        contracts::expense_lines(decision) == contracts::expense_lines(*facts.standing);
    if (!(decision.engine < 5 ? is_repeated : decision.ignores_ruling())) break;
    number = decided->settled->replaces;
  }
  return ok();
}

/// What earlier payers leave of an invoice. The insurer does not learn what later ones took.
Result<claims::OpenedSum> ClaimAdjudicator::open_left_balance(const CaseFile& file,
                                                              const InvoiceTag& tag,
                                                              BalanceOpening reported) {
  const claims::ClaimOfStay own{file.id, file.claim};
  const auto balance = claims::balance_before(services_.state(), own, tag);
  if (!balance) return fail(Errc::not_found, "an invoice is not on the chain");
  for (const auto& earlier : claims::earlier_payers(services_.state(), own)) {
    if (const auto line = without_own_payout(services_, earlier, tag, {}))
      reported = claims::minus(reported, *line);
  }
  if (claims::opens(*balance, reported)) return claims::OpenedSum{*balance, reported};
  // Payouts from before protocol version 3 have no lines on the chain.
  if (!services_.openings.sum(*balance))
    TRY(signatures_.ask_balances(file.id, file.claim, file.height));
  if (const auto told = services_.openings.sum(*balance)) return claims::OpenedSum{*balance, *told};
  return refuse(Errc::busy, contracts::Code::stale_balance, "the balance has just changed");
}

/// Adds the year, the grant's facts and the policy's total. Returns the sums before this bill.
Result<Accumulators> ClaimAdjudicator::open_year(Draft& draft) const {
  CaseFile& file = draft.file;
  const PolicyId& id = file.claim.policy;
  SettlementFile& own = *draft.kept.file.settlement;
  // Read before the year, so that validators refuse a decision on a year that has changed.
  const GroupElement total = claims::total_of(services_.state(), id);
  const GroupElement before = claims::total_before(services_.state(), {file.id, file.claim});
  TRY(const auto year, whole_year(id));
  auto paid = services_.openings.sum(total);
  if (paid) paid = claims::minus(*paid, claims::plus(own.replaced_lines, own.replaced_kept));
  if (!paid ||
      (draft.standing && (!claims::opens(before, *paid) || year->find(file.id) == nullptr))) {
    return refuse(Errc::busy, contracts::Code::stale_total, "the total has just changed");
  }
  TRY(const auto holds, holds_of_year(services_, *year));
  const bool is_for_booking = contracts::is_decided(file.claim.phase) &&
                              std::ranges::all_of(holds, &YearHold::awaits_booking);
  draft.is_year_held = !holds.empty() && !is_for_booking;
  // The excess stays an overpayment, on which money that was collected outside can be booked.
  if (draft.standing && std::ranges::any_of(holds, &YearHold::awaits_booking) &&
      !(file.terms && file.terms->is_wrong_person))
    file.settlement.available = 0;
  draft.before.total = {draft.standing ? before : total, *paid};
  const auto& policy = std::ranges::find(year->periods, id, &claims::CoverPeriod::id)->policy;
  file.enrolled_at = claims::first_enrolment(year->periods, policy,
                                             file.product.policies.renewal_gap_days.value_or(0));
  file.policy.enrolled_day =
      contracts::civil_day(file.enrolled_at, services_.genesis.utc_offset_minutes);
  own.policy = file.policy;
  auto& grant = file.settlement.grant;
  if (file.has_bill) {
    grant = contracts::GrantFacts{.claim = file.id,
                                  .order = contracts::order_of(file.payload, file.claim.encounter),
                                  .admitted_day = file.payload.admitted_day};
    TRY(grant->stay_expenses, earlier_stay_expenses(services_, contents_, file));
    grant->cause = cause_of_case(services_, file, *year);
  }
  grant->policies = year->policies;
  grant->family = year->family;
  grant->has_other_cover = claims::has_other_cover(year->periods, id, grant->order.discharged_day);
  grant->is_wrong_person =
      file.terms && file.terms->is_wrong_person && file.encounter.invoices.empty();
  if (draft.standing) {
    // An unanswered question must not bring the real patient's days into a letter.
    if (const auto& then = draft.standing->settlement->facts.grant; then && !file.terms)
      grant->is_wrong_person = then->is_wrong_person && file.encounter.invoices.empty();
    const auto replaced =
        contracts::find_decision(services_.state(), file.id, year->standing.at(file.id).number);
    // Reopening a claim ends the deadline of its letter, and the unsent letter is dropped.
    const bool is_dropped = replaced && replaced->withheld != contracts::Withheld::none &&
                            replaced->explained_at == TimeMs{} &&
                            !claims::current_payout(services_.state(), {file.id, file.claim});
    grant->owes_letter = is_dropped || (replaced && replaced->owes_explanation());
  }
  file.settlement.year = {year, &year->year};
  return contracts::sums_before_bill(year->year, file.id, grant->order, file.policy.from_day);
}

/// Returns: Errc::request_conflict if the year is not the one that the decision was computed on.
Result<void> ClaimAdjudicator::check_year(const PolicyId& policy, const KeptDecision& decision,
                                          Height computed) const {
  TRY(const auto year, whole_year(policy));
  const auto& own = decision.file.settlement;
  if (own && !has_year_changed(services_, *year, policy, *own, computed)) return ok();
  return refuse(
      Errc::request_conflict, contracts::Code::stale_total,
      "the policy year has changed since the decision was computed; review the claim again");
}

/// What the person can return for this claim now. A decision about money would make the cause of a
/// lower grant too old for the hospital, so that grant comes first.
Result<std::uint64_t> ClaimAdjudicator::overpayment_now(const claims::ClaimRows& rows) const {
  TRY(const auto year, whole_year(rows.claim.policy));
  const contracts::YearBill* const bill = year->find(rows.id);
  if (bill == nullptr) return std::uint64_t{0};
  if (!year->grant_cause(rows.id) || keeps_grant(services_, rows.claim))
    return year->without_hospital(rows.id).kept();
  TRY(const auto holds, holds_of_year(services_, *year));
  if (bill->decision.engine < 5 || !holds.empty()) {
    return fail(
        Errc::bad_argument,
        "the policy year may give this claim another amount; run 'baolian policy recompute' first");
  }
  return fail(Errc::busy, "the claim is being decided again; try again after its next decision");
}

}  // namespace baolian::node
