/// ClaimAdjudicator: the order of payers, decisions that replace, and the payee
/// (docs/spec/payouts.md).
#include <algorithm>
#include <set>

#include "claims/diagnosis_choice.h"
#include "claims/stay_money.h"
#include "contracts/adjudication/rules.h"
#include "contracts/adjudication/terms.h"
#include "contracts/claims/claims.h"
#include "core/normalized_text.h"
#include "node/claims/common/deaths.h"
#include "node/claims/common/standing_decisions.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/duplicates/duplicate_check.h"
#include "node/claims/years/policy_years.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/persons/pseudonyms/person_policies.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/case_answers.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/letter.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::Outcome;
using contracts::PayeeKind;

/// This insurer's file of the payout that stands.
Result<DecisionFile> standing_file(const Services& services, const ClaimId& id,
                                   const contracts::PayoutState& payout) {
  const auto decided = contracts::find_decision(services.state(), id, payout.number);
  if (!decided) return fail(Errc::busy, "the claim's decision was voided a moment ago");
  TRY(KeptDecision kept, services.openings.find(decided->decision));
  if (!kept.file.settlement) return fail(Errc::vault_corrupt, "a decision lacks its kept part");
  return std::move(kept.file);
}

/// Whether no item mattered to the decision, because the bill was reversed or had no cover.
bool judges_no_item(const DecisionFile& file) {
  if (file.standings.empty()) return true;
  const auto decision = decode<contracts::Decision>(file.decision);
  return !file.ruling && decision && decision->lines.empty();
}

/// Goes back from the standing payout to the last one that judged the items, and puts its file
/// into `out`. Returns its number, or 0 if there is none.
Result<std::uint16_t> last_with_bill(const Services& services, const ClaimId& id,
                                     DecisionFile& out) {
  const auto payout = contracts::find_payout(services.state(), id);
  if (!payout) return fail(Errc::busy, "the claim's decision was voided a moment ago");
  std::uint16_t number = payout->number;
  while (const auto decided = contracts::find_decision(services.state(), id, number)) {
    TRY(KeptDecision kept, services.openings.find(decided->decision));
    if (!kept.file.settlement || !decided->settled) break;
    if (!judges_no_item(kept.file)) {
      out = std::move(kept.file);
      return number;
    }
    number = decided->settled->replaces;
  }
  return std::uint16_t{0};
}

std::uint64_t kept_of(const Services& services, const claims::ClaimRows& rows) {
  if (!rows.payout || rows.payout->kept.is_zero()) return 0;
  const auto file = standing_file(services, rows.id, *rows.payout);
  if (!file) return 0;
  return file->settlement->facts.grant ? file->settlement->overpayment
                                       : file->settlement->kept.amount;
}

/// By how much the hospital has returned more than it got for this claim.
std::uint64_t returned_by_hospital(const Services& services, const CaseFile& file) {
  std::int64_t out = 0;
  for (std::uint16_t number = 1; number < file.claim.next_decision; ++number) {
    const auto amounts = services.openings.amounts(services.state(), file.id, number);
    if (amounts && amounts->payee == PayeeKind::institution) out -= amounts->difference;
  }
  return static_cast<std::uint64_t>(std::max<std::int64_t>(out, 0));
}

/// Pharmacies spell a hospital's name in many ways, so only the number counts.
Hash prescription_of(const contracts::ClaimPayload& bill) {
  const auto& filled = bill.details.prescription;
  if (!filled || bill.invoices.empty()) return {};
  return crypto::hash_in_domain("prescription", {as_bytes(normalized(filled->number))});
}

std::vector<claims::ClaimOfStay> other_claims_of_policy(const Services& services, const ClaimId& id,
                                                        const PolicyId& policy) {
  std::vector<claims::ClaimOfStay> out;
  for (const auto& row : or_throw(services.store.scan_of(kClaimsOfPolicies, policy))) {
    const auto claim = contracts::find_claim(services.state(), row.key.second);
    if (claim && row.key.second != id) out.push_back({row.key.second, *claim});
  }
  return out;
}

/// A ruling is not stored with its answer, so it shows as one that no bureau gave.
bool is_history_ruled(const SettlementFile& decided) {
  const std::optional<bool>& used = decided.facts.terms.is_pre_existing;
  return used.has_value() && (!decided.history || decided.history->is_pre_existing != *used);
}

/// The history is that of the person before the first day of unbroken cover, so a ruling concerns
/// the earlier and the later policies of that cover too.
Result<std::optional<HistoryRuling>> find_history_ruling(const Services& services,
                                                         const CaseFile& file,
                                                         bool is_pre_existing) {
  const PolicyId& own = file.claim.policy;
  const std::vector<PolicyId>& earlier = file.settlement.terms.earlier_policies;
  std::set<PolicyId> policies(earlier.begin(), earlier.end());
  policies.insert(own);
  const auto subjects = subjects_of_insured(services, file.payload.person.value);
  for (const auto& one : policies_under(services.state(), subjects)) policies.insert(one.first);
  for (const PolicyId& policy : policies) {
    for (const auto& other : other_claims_of_policy(services, file.id, policy)) {
      const auto payout = contracts::find_payout(services.state(), other.id);
      if (!payout || other.claim.product != file.claim.product) continue;
      const auto decided = standing_file(services, other.id, *payout);
      if (!decided && decided.error().code == Errc::not_found) continue;
      if (!decided) return decided.error();
      const contracts::TermFacts& terms = decided->settlement->facts.terms;
      const bool is_same_cover = policy == own || std::ranges::count(earlier, policy) > 0 ||
                                 std::ranges::count(terms.earlier_policies, own) > 0;
      if (is_same_cover && is_history_ruled(*decided->settlement) &&
          *terms.is_pre_existing == is_pre_existing) {
        return std::optional<HistoryRuling>(HistoryRuling{other.id, is_pre_existing});
      }
    }
  }
  return std::optional<HistoryRuling>();
}

/// Without the payer's product and lists, its payout counts against all items.
contracts::EarlierPayer payer_of(const Services& services, const PublicContents& contents,
                                 const contracts::ClaimState& claim, const CaseFile& file) {
  contracts::EarlierPayer out;
  const auto policy = contracts::find_policy(services.state(), claim.policy);
  const auto product =
      contracts::find_product(services.state(), claim.product, claim.product_version);
  if (!policy || !product) return out;
  auto content = contents.product(product->content);
  if (!content) return out;
  auto terms = public_terms(services, contents, *content, *policy, file.payload, claim.reporter);
  if (!terms) return out;
  out.terms = as_earlier_payer(*content, *std::move(terms));
  out.content = product->content;
  out.product = *std::move(content);
  out.policy = {policy->from_day, policy->to_day, 0};
  return out;
}

}  // namespace

std::uint64_t open_kept_money(const Services& services, const claims::ClaimRows& rows) {
  const std::uint64_t kept = kept_of(services, rows);
  return kept > 0 && !is_answered(services.store, decision_id(rows.id, rows.payout->number)) ? kept
                                                                                             : 0;
}

void ClaimAdjudicator::keep_checked(const ClaimId& id, const Hash& grounds) const {
  Changes changes;
  changes.put(kCheckedPayouts, id, grounds);
  services_.store.commit_later(std::move(changes));
}

/// Finds the payout that is to be replaced.
Result<void> ClaimAdjudicator::open_standing(Draft& draft) const {
  CaseFile& file = draft.file;
  const ledger::StateReader& state = services_.state();
  SettlementFile& own = draft.kept.file.settlement.emplace();
  own.supplements = file.claim.supplements;
  own.policy = file.policy;
  draft.before.has_benefit = file.product.has_benefit();
  own.prescription = prescription_of(file.payload);
  if (!contracts::has_final_payout(state, file.id, file.claim)) {
    draft.before.settlement.emplace().sequence = file.encounter.settlement.decisions;
  }
  if (const auto payout = contracts::find_payout(state, file.id)) {
    TRY(draft.standing, standing_file(services_, file.id, *payout));
    if (draft.standing->ruling) TRY(restore_ruling(file.id, payout->number, *draft.standing));
    TRY(file.settlement.standing, decode<contracts::Decision>(draft.standing->decision));
    file.settlement.is_corrected = payout->payload_version != file.claim.payload.version;
    own.replaced_lines = draft.standing->settlement->benefit;
    for (const BalanceOpening& line : draft.standing->payouts) {
      own.replaced_lines = claims::plus(own.replaced_lines, line);
    }
    own.replaced_kept = draft.standing->settlement->kept;
    own.history = draft.standing->settlement->history;
    file.settlement.terms.is_pre_existing = draft.standing->settlement->facts.terms.is_pre_existing;
    file.settlement.available = 0;
  }
  return ok();
}

void ClaimAdjudicator::add_terms(Draft& draft) {
  CaseFile& file = draft.file;
  const auto terms = signatures_.ask_terms(file.id, file.claim, file.height);
  draft.is_hospital_silent = !terms || signatures_.is_silence_over(file.id, file.claim);
  if (!terms) return;
  file.terms = *terms;
  draft.is_at_counter = terms->is_at_counter;
  if (!draft.standing) return;
  file.settlement.available = terms->is_at_counter ? std::nullopt : std::optional(terms->available);
  if (file.settlement.is_corrected) {
    file.settlement.restored = std::min(terms->restored, returned_by_hospital(services_, file));
  }
}

/// Asks the hospital for its terms only if they can matter.
Result<void> ClaimAdjudicator::open_settlement(Draft& draft) {
  CaseFile& file = draft.file;
  TRY(file.settlement.terms, terms_of_case(services_, contents_, file));
  TRY(open_standing(draft));
  const bool may_others_claim = file.encounter.settlement.decisions > 0;
  if (draft.standing || file.payload.details.is_at_counter || file.claim.payload.version > 1 ||
      may_others_claim)
    add_terms(draft);
  if (signatures_.has_balances(file.id, file.claim)) return ok();
  return signatures_.ask_balances(file.id, file.claim, file.height);
}

/// Payouts that nobody opened, and those from before protocol version 3, are known only by what
/// they left of the invoices.
void ClaimAdjudicator::add_earlier_payers(Draft& draft, const std::vector<InvoiceTag>& tags) const {
  CaseFile& file = draft.file;
  contracts::EarlierPayer unknown;
  for (std::size_t i = 0; i < tags.size(); ++i) {
    const std::uint64_t open = file.payload.openings.balances[i].amount;
    unknown.payouts.push_back(open - std::min(open, draft.kept.file.standings[i].balance));
  }
  bool has_unknown = false;
  for (const auto& earlier : claims::earlier_payers(services_.state(), {file.id, file.claim})) {
    const auto payout = claims::current_payout(services_.state(), earlier);
    const auto lines = payout ? open_payout(services_, earlier.id, *payout) : std::nullopt;
    if (!lines || file.settlement.earlier.size() + 1 == contracts::kAmendedClaimsMax) {
      has_unknown = true;
      continue;
    }
    contracts::EarlierPayer payer = payer_of(services_, contents_, earlier.claim, file);
    payer.payouts.resize(tags.size());
    for (std::size_t line = 0; line < lines->size(); ++line) {
      const auto i = static_cast<std::size_t>(std::ranges::find(tags, payout->lines[line].invoice) -
                                              tags.begin());
      if (i == tags.size()) continue;
      payer.payouts[i] = (*lines)[line].amount;
      unknown.payouts[i] -= std::min(unknown.payouts[i], payer.payouts[i]);
    }
    file.settlement.earlier.push_back(std::move(payer));
  }
  if (has_unknown) file.settlement.earlier.push_back(std::move(unknown));
}

/// An adjuster's word comes first, then what the standing payout rests on, then a bureau's answer.
/// That answer does not count if adjusters have ruled the opposite in another claim.
/// Returns: Errc::busy while the bureau has time; Errc::bad_argument if the adjuster must answer.
Result<void> ClaimAdjudicator::add_history(Draft& draft) const {
  constexpr std::uint64_t kHistoryWaitMs = 3 * 24 * 3'600'000ULL;
  CaseFile& file = draft.file;
  const std::optional<contracts::Ruling>& ruling = draft.kept.file.ruling;
  std::optional<bool>& known = file.settlement.terms.is_pre_existing;
  const bool is_entered = ruling && ruling->is_pre_existing.has_value();
  if (file.product.policies.pre_existing.empty()) {
    if (!is_entered) return ok();
    return fail(Errc::bad_argument, "the product names no pre-existing diseases");
  }
  if (is_entered) known = ruling->is_pre_existing;
  if (is_entered || (ruling && ruling->verdict != contracts::ReviewDecision::accept)) return ok();
  const bool is_reopened =
      file.settlement.is_corrected || file.claim.phase == contracts::ClaimPhase::in_review;
  // Only a candidate that the adjuster has rejected may need the history.
  if (!is_reopened && draft.standing && claims::has_diagnosis_choice(draft.standing->ruling)) {
    return ok();
  }
  if (known.has_value() && (!is_reopened || is_history_ruled(*draft.standing->settlement))) {
    return ok();
  }
  const contracts::DecisionInput input = file.input(draft.kept.file.standings, {}, ruling);
  TRY(contracts::check_ruling(input));
  if (!ask_history_ || !contracts::needs_history(input)) return ok();
  const std::string enter = "; enter --pre-existing yes or no ('pre_existing' in a request)";
  if (!known.has_value()) {
    const Result<HistoryAnswer> answer = ask_history_(file.id, file.payload.person.value);
    if (!answer) {
      const std::string unknown = "no bureau has answered (" + answer.error().context + ")";
      if (ruling) return fail(Errc::bad_argument, unknown + enter);
      const bool has_time = file.claim.phase == contracts::ClaimPhase::opened &&
                            services_.clock() < file.claim.opened_at + kHistoryWaitMs;
      if (!has_time) return ok();
      return fail(Errc::busy, unknown + "; after three days an adjuster decides");
    }
    known = answer->is_pre_existing;
    draft.kept.file.settlement->history = *answer;
  }
  TRY(draft.against_bureau, find_history_ruling(services_, file, !*known));
  if (!draft.against_bureau) return ok();
  known.reset();
  if (!ruling) return ok();
  return fail(Errc::bad_argument, "in claim " + draft.against_bureau->claim.hex().substr(0, 8) +
                                      " of this person, adjusters ruled --pre-existing " +
                                      (draft.against_bureau->is_pre_existing ? "yes" : "no") +
                                      ", and the bureau says the opposite" + enter);
}

/// The expenses that stand for a chosen diagnosis are what earlier payers left at that time.
/// Requires: a payout stands.
bool ClaimAdjudicator::is_choice_outdated(const Draft& draft) {
  const auto& ruling = draft.standing->ruling;
  return claims::has_diagnosis_choice(ruling) &&
         ruling->verdict == contracts::ReviewDecision::accept &&
         draft.standing->standings != draft.kept.file.standings;
}

/// If the earlier bill cannot be opened, all its items count as changed.
std::optional<EarlierRuling> ClaimAdjudicator::earlier_ruling(
    const Draft& draft, const contracts::MemberState& adjuster) const {
  if (!draft.standing) return std::nullopt;
  DecisionFile ruled = *draft.standing;
  if (judges_no_item(ruled)) {
    const auto number = last_with_bill(services_, draft.file.id, ruled);
    if (!number || !restore_ruling(draft.file.id, *number, ruled)) return std::nullopt;
  }
  if (!ruled.ruling) return std::nullopt;
  EarlierRuling out{*ruled.ruling};
  if (out.ruling.entries.refused_items.empty() && out.ruling.entries.item_classes.empty())
    return out;
  if (const auto then = case_as_decided(services_, contents_, draft.file, ruled, &adjuster)) {
    out.places = contracts::item_places(then->input({}, {}, {}), draft.file.input({}, {}, {}));
  }
  return out;
}

/// Gives the draft the ruling of the payout that it replaces. Returns true if that does not fit the
/// corrected bill, or leaves a new doubt.
Result<bool> ClaimAdjudicator::carry_ruling(Draft& draft,
                                            const contracts::Accumulators& sums) const {
  const CaseFile& file = draft.file;
  if (!draft.standing || file.payload.invoices.empty()) return false;
  if (judges_no_item(*draft.standing)) {
    // Neither a reversal nor a time without cover lifts a ruling.
    DecisionFile ruled = *draft.standing;
    const auto number = last_with_bill(services_, file.id, ruled);
    if (!number && number.error().code == Errc::not_found) return true;
    if (!number) return number.error();
    if (ruled.ruling) TRY(restore_ruling(file.id, *number, ruled));
    if (ruled.ruling && limits_expense(*ruled.ruling)) return true;
  }
  if (!draft.standing->ruling) return false;
  if (limits_expense(*draft.standing->ruling)) {
    TRY(const bool is_withdrawn,
        is_death_withdrawn(services_, file.id, file.payload.discharged_day));
    if (is_withdrawn) return true;
  }
  if (!file.settlement.is_corrected) {
    if (is_choice_outdated(draft)) return true;
    TRY(const CaseFile then, case_as_decided(services_, contents_, file, *draft.standing));
    draft.kept.file.ruling = contracts::carried_ruling(
        then.input(draft.standing->standings, sums, draft.standing->ruling),
        file.input(draft.kept.file.standings, sums, std::nullopt));
    return !draft.kept.file.ruling;
  }
  if (draft.against_bureau) return true;
  // The expenses that stand for a chosen diagnosis are those of the earlier bill.
  if (claims::has_diagnosis_choice(draft.standing->ruling)) return true;
  // What papers said about the earlier bill is not known of this one.
  if (!draft.standing->settlement->supplements.empty()) return true;
  const auto earlier = case_as_decided(services_, contents_, file, *draft.standing);
  if (!earlier && earlier.error().code == Errc::not_found) return true;
  if (!earlier) return earlier.error();
  draft.kept.file.ruling = contracts::carried_ruling(
      earlier->input(draft.standing->standings, sums, draft.standing->ruling),
      file.input(draft.kept.file.standings, sums, std::nullopt));
  if (claims::DiagnosisChoice().is_incomplete(
          file.input(draft.kept.file.standings, sums, draft.kept.file.ruling))) {
    draft.kept.file.ruling.reset();
  }
  return !draft.kept.file.ruling;
}

bool ClaimAdjudicator::is_prescription_filled(const Draft& draft) const {
  const Hash own = prescription_of(draft.file.payload);
  if (own.is_zero() || (draft.standing && draft.standing->settlement->prescription == own))
    return false;
  const auto has_it = [&](const claims::ClaimOfStay& other) {
    const auto payout = contracts::find_payout(services_.state(), other.id);
    if (!payout || other.claim.encounter == draft.file.claim.encounter) return false;
    const auto file = standing_file(services_, other.id, *payout);
    return file && file->settlement->prescription == own;
  };
  const std::set<PolicyId> policies = policies_of_claimant(
      services_, {draft.file.id, draft.file.claim}, draft.file.payload.person.value);
  return std::ranges::any_of(policies, [&](const PolicyId& policy) {
    return std::ranges::any_of(other_claims_of_policy(services_, draft.file.id, policy), has_it);
  });
}

PayeeKind payee_of_decision(const CaseFile& file, const contracts::Decision& decision,
                            bool is_at_counter, bool is_hospital_silent) {
  const contracts::SettlementFacts& facts = file.settlement;
  if (file.payload.is_handed_in()) return PayeeKind::person;
  // Without the hospital, a first payout can still go to the person.
  if (facts.returned > 0 || facts.cancels_repayment() || (!facts.standing && is_hospital_silent))
    return PayeeKind::person;
  if (file.terms && !is_hospital_silent) {
    const bool rises = !facts.standing || decision.payable > facts.standing->payable;
    return rises && !file.terms->rise_goes_to_hospital ? PayeeKind::person : PayeeKind::institution;
  }
  const bool is_new_bill = !facts.standing || facts.is_corrected;
  return claims::payee_of(is_at_counter,
                          {is_new_bill && file.claim.payload.version > 1,
                           facts.standing && decision.payable < facts.standing->payable});
}

/// Names the payee, and keeps what the engine got.
void ClaimAdjudicator::settle(Draft& draft) {
  draft.kept.file.settlement->facts = draft.file.settlement;
  const contracts::SettlementFacts& facts = draft.file.settlement;
  if (draft.decision.outcome == Outcome::payable) {
    draft.kept.file.settlement->overpayment = draft.decision.kept();
    // Under engine 4, later payers may have decided before this one. New lines open their claims.
    const bool may_repeat =
        facts.standing && !facts.is_corrected &&
        (facts.standing->engine >= 5 || facts.grant->cause.kind == contracts::CauseKind::money);
    if (may_repeat && claims::repeats_lines(*facts.standing, draft.decision))
      draft.before.repeated = draft.standing->payouts;
  }
  if (!draft.before.settlement) return;
  draft.before.settlement->payee =
      payee_of_decision(draft.file, draft.decision, draft.is_at_counter, draft.is_hospital_silent);
}

Result<contracts::ClaimState> claim_of_insurer(const Services& services, const ClaimId& id) {
  auto claim = contracts::find_claim(services.state(), id);
  if (claim && claim->insurer() == services.self) return *std::move(claim);
  return fail(Errc::not_found, "this insurer has no such claim");
}

Result<std::uint16_t> ClaimAdjudicator::post_money_back(const claims::ClaimRows& rows,
                                                        std::uint64_t amount,
                                                        const std::string& reference,
                                                        const contracts::MemberState& adjuster,
                                                        std::uint16_t cancelled) {
  const ClaimId& id = rows.id;
  Draft drafted;
  TRY(const DecisionFile standing, standing_file(services_, id, *rows.payout));
  if (standing.settlement->facts.grant && keeps_grant(services_, rows.claim)) {
    TRY(drafted, open_without_bill(id));
  } else {
    TRY(drafted.file, open_case(services_, contents_, id, &adjuster));
    TRY(open_all(drafted));
  }
  (cancelled > 0 ? drafted.file.settlement.restored : drafted.file.settlement.returned) = amount;
  drafted.kept.file.settlement->reference = reference;
  drafted.kept.file.ruling = drafted.standing->ruling;
  contracts::SettlementFacts& facts = drafted.file.settlement;
  if (!contracts::is_decided(drafted.file.claim.phase) ||
      facts.grant->cause.kind == contracts::CauseKind::payer) {
    return fail(Errc::busy, "the claim was just opened; try again after its next decision");
  }
  facts.grant->cause = {.kind = contracts::CauseKind::money, .number = cancelled};
  facts.available = 0;  // a decision has one payee
  drafted.decision = contracts::decide_money(facts);
  TRY(complete(drafted));
  const auto signature =
      signatures_.ask_once(rows.claim.reporter, drafted.kept, drafted.file.height);
  if (!signature) {
    return fail(Errc::busy, "the hospital has not countersigned (" + signature.error().context +
                                "); nothing was booked, so try again later");
  }
  TRY(check_year(rows.claim.policy, drafted.kept, drafted.file.height));
  if (!reference.empty()) {
    services_.store.put(kMoneyBack, {newest_first(services_.clock()), id},
                        {drafted.content.number});
  }
  TRY(post_applied(drafted.content, {*signature}));
  return drafted.content.number;
}

}  // namespace baolian::node
