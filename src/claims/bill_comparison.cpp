#include "claims/bill_comparison.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "claims/relayed_numbers.h"
#include "core/normalized_text.h"
#include "crypto/hash.h"

namespace baolian::claims {
namespace {

constexpr std::int64_t kOutlineDayMs = 86'400'000;
/// A transfer gives two stays one common day.
constexpr std::uint32_t kOverlapDaysMin = 2;

Hash hash_of_text(std::string_view text) { return crypto::digest(as_bytes(text)); }

/// A bill without an invoice number has the id of its Claim instead. Ids such as "1" or "claim-1"
/// repeat in each file of a hospital.
bool is_real_number(const contracts::Invoice& invoice) {
  constexpr std::ptrdiff_t kDigitsMin = 4;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  return !invoice.code.empty() ||
         std::ranges::count_if(normalized(printed_invoice_number(invoice.number)), is_digit) >=
             kDigitsMin;
}

std::vector<Hash> invoice_numbers_of(const contracts::ClaimPayload& bill) {
  std::set<Hash> out;
  for (const contracts::Invoice& invoice : bill.invoices) {
    std::string number = normalized(printed_invoice_number(invoice.number));
    number.erase(0, number.find_first_not_of('0'));
    if (!number.empty() && is_real_number(invoice)) out.insert(hash_of_text(number));
  }
  return {out.begin(), out.end()};
}

/// A bill that is issued again may order its lines differently, split them, or date them anew.
/// Sums wrap around, which does not matter to a hash.
Hash items_hash(const contracts::ClaimPayload& bill) {
  std::map<std::string, std::uint64_t> sums;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const contracts::Item& item = bill.items[i];
    std::uint64_t& sum = sums[normalized(item.code.empty() ? item.name : item.code)];
    const std::uint64_t amount = item.amount.value_or(0);
    sum = bill.additions.is_credit(i) ? sum - amount : sum + amount;
  }
  std::string text = std::to_string(sum_of(bill).totals.back());
  for (const auto& [item, sum] : sums) {
    if (sum != 0) text += ' ' + item + ' ' + std::to_string(sum);
  }
  return hash_of_text(text);
}

bool is_inpatient(contracts::BillKind kind) {
  return kind == contracts::BillKind::inpatient_discharge;
}

bool is_ordinary_visit(const BillOutline& bill) {
  return bill.kind == contracts::BillKind::outpatient;
}

bool is_one_day(const BillOutline& bill) { return bill.first_day == bill.last_day; }

bool share_time(const BillOutline& a, const BillOutline& b) {
  return a.from == b.from || (a.from < b.to && b.from < a.to);
}

bool is_within(const BillOutline& inner, const BillOutline& outer) {
  return outer.from <= inner.from && inner.to <= outer.to;
}

/// On the day of a transfer the first hospital often books the discharge after the second one has
/// booked the admission. So some common hours prove nothing between two hospitals.
bool inpatient_stays_overlap(const BillOutline& a, const BillOutline& b) {
  const std::uint32_t days = common_days(a, b);
  if (days != 1) return days >= kOverlapDaysMin;
  if (!is_one_day(a) && !is_one_day(b)) return false;
  const BillOutline& brief = is_one_day(a) ? a : b;
  const BillOutline& other = is_one_day(a) ? b : a;
  if (other.first_day < brief.first_day && brief.last_day < other.last_day) return true;
  if (!share_time(a, b)) return false;
  if (!a.has_times || !b.has_times) return is_one_day(other);
  return a.reporter == b.reporter || is_within(a, b) || is_within(b, a);
}

/// A person can have visits, courses and sales beside each other and beside a stay. But one
/// hospital does not give two of them the same beginning and end, and two of one kind seldom run
/// together for days.
bool is_same_period(const BillOutline& a, const BillOutline& b) {
  if (a.kind == b.kind && common_days(a, b) >= kOverlapDaysMin) return true;
  return a.reporter == b.reporter && a.kind == b.kind && a.from == b.from && a.to == b.to &&
         a.from < a.to && a.has_times;
}

/// A further invoice of a visit has its start. So may a visit to a second department, and only a
/// person can tell them apart.
bool may_be_one_visit(const BillOutline& a, const BillOutline& b) {
  if (a.kind != b.kind) return false;
  if (a.has_times && b.has_times) return a.from == b.from;
  return a.reporter == b.reporter && a.first_day == b.first_day;
}

}  // namespace

BillOutline outline_of(const contracts::ClaimPayload& bill, const InstitutionId& reporter,
                       int utc_offset_minutes) {
  const std::int64_t offset = std::int64_t{utc_offset_minutes} * 60'000;
  const auto midnight = [&](std::int64_t day) {
    return TimeMs{
        static_cast<std::uint64_t>(std::max<std::int64_t>(day * kOutlineDayMs - offset, 0))};
  };
  // Some programs write a date as midnight in UTC. That is a usual time of admission in China, so
  // it counts as a date only if both ends have it.
  const auto is_utc_date = [](TimeMs time) { return time.value % kOutlineDayMs == 0; };
  const bool has_dates = is_utc_date(bill.admitted) && is_utc_date(bill.discharged);
  const bool begins_with_date = has_dates || bill.admitted == midnight(bill.admitted_day);
  const bool ends_with_date = has_dates || bill.discharged == midnight(bill.discharged_day);
  BillOutline out;
  out.reporter = reporter;
  out.kind = bill.kind();
  out.first_day = bill.admitted_day;
  out.last_day = std::max(bill.admitted_day, bill.discharged_day);
  out.from = begins_with_date ? midnight(out.first_day) : bill.admitted;
  out.to = ends_with_date ? midnight(std::int64_t{out.last_day} + 1)
                          : std::max(bill.discharged, out.from);
  out.has_times = !begins_with_date && !ends_with_date;
  out.stay_number = hash_of_text(normalized(bill.encounter_number));
  out.invoice_numbers = invoice_numbers_of(bill);
  out.items = items_hash(bill);
  return out;
}

BillSum sum_of(const contracts::ClaimPayload& bill) {
  BillSum out{.is_handed_in = bill.is_handed_in(),
              .is_relayed = is_outlet_stay_number(bill.encounter_number) ||
                            is_relayed_stay_number(bill.encounter_number)};
  std::uint64_t all = 0;
  for (const contracts::Invoice& invoice : bill.invoices)
    all += out.totals.emplace_back(invoice.total.value_or(0));
  out.totals.push_back(all);
  return out;
}

bool share_total_and_day(const BillOutline& a, const BillSum& of_a, const BillOutline& b,
                         const std::optional<BillSum>& of_b, bool numbers_differ) {
  if (common_days(a, b) == 0) return false;
  if (!of_b) return of_a.is_handed_in;
  // Two providers do not see each other's bills, so their times and numbers prove nothing.
  const bool may_be_of_two_providers =
      a.reporter != b.reporter || of_a.is_relayed || of_b->is_relayed;
  const bool have_same_days = a.first_day == b.first_day && a.last_day == b.last_day;
  return (of_a.is_handed_in || of_b->is_handed_in || numbers_differ ||
          (may_be_of_two_providers && have_same_days)) &&
         std::ranges::find_first_of(of_a.totals, of_b->totals) != of_a.totals.end();
}

std::vector<CopySign> signs_of_copy(const BillOutline& a, const BillOutline& b) {
  std::vector<CopySign> out;
  const bool are_inpatient = is_inpatient(a.kind) && is_inpatient(b.kind);
  // A patient can be with two departments at once, pay for both together, and pay each the same.
  const bool has_visit = is_ordinary_visit(a) || is_ordinary_visit(b);
  const auto overlap = has_visit       ? may_be_one_visit
                       : are_inpatient ? inpatient_stays_overlap
                                       : is_same_period;
  if (overlap(a, b)) out.push_back(CopySign::overlap);
  if (std::ranges::find_first_of(a.invoice_numbers, b.invoice_numbers) != a.invoice_numbers.end()) {
    out.push_back(CopySign::invoice_number);
  }
  // Equal items alone are no sign: the cycles of a therapy cost the same. Nor is the stay number
  // alone: many hospitals keep it for the patient's next stay.
  if (a.items != b.items) return out;
  if (has_visit ? a.has_times && a.from == b.from : share_time(a, b))
    out.push_back(CopySign::items_and_time);
  if (a.reporter == b.reporter && a.stay_number == b.stay_number &&
      (!has_visit || common_days(a, b) > 0)) {
    out.push_back(CopySign::items_and_number);
  }
  return out;
}

std::uint32_t common_days(const BillOutline& a, const BillOutline& b) {
  const std::uint32_t first = std::max(a.first_day, b.first_day);
  const std::uint32_t last = std::min(a.last_day, b.last_day);
  return first <= last ? last - first + 1 : 0;
}

std::uint32_t common_days(const contracts::EncounterState& a, const contracts::EncounterState& b) {
  const auto is_common = [&](const DayTag& tag) {
    return std::ranges::binary_search(b.day_tags, tag);
  };
  return static_cast<std::uint32_t>(std::ranges::count_if(a.day_tags, is_common));
}

bool stays_overlap(const contracts::EncounterState& a, const contracts::EncounterState& b) {
  return a.kind == b.kind && common_days(a, b) >= kOverlapDaysMin;
}

}  // namespace baolian::claims
