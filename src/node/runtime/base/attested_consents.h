/// The consents of a person that ever had an effect.
///
/// Any institution can add any number of consents without an attestor. They have no effect, but
/// for_each_consent() reads each of them. A part that looks at a person's consents again and again
/// reads them here: once all of them, then only what the log of the person's consents gets.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "contracts/consent/state.h"
#include "ledger/chain/chain.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class AttestedConsents {
 public:
  /// Does not own the chain.
  explicit AttestedConsents(const ledger::Chain& chain) : chain_(chain) {}

  /// Visits their present states, in the order in which they were given. It leaves none out: an
  /// insurer can have the bureau attest any number for a person of an agreed list.
  void for_each(const contracts::SubjectId& subject,
                const std::function<void(const contracts::ConsentState&)>& visit);

 private:
  struct Known {
    std::uint64_t entries = 0;                        ///< of the log that were read
    std::set<std::pair<TimeMs, ConsentId>> consents;  ///< with the time when each was given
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
