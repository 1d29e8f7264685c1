/// What a decision of engine 5 states besides its amounts (docs/spec/payouts.md).
#pragma once

#include <string>
#include <vector>

#include "contracts/adjudication/bill.h"
#include "contracts/adjudication/product.h"

namespace baolian::contracts {

/// Why a claim is decided.
enum class CauseKind : std::uint8_t {
  bill = 1,    ///< its first decision on this version of the bill
  payer = 2,   ///< an earlier payer has decided
  cover = 3,   ///< a policy of the person and product was ended or enrolled
  year = 4,    ///< the replay of the year gives another grant
  money = 5,   ///< only the paid amount or the overpayment changes
  review = 6,  ///< adjusters decide an unchanged bill again
};
constexpr auto enum_names(CauseKind) {
  return std::array<std::string_view, 7>{"", "bill", "payer", "cover", "year", "money", "review"};
}

struct DecisionCause {
  CauseKind kind{CauseKind::bill};
  Hash id{};
  std::uint16_t number = 0;

  bool cancels_repayment() const { return kind == CauseKind::money && number > 0; }

  FIELDS(DecisionCause){
      FIELD(kind, "why the claim is decided"),
      FIELD(id, "year: the other claim; cover: the policy; otherwise zeros"),
      FIELD(number, "year: of that claim's decision; money: of the repayment that is cancelled"),
  };
};

/// A bill's place in its policy year.
struct BillOrder {
  std::uint32_t discharged_day = 0;
  std::string invoice_code{};
  std::string invoice_number{};
  EncounterId stay{};

  friend auto operator<=>(const BillOrder&, const BillOrder&) = default;
  FIELDS(BillOrder){
      FIELD(discharged_day, "civil day"),
      FIELD(invoice_code, at_most(256), "of the first invoice, by code and number"),
      FIELD(invoice_number, at_most(256), "the same"),
      FIELD(stay, "id of the encounter"),
  };
};

inline constexpr std::uint32_t kFamilyPoliciesMax = 64;

struct GrantFacts {
  ClaimId claim{};
  DecisionCause cause{};
  BillOrder order{};
  std::uint32_t admitted_day = 0;
  std::vector<PolicyId> policies{};
  Accumulators stay_expenses{};
  bool has_other_cover = false;
  bool owes_letter = false;
  bool is_wrong_person = false;
  /// The other policies that share a deductible of scope family, ascending. Not encoded here: see
  /// node/runtime/base/decision_file.h.
  std::vector<PolicyId> family{};

  FIELDS(GrantFacts){
      FIELD(claim, "that is decided"),
      FIELD(cause, "of the decision"),
      FIELD(order, "of the bill in its year"),
      FIELD(admitted_day, "civil day"),
      FIELD(policies, at_most(64), "of the policy year, by their first days"),
      FIELD(stay_expenses, "groups of scope claim: what earlier policies counted for this stay"),
      FIELD(has_other_cover, "another policy of the product covers the discharge: no run-off"),
      FIELD(owes_letter, "the letter about the replaced decision is still owed"),
      FIELD(is_wrong_person, "the stay was another's: the year's balance bounds no charge"),
  };
};

}  // namespace baolian::contracts
