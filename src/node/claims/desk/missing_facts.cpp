#include "node/claims/desk/missing_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "contracts/adjudication/rules.h"
#include "crypto/random.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

constexpr std::size_t kFactsHashBytes = 16;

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

bool all_have_facts(const std::vector<contracts::ClaimOfStay>& claims, const RecordId& record) {
  const auto is_same = [&](const contracts::RecordRef& one) {
    return std::equal(record.bytes.begin(), record.bytes.begin() + kFactsHashBytes,
                      one.record.bytes.begin());
  };
  return std::ranges::all_of(claims, [&](const contracts::ClaimOfStay& one) {
    return std::ranges::any_of(one.claim.supplements, is_same);
  });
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

Result<RecordId> admit_supplement(const Services& services, const contracts::ClaimOfStay& own,
                                  BytesView content) {
  auto id = crypto::random_id<RecordId>();
  auto facts = decode<contracts::BillSupplement>(content);
  if (!facts || is_paper(*facts)) return id;
  facts->note = own.claim.encounter.hex();  // the note is no fact, and stays must not look alike
  const Salt hash = services.keys.keyed_hash("supplied facts", encode(*facts));
  std::copy_n(hash.bytes.begin(), kFactsHashBytes, id.bytes.begin());
  if (all_have_facts(completed_claims(services, own), id)) return id;
  return refuse(ApiCode::facts_elsewhere,
                "another insurer of this stay may have decided on other facts, and would not get "
                "these; nothing was stored. Have the hospital send a corrected bill with them");
}

bool has_facts_of_its_own(const Services& services, const CaseFile& file) {
  for (std::size_t i = 0; i < file.supplements.size(); ++i) {
    if (!is_paper(file.supplements[i]) &&
        !all_have_facts(completed_claims(services, {file.id, file.claim}),
                        file.claim.supplements[i].record))
      return true;
  }
  return false;
}

std::optional<BillDoubt> doubt_of_facts(const Services& services, const CaseFile& file,
                                        contracts::DecisionInput input) {
  const auto ruling = std::exchange(input.ruling, std::nullopt);
  if (!ruling || ruling->verdict != contracts::ReviewDecision::accept) return std::nullopt;
  if (auto doubt = overridden_class(input, *ruling); doubt && services.rules().replays_years)
    return doubt;
  const bool settles_facts = !ruling->entries.item_classes.empty() ||
                             contracts::decide(input).outcome == contracts::Outcome::needs_paper;
  const bool may_differ = settles_facts ? !completed_claims(services, {file.id, file.claim}).empty()
                                        : has_facts_of_its_own(services, file);
  if (!may_differ) return std::nullopt;
  return BillDoubt{
      "facts_elsewhere",
      "账单缺少医保类别或明细，其他保险公司已收到补充材料或已人工核定，认定结果可能不同。"
      "请向医院核实，或请医院更正账单",
      "the bill lacks facts, and another insurer has got a supplement or made a ruling "
      "that may differ; check with the hospital, or ask it for a corrected bill"};
}

}  // namespace baolian::node
