#include "replica/snapshot_exchange.h"

#include <algorithm>
#include <utility>

#include "core/assert.h"

namespace baolian::node {

namespace {

constexpr std::uint64_t kOfferGapMs = 1'000;    ///< between offers to, and from, one peer
constexpr std::uint64_t kChooseMs = 1'000;      ///< wait for offers of other peers
constexpr std::uint64_t kAskAgainMs = 1'000;    ///< while no peer has the wanted snapshot
constexpr std::uint64_t kAskOthersMs = 5'000;   ///< for more sources, while some peers send
constexpr std::uint64_t kLookAgainMs = 200;     ///< while a joining node looks for a snapshot
constexpr std::uint64_t kLookMs = 15'000;       ///< then fetch blocks instead
constexpr std::uint64_t kStandStillMs = 5'000;  ///< without a block, though peers are ahead
constexpr std::uint64_t kPartTimeoutMs = 5'000;
constexpr std::uint64_t kGiveUpMs = 60'000;  ///< without a part; peers have newer snapshots by then
/// Without a part or a source. The stored chunks are kept for another attempt.
constexpr std::uint64_t kNobodyMs = 10'000;
constexpr std::size_t kMissesMax = 3;
constexpr std::size_t kLateMax = 3;  ///< 40 s for a part
constexpr std::size_t kCandidatesMax = 8;
constexpr std::size_t kChunksPerSource = 4;
constexpr std::size_t kChunksUnderWay = 16;  ///< fetched but not stored yet; bounds the memory
constexpr std::size_t kReadingMax = 2 * kChunksPerSource;

bool is_due(const std::optional<Tick>& last, Tick now, std::uint64_t gap_ms) {
  return !last.has_value() || *last + gap_ms <= now;
}

}  // namespace

SnapshotExchange::SnapshotExchange(const Config& config, Transport& transport, SnapshotPort& port,
                                   std::size_t nodes, ReplicaId self)
    : config_(config), transport_(transport), port_(port), self_(self), peers_(nodes) {}

// ------------------------------------------------------------------ both sides

void SnapshotExchange::on_message(ReplicaId from, BytesView bytes) {
  ASSERT(!bytes.empty() && from < peers_.size());
  switch (bytes.front()) {
    case kSnapshotOffer:
      return on_offer(from, bytes);
    case kSnapshotQuery:
      return on_query(from, bytes);
    case kFetchChunk:
      return on_fetch(from, bytes);
    case kChunkPart:
      return on_part(from, bytes);
    default:
      return refuse(from, "unknown snapshot message");
  }
}

void SnapshotExchange::refuse(ReplicaId from, const std::string& why) {
  const bool is_known = std::exchange(peers_[from].lied, true);
  drop_source(from);
  if (!is_known) transport_.ban(from, why);
}

void SnapshotExchange::on_tick(Tick now, Height executed) {
  now_ = now;
  if (executed != executed_ || executed_at_ == Tick{}) executed_at_ = now;
  executed_ = executed;
  switch (phase_) {
    case Phase::idle:
      return look_for_one();
    case Phase::choosing:
      if (choosing_since_ + kChooseMs <= now_) choose();
      return;
    case Phase::fetching:
      drop_late();
      if (moved_at_ + (sources_.empty() ? kNobodyMs : kGiveUpMs) <= now_) return give_up();
      if (is_left_with_late_sources()) return give_up();
      if (is_due(asked_all_at_, now_, sources_.empty() ? kAskAgainMs : kAskOthersMs)) {
        if (sources_.empty()) {
          for (Peer& peer : peers_) peer.misses = 0;
        }
        ask_all(target());
      }
      return fetch_more();
    case Phase::beginning:
    case Phase::staged:
      return;
  }
}

/// A node that was told to join by snapshot asks all peers. It fetches no blocks until a peer
/// offers a snapshot or kLookMs have passed.
void SnapshotExchange::look_for_one() {
  if (!config_.wants_snapshot) return;
  if (!looking_since_.has_value()) {
    looking_since_ = now_;
    input_ = consensus::TransferInput{.under_way = true};
  }
  if (*looking_since_ + kLookMs <= now_) {
    config_.wants_snapshot = false;
    input_ = consensus::TransferInput{.under_way = false};
    return;
  }
  if (is_due(asked_all_at_, now_, kLookAgainMs)) ask_all(Height{});
}

// ------------------------------------------------------------------ serving

void SnapshotExchange::offer(ReplicaId to, Height height) {
  Peer& peer = peers_[to];
  if (!is_due(peer.offered_at, now_, kOfferGapMs)) return;
  auto held = port_.held(height);
  if (!held.has_value()) held = port_.held(Height{});  // the peer learns that its snapshot is old
  if (!held.has_value()) return;
  peer.offered_at = now_;
  transport_.send(to, MessageClass::sync, held->offer);
}

/// S2: a peer that is far behind gets an offer in addition to blocks.
void SnapshotExchange::on_blocks_wanted(ReplicaId peer, Height first) {
  ASSERT(peer < peers_.size());
  const auto held = port_.held(Height{});
  if (held.has_value() && held->height > first) offer(peer, Height{});
}

void SnapshotExchange::on_query(ReplicaId from, BytesView bytes) {
  const auto query = decode<SnapshotQuery>(bytes);
  if (!query) return refuse(from, query.error().context);
  offer(from, query->height);
}

void SnapshotExchange::on_fetch(ReplicaId from, BytesView bytes) {
  const auto wanted = decode<FetchChunk>(bytes);
  if (!wanted) return refuse(from, wanted.error().context);
  if (wanted->number >= ledger::kChunkCount) return refuse(from, "a chunk that no state has");
  if (peers_[from].reading >= kReadingMax) return;
  ++peers_[from].reading;
  port_.read_chunk(from, *wanted);
}

void SnapshotExchange::on_chunk_read(ReplicaId peer, SharedBytes part) {
  ASSERT(peer < peers_.size() && peers_[peer].reading > 0);
  --peers_[peer].reading;
  transport_.send(peer, MessageClass::sync, std::move(part));
}

// ------------------------------------------------------------------ choosing

bool SnapshotExchange::is_worth_it(Height height) const {
  const bool stands_still = executed_at_ + kStandStillMs <= now_;
  return height > executed_ + (config_.wants_snapshot || stands_still ? 0 : config_.far_heights);
}

void SnapshotExchange::ask_all(Height height) {
  asked_all_at_ = now_;
  const auto query =
      std::make_shared<const Bytes>(encode(SnapshotQuery{.version = {}, .height = height}));
  for (std::size_t id = 0; id < peers_.size(); ++id) {
    const auto peer = static_cast<ReplicaId>(id);
    if (peer == self_ || sources_.contains(peer)) continue;
    transport_.send(peer, MessageClass::sync, query);
  }
}

void SnapshotExchange::on_offer(ReplicaId from, BytesView bytes) {
  Peer& peer = peers_[from];
  if (peer.lied || phase_ == Phase::beginning || phase_ == Phase::staged) return;
  if (!is_due(peer.judged_at, now_, kOfferGapMs / 2)) return;
  auto offered = decode<SnapshotOffer>(bytes);
  if (!offered) return refuse(from, offered.error().context);
  const Height height = offered->head.header.height;
  const Hash hash = ledger::header_hash(offered->head.header);
  if (phase_ == Phase::fetching) {
    // The header is the same. The rest of this peer's head does not matter: chunks are checked
    // against the head chosen here.
    peer.holds_target = hash == head_hash_;
    if (hash == head_hash_ && peer.misses < kMissesMax) sources_.insert(from);
    return fetch_more();
  }
  if (!is_worth_it(height)) return;
  const auto known = candidates_.find(hash);
  if (known != candidates_.end()) {
    known->second.peers.insert(from);
    return;
  }
  if (candidates_.size() >= kCandidatesMax) return;
  peer.judged_at = now_;
  const auto checked =
      ledger::check_snapshot_head(offered->head, *config_.genesis, *config_.verifier);
  if (!checked) return refuse(from, checked.error().context);
  candidates_.emplace(hash, Candidate{std::move(offered->head), offered->size_bytes, {from}});
  if (phase_ == Phase::choosing) return;
  phase_ = Phase::choosing;
  choosing_since_ = now_;
  ask_all(Height{});
}

/// Chooses the snapshot that most peers hold, so that a single faulty peer matters least.
void SnapshotExchange::choose() {
  const auto rank = [](const auto& one) {
    return std::pair(one.second.peers.size(), one.second.head.header.height);
  };
  std::erase_if(candidates_,
                [this](const auto& one) { return !is_worth_it(one.second.head.header.height); });
  const auto best = std::ranges::max_element(candidates_, {}, rank);
  if (best == candidates_.end()) {
    phase_ = Phase::idle;
    return;
  }
  head_hash_ = best->first;
  head_ = std::move(best->second.head);
  size_bytes_ = best->second.size_bytes;
  sources_ = std::move(best->second.peers);
  candidates_.clear();
  for (Peer& peer : peers_) {
    peer.misses = 0;
    peer.holds_target.reset();
    peer.has_missed = false;
  }
  for (const ReplicaId source : sources_) peers_[source].holds_target = true;
  const ledger::Header& certified =
      head_->later_headers.empty() ? head_->header : head_->later_headers.back();
  input_ = consensus::TransferInput{true, head_->certificate, encode(certified)};
  phase_ = Phase::beginning;
  port_.begin_install(*head_);
}

/// A peer that did not deliver is asked last. Its occasional parts must not bind the node to a
/// snapshot that most peers have replaced.
bool SnapshotExchange::is_left_with_late_sources() const {
  const auto count = [this](bool holds) {
    return std::ranges::count(peers_, std::optional(holds), &Peer::holds_target);
  };
  return count(false) > count(true) &&
         std::ranges::all_of(sources_, [this](ReplicaId one) { return peers_[one].has_missed; });
}

void SnapshotExchange::give_up() {
  phase_ = Phase::idle;
  head_.reset();
  sources_.clear();
  fetching_.clear();
  storing_.clear();
  input_ = consensus::TransferInput{};
}

// ------------------------------------------------------------------ fetching

void SnapshotExchange::on_install_begun(const ledger::SnapshotInstaller::Chunks& stored) {
  ASSERT(phase_ == Phase::beginning);
  phase_ = Phase::fetching;
  stored_ = stored.count();
  fetched_bytes_ = 0;
  moved_at_ = now_;
  for (std::size_t i = 0; i < chunks_.size(); ++i) {
    chunks_[i] = stored.test(i) ? ChunkState::stored : ChunkState::wanted;
  }
  finish_if_whole();
  fetch_more();
}

void SnapshotExchange::fetch_more() {
  if (phase_ != Phase::fetching) return;
  std::map<ReplicaId, std::size_t> busy;
  for (const auto& [number, fetching] : fetching_) ++busy[fetching.source];
  std::size_t next = 0;
  for (bool is_found = true; is_found;) {
    is_found = false;
    for (const ReplicaId source : sources_) {
      if (fetching_.size() + storing_.size() >= kChunksUnderWay) return;
      if (busy[source] >= kChunksPerSource) continue;
      while (next < chunks_.size() && chunks_[next] != ChunkState::wanted) ++next;
      if (next == chunks_.size()) return;
      chunks_[next] = ChunkState::fetching;
      ++busy[source];
      is_found = true;
      const auto number = static_cast<std::uint16_t>(next);
      ask(number, fetching_[number] = Fetching{source, now_, now_});
    }
  }
}

void SnapshotExchange::ask(std::uint16_t number, Fetching& fetching) {
  fetching.asked_at = fetching.waits_since = now_;
  const FetchChunk wanted{.version = {},
                          .height = target(),
                          .number = number,
                          .offset = static_cast<std::uint32_t>(fetching.chunk.size())};
  transport_.send(fetching.source, MessageClass::sync,
                  std::make_shared<const Bytes>(encode(wanted)));
}

void SnapshotExchange::on_part(ReplicaId from, BytesView bytes) {
  auto part = decode<ChunkPart>(bytes);
  if (!part) return refuse(from, part.error().context);
  const auto found = fetching_.find(part->number);
  // The part is late or was not requested.
  if (phase_ != Phase::fetching || found == fetching_.end() || found->second.source != from ||
      part->height != target() || part->offset != found->second.chunk.size()) {
    return;
  }
  if (part->total_bytes == 0) {
    // With another offer it could take the same chunks again, and keep them from other peers.
    peers_[from].misses = kMissesMax;
    peers_[from].holds_target = false;
    return drop_source(from);
  }
  Fetching& fetching = found->second;
  const auto is_whole = fetching.chunk.add(part->bytes, part->total_bytes);
  if (!is_whole) return refuse(from, is_whole.error().context);
  moved_at_ = now_;
  for (auto& [number, other] : fetching_) {
    if (other.source == from && other.asked_at >= fetching.asked_at) other.waits_since = now_;
  }
  fetched_bytes_ += part->bytes.size();
  if (!*is_whole) return ask(part->number, fetching);
  peers_[from].misses = 0;  // not for a part: nobody can check one, and it can be sent for ever
  Bytes chunk = fetching.chunk.take();
  fetching_.erase(found);
  chunks_[part->number] = ChunkState::storing;
  storing_.emplace(part->number, from);
  port_.store_chunk(part->number, std::move(chunk));
  fetch_more();
}

void SnapshotExchange::on_chunk_stored(std::uint16_t number, const Result<void>& result) {
  const auto found = storing_.find(number);
  if (phase_ != Phase::fetching || found == storing_.end()) return;
  const ReplicaId source = found->second;
  storing_.erase(found);
  if (result.has_value()) {
    chunks_[number] = ChunkState::stored;
    ++stored_;
  } else {
    chunks_[number] = ChunkState::wanted;
    refuse(source, result.error().context);
  }
  finish_if_whole();
  fetch_more();
}

void SnapshotExchange::finish_if_whole() {
  if (phase_ != Phase::fetching || stored_ < chunks_.size()) return;
  if (executed_ >= target()) return give_up();  // blocks arrived sooner
  phase_ = Phase::staged;
  port_.finish_install();
}

/// Makes the chunks that this peer was sending available for other peers.
void SnapshotExchange::drop_source(ReplicaId peer) {
  sources_.erase(peer);
  for (auto& [hash, candidate] : candidates_) candidate.peers.erase(peer);
  std::erase_if(candidates_, [](const auto& one) { return one.second.peers.empty(); });
  std::erase_if(fetching_, [&](const auto& one) {
    if (one.second.source != peer) return false;
    chunks_[one.first] = ChunkState::wanted;
    return true;
  });
}

/// A peer answers in the order of the requests. So a request is not late while earlier ones are
/// answered, and it is lost if only later ones are. A peer that was dropped gets twice the time
/// when it is asked again, because the line may be slow.
void SnapshotExchange::drop_late() {
  std::set<ReplicaId> late;
  std::erase_if(fetching_, [&](const auto& one) {
    const Peer& peer = peers_[one.second.source];
    if (now_ < one.second.waits_since + (kPartTimeoutMs << peer.late)) return false;
    chunks_[one.first] = ChunkState::wanted;
    late.insert(one.second.source);
    return true;
  });
  for (const ReplicaId peer : late) {
    peers_[peer].has_missed = true;
    if (++peers_[peer].misses < kMissesMax) continue;
    peers_[peer].late = std::min(peers_[peer].late + 1, kLateMax);
    drop_source(peer);
  }
}

std::optional<consensus::TransferInput> SnapshotExchange::take_input() {
  return std::exchange(input_, std::nullopt);
}

SnapshotProgress SnapshotExchange::progress() const {
  if (!head_.has_value()) return {};
  return {.height = target(),
          .chunks = stored_,
          .bytes = fetched_bytes_,
          .bytes_total = size_bytes_,
          .sources = sources_.size(),
          .is_staged = phase_ == Phase::staged};
}

}  // namespace baolian::node
