#include "node/runtime/submit/submitter.h"

#include <algorithm>
#include <chrono>
#include <future>
#include <span>

#include "consensus/batch.h"
#include "contracts/codes.h"
#include "contracts/parameters.h"
#include "contracts/state.h"
#include "core/thread_name.h"
#include "ledger/members.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/submit/outbox.h"
#include "node/runtime/submit/used_nonces.h"

namespace baolian::node {
namespace {

constexpr auto kPollEvery = std::chrono::milliseconds(200);
constexpr std::uint64_t kSendRefusedMs = 200;
/// InFlight::send_at_ms of a transaction that is sent only if somebody waits for its outcome.
constexpr std::uint64_t kSendOnDemand = UINT64_MAX;
/// Upper limit for the fields of a transaction beside its operations, including the signature.
constexpr std::size_t kBodyBytesMax = 256;
constexpr std::size_t kCosignaturesMax = 4;
/// Prepared operations whose declared content is remembered until a person's device has signed
/// them. If an entry was dropped, a repeated request for the preparation is refused as a conflict.
constexpr std::size_t kPreparedMax = 10'000;

using Outcomes = Result<std::vector<OperationOutcome>>;

/// Whether the chain rejected the whole transaction with this code.
bool is_refused_as(const ledger::Receipt& receipt, contracts::Code code) {
  return receipt.status == ledger::ReceiptStatus::transaction_rejected &&
         receipt.code == static_cast<std::uint16_t>(code);
}

/// An expired transaction can still be ordered; execution then rejects it. Callers get the same
/// error as if no block had included it. The same holds if an older copy of this node's data let it
/// sign a nonce again.
bool has_expired(const ledger::Receipt& receipt) {
  return is_refused_as(receipt, contracts::Code::transaction_expired) ||
         is_refused_as(receipt, contracts::Code::nonce_used) ||
         is_refused_as(receipt, contracts::Code::nonce_too_old);
}

Error unknown_error(const char* why) {
  return fail(Errc::not_certified, std::string(why) + "; whether it executes is unknown");
}

Error hidden_error() {
  return fail(
      Errc::pruned,
      "the operation may have been executed in a block of before this node joined, which it "
      "never had; ask another node, or an archive, for the request id");
}

Error conflict_error() {
  return fail(
      Errc::request_conflict,
      "this request id was used for another request, which remains valid; nothing was done now");
}

Error unsent_error(const char* why) {
  return fail(Errc::busy, std::string(why) + "; nothing was sent, try again");
}

/// Encoded size of an operation in a transaction; nullopt if it exceeds the limits of one.
std::optional<std::size_t> encoded_bytes(const ledger::Operation& operation) {
  constexpr std::size_t kOperationBytes = 2 + RequestId::kSize + 4 + 4;
  constexpr std::size_t kCosignatureBytes = 1 + PublicKey::kSize + 8 + 8 + Signature::kSize;
  if (operation.content.size() > ledger::kOperationContentBytesMax ||
      operation.cosignatures.size() > kCosignaturesMax) {
    return std::nullopt;
  }
  return kOperationBytes + operation.content.size() +
         operation.cosignatures.size() * kCosignatureBytes;
}

/// Selects the outcomes of one call from those of its transaction. A transaction that was rejected
/// as a whole has a single leaf, which applies to every operation.
std::vector<OperationOutcome> slice(const std::vector<OperationOutcome>& all,
                                    std::span<const RequestId> requests, std::size_t first) {
  std::vector<OperationOutcome> out;
  const bool whole = all.front().op_index == ledger::kWholeTransaction;
  for (std::size_t i = 0; i < requests.size(); ++i) {
    const std::size_t at = whole ? 0 : first + i;
    ASSERT(at < all.size());
    out.push_back(all[at]);
    out.back().request_id = requests[i];
  }
  return out;
}

/// False if the nonce is used, or if the chain refuses the transaction as it is. Then no block may
/// ever answer it: a snapshot has replaced its block, or no pool takes it.
bool can_take_effect(const ledger::Chain& chain, const OutboxRecord& record, TimeMs now) {
  using contracts::ParameterId;
  if (!is_fresh_nonce(chain.state(), record.sender, record.nonce)) return false;
  const auto& epoch = chain.epoch_at(chain.height().next());
  const std::uint64_t life_ms = contracts::parameter(epoch, ParameterId::transaction_expiry_max_ms);
  if (record.expires_at > expiry_base(chain, now) + life_ms) return false;
  const auto transaction = decode<ledger::Transaction>(record.transaction);
  return transaction && contracts::declared_weight(epoch, transaction->body) <=
                            contracts::parameter(epoch, ParameterId::transaction_weight_max);
}

}  // namespace

Submitter::Submitter(Config config, Ports ports, const ledger::Chain& chain,
                     std::unique_ptr<Outbox> outbox)
    : config_(config),
      ports_(std::move(ports)),
      chain_(chain),
      outbox_(std::move(outbox)),
      reported_(chain.certified_height()),
      chain_clock_(ledger::first_members(chain.genesis()).epoch().consensus_kind) {
  ASSERT(config_.in_flight_max > 0 && config_.in_flight_max < contracts::NonceWindow::kWidth);
  if (const auto newest = chain_.header(reported_)) {
    newest_time_ = newest->timestamp;
    chain_clock_.begin(newest_time_, read_clocks());
  }
}

Submitter::~Submitter() { stop(); }

void Submitter::start() {
  const TimeMs now = ports_.clock();
  {
    const MutexLock lock(mutex_);
    const auto newest = chain_.header(chain_.certified_height());
    std::optional<InFlight> last_expired;
    for (auto& record : outbox_->take_unresolved()) {
      const bool is_over = newest && record.expires_at < std::min(now, newest->timestamp);
      if (is_over || chain_.find_transaction(record.tx_id)) continue;
      InFlight open;
      open.hash = ledger::tx_hash(record.transaction);
      open.record = std::move(record);
      open.record.request_ids.clear();  // counts() has only the operations of this run
      if (open.record.expires_at >= now) {
        add_flight(std::move(open));
      } else {
        last_expired = std::move(open);
      }
    }
    // Blocks that this node lacks may have expired ones. The last of them stands for all.
    if (last_expired) {
      last_expired->send_at_ms = kSendOnDemand;
      last_expired->send_after_ms = config_.resend_ms;
      const TxId id = last_expired->record.tx_id;
      in_flight_.emplace(id, *std::move(last_expired));
    }
  }
  // Send the stored bytes. A newly signed transaction could execute the operations a second time.
  send_due(now.value);
  thread_ = std::thread([this] {
    name_thread("submitter");
    run();
  });
}

void Submitter::stop() {
  {
    const MutexLock lock(mutex_);
    stopping_ = true;
  }
  wake_.notify_all();
  resolved_.notify_all();
  if (thread_.joinable()) thread_.join();
  std::vector<Answer> answers;
  {
    const MutexLock lock(mutex_);
    for (auto& [sender, jobs] : waiting_) {
      for (auto& job : jobs) {
        answers.push_back({std::move(job.done), unsent_error("the node is stopping")});
      }
    }
    for (auto& [id, flight] : in_flight_) {
      for (auto& part : flight.parts) {
        answers.push_back({std::move(part.done), unknown_error("the node is stopping")});
      }
    }
    waiting_.clear();
    in_flight_.clear();
    unresolved_.clear();
    unsent_.clear();
    waiting_operations_ = 0;
  }
  for (auto& answer : answers) answer.done(std::move(answer.result));
}

void Submitter::submit(const crypto::Signer& signer, std::vector<ledger::Operation> operations,
                       Done done) {
  ASSERT(!operations.empty() && operations.size() <= ledger::kOperationsMax);
  Job job;
  job.signer = &signer;
  job.operations = std::move(operations);
  job.give_up_at = TimeMs{ports_.clock().value + config_.expiry_ms};
  auto accepted = accept(job);
  if (!accepted) return done(std::move(accepted).error());
  bool refused = false;
  {
    const MutexLock lock(mutex_);
    refused = stopping_ || waiting_operations_ + job.operations.size() > config_.waiting_max;
    if (refused) {
      for (const auto& operation : job.operations) unsent_.erase(operation.request_id);
    } else {
      waiting_operations_ += job.operations.size();
      job.arrival = next_arrival_++;
      job.done = std::move(done);
      const PublicKey sender = signer.public_key();
      auto& queue = waiting_[sender];
      queue.push_back(std::move(job));
      pauses_[sender].on_call(queue.size() + calls_in_flight(sender));
      // The first call has woken the thread, which then waits for the end of the pause.
      if (queue.size() > 1 && !pauses_[sender].has_enough(queue.size())) return;
    }
  }
  if (refused) return done(unsent_error("too many operations wait"));
  wake_.notify_one();
}

bool Submitter::is_any_unanswered() const {
  for (const auto& [id, flight] : in_flight_) {
    if (flight.parts.empty() && can_take_effect(chain_, flight.record, ports_.clock())) return true;
  }
  return stopping_;
}

bool Submitter::has_unanswered() const {
  const MutexLock lock(mutex_);
  return is_any_unanswered();
}

Result<void> Submitter::wait_for_unanswered() {
  const auto deadline =
      std::chrono::steady_clock::now() + std::chrono::milliseconds(config_.unanswered_wait_ms);
  const MutexLock lock(mutex_);
  // An idle chain makes no block whose time would show that a transaction has expired.
  for (auto& [id, flight] : in_flight_) {
    if (flight.send_at_ms == kSendOnDemand) flight.send_at_ms = 0;
  }
  while (is_any_unanswered()) {
    if (stopping_) return unsent_error("the node is stopping");
    if (!resolved_.wait_until(mutex_, deadline)) {
      return unsent_error("an earlier write of this node has no outcome yet");
    }
  }
  return ok();
}

Result<void> Submitter::begin_request(const RequestId& id, const RequestContent& content) {
  const MutexLock lock(mutex_);
  const auto [asked, is_new] = asked_.try_emplace(id);
  if (asked->second.callers > 0 && asked->second.content != content) return conflict_error();
  asked->second.content = content;
  ++asked->second.callers;
  return ok();
}

void Submitter::begin_signed_request(const RequestId& id, const RequestContent& content) {
  const MutexLock lock(mutex_);
  const auto [asked, is_new] = asked_.try_emplace(id);
  if (is_new) asked->second.content = content;
  asked->second.is_signed = true;
  ++asked->second.callers;
}

/// Whether a caller has declared other content for this id than what was sent under it.
bool Submitter::is_conflict(const RequestId& id, const OutboxPlace& earlier) const {
  const auto asked = asked_.find(id);
  return asked != asked_.end() && !asked->second.is_signed && !earlier.content.is_zero() &&
         earlier.content != asked->second.content;
}

void Submitter::end_request(const RequestId& id, bool is_prepared) {
  const MutexLock lock(mutex_);
  const auto asked = asked_.find(id);
  ASSERT(asked != asked_.end() && asked->second.callers > 0);
  if (--asked->second.callers == 0) asked->second.is_signed = false;
  if (is_prepared && !asked->second.is_prepared) {
    asked->second.is_prepared = true;
    prepared_.push_back(id);
  }
  if (asked->second.callers == 0 && !asked->second.is_prepared) asked_.erase(asked);
  if (prepared_.size() <= kPreparedMax) return;
  const auto oldest = asked_.find(prepared_.front());
  prepared_.pop_front();
  if (oldest == asked_.end()) return;
  oldest->second.is_prepared = false;
  if (oldest->second.callers == 0) asked_.erase(oldest);
}

/// Checks that the job fits into a transaction and that its request ids are new, and reserves them.
Result<void> Submitter::accept(Job& job) {
  const auto& epoch = chain_.epoch_at(chain_.height().next());
  for (const auto& operation : job.operations) {
    const auto size = encoded_bytes(operation);
    if (!size) return fail(Errc::limit_exceeded, "an operation is too large; divide it");
    job.size_bytes += *size;
    job.weight += contracts::declared_weight(epoch, operation);
  }
  const std::uint64_t weight_max =
      contracts::parameter(epoch, contracts::ParameterId::transaction_weight_max);
  if (job.size_bytes > ledger::kTransactionBytesMax - kBodyBytesMax || job.weight >= weight_max) {
    return fail(Errc::limit_exceeded,
                "the operations do not fit into one transaction; divide them");
  }
  // An id is removed from `unsent_` only after it is in the outbox, so one of them always has it.
  const MutexLock lock(mutex_);
  std::set<RequestId> own;
  for (const auto& operation : job.operations) {
    const RequestId& id = operation.request_id;
    const auto earlier = outbox_->find(id);
    if (earlier && is_conflict(id, *earlier)) return conflict_error();
    if (!own.insert(id).second || unsent_.contains(id) || earlier) {
      return fail(
          Errc::already_exists,
          "this request id was used before; its first outcome remains valid. Use a new one");
    }
    const auto asked = asked_.find(id);
    job.contents.push_back(asked == asked_.end() ? RequestContent{} : asked->second.content);
  }
  unsent_.merge(own);
  return ok();
}

Result<std::vector<OperationOutcome>> Submitter::submit_and_wait(
    const crypto::Signer& signer, std::vector<ledger::Operation> operations) {
  auto promise = std::make_shared<std::promise<Outcomes>>();
  auto future = promise->get_future();
  submit(signer, std::move(operations),
         [promise](Outcomes outcomes) { promise->set_value(std::move(outcomes)); });
  return future.get();
}

/// Above all nonces in the outbox and in the chain's nonce window. If the outbox was lost, nonces
/// from 1 on would be below the window and could never execute.
/// The first nonce of a run is the time, so that it is above all earlier ones. A node that was
/// restored from a backup has an old outbox, and knows its newest transactions only when it has
/// their blocks. Open transactions of an earlier run need nonces near theirs.
Nonce Submitter::next_nonce(const PublicKey& sender) {
  const auto known = nonces_.find(sender);
  if (known != nonces_.end()) return known->second;
  const auto open = unresolved_.find(sender);
  const bool has_open = open != unresolved_.end() && !open->second.empty();
  Nonce next{has_open ? 1 : ports_.clock().value};
  const auto window =
      ledger::read_as<contracts::NonceWindow>(chain_.state(), contracts::keys::nonce(sender));
  if (window) next = std::max(next, window->highest.next());
  return std::max(next, outbox_->next_nonce(sender));
}

bool Submitter::may_sign(const PublicKey& sender) {
  const auto open = unresolved_.find(sender);
  if (open == unresolved_.end() || open->second.empty()) return true;
  const std::uint64_t newest = open->second.rbegin()->value;
  const auto known = nonces_.find(sender);
  const std::uint64_t next = known == nonces_.end() ? newest + 1 : known->second.value;
  return next < open->second.begin()->value + config_.in_flight_max;
}

/// The signer whose oldest call has waited longest, among those that may sign now; nullptr if none.
/// Lowers `until` to the end of a pause.
const PublicKey* Submitter::next_sender(Instant now, Instant& until) {
  const PublicKey* out = nullptr;
  std::uint64_t oldest = 0;
  for (const auto& [sender, jobs] : waiting_) {
    if (jobs.empty() || !may_sign(sender)) continue;
    const Instant pause_end = pauses_[sender].end(jobs.size());
    if (pause_end > now) until = std::min(until, pause_end);
    if (pause_end > now || (out != nullptr && jobs.front().arrival > oldest)) continue;
    out = &sender;
    oldest = jobs.front().arrival;
  }
  return out;
}

std::vector<Submitter::Job> Submitter::take_jobs(const PublicKey& sender) {
  // A transaction above a limit is rejected as a whole, together with the calls of other clients.
  const auto& epoch = chain_.epoch_at(chain_.height().next());
  const std::uint64_t weight_max =
      contracts::parameter(epoch, contracts::ParameterId::transaction_weight_max);
  std::vector<Job> jobs;
  std::size_t operations = 0;
  std::size_t bytes = kBodyBytesMax;
  std::uint64_t weight = 1;  // the nonce window is written too
  auto& queue = waiting_[sender];
  while (!queue.empty()) {
    Job& next = queue.front();
    const bool fits = operations + next.operations.size() <= ledger::kOperationsMax &&
                      bytes + next.size_bytes <= ledger::kTransactionBytesMax &&
                      weight + next.weight <= weight_max;
    if (!jobs.empty() && !fits) break;
    operations += next.operations.size();
    bytes += next.size_bytes;
    weight += next.weight;
    jobs.push_back(std::move(next));
    queue.pop_front();
  }
  pauses_[sender].on_signed(
      std::chrono::steady_clock::now(),
      {jobs.size(), operations, calls_in_flight(sender), /*is_full=*/!queue.empty()});
  return jobs;
}

std::size_t Submitter::calls_in_flight(const PublicKey& sender) const {
  std::size_t calls = 0;
  for (const auto& [id, flight] : in_flight_) {
    if (flight.record.sender == sender) calls += flight.parts.size();
  }
  return calls;
}

/// Empty if no sender may sign for a while; nullopt when the node stops.
std::optional<std::vector<Submitter::Job>> Submitter::wait_for_jobs() {
  const auto deadline = std::chrono::steady_clock::now() + kPollEvery;
  const MutexLock lock(mutex_);
  while (!stopping_) {
    const auto now = std::chrono::steady_clock::now();
    auto until = deadline;
    if (const PublicKey* sender = next_sender(now, until)) return take_jobs(PublicKey(*sender));
    if (now >= deadline) return std::vector<Job>();
    wake_.wait_until(mutex_, until);
  }
  return std::nullopt;
}

void Submitter::run() {
  while (auto jobs = wait_for_jobs()) {
    if (!jobs->empty()) send_jobs(*std::move(jobs));
    const TimeMs now = ports_.clock();
    send_due(now.value);
    for (auto& answer : take_late(now)) answer.done(std::move(answer.result));
    forget_hidden();
    compact_outbox_if_due();
  }
}

/// Runs only on the submitter's thread, so that transactions are sent in the order of their nonces.
/// Holds no lock while it writes to disk.
void Submitter::send_jobs(std::vector<Job> jobs) {
  const crypto::Signer& signer = *jobs.front().signer;
  const ChainClock::Reading now = read_clocks();
  ledger::TransactionBody body;
  body.chain_id = chain_.chain_id();
  body.sender = signer.public_key();
  const std::uint64_t life_ms =
      contracts::transaction_life_ms(chain_.epoch_at(chain_.height().next()), config_.expiry_ms);
  body.expires_at = expiry_base(chain_, now.civil) + life_ms;
  InFlight flight;
  flight.signed_at = now;
  flight.give_up_at = now.civil + life_ms + config_.answer_ms;
  OutboxRecord& record = flight.record;
  for (auto& job : jobs) {
    record.contents.insert(record.contents.end(), job.contents.begin(), job.contents.end());
    flight.parts.push_back({body.operations.size(), job.operations.size(), std::move(job.done)});
    for (auto& operation : job.operations) {
      record.request_ids.push_back(operation.request_id);
      body.operations.push_back(std::move(operation));
    }
  }
  {
    const MutexLock lock(mutex_);
    body.nonce = next_nonce(body.sender);
    nonces_[body.sender] = body.nonce.next();
  }
  const ledger::Transaction transaction = ledger::sign_transaction(std::move(body), signer);
  record.sender = transaction.body.sender;
  record.nonce = transaction.body.nonce;
  record.tx_id = ledger::tx_id(transaction.body);
  record.expires_at = transaction.body.expires_at;
  record.transaction = encode(transaction);
  flight.hash = ledger::tx_hash(record.transaction);
  outbox_->append({record});
  const MutexLock lock(mutex_);
  for (const auto& request : record.request_ids) unsent_.erase(request);
  add_flight(std::move(flight));
}

/// The transaction is due at once: send_due() must follow.
void Submitter::add_flight(InFlight flight) {
  const TxId id = flight.record.tx_id;
  flight.send_after_ms = config_.resend_ms;
  unresolved_[flight.record.sender].insert(flight.record.nonce);
  in_flight_.emplace(id, std::move(flight));
}

Submitter::InFlight Submitter::remove_flight(std::map<TxId, InFlight>::iterator at) {
  InFlight out = std::move(in_flight_.extract(at).mapped());
  unresolved_[out.record.sender].erase(out.record.nonce);
  release(out.parts);
  return out;
}

/// Sends all transactions that are due, in the order of their nonces.
void Submitter::send_due(std::uint64_t now_ms) {
  std::map<std::pair<PublicKey, Nonce>, std::pair<TxId, Bytes>> due;
  {
    const MutexLock lock(mutex_);
    for (auto& [id, flight] : in_flight_) {
      if (flight.send_at_ms > now_ms) continue;
      due.emplace(std::make_pair(flight.record.sender, flight.record.nonce),
                  std::make_pair(id, flight.record.transaction));
      flight.send_at_ms = now_ms + flight.send_after_ms;
      flight.send_after_ms = std::min(flight.send_after_ms * 2, config_.resend_max_ms);
    }
  }
  for (const auto& [place, item] : due) {
    // A refusal by the pool is not final: the bytes are sent again until they execute or expire.
    const auto sent = ports_.send(item.second);
    if (sent || sent.error().code == Errc::already_exists) continue;
    const MutexLock lock(mutex_);
    const auto found = in_flight_.find(item.first);
    if (found != in_flight_.end()) found->second.send_at_ms = now_ms + kSendRefusedMs;
  }
}

/// Removes calls that have waited too long by this machine's clock. Expiry alone is not enough:
/// without certified blocks, block time does not advance, and the calls would wait for ever.
std::vector<Submitter::Answer> Submitter::take_late(TimeMs now) {
  std::vector<Answer> answers;
  const MutexLock lock(mutex_);
  for (auto& [sender, jobs] : waiting_) {
    while (!jobs.empty() && jobs.front().give_up_at < now) {
      Job& job = jobs.front();
      for (const auto& operation : job.operations) unsent_.erase(operation.request_id);
      waiting_operations_ -= job.operations.size();
      answers.push_back({std::move(job.done), unsent_error("earlier operations are still open")});
      jobs.pop_front();
    }
  }
  for (auto& [id, flight] : in_flight_) {
    if (flight.parts.empty() || flight.give_up_at >= now) continue;
    release(flight.parts);
    for (auto& part : flight.parts) {
      answers.push_back({std::move(part.done), uncertified_error()});
    }
    flight.parts.clear();
  }
  return answers;
}

void Submitter::release(const std::vector<PendingCall>& parts) {
  for (const auto& part : parts) waiting_operations_ -= part.count;
}

Result<std::vector<OperationOutcome>> Submitter::read_outcomes(const TxId& id) const {
  const auto location = chain_.find_transaction(id);
  if (!location) return fail(Errc::not_certified, "not executed yet; ask again shortly");
  const auto header = chain_.header(location->height);
  const ledger::SharedLeaves shared = chain_.shared_leaves(location->height);
  if (shared == nullptr) {
    TRY(chain_.read_block(location->height));  // returns the reason
  }
  if (!header || shared == nullptr || location->first_leaf >= shared->size()) {
    return fail(Errc::store_corrupt, "the block of this operation does not hold it");
  }
  const std::vector<ledger::OperationLeaf>& leaves = *shared;
  const TxHash hash = leaves[location->first_leaf].tx_hash;
  std::vector<OperationOutcome> out;
  for (std::uint32_t i = location->first_leaf; i < leaves.size(); ++i) {
    const auto& leaf = leaves[i];
    // The same transaction may follow a second time, rejected as a duplicate.
    const bool follows = leaf.tx_hash == hash && (out.empty() || leaf.op_index == out.size());
    if (!follows) break;
    auto receipt = decode<ledger::Receipt>(leaf.receipt);
    ASSERT(receipt.has_value());
    if (has_expired(*receipt)) return expired_error();
    out.push_back({.request_id = {},
                   .tx_id = id,
                   .op_index = leaf.op_index,
                   .height = location->height,
                   .leaf = i,
                   .block_time = header->timestamp,
                   .receipt = *std::move(receipt)});
    if (leaf.op_index == ledger::kWholeTransaction) break;
  }
  return out;
}

/// Transactions in flight that are contained in the blocks since the last report.
std::vector<TxId> Submitter::executed_up_to(Height height) {
  std::vector<TxId> out;
  std::map<TxHash, TxId> open;
  Height next;
  {
    const MutexLock lock(mutex_);
    next = reported_.next();
    reported_ = std::max(reported_, height);
    for (const auto& [id, flight] : in_flight_) open.emplace(flight.hash, id);
  }
  for (; next <= height && !open.empty(); ++next) {
    const ledger::SharedLeaves leaves = chain_.shared_leaves(next);
    if (leaves == nullptr) {  // came with a snapshot, without bodies
      for (const auto& [hash, id] : open) {
        const auto place = chain_.find_transaction(id);
        if (place && place->height == next) out.push_back(id);
      }
      continue;
    }
    for (const ledger::OperationLeaf& leaf : *leaves) {
      const auto found = open.find(leaf.tx_hash);
      if (found == open.end()) continue;
      out.push_back(found->second);
      open.erase(found);
    }
  }
  return out;
}

/// A header has the proposer's time only if that is later than the previous block's time. Otherwise
/// the time is read from the batch, at most once a second, because the block may be large.
void Submitter::compare_clocks(const ledger::Header& header) {
  constexpr std::uint64_t kReadEveryMs = 1'000;
  const ChainClock::Reading now = read_clocks();
  TimeMs proposed_at = header.timestamp;
  if (header.timestamp <= std::exchange(newest_time_, header.timestamp)) {
    if (now.steady_ms < batch_read_ms_ + kReadEveryMs) return;
    const auto block = chain_.block(header.height);
    const auto batch = block ? decode<consensus::Batch>(block->batch) : fail(Errc::not_found, "");
    if (!batch) return;  // empty batch of a view change, without proposer
    batch_read_ms_ = now.steady_ms;
    proposed_at = batch->proposed_at;
  }
  chain_clock_.on_block({header.timestamp, proposed_at}, now);
}

void Submitter::on_certified(Height height) {
  const auto header = chain_.header(height);
  ASSERT(header.has_value());
  compare_clocks(*header);
  for (const auto& id : executed_up_to(height)) resolve(id);
  expire(header->timestamp);
  {
    const MutexLock lock(mutex_);
    ++blocks_seen_;
  }
  wake_.notify_one();
  resolved_.notify_all();
}

void Submitter::resolve(const TxId& id) {
  InFlight flight;
  {
    const MutexLock lock(mutex_);
    const auto found = in_flight_.find(id);
    if (found == in_flight_.end()) return;
    flight = remove_flight(found);
  }
  if (flight.signed_at) chain_clock_.on_own_transaction(*flight.signed_at);
  if (flight.parts.empty()) return;
  auto all = read_outcomes(id);
  count(all, flight.record.request_ids.size());
  if (auto refused = all ? refused_for_clock(all->front().receipt) : std::nullopt) {
    all = *std::move(refused);
  }
  const std::span<const RequestId> requests = flight.record.request_ids;
  for (auto& part : flight.parts) {
    part.done(all ? slice(*all, requests.subspan(part.first, part.count), part.first)
                  : Outcomes(all.error()));
  }
}

/// `operations`: of the transaction. One that was rejected as a whole has a single outcome.
void Submitter::count(const Outcomes& outcomes, std::size_t operations) {
  const MutexLock lock(mutex_);
  if (!outcomes) {
    if (outcomes.error().code == Errc::timed_out) counts_.expired += operations;
    return;
  }
  const auto applied = static_cast<std::size_t>(
      std::ranges::count(*outcomes, ledger::ReceiptStatus::applied,
                         [](const auto& one) { return one.receipt.status; }));
  counts_.applied += applied;
  counts_.rejected += operations - std::min(applied, operations);
}

Submitter::Counts Submitter::counts() const {
  const MutexLock lock(mutex_);
  return counts_;
}

void Submitter::expire(TimeMs block_time) {
  std::vector<InFlight> expired;
  {
    const MutexLock lock(mutex_);
    for (auto at = in_flight_.begin(); at != in_flight_.end();) {
      const auto one = at++;
      // Compare with certified block time: once it has passed the expiry, execution rejects them.
      if (one->second.record.expires_at < block_time) expired.push_back(remove_flight(one));
    }
  }
  for (auto& flight : expired) {
    count(expired_error(), flight.record.request_ids.size());
    for (auto& part : flight.parts) part.done(expired_error());
  }
}

Error Submitter::expired_error() const {
  std::string text = "the transaction expired without being executed and can execute no more";
  const auto clock = chain_clock_.warning(read_clocks());
  text += clock ? ": " + *clock + ". Then ask" : "; ask";
  return fail(Errc::timed_out, text + " again with a new request id");
}

Error Submitter::uncertified_error() const {
  Error out = unknown_error("no certificate in time");
  for (const std::string& warning : warnings()) out.context += "; " + warning;
  return out;
}

/// The receipt says only that the expiry is too far ahead. Returns an error that names this
/// machine's clock as the cause; nullopt if the receipt has another code or the clock seems right.
std::optional<Error> Submitter::refused_for_clock(const ledger::Receipt& receipt) const {
  if (!is_refused_as(receipt, contracts::Code::expiry_too_far)) return std::nullopt;
  const auto clock = chain_clock_.warning(read_clocks());
  if (!clock) return std::nullopt;
  return refuse(Errc::rejected, contracts::Code::expiry_too_far,
                *clock + ". Then ask again with a new request id");
}

std::vector<std::string> Submitter::warnings() const {
  std::vector<std::string> out;
  if (ports_.peer_warnings) out = ports_.peer_warnings();
  if (auto clock = chain_clock_.warning(read_clocks())) out.push_back(*std::move(clock));
  return out;
}

/// The error for an expired transaction that no block of this node contains. A chain that began
/// with a snapshot may lack the block that does. The sender's nonce window then tells whether the
/// nonce was used, as far back as the window reaches.
Error Submitter::never_executed(const OutboxPlace& place) const {
  const Height base = chain_.base();
  const auto header = chain_.header(base);
  const auto& epoch = chain_.epoch_at(base);
  const std::uint64_t life_max_ms =
      contracts::parameter(epoch, contracts::ParameterId::transaction_expiry_max_ms);
  const bool began_before =
      base.value > 0 && header && place.expires_at.value <= header->timestamp.value + life_max_ms;
  if (!began_before) return expired_error();
  return is_fresh_nonce(chain_.state(), place.sender, place.nonce) ? expired_error()
                                                                   : hidden_error();
}

/// Uses certified block time, which does not depend on this machine's clock.
void Submitter::compact_outbox_if_due() {
  const auto newest = chain_.header(chain_.certified_height());
  if (!newest || !outbox_->is_compaction_due()) return;
  const std::uint64_t now = newest->timestamp.value;
  const TimeMs forgotten{now - std::min(now, config_.request_ids_kept_ms)};
  // After a failure the old file stays in use, and the next attempt waits for further growth.
  static_cast<void>(outbox_->compact({newest->timestamp, forgotten}));
}

Result<OperationOutcome> Submitter::outcome_of(const RequestId& request) const {
  OutboxPlace place;
  {
    const MutexLock lock(mutex_);
    const std::optional<OutboxPlace> found = outbox_->find(request);
    if (!found && unsent_.contains(request)) {
      return fail(Errc::not_certified, "waiting to be sent; ask again shortly");
    }
    if (!found) return fail(Errc::not_found, "no operation of this request id");
    if (is_conflict(request, *found)) return conflict_error();
    place = *found;
  }
  const Height certified = chain_.certified_height();
  const auto newest = chain_.header(certified);
  auto all = read_outcomes(place.tx_id);
  if (!all) {
    const bool open = all.error().code == Errc::not_certified;
    if (open && newest && place.expires_at < newest->timestamp) return never_executed(place);
    return std::move(all).error();
  }
  if (all->front().height > certified) {
    return fail(Errc::not_certified, "executed, not certified yet; ask again shortly");
  }
  return std::move(slice(*all, std::span(&request, 1), place.op_index).front());
}

}  // namespace baolian::node
