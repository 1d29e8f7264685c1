/// A claim and its payout in the answers of several routes.
#pragma once

#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(Payout,
    (std::uint64_t, payable_fen, "the whole payout"),
    (std::int64_t, difference_fen, "to the payout before"),
    (std::uint64_t, kept_fen, "the part that is no longer due"),
    (std::uint64_t, benefit_fen, "the part that is a fixed benefit"),
    (OneOf<"person|hospital">, payee, "who gets the payout"),
    (Omitted<std::uint64_t>, granted_fen, "what the terms give; since protocol version 4"),
    (Omitted<std::uint64_t>, set_off_fen, "approved, but withheld for overpayments on other bills"),
    (Omitted<std::string>, cause,
     "bill, payer, cover, year, money, review or repayment_cancelled"),
    (Omitted<std::uint64_t>, year_overpayment_fen,
     "of the policy year after it; only the insurer knows it"));

RECORD(ShownReason,
    (std::string, code, "its name"),
    (std::uint64_t, detail, "a number whose meaning depends on the code"),
    (Omitted<std::string>, fact, "of `fact_unknown`: its name"));

RECORD(AppliedTerm,
    (OneOf<"case|sublimit">, what, "of the product"),
    (std::uint64_t, number, "its place among the group's cases or the sublimits, from 1"),
    (Omitted<std::uint64_t>, group, "of a case"),
    (Omitted<std::uint64_t>, cut_fen, "what a sublimit took from the expense or the payout"),
    (std::string, text_zh, "in Chinese"),
    (std::string, text_en, "in English"));

RECORD(ShownAmounts,
    (std::uint64_t, billed_fen, "the total of the bill"),
    (Inline<Payout>, payout, ""),
    (std::uint64_t, bill_version, "on which it was decided"),
    (std::string, withheld, "why the payout is withheld"),
    (std::vector<ShownReason>, reasons, "of the outcome"));

RECORD(VersionPayout,
    (Inline<Payout>, payout, ""),
    (std::uint64_t, bill_version, "on which it was decided"));

RECORD(Deciders,
    (TimeMs, decided_ms, "when it was put on the chain"),
    (std::vector<MemberId>, adjusters, "who signed it; empty: decided automatically"));

RECORD(PayoutCheck,
    (std::string, what, "was checked"),
    (bool, holds, "its result"));
using NamedCheck = Named<"Check", PayoutCheck>;

using PaymentHold = OneOf<
    "bill_corrected|money_kept|payee_dead|payee_changed|unreadable|paused|"
    "overpayment|possible_death|payee_minor|task|returned|no_bank">;

RECORD(ShownPayment,
    (ClaimId, claim, "its id"),
    (std::uint64_t, decision, "its number"),
    (std::string, currency, "ISO 4217"),
    (std::string, state,
     "ordered, refused, paid, posted, cancelled, returned or return_cancelled"),
    (std::uint64_t, attempts, "how often the payment service was asked"),
    (std::string, reason, "why it is not paid, or what changed it; may be empty"),
    (std::string, reference, "the bank's; empty without one"),
    (TimeMs, ordered_ms, "when it was ordered"),
    (TimeMs, next_attempt_ms, "when the payment service is asked again"),
    (Omitted<std::int64_t>, amount_fen, "negative for money that the person repaid"),
    (Omitted<std::uint64_t>, returned_fen, "of a transfer that came back; `amount_fen` is 0 then"),
    (Omitted<std::uint64_t>, cancelled_by, "the decision that cancelled this repayment"),
    (Omitted<Hash>, order, "its id"),
    (Omitted<std::string>, payee, "with `payees`: who gets the money"),
    (Omitted<OneOf<"bank|test_bank">>, account, "that paid it"),
    (Omitted<PaymentHold>, held, "why it is not sent"),
    (Omitted<std::string>, task, "id of the task that holds it"),
    (Omitted<bool>, may_be_paid, "of an order that waits: it is not known to be unpaid"),
    (Omitted<bool>, may_be_paid_outside, "its policy year has a payment that is not booked"));
using NamedPayment = Named<"Payment", ShownPayment>;

struct Claim {
  static constexpr std::string_view kSchema = "Claim";
  ClaimId claim = {};
  contracts::ClaimPhase state = {};
  InstitutionId insurer = {};
  std::string insurer_name = {};
  InstitutionId reporter = {};
  std::string reporter_name = {};
  PolicyId policy = {};
  ProductId product = {};
  ConsentId consent = {};
  EncounterId encounter = {};
  TimeMs filed_ms = {};
  std::string due = {};
  TimeMs due_ms = {};
  RecordId record = {};
  std::uint64_t version = 0;
  std::uint64_t bill_version = 0;
  std::string kind = {};
  std::optional<std::string> unpaid = {};
  std::optional<Payout> payout = {};
  std::optional<std::uint64_t> decided_version = {};

  FIELDS(Claim){
      FIELD(claim, "its id"),
      FIELD_AS(ClaimState, state, "where it stands"),
      FIELD(insurer, "its id"),
      FIELD(insurer_name, kAnyLength, "its name"),
      FIELD(reporter, "id of the hospital"),
      FIELD(reporter_name, kAnyLength, "its name"),
      FIELD(policy, "under which it is filed"),
      FIELD(product, "of the policy"),
      FIELD(consent, "on which it rests"),
      FIELD(encounter, "id of the stay"),
      FIELD(filed_ms, "when it was filed"),
      FIELD(due, kAnyLength, "the kind of its deadline"),
      FIELD(due_ms, "that deadline"),
      FIELD(record, "of the bill"),
      FIELD(version, "the same as `bill_version`"),
      FIELD(bill_version, "the newest one"),
      FIELD(kind, kAnyLength, "of the report"),
      OMITTED_FIELD(
          unpaid, "at its insurer: the order was `returned` or `cancelled`, whatever `state` says"),
      INLINE_FIELDS(payout),
      OMITTED_FIELD(decided_version, "of the bill on which the payout was decided"),
  };
};

}  // namespace baolian::node::v1
