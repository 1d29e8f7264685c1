/// The office of a region: takes the messages of hospitals on other chains, and runs its counter
/// for them (docs/spec/regions.md). Each node has one; without `region_office` it refuses all.
///
/// Threads: safe for concurrent use.
#pragma once

#include <memory>
#include <optional>

#include "node/regions/protocol/directory.h"

namespace baolian::node {
class Counter;
class LetterCounter;
class ReportedStays;
struct OpenRoute;
struct Previewer;
}  // namespace baolian::node

namespace baolian::node::regions {

/// Returns: Errc::config_invalid if `region_office` is set, and the institution cannot be one.
Result<void> check_office_option(const Services& services);

class Office {
 public:
  /// All arguments but `previews` outlive this object.
  Office(const DirectoryInForce& directory, const Previewer& previews, Counter& counter,
         const ReportedStays& reported, LetterCounter& letters);
  ~Office();

  /// POST /v1/regions/messages. Call it once, before the API starts. `fingerprint`: of the API's
  /// certificate.
  OpenRoute open(const Hash& fingerprint);

  /// What the bureaus of other regions put into their directories; nullopt if this node is no
  /// office. Code and name are those in the own directory, or else the institution's region and the
  /// chain's name. The address is `api_listen`, which an operator behind a firewall must replace.
  std::optional<Region> own_entry() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baolian::node::regions
