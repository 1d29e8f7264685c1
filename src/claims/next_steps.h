/// What an institution still has to do for a claim.
///
/// A step is named for as long as it is owed, also while it is being done. So a node needs no
/// memory of events: after a restart it asks again.
#pragma once

#include <array>
#include <map>
#include <string_view>

#include "claims/claim_rows.h"
#include "contracts/records/state.h"

namespace baolian::claims {

enum class RecordFact : std::uint8_t {
  here,
  missing,  ///< the program decides without it
  awaited,  ///< missing, and the program needs it
};

enum class PaymentFact : std::uint8_t {
  none,
  ordered,
  paid,      ///< by the payment service
  finished,  ///< the node has seen it on the chain
};

enum class LetterFact : std::uint8_t {
  none,
  waiting,
  sent,      ///< by the letter program
  finished,  ///< handed over, or sent and closed
};

/// What a node knows of one decision.
struct DecisionFacts {
  // The insurer's node.
  std::optional<std::uint64_t> payout;  ///< to be paid by bank; none: the openings are lost
  bool is_confirmed = false;            ///< the hospital answered that it has the openings
  PaymentFact payment{PaymentFact::none};
  LetterFact letter{LetterFact::none};
  /// The hospital's or regulator's node has compared the openings with the decision on the chain.
  bool is_checked = false;
};

/// What a node knows of a claim besides the chain.
struct LocalFacts {
  InstitutionId self;
  std::map<std::uint16_t, DecisionFacts> decisions;  ///< by number

  // The insurer's node.
  InstitutionId regulator;  ///< whose node opens escrows; zeros: none does
  bool has_letter_program = false;
  std::vector<RecordFact> records;                  ///< one for each of ClaimRows::records
  std::optional<contracts::GrantState> bill_grant;  ///< of the last request
  bool has_person = false;                          ///< the number of the insured person
  bool has_signed_decision = false;                 ///< by enough adjusters, and not posted
  bool is_unanswered = false;      ///< the hospital did not sign the next decision when it was sent
  bool is_case_closed = false;     ///< an adjuster has looked at the last correction
  bool has_kept_money = false;     ///< and no adjuster has closed that case
  bool is_bill_doubted = false;    ///< by its hospital, and no adjuster has chosen to ask
  bool may_pay_otherwise = false;  ///< another decision has changed what its payout rests on
};

enum class StepKind : std::uint8_t {
  // The insurer's program.
  request_record,
  report_missing,
  decide,
  post_signed,
  ask_reporter,
  fetch_openings,
  send_openings,
  order_payment,
  post_payment,
  close_payment,
  write_letter,
  send_letter,
  post_letter,
  close_letter,
  // Its staff.
  review,
  check_correction,
  check_kept_money,
  take_over,
  check_doubted_bill,
  // Other institutions.
  countersign_late,
  challenge,
  void_decision,
};
constexpr auto enum_names(StepKind) {
  return std::to_array<std::string_view>(
      {"request_record",     "report_missing",   "decide",
       "post_signed",        "ask_reporter",     "fetch_openings",
       "send_openings",      "order_payment",    "post_payment",
       "close_payment",      "write_letter",     "send_letter",
       "post_letter",        "close_letter",     "review",
       "check_correction",   "check_kept_money", "take_over",
       "check_doubted_bill", "countersign_late", "challenge",
       "void_decision"});
}
constexpr bool is_for_staff(StepKind kind) {
  return kind >= StepKind::review && kind <= StepKind::check_doubted_bill;
}

inline constexpr TimeMs kNever{UINT64_MAX};

struct Step {
  StepKind kind;
  std::uint16_t number = 0;         ///< of the decision, or the place in ClaimRows::records
  TimeMs from = {};                 ///< not before
  std::string_view waits_for = {};  ///< why not before, for persons
  /// The step needs this institution's node. Its return ends a pause between attempts. Zeros: none.
  InstitutionId when_back = {};
  TimeMs due = kNever;  ///< for staff: the chain's deadline
  /// Of the record or bill. With another one the step is new, and the pauses begin again.
  std::uint32_t version = 0;
};

/// The program may not read a bill that is decided and unchanged. It still moves money, and passes
/// the claim to the adjusters if its grant may change.
bool goes_on_unread(const ClaimRows& rows);

/// In the order in which they are to begin.
std::vector<Step> next_steps(const ClaimRows& rows, const LocalFacts& facts, TimeMs now);

/// Of LocalFacts, those that give the staff work.
struct StaffFacts {
  bool is_case_closed = false;
  bool has_kept_money = false;
  bool waits_for_doubted_bill = false;  ///< a decision is owed, and the hospital doubts the bill
};
/// The steps that the insurer's staff has to do.
std::vector<Step> staff_steps(const ClaimRows& rows, const StaffFacts& facts);

}  // namespace baolian::claims
