/// The sums of policy years while a product is tried on bills, apart from any chain.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "contracts/adjudication/decision.h"

namespace baolian::node::pricing {

/// Carries a decision into the sums of its year. It has only the sums that it looked at.
void keep_sums(contracts::Accumulators& sums, const contracts::Decision& decision);

/// Takes over the running expenses of the groups with the scope family.
void share_family_sums(const contracts::Product& product,
                       const contracts::Accumulators& of_relative, contracts::Accumulators& sums);

/// One policy year for each person of a file. All of them are one family.
class TriedYears {
 public:
  /// Each year begins with `sums`.
  explicit TriedYears(std::vector<std::string> id_systems, contracts::Accumulators sums = {})
      : id_systems_(std::move(id_systems)), first_sums_(std::move(sums)), last_sums_(first_sums_) {}

  /// Decides on the next bill by order_of(). `input.accumulators` is not used.
  contracts::Decision decide(contracts::DecisionInput input);
  std::size_t persons() const { return sums_.size(); }

 private:
  std::vector<std::string> id_systems_;
  contracts::Accumulators first_sums_;
  contracts::Accumulators last_sums_;  ///< of the person who had the last bill
  std::map<std::string, contracts::Accumulators> sums_;
};

}  // namespace baolian::node::pricing
