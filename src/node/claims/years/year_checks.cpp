#include "node/claims/years/year_checks.h"

#include <algorithm>
#include <utility>

#include "contracts/operations.h"
#include "core/assertion_scope.h"
#include "formats/fhir/money.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/years/stated_inputs.h"

namespace baolian::node {
namespace {

/// Nothing that the insurer has sealed may end this node.
template <typename Replay>
auto replay_guarded(const Replay& replay) -> decltype(replay()) {
  const core::AssertionScope scope;
  try {
    return replay();
  } catch (const core::AssertionFailed&) {
    return fail(Errc::bad_argument, "the insurer has sealed values that cannot be replayed");
  }
}

/// Only the bill tells what other days of cover mean, so this is known for the audited claim alone.
Result<std::optional<claims::OutdatedGrant>> grant_by_present_cover(
    const PublicContents& contents, const claims::CoverPeriods& periods, CaseFile file,
    const KeptDecision& kept) {
  std::optional<claims::OutdatedGrant> out;
  const auto own = std::ranges::find(periods, file.claim.policy, &claims::CoverPeriod::id);
  auto supplements = std::exchange(file.supplements, {});
  TRY(take_decided_facts(contents, kept.file, file));
  if (own == periods.end() || !file.settlement.grant) return out;
  // The list of one version only grows, and check_stated_facts() checks the stated one.
  supplements.resize(file.claim.supplements.size());
  file.supplements = std::move(supplements);
  TRY(const auto content, decode<contracts::ClaimsDecide>(kept.file.content));
  if (!content.map.is_zero()) {
    TRY(file.map, contents.code_map(content.map, file.payload));
  }
  Policies all;
  for (const claims::CoverPeriod& one : periods) all.emplace_back(one.id, one.policy);
  file.settlement.terms.unbroken_from_day = 0;
  file.settlement.terms.earlier_policies.clear();
  add_unbroken_cover(file.product, own->policy, all, file.settlement.terms);
  file.policy.to_day = own->policy.last_covered_day();
  file.settlement.grant->has_other_cover =
      claims::has_other_cover(periods, own->id, file.payload.discharged_day);
  TRY(const auto decided, decode<contracts::Decision>(kept.file.decision));
  TRY(const contracts::Decision now, decide_again(file, kept, decided));
  if (now.outcome != contracts::Outcome::payable || now.granted() != decided.granted()) {
    out = claims::OutdatedGrant{file.id, decided.granted(), now.granted()};
  }
  return out;
}

/// What keeps_grant() tells the insurer, from its receipts.
bool has_insurer_destroyed_bill(const ledger::StateReader& state, const ClaimId& id) {
  const auto claim = contracts::find_claim(state, id);
  if (!claim) return false;
  const auto is_destroyed = [&, insurer = claim->insurer()](const contracts::RecordRef& one) {
    const auto receipt = contracts::find_erasure(state, one.record, insurer);
    return receipt && receipt->is_destroyed();
  };
  return is_destroyed(claim->payload) || std::ranges::any_of(claim->supplements, is_destroyed);
}

void add_outdated(const Services& services, const std::vector<claims::OutdatedGrant>& outdated,
                  std::vector<Recomputation::Check>& out) {
  const std::string what = "the year's grants are those of today's replay";
  const auto money = [&](std::uint64_t amount) {
    return fhir::format_money(amount, services.genesis.minor_digits, services.genesis.currency);
  };
  if (outdated.empty()) out.push_back({what, true});
  for (const claims::OutdatedGrant& one : outdated) {
    std::string name = one.is_set_off ? "today's balance justifies the set-off" : what;
    const bool is_final = !one.is_set_off && one.standing != one.replayed &&
                          has_insurer_destroyed_bill(services.state(), one.claim);
    const bool is_higher = one.standing > one.replayed;
    if (is_final) {
      name = is_higher ? "a claim whose bill is destroyed keeps its higher grant"
                       : "no claim whose bill is destroyed is underpaid";
    }
    out.push_back({name + ": " + one.claim.hex().substr(0, 12) + ", " + money(one.standing) +
                       " → " + money(one.replayed),
                   is_final && (is_higher || one.is_rise_paid)});
  }
}

Result<void> add_year_checks(const Services& services, const PublicContents& contents,
                             const AuditSources& sources, const CaseFile& file,
                             const std::vector<PostedDecision>& decided, YearChecks& out) {
  TRY(const claims::CoverHistory history, read_cover_history(services, contents, sources, file));
  std::uint16_t last_on_bill = 0;
  for (const claims::AuditedDecision& one : history.decisions) {
    if (one.bill.claim != file.id || !out.contains(one.number)) continue;
    TRY(const auto verdict, replay_guarded([&] { return claims::audit_decision(history, one); }));
    out[one.number] = {{"it builds on the decision that stood", verdict.replaced},
                       {"the grant is its step in the year's replay", verdict.grant},
                       {"set-off and paid amount follow from the year", verdict.set_off},
                       {"the overpayment follows from the year", verdict.overpayment},
                       {"the cause is true", verdict.cause}};
    if (one.bill.decision.cause() == contracts::CauseKind::money) continue;
    last_on_bill = one.number;
    for (const PostedDecision& posted : decided) {
      if (posted.content.number != one.number || posted.content.engine < 5) continue;
      TRY(const bool is_signed, is_ruling_signed(services, sources, file.claim, decided, posted));
      if (!is_signed) out[one.number].push_back({"adjusters have signed the ruling", false});
    }
  }
  for (auto& [number, checks] : out) {
    if (history.unopened.contains({file.id, number})) checks = {{"the payouts open", false}};
  }
  TRY(auto outdated,
      replay_guarded([&] { return claims::outdated_grants(history, file.claim.policy); }));
  const bool is_named = std::ranges::count(outdated, file.id, &claims::OutdatedGrant::claim) > 0;
  for (const PostedDecision& one : decided) {
    if (is_named || one.content.number != last_on_bill) continue;
    if (one.content.payload_version != file.claim.payload.version) continue;
    TRY(const KeptDecision kept, sources.decision(file.claim, one.content));
    TRY(const auto own, grant_by_present_cover(contents, history.periods, file, kept));
    if (own) outdated.push_back(*own);
  }
  add_outdated(services, outdated, out.rbegin()->second);
  return ok();
}

}  // namespace

YearChecks check_policy_year(const Services& services, const PublicContents& contents,
                             const AuditSources& sources, const CaseFile& file,
                             const std::vector<PostedDecision>& decided) {
  YearChecks out;
  if (decided.empty()) return out;
  // By the rules of its block, because validators take any number of an engine.
  const auto add = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
    const auto content = contracts::content_of<contracts::ClaimsDecide>(operation);
    const contracts::Rules rules{services.chain.epoch_at(entry.height).protocol_version};
    if (content && content->settlement && content->number <= decided.back().content.number &&
        (rules.replays_years || content->engine >= 5)) {
      out[content->number] = {};
    }
    return false;
  };
  find_entry(services.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(file.id)},
             contracts::ClaimsDecide::kKind, add);
  if (out.empty()) return out;
  const auto added = add_year_checks(services, contents, sources, file, decided, out);
  if (added) return out;
  for (auto& [number, checks] : out) {
    checks.push_back({"the whole policy year can be opened: " + added.error().context, false});
  }
  return out;
}

}  // namespace baolian::node
