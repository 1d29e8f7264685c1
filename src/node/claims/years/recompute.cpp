#include "node/claims/years/recompute.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "claims/decision_sums.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/payout.h"
#include "contracts/adjudication/policy_year.h"
#include "contracts/operations.h"
#include "core/assertion_scope.h"
#include "crypto/pedersen.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/years/stated_inputs.h"
#include "node/claims/years/stated_payers.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using contracts::ClaimsDecide;

bool opens_payout(const contracts::PayoutLine& line, const BalanceOpening& opening) {
  return claims::opens(line.payout, opening);
}

bool opens_balance(const contracts::PayoutLine& line, const BalanceOpening& opening) {
  const auto after = crypto::subtract(line.balance_before, line.payout);
  return after && claims::opens(*after, opening);
}

bool total_opens(const ClaimsDecide& content, const DecisionFile& file) {
  const auto total = claims::total_after(content);
  return total && file.total && claims::opens(*total, *file.total);
}

std::uint64_t sum(const std::vector<BalanceOpening>& openings) {
  std::uint64_t out = 0;
  for (const auto& opening : openings) out += opening.amount;
  return out;
}

bool has_posted_grant(const DecisionFile& file, const contracts::Decision& decided) {
  return file.settlement && file.settlement->facts.grant &&
         sum(file.payouts) + decided.benefit() == decided.granted() &&
         file.settlement->overpayment == decided.kept();
}

/// Whether the engine got the balances on which the lines build, and no higher earlier payouts.
bool has_true_balances(const CaseFile& file, const DecisionFile& decided) {
  const std::size_t count = decided.standings.size();
  const auto& reported = file.payload.openings.balances;
  if (decided.payouts.size() != count || decided.balances.size() != count ||
      reported.size() != count) {
    return false;
  }
  std::vector<contracts::InvoiceBalance> posted;
  for (std::size_t i = 0; i < count; ++i) {
    posted.push_back({decided.payouts[i].amount + decided.balances[i].amount});
    std::uint64_t whole = decided.standings[i].balance;
    for (const contracts::EarlierPayer& payer : file.settlement.earlier) {
      whole += std::min(payer.payouts[i], contracts::kExpenseMax);
    }
    if (whole > reported[i].amount) return false;
  }
  return std::ranges::is_permutation(posted, decided.standings);
}

/// Validators take any number of an engine. Without the block, the newest one is the upper bound.
bool is_engine_allowed(const Services& services, const ClaimsDecide& content,
                       std::uint16_t sealed) {
  const std::uint16_t highest = std::max(content.engine, sealed);
  bool out = highest <= contracts::kEngineVersionMax;
  const auto look = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
    const auto posted = contracts::content_of<ClaimsDecide>(operation);
    if (!posted || posted->number != content.number) return false;
    const contracts::Rules rules{services.chain.epoch_at(entry.height).protocol_version};
    // Product and bill choose between the engines that replay years.
    out = rules.replays_years ? out && (!content.settlement || sealed >= 5)
                              : highest <= contracts::engine_for(rules);
    return true;
  };
  find_entry(services.chain, {ledger::LogKind::claim, contracts::id_cast<Hash>(content.claim)},
             ClaimsDecide::kKind, look);
  return out;
}

/// Whether these are all that were brought for the decision's version of the bill before it. A
/// supplement answers a request for paper, and so belongs to the version of the preceding decision.
bool are_logged_supplements(const Services& services, const ClaimsDecide& content,
                            const std::vector<contracts::RecordRef>& stated) {
  const ledger::LogId log{ledger::LogKind::claim, contracts::id_cast<Hash>(content.claim)};
  // Only the recovery of openings gets here without the blocks: decisions_of() stops an audit.
  if (services.chain.first_log_index(log) > 0) return true;
  constexpr std::pair<std::uint64_t, std::uint32_t> kNever{UINT64_MAX, 0};
  auto first = kNever;
  auto own = kNever;
  const auto look = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
    const auto posted = contracts::content_of<ClaimsDecide>(operation);
    if (!posted || posted->payload_version != content.payload_version) return false;
    own = {entry.height.value, entry.operation};
    first = std::min(first, own);
    return posted->number == content.number;
  };
  find_entry(services.chain, log, ClaimsDecide::kKind, look);
  std::vector<contracts::RecordRef> logged;
  const auto add = [&](const ledger::LogEntry& entry, const ledger::Operation& operation) {
    const decltype(own) at{entry.height.value, entry.operation};
    const auto brought = contracts::content_of<contracts::ClaimsSupplement>(operation);
    if (brought && first < at && at < own) {
      logged.insert(logged.end(), brought->records.begin(), brought->records.end());
    }
    return at > own;
  };
  find_entry(services.chain, log, contracts::ClaimsSupplement::kKind, add);
  return stated == logged;
}

/// The engine copies the lines of the decision that it replaces.
bool fits_product(const contracts::Decision& standing, const contracts::Product& product) {
  const auto is_known = [&](const auto& one) {
    return product.find_liability(one.liability) != nullptr;
  };
  const auto is_possible = [&](const contracts::DecisionLine& line) {
    return is_known(line) && line.expense_before <= line.expense_after &&
           line.expense_after <= contracts::kExpenseMax;
  };
  return std::ranges::all_of(standing.lines, is_possible) &&
         (!standing.replacement || std::ranges::all_of(standing.replacement->kept, is_known));
}

/// The insurer wrote all of `input` but product and bill. Whatever else it makes the engine assume
/// wrongly must not end this node, neither here nor where the result is encoded or explained.
Result<contracts::Decision> decide_on_stated(const contracts::DecisionInput& input) {
  const core::AssertionScope scope;
  try {
    TRY(contracts::check_ruling(input));
    contracts::Decision out = contracts::decide(input);
    (void)encode(out);
    for (const auto language : {contracts::Language::zh, contracts::Language::en}) {
      (void)contracts::explain(input.product, input.payload, out, language);
    }
    return out;
  } catch (const core::AssertionFailed&) {
    return fail(Errc::bad_argument,
                "no decision can be computed from the values that the insurer has sealed");
  }
}

}  // namespace

std::vector<Recomputation::Check> check_openings(const PolicyId& policy,
                                                 const ClaimsDecide& content,
                                                 const KeptDecision& kept) {
  const DecisionFile& file = kept.file;
  const auto decided = decode<contracts::Decision>(file.decision);
  const auto opens_accumulator = [&](const auto& line, const AccumulatorOpening& opening) {
    return line.id == opening.id && line.after == accumulator_commitment(policy, opening);
  };
  const BalanceOpening part = file.settlement ? file.settlement->kept : BalanceOpening{};
  const BalanceOpening benefit = file.settlement ? file.settlement->benefit : BalanceOpening{};
  const contracts::Settlement posted = content.settlement.value_or(contracts::Settlement{});
  const bool has_grant = content.engine >= 5;
  const bool opens_others =
      (has_grant ? claims::opens_signed(posted.kept, part) : claims::opens(posted.kept, part)) &&
      claims::opens(posted.benefit, benefit);
  const bool is_grant_posted = !has_grant || (decided && has_posted_grant(file, *decided));
  return {{"the decision opens its commitment",
           decision_commitment(file.decision_salt, file.decision) == content.decision},
          {"the payouts open",
           opens_others && std::ranges::equal(content.lines, file.payouts, opens_payout)},
          {"their sum is what was decided",
           decided && is_grant_posted && (decided->engine >= 5) == has_grant &&
               benefit.amount == decided->benefit() &&
               sum(file.payouts) + benefit.amount + part.amount == decided->payable},
          {"the balances afterwards open",
           std::ranges::equal(content.lines, file.balances, opens_balance)},
          {"the policy's total afterwards opens", total_opens(content, file)},
          {"the accumulators afterwards open",
           std::ranges::equal(content.accumulators, file.accumulators, opens_accumulator)},
          {"the escrow is the one named", escrow_hash(kept.escrow) == content.escrow}};
}

Result<contracts::Decision> decide_again(const CaseFile& file, const KeptDecision& kept,
                                         const contracts::Decision& decided) {
  if (decided.engine > contracts::kEngineVersionMax) {
    return fail(Errc::unknown_version, "version " + std::to_string(decided.engine) +
                                           " of the engine made this decision, and this node's "
                                           "program is older; upgrade it to compute the payout");
  }
  if (kept.file.standings.size() != file.payload.invoices.size()) {
    return fail(Errc::bad_argument, "the insurer computed the decision from " +
                                        std::to_string(kept.file.standings.size()) +
                                        " invoices, and the bill has " +
                                        std::to_string(file.payload.invoices.size()) +
                                        ": it is not the decision about this bill");
  }
  contracts::DecisionInput input =
      file.input(kept.file.standings, decided.before, kept.file.ruling, decided.engine);
  // The division of the kept part depends on other claims, which a verifier does not open.
  if (decided.replacement) input.settlement.falls_last = decided.replacement->kept;
  // check_policy_year() compares this, like the sums before, with the year's other decisions.
  if (decided.engine >= 5) input.settlement.others_balance = decided.others_balance();
  input.settlement.paid_rise = decided.paid_rise();
  // The insurer wrote these, and the engine relies on them.
  if (input.settlement.standing && !fits_product(*input.settlement.standing, file.product)) {
    return fail(Errc::bad_argument,
                "the earlier decision that the insurer has sealed is none under this product");
  }
  for (const contracts::EarlierPayer& payer : input.settlement.earlier) {
    if (payer.payouts.size() == file.payload.invoices.size()) continue;
    return fail(Errc::bad_argument, "the payouts of an earlier payer are not those for this bill");
  }
  return decide_on_stated(input);
}

Result<std::vector<Recomputation::Check>> check_stated_facts(const Services& services,
                                                             const PublicContents& contents,
                                                             const CaseFile& file,
                                                             const ClaimsDecide& content,
                                                             const DecisionFile& decided) {
  std::vector<Recomputation::Check> out;
  TRY(const auto decision, decode<contracts::Decision>(decided.decision));
  if (!is_engine_allowed(services, content, decision.engine)) {
    out.push_back({"the protocol version of its block allows this engine", false});
  }
  if (!decided.settlement) return out;
  if (!are_logged_supplements(services, content, decided.settlement->supplements)) {
    out.push_back({"the supplements are those on the chain", false});
  }
  const contracts::SettlementFacts& facts = decided.settlement->facts;
  if (content.engine >= 5 && facts.grant) {
    const contracts::GrantFacts& grant = *facts.grant;
    out.push_back({"the bill's place in the year and its balances are as stated",
                   grant.claim == content.claim &&
                       grant.admitted_day == file.payload.admitted_day &&
                       grant.order == contracts::order_of(file.payload, file.claim.encounter) &&
                       has_true_balances(file, decided)});
    // A decision about money uses no other facts.
    if (facts.standing && (facts.returned > 0 || grant.cause.kind == contracts::CauseKind::money)) {
      return out;
    }
    TRY(const bool are_payers_right,
        do_earlier_payers_hold(services, contents, file, content, decided));
    out.push_back({"the earlier payers are those on the chain", are_payers_right});
    TRY(const bool is_map_right, does_map_hold(services, contents, file, content, decided));
    if (!is_map_right) out.push_back({"the code map is the one that was due", false});
  }
  TRY(bool are_right, do_terms_hold(services, contents, file, content, decided));
  if (!are_right && content.engine >= 5) {
    TRY(are_right, do_terms_hold_with_due_lists(services, contents, file, content, decided));
  }
  out.push_back({std::string(kTermsCheck), are_right});
  return out;
}

bool Recomputation::holds() const {
  return decided.payable == recomputed && std::ranges::all_of(checks, &Check::holds);
}

Result<Recomputation> recompute(const Services& services, const PublicContents& contents,
                                CaseFile file, const ClaimsDecide& content,
                                const contracts::MemberState* person) {
  TRY(const KeptDecision kept, services.openings.find(content.decision));
  TRY(const contracts::Decision decided, decode<contracts::Decision>(kept.file.decision));
  const bool is_newest = content.payload_version == file.claim.payload.version;
  TRY(file, case_as_decided(services, contents, std::move(file), kept.file, person));
  // check_stated_facts() checks that this map was due.
  if (!content.map.is_zero()) {
    TRY(file.map, contents.code_map(content.map, file.payload));
  }
  Recomputation out;
  TRY(const contracts::Decision again, decide_again(file, kept, decided));
  out.decided = decided;
  out.recomputed = again.payable;
  out.checks = check_openings(file.claim.policy, content, kept);
  out.checks.insert(out.checks.begin(), {"the engine decides the same to the last byte",
                                         encode(again) == kept.file.decision});
  // The state has the report of the newest version only.
  if (is_newest) {
    out.checks.insert(out.checks.begin(),
                      {"the bill is what was reported", file.differences.empty()});
  }
  TRY(const auto stated, check_stated_facts(services, contents, file, content, kept.file));
  out.checks.insert(out.checks.end(), stated.begin(), stated.end());
  std::tie(out.explanation_zh, out.explanation_en) =
      explanations(services, file, content.number, again, kept.file.ruling);
  return out;
}

}  // namespace baolian::node
