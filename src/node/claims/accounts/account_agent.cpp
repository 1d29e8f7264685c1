#include "node/claims/accounts/account_agent.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "contracts/calendar.h"
#include "crypto/random.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/submit/readiness.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kMonthCheckMs = 2'000;
constexpr Backoff kAccountPauses{.first_ms = 5'000};

}  // namespace

AccountAgent::AccountAgent(const Services& services)
    : services_(services),
      accounts_(
          services.reconciler, {.name = "accounts", .backoff = kAccountPauses},
          [this](const auto&) { return scan(); }, std::bind_front(&AccountAgent::reconcile, this)),
      month_end_(services.reconciler, {.name = "month_end", .concurrency = kEventLoop},
                 [this] { return watch_months(); }) {}

/// On an idle chain only the clock shows that a month has ended. But blocks can add to its accounts
/// until one has the time of the next month.
AccountAgent::Months AccountAgent::months() const {
  const auto month_of = [this](TimeMs time) {
    return contracts::civil_month(contracts::civil_day(time, services_.genesis.utc_offset_minutes));
  };
  const auto newest = services_.chain.header(services_.chain.height());
  if (!newest) return {};
  return {month_of(services_.clock()), month_of(newest->timestamp)};
}

Next AccountAgent::watch_months() {
  const Months now = months();
  if (std::exchange(months_, now) != now) accounts_.rescan();
  return Next::within(kMonthCheckMs);
}

KeyPage<contracts::AccountId> AccountAgent::scan() const {
  KeyPage<contracts::AccountId> out;
  const Months now = months();
  for (const contracts::AccountState& one : accounts_of(services_.state(), services_.self)) {
    const bool is_over = one.account.month < std::max(now.first, now.second);
    if (is_over && one.settled_at == TimeMs{}) out.keys.push_back(one.account);
  }
  return out;
}

Result<Next> AccountAgent::reconcile(const contracts::AccountId& id) {
  const auto account = sums_.open(id);
  if (!account || account->row.settled_at != TimeMs{} || id.insurer != services_.self) {
    return Next::done();
  }
  if (!account->sum) return Next::retry("this node lacks the amount of a payout");
  if (account->sum->amount != 0) return Next::done();
  const std::string reporter = institution_name(services_.state(), id.reporter);
  if (!services_.readiness.since(id.reporter)) {
    return Next::when_online(id.reporter, "the node of " + reporter + " is away");
  }
  auto answer =
      exchange_.ask({*account, id.reporter, "", std::nullopt, crypto::random_id<RequestId>()});
  if (!answer) {
    spdlog::info("the account of {} with {} is not settled yet: {}",
                 contracts::civil_month_text(id.month), reporter, answer.error().context);
    return Next::when_online(id.reporter, answer.error().context);
  }
  TRY(const auto outcomes,
      services_.submitter.submit_and_wait(services_.gateway_key(), {std::move(answer->operation)}));
  const ledger::Receipt& receipt = outcomes.front().receipt;
  if (receipt.status == ledger::ReceiptStatus::applied) return Next::done();
  return Next::retry(receipt_error(receipt).context);
}

}  // namespace baolian::node
