/// Stays that were reported and may still be filed with an insurer, because the person had no
/// policy or consent that covers them.
///
/// A hospital may have 100,000 of them, of which a new consent concerns one. They are therefore
/// indexed by the pseudonym that an insurer's policies and consents use on the chain.
///
/// Once all claims of a stay are filed, it is put aside. If a claim is withdrawn or a further
/// policy covers the stay, it comes back until the report lapses.
///
/// Persistence: rows of the local store; only their number is in memory.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <optional>
#include <utility>
#include <vector>

#include "node/runtime/store/local_store.h"
#include "node/runtime/store/stored_bills.h"
#include "vault/storage_keys.h"
#include "vault/subject_keys.h"

namespace baolian::node {

/// A row that cannot be read counts as missing; the store reports that as its problem.
///
/// Threads: safe for concurrent use.
class UnfiledEncounters {
 public:
  /// The pseudonyms of the person of a stay, as far as this node has them.
  using SubjectsOf = std::function<std::vector<contracts::SubjectId>(const UnfiledEncounter&)>;
  /// `store` outlives this object.
  UnfiledEncounters(const LocalStore& store, const vault::StorageKeys& key, SubjectsOf subjects);

  /// The entry is durable with the next commit of the local store.
  void keep(const UnfiledEncounter& stay, Changes with = {});
  void forget(const UnfiledEncounter& stay, Changes with = {});
  /// Moves an entry to the stays whose claims are all filed. bring_back() can restore it until
  /// `lapses_at`.
  void put_aside(const UnfiledEncounter& stay, TimeMs lapses_at);
  /// Restores an entry that was put aside, if there is one. Requires: the `lapses_at` of
  /// put_aside().
  void bring_back(const EncounterId& encounter, TimeMs lapses_at);
  /// Deletes entries that were put aside and have lapsed.
  void forget_lapsed(TimeMs now) const;

  /// The stay of a valid report, also if it was put aside. nullopt if this node has it no more.
  std::optional<UnfiledEncounter> find(const Commitment& list, const EncounterId& encounter,
                                       TimeMs lapses_at) const;
  /// Only a stay that was not put aside.
  std::optional<UnfiledEncounter> waiting(const Commitment& list) const;

  std::size_t size() const { return count_; }
  /// Stays of the person with this pseudonym. If a stay was imported, or kept before this node had
  /// the insurer's key, it is found only after take_turn() has passed it.
  std::vector<UnfiledEncounter> of_subject(const contracts::SubjectId& subject) const;
  /// At most `count` entries after `list`, in ascending order. Zeros: from the first one.
  std::vector<UnfiledEncounter> take_turn(const Commitment& list, std::size_t count) const;
  using FiledKey = std::pair<TimeMs, EncounterId>;
  /// The same for entries that were put aside. Moves `after` on; nullopt is before the first entry
  /// and behind the last.
  std::vector<UnfiledEncounter> take_filed_turn(std::optional<FiledKey>& after,
                                                std::size_t count) const;

 private:
  Hash hash_of(const contracts::SubjectId& subject) const;
  std::vector<Hash> hashes_of_person(const UnfiledEncounter& stay) const;

  const LocalStore& store_;
  /// The chain does not show whose a stay without a claim is, so the keys of the index must not.
  const crypto::Secret index_key_;
  const SubjectsOf subjects_;
  std::mutex mutex_;  // held from the look at a stay's row until it is changed and counted
  std::atomic<std::size_t> count_{0};
};

}  // namespace baolian::node
