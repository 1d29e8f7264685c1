/// Exchanges snapshots between nodes (RULES.md J2). A node offers its snapshots to peers that are
/// far behind. A node that is behind fetches a snapshot chunk by chunk from all peers that hold it.
/// It trusts none of them: it checks heads from the genesis on, and chunks against the head's
/// state_root.
///
/// Part of the driver: it uses no thread, file, socket or clock, so the simulator runs it too.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "consensus/engine.h"
#include "core/part_reader.h"
#include "crypto/signing.h"
#include "ledger/chain/snapshot_installer.h"
#include "ledger/files/snapshot_files.h"
#include "ledger/genesis.h"
#include "replica/ports.h"
#include "replica/snapshot_messages.h"
#include "replica/snapshot_progress.h"

namespace baolian::node {

/// Access to the snapshots on this node's disk and to the store built from a fetched one. Replies
/// arrive through ReplicaDriver on the core thread, immediately or later, in the order of the
/// calls.
class SnapshotPort {
 public:
  struct Held {
    Height height;
    SharedBytes offer;  ///< canonical SnapshotOffer
  };
  virtual ~SnapshotPort() = default;
  /// The complete snapshot of this height held here; for height 0, the newest.
  virtual std::optional<Held> held(Height height) const = 0;
  /// Reply: on_chunk_read(peer, canonical ChunkPart).
  virtual void read_chunk(ReplicaId peer, const FetchChunk& wanted) = 0;
  /// Begins to install a snapshot or resumes an unfinished installation of the same one. Deletes
  /// what is stored of another snapshot. Reply: on_install_begun(chunks already stored).
  virtual void begin_install(const ledger::SnapshotHead& head) = 0;
  /// Reply: on_chunk_stored(number, result of SnapshotInstaller::add()).
  virtual void store_chunk(std::uint16_t number, Bytes chunk) = 0;
  /// All chunks are stored: makes the new store durable for the next start and restarts the node.
  /// No reply.
  virtual void finish_install() = 0;
};

/// Ownership: owns neither the ports nor genesis and verifier. Threads: the core thread.
class SnapshotExchange {
 public:
  struct Config {
    const ledger::Genesis* genesis = nullptr;
    const crypto::Verifier* verifier = nullptr;
    /// Fetch a snapshot if it is this far above the executed height, or if the blocks in between do
    /// not arrive, because peers have pruned them or never had them.
    std::uint64_t far_heights = 512;
    /// Ask for snapshots at the start and accept any that is above the executed height.
    bool wants_snapshot = false;
  };
  SnapshotExchange(const Config& config, Transport& transport, SnapshotPort& port,
                   std::size_t nodes, ReplicaId self);

  /// The network has a further node, with the next free number.
  void add_peer() { peers_.emplace_back(); }

  void on_tick(Tick now, Height executed);
  /// Handles a frame whose first byte is one of snapshot_messages.h.
  void on_message(ReplicaId from, BytesView bytes);
  /// A peer asks for blocks from this height on.
  void on_blocks_wanted(ReplicaId peer, Height first);

  void on_chunk_read(ReplicaId peer, SharedBytes part);
  void on_install_begun(const ledger::SnapshotInstaller::Chunks& stored);
  void on_chunk_stored(std::uint16_t number, const Result<void>& result);

  /// Returns once what the engine must learn about a transfer that began or was given up.
  std::optional<consensus::TransferInput> take_input();
  SnapshotProgress progress() const;

 private:
  enum class Phase : std::uint8_t { idle, choosing, beginning, fetching, staged };
  enum class ChunkState : std::uint8_t { wanted, fetching, storing, stored };
  /// A snapshot that peers offer.
  struct Candidate {
    ledger::SnapshotHead head;
    std::uint64_t size_bytes = 0;
    std::set<ReplicaId> peers;
  };
  /// A chunk that one peer is sending.
  struct Fetching {
    ReplicaId source = 0;
    Tick asked_at;
    Tick waits_since;  ///< when it was asked for, or when a part arrived that was ahead of it
    PartReader chunk{ledger::kChunkBytesMax, kPartBytesMax};
  };
  /// State of a peer.
  struct Peer {
    std::optional<Tick> offered_at;  ///< when this node last made it an offer
    std::optional<Tick> judged_at;   ///< when this node last checked an offer of the peer
    std::size_t reading = 0;         ///< parts being read for it
    std::size_t misses = 0;          ///< times that it sent no part for too long
    std::size_t late = 0;            ///< times that it was dropped as a source, up to kLateMax
    bool lied = false;
    /// Of the snapshot that is being fetched: whether the peer holds it, by its last offer; and
    /// whether a part of it did not arrive in time.
    std::optional<bool> holds_target;
    bool has_missed = false;
  };

  void on_offer(ReplicaId from, BytesView bytes);
  void on_query(ReplicaId from, BytesView bytes);
  void on_fetch(ReplicaId from, BytesView bytes);
  void on_part(ReplicaId from, BytesView bytes);
  void offer(ReplicaId to, Height height);
  void ask_all(Height height);
  void look_for_one();
  void choose();
  bool is_left_with_late_sources() const;
  void give_up();
  void refuse(ReplicaId from, const std::string& why);
  void fetch_more();
  void ask(std::uint16_t number, Fetching& fetching);
  void drop_source(ReplicaId peer);
  void drop_late();
  void finish_if_whole();
  Height target() const { return head_ ? head_->header.height : Height{}; }
  bool is_worth_it(Height height) const;

  Config config_;
  Transport& transport_;
  SnapshotPort& port_;
  ReplicaId self_;
  Tick now_;
  Height executed_;
  Tick executed_at_;  ///< when executed_ last grew
  std::vector<Peer> peers_;

  Phase phase_ = Phase::idle;
  std::map<Hash, Candidate> candidates_;  ///< by header hash
  Tick choosing_since_;
  std::optional<Tick> asked_all_at_;
  std::optional<Tick> looking_since_;
  std::optional<ledger::SnapshotHead> head_;  ///< the snapshot being fetched
  Hash head_hash_;
  std::uint64_t size_bytes_ = 0;
  std::set<ReplicaId> sources_;
  std::array<ChunkState, ledger::kChunkCount> chunks_{};
  std::size_t stored_ = 0;
  std::uint64_t fetched_bytes_ = 0;
  std::map<std::uint16_t, Fetching> fetching_;
  std::map<std::uint16_t, ReplicaId> storing_;  ///< and the peer that sent the chunk
  Tick moved_at_;                               ///< when the last part arrived
  std::optional<consensus::TransferInput> input_;
};

}  // namespace baolian::node
