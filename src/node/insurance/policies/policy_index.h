/// Finds and counts this insurer's policies without reading all of them.
///
/// The rows follow from the chain and from the attestor's answers. A reader first calls
/// ClaimIndex::wait(), and checks each policy that it finds against the state.
///
/// Threads:     safe for concurrent use.
/// Persistence: without syncs, as ClaimIndex. A policy's keys and its count change in one commit.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "contracts/policies/state.h"
#include "core/mutex.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// In place of the phase `active`, for a policy whose cover was ended early.
inline constexpr contracts::PolicyPhase kEndedEarly{0};
contracts::PolicyPhase listed_phase(const contracts::PolicyState& policy);

struct ConsentPeriod {
  TimeMs from;
  TimeMs to;

  FIELDS(ConsentPeriod){FIELD(from, "0: it has begun"), FIELD(to, "its end")};
};

/// What the counts tell apart about a policy. Time alone does not change it.
struct EnrolmentFacts {
  std::uint32_t day = 0;
  bool is_attested = false;
  bool is_revoked = false;
  TimeMs consent_to{};
  std::string answer{};
  std::vector<ConsentPeriod> confirmed{};

  /// "confirmed", or why no consent has effect.
  std::string consent_state(TimeMs now) const;

  FIELDS(EnrolmentFacts){
      FIELD(day, "of the enrolment"),
      FIELD(is_attested, "its own consent"),
      FIELD(is_revoked, "its own consent"),
      FIELD(consent_to, "the end of its own consent"),
      FIELD(answer, at_most(64), "why the attestor did not confirm it"),
      FIELD(confirmed, at_most(UINT32_MAX), "when a consent has effect"),
  };
};
EnrolmentFacts enrolment_facts(const Services& services, const PolicyId& id,
                               const contracts::PolicyState& policy);

struct EnrolmentCount {
  Version<1> version{};
  EnrolmentFacts facts{};
  std::uint64_t policies = 0;

  FIELDS(EnrolmentCount){FIELD(facts, "that the policies share"), FIELD(policies, "at least 1")};
};

class PolicyIndex {
 public:
  /// `services` must outlive this object.
  explicit PolicyIndex(const Services& services) : services_(services) {}

  /// Reads all policies of the chain, if this institution is an insurer.
  void rebuild();
  void on_event(const ledger::Event& event, const ledger::OperationLeaf& leaf);
  /// After their rows in kAttestorAnswers have changed.
  void update(std::span<const PolicyId> ids);

  /// The next policies after `after`, ascending. `product`: zeros for all.
  Result<std::vector<PolicyId>> list(const ProductId& product,
                                     std::optional<contracts::PolicyPhase> phase,
                                     const PolicyId& after, std::size_t limit) const;
  /// The next policies whose own consent an attestor can still confirm. Those of one block follow
  /// each other.
  Result<std::vector<PolicyId>> unconfirmed(const std::optional<PolicyId>& after,
                                            std::size_t limit) const;
  /// The next counts of a product, by random ids.
  Result<std::vector<std::pair<Hash, EnrolmentCount>>> counts(const ProductId& product,
                                                              const Hash& after,
                                                              std::size_t limit) const;

 private:
  const Services& services_;
  Mutex mutex_;  ///< from reading a count until it is written
};

}  // namespace baolian::node
