/// Events of claims from the decision to the closing, and of deadlines that have passed.
#pragma once

#include <vector>

#include "contracts/claims/decision_operations.h"
#include "contracts/event_kind.h"
#include "contracts/state_keys.h"
#include "contracts/types.h"

namespace baolian::contracts {

/// How a payable decision of protocol version 3 was settled.
struct Settled {
  PayeeKind payee{PayeeKind::person};
  std::uint16_t replaces = 0;
  std::uint32_t sequence = 0;

  FIELDS(Settled){
      FIELD(payee, "who gets the difference"),
      FIELD(replaces, "number of the decision that it replaces; 0 = none"),
      FIELD(sequence, "payable decisions of the encounter before it"),
  };
};

struct ClaimDecided {
  static constexpr EventKind kKind = EventKind::claim_decided;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  InstitutionId reporter;
  std::uint16_t number = 0;
  Outcome outcome{Outcome::needs_person};
  Withheld withheld{Withheld::none};
  Countersigning countersigning{Countersigning::countersigned};
  std::uint16_t persons = 0;  ///< adjusters who signed
  TimeMs due;                 ///< of the next step: paper, review or payment
  std::optional<Settled> settled{};

  FIELDS(ClaimDecided){
      FIELD(claim, "claim"),
      FIELD(insurer, "who decided"),
      FIELD(reporter, "hospital or pharmacy"),
      FIELD(number, "number of the decision"),
      FIELD(outcome, "what it comes to"),
      FIELD(withheld, "whether less than the bill is paid, and how"),
      FIELD(countersigning, "whether the reporter signed"),
      FIELD(persons, "adjusters who signed"),
      FIELD(due, "of paper, review or payment, by outcome, ms"),
  };
  ADDED_FIELD(settled, "of a payable decision that replaces");
};

struct ClaimSupplemented {
  static constexpr EventKind kKind = EventKind::claim_supplemented;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  InstitutionId brought_by;
  TimeMs due;  ///< new deadline for the insurer's decision

  FIELDS(ClaimSupplemented){
      FIELD(claim, "claim"),
      FIELD(insurer, "who decides again"),
      FIELD(brought_by, "institution that brought it"),
      FIELD(due, "when the decision is due now, ms"),
  };
};

struct ClaimPaid {
  static constexpr EventKind kKind = EventKind::claim_paid;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  std::uint16_t number = 0;
  bool closed = false;  ///< whether the claim is closed now

  FIELDS(ClaimPaid){
      FIELD(claim, "claim"),
      FIELD(insurer, "who paid"),
      FIELD(number, "number of the decision"),
      FIELD(closed, "whether the claim is closed now"),
  };
};

struct ClaimWithdrawn {
  static constexpr EventKind kKind = EventKind::claim_withdrawn;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  InstitutionId attested_by;  ///< zeros: signed with the person's key

  FIELDS(ClaimWithdrawn){
      FIELD(claim, "claim"),
      FIELD(insurer, "its insurer"),
      FIELD(attested_by, "attesting institution or zeros"),
  };
};

struct ReviewRequested {
  static constexpr EventKind kKind = EventKind::review_requested;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  InstitutionId attested_by;  ///< zeros: signed with the person's key
  TimeMs due;

  FIELDS(ReviewRequested){
      FIELD(claim, "claim"),
      FIELD(insurer, "whose two persons review"),
      FIELD(attested_by, "attesting institution or zeros"),
      FIELD(due, "when the review is due, ms"),
  };
};

struct ClaimExplained {
  static constexpr EventKind kKind = EventKind::claim_explained;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  std::uint16_t number = 0;
  bool closed = false;  ///< whether the claim is closed now

  FIELDS(ClaimExplained){
      FIELD(claim, "claim"),
      FIELD(insurer, "who explained"),
      FIELD(number, "number of the decision"),
      FIELD(closed, "whether the claim is closed now"),
  };
};

struct LateCountersigned {
  static constexpr EventKind kKind = EventKind::late_countersigned;
  Version<1> version;
  ClaimId claim;
  InstitutionId reporter;
  std::uint16_t number = 0;

  FIELDS(LateCountersigned){
      FIELD(claim, "claim"),
      FIELD(reporter, "who signed now"),
      FIELD(number, "number of the decision"),
  };
};

/// The insurer asked the reporter to countersign. The reporter's time to answer starts here.
struct ReporterAsked {
  static constexpr EventKind kKind = EventKind::reporter_asked;
  Version<1> version;
  ClaimId claim;
  InstitutionId insurer;
  InstitutionId reporter;
  std::uint16_t number = 0;
  TimeMs regulator_from;  ///< when a regulator may countersign instead
  TimeMs alone_from;      ///< when the insurer may decide without countersignature

  FIELDS(ReporterAsked){
      FIELD(claim, "claim"),
      FIELD(insurer, "who asked"),
      FIELD(reporter, "who was asked"),
      FIELD(number, "number of the decision"),
      FIELD(regulator_from, "when a regulator may countersign in its place, ms"),
      FIELD(alone_from, "when the insurer may decide without countersignature, ms"),
  };
};

/// The insurer reported that a released bill did not arrive.
struct DeliveryMissed {
  static constexpr EventKind kKind = EventKind::delivery_missed;
  Version<1> version;
  ClaimId claim;
  GrantId grant;
  InstitutionId insurer;
  InstitutionId custodian;
  TimeMs due;  ///< when the custodian must have deposited it

  FIELDS(DeliveryMissed){
      FIELD(claim, "claim"),
      FIELD(grant, "released grant"),
      FIELD(insurer, "who waits for it"),
      FIELD(custodian, "who deposits it"),
      FIELD(due, "by when, ms"),
  };
};

/// An institution affected by an uncountersigned decision demanded that the decision be opened.
struct DecisionChallenged {
  static constexpr EventKind kKind = EventKind::decision_challenged;
  Version<1> version;
  ClaimId claim;
  std::uint16_t number = 0;
  InstitutionId insurer;
  InstitutionId challenger;
  TimeMs due;  ///< after it, an unopened decision can be voided

  FIELDS(DecisionChallenged){
      FIELD(claim, "claim"),
      FIELD(number, "number of the decision"),
      FIELD(insurer, "who decided"),
      FIELD(challenger, "who asks"),
      FIELD(due, "without countersignature by then the decision can be voided, ms"),
  };
};

/// A challenged decision was not opened in time and is void: the invoices' balances and the
/// policy's total no longer include its payouts.
struct DecisionVoided {
  static constexpr EventKind kKind = EventKind::decision_voided;
  Version<1> version;
  ClaimId claim;
  std::uint16_t number = 0;
  InstitutionId insurer;
  TimeMs due;  ///< when a person of the insurer must have decided again

  FIELDS(DecisionVoided){
      FIELD(claim, "claim"),
      FIELD(number, "number of the decision"),
      FIELD(insurer, "who decides again"),
      FIELD(due, "by when, ms"),
  };
};

/// A regulator countersigned in place of a reporter that did not answer.
struct RegulatorCountersigned {
  static constexpr EventKind kKind = EventKind::regulator_countersigned;
  Version<1> version;
  ClaimId claim;
  std::uint16_t number = 0;
  InstitutionId regulator;
  InstitutionId reporter;

  FIELDS(RegulatorCountersigned){
      FIELD(claim, "claim"),
      FIELD(number, "number of the decision"),
      FIELD(regulator, "who signed"),
      FIELD(reporter, "in whose place"),
  };
};

/// A deadline that has passed.
struct Alarm {
  ClaimId claim;
  DeadlineKind kind{DeadlineKind::none};
  TimeMs due;
  InstitutionId debtor;  ///< zeros: the insured person

  FIELDS(Alarm){
      FIELD(claim, "claim"),
      FIELD(kind, "what was owed"),
      FIELD(due, "until when, ms"),
      FIELD(debtor, "who owes it; zeros = the person"),
  };
};

inline constexpr std::uint32_t kAlarmsPerEvent = 64;

/// The deadlines that a sweep found. More than 64 give several events.
struct AlarmsRaised {
  static constexpr EventKind kKind = EventKind::alarms_raised;
  Version<1> version;
  std::vector<Alarm> alarms;

  FIELDS(AlarmsRaised){FIELD(alarms, between(1, kAlarmsPerEvent), "in order of time")};
};

}  // namespace baolian::contracts
