#include "replica/replica_driver.h"

#include <algorithm>
#include <utility>

#include "consensus/batch.h"
#include "core/assert.h"
#include "core/seeded_bug.h"
#include "replica/pool_messages.h"

namespace baolian::node {

using consensus::Input;

namespace {

/// The leader delays no block until more than so many have ended with a backlog. One settlement
/// alone has fewer blocks, so it never waits.
constexpr std::uint64_t kBacklogIgnored = 8;
/// Under a backlog each block of a settlement waits this long, and all must fit into a second.
constexpr std::uint64_t kBacklogDelayMaxMs = 64;
/// The load counts as ended when no transactions overlapped, or no block ran, for this time.
constexpr std::uint64_t kCrowdMs = 200;

/// The pool's limits depend on T_req (V1), its shares on the number of nodes.
TransactionPool::Limits pool_limits(const ReplicaDriver::Config& config, std::size_t nodes) {
  TransactionPool::Limits out = config.pool;
  out.rate_window_ms = config.engine.timers.request_ms / 2;
  out.origins = nodes;
  return out;
}

}  // namespace

ReplicaDriver::ReplicaDriver(Config config, Ports ports, EpochEngines engines)
    : config_(std::move(config)),
      ports_(ports),
      engines_(std::move(engines)),
      pool_(pool_limits(config_, engines_.node_count())),
      snapshots_(config_.snapshots, ports_.transport, ports_.snapshots, engines_.node_count(),
                 engines_.node_of_self()),
      flushed_(engines_.engine().status().executed),
      flush_asked_(flushed_),
      gather_bytes_(config_.flush_store_bytes) {}

ReplicaDriver::~ReplicaDriver() = default;

// ------------------------------------------------------------------ inputs

void ReplicaDriver::enqueue(Input input) {
  inputs_.push_back(std::move(input));
  run_until_idle();
}

/// Handles inputs until none is left. Replies that a port gives immediately are queued, so the
/// stack does not grow.
void ReplicaDriver::run_until_idle() {
  if (pumping_) return;
  pumping_ = true;
  consensus::Effects effects;
  while (true) {
    while (!inputs_.empty()) {
      Input input = std::move(inputs_.front());
      inputs_.pop_front();
      effects.clear();
      const consensus::CheckResult verdict = engines_.engine().step(std::move(input), effects);
      if (!verdict.accepted) ++figures_.rejected_inputs;
      for (consensus::Effect& effect : effects) handle(effect);
    }
    propose();
    if (inputs_.empty()) break;
  }
  pumping_ = false;
}

void ReplicaDriver::on_tick(Tick now, TimeMs wall) {
  ASSERT(now >= now_);
  now_ = now;
  wall_ = wall;
  pool_.on_tick(now);
  append_opening();
  enqueue(
      consensus::TickInput{now, wall, pool_.oldest_request()});  // the first one starts an engine
  snapshots_.on_tick(now, engines_.engine().status().executed);
  report_state_transfer();
  fetch_missing();
  push(pool_.take_due_pushes(now_, config_.push_bytes_per_tick));
  flush_if_due();
  if (now_ > executed_at_ + kCrowdMs) backlog_ = 0;
  run_until_idle();
}

void ReplicaDriver::on_message(ReplicaId from, MessageClass message_class, SharedBytes bytes) {
  ASSERT(bytes != nullptr);
  if (from >= engines_.node_count()) return;  // this node learns of the peer with the next block
  if (bytes->empty()) return ports_.transport.ban(from, "empty message");
  const std::uint8_t first = bytes->front();
  if (first >= kSnapshotOffer && first <= kChunkPart && message_class == MessageClass::sync) {
    snapshots_.on_message(from, *bytes);
    return report_state_transfer();
  }
  const bool is_pool = first >= kPushTransactions;
  if (is_pool != (message_class == MessageClass::transaction)) {
    return ports_.transport.ban(from, "message in the wrong class");
  }
  if (is_pool) {
    on_pool_message(from, *bytes);
    return run_until_idle();
  }
  const std::optional<Epoch> epoch = consensus::envelope_epoch(*bytes);
  if (epoch.has_value() && *epoch != engines_.epoch().epoch) {
    // Not a fault: the peer may be ahead or behind.
    return on_other_epoch(from, *epoch, std::move(bytes));
  }
  auto message =
      consensus::read_envelope(engines_.replica_of(from), std::move(bytes), engines_.epoch());
  if (!message) return refuse(from, message.error());
  if (!engines_.engine().wants(*message) || engines_.engine().is_surplus(*message)) {
    ++figures_.unwanted;
    return;
  }
  auto verified = consensus::verify(*std::move(message), config_.engine.chain_id, engines_.epoch(),
                                    *config_.engine.verifier);
  if (!verified) return refuse(from, verified.error());
  enqueue(consensus::DeliverInput{*std::move(verified)});
}

void ReplicaDriver::refuse(ReplicaId from, const Error& why) {
  ++figures_.undecodable;
  ports_.transport.ban(from, why.context);
}

Result<void> ReplicaDriver::submit(CheckedTransaction transaction) {
  transaction.weigh_again(engines_.epoch());
  if (transaction.is_too_heavy()) {
    return fail(Errc::limit_exceeded, "the transaction declares too many key writes; divide it");
  }
  const SharedBytes body = transaction.bytes();
  TRY(pool_.admit(std::move(transaction), kOwnOrigin, now_,
                  engines_.engine().status().request_clock));
  note_arrival(kOwnOrigin);
  push({body});
  run_until_idle();
  return ok();
}

void ReplicaDriver::on_persisted(PersistId id) {
  const auto at = writing_.find(id);
  ASSERT(at != writing_.end());
  const Writing written = std::move(at->second);
  writing_.erase(at);
  for (const consensus::Send& send : written.then_send) transmit(send);
  if (written.epoch == engines_.epoch().epoch && written.id != PersistId{}) {
    enqueue(consensus::PersistedInput{written.id});
  }
}

void ReplicaDriver::on_applied(AppliedBlock block) {
  for (std::size_t i = 0; i < block.transactions.size(); ++i) {
    pool_.on_executed(block.transactions[i], block.bodies[i]);
  }
  pool_.drop_pinned(block.height);
  note_backlog();
  closing_.on_block(now_, !block.transactions.empty());
  waiting_bytes_ = block.waiting_bytes;
  gather_bytes_ = std::max(config_.flush_store_bytes, block.gather_bytes);
  enqueue(consensus::AppliedInput{block.height, std::move(block.header), block.header_hash,
                                  std::move(block.next_epoch)});
}

void ReplicaDriver::on_execution_failed(const Error& error) {
  if (stopped_) return;
  stopped_ = true;
  ports_.watcher.on_stop(consensus::Stop::Kind::halt, error.context);
}

void ReplicaDriver::on_blocks_read(const consensus::ReadBlocks& wanted,
                                   std::vector<SharedBytes> blocks) {
  consensus::BlocksReadInput input{wanted.peer, std::move(blocks)};
  if (wanted.epoch == engines_.epoch().epoch) return enqueue(std::move(input));
  EpochEngines::Past* past = engines_.past(wanted.epoch);
  if (past == nullptr) return;
  consensus::Effects effects;
  past->server.on_blocks_read(input, effects);
  handle_past(effects, *past);
}

void ReplicaDriver::on_chunk_read(ReplicaId peer, SharedBytes part) {
  snapshots_.on_chunk_read(peer, std::move(part));
}

void ReplicaDriver::on_install_begun(const ledger::SnapshotInstaller::Chunks& stored) {
  snapshots_.on_install_begun(stored);
  report_state_transfer();
}

void ReplicaDriver::on_chunk_stored(std::uint16_t number, const Result<void>& result) {
  snapshots_.on_chunk_stored(number, result);
  report_state_transfer();
}

void ReplicaDriver::report_state_transfer() {
  if (auto input = snapshots_.take_input()) enqueue(*std::move(input));
}

void ReplicaDriver::on_flushed(Height durable) {
  flushing_ = false;
  flushed_ = std::max(flushed_, durable);
  flushed_at_ = now_;
  waiting_bytes_ = 0;  // the next block reports what was written since
  enqueue(consensus::FlushedInput{durable});
}

// ------------------------------------------------------------------ effects

void ReplicaDriver::handle(consensus::Effect& effect) {
  std::visit([this](auto& one) { handle(one); }, effect);
}

void ReplicaDriver::handle(consensus::Send& send) {
  std::vector<consensus::Send> addressed;
  address(std::move(send), addressed);
  for (const consensus::Send& one : addressed) transmit(one);
}

void ReplicaDriver::handle(consensus::Persist& persist) {
  Writing writing{engines_.epoch().epoch, persist.id, {}};
  for (consensus::Send& send : persist.then_send) address(std::move(send), writing.then_send);
  if (engines_.is_replaying()) {
    // The log already has records of a later epoch, so this engine must not append behind them. It
    // does not need to: everything in this epoch was certified.
    for (const consensus::Send& send : writing.then_send) transmit(send);
    inputs_.push_back(consensus::PersistedInput{persist.id});
    return;
  }
  for (const consensus::LogRecord& record : persist.writes) log_bytes_ += record.body->size();
  writing_.emplace(next_write_, std::move(writing));
  ports_.log.append(std::exchange(next_write_, PersistId{next_write_ + 1}),
                    std::move(persist.writes));
}

void ReplicaDriver::handle(consensus::Commit& commit) {
  const auto batch = commit.batch != nullptr ? decode<consensus::Batch>(*commit.batch)
                                             : Result<consensus::Batch>(consensus::Batch{});
  if (batch) {
    for (const TxHash& hash : batch->transactions) pool_.mark_committed(hash);
  }
  ports_.application.execute(
      {commit.height, commit.digest, std::move(commit.batch), std::move(commit.bodies)});
}

void ReplicaDriver::handle(consensus::Certified& certified) {
  ports_.application.put_certificate(std::move(certified.certificate));
}

void ReplicaDriver::handle(consensus::ReadBlocks& read) {
  snapshots_.on_blocks_wanted(engines_.node_of(read.peer), read.first);
  ports_.application.read_blocks(read);
}

void ReplicaDriver::handle(consensus::CutLog& cut) {
  if (!engines_.is_replaying()) ports_.log.cut(std::move(cut.snapshot));
}

void ReplicaDriver::handle(consensus::BanPeer& ban) {
  ports_.transport.ban(engines_.node_of(ban.peer), std::move(ban.reason));
}

/// Batches of older views may be gone. Transactions that the new view does not list become
/// proposable again.
void ReplicaDriver::handle(consensus::ViewEntered& entered) {
  if (!seeded_bug(Bug::slots_never_released)) pool_.release_slots();
  for (const TxHash& hash : entered.proposed) pool_.mark_in_slot(hash);
  pool_.restart_pushes(now_);
}

void ReplicaDriver::handle(consensus::Stop& stop) {
  if (stopped_) return;
  stopped_ = true;
  ports_.watcher.on_stop(stop.kind, stop.reason);
}

// ------------------------------------------------------------------ proposing and flushing

/// Proposes an empty block: immediately while an epoch runs out (RULES.md E2), otherwise once after
/// the last block with transactions. It moves chain time past the log entries of that block,
/// because a window of a log can be proved complete only up to the time of a certified block.
void ReplicaDriver::propose_empty_block() {
  const consensus::Status status = engines_.engine().status();
  if (!status.epoch_last.has_value()) {
    const bool quiet =
        status.highest_seen <= status.executed && status.certified == status.executed;
    if (!quiet || !closing_.is_due(now_)) return;
  }
  if (!engines_.engine().can_propose()) return;
  closing_.on_proposed();
  consensus::Effects effects;
  static_cast<void>(engines_.engine().step(consensus::ProposeInput{wall_, {}, {}}, effects));
  for (consensus::Effect& effect : effects) handle(effect);
}

void ReplicaDriver::request_closing_block() {
  closing_.on_request(now_);
  broadcast(MessageClass::transaction, std::make_shared<const Bytes>(encode(FetchTransactions{})));
  run_until_idle();
}

void ReplicaDriver::note_arrival(Origin origin) {
  if (std::exchange(last_origin_, origin) != origin) mixed_at_ = now_;
  const consensus::Status status = engines_.engine().status();
  if (status.highest_seen > status.executed) crowded_at_ = now_;
  if (crowded_at_ == now_ || pool_.proposable_origins() > 1) overlapped_at_ = now_;
}

/// True under load: transactions overlap, and there are many. A single client waits for its reply
/// before it sends more, however large its transactions are, so delaying its batch gains nothing.
bool ReplicaDriver::is_crowded() const {
  if (!crowded_at_.has_value() || now_.value - crowded_at_->value > kCrowdMs) return false;
  const std::uint64_t window_ms = config_.engine.timers.request_ms / 2;
  return pool_.executed_lately().operations * config_.loaded_batch_delay_ms >=
         config_.load_threshold * window_ms;
}

/// Busy gateways fall into turns, each with a block of its own. Sharing one halves the votes.
bool ReplicaDriver::awaits_other_node() const {
  const std::uint64_t delay_ms = config_.loaded_batch_delay_ms;
  const std::uint64_t window_ms = config_.engine.timers.request_ms / 2;
  const auto is_recent = [&](const std::optional<Tick>& at, std::uint64_t ms) {
    return at.has_value() && now_.value - at->value <= ms;
  };
  return pool_.proposable_origins() == 1 && is_recent(mixed_at_, 3 * delay_ms) &&
         is_recent(overlapped_at_, window_ms) && !is_crowded() &&
         8 * pool_.executed_lately().operations * delay_ms >= config_.load_threshold * window_ms;
}

/// Estimated latency of a transaction: waiting operations divided by the rate of execution
/// (Little's law). At most T_req.
std::uint64_t ReplicaDriver::under_way_ms() const {
  const std::uint64_t window_ms = config_.engine.timers.request_ms / 2;
  const std::uint64_t executed = std::max<std::uint64_t>(1, pool_.executed_lately().operations);
  return std::min(pool_.operation_count() * window_ms / executed, config_.engine.timers.request_ms);
}

/// Every observer checks, executes and stores every block, so in a large network single reads share
/// their blocks. A read after a pause does not wait, and any other operation ends the wait.
bool ReplicaDriver::gathers_reads() const {
  constexpr std::size_t kFewObservers = 12;
  constexpr std::uint64_t kGapMsPerObserver = 4;
  const std::size_t observers = engines_.observer_count();
  if (observers <= kFewObservers || !proposed_at_.has_value()) return false;
  const std::uint64_t gap_ms =
      std::min(kGapMsPerObserver * observers, config_.engine.timers.request_ms / 4);
  return now_ < *proposed_at_ + gap_ms && pool_.are_all_proposable_reads() &&
         pool_.proposable_operations() < config_.target_batch_size &&
         !engines_.engine().status().epoch_last.has_value();
}

/// Claims make few operations a second, but each of their blocks is expensive. A client that waits
/// for a block sends nothing meanwhile, so a backlog shows that waiting gathers more. The count
/// rises while four of five blocks end with one.
void ReplicaDriver::note_backlog() {
  backlog_ = pool_.operation_count() > 0
                 ? std::min(backlog_ + 1, kBacklogIgnored + kBacklogDelayMaxMs)
                 : backlog_ - std::min<std::uint64_t>(backlog_, 4);
}

std::uint64_t ReplicaDriver::backlog_delay_ms() const {
  if (backlog_ <= kBacklogIgnored || pool_.are_all_proposable_reads() ||
      pool_.proposable_operations() >= config_.target_batch_size)
    return 0;
  return backlog_ - kBacklogIgnored;
}

bool ReplicaDriver::is_batch_due() const {
  if (pool_.has_full_batch(config_.batch)) return true;
  if (gathers_reads()) return false;
  const consensus::Status status = engines_.engine().status();
  const std::uint64_t waited_ms = now_.value - pool_.oldest_proposable()->value;
  if (waited_ms < backlog_delay_ms()) return false;
  if (waited_ms < config_.loaded_batch_delay_ms && awaits_other_node()) return false;
  // While latency is high, blocks fill for longer: this adds little latency, and fuller blocks
  // reduce it.
  if (status.highest_seen <= status.executed) {
    const std::uint64_t least_ms = config_.loaded_batch_delay_ms;
    return !is_crowded() || pool_.proposable_operations() >= config_.target_batch_size ||
           waited_ms >= std::clamp(under_way_ms() * 2 / 3, least_ms, 2 * least_ms);
  }
  // The more blocks wait for execution, the less urgent and the more expensive another block is.
  // The eighth leaves room for waiting behind several blocks before T_req makes the primary suspect
  // (V1).
  const std::uint64_t batch_delay_ms =
      is_crowded() ? std::max(config_.loaded_batch_delay_ms, under_way_ms() / 8)
                   : config_.batch_delay_ms;
  return waited_ms >= batch_delay_ms * (status.highest_seen.value - status.executed.value);
}

void ReplicaDriver::propose() {
  if (!pool_.has_proposable()) propose_empty_block();
  while (engines_.engine().can_propose() && pool_.has_proposable()) {
    if (!is_batch_due()) return;
    TransactionPool::Selection selection = pool_.select(config_.batch);
    const std::vector<TxHash> hashes = selection.hashes;
    consensus::Effects effects;
    const consensus::CheckResult verdict = engines_.engine().step(
        consensus::ProposeInput{wall_, std::move(selection.hashes), std::move(selection.bodies)},
        effects);
    if (verdict.accepted) {
      for (const TxHash& hash : hashes) pool_.mark_in_slot(hash);
      proposed_at_ = now_;
    }
    for (consensus::Effect& effect : effects) handle(effect);
    if (!verdict.accepted) return;
  }
}

/// Staggers the flushes of the validators, so that a quorum always runs at full speed: all nodes
/// write at about the same rate. After a start, or after an idle period in which all have flushed,
/// each validator does its first flush at a different part of the limit and later ones at the full
/// limit.
std::uint64_t ReplicaDriver::flush_at(std::uint64_t bytes) const {
  if (!staggers_first_flush_) return bytes;
  const std::uint64_t count = engines_.epoch().validators.size();
  return bytes * (engines_.node_of_self() % count + 1) / count;
}

void ReplicaDriver::flush_if_due() {
  const Height executed = engines_.engine().status().executed;
  if (executed != last_executed_) {
    last_executed_ = executed;
    executed_at_ = now_;
  }
  if (flushing_ || executed <= flushed_) return;
  const bool is_quiet = now_.value - executed_at_.value >= config_.flush_quiet_ms;
  const bool is_full =
      waiting_bytes_ >= flush_at(gather_bytes_) || log_bytes_ >= flush_at(config_.flush_log_bytes);
  const bool due = is_full || (is_quiet && executed > flush_asked_) ||
                   executed.value - flush_asked_.value >= config_.flush_heights ||
                   now_.value - flushed_at_.value >= config_.flush_ms;
  if (!due) return;
  flushing_ = true;
  staggers_first_flush_ = !is_full;
  flush_asked_ = executed;
  log_bytes_ = 0;
  ports_.application.flush();
}

}  // namespace baolian::node
