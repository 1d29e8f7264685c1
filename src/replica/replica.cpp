#include "replica/replica.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <future>
#include <thread>

#include "contracts/execute.h"
#include "contracts/membership/network.h"
#include "contracts/parameters.h"
#include "core/clock.h"
#include "core/fair_queue.h"
#include "core/file.h"
#include "core/mutex.h"
#include "core/thread_name.h"
#include "crypto/random.h"
#include "ledger/members.h"
#include "ledger/storage/write_behind.h"
#include "replica/divergence.h"
#include "replica/executor.h"
#include "replica/log/vote_files.h"
#include "replica/snapshot_manager.h"
#include "replica/work_queue.h"

namespace baolian::node {

namespace {

using Steady = std::chrono::steady_clock;

/// A flush takes a second or two and is not urgent, so executing blocks has priority.
constexpr int kFlushNiceness = 5;

}  // namespace

/// The state of a replica. It also implements the driver's ports, except for the log and snapshots.
struct Replica::State final : Application, BodyVerifier, StopListener {
  Config config;
  ReplicaId self = 0;
  std::vector<PublicKey> numbered;  // consensus keys by ReplicaId; after start(): executor thread
  mutable Mutex nodes_mutex;
  std::vector<NetworkNode> nodes GUARDED_BY(nodes_mutex);
  std::function<void(const std::vector<NetworkNode>&)> nodes_listener;
  bool has_lost_votes = false;
  bool has_ended_votes = false;  // in the epoch of the start
  BootRecord boot;
  EpochEngines::NewestVote newest_vote_at_start;
  std::unique_ptr<ledger::Chain> chain;
  std::unique_ptr<Executor> executor;  // executor thread
  std::unique_ptr<LogFile> log;
  std::optional<EpochEngines> engines;    // until start()
  std::unique_ptr<ReplicaDriver> driver;  // core thread
  std::vector<std::function<void(Height)>> listeners;
  Stopwatch uptime;
  Tick busy_at;  // core thread

  // The core thread's inbox.
  Mutex inbox_mutex;
  ConditionVariable inbox_wake;
  std::deque<std::function<void()>> inbox GUARDED_BY(inbox_mutex);  // work of this node
  FairQueue<ReplicaId, std::function<void()>, 256, 64> messages GUARDED_BY(inbox_mutex);
  bool closing GUARDED_BY(inbox_mutex) = false;
  std::thread core;
  std::unique_ptr<SnapshotManager> snapshots;
  std::unique_ptr<WorkQueue> executing;
  std::unique_ptr<WorkQueue> flushing;
  std::unique_ptr<WorkQueue> verifying;

  // Shared with other threads.
  mutable Mutex view_mutex;
  mutable ConditionVariable view_changed;
  Status view GUARDED_BY(view_mutex);
  Height certified GUARDED_BY(view_mutex);  // the listener thread follows it
  bool ended GUARDED_BY(view_mutex) = false;
  std::thread listening;
  bool stopped = false;

  Result<void> recover();
  Result<void> open_chain();
  void number_nodes();
  std::vector<contracts::NodeState> known_nodes() const;
  void update_nodes();
  Result<void> open_snapshots();
  Tick now() const { return Tick{uptime.ms()}; }
  /// The epoch of the next block.
  const crypto::EpochRecord& epoch() const { return chain->epoch_at(chain->height().next()); }
  bool is_validator() const {
    return crypto::validator_index(epoch(), config.signer->public_key()).has_value();
  }
  Height certified_height() const {
    const MutexLock hold(view_mutex);
    return certified;
  }
  bool post(std::function<void()> job);
  std::uint64_t pause_ms();
  void run_core();
  void run_listeners(Height next);
  void publish();
  void publish_certified();
  void alarm(const std::string& reason);
  void write_divergence_report(const std::string& reason);

  void execute(ExecuteRequest request) override;
  void put_certificate(crypto::ExecCertificate certificate) override;
  void read_blocks(const consensus::ReadBlocks& wanted) override;
  void flush() override;
  void begin_flush();
  void verify(TxHash hash, SharedBytes bytes) override;
  void on_stop(consensus::Stop::Kind kind, const std::string& reason) override;
};

// ------------------------------------------------------------------ opening

std::vector<contracts::NodeState> Replica::State::known_nodes() const {
  const contracts::NodesAt& told = config.known_nodes;
  if (chain->height() < told.at) return told.nodes;
  return contracts::read_nodes(chain->genesis(), chain->state());
}

/// Validators of the present epoch come first, ascending, then the others, ascending. So the
/// numbers in the epoch of the genesis equal those of the engine.
void Replica::State::number_nodes() {
  const auto& validators = epoch().validators;
  numbered = validators;
  for (const contracts::NodeState& one : known_nodes()) {
    const PublicKey& key = one.node.consensus_key;
    if (!std::binary_search(validators.begin(), validators.end(), key)) numbered.push_back(key);
  }
  // The vote that admitted this key may be in a block that this node does not have yet.
  const PublicKey& key = config.signer->public_key();
  self = static_cast<ReplicaId>(std::ranges::find(numbered, key) - numbered.begin());
  if (self == numbered.size()) numbered.push_back(key);
  update_nodes();
}

/// Lists the known nodes with their numbers and tells the listener. A new node gets the next free
/// number.
void Replica::State::update_nodes() {
  const auto& validators = epoch().validators;
  std::vector<NetworkNode> list;
  for (contracts::NodeState& one : known_nodes()) {
    const PublicKey& key = one.node.consensus_key;
    const auto at = std::find(numbered.begin(), numbered.end(), key);
    const auto id = static_cast<ReplicaId>(at - numbered.begin());
    if (at == numbered.end()) {
      numbered.push_back(key);
      post([this, key] { driver->add_node(key); });
    }
    const bool votes = std::binary_search(validators.begin(), validators.end(), key);
    // Its last epoch has ended. The row goes with the next block.
    if (one.duty == contracts::NodeDuty::finishes && !votes) continue;
    list.push_back({id, one.institution, std::move(one.node), votes});
  }
  std::sort(list.begin(), list.end(), [](const auto& a, const auto& b) { return a.id < b.id; });
  {
    const MutexLock hold(nodes_mutex);
    nodes = list;
  }
  if (nodes_listener) nodes_listener(list);
}

Result<void> Replica::State::open_chain() {
  TRY(take_joined_store(config.directory));
  TRY(auto store, ledger::open_rocksdb_store(config.directory + "/store"));
  // Rows that are not flushed when the process ends are executed again from the consensus log.
  auto gathered = std::make_unique<ledger::WriteBehindStore>(std::move(store));
  TRY(chain, ledger::Chain::open(std::move(gathered), config.genesis,
                                 contracts::genesis_writes(config.genesis)));
  chain->use_archive(config.archive);
  executor = std::make_unique<Executor>(*chain, *config.verifier);
  const MutexLock hold(view_mutex);
  certified = chain->certified_height();
  return ok();
}

Result<void> Replica::State::recover() {
  TRY(open_chain());
  number_nodes();
  TRY(take_own_log(config.directory, config.signer->public_key()));
  LogFile::Replayed replayed;
  const auto on_durable = [this](PersistId id) { post([this, id] { driver->on_persisted(id); }); };
  TRY(log,
      LogFile::open({config.directory + "/log", config.log_segment_bytes, on_durable}, replayed));
  boot = replayed.boot;
  const PublicKey& own = config.signer->public_key();
  if (is_validator() && replayed.records.empty() && chain->height().value > 0) {
    TRY(give_up_votes(config.directory, own));
  }
  TRY(has_lost_votes, has_given_up_votes(config.directory, own));

  consensus::EngineConfig& engine_config = config.driver.engine;
  engine_config.chain_id = chain->chain_id();
  engine_config.verifier = config.verifier;
  // Raft's election timeouts depend on the seed. With equal seeds two candidates would time out
  // together and split every vote.
  engine_config.seed = crypto::random_number();
  config.driver.batch.weight_max =
      contracts::parameter(epoch(), contracts::ParameterId::block_weight_max);
  TRY(has_ended_votes, node::has_ended_votes(config.directory, own, epoch().epoch));
  EpochEngines::Config of_epochs{engine_config, numbered, self, config.signer.get(),
                                 has_lost_votes || has_ended_votes};
  TRY(EpochEngines made,
      EpochEngines::recover(std::move(of_epochs),
                            EpochEngines::recovered_from(*chain, std::move(replayed.records))));
  {
    const MutexLock hold(view_mutex);
    view.consensus = made.engine().status();
  }
  newest_vote_at_start = made.newest_vote();
  engines = std::move(made);
  return open_snapshots();
}

Result<void> Replica::State::open_snapshots() {
  config.driver.snapshots.genesis = &chain->genesis();
  config.driver.snapshots.verifier = config.verifier;
  SnapshotManager::Answers answers;
  answers.chunk_read = [this](ReplicaId peer, SharedBytes part) {
    post([this, peer, part = std::move(part)] { driver->on_chunk_read(peer, part); });
  };
  answers.install_begun = [this](const ledger::SnapshotInstaller::Chunks& stored) {
    post([this, stored] { driver->on_install_begun(stored); });
  };
  answers.chunk_stored = [this](std::uint16_t number, Result<void> result) {
    post([this, number, result = std::move(result)] { driver->on_chunk_stored(number, result); });
  };
  answers.installed = [this] {
    if (config.on_restart_needed) config.on_restart_needed();
  };
  answers.install_failed = [this](const Error& error) { alarm("snapshot: " + error.context); };
  answers.not_made = [this](const Error& error) {
    if (config.on_snapshot_problem) config.on_snapshot_problem(error.context);
  };
  TRY(snapshots, SnapshotManager::open({.directory = config.directory,
                                        .heights = config.snapshot_heights,
                                        .gap_ms = config.snapshot_gap_ms},
                                       *chain, std::move(answers)));
  return ok();
}

Replica::Replica(std::unique_ptr<State> state) : state_(std::move(state)) {}

Result<std::unique_ptr<Replica>> Replica::open(Config config) {
  ASSERT(config.signer != nullptr && config.verifier != nullptr);
  auto state = std::make_unique<State>();
  state->config = std::move(config);
  TRY(state->recover());
  return std::unique_ptr<Replica>(new Replica(std::move(state)));
}

Replica::~Replica() { stop(); }

void Replica::start(Transport& transport) {
  State& state = *state_;
  ASSERT(state.driver == nullptr && state.engines.has_value());
  state.executing = std::make_unique<WorkQueue>("executor", 1);
  state.flushing = std::make_unique<WorkQueue>("flush", 1, kFlushNiceness);
  state.verifying =
      std::make_unique<WorkQueue>("verify", std::max<std::size_t>(1, state.config.verify_threads));
  state.driver = std::make_unique<ReplicaDriver>(
      state.config.driver,
      ReplicaDriver::Ports{transport, *state.log, state, state, state, *state.snapshots},
      *std::move(state.engines));
  state.engines.reset();
  state.listening = std::thread([&state, next = state.certified_height().next()] {
    name_thread("listener");
    state.run_listeners(next);
  });
  state.executing->post([&state] { state.snapshots->start(); });
  state.core = std::thread([&state] {
    name_thread("core");
    state.run_core();
  });
}

void Replica::stop() {
  State& state = *state_;
  if (state.stopped) return;
  state.stopped = true;
  {
    const MutexLock hold(state.inbox_mutex);
    state.closing = true;
  }
  state.inbox_wake.notify_all();
  if (state.core.joinable()) state.core.join();
  if (state.verifying) state.verifying->close();
  if (state.executing) state.executing->close();
  if (state.flushing) state.flushing->close();
  if (state.snapshots) state.snapshots->stop();
  state.log.reset();
  state.chain->flush();  // with the whole state tree, so that the next start reads no journal
  state.executor->flush();
  {
    const MutexLock hold(state.view_mutex);
    state.ended = true;
  }
  state.view_changed.notify_all();
  if (state.listening.joinable()) state.listening.join();
  state.driver.reset();
}

// ------------------------------------------------------------------ the core thread

bool Replica::State::post(std::function<void()> job) {
  {
    const MutexLock hold(inbox_mutex);
    if (closing) return false;
    inbox.push_back(std::move(job));
  }
  inbox_wake.notify_one();
  return true;
}

/// With nothing to order, PBFT only sends or awaits a heartbeat every 100 ms. Each input brings its
/// own tick. Raft keeps short ticks, because its election timeouts must differ between the nodes.
std::uint64_t Replica::State::pause_ms() {
  constexpr std::uint64_t kIdleAfterMs = 1'000;
  constexpr std::uint64_t kIdleLeaderMs = 50;
  constexpr std::uint64_t kIdleOtherMs = 120;  // below consensus::kTickGapMs
  const consensus::Status status = driver->status();
  if (driver->pool().size() > 0 ||
      status.highest_seen > std::min(status.executed, status.certified) ||
      status.view_change > status.view || driver->transfer().height.value > 0) {
    busy_at = now();
  }
  const bool is_idle =
      now() > busy_at + kIdleAfterMs &&
      chain->epoch_at(chain->height().next()).consensus_kind == crypto::ConsensusKind::pbft;
  return std::max<std::uint64_t>(config.tick_ms, !is_idle           ? 1
                                                 : status.is_leader ? kIdleLeaderMs
                                                                    : kIdleOtherMs);
}

void Replica::State::run_core() {
  // What arrives meanwhile, from this node or another peer, waits for so many messages at most.
  constexpr std::size_t kMessagesAtOnce = 32;
  const std::uint64_t tick_ms = std::max<std::uint64_t>(1, config.tick_ms);
  Tick last_tick = now();
  driver->on_tick(last_tick, wall_clock());
  const auto tick_if_due = [&] {
    const Tick at = now();
    // Under load, tick more often, because batches close on ticks.
    if (at.value - last_tick.value < (tick_ms + 1) / 2) return;
    last_tick = at;
    driver->on_tick(at, wall_clock());
  };
  for (;;) {
    std::deque<std::function<void()>> jobs;
    const auto deadline = Steady::now() + std::chrono::milliseconds(pause_ms());
    {
      const MutexLock hold(inbox_mutex);
      while (!closing && inbox.empty() && messages.empty() &&
             inbox_wake.wait_until(inbox_mutex, deadline)) {
      }
      if (inbox.empty() && closing) break;
      jobs.swap(inbox);
      for (std::size_t i = 0; i < kMessagesAtOnce && !messages.empty(); ++i) {
        jobs.push_back(std::move(messages.take()->second));
      }
    }
    for (std::function<void()>& job : jobs) {
      tick_if_due();
      job();
    }
    tick_if_due();
    publish();
  }
  publish();
}

void Replica::State::publish() {
  const MutexLock hold(view_mutex);
  view.consensus = driver->status();
  view.figures = driver->figures();
  view.coverage_counters = driver->coverage_counters();
  view.transfer = driver->transfer();
  view.pool_transactions = driver->pool().size();
  view.pool_bytes = driver->pool().size_bytes();
  view.log_syncs = log->sync_count();
  if (view.evidence.size() != driver->evidence().size()) view.evidence = driver->evidence();
}

void Replica::State::alarm(const std::string& reason) {
  {
    const MutexLock hold(view_mutex);
    if (view.alarm.empty()) view.alarm = reason;
  }
  if (config.on_alarm) config.on_alarm(reason);
}

void Replica::State::on_stop(consensus::Stop::Kind kind, const std::string& reason) {
  switch (kind) {
    case consensus::Stop::Kind::diverged:
      executing->post([this, reason] { write_divergence_report(reason); });
      return alarm("DIVERGED: " + reason);
    case consensus::Stop::Kind::halt:
      return alarm("HALT: " + reason);
    case consensus::Stop::Kind::rolled_back:
      // The institution still needs the chain: the node goes on without a vote.
      if (give_up_votes(config.directory, config.signer->public_key()) &&
          config.on_restart_needed) {
        return config.on_restart_needed();
      }
      return alarm("ROLLED BACK: " + reason);
  }
}

/// N7: writes the blocks that were executed here and not certified. A later start does not
/// overwrite the first report.
void Replica::State::write_divergence_report(const std::string& reason) {
  const std::string text = divergence_text(reason, executor->uncertified());
  const auto written = files::create_file(config.directory + "/diverged.json", to_bytes(text));
  if (!written && written.error().code != Errc::already_exists) {
    alarm("diverged.json cannot be written: " + written.error().context);
  }
}

// ------------------------------------------------------------------ the executor thread

void Replica::State::execute(ExecuteRequest request) {
  executing->post([this, request = std::move(request)] {
    auto applied = executor->execute(request);
    if (!applied) {
      post([this, error = applied.error()] { driver->on_execution_failed(error); });
      return;
    }
    if (applied->changes_nodes) update_nodes();
    auto shared = std::make_shared<AppliedBlock>(*std::move(applied));
    post([this, shared] { driver->on_applied(std::move(*shared)); });
    snapshots->after_block();
    if (chain->wants_flush()) begin_flush();
    publish_certified();
  });
}

void Replica::State::put_certificate(crypto::ExecCertificate certificate) {
  executing->post([this, certificate = std::move(certificate)] {
    executor->put_certificate(certificate);
    publish_certified();
  });
}

void Replica::State::read_blocks(const consensus::ReadBlocks& wanted) {
  executing->post([this, wanted] {
    auto blocks = std::make_shared<std::vector<SharedBytes>>(executor->read_blocks(wanted));
    post([this, wanted, blocks] { driver->on_blocks_read(wanted, std::move(*blocks)); });
  });
}

void Replica::State::flush() {
  executing->post([this] { begin_flush(); });
}

/// Writes the gathered rows on the flush thread, so that executing blocks does not wait for the
/// disk.
void Replica::State::begin_flush() {
  flushing->post([this, begun = executor->begin_flush()] {
    const Height durable = executor->finish_flush(begun);
    post([this, durable] { driver->on_flushed(durable); });
  });
}

void Replica::State::publish_certified() {
  const Height now_certified = executor->acknowledged();
  {
    const MutexLock hold(view_mutex);
    if (now_certified <= certified) return;
    certified = now_certified;
  }
  view_changed.notify_all();
}

void Replica::State::verify(TxHash hash, SharedBytes bytes) {
  verifying->post([this, hash, bytes = std::move(bytes)] {
    auto verdict = std::make_shared<BodyVerdict>(BodyVerdict{
        hash, check_body(hash, bytes, chain->chain_id(), epoch(), *config.verifier), false});
    if (verdict->transaction) {
      verdict->executed = chain->find_transaction(verdict->transaction->id()).has_value();
    }
    post([this, verdict] { driver->on_verified(std::move(*verdict)); });
  });
}

// ------------------------------------------------------------------ the listener thread

void Replica::State::run_listeners(Height next) {
  for (;;) {
    Height upto;
    {
      const MutexLock hold(view_mutex);
      while (!ended && certified < next) view_changed.wait(view_mutex);
      if (certified < next) return;
      upto = certified;
    }
    for (; next <= upto; ++next) {
      for (const auto& listener : listeners) listener(next);
    }
  }
}

// ------------------------------------------------------------------ called by other threads

void Replica::receive(ReplicaId from, MessageClass message_class, SharedBytes bytes) {
  State& state = *state_;
  {
    const MutexLock hold(state.inbox_mutex);
    if (state.closing) return;
    const std::size_t size = bytes->size();
    state.messages.push(from, size, [&state, from, message_class, bytes = std::move(bytes)] {
      state.driver->on_message(from, message_class, bytes);
    });
  }
  state.inbox_wake.notify_one();
}

void Replica::request_closing_block() const {
  State& state = *state_;
  state.post([&state] { state.driver->request_closing_block(); });
}

void Replica::on_peer_epoch(ReplicaId peer, Epoch epoch) {
  State& state = *state_;
  state.post([&state, peer, epoch] { state.driver->on_peer_epoch(peer, epoch); });
}

void Replica::submit(Bytes canonical_transaction, std::function<void(Result<TxHash>)> done) {
  State& state = *state_;
  auto checked = check_body(std::make_shared<const Bytes>(std::move(canonical_transaction)),
                            state.chain->chain_id(), state.epoch(), *state.config.verifier);
  if (!checked) return done(checked.error());
  const TxHash hash = checked->hash();
  if (state.chain->find_transaction(checked->id())) return done(hash);
  const bool posted = state.post([&state, hash, done, transaction = *std::move(checked)] {
    const auto result = state.driver->submit(transaction);
    if (result || result.error().code == Errc::already_exists) return done(hash);
    done(result.error());
  });
  if (!posted) done(fail(Errc::closed, "this node is stopping; send the same bytes again later"));
}

Result<TxHash> Replica::submit(Bytes canonical_transaction) {
  auto answer = std::make_shared<std::promise<Result<TxHash>>>();
  std::future<Result<TxHash>> waiting = answer->get_future();
  submit(std::move(canonical_transaction),
         [answer](Result<TxHash> result) { answer->set_value(std::move(result)); });
  return waiting.get();
}

void Replica::on_certified(std::function<void(Height)> listener) {
  ASSERT(state_->driver == nullptr);
  state_->listeners.push_back(std::move(listener));
}

bool Replica::wait_certified(Height height, std::uint64_t timeout_ms) const {
  const State& state = *state_;
  const MutexLock hold(state.view_mutex);
  const auto deadline = Steady::now() + std::chrono::milliseconds(timeout_ms);
  while (!state.ended && state.certified < height &&
         state.view_changed.wait_until(state.view_mutex, deadline)) {
  }
  return state.certified >= height;
}

Replica::Status Replica::status() const {
  const MutexLock hold(state_->view_mutex);
  return state_->view;
}

const ledger::Chain& Replica::chain() const { return *state_->chain; }
void Replica::prune(Height last) { state_->chain->prune(last); }
void Replica::reclaim(std::atomic<bool>& cancelled) { state_->chain->reclaim(cancelled); }
BootRecord Replica::boot() const { return state_->boot; }
EpochEngines::NewestVote Replica::newest_vote_at_start() const {
  return state_->newest_vote_at_start;
}
ReplicaId Replica::self() const { return state_->self; }
std::string_view Replica::silent_because() const {
  if (!is_validator()) return {};
  return state_->has_lost_votes ? kLostVotes : state_->has_ended_votes ? kEndedVotes : "";
}
bool Replica::is_silenced() const { return !silent_because().empty(); }
bool Replica::is_validator() const { return state_->is_validator(); }
std::vector<NetworkNode> Replica::nodes() const {
  const MutexLock hold(state_->nodes_mutex);
  return state_->nodes;
}
void Replica::on_nodes_changed(std::function<void(const std::vector<NetworkNode>&)> listener) {
  ASSERT(state_->driver == nullptr);
  state_->nodes_listener = std::move(listener);
}

}  // namespace baolian::node
