#include "node/claims/years/stated_payers.h"

#include <algorithm>
#include <map>

#include "claims/claim_rows.h"
#include "claims/cover_years.h"
#include "claims/decision_sums.h"
#include "crypto/pedersen.h"
#include "node/claims/common/term_facts.h"
#include "node/claims/years/recompute.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

struct PostedPayer {
  Hash product;
  contracts::PolicyState policy;  ///< at the audited decision
  std::uint32_t last_day_before;  ///< at its own; the audited one was computed between the two
  std::vector<contracts::PayoutLine> lines;
};

struct PostedPayers {
  /// With those that were open again, and so had no payout then.
  std::map<contracts::PayerPlace, PostedPayer> by_place;
  bool has_unopened = false;  ///< a last payout was voided, or is from before protocol version 3
};

Result<PostedPayers> find_posted_payers(const Services& services, const CaseFile& file,
                                        const contracts::ClaimsDecide& content) {
  const ledger::StateReader& state = services.state();
  const auto own = contracts::place_of(state, file.claim);
  const auto audited = contracts::find_decision(state, content.claim, content.number);
  const TimeMs time = audited ? audited->decided_at : services.clock();
  PostedPayers out;
  for (const auto& [id, claim] : claims::claims_of_stay(state, file.claim.encounter)) {
    out.has_unopened |= contracts::has_final_payout(state, id, claim);
    const auto place = contracts::place_of(state, claim);
    const auto policy = contracts::find_policy(state, claim.policy);
    const auto product = contracts::find_product(state, claim.product, claim.product_version);
    if (!own || !place || !policy || !product || !(*place < *own)) continue;
    TRY(const auto posted, decisions_of(services.chain, id));
    bool is_voided = false;
    for (const PostedDecision& one : posted) {
      const auto& settlement = one.content.settlement;
      if (!settlement || one.content.payload_version != content.payload_version ||
          settlement->sequence >= content.settlement->sequence) {
        continue;
      }
      // An uncountersigned payout holds the invoices, and a later payer needs its openings.
      is_voided = !contracts::find_decision(state, id, one.content.number);
      out.by_place[*place] = {
          product->content, claims::policy_as_of(state, claim.policy, *policy, time),
          claims::policy_as_of(state, claim.policy, *policy, one.at).to_day, one.content.lines};
    }
    out.has_unopened |= is_voided;
  }
  out.has_unopened |= out.by_place.size() >= contracts::kAmendedClaimsMax;
  return out;
}

/// As far as this node can open the lines. Their order is not that of the bill.
bool has_posted_lines(const Services& services, const PostedPayer& posted,
                      std::vector<std::uint64_t> stated) {
  for (const contracts::PayoutLine& line : posted.lines) {
    const auto opening = services.openings.sum(line.payout);
    if (!opening) continue;
    const auto found = std::ranges::find(stated, opening->amount);
    if (found == stated.end()) return false;
    stated.erase(found);
  }
  return true;
}

bool is_posted_payer(const Services& services, const PublicContents& contents, const CaseFile& file,
                     const PostedPayer& posted, const contracts::EarlierPayer& stated) {
  if (!has_posted_lines(services, posted, stated.payouts)) return false;
  if (!stated.product) return true;
  const contracts::TermFacts& terms = stated.terms;
  // An end or its correction may lie between the two decisions.
  const auto [earliest, latest] = std::minmax(posted.policy.to_day, posted.last_day_before);
  return stated.content == posted.product && stated.policy.from_day == posted.policy.from_day &&
         stated.policy.to_day >= earliest && stated.policy.to_day <= latest &&
         stated.policy.enrolled_day == 0 && !terms.is_pre_existing.has_value() &&
         terms.unbroken_from_day == as_earlier_payer(*stated.product, {}).unbroken_from_day &&
         do_public_terms_hold(services, contents, file, *stated.product, posted.policy, terms);
}

/// Returns false if this node lacks the contents too.
bool add_payers_product(const Services& services, const PublicContents& contents,
                        const CaseFile& file, const PostedPayer& posted,
                        contracts::EarlierPayer& payer) {
  const auto product = contents.product(posted.product);
  if (!product) return false;
  const auto terms =
      public_terms(services, contents, *product, posted.policy, file.payload, file.claim.reporter);
  if (!terms) return false;
  payer = {posted.product,
           {posted.policy.from_day, posted.policy.to_day, 0},
           payer.payouts,
           *product,
           as_earlier_payer(*product, *terms)};
  return true;
}

/// Whether `taken` and the stated payouts are all that the invoices had lost.
Result<bool> explains_balances(const CaseFile& file, const contracts::ClaimsDecide& content,
                               const DecisionFile& decided, GroupElement taken) {
  const auto& reported = file.payload.openings.balances;
  if (reported.size() != decided.standings.size() || reported.size() != content.lines.size())
    return false;
  for (std::size_t i = 0; i < reported.size(); ++i) {
    std::uint64_t whole = decided.standings[i].balance;
    for (const auto& payer : file.settlement.earlier) whole += payer.payouts[i];
    if (whole != reported[i].amount) return false;
    TRY(const GroupElement first, claims::sum_of(reported[i]));
    TRY(taken, crypto::add(taken, content.lines[i].balance_before));
    TRY(taken, crypto::subtract(taken, first));
  }
  return taken.is_zero();
}

}  // namespace

Result<bool> do_earlier_payers_hold(const Services& services, const PublicContents& contents,
                                    const CaseFile& file, const contracts::ClaimsDecide& content,
                                    const DecisionFile& decided) {
  if (!content.settlement) return false;
  TRY(const PostedPayers posted, find_posted_payers(services, file, content));
  std::vector<contracts::EarlierPayer> payers = file.settlement.earlier;
  if (posted.has_unopened && !payers.empty() && !payers.back().product) payers.pop_back();
  GroupElement taken;
  bool was_product_missing = false;
  auto next = posted.by_place.begin();
  for (contracts::EarlierPayer& payer : payers) {
    next = std::find_if(next, posted.by_place.end(), [&](const auto& one) {
      return is_posted_payer(services, contents, file, one.second, payer);
    });
    if (next == posted.by_place.end()) return false;
    for (const contracts::PayoutLine& line : next->second.lines) {
      TRY(taken, crypto::add(taken, line.payout));
    }
    if (!payer.product)
      was_product_missing |= add_payers_product(services, contents, file, next->second, payer);
    ++next;
  }
  if (posted.has_unopened) return true;
  TRY(const bool is_whole, explains_balances(file, content, decided, taken));
  if (!is_whole || !was_product_missing) return is_whole;
  // The insurer may have lacked a product, but that must not have cost the person anything.
  CaseFile known = file;
  known.settlement.earlier = std::move(payers);
  KeptDecision kept;
  kept.file = decided;
  TRY(const auto decision, decode<contracts::Decision>(decided.decision));
  const auto again = decide_again(known, kept, decision);
  return again && again->granted() <= decision.granted();
}

}  // namespace baolian::node
