#include "node/claims/accounts/account_sums.h"

#include "claims/decision_sums.h"
#include "contracts/accounts/accounts.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/commitment_openings.h"
#include "replica/chain_clock.h"

namespace baolian::node {
namespace {

/// How often an account is read again because a block changed it in between.
constexpr int kAccountReadsMax = 8;

std::uint64_t magnitude_of(std::int64_t amount) {
  const auto bits = static_cast<std::uint64_t>(amount);
  return amount < 0 ? 0 - bits : bits;
}

}  // namespace

std::vector<contracts::AccountState> accounts_of(const ledger::StateReader& state,
                                                 const InstitutionId& institution) {
  std::vector<contracts::AccountState> out;
  const Bytes all = contracts::keys::accounts();
  // Keys begin with the insurer, so this steps from one insurer to the next.
  for (Bytes from;;) {
    const auto first = state.scan(all, from, 1);
    if (first.empty()) return out;
    const BytesView insurer =
        BytesView(first.front().key).subspan(all.size(), InstitutionId::kSize);
    from = all;
    append(from, insurer);
    Bytes prefix = from;
    if (InstitutionId::from(insurer) != institution) append(prefix, institution.view());
    ledger::for_each_row(state, prefix, [&](const ledger::KeyValue& row) {
      if (auto account = decode<contracts::AccountState>(row.value)) out.push_back(*account);
    });
    from.resize(first.front().key.size() + 1, 0xFF);
  }
}

bool opens_account(const GroupElement& sum, const AccountOpening& opening) {
  // Commitments take no negative amount and no blinding factor 0, so both sides get a summand.
  const crypto::Scalar shift = crypto::new_blinding();
  const std::uint64_t size = magnitude_of(opening.amount);
  const auto summand = crypto::pedersen_commit(opening.amount < 0 ? size : 0, shift);
  const auto whole =
      crypto::pedersen_commit(opening.amount < 0 ? 0 : size, crypto::add(opening.blinding, shift));
  if (!summand || !whole) return false;
  const auto shifted = crypto::add(sum, *summand);
  return shifted && *shifted == *whole;
}

TimeMs account_time(const Services& services) {
  return expiry_base(services.chain, services.clock());
}

TimeMs end_of_account(const Services& services, const contracts::AccountId& account) {
  return contracts::end_of_month(account.month, services.genesis.utc_offset_minutes);
}

/// The store has only amounts from 0 on, so a negative sum stands under the negated commitment.
bool AccountSums::keep(const GroupElement& sum, const AccountOpening& opening) const {
  SumOpening one{sum, {magnitude_of(opening.amount), opening.blinding}};
  if (opening.amount < 0) {
    const auto negated = crypto::subtract(GroupElement{}, sum);
    if (!negated) return false;
    one.sum = *negated;
    one.opening.blinding = crypto::subtract(crypto::Scalar{}, opening.blinding);
  }
  if (!claims::opens(one.sum, one.opening)) return false;
  if (!services_.openings.sum(one.sum)) services_.openings.keep(SumOpenings{{}, {one}});
  return true;
}

std::optional<AccountOpening> AccountSums::stored(const GroupElement& sum) const {
  std::optional<AccountOpening> out;
  if (const auto owed = services_.openings.sum(sum)) {
    out = AccountOpening{static_cast<std::int64_t>(owed->amount), owed->blinding};
  } else if (const auto negated = crypto::subtract(GroupElement{}, sum)) {
    if (const auto back = services_.openings.sum(*negated)) {
      out = AccountOpening{static_cast<std::int64_t>(0 - back->amount),
                           crypto::subtract(crypto::Scalar{}, back->blinding)};
    }
  }
  return out && opens_account(sum, *out) ? out : std::nullopt;
}

/// Sets `row` to the account as it stood when its entries were read.
std::optional<AccountOpening> AccountSums::add_up(Tally& tally,
                                                  contracts::AccountState& row) const {
  const ledger::StateReader& state = services_.state();
  const MutexLock lock(tally.mutex);
  for (int reads = 0; reads < kAccountReadsMax && tally.counted.size() != row.entries; ++reads) {
    for (const contracts::DecisionRef& one : contracts::account_entries(state, row.account)) {
      if (tally.counted.contains({one.claim, one.number})) continue;
      const auto amounts = services_.openings.amounts(state, one.claim, one.number);
      if (!amounts) return std::nullopt;
      tally.sum.amount = static_cast<std::int64_t>(static_cast<std::uint64_t>(tally.sum.amount) +
                                                   static_cast<std::uint64_t>(amounts->difference));
      tally.sum.blinding = crypto::add(tally.sum.blinding, amounts->difference_blinding);
      tally.counted.emplace(one.claim, one.number);
    }
    row = contracts::find_account(state, row.account).value_or(row);
  }
  if (opens_account(row.sum, tally.sum)) return tally.sum;
  tally.counted.clear();
  tally.sum = {};
  return std::nullopt;
}

Result<OpenedAccount> AccountSums::open(const contracts::AccountId& id) {
  const auto newest = services_.chain.header(services_.chain.height());
  const bool is_final = newest && newest->timestamp >= end_of_account(services_, id);
  const auto row = contracts::find_account(services_.state(), id);
  if (!row) {
    return refuse(Errc::not_found, contracts::Code::account_unknown, "there is no such account");
  }
  OpenedAccount out{*row, stored(row->sum)};
  if (!out.sum) {
    std::shared_ptr<Tally> tally;
    {
      const MutexLock lock(mutex_);
      std::shared_ptr<Tally>& place = tallies_[id];
      if (!place) place = std::make_shared<Tally>();
      tally = place;
    }
    out.sum = add_up(*tally, out.row);
  }
  if (is_final && out.sum && keep(out.row.sum, *out.sum)) {
    const MutexLock lock(mutex_);
    tallies_.erase(id);
  }
  return out;
}

}  // namespace baolian::node
