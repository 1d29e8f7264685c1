/// The money of one stay as its hospital knows it: the versions of the bill and all payouts. From
/// these follow the payee of a decision, how far a payout may fall, and what the patient pays
/// (docs/spec/payouts.md).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "contracts/adjudication/grant.h"
#include "contracts/claims/decision_operations.h"

namespace baolian::claims {

using contracts::PayeeKind;

struct BillVersion {
  std::uint32_t number = 0;
  std::uint64_t total = 0;
  std::uint64_t open = 0;
  std::optional<std::uint64_t> refund{};
  bool is_of_other_person = false;

  FIELDS(BillVersion){
      FIELD(number, "version of the bill's record"),
      FIELD(total, "of all invoices, minor units"),
      FIELD(open, "the total less what public funds paid"),
      FIELD(refund, "what the hospital pays back; none = the fall of the open amount"),
      FIELD(is_of_other_person, "the version reverses a stay that named the wrong person"),
  };
};

/// A payable decision.
struct StayPayout {
  ClaimId claim;
  std::uint32_t version = 0;  ///< of the bill
  PayeeKind payee{PayeeKind::person};
  std::uint64_t payout = 0;  ///< of the claim in all
  std::uint64_t kept = 0;
  std::int64_t difference = 0;  ///< to the claim's decision before it
  std::uint64_t benefit = 0;    ///< the part of the payout that is a fixed benefit
  /// Engine 5. `payout` is then the paid amount, and `kept` the claim's overpayment.
  std::optional<std::uint64_t> granted{};
  contracts::CauseKind cause{contracts::CauseKind::bill};
  bool cancels_repayment = false;  ///< the difference corrects the books, and no money moves

  std::uint64_t grant() const { return granted.value_or(payout - kept); }
};

/// When the patient left the counter.
struct Departure {
  std::uint32_t version = 0;
  std::uint32_t decisions = 0;

  FIELDS(Departure){
      FIELD(version, "of the bill then"),
      FIELD(decisions, "payable decisions of the stay until then"),
  };
};

/// Where the stay stood when a receipt was recorded. Available money begins anew there.
struct ReceiptMark {
  std::uint32_t version = 0;
  std::uint32_t decisions = 0;
  std::uint64_t lack = 0;
  std::optional<std::int64_t> wrong_person_paid{};

  FIELDS(ReceiptMark){
      FIELD(version, "of the bill then"),
      FIELD(decisions, "payable decisions of the stay until then"),
      FIELD(lack, "what the hospital had returned to insurers and never got, minor units"),
      FIELD(wrong_person_paid,
            "the wrongly named person's part of the receipt, if a clerk stated it"),
  };
};

/// What the hospital tells an insurer before it decides.
struct PayoutTerms {
  bool is_at_counter = false;
  std::uint64_t available = 0;
  std::uint64_t restored = 0;
  /// Encoded as an added field of the reply.
  bool rise_goes_to_hospital = false;
  bool is_wrong_person = false;  ///< the same

  FIELDS(PayoutTerms){
      FIELD(is_at_counter, "the patient waits, so the payout may fall without a bound"),
      FIELD(available, "by how much it may fall otherwise, minor units"),
      FIELD(restored, "what the hospital had returned of a bank payment to a wrong person"),
  };
};

/// How a decision changes its claim's payout.
struct PayoutChange {
  bool is_on_corrected_bill = false;  ///< the claim's first decision on a version after the first
  bool falls = false;
};

/// Who gets the difference, unless the person returns money.
PayeeKind payee_of(bool is_at_counter, const PayoutChange& change);

/// Amounts are at most 2^53, so that sums of them fit.
struct StayMoney {
  std::vector<BillVersion> versions;  ///< ascending; at least one
  std::vector<StayPayout> payouts;    ///< in the order of the chain
  bool is_at_counter = false;
  std::optional<Departure> departure{};
  std::vector<ClaimId> payers{};    ///< all claims, in the order of payers
  std::vector<ClaimId> reopened{};  ///< an earlier payer's decision has taken their lines back
  /// The patient has paid another hospital, so the reporter takes and hands out no money.
  bool is_handed_in = false;

  /// Whether the claim of this standing payout must be decided again.
  bool is_open(const StayPayout& payout) const;
  /// Whether the grant falls although neither the bill nor an earlier payer has changed.
  bool needs_cause(const StayPayout& proposed) const;
  /// The claim's last decision; null if it has none.
  const StayPayout* standing(const ClaimId& claim) const;

  /// After a stay of a wrong person, each insurer and the hospital undo what moved between them.
  /// What stays of the payout is then the person's bank payment.
  PayoutTerms undoing_terms(const ClaimId& claim) const;

  /// The open amount less all payouts; 0 if kept payouts or fixed benefits exceed it.
  std::uint64_t patients_share() const;
  /// What the hospital takes from the patient in all. Payouts by bank do not reduce it.
  std::int64_t due_to_hospital() const;
};

}  // namespace baolian::claims
