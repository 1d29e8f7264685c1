/// Events of the membership contract.
#pragma once

#include <optional>

#include "contracts/event_kind.h"
#include "contracts/membership/operations.h"
#include "core/codec.h"
#include "core/ids.h"

namespace baolian::contracts {

/// What became of a proposal.
enum class ProposalOutcome : std::uint8_t {
  open = 1,
  approved = 2,  ///< waits until the pending change of epoch has begun
  applied = 3,
  rejected = 4,
  withdrawn = 5,
  failed = 6,  ///< approved, but an earlier change made it impossible
};
constexpr auto enum_names(ProposalOutcome) {
  return std::array<std::string_view, 7>{"",         "open",      "approved", "applied",
                                         "rejected", "withdrawn", "failed"};
}

struct Proposed {
  static constexpr EventKind kKind = EventKind::proposed;
  Version<1> version;
  ProposalId proposal;
  InstitutionId by;
  TimeMs expires_at;

  FIELDS(Proposed){
      FIELD(proposal, "contract id"),
      FIELD(by, "institution that proposes"),
      FIELD(expires_at, "last block time of a vote, ms"),
  };
};

struct Voted {
  static constexpr EventKind kKind = EventKind::voted;
  Version<1> version;
  ProposalId proposal;
  InstitutionId by;
  bool approves = false;
  std::uint16_t approvals = 0;  ///< of institutions that may vote now
  std::uint16_t voters = 0;     ///< institutions that may vote now

  FIELDS(Voted){
      FIELD(proposal, "contract id"),
      FIELD(by, "institution that voted"),
      FIELD(approves, "1: for it, 0: against it"),
      FIELD(approvals, "approvals after this vote"),
      FIELD(voters, "institutions that may vote"),
  };
};

struct ProposalClosed {
  static constexpr EventKind kKind = EventKind::proposal_closed;
  Version<1> version;
  ProposalId proposal;
  ProposalOutcome outcome{ProposalOutcome::applied};

  FIELDS(ProposalClosed){FIELD(proposal, "contract id"), FIELD(outcome, "what became of it")};
};

/// This block fixed the next epoch.
struct EpochFixed {
  static constexpr EventKind kKind = EventKind::epoch_fixed;
  Version<1> version;
  Epoch epoch;
  Height first_height;
  std::uint16_t protocol_version = 0;
  std::uint16_t validators = 0;

  FIELDS(EpochFixed){
      FIELD(epoch, "the next epoch"),
      FIELD(first_height, "its first block"),
      FIELD(protocol_version, "of the contracts' rules"),
      FIELD(validators, "how many"),
  };
};

enum class MemberChangeKind : std::uint8_t { enrolled = 1, suspended = 2, new_keys = 3 };
constexpr auto enum_names(MemberChangeKind) {
  return std::array<std::string_view, 4>{"", "enrolled", "suspended", "new_keys"};
}

struct MemberChanged {
  static constexpr EventKind kKind = EventKind::member_changed;
  Version<1> version;
  InstitutionId institution;
  MemberId member;
  MemberChangeKind change{MemberChangeKind::enrolled};
  TimeMs old_key_until;  ///< block time at which an old key ends; 0: there was none

  FIELDS(MemberChanged){
      FIELD(institution, "of the member"),
      FIELD(member, "member"),
      FIELD(change, "what happened"),
      FIELD(old_key_until, "when the old key ends, ms; 0 = none"),
  };
};

struct PseudonymKeysChanged {
  static constexpr EventKind kKind = EventKind::pseudonym_keys_changed;
  Version<1> version;
  std::uint32_t first_day = 0;
  InstitutionId evaluator;
  bool is_complete = false;

  FIELDS(PseudonymKeysChanged){
      FIELD(first_day, "of the keys' row after this operation"),
      FIELD(evaluator, "who confirmed or destroyed its parts"),
      FIELD(is_complete, "1: all places have given their check values"),
  };
};

}  // namespace baolian::contracts
