/// A hospital's bill, the sealed ClaimPayload of a stay, as tables for people and JSON for
/// programs.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "cli/runtime/client.h"
#include "contracts/claims/payload.h"

namespace baolian::cli {

/// How amounts of this chain are written.
struct BillMoney {
  std::string currency = "minor units";
  unsigned minor_digits = 0;
};
/// From the genesis file that the profile names; minor units if it cannot be read.
BillMoney bill_money(const Context& context);

/// nullopt if the content of a record is no bill.
std::optional<contracts::ClaimPayload> read_bill(BytesView content);
/// The bill under "bill_base64", if the answer has one.
std::optional<contracts::ClaimPayload> bill_in(const nlohmann::json& answer);

/// `language` is "en" or "zh".
std::string bill_text(const contracts::ClaimPayload& bill, const BillMoney& money,
                      const std::string& language);
/// Amounts are whole minor units; what the bill does not say is absent.
nlohmann::json bill_json(const contracts::ClaimPayload& bill, const BillMoney& money);

/// The members `kind`, `handed_in` and `facts` of an answer: "outpatient, settled=no".
std::string bill_facts_text(const nlohmann::json& bill);

/// A line with the bill's version, the difference, the payee and the kept part of a decision in an
/// answer. Empty for a first decision on a first bill that is paid by bank.
std::string payout_change_text(const nlohmann::json& decision, const std::string& currency);

/// A line for each of the `flags` of an answer about a claim.
void print_claim_flags(const nlohmann::json& answer, const BillMoney& money,
                       const std::string& language = "en");

}  // namespace baolian::cli
