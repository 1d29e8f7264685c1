#include "node/runtime/submit/submission_queue.h"

#include <algorithm>
#include <chrono>

#include "core/assert.h"
#include "core/thread_name.h"

namespace baolian::node {
namespace {

constexpr auto kLateEvery = std::chrono::milliseconds(500);
/// Queued transactions sent to the pool at the same time: enough to keep its signature checks busy.
constexpr std::size_t kOfLineMax = 16;

/// Reads the outcome of a transaction from its leaves, which begin at `first`.
TransactionOutcome outcome_at(const ledger::Header& header,
                              const std::vector<ledger::OperationLeaf>& leaves, std::size_t first) {
  TransactionOutcome out;
  out.fate = TransactionFate::certified;
  out.height = header.height;
  out.leaf = static_cast<std::uint32_t>(first);
  out.block_time = header.timestamp;
  for (std::size_t i = first; i < leaves.size(); ++i) {
    const ledger::OperationLeaf& leaf = leaves[i];
    // The same bytes may follow a second time, rejected as a duplicate.
    const bool follows =
        leaf.tx_hash == leaves[first].tx_hash && (i == first || leaf.op_index == out.codes.size());
    if (!follows) break;
    const auto receipt = decode<ledger::Receipt>(leaf.receipt);
    ASSERT(receipt.has_value());
    out.codes.push_back(receipt->code);
    if (leaf.op_index == ledger::kWholeTransaction) {
      out.status = receipt->status;
      break;
    }
  }
  return out;
}

TransactionOutcome refused_with(Errc why) {
  TransactionOutcome out;
  out.fate = TransactionFate::refused;
  out.error = static_cast<std::uint16_t>(why);
  return out;
}

bool is_first_leaf(const ledger::OperationLeaf& leaf) {
  return leaf.op_index == 0 || leaf.op_index == ledger::kWholeTransaction;
}

}  // namespace

SubmissionQueue::SubmissionQueue(Config config, Ports ports, const ledger::Chain& chain)
    : config_(config), ports_(std::move(ports)), chain_(chain) {}

SubmissionQueue::~SubmissionQueue() { stop(); }

void SubmissionQueue::start() {
  thread_ = std::thread([this] {
    name_thread("transactions");
    run();
  });
}

void SubmissionQueue::stop() {
  std::vector<CallPtr> calls;
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
    for (auto& [hash, waiting] : waiting_) {
      if (waiting.call->open > 0) calls.push_back(waiting.call);
      waiting.call->open = 0;
    }
    waiting_.clear();
    waiting_operations_ = 0;
    line_.clear();
    line_bytes_ = 0;
  }
  wake_.notify_all();
  if (thread_.joinable()) thread_.join();
  answer(calls);
}

void SubmissionQueue::answer(const std::vector<CallPtr>& calls) {
  for (const CallPtr& call : calls) call->done(std::move(call->outcomes));
}

void SubmissionQueue::submit(std::vector<Bytes> transactions, Done done) {
  bool is_line_full = false;
  {
    const std::lock_guard lock(mutex_);
    is_line_full = line_bytes_ >= config_.line_bytes_max;
  }
  // Answered before anything is hashed or decoded.
  if (is_line_full) return done({{}, std::vector(transactions.size(), refused_with(Errc::busy))});
  auto call = std::make_shared<Call>();
  call->outcomes.outcomes.resize(transactions.size());
  // The additional count keeps the call open until all its transactions were submitted.
  call->open = transactions.size() + 1;
  call->answer_at_ms = ports_.now_ms() + config_.answer_ms;
  call->done = std::move(done);
  for (std::size_t i = 0; i < transactions.size(); ++i) {
    submit_one(call, i, std::move(transactions[i]));
  }
  bool is_whole = false;
  {
    const std::lock_guard lock(mutex_);
    is_whole = call->open > 0 && --call->open == 0;
  }
  if (is_whole) answer({call});
}

/// Sends a transaction to the pool, or queues it if others wait or the pool is full.
void SubmissionQueue::submit_one(const CallPtr& call, std::size_t place, Bytes transaction) {
  const TxHash hash = ledger::tx_hash(transaction);
  const auto decoded = decode<ledger::Transaction>(transaction);
  const std::size_t operations = decoded ? decoded->body.operations.size() : 0;
  if (!wait_for(hash, {call, place, operations})) return;
  const Candidate candidate{hash, call, place,
                            std::make_shared<const Bytes>(std::move(transaction))};
  if (!decoded) return refuse(candidate, decoded.error().code);
  if (!ports_.serves(decoded->body)) return refuse(candidate, Errc::not_authorized);
  // The transaction may already be executed. A certificate that follows from here on is reported by
  // on_certified(); an earlier one must be looked up.
  const TxId id = ledger::tx_id_of_canonical(*candidate.bytes);
  if (chain_.find_transaction(id)) return find_executed(hash, id);
  bool is_next = false;
  {
    const std::lock_guard lock(mutex_);
    is_next = line_.empty() && has_room_;
  }
  if (is_next) return send(candidate);
  if (!line_up(candidate)) refuse(candidate, Errc::busy);
}

void SubmissionQueue::send(const Candidate& candidate) {
  ports_.send(*candidate.bytes,
              [this, candidate, sent_at = certified_.load()](const Result<TxHash>& sent) {
                on_sent(candidate, sent_at, sent);
              });
}

void SubmissionQueue::on_sent(const Candidate& candidate, Height sent_at,
                              const Result<TxHash>& sent) {
  const bool is_busy = !sent && sent.error().code == Errc::busy;
  {
    const std::lock_guard lock(mutex_);
    if (candidate.ticket != 0) --sent_of_line_;
    // A height that was certified since then has made room again.
    if (is_busy && certified_.load() == sent_at) has_room_ = false;
  }
  if (candidate.ticket != 0) wake_.notify_all();
  if (sent) return;
  if (!is_busy || !line_up(candidate)) refuse(candidate, sent.error().code);
}

/// Queues a transaction, or puts it back at its earlier place. Returns false if the queue is full;
/// that limit does not apply to a transaction that was already queued.
bool SubmissionQueue::line_up(Candidate candidate) {
  const std::lock_guard lock(mutex_);
  const auto waiting = find(candidate);
  if (waiting == waiting_.end()) return true;  // already answered
  const std::size_t size = candidate.bytes->size();
  const bool has_place = candidate.ticket != 0 || line_bytes_ + size <= config_.line_bytes_max;
  if (stopping_ || !has_place) return false;
  if (candidate.ticket == 0) candidate.ticket = next_ticket_++;
  line_bytes_ += size;
  waiting->second.is_in_line = true;
  line_.emplace(candidate.ticket, std::move(candidate));
  if (has_room_) wake_.notify_all();
  return true;
}

/// Requires: mutex_ is held.
bool SubmissionQueue::may_go_on() const {
  return has_room_ && !line_.empty() && sent_of_line_ < kOfLineMax;
}

/// Removes the transactions that may be sent next. Requires: mutex_ is held.
std::vector<SubmissionQueue::Candidate> SubmissionQueue::take_from_line() {
  std::vector<Candidate> out;
  while (may_go_on()) {
    Candidate candidate = std::move(line_.extract(line_.begin()).mapped());
    line_bytes_ -= candidate.bytes->size();
    const auto waiting = find(candidate);
    if (waiting == waiting_.end()) continue;  // already answered
    waiting->second.is_in_line = false;
    ++sent_of_line_;
    out.push_back(std::move(candidate));
  }
  return out;
}

/// Requires: mutex_ is held.
SubmissionQueue::WaitingMap::iterator SubmissionQueue::find(const Candidate& candidate) {
  const auto [first, last] = waiting_.equal_range(candidate.hash);
  const auto found = std::find_if(first, last, [&](const auto& item) {
    return item.second.call == candidate.call && item.second.place == candidate.place;
  });
  return found == last ? waiting_.end() : found;
}

/// Registers a transaction whose outcome is awaited. False if too many are; it is then busy.
bool SubmissionQueue::wait_for(const TxHash& hash, Waiting waiting) {
  const std::lock_guard lock(mutex_);
  const bool has_room =
      !stopping_ && waiting_operations_ + waiting.operations <= config_.waiting_max;
  if (has_room) {
    waiting_operations_ += waiting.operations;
    waiting_.emplace(hash, std::move(waiting));
    return true;
  }
  waiting.call->outcomes.outcomes[waiting.place] = refused_with(Errc::busy);
  if (waiting.call->open > 0) --waiting.call->open;
  return false;
}

void SubmissionQueue::refuse(const Candidate& candidate, Errc why) {
  std::vector<CallPtr> whole;
  {
    const std::lock_guard lock(mutex_);
    const auto found = find(candidate);
    if (found == waiting_.end()) return;  // already answered
    settle_one(found, refused_with(why), whole);
  }
  answer(whole);
}

/// Ends the wait for a transaction. If it was the last one of its call, adds the call to `whole`.
/// Requires: mutex_ is held.
void SubmissionQueue::settle_one(WaitingMap::iterator at, const TransactionOutcome& outcome,
                                 std::vector<CallPtr>& whole) {
  const Waiting& waiting = at->second;
  waiting_operations_ -= waiting.operations;
  waiting.call->outcomes.outcomes[waiting.place] = outcome;
  if (--waiting.call->open == 0) whole.push_back(waiting.call);
  waiting_.erase(at);
}

/// Requires: mutex_ is held.
void SubmissionQueue::settle(const TxHash& hash, const TransactionOutcome& outcome,
                             std::vector<CallPtr>& whole) {
  const auto [first, last] = waiting_.equal_range(hash);
  for (auto at = first; at != last;) settle_one(at++, outcome, whole);
}

/// Answers with the outcome of an executed transaction, if its block is certified.
void SubmissionQueue::find_executed(const TxHash& hash, const TxId& id) {
  const auto place = chain_.find_transaction(id);
  if (!place || place->height > chain_.certified_height()) return;  // on_certified() follows
  const auto header = chain_.header(place->height);
  const auto leaves = chain_.shared_leaves(place->height);
  const bool has_block = header && leaves && place->first_leaf < leaves->size();
  const TransactionOutcome outcome =
      has_block ? outcome_at(*header, *leaves, place->first_leaf) : refused_with(Errc::pruned);
  std::vector<CallPtr> whole;
  {
    const std::lock_guard lock(mutex_);
    settle(hash, outcome, whole);
  }
  answer(whole);
}

void SubmissionQueue::on_certified(Height height) {
  {
    const std::lock_guard lock(mutex_);
    certified_ = height;
    if (waiting_.empty()) return;
    has_room_ = true;
  }
  wake_.notify_all();
  const auto header = chain_.header(height);
  ASSERT(header.has_value());
  const ledger::SharedLeaves leaves = chain_.shared_leaves(height);
  if (leaves == nullptr) return;  // block came with a snapshot, without body: clients ask again
  std::vector<CallPtr> whole;
  {
    const std::lock_guard lock(mutex_);
    for (std::size_t i = 0; i < leaves->size(); ++i) {
      const ledger::OperationLeaf& leaf = (*leaves)[i];
      if (!is_first_leaf(leaf) || !waiting_.contains(leaf.tx_hash)) continue;
      settle(leaf.tx_hash, outcome_at(*header, *leaves, i), whole);
    }
  }
  answer(whole);
}

/// Removes the calls that must be answered now and returns them. Requires: mutex_ is held.
std::vector<SubmissionQueue::CallPtr> SubmissionQueue::take_late(std::uint64_t now_ms) {
  std::vector<CallPtr> out;
  for (auto at = waiting_.begin(); at != waiting_.end();) {
    const auto one = at++;
    if (one->second.call->answer_at_ms > now_ms) continue;
    // A transaction that never left the queue was not sent, so it is busy. Others stay open.
    settle_one(one, one->second.is_in_line ? refused_with(Errc::busy) : TransactionOutcome{}, out);
  }
  return out;
}

/// Sends queued transactions and answers calls whose time is over.
void SubmissionQueue::run() {
  std::uint64_t look_at_ms = ports_.now_ms() + kLateEvery.count();
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    const bool is_woken =
        wake_.wait_for(lock, kLateEvery, [this] { return stopping_ || may_go_on(); });
    const std::vector<Candidate> next = take_from_line();
    const std::uint64_t now_ms = ports_.now_ms();
    std::vector<CallPtr> late;
    if (!is_woken || now_ms >= look_at_ms) {
      late = take_late(now_ms);
      // A new height makes room in the pool. If none comes for a while, try anyway.
      has_room_ = has_room_ || now_ms >= look_at_ms;
      look_at_ms = now_ms + kLateEvery.count();
    }
    lock.unlock();
    answer(late);
    for (const Candidate& one : next) send(one);
    lock.lock();
  }
}

}  // namespace baolian::node
