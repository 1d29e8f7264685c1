#include "node/claims/accounts/account_agent.h"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <iterator>

#include "contracts/calendar.h"
#include "crypto/random.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kAccountTurnMs = 1'000;
constexpr Backoff kAccountPauses{.first_ms = 5'000};

}  // namespace

void AccountAgent::work(TimeMs now) {
  if (!Backoff::is_due(next_turn_.value, now.value, kAccountTurnMs)) return;
  next_turn_ = now + kAccountTurnMs;
  if (!services_.rules().has_settlement || is_busy_.exchange(true)) return;
  thread_.post([this] {
    take_turn();
    is_busy_ = false;
  });
}

void AccountAgent::stop() {
  is_stopping_ = true;
  thread_.close();
}

void AccountAgent::take_turn() {
  const auto month_of = [this](TimeMs time) {
    return contracts::civil_month(contracts::civil_day(time, services_.genesis.utc_offset_minutes));
  };
  const auto newest = services_.chain.header(services_.chain.height());
  if (!newest) return;
  // On an idle chain only the clock shows that a month has ended. But blocks can add to its
  // accounts until one has the time of the next month.
  const std::pair months(month_of(services_.clock()), month_of(newest->timestamp));
  if (std::exchange(months_, months) != months) {
    for (const contracts::AccountState& one : accounts_of(services_.state(), services_.self)) {
      const bool is_over = one.account.month < std::max(months.first, months.second);
      if (is_over && one.settled_at == TimeMs{}) pending_.try_emplace(one.account);
    }
  }
  for (auto at = pending_.begin(); at != pending_.end() && !is_stopping_;) {
    const bool is_due =
        Backoff::is_due(at->second.next.value, services_.clock().value, kAccountPauses.max_ms);
    at = is_due && finish(at->first, at->second) ? pending_.erase(at) : std::next(at);
  }
}

bool AccountAgent::finish(const contracts::AccountId& id, Pending& pending) {
  const auto account = sums_.open(id);
  if (!account || account->row.settled_at != TimeMs{} || id.insurer != services_.self) return true;
  if (account->sum && account->sum->amount != 0) return true;
  const bool is_away = account->sum && !services_.readiness.since(id.reporter);
  pending.next = services_.clock() + kAccountPauses.pause_ms(is_away ? 1 : ++pending.attempts);
  if (!account->sum || is_away) return false;
  auto answer =
      exchange_.ask({*account, id.reporter, "", std::nullopt, crypto::random_id<RequestId>()});
  if (answer) {
    // The next look finds the account settled, or tries again.
    services_.submitter.submit(services_.gateway_key(), {std::move(answer->operation)},
                               [](const Result<std::vector<OperationOutcome>>&) {});
  } else {
    spdlog::info("the account of {} with {} is not settled yet: {}",
                 contracts::civil_month_text(id.month),
                 institution_name(services_.state(), id.reporter), answer.error().context);
  }
  return false;
}

}  // namespace baolian::node
