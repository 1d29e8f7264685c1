#include "node/event_dispatcher.h"

#include <algorithm>
#include <chrono>
#include <fstream>

#include "contracts/claims/claims.h"
#include "contracts/events.h"
#include "contracts/membership/membership.h"
#include "core/file.h"
#include "core/thread_name.h"
#include "node/claims/decisions/claim_messages.h"
#include "node/records/access/record_index.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/store/skipped_blocks.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

/// The saved cursor lags by this many heights: work that was only queued when the process died is
/// queued again after the restart.
constexpr std::uint64_t kReplayHeights = 64;
constexpr auto kResendEvery = std::chrono::milliseconds(500);
constexpr auto kLookForSkippedEvery = std::chrono::seconds(1);
/// Threads that answer other institutions. Some wait for a block.
constexpr std::size_t kRequestThreads = 8;
/// For messages, and for the events of new blocks, before the other ones have a turn. A claim
/// waits for a round of turns at each of its six steps.
constexpr auto kTurn = std::chrono::milliseconds(10);
/// For the checks of payouts, for which no patient waits.
constexpr auto kCheckTurn = std::chrono::milliseconds(2);

/// Requests that need none of the parts that only the dispatcher's thread may use.
bool is_request(std::uint8_t kind) {
  return kind == kAccountRequest || kind == kSamePersonRequest || kind == kAttestRequest ||
         kind == kConfirmRequest || kind == kCountersignRequest || kind == kBalanceRequest ||
         kind == kEscrowRequest || kind == kContentRequest || kind == kOpeningsRequest ||
         kind == kPremiumRequest;
}

}  // namespace

EventDispatcher::EventDispatcher(const Services& services, const Parts& parts)
    : services_(services),
      parts_(parts),
      requests_(std::bind_front(&EventDispatcher::answer, this)) {}

EventDispatcher::~EventDispatcher() { stop(); }

void EventDispatcher::start(Height known_certified) {
  thread_ = std::thread([this, known_certified] {
    name_thread("dispatcher");
    run(known_certified);
  });
}

void EventDispatcher::stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
  if (thread_.joinable()) thread_.join();
  requests_.stop();
  notices_.close();
}

Height EventDispatcher::load_cursor() const {
  std::ifstream in(services_.config.data_directory + "/agents.cursor");
  std::uint64_t value = 0;
  return in >> value ? Height{value} : Height{0};
}

/// The events of all blocks up to this one were acted on.
Height EventDispatcher::done() const {
  std::uint64_t out = claims_.done.value;
  events_.for_each_first([&](const Occurred& one) { out = std::min(out, one.height.value - 1); });
  return Height{out};
}

void EventDispatcher::save_cursor() const {
  parts_.index.reach(done());
  parts_.index.save();
  // Makes the rows of commit_later() durable: nothing writes those behind the cursor again.
  services_.store.commit({});
  const std::uint64_t behind = std::max(done().value, kReplayHeights) - kReplayHeights;
  const Height height = std::min(Height{behind}, parts_.release.oldest_open());
  // A failed write is harmless: after a restart more heights are processed again.
  (void)files::replace_file(services_.config.data_directory + "/agents.cursor",
                            as_bytes(std::to_string(height.value) + "\n"));
}

void EventDispatcher::on_certified(Height height) {
  {
    const std::lock_guard lock(mutex_);
    certified_ = height;
  }
  wake_.notify_one();
  requests_.on_certified(height);
  parts_.pseudonyms.on_certified(height);
}

void EventDispatcher::on_message(const InstitutionId& from, Bytes message) {
  if (message.empty()) return;
  const std::uint8_t kind = message.front();
  if (PseudonymAgent::takes(kind)) return parts_.pseudonyms.on_message(from, std::move(message));
  // A reply wakes the thread that waits for it.
  if (kind == kSamePersonReply) return parts_.matcher.on_reply(from, message);
  if (kind == kAttestReply || kind == kConfirmReply)
    return parts_.attestation.on_reply(from, message);
  if (kind == kCountersignReply) return parts_.adjudication.on_countersign_reply(from, message);
  if (kind == kEscrowReply) return parts_.escrows.on_reply(from, message);
  if (kind == kAccountReply) return parts_.accounts.exchange().on_reply(from, message);
  if (kind == kOpeningsReply) return parts_.recovery.on_reply(from, message);
  if (kind == kPremiumReply) return parts_.errands.on_reply(from, message);
  if (kind == kBalanceReply) return parts_.adjudication.on_balance_reply(from, message);
  if (kind == kLetterReply) return parts_.letter_counter.on_reply(from, message);
  const bool asks = is_request(kind) || kind == kLetterRequest;
  if (asks && !contracts::may_act(contracts::standing_of(services_.state(), from))) return;
  if (is_request(kind)) return requests_.add(from, std::move(message));
  {
    const std::lock_guard lock(mutex_);
    const std::size_t bytes = message.size();
    if (!messages_.push(from, bytes, std::move(message))) return;  // its sender tries again
  }
  wake_.notify_one();
}

void EventDispatcher::wake() {
  {
    const std::lock_guard lock(mutex_);
    is_woken_ = true;
  }
  wake_.notify_one();
}

void EventDispatcher::run(Height known_certified) {
  {
    std::unique_lock lock(mutex_);
    wake_.wait(lock, [&] { return stopping_ || certified_ >= known_certified; });
    if (stopping_) return;
  }
  requests_.start(kRequestThreads);
  parts_.pseudonyms.start();
  records_.done = claims_.done = load_cursor();
  note_skipped(claims_.done);
  parts_.contents.start();
  parts_.claims.start(claims_.done);
  bool has_more = true;
  auto next_resend = Steady::now();
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    wake_.wait_for(lock, kResendEvery, [&] {
      return stopping_ || has_more || is_woken_ || certified_ > claims_.done || !messages_.empty();
    });
    if (stopping_) break;
    is_woken_ = false;
    const Height target = certified_;
    lock.unlock();
    has_more = take_turn(target);
    if (Steady::now() >= next_resend) {
      parts_.release.resend();
      next_resend = Steady::now() + kResendEvery;
    }
    lock.lock();
  }
  lock.unlock();
  save_cursor();
}

/// Returns whether work is left that is due.
bool EventDispatcher::take_turn(Height target) {
  take_messages(Steady::now() + kTurn);
  read_events(records_, target, Steady::now() + kTurn, [this](const std::vector<Occurred>& events) {
    for (const Occurred& one : events) act_on_reading(one.event, one.height, one.index);
    return true;
  });
  parts_.index.reach_records(records_.done);
  read_events(claims_, records_.done, Steady::now() + kTurn,
              [this](std::vector<Occurred> events) { return queue(std::move(events)); });
  act_on_queue(Steady::now() + kTurn);
  parts_.index.reach(done());
  const bool has_skipped = read_skipped(Steady::now() + kTurn);
  const TimeMs now = services_.clock();
  services_.readiness.work(now);
  parts_.reading.work();
  // A node that lost its blocks would act on a state that is older than its own rows.
  const bool has_state = services_.chain.height() >= claims_.done;
  const bool has_more = has_state && parts_.claims.work(Steady::now() + kTurn);
  const bool has_checks = has_state && parts_.payouts.work(Steady::now() + kCheckTurn);
  deliver_notices();
  parts_.contents.work(now);
  parts_.discharges.work(now);
  parts_.filings.work(now);
  parts_.deposits.work(now);
  if (has_state) parts_.accounts.work(now);
  if (has_state) parts_.figures.work(now, done());
  if (has_state) parts_.errands.work(now);
  if (has_state) parts_.premiums.work(now);
  parts_.governance.work(now);
  sweeper_.work(now);
  return has_more || has_checks || has_skipped || !events_.empty();
}

/// On a thread of its own, because the channel may block.
void EventDispatcher::deliver_notices() {
  if (parts_.notices.open_count() == 0 || delivers_notices_.exchange(true)) return;
  notices_.post([this] {
    parts_.notices.work(services_.clock());
    delivers_notices_ = false;
  });
}

void EventDispatcher::take_messages(Steady::time_point end) {
  std::unique_lock lock(mutex_);
  while (Steady::now() < end) {
    auto next = messages_.take();
    if (!next) return;
    lock.unlock();
    take_message(next->first, std::move(next->second));
    lock.lock();
  }
}

std::optional<Height> EventDispatcher::answer(const InstitutionId& from, BytesView message,
                                              bool is_last) {
  const auto fetch = [this](const auto&... what) { return parts_.escrows.fetch(what...); };
  switch (message.front()) {
    case kAttestRequest:
    case kConfirmRequest:
      return parts_.attestation.attestor().answer(from, message, is_last);
    case kSamePersonRequest:
      return parts_.matcher.on_request(from, message);
    case kCountersignRequest:
      return parts_.countersign.on_countersign_request(from, message);
    case kBalanceRequest:
      return parts_.countersign.on_balance_request(from, message, fetch);
    case kAccountRequest:
      return parts_.accounts.exchange().on_request(from, message);
    case kPremiumRequest:
      return parts_.premiums.on_request(from, message, is_last);
    case kEscrowRequest:
      parts_.escrows.on_request(from, message);
      return std::nullopt;
    case kOpeningsRequest:
      if (const auto request = decode<OpeningsRequest>(message)) {
        services_.send(from, encode(answer_openings(services_, from, *request, fetch)));
      }
      return std::nullopt;
    default:
      parts_.contents.on_request(from, message);
      return std::nullopt;
  }
}

void EventDispatcher::take_message(const InstitutionId& from, Bytes message) {
  switch (message.front()) {
    case kDeliveryPart:
      return parts_.reading.on_delivery_part(from, message);
    case kPartsWanted:
      if (const auto wanted = decode<PartsWanted>(message)) {
        parts_.release.on_parts_wanted(from, *wanted);
        parts_.deposits.on_parts_wanted(from, *wanted);
      }
      return;
    case kLetterRequest:
      return parts_.letters.on_request(from, std::move(message));
    case kContentReply:
      return parts_.contents.on_reply(message);
    case kDepositPart:
      return parts_.deposits.on_part(from, message);
    case kDepositAnswer:
      return parts_.deposits.on_answer(from, message);
    case kReadinessQuestion:
      services_.send(from, encode(KnownRules{{}, crypto::kProtocolVersionMax}));
      parts_.errands.on_connected(from);
      return services_.readiness.on_question(from);
    case kKnownRules:
    case kReadinessAnswer:
      return services_.readiness.on_answer(from, message, services_.clock());
    default:
      return;
  }
}

/// Reads the events of blocks up to `target` in order, but not longer than until `end`.
void EventDispatcher::read_events(Position& at, Height target, Steady::time_point end,
                                  const Act& act) {
  while (at.done < target) {
    const Height height = at.done.next();
    if (at.leaves == nullptr) at.leaves = services_.chain.shared_leaves(height);
    for (; at.leaves && at.index < at.leaves->size(); ++at.index) {
      if (Steady::now() >= end) return;
      const auto receipt = decode<ledger::Receipt>((*at.leaves)[at.index].receipt);
      if (!receipt || receipt->status != ledger::ReceiptStatus::applied) continue;
      std::vector<Occurred> events;
      for (const auto& event : receipt->events) {
        events.push_back({event, at.leaves, height, at.index});
      }
      if (!act(std::move(events))) return;
    }
    at = {height, 0, nullptr};
    if (&at == &claims_ && height.value % kReplayHeights == 0) save_cursor();
  }
}

/// Stores the gap between the cursor and the chain's snapshot, and goes to the oldest open gap.
void EventDispatcher::note_skipped(Height cursor) {
  const Height base = services_.chain.base();
  if (cursor < base && !services_.store.has(kSkippedBlocks, base)) {
    services_.store.put(kSkippedBlocks, base, cursor);
  }
  const auto open = or_throw(services_.store.scan(kSkippedBlocks, std::nullopt, 1));
  skipped_last_.reset();
  if (open.empty()) return;
  skipped_last_ = open.front().key;
  skipped_ = {open.front().value, 0, nullptr};
}

/// Returns whether more skipped blocks can be read now.
bool EventDispatcher::read_skipped(Steady::time_point end) {
  if (!skipped_last_ || Steady::now() < next_skipped_) return false;
  const Height last = *skipped_last_;
  const Act act = [this](const std::vector<Occurred>& events) {
    for (const Occurred& one : events) act_on_reading(one.event, one.height, one.index);
    for (const Occurred& one : events) act_on(one);
    return true;
  };
  const Height before = skipped_.done;
  while (skipped_.done < last && Steady::now() < end) {
    if (!skipped_.leaves) skipped_.leaves = services_.chain.shared_leaves(skipped_.done.next());
    if (!skipped_.leaves) {
      next_skipped_ = Steady::now() + kLookForSkippedEvery;
      break;
    }
    read_events(skipped_, skipped_.done.next(), end, act);
  }
  if (skipped_.done >= last) {
    services_.store.erase(kSkippedBlocks, last);
    note_skipped(services_.chain.base());
  } else if (skipped_.done != before) {
    Changes progress;
    progress.put(kSkippedBlocks, last, skipped_.done);
    services_.store.commit_later(std::move(progress));
  }
  return Steady::now() >= next_skipped_;
}

/// Returns false if a hospital has too many events that wait: reading goes on when they are fewer.
bool EventDispatcher::queue(std::vector<Occurred> events) {
  for (Occurred& one : events) {
    const InstitutionId hospital = hospital_of(one.event);
    const std::size_t bytes = sizeof(Occurred) + one.event.body.size();
    if (!events_.push(hospital, bytes, std::move(one))) return false;
  }
  return true;
}

void EventDispatcher::act_on_queue(Steady::time_point end) {
  while (Steady::now() < end) {
    const auto next = events_.take();
    if (!next) return;
    act_on(next->second);
  }
}

/// The hospital whose claim an event is about; zeros for other events.
InstitutionId EventDispatcher::hospital_of(const ledger::Event& event) const {
  const std::vector<ClaimId> ids = claims::claims_of(services_.state(), event);
  const auto claim =
      ids.empty() ? std::nullopt : contracts::find_claim(services_.state(), ids.front());
  return claim ? claim->reporter : InstitutionId{};
}

void EventDispatcher::act_on_reading(const ledger::Event& event, Height height,
                                     std::uint32_t index) {
  index_records(services_, event);
  parts_.pseudonyms.evaluator().on_event(event, height, index);
  if (const auto registered = contracts::event_as<contracts::RecordRegistered>(event)) {
    if (registered->custodian == services_.self) place_bill(services_, registered->record);
  } else if (const auto granted = contracts::event_as<contracts::Granted>(event)) {
    parts_.release.on_granted(*granted);
  } else if (const auto released = contracts::event_as<contracts::Released>(event)) {
    parts_.release.on_released(*released, height, index);
    parts_.claim_notices.on_released(*released);
  } else if (const auto received = contracts::event_as<contracts::Received>(event)) {
    parts_.release.on_received(*received);
    parts_.reading.on_received(*received);
  }
}

void EventDispatcher::act_on(const Occurred& one) {
  const ledger::Event& event = one.event;
  parts_.claims.on_event(event);
  parts_.claim_notices.on_event(event, one.height);
  parts_.filings.on_event(event, (*one.leaves)[one.index]);
  parts_.figures.on_event(event, (*one.leaves)[one.index], one.height);
  parts_.errands.on_event(event, (*one.leaves)[one.index], {one.height, LeafNumber{one.index}});
  parts_.premiums.on_event(event, (*one.leaves)[one.index]);
  parts_.payouts.on_event(event, (*one.leaves)[one.index]);
  parts_.governance.on_event(event);
  if (const auto product = contracts::event_as<contracts::ProductRegistered>(event)) {
    parts_.contents.on_product(*product);
  } else if (const auto catalog = contracts::event_as<contracts::CatalogPublished>(event)) {
    parts_.contents.on_catalog(*catalog);
  }
}

}  // namespace baolian::node
