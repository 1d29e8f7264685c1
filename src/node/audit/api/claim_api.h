/// The regulator's questions about a claim, and its orders for the bill.
#pragma once

#include "node/audit/api/access_answers.h"
#include "node/claims/insurer/desk/desk_answers.h"

namespace baolian::node::v1 {

RECORD(AuditedClaim,
    (ClaimId, claim, "its id"),
    (RecordId, record, "of the bill"),
    (std::uint64_t, bill_version, "the newest one"),
    (std::vector<RecordId>, papers, "its supplementary records"),
    (ClaimState, state, "where it stands"),
    (PolicyId, policy, "under which it is filed"),
    (std::string, insurer_name, "who decides it"),
    (std::string, reporter_name, "its hospital"),
    (TimeMs, filed_ms, "when it was filed"),
    (std::string, currency, "ISO 4217"),
    (std::vector<ChainList>, lists, "the list of its steps, for evidence"));

RECORD(EscrowLine,
    (std::uint64_t, liability, "its number"),
    (std::uint64_t, invoice, "its place in the bill, from 1; 0: none"),
    (std::uint64_t, eligible_fen, "the part of the invoice that the coverage includes"),
    (std::uint64_t, expense_before_fen, "of its group, in the policy year or the claim"),
    (std::uint64_t, expense_after_fen, "the same with this line"),
    (std::uint64_t, by_tiers_fen, "what is due before the limits"),
    (std::uint64_t, paid_fen, "what is left within the limits"));

RECORD(EscrowRuling,
    (std::string, verdict, "of the adjuster"),
    (std::string, reason, "for the person"),
    (Omitted<std::vector<RuledClass>>, item_classes, "instead of the classes on the bill"),
    (Omitted<std::vector<RuledRefusal>>, refused_items, "that nothing is paid for"),
    (Omitted<std::vector<RuledExpense>>, expenses, "by coverage"),
    (Omitted<std::vector<std::string>>, facts, "FACT=VALUE for each entered fact"));

RECORD(DecisionOpening,
    (std::string, decision, "its canonical bytes"),
    (Salt, salt, "of its commitment on the chain"));

RECORD(OpenedEscrow,
    (Inline<ShownAmounts>, amounts, ""),
    (std::uint64_t, engine, "its version"),
    (std::uint64_t, rule_set, "its number"),
    (std::vector<EscrowLine>, lines, "by coverage and invoice"),
    (std::vector<NamedCheck>, checks, "that were run"),
    (std::vector<std::string>, not_run, "checks for which this answer lacks the data"),
    (bool, holds, "all checks hold"),
    (Omitted<EscrowRuling>, ruling, "if an adjuster made one"),
    (Omitted<bool>, pre_existing, "whether the disease counted as pre-existing"),
    (Omitted<std::vector<std::string>>, facts, "FACT=VALUE for each fact that the engine used"),
    (Omitted<std::vector<AppliedTerm>>, terms, "the cases and sublimits that applied"),
    (Omitted<DecisionOpening>, opening, "if `openings` was given"));

RECORD(EscrowedDecision,
    (std::uint64_t, number, "of the decision"),
    (Inline<Deciders>, deciders, ""),
    (Inline<std::optional<OpenedEscrow>>, opened, ""),
    (Omitted<std::string>, sealed_base64, "the escrow, if this node's key does not open it"),
    (Omitted<std::string>, content, "then also the canonical bytes of the operation"));

struct OpenEscrows {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/claims/*/escrow",
      /// `openings` adds the opening of each commitment. `adjusters` is empty for an automatic
      /// decision. `sealed_base64` is given if an employee's key must open the escrow.
      .summary = "Opens the decisions on a claim for the regulator.",
      .roles = {Role::compliance, Role::auditor, Role::lawful_access},
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, id, "of the claim, or its first 8 digits", .place = Place::path),
      (std::string, reason, "for the question, up to 512 bytes"),
      (bool, openings, "add what proves each decision to others"));
  RECORD(Out,
      (Inline<AuditedClaim>, claim, ""),
      (std::optional<NamedQuestionReceipt>, recorded, "null under protocol version 1"),
      (std::vector<EscrowedDecision>, decisions, "the payable ones, in order"));
};

RECORD(AuditedDecision,
    (std::uint64_t, number, "of the decision"),
    (Inline<Deciders>, deciders, ""),
    (Inline<OpenedEscrow>, opened, ""),
    (std::uint64_t, recomputed_fen, "the payout that the engine gives now"),
    (std::string, explanation_zh, "in Chinese"),
    (std::string, explanation_en, "in English"));

RECORD(EarlierAuditedBill,
    (std::uint64_t, bill_version, "on which a decision was made"),
    (std::string, bill_base64, "its canonical bytes"));

struct RecomputeOrdered {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/claims/*/recompute",
      /// `opened` has the escrows that an employee opened, by number of the decision. A read with
      /// the purpose `HLEGAL` opens `record` and `papers`.
      .summary = "Computes the payout again from the ordered bill.",
      .roles = {Role::compliance, Role::auditor, Role::lawful_access},
      .retry = Retry::runs_again,
      .records_access = true,
      .in_upgrade_mode = true,
  };
  RECORD(In,
      (std::string, id, "of the claim, or its first 8 digits", .place = Place::path),
      (AnyObject, opened, "escrows that an employee opened, in base64, by number of the decision"),
      (bool, openings, "add what proves each decision to others"));
  RECORD(Out,
      (Inline<AuditedClaim>, claim, ""),
      (NamedBill, bill, "its newest version"),
      (std::string, bill_base64, "its canonical bytes"),
      (std::vector<EarlierAuditedBill>, earlier_bills, "of a corrected bill"),
      (bool, holds, "all checks of all decisions hold"),
      (std::vector<AuditedDecision>, decisions, "the payable ones, in order"));
};

RECORD(OrderedClaim,
    (ClaimId, claim, "its id"),
    (std::string, insurer_name, "who decides it"),
    (std::string, reporter_name, "its hospital"));

RECORD(LegalRequest,
    (RecordId, record, "the bill or a supplementary record"),
    (std::string, content, "the canonical bytes to sign"));

struct PrepareBillOrder {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/claims/*/order",
      /// `order` is the legal order's reference. Two employees must sign the `requests`.
      .summary = "Prepares an order for the bill of a claim.",
      .roles = {Role::lawful_access},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string, id, "of the claim, or its first 8 digits", .place = Place::path),
      (std::string, order, "1 to 128 bytes", .is_required = true));
  RECORD(Out,
      (Inline<OrderedClaim>, claim, ""),
      (std::string, order, "as given"),
      (Salt, salt, "of the commitment to it on the chain"),
      (std::uint64_t, highest_nonce, "that the caller's key has used"),
      (std::vector<LegalRequest>, requests, "for the records that are not here"));
};

RECORD(LegalRequestInput,
    (std::string, record, "as prepared; not read"),
    (std::optional<std::string>, content, "as prepared"),
    (std::vector<std::string>, cosignatures, "of two persons"));

RECORD(SentLegalRequest,
    (Inline<WriteReceipt>, receipt, ""),
    (std::string, code, "ok, or the reason of a denial"),
    (Omitted<RecordId>, record, "that was requested"),
    (Omitted<OneOf<"granted|received|denied">>, outcome,
     "granted: the record has not arrived yet"),
    (Omitted<GrantId>, grant, "its id"),
    (Omitted<std::string>, custodian_name, "who sends the record"));

struct SendBillOrder {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/audit/orders",
      /// Each request needs two cosignatures. With `claim`, all records must belong to that claim.
      /// `outcome` is `granted`, `denied` or `received`.
      .summary = "Sends an order that two persons have signed.",
      .roles = {Role::compliance, Role::auditor, Role::lawful_access},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (std::optional<std::string>, claim, "its id, or the first 8 digits"),
      (std::vector<LegalRequestInput>, requests, "1 to 65"));
  RECORD(Out,
      (Inline<std::optional<OrderedClaim>>, claim, ""),
      (std::vector<SentLegalRequest>, requests, "in the same order"));
};

}  // namespace baolian::node::v1
