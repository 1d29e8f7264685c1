/// The product of each bill of a policy, for the replay of its year.
#pragma once

#include <map>
#include <memory>

#include "contracts/adjudication/decision.h"

namespace baolian::node {

/// Bills with equal terms share one copy, because a year can have hundreds of them.
class BillTerms {
 public:
  BillTerms(const contracts::Product& product, std::uint8_t premium_class);

  const contracts::Product& of_class() const { return *of_class_; }
  /// As product_of_decision().
  std::shared_ptr<const contracts::Product> of(const contracts::Decision& decision);

 private:
  using Shared = std::shared_ptr<const contracts::Product>;

  Shared of_class_;
  std::map<std::pair<contracts::FactValues, std::uint32_t>, Shared> known_;
};

}  // namespace baolian::node
