/// The routes of claims (docs/integrate/api.md).
#pragma once

#include "contracts/claims/amounts.h"
#include "node/claims/insurer/desk/desk_answers.h"
#include "node/claims/insurer/payments/claim_answers.h"
#include "node/runtime/api/typed_route.h"
#include "node/runtime/api/write_receipt.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/tasks/tasks_api.h"

namespace baolian::node::v1 {

RECORD(OneClaim, (ClaimId, claim, "id of the claim", .place = Place::path));

RECORD(ClaimSteps,
    (std::uint64_t, reported_ms, "when the stay was reported"),
    (std::uint64_t, opened_ms, "when the insurer opened the bill; 0: not yet"),
    (std::uint64_t, decided_ms, "of the last payable decision on the newest bill; 0: none yet"),
    (bool, countersigned, "the hospital has countersigned that decision"),
    (std::uint64_t, paid_ms, "when it was paid; 0: not yet"));

RECORD(TimelineEntry,
    (TimeMs, time_ms, "of its block"),
    (Height, height, "of its block"),
    (std::uint64_t, leaf, "its place in the block"),
    (std::string, operation, "its name"),
    (std::string, event, "what came of it"),
    (std::string, institution_name, "of its sender"));

RECORD(LoweredPayout,
    (ClaimId, claim, "its id"),
    (std::uint64_t, decision, "number of the new decision"),
    (std::string, currency, "ISO 4217"),
    (std::uint64_t, payable_fen, "the payout that stands now"),
    (std::int64_t, difference_fen, "to the payout before"),
    (std::uint64_t, kept_fen, "the part that is no longer due"),
    (std::uint64_t, benefit_fen, "the part that is a fixed benefit"),
    (std::uint64_t, bill_version, "on which it was decided"),
    (OneOf<"person|hospital">, payee, "who gets the payout"));

struct ListClaims {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/claims",
      /// A bureau or regulator sees all claims, and another institution those of which it is a
      /// party. The pages have each claim exactly once that existed when you began; they may lack
      /// newer ones. `state` is compared when a page is made. With `amounts=1`, a role that may not
      /// see payouts gets `originator_role`.
      .summary = "The claims that this institution may see.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  struct In {
    std::optional<std::string> state = {};
    std::uint64_t limit = 1000;
    std::optional<ClaimId> after = {};
    bool newest = false;
    std::optional<std::string> reporter = {};
    std::optional<std::string> insurer = {};
    std::optional<std::uint64_t> filed_from_ms = {};
    std::optional<std::uint64_t> filed_to_ms = {};
    std::optional<std::uint64_t> due_before_ms = {};
    bool amounts = false;
    bool count = false;

    FIELDS(In){
        INPUT(state, "only claims in this state"),
        INPUT(limit, "rows of a page, at most 1000", .is_positive = true),
        INPUT(after, "`next` of the page before"),
        INPUT(newest, "begins with the newest claims, as every filter but `state` does"),
        INPUT(reporter, "id of the hospital"),
        INPUT(insurer, "id of the insurer"),
        INPUT(filed_from_ms, "filed at this time or later"),
        INPUT(filed_to_ms, "filed before this time"),
        INPUT(due_before_ms, "with a deadline before this time"),
        INPUT(amounts, "adds the payouts, and records the access; for insurers"),
        INPUT(count, "adds `total`"),
    };
  };
  struct Out {
    std::vector<Claim> claims = {};
    std::optional<ClaimId> next = {};
    std::optional<std::string> currency = {};
    std::optional<std::uint64_t> total = {};
    std::optional<Height> access_height = {};

    FIELDS(Out){
        FIELD(claims, kAnyLength, "of this page, the oldest first"),
        OMITTED_FIELD(total, "the claims of all pages; with `count`"),
        FIELD(next, "`after` of the next page; null at the end"),
        OMITTED_FIELD(currency, "ISO 4217; with `amounts`"),
        OMITTED_FIELD(access_height, "the block that records the access"),
    };
  };
};

struct SearchInput {
  std::optional<std::string> text = {};
  std::optional<PersonInput> person = {};
  std::optional<std::string> stay = {};
  std::optional<std::string> policy = {};
  std::optional<std::string> claim = {};
  std::uint64_t amount_fen = 0;
  std::optional<std::string> state = {};
  std::uint64_t limit = 50;

  FIELDS(SearchInput){
      INPUT(text, "a person, stay, policy, claim or amount, in place of those inputs"),
      INPUT(person, "the insured person"),
      INPUT(stay, "the hospital's number"),
      INPUT(policy, "its id, or at least the first 8 digits"),
      INPUT(claim, "its id, or at least the first 8 digits"),
      INPUT(amount_fen, "the payout of a decision", .is_positive = true),
      INPUT(state, "only claims in this state"),
      INPUT(limit, "rows of a page; default 50, at most 1000", .is_positive = true),
  };
};

struct SearchClaims {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/search",
      /// All terms must match. `text` stands alone: the node tries it as each term that it could
      /// be. A search by more than ids needs [a role](commands.md#baolian-claim-search).
      .summary = "Finds claims by person, stay, policy, claim or payout.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (Inline<SearchInput>, terms, ""),
      (std::string, after, "`next` of the page before"));
  RECORD(Out,
      (std::vector<Claim>, claims, "the newest first"),
      (std::optional<ClaimId>, next, "`after` of the next page; null at the end"),
      (std::vector<std::string>, searched_by, "the terms that were used"),
      (Omitted<Height>, access_height, "the block that records the access"));
};

struct ShowClaim {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/claims/*",
      /// `kind` is `inpatient_discharge`, `special_outpatient`, `therapy_course` or
      /// `pharmacy_sale`. Without a running deadline, `due` is `none` and `due_ms` is 0.
      .summary = "One claim.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = OneClaim;
  using Out = Claim;
};

struct ShowTimeline {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/claims/*/timeline",
      /// At most 1,000 entries. `steps` has the times for the newest bill; 0 means not yet.
      .summary = "What happened to a claim, in order.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = OneClaim;
  RECORD(Out,
      (ClaimId, claim, "its id"),
      (ClaimSteps, steps, "when it reached each step"),
      (std::uint64_t, first_index_here, "above 0 if this node lacks the earliest entries"),
      (std::vector<TimelineEntry>, entries, "the oldest first"));
};

struct ExplainClaim {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/claims/*/explanation",
      /// Each decision's `payable_fen` replaces the earlier one, so never add them. If the chain
      /// refuses the access, the decisions lack amounts and reasons.
      .summary = "The decisions on a claim with their reasons.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  using In = OneClaim;
  using Out = ExplainedClaim;
};

struct SupplementClaim {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/supplement",
      /// Works only at the claim's insurer, its hospital and a bureau.
      .summary = "Adds a supporting document to a claim.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
      .allows_token = true,
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (std::string, content_base64, "a document, or the JSON file of claim supplement --facts",
       .is_required = true),
      (std::string, form, "its reference", .max = ConsentForm::kReferenceBytesMax));
  RECORD(Out,
      (Inline<WriteReceipt>, written, ""),
      (Omitted<ClaimId>, claim, "its id"),
      (Omitted<RecordId>, record, "id of the supporting document"));
};

RECORD(RecomputedDecision,
    (std::uint64_t, number, "of the decision"),
    (Inline<Payout>, payout, ""),
    (std::uint64_t, bill_version, "on which it was decided"),
    (std::uint64_t, recomputed_fen, "what the engine computes now"),
    (Omitted<std::vector<std::string>>, entered_facts, "by an adjuster, each as FACT=VALUE"),
    (Omitted<std::vector<AppliedTerm>>, terms, "the cases and sublimits that applied"),
    (std::vector<NamedCheck>, checks, "of the decision"),
    (std::string, explanation_zh, "in Chinese"),
    (std::string, explanation_en, "in English"));

struct RecomputePayout {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/recompute",
      .summary = "Computes the payout again from the bill.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  using In = OneClaim;
  RECORD(Out,
      (ClaimId, claim, "its id"),
      (bool, holds, "all checks hold"),
      (std::string, currency, "ISO 4217"),
      (std::vector<RecomputedDecision>, decisions, "the payable ones"));
};

struct DeliverLetter {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/letter",
      /// Works at the insurer, the hospital and the bureau, unless the decision was replaced or the
      /// bill corrected. The node records the handover in the clerk's name before it returns the
      /// text.
      .summary = "Hands a letter to its person.",
      .roles = {Role::clinician, Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again,  // each showing of a letter is recorded
      .records_access = true,
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (std::optional<std::uint64_t>, decision, "its number; default: the first letter that waits",
       .max = UINT16_MAX),
      (std::optional<std::string>, language, "zh or en; default: zh"),
      (std::optional<std::string>, form, "reference of the form that the person signed",
       .max = ConsentForm::kReferenceBytesMax));
  RECORD(Out,
      (ClaimId, claim, "its id"),
      (std::uint64_t, decision, "number of the decision"),
      (std::string, language, "of the letter"),
      (std::string, letter, "its text"),
      (std::uint64_t, more, "further letters that wait"),
      (Height, height, "the block that records the delivery"),
      (bool, repeated, "the request id was used before"),
      (RequestId, request_id, "for a retry"));
};

struct CompareVersions {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/claims/*/versions",
      /// The node pairs items by code and name. It does not list an item that only moved to another
      /// invoice. Returns are negative.
      .summary = "The difference between two versions of a claim's bill.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::auditor},
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (std::optional<std::uint64_t>, from,
       "the earlier version; default: the one before `to` that is here", .is_positive = true),
      (std::optional<std::uint64_t>, to, "the later version; default: the newest one here",
       .is_positive = true));
  using Out = ComparedVersions;
};

struct BookMoneyBack {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/money-back",
      /// The amount is at most the overpayment; `reference` has 1 to 128 bytes. The same reference
      /// and amount are booked only once.
      .summary = "Books money that the person returned of a kept part.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
      .records_access = true,
  };
  struct In {
    ClaimId claim = {};
    std::uint64_t amount_fen = 0;
    std::string reference = {};
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(claim, "id of the claim", .place = Place::path),
        INPUT(amount_fen, "what arrived", .is_required = true, .is_positive = true,
              .max = contracts::kAmountMax),
        INPUT(reference, "the bank's reference, 1 to 128 bytes", .is_required = true),
        ACCEPT_INPUT,
    };
  };
  using Out = LoweredPayout;
};

struct CancelMoneyBack {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/cancel-money-back",
      /// No money moves, and a repeat cancels nothing.
      .summary = "Cancels the part of a repayment that was booked by mistake.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
      .records_access = true,
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (std::uint64_t, decision, "that booked the repayment", .is_required = true,
       .is_positive = true, .max = UINT16_MAX),
      (std::uint64_t, right_amount_fen, "what did arrive for this claim, or 0; it stays booked",
       .is_required = true, .max = contracts::kAmountMax),
      (std::string, reason, "for the staff log, 1 to 128 bytes", .is_required = true));
  using Out = LoweredPayout;
};

struct LowerPayment {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/lower-payment",
      /// Subtracts the overpayment from the claim's held bank orders. A repeat books nothing.
      .summary = "Takes the kept part off a bank order that is held.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
      .records_access = true,
  };
  using In = OneClaim;
  using Out = LoweredPayout;
};

struct SignDecision {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/decision",
      /// With the outcome `signed`, the node posts the decision once the hospital has answered.
      .summary = "Signs a proposed decision.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::runs_again,  // goes on with what is still open
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (Hash, content_hash, "of the proposal", .is_required = true),
      (std::optional<std::string>, cosignature, "the caller's, of `content`; hexadecimal"),
      (std::optional<std::string>, cosignature_alone,
       "the same of `content_alone`, if the proposal has it"));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (OneOf<"decided|signed|another_person_must_sign">, outcome, "of this signature"),
      (Omitted<std::string>, waits_for, "why a signed decision is not on the chain yet"));
};

struct PassToPerson {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/to-person",
      .summary = "Takes a claim into manual review.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
  };
  using In = OneClaim;
  RECORD(Out,
      (ClaimId, claim, "its id"),
      (ClaimState, state, "in_review"),
      (Height, height, "the block with the change"),
      (RequestId, request_id, "of the operation"));
};

struct CloseCase {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/close-case",
      /// `{id}` is the stay if the task has no claim. Without `case`, the route ends `money_kept`
      /// or `bill_corrected`, or else the only task. A task that holds a bank order needs
      /// `pay_in_full`. After `bill_corrected`, the node holds the claim's letters until
      /// `same_person` is true.
      .summary = "Ends a task that no decision ends, with a note.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::kept_answer,
  };
  struct In {
    ClaimId claim = {};
    std::string reason = {};
    std::string name = {};
    bool same_person = false;
    bool pay_in_full = false;

    FIELDS(In){
        INPUT(claim, "id of the claim", .place = Place::path),
        INPUT(reason, "what came of it, 1 to 1,024 bytes", .is_required = true),
        NAMED_INPUT("case", name, "such as year_differs, if the claim has several"),
        INPUT(same_person, "the hospital confirms that the stay is this person's"),
        INPUT(pay_in_full, "sends a held bank order unchanged"),
    };
  };
  struct Out {
    ClaimId claim = {};
    std::string state = "closed";
    std::optional<bool> same_person = {};
    std::optional<std::string> closed = {};

    FIELDS(Out){
        FIELD(claim, "as in the path"),
        field("case", &Self::state, kAnyLength, "closed"),
        OMITTED_FIELD(same_person, "for a corrected bill: as in the request"),
        OMITTED_FIELD(closed, "for a task of a payout: its name"),
    };
  };
};

struct ItemClassInput {
  std::uint64_t item = 0;
  std::string name = {};

  FIELDS(ItemClassInput){
      INPUT(item, "its place in the bill, from 0", .is_required = true, .max = UINT16_MAX),
      NAMED_INPUT("class", name, "A, B or C"),
  };
};

RECORD(RefusedItemInput,
    (std::uint64_t, item, "its place in the bill, from 0", .is_required = true, .max = UINT16_MAX),
    (std::optional<std::string>, reason, "for the person, 1 to 512 bytes"));

RECORD(ExpenseInput,
    (std::uint64_t, liability, "its number", .is_required = true, .max = UINT16_MAX),
    (std::uint64_t, amount_fen, "the expense under it", .is_required = true, .max = INT64_MAX));

RECORD(RulingInput,
    (std::optional<std::string>, verdict, "accept, decline or ask_paper"),
    (std::optional<std::string>, reason, "for the person, 1 to 1024 bytes"),
    (std::optional<bool>, pre_existing, "whether the disease is pre-existing; with accept"),
    (std::vector<std::string>, diagnoses, "CODE=CANDIDATE for each ambiguous diagnosis"),
    (std::vector<std::string>, facts, "FACT=VALUE for each fact that the adjuster enters"),
    (std::vector<ItemClassInput>, item_classes, "that the adjuster gives"),
    (std::vector<RefusedItemInput>, refused_items, "that are not paid"),
    (std::vector<ExpenseInput>, expenses, "that the adjuster states"));

struct ProposeDecision {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/proposal",
      /// Check the amounts before you sign. `payouts` opens the commitments of the lines in
      /// `content`, `kept_blinding` the overpayment, and `benefit_blinding` the fixed benefit.
      /// Together they must add up to `payable_fen`. Cosign `content`, and any `content_alone`, in
      /// the capacity *second_approver*, valid until `due_ms`. Then send the
      /// [decision](#post-v1claimsiddecision). A second adjuster sends the first one's
      /// `content_hash` instead of a ruling. `access` serves for 15 minutes.
      .summary = "The decision that would follow from a ruling.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  struct In {
    ClaimId claim = {};
    RulingInput ruling = {};
    std::uint64_t access = 0;
    std::optional<Hash> content_hash = {};
    bool with_bill = false;
    bool stops_at_doubt = false;
    std::optional<Hash> accept = {};

    FIELDS(In){
        INPUT(claim, "id of the claim", .place = Place::path),
        INLINE_FIELDS(ruling),
        INPUT(access, "`access_height` of an earlier answer, to go on under that access"),
        INPUT(content_hash, "of an earlier proposal, in place of a ruling"),
        INPUT(with_bill, "adds the bill and the ids of its supporting documents"),
        INPUT(stops_at_doubt, "for a caller who will sign: a warning or a stop needs `accept`"),
        ACCEPT_INPUT,
    };
  };
  using Out = ProposedDecision;
};

struct ListSignedProposals {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/proposals",
      .summary = "The decisions that wait for a second signature.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::optional<std::uint64_t>, limit, "rows that end a page, at most 1000",
       .is_positive = true),
      (std::optional<ClaimId>, after, "`next` of the page before"));
  RECORD(Row,
      (Inline<DecisionSignatures>, signatures, ""),
      (ClaimId, claim, "its id"),
      (TimeMs, due_ms, "the end of its review"));
  RECORD(Out,
      (std::vector<Row>, proposals, "of this page"),
      (std::optional<ClaimId>, next, "`after` of the next page; null at the end"));
};

struct ShowSignedProposal {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/proposals/*",
      .summary = "The decision that another adjuster has signed.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (Hash, proposal, "its `content_hash`", .place = Place::path),
      (bool, with_bill, "adds the bill and the ids of its supporting documents"),
      (std::uint64_t, access, "`access_height` of an earlier answer, to go on under that access"));
  using Out = ProposedDecision;
};

struct ShowOptions {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/claims/*/options",
      /// Works in any state of the claim, and stores nothing. An answer can be `open`. Entries of
      /// the ruling take precedence over `answers`. The node computes each choice with the other
      /// answers. The questions depend on `facts` and `diagnoses`; send the same for the proposal.
      /// A payout's `shares` add up to the bill, and are empty for an earlier version of it. The
      /// node opens the first five `similar_bills` and records each access, unless the request has
      /// `access`.
      .summary = "The bill of a claim, its open questions, and the payout of each answer.",
      .roles = {Role::claims_adjuster},
      .retry = Retry::runs_again,
      .records_access = true,
  };
  RECORD(In,
      (ClaimId, claim, "id of the claim", .place = Place::path),
      (Inline<RulingInput>, ruling, ""),
      (std::uint64_t, access, "`access_height` of an earlier answer, to go on under that access"),
      (std::vector<std::string>, answers, "a `choice` for each question, in their order"));
  using Out = ClaimOptions;
};

}  // namespace baolian::node::v1
