/// The controller of claims. A claim can have several open steps, so this knows which of them are
/// being done, and how long those that failed pause.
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
#include "node/runtime/scheduling/controller.h"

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
  ClaimWork(Reconciler& reconciler, ReadySince ready_since);

  /// Both run on the event loop.
  struct Handlers {
    std::function<void()> scan;                   ///< begins a round over all claims
    std::function<void(const ClaimId&)> advance;  ///< calls plan(), and performs its steps
  };
  /// Requires: the node has not started.
  void set_handlers(Handlers handlers) { handlers_ = std::move(handlers); }

  /// Something changed that no event shows.
  void enqueue(const ClaimId& claim) { claims_.enqueue_at(claim, TimeMs{1}); }
  /// The same, before all others: a bulk can make thousands of claims due.
  void enqueue_first(const ClaimId& claim) { claims_.enqueue_at(claim, TimeMs{0}); }
  /// For thousands of claims at once. Their steps would overload a node that was away for days, and
  /// its grants would expire.
  void enqueue_paced(const InstitutionId& institution, const ClaimId& claim);

  /// Takes the result of next_steps(), and returns the steps that begin now. Each needs an end().
  std::vector<claims::Step> plan(const ClaimId& claim, const std::vector<claims::Step>& steps);
  /// True once for each time that plan() returned the step. A controller may run a key more often.
  bool take_planned(const StepId& step);
  bool is_running(const StepId& step) const;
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
    std::uint32_t failures = 0;  ///< in a row
    std::uint32_t version = 0;   ///< of the step that they were for
    TimeMs ended;
    TimeMs again;
    std::optional<TimeMs> ready_since;  ///< of the node that it needs, when the last one began
    std::string reason;                 ///< why the last one did not finish the step
    bool is_planned = false;
    bool needs_node = false;
    bool is_peer_away = false;

    bool is_stuck() const { return is_peer_away || !reason.empty(); }
  };
  /// The claims that wait for a node.
  struct Awaited {
    std::optional<TimeMs> ready_since;  ///< when the first of them began to wait
    std::set<ClaimId> claims;
  };

  Next reconcile(const ClaimId& claim);
  Next resume(const InstitutionId& institution);
  Attempts& attempts_of(const StepId& step) REQUIRES(mutex_);
  bool is_due(const ClaimId& claim, const claims::Step& step, TimeMs now) REQUIRES(mutex_);
  void forget_others(const ClaimId& claim, const std::vector<claims::Step>& steps) REQUIRES(mutex_);
  void note(const StepId& step, Attempts& attempts, std::string reason) REQUIRES(mutex_);
  TimeMs next_turn(const InstitutionId& institution) REQUIRES(mutex_);

  const Reconciler& reconciler_;
  const ReadySince ready_since_;
  Handlers handlers_;
  mutable Mutex mutex_;
  std::map<ClaimId, std::map<Key, Attempts>> open_ GUARDED_BY(mutex_);
  std::map<claims::StepKind, std::size_t> counts_ GUARDED_BY(mutex_);
  std::map<InstitutionId, Awaited> awaited_ GUARDED_BY(mutex_);
  std::map<InstitutionId, TimeMs> turns_ GUARDED_BY(mutex_);  ///< the last one that was given
  TimeMs paced_at_ GUARDED_BY(mutex_);
  std::map<ClaimId, AdjudicationNote> notes_ GUARDED_BY(mutex_);
  Controller<ClaimId> claims_;
  Controller<InstitutionId> peers_;  ///< those of awaited_
};

}  // namespace baolian::node
