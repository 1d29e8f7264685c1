#include "node/interfaces/dashboard/totals.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

#include "contracts/event_kind.h"
#include "node/audit/ask.h"
#include "node/interfaces/dashboard/tally.h"

namespace baolian::node::dashboard {
namespace {

/// Most claims take all their steps within one pause, so they are counted once.
constexpr std::uint64_t kCountingPauseMs = 3'000;
constexpr std::size_t kStaysAtOnce = 2'000;
constexpr auto kReadingTime = std::chrono::milliseconds(200);
constexpr auto kRequestWait = std::chrono::milliseconds(300);
/// A row for each policy would slow enrolments down. So all policies are read again after a change,
/// and a rest of so many times the duration follows.
constexpr int kRestFactor = 30;
constexpr std::chrono::steady_clock::duration kRestMax = std::chrono::minutes(10);

Bytes without_id(Bytes key) {
  key.resize(key.size() - Hash::kSize);
  return key;
}

bool changes_policies(const ledger::Event& event) {
  using contracts::EventKind;
  const auto kind = static_cast<EventKind>(event.kind);
  return kind == EventKind::enrolled || kind == EventKind::premiums_answered ||
         kind == EventKind::policies_ended;
}

/// The block's time; none if this node lacks the block.
std::optional<TimeMs> visit_events(const ledger::Chain& chain, Height height,
                                   const std::function<void(const ledger::Event&, TimeMs)>& visit) {
  const ledger::SharedLeaves leaves = chain.shared_leaves(height);
  if (!leaves) return std::nullopt;
  auto header = chain.header(height);
  if (!header) {
    // Below a snapshot only the archive has it.
    const auto block = chain.block(height);
    if (!block) return std::nullopt;
    header = block->header;
  }
  for (const ledger::OperationLeaf& leaf : *leaves) {
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    if (!receipt) continue;
    for (const ledger::Event& event : receipt->events) visit(event, header->timestamp);
  }
  return header->timestamp;
}

/// Counts the state in place of the blocks up to `last`.
void pass_over(const Services& services, Height last, Position& at) {
  if (last <= at.height) return;
  const auto header = services.chain.header(last);
  at.time = header ? header->timestamp : services.clock();
  at.unread.push_back({at.height.next(), last, at.time});
  at.height = at.policies_changed = last;
  at.scans = true;
  at.scanned.reset();
}

void read_new_blocks(const Services& services, Height newest, Position& at, Tally& tally) {
  const auto end = std::chrono::steady_clock::now() + kReadingTime;
  while (at.height < newest && tally.size() < kStaysAtOnce) {
    const Height height = at.height.next();
    const auto time =
        visit_events(services.chain, height, [&](const ledger::Event& event, TimeMs when) {
          tally.note_changes(event);
          tally.note_history(event, when);
          if (changes_policies(event)) at.policies_changed = height;
        });
    if (!time) return pass_over(services, newest, at);
    at.height = height;
    at.time = *time;
    if (std::chrono::steady_clock::now() >= end) return;
  }
}

/// The newest first, so that recent months become complete also if old blocks never come. Returns
/// whether it read any.
bool read_old_blocks(const ledger::Chain& chain, Position& at, Tally& tally) {
  const auto end = std::chrono::steady_clock::now() + kReadingTime;
  bool has_read = false;
  while (!at.unread.empty() && (!has_read || std::chrono::steady_clock::now() < end)) {
    UnreadBlocks& blocks = at.unread.back();
    const auto time =
        visit_events(chain, blocks.last, std::bind_front(&Tally::note_history, &tally));
    if (!time) break;
    has_read = true;
    blocks.until = *time;
    blocks.last = Height{blocks.last.value - 1};
    if (blocks.last < blocks.first) at.unread.pop_back();
  }
  return has_read;
}

Result<void> scan_stays(const Services& services, Position& at, Tally& tally) {
  // A stay that was counted may have left the state.
  TRY(const auto counted, services.store.keys(kCountedStays, at.scanned, kStaysAtOnce));
  std::set<EncounterId> ids(counted.begin(), counted.end());
  Bytes from = contracts::keys::encounter(at.scanned.value_or(EncounterId{}));
  const Bytes prefix = without_id(from);
  if (at.scanned) from.push_back(0);
  for (const ledger::KeyValue& row : services.state().scan(prefix, from, kStaysAtOnce)) {
    ids.insert(contracts::keys::last_id<EncounterId>(row.key));
  }
  at.scans = ids.size() >= kStaysAtOnce;
  std::size_t taken = 0;
  for (const EncounterId& id : ids) {
    tally.note_stay(id);
    at.scanned = id;
    if (++taken == kStaysAtOnce) break;
  }
  return ok();
}

}  // namespace

Totals::Totals(const Services& services)
    : services_(services),
      policies_(services.reconciler,
                {.name = "dashboard_policies", .has_low_priority = true, .in_upgrade_mode = true},
                [this] { return count_policies(); }),
      stays_(services.reconciler,
             {.name = "dashboard_stays", .has_low_priority = true, .in_upgrade_mode = true},
             [this] { return count_stays(); }) {}

void Totals::wait_for(Height height) const {
  if (reached_.load() >= height) return;
  stays_.wake();
  progress_.wait_until([&] { return reached_.load() >= height; },
                       std::chrono::steady_clock::now() + kRequestWait);
}

Result<Next> Totals::count_stays() {
  const Height newest = services_.chain.certified_height();
  TRY(const auto stored, services_.store.get(kPosition, Height{}));
  Position at = stored.value_or(Position{});
  // The node lost blocks, and its state is older than the totals.
  if (newest < at.height) return Next::within(kCountingPauseMs);
  if (!stored) pass_over(services_, newest, at);
  Tally tally(services_);
  read_new_blocks(services_, newest, at, tally);
  if (at.scans) TRY(scan_stays(services_, at, tally));
  const bool has_more =
      at.scans || read_old_blocks(services_.chain, at, tally) || at.height < newest;
  if (stored != at) {
    TRY(Changes changes, tally.finish(at.time));
    changes.put(kPosition, Height{}, at);
    services_.store.commit_later(std::move(changes));
  }
  if (!stored || stored->policies_changed != at.policies_changed) policies_.wake();
  reached_ = at.height;
  progress_.notify();
  return Next::within(has_more ? 0 : kCountingPauseMs);
}

Result<Next> Totals::count_policies() {
  const bool sees_all = is_authority(services_);
  if (!sees_all && !insures(services_, services_.self)) return Next::done();
  TRY(const auto at, services_.store.get(kPosition, Height{}));
  TRY(const auto before, services_.store.get(kCountedPolicies, Height{}));
  if (!at || (before && before->height >= at->policies_changed)) return Next::done();
  const auto begin = std::chrono::steady_clock::now();
  if (begin < policies_rest_until_ || services_.chain.height() < at->height)
    return Next::within(kCountingPauseMs);
  std::map<std::pair<InstitutionId, std::uint64_t>, std::int64_t> changes;
  const auto count = [&](const ledger::KeyValue& row) {
    const auto policy = decode<contracts::PolicyState>(row.value);
    if (policy && policy->phase == contracts::PolicyPhase::active &&
        (sees_all || policy->insurer() == services_.self)) {
      ++changes[{policy->insurer(), policy->from_day}];
      --changes[{policy->insurer(), std::uint64_t{policy->to_day} + 1}];
    }
    return services_.reconciler.stopping().load();
  };
  if (ledger::find_row(services_.state(), without_id(contracts::keys::policy({})), count))
    return Next::done();
  CountedPolicies counted{.height = at->height, .time = at->time};
  for (const auto& [key, policies] : changes)
    counted.changes.push_back({key.first, key.second, policies});
  Changes row;
  row.put(kCountedPolicies, Height{}, counted);
  services_.store.commit_later(std::move(row));
  const auto end = std::chrono::steady_clock::now();
  policies_rest_until_ = end + std::min(kRestFactor * (end - begin), kRestMax);
  return Next::done();
}

}  // namespace baolian::node::dashboard
