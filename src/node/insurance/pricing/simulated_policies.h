/// The policies that one person or family would have under a design, and what they pay.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "contracts/adjudication/decision.h"
#include "node/insurance/pricing/bill.h"
#include "node/insurance/pricing/plan.h"

namespace baolian::node::pricing {

/// One person's policy year.
struct SimulatedPolicy {
  contracts::PolicyFacts days;
  std::optional<unsigned> age;                ///< on its first day
  std::optional<std::uint8_t> premium_class;  ///< none fits: the person is not insured
  contracts::Accumulators accepted;           ///< if adjusters accept all their bills
  /// If they decline all. None: no bill has waited for them, so it is `accepted`.
  std::optional<contracts::Accumulators> declined;
};

struct BillCounts {
  std::uint64_t adjuster = 0;
  std::uint64_t uninsured = 0;
  std::uint64_t waiting = 0;
  std::map<contracts::ReasonCode, std::uint64_t> reasons;  ///< of the adjusters' bills
  std::set<contracts::BillFact> missing_facts;
};

/// Threads: decide() may run on several at once.
class PolicySimulator {
 public:
  explicit PolicySimulator(const Design& design);

  /// `payloads` are those of the `bills` of one person or family. The diagnoses of a table get a
  /// code system.
  std::vector<SimulatedPolicy> decide(std::span<const Bill> bills,
                                      std::span<contracts::ClaimPayload> payloads,
                                      BillCounts& counts) const;

 private:
  SimulatedPolicy new_policy(const contracts::PolicyFacts& days, const Bill& first) const;
  void decide_bill(const Bill& bill, const contracts::ClaimPayload& payload,
                   SimulatedPolicy& policy, BillCounts& counts) const;

  contracts::Product product_;
  std::vector<contracts::ProductClass> classes_;
  std::vector<contracts::UsedList> lists_;
  std::string diagnosis_system_;
};

}  // namespace baolian::node::pricing
