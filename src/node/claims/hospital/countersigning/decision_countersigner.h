/// Countersigns decisions of insurers. Checks that payouts and balances match their commitments
/// and that the bill allows a fixed benefit, refuses what it cannot open, and stores the openings
/// before it signs.
///
/// The hospital countersigns. If it does not answer, a regulator's node signs instead: it reads the
/// balances from the escrow and can then open them to other insurers.
///
/// Threads: safe for concurrent use.
#pragma once

#include <functional>
#include <map>
#include <mutex>

#include "node/claims/common/claim_messages.h"
#include "node/claims/hospital/countersigning/stay_ledger.h"
#include "node/records/access/storage_shares.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

class PublicContents;

/// A decision that this node countersigned. The chain may not have it yet.
struct CountersignedDecision {
  Version<1> version;
  InstitutionId insurer;
  ClaimId claim;
  std::uint16_t number = 0;
  Commitment decision;
  std::uint64_t bytes = 0;  ///< about the size of what is stored

  FIELDS(CountersignedDecision){
      FIELD(insurer, "who decided"),    FIELD(claim, "its claim"),
      FIELD(number, "of the decision"), FIELD(decision, "its commitment"),
      FIELD(bytes, "about, as stored"),
  };
};

/// That a balance can be opened does not show that it is right: a decision without a
/// countersignature may have a negative payout. So the balances must come from decisions that stand
/// and were countersigned. Requires: each line names an invoice. Returns: Errc::bad_argument.
Result<void> check_balances_hold(const ledger::Chain& chain, const EncounterId& stay,
                                 const contracts::ClaimsDecide& content);

class DecisionCountersigner {
 public:
  /// Gets the claim of a decision on the chain whose openings have arrived and are right.
  using OnChecked = std::function<void(const ClaimId&)>;
  /// Without `contents` it signs no decision of a product with a fixed benefit. Without `fetch` it
  /// does not serve kBalanceCall.
  explicit DecisionCountersigner(const Services& services, OnChecked on_checked = nullptr,
                                 const PublicContents* contents = nullptr,
                                 FetchEscrow fetch = nullptr);

  /// Serves kCountersignCall.
  Served<CountersignReply> countersign(const InstitutionId& from,
                                       const CountersignRequest& request);

  StayLedger& stays() { return stays_; }

 private:
  Served<BalanceReply> answer_balances(const InstitutionId& from, const BalanceRequest& request);
  Result<ledger::Cosignature> judge(const InstitutionId& from, const CountersignRequest& request);
  Result<TimeMs> admit(const contracts::ClaimState& claim, const contracts::ClaimsDecide& content,
                       const DecisionFile& file);

  /// Counts an escrow that will be stored against its insurer's share. Returns: Errc::busy.
  Result<void> take_room(const InstitutionId& insurer, std::size_t bytes);

  /// By the end of the countersignature, and the hash of the decision's content.
  using SignedKey = std::pair<TimeMs, Hash>;
  /// Stores the openings of a decision with its entry here. Returns: Errc::busy.
  Result<void> keep(const SignedKey& key, const CountersignedDecision& signed_now,
                    const KeptDecision& decision);
  void forget_unused();

  const Services& services_;
  const OnChecked on_checked_;
  const PublicContents* const contents_;
  const FetchEscrow fetch_;
  StayLedger stays_{services_};
  std::mutex mutex_;
  std::map<SignedKey, CountersignedDecision> signed_;
  std::map<std::pair<Commitment, ClaimId>, std::size_t> signatures_;  ///< entries of signed_
  std::map<InstitutionId, std::size_t> signed_bytes_;
  StorageShares shares_;
  Changes ended_;  ///< rows of entries that are not needed any more
};

}  // namespace baolian::node
