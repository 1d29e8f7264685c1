/// Finds claims without reading all of them: for lists, and for the open work at a start.
///
///   TRY(index.wait());
///   TRY(store.find_key(kClaimsOfPolicies, {policy, {}}, visit));
///
/// The tables follow from the chain and from the other rows of the local store. A key says where to
/// look; the reader checks it against the chain's state.
///
/// Threads:     the waits on any thread; the rest on the event loop.
/// Persistence: without syncs. kIndexedUpTo is written after the rows that it covers, and a crash
///              loses only the last writes.
#pragma once

#include <atomic>
#include <chrono>
#include <vector>

#include "claims/next_steps.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/progress.h"

namespace baolian::node {

/// The rows that a claim has in the indexes.
struct IndexKeys {
  Version<1> version;
  std::vector<Bytes> keys;  ///< ascending

  FIELDS(IndexKeys){FIELD(keys, list_of_bytes(256, 128), "with their table")};
};

/// In place of a phase in kClaimsByTime.
inline constexpr contracts::ClaimPhase kAnyPhase{0};

/// Whether this institution may see the claim: its parties, regulators and bureaus.
bool may_see(const Services& services, const contracts::ClaimState& claim);

class ClaimIndex {
 public:
  static constexpr auto kBuildingMax = std::chrono::seconds(10);

  explicit ClaimIndex(const Services& services) : services_(services) {}

  void update(const claims::ClaimRows& rows, const std::vector<claims::Step>& steps) const;

  /// `cursor`: the events after this block will be read. If the stored rows do not reach it, the
  /// index is not complete before complete() is called. Returns the last block whose events the
  /// indexes may lack then.
  std::optional<Height> open(Height cursor);
  bool is_complete() const;
  /// update() was called for each claim since open().
  void complete();
  /// update() was called for the events of all blocks up to this one.
  void reach(Height height);
  /// Stores that height.
  void save() const;
  /// index_records() was called for the events of all blocks up to this one.
  void reach_records(Height height);

  /// Waits a moment until the index has the newest block. Returns: Errc::busy while it is not
  /// complete.
  Result<void> wait() const;
  /// For checks and complete lists: waits until the index of records has the newest certified
  /// block. Returns: Errc::busy if that takes long.
  Result<void> wait_for_records(std::chrono::milliseconds timeout = kBuildingMax) const;
  /// Ends all waits, also later ones.
  void end_waiting() { progress_.close(); }

 private:
  const Services& services_;
  Progress progress_;
  std::atomic<bool> is_complete_{false};
  std::atomic<Height> reached_{Height{}};
  std::atomic<Height> records_reached_{Height{}};
};

}  // namespace baolian::node
