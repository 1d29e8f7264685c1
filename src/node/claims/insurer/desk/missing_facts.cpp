#include "node/claims/insurer/desk/missing_facts.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "contracts/adjudication/conditions/conditions.h"
#include "contracts/adjudication/conditions/explain_conditions.h"
#include "contracts/adjudication/rules.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tables/correction_tables.h"

namespace baolian::node {
namespace {

/// People name a record by the start of its id, so that half stays random.
constexpr std::size_t kFactsHashAt = 16;

/// Zero without a ruling. Rulings on all versions of the bill count, because entries carry over.
TimeMs last_ruling(const Services& services, const ClaimId& id, TimeMs if_unknown) {
  const auto posted = decisions_of(services.chain, id);
  if (!posted) return if_unknown;
  TimeMs out{};
  for (const PostedDecision& one : *posted) {
    if (!one.adjusters.empty() && one.content.outcome == contracts::Outcome::payable)
      out = std::max(out, one.at);
  }
  return out;
}

/// A correction takes the supplements from a claim, but its payout rests on them until it is
/// decided again.
std::vector<contracts::RecordRef> supplements_in_force(const Services& services,
                                                       const contracts::ClaimOfStay& one) {
  std::vector<contracts::RecordRef> out = one.claim.supplements;
  const auto payout = contracts::find_payout(services.state(), one.id);
  if (!out.empty() || !payout || payout->payload_version == one.claim.payload.version) return out;
  const auto add = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    if (const auto content = contracts::content_of<contracts::ClaimsSupplement>(operation))
      out.insert(out.end(), content->records.begin(), content->records.end());
    return false;
  };
  find_entry(services.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(one.id)},
             contracts::ClaimsSupplement::kKind, add);
  return out;
}

/// Another claim of the stay with a supplement or a ruling. Only its insurer knows what those say.
struct CompletedClaim {
  std::vector<contracts::RecordRef> supplements;
  TimeMs ruled_at;
};

std::vector<CompletedClaim> completed_claims(const Services& services,
                                             const contracts::ClaimOfStay& own) {
  std::vector<CompletedClaim> out;
  for (const auto& one : contracts::payers_of(services.state(), own.claim.encounter)) {
    if (one.id == own.id) continue;
    CompletedClaim other{supplements_in_force(services, one),
                         last_ruling(services, one.id, services.clock())};
    if (other.ruled_at != TimeMs{} || !other.supplements.empty()) out.push_back(std::move(other));
  }
  return out;
}

bool are_same_facts(const contracts::RecordRef& a, const contracts::RecordRef& b) {
  return std::equal(a.record.bytes.begin() + kFactsHashAt, a.record.bytes.end(),
                    b.record.bytes.begin() + kFactsHashAt);
}

/// Whether the ruling stands in for facts that the bill lacks. Requires: `input` has no ruling.
bool settles_facts(const contracts::DecisionInput& input, const contracts::Ruling& ruling) {
  return !ruling.entries.item_classes.empty() ||
         !std::ranges::includes(contracts::known_facts(input), ruling.entries.facts) ||
         contracts::decide(input).outcome == contracts::Outcome::needs_paper;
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

/// The same for a fact of the bill.
std::optional<BillDoubt> overridden_fact(const contracts::DecisionInput& input,
                                         const contracts::Ruling& ruling) {
  using contracts::Language;
  const contracts::FactValues stated = contracts::known_facts(input);
  for (const contracts::FactValue& entry : ruling.entries.facts) {
    if (contracts::find_fact(stated, entry.fact).value_or(entry.value) == entry.value) continue;
    return BillDoubt{
        "fact_overridden",
        fmt::format("录入的“{}”与账单不符，其他保险公司仍按账单核定。如账单有误，请医院更正账单",
                    contracts::fact_name(std::to_underlying(entry.fact), Language::zh)),
        fmt::format("the bill has another value for {}, on which other insurers decide; if that "
                    "value is wrong, ask the hospital for a corrected bill",
                    contracts::fact_name(std::to_underlying(entry.fact), Language::en))};
  }
  return std::nullopt;
}

/// An expense that replaces the computed one can have the effect of another class.
bool overrides_expense(const contracts::DecisionInput& input) {
  if (input.ruling->entries.expenses.empty()) return false;
  contracts::DecisionInput computed = input;
  computed.ruling->entries.expenses.clear();
  const contracts::Decision by_bill = contracts::decide(computed);
  const contracts::Decision ruled = contracts::decide(input);
  return by_bill.outcome == contracts::Outcome::payable &&
         (by_bill.granted() != ruled.granted() || by_bill.after != ruled.after);
}

}  // namespace

Result<RecordId> admit_supplement(const Services& services, const contracts::ClaimOfStay& own,
                                  BytesView content) {
  auto id = crypto::random_id<RecordId>();
  auto facts = decode<contracts::BillSupplement>(content);
  if (!facts || is_paper(*facts)) return id;
  facts->note = own.claim.encounter.hex();  // the note is no fact, and stays must not look alike
  const Salt hash = services.keys.keyed_hash("supplied facts", encode(*facts));
  std::copy(hash.bytes.begin() + kFactsHashAt, hash.bytes.end(), id.bytes.begin() + kFactsHashAt);
  const auto has_them = [&](const CompletedClaim& other) {
    return std::ranges::any_of(other.supplements, [&](const contracts::RecordRef& one) {
      return are_same_facts(one, {id, 1});
    });
  };
  if (std::ranges::all_of(completed_claims(services, own), has_them)) return id;
  return refuse(ApiCode::facts_elsewhere,
                "another insurer of this stay may have decided on other facts, and would not get "
                "these; nothing was stored. Have the hospital send a corrected bill with them");
}

bool may_facts_differ(const Services& services, const CaseFile& file,
                      const contracts::DecisionInput& input) {
  const bool has_facts = !std::ranges::all_of(file.supplements, is_paper);
  if (!has_facts && !input.ruling) return false;
  const std::vector<CompletedClaim> others = completed_claims(services, {file.id, file.claim});
  if (!input.ruling) {
    // The order counts: facts that contradict earlier ones are not applied.
    return std::ranges::any_of(others, [&](const CompletedClaim& other) {
      return other.ruled_at != TimeMs{} ||
             !std::ranges::equal(other.supplements, file.claim.supplements, are_same_facts);
    });
  }
  // This ruling keeps other programs from deciding on added facts, so only newer rulings matter.
  const TimeMs own = last_ruling(services, file.id, TimeMs{1});
  if (std::ranges::none_of(others, [&](const auto& other) { return other.ruled_at >= own; }))
    return false;
  contracts::DecisionInput unruled = input;
  unruled.ruling.reset();
  return has_facts || settles_facts(unruled, *input.ruling);
}

std::optional<BillDoubt> doubt_of_facts(const Services& services, const CaseFile& file,
                                        contracts::DecisionInput input) {
  const auto ruling = std::exchange(input.ruling, std::nullopt);
  if (!ruling || ruling->verdict != contracts::ReviewDecision::accept) return std::nullopt;
  if (auto doubt = overridden_class(input, *ruling)) return doubt;
  if (auto doubt = overridden_fact(input, *ruling)) return doubt;
  const bool may_differ = settles_facts(input, *ruling)
                              ? !completed_claims(services, {file.id, file.claim}).empty()
                              : may_facts_differ(services, file, input);
  if (!may_differ) return std::nullopt;
  return BillDoubt{
      "facts_elsewhere",
      "账单缺少医保类别、明细或就医情况，其他保险公司已收到补充材料或已人工核定，认定结果可能不同。"
      "请向医院核实。只有医院更正账单，各保险公司才会按同一内容重新核定",
      "the bill lacks facts, and another insurer has got a supplement or made a ruling "
      "that may differ; check with the hospital. Only a corrected bill reaches all insurers"};
}

void note_doubt_of_facts(const Services& services, const CaseFile& file,
                         const contracts::DecisionInput& input, const Commitment& decision) {
  if (input.ruling && (doubt_of_facts(services, file, input) || overrides_expense(input)))
    services.store.put(kDecisionsOnOtherFacts, decision, Mark());
}

}  // namespace baolian::node
