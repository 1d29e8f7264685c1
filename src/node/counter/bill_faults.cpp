#include "node/counter/bill_faults.h"

#include <algorithm>
#include <map>

#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/explain_words.h"
#include "node/discharges/bill_versions.h"
#include "node/discharges/stay_facts.h"
#include "node/store/stored_bills.h"

namespace baolian::node {
namespace {

constexpr std::size_t kFaultsInErrorMax = 20;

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
                                   std::vector<contracts::Product> products, std::uint16_t engine) {
  if (products.empty()) products.push_back(any_product());
  std::map<contracts::DecisionReason, BillFault> found;
  for (const contracts::Product& product : products) {
    const contracts::Decision decision = contracts::decide(
        {product, {}, {}, bill, {}, open_amounts(bill), nullptr, std::nullopt, engine});
    if (decision.outcome != contracts::Outcome::needs_paper) continue;
    for (const contracts::DecisionReason& reason : decision.reasons) {
      found.emplace(reason, fault_of(product, bill, reason));
    }
  }
  std::vector<BillFault> out;
  for (auto& [reason, fault] : found) out.push_back(std::move(fault));
  return out;
}

std::vector<BillFault> version_faults(const BillTotals& reported, const fhir::Discharge& next) {
  const contracts::ClaimPayload& bill = next.payload;
  const Hash hash = hashes_of(bill).bill;
  std::vector<BillFault> out;
  const auto add = [&](std::string code, std::string text, std::string text_zh) {
    out.push_back({std::move(code), std::move(text), std::move(text_zh), {}, {}});
  };
  if (!reported.bills.empty() && reported.bills.back() == hash) return out;
  const bool is_reversal = bill.invoices.empty();
  if (!is_reversal && std::ranges::count(reported.bills, hash) > 0) {
    add("earlier_version", "this is an earlier version of the bill, and a newer one is reported",
        "这是该账单的旧版本，此后已上报过更新的版本");
  } else if (!is_reversal && bill.details.is_interim && !reported.is_interim &&
             reported.versions.back().total > 0) {
    add("interim_after_final", "this is an interim bill, and the final bill is reported",
        "这是中途结算账单，而出院结算账单已经上报");
  }
  for (const std::string& number : dropped_invoices(reported, next)) {
    add("invoice_missing",
        "invoice " + number + " of the reported bill is missing, so it would count as reversed",
        "缺少已上报的票据 " + number + "，上报后该票据将视为已冲红");
  }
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

Error faults_error(const std::vector<BillFault>& faults) {
  std::string text =
      "bill_has_faults: nothing was reported. Correct the bill, or report it as it is with "
      "--anyway (anyway=1). Faults:";
  for (std::size_t i = 0; i < std::min(faults.size(), kFaultsInErrorMax); ++i) {
    text += " (" + std::to_string(i + 1) + ") " + faults[i].text + ".";
  }
  if (faults.size() > kFaultsInErrorMax) {
    text += " A preview lists " + std::to_string(faults.size() - kFaultsInErrorMax) + " more.";
  }
  return fail(Errc::rejected, std::move(text));
}

}  // namespace baolian::node
