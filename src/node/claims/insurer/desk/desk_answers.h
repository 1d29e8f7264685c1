/// The long answers of the routes in claims_api.h.
#pragma once

#include "node/claims/insurer/payments/claim_answers.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(ClaimFlag,
    (Hash, flag, "its id"),
    (std::string, rule, "id of the rule"),
    (std::string, act, "stop or mark"),
    (std::string, state, "open, confirmed or unfounded"),
    (std::uint64_t, bill_version, "in which the rule found it"),
    (std::uint64_t, in_doubt_fen, "the part of the bill that is in doubt"),
    (std::uint64_t, at_risk_fen, "how much of that the decision would pay"),
    (Omitted<ClaimId>, other_claim, "of a readmission"),
    (std::string, text_zh, "what the rule found, in Chinese"),
    (std::string, text_en, "in English"));

struct ExplainedDecision {
  std::uint64_t number = 0;
  std::string outcome = {};
  TimeMs decided_ms = {};
  std::vector<MemberId> adjusters = {};
  std::optional<ShownAmounts> amounts = {};
  std::optional<std::string> explanation_zh = {};
  std::optional<std::string> explanation_en = {};
  nlohmann::json payment = nullptr;

  FIELDS(ExplainedDecision){
      FIELD(number, "of the decision"),
      FIELD(outcome, kAnyLength, "such as payable"),
      FIELD(decided_ms, "when it was posted"),
      FIELD(adjusters, kAnyLength, "who signed it; empty: the program decided"),
      INLINE_FIELDS(amounts),
      OMITTED_FIELD(explanation_zh, "in Chinese"),
      OMITTED_FIELD(explanation_en, "in English"),
      OMITTED_JSON(payment, "Payment", "its bank order"),
  };
};

RECORD(ExplainedClaim,
    (ClaimId, claim, "its id"),
    (ClaimState, state, "where it stands"),
    (Omitted<std::string>, unpaid, "as in a Claim"),
    (std::string, currency, "ISO 4217"),
    (Omitted<std::string>, waits_for, "why the next step is not done yet"),
    (Omitted<std::uint64_t>, attempts, "of that step"),
    (Omitted<Height>, access_height, "the block that records the access"),
    (Inline<std::optional<AccessDenial>>, denial, ""),
    (std::vector<ExplainedDecision>, decisions, "the oldest first"),
    (std::vector<ClaimFlag>, flags, "of risk control; only for adjusters and compliance officers"));

struct BillChanges {
  nlohmann::json before = nullptr;
  nlohmann::json after = nullptr;
  nlohmann::json invoices = nullptr;
  nlohmann::json items = nullptr;
  nlohmann::json diagnoses = nullptr;

  FIELDS(BillChanges){
      SHAPED_FIELD(before, "BillSums={total_fen:int public_fen:int admitted discharged}",
                   "sums and days of the earlier version"),
      SHAPED_FIELD(after, "BillSums", "the same of the later one"),
      SHAPED_FIELD(invoices,
                   "[{number change:'added'|'removed'|'changed'|'same' before_fen:int|null "
                   "after_fen:int|null}]",
                   "of both versions"),
      SHAPED_FIELD(
          items,
          "[{change:'added'|'removed'|'changed' name code invoice before:{amount_fen:int|null "
          "class}|null after:{amount_fen:int|null class}|null}]",
          "that differ"),
      SHAPED_FIELD(diagnoses, "[{change:'added'|'removed' code}]", "that differ"),
  };
};

RECORD(ComparedVersions,
    (ClaimId, claim, "its id"),
    (std::uint64_t, newest, "version of the bill"),
    (std::uint64_t, from, "the earlier version"),
    (std::uint64_t, to, "the later one"),
    (std::string, currency, "ISO 4217"),
    (Inline<BillChanges>, changes, ""),
    (std::optional<std::uint64_t>, payout_before_fen,
     "the last payout up to version `from`; null: none"),
    (std::optional<std::uint64_t>, payout_after_fen,
     "the last payout on version `to`; null: none"));

RECORD(OpenedPayout,
    (std::uint64_t, amount_fen, "of the line"),
    (std::string, blinding, "of its commitment"));

struct ProposedDecision {
  ClaimId claim = {};
  std::string outcome = {};
  ShownAmounts amounts = {};
  Height access_height = {};
  std::string content = {};
  Hash content_hash = {};
  std::uint64_t kind = 0;
  std::optional<std::string> content_alone = {};
  TimeMs due_ms = {};
  std::uint64_t persons_needed = 0;
  std::string explanation_zh = {};
  std::string explanation_en = {};
  std::optional<std::string> policy_note = {};
  std::optional<std::string> bill_base64 = {};
  std::optional<std::vector<RecordId>> papers = {};
  std::vector<OpenedPayout> payouts = {};
  std::string kept_blinding = {};
  std::string benefit_blinding = {};
  nlohmann::json doubts = nullptr;
  std::vector<ClaimFlag> flags = {};

  FIELDS(ProposedDecision){
      FIELD(claim, "its id"),
      FIELD(outcome, kAnyLength, "such as payable"),
      INLINE_FIELDS(amounts),
      FIELD(access_height, "the block that records the access"),
      FIELD(content, kAnyLength, "the operation to sign; hexadecimal"),
      FIELD(content_hash, "names the proposal"),
      FIELD(kind, "of the operation"),
      OMITTED_FIELD(content_alone, "the operation if nobody countersigns; to be signed too"),
      FIELD(due_ms, "the end of the review"),
      FIELD(persons_needed, "how many adjusters must sign"),
      FIELD(explanation_zh, kAnyLength, "in Chinese"),
      FIELD(explanation_en, kAnyLength, "in English"),
      OMITTED_FIELD(policy_note, "why persons decide the claims of this policy"),
      OMITTED_FIELD(bill_base64, "with `with_bill`: the bill"),
      OMITTED_FIELD(papers, "with `with_bill`: the ids of its papers"),
      FIELD(payouts, kAnyLength, "open the lines of `content`"),
      FIELD(kept_blinding, kAnyLength, "opens the kept part"),
      FIELD(benefit_blinding, kAnyLength, "opens the fixed benefits"),
      SHAPED_FIELD(doubts, "[Doubt]", "of the node, about this ruling"),
      FIELD(flags, kAnyLength, "of risk control, open ones first"),
  };
};

RECORD(CaseObstacle,
    (std::string, code, "as in an error"),
    (std::string, message, "as in an error"));

struct ClaimOptions {
  ClaimId claim = {};
  contracts::ClaimPhase state = {};
  std::optional<std::string> unpaid = {};
  Height access_height = {};
  bool review_requested = false;
  nlohmann::json product = nullptr;
  std::optional<std::uint64_t> person_above_fen = {};
  nlohmann::json bill = nullptr;
  nlohmann::json doubts = nullptr;
  nlohmann::json similar_bills = nullptr;
  nlohmann::json verdicts = nullptr;
  nlohmann::json questions = nullptr;
  nlohmann::json ambiguous_diagnoses = nullptr;
  nlohmann::json selected = nullptr;
  nlohmann::json decisions = nullptr;
  nlohmann::json proposals = nullptr;
  std::optional<CaseObstacle> obstacle = {};
  std::vector<RecordId> papers = {};
  std::optional<bool> pre_existing = {};
  std::optional<std::string> policy_note = {};
  nlohmann::json correction = nullptr;
  std::vector<ClaimFlag> flags = {};
  std::string patient_name = {};

  FIELDS(ClaimOptions){
      FIELD(claim, "its id"),
      FIELD(patient_name, kAnyLength, "on this version of the bill; empty if not known"),
      SHAPED_FIELD(state, "ClaimState", "where it stands"),
      OMITTED_FIELD(unpaid, "as in a Claim"),
      FIELD(access_height, "the block that records the access"),
      FIELD(review_requested, "the person asked for a review"),
      SHAPED_FIELD(product,
                   "{name_zh name_en liabilities:[{liability:int name_zh name_en is_benefit:bool "
                   "deductible_fen:int}]}",
                   "its terms for this policy"),
      FIELD(person_above_fen, "persons decide above this payout; null: no limit"),
      SHAPED_FIELD(bill,
                   "Bill={person encounter admitted discharged department diagnoses:[text] "
                   "diagnosis_names:[text] invoices:[{number total_fen:int|null}] items:[{name "
                   "code invoice:int class amount_fen:int|null returned:bool liability:int}] "
                   "total_fen:int has_payment_split:bool basic_insurance_fen:int "
                   "other_funds_fen:int bill_version:int kind interim:bool registration?:{number "
                   "code} prescription?:{hospital number day:text|null days_of_supply:int|null}}",
                   "the newest version"),
      SHAPED_FIELD(doubts, "[Doubt]", "what an adjuster should check"),
      SHAPED_FIELD(similar_bills,
                   "[{claim? state?:ClaimState reporter_name? common_days?:int "
                   "signs?:['overlap'|'invoice_number'|'items_and_time'|'items_and_number'] "
                   "bill?:Bill obstacle?:{code message}}]",
                   "of other claims, which may be for the same treatment"),
      SHAPED_FIELD(verdicts, "[Verdict='accept'|'decline'|'ask_paper']",
                   "that the caller can give now"),
      SHAPED_FIELD(questions,
                   "[{what items:[int] liability:int choices:[{choice payable_fen:int "
                   "...PayoutChange lines:[PayoutLine={liability:int expense_fen:int "
                   "paid_fen:int}] ruling:Ruling={verdict:Verdict reason item_classes:[{item:int "
                   "class}] refused_items:[{item:int reason}] expenses:[{liability:int "
                   "amount_fen:int}] pre_existing?:bool diagnoses?:[text]}}]}]",
                   "that are open, with the payout of each answer"),
      OMITTED_JSON(
          ambiguous_diagnoses,
          "[{code candidates:[{choice code name excluded:bool has_questions:bool obstacle? "
          "payout?:{payable_fen:int ...PayoutChange lines:[PayoutLine] ruling:Ruling}}]}]",
          "with the payout of each candidate"),
      OMITTED_JSON(selected, "Preview={...Payout letter_zh letter_en persons_needed:int}",
                   "what follows from the request, if no question is open"),
      SHAPED_FIELD(
          decisions,
          "[{...Payout ...Deciders number:int payment?:Payment explanation_zh explanation_en}]",
          "that were made before"),
      SHAPED_FIELD(proposals, "[{...Preview ...Signatures}]", "that an adjuster has signed"),
      OMITTED_FIELD(obstacle, "why a claim in review has no verdicts"),
      FIELD(papers, kAnyLength, "that an adjuster must read"),
      OMITTED_FIELD(pre_existing, "whether the disease is pre-existing, if that is known"),
      OMITTED_FIELD(policy_note, "why persons decide the claims of this policy"),
      OMITTED_JSON(correction, "'open'|'letters_held'|'same_person'",
                   "the case of a bill that was corrected too late"),
      FIELD(flags, kAnyLength, "of risk control, open ones first"),
  };
};

}  // namespace baolian::node::v1
