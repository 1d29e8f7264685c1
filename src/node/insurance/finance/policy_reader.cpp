#include <algorithm>
#include <tuple>

#include "claims/cover_years.h"
#include "node/insurance/finance/gathering.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/runtime/store/policy_life.h"
#include "node/runtime/store/posted_openings.h"

namespace baolian::node::finance {
namespace {

using contracts::PolicyState;

Bytes prefix_before_id(Bytes key) {
  key.resize(key.size() - PolicyId::kSize);
  return key;
}

/// The chain may have refused opening balances. It took those on which the policy's total builds.
Result<bool> began_with(const Services& services, const PolicyId& policy,
                        const GroupElement& total) {
  if (claims::total_of(services.state(), policy) == total) return true;
  TRY(const auto ids, services.store.keys_of(kClaimsOfPolicies, {policy}));
  for (const auto& [key, id] : ids) {
    const auto claim = contracts::find_claim(services.state(), id);
    for (std::uint16_t number = 1; claim && number < claim->next_decision; ++number) {
      const auto kept = find_posted(services.store, services.state(), id, number);
      const auto content = decode<contracts::ClaimsDecide>(kept ? kept->file.content : Bytes());
      if (content && content->total_before == total) return true;
    }
  }
  return false;
}

class PolicyReader {
 public:
  PolicyReader(const Services& services, const PublicContents& contents, std::uint32_t first,
               std::uint32_t last)
      : services_(services), contents_(contents), first_(first) {
    for (std::uint32_t month = first; month <= last; ++month) months_.emplace_back(month);
  }

  /// Few policies have these rows, so reading them first saves look-ups for all others.
  Result<void> read_exceptions() {
    const Bytes ends = prefix_before_id(contracts::keys::policy_ends({}));
    ledger::for_each_row(services_.state(), ends, [&](const ledger::KeyValue& row) {
      changed_.insert(PolicyId::from(BytesView(row.key).subspan(ends.size(), PolicyId::kSize)));
    });
    TRY(repeated_, services_.store.keys(kRepeatedPolicies, std::nullopt, LocalStore::kAllRows));
    TRY(const auto rows, services_.store.scan(kOpeningTotals, std::nullopt, LocalStore::kAllRows));
    for (const auto& [key, opening] : rows) {
      TRY(const bool is_taken, began_with(services_, key.first, key.second));
      if (is_taken) openings_[key.first] = opening.amount;
    }
    return ok();
  }

  Result<void> add(const PolicyId& id, const PolicyState& policy) {
    if (policy.insurer() != services_.self || std::ranges::binary_search(repeated_, id))
      return ok();
    Cover cover{policy.product, {}, policy.from_day, policy.to_day, policy.to_day};
    TRY(cover.premium, premium_of(policy));
    if (const auto found = openings_.find(id); found != openings_.end())
      cover.opening = found->second;
    const auto enrolled = static_cast<std::uint32_t>(month_at(services_, policy.enrolled_at).value);
    if (policy.life.ended_at != TimeMs{} || changed_.contains(id)) {
      add_changed(id, policy, cover, enrolled);
    } else if (policy.phase == contracts::PolicyPhase::active) {
      const auto [group, is_new] = groups_.try_emplace(
          {enrolled, cover.from_day, cover.last_day, cover.premium, cover.product}, cover);
      if (is_new) return ok();
      ++group->second.policies;
      group->second.opening += cover.opening;
    }
    return ok();
  }

  std::vector<EarnedPremiums> finish() {
    for (const auto& [terms, cover] : groups_) {
      for (std::size_t i = std::max(std::get<0>(terms), first_) - first_; i < months_.size(); ++i)
        months_[i].add(cover);
    }
    return std::move(months_);
  }

 private:
  Result<std::optional<std::uint64_t>> premium_of(const PolicyState& policy) {
    const auto [classes, is_new] = classes_.try_emplace({policy.product, policy.product_version});
    if (is_new) {
      const auto row =
          contracts::find_product(services_.state(), policy.product, policy.product_version);
      if (row && !row->content.is_zero()) {
        TRY(const contracts::Product terms, contents_.product(row->content));
        classes->second = terms.classes();
      }
    }
    const auto own =
        std::ranges::find(classes->second, policy.premium_class, &contracts::ProductClass::id);
    return own == classes->second.end() ? std::nullopt : own->premium;
  }

  void add_changed(const PolicyId& id, const PolicyState& policy, Cover cover,
                   std::uint32_t enrolled) {
    const claims::CoverPeriod period = claims::cover_period(services_.state(), id, policy);
    cover.agreed_last_day = period.agreed_last_day;
    for (std::uint32_t month = std::max(enrolled, first_); month - first_ < months_.size();
         ++month) {
      const TimeMs last{end_of(services_, month).value - 1};
      const PolicyState then = period.changed_at() <= last
                                   ? policy
                                   : claims::policy_as_of(services_.state(), id, policy, last);
      // An end from before protocol version 4 has left only its time.
      const bool ends_later = then.life.ended_at > last;
      cover.last_day = ends_later ? period.agreed_last_day : then.to_day;
      if (ends_later || then.phase == contracts::PolicyPhase::active)
        months_[month - first_].add(cover);
    }
  }

  /// The month of the enrolment, first and last day, premium and product.
  using Terms = std::tuple<std::uint32_t, std::uint32_t, std::uint32_t,
                           std::optional<std::uint64_t>, ProductId>;

  const Services& services_;
  const PublicContents& contents_;
  const std::uint32_t first_;
  std::vector<EarnedPremiums> months_;
  std::set<PolicyId> changed_;
  std::vector<PolicyId> repeated_;  ///< ascending
  std::map<PolicyId, std::uint64_t> openings_;
  std::map<std::pair<ProductId, std::uint32_t>, std::vector<contracts::ProductClass>> classes_;
  std::map<Terms, Cover> groups_;
};

}  // namespace

Result<std::vector<EarnedPremiums>> earned_premiums(const Services& services,
                                                    const PublicContents& contents,
                                                    std::uint32_t first, std::uint32_t last,
                                                    const Step& step) {
  PolicyReader reader(services, contents, first, last);
  TRY(reader.read_exceptions());
  std::size_t done = 0;
  const auto add = [&](const ledger::KeyValue& row) -> Result<void> {
    TRY(step("policies", done++, 0));
    TRY(const PolicyState policy, decode<PolicyState>(row.value));
    return reader.add(contracts::keys::last_id<PolicyId>(row.key), policy);
  };
  Result<void> added;
  ledger::find_row(services.state(), prefix_before_id(contracts::keys::policy({})),
                   [&](const ledger::KeyValue& row) {
                     added = add(row);
                     return !added;
                   });
  TRY(added);
  return reader.finish();
}

}  // namespace baolian::node::finance
