/// The insurer's letters to persons.
///
/// Invariants:  (1) a letter is durable before it is shown or sent  (2) a handover and its request
///              id are durable before the chain is informed.
/// Threads:     safe for concurrent use.
/// Persistence: rows of the local store.
#pragma once

#include <functional>
#include <mutex>
#include <string>
#include <vector>

#include "core/ids.h"
#include "core/result.h"
#include "node/runtime/store/letter.h"

namespace baolian::node {

class LocalStore;

class LetterStore {
 public:
  /// The part of a letter that lists may show.
  struct Waiting {
    Hash decision;
    ClaimId claim;
    std::uint16_t number = 0;
    std::string person;  ///< masked
    TimeMs due;
    bool asks_for_papers = false;
  };

  explicit LetterStore(const LocalStore& store) : store_(store) {}

  /// Stores or replaces a letter durably.
  void keep(const Hash& decision, const Letter& letter);
  /// Stores a letter as handed over. Does nothing if it already is.
  void give(const Hash& decision, const Letter& letter);
  /// Removes a request for papers that its claim does not need.
  void drop(const Hash& decision, const Letter& letter);
  /// Finds a letter that waits or was handed over. Returns: Errc::not_found; the errors of
  /// LocalStore::get().
  Result<Letter> find(const Hash& decision) const;
  bool is_waiting(const Hash& decision) const;
  bool is_given(const Hash& decision) const;
  /// The decisions of at most `limit` letters that wait, in ascending order after `after`. Returns:
  /// the errors of LocalStore::keys().
  Result<std::vector<Hash>> decisions_waiting(const Hash& after, std::size_t limit) const;
  /// The same letters as lists show them. Returns: the errors of LocalStore::get().
  Result<std::vector<Waiting>> waiting(const Hash& after, std::size_t limit) const;
  /// Those of the wanted claims that have a letter that waits. Returns: the errors of
  /// LocalStore::keys().
  Result<std::vector<ClaimId>> claims_waiting(
      const std::function<bool(const ClaimId&)>& is_wanted) const;

 private:
  const LocalStore& store_;
  mutable std::mutex mutex_;
};

}  // namespace baolian::node
