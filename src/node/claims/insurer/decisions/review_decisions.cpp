/// ClaimAdjudicator: decisions by persons, and the doubts for which a bill goes to them. Signed
/// decisions are stored and posted once countersigned.
#include <algorithm>

#include "claims/claim_rows.h"
#include "claims/diagnosis_choice.h"
#include "claims/self_pay.h"
#include "claims/uncompared_diagnosis.h"
#include "contracts/adjudication/rules.h"
#include "contracts/codes.h"
#include "contracts/operations.h"
#include "formats/fhir/dates.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/deaths.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/insurer/decisions/claim_adjudicator.h"
#include "node/claims/insurer/desk/missing_contents.h"
#include "node/claims/insurer/desk/missing_facts.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/idempotent_submission.h"

namespace baolian::node {
namespace {

using contracts::ClaimPhase;
using contracts::ClaimsDecide;
using contracts::Outcome;

constexpr std::string_view kChanged =
    " has changed since the decision was signed; review the claim again";

Result<void> check_may_ask_paper(const contracts::ClaimState& claim) {
  if (claim.reviews == 0) return ok();
  return fail(Errc::bad_argument,
              "a review that the person requested ends with accept or decline; ask for the paper "
              "by letter or telephone");
}

/// A proposal as its adjusters see it.
Proposal shown_proposal(const Hash& name, const SignedProposal& proposal, const CaseFile& file,
                        const KeptDecision& kept, const contracts::Decision& decision) {
  Proposal out;
  out.content_hash = name;
  out.content = proposal.content;
  out.content_alone = proposal.content_alone;
  out.due = file.claim.due;
  out.decision = decision;
  out.bill = supplemented_bill(file);
  for (std::size_t i = 0; i < file.supplements.size(); ++i) {
    if (is_paper(file.supplements[i])) out.papers.push_back(file.claim.supplements[i]);
  }
  out.explanation_zh = kept.explanation_zh;
  out.explanation_en = kept.explanation_en;
  out.persons_needed = proposal.persons_needed;
  out.payouts = kept.file.payouts;
  if (kept.file.settlement) {
    out.kept = kept.file.settlement->kept;
    out.benefit = kept.file.settlement->benefit;
  }
  return out;
}

/// A member's keys can be replaced, and the validators compare keys only.
bool is_same_member(const ledger::StateReader& state, const PublicKey& a, const PublicKey& b) {
  const auto one = member_of_key(state, a);
  const auto other = member_of_key(state, b);
  return one && other && one->institution == other->institution &&
         one->member.id == other->member.id;
}

Result<void> check_approval(const Services& services, BytesView content,
                            const ledger::Cosignature& approval) {
  TRY(const ClaimsDecide decided, decode<ClaimsDecide>(content));
  const bool holds =
      ledger::check_cosignature(contracts::make_operation(decided, RequestId{}), approval,
                                services.self, services.chain.chain_id(), crypto::verifier());
  if (holds) return ok();
  return fail(Errc::bad_argument,
              "the signature is not one over this proposal; sign its 'content' and 'content_alone' "
              "as docs/integrate/api.md describes, or use 'baolian claim review'");
}

/// Whether an error is temporary, so that the decision can be posted later. After any other refusal
/// the claim returns to the adjusters.
bool will_pass(const Error& error) {
  if (error.code != Errc::rejected) return error.code != Errc::request_conflict;
  const auto code = refusal_code(error);
  return code == contracts::Code::invoice_frozen || code == contracts::Code::not_asked ||
         code == contracts::Code::uncountersigned_too_early;
}

/// Refuses a ruling that would count a bill a second time in the sums of its policy year. Only
/// since protocol version 3 can a decision replace one that has counted it.
Result<void> check_undecided(const Services& services, const ClaimId& id,
                             const contracts::ClaimState& claim) {
  if (contracts::find_payout(services.state(), id)) return ok();  // the new decision replaces it
  for (std::uint16_t number = 1; number < claim.next_decision; ++number) {
    const auto state = contracts::find_decision(services.state(), id, number);
    if (!state) continue;
    TRY(const KeptDecision kept, services.openings.find(state->decision));
    TRY(const contracts::Decision decision, decode<contracts::Decision>(kept.file.decision));
    if (decision.payable != 0 || decision.before != decision.after) {
      return fail(
          Errc::bad_argument,
          "an earlier decision has counted this bill in the policy year; a review of it can "
          "confirm it (decline), not add to it");
    }
  }
  return ok();
}

/// Checks that claim, cover, balances and total are those of the decision.
Result<void> check_current(const Services& services, const contracts::ClaimState& claim,
                           const ClaimsDecide& content) {
  if (claim.phase != ClaimPhase::in_review || claim.next_decision != content.number) {
    return fail(Errc::request_conflict, "the claim was decided meanwhile");
  }
  if (content.outcome == Outcome::needs_paper) return ok();
  const auto& state = services.state();
  const auto changed = [](std::string what) {
    return fail(Errc::request_conflict, std::move(what) + std::string(kChanged));
  };
  if (claim.payload.version != content.payload_version) return changed("the bill");
  if (content.engine < 5) return changed("the protocol version");
  if (has_lost_days(services, claim, content)) return changed("the last day of cover");
  if (!claims::builds_on_stay(state, claim, content)) return changed("what remains of an invoice");
  if (claims::total_before(state, {content.claim, claim}) != content.total_before) {
    return changed("the total of the policy");
  }
  return ok();
}

/// A posted ruling answers each earlier record of a death and each correction of one, so its
/// adjusters must have seen them all.
Result<void> check_no_new_death(const Services& services, const ClaimId& id, Height proposed) {
  TRY(const TimeMs changed, death_changed_at(services, id));
  if (changed == TimeMs{}) return ok();
  const auto header = services.chain.header(proposed);
  if (header && changed < header->timestamp) return ok();
  return fail(Errc::request_conflict, "the record of a death" + std::string(kChanged));
}

/// The hospital would not countersign, and the payout depends on the earlier one.
Result<void> check_turn(const Services& services, const ClaimId& id) {
  const auto rows = claims::read_claim(services.state(), services.epoch(), id);
  if (!rows || rows->earlier_payer_until <= services.clock()) return ok();
  return fail(
      Errc::busy,
      "an earlier payer of this stay has not decided yet; decide after it, or from " +
          fhir::format_time(rows->earlier_payer_until, services.genesis.utc_offset_minutes) +
          " on");
}

/// `decline` confirms a payout that a person contests, but it declines a corrected bill. A person
/// must not lose the payout because a correction came during the review.
Result<void> check_declinable(const CaseFile& file) {
  const contracts::SettlementFacts& facts = file.settlement;
  const bool has_changed = facts.is_corrected ||
                           (facts.grant && facts.grant->cause.kind != contracts::CauseKind::review);
  if (file.claim.reviews == 0 || !has_changed || file.payload.invoices.empty() || !facts.standing ||
      facts.standing->granted() == 0) {
    return ok();
  }
  if (!facts.is_corrected) {
    return fail(
        Errc::bad_argument,
        "another payer, the cover or the policy year has changed the grant, so no decision is "
        "there to confirm; decide with the verdict accept, and refuse the items that are not due");
  }
  return fail(Errc::bad_argument,
              "the bill was corrected during the review, so no decision is there to confirm; "
              "decide the new bill with the verdict accept, and refuse the items that are not due");
}

}  // namespace

Result<void> check_decider(const Services& services, const contracts::ClaimState& claim,
                           const PublicKey& adjuster) {
  const auto policy = contracts::find_policy(services.state(), claim.policy);
  if (!policy) return ok();
  const auto enrolment = services.forms.find_operation(policy->consent.evidence);
  if (!enrolment || !is_same_member(services.state(), enrolment->taken_by, adjuster)) return ok();
  return fail(Errc::not_authorized,
              "you enrolled this person, so another adjuster decides on the claim");
}

bool is_current(const Services& services, const contracts::ClaimState& claim,
                const ClaimsDecide& content) {
  return static_cast<bool>(check_current(services, claim, content));
}

Result<std::optional<BillDoubt>> doubt_of_death(const Services& services, const CaseFile& file) {
  TRY(const bool has_died, died_before(services, file.id, file.payload.discharged_day));
  return has_died ? std::optional(death_doubt()) : std::nullopt;
}

std::uint16_t persons_needed(const CaseFile& file, const contracts::Decision& decision) {
  const auto& person_above = file.product.additions.person_above;
  const bool is_large = person_above && amount_to_approve(decision) > *person_above;
  return decision.outcome == Outcome::payable && (file.claim.reviews > 0 || is_large) ? 2 : 1;
}

Result<Comparison> ClaimAdjudicator::compare_bill(const CaseFile& file, bool for_program) {
  // A complete index has each claim before it is decided, so the newest block need not be awaited.
  if (!index_.is_complete()) TRY(index_.wait());
  return duplicates_.compare({file.id, file.claim}, file.encounter, file.payload, for_program);
}

/// Whether a person must decide although the engine has computed a payout. A bill is looked at once
/// for each version, but its added facts each time. A duplicate that pays nothing still counts if
/// it uses up a deductible, and its payout may always fall.
Result<bool> ClaimAdjudicator::has_bill_doubt(const Draft& draft,
                                              const contracts::DecisionInput& input) {
  if (doubt_of_contents(draft.file)) return true;
  if (draft.decision.outcome == Outcome::payable && may_facts_differ(services_, draft.file, input))
    return true;
  if (draft.standing && !draft.file.settlement.is_corrected) {
    // No adjuster has seen a bill that had no cover or no expense then.
    const contracts::Decision& then = *draft.file.settlement.standing;
    const bool has_counted = then.granted() > 0 || then.before != then.after;
    if (has_counted || draft.standing->ruling) return false;
  }
  TRY(const Comparison comparison, compare_bill(draft.file, /*for_program=*/true));
  const contracts::Decision& decision = draft.decision;
  if (decision.outcome != Outcome::payable) return false;
  if (claims::decision_with_self_pay(input, decision) ||
      claims::uncompared_diagnosis(input, decision))
    return true;
  const std::optional<contracts::Decision>& standing = draft.file.settlement.standing;
  const std::uint64_t due = decision.granted();
  const bool falls = standing && due < standing->granted();
  // Two parts of a visit can each be below its deductible.
  const bool is_covered_visit = draft.file.payload.kind() == contracts::BillKind::outpatient &&
                                !contracts::expense_lines(decision).empty();
  const bool counts = due > 0 || decision.before != decision.after || is_covered_visit;
  return comparison.is_duplicate() && counts && !falls;
}

/// An adjuster who signs for another reason must not pay a duplicate unawares.
Result<Proposal> ClaimAdjudicator::with_doubts(Proposal proposal, const CaseFile& file,
                                               const contracts::DecisionInput& input) {
  const bool accepts = input.ruling && input.ruling->verdict == contracts::ReviewDecision::accept;
  // Also a verdict that upholds a grant can raise it, and counts as the answer to a death.
  if (accepts || proposal.decision.granted() > 0) {
    TRY(const auto death, doubt_of_death(services_, file));
    if (death) proposal.doubts.push_back(*death);
  }
  if (!accepts) return proposal;
  if (const auto doubt = doubt_of_facts(services_, file, input)) proposal.doubts.push_back(*doubt);
  TRY(const Comparison comparison, compare_bill(file, /*for_program=*/false));
  if (comparison.similar.empty()) return proposal;
  std::ranges::move(duplicate_doubts(comparison), std::back_inserter(proposal.doubts));
  return proposal;
}

Result<CaseLook> ClaimAdjudicator::look_at(const ClaimId& id,
                                           const contracts::MemberState& adjuster, Height look) {
  using contracts::ReviewDecision;
  TRY(claim_of_insurer(services_, id));
  CaseLook out;
  TRY(out.file, open_case(services_, contents_, id, &adjuster, look));
  const contracts::ClaimState& claim = out.file.claim;
  if (claim.phase != ClaimPhase::in_review) return out;
  Result<void> ready = check_decider(services_, claim, adjuster.member.signing_key);
  if (ready) ready = check_turn(services_, id);
  if (ready) ready = open_sums(out, adjuster);
  auto comparison = ready ? compare_bill(out.file, /*for_program=*/false) : ready.error();
  if (!comparison) {
    out.obstacle = comparison.error();
    return out;
  }
  out.comparison = *std::move(comparison);
  if (check_undecided(services_, id, claim)) out.verdicts.push_back(ReviewDecision::accept);
  if (check_may_ask_paper(claim)) out.verdicts.push_back(ReviewDecision::ask_paper);
  if (check_declinable(out.file)) out.verdicts.push_back(ReviewDecision::decline);
  return out;
}

/// Completes the draft's ruling by the chosen diagnoses, and by the history if these need it.
Result<void> ClaimAdjudicator::add_choice(Draft& draft, const contracts::Accumulators& sums,
                                          const std::vector<std::string>& diagnoses) const {
  CaseFile& file = draft.file;
  DecisionFile& kept = draft.kept.file;
  const auto input = [&] { return file.input(kept.standings, sums, kept.ruling); };
  TRY(const auto choice, claims::DiagnosisChoice::read(file.input({}, {}, {}), diagnoses));
  std::optional<contracts::CodeMap> published = file.map;
  if (!diagnoses.empty()) file.map = *choice.narrowed(input()).map;
  TRY(add_history(draft));
  file.map = std::move(published);
  TRY(const contracts::DecisionInput ruled, choice.ruled(input()));
  draft.needs_choice = choice.is_incomplete(input());
  kept.ruling = ruled.ruling;
  file.settlement.terms.is_pre_existing = ruled.settlement.terms.is_pre_existing;
  return ok();
}

Result<Proposal> ClaimAdjudicator::propose(const ClaimId& id, const contracts::Ruling& ruling,
                                           const contracts::MemberState& adjuster, Height look,
                                           const std::vector<std::string>& diagnoses) {
  TRY(const contracts::ClaimState claim, claim_of_insurer(services_, id));
  if (claim.phase != ClaimPhase::in_review) {
    return fail(Errc::bad_argument,
                "the claim is not in review. If it waits for a document that you do not need, take "
                "it over with 'baolian claim to-person'");
  }
  TRY(check_decider(services_, claim, adjuster.member.signing_key));
  if (ruling.verdict == contracts::ReviewDecision::ask_paper) TRY(check_may_ask_paper(claim));
  if (ruling.verdict == contracts::ReviewDecision::accept) {
    TRY(check_undecided(services_, id, claim));
  }
  if (ruling.verdict != contracts::ReviewDecision::ask_paper) TRY(check_turn(services_, id));
  TRY(const LockedPolicy locked, lock_policy(claim.policy));
  TRY(Draft drafted, draft(id, ruling, &adjuster, look, diagnoses));
  const contracts::Ruling ruled = drafted.kept.file.ruling.value_or(ruling);
  if (contracts::find_claim(services_.state(), id)->phase != ClaimPhase::in_review) {
    return fail(Errc::request_conflict, "the claim was decided meanwhile");
  }
  if (ruled.verdict == contracts::ReviewDecision::decline) TRY(check_declinable(drafted.file));
  if (!drafted.file.differences.empty()) {
    return fail(Errc::request_conflict, "dispute: the bill is not what was reported");
  }
  if (drafted.content.outcome == Outcome::needs_person) {
    return refuse(Errc::rejected, contracts::Code::outcome_not_allowed,
                  "no ruling makes this bill computable");
  }
  const auto input =
      drafted.file.input(drafted.kept.file.standings, drafted.decision.before, ruled);
  TRY(claims::check_history_counts(input, drafted.decision));
  const bool pays = drafted.content.outcome == Outcome::payable;
  SignedProposal proposal;
  proposal.height = drafted.file.height;
  proposal.persons_needed = persons_needed(drafted.file, drafted.decision);
  proposal.content = drafted.kept.file.content;
  // Adjusters sign both forms now. Without a countersignature they would have to sign again.
  if (pays) TRY(leave_uncountersigned(drafted));
  proposal.content_alone = drafted.kept.file.content;
  Proposal out = shown_proposal(pending_.propose(proposal), proposal, drafted.file, drafted.kept,
                                drafted.decision);
  out.doubts = ruling_doubts(input, earlier_ruling(drafted, adjuster));
  std::ranges::move(reading_doubts(input), std::back_inserter(out.doubts));
  std::ranges::move(missing_entry_doubts(input), std::back_inserter(out.doubts));
  if (const auto doubt = doubt_of_contents(drafted.file); doubt && pays)
    out.doubts.push_back(*doubt);
  if (drafted.needs_choice) {
    out.doubts.push_back(
        {"diagnosis_not_chosen", "赔付金额取决于有歧义的诊断，请先认定诊断",
         "the payout depends on an ambiguous diagnosis, and no candidate is chosen"});
  }
  return with_doubts(std::move(out), drafted.file, input);
}

Result<Proposal> ClaimAdjudicator::proposed(const ClaimId& id, const Hash& content_hash,
                                            const contracts::MemberState& adjuster, Height look) {
  const auto found = pending_.find(content_hash);
  const auto content = found ? decode<ClaimsDecide>(found->content)
                             : Result<ClaimsDecide>(fail(Errc::not_found, ""));
  if (!content || content->claim != id) {
    return fail(Errc::not_found,
                "this node has no such proposal for the claim: it was decided meanwhile, or the "
                "first adjuster must review it again");
  }
  TRY(const KeptDecision kept, services_.openings.find(content->decision));
  TRY(CaseFile file, open_case(services_, contents_, id, &adjuster, look));
  TRY(check_decider(services_, file.claim, adjuster.member.signing_key));
  if (content->payload_version != file.claim.payload.version) {
    return fail(Errc::request_conflict,
                "the bill was corrected after this proposal; review the claim again");
  }
  TRY(const contracts::Decision decision, decode<contracts::Decision>(kept.file.decision));
  return with_doubts(shown_proposal(content_hash, *found, file, kept, decision), file,
                     file.input(kept.file.standings, decision.before, kept.file.ruling));
}

Result<Approval> ClaimAdjudicator::approve(const ClaimId& id, const Hash& content_hash,
                                           const ledger::Cosignature& cosignature,
                                           const std::optional<ledger::Cosignature>& alone) {
  auto claim = contracts::find_claim(services_.state(), id);
  // A decision that is on its way to the chain cannot be taken back, so wait for its outcome.
  std::optional<LockedPolicy> locked;
  if (claim) {
    TRY(LockedPolicy held, lock_policy(claim->policy));
    locked.emplace(std::move(held));
  }
  const auto proposed = pending_.find(content_hash);
  const auto decided = proposed ? decode<ClaimsDecide>(proposed->content)
                                : Result<ClaimsDecide>(fail(Errc::not_found, ""));
  if (!decided || decided->claim != id) {
    return fail(Errc::not_found, "no such proposal is open for this claim; propose again");
  }
  if (!claim) return fail(Errc::busy, "this node is still reading missed blocks");
  TRY(next_request(*decided));
  claim = contracts::find_claim(services_.state(), id);
  TRY(check_decider(services_, *claim, cosignature.key));
  TRY(check_approval(services_, proposed->content, cosignature));
  if (alone) TRY(check_approval(services_, proposed->content_alone, *alone));
  // Before anything is changed: a refused signature must not displace another verdict.
  if (const auto current = check_current(services_, *claim, *decided); !current) {
    pending_.forget(content_hash);
    return current.error();
  }
  const auto is_own = [&](const ledger::Cosignature& one) {
    return is_same_member(services_.state(), one.key, cosignature.key);
  };
  std::set<PublicKey> own_keys;
  for (const ledger::Cosignature& one : proposed->approvals) {
    if (is_own(one)) own_keys.insert(one.key);
  }
  // An adjuster who signs another verdict takes the earlier one back.
  for (const auto& [name, earlier] : pending_.signed_for(id)) {
    const bool is_signed = std::ranges::any_of(earlier.approvals, is_own);
    if (is_signed && name != content_hash) pending_.forget(name);
  }
  // The node must not post the decision by itself while the adjuster waits for the outcome.
  const StepId step{id, claims::StepKind::post_signed};
  work_.begin(step);
  const auto proposal = pending_.sign(content_hash, cosignature, alone, own_keys);
  // Store this before others learn of the verdict. A paper or a corrected bill may arrive
  // immediately, and a person must decide on it.
  if (proposal) hold_stay(id, *claim);
  if (!proposal || !proposal->is_approved()) {
    end_attempt(step, ok());
    if (!proposal) return proposal.error();
    return Approval{std::nullopt, /*needs_person=*/true, {}};
  }
  // The last verdict counts. An earlier one may still wait for the hospital's signature.
  for (const Hash& other : pending_.approved_for(id, decided->number)) {
    if (other != content_hash) pending_.forget(other);
  }
  locked.reset();
  auto outcome = finish(id, content_hash);
  if (outcome) return Approval{*std::move(outcome), /*needs_person=*/false, {}};
  const Error& error = outcome.error();
  if (!will_pass(error)) return error;
  return Approval{std::nullopt, /*needs_person=*/false,
                  std::string(errc_name(error.code)) + ": " + error.context};
}

void ClaimAdjudicator::post_signed(const ClaimId& id) {
  const std::vector<Hash> names = pending_.approved_for(id);
  if (names.empty()) return end_attempt({id, claims::StepKind::post_signed}, ok());
  (void)finish(id, names.front());
}

/// Ends an attempt of the step. After an error that will not pass the proposal is dropped, and the
/// claim returns to the adjusters.
Result<OperationOutcome> ClaimAdjudicator::finish(const ClaimId& id, const Hash& name) {
  auto outcome = try_to_post(name);
  if (outcome || !will_pass(outcome.error())) pending_.forget(name);
  end_attempt({id, claims::StepKind::post_signed}, outcome ? ok() : Result<void>(outcome.error()));
  return outcome;
}

Result<OperationOutcome> ClaimAdjudicator::try_to_post(const Hash& name) {
  const auto found = pending_.find(name);
  if (!found) return fail(Errc::request_conflict, "another verdict was signed since");
  const SignedProposal& proposal = *found;
  TRY(const ClaimsDecide content, decode<ClaimsDecide>(proposal.content));
  auto claim = contracts::find_claim(services_.state(), content.claim);
  if (!claim) return fail(Errc::busy, "this node is still reading missed blocks");
  TRY(const LockedPolicy locked, lock_policy(claim->policy));
  // Another one may be decided now.
  claim = contracts::find_claim(services_.state(), content.claim);
  TRY(check_current(services_, *claim, content));
  if (content.outcome == Outcome::needs_paper) return post_applied(content, proposal.approvals);
  TRY(const KeptDecision kept, services_.openings.find(content.decision));
  const auto check_facts = [&]() -> Result<void> {
    TRY(check_decision_free(services_, content.claim));
    TRY(check_no_new_death(services_, content.claim, proposal.height));
    return check_year(claim->policy, kept, proposal.height);
  };
  TRY(check_facts());
  // The ruling may have waited for days, and the hospital must know what has happened since.
  const Height height = std::max(proposal.height, services_.chain.certified_height());
  const auto answer = signatures_.ask(content.claim, kept, height);
  if (!answer && refusal_code(answer.error()) == contracts::Code::payee_wrong) {
    return fail(Errc::request_conflict, "the payee" + std::string(kChanged));
  }
  TRY(const std::optional<ledger::Cosignature> signature, answer);
  if (!pending_.find(name)) {
    return fail(Errc::request_conflict, "another verdict was signed since");
  }
  if (!signature && !proposal.is_approved_alone()) {
    return fail(Errc::request_conflict,
                "neither the reporter nor a regulator countersigned, and the decision was signed "
                "by a program that does not sign for this case; review the claim again");
  }
  TRY(check_current(services_, *claim, content));  // the answer can take seconds
  TRY(check_facts());
  auto cosignatures = signature ? proposal.approvals : proposal.approvals_alone;
  if (signature) cosignatures.push_back(*signature);
  TRY(const ClaimsDecide form,
      decode<ClaimsDecide>(signature ? proposal.content : proposal.content_alone));
  TRY(OperationOutcome outcome, post_applied(form, std::move(cosignatures)));
  signatures_.forget_question(content.claim, content.number);
  return outcome;
}

void ClaimAdjudicator::hold_stay(const ClaimId& id, const contracts::ClaimState& claim) const {
  const std::pair key(claim.encounter, id);
  if (!services_.store.has(kHeldStays, key)) services_.store.put(kHeldStays, key, Mark());
}

Result<RequestId> ClaimAdjudicator::next_request(const ClaimsDecide& content) const {
  const auto id = next_request_id(services_, "decide", decision_id(content.claim, content.number));
  if (id) return *id;
  return fail(Errc::busy,
              "a decision on this claim was sent and cannot be taken back; wait for its outcome");
}

Result<ledger::Operation> ClaimAdjudicator::operation_of(
    const ClaimsDecide& content, std::vector<ledger::Cosignature> cosignatures) const {
  TRY(const RequestId request, next_request(content));
  ledger::Operation operation = contracts::make_operation(content, request);
  operation.cosignatures = std::move(cosignatures);
  // An invalid signature would make the whole transaction invalid.
  for (const auto& cosignature : operation.cosignatures) {
    if (!ledger::check_cosignature(operation, cosignature, services_.self,
                                   services_.chain.chain_id(), crypto::verifier())) {
      return fail(Errc::bad_signature, "a cosignature over the decision does not hold");
    }
  }
  return operation;
}

Result<OperationOutcome> ClaimAdjudicator::post_applied(
    const ClaimsDecide& content, std::vector<ledger::Cosignature> cosignatures) {
  TRY(ledger::Operation operation, operation_of(content, std::move(cosignatures)));
  TRY(const std::vector<OperationOutcome> outcomes,
      services_.submitter.submit_and_wait(services_.agent_key(), {std::move(operation)}));
  const OperationOutcome& outcome = outcomes.front();
  if (outcome.receipt.status != ledger::ReceiptStatus::applied) {
    return receipt_error(outcome.receipt);
  }
  return outcome;
}

}  // namespace baolian::node
