/// The events of the feed, computed from the receipts of a block. They have no persons, pseudonyms,
/// amounts or diagnoses.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/records/operations.h"
#include "node/interfaces/console/console_api.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

enum class FeedType : std::uint8_t {
  stay_reported,
  stay_corrected,
  claim_filed,
  claim_received,
  claim_needs_paper,
  claim_needs_person,
  claim_decided,
  claim_paid,
  claim_closed,
  claim_withdrawn,
  claim_void,
  record_read,
  record_received,
  record_denied,
  consent_given,
  consent_revoked,
  letter_waits,
  deadline_missed,
  proposal_opened,
  proposal_applied,
  account_settled,
  account_overdue,
  policies_premium,
  policies_ended,
  policies_balances,
  product_reported,
  record_erased,
  record_destroyed,
  record_kept,
};
constexpr auto enum_names(FeedType) {
  return std::to_array<std::string_view>(
      {"stay.reported",     "stay.corrected",     "claim.filed",      "claim.received",
       "claim.needs_paper", "claim.needs_person", "claim.decided",    "claim.paid",
       "claim.closed",      "claim.withdrawn",    "claim.void",       "record.read",
       "record.received",   "record.denied",      "consent.given",    "consent.revoked",
       "letter.waits",      "deadline.missed",    "proposal.opened",  "proposal.applied",
       "account.settled",   "account.overdue",    "policies.premium", "policies.ended",
       "policies.balances", "product.reported",   "record.erased",    "record.destroyed",
       "record.kept"});
}

/// "1284.3.0": block, operation, event. "1284" is the end of that block.
struct FeedPlace {
  static constexpr std::uint64_t kEnd = UINT64_MAX;
  Height height;
  std::uint64_t operation = kEnd;
  std::uint64_t event = kEnd;

  static std::optional<FeedPlace> parse(std::string_view text);
  std::string text() const;
  friend auto operator<=>(const FeedPlace&, const FeedPlace&) = default;
};

/// Ids that do not apply are zeros.
struct FeedEvent {
  struct Request {
    MemberId member;
    contracts::Purpose purpose;
    contracts::Basis basis;
    contracts::ReadMode mode;
  };
  FeedType type;
  ClaimId claim = {};
  EncounterId stay = {};
  InstitutionId reporter = {};
  InstitutionId insurer = {};
  RecordId record = {};
  InstitutionId reader = {};
  InstitutionId custodian = {};
  InstitutionId holder = {};  ///< answers an erasure
  ConsentId consent = {};
  InstitutionId grantee = {};
  Hash proposal = {};
  ProductId product = {};
  std::uint32_t policies = 0;               ///< how many the operation names
  std::optional<std::uint16_t> month = {};  ///< of an account
  std::string_view code = {};               ///< of a refusal, missed deadline or premium
  std::optional<Request> request = {};  ///< of an access; the state forgets that of an old delivery
  TimeMs reported = {};                 ///< of the stay; the state forgets a void report
  bool is_repeated = false;             ///< the claim has taken this step on an earlier occasion
  FeedPlace place = {};
  TimeMs time = {};
};

/// Those that concern this node's institution, in order. Requires: the block is executed.
/// Returns: the errors of Chain::read_leaves().
Result<std::vector<FeedEvent>> feed_events_of(const Services& services, Height height);

v1::ShownFeedEvent shown_feed_event(const ledger::StateReader& state, const FeedEvent& event);

}  // namespace baolian::node
