#include "node/insurance/pricing/simulation.h"

#include <algorithm>
#include <array>
#include <set>

#include "contracts/adjudication/rules.h"
#include "contracts/calendar.h"
#include "node/insurance/pricing/simulated_policies.h"
#include "node/insurance/pricing/warnings.h"

namespace baolian::node::pricing {
namespace {

using contracts::add_limited;

constexpr std::array<unsigned, 4> kNextAgeBands = {18, 45, 60, 75};
constexpr std::array<const char*, 6> kAgeBandNames = {"0-17",  "18-44", "45-59",
                                                      "60-74", "75+",   "unknown"};
constexpr std::array<std::uint64_t, 3> kSizeLimits = {1'000, 10'000, 100'000};  ///< whole units

/// Persons and their payouts, without weight.
struct Paid {
  std::uint64_t persons = 0;
  std::uint64_t persons_paid = 0;
  std::uint64_t sum = 0;

  void add(std::uint64_t payout) { add(Paid{1, payout > 0 ? 1U : 0U, payout}); }
  void add(const Paid& other, std::uint64_t times = 1) {
    persons += times * other.persons;
    persons_paid += times * other.persons_paid;
    sum = add_limited(sum, scaled(other.sum, times, 1));
  }
};

/// What one thread has found for one design.
struct Tally {
  BillCounts bills;
  Paid accepted;
  Paid declined;
  std::map<std::size_t, Paid> by_age;
  std::map<std::size_t, Paid> by_size;
  std::map<std::size_t, Paid> by_liability;
  std::map<std::uint32_t, std::uint32_t> last_days;  ///< of the policy years, by their first day

  void add(const Tally& other, std::uint64_t times = 1) {
    bills.adjuster += times * other.bills.adjuster;
    bills.uninsured += times * other.bills.uninsured;
    bills.waiting += times * other.bills.waiting;
    for (const auto& [code, count] : other.bills.reasons) bills.reasons[code] += times * count;
    bills.missing_facts.insert(other.bills.missing_facts.begin(), other.bills.missing_facts.end());
    accepted.add(other.accepted, times);
    declined.add(other.declined, times);
    for (const auto rows : {&Tally::by_age, &Tally::by_size, &Tally::by_liability}) {
      for (const auto& [row, paid] : other.*rows) (this->*rows)[row].add(paid, times);
    }
    last_days.insert(other.last_days.begin(), other.last_days.end());
  }
};

std::uint64_t size_limit(const contracts::Product& product, std::size_t row) {
  std::uint64_t out = kSizeLimits[row];
  for (unsigned digit = 0; digit < product.minor_digits; ++digit) out *= 10;
  return out;
}

void count_policy(const contracts::Product& product, const SimulatedPolicy& policy, Tally& tally) {
  tally.last_days[policy.days.from_day] = policy.days.to_day;
  if (!policy.premium_class) return;
  const std::uint64_t paid = policy.accepted.total_paid;
  tally.accepted.add(paid);
  tally.declined.add(policy.declined ? policy.declined->total_paid : paid);
  std::size_t band = policy.age ? 0 : kAgeBandNames.size() - 1;
  while (policy.age && band < kNextAgeBands.size() && *policy.age >= kNextAgeBands[band]) ++band;
  tally.by_age[band].add(paid);
  std::size_t size = 0;
  while (size < kSizeLimits.size() && paid > size_limit(product, size)) ++size;
  tally.by_size[size].add(paid);
  for (const contracts::Liability& one : product.liabilities) {
    tally.by_liability[one.id].add(policy.accepted.value(contracts::liability_accumulator(one.id)));
  }
}

void add_rows(const contracts::Product& product, std::uint64_t weight_ppm, Tally& tally,
              DesignReport& out) {
  const auto weighted = [&](std::uint64_t value) { return scaled(value, weight_ppm, kMillion); };
  for (std::size_t band = 0; band < kAgeBandNames.size(); ++band) {
    const Paid& row = tally.by_age[band];
    if (band + 1 == kAgeBandNames.size() && row.persons == 0) continue;
    out.by_age.push_back({kAgeBandNames[band], weighted(row.persons), weighted(row.persons_paid),
                          weighted(row.sum)});
  }
  for (std::size_t size = 0; size <= kSizeLimits.size(); ++size) {
    SizeRow& row = out.by_size.emplace_back();
    if (size > 0) row.above_fen = size_limit(product, size - 1);
    if (size < kSizeLimits.size()) row.up_to_fen = size_limit(product, size);
    row.persons_paid = weighted(tally.by_size[size].persons_paid);
    row.paid_fen = weighted(tally.by_size[size].sum);
  }
  for (const contracts::Liability& one : product.liabilities) {
    const Paid& row = tally.by_liability[one.id];
    out.by_liability.push_back({one.id, one.name, weighted(row.persons_paid), weighted(row.sum)});
  }
}

DesignReport report_of(const Design& design, const Report& whole, Tally& tally) {
  const auto weighted = [&](std::uint64_t one) { return scaled(one, whole.weight_ppm, kMillion); };
  DesignReport out;
  out.name = design.product.name;
  out.values = design.values;
  for (const auto& [from, to] : tally.last_days) {
    out.policy_years.push_back({contracts::civil_date_text(from), contracts::civil_date_text(to)});
    out.is_moved = out.is_moved || from != design.product.from_day;
  }
  out.persons = weighted(tally.accepted.persons);
  out.persons_paid = weighted(tally.accepted.persons_paid);
  out.paid_fen = weighted(tally.accepted.sum);
  out.persons_paid_if_declined = weighted(tally.declined.persons_paid);
  out.paid_if_declined_fen = weighted(tally.declined.sum);
  out.adjuster_bills = tally.bills.adjuster;
  for (const auto& [code, count] : tally.bills.reasons) {
    out.adjuster_reasons.push_back({std::string(enum_name(code)), count});
  }
  out.uninsured_bills = tally.bills.uninsured;
  out.waiting_bills = tally.bills.waiting;
  if (design.premium) out.premium_fen = scaled(*design.premium, whole.years, 1);
  if (out.premium_fen.value_or(0) > 0) {
    out.payout_ratio_ppm = scaled(out.paid_fen, kMillion, *out.premium_fen);
    out.payout_ratio_if_declined_ppm = scaled(out.paid_if_declined_fen, kMillion, *out.premium_fen);
  }
  add_rows(design.product, whole.weight_ppm, tally, out);
  out.classes = class_terms(design.product);
  return out;
}

/// Without sums and designs.
Report report_of(const Plan& plan, const Bills& read) {
  Report out;
  out.currency = plan.designs.front().product.currency;
  out.weight_ppm = plan.weight_ppm;
  out.growth_ppm = static_cast<std::int64_t>(plan.growth_factor_ppm) - std::int64_t{kMillion};
  out.repeated_bills = read.repeated;
  out.unreadable_count = read.unreadable_count;
  out.unreadable = read.unreadable;
  out.notes = read.notes;
  for (std::string& one : simulation_warnings(plan, read)) out.notes.push_back(std::move(one));
  out.changed = plan.changed;
  // Not the time from the first bill to the last: one mistyped year would multiply the premium.
  std::set<std::uint32_t> months;
  for (const Bill& bill : read.bills) {
    months.insert(contracts::civil_month(bill.discharged_day));
    out.bills += bill.equal_persons;
    if (bill.is_from_table()) out.table_bills += bill.equal_persons;
  }
  out.years = std::max<std::uint64_t>(1, scaled(months.size(), 1, 12));
  return out;
}

/// The bills of each family, and of each person who has none.
std::vector<std::span<const Bill>> by_family(const std::vector<Bill>& bills) {
  const auto belong_together = [](const Bill& a, const Bill& b) {
    return a.person == b.person || (a.family != 0 && a.family == b.family);
  };
  std::vector<std::span<const Bill>> out;
  out.reserve(bills.size());
  for (std::size_t begin = 0, end = 0; begin < bills.size(); begin = end) {
    while (end < bills.size() && belong_together(bills[end], bills[begin])) ++end;
    out.push_back(std::span(bills).subspan(begin, end - begin));
  }
  return out;
}

struct ThreadResult {
  std::vector<Tally> designs;
  std::uint64_t billed = 0;
  std::optional<Error> error{};
};

}  // namespace

Result<Report> simulate(const Plan& plan, const Bills& bills, const Workers& workers) {
  const auto needs_families = [](const Design& one) { return one.product.has_family_deductible(); };
  if (std::ranges::any_of(plan.designs, needs_families) &&
      std::ranges::none_of(bills.bills, &Bill::family)) {
    return fail(Errc::bad_argument,
                "the product has a family deductible, but no bill names a family. Give the table a "
                "column family, or name it with --columns family=LETTER");
  }
  const std::vector<PolicySimulator> simulators(plan.designs.begin(), plan.designs.end());
  const std::vector<std::span<const Bill>> persons = by_family(bills.bills);
  std::vector<ThreadResult> results(workers.threads, {std::vector<Tally>(simulators.size())});
  workers.for_each(persons.size(), [&](std::size_t person, unsigned thread) {
    if (thread == 0) workers.progress("persons decided", person, persons.size());
    ThreadResult& result = results[thread];
    const std::uint32_t times = persons[person].front().equal_persons;
    std::vector<contracts::ClaimPayload> payloads;
    for (const Bill& bill : persons[person]) {
      auto payload = contracts::decode_bill(bill.payload);
      if (!payload) {
        result.error = payload.error();
        return;
      }
      grow(*payload, plan.growth_factor_ppm);
      result.billed =
          add_limited(result.billed, scaled(contracts::billed_total(*payload), times, 1));
      payloads.push_back(*std::move(payload));
    }
    for (std::size_t i = 0; i < simulators.size(); ++i) {
      Tally of_one;
      Tally& tally = times == 1 ? result.designs[i] : of_one;
      for (const auto& policy : simulators[i].decide(persons[person], payloads, tally.bills)) {
        count_policy(plan.designs[i].product, policy, tally);
      }
      if (times > 1) result.designs[i].add(of_one, times);
    }
  });
  Report out = report_of(plan, bills);
  std::uint64_t billed = 0;
  for (const ThreadResult& result : results) {
    if (result.error) return *result.error;
    billed = add_limited(billed, result.billed);
  }
  out.billed_fen = scaled(billed, plan.weight_ppm, kMillion);
  std::set<contracts::BillFact> missing;
  std::uint64_t largest = std::max(billed, out.billed_fen);
  for (std::size_t i = 0; i < simulators.size(); ++i) {
    Tally tally;
    for (const ThreadResult& result : results) tally.add(result.designs[i]);
    const DesignReport& one = out.designs.emplace_back(report_of(plan.designs[i], out, tally));
    largest = std::max({largest, tally.accepted.sum, one.paid_fen, one.premium_fen.value_or(0)});
    missing.merge(tally.bills.missing_facts);
  }
  for (const contracts::BillFact fact : missing) out.notes.push_back(missing_fact_warning(fact));
  if (largest > contracts::kExpenseMax) {
    return fail(Errc::bad_amount, "the sums are too large; check amounts, weight and insured");
  }
  return out;
}

}  // namespace baolian::node::pricing
