/// The personal accounts of a bureau (docs/spec/adapters.md), through its `premium_program`.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "node/runtime/base/services.h"
#include "node/runtime/store/policy_life.h"

namespace baolian::node {

/// Identifies persons: never logged.
struct PremiumOrder {
  PolicyId policy;
  std::string person;
  std::string payer;
  std::uint64_t amount = 0;
  ProductId product;
  std::uint32_t from_day = 0;
  std::uint32_t to_day = 0;
};

/// Both calls may be repeated for a policy and move its money once. A policy without an outcome
/// may or may not be done. Errors name no person. Not safe for concurrent use.
class PersonalAccounts {
 public:
  using Outcomes = std::map<PolicyId, PremiumOutcome>;

  virtual ~PersonalAccounts() = default;
  /// In this order, which decides whom a small balance insures. The insurer chooses every member of
  /// an order, so only the holder's agreement protects an account.
  virtual Result<Outcomes> debit(const InstitutionId& insurer,
                                 const std::vector<PremiumOrder>& orders) = 0;
  /// Also a policy that was never debited is `done`.
  virtual Result<Outcomes> give_back(const std::vector<PolicyId>& policies) = 0;
};

/// The arguments outlive the result.
std::unique_ptr<PersonalAccounts> accounts_of_program(const Services& services,
                                                      const std::atomic<bool>& stopping);

}  // namespace baolian::node
