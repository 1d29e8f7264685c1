#include "node/insurance/products/statistics.h"

#include <algorithm>
#include <functional>
#include <map>

#include "contracts/calendar.h"
#include "contracts/products/figures.h"
#include "node/claims/common/co_insurers.h"
#include "node/claims/common/public_contents.h"
#include "node/insurance/products/person_counts.h"
#include "node/insurance/products/statistics_api.h"
#include "node/runtime/api/resources.h"
#include "replica/chain_clock.h"

namespace baolian::node {
namespace {

using contracts::kPartsPerMillion;

/// Further names count as `other`: an insurer can report new ones every day.
constexpr std::uint32_t kStatisticsNamesMax = 5'000;

using PersonsByName = std::map<std::string, std::uint64_t>;

void count_under(PersonsByName& names, const std::string& name, std::uint64_t persons) {
  const bool has_room = names.size() < kStatisticsNamesMax || names.contains(name);
  names[has_room ? name : kOtherPersons] += persons;
}

void add_persons(const ledger::StateReader& state, std::uint32_t today,
                 v1::ProductStatistics& out) {
  PersonsByName counties;
  PersonsByName bands;
  std::map<std::uint32_t, v1::DayPersons> days;
  std::map<std::pair<std::uint32_t, std::uint8_t>, std::int64_t> classes;
  const auto add = [&](const ledger::KeyValue& row) {
    const auto one = decode<contracts::ProductPersons>(row.value);
    if (!one || (out.version && one->product_version != *out.version)) return;
    v1::DayPersons& day = days[one->day];
    for (const contracts::ClassCount& count : one->classes) {
      day.paid += count.paid;
      day.cancelled += count.cancelled;
      classes[{one->product_version, count.premium_class}] +=
          std::int64_t{count.paid} - std::int64_t{count.cancelled};
    }
    for (const contracts::PersonRow& reported : one->rows) {
      count_under(counties, reported.county, reported.persons);
      count_under(bands, reported.age_band, reported.persons);
    }
    if (!one->rows.empty() || one->paid() == 0) return;
    day.reported = false;
    out.not_reported += one->paid();
  };
  ledger::for_each_row(state, contracts::keys::product_persons(out.product), add);
  for (auto& [number, day] : days) {
    day.day = contracts::civil_date_text(number);
    out.cancelled += day.cancelled;
    if (!day.reported && number < today && !out.persons_not_reported_since) {
      out.persons_not_reported_since = day.day;
    }
    out.days.push_back(day);
  }
  for (const auto& [key, persons] : classes) {
    // A policy from the day of the change to version 3 can be cancelled without being counted.
    const auto insured = static_cast<std::uint64_t>(std::max<std::int64_t>(persons, 0));
    out.classes.push_back({.version = key.first, .id = key.second, .persons = insured});
    out.persons += insured;
  }
  for (const auto& [county, persons] : counties) out.counties.push_back({county, persons});
  std::ranges::stable_sort(out.counties, std::greater(), [](const v1::CountyPersons& one) {
    return one.county == kOtherPersons ? 0 : one.persons;
  });
  for (const auto& [band, persons] : bands) out.age_bands.push_back({band, persons});
}

void add_premiums(const ApiCall& call, v1::ProductStatistics& out) {
  std::uint32_t version = 0;
  std::vector<contracts::ProductClass> known;
  out.premium_fen = 0;
  for (v1::ClassPremium& one : out.classes) {
    if (std::exchange(version, one.version) != one.version) {
      const auto row = contracts::find_product(call.services.state(), out.product, version);
      const auto terms = call.node.contents.product(row ? row->content : Hash{});
      known = terms ? terms->classes() : std::vector<contracts::ProductClass>();
    }
    const auto found = std::ranges::find(known, one.id, &contracts::ProductClass::id);
    if (found != known.end()) {
      one.name = found->name;
      one.premium_each_fen = found->premium;
    }
    if (one.premium_each_fen) one.premium_fen = *one.premium_each_fen * one.persons;
    if (!one.premium_fen) out.premium_fen.reset();
    if (out.premium_fen) *out.premium_fen += *one.premium_fen;
  }
}

std::vector<v1::SharedPart> parts_of(const std::vector<CoInsurer>& sharers,
                                     const v1::ProductStatistics& product, std::uint64_t amount) {
  if (sharers.empty()) return {};
  std::vector<v1::SharedPart> out = {
      {product.insurer, product.insurer_name, kPartsPerMillion, amount}};
  for (const CoInsurer& one : sharers) {
    out.front().share -= one.share;
    out.front().amount_fen -= one.part_of(amount);
    out.push_back({one.institution, one.name, one.share, one.part_of(amount)});
  }
  return out;
}

void add_payouts(const ApiCall& call, const std::vector<contracts::ProductState>& versions,
                 std::uint32_t today, v1::ProductStatistics& out) {
  const Services& services = call.services;
  const auto sharers = co_insurers(services, call.node.contents, out.product);
  std::uint64_t unopened = 0;
  const auto add = [&](const ledger::KeyValue& row) {
    const auto one = decode<contracts::ProductPayouts>(row.value);
    if (!one) return;
    v1::MonthPayouts month{contracts::civil_month_text(one->month), one->payouts};
    if (one->opened_with != 0) {
      month.opened_with = contracts::civil_month_text(one->opened_with);
    } else if (one->month < contracts::civil_month(today)) {
      if (!out.payouts_not_opened_since) out.payouts_not_opened_since = month.month;
      unopened += one->payouts;
    }
    if (one->opened_with == one->month) {
      month.amount_fen = one->amount;
      if (sharers) month.parts = parts_of(*sharers, out, one->amount);
      out.paid_fen += one->amount;
    }
    out.months.push_back(std::move(month));
  };
  ledger::for_each_row(services.state(), contracts::keys::product_payouts(out.product), add);
  out.payouts_wait = out.payouts_not_opened_since && unopened < contracts::kFigureMin;
  // The payouts are those of all versions, so the premium of one gives no ratio.
  if (out.premium_fen.value_or(0) == 0 || (out.version && versions.size() > 1)) return;
  const double ratio = static_cast<double>(out.paid_fen) / static_cast<double>(*out.premium_fen);
  out.payout_ratio = static_cast<std::uint64_t>(std::min(ratio, 1e9) * kPartsPerMillion + 0.5);
}

Result<v1::ProductStatistics> show_statistics(const ApiCall& call,
                                              const v1::ShowStatistics::In& in) {
  const Services& services = call.services;
  v1::ProductStatistics out{.product = in.product};
  std::vector<contracts::ProductState> versions;
  for (std::uint32_t next = 1;; ++next) {
    auto one = contracts::find_product(services.state(), out.product, next);
    if (!one) break;
    versions.push_back(*std::move(one));
  }
  if (versions.empty()) return fail(Errc::not_found, "no such product");
  const std::uint64_t version = in.version.value_or(0);
  if (version > versions.size()) {
    return fail(Errc::not_found,
                "the product has the versions 1 to " + std::to_string(versions.size()));
  }
  if (version != 0) out.version = static_cast<std::uint32_t>(version);
  const contracts::ProductState& shown = version == 0 ? versions.back() : versions[version - 1];
  if (const auto terms = call.node.contents.product(shown.content)) out.name = terms->name;
  out.insurer = shown.insurer;
  out.insurer_name = institution_name(services.state(), shown.insurer);
  out.currency = services.genesis.currency;
  const std::uint32_t today = contracts::civil_day(expiry_base(services.chain, services.clock()),
                                                   services.genesis.utc_offset_minutes);
  add_persons(services.state(), today, out);
  add_premiums(call, out);
  add_payouts(call, versions, today, out);
  return out;
}

}  // namespace

std::vector<ApiRoute> statistics_routes() {
  return {v1::route<v1::ShowStatistics>(show_statistics)};
}

}  // namespace baolian::node
