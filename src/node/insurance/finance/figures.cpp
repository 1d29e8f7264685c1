#include "node/insurance/finance/figures.h"

#include <algorithm>
#include <cstdlib>
#include <tuple>

#include "contracts/calendar.h"

namespace baolian::node::finance {
namespace {

using contracts::WideAmount;

/// Rounded half up.
std::int64_t quotient(WideAmount dividend, std::uint64_t divisor) {
  return static_cast<std::int64_t>(
      std::min<WideAmount>((dividend + divisor / 2) / divisor, INT64_MAX));
}

/// Returns the last decision before `end`; null if there is none.
const Payout* add_payouts(const ClaimHistory& claim, TimeMs end, Position& out) {
  const Payout* last = nullptr;
  Payout standing;
  std::int64_t owed = 0;
  for (const Payout& one : claim.payouts) {
    if (one.at >= end) break;
    last = &one;
    const Payout replaced = one.adds ? Payout() : std::exchange(standing, one);
    const std::int64_t difference = one.payout - replaced.payout;
    owed += difference;
    out.granted += one.granted - replaced.granted;
    if (!one.account_settled_at) continue;
    const bool is_settled = *one.account_settled_at != TimeMs{} && *one.account_settled_at < end;
    if (is_settled) out.amounts.by_account += difference;
    // Amounts in two accounts can cancel each other, and still move in different months.
    out.is_open = out.is_open || (!is_settled && difference != 0);
  }
  out.amounts.payable = owed - out.amounts.by_account;
  out.amounts.overpaid = standing.overpaid;
  out.set_off = std::max<std::int64_t>(out.granted - owed, 0);
  return last;
}

void add_transfers(const ClaimHistory& claim, TimeMs end, Amounts& out) {
  for (const Transfer& one : claim.transfers) {
    if (one.at >= end) break;
    out.by_bank += one.amount;
    if (std::ranges::contains(claim.payouts, one.decision, &Payout::number)) {
      out.payable -= one.amount;
    } else if (!claim.lacks_payout) {
      out.overpaid += one.amount;  // its decision was voided
    }
  }
}

std::uint32_t version_at(const ClaimHistory& claim, TimeMs end) {
  const auto is_before = [end](TimeMs at) { return at < end; };
  return 1 + static_cast<std::uint32_t>(std::ranges::count_if(claim.corrections, is_before));
}

Amounts sum_of(const MonthSums& month, const std::function<bool(const Cell&)>& counts) {
  Amounts out;
  for (const CellAmounts& one : month.cells) {
    if (counts(one.cell)) out.add(one.amounts);
  }
  return out;
}

v1::CoverYear cover_year(const MonthSums& month, const ProductId& product, std::uint32_t year) {
  const Amounts sum = sum_of(
      month, [&](const Cell& cell) { return cell.product == product && cell.cover_year == year; });
  v1::CoverYear out{.year = year,
                    .earned_fen = 0,
                    .paid_fen = sum.paid(),
                    .payable_fen = sum.payable,
                    .pending_fen = sum.pending};
  for (const YearPremium& one : month.premiums) {
    if (one.product != product || one.cover_year != year) continue;
    out.earned_fen = one.earned;
    out.opening_fen = one.opening;
  }
  const auto earned = static_cast<std::uint64_t>(out.earned_fen.value_or(0));
  const auto losses =
      static_cast<std::uint64_t>(std::max<std::int64_t>(sum.incurred() + out.opening_fen, 0));
  if (earned > 0)
    out.loss_ratio_ppm = quotient(WideAmount{losses} * contracts::kPartsPerMillion, earned);
  return out;
}

std::vector<v1::CoverYear> cover_years(std::span<const MonthSums> months,
                                       const ProductId& product) {
  std::set<std::uint32_t> years;
  for (const CellAmounts& one : months.back().cells) {
    if (one.cell.product == product) years.insert(one.cell.cover_year);
  }
  for (const YearPremium& one : months.back().premiums) {
    if (one.product == product) years.insert(one.cover_year);
  }
  std::vector<v1::CoverYear> out;
  for (const std::uint32_t year : years) {
    auto& ratios = out.emplace_back(cover_year(months.back(), product, year)).months;
    for (const MonthSums& one : months) {
      const auto ratio = cover_year(one, product, year).loss_ratio_ppm;
      if (ratio || !ratios.empty())
        ratios.push_back({contracts::civil_month_text(one.month), ratio});
    }
  }
  return out;
}

std::vector<v1::TriangleRow> triangle_of(std::span<const MonthSums> months,
                                         const ProductId& product) {
  std::map<std::uint32_t, v1::TriangleRow> rows;
  for (const MonthSums& month : months) {
    for (const auto& [cell, amounts] : month.cells) {
      const bool has_amount = amounts.paid() != 0 || amounts.incurred() != 0;
      if (cell.product != product || !has_amount) continue;
      // A wrong bill can name a day in the future.
      const std::uint32_t discharged = std::min(cell.discharge_month, month.month);
      v1::TriangleRow& row = rows[discharged];
      row.month = contracts::civil_month_text(discharged);
      row.paid_fen.resize(months.back().month - discharged + 1);
      row.incurred_fen.resize(row.paid_fen.size());
      row.paid_fen[month.month - discharged] += amounts.paid();
      row.incurred_fen[month.month - discharged] += amounts.incurred();
    }
  }
  std::vector<v1::TriangleRow> out;
  out.reserve(rows.size());
  for (auto& [month, row] : rows) out.push_back(std::move(row));
  return out;
}

}  // namespace

void Amounts::add(const Amounts& other, std::int64_t sign) {
  visit_fields<Amounts>(
      [&](const auto&... field) { ((this->*field.member += sign * other.*field.member), ...); });
}

const WaitingAmount* wait_at(const ClaimHistory& claim, TimeMs end) {
  const WaitingAmount* out = nullptr;
  if (claim.withdrawn_at.value_or(end) < end) return out;
  for (const WaitingAmount& one : claim.waits) {
    const auto ends_it = [&](const Payout& other) {
      return other.at < end && other.number >= one.number;
    };
    if (one.at < end && one.bill_version == version_at(claim, end) &&
        std::ranges::none_of(claim.payouts, ends_it))
      out = &one;
  }
  return out;
}

Result<std::int64_t> rise_of_year(contracts::PolicyYear year,
                                  std::vector<contracts::YearBill> waiting, const ClaimId& claim) {
  using contracts::YearBill;
  std::ranges::sort(waiting, {},
                    [](const YearBill& one) { return std::tie(one.order, one.claim); });
  const auto accept = [&](const YearBill& bill) {
    std::erase_if(year.bills, [&](const YearBill& one) { return one.claim == bill.claim; });
    year.bills.push_back(bill);
  };
  const auto own = std::ranges::find(waiting, claim, &YearBill::claim);
  if (own == waiting.end()) return fail(Errc::busy, "the policy year has just changed");
  std::for_each(waiting.begin(), own, accept);
  TRY(const contracts::YearReplay before, contracts::replay(year));
  accept(*own);
  TRY(const contracts::YearReplay after, contracts::replay(year));
  return static_cast<std::int64_t>(after.granted) - static_cast<std::int64_t>(before.granted);
}

Position position_at(const ClaimHistory& claim, TimeMs end) {
  Position out{.cell = claim.cell};
  const Payout* const last = add_payouts(claim, end, out);
  add_transfers(claim, end, out.amounts);
  if (last != nullptr) {
    out.decided_at = last->at;
    out.discharged_day = last->discharged_day;
    out.billed = last->billed;
  }
  const WaitingAmount* const wait = wait_at(claim, end);
  const auto is_open_review = [&](TimeMs at) { return last->at < at && at < end; };
  out.waits = claim.withdrawn_at.value_or(end) >= end &&
              (wait != nullptr || last == nullptr || last->bill_version < version_at(claim, end) ||
               std::ranges::any_of(claim.reviews, is_open_review));
  if (wait != nullptr) {
    out.discharged_day = wait->discharged_day;
    out.billed = wait->billed;
  }
  if (wait != nullptr && wait->highest) {
    const std::int64_t counted = out.amounts.incurred() + out.set_off;
    out.amounts.pending =
        std::max<std::int64_t>(static_cast<std::int64_t>(*wait->highest) - counted, 0);
  } else if (out.waits) {
    out.amounts.unknown = 1;
  }
  if (out.discharged_day > 0) out.cell.discharge_month = contracts::civil_month(out.discharged_day);
  out.is_open = out.is_open || out.waits || out.amounts.payable != 0 || out.amounts.overpaid != 0;
  return out;
}

std::uint32_t year_of_day(std::uint32_t day) { return 1970 + contracts::civil_month(day) / 12; }

void EarnedPremiums::add(const Cover& cover) {
  const std::uint32_t until =
      std::min(cover.last_day + 1, contracts::first_day_of_month(month_ + 1));
  if (until <= cover.from_day) return;
  Year& year = years_[{cover.product, year_of_day(cover.from_day)}];
  year.is_known = year.is_known && cover.premium;
  year.opening += cover.opening;
  year.premium_days[std::max(cover.agreed_last_day, cover.last_day) + 1 - cover.from_day] +=
      WideAmount{cover.premium.value_or(0)} * cover.policies * (until - cover.from_day);
}

std::vector<YearPremium> EarnedPremiums::sums() const {
  std::vector<YearPremium> out;
  for (const auto& [key, year] : years_) {
    WideAmount earned = 0;
    for (const auto& [days, sum] : year.premium_days) earned += (sum + days / 2) / days;
    out.push_back({key.first, key.second,
                   year.is_known ? std::optional(quotient(earned, 1)) : std::nullopt,
                   static_cast<std::int64_t>(year.opening)});
  }
  return out;
}

v1::ProductMonth product_month(std::span<const MonthSums> months, const ProductId& product) {
  const auto is_own = [&](const Cell& cell) { return cell.product == product; };
  const Amounts now = sum_of(months.back(), is_own);
  Amounts moved = now;
  if (months.size() > 1) moved.add(sum_of(months[months.size() - 2], is_own), -1);
  v1::ProductMonth out{.product = product,
                       .sums = {moved.paid(), moved.by_bank, moved.by_account, now.paid(),
                                now.payable, now.pending, now.overpaid},
                       .amount_unknown = now.unknown,
                       .years = cover_years(months, product),
                       .triangle = triangle_of(months, product)};
  for (const MonthSums& month : months) {
    const auto check = std::ranges::find(month.checks, product, &ProductCheck::product);
    out.countersigned_fen = check == month.checks.end() ? 0 : check->countersigned;
    if (!out.countersigned_fen)
      out.incomplete_months.push_back(contracts::civil_month_text(month.month));
  }
  return out;
}

std::vector<v1::InsurerPart> insurers_parts(const v1::FinanceSums& sums, const CoInsurer& lead,
                                            const std::vector<CoInsurer>& others) {
  if (others.empty()) return {};
  std::vector<v1::InsurerPart> out = {
      {lead.institution, lead.name, contracts::kPartsPerMillion, sums}};
  for (const CoInsurer& one : others) {
    out.push_back({one.institution, one.name, one.share});
    out.front().share_ppm -= one.share;
    const auto divide = [&](std::int64_t v1::FinanceSums::*sum) {
      const auto part =
          static_cast<std::int64_t>(one.part_of(static_cast<std::uint64_t>(std::abs(sums.*sum))));
      out.back().sums.*sum = sums.*sum < 0 ? -part : part;
      out.front().sums.*sum -= out.back().sums.*sum;
    };
    visit_fields<v1::FinanceSums>([&](const auto&... field) { (divide(field.member), ...); });
  }
  return out;
}

}  // namespace baolian::node::finance
