#include "sim/claims/policy_audit.h"

#include <algorithm>
#include <tuple>
#include <vector>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/products/figures.h"

namespace baolian::sim {
namespace {

using contracts::PolicyPhase;
using contracts::PolicyState;

template <typename State, typename Visit>
void for_each_state(const ledger::StateReader& state, std::string_view prefix, const Visit& visit) {
  ledger::for_each_row(state, as_bytes(prefix), [&](const ledger::KeyValue& row) {
    visit(BytesView(row.key).subspan(prefix.size(), Hash::kSize), decode<State>(row.value).value());
  });
}

/// Of a decision or a payout.
template <typename Lines>
GroupElement sum_of_payout(const Lines& lines, const GroupElement& kept,
                           const GroupElement& benefit) {
  GroupElement out = crypto::add(kept, benefit).value();
  for (const auto& line : lines) out = crypto::add(out, line.payout).value();
  return out;
}

}  // namespace

void PolicyAudit::learn(const ledger::OperationLeaf& leaf, TimeMs block_time) {
  if (!since_) since_ = block_time;
  const auto receipt = decode<ledger::Receipt>(leaf.receipt).value();
  const auto event = contracts::find_event<contracts::ClaimDecided>(receipt);
  const bool is_end = contracts::find_event<contracts::PoliciesEnded>(receipt).has_value();
  if (!is_end && (!event || !event->settled)) return;
  const auto operation = decode<ledger::Operation>(leaf.operation).value();
  if (is_end) {
    if (!operation.cosignatures.empty()) return;
    const auto end = contracts::content_of<contracts::PoliciesEnd>(operation).value();
    for (const auto& line : end.lines) ended_alone_.emplace_back(line.policy, block_time);
    return;
  }
  const auto content = contracts::content_of<contracts::ClaimsDecide>(operation).value();
  payouts_[{content.claim, content.number}] = {
      content.decision,
      sum_of_payout(content.lines, content.settlement->kept, content.settlement->benefit),
      event->settled->replaces};
}

bool PolicyAudit::has_overlap(const ledger::StateReader& state) const {
  std::map<std::pair<contracts::SubjectId, ProductId>, std::vector<PolicyState>> held;
  bool out = false;
  for_each_state<PolicyState>(state, "policy/", [&](BytesView, const PolicyState& one) {
    if (one.phase != PolicyPhase::active && one.phase != PolicyPhase::pending) return;
    auto& others = held[{one.subject, one.product}];
    for (const PolicyState& other : others) {
      const bool share_day = one.from_day <= other.to_day && other.from_day <= one.to_day;
      out = out || (share_day && (is_managed(one) || is_managed(other)));
    }
    others.push_back(one);
  });
  return out;
}

bool PolicyAudit::counts_agree(const ledger::StateReader& state,
                               std::int16_t utc_offset_minutes) const {
  struct Tally {
    std::int64_t uncounted = 0;  ///< policies less the chain's count
    /// The chain takes a policy from the day of the change to version 3 for a counted one.
    std::int64_t doubtful = 0;
  };
  std::map<std::tuple<ProductId, std::uint32_t, std::uint8_t>, Tally> tallies;
  const auto day_of = [&](TimeMs time) { return contracts::civil_day(time, utc_offset_minutes); };
  for_each_state<PolicyState>(state, "policy/", [&](BytesView, const PolicyState& one) {
    Tally& tally = tallies[{one.product, one.product_version, one.premium_class}];
    if (is_managed(one)) {
      if (one.phase == PolicyPhase::active) ++tally.uncounted;
    } else if (one.phase == PolicyPhase::lapsed && day_of(one.enrolled_at) == day_of(*since_)) {
      ++tally.doubtful;
    }
  });
  for_each_state<contracts::ProductPersons>(
      state, "product_persons/", [&](BytesView product, const contracts::ProductPersons& day) {
        for (const contracts::ClassCount& one : day.classes) {
          tallies[{ProductId::from(product), day.product_version, one.premium_class}].uncounted -=
              std::int64_t{one.paid} - one.cancelled;
        }
      });
  return std::ranges::all_of(tallies, [](const auto& one) {
    return one.second.uncounted >= 0 && one.second.uncounted <= one.second.doubtful;
  });
}

std::optional<GroupElement> PolicyAudit::sum_of_entries(const ledger::StateReader& state,
                                                        const Bytes& prefix) const {
  GroupElement out;
  bool is_known = true;
  ledger::for_each_row(state, prefix, [&](const ledger::KeyValue& row) {
    const BytesView rest = BytesView(row.key).subspan(prefix.size());
    const auto payout_of = [&](std::uint64_t number) {
      const auto found = payouts_.find(
          {ClaimId::from(rest.first(ClaimId::kSize)), static_cast<std::uint16_t>(number)});
      return found == payouts_.end() ? Payout{} : found->second;
    };
    const Payout added = payout_of(read_big_endian(rest.subspan(ClaimId::kSize, 2)));
    const Payout taken = payout_of(added.replaces);
    const auto entry = decode<contracts::ProductEntry>(row.value).value();
    is_known = is_known && entry.added == added.decision && entry.taken == taken.decision;
    out = crypto::subtract(crypto::add(out, added.whole).value(), taken.whole).value();
  });
  return is_known ? std::optional(out) : std::nullopt;
}

bool PolicyAudit::sums_agree(const ledger::StateReader& state) const {
  std::map<ProductId, GroupElement> left;
  bool out = true;
  for_each_state<contracts::ProductPayouts>(
      state, "product_payouts/", [&](BytesView id, const contracts::ProductPayouts& month) {
        const ProductId product = ProductId::from(id);
        const Bytes entries = contracts::keys::product_entries(product, month.month);
        out = out && sum_of_entries(state, entries) == month.sum;
        left[product] = crypto::add(left[product], month.sum).value();
      });
  for_each_state<contracts::PayoutState>(
      state, "payout/", [&](BytesView claim, const contracts::PayoutState& one) {
        const ClaimId id = ClaimId::from(claim);
        const auto signed_by = contracts::find_decision(state, id, one.number)->countersigning;
        if (signed_by != contracts::Countersigning::countersigned) return;
        GroupElement& sum = left[contracts::find_claim(state, id)->product];
        sum = crypto::subtract(sum, sum_of_payout(one.lines, one.kept, one.benefit)).value();
      });
  return out && std::ranges::all_of(left, [](const auto& one) { return one.second.is_zero(); });
}

bool PolicyAudit::ends_are_signed(const ledger::StateReader& state) const {
  return std::ranges::all_of(ended_alone_, [&](const std::pair<PolicyId, TimeMs>& end) {
    const PolicyState policy = contracts::find_policy(state, end.first).value();
    const auto sources =
        contracts::find_product(state, policy.product, policy.product_version)->premium_sources;
    if (sources == std::vector{contracts::PremiumSource::policyholder}) return true;
    if (policy.holds_its_days() || policy.life.ended_at != end.second) return false;
    const bool was_pending = is_managed(policy) && contracts::is_account(policy.premium_source) &&
                             !policy.life.debited_by;
    const TimeMs agreed = policy.consent.attested_at;
    return was_pending || (end.second >= policy.enrolled_at + contracts::kConsentWaitMs &&
                           (agreed == TimeMs{} || agreed >= end.second));
  });
}

bool PolicyAudit::has_borrowed_consent(const ledger::StateReader& state) const {
  bool out = false;
  for_each_state<contracts::ClaimState>(
      state, "claim/", [&](BytesView, const contracts::ClaimState& one) {
        if (one.consent == contracts::enrolment_consent(one.policy)) return;
        const PolicyState policy = contracts::find_policy(state, one.policy).value();
        const auto given =
            ledger::read_as<contracts::ConsentState>(state, contracts::keys::consent(one.consent));
        out = out || (one.filed_at > *since_ && (!given || given->given_at < policy.enrolled_at));
      });
  return out;
}

std::optional<std::string> PolicyAudit::check(const ledger::StateReader& state,
                                              std::int16_t utc_offset_minutes) const {
  if (!since_) return std::nullopt;
  if (has_overlap(state)) return "P1: two policies of a product hold the same day of a person";
  if (!counts_agree(state, utc_offset_minutes)) return "P2: the counts differ from the policies";
  if (!sums_agree(state)) return "P3: a month's sum differs from its decisions";
  if (!ends_are_signed(state)) return "P4: an insurer ended a policy without the needed signature";
  if (has_borrowed_consent(state)) return "P5: a claim rests on the consent of another policy";
  return std::nullopt;
}

}  // namespace baolian::sim
