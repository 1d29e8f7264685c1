/// An insurer compares a bill with the person's other bills under all its policies, and with the
/// day tags of the stays whose bills it does not have. The rules are in claims/bill_comparison.h.
///
/// Threads:     safe for concurrent use. Of two copies that are compared at the same moment, the
///              second finds the first.
/// Persistence: the outline of a bill is written without a sync. The openings of the decision
///              follow with one, before the hospital or the chain gets it.
#pragma once

#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "claims/bill_comparison.h"
#include "claims/claim_rows.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

struct ComparedBill {
  Version<1> version;
  std::uint32_t bill_version = 0;
  bool is_duplicate = false;
  claims::BillOutline outline;
  std::optional<claims::BillSum> sum{};

  FIELDS(ComparedBill){
      FIELD(bill_version, "that the outline is of"),
      FIELD(is_duplicate, "it repeated or overlapped a bill that counted"),
      FIELD(outline, "what is compared"),
  };
  ADDED_FIELD(sum, "what is compared besides");
};

/// Another stay of the person that a bill may repeat.
struct SimilarBill {
  std::optional<ClaimId> claim;  ///< none: this insurer knows only the day tags
  std::vector<claims::CopySign> signs;
  std::uint32_t common_days = 0;
  /// False if that stay gives way to this one: it is an unpaid duplicate itself, or it is still to
  /// be compared.
  bool counts = true;
};

struct Comparison {
  std::vector<SimilarBill> similar;  ///< one for each stay; those that count come first
  bool was_duplicate = false;        ///< when this version of the bill was last compared

  bool is_duplicate() const { return !similar.empty() && similar.front().counts; }
};

/// The policies at this insurer of the claim's person, who has this number.
std::set<PolicyId> policies_of_claimant(const Services& services, const claims::ClaimOfStay& own,
                                        const std::string& number);
/// The inpatient stays of the chain that may have a day tag of this one, itself included.
Result<std::set<EncounterId>> stays_of_same_days(const Services& services,
                                                 const contracts::EncounterState& own);
/// A recorded access by the program. nullopt if it may not read the bill, or does not have it.
Result<std::optional<contracts::ClaimPayload>> open_other_bill(const Services& services,
                                                               const claims::ClaimOfStay& one);

/// Whether a bill that was compared before still has a similar one that counts. Opens no bill.
/// `policies`: of the person at this insurer. Returns: the errors of LocalStore::get().
Result<bool> is_still_duplicate(const Services& services, const claims::ClaimOfStay& own,
                                const ComparedBill& compared, std::set<PolicyId> policies);

class DuplicateCheck {
 public:
  /// `services` outlives this object.
  explicit DuplicateCheck(const Services& services) : services_(services) {}

  /// Keeps the outline of the claim's opened bill, and finds the similar ones. Opens no other bill,
  /// except once a decided one of which there is no outline and whose months or stay number fit;
  /// that is recorded and takes some block times. `for_program`: no adjuster asks, so the result
  /// says from now on whether the bill is a duplicate.
  /// Requires: the index of claims is complete.
  /// Returns: the errors of LocalStore::get() and of recording an access.
  Result<Comparison> compare(const claims::ClaimOfStay& own, const contracts::EncounterState& stay,
                             const contracts::ClaimPayload& bill, bool for_program);

 private:
  const Services& services_;
  std::mutex mutex_;  ///< from reading the outlines of others to writing the own one
};

}  // namespace baolian::node
