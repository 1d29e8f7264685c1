#include "node/regions/hospital/region_accounts.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <set>

#include "contracts/calendar.h"
#include "core/clock.h"
#include "node/claims/accounts/account_routes.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/records/access/record_access.h"
#include "node/regions/office/office_accounts.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/outlet_member.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/restores.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node::regions {
namespace {

constexpr std::uint64_t kAccountHourMs = 3'600'000;
/// Less than a day, so that a change at home arrives within one.
constexpr std::uint64_t kAccountAgeMs = 23 * kAccountHourMs;
/// For all offices of one request.
constexpr std::uint64_t kAccountsPatienceMs = 20'000;
constexpr std::uint32_t kTransferDay = 25;

TimeMs month_key(std::uint16_t month) {
  return TimeMs{24 * kAccountHourMs * contracts::first_day_of_month(month)};
}

bool has_payout_of(const ExportTask& task, const AccountRow& row) {
  return task.split && row.decided_ms <= task.answered_at &&
         std::ranges::any_of(task.split->payers, [&](const SplitPayer& one) {
           return one.claim == row.claim && one.pays_fen == row.payout_fen;
         });
}

void show_account(Account account, TimeMs at, v1::RegionAccount& out) {
  out.sum_fen = account.sum_fen;
  out.may_lack_stays = account.may_lack_stays;
  out.as_of_ms = at;
  out.rows = std::move(account.rows);
}

void add_persons(const Services& services, const v1::RegionAccount& shown,
                 std::set<std::string>& persons) {
  const ClaimantIndex claimants(services.store);
  const auto add = [&](const auto& row) {
    if (const auto person = claimants.find(row.stay)) persons.insert(*person);
  };
  std::ranges::for_each(shown.rows, add);
  std::ranges::for_each(shown.differences, add);
}

}  // namespace

RegionAccounts::RegionAccounts(const Services& services, const DirectoryInForce& directory,
                               Exporter& exporter)
    : services_(services),
      directory_(directory),
      exporter_(exporter),
      daily_(
          services.reconciler,
          {.name = "region_accounts",
           .backoff = {60'000, kAccountHourMs},
           .rescan_ms = kAccountHourMs},
          [this](const std::optional<ChainId>& after) -> Result<KeyPage<ChainId>> {
            TRY(auto homes, services_.store.keys(kExportHomes, after, LocalStore::kAllRows));
            return KeyPage<ChainId>{std::move(homes)};
          },
          std::bind_front(&RegionAccounts::fetch_daily, this)) {}

std::uint32_t RegionAccounts::day_of(TimeMs time) const {
  return contracts::civil_day(time, services_.genesis.utc_offset_minutes);
}

Result<void> RegionAccounts::compare_splits(const ChainId& home,
                                            const std::vector<EncounterId>& stays) {
  // Unsigned, so that the sums of a wrong answer may wrap around.
  std::map<EncounterId, std::uint64_t> sums;
  std::map<EncounterId, TimeMs> decided;
  for (const EncounterId& stay : stays) sums.emplace(stay, 0);
  TRY(const auto months, services_.store.scan_of(kHomeAccounts, home));
  for (const auto& month : months) {
    for (const AccountRow& row : month.value.account.rows) {
      if (!sums.contains(row.stay)) continue;
      sums[row.stay] += static_cast<std::uint64_t>(row.difference_fen);
      decided[row.stay] = std::max(decided[row.stay], row.decided_ms);
    }
  }
  for (const auto& [stay, sum] : sums) {
    TRY(const auto task, find_export(services_, stay));
    if (!task || task->home != home) continue;
    // A decision can change the grant and move no money.
    if (!task->split || static_cast<std::uint64_t>(credited_in(*task->split)) != sum ||
        decided[stay] > task->answered_at) {
      TRY(exporter_.ask_again(stay));
    }
  }
  return ok();
}

Result<void> RegionAccounts::fetch(const ChainId& home, std::uint16_t month,
                                   const std::optional<MemberId>& clerk) {
  const auto locked = homes_.lock({home});
  const TimeMs now = services_.clock();
  TRY(const OfficeReply reply,
      exporter_.client().send(home, {.kind = MessageKind::account, .month = month}, clerk));
  const std::optional<Account>& account = reply.answer.account;
  if (!account || account->month != month || !adds_up(*account))
    return fail(Errc::busy, "the office's answer is no correct account of this month");
  // A restored office leaves out a stay until it gets a message about it.
  TRY(const auto before, services_.store.get(kHomeAccounts, {home, month_key(month)}));
  std::vector<EncounterId> stays;
  if (account->may_lack_stays) {
    TRY(stays, services_.store.keys(kExportTasks, std::nullopt, LocalStore::kAllRows));
  }
  if (before)
    std::ranges::transform(before->account.rows, std::back_inserter(stays), &AccountRow::stay);
  std::ranges::transform(account->rows, std::back_inserter(stays), &AccountRow::stay);
  for (const AccountRow& row : account->by_bank) {
    TRY(const auto task, find_export(services_, row.stay));
    if (task && task->home == home && !has_payout_of(*task, row))
      TRY(exporter_.ask_again(row.stay));
  }
  services_.store.put(kHomeAccounts, {home, month_key(month)},
                      HomeAccount{{}, now, *account, reply.signed_answer});
  return compare_splits(home, stays);
}

Result<std::map<ChainId, RegionAccounts::CreditedStays>> RegionAccounts::credited_stays() const {
  std::map<ChainId, CreditedStays> out;
  TRY(const auto stays, services_.store.keys(kExportTasks, std::nullopt, LocalStore::kAllRows));
  for (const EncounterId& stay : stays) {
    TRY(const auto task, find_export(services_, stay));
    const auto reported = contracts::find_encounter(services_.state(), stay);
    if (!task || !task->split || !reported) continue;
    std::int64_t credited = credited_in(*task->split);
    // Until the office has the receipt, insurers may charge any excess.
    if (task->basis && task->basis->is_confirmed && credited < task->basis->credited) {
      TRY(const auto bill, read_export(services_, stay));
      if (bill) credited += bill->missing_credit();
    }
    // The clocks of two chains can differ.
    out[task->home][stay] = {
        {stay, task->split->number, credited},
        contracts::civil_month(day_of(TimeMs{reported->reported_at.value - kAccountHourMs})),
        contracts::civil_month(day_of(task->credited_at + kAccountHourMs))};
  }
  return out;
}

/// A missing row can be in another month, so this first fetches those that may be outdated.
/// `spent`: null if the office is silent.
Result<std::vector<v1::StayDifference>> RegionAccounts::differences(const ApiCall& call,
                                                                    const ChainId& home,
                                                                    std::uint16_t month,
                                                                    const CreditedStays& stays,
                                                                    const Stopwatch* spent) {
  std::set<std::uint32_t> fresh{month};
  const auto compare = [&]() -> Result<std::vector<CreditedStay>> {
    TRY(auto kept, services_.store.scan_of(kHomeAccounts, home));
    std::vector<Account> accounts;
    accounts.reserve(kept.size());
    for (auto& one : kept) {
      Account& account = one.value.account;
      const TimeMs settled{one.value.at.value - kAccountHourMs};
      if (account.month < contracts::civil_month(day_of(settled)) && !account.may_lack_stays)
        fresh.insert(account.month);
      accounts.push_back(std::move(account));
    }
    return differing_stays(stays, accounts, month);
  };
  TRY(std::vector<CreditedStay> found, compare());
  const std::uint32_t present = contracts::civil_month(day_of(services_.clock()));
  bool may_ask = spent != nullptr;
  for (const CreditedStay& stay : found) {
    for (auto one = stay.first_month; may_ask && one <= std::min(stay.last_month, present); ++one) {
      if (!fresh.insert(one).second) continue;
      may_ask = spent->ms() <= kAccountsPatienceMs &&
                fetch(home, static_cast<std::uint16_t>(one), call.member.member.id).has_value();
    }
  }
  if (!found.empty()) {
    TRY(found, compare());
  }
  std::vector<v1::StayDifference> out;
  std::ranges::transform(found, std::back_inserter(out), &CreditedStay::amounts);
  return out;
}

Result<Next> RegionAccounts::fetch_daily(const ChainId& home) {
  const TimeMs now = services_.clock();
  const std::uint32_t present = contracts::civil_month(day_of(now));
  for (const std::uint32_t one : {present - 1, present}) {
    const auto month = static_cast<std::uint16_t>(one);
    TRY(const auto kept, services_.store.get(kHomeAccounts, {home, month_key(month)}));
    if (kept && kept->at <= now && now < kept->at + kAccountAgeMs) continue;
    if (!fetch(home, month, std::nullopt))
      return Next::retry("an office has not sent its account; `baolian region account` says why");
  }
  return Next::done();
}

Result<std::vector<RegionAccounts::Entry>> RegionAccounts::at_office(const ApiCall& call,
                                                                     std::uint16_t month) const {
  const TimeMs now = services_.clock();
  std::vector<HospitalAccount> accounts;
  if (const auto outlet = outlet_of_member(services_, call.member.member.id)) {
    TRY(Account own, account_of(services_, *outlet, month, call.member));
    accounts.push_back({outlet, std::move(own)});
  } else {
    TRY(accounts, office_accounts(services_, month, &call.member));
  }
  std::vector<Entry> out;
  for (HospitalAccount& one : accounts) {
    Entry& entry = out.emplace_back();
    show_account(std::move(one.account), now, entry.shown);
    entry.shown.name = one.hospital ? one.hospital->name : "hospital not known";
    if (!one.hospital) continue;
    entry.party = {one.hospital->chain_id, one.hospital->id};
    entry.shown.region = one.hospital->region;
    entry.shown.party = one.hospital->region + "/" + one.hospital->id.hex().substr(0, 12);
  }
  return out;
}

Result<std::vector<RegionAccounts::Entry>> RegionAccounts::at_hospital(const ApiCall& call,
                                                                       std::uint16_t month) {
  std::vector<Entry> out;
  TRY(const auto homes, services_.store.keys(kExportHomes, std::nullopt, LocalStore::kAllRows));
  if (homes.empty()) return out;
  TRY(services_.access.record_question(call.member, "region account",
                                       contracts::civil_month_text(month)));
  // The oldest first, so that a second request goes on where the time ran out.
  std::multimap<TimeMs, ChainId> by_age;
  for (const ChainId& home : homes) {
    TRY(const auto kept, services_.store.get(kHomeAccounts, {home, month_key(month)}));
    by_age.emplace(kept ? kept->at : TimeMs{}, home);
  }
  // Before the accounts, so that these have each credit.
  TRY(auto credited, credited_stays());
  const Stopwatch spent;
  std::set<std::string> persons;
  for (const auto& [age, home] : by_age) {
    v1::RegionAccount& shown = out.emplace_back(Entry{.party = {home, InstitutionId{}}}).shown;
    const Result<Region> region = directory_.home(home);
    shown.party = region ? region->code : home.hex().substr(0, 12);
    shown.region = region ? region->code : "";
    shown.name = region ? region->name : "";
    if (spent.ms() > kAccountsPatienceMs) {
      shown.failure = "other offices took too long; ask again";
    } else if (const auto fetched = fetch(home, month, call.member.member.id); !fetched) {
      shown.failure = fetched.error().context;
    }
    TRY(auto kept, services_.store.get(kHomeAccounts, {home, month_key(month)}));
    if (!kept) continue;
    show_account(std::move(kept->account), kept->at, shown);
    shown.signed_answer = std::move(kept->signed_answer);
    TRY(shown.differences,
        differences(call, home, month, credited[home], shown.failure.empty() ? &spent : nullptr));
    add_persons(services_, shown, persons);
  }
  TRY(api::log_looks(services_, call.member, "region account", persons));
  std::ranges::sort(out, {}, [](const Entry& one) { return one.shown.party; });
  return out;
}

Result<std::vector<RegionAccounts::Entry>> RegionAccounts::entries(const ApiCall& call,
                                                                   std::uint16_t month) {
  if (month > contracts::civil_month(day_of(services_.clock())))
    return api::bad_body("this month has not begun");
  TRY(const bool is_held, services_.tasks.holds(Held::region_account));
  if (is_held) return refuse(ApiCode::task_open, kRecoveringText);
  return services_.config.region_office ? at_office(call, month) : at_hospital(call, month);
}

Result<v1::RegionAccountList> RegionAccounts::with_transfers(std::vector<Entry> all,
                                                             std::uint16_t month) const {
  const std::uint32_t end = contracts::first_day_of_month(month + 1U);
  const std::uint32_t due = end + kTransferDay - 1;
  const std::uint32_t today = day_of(services_.clock());
  const auto state_of = [&](const v1::RegionAccount& one) {
    if (!one.sum_fen || (!one.failure.empty() && day_of(one.as_of_ms) < end)) return "unknown";
    const bool is_balanced = one.sum_fen == one.paid_fen.value_or(0);
    if (is_balanced && (one.may_lack_stays || !one.differences.empty())) return "unknown";
    if (is_balanced && one.paid_fen) return "paid";
    if (today < end) return "open";
    if (is_balanced) return "nothing_due";
    return today > due ? "overdue" : "due";
  };
  v1::RegionAccountList out{.month = contracts::civil_month_text(month),
                            .due = contracts::civil_date_text(due),
                            .currency = services_.genesis.currency,
                            .is_office = services_.config.region_office};
  for (Entry& one : all) {
    TRY(const auto transfer, services_.store.get(kRegionTransfers, {one.party, month_key(month)}));
    if (transfer) {
      one.shown.paid_fen = transfer->sum_fen;
      one.shown.reference = transfer->reference;
    }
    one.shown.state = state_of(one.shown);
    out.accounts.push_back(std::move(one.shown));
  }
  return out;
}

Result<v1::RegionAccountList> RegionAccounts::list(const ApiCall& call,
                                                   const v1::ListRegionAccounts::In& in) {
  const std::uint32_t present = contracts::civil_month(day_of(services_.clock()));
  TRY(const std::uint16_t month,
      read_month(in.month.value_or(contracts::civil_month_text(present))));
  TRY(std::vector<Entry> all, entries(call, month));
  const MutexLock lock(mutex_);
  for (const Entry& one : all)
    seen_[{call.member.member.id, one.shown.party, month}] = one.shown.sum_fen;
  return with_transfers(std::move(all), month);
}

Result<v1::RegionAccountList> RegionAccounts::note_transfer(const ApiCall& call,
                                                            const v1::NoteRegionTransfer::In& in) {
  if (in.reference.empty()) return api::bad_body("'reference' must name the bank transfer");
  TRY(const std::uint16_t month, read_month(in.month));
  TRY(std::vector<Entry> all, entries(call, month));
  const auto is_named = [&](const Entry& one) {
    return !one.shown.party.empty() && (one.shown.party == in.party || one.shown.name == in.party ||
                                        outlet_code("outlet " + one.shown.name) == in.party);
  };
  if (in.party.empty() || std::ranges::count_if(all, is_named) != 1) {
    return api::bad_body(
        "nothing was noted: name one party of this month, as 'baolian region account' shows it");
  }
  const Entry& entry = *std::ranges::find_if(all, is_named);
  if (!entry.shown.sum_fen)
    return fail(Errc::busy,
                "nothing was noted, because the sum is not known: " + entry.shown.failure);
  const std::pair key(entry.party, month_key(month));
  TRY(const auto before, services_.store.get(kRegionTransfers, key));
  // A transfer that is noted twice has not paid what came in between.
  if (!before || before->reference != in.reference || in.amount_fen) {
    const auto seen = [&] {
      const MutexLock lock(mutex_);
      return seen_[{call.member.member.id, entry.shown.party, month}];
    };
    TRY(const std::int64_t sum, transferred_sum(in, seen(), *entry.shown.sum_fen));
    TRY(api::log_action(services_, call.member, "region account paid",
                        entry.shown.party + " " + contracts::civil_month_text(month),
                        in.reference));
    services_.store.put(kRegionTransfers, key, RegionTransfer{{}, sum, in.reference});
  }
  return with_transfers(std::move(all), month);
}

}  // namespace baolian::node::regions
