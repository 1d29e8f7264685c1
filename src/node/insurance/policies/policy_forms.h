/// How an insurer shows a bureau whose policies these are. A bureau keeps no such list.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "node/claims/common/public_contents.h"
#include "node/persons/correspondence/notification_outbox.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node {

struct ShownPolicy {
  PolicyId policy;
  KeptForm form;
  std::string payer{};
  std::uint64_t premium = 0;

  FIELDS(ShownPolicy){
      FIELD(policy, "its id"),
      FIELD(form, "of its enrolment"),
      FIELD(payer, at_most(128), "number of the account's holder; only for a debit"),
      FIELD(premium, "minor units; only for a debit"),
  };
};

struct ShownPolicies {
  Version<1> version;
  std::vector<ShownPolicy> policies;
  Bytes proof;

  FIELDS(ShownPolicies){
      FIELD(policies, at_most(1000), "in the order of the lists that enrolled them"),
      FIELD(proof, at_most(3 * 1024 * 1024),
            "as for an attestor, the forms that no attestor has confirmed yet"),
  };
};

/// Leaves out policies whose forms are not kept here. Returns: the errors of LocalStore::get() and
/// of encode_for_attestor().
Result<ShownPolicies> show_policies(const Services& services, const std::vector<PolicyId>& ids);
/// The normalized numbers of those policies that are the insurer's and whose forms are genuine.
std::map<PolicyId, std::string> persons_of_policies(const Services& services,
                                                    const InstitutionId& insurer,
                                                    const ShownPolicies& shown);

/// The bureaus that may act; first the one that confirmed the consent of this policy.
std::vector<InstitutionId> bureaus_for(const Services& services, const PolicyId& policy);

/// Posts a notice about the policy as it stands now, once.
void inform_insured(const Services& services, NotificationOutbox& notices, NoticeKind kind,
                    const PolicyId& id, const std::string& person);

/// The policies of policies.premium, policies.end or policies.set_balances; otherwise none.
std::vector<PolicyId> changed_policies(const ledger::Operation& operation);

/// The terms of the policy's class. Returns: the errors of PublicContents::product().
Result<contracts::Product> terms_of_policy(const Services& services, const PublicContents& contents,
                                           const contracts::PolicyState& policy);

/// The premiums of policies. Reads the product of a list once.
class ClassPremiums {
 public:
  /// Both outlive this object.
  ClassPremiums(const Services& services, const PublicContents& contents)
      : services_(services), contents_(contents) {}
  /// nullopt: the class has none. Returns: as terms_of_policy().
  Result<std::optional<std::uint64_t>> of(const contracts::PolicyState& policy);

 private:
  const Services& services_;
  const PublicContents& contents_;
  std::map<std::pair<ProductId, std::uint32_t>, std::vector<contracts::ProductClass>> classes_;
};

}  // namespace baolian::node
