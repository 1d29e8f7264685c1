/// What nodes keep about the life of policies: premiums, payees and opening balances.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "node/runtime/store/tables.h"

namespace baolian::node {

/// A bureau's answer about one policy. All from `balance` on refuse a premium.
enum class PremiumOutcome : std::uint8_t {
  open = 1,  ///< ask again
  done = 2,
  balance = 3,
  kinship = 4,
  not_agreed = 5,
  account = 6,
  incomplete = 7,  ///< the insurer's node lacks a number, or sent what does not fit the policy
  late = 8,        ///< the last day for a debit is over
};
constexpr auto enum_names(PremiumOutcome) {
  return std::to_array<std::string_view>(
      {"", "open", "done", "balance", "kinship", "not_agreed", "account", "incomplete", "late"});
}
constexpr bool is_refusal(PremiumOutcome outcome) { return outcome >= PremiumOutcome::balance; }

struct PremiumRefusal {
  static constexpr std::uint32_t kDaysToPay = 7;
  Version<1> version;
  PremiumOutcome reason{PremiumOutcome::account};
  std::uint32_t day = 0;

  std::uint32_t pay_by() const { return day + kDaysToPay; }
  FIELDS(PremiumRefusal){FIELD(reason, "as the bureau said"), FIELD(day, "civil day")};
};

/// Policies of one operation about which a bureau has still to answer.
struct BureauErrand {
  Version<1> version;
  bool is_end = false;
  std::vector<PolicyId> policies;

  FIELDS(BureauErrand){
      FIELD(is_end, "to inform their persons; otherwise to debit their premiums"),
      FIELD(policies, at_most(1000), "those that are left"),
  };
};

/// A premium that may have left an account, or must go back to it.
struct OpenDebit {
  Version<1> version;
  bool is_debited = false;

  FIELDS(OpenDebit){FIELD(is_debited, "the accounts said so")};
};

struct PolicyPayee {
  Version<1> version;
  std::string payee;
  std::string proposed;
  MemberId proposed_by;
  bool is_of_minor = false;

  FIELDS(PolicyPayee){
      FIELD(payee, at_most(128), "number on which two members agreed; empty = none"),
      FIELD(proposed, at_most(128), "number that waits for a second member; empty = none"),
      FIELD(proposed_by, "the first member"),
  };
  ADDED_FIELD(is_of_minor, "the insured person was under 18 when the payee was set");
};

using LeafNumber = Number<struct LeafNumberTag>;
using ErrandKey = std::pair<Height, LeafNumber>;

inline constexpr Table<ErrandKey, BureauErrand> kBureauErrands{160, "bureau_errands",
                                                               TableClass::work};
/// At the insurer and at the bureau. A refusal is final, so that nobody can probe a balance.
inline constexpr Table<PolicyId, PremiumRefusal> kPremiumRefusals{161, "premium_refusals",
                                                                  TableClass::permanent};
inline constexpr Table<PolicyId, OpenDebit> kOpenDebits{162, "open_debits", TableClass::work};
inline constexpr Table<PolicyId, PolicyPayee> kPayees{163, "payees", TableClass::permanent};
/// What was paid before the chain. The chain took at most one row of a policy.
inline constexpr Table<std::pair<PolicyId, GroupElement>, contracts::BalanceOpening> kOpeningTotals{
    164, "opening_totals", TableClass::permanent};

}  // namespace baolian::node
