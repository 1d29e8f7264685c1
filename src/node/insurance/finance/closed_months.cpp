#include "node/insurance/finance/closed_months.h"

#include <algorithm>
#include <mutex>
#include <thread>

#include "node/claims/hospital/invoices/submissions.h"
#include "node/runtime/scheduling/workers.h"

namespace baolian::node::finance {
namespace {

constexpr std::size_t kRowsAtOnce = 1'000;

/// Ascending. The journal adds the ids of stays if the institution is also a hospital.
Result<std::vector<ClaimId>> claims_to_close(const Services& services, std::uint32_t month) {
  std::vector<ClaimId> out;
  TRY(services.store.find_key(kClaimsOfMonths, std::pair(CivilMonth{month}, ClaimId()),
                              [&](const auto& key) {
                                if (key.first.value == month) out.push_back(key.second);
                                return key.first.value != month;
                              }));
  TRY(for_each_booking(services, month, [&](TimeMs, const JournalKey& key) {
    out.push_back(contracts::id_cast<ClaimId>(key.first));
    return ok();
  }));
  TRY(find_registered(services.store, month - 1, {},
                      [&](const FiledClaim& key, const RegisteredClaim& row) {
                        if (row.position.is_open) out.push_back(key.second);
                        return false;
                      }));
  std::ranges::sort(out);
  out.erase(std::ranges::unique(out).begin(), out.end());
  return out;
}

Result<std::uint64_t> open_invoices(const Services& services, TimeMs end) {
  std::uint64_t out = 0;
  for (std::optional<Hash> after;;) {
    TRY(const auto rows, services.store.scan(kSubmissions, after, kRowsAtOnce));
    for (const auto& [id, row] : rows) {
      const invoices::SubmissionStatus& status = row.status;
      const bool is_open = invoices::is_undecided(status.state) || status.decided_at >= end;
      if (status.sender == services.self && status.sent_at < end && is_open) ++out;
      after = id;
    }
    if (rows.size() < kRowsAtOnce) return out;
  }
}

class Closing {
 public:
  Closing(const Services& services, const PublicContents& contents, std::uint32_t month,
          const MonthSums& before)
      : services_(services), month_(month), reader_(services, contents, month) {
    for (const auto& [cell, amounts] : before.cells) cells_[cell] = amounts;
  }

  /// Replaces what an earlier attempt has written.
  Result<MonthSums> run(const Step& step) {
    TRY(find_registered(services_.store, month_, {}, [&](const FiledClaim& key, const auto&) {
      changes_.erase(kRegisters, {CivilMonth{month_}, key});
      changes_.erase(kRegistersOfClaims, {key.second, CivilMonth{month_}});
      return false;
    }));
    services_.store.commit_later(std::exchange(changes_, {}));
    TRY(const std::vector<ClaimId> ids, claims_to_close(services_, month_));
    const pricing::Workers workers{std::min(std::thread::hardware_concurrency(), 4U)};
    for (std::size_t first = 0; first < ids.size(); first += kRowsAtOnce) {
      TRY(step("claims", first, ids.size()));
      std::vector<Result<void>> added(std::min(kRowsAtOnce, ids.size() - first), ok());
      workers.for_each(added.size(),
                       [&](std::size_t i, unsigned) { added[i] = add(ids[first + i]); });
      for (Result<void>& one : added) TRY(std::move(one));
      services_.store.commit_later(std::exchange(changes_, {}));
    }
    MonthSums out{.month = month_};
    for (const auto& [cell, amounts] : cells_) {
      out.cells.push_back({cell, amounts});
      if (!out.checks.empty() && out.checks.back().product == cell.product) continue;
      out.checks.push_back(
          {cell.product, rows_[cell.product],
           lacking_.contains(cell.product) ? std::nullopt : reader_.countersigned(cell.product)});
    }
    return out;
  }

 private:
  /// The claim's newest row in an earlier month.
  Result<std::optional<RegisteredClaim>> counted(const FiledClaim& key) const {
    std::optional<CivilMonth> last;
    if (month_at(services_, key.first).value < month_) {
      TRY(const auto months, services_.store.keys_of(kRegistersOfClaims, {key.second}));
      for (const auto& [id, month] : months) {
        if (month.value < month_) last = std::max(last.value_or(month), month);
      }
    }
    if (!last) return std::optional<RegisteredClaim>();
    return services_.store.get(kRegisters, {*last, key});
  }

  /// Several threads call it.
  Result<void> add(const ClaimId& id) {
    const ledger::StateReader& state = services_.state();
    const TimeMs end = end_of(services_, month_);
    const auto claim = contracts::find_claim(state, id);
    const auto policy = claim ? contracts::find_policy(state, claim->policy) : std::nullopt;
    if (!claim || !policy || claim->filed_at >= end) return ok();
    RegisteredClaim row{.hospital = claim->reporter, .premium_class = policy->premium_class};
    Cell cell{claim->product, year_of_day(policy->from_day), month_};
    if (const auto stay = contracts::find_encounter(state, claim->encounter)) {
      row.kind = stay->kind;
      cell.discharge_month = stay->last_month;
    }
    TRY(const ClaimHistory history, reader_.history(id, *claim, cell));
    TRY(row.position, reader_.position(id, claim->policy, history));
    row.paid_in_month = row.position.amounts.paid();
    const FiledClaim key{claim->filed_at, id};
    TRY(const auto before, counted(key));
    const std::scoped_lock lock(mutex_);
    if (history.lacks_payout) lacking_.insert(claim->product);
    cells_[row.position.cell].add(row.position.amounts);
    if (before) {
      row.paid_in_month -= before->position.amounts.paid();
      cells_[before->position.cell].add(before->position.amounts, -1);
    }
    ++rows_[claim->product];
    changes_.put(kRegisters, {CivilMonth{month_}, key}, row);
    changes_.put(kRegistersOfClaims, {id, CivilMonth{month_}}, Mark());
    return ok();
  }

  const Services& services_;
  const std::uint32_t month_;
  ClaimReader reader_;
  std::mutex mutex_;  ///< of the following members
  std::map<Cell, Amounts> cells_;
  std::map<ProductId, std::uint64_t> rows_;
  std::set<ProductId> lacking_;
  Changes changes_;
};

}  // namespace

Result<std::vector<MonthSums>> close_months(const Services& services,
                                            const PublicContents& contents, std::uint32_t last,
                                            const Step& step) {
  auto month = static_cast<std::uint32_t>(month_at(services, services.genesis.created).value);
  if (last < month) return std::vector{MonthSums{.month = last, .is_final = true}};
  std::vector<MonthSums> out;
  std::vector<EarnedPremiums> premiums;  // of the months up to `last`
  for (const MonthSums none{.is_final = true}; month <= last; ++month) {
    TRY(std::optional<MonthSums> stored, services.store.get(kClosedMonths, CivilMonth{month}));
    if (stored && stored->is_final) {
      out.push_back(*std::move(stored));
      continue;
    }
    if (!stored && premiums.empty()) {
      TRY(premiums, earned_premiums(services, contents, month, last, step));
    }
    const MonthSums& before = out.empty() ? none : out.back();
    TRY(MonthSums sums, Closing(services, contents, month, before).run(step));
    if (stored) {
      sums.premiums = stored->premiums;
      sums.invoices = stored->invoices;
    } else {
      sums.premiums = premiums[premiums.size() - 1 - (last - month)].sums();
      TRY(sums.invoices, open_invoices(services, end_of(services, month)));
    }
    sums.is_final = before.is_final && std::ranges::all_of(sums.checks, [](const auto& one) {
                      return one.countersigned.has_value();
                    });
    services.store.put(kClosedMonths, CivilMonth{month}, sums);
    out.push_back(std::move(sums));
  }
  return out;
}

Result<void> find_registered(
    const LocalStore& store, std::uint32_t month, FiledClaim after,
    const std::function<bool(const FiledClaim&, const RegisteredClaim&)>& visit) {
  for (;;) {
    TRY(const auto rows, store.scan(kRegisters, std::pair(CivilMonth{month}, after), kRowsAtOnce));
    for (const auto& [key, row] : rows) {
      if (key.first.value != month || visit(key.second, row)) return ok();
      after = key.second;
    }
    if (rows.size() < kRowsAtOnce) return ok();
  }
}

}  // namespace baolian::node::finance
