/// The parties to a claim: a hospital that reports, releases and countersigns; insurers that enrol,
/// read, decide, pay and explain; and a bureau whose agent sweeps deadlines. They know only
/// certified operations and messages from each other. On some bills they follow a ClaimStrategy.
///
/// The transport of the sealed payload is not simulated: the reader has it as soon as the release
/// is certified.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "claims/decision_sums.h"
#include "claims/next_steps.h"
#include "contracts/consent/state.h"
#include "contracts/events.h"
#include "sim/claims/claim_wire.h"

namespace baolian::sim {

/// An insurer's request for a countersignature, with the openings of the payouts.
struct SignatureRequest {
  std::uint64_t serial = 0;  ///< of the attempt; the answer repeats it
  InstitutionId insurer;
  contracts::ClaimsDecide content;
  std::vector<Opening> payouts;  ///< one per line
};

class Hospital {
 public:
  Hospital(ClaimScene& scene, CommitmentOpenings book, Prng prng);

  void step();
  bool idle() const;

  /// Calls `answer` with the cosignature, or without one to refuse. May also not call it at all.
  using Answer = std::function<void(std::uint64_t serial, std::optional<ledger::Cosignature>)>;
  void on_signature_request(const SignatureRequest& request, const Answer& answer);
  /// Calls `answer` if the hospital knows the opening of the balance.
  void on_balance_request(const GroupElement& balance,
                          const std::function<void(const Opening&)>& answer);
  /// The openings of a decision that was made without this hospital, one per line.
  void on_openings(const contracts::ClaimsDecide& content, const std::vector<Opening>& payouts);

 private:
  void report_due_bills();
  void release(const contracts::Granted& granted, const Bill& bill);
  void read(const Certified& entry);
  /// The remaining balances of these lines; nullopt if a line does not open or pays too much.
  std::optional<std::vector<Opening>> remainders(const contracts::ClaimsDecide& content,
                                                 const std::vector<Opening>& payouts) const;

  ClaimScene& scene_;
  const Seat& seat_;
  CommitmentOpenings book_;
  ClaimWire wire_;
  std::size_t read_ = 0;
  std::vector<bool> reported_;
  std::map<ClaimId, Bill*> claims_;
  std::map<ClaimId, std::size_t> insurer_of_;
  std::map<RecordId, Bill*> payloads_;
  std::set<ClaimId> late_;  ///< claims with a late countersignature in progress
};

/// A decision in progress.
struct Attempt {
  std::uint64_t serial = 0;
  contracts::ClaimsDecide content;
  std::vector<Opening> payouts;  ///< as shown to the hospital, one per line
  std::optional<ledger::Cosignature> signature;
  std::uint64_t asked = 0;
  Tick ask_at;
};

/// State of an insurer's work on one claim.
struct ClaimWork {
  ClaimId claim;
  Bill* bill = nullptr;
  PolicyId policy;
  std::optional<claims::StepKind> step;  ///< as next_steps() named it last; none: all is done
  std::optional<std::size_t> read_at;    ///< the number of certified operations then
  std::uint16_t sent = 0;                ///< transactions without an outcome
  bool is_parked = false;                ///< deliberately inactive
  std::optional<TimeMs> wakes;           ///< when it continues nevertheless
  bool has_acted = false;                ///< the forbidden act was done and its outcome is known
  std::uint16_t number = 1;              ///< of the next decision
  std::uint16_t refusals = 0;  ///< honest attempts refused because another decision came first
  GrantId grant;
  TimeMs grant_expires;
  bool is_released = false;
  TimeMs opened_at;
  Tick query_at;
  std::optional<Attempt> attempt;  ///< in progress, or the one that the chain took
  std::optional<Attempt> lost;     ///< an attempt whose answer was delayed
  std::uint16_t twins_applied = 0;
};

class Insurer {
 public:
  Insurer(ClaimScene& scene, Hospital& hospital, std::size_t index, Prng prng);

  void start();
  void step();
  /// True if it can do nothing until another party acts or time leaps.
  bool idle() const;
  /// Describes the current work for people.
  std::string busy_text() const;
  /// The earliest wall-clock time at which a parked claim continues.
  std::optional<TimeMs> wakes() const;

  const InsurerBook& book() const { return book_; }

 private:
  bool plays(const ClaimWork& work, ClaimStrategy strategy) const {
    return work.bill->plays(strategy, index_);
  }
  bool acts(const ClaimWork& work, ClaimStrategy strategy) const {
    return plays(work, strategy) && !work.has_acted;
  }
  /// The hospital ignores the other insurer, and this one has not yet met the frozen invoice.
  bool probes_freeze(const ClaimWork& work) const {
    return work.bill->strategy == ClaimStrategy::silent_hospital && work.bill->culprit != index_ &&
           !work.bill->probed;
  }
  /// Returns true if the claim plays this strategy, and so is parked now.
  bool park(ClaimWork& work, ClaimStrategy strategy);
  bool waits_for_freeze(const ClaimWork& work) const;

  void read(const Certified& entry);
  void file(const contracts::Filed& filed);
  bool find_step(ClaimWork& work);
  void advance(ClaimWork& work);
  /// Nothing else is done for the claim until `done` has run.
  template <typename Content>
  void submit(ClaimWork& work, const Content& content, ClaimWire::Done done,
              std::vector<ledger::Cosignature> cosignatures = {}) {
    ++work.sent;
    const auto end = [&work, done = std::move(done)](const Certified& entry) {
      --work.sent;
      done(entry);
    };
    wire_.submit(content, end, std::move(cosignatures));
  }
  void request(ClaimWork& work);
  void receive(ClaimWork& work);
  void open(ClaimWork& work);
  void pay_too_early(ClaimWork& work);

  // claim_decides.cpp
  bool may_decide(const ClaimWork& work) const;
  bool prepare(ClaimWork& work);
  /// Openings of the current balances; nullopt if one is not available yet.
  std::optional<std::vector<Opening>> balances(ClaimWork& work, const ledger::StateReader& state);
  std::optional<contracts::Accumulators> accumulators(const ledger::StateReader& state,
                                                      claims::SumsBefore& before) const;
  void fill(ClaimWork& work, const contracts::Decision& decision, const claims::SumsBefore& before,
            Attempt& attempt);
  void distort(ClaimWork& work, Attempt& attempt);
  void ask(ClaimWork& work);
  void on_answer(const ClaimId& claim, std::uint64_t serial,
                 const std::optional<ledger::Cosignature>& signature);
  void hold_or_decide(ClaimWork& work);
  bool barrier_is_open(ClaimWork& work);
  void decide(ClaimWork& work);
  void decide_twice(ClaimWork& work);
  void decide_alone(ClaimWork& work);
  void submit_decision(ClaimWork& work, const Attempt& attempt, ClaimWire::Done done);
  /// Handles the outcome of a forbidden act, which must be refused with `expected`. Afterwards the
  /// claim continues honestly.
  void on_forbidden(ClaimWork& work, ClaimStrategy strategy, contracts::Code expected,
                    const Certified& entry);
  void on_decided(ClaimWork& work, const Certified& entry);
  void on_twin(ClaimWork& work, const Attempt& attempt, const Certified& entry);
  void accept(ClaimWork& work);
  void replay(ClaimWork& work);
  void send_openings(ClaimWork& work);

  // claim_insurer.cpp
  void pay(ClaimWork& work);
  void pay_twice(ClaimWork& work);
  void explain(ClaimWork& work);
  contracts::ClaimsPay payment(const ClaimWork& work);

  ClaimScene& scene_;
  Hospital& hospital_;
  const std::size_t index_;
  const Insurance& own_;
  Prng prng_;
  ClaimWire wire_;
  InsurerBook book_;
  std::size_t read_ = 0;
  std::uint64_t next_serial_ = 1;
  std::map<ClaimId, ClaimWork> works_;
  std::map<GroupElement, Opening> told_;             ///< balances that the hospital opened
  std::map<PolicyId, Commitment> old_accumulators_;  ///< an earlier one
};

/// The bureau's attestor. It confirms the consents of enrolled persons who agreed, and no others.
/// It uses the same decision function as production nodes.
class Attestor {
 public:
  Attestor(ClaimScene& scene, Prng prng)
      : scene_(scene), prng_(prng), wire_(scene, scene.world.bureau.attestor, prng_.fork(1)) {}
  void step();
  bool idle() const { return wire_.idle() && waiting_.empty(); }

 private:
  /// Returns true if the state of a running node already has these consents.
  bool confirm(const contracts::PoliciesEnrol& enrolment);
  bool may_confirm(const contracts::ConsentState& consent, const ledger::StateReader& state) const;

  ClaimScene& scene_;
  Prng prng_;
  ClaimWire wire_;
  std::size_t read_ = 0;
  std::vector<contracts::PoliciesEnrol> waiting_;
};

/// The bureau's agent, which reports missed deadlines.
class Sweeper {
 public:
  Sweeper(ClaimScene& scene, Prng prng)
      : scene_(scene), prng_(prng), wire_(scene, scene.world.bureau.agent, prng_.fork(1)) {}
  void begin();
  void step() { wire_.step(); }
  bool idle() const { return wire_.idle(); }

 private:
  void sweep(TimeMs up_to, bool again);

  ClaimScene& scene_;
  Prng prng_;
  ClaimWire wire_;
};

}  // namespace baolian::sim
