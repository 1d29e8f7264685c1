/// The long answers of the routes in claims_api.h.
#pragma once

#include "contracts/adjudication/bill.h"
#include "node/claims/insurer/payments/claim_answers.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(ClaimFlag,
    (Hash, flag, "its id"),
    (std::string, rule, "id of the rule"),
    (std::string, act, "stop or mark"),
    (std::string, state, "open, confirmed or unfounded"),
    (std::uint64_t, bill_version, "in which the rule found it"),
    (std::uint64_t, in_doubt_fen, "the part of the bill that is in question"),
    (std::uint64_t, at_risk_fen, "how much of that the decision would pay"),
    (Omitted<ClaimId>, other_claim, "of a readmission"),
    (std::string, text_zh, "what the rule found, in Chinese"),
    (std::string, text_en, "in English"));

RECORD(ExplainedDecision,
    (std::uint64_t, number, "of the decision"),
    (std::string, outcome, "such as payable"),
    (Inline<Deciders>, deciders, ""),
    (Inline<std::optional<ShownAmounts>>, amounts, ""),
    (Omitted<std::string>, explanation_zh, "in Chinese"),
    (Omitted<std::string>, explanation_en, "in English"),
    (Omitted<NamedPayment>, payment, "its bank order"));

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

RECORD(BillFacts,
    (std::string, kind, "of the bill; an ordinary visit is `outpatient`"),
    (Omitted<std::vector<std::string>>, facts, "FACT=VALUE for each fact that the bill states"),
    (Omitted<bool>, handed_in, "the invoice is from a hospital outside the network"));

RECORD(VersionSums,
    (std::uint64_t, total_fen, "of the bill"),
    (std::uint64_t, public_fen, "what public funds paid"),
    (std::string, admitted, "the first day"),
    (std::string, discharged, "the last day"),
    (Inline<BillFacts>, context, ""));
using NamedVersionSums = Named<"BillSums", VersionSums>;

RECORD(InvoiceChange,
    (std::string, number, "of the invoice"),
    (OneOf<"added|removed|changed|same">, change, "in the later version"),
    (std::optional<std::uint64_t>, before_fen, "its total in the earlier version"),
    (std::optional<std::uint64_t>, after_fen, "its total in the later one"));

RECORD(ItemOfVersion,
    (std::optional<std::int64_t>, amount_fen, "negative for a returned item"),
    (std::string, class_, "A, B, C or unknown"));

RECORD(ItemChange,
    (OneOf<"added|removed|changed">, change, "in the later version"),
    (std::string, name, "of the item"),
    (std::string, code, "of the item"),
    (std::string, invoice, "its number"),
    (std::optional<ItemOfVersion>, before, "in the earlier version"),
    (std::optional<ItemOfVersion>, after, "in the later one"));

RECORD(DiagnosisChange,
    (OneOf<"added|removed">, change, "in the later version"),
    (std::string, code, "of the diagnosis"));

RECORD(BillChanges,
    (NamedVersionSums, before, "sums and days of the earlier version"),
    (NamedVersionSums, after, "the same of the later one"),
    (std::vector<InvoiceChange>, invoices, "of both versions"),
    (std::vector<ItemChange>, items, "that differ"),
    (std::vector<DiagnosisChange>, diagnoses, "that differ"));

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

RECORD(ShownDoubt,
    (std::string, code, "its name"),
    (std::string, text_zh, "in Chinese"),
    (std::string, text_en, "in English"));
using NamedDoubt = Named<"Doubt", ShownDoubt>;

RECORD(ProposedDecision,
    (ClaimId, claim, "its id"),
    (std::string, outcome, "such as payable"),
    (Inline<ShownAmounts>, amounts, ""),
    (Height, access_height, "the block that records the access"),
    (std::string, content, "the operation to sign; hexadecimal"),
    (Hash, content_hash, "names the proposal"),
    (std::uint64_t, kind, "of the operation"),
    (Omitted<std::string>, content_alone,
     "the operation if nobody countersigns; to be signed too"),
    (TimeMs, due_ms, "the end of the review"),
    (std::uint64_t, persons_needed, "how many adjusters must sign"),
    (std::string, explanation_zh, "in Chinese"),
    (std::string, explanation_en, "in English"),
    (Omitted<std::string>, policy_note, "why persons decide the claims of this policy"),
    (Omitted<std::vector<std::string>>, entered_facts, "beyond the bill's, each as FACT=VALUE"),
    (Omitted<std::string>, bill_base64, "with `with_bill`: the bill"),
    (Omitted<std::vector<RecordId>>, papers,
     "with `with_bill`: the ids of its supporting documents"),
    (std::vector<OpenedPayout>, payouts, "open the lines of `content`"),
    (std::string, kept_blinding, "opens the kept part"),
    (std::string, benefit_blinding, "opens the fixed benefits"),
    (std::vector<NamedDoubt>, doubts, "of the node, about this ruling"),
    (std::vector<ClaimFlag>, flags, "of risk control, open ones first"));

RECORD(CaseObstacle,
    (std::string, code, "as in an error"),
    (std::string, message, "as in an error"));

RECORD(CaseLiability,
    (std::uint64_t, liability, "its number"),
    (std::string, name_zh, "in Chinese"),
    (std::string, name_en, "in English"),
    (bool, is_benefit, "it pays a fixed benefit"),
    (std::uint64_t, deductible_fen, "nothing is paid below it"));

RECORD(CaseTerms,
    (std::string, name_zh, "in Chinese"),
    (std::string, name_en, "in English"),
    (std::vector<CaseLiability>, liabilities, "of the product"));

RECORD(CaseInvoice,
    (std::string, number, "of the invoice"),
    (std::optional<std::uint64_t>, total_fen, "null if the bill does not state it"));

RECORD(CaseItem,
    (std::string, name, "on the bill"),
    (std::string, code, "on the bill"),
    (std::uint64_t, invoice, "its place among the invoices, from 0"),
    (std::string, class_, "A, B, C or unknown"),
    (std::optional<std::uint64_t>, amount_fen, "null if the bill does not state it"),
    (bool, returned, "the amount is a credit"),
    (std::uint64_t, liability, "under which it falls; 0: none"));

RECORD(CaseRegistration,
    (std::string, number, "of the registration"),
    (std::string, code, "of the disease"));

RECORD(CasePrescription,
    (std::string, hospital, "that wrote it"),
    (std::string, number, "of the prescription"),
    (std::optional<std::string>, day, "on which it was written"),
    (std::optional<std::uint64_t>, days_of_supply, "how long the drugs last"));

RECORD(CaseBill,
    (std::string, person, "the patient's number"),
    (std::string, encounter, "the hospital's number of the stay"),
    (std::string, admitted, "the first day"),
    (std::string, discharged, "the last day"),
    (std::string, department, "of the hospital"),
    (std::vector<std::string>, diagnoses, "their codes"),
    (std::vector<std::string>, diagnosis_names, "in the same order; empty if not known"),
    (std::vector<CaseInvoice>, invoices, "of the bill"),
    (std::vector<CaseItem>, items, "with those of supplements"),
    (std::uint64_t, total_fen, "of the bill"),
    (bool, has_payment_split, "each invoice says who paid what"),
    (std::uint64_t, basic_insurance_fen, "what all public funds paid"),
    (std::uint64_t, other_funds_fen, "the part of that from other funds"),
    (std::uint64_t, bill_version, "from 1"),
    (Inline<BillFacts>, context, ""),
    (bool, interim, "the stay goes on"),
    (Omitted<CaseRegistration>, registration, "for a special disease"),
    (Omitted<CasePrescription>, prescription, "on which the bill rests"));
using NamedBill = Named<"Bill", CaseBill>;

using CopySignName = OneOf<"overlap|invoice_number|items_and_time|items_and_number|total_and_day">;

RECORD(SimilarClaim,
    (Omitted<ClaimId>, claim, "its id, if this insurer knows it"),
    (Omitted<ClaimState>, state, "where it stands"),
    (Omitted<std::string>, reporter_name, "its hospital"),
    (Omitted<std::uint64_t>, common_days, "of both stays"),
    (Omitted<std::vector<CopySignName>>, signs, "what the bills share"),
    (Omitted<NamedBill>, bill, "only in the first rows"),
    (Omitted<CaseObstacle>, obstacle, "why its bill cannot be opened"));

RECORD(RuledClass,
    (std::uint64_t, item, "its place in the bill, from 0"),
    (std::string, class_, "A, B or C"));

RECORD(RuledRefusal,
    (std::uint64_t, item, "its place in the bill, from 0"),
    (std::string, reason, "for the person"));

RECORD(RuledExpense,
    (std::uint64_t, liability, "its number"),
    (std::uint64_t, amount_fen, "the expense under it"));

using NamedVerdict = Named<"Verdict", contracts::ReviewDecision>;

RECORD(ShownRuling,
    (NamedVerdict, verdict, "of the adjuster"),
    (std::string, reason, "for the person"),
    (std::vector<RuledClass>, item_classes, "that the adjuster gives"),
    (std::vector<RuledRefusal>, refused_items, "that are not paid"),
    (std::vector<RuledExpense>, expenses, "that the adjuster states"),
    (Omitted<bool>, pre_existing, "whether the disease is pre-existing"),
    (Omitted<std::vector<std::string>>, diagnoses, "CODE=CANDIDATE for each ambiguous diagnosis"),
    (Omitted<std::vector<std::string>>, facts, "that the adjuster enters, each as FACT=VALUE"));
using NamedRuling = Named<"Ruling", ShownRuling>;

RECORD(LiabilityPayout,
    (std::uint64_t, liability, "its number"),
    (std::uint64_t, expense_fen, "under it"),
    (std::uint64_t, paid_fen, "for that expense"),
    (Omitted<std::uint64_t>, deductible_fen, "if a case replaces the terms of the coverage"));
using NamedPayoutLine = Named<"PayoutLine", LiabilityPayout>;

RECORD(RuledPayout,
    (Inline<VersionPayout>, amounts, ""),
    (std::vector<NamedPayoutLine>, lines, "by coverage"),
    (NamedRuling, ruling, "the body for a proposal"));

RECORD(PayoutOfChoice,
    (std::string, choice, "for `answers`"),
    (Inline<RuledPayout>, payout, ""));

RECORD(CaseQuestion,
    (std::string, what, "bill, item_class, liability or history"),
    (std::vector<std::uint16_t>, items, "that it is about, by their places in the bill"),
    (std::uint64_t, liability, "that it is about; 0: none"),
    (std::vector<PayoutOfChoice>, choices, "that the rules allow"));

RECORD(DiagnosisCandidate,
    (std::string, choice, "for `diagnoses`"),
    (std::string, code, "of the candidate"),
    (std::string, name, "of the candidate"),
    (bool, excluded, "the terms exclude it"),
    (bool, has_questions, "questions stay open with it"),
    (Omitted<std::string>, obstacle, "why it has no payout"),
    (Omitted<RuledPayout>, payout, "if it is chosen"));

RECORD(DiagnosisToChoose,
    (std::string, code, "on the bill"),
    (std::vector<DiagnosisCandidate>, candidates, "that it may mean"));

RECORD(FactChoice,
    (std::vector<std::string>, facts, "FACT=VALUE; for `facts`"),
    (bool, has_questions, "questions stay open with them"),
    (Omitted<std::string>, obstacle, "why they have no payout"),
    (Omitted<RuledPayout>, payout, "if they are entered"));

RECORD(BillShare,
    (std::string, bearer, "such as insurer, basic_insurance or deductible"),
    (std::uint64_t, amount_fen, "of the bill"));

RECORD(CasePayout,
    (std::string, outcome, "such as payable"),
    (std::optional<NamedRuling>, ruling, "null: decided automatically"),
    (Inline<VersionPayout>, amounts, ""),
    (std::uint64_t, paid_before_fen, "in the policy year"),
    (std::vector<NamedPayoutLine>, lines, "by coverage"),
    (Omitted<std::vector<AppliedTerm>>, terms, "the cases and sublimits that applied"),
    (std::vector<BillShare>, shares, "who pays which part of the newest bill, if it is payable"),
    (std::vector<std::uint16_t>, item_liabilities, "one for each item; likewise"));

RECORD(DecisionPreview,
    (Inline<CasePayout>, payout, ""),
    (std::string, letter_zh, "that the person would get, in Chinese"),
    (std::string, letter_en, "in English"),
    (std::uint64_t, persons_needed, "how many adjusters must sign"));
using NamedDecisionPreview = Named<"Preview", DecisionPreview>;

RECORD(EarlierDecision,
    (Inline<CasePayout>, payout, ""),
    (Inline<Deciders>, deciders, ""),
    (std::uint64_t, number, "of the decision"),
    (std::string, explanation_zh, "in Chinese"),
    (std::string, explanation_en, "in English"),
    (Omitted<NamedPayment>, payment, "its bank order"));

RECORD(DecisionSignatures,
    (Hash, content_hash, "names the proposal"),
    (std::vector<MemberId>, signed_by, "the adjusters"),
    (std::vector<std::string>, signer_names, "in the same order; empty if not known"),
    (std::optional<TimeMs>, signed_ms, "of the first signature; null if not known"));

RECORD(SignedPreview,
    (Inline<DecisionPreview>, preview, ""),
    (Inline<DecisionSignatures>, signatures, ""));

RECORD(ClaimOptions,
    (ClaimId, claim, "its id"),
    (ClaimState, state, "where it stands"),
    (Omitted<std::string>, unpaid, "as in a Claim"),
    (Height, access_height, "the block that records the access"),
    (bool, review_requested, "the person asked for a review"),
    (CaseTerms, product, "its terms for this policy"),
    (std::optional<std::uint64_t>, person_above_fen,
     "persons decide above this payout; null: no limit"),
    (NamedBill, bill, "the newest version"),
    (std::vector<NamedDoubt>, doubts, "what an adjuster should check"),
    (std::vector<SimilarClaim>, similar_bills,
     "of other claims, which may be for the same treatment"),
    (std::vector<NamedVerdict>, verdicts, "that the caller can give now"),
    (std::vector<CaseQuestion>, questions, "that are open, with the payout of each answer"),
    (Omitted<std::vector<FactChoice>>, fact_choices,
     "each way to enter the missing facts; until one is chosen, there are no questions"),
    (Omitted<std::vector<DiagnosisToChoose>>, ambiguous_diagnoses,
     "with the payout of each candidate"),
    (Omitted<NamedDecisionPreview>, selected,
     "what follows from the request, if no question is open"),
    (std::vector<EarlierDecision>, decisions, "that were made before"),
    (std::vector<SignedPreview>, proposals, "that an adjuster has signed"),
    (Omitted<CaseObstacle>, obstacle, "why a claim in review has no verdicts"),
    (std::vector<RecordId>, papers, "that an adjuster must read"),
    (Omitted<bool>, pre_existing, "whether the disease is pre-existing, if that is known"),
    (Omitted<std::string>, policy_note, "why persons decide the claims of this policy"),
    (Omitted<OneOf<"open|letters_held|same_person">>, correction,
     "the task of a bill that was corrected too late"),
    (std::vector<ClaimFlag>, flags, "of risk control, open ones first"),
    (std::string, patient_name, "on this version of the bill; empty if not known"));

}  // namespace baolian::node::v1
