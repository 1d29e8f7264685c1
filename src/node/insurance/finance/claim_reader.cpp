#include <algorithm>

#include "claims/cover_years.h"
#include "claims/decision_sums.h"
#include "contracts/accounts/accounts.h"
#include "contracts/products/figures.h"
#include "node/claims/accounts/account_sums.h"
#include "node/claims/insurer/payments/stored_orders.h"
#include "node/claims/years/policy_years.h"
#include "node/insurance/finance/gathering.h"
#include "node/runtime/base/decision_id.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/posted_openings.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node::finance {
namespace {

/// The state has no time for it. If a snapshot skipped the entry, the filing counts.
TimeMs withdrawal_time(const Services& services, const ClaimId& id, TimeMs filed_at) {
  using enum contracts::EventKind;
  const auto times =
      event_times(services, id, {claim_withdrawn, claims_withdrawn, discharge_amended});
  return times.empty() ? filed_at : times.front();
}

/// Whether the chain says that the decision has moved money by bank before `end`, and the journal
/// lacks that. After a restore, the node books such entries again with their old times.
Result<bool> lacks_transfer(const LocalStore& store, const ClaimId& id, const ClaimHistory& claim,
                            const contracts::DecisionState& decided, const DecisionFile& file,
                            TimeMs end) {
  const Payout& one = claim.payouts.back();
  if (std::ranges::contains(claim.transfers, one.number, &Transfer::decision)) return false;
  if (file.settlement && !file.settlement->reference.empty()) return true;  // a repayment
  const bool replaces = decided.settled && decided.settled->replaces != 0;
  if (replaces && claim.payouts.size() < 2) return false;
  const std::int64_t before = replaces ? claim.payouts[claim.payouts.size() - 2].payout : 0;
  if (one.payout <= before || decided.paid_at == TimeMs{} || decided.paid_at >= end) return false;
  TRY(const auto order, current_order(store, decision_id(id, one.number)));
  return !order || order->state != PaymentState::cancelled;
}

}  // namespace

TimeMs end_of(const Services& services, std::uint32_t month) {
  return contracts::end_of_month(static_cast<std::uint16_t>(month),
                                 services.genesis.utc_offset_minutes);
}

Result<void> for_each_booking(const Services& services, std::uint32_t month,
                              const std::function<Result<void>(TimeMs, const JournalKey&)>& visit) {
  const TimeMs end = end_of(services, month);
  const std::pair begin(month == 0 ? TimeMs{} : end_of(services, month - 1), JournalKey());
  Result<void> visited;
  TRY(services.store.find_key(kJournalByTime, begin, [&](const auto& key) {
    if (key.first < end) visited = visit(key.first, key.second);
    return key.first >= end || !visited;
  }));
  return visited;
}

std::int64_t paid_out(const JournalEntry& entry) {
  const auto amount = static_cast<std::int64_t>(entry.amount);
  return entry.debit == JournalAccount::payee ? amount : -amount;
}

Result<void> ClaimReader::add_payout(const ClaimId& id, const contracts::ClaimState& claim,
                                     std::uint16_t number, ClaimHistory& out) {
  const auto decided = contracts::find_decision(services_.state(), id, number);
  if (!decided || decided->decided_at >= end_of(services_, month_)) return ok();
  const auto kept = services_.openings.find(decided->decision);
  if (!kept && kept.error().code != Errc::not_found) return kept.error();
  out.lacks_payout = out.lacks_payout || !kept;
  if (!kept) return ok();
  const BalanceOpening whole = whole_payout(kept->file);
  {
    const std::scoped_lock lock(mutex_);
    opened_[decided->decision] = whole;
  }
  Payout& one = out.payouts.emplace_back(Payout{.number = number,
                                                .at = decided->decided_at,
                                                .bill_version = decided->payload_version,
                                                .adds = !decided->settled});
  one.payout = one.granted = static_cast<std::int64_t>(whole.amount);
  // A copy that came back from the hospital has only the amounts.
  if (const auto decision = decode<contracts::Decision>(kept->file.decision)) {
    one.billed = decision->billed;
    one.discharged_day = claims::order_by_trace(*decision, claim.encounter).discharged_day;
  }
  if (const auto& own = kept->file.settlement) {
    const auto& grant = own->facts.grant;
    one.granted -= static_cast<std::int64_t>(own->kept.amount);
    one.overpaid = static_cast<std::int64_t>(grant ? own->overpayment : own->kept.amount);
    if (grant) one.discharged_day = grant->order.discharged_day;
  }
  if (!decided->settled || decided->settled->payee == contracts::PayeeKind::person) {
    TRY(const bool is_unbooked,
        lacks_transfer(services_.store, id, out, *decided, kept->file, end_of(services_, month_)));
    out.lacks_payout = out.lacks_payout || is_unbooked;
    return ok();
  }
  const auto month = static_cast<std::uint16_t>(month_at(services_, one.at).value);
  const std::scoped_lock lock(mutex_);
  const auto [account, is_new] = settled_.try_emplace({services_.self, claim.reporter, month});
  if (is_new) {
    const auto row = contracts::find_account(services_.state(), account->first);
    if (row) account->second = row->settled_at;
  }
  one.account_settled_at = account->second;
  return ok();
}

Result<ClaimHistory> ClaimReader::history(const ClaimId& id, const contracts::ClaimState& claim,
                                          Cell cell) {
  ClaimHistory out{.cell = cell,
                   .corrections = correction_times(services_, claim),
                   .reviews = review_times(services_, id, claim)};
  TRY(const std::vector<JournalEntry> entries, journal_of(services_.store, as_subject(id)));
  for (const JournalEntry& one : entries)
    out.transfers.push_back({one.at, one.decision, paid_out(one)});
  for (std::uint16_t number = 1; number < claim.next_decision; ++number)
    TRY(add_payout(id, claim, number, out));
  if (out.payouts.size() + 1 < claim.next_decision) {
    TRY(out.waits, waiting_amounts(services_, id, claim));
  }
  if (contracts::is_over(claim.phase))
    out.withdrawn_at = withdrawal_time(services_, id, claim.filed_at);
  return out;
}

Result<std::int64_t> ClaimReader::rise_by(const ClaimId& id, const PolicyId& policy) {
  TRY(const OpenedYear now, open_policy_year(services_, contents_, policy));
  contracts::PolicyYear year{.opening = now.year.opening, .family = now.year.family};
  std::vector<contracts::YearBill> waiting;
  std::set<ClaimId> ids = {id};
  TRY(const auto filed, services_.store.keys_of(kClaimsOfPolicies, now.policies));
  for (const auto& key : filed) ids.insert(key.second);
  for (const ClaimId& one : ids) {
    const auto claim = contracts::find_claim(services_.state(), one);
    if (!claim) continue;
    TRY(const ClaimHistory past, history(one, *claim, {}));
    if (!past.payouts.empty() && !past.payouts.back().adds) {
      TRY(auto bill, open_year_bill(services_, contents_, one, past.payouts.back().number));
      if (bill) year.bills.push_back(*std::move(bill));
    }
    const WaitingAmount* const wait = wait_at(past, end_of(services_, month_));
    if (wait == nullptr || !wait->accepted) continue;
    const AcceptedBill& bill = *wait->accepted;
    TRY(BillTerms terms, class_terms_of(services_, contents_, claim->policy));
    waiting.push_back({one, bill.order, terms.of(bill.decision), bill.decision, bill.invoices,
                       bill.stay_expenses});
  }
  return rise_of_year(std::move(year), std::move(waiting), id);
}

Result<Position> ClaimReader::position(const ClaimId& id, const PolicyId& policy,
                                       ClaimHistory claim) {
  const TimeMs end = end_of(services_, month_);
  const WaitingAmount* const wait = wait_at(claim, end);
  if (wait == nullptr || !wait->accepted) return position_at(claim, end);
  const Result<std::int64_t> rise = rise_by(id, policy);
  if (!rise && rise.error().code == Errc::busy) return rise.error();
  WaitingAmount in_year = *wait;
  in_year.highest.reset();
  if (rise) {
    const std::int64_t granted = position_at(claim, end).granted + *rise;
    in_year.highest = static_cast<std::uint64_t>(std::max<std::int64_t>(granted, 0));
  }
  claim.waits = {std::move(in_year)};
  return position_at(claim, end);
}

std::optional<std::int64_t> ClaimReader::countersigned(const ProductId& product) const {
  const auto month = static_cast<std::uint16_t>(month_);
  const auto row = ledger::read_as<contracts::ProductPayouts>(
      services_.state(), contracts::keys::product_payouts(product, month));
  if (!row) return 0;
  const auto open = [this](const Commitment& decision) -> std::optional<BalanceOpening> {
    if (decision.is_zero()) return BalanceOpening();
    const auto known = opened_.find(decision);
    return known != opened_.end() ? known->second : services_.openings.opened_payout(decision);
  };
  AccountOpening sum;
  const auto lacks_opening = [&](const ledger::KeyValue& term) {
    const auto entry = decode<contracts::ProductEntry>(term.value);
    const auto added = entry ? open(entry->added) : std::nullopt;
    const auto taken = entry ? open(entry->taken) : std::nullopt;
    if (!added || !taken) return true;
    sum.amount += static_cast<std::int64_t>(added->amount - taken->amount);
    sum.blinding = crypto::add(sum.blinding, crypto::subtract(added->blinding, taken->blinding));
    return false;
  };
  const Bytes terms = contracts::keys::product_entries(product, month);
  if (ledger::find_row(services_.state(), terms, lacks_opening)) return std::nullopt;
  return opens_account(row->sum, sum) ? std::optional(sum.amount) : std::nullopt;
}

}  // namespace baolian::node::finance
