#include "node/regions/hospital/amount_checks.h"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <utility>

#include "contracts/adjudication/payout.h"

namespace baolian::node::regions {
namespace {

template <class T>
bool is_possible_amount(T amount) {
  constexpr std::int64_t kMost = std::int64_t{1} << 52;
  return std::cmp_less(-kMost, amount) && std::cmp_less(amount, kMost);
}

bool is_shown_within(const std::optional<std::uint64_t>& amount, std::int64_t most) {
  return std::cmp_less_equal(amount.value_or(0), std::max<std::int64_t>(most, 0));
}

}  // namespace

bool has_possible_amounts(const Split& split) {
  const auto is_possible = [](const SplitPayer& one) {
    return is_possible_amount(one.to_hospital_fen) && is_possible_amount(one.kept_fen) &&
           is_possible_amount(one.by_bank_fen) && is_possible_amount(one.pays_fen.value_or(0));
  };
  return split.public_funds <= split.total && split.total <= contracts::kExpenseMax &&
         is_possible_amount(split.paid_fen) &&
         is_possible_amount(split.wrong_person_paid_fen.value_or(0)) &&
         is_possible_amount(split.due_now_fen) && std::ranges::all_of(split.payers, is_possible);
}

bool fits_bill(const Split& split, std::uint64_t open) {
  // A restored office can lack the total. Its other amounts must still fit.
  if (split.total != 0 && split.total - split.public_funds != open) return false;
  const auto is_consistent = [&](const SplitPayer& one) {
    return std::cmp_equal(one.to_hospital_fen + one.by_bank_fen, one.pays_fen.value_or(0)) &&
           (one.state == PayerState::agreed ? one.pays_fen.has_value() : !split.complete);
  };
  if (!std::ranges::all_of(split.payers, is_consistent)) return false;
  const std::int64_t due = split.due_now_fen;
  if (!is_shown_within(split.certain_fen, -due) ||
      !is_shown_within(split.patient_pays_more_fen, due) || split.patient_pays_at_most_fen > open) {
    return false;
  }
  if (split.share_is_unknown) return due == 0 && !split.patient_gets_back_fen;
  std::uint64_t share = open;
  std::int64_t balance = static_cast<std::int64_t>(open) - split.paid_fen;
  std::int64_t charged = 0;    // insurers may have to restore it, and then the patient owes less
  std::int64_t claimable = 0;  // the counter holds it back for insurers
  for (const SplitPayer& one : split.payers) {
    const std::uint64_t payout = one.pays_fen.value_or(0);
    share -= std::min(share, payout);
    balance -= one.to_hospital_fen;
    charged += std::max<std::int64_t>(-one.to_hospital_fen, 0);
    claimable += static_cast<std::int64_t>(one.state == PayerState::agreed ? one.kept_fen : payout);
  }
  const std::int64_t least = balance < 0 ? balance : std::max<std::int64_t>(balance - charged, 0);
  const std::int64_t most = balance < 0 ? std::min<std::int64_t>(balance + claimable, 0) : balance;
  // A wrong person gets back all that was paid.
  const std::int64_t back = open == 0 ? std::max(-balance, split.paid_fen) : -balance;
  // With money of two persons, the real patient's is due first.
  const bool is_patients_part =
      open == 0 && due != 0 && split.wrong_person_paid_fen == split.paid_fen + due;
  return split.patient_pays_fen == share && (is_patients_part || (least <= due && due <= most)) &&
         is_shown_within(split.patient_gets_back_fen, back);
}

bool has_negative_bank_part(const Split& split) {
  return std::ranges::any_of(split.payers,
                             [](const SplitPayer& one) { return one.by_bank_fen < 0; });
}

bool fits_draft(const Preview& preview, std::uint64_t total, std::uint64_t open) {
  std::uint64_t share = open;
  std::uint64_t unpaid = open;  // only fixed benefits can exceed the bill
  for (const PreviewPayer& one : preview.payers) {
    const bool has_agreed = one.state == PreviewState::agreed;
    if (has_agreed != one.pays_fen.has_value() || (preview.complete && !has_agreed)) return false;
    const std::uint64_t payout = one.pays_fen.value_or(0);
    const std::uint64_t for_expenses = payout - std::min(payout, one.benefit_fen);
    if (!is_possible_amount(one.benefit_fen) || for_expenses > unpaid) return false;
    unpaid -= for_expenses;
    share -= std::min(share, payout);
  }
  return preview.total == total && preview.public_funds == total - std::min(total, open) &&
         preview.patient_pays_fen == share;
}

bool adds_up(const Account& account) {
  std::int64_t sum = 0;
  std::int64_t turnover = 0;
  for (const AccountRow& row : account.rows) {
    if (!is_possible_amount(row.difference_fen) || !is_possible_amount(row.payout_fen))
      return false;
    sum += row.difference_fen;
    turnover += std::abs(row.difference_fen);
    if (!is_possible_amount(turnover)) return false;
  }
  return sum == account.sum_fen;
}

std::vector<CreditedStay> differing_stays(std::map<EncounterId, CreditedStay> stays,
                                          const std::vector<Account>& accounts,
                                          std::uint16_t month) {
  std::set<EncounterId> uncredited;
  for (const Account& account : accounts) {
    for (const AccountRow& row : account.rows) {
      if (account.month != month) continue;
      const auto found = stays.find(row.stay);
      if (found == stays.end() || month < found->second.first_month) {
        stays[row.stay] = {{row.stay, row.stay_number}, month, month};
        uncredited.insert(row.stay);
      }
    }
  }
  for (const Account& account : accounts) {
    for (const AccountRow& row : account.rows) {
      // A row without a credit is a difference of its own month, and offsets nothing in another.
      const auto found = stays.find(row.stay);
      if (found == stays.end() || account.month < found->second.first_month) continue;
      if (account.month != month && uncredited.contains(row.stay)) continue;
      CreditedStay& stay = found->second;
      std::int64_t& sum = stay.amounts.in_accounts_fen;
      if (__builtin_add_overflow(sum, row.difference_fen, &sum)) sum = INT64_MAX;
      stay.last_month = std::max<std::uint32_t>(stay.last_month, account.month);
    }
  }
  std::vector<CreditedStay> out;
  for (auto& [id, stay] : stays) {
    if (stay.amounts.in_accounts_fen != stay.amounts.credited_fen && stay.first_month <= month &&
        month <= stay.last_month) {
      out.push_back(std::move(stay));
    }
  }
  return out;
}

Result<std::int64_t> transferred_sum(const v1::NoteRegionTransfer::In& in,
                                     std::optional<std::int64_t> seen, std::int64_t present) {
  if (in.amount_fen) {
    if (!is_possible_amount(*in.amount_fen))
      return fail(Errc::bad_argument, "nothing was noted: the amount is too high");
    const auto amount = static_cast<std::int64_t>(*in.amount_fen);
    return in.hospital_pays ? -amount : amount;
  }
  if (seen == present) return present;
  return fail(Errc::bad_argument,
              std::string("nothing was noted: ") +
                  (seen ? "the sum has changed since you saw it"
                        : "this node does not know which sum you saw") +
                  ". State what was transferred for this month in all with --amount (amount_fen "
                  "in a request)");
}

}  // namespace baolian::node::regions
