#include "node/claims/hospital/counter/bill_faults.h"

#include <map>

#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/explain_words.h"

namespace baolian::node {
namespace {

/// Takes every item, whatever its class.
contracts::Product any_product() {
  contracts::Product out;
  out.groups = {{1, 0, contracts::DeductibleScope::claim, {{0, contracts::kPartsPerMillion}}}};
  contracts::Liability& all = out.liabilities.emplace_back();
  all.id = all.group = 1;
  all.limit = out.total_limit = 1;  // a limit of 0 would remove the liability
  return out;
}

BillFault fault_of(const contracts::Product& product, const contracts::ClaimPayload& bill,
                   const contracts::DecisionReason& reason) {
  using contracts::Language;
  using contracts::ReasonCode;
  BillFault out{std::string(enum_name(reason.code)),
                contracts::reason_text(product, bill, reason, Language::en),
                contracts::reason_text(product, bill, reason, Language::zh), reason.detail,
                std::nullopt};
  if (reason.code == ReasonCode::item_without_amount || reason.code == ReasonCode::class_unknown) {
    out.item = reason.detail;
    out.invoice = bill.items[reason.detail].invoice;
  }
  return out;
}

}  // namespace

std::vector<contracts::InvoiceBalance> open_amounts(const contracts::ClaimPayload& bill) {
  std::vector<contracts::InvoiceBalance> out;
  for (const contracts::Invoice& invoice : bill.invoices) {
    const auto open = contracts::initial_balance(invoice);
    out.push_back({open ? *open : 0});
  }
  return out;
}

std::vector<BillFault> find_faults(const contracts::ClaimPayload& bill,
                                   std::vector<contracts::Product> products) {
  if (products.empty()) products.push_back(any_product());
  std::map<contracts::DecisionReason, BillFault> found;
  // Engine 5 asks for no document about a stay without cover.
  contracts::PolicyFacts cover;
  cover.to_day = bill.discharged_day;
  for (const contracts::Product& product : products) {
    const contracts::Decision decision = contracts::decide({product,
                                                            cover,
                                                            {},
                                                            bill,
                                                            {},
                                                            open_amounts(bill),
                                                            nullptr,
                                                            std::nullopt,
                                                            contracts::kEngineVersionMax});
    if (decision.outcome != contracts::Outcome::needs_paper) continue;
    for (const contracts::DecisionReason& reason : decision.reasons) {
      found.emplace(reason, fault_of(product, bill, reason));
    }
  }
  std::vector<BillFault> out;
  for (auto& [reason, fault] : found) out.push_back(std::move(fault));
  return out;
}

BillFault bureau_fault(SettlementPart part) {
  constexpr auto kParts = std::to_array<contracts::Words>({
      {"", ""},
      {"参保人", "person"},
      {"费用总额", "total"},
      {"统筹基金支付金额", "payment of basic insurance"},
      {"大病保险支付金额", "payment of serious-illness insurance"},
      {"医疗救助支付金额", "payment of medical aid"},
      {"其他基金支付金额", "payment of other funds"},
      {"丙类（自费）项目合计", "sum of class C"},
  });
  static_assert(kParts.size() == enum_names(SettlementPart{}).size());
  const contracts::Words& what = kParts[static_cast<std::size_t>(part)];
  return {"bureau_" + std::string(enum_name(part)),
          "the bureau's settlement with this number has another " + std::string(what.en),
          "账单的" + std::string(what.zh) + "与医保部门的结算记录不符", std::nullopt, std::nullopt};
}

}  // namespace baolian::node
