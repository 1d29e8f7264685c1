/// Files the claims of a hospital's stays. Finds the insurers with which a stay can be filed, and
/// files stays later if policy or consent did not exist when they were reported, or if this node
/// lacked the insurer's pseudonym key. Invites persons whose consent is missing.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "contracts/events.h"
#include "ledger/transaction.h"
#include "node/claims/common/bill_consent.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/claims/hospital/discharges/visit_cover.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/persons/pseudonyms/person.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {

/// For the report of a stay with Fileable::own_policies.
inline constexpr const char* kOwnPolicyNote =
    "this institution is also the person's insurer, and cannot countersign its own decision; no "
    "claim was filed under that policy, and its adjusters have a case";

/// For UnfiledEncounters.
std::vector<contracts::SubjectId> subjects_of_stay(const Services& services,
                                                   const UnfiledEncounter& stay);

/// Whether a consent that serves the policy has effect and lets its insurer read bills. Only then
/// may the premium be debited. `for_all_stays`: a consent for one stay does not count.
bool has_confirmed_consent(const Services& services, const PolicyId& id,
                           bool for_all_stays = false);
/// Calls `visit` with the consents that has_confirmed_consent() looks at, until it returns true.
bool find_serving_consent(const ledger::StateReader& state, const PolicyId& id,
                          const contracts::PolicyState& policy, bool for_all_stays,
                          const std::function<bool(const contracts::ConsentState&)>& visit);

/// A policy that covers a day of a stay.
struct CoveringPolicy {
  PolicyId id;
  contracts::PolicyState policy;
  bool has_consent = false;  ///< with which its claim would be filed
  bool may_program_read = false;
};
/// By the rules of ClaimFiler::find(), but also those that have a claim for the stay.
std::vector<CoveringPolicy> covering_policies(const Services& services,
                                              const UnfiledEncounter& stay);
/// Those that would cover a day of the stay if their premium were paid.
std::vector<PolicyId> pending_policies(const Services& services, const UnfiledEncounter& stay);

class ClaimFiler {
 public:
  /// All arguments outlive this object. Writes missing pseudonym keys into the log.
  ClaimFiler(const Services& services, UnfiledEncounters& stays, const ClaimantIndex& claimants,
             NotificationOutbox& notices, VisitCovers visits);

  /// Names of the insurers whose pseudonym key this node has not received. Claims with them cannot
  /// be filed before it has the key and is restarted. Empty if there are none.
  const std::string& insurers_without_key() const { return insurers_without_key_; }

  /// The claims of a stay that can be filed now.
  struct Fileable {
    /// For the policies without a claim for the stay that a consent serves. After the person
    /// withdrew a claim, only a later consent for this one stay counts.
    std::vector<contracts::Filing> filings;
    std::size_t policies = 0;    ///< of all insurers, that cover the stay and have no claim for it
    bool lacks_consent = false;  ///< for one of them; false if the person withdrew that claim
    /// Insurers with such a policy that are suspended or removed: their staff could not decide.
    std::vector<InstitutionId> gone;
    bool lacks_secrets = false;   ///< the evaluators have not answered about each insurer yet
    bool awaits_premium = false;  ///< a further policy may still cover the stay
    /// With a consent, but of this very institution. Nobody could countersign their claims.
    std::vector<PolicyId> own_policies{};
    friend bool operator==(const Fileable&, const Fileable&) = default;
  };
  Fileable find(const UnfiledEncounter& stay) const;
  VisitCover cover_of_visit(const UnfiledEncounter& visit) const;
  Result<contracts::Disclosure> disclose(const UnfiledEncounter& stay) const;
  /// Operations that register those records of the disclosure which the chain does not have yet.
  std::vector<ledger::Operation> registrations(const UnfiledEncounter& stay) const;

  /// Files the claims of a reported stay that can be filed. Removes the stay once every policy has
  /// its claim or the report has lapsed. Threads: any.
  void look_at(const UnfiledEncounter& stay);

  // On the event loop.
  /// Processes an event of a certified block: looks at the stays of persons whose policies or
  /// consents it changed, and invites the person of a reported stay if a consent is missing.
  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);

 private:
  /// A refusal by the chain. The same claims are not filed again before `until`.
  struct Refusal {
    Fileable of;
    TimeMs until;
  };
  Fileable find_for(const Person& person, const UnfiledEncounter& stay) const;
  KeyPage<Commitment> scan(const std::optional<Commitment>& after) const;
  Next reconcile(const Commitment& list);
  Next check_filed();
  Next forget_lapsed();
  bool is_of_other_person(const UnfiledEncounter& stay) const;
  void open_own_case(const UnfiledEncounter& stay, const Fileable& fileable) const;
  void forget(const UnfiledEncounter& stay);
  void put_aside(const UnfiledEncounter& stay, TimeMs lapses_at);
  void bring_back(const ledger::Event& event);
  void invite(const contracts::Reported& event);
  bool begin(const Commitment& list, const Fileable& fileable);
  void end(const UnfiledEncounter& stay, const Fileable& fileable,
           const Result<std::vector<OperationOutcome>>& outcomes);

  const Services& services_;
  UnfiledEncounters& stays_;
  const ClaimantIndex& claimants_;
  NotificationOutbox& notices_;
  const VisitCovers visits_;
  std::string insurers_without_key_;  // separated by commas
  bool has_new_policies_ = false;     ///< since the round of check_filed() began
  std::optional<UnfiledEncounters::FiledKey> filed_turn_;  ///< nullopt between two rounds
  std::mutex mutex_;  // guards the members below, both by UnfiledEncounter::list()
  std::set<Commitment> under_way_;
  std::map<Commitment, Refusal> refused_;
  Controller<Commitment> filings_;  ///< by UnfiledEncounter::list()
  Task filed_;
  Task lapsed_;
};

}  // namespace baolian::node
