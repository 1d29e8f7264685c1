/// Rounds in which the parties to claims act on simulated nodes: first with faults, then without.
/// Wall-clock time leaps between the rounds.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/claims/claims_simulation.h"

namespace baolian::sim {

inline constexpr std::uint64_t kLeapDayMs = 86'400'000;

/// Conditions drawn from the seed.
struct Weather {
  NetworkFaults network;
  PartyChannel::Faults channel;
  std::uint64_t partition_every_ms = 0;  ///< 0 = never
  std::uint64_t crash_every_ms = 0;      ///< 0 = never
  std::uint64_t down_ms_max = 0;
  std::vector<NodeOptions> nodes;
};

struct AuditReport {
  std::optional<std::string> violation;  ///< the first one
  std::uint64_t claims = 0;
  std::uint64_t decisions = 0;
  std::uint64_t paid_minor = 0;
  std::uint64_t refused = 0;
};

class PartyRun {
 public:
  explicit PartyRun(const ClaimsConfig& config);

  /// Starts the nodes. Ownership: the scene must outlive the rounds.
  void start(ClaimScene& scene);
  /// From now on the party gets a step every few milliseconds. `work` describes what keeps it busy.
  template <typename Party>
  void add(std::string name, Party& party, std::function<std::string()> work = {}) {
    parties_.push_back({std::move(name), [&party] { party.step(); },
                        [&party] { return party.idle(); }, std::move(work)});
    step_party(parties_.size() - 1);
  }
  /// A phase with faults, and one without until all possible work has ended.
  void play_round();
  void run_to_rest(const std::string& what);
  /// Requires: the network is at rest.
  void leap(std::uint64_t ms);
  bool has_failed() const { return stage.checker.first_violation().has_value(); }
  /// Calls `audit` unless the run has failed already.
  ClaimsReport report(const std::function<AuditReport()>& audit);

  Prng prng;
  const ClaimWorld world;
  Stage stage;

 private:
  struct Player {
    std::string name;
    std::function<void()> step;
    std::function<bool()> idle;
    std::function<std::string()> work;
  };

  void run_until(Tick end, const std::function<bool()>& done);
  void step_party(std::size_t party);
  bool is_at_rest() const;
  std::string nodes_text() const;
  void begin_faults();
  void crash_one(std::uint64_t round);
  void partition(std::uint64_t round);
  void heal();

  const ClaimsConfig config_;
  const Weather weather_;
  ClaimScene* scene_ = nullptr;
  std::vector<Player> parties_;
  std::uint64_t leapt_ms_ = 0;
  std::uint64_t round_ = 0;
  bool healing_ = false;
};

}  // namespace baolian::sim
