/// Decisions that the staff of an insurer has signed, and that are not on the chain yet. If they
/// were lost in a restart, persons would have to sign again.
///
/// Threads: safe for concurrent use.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <vector>

#include "contracts/claims/decision_operations.h"
#include "ledger/transaction.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// A decision that persons of the insurer sign, in two forms. Which one is posted depends on
/// whether it is countersigned.
struct SignedProposal {
  static constexpr std::uint32_t kPersonsMax = 8;
  Version<1> version;
  Bytes content;        ///< canonical ClaimsDecide, to be countersigned
  Bytes content_alone;  ///< the same without countersignature
  Height height;        ///< height of the state on which it is based
  std::uint16_t persons_needed = 1;
  std::vector<ledger::Cosignature> approvals;        ///< over content
  std::vector<ledger::Cosignature> approvals_alone;  ///< over content_alone

  bool is_approved() const { return approvals.size() >= persons_needed; }
  bool is_approved_alone() const { return approvals_alone.size() >= persons_needed; }
  FIELDS(SignedProposal){
      FIELD(content, at_most(64 * 1024), "canonical ClaimsDecide"),
      FIELD(content_alone, at_most(64 * 1024), "the same, uncountersigned"),
      FIELD(height, "on whose state it was computed"),
      FIELD(persons_needed, "adjusters who must sign"),
      FIELD(approvals, at_most(kPersonsMax), "over content"),
      FIELD(approvals_alone, at_most(kPersonsMax), "over content_alone"),
  };
};

class PendingDecisions {
 public:
  /// `store` outlives this object. Returns: the errors of LocalStore::scan().
  static Result<std::unique_ptr<PendingDecisions>> open(const LocalStore& store);

  /// Keeps a proposal in memory until it is signed. If too many are unsigned, the oldest is
  /// dropped. Returns its name: hash of the content.
  Hash propose(SignedProposal proposal);
  /// Adds an adjuster's signatures and replaces earlier ones of the same key and of `other_keys`,
  /// which this adjuster had before. `alone` is the signature over the second form, if given.
  /// Durable when this returns. Returns: Errc::not_found.
  Result<SignedProposal> sign(const Hash& name, const ledger::Cosignature& approval,
                              const std::optional<ledger::Cosignature>& alone,
                              const std::set<PublicKey>& other_keys = {});
  std::optional<SignedProposal> find(const Hash& name) const;
  /// The claims that have a proposal with at least one signature.
  std::set<ClaimId> signed_claims() const;
  /// Names of the claim's proposals that have all signatures they need. `number`: of one decision.
  std::vector<Hash> approved_for(const ClaimId& claim,
                                 std::optional<std::uint16_t> number = std::nullopt) const;
  /// The claim's proposals that have at least one signature, by name.
  std::map<Hash, SignedProposal> signed_for(const ClaimId& claim) const;
  void forget(const Hash& name);

 private:
  struct Entry {
    SignedProposal proposal;
    ClaimId claim;
    std::uint16_t number = 0;
    std::uint64_t order = 0;  ///< order of the proposals, ascending
  };
  static constexpr std::size_t kUnsignedMax = 1'000;

  explicit PendingDecisions(const LocalStore& store) : store_(store) {}
  void drop_oldest_unsigned();

  const LocalStore& store_;
  mutable std::mutex mutex_;  // guards the members below
  std::map<Hash, Entry> proposals_;
  std::set<std::pair<ClaimId, Hash>> signed_;  ///< those with a signature
  std::uint64_t next_order_ = 0;
};

}  // namespace baolian::node
