#include "node/claims/desk/missing_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "contracts/adjudication/rules.h"
#include "node/claims/decisions/case_file.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tables/supplied_facts.h"

namespace baolian::node {
namespace {

/// The other claims of the stay that have a supplement or a ruling. Only their insurers know what
/// those say. A ruling on an earlier version counts, because its entries carry over.
std::vector<contracts::ClaimOfStay> completed_claims(const Services& services,
                                                     const contracts::ClaimOfStay& own) {
  const auto is_ruling = [](const PostedDecision& one) {
    return !one.adjusters.empty() && one.content.outcome == contracts::Outcome::payable;
  };
  std::vector<contracts::ClaimOfStay> out;
  if (!services.rules().replays_years) return out;  // a correction would not replace the payouts
  for (contracts::ClaimOfStay& one : contracts::payers_of(services.state(), own.claim.encounter)) {
    if (one.id == own.id) continue;
    const auto posted = decisions_of(services.chain, one.id);
    if (!one.claim.supplements.empty() || !posted || std::ranges::any_of(*posted, is_ruling))
      out.push_back(std::move(one));
  }
  return out;
}

/// Needs no other claim, because one can be filed later. Requires: `input` has no ruling.
std::optional<BillDoubt> overridden_class(const contracts::DecisionInput& input,
                                          const contracts::Ruling& ruling) {
  const contracts::AssembledBill bill = contracts::assemble(input);
  for (const contracts::ItemClass& entry : ruling.entries.item_classes) {
    if (entry.item >= bill.items.size()) continue;
    const contracts::BillItem& stated = bill.items[entry.item];
    if (stated.catalogue_class == contracts::CatalogueClass::unknown ||
        stated.catalogue_class == entry.catalogue_class)
      continue;
    return BillDoubt{
        "class_overridden",
        fmt::format("为“{}”录入的医保类别与账单或补充材料不符，其他保险公司仍按原类别核定。"
                    "如原类别有误，请医院更正账单",
                    stated.item->name),
        fmt::format("the bill or a supplement gives \"{}\" another class, on which other insurers "
                    "decide; if that class is wrong, ask the hospital for a corrected bill",
                    stated.item->name)};
  }
  return std::nullopt;
}

}  // namespace

Result<void> admit_supplement(const Services& services, const contracts::ClaimOfStay& own,
                              const RecordId& record, BytesView content) {
  auto facts = decode<contracts::BillSupplement>(content);
  if (!facts || is_paper(*facts)) return ok();
  facts->note = own.claim.encounter.hex();  // the note is no fact, and stays must not look alike
  const Salt hash = services.keys.keyed_hash("supplied facts", encode(*facts));
  for (const contracts::ClaimOfStay& other : completed_claims(services, own)) {
    bool has_same = false;
    for (const contracts::RecordRef& one : other.claim.supplements) {
      TRY(const auto supplied, services.store.get(kSuppliedFacts, one.record));
      has_same = has_same || supplied == hash;
    }
    if (has_same) continue;
    return refuse(ApiCode::facts_elsewhere,
                  "another insurer of this stay may have decided on other facts, and would not get "
                  "these; nothing was stored. Have the hospital send a corrected bill with them");
  }
  services.store.put(kSuppliedFacts, record, hash);
  return ok();
}

std::optional<BillDoubt> doubt_of_facts(const Services& services, const contracts::ClaimOfStay& own,
                                        contracts::DecisionInput input) {
  const auto ruling = std::exchange(input.ruling, std::nullopt);
  if (!ruling || ruling->verdict != contracts::ReviewDecision::accept) return std::nullopt;
  if (auto doubt = overridden_class(input, *ruling); doubt && services.rules().replays_years)
    return doubt;
  const bool settles_facts = !ruling->entries.item_classes.empty() ||
                             contracts::decide(input).outcome == contracts::Outcome::needs_paper;
  if (!settles_facts || completed_claims(services, own).empty()) return std::nullopt;
  return BillDoubt{
      "facts_elsewhere",
      "账单缺少医保类别或明细，其他保险公司已收到补充材料或已人工核定，认定结果可能不同。"
      "请向医院核实，或请医院更正账单",
      "the bill lacks facts, and another insurer has got a supplement or made a ruling "
      "that may differ; check with the hospital, or ask it for a corrected bill"};
}

}  // namespace baolian::node
