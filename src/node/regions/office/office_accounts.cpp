#include "node/regions/office/office_accounts.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "claims/claim_rows.h"
#include "contracts/accounts/accounts.h"
#include "node/claims/accounts/account_sums.h"
#include "node/records/access/record_access.h"
#include "node/regions/office/office_stays.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/tables/invoice_tables.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node::regions {
namespace {

using ViewedBills = std::map<ClaimId, contracts::RecordRef>;

struct OfficeEntry {
  contracts::DecisionRef decision;
  EncounterId stay;
};

/// Of the office's accounts with all insurers.
Result<std::vector<OfficeEntry>> office_entries(const Services& services, std::uint16_t month) {
  const ledger::StateReader& state = services.state();
  std::vector<OfficeEntry> out;
  for (const contracts::AccountState& row : accounts_of(state, services.self)) {
    if (row.account.month != month || row.account.reporter != services.self) continue;
    for (const contracts::DecisionRef& one : contracts::account_entries(state, row.account)) {
      const auto claim = contracts::find_claim(state, one.claim);
      if (!claim) return fail(Errc::internal, "a claim of the account is missing");
      // No money moves for a handed-in invoice, and it has no hospital.
      if (!services.store.has(kHandedInStays, claim->encounter))
        out.push_back({one, claim->encounter});
    }
  }
  return out;
}

Result<void> add_office_row(const Services& services, const contracts::DecisionRef& entry,
                            const OfficeStay& stay, Account& account, ViewedBills& bills) {
  const ledger::StateReader& state = services.state();
  const auto claim = contracts::find_claim(state, entry.claim);
  const auto decision = contracts::find_decision(state, entry.claim, entry.number);
  const auto amounts = services.openings.amounts(state, entry.claim, entry.number);
  if (!claim || !decision || !amounts) {
    return fail(Errc::busy, "the office's node still fetches the amount of a payout of this month");
  }
  if (__builtin_add_overflow(account.sum_fen, amounts->difference, &account.sum_fen)) {
    return fail(Errc::limit_exceeded, "the sum of the account is higher than any amount");
  }
  account.rows.push_back({stay.sent_id, stay.sent_number, institution_name(state, claim->insurer()),
                          entry.claim, entry.number, decision->decided_at, amounts->payout,
                          amounts->difference});
  bills[entry.claim] = {claim->payload.record, decision->payload_version};
  return ok();
}

/// The number of the claim's newest payout, if that is of this month; otherwise 0.
std::uint16_t newest_payout_in(const Services& services, const claims::ClaimOfStay& one,
                               std::uint16_t month) {
  for (auto number = one.claim.next_decision; number-- > 1;) {
    const auto decision = contracts::find_decision(services.state(), one.id, number);
    if (!decision) continue;
    const auto decided = contracts::civil_month(
        contracts::civil_day(decision->decided_at, services.genesis.utc_offset_minutes));
    if (decided < month) break;
    if (services.openings.amounts(services.state(), one.id, number))
      return decided == month ? number : std::uint16_t{0};
  }
  return 0;
}

void sort_office_rows(Account& account) {
  std::ranges::sort(account.rows, {}, [](const AccountRow& one) {
    return std::tie(one.decided_ms, one.claim, one.decision);
  });
}

/// A row stays also if its bill is closed to the viewer: it has only what the books need.
Result<void> record_office_view(const Services& services, const contracts::MemberState& viewer,
                                ViewedBills bills) {
  constexpr std::size_t kAtOnce = 500;  // within one transaction
  while (!bills.empty()) {
    ViewedBills part;
    while (!bills.empty() && part.size() < kAtOnce) part.insert(bills.extract(bills.begin()));
    TRY(services.access.view_payouts(viewer, part));
  }
  return ok();
}

/// Whether the month has a stay whose hospital a restore may have lost.
Result<bool> has_lost_hospital(const Services& services, std::uint16_t month) {
  TRY(const TimeMs restored_at, last_restore(services.store));
  if (restored_at == TimeMs{}) return false;
  TRY(const auto entries, office_entries(services, month));
  return std::ranges::any_of(
      entries, [&](const OfficeEntry& one) { return !services.store.has(kOfficeStays, one.stay); });
}

}  // namespace

Result<std::vector<HospitalAccount>> office_accounts(const Services& services, std::uint16_t month,
                                                     const contracts::MemberState* viewer) {
  TRY(const bool has_lost, has_lost_hospital(services, month));
  TRY(const auto entries, office_entries(services, month));
  std::map<std::pair<ChainId, InstitutionId>, HospitalAccount> by_hospital;
  ViewedBills bills;
  for (const OfficeEntry& entry : entries) {
    TRY(const auto kept, services.store.get(kOfficeStays, entry.stay));
    const OfficeStay stay = kept.value_or(OfficeStay{});
    HospitalAccount& own = by_hospital[{stay.hospital.chain_id, stay.hospital.id}];
    if (kept) own.hospital = stay.hospital;
    TRY(add_office_row(services, entry.decision, stay, own.account, bills));
  }
  if (viewer != nullptr) TRY(record_office_view(services, *viewer, std::move(bills)));
  std::vector<HospitalAccount> out;
  out.reserve(by_hospital.size());
  for (auto& [key, one] : by_hospital) {
    one.account.month = month;
    one.account.may_lack_stays = has_lost;
    sort_office_rows(one.account);
    out.push_back(std::move(one));
  }
  std::ranges::stable_sort(out, {}, [](const HospitalAccount& one) {
    return one.hospital ? one.hospital->region + one.hospital->name : std::string();
  });
  return out;
}

/// Thousands of hospitals ask each day, so this reads only the stays of the one that asks.
Result<Account> account_of(const Services& services, const Hospital& hospital, std::uint16_t month,
                           const contracts::MemberState& gateway) {
  const ledger::StateReader& state = services.state();
  TRY(const bool is_held, services.tasks.holds(Held::region_account));
  if (is_held) return fail(Errc::busy, "its staff have not yet accepted a restore");
  Account out{.month = month};
  Account by_bank;
  TRY(out.may_lack_stays, has_lost_hospital(services, month));
  ViewedBills bills;
  TRY(const auto stays,
      services.store.scan_of(kStaysOfHospitals, hospital_key(services, hospital)));
  for (const auto& row : stays) {
    for (const claims::ClaimOfStay& one : claims::claims_of_stay(state, row.value)) {
      const contracts::AccountId account{one.claim.insurer(), services.self, month};
      const std::uint16_t newest = newest_payout_in(services, one, month);
      for (std::uint16_t number = 1; number < one.claim.next_decision; ++number) {
        const bool is_entry = ledger::read_as<contracts::Marker>(
                                  state, contracts::keys::account_entry(account, one.id, number))
                                  .has_value();
        if (!is_entry && number != newest) continue;
        TRY(const auto stay, services.store.get(kOfficeStays, row.value));
        if (!stay) return fail(Errc::internal, "a stay of the account is missing");
        TRY(add_office_row(services, {one.id, number}, *stay, is_entry ? out : by_bank, bills));
      }
    }
  }
  TRY(record_office_view(services, gateway, std::move(bills)));
  sort_office_rows(out);
  out.by_bank = std::move(by_bank.rows);
  return out;
}

}  // namespace baolian::node::regions
