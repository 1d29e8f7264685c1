/// The consents of a person that ever had an effect.
///
/// Any institution can add any number of consents without an attestor. They have no effect, but
/// consents_of() reads each of them. A part that looks at a person's consents again and again reads
/// them here: once all of them, then only what the log of the person's consents has got since.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <set>
#include <vector>

#include "contracts/consent/state.h"
#include "ledger/chain/chain.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class AttestedConsents {
 public:
  /// Does not own the chain.
  explicit AttestedConsents(const ledger::Chain& chain) : chain_(chain) {}

  /// Their present state, in the order in which they were given.
  std::vector<contracts::ConsentState> of(const contracts::SubjectId& subject);

 private:
  struct Known {
    std::uint64_t entries = 0;  ///< of the log that were read
    std::set<ConsentId> consents;
    std::size_t consents_max = 0;  ///< above it, read_all() applies the limit of each attestor
  };
  void read_all(const contracts::SubjectId& subject, Known& known) const;
  bool read_new(const ledger::LogId& log, std::uint64_t count, Known& known) const;

  /// Persons and their consents; about 100 MB.
  static constexpr std::size_t kRowsMax = 1'000'000;

  const ledger::Chain& chain_;
  std::mutex mutex_;
  std::map<contracts::SubjectId, Known> persons_;
  std::size_t consents_ = 0;  ///< of all persons_
};

}  // namespace baolian::node
