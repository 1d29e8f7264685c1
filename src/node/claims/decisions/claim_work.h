/// Knows when each claim is to be looked at, which of its steps are being done, and how long those
/// that failed pause.
///
/// The pause doubles with each attempt. It ends early when the node that the step needs is back.
///
/// Threads:     safe for concurrent use.
/// Persistence: none. ClaimIndex names the claims with open steps, and a start tries each at once.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "claims/next_steps.h"
#include "core/mutex.h"
#include "core/result.h"
#include "node/runtime/scheduling/schedule.h"

namespace baolian::node {

struct StepId {
  ClaimId claim;
  claims::StepKind kind;
  std::uint16_t number = 0;
};

/// Why a claim is not decided yet, as text for persons.
struct AdjudicationNote {
  claims::StepKind of{claims::StepKind::decide};
  std::uint32_t attempts = 0;
  std::string reason;  ///< no personal data
};

class ClaimWork {
 public:
  /// As Readiness::since().
  using ReadySince = std::function<std::optional<TimeMs>(const InstitutionId&)>;
  /// `on_due` wakes the thread that calls take_due().
  ClaimWork(std::function<TimeMs()> clock, ReadySince ready_since, std::function<void()> on_due)
      : clock_(std::move(clock)),
        ready_since_(std::move(ready_since)),
        on_due_(std::move(on_due)) {}

  /// Something changed that no event shows.
  void look_at(const ClaimId& claim) {
    looks_.add(claim, TimeMs{1});
    on_due_();
  }
  /// The same, before all other looks: a bulk can make thousands of claims due.
  void look_first(const ClaimId& claim) { looks_.add(claim, TimeMs{0}); }
  /// For thousands of claims at once. Their steps would overload a node that was away for days, and
  /// its grants would expire.
  void look_in_turn(const InstitutionId& institution, const ClaimId& claim);
  /// Makes the claims due that wait for nodes which are back.
  void wake();
  std::optional<ClaimId> take_due() { return looks_.take_due(clock_()); }

  /// Takes the result of next_steps(), and returns the steps that begin now. Each needs an end().
  std::vector<claims::Step> plan(const ClaimId& claim, const std::vector<claims::Step>& steps);
  /// An attempt that a person starts. No other one begins until its end().
  void begin(const StepId& step);
  /// If the step is still owed, its next attempt is at `again`; by default after_pause().
  void end(const StepId& step, const Result<void>& result,
           std::optional<TimeMs> again = std::nullopt);
  /// The end of the pause that follows the present attempt.
  TimeMs after_pause(const StepId& step) const;

  std::optional<AdjudicationNote> note_of(const ClaimId& claim) const;
  /// The open steps of this kind, of all claims.
  std::size_t count(claims::StepKind kind) const;

 private:
  using Key = std::pair<claims::StepKind, std::uint16_t>;
  struct Attempts {
    std::uint32_t count = 0;
    std::uint32_t running = 0;
    TimeMs ended;
    TimeMs again;
    std::optional<TimeMs> ready_since;  ///< of the node that it needs, when the last one began
    std::string reason;                 ///< why the last one failed
  };
  /// The claims that wait for a node.
  struct Awaited {
    std::optional<TimeMs> ready_since;  ///< when the first of them began to wait
    std::set<ClaimId> claims;
  };

  Attempts& attempts_of(const StepId& step) REQUIRES(mutex_);
  bool is_due(const ClaimId& claim, const claims::Step& step, TimeMs now) REQUIRES(mutex_);
  void forget_others(const ClaimId& claim, const std::vector<claims::Step>& steps) REQUIRES(mutex_);
  void note(const StepId& step, Attempts& attempts, std::string reason) REQUIRES(mutex_);
  TimeMs next_turn(const InstitutionId& institution) REQUIRES(mutex_);

  const std::function<TimeMs()> clock_;
  const ReadySince ready_since_;
  const std::function<void()> on_due_;
  Schedule<ClaimId> looks_;
  mutable Mutex mutex_;
  std::map<ClaimId, std::map<Key, Attempts>> open_ GUARDED_BY(mutex_);
  std::map<claims::StepKind, std::size_t> counts_ GUARDED_BY(mutex_);
  std::map<InstitutionId, Awaited> awaited_ GUARDED_BY(mutex_);
  std::map<InstitutionId, TimeMs> turns_ GUARDED_BY(mutex_);  ///< the last one that was given
  TimeMs woken_at_ GUARDED_BY(mutex_);
  std::map<ClaimId, AdjudicationNote> notes_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node
