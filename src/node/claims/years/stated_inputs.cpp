#include "node/claims/years/stated_inputs.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "core/normalized_text.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/years/recompute.h"

namespace baolian::node {
namespace {

/// A new input of the engine does not compile here. Give it a check, or a row in the table "What
/// the insurer only states" of docs/spec/payouts.md.
[[maybe_unused]] void name_audited_inputs(const contracts::DecisionInput& input,
                                          const contracts::GrantFacts& of_grant) {
  [[maybe_unused]] const auto& [product, policy, accumulators, payload, supplements, invoices, map,
                                ruling, engine, settlement] = input;
  [[maybe_unused]] const auto& [from_day, to_day, enrolled_day] = policy;
  [[maybe_unused]] const auto& [earlier, standing, is_corrected, available, returned, is_confirmed,
                                restored, terms, falls_last, grant, year, others_balance,
                                paid_rise] = settlement;
  [[maybe_unused]] const auto& [premium_class, unbroken_from_day, earlier_policies, is_pre_existing,
                                lists, reporter, reporter_name] = terms;
  [[maybe_unused]] const auto& [claim, cause, order, admitted_day, policies, stay_expenses,
                                has_other_cover, owes_letter, is_wrong_person, family] = of_grant;
}

/// An expense below the deductible grants nothing, but counts for the next bill.
Result<bool> gives_no_more(const CaseFile& established, const DecisionFile& decided) {
  const auto expense = [](const contracts::Decision& one) {
    std::uint64_t out = 0;
    for (const auto& line : one.lines) out += line.expense_after - line.expense_before;
    return out;
  };
  KeptDecision kept;
  kept.file = decided;
  TRY(const auto stated, decode<contracts::Decision>(decided.decision));
  const auto again = decide_again(established, kept, stated);
  return again && again->outcome == stated.outcome && again->granted() <= stated.granted() &&
         expense(*again) <= expense(stated);
}

/// A corrected bill can have the same items in other places.
bool is_carried_from(contracts::Ruling source, contracts::Ruling stated, bool is_same_bill) {
  const auto forget_places = [](auto& entries) {
    for (auto& one : entries) one.item = 0;
    std::ranges::sort(entries);
  };
  if (!is_same_bill) {
    if (source.verdict != contracts::ReviewDecision::accept) return false;
    for (contracts::Ruling* one : {&source, &stated}) {
      forget_places(one->entries.item_classes);
      forget_places(one->entries.refused_items);
    }
  }
  return source.verdict == stated.verdict && source.reason == stated.reason &&
         source.entries == stated.entries;
}

bool states_pre_existing(const DecisionFile& file) {
  return file.settlement && file.settlement->facts.terms.is_pre_existing.value_or(false);
}

}  // namespace

Hash due_map(const Services& services, const PublicContents& contents,
             const contracts::ClaimPayload& bill, const Hash& stated, TimeMs from, TimeMs to) {
  std::array<std::set<std::string>, 2> first_and_further;
  for (const auto& one : bill.diagnoses) first_and_further[0].insert(normalized(one.system));
  for (const auto& one : bill.additions.diagnosis_codes) {
    first_and_further[1].insert(normalized(one.system));
  }
  const auto maps = published_maps(services);
  for (const std::set<std::string>& systems : first_and_further) {
    for (const auto& one : maps) {
      const bool is_due = one.published_at + kMapOnItsWayMs < from;
      if (one.published_at > to || (!is_due && one.content != stated)) continue;
      const auto system = contents.source_system(one.content);
      if (system && systems.contains(normalized(*system)) && contents.indexed_map(one.content)) {
        return one.content;
      }
    }
  }
  return {};
}

Result<bool> does_map_hold(const Services& services, const PublicContents& contents,
                           const CaseFile& file, const contracts::ClaimsDecide& content,
                           const DecisionFile& decided) {
  const auto posted = decisions_of(services.chain, content.claim);
  // Only the recovery of openings gets here without the blocks: decisions_of() stops an audit.
  if (!posted) return true;
  // A decision can wait days for signatures, but its number shows after which one it was computed.
  TimeMs from = file.claim.filed_at;
  TimeMs to{UINT64_MAX};
  for (const PostedDecision& one : *posted) {
    if (one.content.number < content.number) from = one.at;
    if (one.content.number == content.number) to = one.at;
  }
  const Hash due = due_map(services, contents, file.payload, content.map, from, to);
  if (due == content.map) return true;
  CaseFile established = file;
  established.map.reset();
  if (!due.is_zero()) {
    TRY(established.map, contents.code_map(due, file.payload));
  }
  return gives_no_more(established, decided);
}

Result<bool> do_terms_hold_with_due_lists(const Services& services, const PublicContents& contents,
                                          CaseFile file, const contracts::ClaimsDecide& content,
                                          DecisionFile decided) {
  const auto policy = contracts::find_policy(services.state(), file.claim.policy);
  if (!policy || !decided.settlement) return false;
  const auto due =
      public_terms(services, contents, file.product, *policy, file.payload, file.claim.reporter);
  if (!due) return false;
  decided.settlement->facts.terms.lists = file.settlement.terms.lists = due->lists;
  TRY(const bool are_right, do_terms_hold(services, contents, file, content, decided));
  if (!are_right) return false;
  return gives_no_more(file, decided);
}

Result<bool> is_ruling_signed(const Services& services, const AuditSources& sources,
                              const contracts::ClaimState& claim,
                              const std::vector<PostedDecision>& decided,
                              const PostedDecision& own) {
  if (!own.adjusters.empty()) return true;
  const ClaimId& id = own.content.claim;
  TRY(const KeptDecision kept, sources.decision(claim, own.content));
  const DecisionFile& stated = kept.file;
  bool lacks_ruling = stated.ruling.has_value();
  bool lacks_history = states_pre_existing(stated);
  if (stated.settlement) {
    const auto& answer = stated.settlement->history;
    if (answer && answer->is_pre_existing && is_signed_by_bureau(services, id, *answer)) {
      lacks_history = false;
    }
  }
  for (auto one = decided.rbegin(); one != decided.rend() && (lacks_ruling || lacks_history);
       ++one) {
    if (one->content.number >= own.content.number || one->adjusters.empty()) continue;
    TRY(const KeptDecision source, sources.decision(claim, one->content));
    const bool is_same_bill = one->content.payload_version == own.content.payload_version;
    if (stated.ruling && source.file.ruling &&
        is_carried_from(*source.file.ruling, *stated.ruling, is_same_bill)) {
      lacks_ruling = false;
    }
    if (states_pre_existing(source.file)) lacks_history = false;
    // A ruling ends the earlier ones, unless it was voided or may have upheld the expense.
    const auto decision = decode<contracts::Decision>(source.file.decision);
    if (decision && decision->engine >= 5 && !decision->ignores_ruling() &&
        contracts::find_decision(services.state(), id, one->content.number)) {
      break;
    }
  }
  return !lacks_ruling && !lacks_history;
}

}  // namespace baolian::node
