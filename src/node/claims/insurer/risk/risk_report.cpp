/// The month's report: the flags that were opened in it, with their results of today.
#include <algorithm>
#include <functional>
#include <map>

#include "contracts/calendar.h"
#include "node/claims/insurer/risk/risk_api.h"
#include "node/claims/insurer/risk/risk_routes.h"
#include "node/risk/flags.h"
#include "node/runtime/base/services.h"

namespace baolian::node {
namespace {

class FlagTally {
 public:
  void add(const Flag& flag) {
    ++counts_.flags;
    if (flag.is_stop) ++counts_.stops;
    if (flag.state == FlagState::open) ++counts_.open;
    if (flag.state == FlagState::confirmed) ++counts_.confirmed;
    if (flag.state == FlagState::unfounded) ++counts_.unfounded;
    if (flag.state == FlagState::unfounded && flag.staff && !flag.closed_by) ++withdrawn_;
    if (flag.bill && flag.bill->saved > 0) {
      std::uint64_t& saved = saved_[flag.bill->stay];
      saved = std::max(saved, flag.bill->saved);
    }
  }

  v1::FlagCounts counts() const {
    v1::FlagCounts out = counts_;
    for (const auto& stay : saved_) out.saved_fen += stay.second;
    const std::uint64_t closed = out.confirmed + out.unfounded - withdrawn_;
    if (closed > 0) out.confirmed_percent = (100 * out.confirmed + closed / 2) / closed;
    return out;
  }

 private:
  v1::FlagCounts counts_;
  std::uint64_t withdrawn_ = 0;                 ///< flags that the node closed without a review
  std::map<EncounterId, std::uint64_t> saved_;  ///< two stops of a stay saved the same money
};

Result<std::uint32_t> month_of_risk_report(const Services& services,
                                           const std::optional<std::string>& text) {
  if (!text) {
    return contracts::civil_month(
        contracts::civil_day(services.clock(), services.genesis.utc_offset_minutes));
  }
  const auto day = v1::day_of(*text + "-01", "month");
  if (!day) return fail(Errc::bad_argument, "'month' must be a month such as 2026-12");
  return contracts::civil_month(*day);
}

TimeMs start_of_report_month(const Services& services, std::uint32_t month) {
  const std::int64_t minutes = std::int64_t{contracts::first_day_of_month(month)} * 24 * 60 -
                               services.genesis.utc_offset_minutes;
  return {static_cast<std::uint64_t>(std::max<std::int64_t>(minutes, 0)) * 60'000};
}

/// Returns for each rule how many bills it could not check.
Result<std::map<std::string, std::uint64_t>> count_checked_stays(const LocalStore& store,
                                                                 std::uint32_t month,
                                                                 v1::GetRiskReport::Out& out) {
  std::map<std::string, std::uint64_t> by_rule;
  for (std::pair after(CheckMonth{month}, EncounterId{});;) {
    TRY(const auto rows, store.scan(kCheckedStays, after, 1024));
    if (rows.empty()) return by_rule;
    for (const auto& row : rows) {
      if (row.key.first.value != month) return by_rule;
      ++out.bills;
      if (row.value.is_duplicate) ++out.duplicates;
      if (!row.value.not_checked.empty()) ++out.not_checked;
      for (const std::string& rule : row.value.not_checked) ++by_rule[rule];
    }
    after = rows.back().key;
  }
}

Result<v1::GetRiskReport::Out> get_risk_report(const ApiCall& call,
                                               const v1::GetRiskReport::In& in) {
  const Services& services = call.services;
  TRY(const std::uint32_t month, month_of_risk_report(services, in.month));
  FlagTally total;
  std::map<std::string, FlagTally> rules;
  std::map<InstitutionId, FlagTally> hospitals;
  std::map<std::optional<MemberId>, FlagTally> members;
  const auto count = [&](const Flag& flag) {
    total.add(flag);
    rules[flag.rule].add(flag);
    if (flag.bill) hospitals[flag.bill->hospital].add(flag);
    if (flag.state != FlagState::open) members[flag.closed_by].add(flag);
    return false;
  };
  TRY(services.flags.find_opened(start_of_report_month(services, month),
                                 start_of_report_month(services, month + 1), count));
  v1::GetRiskReport::Out out{.month = contracts::civil_month_text(month),
                             .currency = services.genesis.currency,
                             .total = total.counts()};
  TRY(auto not_checked, count_checked_stays(services.store, month, out));
  for (const auto& one : not_checked) rules.try_emplace(one.first);
  for (const auto& [id, tally] : rules)
    out.by_rule.push_back({id, tally.counts(), not_checked[id]});
  for (const auto& [id, tally] : hospitals) {
    out.by_hospital.push_back({id, institution_name(services.state(), id), tally.counts()});
  }
  for (const auto& [id, tally] : members) {
    out.by_member.push_back({id, id ? member_name_or_digits(services, *id) : "", tally.counts()});
  }
  const auto flags_of_row = [](const auto& row) { return row.counts.flags; };
  std::ranges::stable_sort(out.by_rule, std::greater(), flags_of_row);
  std::ranges::stable_sort(out.by_hospital, std::greater(), flags_of_row);
  std::ranges::stable_sort(out.by_member, std::greater(), flags_of_row);
  const std::uint32_t end = contracts::first_day_of_month(month + 1);
  for (std::uint32_t day = contracts::first_day_of_month(month); day < end; ++day) {
    if (services.store.has(kDaysWithoutBlocks, {day})) {
      out.days_without_blocks.push_back(contracts::civil_date_text(day));
    }
  }
  return out;
}

}  // namespace

ApiRoute risk_report_route() { return v1::route<v1::GetRiskReport>(get_risk_report); }

}  // namespace baolian::node
